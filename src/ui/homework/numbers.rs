//! An exercise in the assignment that a lecturer is making: its picture and key, its level, points and values.

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;
use yew_autoprops::autoprops;

use super::state::Homework;
use crate::base::Result;
use crate::ui::driver::{Service, use_driver};
use crate::ui::practice::seed;
use crate::ui::widgets::board::{Board, Drawn};
use crate::ui::widgets::drawing::facts;
use crate::ui::widgets::fields::{chosen_value, options, typed};
use crate::ui::widgets::hooks::use_text;
use ringscope_course::homework::{Task, pool};
use ringscope_course::practice::{Exercise, Field, LEVELS, Line};
use ringscope_page::text;

type Change = Box<dyn FnOnce(&mut Task) -> Result<()>>;

fn entered(event: &Event) -> String {
    event.target_unchecked_into::<HtmlInputElement>().value()
}

/// Shows the first variant.
#[autoprops]
#[component]
pub fn Numbers(at: usize, task: &Task) -> Html {
    let driver = &use_driver();
    let problem = use_state(|| None::<String>);
    let first = use_memo(task.pool.as_ref().map(|it| it.lines[0].clone()), |line| {
        line.as_deref().and_then(|it| Exercise::of(it).ok()).map(Rc::new)
    });
    let (Some(line), Some(pool), Some(exercise)) = (task.line(), &task.pool, &*first) else {
        return Html::default();
    };
    let report = problem.setter();
    let change = driver.on(move |driver, change: Change| {
        let changed = Homework::of(driver).change_draft(|draft| change(&mut draft.tasks[at]));
        report.set(changed.err().map(|it| it.message));
    });
    let set_line =
        change.reform(|line: Line| Box::new(move |task: &mut Task| task.set_line(&line)) as _);
    let set_points = change.reform(|event: Event| {
        Box::new(move |task: &mut Task| {
            let points = pool::points(&entered(&event))?;
            task.pool.iter_mut().for_each(|it| it.points = points);
            Ok(())
        }) as _
    });
    let set_level =
        edit(&line, &set_line, |line, event| line.level = chosen_value(&event).parse().ok());
    let redraw = edit(&line, &set_line, |line, _: MouseEvent| line.seed = Some(seed()));
    let levels = LEVELS.map(|level| (level.to_string(), text!("Level {level}", level)));
    let drawn = Rc::clone(exercise);
    let draw = Callback::from(move |size| Drawn {
        picture: drawn.still(size, None),
        controls: Vec::new(),
    });
    html! {
        <div class="numbers" data-line={task.text.clone()}>
            <div class="buttons">
                <select name="level" aria-label={text!("Level")} onchange={set_level}>{ options(&line.level.unwrap_or(2).to_string(), levels) }</select>
                <label>{ text!("Points") }
                    <input name="points" type="number" min="1" max={pool::MOST_POINTS.to_string()} ~defaultValue={pool.points.to_string()} onchange={set_points} />
                </label>
                <button type="button" name="redraw" disabled={!task.varies()} onclick={redraw}>{ text!("Other numbers") }</button>
            </div>
            <p>{ exercise.question() }</p>
            <div class="aloud">{ facts(&exercise.facts()) }</div>
            <Board {draw} />
            <dl aria-label={text!("Answers")}>
                for part in &exercise.parts { <div><dt>{ part.name() }</dt><dd><bdi>{ part.written(&part.key) }</bdi></dd></div> }
            </dl>
            <details>
                <summary>{ text!("Set fixed numbers") }</summary>
                <p class="hint">{ text!("A value that you enter or keep is the same in all variants.") }{ " " }{ line.kind.limit() }</p>
                for &Field { name, label, .. } in line.kind.fields() {
                    <Value {name} {label} line={line.clone()} drawn={exercise.line.get(name).to_owned()} set={set_line.clone()} />
                }
                <p class="hint">{ text!("Line:") }{ " " }<code translate="no">{ task.text.clone() }</code></p>
            </details>
            if let Some(problem) = &*problem { <p class="problem" role="alert">{ problem.clone() }</p> }
        </div>
    }
}

/// Returns an event handler that changes a copy of the line, and passes it on.
fn edit<E: 'static>(
    line: &Line,
    set: &Callback<Line>,
    change: impl Fn(&mut Line, E) + 'static,
) -> Callback<E> {
    let line = line.clone();
    set.reform(move |event| {
        let mut line = line.clone();
        change(&mut line, event);
        line
    })
}

/// The field of one value of a line. `drawn` is that value in the first variant.
#[autoprops]
#[component]
fn Value(
    name: &'static str,
    label: &'static str,
    line: &Line,
    drawn: &String,
    set: &Callback<Line>,
) -> Html {
    let (given, text) = (line.get(name).to_owned(), use_text(""));
    let (is_open, show) = (given.is_empty(), text.setter());
    use_effect_with(given, move |given| show.set(given.clone()));
    let other = if is_open { drawn.clone() } else { String::new() };
    let onchange = edit(line, set, move |line, event| line.set_typed(name, &entered(&event)));
    let onclick = edit(line, set, move |line, _| line.set(name, &other));
    html! {
        <div class="field-and-control">
            <label>{ text::of(label) }
                <input {name} value={(*text).clone()} placeholder={drawn.clone()} dir="ltr" spellcheck="false"
                    autocomplete="off" autocapitalize="off" oninput={typed(&text)} {onchange} />
            </label>
            <button type="button" disabled={drawn.is_empty()} {onclick}>{ if is_open { text!("Keep") } else { text!("Vary") } }</button>
        </div>
    }
}
