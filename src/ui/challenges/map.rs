//! The map of all challenges, with the player's stars.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::problem;
use super::state::{ChallengeState, Challenges};
use crate::ui::driver::{Handle, Service};
use crate::ui::host::controls;
use crate::ui::platform;
use crate::ui::widgets::frame;
use crate::ui::widgets::stars::stars;
use ringscope_course::challenges::Record;
use ringscope_course::lessons::Listed;
use ringscope_course::lessons::index::Kind;
use ringscope_page::address::Destination;
use ringscope_page::learn::COURSE;
use ringscope_page::text;

const FIRST: &str = "yesterdays-news";

pub fn map(state: &ChallengeState, driver: &Handle) -> Html {
    // The first game needs no lesson, so a new player begins there.
    let mut names = [FIRST].into_iter().chain(state.listed.iter().map(Listed::name));
    let next = names.find(|it| state.record(it).count() == 0);
    let topic = |listed: &[Listed]| {
        let cards = listed.iter().map(|it| card(it, Some(it.name()) == next, state, driver));
        html! { <div><h3>{ listed[0].topic.clone() }</h3><ol class="unmarked">{ for cards }</ol></div> }
    };
    let lessons = driver.on_click(|driver| {
        driver.open(Destination::Tab(COURSE));
        platform::focus_when_drawn("open-challenges");
    });
    let export = driver.on_click(|driver| {
        let state = driver.get::<ChallengeState>();
        let table =
            Record::table(&*platform::text_storage(), state.listed.iter().map(Listed::name));
        let _ = platform::save_file("challenges.csv", table.as_bytes());
    });
    let open = driver.on(|driver, file| spawn_local(Challenges::of(driver).open_file(file)));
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
                <button type="button" class="link" id="to-lessons" onclick={lessons}>{ text!("Course") }</button>
                <span class="grow"></span>
                <button type="button" id="export-stars" onclick={export}>{ text!("Export stars") }</button>
                { frame::file_button("choose-challenge", text!("Open a challenge file"), open) }
            </div>
        </div>
    }
}

fn card(listed: &Listed, is_next: bool, state: &ChallengeState, driver: &Handle) -> Html {
    let (name, id) = (listed.name().to_owned(), format!("play-{}", listed.name()));
    let onclick = driver.on_click(move |driver| {
        driver.store::<ChallengeState>().reduce_mut(|it| it.is_in_course = false);
        Challenges::of(driver).choose(Some(name.clone()));
    });
    let difficulty = if let Kind::Challenge(it) = listed.kind { it.label() } else { "" };
    let standing = html! { <span class="earned">{ stars(state.record(listed.name())) }<small>{ difficulty }</small></span> };
    frame::card(
        id,
        [listed.title.clone(), listed.about.clone()],
        (!is_next).then_some(standing),
        onclick,
    )
}
