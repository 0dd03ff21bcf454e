//! The door, which is the first screen: a figure with three actions, and five ways on.
//!
//! The current entry of the browser's history says whether the door is shown, so its ways are plain links,
//! and Back returns to it. `www/entrance/visit.js` marks the entry of a first visit.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use yew::prelude::*;
use yew_autoprops::autoprops;

use super::header::more;
use super::notices::NewVersion;
use super::parts::{DOOR_MENU, PATIENCE_MS, use_preload};
use crate::base::NodeId;
use crate::ui::driver::{DriverProvider, Handle, large_store, use_driver};
use crate::ui::figure::ring::{Ring, use_own_driver};
use crate::ui::files::files_of;
use crate::ui::{platform, saving};
use gloo::events::EventListener;
use ringscope_page::address::{EXPLORE, names_cluster, without_activity};
use ringscope_page::session::opening;
use ringscope_page::shell::door::{Door, Step};
use ringscope_page::text;

const FRAGMENT: &str = "#start";

pub fn is_shown() -> bool {
    let state = platform::window().history().and_then(|history| history.state());
    let is_first = state.is_ok_and(|state| state.as_bool().is_some());
    platform::parent().is_none() && (is_first || platform::fragment() == FRAGMENT)
}

/// Goes to the door. An open lesson or challenge closes, as after Back.
pub fn show() {
    platform::push_entry(&without_activity(&platform::query()), None);
    platform::set_fragment(|_| FRAGMENT.to_owned());
    platform::tell("popstate");
}

#[derive(Clone)]
struct Progress(Door);

impl Default for Progress {
    fn default() -> Self {
        Self(Door::FIRST)
    }
}

large_store!(Progress);

/// Chooses the step only now, because a second click can come before the buttons are drawn again.
fn press(driver: &Handle, button: usize) {
    take(driver, driver.get::<Progress>().0.steps(&driver.view().scene)[button]);
}

/// The picture is inert, so the node under the pointer is found by its place.
fn click(driver: &Handle, event: MouseEvent) {
    let (x, y, scene) =
        (f64::from(event.client_x()), f64::from(event.client_y()), &driver.view().scene);
    let is_hit = |node: &NodeId| {
        let area = platform::find(&format!(".door [data-node='{}']", node.0))
            .map(|it| it.get_bounding_client_rect());
        area.is_some_and(|it| {
            (it.left()..it.right()).contains(&x) && (it.top()..it.bottom()).contains(&y)
        })
    };
    if let Some(node) = scene.nodes.iter().map(|it| it.node).find(is_hit) {
        take(driver, Step::of_node(node, scene));
    }
}

fn take(driver: &Handle, step: Step) {
    driver.store().reduce_mut(|Progress(door)| driver.change(|session| door.take(step, session)));
}

/// Loads the page again if its playground has opened with another cluster than that of Explore, and
/// neither the reader nor the address has a part in that one.
fn explore(playground: &Handle, event: MouseEvent) {
    let is_in_place = !(event.ctrl_key() || event.meta_key() || event.shift_key());
    let stays = playground.ask(opening::has_flights)
        || saving::has_work(playground)
        || platform::feed().is_some()
        || names_cluster(&platform::query(), "");
    if is_in_place && !stays && platform::closest(&event, "#door-explore").is_some() {
        event.prevent_default();
        platform::load(&platform::query(), EXPLORE);
    }
}

/// The door has a cluster of its own.
#[component]
pub fn DoorScreen() -> Html {
    let driver = use_memo((), |()| {
        let (_, mut session) = Door::open();
        platform::opening_at().into_iter().for_each(|us| session.begin_at(us));
        Handle::new(session)
    });
    let on_way = use_driver().on(explore);
    html! { <DriverProvider driver={(*driver).clone()}><Contents {on_way} /></DriverProvider> }
}

#[autoprops]
#[component]
fn Contents(on_way: &Callback<MouseEvent>) -> Html {
    let driver = use_driver();
    let view = use_own_driver(&driver);
    use_effect_with(driver.clone(), |driver| {
        let driver = driver.clone();
        let listeners = platform::on_appearance_change(move || driver.resized());
        move || drop(listeners)
    });
    use_preload(&driver, Some(PATIENCE_MS));
    // The playground opens while a file is still being dragged, and so gets it.
    use_effect_with((), |()| {
        let listener = EventListener::new(&platform::window(), "dragenter", |event| {
            if files_of(event.unchecked_ref()).is_some() {
                platform::click("door-explore");
            }
        });
        move || drop(listener)
    });
    let Progress(door) = *driver.get();
    let button = |at: usize| {
        html! {
            <button type="button" id={["door-write", "door-crash", "door-add"][at]} class={(at == 0).then_some("primary")}
                onclick={driver.on_click(move |driver| press(driver, at))}>{ door.steps(&view.scene)[at].label() }</button>
        }
    };
    let ways = [
        ["door-read", platform::essay(), text!("Read: How it works")],
        ["door-play", "#panel=challenges", text!("Play: Break and fix it")],
        ["door-learn", "#panel=course", text!("Learn: Course and practice")],
        ["door-build", "#panel=build", text!("Build: Your own node")],
        ["door-explore", EXPLORE, text!("Explore: The whole simulator")],
    ];
    html! {
        <>
            <header class="head">
                <p class="brand">{ "Ringscope" }</p>
                <span class="grow"></span>
                { more(&DOOR_MENU, DOOR_MENU.get().map(|menu| menu()), &driver) }
            </header>
            <main class="door" data-plays={view.moves.to_string()}>
                <header>
                    <h1>{ text!("Watch a database survive") }</h1>
                    <p>{ text!("Simulated servers, called nodes, keep three copies of each item, as in Amazon’s Dynamo.") }</p>
                </header>
                <div class="card" onclick={driver.on(click)}>
                    <Ring scene={Rc::clone(&view.scene)}
                        label={text!("Nodes around a ring. Three of them store the gate of a flight.")} />
                    <p id="door-caption" role="status">{ door.caption(&view.scene) }</p>
                    <div class="steps">{ for (0..3).map(button) }</div>
                </div>
                <nav onclick={on_way}>{ for ways.into_iter().zip(ICONS).map(way) }</nav>
            </main>
            <div class="notices"><NewVersion /></div>
        </>
    }
}

/// A book, a star, a cap, angle brackets and a compass.
const ICONS: [&str; 5] = [
    "M10 6Q7 3.5 3 4.5v10q4-1 7 1.5q3-2.5 7-1.5v-10Q13 3.5 10 6v10",
    "M10 2.5l2.2 4.8 5.3.6-4 3.6 1.1 5.2L10 14l-4.6 2.7 1.1-5.2-4-3.6 5.3-.6z",
    ringscope_page::learn::PLACE.icon,
    "M6.5 6l-4 4 4 4M13.5 6l4 4-4 4M11.5 4l-3 12",
    "M2 10a8 8 0 1 0 16 0a8 8 0 1 0-16 0M13 7l-1.5 4.5L7 13l1.5-4.5z",
];

fn way(([id, href, words], d): ([&'static str; 3], &'static str)) -> Html {
    // One text, because "Play" alone is translated for playback.
    let (name, about) = words.split_once(':').unwrap_or((words, ""));
    html! {
        <a {id} {href}><svg viewBox="0 0 20 20" aria-hidden="true"><path {d} /></svg><b>{ name }</b>{ about }</a>
    }
}
