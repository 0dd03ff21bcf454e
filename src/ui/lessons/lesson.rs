//! The open lesson, one step at a time.

use yew::prelude::*;

use super::focus;
use super::goal::goal;
use super::lines::{buttons, lines};
use super::list::{back, choose};
use super::on;
use super::prose::{live_passages, words};
use super::question::question;
use super::state::{Lessons, LessonsState};
use crate::browser::driver::{Feature, Handle};
use crate::browser::platform;
use crate::browser::views::Views;
use ringscope_page::address::{Destination, with_challenge};
use ringscope_page::lessons::related::related;
use ringscope_page::lessons::{LessonProgress, Listed, Origin, Part};
use ringscope_page::session::Action;
use ringscope_page::text;
use ringscope_page::views::Kind;

pub fn lesson(
    lessons: &LessonsState,
    open: &LessonProgress,
    is_here: bool,
    driver: &Handle,
) -> Html {
    let sheet = &open.sheet;
    let listed = lessons.place_in_list();
    let position = match listed {
        Some((all, at)) => text!("Lesson {number} of {count}", number = at + 1, count = all.len()),
        None => open.origin.name().to_owned(),
    };
    let language = listed.map(|(all, at)| all[at].language().to_owned());
    let next = listed.and_then(|(all, at)| all.get(at + 1));
    html! {
        <>
            <article class="lesson">
                <div class="lesson-place">{ back(lessons, driver) }<span>{ position }</span></div>
                { progress(open) }
                <h3 id="lesson-title" tabindex="-1" lang={language.clone()}>{ sheet.title.clone() }</h3>
                if !is_here { { elsewhere(open, driver) } }
                if let Some(flaw) = &lessons.flaw {
                    <p class="notice" role="status" id="lesson-flaw">
                        { text!("Note for the author:") }{ " " }{ flaw.clone() }
                    </p>
                }
                if let Some(why) = &lessons.lost {
                    <p class="notice" role="status" id="lesson-lost">
                        { text!("The lesson’s cluster could not be restored, so it starts again: {why}.", why) }
                    </p>
                }
                if open.is_solution {
                    { solution(open, driver) }
                } else {
                    { step(open, language.as_deref(), driver) }
                }
                if open.is_solution { { end(open, next, driver) } }
                { onward(open) }
                { options(open, driver) }
            </article>
            if !open.is_solution {
                { goals(open, driver) }
                if open.offers_next_lesson() { { end(open, next, driver) } }
                { navigation(open, is_here, driver) }
            }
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

/// Shows the parts of the current step, except its goals.
fn step(open: &LessonProgress, language: Option<&str>, driver: &Handle) -> Html {
    let sheet = &open.sheet;
    let part = |at: usize| {
        let part = &sheet.parts[at];
        let is_text = matches!(part, Part::Heading(_) | Part::Prose(_));
        let lang = language.filter(|_| is_text).map(str::to_owned);
        let part = match part {
            Part::Heading(heading) => html! { <h4>{ words(heading) }</h4> },
            Part::Prose(prose) => live_passages(prose, open, driver),
            Part::Question(number) => question(open, *number, driver),
            Part::Lines(group) if open.buttons(*group).is_empty() => {
                lines(open, *group, text!("Try"), driver)
            }
            Part::Lines(group) => buttons(open, *group, driver),
            Part::Goal(_) => return None,
        };
        // The key contains the lesson's name, so that an answer chosen in one lesson is not shown
        // in another.
        let key = format!("{} {at}", open.origin.name());
        Some(html! { <div class="part" {key} {lang}>{ part }</div> })
    };
    let parts = sheet.steps.get(open.step).cloned().unwrap_or_default();
    html! { <div id="lesson-step" tabindex="-1">{ for parts.filter_map(part) }</div> }
}

/// The goals of the current step, which stay in view. Those of later steps would answer their questions.
fn goals(open: &LessonProgress, driver: &Handle) -> Html {
    let goals = open.parts().iter().filter_map(|part| match part {
        Part::Goal(number) => Some(goal(open, *number, driver)),
        _ => None,
    });
    let goals: Vec<Html> = goals.collect();
    // It scrolls if a lesson has long goals, so the keyboard must be able to reach it.
    html! {
        if !goals.is_empty() {
            <div class="step-goals" id="step-goals" role="group" aria-label={text!("Goals")} tabindex="0">
                { for goals }
            </div>
        }
    }
}

/// Back and Next, which stay in view. Next waits for the commands that later steps build on.
fn navigation(open: &LessonProgress, is_here: bool, driver: &Handle) -> Html {
    let (step, steps) = (open.step, open.sheet.steps.len());
    let go = |to: usize| on(driver, move |it| it.go_to_step(to));
    let (label, onclick) = match is_here && !open.left_to_run().is_empty() {
        true => (text!("Run all"), on(driver, Lessons::run_rest)),
        false => (text!("Next"), go(step + 1)),
    };
    let is_open = open.has_open_question();
    let class = (open.next_button().is_none() && !open.is_busy()).then_some("primary");
    let status = match is_open {
        true if open.is_presented && !open.origin.is_task() => {
            text!("Press → to show the answer.").to_owned()
        }
        true => text!("Answer the question to continue.").to_owned(),
        false => text!("Step {step} of {steps}", step = step + 1, steps),
    };
    html! {
        <div class="outcome lesson-foot" id="lesson-navigation">
            <p>
                <span>{ status }</span>
                if let Some(kind) = open.view().filter(|_| !is_open) { { link(kind, driver) } }
            </p>
            if step > 0 { <button type="button" id="step-back" onclick={go(step - 1)}>{ text!("Back") }</button> }
            if step + 1 < steps {
                <button type="button" id="step-next" {class} disabled={is_open} {onclick}>{ label }</button>
            }
        </div>
    }
}

/// Links from the last step to the essay and to the lesson's challenge. In a frame, the host page decides
/// what comes next.
fn onward(open: &LessonProgress) -> Html {
    if !open.offers_next_lesson()
        || !matches!(open.origin, Origin::Own(_))
        || platform::parent().is_some()
    {
        return Html::default();
    }
    let [figure, challenge] = related(open.origin.name());
    html! {
        <p class="buttons" id="lesson-onward">
            if challenge.is_some() {
                <a class="button" href={with_challenge(&platform::query(), challenge, None)}>{ text!("Play the challenge") }</a>
            }
            <a class="button" href={format!("{}#{}", platform::essay(), figure.unwrap_or_default())}>{ text!("Read the essay") }</a>
        </p>
    }
}

/// Rarely used options: further reading, commands, restart, solution and editor.
fn options(open: &LessonProgress, driver: &Handle) -> Html {
    let restart = on(driver, |it| it.begin_again(false));
    let show = on(driver, Lessons::show_solution);
    let edit = on(driver, |it| it.write_lesson(true));
    html! {
        <details class="more" id="lesson-options">
            <summary>{ text!("Lesson options") }</summary>
            <div>
                <p class="source">{ text!("Further reading:") }{ " " }{ words(&open.sheet.source) }</p>
                if open.lesson.buttons.iter().any(|it| !it.is_empty()) {
                    <label class="check"><input type="checkbox" id="show-commands" />{ text!("Show the commands of buttons") }</label>
                }
                <div class="buttons">
                    <button type="button" id="begin-again" onclick={restart}>{ text!("Restart lesson") }</button>
                    if !open.is_solution && !open.origin.is_task() && !open.goals.is_empty() {
                        <button type="button" id="show-solution" onclick={show}>{ text!("Show solution") }</button>
                    }
                    if !open.origin.is_task() {
                        <button type="button" id="edit-lesson" onclick={edit}>{ text!("Edit a copy") }</button>
                    }
                </div>
            </div>
        </details>
    }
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

/// Shows how many goals are reached, and offers the next lesson.
fn end(open: &LessonProgress, next: Option<&Listed>, driver: &Handle) -> Html {
    let (reached, goals) = (open.reached(), open.goals.len());
    let is_over = reached == goals && !open.is_solution;
    let status = match is_over {
        true if goals == 0 => text!("All questions answered.").to_owned(),
        true => text!("All goals reached.").to_owned(),
        false => text!("{reached} of {goals} goals reached.", reached, goals),
    };
    let next = next.map(|next| {
        html! {
            <button type="button" id="next-lesson" class={is_over.then_some("primary")}
                title={text!("Next: {title}", title = next.title)} onclick={choose(next.name(), driver)}>
                { text!("Next lesson") }
            </button>
        }
    });
    html! {
        <footer class="lesson-end">
            <p id="lesson-goals">{ status }</p>
            { for next }
            if open.origin.is_task() {
                <button type="button" id="task-done" class="primary" onclick={on(driver, Lessons::leave_lesson)}>
                    { text!("All tasks") }
                </button>
            }
        </footer>
    }
}

/// Time for the page to exchange ring and view, in milliseconds.
const LAYOUT_MS: i32 = 30;

/// What a lesson has asked the page to show.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Wanted {
    cluster: u64,
    step: usize,
    kind: Kind,
    needs_ring: bool,
}

impl Lessons {
    /// Chooses the view of a new step. Within a step, the reader can choose another.
    pub(super) fn show_step_view(&self) {
        let wanted = self.state(|lessons| {
            let session = self.driver.session();
            let open = lessons.open.as_ref().filter(|open| open.is_here(&session))?;
            let (cluster, needs_ring) = (session.cluster(), open.needs_ring());
            Some(Wanted { cluster, step: open.step, kind: open.view()?, needs_ring })
        });
        let before = self.wanted.replace(wanted);
        if before.zip(wanted).is_some_and(|(before, now)| before.needs_ring != now.needs_ring) {
            // On a phone, the panel has another height beside a view than beside the ring.
            platform::after(LAYOUT_MS, || {
                focus::reveal_step();
                focus::reveal_next_button();
            });
        }
        if before != wanted {
            Views::of(&self.driver).choose(wanted.map(|it| it.kind));
            self.driver.open(match wanted.is_none_or(|it| it.needs_ring) {
                true => Destination::Ring,
                false => Destination::Timeline,
            });
        }
    }
}

/// The name of a step's view, as a link that shows it.
fn link(kind: Kind, driver: &Handle) -> Html {
    let onclick = driver.on_click(move |driver| {
        Views::of(driver).choose(Some(kind));
        driver.open(Destination::Timeline);
    });
    html! {
        <button type="button" class="link" id="step-view" title={text!("Show the view of this step")} {onclick}>
            { text!("Show {view}", view = kind.label()) }
        </button>
    }
}
