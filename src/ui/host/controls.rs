//! The controls of an embedded page: Full screen, Open in a new tab, and Start again. And the
//! warning that the browser keeps nothing, which is common in frames.

use yew::prelude::*;

use crate::sim::World;
use crate::ui::driver::{Handle, large_store};
use crate::ui::platform;
use crate::ui::widgets::popovers;
use ringscope_page::address::without_embed;
use ringscope_page::session::{Action, PageSession};
use ringscope_page::text;

pub fn is_embedded() -> bool {
    platform::is_root_marked("data-embed")
}

/// The button that fills the screen with the frame, and ends that. None where the host page forbids it.
pub fn full_screen() -> Html {
    if !is_embedded() || !platform::document().fullscreen_enabled() {
        return Html::default();
    }
    let onclick = |_| {
        popovers::escape_all();
        let document = platform::document();
        match document.fullscreen_element() {
            Some(_) => document.exit_fullscreen(),
            // If the browser refuses, the frame keeps its size.
            None => drop(document.document_element().map(|root| root.request_fullscreen())),
        }
    };
    html! {
        <button type="button" class="ghost full-screen" id="full-screen" {onclick}>
            <span>{ text!("Full screen") }</span><span>{ text!("Exit full screen") }</span>
        </button>
    }
}

/// A link to the page with this query, outside its frame.
pub fn new_tab(query: &str, class: &'static str) -> Html {
    if is_embedded() { link_to_tab(query, class) } else { Html::default() }
}

fn link_to_tab(query: &str, class: &'static str) -> Html {
    let href = platform::page_address() + &without_embed(query) + &platform::fragment();
    html! { <a {class} {href} target="_blank" rel="noopener">{ text!("Open in a new tab") }</a> }
}

pub fn start_again(act: Callback<MouseEvent>) -> Html {
    let onclick = move |event| {
        popovers::escape_all();
        act.emit(event);
    };
    html! { <button type="button" class="ghost" id="begin-again" {onclick}>{ text!("Start again") }</button> }
}

/// The cluster that the page opened with, and whether it was playing.
#[derive(Default)]
pub struct FirstCluster {
    world: Option<World>,
    was_playing: bool,
}

large_store!(FirstCluster);

impl FirstCluster {
    pub fn keep(driver: &Handle) {
        driver.init_store(|| {
            driver.ask(|it: &PageSession| Self {
                world: Some(it.world().clone()),
                was_playing: it.playing,
            })
        });
    }

    /// Shows it again, and offers to undo that.
    pub fn restore(driver: &Handle) {
        let Self { world: Some(world), was_playing } = &*driver.get() else { return };
        driver.change(|session| {
            session.replace(world.clone());
            session.set_playback(*was_playing);
        });
        driver.perform(Action::OfferUndo(true));
    }
}

/// Says that answers and stars will be lost, if the browser's storage is blocked. `query` opens the same
/// task.
pub fn unsaved(query: &str) -> Html {
    html! {
        if platform::local_storage().is_none() {
            <p class="notice" id="unsaved">
                { text!("This browser blocks storage here, so your progress is lost when you leave the page.") }
                { " " }{ new_tab(query, "") }
            </p>
        }
    }
}

/// Says that homework or code will be lost, if the browser stores it only until it quits.
pub fn forgotten() -> Html {
    html! {
        if platform::is_forgotten_on_quitting() && platform::local_storage().is_some() {
            <p class="notice" id="forgotten">
                { text!("Inside another site, Safari forgets your work when it quits. A tab of its own keeps it.") }
                { " " }{ link_to_tab(&platform::query(), "") }
            </p>
        }
    }
}
