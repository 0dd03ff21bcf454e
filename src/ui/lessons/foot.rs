//! The buttons below a step. One of them leads through the whole lesson: it gives the answer, runs the
//! next commands, and goes to the next step.

use yew::prelude::*;

use super::head::{is_alone, listed};
use super::list::choose;
use super::on;
use super::state::Lessons;
use crate::ui::driver::{Handle, Service};
use crate::ui::lessons::course::{self, Index};
use ringscope_course::lessons::LessonProgress;
use ringscope_page::text;

/// The button that leads on. It keeps its element, and so the focus, when it changes.
struct Onward {
    id: &'static str,
    /// The name of its action, which scripts read from `data-does`.
    does: &'static str,
    label: String,
    /// None while it is disabled.
    onclick: Option<Callback<MouseEvent>>,
}

pub fn foot(open: &LessonProgress, is_here: bool, driver: &Handle) -> Html {
    let (step, steps) = (open.step, open.sheet.steps.len());
    let position = text!("Step {step} of {steps}", step = step + 1, steps);
    let button = onward(open, is_here, driver).map(|Onward { id, does, label, onclick }| {
        let class = (!matches!(does, "skip" | "turn")).then_some("primary");
        html! { <button type="button" {id} {class} data-does={does} disabled={onclick.is_none()} {onclick}>{ label }</button> }
    });
    html! {
        <div class="lesson-foot" id="lesson-navigation">
            <p class="aloud">{ position }</p>
            if step > 0 && !open.is_solution {
                <button type="button" id="step-back" onclick={on(driver, move |it| it.go_to_step(step - 1))}>{ text!("Back") }</button>
            }
            <span class="grow"></span>
            { button.unwrap_or_default() }
        </div>
    }
}

fn onward(open: &LessonProgress, is_here: bool, driver: &Handle) -> Option<Onward> {
    let in_step = |does, label: &str, onclick| Onward {
        id: "step-next",
        does,
        label: label.to_owned(),
        onclick,
    };
    let step = open.step;
    Some(if open.is_solution {
        in_step("restart", text!("Start again"), Some(on(driver, |it| it.begin_again(false))))
    } else if open.has_open_question() {
        let confirm = open.can_confirm().then(|| on(driver, Lessons::confirm_answer));
        in_step("answer", &answer_label(open), confirm)
    } else if open.is_busy() {
        in_step("skip", text!("Skip animation"), Some(on(driver, Lessons::hurry_lesson)))
    } else if let Some((group, lines, button)) = open.next_commands().filter(|_| is_here) {
        let run = Some(on(driver, move |it| it.carry_out(group, lines.clone())));
        match button {
            Some(turn) if turn.is_turn => in_step("turn", text!("Do it for me"), run),
            Some(button) => in_step("run", &button.words, run),
            None => in_step("run", text!("Run the command"), run),
        }
    } else if step + 1 < open.sheet.steps.len() {
        in_step("next", text!("Next"), Some(on(driver, move |it| it.go_to_step(step + 1))))
    } else if open.origin.is_task() {
        Onward {
            id: "task-done",
            ..in_step("leave", text!("All tasks"), Some(on(driver, Lessons::leave_lesson)))
        }
    } else {
        let name = listed(open, driver)?.name().to_owned();
        let (label, onclick) = match is_alone(open) {
            true => {
                let course = Index::course(driver)?;
                let next = course.lessons().skip_while(|it| it.name() != name).nth(1)?;
                (text!("Next lesson").to_owned(), choose(next.name(), driver))
            }
            false => course::onward(&name, |driver| Lessons::of(driver).leave_lesson(), driver),
        };
        Onward { id: "next-lesson", ..in_step("leave", &label, Some(onclick)) }
    })
}

fn answer_label(open: &LessonProgress) -> String {
    match open.next_commands().map(|(.., button)| button) {
        _ if open.origin.is_task() => text!("Submit answer (one attempt)").to_owned(),
        None => text!("Check answer").to_owned(),
        Some(Some(button)) if !button.is_turn => text!("{action}, and see", action = button.words),
        Some(_) => text!("Test my answer").to_owned(),
    }
}
