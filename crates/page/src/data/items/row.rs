//! One row of the list: the newest content of an item, and the state of its replicas.

use super::shown;
use crate::item::copies;
use crate::session::PageSession;
use crate::text;
use ringscope_engine::base::{Date, NodeId};
use ringscope_engine::data::{Item, TableSchema};
use ringscope_engine::expiry::{expires_at, is_expired};
use ringscope_engine::protocol::{Action, Write};
use ringscope_engine::sim::Replica;
use ringscope_engine::storage::{Held, ItemKey};

/// A cell has at most this many characters.
const LONGEST_CELL: usize = 80;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub key: ItemKey,
    /// The value for each column. For an item without any of these attributes, one cell with the
    /// attributes that it has. Empty for a tombstone.
    pub cells: Vec<String>,
    pub note: Option<Note>,
    /// In preference-list order.
    pub replicas: Vec<RowReplica>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RowReplica {
    pub node: NodeId,
    pub is_up: bool,
    /// Whether it lacks a version that another node has.
    pub is_stale: bool,
}

/// What is unusual about an item.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    Deleted,
    /// Its TTL has passed, whether or not it has been deleted since.
    Expired,
    /// Its TTL passes in this many seconds.
    Expires(u64),
    Siblings(usize),
}

impl Note {
    pub fn words(self) -> String {
        match self {
            Self::Deleted => text!("deleted").to_owned(),
            Self::Expired => text!("expired").to_owned(),
            Self::Expires(seconds) => text!("TTL {span}", span = span(seconds)),
            Self::Siblings(count) => text!("{count} siblings", count),
        }
    }
}

/// Formats seconds in the largest unit of which they are about two or more.
fn span(seconds: u64) -> String {
    let (unit, name) = match seconds {
        0..120 => (1, "s"),
        120..7_200 => (60, "min"),
        7_200..172_800 => (3_600, "h"),
        _ => (86_400, "d"),
    };
    format!("{}\u{a0}{name}", seconds.div_ceil(unit))
}

impl Row {
    pub(super) fn of(
        session: &PageSession,
        schema: &TableSchema,
        columns: &[String],
        key: &ItemKey,
    ) -> Self {
        let replicas = session.world().replicas(key);
        let held = merged(&replicas);
        let item = held.as_ref().and_then(|held| held.live().last());
        let owners = replicas.iter().filter(|replica| replica.place.is_some());
        Self {
            key: key.clone(),
            cells: item.map_or_else(Vec::new, |(_, item)| cells(item, schema, columns)),
            note: held
                .as_ref()
                .map_or(Some(Note::Deleted), |held| note(session, schema, key, held)),
            replicas: owners
                .map(|it| RowReplica { node: it.node, is_up: it.up, is_stale: it.stale })
                .collect(),
        }
    }

    pub fn differs(&self) -> bool {
        self.replicas.iter().any(|replica| replica.is_stale)
    }
}

/// Returns the versions of an item that no other version replaces, from all stores and hints.
pub(super) fn merged(replicas: &[Replica]) -> Option<Held> {
    Held::of(copies(replicas).cloned())
}

/// Returns an item without its key attributes.
pub(super) fn without_key(item: &Item, schema: &TableSchema) -> Item {
    let mut item = item.clone();
    for attribute in schema.key_attributes() {
        item.remove(&attribute.name);
    }
    item
}

fn cells(item: &Item, schema: &TableSchema, columns: &[String]) -> Vec<String> {
    let short = |text: &str| text.chars().take(LONGEST_CELL).collect();
    if columns.iter().all(|name| item.get(name).is_none()) {
        let mut rest = without_key(item, schema);
        if let Some(expiry) = &schema.expiry {
            rest.remove(&expiry.attribute);
        }
        return vec![if rest.is_empty() { String::new() } else { short(&rest.to_json()) }];
    }
    let cell = |name: &String| short(&item.get(name).map(shown).unwrap_or_default());
    columns.iter().map(cell).collect()
}

fn note(session: &PageSession, schema: &TableSchema, key: &ItemKey, held: &Held) -> Option<Note> {
    let Some((_, item)) = held.live().last() else {
        let has_expired = schema.expiry.is_some() && is_swept(session, key, held);
        return Some(if has_expired { Note::Expired } else { Note::Deleted });
    };
    if let count @ 2.. = held.live().count() {
        return Some(Note::Siblings(count));
    }
    let (expiry, date) = (schema.expiry.as_ref()?, session.world().date());
    if is_expired(expiry, item, date) {
        return Some(Note::Expired);
    }
    let Date(at_us) = expires_at(expiry, item).filter(|at| *at > date)?;
    Some(Note::Expires((at_us - date.0).div_ceil(1_000_000)))
}

/// Whether a tombstone is that of an expired item. These have odd counters (see the engine's
/// `expiry`), but so may a delete from before TTL was enabled.
fn is_swept(session: &PageSession, key: &ItemKey, held: &Held) -> bool {
    let mut requests = session.stories().map(|story| &story.client_request);
    let last_write = requests.find(|request| request.key == *key && request.action.is_write());
    !held.stamp().dot.counter.is_multiple_of(2)
        && !last_write.is_some_and(|it| matches!(it.action, Action::Write(Write::Delete, _)))
}
