//! A question that asks for a prediction, and the verdict on its answer. The button below the step confirms
//! the answer, because the arrow keys select each answer that they pass.

use yew::prelude::*;

use super::prose::{with_terms, words};
use crate::lesson::Expected;
use crate::ui::driver::{Handle, Service};
use crate::ui::lessons::Lessons;
use crate::ui::widgets::fields::{is_enter, typed_value};
use crate::ui::widgets::terms::Terms;
use crate::ui::widgets::with_nodes;
use ringscope_course::lessons::LessonProgress;
use ringscope_course::lessons::view::Prediction;
use ringscope_page::text;

/// Shows the question of the current step: with its choices, or with the answer that was given.
pub fn question(open: &LessonProgress, number: usize, terms: &Terms, driver: &Handle) -> Html {
    let question = &open.sheet.questions[number];
    let (id, text) = (format!("question-{}", number + 1), with_terms(&question.words, terms));
    if let Some(answer) = open.answer() {
        let said =
            with_nodes(text!("You said: {answer}"), &[("answer", in_words(question, &answer))]);
        return html! { <div class="question" {id}><p class="asked">{ text }</p><p class="said">{ said }</p></div> };
    }
    let offered =
        question.answers.iter().enumerate().map(|(at, (it, _))| (at.to_string(), words(it)));
    let nodes = open.offered_nodes().iter().map(|it| (it.to_string(), it.to_string().into()));
    let choices: Html =
        offered.chain(nodes).map(|(id, label)| choice(open, number, id, label, driver)).collect();
    let (instruction, fields) = match question.expected {
        Expected::One => (None, choices),
        Expected::Several => (Some(text!("Choose all correct answers")), choices),
        Expected::Number(_) => (Some(text!("Enter a number")), number_field(open, driver)),
        _ => (
            Some(text!("Click the nodes, here or on the ring")),
            html! { <div class="node-answers">{ choices }</div> },
        ),
    };
    html! {
        <fieldset class="question" {id} disabled={!open.has_open_question()}>
            <legend class="asked">{ text }</legend>
            if let Some(instruction) = instruction { <p class="hint">{ text::for_pointer(instruction) }</p> }
            { fields }
            if open.is_preview { <p class="notice" id="preview-only">{ text!("This is a preview. Start an attempt in the course system to answer.") }</p> }
        </fieldset>
    }
}

/// Returns the words for a stored answer, which has indexes of the question's choices, nodes, or a number.
fn in_words(question: &Prediction, answer: &str) -> Html {
    let choice = |part: &str| Some(words(&question.answers.get(part.parse::<usize>().ok()?)?.0));
    match question.expected {
        Expected::Number(_) => answer.to_owned().into(),
        _ if question.answers.is_empty() => answer.replace(',', ", ").into(),
        _ => answer
            .split(',')
            .filter_map(choice)
            .map(|it| html! { <span class="chosen">{ it }</span> })
            .collect(),
    }
}

fn choice(open: &LessonProgress, number: usize, id: String, label: Html, driver: &Handle) -> Html {
    let is_in = |answer: &str| answer.split(',').any(|it| it == id);
    let (is_chosen, is_right) =
        (is_in(&open.asking.draft), open.shows_verdict() && is_in(&open.keys[number].solution));
    let kind =
        if open.sheet.questions[number].expected == Expected::One { "radio" } else { "checkbox" };
    let lessons = Lessons::of(driver);
    let onchange = move |_| lessons.change_open(&|open, _| open.pick(&id));
    html! {
        <label class={classes!("answer", is_right.then_some("is-right"))}>
            <input type={kind} name={format!("question-{number}")} checked={is_chosen} {onchange} />
            <span>{ label }</span>
            if is_right { <b><span aria-hidden="true">{ "✓" }</span><span class="aloud">{ text!("correct") }</span></b> }
        </label>
    }
}

fn number_field(open: &LessonProgress, driver: &Handle) -> Html {
    let (typing, confirming) = (Lessons::of(driver), Lessons::of(driver));
    let oninput =
        move |event| typing.change_open(&|open, _| open.asking.draft = typed_value(&event));
    let onkeydown = move |event: KeyboardEvent| {
        if is_enter(&event) {
            confirming.confirm_answer();
        }
    };
    html! {
        <>
            <input class="number-answer" aria-label={text!("Enter a number")} autocomplete="off" maxlength="24"
                value={open.asking.draft.clone()} {oninput} {onkeydown} />
            if open.asking.draft.contains(',') { <p class="hint" role="status">{ text!("A comma is read as a decimal point.") }</p> }
        </>
    }
}

/// Says whether the answer is right, and why. It is an empty live region until the picture has shown that.
pub fn verdict(open: &LessonProgress, terms: &Terms) -> Html {
    let Some(number) = open.question() else { return Html::default() };
    let (question, solution, answer) =
        (&open.sheet.questions[number], &open.keys[number].solution, open.answer());
    let is_right = answer.as_ref().map(|it| question.expected.is_right(it, solution));
    let chosen =
        answer.iter().flat_map(|it| it.split(',')).filter_map(|it| it.parse::<usize>().ok());
    let replies =
        chosen.filter_map(|at| question.replies.get(at)).filter(|reply| !reply.is_empty());
    let tone = is_right.map(|is_right| if is_right { "is-good" } else { "is-warning" });
    html! {
        <div role="status" id={format!("why-{}", number + 1)}>
            if open.shows_verdict() {
                <div class={classes!("why", tone)}>
                    <p>
                        if let Some(is_right) = is_right { <b>{ if is_right { text!("Correct.") } else { text!("Incorrect.") } }</b>{ " " } }
                        if is_right != Some(true) {
                            { with_nodes(text!("The right answer: {answer}"), &[("answer", in_words(question, solution))]) }
                        }
                    </p>
                    <p>
                        { for replies.map(|reply| html! { <>{ with_terms(reply, terms) }{ " " }</> }) }
                        { with_terms(&question.why, terms) }
                    </p>
                </div>
            }
        </div>
    }
}
