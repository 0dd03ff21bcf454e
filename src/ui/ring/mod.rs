//! The ring: token ownership, items, the replicas of one of them with their values, votes, and messages
//! in flight.
//!
//! `ringscope_page::ring` lays it out and draws it. Here are its canvas, its tools, and the pointer and the
//! keyboard on it.

mod canvas;
mod keys;
mod layers;
mod legend;
pub(crate) mod menu;
mod messages;
mod partition;
pub mod picture;
mod pointer;
pub mod status;
pub mod suggestions;
mod touch;

pub use canvas::RingCanvas;
pub use legend::{MessageLegend, keys as legend_keys};
pub use partition::CALL as PARTITION;
pub use ringscope_page::ring::boxes::state_words;
pub use ringscope_page::ring::marks::Mark;

use std::rc::Rc;

use gloo::events::EventListener;
use yew::prelude::*;

use crate::base::{MessageId, NodeId};
use crate::ui::driver::{Handle, Service, use_driver};
use crate::ui::platform;
use crate::ui::platform::parts::part;
use crate::ui::widgets::drawing::element;
use crate::ui::widgets::hooks::{use_carried, use_part, use_size};
use keys::{KEYS, Keys, node_of};
use layers::{Content, Layer};
use menu::{MenuProps, MessageMenu};
use ringscope_page::cluster::faults::split_words;
use ringscope_page::drawing::geometry::Point;
use ringscope_page::ring::draw::{self, Dots, Ground};
use ringscope_page::ring::layout::Layout;
use ringscope_page::ring::scene::Scene;
use ringscope_page::ring::touch::Highlight;
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Action, cursor, is_game};
use ringscope_page::text;
use ringscope_page::text::counts;
use touch::{Toucher, use_touch};

part!(pub MESSAGE_MENU: fn(MenuProps) -> Html = |props| html! { <MessageMenu ..props /> }, in inspector);

#[derive(Properties, PartialEq)]
pub struct RingProps {
    pub scene: Rc<Scene>,
    /// Called when a node is clicked, or opened by keyboard.
    pub on_node: Callback<NodeId>,
    /// The element that the ring fills. Without one, it is laid out as a square.
    #[prop_or_default]
    pub room: NodeRef,
}

#[component]
pub fn RingPicture(props: &RingProps) -> Html {
    let (scene, driver) = (&props.scene, &use_driver());
    let _names = scene.names.apply();
    let square = use_node_ref();
    let size = use_size(&props.room);
    let (opened, on_message) = use_menu(driver);
    let menu = use_part(&MESSAGE_MENU, opened.is_some());
    let tool = partition::use_partition_tool(&square, props, &on_message);
    let touch = use_touch();
    let is_gliding = use_glide(scene);
    let lit: Rc<Highlight> =
        use_memo((*touch, scene.items.clone(), scene.lists.epoch()), |(touch, ..)| {
            touch.map(|touch| driver.ask(touch)).unwrap_or_default()
        });
    let lit_items = if lit.words.is_empty() { scene.moved() } else { lit.items.clone() };
    let layout = Rc::new(Layout::of(scene, size, &lit_items));
    RingCanvas::of(driver).lay_over(&layout);
    // The page paints after a new scene, but does not know of these changes.
    use_effect_with((size, *touch, driver.clone()), |(.., driver)| driver.paint());
    let at = use_state(|| 0usize);
    let current = (*at).min(layout.nodes.len().saturating_sub(1));
    let toucher = Toucher {
        touch,
        square: square.clone(),
        scene: Rc::clone(scene),
        layout: Rc::clone(&layout),
        driver: driver.clone(),
    };
    let keys = Keys {
        at: at.clone(),
        current,
        toucher: toucher.clone(),
        on_message: on_message.clone(),
        on_node: props.on_node.clone(),
    };
    let onclick = {
        let (toucher, on_node) = (toucher.clone(), props.on_node.clone());
        move |event: MouseEvent| {
            let Some(node) = node_of(&event).or_else(|| toucher.node_of_arc(&event)) else {
                return toucher.click(&event);
            };
            at.set(toucher.layout.seats.seat(node).unwrap_or(0));
            on_node.emit(node);
        }
    };
    let class = classes!(
        "ring",
        layout.is_compact().then_some("ring-compact"),
        (scene.elastic.is_some() || is_gliding).then_some("is-changing"),
        (scene.has_secret() || toucher.token_control().is_some()).then_some("keeps-focus"),
        (tool.is_armed || partition::is_turn(scene)).then_some("is-armed")
    );
    // With keys, each node keeps its element when others are added or removed.
    let nodes = layout.nodes.iter().enumerate().map(|(seat, it)| {
        html! { <Layer key={it.node.0} content={Content::Node(it.clone(), seat == current)} names={Rc::clone(&scene.names)} /> }
    });
    html! {
        <div ref={square} {class} onpointerdown={toucher.on(Toucher::press)} onpointermove={toucher.on(Toucher::moved)}
             onpointerup={toucher.on(Toucher::release)} onpointerleave={toucher.on(Toucher::leave)}
             onpointercancel={toucher.on(Toucher::leave)}>
            <svg class="ring-layer ring-scene" viewBox={layout.view_box()} role="group" aria-label={summary(scene)}
                 aria-description={text::of(KEYS)} translate="no" {onclick} onkeydown={move |event| keys.press(&event)}>
                { element(draw::network(scene, &layout)) }
                if let Some(it) = Ground::of(scene, &layout) { <Layer content={Content::Ground(it)} names={Rc::clone(&scene.names)} /> }
                { element(draw::below_nodes(scene, &layout, &lit)) }
                if let Some(it) = Dots::of(scene, &layout, &lit_items) { <Layer content={Content::Dots(it, driver.clone())} names={Rc::clone(&scene.names)} /> }
                <g class="ring-nodes">{ nodes.collect::<Html>() }</g>
                { element(draw::texts(scene, &layout)) }
            </svg>
            <canvas ref={RingCanvas::of(driver).element.clone()} class="ring-layer ring-messages"
                    aria-hidden="true"></canvas>
            { partition::preview(&tool, &layout) }
            if lit.words.is_empty() || tool.is_armed {
                { partition::words(&tool, &layout) }
            } else {
                <p class="ring-told" role="status">{ lit.words.clone() }</p>
            }
            if let Some((Opened { message, place, .. }, menu)) = opened.zip(menu) {
                { menu(MenuProps { message, place, on_message: on_message.clone() }) }
            }
        </div>
    }
}

