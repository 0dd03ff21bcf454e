//! The preview for a lesson's author: all steps, the correct answers, and whether the solution
//! reaches each goal.

use yew::prelude::*;

use super::prose::{passages, with_events, words};
use crate::lesson::{Button, Expected, Lesson};
use crate::ui::practice;
use ringscope_course::lessons::{Check, LessonView, Part};
use ringscope_page::text;

pub fn preview(lesson: &Lesson, check: Option<&Check>) -> Html {
    let sheet = LessonView::of(lesson);
    let tries: Vec<_> = lesson.tries().collect();
    let part = |at: usize| match &sheet.parts[at] {
        Part::Heading(heading) => html! { <h4>{ words(heading) }</h4> },
        Part::Prose(prose) => passages(prose),
        Part::Question(number) => question(&sheet, *number),
        Part::Lines(group) => commands(tries[*group], &lesson.buttons[*group]),
        Part::Goal(number) => goal(&sheet, *number, check),
        Part::Exercise(line) => practice::block(line),
    };
    let step = |(number, parts): (usize, &std::ops::Range<usize>)| {
        html! {
            <section>
                <p class="kicker">{ text!("Step {number}", number = number + 1) }</p>
                { for parts.clone().map(part) }
            </section>
        }
    };
    html! {
        <article class="lesson lesson-preview" id="lesson-preview">
            <h3>{ sheet.title.clone() }</h3>
            { for sheet.steps.iter().enumerate().map(step) }
        </article>
    }
}

fn commands(lines: &[String], buttons: &[Button]) -> Html {
    let button = |button: &Button| {
        html! {
            <div>
                <p>if button.is_turn { <b>{ text!("Your turn") }{ ": " }</b> }{ button.words.clone() }</p>
                <pre translate="no">{ lines[button.lines.clone()].join("\n") }</pre>
            </div>
        }
    };
    match buttons.is_empty() {
        true => html! { <pre translate="no">{ lines.join("\n") }</pre> },
        false => buttons.iter().map(button).collect(),
    }
}

fn question(sheet: &LessonView, number: usize) -> Html {
    let question = &sheet.questions[number];
    let answer = |(at, (answer_text, is_right)): (usize, &(Vec<_>, bool))| {
        let reply = question.replies.get(at).filter(|reply| !reply.is_empty());
        html! {
            <li>
                if *is_right { <b class="good">{ text!("correct") }{ ": " }</b> }
                { words(answer_text) }
                if let Some(reply) = reply { <p class="hint">{ words(reply) }</p> }
            </li>
        }
    };
    let solution = match &question.expected {
        Expected::One | Expected::Several => None,
        Expected::Number(number) => Some(number.clone()),
        Expected::Nodes(nodes) => Some(text::counts::names(nodes)),
        Expected::Replicas { table, key } => Some(format!("replicas {table} {key}")),
    };
    html! {
        <div>
            <p><b>{ words(&question.words) }</b></p>
            if let Some(solution) = solution { <p><b class="good">{ text!("correct") }{ ": " }</b>{ solution }</p> }
            <ul>{ for question.answers.iter().enumerate().map(answer) }</ul>
            <p class="hint">{ words(&question.why) }</p>
        </div>
    }
}

fn goal(sheet: &LessonView, number: usize, check: Option<&Check>) -> Html {
    let view = &sheet.goals[number];
    let state = match check.and_then(|check| check.reached.get(number)) {
        Some(true) => text!("reached"),
        Some(false) => text!("not reached yet"),
        None => "",
    };
    let event = |_: usize| html! { <span class="event">{ "…" }</span> };
    html! {
        <div class="goal">
            <p class="kicker">{ text!("Goal {number}", number = number + 1) }{ " · " }{ state }</p>
            <p class="aim">{ words(&view.words) }</p>
            <p class="because">{ with_events(&view.because, &event, None) }</p>
        </div>
    }
}
