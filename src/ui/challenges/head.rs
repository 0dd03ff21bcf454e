//! The header of the map and of a challenge, and its entries in the menu "More".

use std::rc::Rc;

use yew::prelude::*;

use super::on;
use super::state::{ChallengeState, Open};
use crate::ui::driver::{Handle, OpenActivity};
use crate::ui::host::controls;
use crate::ui::widgets::frame::{Back, Header};
use crate::ui::widgets::stars::stars;
use crate::ui::widgets::{Handover, popovers};
use ringscope_page::learn::GRADE;
use ringscope_page::session::Action;
use ringscope_page::text;

pub fn of_map(state: &ChallengeState) -> Html {
    let won: usize = state.listed.iter().map(|it| state.record(it.name()).count()).sum();
    let tools = html! { <span id="all-stars">{ text!("{won} of {all} stars", won, all = 3 * state.listed.len()) }</span> };
    // The name of the door's way, because "Play" alone is translated for playback.
    let title = text!("Play: break it, fix it").split(':').next().unwrap_or_default().to_owned();
    Header { id: "challenge-title", title, tools, ..Header::default() }.draw()
}

pub fn of_challenge(open: &Open, is_in_course: bool, driver: &Handle) -> Html {
    let label = match open.origin.is_task() {
        _ if open.is_graded() => GRADE.label(),
        true => text!("All tasks"),
        false if is_in_course => text!("Course"),
        false => text!("All challenges"),
    };
    let header = Header {
        back: Some(Back { id: "all-challenges", label, onclick: on(driver, |it| it.close()) }),
        id: "challenge-title",
        title: open.texts.title.clone(),
        lang: None,
        beside: html! { if open.is_graded() { <bdi id="graded-student">{ open.origin.name() }</bdi> } else { { stars(open.stars) } } },
        tools: switch(open, "ghost is-roomy", driver),
    };
    header.draw()
}

pub fn menu(open: &Open, driver: &Handle) -> Html {
    let text = open.text.clone();
    let edit = driver.on_click(move |driver| {
        popovers::escape_all();
        Handover::edit(driver, Some(&text));
    });
    html! {
        <>
            { switch(open, "ghost is-narrow-only", driver) }
            if controls::is_embedded() {
                { controls::start_again(driver.performs(Action::Reset)) }
                { controls::new_tab(&open.query(), "button ghost") }
            }
            if !open.origin.is_task() {
                <button type="button" class="ghost" id="edit-challenge" onclick={edit}>
                    { text!("Edit a copy (shows the solution)") }
                </button>
            }
        </>
    }
}

/// The button that leads from the challenge's own screen to the playground, and back.
pub fn switch(open: &Open, class: &'static str, driver: &Handle) -> Html {
    let label = match open.is_in_playground {
        true => text!("Back to the challenge"),
        false => text!("Open in the playground"),
    };
    let onclick = on(driver, |challenges| {
        popovers::escape_all();
        Rc::clone(challenges).switch_screen();
    });
    html! { <button type="button" {class} {onclick}>{ label }</button> }
}
