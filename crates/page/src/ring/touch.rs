//! What lights up under the pointer: the arcs and the items of a node, of a token range, or of a token
//! that is dragged.

use super::layout::{Band, Layout};
use super::shift::{Shift, boundary_near};
use crate::drawing::geometry::{CENTRE, Point, turn_of};
use crate::drawing::labels::shortened;
use crate::item::{count_on, stored_items};
use crate::session::{PageSession, Query};
use crate::text;
use crate::text::counts;
use ringscope_engine::base::{NodeId, tenths};
use ringscope_engine::partition::Partition;
use ringscope_engine::protocol::Capability;
use ringscope_engine::ring::{PreferenceLists, Ring, Token};
use ringscope_engine::sim::World;

/// Number of items that a text names.
const NAMED: usize = 5;

/// A part of the ring in the colour of a node: after `from` and up to `to`, in turns.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Span {
    pub from: f64,
    pub to: f64,
    pub node: NodeId,
}

impl Span {
    /// The token range that ends at a vnode.
    pub fn of(ring: &Ring, index: usize, node: NodeId) -> Self {
        let to = ring.vnodes()[index].token.turn();
        Self { from: to - ring.width(index), to, node }
    }

    /// The ranges for which a node is among the first replicas.
    pub fn of_replica(lists: &PreferenceLists, node: NodeId, places: usize) -> Vec<Self> {
        let ring = lists.ring();
        let has = |at: &usize| lists.of_range(*at).iter().take(places).any(|it| *it == node);
        (0..ring.vnodes().len()).filter(has).map(|at| Self::of(ring, at, node)).collect()
    }

    /// The ranges that have another replica after a change, in the colour of that node.
    pub fn of_new_replicas(before: &PreferenceLists, after: &PreferenceLists) -> Vec<Self> {
        let both = before.ring().vnodes().iter().chain(after.ring().vnodes());
        let mut ends = Vec::from_iter(both.map(|it| it.token));
        ends.sort();
        ends.dedup();
        let span = |(from, to): (&Token, &Token)| {
            let node = *after.at(*to).iter().find(|node| !before.at(*to).contains(node))?;
            Some(Self {
                from: to.turn() - Token(from.distance_to(*to)).turn(),
                to: to.turn(),
                node,
            })
        };
        ends.iter().cycle().skip(ends.len() - 1).zip(&ends).filter_map(span).collect()
    }

    pub fn contains(&self, position: Token) -> bool {
        (self.to - position.turn() + 2.0).fract() < self.to - self.from
    }
}

/// The token at an angle in turns.
pub fn token_at(turn: f64) -> Token {
    Token((((turn + 2.0).fract() * (1u64 << 52) as f64) as u128) << 76)
}

/// The thing under the pointer, or held by it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Touch {
    Node(NodeId),
    /// The token range that ends at this token.
    Range(Token),
    /// A token between the ranges of two nodes.
    Token(Token),
    Drag(Shift),
    /// The place for the token of a puzzle, in degrees.
    Place(u16),
}

impl Touch {
    /// Returns the place for a token at a point on the band, or within a finger's width of it.
    pub fn place(point: Point, band: Band) -> Option<Self> {
        let is_near = (band.inner() - 24.0..band.0 + 24.0).contains(&point.distance_to(CENTRE));
        is_near.then(|| Self::Place(((turn_of(point) + 1.0) * 360.0).round() as u16 % 360))
    }

    /// Returns the thing at a point. `has_handles`: whether tokens can be dragged.
    pub fn at(point: Point, ring: &Ring, layout: &Layout, has_handles: bool) -> Option<Self> {
        let band = layout.band.inner() - 4.0..layout.band.0 + 4.0;
        if layout.is_stage {
            return None;
        } else if !band.contains(&point.distance_to(CENTRE)) {
            let hit = layout.nodes.iter().find(|it| it.rect.nearest(point) < 1.0);
            return hit.map(|it| Self::Node(it.node));
        }
        let position = token_at(turn_of(point));
        let token = boundary_near(ring, position).filter(|_| has_handles).map(Self::Token);
        token.or(Some(Self::Range(ring.vnodes()[ring.successor(position)].token)))
    }

    /// Returns the node of the arc at a point's angle.
    pub fn node_of_arc(point: Point, ring: &Ring) -> NodeId {
        ring.vnodes()[ring.successor(token_at(turn_of(point)))].node
    }
}

