//! The open lesson, one step at a time.

use yew::prelude::*;

use super::foot::foot;
use super::goal::goal;
use super::head::{language, query_of, source, switch};
use super::lines::{buttons, lines};
use super::list::back;
use super::on;
use super::prose::{live_passages, words};
use super::question::{question, verdict};
use super::state::{Lessons, LessonsState};
use crate::ui::driver::{Handle, Service};
use crate::ui::host::controls;
use crate::ui::practice;
use crate::ui::widgets::terms::Terms;
use ringscope_course::lessons::{LessonProgress, Origin, Part};
use ringscope_course::practice::Kind;
use ringscope_page::session::Action;
use ringscope_page::text;

pub fn lesson(
    lessons: &LessonsState,
    open: &LessonProgress,
    is_here: bool,
    driver: &Handle,
) -> Html {
    let (title, language) = (open.sheet.title.clone(), language(open, driver));
    html! {
        <>
            <article class="lesson">
                if open.is_in_playground {
                    <div class="lesson-place">{ back(lessons, driver) }{ switch(open, "small", driver) }</div>
                    <h3 id="lesson-title" tabindex="-1" lang={language.clone()}>{ title }</h3>
                } else {
                    <h3 class="aloud" lang={language.clone()}>{ title }</h3>
                }
                { progress(open) }
                if !is_here { { elsewhere(open, driver) } }
                { notices(lessons, open, driver) }
                if open.is_solution { { solution(open, driver) } } else { { step(open, language, driver) } }
                if open.is_solution || open.offers_next_lesson() { { end(open, driver) } }
            </article>
            { foot(open, is_here, driver) }
        </>
    }
}

/// Shows the reader's progress as a bar.
fn progress(open: &LessonProgress) -> Html {
    let steps = open.sheet.steps.len();
    html! {
        <div class="lesson-steps" aria-hidden="true">
            { for (0..steps).map(|at| html! { <i class={(at <= open.step).then_some("on")} /> }) }
        </div>
    }
}

fn notices(lessons: &LessonsState, open: &LessonProgress, driver: &Handle) -> Html {
    html! {
        <>
            if open.step == 0 && !open.origin.is_task() { { controls::unsaved(&query_of(open)) } }
            if lessons.is_storage_full {
                <p class="notice" role="status" id="lesson-unsaved">
                    { text!("Your progress was not saved: the browser's storage is full.") }
                </p>
            }
            if let Some(flaw) = &lessons.flaw {
                <p class="notice" role="status" id="lesson-flaw">{ text!("Note for the author:") }{ " " }{ flaw.clone() }</p>
            }
            if let Some(why) = &lessons.lost {
                <p class="notice" role="status" id="lesson-lost">
                    { text!("Your run could not be restored, so this step starts again: {why}.", why) }
                </p>
            }
            if lessons.was_rewritten && open.step == 0 {
                <p class="notice" role="status" id="lesson-rewritten">
                    { text!("This lesson was rewritten since your last visit, so it starts again. What you had finished still counts.") }
                </p>
            }
            if lessons.resumed_at == Some(open.step) {
                <p class="hint" id="lesson-resumed">
                    { text!("You continue where you left off.") }{ " " }
                    <button type="button" class="link" onclick={on(driver, Lessons::start_again)}>{ text!("Start again") }</button>
                </p>
            }
        </>
    }
}

