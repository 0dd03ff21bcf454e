//! The lesson editor: the text, its errors, a preview, and events for its goals.

use std::rc::Rc;

use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::authoring::{DRAFT_KEY, EDITOR};
use super::claims::Claims;
use super::drafts::{self, OtherDrafts};
use super::on;
use super::preview::preview;
use crate::lesson::{Lesson, Mistake};
use crate::ui::driver::Handle;
use crate::ui::platform;
use crate::ui::widgets::code_field::CodeField;
use crate::ui::widgets::fields::edit;
use crate::ui::widgets::hooks::{use_flag, use_text};
use crate::ui::widgets::{Handover, PanelProps, draft as stored};
use crate::ui::widgets::{manual, use_panel};
use ringscope_course::homework::Task;
use ringscope_course::lessons::draft::EXAMPLE;
use ringscope_course::lessons::{Check, Draft};
use ringscope_page::help;
use ringscope_page::text;

/// The solution runs when nothing has been typed for this long, in milliseconds.
const PAUSE_MS: u32 = 400;
/// Names for events that the reader adds with a click.
const NAMES: [&str; 6] = ["first", "second", "third", "fourth", "fifth", "sixth"];

/// Returns the text that the editor opens with.
fn first_text(driver: &Handle) -> String {
    let given = Handover::change(driver, |it| it.to_edit.take());
    given.or_else(|| stored::read(DRAFT_KEY)).unwrap_or_else(|| EXAMPLE.to_owned())
}

#[component]
pub fn LessonEditor(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let first = use_memo((), |()| first_text(&panel.driver));
    let text = use_text(&first);
    // A copy becomes the draft only with its first change.
    let is_copy = use_state_eq(|| stored::read(DRAFT_KEY).is_some_and(|own| own != *first));
    let own_draft = stored::read(DRAFT_KEY).filter(|_| *is_copy);
    let on_change = edit(&text, move |text, typed: String| {
        if *is_copy {
            is_copy.set(false);
            drafts::set_aside();
        }
        drafts::take_out(&typed);
        stored::keep(DRAFT_KEY, Some(&typed));
        *text = typed;
    });
    stored::use_other_tabs(DRAFT_KEY.to_owned(), stored::in_field(EDITOR, EXAMPLE));
    let draft = use_memo((*text).clone(), |text| Draft::read(text));
    let check = use_check(&text, &draft);
    let shows_events = use_flag(false);
    html! {
        <div class="lesson-editor" id="lesson-editor">
            { stored::warning("draft-unsaved", DRAFT_KEY, file_name(&draft)) }
            <div class="lesson-draft column">
                <OtherDrafts own={own_draft} text={(*text).clone()} />
                <CodeField id={EDITOR} label={text!("Lesson text")} language="lesson" code={(*text).clone()}
                    {on_change} />
                { buttons(&text, &draft, &panel.driver) }
            </div>
            <div class="lesson-result column">
                if draft.challenge.is_some() {
                    <Claims text={(*text).clone()} />
                } else {
                    { status(&draft, check.as_ref().as_ref()) }
                }
                if !draft.warnings.is_empty() {
                    <div class="notice" role="status" id="draft-warnings">{ mistakes(&draft.warnings) }</div>
                }
                for address in Task::new("", (*text).clone()).missing_images() {
                    <p class="notice draft-image">
                        { text!("The editor cannot show the image {address}. Readers see it if it is beside the \
                           lesson on a web server, or if you add its file to an assignment.", address) }
                    </p>
                }
                if let Some(lesson) = &draft.lesson {
                    { result(&text, lesson, check.as_ref().as_ref(), &shows_events) }
                }
            </div>
        </div>
    }
}

fn file_name(draft: &Draft) -> String {
    platform::file_name(draft.title().unwrap_or("lesson"), "md")
}

/// Returns the handler that saves the text as a file.
fn save(text: &UseStateHandle<String>, draft: &Rc<Draft>) -> Callback<MouseEvent> {
    let (draft, text) = (Rc::clone(draft), text.clone());
    Callback::from(move |_| {
        let _ = platform::save_file(&file_name(&draft), text.as_bytes());
    })
}

