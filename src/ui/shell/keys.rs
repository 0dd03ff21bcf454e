//! Keyboard shortcuts.
//!
//! All shortcuts are single keys, so they can be turned off: speech input, or a key pressed by
//! accident, would trigger them (WCAG 2.2, 2.1.4). Keys pressed in a field belong to the field.

use gloo::events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

use super::layout::{Layout, Overlay, is_choice, use_latest};
use crate::scenario::Line;
use crate::ui::driver::{Handle, Service};
use crate::ui::history::mark_here;
use crate::ui::platform;
use crate::ui::ring::suggestions::Suggestions;
use crate::ui::widgets::fields::checkbox;
use ringscope_page::later;
use ringscope_page::learn::BUILD;
use ringscope_page::ring::scene::Scene;
use ringscope_page::ring::suggestions::actions;
use ringscope_page::session::{Action, Cue, PageSession, cursor, is_game, lines};
use ringscope_page::text;

/// The attribute of the root element that turns shortcuts off.
pub const KEYS_OFF: &str = "data-keys-off";

/// The shortcuts and their descriptions.
pub const LIST: [(&str, &str); 14] = [
    (later!("Space or k"), later!("Play or pause")),
    (",", later!("Step back one event")),
    (".", later!("Step forward one event")),
    ("u", later!("Undo the last command")),
    ("[", later!("Go to the start")),
    ("]", later!("Go to the end")),
    ("m", later!("Add a bookmark")),
    (later!("- and +"), later!("Decrease and increase speed")),
    ("/", later!("Open the command bar")),
    ("p", later!("Start or exit Present mode")),
    (later!("w, r, c, s"), later!("In Present mode: write, read, crash, stale read")),
    (later!("→, ←, Page Down, Page Up"), later!("In Present mode: next or previous step")),
    ("a", later!("In Present mode: show the answer")),
    ("?", later!("Show this list")),
];

/// Listens to the keyboard while the page is open.
#[hook]
pub fn use_keys(driver: &Handle, layout: &Layout) {
    let (driver, latest) = (driver.clone(), use_latest(layout));
    use_effect_with((), move |()| {
        let on_key = move |event: &Event| {
            let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
            let (is_off, layout) = (platform::is_root_marked(KEYS_OFF), latest());
            if let Some(cue) = cue_of(event, &layout).filter(|it| !is_off || *it != Cue::Answer) {
                event.prevent_default();
                follow(cue, &driver, &layout);
            } else if !is_off && !is_elsewhere(event) && run_shortcut(&driver, &layout, event) {
                event.prevent_default();
            }
        };
        let options = EventListenerOptions::enable_prevent_default();
        let keys =
            EventListener::new_with_options(&platform::document(), "keydown", options, on_key);
        move || drop(keys)
    });
}

/// Whether a key belongs to a field, to the focused element, or to the browser.
fn is_elsewhere(event: &KeyboardEvent) -> bool {
    if event.alt_key() || event.ctrl_key() || event.meta_key() || event.default_prevented() {
        return true;
    }
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    let Some(target) = target else { return false };
    let is_space = event.key() == " ";
    match target.tag_name().as_str() {
        "TEXTAREA" | "SELECT" => true,
        "INPUT" => !(target.id() == "scrubber" || is_choice(&target)) || is_space,
        // In a frame without a focused element, the keys scroll the host page.
        "BODY" => platform::parent().is_some(),
        // The space bar activates the focused element.
        _ => is_space,
    }
}

/// Returns the meaning of a key in present mode. The keys of a clicker also work in a field.
fn cue_of(event: &KeyboardEvent, layout: &Layout) -> Option<Cue> {
    match event.key().as_str() {
        _ if !*layout.presents || layout.overlay.is_some() || event.ctrl_key() => None,
        "PageDown" => Some(Cue::Next),
        "PageUp" => Some(Cue::Back),
        _ if is_elsewhere(event) => None,
        "ArrowRight" => Some(Cue::Next),
        "ArrowLeft" => Some(Cue::Back),
        "a" => Some(Cue::Answer),
        _ => None,
    }
}

fn follow(cue: Cue, driver: &Handle, layout: &Layout) {
    layout.drawer.set(None);
    match (layout.open_activity(), cue) {
        (Some(activity), _) => activity.take_cue(cue),
        (None, Cue::Next) => driver.perform(Action::Step),
        (None, Cue::Back) => driver.perform(Action::StepBack),
        (None, Cue::Answer) => {}
    }
}

/// The checkbox for shortcuts. `www/theme.js` applies the stored choice.
pub fn switch() -> Html {
    let onchange = Callback::from(|is_on: bool| {
        platform::mark_root(KEYS_OFF, !is_on);
        platform::keep("ringscope/keys", if is_on { "on" } else { "off" });
    });
    checkbox(
        "use-keys",
        !platform::is_root_marked(KEYS_OFF),
        text!("Enable single-key shortcuts"),
        onchange,
    )
}

/// Runs a shortcut. Returns false if the key has none.
fn run_shortcut(driver: &Handle, layout: &Layout, event: &KeyboardEvent) -> bool {
    let change_speed = |steps: isize| {
        let pace = driver.ask(cursor).pace;
        let speeds = pace.choices();
        let at = speeds.iter().position(|one| *one == pace.speed).unwrap_or(0) as isize + steps;
        if let Some(next) = usize::try_from(at).ok().and_then(|at| speeds.get(at)) {
            driver.perform(Action::SetSpeed(*next));
        }
    };
    // Errors are shown in the command history.
    match event.key().as_str() {
        key @ ("," | ".") if layout.has_own_cards() && layout.open_activity().is_some() => {
            follow(if key == "." { Cue::Next } else { Cue::Back }, driver, layout)
        }
        " " | "k" if layout.tab() == Some(BUILD) => platform::click("play-run"),
        _ if layout.has_own_cards() => return false,
        " " | "k" | "." | "u" if layout.is_course() || layout.is_homework() => return false,
        "," | "[" | "]" | "m" if layout.is_task() => return false,
        "." | "u" if layout.is_lesson() => return false,
        " " | "k" | "." | "u" if layout.is_game() && !driver.ask(is_game) => return false,
        " " | "k" => driver.perform(Action::PlayOrPause),
        "," => driver.perform(Action::StepBack),
        "." => driver.perform(Action::Step),
        "u" if driver.ask(is_game) => driver.perform(Action::Choose("undo".to_owned())),
        "Escape" if driver.ask(is_game) && layout.overlay.is_none() => {
            driver.perform(Action::Select(None));
            return false;
        }
        "u" => drop(driver.run(&Line::Undo)),
        "[" => drop(driver.run(&lines::go_to("start"))),
        "]" => drop(driver.run(&lines::go_to_end())),
        "m" => mark_here(driver),
        "-" => change_speed(-1),
        "+" | "=" => change_speed(1),
        "/" => layout.open_commands(),
        "?" => layout.overlay.set(Some(Overlay::Help)),
        key => return *layout.presents && layout.tab().is_none() && run_action(driver, key),
    }
    true
}

/// Runs an action of present mode. Returns false if the key has none.
fn run_action(driver: &Handle, key: &str) -> bool {
    let all = driver.ask(|session: &PageSession| actions(&Scene::of(session)));
    let Some(action) = all.iter().find(|action| action.key == key) else { return false };
    Suggestions::of(driver).follow(action);
    true
}
