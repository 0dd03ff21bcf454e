//! The items on the ring: a dot for each partition key, or their density where there are many.

use std::rc::Rc;

use crate::item::{count_on, stored_items};
use crate::load::hottest;
use crate::session::{PageSession, Query};
use ringscope_engine::base::NodeId;
use ringscope_engine::expiry::is_expired;
use ringscope_engine::ring::Token;
use ringscope_engine::sim::World;
use ringscope_engine::storage::{Held, ItemKey};

/// Largest number of items that are drawn one by one.
const MOST_DOTS: usize = 300;
/// Number of sectors in which the density is counted.
pub const SECTORS: usize = 144;
/// An item is hot from this share of the requests on, in percent, if that is also so many times the mean.
const HOT_PERCENT: f64 = 3.0;
const HOT_TIMES: f64 = 3.0;

/// The state of an item, from the least to the most notable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum State {
    Deleted,
    /// Its TTL has passed, and it is not deleted yet.
    Expired,
    Stored,
    /// Its replicas hold different versions.
    Differs,
}

/// The items with one partition key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dot {
    /// The first of them.
    pub key: ItemKey,
    pub count: usize,
    /// Replica 1.
    pub node: NodeId,
    pub state: State,
}

/// The items of the user's tables.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Items {
    /// In the order of the ring.
    Dots(Rc<[Dot]>),
    /// Too many for dots: see [`density`]. The number changes when that of the items has changed by
    /// some percent, so that the density need not be counted after each event.
    Many(usize),
}

impl Items {
    pub fn of(world: &World) -> Self {
        let most = MOST_DOTS * world.preference_lists().n();
        let live = copies(world);
        let stored = stored_items(world).take(if live > most { 0 } else { 2 * most });
        let mut stored: Vec<(NodeId, &ItemKey, &Held)> = stored.collect();
        if live > most || stored.len() == 2 * most {
            let dropped_bits = live.max(32).ilog2() - 5;
            return Self::Many(live >> dropped_bits << dropped_bits);
        }
        stored.sort_by(|a, b| a.1.cmp(b.1));
        let mut dots: Vec<Dot> = Vec::new();
        for copies in stored.chunk_by(|a, b| a.1 == b.1) {
            let (key, state) = (copies[0].1, state_of(world, copies));
            let count = usize::from(state != State::Deleted);
            match dots.last_mut().filter(|dot| dot.key.position == key.position) {
                Some(dot) => (dot.count, dot.state) = (dot.count + count, dot.state.max(state)),
                None => {
                    let node = world.owners(key)[0];
                    dots.push(Dot { key: key.clone(), count, node, state });
                }
            }
        }
        Self::Dots(dots.into())
    }

    pub fn dots(&self) -> &[Dot] {
        match self {
            Self::Dots(dots) => dots,
            Self::Many(_) => &[],
        }
    }
}

/// Number of the copies of all items.
fn copies(world: &World) -> usize {
    world.preference_lists().members().iter().map(|node| count_on(world, *node)).sum()
}

fn state_of(world: &World, copies: &[(NodeId, &ItemKey, &Held)]) -> State {
    let (_, key, first) = copies[0];
    let replicas = world.owners(key);
    let agree = copies.iter().filter(|(node, _, held)| {
        replicas.contains(node)
            && held.stamp() == first.stamp()
            && held.versions().len() == first.versions().len()
    });
    let expiry = world.table(key.table()).and_then(|table| table.expiry.as_ref());
    match first.live().last() {
        _ if agree.count() < replicas.len() => State::Differs,
        None => State::Deleted,
        Some((_, item)) if expiry.is_some_and(|it| is_expired(it, item, world.date())) => {
            State::Expired
        }
        Some(_) => State::Stored,
    }
}

/// Returns an item or entry of each partition key that gets many of a workload's requests, with its share in
/// percent. Of tables with a sort key, and of indexes, that is only the hottest.
pub fn hot(session: &PageSession) -> Vec<(ItemKey, u8)> {
    let world = session.world();
    if !world.has_workload() {
        return Vec::new();
    }
    let mean = 100.0 * world.preference_lists().n() as f64 / copies(world).max(1) as f64;
    let least = HOT_PERCENT.max((HOT_TIMES * mean).min(30.0));
    let is_single = |key: &ItemKey| key.key().sort().is_none();
    let items = session.history().metrics().activity().hottest().into_iter();
    let items = items.filter(|it| is_single(it.0)).map(|(key, share)| (key.clone(), share));
    let others = hottest::of(session).into_iter().filter(|it| !is_single(&it.key));
    // With leaders, the ring has the partitions of one table.
    let table = session.partition().map(|it| &it.table);
    let hot = items.chain(others.map(|it| (it.key, it.percent)));
    let hot = hot.filter(|(key, share)| {
        *share >= least && table.is_none_or(|it| key.table().belongs_to(it))
    });
    hot.map(|(key, share)| (key, share.round() as u8)).collect()
}

/// The copies of items in each of [`SECTORS`] equal sectors, clockwise from the top.
pub fn density(session: &PageSession) -> Vec<u32> {
    let mut sectors = vec![0; SECTORS];
    for (_, key, _) in stored_items(session.world()) {
        sectors[((key.position.turn() * SECTORS as f64) as usize).min(SECTORS - 1)] += 1;
    }
    sectors
}

/// A stored item near a position.
pub enum ItemNear {
    Nearest(Token),
    /// The first one clockwise, not at the position itself.
    After(Token),
    Before(Token),
}

impl Query for ItemNear {
    type View = Option<ItemKey>;

    fn view(self, session: &PageSession) -> Self::View {
        let distance = |key: &&ItemKey| match self {
            Self::Nearest(at) => at.distance_to(key.position).min(key.position.distance_to(at)),
            Self::After(at) => at.distance_to(key.position).wrapping_sub(1),
            Self::Before(at) => key.position.distance_to(at).wrapping_sub(1),
        };
        stored_items(session.world()).map(|(_, key, _)| key).min_by_key(distance).cloned()
    }
}
