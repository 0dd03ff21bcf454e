//! The door, which is the first screen: a figure with three actions, and three ways on.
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
use ringscope_page::address::{Activity, EXPLORE, names_cluster, without_activity};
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
fn explore(playground: &Handle, event: &MouseEvent) {
    let stays = playground.ask(opening::has_flights)
        || saving::has_work(playground)
        || platform::feed().is_some()
        || names_cluster(&platform::query(), "");
    if is_in_place(event) && !stays && platform::closest(event, "#door-explore").is_some() {
        event.prevent_default();
        platform::load(&platform::query(), EXPLORE);
    }
}

/// Keeps the rest of the address, such as the language, which the link itself would drop.
fn open_lesson(event: &MouseEvent) {
    let query = platform::closest(event, "a").and_then(|it| it.get_attribute("href"));
    let lesson = query.and_then(|it| Activity::Lesson.named_in(&it));
    if let Some(lesson) = lesson.filter(|_| is_in_place(event)) {
        event.prevent_default();
        platform::load(&Activity::Lesson.query(&platform::query(), Some(&lesson)), "");
    }
}

/// Whether a click on a link opens it in this tab.
fn is_in_place(event: &MouseEvent) -> bool {
    !(event.ctrl_key() || event.meta_key() || event.shift_key())
}

/// The door has a cluster of its own.
#[component]
pub fn DoorScreen() -> Html {
    let driver = use_memo((), |()| {
        let (_, mut session) = Door::open();
        platform::opening_at().into_iter().for_each(|us| session.begin_at(us));
        Handle::new(session)
    });
    let on_way = use_driver().on(|playground, event| {
        open_lesson(&event);
        explore(playground, &event);
    });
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
                <nav onclick={on_way}>{ for ways().map(way) }</nav>
            </main>
            <div class="notices"><NewVersion /></div>
        </>
    }
}

struct Link {
    id: &'static str,
    href: &'static str,
    words: &'static str,
}

/// A way on, and the links that lead directly to some of its parts.
struct Way {
    main: Link,
    parts: Vec<Link>,
}

fn ways() -> [Way; 3] {
    let link = |id, href, words| Link { id, href, words };
    [
        Way {
            main: link("door-learn", "#panel=course", text!("Learn: a course, step by step")),
            parts: vec![
                link("door-read", platform::essay(), text!("Read the essay")),
                link("door-practice", "#panel=practice", text!("Practice")),
            ],
        },
        Way {
            main: link("door-play", "#panel=challenges", text!("Play: break it, fix it")),
            parts: vec![link("door-build", "#panel=build", text!("Build a node"))],
        },
        Way {
            main: link("door-explore", EXPLORE, text!("Explore: your own cluster")),
            parts: vec![
                link("door-clocks", "?lesson=10-clock-skew", text!("Wrong clocks")),
                link("door-hot-keys", "?lesson=13-hot-keys", text!("Hot keys")),
                link("door-retries", "?lesson=retry-storm", text!("Retry storms")),
            ],
        },
    ]
}

fn way(Way { main: Link { id, href, words }, parts }: Way) -> Html {
    // One text, because "Play" alone is translated for playback.
    let (name, about) = words.split_once(':').unwrap_or((words, ""));
    let part = |Link { id, href, words }| html! { <a {id} {href}>{ words }</a> };
    html! {
        <div>
            <a {id} {href} class="way"><b>{ name }</b>{ about }</a>
            <p>{ for parts.into_iter().map(part) }</p>
        </div>
    }
}