/// Buttons that open, save and reset the text.
fn buttons(text: &UseStateHandle<String>, draft: &Rc<Draft>, driver: &Handle) -> Html {
    let typed = text.clone();
    let open = on(driver, move |it| it.try_lesson(&typed));
    let save = save(text, draft);
    let new = |_: MouseEvent| drafts::replace(EXAMPLE);
    html! {
        <div class="buttons">
            <button type="button" id="try-draft" class="primary" disabled={draft.title().is_none()} onclick={open}>
                { text!("Open as a reader") }
            </button>
            <button type="button" id="save-draft" onclick={save}>{ text!("Save as a file") }</button>
            <button type="button" id="new-draft" onclick={new}>{ text!("New draft") }</button>
            { manual::link(help::WRITING) }
        </div>
    }
}

/// Runs the solution when the reader stops typing.
#[hook]
fn use_check(text: &UseStateHandle<String>, draft: &Rc<Draft>) -> Rc<Option<Check>> {
    let check = use_state(|| Rc::new(None::<Check>));
    let (setter, draft) = (check.setter(), Rc::clone(draft));
    use_effect_with((**text).clone(), move |_| {
        let run = move || setter.set(Rc::new(draft.lesson.as_ref().map(Check::of)));
        let pause = Timeout::new(PAUSE_MS, run);
        move || drop(pause)
    });
    Rc::clone(&check)
}

/// Lists errors or warnings, each with a link to its line.
fn mistakes(all: &[Mistake]) -> Html {
    let mistake = |mistake: &Mistake| {
        let line = mistake.line;
        let go = move |_: MouseEvent| platform::select_line(EDITOR, line);
        html! {
            <li>
                <button type="button" class="link" onclick={go}>{ text!("Line {line}", line) }</button>
                { ": " }{ mistake.what.clone() }
            </li>
        }
    };
    html! { if !all.is_empty() { <ul>{ for all.iter().map(mistake) }</ul> } }
}

/// The errors in the draft, or the result of the check.
fn status(draft: &Draft, check: Option<&Check>) -> Html {
    let misses = check.filter(|_| draft.mistakes.is_empty()).map(|check| &check.misses);
    let (class, words) = match (draft.mistakes.len(), check.map(Check::summary)) {
        (0, None) => ("hint", text!("Checking the solution…").to_owned()),
        (0, Some(None)) if check.is_some_and(|it| it.reached.is_empty()) => {
            ("good", text!("The lesson has no errors.").to_owned())
        }
        (0, Some(None)) => ("good", text!("The solution reaches every goal.").to_owned()),
        (0, Some(Some(problem))) => ("problem", problem),
        (1, _) => ("problem", text!("One error:").to_owned()),
        (count, _) => ("problem", text!("{count} errors:", count)),
    };
    html! {
        <div role="status" id="draft-state" {class}>
            <p>{ words }</p>
            { mistakes(misses.unwrap_or(&draft.mistakes)) }
        </div>
    }
}

/// The preview, or the events of the solution.
fn result(
    text: &str,
    lesson: &Lesson,
    check: Option<&Check>,
    shows_events: &UseStateHandle<bool>,
) -> Html {
    let choice = |events: bool, id: &'static str, label: &'static str| {
        let state = shows_events.clone();
        html! {
            <button type="button" {id} aria-pressed={(**shows_events == events).to_string()}
                onclick={move |_| state.set(events)}>{ label }</button>
        }
    };
    html! {
        <>
            <div class="segments" role="group" aria-label={text!("Show")}>
                { choice(false, "show-preview", text!("Preview")) }
                { choice(true, "show-goal-events", text!("Events for goals")) }
            </div>
            if **shows_events { { events(text, check) } } else { { preview(lesson, check) } }
        </>
    }
}

/// The events of the solution. A click inserts one at the cursor.
fn events(text: &str, check: Option<&Check>) -> Html {
    let is_free = |name: &&&str| !text.contains(&format!("see {name} =>"));
    let name = NAMES.iter().find(is_free).unwrap_or(&"event");
    let event = |pattern: &String| {
        let line = format!("see {name} => {pattern}\n");
        let add = move |_: MouseEvent| {
            platform::focus(EDITOR);
            let _ = platform::type_text(&line);
        };
        html! { <li><button type="button" onclick={add}><code translate="no">{ pattern.clone() }</code></button></li> }
    };
    let events = check.map_or(&[][..], |check| &check.events);
    html! {
        <div class="goal-events">
            <p class="hint">
                { text!("Everything that happens in your solution. Place the cursor in a goal block, then click an \
                   event to add it.") }
            </p>
            <ul id="goal-events" class="unmarked">{ for events.iter().map(event) }</ul>
        </div>
    }
}
