//! A question that asks for a prediction. The reader confirms the answer with a button, because the
//! arrow keys select each answer that they pass: that alone must not reveal the result.

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::on;
use super::prose::words;
use crate::browser::driver::{Feature, Handle};
use crate::browser::lessons::Lessons;
use crate::browser::platform;
use crate::browser::widgets::fields::typed_value;
use crate::lesson::Expected;
use ringscope_page::lessons::LessonProgress;
use ringscope_page::lessons::view::Prediction;
use ringscope_page::text;

/// Shows the question of the current step.
pub fn question(open: &LessonProgress, number: usize, driver: &Handle) -> Html {
    let (question, is_open) = (&open.sheet.questions[number], open.has_open_question());
    let has_nodes = question.expected.has_nodes();
    let offered =
        question.answers.iter().enumerate().map(|(at, (it, _))| (at.to_string(), words(it)));
    let nodes =
        open.nodes.iter().filter(|_| has_nodes).map(|it| (it.to_string(), it.to_string().into()));
    let choices: Html =
        offered.chain(nodes).map(|(id, label)| choice(open, number, id, label, driver)).collect();
    let (instruction, fields) = match question.expected {
        Expected::One => (text!("Predict"), choices),
        Expected::Several => (text!("Choose all correct answers"), choices),
        Expected::Number(_) => (text!("Enter a number"), number_field(open, driver)),
        _ => (
            text!("Click the nodes, here or on the ring"),
            html! { <div class="node-answers">{ choices }</div> },
        ),
    };
    let confirm = on(driver, Lessons::confirm_answer);
    html! {
        <fieldset class="question" id={format!("question-{}", number + 1)} disabled={!open.takes_answer()}>
            <legend><span class="kicker">{ instruction }</span>{ words(&question.words) }</legend>
            { fields }
            <Why {number} {is_open}>
                if !is_open { { explanation(question, open.answer(), &open.solutions[number]) } }
            </Why>
            if is_open {
                <button type="button" disabled={!question.expected.takes(&open.asking.draft)} onclick={confirm}>
                    { if open.origin.is_task() { text!("Submit answer (one attempt)") } else { text!("Check answer") } }
                </button>
            }
        </fieldset>
    }
}

fn choice(open: &LessonProgress, number: usize, id: String, label: Html, driver: &Handle) -> Html {
    let is_in = |answer: &str| answer.split(',').any(|it| it == id);
    let is_chosen = is_in(open.answer().as_ref().unwrap_or(&open.asking.draft));
    let verdict = match (open.has_open_question(), is_in(&open.solutions[number]), is_chosen) {
        (false, true, _) => Some(("✓", text!("correct"), "is-right")),
        (false, false, true) => Some(("✗", text!("incorrect"), "is-wrong")),
        _ => None,
    };
    let kind =
        if open.sheet.questions[number].expected == Expected::One { "radio" } else { "checkbox" };
    let lessons = Lessons::of(driver);
    let onchange = move |_| lessons.change_answer(&|open| open.pick(&id));
    html! {
        <label class={classes!("answer", verdict.map(|(.., class)| class))}>
            <input type={kind} name={format!("question-{number}")} checked={is_chosen} {onchange} />
            <span>{ label }</span>
            if let Some((mark, aloud, _)) = verdict {
                <span class="verdict"><span aria-hidden="true">{ mark }</span>
                    <span class="aloud">{ aloud }</span></span>
            }
        </label>
    }
}

fn number_field(open: &LessonProgress, driver: &Handle) -> Html {
    let (typing, confirming) = (Lessons::of(driver), Lessons::of(driver));
    let oninput = move |event| typing.change_answer(&|open| open.enter(&typed_value(&event)));
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" {
            confirming.confirm_answer();
        }
    };
    html! {
        <>
            <input class="number-answer" aria-label={text!("Enter a number")} autocomplete="off" maxlength="24"
                readonly={!open.has_open_question()} value={open.answer().unwrap_or_else(|| open.asking.draft.clone())}
                {oninput} {onkeydown} />
            if open.asking.draft.contains(',') { <p class="hint" role="status">{ text!("A comma is read as a decimal point.") }</p> }
        </>
    }
}

/// Moves the focus from the button, which is gone after an answer, to the explanation, and scrolls there.
#[autoprops]
#[component]
fn Why(number: usize, is_open: bool, children: &Html) -> Html {
    let (why, was_answered) = (use_node_ref(), use_mut_ref(|| !is_open));
    let element = why.clone();
    use_effect_with(is_open, move |is_open| {
        if !is_open && !was_answered.replace(true) {
            let Some(element) = element.cast::<web_sys::Element>() else { return };
            platform::focus_in_place(&element.id());
            element.scroll_into_view_with_bool(false);
        }
    });
    html! { <div role="status" id={format!("why-{}", number + 1)} tabindex="-1" ref={why}>{ children.clone() }</div> }
}

/// The explanation after an answer, or after a lecturer has revealed it.
fn explanation(question: &Prediction, answer: Option<String>, solution: &str) -> Html {
    let is_right = answer.as_ref().map(|it| question.expected.is_right(it, solution));
    let chosen =
        answer.iter().flat_map(|it| it.split(',')).filter_map(|it| it.parse::<usize>().ok());
    let replies =
        chosen.filter_map(|at| question.replies.get(at)).filter(|reply| !reply.is_empty());
    html! {
        <p class="why">
            if let Some(is_right) = is_right { <b>{ if is_right { text!("Correct.") } else { text!("Incorrect.") } }</b>{ " " } }
            if matches!(question.expected, Expected::Number(_)) && is_right != Some(true) {
                <b>{ text!("The answer is {solution}.", solution) }</b>{ " " }
            }
            { for replies.map(|reply| html! { <>{ words(reply) }{ " " }</> }) }
            { words(&question.why) }
        </p>
    }
}
