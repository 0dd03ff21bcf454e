//! The view Merkle trees: two replicas' trees over one token range, face to face. The hashes that differ
//! lead from both roots to the items that are sent.
//!
//! An exchange makes the trees equal within a millisecond. So it is drawn from a replay of the world to
//! the step that sent its items.

use std::cell::OnceCell;

use super::Frame;
use super::offer::{Offer, new_table};
use crate::drawing::geometry::Point;
use crate::drawing::picture::{End, Ink, Picture, Sheet, around, band, overhang, width_of};
use crate::item::{Values, keep_last, newest, stored_items};
use crate::session::{Journal, PageSession};
use crate::text;
use crate::text::counts;
use ringscope_engine::base::{Duration, EventSeq, NodeId, VirtualTime};
use ringscope_engine::data::Item;
use ringscope_engine::protocol::{Address, Cause, MessageKind, Note};
use ringscope_engine::quorum::anti_entropy::LEAVES;
use ringscope_engine::sim::{Event, EventKind, World};
use ringscope_engine::storage::{Held, ItemKey};

const FAN_OUT: usize = LEAVES.isqrt();
/// Number of copies that are searched for a difference, before an exchange has found one.
const SEARCHED: usize = 2_000;
const HASH_HEIGHT: f64 = 20.0;

struct Exchange {
    /// The initiator, and its peer.
    nodes: [NodeId; 2],
    /// The event that sent the items of the differing leaves.
    sent: EventSeq,
    at: VirtualTime,
    is_answered: bool,
    trees: OnceCell<Option<Trees>>,
}

/// The latest exchanges that found a difference.
#[derive(Default)]
struct Exchanges {
    latest: Vec<Exchange>,
    /// Whether an item was written or a disk was lost since the last of them.
    has_changes: bool,
}

impl Journal for Exchanges {
    fn add(&mut self, event: &Event) {
        match event.kind {
            EventKind::Sent {
                kind: MessageKind::SyncEntries,
                from: Address::Node(from),
                to: Address::Node(to),
                ..
            } => {
                match self.latest.iter_mut().rfind(|it| it.nodes == [to, from] && !it.is_answered) {
                    Some(exchange) => exchange.is_answered = true,
                    None => {
                        let (sent, at, trees) = (event.seq, event.at, OnceCell::new());
                        self.latest.push(Exchange {
                            nodes: [from, to],
                            sent,
                            at,
                            is_answered: false,
                            trees,
                        });
                        keep_last(&mut self.latest, 6);
                        self.has_changes = false;
                    }
                }
            }
            EventKind::Lost { kind: MessageKind::SyncEntries, from, to, .. }
            | EventKind::Refused { kind: MessageKind::SyncEntries, from, to, .. } => {
                self.latest
                    .retain(|it| it.is_answered || it.nodes.map(Address::Node) != [from, to]);
                self.has_changes = true;
            }
            EventKind::Noted {
                note: Note::Applied { cause: Cause::Write | Cause::Round, .. },
                ..
            }
            | EventKind::Wiped { .. } => self.has_changes = true,
            _ => {}
        }
    }
}

/// An item on two nodes.
#[derive(Clone)]
struct Copies {
    key: ItemKey,
    held: [Option<Held>; 2],
}

impl Copies {
    fn of(world: &World, nodes: [NodeId; 2], key: &ItemKey) -> Self {
        Self { key: key.clone(), held: nodes.map(|node| world.store(node)?.get(key).cloned()) }
    }

    /// Whether one side lacks a version of the other.
    fn lacks(&self, side: usize) -> bool {
        lacks(self.held[side].as_ref(), self.held[1 - side].as_ref())
    }

    fn differ(&self) -> bool {
        self.lacks(0) || self.lacks(1)
    }
}

fn lacks(own: Option<&Held>, other: Option<&Held>) -> bool {
    let mut versions = other.iter().flat_map(|held| held.versions());
    versions.any(|version| own.is_none_or(|own| !own.covers(version.stamp)))
}

/// The trees of two nodes, along the path to one item.
#[derive(Clone)]
struct Trees {
    nodes: [NodeId; 2],
    /// The root, the branches, and the leaves of one branch, each on both nodes.
    levels: [Vec<[u64; 2]>; 3],
    /// The place of the item's hash in each level.
    path: [usize; 3],
    /// That item, and all others in which the nodes differ.
    items: Vec<Copies>,
    /// Number of items that both nodes should have.
    shared: usize,
}