/// The effect of a [`Touch`] on the picture.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Highlight {
    /// The arcs that are drawn in full colour.
    pub arcs: Vec<Span>,
    /// The parts of the ring whose items light up.
    pub items: Vec<Span>,
    /// The position of the token's handle, and its node.
    pub handle: Option<(f64, NodeId)>,
    /// The node that is joined to the tokens of the arcs.
    pub node: Option<NodeId>,
    pub words: String,
}

impl Query for Touch {
    type View = Highlight;

    fn view(self, session: &PageSession) -> Highlight {
        let (world, lists) = (session.world(), session.ranges());
        let ring = lists.ring();
        let owner = |token: Token| ring.vnodes()[ring.successor(token)].node;
        match self {
            _ if world.has(Capability::Partitions) && session.partition().is_none() => {
                Highlight::default()
            }
            Self::Node(node) => of_node(world, &lists, node),
            Self::Range(token) => {
                let (node, at) = (owner(token), ring.successor(token));
                let arcs = vec![Span::of(ring, at, node)];
                let words =
                    match session.partition().and_then(|it| world.directory().at(&it.table, token))
                    {
                        Some(partition) => partition_words(partition, node),
                        None => text!(
                            "Token range of {node}: {items}",
                            node,
                            items = items_in(world, &arcs)
                        ),
                    };
                Highlight { items: arcs.clone(), arcs, words, ..Highlight::default() }
            }
            Self::Token(token) => {
                let words =
                    text!("A token of {node}. Drag it along the ring.", node = owner(token));
                Highlight {
                    handle: Some((token.turn(), owner(token))),
                    words,
                    ..Highlight::default()
                }
            }
            Self::Place(degrees) => {
                let newest = ring.members().last().copied();
                Highlight {
                    handle: newest.map(|node| (f64::from(degrees) / 360.0, node)),
                    words: text!("Click to place the token here").to_owned(),
                    ..Highlight::default()
                }
            }
            Self::Drag(shift) => {
                let items = shift.moved(world.preference_lists());
                let words = match (items_in(world, &items), shift.to.numbered()) {
                    (items, Some((to, _))) => {
                        text!("Release to move the token to {to}. To be copied: {items}", to, items)
                    }
                    (items, None) => {
                        text!("Release to move the token. To be copied: {items}", items)
                    }
                };
                let handle = Some((shift.to.turn(), owner(shift.token)));
                Highlight { arcs: vec![shift.passed(ring)], items, handle, node: None, words }
            }
        }
    }
}

pub(crate) fn partition_words(
    Partition { id, table, nodes, .. }: &Partition,
    node: NodeId,
) -> String {
    let nodes = counts::names(nodes);
    text!("Partition {id} of {table}. Leader: {node}. Replicas: {nodes}", id, table, node, nodes)
}

fn of_node(world: &World, lists: &PreferenceLists, node: NodeId) -> Highlight {
    let share = tenths(lists.shares().first.get(node.index()).map_or(0.0, |share| share * 100.0));
    let items = counts::items(count_on(world, node));
    let words = match lists.n() {
        1 => text!("{node} stores {items}, and has {share}% of the ring", node, items, share),
        _ => text!(
            "{node} stores {items}, and is replica 1 for {share}% of the ring",
            node,
            items,
            share
        ),
    };
    Highlight {
        arcs: Span::of_replica(lists, node, 1),
        items: Span::of_replica(lists, node, lists.n()),
        handle: None,
        node: Some(node),
        words,
    }
}

/// Counts the items in these parts of the ring, and names the first ones.
fn items_in(world: &World, spans: &[Span]) -> String {
    let mut keys = stored_items(world).filter(|(node, key, held)| {
        spans.iter().any(|span| span.contains(key.position))
            && world.owners(key)[0] == *node
            && held.live().next().is_some()
    });
    let first = keys.by_ref().take(NAMED).map(|(_, key, _)| shortened(&key.in_table(), 12));
    let mut names: Vec<String> = first.collect();
    let count = names.len() + keys.count();
    names.extend((count > NAMED).then(|| "…".to_owned()));
    match count {
        0 => counts::items(0),
        _ => format!("{} ({})", counts::items(count), names.join(", ")),
    }
}
