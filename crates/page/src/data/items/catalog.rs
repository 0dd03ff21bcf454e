//! The keys of a table in order, merged from the stores of all nodes.

use std::borrow::Cow;
use std::sync::Arc;

use ringscope_engine::base::NodeId;
use ringscope_engine::data::{AttributeValue, Item, TableSchema};
use ringscope_engine::sim::World;
use ringscope_engine::storage::{Held, ItemKey};

/// The first columns are chosen by this many items.
const SAMPLED: usize = 64;

/// Which items are listed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Filter {
    /// A part of the key, in either case.
    pub search: String,
    pub only_differing: bool,
}

impl Filter {
    pub fn finds(&self, key: &ItemKey) -> bool {
        let search = self.search.trim();
        search.is_empty()
            || key.key().to_string().to_ascii_lowercase().contains(&search.to_ascii_lowercase())
    }
}

#[derive(Debug, Default)]
pub(super) struct Catalog {
    /// The keys that pass the filter, by partition key and sort key. Tombstones are included.
    pub keys: Vec<ItemKey>,
    /// Number of items that pass the filter, without tombstones.
    pub found: usize,
    /// Number of all items, without tombstones.
    pub items: usize,
    /// Number of keys of which a replica lacks a version.
    pub differing: usize,
    /// Number of copies that were read.
    pub copies: usize,
    /// Attributes of some items. Those that suit a narrow panel come first.
    pub columns: Vec<String>,
}

/// The copies in one node's store, or all hints, in descending order of the ring.
type Source<'a> = (Option<NodeId>, Vec<(&'a ItemKey, &'a Held)>);

impl Catalog {
    pub fn of(world: &World, schema: &TableSchema, filter: &Filter) -> Self {
        let mut sources = sources(world, schema);
        let copies = sources.iter().map(|(_, copies)| copies.len()).sum();
        let mut catalog = Self { copies, ..Self::default() };
        let (mut attributes, mut copies) = (Attributes::default(), Vec::new());
        while let Some(key) = take_next(&mut sources, &mut copies) {
            let merged = merged(&copies);
            let is_current = |node: &NodeId| copies.contains(&(Some(*node), &merged));
            let differs = !world.owners(key).iter().all(is_current);
            let item = merged.live().next().map(|(_, item)| item);
            if let Some(item) = item.filter(|_| catalog.items < SAMPLED) {
                attributes.count(item);
            }
            catalog.items += usize::from(item.is_some());
            catalog.differing += usize::from(differs);
            if (differs || !filter.only_differing) && filter.finds(key) {
                catalog.found += usize::from(item.is_some());
                catalog.keys.push(key.clone());
            }
        }
        catalog.keys.sort_by(|a, b| a.key().cmp(b.key()));
        catalog.columns = attributes.columns(schema);
        catalog
    }
}

fn sources<'a>(world: &'a World, schema: &'a TableSchema) -> Vec<Source<'a>> {
    let hints = world.hints().filter(|(_, _, key, _)| *key.table() == schema.name);
    let mut hints: Vec<_> = hints.map(|(_, _, key, held)| (key, held)).collect();
    hints.sort_by(|a, b| b.0.cmp(a.0));
    let mut sources = vec![(None, hints)];
    for (node, role) in (0..).map(NodeId).zip(world.standings()) {
        let Some(store) = world.store(node).filter(|_| !role.is_over()) else { continue };
        let mut copies: Vec<_> = store.of_table(&schema.name).collect();
        copies.reverse();
        sources.push((Some(node), copies));
    }
    sources
}

/// Moves all copies of the next item on the ring into `copies`, and returns its key.
fn take_next<'a>(
    sources: &mut [Source<'a>],
    copies: &mut Vec<(Option<NodeId>, &'a Held)>,
) -> Option<&'a ItemKey> {
    let next = sources.iter().filter_map(|(_, rest)| Some(rest.last()?.0)).min()?;
    copies.clear();
    for (node, rest) in sources {
        while let Some((_, held)) = rest.pop_if(|(key, _)| (*key).cmp(next).is_eq()) {
            copies.push((*node, held));
        }
    }
    Some(next)
}

/// Returns what a replica would hold after it has seen all copies, of which there is at least one.
fn merged<'a>(copies: &[(Option<NodeId>, &'a Held)]) -> Cow<'a, Held> {
    let mut merged = Cow::Borrowed(copies[0].1);
    for (_, held) in &copies[1..] {
        if *merged != **held {
            merged.to_mut().join(held);
        }
    }
    merged
}

/// Names of attributes, each with a score of how well it suits a narrow column.
#[derive(Default)]
struct Attributes {
    scores: Vec<(String, usize)>,
    /// The item that was counted last.
    previous: Option<Arc<Item>>,
}

impl Attributes {
    /// Frequent attributes score highest, and among them short texts. A value that all items share
    /// says little.
    fn count(&mut self, item: &Arc<Item>) {
        let previous = self.previous.replace(Arc::clone(item));
        for (name, value) in item.iter().take(SAMPLED) {
            let score = match value {
                _ if previous.as_ref().is_some_and(|it| it.get(name) == Some(value)) => 950,
                AttributeValue::S(text) => 1_000 - text.len().min(20),
                AttributeValue::N(_) | AttributeValue::BOOL(_) => 985,
                _ => 970,
            };
            match self.scores.iter_mut().find(|(other, _)| other == name) {
                Some((_, sum)) => *sum += score,
                None => self.scores.push((name.to_owned(), score)),
            }
        }
    }

    /// Returns the attributes, the best first. Key and TTL come elsewhere.
    fn columns(mut self, schema: &TableSchema) -> Vec<String> {
        let is_shown = |name: &str| {
            schema.key_attributes().any(|key| *key.name == *name)
                || schema.expiry.as_ref().is_some_and(|expiry| *expiry.attribute == *name)
        };
        self.scores.retain(|(name, _)| !is_shown(name));
        self.scores.sort_by(|a, b| b.1.cmp(&a.1).then(a.0.cmp(&b.0)));
        self.scores.into_iter().map(|(name, _)| name).collect()
    }
}
