//! The open challenge: its story, its game or puzzle, its debriefing, and the ways on.

use yew::prelude::*;

use super::game::game;
use super::list::{problem, stars};
use super::on;
use super::puzzle::puzzle;
use super::state::{ChallengeState, Open};
use crate::browser::driver::{Feature, Handle};
use crate::browser::lessons::{Lessons, markdown};
use crate::browser::platform;
use crate::browser::widgets::PanelProps;
use ringscope_page::address::{with_challenge, with_lesson};
use ringscope_page::challenges::Playing;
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