impl Trees {
    /// Compares two nodes. The path leads to `key`, or else to the first item that differs.
    fn of(world: &World, nodes: [NodeId; 2], key: Option<&ItemKey>) -> Option<Self> {
        let [one, other] = [world.store(nodes[0])?, world.store(nodes[1])?];
        let all =
            one.iter().chain(other.iter().filter(|(key, _)| one.get(key).is_none())).map(|it| it.0);
        let is_shared = |key: &&ItemKey| {
            nodes.iter().all(|it| world.preference_lists().at(key.position).contains(it))
        };
        let (mut items, mut shared) =
            (Vec::from_iter(key.map(|key| Copies::of(world, nodes, key))), 0);
        // Index entries are in the hashes too, but are neither counted nor followed.
        for next in all.filter(is_shared).filter(|key| !key.is_entry()) {
            shared += 1;
            items.extend(
                Some(Copies::of(world, nodes, next)).filter(|it| it.differ() && Some(next) != key),
            );
        }
        let position = items.first()?.key.position;
        let mut trees =
            [world.merkle_tree(nodes[0], position)?, world.merkle_tree(nodes[1], position)?];
        let leaf = usize::from(trees[0].leaf_of(position));
        let path = [0, leaf / FAN_OUT, leaf % FAN_OUT];
        let branches = trees.each_mut().map(|tree| tree.branches());
        let levels = [
            vec![trees.each_mut().map(|tree| tree.root())],
            (0..FAN_OUT).map(|at| branches.map(|it| it[at])).collect(),
            (0..FAN_OUT)
                .map(|at| trees.each_ref().map(|it| it.leaves()[path[1] * FAN_OUT + at]))
                .collect(),
        ];
        Some(Self { nodes, levels, path, items, shared })
    }

    /// The trees of two replicas of an item. With `must_differ`, only if they differ in it.
    fn of_item(world: &World, key: &ItemKey, must_differ: bool) -> Option<Self> {
        let (first, others) = world.preference_lists().at(key.position).split_first()?;
        let mut pairs = others.iter().map(|other| [*first, *other]);
        let nodes = pairs.find(|nodes| !must_differ || Copies::of(world, *nodes, key).differ())?;
        Self::of(world, nodes, Some(key))
    }
}

