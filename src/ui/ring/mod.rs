//! The ring: token ownership, items, the replicas of one of them with their values, votes, and messages
//! in flight.
//!
//! The ring consists of layers on one square. Each is redrawn only when its contents change:
//!
//! ```text
//!   tools    menu of a message, line of a network partition
//!   canvas   messages: painted in every frame by `RingCanvas`
//!   scene    items, ranges of the selected item, nodes with their votes, cards: redrawn with the scene
//!   ground   token ranges: redrawn with the topology
//! ```

pub mod board;
mod canvas;
mod ground;
mod handover;
mod items;
mod keys;
mod labels;
mod legend;
mod marks;
mod menu;
mod messages;
mod network_faults;
mod nodes;
mod partition;
pub mod picture;
mod pills;
mod pointer;
mod replica_search;
mod shapes;
mod sprites;
pub mod status;
pub mod suggestions;
mod touch;

pub use canvas::RingCanvas;
pub use legend::MessageLegend;
pub use marks::{Mark, mark};
pub use messages::MessagePainter;
pub use nodes::state_words;
pub use partition::CALL as PARTITION;
pub use sprites::Look;

use std::rc::Rc;
use std::sync::Arc;

use gloo::events::EventListener;
use yew::prelude::*;

use crate::base::{MessageId, NodeId};
use crate::browser::driver::{Feature, Handle};
use crate::browser::platform;
use crate::browser::widgets::hooks::use_size;
use ground::Ground;
use items::{DensityBand, ItemMarks};
use keys::{KEYS, Keys};
use menu::MessageMenu;
use nodes::Nodes;
use replica_search::{ranges, walk};
use ringscope_page::cluster::faults::split_words;
use ringscope_page::drawing::geometry::Point;
use ringscope_page::ring::items::Items;
use ringscope_page::ring::labels::Labels;
use ringscope_page::ring::layout::Layout;
use ringscope_page::ring::scene::Scene;
use ringscope_page::ring::touch::{Highlight, Span};
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Action, Cursor, IsGame};
use ringscope_page::text;
use ringscope_page::text::counts;
use touch::Toucher;

pub(super) const VIEW_BOX: &str = "0 0 1000 1000";
/// The window event that opens the menu of the selected message.
const CAUGHT: &str = "message-caught";

#[derive(Properties, PartialEq)]
pub struct RingProps {
    pub scene: Rc<Scene>,
    pub driver: Handle,
    /// Called when a node is clicked, or opened by keyboard.
    pub on_node: Callback<NodeId>,
    /// The element around the ring. Where it is wider, the names of items may use the space.
    #[prop_or_default]
    pub room: NodeRef,
}

#[component]
pub fn RingPicture(props: &RingProps) -> Html {
    let RingProps { scene, driver, .. } = props;
    let square = use_node_ref();
    let layout = Layout::of(scene.seats(), use_size(&square)[0], use_size(&props.room)[0]);
    let at = use_state(|| 0usize);
    let current = (*at).min(layout.count.saturating_sub(1));
    let (opened, on_message) = use_menu(driver);
    let tool = partition::use_partition_tool(&square, driver, layout.seats, &on_message);
    let touch = use_state_eq(|| None);
    let lit = use_memo((*touch, scene.items.clone(), scene.lists.epoch()), |(touch, ..)| {
        touch.map(|touch| driver.ask(touch)).unwrap_or_default()
    });
    let toucher = Toucher {
        touch,
        square: square.clone(),
        scene: Rc::clone(scene),
        layout,
        driver: driver.clone(),
    };
    let keys = Keys {
        at: at.clone(),
        current,
        toucher: toucher.clone(),
        on_message: on_message.clone(),
        on_node: props.on_node.clone(),
    };
    let on_click = {
        let on_node = props.on_node.clone();
        use_callback((on_node, at, layout.seats), |node: NodeId, (on_node, at, seats)| {
            at.set(seats.seat(node).unwrap_or(0));
            on_node.emit(node);
        })
    };
    let class = classes!(
        "ring",
        layout.compact.then_some("ring-compact"),
        (scene.has_secret() || toucher.token_control().is_some()).then_some("keeps-focus"),
        tool.is_armed.then_some("is-armed")
    );
    let labels = Labels::of(scene, layout);
    RingCanvas::of(driver).clients.set(scene.clients);
    html! {
        <div ref={square} {class} onpointerdown={toucher.on(Toucher::press)} onpointermove={toucher.on(Toucher::moved)}
             onpointerup={toucher.on(Toucher::release)} onpointerleave={toucher.on(Toucher::leave)}
             onpointercancel={toucher.on(Toucher::leave)}>
            <Ground cluster={scene.cluster} lists={Arc::clone(&scene.lists)} nodes={scene.nodes.len()}
                    has_handles={scene.has_handles()} has_ranges={scene.has_ranges()} />
            <svg class="ring-layer ring-scene" viewBox={VIEW_BOX} role="group" aria-label={summary(scene)}
                 aria-description={text::of(KEYS)} onkeydown={move |event| keys.press(&event)}>
                <g>{ under_nodes(scene, layout) }</g>
                { touch::highlight(&lit) }
                { labels::leaders(&labels) }
                <Nodes scene={Rc::clone(scene)} {layout} {current} {on_click} />
                <g>{ on_band(scene, layout, driver) }</g>
                { item_marks(scene, &lit, layout, driver) }
                { labels::labels(&labels, layout.font) }
            </svg>
            <canvas ref={RingCanvas::of(driver).element.clone()} class="ring-layer ring-messages"
                    aria-hidden="true"></canvas>
            { partition::preview(&tool, layout) }
            if lit.words.is_empty() || tool.is_armed {
                { partition::words(&tool, layout.seats) }
            } else {
                <p class="ring-told" role="status">{ lit.words.clone() }</p>
            }
            { board::menu(scene, layout, driver).unwrap_or_default() }
            if let Some(Opened { message, place, .. }) = *opened {
                <MessageMenu {message} {place} driver={driver.clone()}
                             on_close={move |()| on_message.emit(None)} />
            }
        </div>
    }
}

