//! The commands of a lesson as buttons, with their results.

use yew::prelude::*;

use super::on;
use crate::lesson::Button;
use crate::ui::driver::Handle;
use ringscope_course::lessons::{LessonProgress, LineState, TryLine};
use ringscope_page::text;

/// Shows a group of commands; `kicker` is its heading.
pub fn lines(open: &LessonProgress, group: usize, kicker: &'static str, driver: &Handle) -> Html {
    let lines = &open.groups[group];
    let line = |(at, line): (usize, &TryLine)| {
        let onclick = on(driver, move |it| it.carry_out(group, at..at + 1));
        let (mark, aloud, class) = look(&line.state);
        html! {
            <li key={at} {class}>
                if !line.caption.is_empty() { <p class="caption">{ line.caption.clone() }</p> }
                <button type="button" {onclick}>
                    <span class="state" aria-hidden="true">{ mark }</span>
                    <code translate="no">{ line.text.clone() }</code>
                    <span class="aloud">{ aloud }</span>
                </button>
                if let Some(why) = &line.refusal { <p class="caption">{ why.clone() }</p> }
                if let LineState::Done(output) | LineState::Failed(output) = &line.state {
                    if !output.is_empty() { <pre translate="no" tabindex="0">{ output.clone() }</pre> }
                }
            </li>
        }
    };
    let is_active = |line: &TryLine| matches!(line.state, LineState::Waits | LineState::Going);
    let is_busy = lines.iter().any(is_active);
    let count = lines.len();
    let onclick = on(driver, move |it| match is_busy {
        true => it.hurry_lesson(),
        false => it.carry_out(group, 0..count),
    });
    // One button for both, so that it keeps the focus.
    let (class, label, title) = match is_busy {
        true => (
            "hurry",
            text!("Skip animation"),
            Some(text!("Finish the running commands immediately")),
        ),
        false => ("run-all", text!("Run all"), None),
    };
    html! {
        <div class="tries stack" id={format!("try-{}", group + 1)} tabindex="-1">
            <div class="tries-head">
                <p class="kicker">{ kicker }</p>
                if is_busy || count > 1 { <button type="button" {class} {title} {onclick}>{ label }</button> }
            </div>
            <ol class="unmarked">{ for lines.iter().enumerate().map(line) }</ol>
        </div>
    }
}

/// Returns the mark of a state, its word for screen readers, and its class.
pub fn look(state: &LineState) -> (&'static str, &'static str, &'static str) {
    match state {
        LineState::Open => ("▸", "", ""),
        LineState::Waits => ("▹", text!("waiting"), "is-waiting"),
        LineState::Going => ("…", text!("in progress"), "is-going"),
        LineState::Done(_) => ("✓", text!("done"), "is-done"),
        LineState::Failed(_) => ("✗", text!("failed"), "is-failed"),
    }
}

/// The buttons of a step in words, and the reader's turns. Their results are in the picture, so they
/// show no output.
pub fn buttons(open: &LessonProgress, group: usize, driver: &Handle) -> Html {
    html! {
        <div class="tries in-words stack" id={format!("try-{}", group + 1)} tabindex="-1">
            <ol class="unmarked">{ for open.buttons(group).iter().map(|it| button(open, group, it, driver)) }</ol>
        </div>
    }
}

fn button(open: &LessonProgress, group: usize, button: &Button, driver: &Handle) -> Html {
    let state = open.state_of(group, button);
    let (mark, aloud, class) = look(state);
    let is_next = open.due_button() == Some((group, button));
    let lines = &open.groups[group][button.lines.clone()];
    let commands: Vec<&str> = lines.iter().map(|line| &*line.text).collect();
    let problem = match state {
        LineState::Failed(why) => Some(why),
        _ => lines.iter().find_map(|line| line.refusal.as_ref()),
    };
    let range = button.lines.clone();
    // A second click would start a second workload, or add a second node.
    let is_busy = matches!(state, LineState::Waits | LineState::Going);
    let onclick = (!is_busy).then(|| on(driver, move |it| it.carry_out(group, range.clone())));
    let mark = html! { <span class="state" aria-hidden="true">{ mark }</span> };
    let aloud = html! { <span class="aloud">{ aloud }</span> };
    html! {
        <li class={classes!(class, button.is_turn.then_some("turn"), is_next.then_some("is-next"))}>
            if button.is_turn {
                <div>
                    { mark }
                    <p><b>{ text!("Your turn") }{ ": " }</b>{ text::for_pointer(&button.words) }{ aloud }</p>
                    // The button below the step does this for a turn that later steps build on.
                    if is_next && open.next_commands().is_none() {
                        <button type="button" class="link" {onclick}>{ text!("Do it for me") }</button>
                    }
                </div>
            } else {
                <button type="button" aria-disabled={is_busy.then_some("true")} {onclick}>{ mark }<span>{ button.words.clone() }{ aloud }</span></button>
            }
            <code translate="no">{ commands.join("\n") }</code>
            if let Some(why) = problem { <p class="hint">{ why.clone() }</p> }
        </li>
    }
}