pub fn draw(session: &PageSession, frame: &Frame) -> Picture {
    let (world, exchanges) = (session.world(), session.journal::<Exchanges>());
    let focus = frame.scene.focus.as_ref().map(|it| &it.key);
    let now = |must_differ| {
        let stored = focus.filter(|key| !key.is_entry() && newest(world, key).is_some());
        let mut keys = stored.into_iter().chain(stored_items(world).map(|it| it.1).take(SEARCHED));
        keys.find_map(|key| Some((Trees::of_item(world, key, must_differ)?, None)))
    };
    let exchanged = || {
        exchanges.latest.iter().rev().find_map(|it| {
            let trees = it.trees.get_or_init(|| {
                Trees::of(&session.history().world_after(it.sent)?, it.nodes, None)
            });
            Some((trees.clone()?, Some(it.at)))
        })
    };
    let found = match exchanges.has_changes {
        true => now(true).or_else(exchanged),
        false => exchanged().or_else(|| now(true)),
    };
    let Some((trees, exchanged_at)) = found.or_else(|| now(false)) else {
        let mut picture = Picture::empty(
            text!("No replicas to compare"),
            text!(
                "Two replicas compare trees of hashes to find the items in which they differ. This needs an item, and N of 2 or more."
            ),
            example(world),
        );
        // With N = 1 the example starts a new cluster, which would delete a server's data.
        picture.offers.retain(|_| world.config().n > 1 || !session.history().is_live());
        return picture;
    };
    let [one, other] = trees.nodes;
    let mut sheet =
        Sheet::new(frame.size, &[text!("Hash or item"), &text::name(one), &text::name(other)]);
    let is_repaired = |it: &Copies| {
        let now = Copies::of(world, trees.nodes, &it.key);
        // A tombstone is removed once all replicas have it.
        !now.differ()
            || (0..2).all(|side| !lacks(now.held[side].as_ref(), it.held[1 - side].as_ref()))
    };
    let end = exchanged_at
        .map(|_| if trees.items.iter().all(is_repaired) { End::Arrived } else { End::UnderWay });
    let step = sheet.share(7, 40.0, [26.0, 54.0]);
    let middle = 13.0 + 3.0 * step + (step * 0.6).max(24.0);
    for (side, direction) in [(0, 1.0), (1, -1.0)] {
        let root = middle - direction * (middle - 13.0);
        let heights = [0.0, 1.0, 2.0, 3.0].map(|level| root + direction * level * step);
        tree(&mut sheet, world, &trees, side, heights);
    }
    items(&mut sheet, world, &trees, middle, middle - 13.0 - 3.0 * step, end);
    sheet.y = 2.0 * middle;
    let differing = trees.items.iter().filter(|it| it.differ()).count();
    let [count, all] = [differing, trees.shared].map(counts::grouped);
    sheet.offers.push(if differing > 0 && end != Some(End::Arrived) {
        Offer::to_wake(world, &trees.nodes, "").unwrap_or_else(|| repair(world))
    } else {
        example(world)
    });
    match exchanged_at {
        Some(at) => sheet.finish(
            text!(
                "{one} and {other} compared trees at {time}",
                one,
                other,
                time = counts::span(Duration(at.0))
            ),
            text!(
                "Items that differed: {count} of {all}. Only leaves that differ send their items.",
                count,
                all
            ),
        ),
        None if differing > 0 => sheet.finish(
            text!("The trees of {one} and {other} differ", one, other),
            text!(
                "Items that differ: {count} of {all}. Anti-entropy will find them by their hashes.",
                count,
                all
            ),
        ),
        None => sheet.finish(
            text!("The trees of {one} and {other} are equal", one, other),
            text!("Each token range has a tree. With equal roots, no item needs to be sent."),
        ),
    }
}

/// The first digits of a hash. An empty part of a tree has none.
fn digits(hash: u64) -> String {
    if hash == 0 { "–".to_owned() } else { format!("{:03x}", hash >> 52) }
}

/// Draws one node's tree. `heights` are those of its levels, and of the item.
fn tree(sheet: &mut Sheet, world: &World, trees: &Trees, side: usize, heights: [f64; 4]) {
    let (node, width, centre) = (trees.nodes[side], sheet.width.min(440.0), sheet.width / 2.0);
    let (cell, edge) =
        (width / FAN_OUT as f64, (heights[1] - heights[0]).signum() * HASH_HEIGHT / 2.0);
    let ink_of = |[one, other]: [u64; 2]| match one {
        _ if one != other => Ink::Warn,
        0 => Ink::Plain,
        _ => Ink::Good,
    };
    sheet.node(
        Point::new(centre - cell / 2.0 - 18.0 - overhang() / 2.0, heights[0]),
        12.0,
        node,
        world.is_up(node),
    );
    let [own, other] = trees.levels[0][0];
    let (verdict, ink) = if own == other {
        (text!("= equal roots"), Ink::Good)
    } else {
        (text!("≠ roots differ"), Ink::Warn)
    };
    sheet.left(centre + cell / 2.0 + 6.0, heights[0], verdict, ink);
    let mut parent = None;
    for (depth, name) in [text!("root"), text!("branch"), text!("leaf")].into_iter().enumerate() {
        let level = &trees.levels[depth];
        let at = |place: usize| {
            Point::new(
                centre + (place as f64 + 0.5 - level.len() as f64 / 2.0) * cell,
                heights[depth],
            )
        };
        for (place, hashes) in level.iter().enumerate() {
            let (ink, area) = (ink_of(*hashes), around(at(place), cell - 4.0, HASH_HEIGHT));
            if let Some(parent) = parent {
                let ink =
                    if ink == Ink::Warn || place == trees.path[depth] { ink } else { Ink::Plain };
                sheet.line([parent, Point::new(at(place).x, heights[depth] - edge)], ink, true);
            }
            sheet.card(area, &digits(hashes[side]), ink, true);
            sheet.spot(area, format!("{}, {name}: {:016x}", text::name(node), hashes[side]), None);
        }
        let [one, other] = level[trees.path[depth]].map(digits);
        if side == 0 {
            sheet.facts.add(&[&name, &one, &other]);
        }
        parent = Some(Point::new(at(trees.path[depth]).x, heights[depth] + edge));
    }
    let leaf = parent.expect("a tree has levels");
    sheet.line(
        [leaf, Point::new(centre, heights[3] - edge)],
        ink_of(trees.levels[2][trees.path[2]]),
        true,
    );
}

