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
//! Caveat: a long run keeps only the events around the cursor. Beyond them, the inspector knows only the
//! user's latest requests.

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

use crate::cluster::node_state::{HintLine, hints_on, phis_of};
use crate::item::timestamp;
use crate::session::selection::Selection;
use crate::session::{PageSession, Query};
use ringscope_engine::base::NodeId;
use ringscope_engine::causality::Stamp;
use ringscope_engine::protocol::Phi;
use ringscope_engine::sim::World;
use ringscope_engine::storage::{Held, ItemKey};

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
pub fn inspect(session: &PageSession) -> Option<Inspected> {
    Inspected::of(session, session.selected())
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
        Self {
            hints: hints_on(world, Some(node)),
            phis: world.node(node).map_or_else(Vec::new, |running| phis_of(running, world)),
        }
    }
}

/// The name of a version as the ring shows it, such as `v2`. Versions of other items have their timestamp.
pub struct VersionName(pub Stamp);

impl Query for VersionName {
    type View = String;

    fn view(self, session: &PageSession) -> String {
        let world = session.world();
        let item = session.focused_item().map(|key| session.item_state(key, &world.replicas(key)));
        let name = item.map(|item| item.name(self.0)).filter(|name| !name.is_empty());
        name.unwrap_or_else(|| timestamp(self.0, world.numbers_versions()))
    }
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