/// Shows the parts of the current step, and last the verdict on its question.
fn step(open: &LessonProgress, language: Option<String>, driver: &Handle) -> Html {
    let terms = Terms::new(driver);
    let part = |at: usize| {
        let part = &open.sheet.parts[at];
        let lang = language.clone().filter(|_| matches!(part, Part::Heading(_) | Part::Prose(_)));
        let part = match part {
            Part::Heading(heading) => html! { <h4>{ words(heading) }</h4> },
            Part::Prose(prose) => live_passages(prose, open, &terms, driver),
            Part::Question(number) => question(open, *number, &terms, driver),
            Part::Lines(group) if open.buttons(*group).is_empty() => {
                lines(open, *group, text!("Try"), driver)
            }
            Part::Lines(group) => buttons(open, *group, driver),
            Part::Goal(number) => goal(open, *number, &terms, driver),
            Part::Exercise(line) => practice::block(line),
        };
        // The key contains the lesson's name, so that an answer chosen in one lesson is not shown
        // in another.
        html! { <div class="part" key={format!("{} {at}", open.origin.name())} {lang}>{ part }</div> }
    };
    let parts: Html = open.shown_parts().map(part).collect();
    html! { <div id="lesson-step" tabindex="-1">{ parts }{ verdict(open, &terms) }</div> }
}

/// The instruction of the due turn, or else the step's goals, while the inspector covers the step.
pub fn reminder(open: &LessonProgress, driver: &Handle) -> Html {
    let terms = Terms::new(driver);
    let goals = open.shown_parts().filter_map(|at| match open.sheet.parts[at] {
        Part::Goal(number) => Some(super::goal::aim(open, number, &terms)),
        _ => None,
    });
    let content: Html = match open.due_turn() {
        Some(turn) => html! { <p><b>{ text!("Your turn") }{ ": " }</b>{ turn.button.words }</p> },
        None => goals.collect(),
    };
    html! { <div class="lesson-reminder" id="lesson-reminder">{ content }</div> }
}

/// A notice that the page shows a cluster other than the lesson's.
fn elsewhere(open: &LessonProgress, driver: &Handle) -> Html {
    html! {
        <div class="notice" role="status" id="lesson-elsewhere">
            <p>{ text!("You are viewing a different cluster. The lesson\u{2019}s cluster is unchanged.") }</p>
            if open.origin.is_task() { <p><b>{ text!("Nothing that you do in this cluster earns a point.") }</b></p> }
            <button type="button" onclick={driver.performs(Action::SwitchBranch(open.branch))}>
                { text!("Back to the lesson’s cluster") }
            </button>
        </div>
    }
}

fn solution(open: &LessonProgress, driver: &Handle) -> Html {
    html! {
        <div id="solution">
            <p class="notice">
                { text!("This is the solution, run in a separate cluster. It does not count \
                   towards your goals. To solve the lesson yourself, restart it.") }
            </p>
            { lines(open, open.solution(), text!("Solution"), driver) }
        </div>
    }
}

/// Shows how many goals are reached, and what to read next.
fn end(open: &LessonProgress, driver: &Handle) -> Html {
    let (reached, goals) = (open.reached(), open.goals.len());
    let is_over = reached == goals && !open.is_solution;
    let status = match is_over {
        true if goals == 0 && open.lesson.exercises().next().is_some() => {
            text!("End of the lesson.").to_owned()
        }
        true if goals == 0 && open.lesson.questions().next().is_none() => {
            text!("End of the demonstration.").to_owned()
        }
        true if goals == 0 => text!("All questions answered.").to_owned(),
        true => text!("All goals reached.").to_owned(),
        false => text!("{reached} of {goals} goals reached.", reached, goals),
    };
    html! {
        <footer class={classes!("lesson-end", is_over.then_some("is-reached"))}>
            <p id="lesson-goals">{ status }</p>
            { exercises(open, driver) }
            { source(open) }
        </footer>
    }
}

/// The ways from a bundled lesson to its exercises.
fn exercises(open: &LessonProgress, driver: &Handle) -> Html {
    let Origin::Own(name) = &open.origin else { return Html::default() };
    let button = |kind: Kind| {
        let onclick = driver.on_click(move |driver| {
            Lessons::of(driver).leave_lesson();
            practice::open(kind.name(), driver);
        });
        html! { <p><button type="button" class="link to-practice" {onclick}>{ text!("Practise: {title}", title = kind.title()) }</button></p> }
    };
    Kind::ALL.into_iter().filter(|it| it.lessons().contains(&name.as_str())).map(button).collect()
}
