//! A task in which the player is node A, and repairs node B with few messages.
//!
//! The tree is binary, and over the items in the order of their keys. The engine's own trees have eight
//! branches, among which the search would be luck. Its parts are numbered as in a heap: the root is 1, and
//! the halves of `n` are `2n` and `2n + 1`.

use ringscope_engine::base::{Digest, Error, NodeId, Result};
use ringscope_engine::sim::World;
use ringscope_engine::storage::ItemKey;

const MOST_ITEMS: usize = 64;

#[derive(Clone)]
pub struct Hashes {
    /// The key of each item, and its hash on both nodes.
    items: Vec<(String, [Digest; 2])>,
    /// The parts for whose hash B was asked.
    pub asked: Vec<usize>,
    /// The leaves whose item was sent.
    pub sent: Vec<usize>,
    /// The deepest part whose halves are shown.
    pub open: usize,
}

impl Hashes {
    pub(super) fn new(world: &World) -> Result<Self> {
        let hash = |node, key: &ItemKey| {
            let stamp =
                world.store(NodeId(node)).and_then(|it| Some(it.get(key)?.stamp().to_string()));
            Digest::of(format!("{key} {}", stamp.unwrap_or_default()).as_bytes())
        };
        let own = world.stored().filter(|(node, key, _)| *node == NodeId(0) && !key.is_entry());
        let mut items: Vec<_> =
            own.map(|(_, key, _)| (key.in_table(), [hash(0, key), hash(1, key)])).collect();
        if !(2..=MOST_ITEMS).contains(&items.len()) {
            return Err(Error::invalid(format!("node A needs 2 to {MOST_ITEMS} items")));
        }
        items.sort_by(|(one, _), (other, _)| one.cmp(other));
        Ok(Self { items, asked: Vec::new(), sent: Vec::new(), open: 1 })
    }

    /// Returns the items of a part.
    pub fn items(&self, part: usize) -> &[(String, [Digest; 2])] {
        if part == 1 {
            return &self.items;
        }
        let whole = self.items(part / 2);
        let (left, right) = whole.split_at(whole.len().div_ceil(2));
        [left, right][part % 2]
    }

    /// Returns the hash of a part on both nodes, before any item is sent.
    pub fn hashes(&self, part: usize) -> [Digest; 2] {
        if let [(_, hashes)] = self.items(part) {
            return *hashes;
        }
        let [left, right] = [self.hashes(2 * part), self.hashes(2 * part + 1)];
        [0, 1].map(|node| Digest::of(&[left[node].0, right[node].0].concat()))
    }

    pub fn differs(&self, part: usize) -> bool {
        let [own, other] = self.hashes(part);
        own != other
    }

    /// Returns the parts whose halves are shown, from the root down.
    pub fn path(&self) -> impl Iterator<Item = usize> {
        (0..=self.open.ilog2()).rev().map(|up| self.open >> up)
    }

    /// Returns the verbs of the moves on a part. Going deeper takes an answer about one of two halves,
    /// so that neither luck nor memory saves a message.
    pub fn verbs(&self, part: usize) -> Vec<&'static str> {
        if self.left() == 0 || self.sent.contains(&part) || self.path().all(|it| it != part / 2) {
            return Vec::new();
        }
        let is_asked = self.asked.contains(&part);
        let may_differ =
            if is_asked { self.differs(part) } else { self.asked.contains(&(part ^ 1)) };
        let deeper = if self.items(part).len() == 1 { "send" } else { "open" };
        let is_closed = self.path().all(|it| it != part);
        let verbs = [("ask", !is_asked), (deeper, may_differ && is_closed)];
        verbs.into_iter().filter_map(|(verb, is_possible)| is_possible.then_some(verb)).collect()
    }

    pub(super) fn make(&mut self, words: &[&str]) -> Option<()> {
        let [verb, part] = words else { return None };
        let part = part.parse().ok().filter(|part| self.verbs(*part).contains(verb))?;
        match *verb {
            "ask" => self.asked.push(part),
            "send" => self.sent.push(part),
            _ => self.open = part,
        }
        Some(())
    }

    /// The number of items that B still lacks.
    pub fn left(&self) -> usize {
        let differing = self.items.iter().filter(|(_, [own, other])| own != other).count();
        differing - self.sent.iter().filter(|leaf| self.differs(**leaf)).count()
    }

    pub(super) fn messages(&self) -> usize {
        self.asked.len() + self.sent.len()
    }
}
