//! The map of Play: the next things to do, and the chapters with the player's stars.

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::problem;
use super::state::{ChallengeState, Challenges};
use crate::ui::driver::{Handle, Service};
use crate::ui::host::controls;
use crate::ui::lessons::open_tab;
use crate::ui::platform;
use crate::ui::widgets::drawing::element;
use crate::ui::widgets::frame;
use crate::ui::widgets::stars::stars;
use ringscope_course::challenges::{Record, next_challenge};
use ringscope_course::lessons::Listed;
use ringscope_course::lessons::index::Kind;
use ringscope_page::address::Destination;
use ringscope_page::learn::{BUILD, COURSE};
use ringscope_page::ring::draw::poster;
use ringscope_page::text;

/// The start of a node's code, as a picture of Build.
const CODE: &str =
    "async function get(key) {\n  const all = await quorum(key);\n  return newest(all);\n}";

pub fn map(state: &ChallengeState, driver: &Handle) -> Html {
    let next = next_challenge(&state.listed, |name| state.record(name));
    let chapters = Vec::from_iter(state.listed.chunk_by(|one, next| one.topic == next.topic));
    // Two fixed columns, so that unfolding a chapter moves only those below it.
    let column = |own: &[&[Listed]]| html! { <div>{ for own.iter().map(|it| chapter(it, state, driver)) }</div> };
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
            <div class="next-to-do">{ for next.map(|it| next_card(it, driver)) }{ build_card(driver) }</div>
            <h3>{ text!("All challenges") }</h3>
            <p class="hint">
                { text!("Break the database, then fix it. Win a star for the goal, one for the fewest moves, and one for a fix or a second task.") }
            </p>
            <div class="challenge-chapters">{ for chapters.chunks(chapters.len().div_ceil(2).max(1)).map(column) }</div>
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

fn next_card(listed: &Listed, driver: &Handle) -> Html {
    html! {
        <section>
            <svg viewBox={poster::VIEW_BOX} aria-hidden="true" translate="no">{ element(poster::poster()) }</svg>
            <small>{ text!("Next challenge") }{ " · " }{ difficulty(listed) }</small>
            <h3>{ listed.title.clone() }</h3>
            <p>{ listed.about.clone() }</p>
            <button type="button" class="primary" id="play-next" onclick={opens(listed, driver)}>{ text!("Start the challenge") }</button>
        </section>
    }
}

fn build_card(driver: &Handle) -> Html {
    html! {
        <section>
            <pre aria-hidden="true" translate="no">{ CODE }</pre>
            <small>{ BUILD.label() }</small>
            <h3>{ text!("Write your own node") }</h3>
            <p>{ text!("An adversary attacks your code.") }</p>
            <button type="button" id="play-build" onclick={open_tab(BUILD, driver)}>{ text!("Build a node") }</button>
        </section>
    }
}

/// It is folded, and has a dot for each of its challenges.
fn chapter(challenges: &[Listed], state: &ChallengeState, driver: &Handle) -> Html {
    let is_solved = |it: &Listed| state.record(it.name()).count() > 0;
    let (solved, all) = (challenges.iter().filter(|it| is_solved(it)).count(), challenges.len());
    let dot = |it| html! { <i class={is_solved(it).then_some("is-done")} /> };
    let row = |it: &Listed| {
        let standing = html! { <span class="earned">{ stars(state.record(it.name())) }<small>{ difficulty(it) }</small></span> };
        let texts = [it.title.clone(), it.about.clone()];
        frame::card(format!("play-{}", it.name()), texts, Some(standing), opens(it, driver))
    };
    html! {
        <details>
            <summary>
                <b>{ challenges[0].topic.clone() }</b>
                <span role="img" aria-label={text!("{solved} of {all} solved", solved, all)}>{ for challenges.iter().map(dot) }</span>
            </summary>
            <ol class="unmarked">{ for challenges.iter().map(row) }</ol>
        </details>
    }
}

fn difficulty(listed: &Listed) -> &'static str {
    if let Kind::Challenge(it) = listed.kind { it.label() } else { "" }
}

fn opens(listed: &Listed, driver: &Handle) -> Callback<MouseEvent> {
    let name = listed.name().to_owned();
    driver.on_click(move |driver| {
        driver.store::<ChallengeState>().reduce_mut(|it| it.is_in_course = false);
        Challenges::of(driver).choose(Some(name.clone()));
    })
}
