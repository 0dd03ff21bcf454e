//! The two tasks of a puzzle, and the settings below its picture.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::choices::button;
use super::overlap::overlap;
use super::state::Open;
use super::{goal, tips};
use crate::lab::challenge::puzzle::Control;
use crate::ui::driver::Handle;
use crate::ui::lessons::markdown;
use crate::ui::widgets::PanelContext;
use ringscope_course::challenges::Solving;
use ringscope_course::challenges::replay::Progress;
use ringscope_page::session::{Action, Choice};
use ringscope_page::text;

pub fn puzzle(solving: &Solving, open: &Open, was_won: bool, panel: &PanelContext) -> Html {
    let progress = panel.driver.ask(solving);
    let section = |(at, id): (usize, &str)| {
        let (title, is_locked) = (text!("Task {number}", number = at + 1), at == 1 && !was_won);
        html! {
            if at == solving.at {
                <section id="challenge-task" tabindex="-1">
                    <h4>{ title }{ " " }<span id="score">{ progress.score.clone() }</span></h4>
                    { task(solving, &progress, open, &panel.driver) }
                </section>
            } else {
                <section class={classes!("is-closed", is_locked.then_some("is-locked"))}>
                    <h4>{ title }</h4>
                    if at == 1 { <span>{ text!("Solve it in par, the best known score, for the third star.") }</span> }
                    if !is_locked { { button(&Choice::new(id, text!("Open"), true), None, &panel.driver) } }
                </section>
            }
        }
    };
    ["first", "second"].into_iter().enumerate().map(section).collect()
}

fn task(solving: &Solving, progress: &Progress, open: &Open, driver: &Handle) -> Html {
    let (task, shared) = (&solving.attempt.task, solving.shared_moves());
    let is_solved = progress.is_played && solving.attempt.is_solved() && !task.because.is_empty();
    let goals = progress.goals.iter().map(|(words, holds)| goal(words, *holds, progress.is_judged));
    html! {
        <>
            { markdown(&task.words, driver) }
            if !task.goals.is_empty() { <ul class="challenge-goals unmarked">{ for goals }</ul> }
            if is_solved {
                <div class="why is-good" id="task-because">{ markdown(&task.because, driver) }</div>
            } else if let Some(moves) = solving.allowed() {
                <p class="hint" id="allowed-moves">{ moves }</p>
            }
            if shared.is_empty() {
                { tips(&task.tips, solving.at, open, driver) }
            } else {
                <ol id="shared-moves">{ for shared.into_iter().map(|words| html! { <li>{ words }</li> }) }</ol>
            }
        </>
    }
}

/// The controls that are no moves on nodes, and the writes over time if a goal is about their pauses.
pub fn settings(solving: &Solving, panel: &PanelContext) -> Html {
    let Progress { pauses, is_played, .. } = panel.driver.ask(solving);
    // Controls that turn grey would give the verdict away.
    let is_on = solving.takes_moves() || !is_played;
    let controls = solving.controls_of(false).into_iter();
    html! {
        <div class={classes!("puzzle-settings", solving.prefers_view().then_some("prefers-view"))}>
            { for solving.quorums().map(overlap) }
            { for writes(&pauses, solving.attempt.world().now().0) }
            { for controls.map(|(it, chosen)| control(it, chosen, is_on, &panel.driver)) }
        </div>
    }
}

/// A tick for each acknowledged write, and a bar for the longest pause.
fn writes(pauses: &[[u64; 2]], end_us: u64) -> Option<Html> {
    const SHORTEST_AXIS_US: u64 = 3_000_000;
    let [from, to] = *pauses.iter().max_by_key(|[from, to]| to - from)?;
    let x = |us: u64| us * 1_000 / end_us.max(SHORTEST_AXIS_US);
    let ticks =
        pauses[1..].iter().fold(String::new(), |path, it| path + &format!("M{} 0v4", x(it[0])));
    Some(html! {
        <div id="writes">
            <span>{ text!("Successful writes") }</span>
            <b>{ text!("Longest pause: {ms} ms", ms = (to - from) / 1_000) }</b>
            <svg viewBox="0 0 1000 4" preserveAspectRatio="none" aria-hidden="true">
                <path d={format!("M{} 1H{}v2H{0}", x(from), x(to))} fill="var(--amber)" />
                <path d={ticks} stroke="var(--good)" stroke-width="3" />
            </svg>
        </div>
    })
}

fn control(control: &Control, chosen: Option<usize>, is_on: bool, driver: &Handle) -> Html {
    if !control.is_ring {
        let buttons = control.values.iter().enumerate().map(|(at, value)| {
            let (id, is_chosen) = (control.choice(value), chosen == Some(at));
            button(&Choice::new(&id, &value.label, is_on && !is_chosen), Some(is_chosen), driver)
        });
        return html! {
            <div class="puzzle-values" role="group" aria-label={control.label.clone()}>
                <span>{ control.label.clone() }</span>{ for buttons }
            </div>
        };
    }
    let (name, driver) = (control.name.clone(), driver.clone());
    let onchange = move |event: Event| {
        let degrees = event.target_unchecked_into::<HtmlInputElement>().value();
        driver.perform(Action::Choose(format!("{name} {degrees}")));
    };
    html! {
        <label>{ control.label.clone() }{ ": " }{ chosen.map_or("–", |at| &control.values[at].label).to_owned() }
            <input type="range" id="challenge-token" min="0" max={(Control::DEGREES - 1).to_string()}
                value={chosen.unwrap_or(0).to_string()} disabled={!is_on} {onchange} />
        </label>
    }
}
