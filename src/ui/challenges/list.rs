//! The list of challenges with the player's stars.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::on;
use super::state::{ChallengeState, Challenges};
use crate::browser::driver::{Feature, Handle};
use crate::browser::platform;
use ringscope_page::address::Destination;
use ringscope_page::challenges::Record;
use ringscope_page::lessons::{LESSONS, Listed};
use ringscope_page::text;

pub fn list(state: &ChallengeState, driver: &Handle) -> Html {
    let mut numbers = 1..;
    let topic = |listed: &[Listed]| {
        let cards =
            listed.iter().zip(&mut numbers).map(|(it, number)| card(number, it, state, driver));
        html! { <><h4>{ listed[0].topic.clone() }</h4><ol>{ for cards }</ol></> }
    };
    let won: usize = state.listed.iter().map(|it| state.record(it.name()).count()).sum();
    let back = driver.on_click(|driver| {
        driver.open(Destination::Tab(LESSONS));
        platform::after(0, || platform::focus("open-challenges"));
    });
    let export = on(driver, |challenges| {
        let state = challenges.state.borrow();
        let table = Record::table(&*state.storage, state.listed.iter().map(Listed::name));
        // A browser that refuses the download says so itself.
        let _ = platform::save_file("challenges.csv", table.as_bytes());
    });
    let open = {
        let driver = driver.clone();
        move |event: Event| {
            let input = event.target_unchecked_into::<HtmlInputElement>();
            if let Some(file) = input.files().and_then(|files| files.get(0)) {
                wasm_bindgen_futures::spawn_local(Challenges::of(&driver).open_file(file.into()));
            }
            input.set_value("");
        }
    };
    html! {
        <div class="lesson">
            <div class="lesson-place">
                <button type="button" class="link back" id="to-lessons" onclick={back}>{ "← " }{ text!("Lessons") }</button>
                <span id="all-stars">{ text!("{won} of {all} stars", won, all = 3 * state.listed.len()) }</span>
            </div>
            <h3 id="challenge-title" tabindex="-1">{ text!("Challenges") }</h3>
            { problem(state) }
            <p class="hint">
                { text!("Win a star for reaching the goal, one for par (the best known result), and one for a fix or a second task.") }
            </p>
            <div class="lesson-list">{ for state.listed.chunk_by(|one, next| one.topic == next.topic).map(topic) }</div>
            <div class="buttons">
                <button type="button" id="export-stars" onclick={export}>{ text!("Export progress") }</button>
                <label class="button">
                    { text!("Open a challenge file") }
                    <input id="choose-challenge" type="file" accept=".md,.markdown,.txt" onchange={open} />
                </label>
            </div>
        </div>
    }
}

fn card(number: usize, listed: &Listed, state: &ChallengeState, driver: &Handle) -> Html {
    let name = listed.name().to_owned();
    html! {
        <li>
            <button type="button" id={format!("play-{}", listed.name())} onclick={on(driver, move |it| it.choose(Some(name.clone())))}>
                <span class="number">{ number }</span>
                <span class="what"><b>{ listed.title.clone() }</b><span class="about">{ listed.about.clone() }</span></span>
                { stars(state.record(listed.name())) }
            </button>
        </li>
    }
}

pub fn stars(record: Record) -> Html {
    let label = text!("{won} of {all} stars", won = record.count(), all = 3);
    html! {
        <span class="stars" role="img" aria-label={label} title={text!("Goal, par, and fix or second task")}>
            { record.stars().map(|is_won| if is_won { "★" } else { "☆" }).concat() }
        </span>
    }
}

pub fn problem(state: &ChallengeState) -> Html {
    html! {
        if let Some(problem) = &state.problem {
            <div class="problem" role="alert">{ for problem.lines().map(|it| html! { <p>{ it.to_owned() }</p> }) }</div>
        }
    }
}
