//! The open challenge: its story, the steps of its clients, its goals, and the possible moves.

use yew::prelude::*;

use super::fix::fix;
use super::list::{problem, stars};
use super::on;
use super::state::{Open, State};
use crate::browser::driver::Handle;
use crate::browser::lessons::markdown;
use crate::browser::ring::board::buttons;
use crate::browser::widgets::PanelProps;
use crate::lab::challenge::{Game, StepState};
use ringscope_page::challenges::words;
use ringscope_page::session::Board;
use ringscope_page::text;

pub fn challenge(open: &Open, state: &State, PanelProps { view, driver, .. }: &PanelProps) -> Html {
    let (challenge, game) = (open.play.challenge(), &open.play.game);
    let record = state.record(open.origin.name());
    let goal = |(words, holds): (&str, bool)| {
        html! {
            <li class={holds.then_some("is-reached")}>
                <span aria-hidden="true">{ if holds { "✓" } else if game.is_won.is_some() { "✗" } else { "○" } }</span>
                { words.to_owned() }
                if holds { <span class="aloud">{ text!("done") }</span> }
            </li>
        }
    };
    html! {
        <div class="lesson challenge">
            <div class="lesson-place">
                <button type="button" class="link back" id="all-challenges" onclick={on(driver, |it| it.choose(None))}>
                    { "← " }{ text!("All challenges") }
                </button>
                { stars(record) }
            </div>
            <h3 id="challenge-title" tabindex="-1">{ challenge.title.clone() }</h3>
            { problem(state) }
            { markdown(&challenge.story) }
            { steps(game) }
            <section class={game.is_won.is_none().then_some("is-current")}>
                <h4>{ text!("1 · Break it") }{ " " }<span id="score">{ words::score(&open.play) }</span></h4>
                <ul class="challenge-goals">{ for game.goals().map(goal) }</ul>
                if let Some(board) = &view.scene.board {
                    { moves(board, driver) }
                } else {
                    <button type="button" class="primary" id="continue-challenge" onclick={on(driver, |it| it.change(|_| Ok(())))}>
                        { text!("Show the challenge on the ring") }
                    </button>
                }
                if game.is_won != Some(true) { { tips(open, driver) } }
            </section>
            if record.is_broken || open.play.best.is_some() {
                { fix(open, state, driver) }
            } else {
                <section class="is-locked">
                    <h4>{ text!("2 · Fix it") }</h4>
                    <p>{ text!("Then choose a fix, and an adversary tries to break it.") }</p>
                </section>
            }
        </div>
    }
}

fn steps(game: &Game) -> Html {
    let program = game.arena.program();
    let rows = program.steps.iter().enumerate().map(|(at, step)| {
        let (state, attempts) = game.step(at);
        html! {
            <li class={(state == StepState::Waiting).then_some("is-waiting")} title={step.command.clone()}>
                <b>{ program.clients[step.client].clone() }</b>
                <span>{ step.words.clone() }</span>
                <i>{ words::step(&state, attempts) }</i>
            </li>
        }
    });
    html! { <ol class="challenge-steps">{ for rows }</ol> }
}

/// The moves of the ring's menus as a list, for keyboards and small screens.
fn moves(board: &Board, driver: &Handle) -> Html {
    let rows = board.titles.iter().map(|(subject, title)| {
        html! {
            <div class="challenge-move" role="group" aria-label={title.clone()}>
                <span>{ title.clone() }</span>{ buttons(board, Some(subject), driver) }
            </div>
        }
    });
    rows.collect()
}

fn tips(open: &Open, driver: &Handle) -> Html {
    let tips = &open.play.challenge().tips;
    let more = on(driver, |challenges| {
        challenges.change(|open| {
            open.tips += 1;
            Ok(())
        });
    });
    html! {
        <div class="challenge-tips" aria-live="polite">
            { for tips.iter().take(open.tips).map(|tip| html! { <p class="hint">{ tip.clone() }</p> }) }
            if open.tips < tips.len() {
                <button type="button" class="link" id="challenge-tip" onclick={more}>{ text!("Show a tip") }</button>
            }
        </div>
    }
}