/// Returns whether another item has just come into focus, so that boxes glide to other tokens.
#[hook]
fn use_glide(scene: &Scene) -> bool {
    /// The time of the transition in `www/style/ring.css`.
    const GLIDE_MS: f64 = 450.0;
    let position = scene.focus.as_ref().map(|it| it.key.position);
    let now = platform::clock_ms();
    let (_, since) = use_carried(|last| match last {
        Some((shown, since)) if shown == position => (shown, since),
        Some(_) => (position, now),
        None => (position, f64::NEG_INFINITY),
    });
    now - since < GLIDE_MS
}

/// The message whose menu is open, its position at that time, and whether playback resumes
/// afterwards.
#[derive(Clone, Copy, PartialEq)]
struct Opened {
    message: MessageId,
    place: Point,
    was_playing: bool,
}

/// The state of the message menu, and the callback that opens and closes it. Playback pauses while
/// the menu is open.
#[hook]
fn use_menu(driver: &Handle) -> (UseStateHandle<Option<Opened>>, Callback<Option<MessageId>>) {
    let opened = use_state_eq(|| None::<Opened>);
    let on_message = {
        let (opened, driver) = (opened.clone(), driver.clone());
        use_callback(*opened, move |message: Option<MessageId>, before| {
            if driver.ask(is_game) {
                opened.set(None);
                return driver.perform(Action::Select(message.map(Selection::Message)));
            }
            let place = message.and_then(|message| RingCanvas::of(&driver).message_place(message));
            let was_playing =
                before.map_or_else(|| driver.ask(cursor).is_playing, |it| it.was_playing);
            let next = message.zip(place);
            opened.set(next.map(|(message, place)| Opened { message, place, was_playing }));
            if let Some((message, _)) = next {
                driver.perform(Action::SetPlaying(false));
                driver.perform(Action::Select(Some(Selection::Message(message))));
            } else if before.is_some() && was_playing {
                driver.perform(Action::SetPlaying(true));
            }
        })
    };
    use_effect_with(on_message.clone(), |on_message| {
        let close = on_message.clone();
        let other_tool =
            EventListener::new(&platform::window(), PARTITION, move |_| close.emit(None));
        move || drop(other_tool)
    });
    (opened, on_message)
}

fn summary(scene: &Scene) -> String {
    let down: Vec<String> =
        scene.seated().filter(|node| !node.up).map(|node| text::name(node.node)).collect();
    let seats = scene.seats();
    let nodes = counts::nodes(seats.count());
    let mut text = match down.len() {
        0 => text!("Ring of {nodes}, all up", nodes),
        _ => text!("Ring of {nodes}; down: {down}", nodes, down = down.join(", ")),
    };
    for split in &scene.trouble.splits {
        text += &format!(". {}", split_words(split, seats));
    }
    text
}
