//! A challenge with an adversary: the steps of its clients, its goals, and the possible moves.

use yew::prelude::*;

use super::fix::fix;
use super::shared::{goal, moves, tips};
use super::state::Open;
use crate::browser::widgets::PanelProps;
use crate::lab::challenge::{Game, StepState};
use ringscope_page::challenges::{Play, words};
use ringscope_page::text;

pub fn game(play: &Play, open: &Open, was_won: bool, props: &PanelProps) -> Html {
    let (game, is_over) = (&play.game, play.game.is_won.is_some());
    html! {
        <>
            { steps(game) }
            <section class={(!is_over).then_some("is-current")}>
                <h4>{ text!("1 · Break it") }{ " " }<span id="score">{ words::score(play) }</span></h4>
                <ul class="challenge-goals">{ for game.goals().map(|(words, holds)| goal(&words, holds, is_over)) }</ul>
                { moves(props) }
                if game.is_won != Some(true) { { tips(&play.challenge().tips, 0, open, &props.driver) } }
            </section>
            if was_won {
                { fix(play, open, &props.driver) }
            } else {
                <section class="is-locked">
                    <h4>{ text!("2 · Fix it") }</h4>
                    <p>{ text!("Then choose a fix, and an adversary tries to break it.") }</p>
                </section>
            }
        </>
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
                <i>{ words::step(&step.command, &state, attempts) }</i>
            </li>
        }
    });
    html! { <ol class="challenge-steps">{ for rows }</ol> }
}
