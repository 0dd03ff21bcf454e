//! The open challenge: its story, its game or puzzle, its debriefing, and the ways on.

use yew::prelude::*;

use super::fix::fix;
use super::list::{problem, stars};
use super::puzzle::puzzle;
use super::state::{ChallengeState, Open};
use super::{goal, moves, on, tips};
use crate::browser::driver::{Feature, Handle};
use crate::browser::lessons::{Lessons, markdown};
use crate::browser::platform;
use crate::browser::widgets::PanelProps;
use crate::lab::challenge::{Game, StepState};
use ringscope_page::address::{with_challenge, with_lesson};
use ringscope_page::challenges::{Play, Playing, words};
use ringscope_page::lessons::Origin;
use ringscope_page::text;

pub fn challenge(open: &Open, state: &ChallengeState, props: &PanelProps) -> Html {
    let (driver, record) = (&props.driver, state.record(open.origin.name()));
    let was_won = record.is_broken || open.playing.record().is_broken;
    // The debriefing may give the answer away.
    let (body, is_debriefed) = match &open.playing {
        Playing::Game(play) => (game(play, open, was_won, props), !open.tried.is_empty()),
        Playing::Puzzle(it) => {
            let is_last = it.at + 1 == it.puzzle.tasks.len();
            (puzzle(it, open, was_won, props), is_last && it.attempt.is_solved())
        }
    };
    let is_task = open.origin.is_task();
    let (lessons, text) = (Lessons::of(driver), open.text.clone());
    html! {
        <div class="lesson challenge" key={open.origin.name()}>
            <div class="lesson-place">
                <button type="button" class="link back" id="all-challenges" onclick={on(driver, |it| it.close())}>
                    { "← " }{ if is_task { text!("All tasks") } else { text!("All challenges") } }
                </button>
                { stars(record) }
            </div>
            <h3 id="challenge-title" tabindex="-1">{ open.texts.title.clone() }</h3>
            { problem(state) }
            { markdown(&open.texts.story) }
            if !is_task { <p class="hint is-presented-only">{ text!("Press a to show the solution.") }</p> }
            { body }
            if is_debriefed { { markdown(&open.texts.debriefing) } }
            if !is_task {
                if was_won { { ways_on(open, state, driver) } }
                <button type="button" class="link" id="edit-challenge" onclick={move |_| lessons.edit(&text)}>
                    { text!("Edit a copy (shows the solution)") }
                </button>
            }
        </div>
    }
}

fn ways_on(open: &Open, state: &ChallengeState, driver: &Handle) -> Html {
    let name = open.origin.name();
    let next =
        state.listed.iter().map(|it| it.name().to_owned()).skip_while(|it| it != name).nth(1);
    let link = open
        .playing
        .solution()
        .filter(|_| !matches!(open.origin, Origin::File(_)))
        .map(|moves| platform::page_address() + &with_challenge("", Some(name), Some(&moves)));
    html! {
        <>
            <div class="buttons">
                if next.is_some() {
                    <button type="button" id="next-challenge" class={state.record(name).is_fixed.then_some("primary")}
                        onclick={on(driver, move |it| it.choose(next.clone()))}>{ text!("Next challenge") }</button>
                }
                if let Some(lesson) = &open.texts.lesson {
                    <a href={with_lesson(&platform::query(), Some(lesson))}>{ text!("Open the lesson") }</a>
                }
            </div>
            if let Some(link) = link {
                <label>{ text!("Link to your solution") }
                    <input id="solution-link" readonly=true value={link} onclick={|_| platform::select_text("solution-link")} />
                </label>
            }
        </>
    }
}

fn game(play: &Play, open: &Open, was_won: bool, props: &PanelProps) -> Html {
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
