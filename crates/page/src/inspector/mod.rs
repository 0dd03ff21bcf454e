//! The facts that the inspector shows about the selection, found in the world and in the trace near
//! the cursor.
//!
//! | selected | facts |
//! |---|---|
//! | a node | the hints that it stores, and its failure detector's view of the other nodes |
//! | an item | none here: [`crate::ring::scene`] has the item in focus |
//! | a message | sender, receiver, content and outcome |
//! | a request | its whole course: [`RequestFacts`] |
//!
//! Caveat: only a bounded part of the trace around the cursor is searched. For anything further
//! away, the inspector says that nothing was found.

mod latency;
mod meaning;
mod message;
mod request;
#[cfg(test)]
mod tests;

pub use latency::{Leg, Part};
pub use meaning::meaning;
pub use message::MessageFacts;
pub use request::{Moment, RequestFacts};

use crate::cluster::node_state::{HintLine, phis_of};
use crate::session::selection::Selection;
use crate::session::{PageSession, Query};
use ringscope_engine::base::{EventSeq, NodeId};
use ringscope_engine::protocol::Phi;
use ringscope_engine::sim::{Event, World};
use ringscope_engine::storage::{Held, ItemKey};

/// Number of events searched before and after the cursor.
const SEARCHED_EVENTS: u64 = 40_000;
/// Largest number of hints that are listed.
const HINTS_LISTED: usize = 20;

/// The facts about the selection.
#[derive(Clone, Debug, PartialEq)]
pub enum Inspected {
    Node(NodeFacts),
    Item,
    Message(Box<MessageFacts>),
    Request(Box<RequestFacts>),
    /// No event of the selection is near the cursor.
    OutOfReach,
}

/// Facts from the memory of one node.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NodeFacts {
    /// The first hints that the node stores, and their total number.
    pub hints: (Vec<HintLine>, usize),
    /// The node's phi value for each node, by node number. Empty while the node is down.
    pub phis: Vec<Phi>,
}

/// The facts about the selection; none if nothing is selected.
pub struct Inspect;

impl Query for Inspect {
    type View = Option<Inspected>;

    fn view(self, session: &PageSession) -> Self::View {
        Inspected::of(session, session.selected())
    }
}

impl Inspected {
    /// Returns the facts about the selection, or none if nothing is selected.
    pub fn of(session: &PageSession, selected: Option<&Selection>) -> Option<Self> {
        Some(match selected? {
            Selection::Node(node) => Self::Node(NodeFacts::of(session.world(), *node)),
            Selection::Item(_) => Self::Item,
            Selection::Message(message) => MessageFacts::find(session, *message)
                .map_or(Self::OutOfReach, |facts| Self::Message(Box::new(facts))),
            Selection::Request(request) => RequestFacts::find(session, *request)
                .map_or(Self::OutOfReach, |facts| Self::Request(Box::new(facts))),
        })
    }
}

impl NodeFacts {
    fn of(world: &World, node: NodeId) -> Self {
        let hints = world.hints().filter(|(keeper, ..)| *keeper == node);
        let shown = hints.map(|(node, owner, key, held)| HintLine {
            node,
            owner,
            key: key.clone(),
            held: held.clone(),
        });
        Self {
            hints: (
                shown.take(HINTS_LISTED).collect(),
                world.store(node).map_or(0, |store| store.hints().len()),
            ),
            phis: world.node(node).map_or_else(Vec::new, |running| phis_of(running, world)),
        }
    }
}

/// The events near the cursor, oldest first.
fn nearby(session: &PageSession) -> impl DoubleEndedIterator<Item = &Event> {
    let cursor = session.world().trace().end().0;
    let reach = cursor.saturating_sub(SEARCHED_EVENTS)..cursor + SEARCHED_EVENTS;
    let since = session.events().since(EventSeq(reach.start));
    since.filter(move |event| event.seq.0 < reach.end)
}

/// At most this many items are listed.
pub const MAX_ITEMS: usize = 20;

/// The first items of a node whose keys contain a text.
pub struct ItemsOf<'a> {
    pub node: NodeId,
    pub search: &'a str,
}

impl Query for ItemsOf<'_> {
    type View = Vec<ItemKey>;

    fn view(self, session: &PageSession) -> Self::View {
        let Some(store) = session.world().store(self.node) else { return Vec::new() };
        let query = self.search.to_ascii_lowercase();
        let matches = |key: &&ItemKey| {
            query.is_empty() || key.to_string().to_ascii_lowercase().contains(&query)
        };
        let is_item =
            |(key, held): &(&ItemKey, &Held)| !key.is_entry() && held.live().next().is_some();
        let live = store.iter().filter(is_item);
        live.map(|(key, _)| key).filter(matches).take(MAX_ITEMS).cloned().collect()
    }
}