/// Everything below the nodes: the token ranges of the item in focus, ranges that change owner, and
/// network faults.
fn under_nodes(scene: &Scene, layout: Layout) -> Html {
    html! {
        <>
            if let Some(focus) = &scene.focus { { ranges(focus, scene.lists.ring()) } }
            if let Some(moving) = scene.moving() { { handover::handover(moving, layout) } }
            { network_faults::network_faults(scene, layout) }
        </>
    }
}

/// The search for the replicas of the item in focus, its index entries, and the density of many items.
fn on_band(scene: &Scene, layout: Layout, driver: &Handle) -> Html {
    html! {
        <>
            if let Items::Many(count) = scene.items {
                <DensityBand revision={(scene.cluster, count)} lists={Arc::clone(&scene.lists)} driver={driver.clone()} />
            }
            if let Some(focus) = &scene.focus { { walk(focus, layout) } }
            { for scene.shown_entries().iter().map(|entry| items::mark(entry, driver)) }
        </>
    }
}

/// The items. Those under the pointer light up, or else those that get another replica.
fn item_marks(scene: &Scene, highlight: &Highlight, layout: Layout, driver: &Handle) -> Html {
    let stretches = scene.moving().into_iter().flat_map(|moving| &moving.stretches);
    let lit = match highlight.words.is_empty() {
        true => {
            stretches.map(|it| Span { from: it.from, to: it.to, node: it.swap.joins }).collect()
        }
        false => highlight.items.clone(),
    };
    let entries = scene.shown_entries().iter().map(|it| (it.index.clone(), it.key.position.turn()));
    html! {
        <ItemMarks items={scene.items.clone()} hot={scene.hot.clone()} {lit} entries={entries.collect::<Vec<_>>()}
                   focus={scene.focus.as_ref().map(|focus| focus.key.clone())} {layout} driver={driver.clone()} />
    }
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
            if driver.ask(IsGame) {
                opened.set(None);
                return driver.perform(Action::Select(message.map(Selection::Message)));
            }
            let place = message.and_then(|message| RingCanvas::of(&driver).message_place(message));
            let was_playing =
                before.map_or_else(|| driver.ask(Cursor).is_playing, |it| it.was_playing);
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
    use_effect_with((on_message.clone(), driver.clone()), |(on_message, driver)| {
        let (close, on_message, driver) = (on_message.clone(), on_message.clone(), driver.clone());
        let other_tool =
            EventListener::new(&platform::window(), PARTITION, move |_| close.emit(None));
        let caught = EventListener::new(&platform::window(), CAUGHT, move |_| {
            on_message.emit(driver.view().scene.selected.as_ref().and_then(Selection::message));
        });
        move || drop((caught, other_tool))
    });
    (opened, on_message)
}

fn summary(scene: &Scene) -> String {
    let down: Vec<String> =
        scene.seated().filter(|node| !node.up).map(|node| node.node.to_string()).collect();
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
