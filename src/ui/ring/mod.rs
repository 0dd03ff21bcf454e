//! The ring: token ownership, the replicas of an item, votes, and messages in flight.
//!
//! The ring consists of layers on one square. Each is redrawn only when its contents change:
//!
//! ```text
//!   tools    menu of a message, line of a network partition
//!   canvas   messages: painted in every frame by `RingCanvas`
//!   scene    ranges of the selected item, nodes with their votes, search for replicas: redrawn with the scene
//!   ground   token ranges and client: redrawn with the topology
//! ```
//!
//! For the keyboard, the ring is one tab stop. The arrow keys select a node, Enter opens it, `m`
//! opens a message, `i` opens the item in focus, and Escape leaves the ring.

mod canvas;
mod chips;
mod entries;
mod ground;
mod handover;
mod legend;
mod lens;
mod load;
mod marks;
mod menu;
mod messages;
mod network_faults;
mod nodes;
mod partition;
pub mod picture;
mod pointer;
mod replica_search;
mod shapes;
mod sprites;
pub mod status;
pub mod suggestions;
mod versions;
mod vote_count;

pub use canvas::RingCanvas;
pub use legend::MessageLegend;
pub use marks::{Mark, mark};
pub use messages::MessagePainter;
pub use nodes::state_words;
pub use partition::CALL as PARTITION;
pub use sprites::Look;

use std::rc::Rc;
use std::sync::Arc;

use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::base::{MessageId, NodeId};
use crate::browser::driver::{Feature, Handle};
use crate::browser::widgets::size::use_size;
use ground::Ground;
use menu::MessageMenu;
use nodes::Nodes;
use replica_search::{ranges, walk};
use ringscope_page::cluster::faults::split_words;
use ringscope_page::drawing::geometry::{self, Point};
use ringscope_page::drawing::seats::Seats;
use ringscope_page::ring::scene::Scene;
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Action, Cursor};
use ringscope_page::text::counts;
use ringscope_page::{later, text};

/// Width of the ring in CSS pixels below which it has fewer and larger details.
const COMPACT_BELOW_PX: u32 = 420;

const KEYS: &str =
    later!("Arrow keys: select a node. Enter: inspect it. m: open a message. i: inspect the item.");

pub(super) const VIEW_BOX: &str = "0 0 1000 1000";

/// Number of nodes on the ring, and the space for details.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Layout {
    seats: Seats,
    count: usize,
    compact: bool,
}

impl Layout {
    fn disc(self) -> f64 {
        geometry::disc_radius(self.count, self.compact)
    }

    /// The position of a node around the ring. Nodes that have left are not drawn, so any value
    /// does for them.
    fn seat(self, node: NodeId) -> usize {
        self.seats.seat(node).unwrap_or(0)
    }

    fn is_detailed(self) -> bool {
        self.count <= geometry::DETAILED_NODES
    }

    /// Whether a word such as "coordinator" would overlap the neighbouring nodes.
    fn is_crowded(self) -> bool {
        self.count > 8
    }

    /// The size of normal text, in scene units. Still legible when the ring is 340 pixels wide.
    fn font(self) -> f64 {
        if self.compact { 32.0 } else { 23.0 }
    }
}

#[derive(Properties, PartialEq)]
pub struct RingProps {
    pub scene: Rc<Scene>,
    pub driver: Handle,
    /// Called when a node is clicked, or opened by keyboard.
    pub on_node: Callback<NodeId>,
}

#[component]
pub fn RingPicture(props: &RingProps) -> Html {
    let RingProps { scene, driver, .. } = props;
    let square = use_node_ref();
    let [width, _] = use_size(&square);
    let (seats, compact) = (scene.seats(), width > 0 && width < COMPACT_BELOW_PX);
    let layout = Layout { seats, count: seats.count(), compact };
    let at = use_state(|| 0usize);
    let current = (*at).min(layout.count.saturating_sub(1));
    let (opened, on_message) = use_menu(driver);
    let tool = partition::use_partition_tool(&square, driver, seats, &on_message);
    let onkeydown = {
        let keys = Keys {
            at: at.clone(),
            current,
            square: square.clone(),
            driver: driver.clone(),
            on_message: on_message.clone(),
            on_node: props.on_node.clone(),
        };
        let scene = Rc::clone(scene);
        Callback::from(move |event: KeyboardEvent| keys.press(&event, &scene))
    };
    let on_click = {
        let on_node = props.on_node.clone();
        use_callback((on_node, at, seats), |node: NodeId, (on_node, at, seats)| {
            at.set(seats.seat(node).unwrap_or(0));
            on_node.emit(node);
        })
    };
    let class = classes!(
        "ring",
        layout.compact.then_some("ring-compact"),
        tool.is_armed.then_some("is-armed")
    );
    html! {
        <div ref={square.clone()} {class}>
            <Ground cluster={scene.cluster} lists={Arc::clone(&scene.lists)}
                nodes={scene.nodes.len()} compact={layout.compact} />
            <svg class="ring-layer ring-scene" viewBox={VIEW_BOX} role="group"
                aria-label={summary(scene)} aria-description={text::of(KEYS)} {onkeydown}>
                { under_nodes(scene, layout) }
                <Nodes scene={Rc::clone(scene)} {layout} {current} {on_click} />
                { over_nodes(scene, layout, driver) }
            </svg>
            <canvas ref={RingCanvas::of(driver).element.clone()} class="ring-layer ring-messages"
                aria-hidden="true"></canvas>
            { partition::preview(&tool, layout) }
            { partition::words(&tool, seats) }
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
            if let Some(focus) = &scene.focus {
                { ranges(focus, scene.lists.ring()) }
            }
            if let Some(moving) = scene.elastic.as_ref().and_then(|it| it.moving.as_ref()) {
                { handover::handover(moving) }
            }
            { network_faults::network_faults(scene, layout) }
        </>
    }
}

