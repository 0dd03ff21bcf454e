//! The Lessons tab: the open lesson, or else the map of the course. A lesson's text is never used as HTML.

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::focus::{self, use_focus_in_panel};
use super::state::{Lessons, LessonsState};
use super::{endpoint, lesson, list, on};
use crate::ui::driver::{Handle, Service, use_driver};
use crate::ui::lessons::course::{self, Index};
use crate::ui::widgets::terms::glossary;
use crate::ui::widgets::{PanelProps, use_panel};
use crate::ui::{host, platform};
use ringscope_course::lessons::{GoalNews, LessonError, Origin};
use ringscope_page::text;

#[component]
pub fn LessonsPanel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let (view, driver) = (&panel.view, &panel.driver);
    let lessons = Lessons::of(driver);
    use_focus_in_panel();
    let (opening, listing) = (lessons.clone(), lessons.clone());
    use_effect_with((), move |()| wasm_bindgen_futures::spawn_local(opening.open_from_address()));
    use_effect_with(panel.is_hidden, move |is_hidden| {
        if *is_hidden { listing.give_way() } else { Index::prefetch(&listing.driver) }
    });
    if panel.is_hidden {
        return Html::default();
    }
    let is_here = lessons.is_here();
    let is_listed = lessons.state(|state| state.open.is_none() && state.trouble.is_none());
    let terms = if is_listed { 0 } else { glossary(driver).0.len() };
    let (aloud, revision) =
        lessons.state(|state| (state.news.as_ref().map(announcement), state.revision()));
    html! {
        <>
            <p class="aloud" role="status">{ aloud.unwrap_or_default() }</p>
            if is_listed && view.live.is_some() {
                { endpoint::endpoint(panel) }
            }
            <Contents {revision} {is_here} {terms} />
            if is_listed { { course::map(driver) } }
        </>
    }
}

fn announcement(report: &GoalNews) -> String {
    let (goal, goals) = (report.goal, report.goals);
    match report.is_reached {
        true => text!("Goal {goal} of {goals} reached.", goal, goals),
        false => text!("Goal {goal} of {goals} can no longer be reached.", goal, goals),
    }
}

/// The inner component is drawn only when one of these changes, the panel whenever anything moves.
#[autoprops]
#[component]
fn Contents(
    revision: u32,
    /// Whether the page shows the lesson's cluster.
    is_here: bool,
    /// The size of the glossary, which arrives later.
    terms: usize,
) -> Html {
    let driver = &use_driver();
    let lessons = Lessons::of(driver);
    focus::use_news();
    use_effect_with((revision, is_here, terms), move |_| {
        lessons.show_step_view();
        if let Some(id) = lessons.lesson_focus() {
            focus::move_to(&id);
        }
        platform::tell(host::NEW_CONTENT);
    });
    Lessons::of(driver).state(|lessons| {
        let body = match (&lessons.trouble, &lessons.open) {
            (Some(error), _) => problem(error, lessons, driver),
            (None, Some(open)) => lesson::lesson(lessons, open, is_here, driver),
            (None, None) => Html::default(),
        };
        html! {
            <>
                if let Some(name) = &lessons.fetching { <p class="hint" role="status">{ text!("Loading {name}…", name) }</p> }
                { body }
            </>
        }
    })
}

/// Shows why a lesson could not be opened, and what the reader can do.
fn problem(error: &LessonError, lessons: &LessonsState, driver: &Handle) -> Html {
    let mistake = |mistake: &crate::lesson::Mistake| {
        html! {
            <li><b>{ text!("{name}, line {line}", name = error.name, line = mistake.line) }</b>
                <span>{ mistake.what.clone() }</span></li>
        }
    };
    html! {
        <>
            { list::back(lessons, driver) }
            <h3 id="lesson-title" tabindex="-1">{ text!("Cannot open lesson") }</h3>
            <div class="problem" role="alert" id="lesson-problem">
                <p><b>{ error.name.clone() }</b></p>
                <p>{ error.what.clone() }</p>
            </div>
            if let Ok(Origin::Own(_)) = Origin::of(&error.name) { { list::links(driver) } }
            if !error.mistakes.is_empty() {
                <ol class="lesson-mistakes unmarked">{ for error.mistakes.iter().map(mistake) }</ol>
                <div class="buttons">
                    <button type="button" id="correct-lesson" onclick={on(driver, |it| it.write_lesson(true))}>
                        { text!("Correct in the editor") }
                    </button>
                </div>
            }
            <list::CustomLesson />
        </>
    }
}
