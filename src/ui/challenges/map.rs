//! The map of all challenges, with the player's stars.

use yew::prelude::*;

use super::reward::stars;
use super::state::{ChallengeState, Challenges};
use super::{on, problem};
use crate::browser::driver::{Feature, Handle};
use crate::browser::host::controls;
use crate::browser::platform;
use crate::browser::widgets::fields::chosen_files;
use ringscope_page::address::Destination;
use ringscope_page::challenges::Record;
use ringscope_page::lessons::{LESSONS, Listed};
use ringscope_page::text;

pub fn map(state: &ChallengeState, driver: &Handle) -> Html {
    let next = state.listed.iter().map(Listed::name).find(|it| state.record(it).count() == 0);
    let topic = |listed: &[Listed]| {
        let cards = listed.iter().map(|it| card(it, Some(it.name()) == next, state, driver));
        html! { <div><h3>{ listed[0].topic.clone() }</h3><ol class="unmarked">{ for cards }</ol></div> }
    };
    let lessons = driver.on_click(|driver| {
        driver.open(Destination::Tab(LESSONS));
        platform::after(0, || platform::focus("open-challenges"));
    });
    let export = on(driver, |challenges| {
        let state = challenges.state.borrow();
        let table = Record::table(&*state.storage, state.listed.iter().map(Listed::name));
        // A browser that refuses the download says so itself.
        let _ = platform::save_file("challenges.csv", table.as_bytes());
    });
    let challenges = Challenges::of(driver);
    let open = move |event: Event| {
        if let Some(file) = chosen_files(&event).pop() {
            wasm_bindgen_futures::spawn_local(challenges.clone().open_file(file));
        }
    };
    html! {
        <div class="challenge-map">
            { problem(state) }
            { controls::unsaved(&platform::query()) }
            <p class="hint">
                { text!("Break the database, then fix it. Win a star for the goal, one for the fewest moves, and one for a fix or a second task.") }
            </p>
            { for state.listed.chunk_by(|one, next| one.topic == next.topic).map(topic) }
            <div class="buttons">
                <a class="link" href={platform::essay()}>{ text!("Read the essay") }</a>
                <button type="button" class="link" id="to-lessons" onclick={lessons}>{ text!("Lessons") }</button>
                <span class="grow"></span>
                <button type="button" id="export-stars" onclick={export}>{ text!("Export progress") }</button>
                <label class="button">
                    { text!("Open a challenge file") }
                    <input id="choose-challenge" type="file" accept=".md,.markdown,.txt" onchange={open} />
                </label>
            </div>
        </div>
    }
}

fn card(listed: &Listed, is_next: bool, state: &ChallengeState, driver: &Handle) -> Html {
    let (name, id) = (listed.name().to_owned(), format!("play-{}", listed.name()));
    html! {
        <li>
            <button type="button" {id} class={is_next.then_some("primary")}
                onclick={on(driver, move |it| it.choose(Some(name.clone())))}>
                <b>{ listed.title.clone() }</b>
                <span>{ listed.about.clone() }</span>
                if is_next { <b>{ text!("Start here") }{ " →" }</b> } else { { stars(state.record(listed.name())) } }
            </button>
        </li>
    }
}