/// Everything above the nodes: the search for the replicas of the item in focus, and, if the item
/// is selected, its index entries.
fn over_nodes(scene: &Scene, layout: Layout, driver: &Handle) -> Html {
    html! {
        <>
            if let Some(focus) = &scene.focus {
                { walk(focus, layout, driver) }
                if matches!(scene.selected, Some(Selection::Item(_))) {
                    { entries::entries(focus, layout, driver) }
                }
            }
            if let Some(focus) = scene.focus.as_ref().filter(|_| !layout.is_detailed()) {
                { lens::lens(focus, scene.story.as_deref(), layout) }
            }
            if let Some(story) = scene.story.as_deref().filter(|_| layout.is_crowded()) {
                { vote_count::below_client(story, layout) }
            }
        </>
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
    (opened, on_message)
}

/// State for keyboard commands on the ring.
struct Keys {
    at: UseStateHandle<usize>,
    /// The position of the selected node.
    current: usize,
    square: NodeRef,
    driver: Handle,
    on_message: Callback<Option<MessageId>>,
    on_node: Callback<NodeId>,
}

impl Keys {
    fn press(&self, event: &KeyboardEvent, scene: &Scene) {
        let Some(pressed) = Key::of(event) else { return };
        event.prevent_default();
        let current = self.current;
        match pressed {
            Key::Open => {
                if let Some(node) = scene.seats().node(current) {
                    self.on_node.emit(node);
                }
            }
            Key::Leave => blur(event),
            Key::Message => self.on_message.emit(RingCanvas::of(&self.driver).message_after(None)),
            Key::Item => {
                let key = scene.focus.as_ref().map(|focus| focus.key.clone());
                self.driver.select(key.map(Selection::Item));
            }
            Key::Move(step) => {
                let count = scene.seats().count().max(1) as isize;
                self.go_to((current as isize + step).rem_euclid(count) as usize, scene);
            }
            Key::First => self.go_to(0, scene),
        }
    }

    fn go_to(&self, seat: usize, scene: &Scene) {
        self.at.set(seat);
        if let Some(node) = scene.seats().node(seat) {
            focus(&self.square, node.index());
        }
    }
}

enum Key {
    Move(isize),
    First,
    Open,
    Leave,
    /// Opens a message. Those of the request in focus come first.
    Message,
    /// Opens the item in focus.
    Item,
}

impl Key {
    /// Returns none for combinations with Alt, Ctrl or Meta, which belong to the browser.
    fn of(event: &KeyboardEvent) -> Option<Self> {
        if event.alt_key() || event.ctrl_key() || event.meta_key() {
            return None;
        }
        Some(match event.key().as_str() {
            "ArrowRight" | "ArrowDown" => Self::Move(1),
            "ArrowLeft" | "ArrowUp" => Self::Move(-1),
            "Home" => Self::First,
            "Enter" | " " => Self::Open,
            "Escape" => Self::Leave,
            "m" => Self::Message,
            "i" => Self::Item,
            _ => return None,
        })
    }
}

fn focus(square: &NodeRef, node: usize) {
    let Some(root) = square.cast::<web_sys::Element>() else { return };
    let result = root.query_selector(&format!("[data-node='{node}']"));
    if let Ok(Some(Ok(element))) = result.map(|e| e.map(|e| e.dyn_into::<web_sys::SvgElement>())) {
        // If this fails, the element is gone, and there is nothing to focus.
        let _ = element.focus();
    }
}

fn blur(event: &KeyboardEvent) {
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::SvgElement>().ok());
    if let Some(element) = target {
        let _ = element.blur();
    }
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
