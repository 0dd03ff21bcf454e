//! The panel of the open challenge: its story, its goals or tasks, its reward and its debriefing.

use yew::prelude::*;

use super::fix::{fix, verdict};
use super::head::switch;
use super::puzzle::puzzle;
use super::reward::{links, reward};
use super::state::{ChallengeState, Open};
use super::{goal, on, problem, tips};
use crate::lab::challenge::{Game, StepState};
use crate::ui::driver::Handle;
use crate::ui::host::controls;
use crate::ui::lessons::markdown;
use crate::ui::widgets::PanelContext;
use ringscope_course::challenges::{Phase, Play, Playing, words};
use ringscope_page::text;

pub fn challenge(open: &Open, state: &ChallengeState, panel: &PanelContext) -> Html {
    let (driver, was_won, is_task) = (&panel.driver, open.stars.is_broken, open.origin.is_task());
    let is_done = open.phase == Phase::Done;
    html! {
        <div class="lesson challenge" key={open.origin.name()}>
            if open.is_in_playground {
                { switch(open, "link", driver) }
                <h3 id="challenge-title" tabindex="-1">{ open.texts.title.clone() }</h3>
            } else if let Some(goal) = state.goal_of(open).filter(|_| !is_done) {
                <h3 id="challenge-goal">{ goal.to_owned() }</h3>
            } else {
                <h3 class="aloud">{ open.texts.title.clone() }</h3>
            }
            { problem(state) }
            if !is_task { { controls::unsaved(&open.query()) } }
            if panel.view.scene.board.is_none() {
                <button type="button" class="primary" id="continue-challenge" onclick={on(driver, |it| it.change(|_| Ok(())))}>
                    { text!("Show the challenge on the ring") }
                </button>
            }
            if open.phase != Phase::Playing && was_won {
                { reward(open, is_done, state, driver) }
            } else if !is_done {
                { markdown(&open.texts.story, driver) }
            }
            if let (Playing::Game(play), true) = (&open.playing, is_done) {
                { for play.trial.iter().map(|trial| verdict(play, trial, driver)) }
            }
            // The debriefing may give the answer away.
            if is_done { { markdown(&open.texts.debriefing, driver) } }
            { match &open.playing {
                Playing::Game(play) => game(play, open, driver),
                Playing::Puzzle(solving) => puzzle(solving, open, was_won, panel),
            } }
            if !is_task {
                <p class="hint is-presented-only">{ text!("Press a to show the solution.") }</p>
                if was_won { { links(open) } }
            }
        </div>
    }
}

fn game(play: &Play, open: &Open, driver: &Handle) -> Html {
    let game = play.seen();
    let goals = game.goals().map(|(words, holds)| goal(&words, holds, game.is_won.is_some()));
    html! {
        <>
            if open.phase == Phase::Playing {
                <section>
                    <h4>{ text!("Break it") }</h4>
                    <ul class="challenge-goals unmarked">{ for goals }</ul>
                    <p class="hint" id="allowed-moves">{ words::allowed(&play.challenge().rules.kinds) }</p>
                    <p class="hint">{ words::score(play) }</p>
                    { tips(&play.challenge().tips, 0, open, driver) }
                </section>
                { steps(game) }
            }
            if open.may_fix() {
                { fix(play, open, driver) }
            } else if !open.is_graded() {
                <section class="is-locked">
                    <h4>{ text!("Fix it") }</h4>
                    <p class="hint">{ text!("Then choose a fix, and the computer tries to break it.") }</p>
                </section>
            }
            if open.phase != Phase::Playing { { steps(game) } }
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
    html! { <ol class="challenge-steps unmarked">{ for rows }</ol> }
}