/// Draws the item at the end of the path on both nodes, `apart` above and below the middle. `end` is the
/// state of the exchange, if there is one.
fn items(
    sheet: &mut Sheet,
    world: &World,
    trees: &Trees,
    middle: f64,
    apart: f64,
    end: Option<End>,
) {
    let values = |copies: &Copies| {
        let newest =
            copies.held.each_ref().map(|held| held.as_ref().map(|it| it.newest().item.as_deref()));
        let contents: Vec<&Item> = newest.into_iter().flatten().flatten().collect();
        let values = Values::of(world.table(copies.key.table()), &contents);
        newest.map(|item| {
            item.map_or_else(|| text!("missing").to_owned(), |item| values.of_item(item).long)
        })
    };
    for copies in trees.items.iter().take(20) {
        let [one, other] = values(copies);
        sheet.facts.add(&[&copies.key.in_table(), &one, &other]);
    }
    let (first, centre) = (&trees.items[0], sheet.width / 2.0);
    for ((side, value), direction) in values(first).into_iter().enumerate().zip([-1.0, 1.0]) {
        let text_width = width_of(&(first.key.in_table() + &value), Ink::Strong);
        let half = (text_width / 2.0 + 10.0).max(90.0).min(centre - 1.0);
        let area = band(centre - half, centre + half, middle + direction * apart, 24.0);
        let ink = if first.lacks(side) { Ink::Warn } else { Ink::Good };
        sheet.entry(area, [&first.key.in_table(), &value], ink, first.held[side].is_some());
        sheet.spot(
            area,
            format!("{}, {}: {value}", text::name(trees.nodes[side]), first.key),
            Some(&first.key),
        );
        if let Some(end) = end.filter(|_| first.lacks(side)) {
            let ends = [-1.0, 1.0]
                .map(|it| Point::new(centre - 60.0, middle + it * direction * (apart - 12.0)));
            sheet.arrow(ends, Ink::Good, end);
        }
    }
    let keys: Vec<String> =
        trees.items.iter().filter(|it| it.differ()).take(20).map(|it| it.key.in_table()).collect();
    match (end, keys.join(", ")) {
        (Some(End::Arrived), keys) => {
            sheet.left(centre - 50.0, middle, &text!("sent: {keys}", keys), Ink::Good)
        }
        (Some(_), keys) => {
            sheet.left(centre - 50.0, middle, &text!("sending: {keys}", keys), Ink::Accent)
        }
        (None, _) if first.differ() => _ = sheet.centred(centre, middle, "≠", Ink::Warn),
        (None, _) => _ = sheet.centred(centre, middle, "=", Ink::Good),
    }
}

fn repair(world: &World) -> Offer {
    // Each node compares with one peer in each interval.
    let peers = world.preference_lists().members().len().min(6) as u64;
    match world.config().modes.anti_entropy.0 {
        Some(interval) => Offer::new(
            text!("Wait for anti-entropy"),
            &format!("run {}", Duration(interval.0 * peers)),
        ),
        None => {
            Offer::new(text!("Turn anti-entropy on"), &format!("set anti_entropy=1s\nrun {peers}s"))
        }
    }
}

fn example(world: &World) -> Offer {
    let (cluster, fewer) = match world.config().n {
        1 => ("cluster", 2),
        n => ("", n - 1),
    };
    let table = new_table(world, "Stock");
    let script = format!(
        r#"{cluster}
        table {table} id
        put {table} tea '{{"left":3}}'
        put {table} tea '{{"left":2}}' n={fewer} w={fewer}"#
    );
    let title = if cluster.is_empty() {
        text!("Let a replica miss a write")
    } else {
        text!("Start a cluster with N = 3")
    };
    Offer::new(title, &script)
}
