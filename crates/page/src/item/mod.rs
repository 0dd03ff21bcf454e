//! One item over time: its versions, the requests about it, and what each replica holds. The ring's
//! cards and the view Item draw it.

mod failover;
mod log;
mod values;

use std::rc::Rc;

pub(crate) use failover::{Failover, is_running};
pub(crate) use log::keep_last;
pub use log::{Change, ChangeKind, ItemLog};
pub use values::{Value, Values};

use crate::story::{Status, Story, Tone, VerdictValues};
use crate::text;
use ringscope_engine::base::{Date, Duration, EventSeq, NodeId};
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::{Expiry, Item, TableName};
use ringscope_engine::expiry::{expires_at, is_expired};
use ringscope_engine::partition::{ReplicaRole, ReplicaStatus};
use ringscope_engine::protocol::{Answer, Body, Note};
use ringscope_engine::ring::Positions;
use ringscope_engine::sim::{EventKind, KnownWrite, Origin, Replica, Verdict, World};
use ringscope_engine::storage::{Held, ItemKey, Version};
use ringscope_engine::travel::Events;
use std::collections::VecDeque;
use std::ops::Range;

/// An item at the cursor.
#[derive(Clone, Debug, PartialEq)]
pub struct ItemState {
    pub log: Rc<ItemLog>,
    pub values: Values,
    /// The merge of all copies and hints. None if no node has the item.
    pub newest: Option<Held>,
    /// With leaders: the replica that leads its partition. None during a failover.
    pub leader: Option<NodeId>,
    /// The same as `newest`, with the acknowledged writes that no node has any more, such as a delete
    /// whose tombstones were collected.
    latest: Option<Held>,
    /// Whether the item has come from a snapshot or a backup, which knows nothing of its earlier versions.
    is_restored: bool,
    /// The number of versions before those of the log, if the page has seen them before the restore.
    pub(crate) skipped: Option<usize>,
    /// The table's TTL attribute, and the cluster's date.
    expiry: Option<(Expiry, Date)>,
}

impl ItemState {
    pub fn of(world: &World, log: Rc<ItemLog>, replicas: &[Replica]) -> Self {
        let schema = world.table(log.key.table());
        let sent = log.requests.last().and_then(|story| story.client_request.action.item());
        let held = || copies(replicas).filter_map(|version| version.item.as_deref());
        let contents: Vec<&Item> =
            sent.map(|it| &**it).into_iter().chain(log.contents()).chain(held()).collect();
        // The log does not know each context, so only versions that their stamps order are compared.
        let is_ordered = copies(replicas).all(|it| it.context.is_none());
        let stamps = log.requests.iter().filter_map(|story| story.written()).filter(|_| is_ordered);
        let acknowledged = stamps.filter_map(|stamp| log.version(stamp));
        let partition = world.directory().of_item(&log.key);
        let statuses = partition.map(|it| world.partition_replicas(it.id)).unwrap_or_default();
        Self {
            values: Values::of(schema, &contents),
            leader: leader_among(&statuses).map(|it| it.node),
            latest: Held::of(copies(replicas).cloned().chain(acknowledged)),
            newest: Held::of(copies(replicas).cloned()),
            is_restored: log.is_restored
                || world.origin() != Origin::Fresh && !log.earlier().is_empty(),
            skipped: None,
            expiry: schema.and_then(|it| it.expiry.clone()).map(|it| (it, world.date())),
            log,
        }
    }

    /// The same item for a view, which has more room for a value than the ring.
    pub(crate) fn widened(&self) -> Self {
        let mut item = self.clone();
        item.values.is_wide = true;
        item
    }

    /// Whether two stamps name one version. A round of consensus can write it again.
    pub(crate) fn is_same(&self, one: Stamp, other: Stamp) -> bool {
        one == other || self.log.number(one).is_some_and(|it| self.log.number(other) == Some(it))
    }

    /// Whether a newer version replaces this one.
    pub fn is_old(&self, stamp: Stamp) -> bool {
        let is_same = |it: &Version| self.is_same(it.stamp, stamp);
        self.latest
            .as_ref()
            .is_some_and(|it| it.covers(stamp) && !it.versions().iter().any(is_same))
    }

    /// Whether the item is deleted, and this node has collected a tombstone of it.
    pub(crate) fn is_collected_on(&self, node: NodeId) -> bool {
        self.latest.as_ref().is_none_or(|it| it.live().next().is_none())
            && self.log.changes.iter().any(|it| it.node == node && it.kind == ChangeKind::Collected)
    }

    /// Green for a newest version, amber for an older one.
    pub fn tone(&self, stamp: Stamp) -> Tone {
        if self.is_old(stamp) { Tone::Warn } else { Tone::Good }
    }

    /// The name of a version: `v2`. Where the count begins again after a restore, it has another letter: `r1`.
    pub fn name(&self, stamp: Stamp) -> String {
        let restored = || self.log.number(stamp).map(|number| format!("r{number}"));
        self.number(stamp).map(|number| format!("v{number}")).or_else(restored).unwrap_or_default()
    }

    /// The number of a version among all that the item has had, if these are known.
    pub(crate) fn number(&self, stamp: Stamp) -> Option<usize> {
        Some(self.skipped.or((!self.is_restored).then_some(0))? + self.log.number(stamp)?)
    }

    /// The values of versions that a node holds, side by side.
    pub fn value_of(&self, held: &Held) -> Value {
        Value::joined(held.versions().iter().map(|it| self.values.of_item(it.item.as_deref())))
    }

    /// Returns the status of a request. If it is about this item, it names the values.
    pub fn status_of(&self, story: &Story) -> Status {
        let is_own = self.log.key == story.client_request.key && story.page().is_none();
        let Some(missed) = story.verdict.write().filter(|_| is_own) else { return story.status() };
        let name = |write: &KnownWrite| self.values.of_item(write.version.item.as_deref()).long;
        story.status_with(VerdictValues {
            found: story.answer.as_ref().and_then(|(it, _)| self.read_in(it)).map(|it| it.long),
            missed: Some(name(missed)),
            is_newest: !self.is_old(missed.version.stamp),
            winner: match &story.verdict {
                Verdict::Outranked { winner, .. } => Some(name(winner)),
                _ => None,
            },
        })
    }

    /// The value that a request writes, if that is known yet.
    pub fn written_by(&self, story: &Story) -> Option<Value> {
        let item = match (story.client_request.action.item(), &story.answer) {
            _ if story.is_delete() => None,
            (Some(item), _) => Some(item),
            (None, Some((Answer::Changed { after, .. }, _))) => after.as_ref(),
            (None, _) => return None,
        };
        Some(self.values.of_item(item.map(|item| &**item)))
    }

    /// The value that a read has returned.
    pub fn read_in(&self, answer: &Answer) -> Option<Value> {
        match answer {
            Answer::Read { item: Some(item), .. } => Some(self.values.of_item(Some(item))),
            Answer::Siblings { items, .. } if !items.is_empty() => {
                Some(Value::joined(items.iter().map(|(_, it)| self.values.of_item(Some(it)))))
            }
            Answer::Read { .. } | Answer::Siblings { .. } => Some(Value::word(text!("not found"))),
            _ => None,
        }
    }

    /// The time until an item expires, in whole seconds; zero once it has. None without a TTL.
    pub fn time_to_live(&self, item: &Item) -> Option<Duration> {
        let (expiry, date) = self.expiry.as_ref()?;
        if is_expired(expiry, item, *date) {
            return Some(Duration(0));
        }
        let left = expires_at(expiry, item).filter(|at| at > date)?.since(*date);
        Some(Duration(left.0.div_ceil(1_000_000) * 1_000_000))
    }

    /// The content of the newest version that is no tombstone.
    pub fn content(&self) -> Option<&Item> {
        self.newest.as_ref()?.live().last().map(|(_, item)| &**item)
    }
}

/// Returns the leader of a partition: of the replicas that act as one, that of the latest term. The
/// directory still names the old leader while there is none.
pub(crate) fn leader_among<'a, 'b>(
    replicas: &'a [ReplicaStatus<'b>],
) -> Option<&'a ReplicaStatus<'b>> {
    replicas.iter().filter(|it| it.role == ReplicaRole::Leader).max_by_key(|it| it.term)
}

/// Returns every version of an item that a node holds, as a copy or as a hint.
pub fn copies(replicas: &[Replica]) -> impl Iterator<Item = &Version> {
    let held = replicas.iter().flat_map(|it| it.held.iter().chain(it.hints.iter().map(|h| &h.1)));
    held.flat_map(Held::versions)
}

/// Returns the items, without index entries, that a message of the background work carries.
pub fn items_in(body: &Body) -> impl Iterator<Item = &(ItemKey, Held)> {
    body.entries().iter().filter(|(key, _)| !key.is_entry())
}

/// The time of a stamp, or its number in a cluster that counts versions instead.
pub(crate) fn timestamp(Stamp { time, .. }: Stamp, is_counted: bool) -> String {
    match time.logical() {
        count if is_counted => (time.clock_us() + u64::from(count)).to_string(),
        0 => Duration(time.clock_us()).to_string(),
        // A hybrid clock counts on from a reading that is ahead of its own.
        count => format!("{} +{count}", text::number(Duration(time.clock_us()).to_string())),
    }
}

/// Returns all copies of the items in the user's tables, by node. Index entries are no items.
pub fn stored_items(world: &World) -> impl Iterator<Item = (NodeId, &ItemKey, &Held)> {
    let nodes = world.standings().zip(0..).filter(|(role, _)| !role.is_over());
    let stores = nodes.filter_map(|(_, at)| Some((NodeId(at), world.store(NodeId(at))?)));
    stores.flat_map(move |(node, store)| {
        let items = world.tables().flat_map(move |table| store.of_table(&table.name));
        items.map(move |(key, held)| (node, key, held))
    })
}

/// Number of items of the user's tables that a node stores.
pub fn count_on(world: &World, node: NodeId) -> usize {
    let store = world.store(node);
    world.tables().filter_map(|table| Some(store?.extent(&table.name).0 as usize)).sum()
}

/// Returns the newest version of an item that any of its replicas stores.
pub fn newest<'a>(world: &'a World, key: &ItemKey) -> Option<&'a Version> {
    let joining = world.preference_lists().swap_at(key.position).map(|swap| swap.joins);
    let replicas = world.owners(key).iter().copied().chain(joining);
    let held = replicas.filter_map(|node| world.store(node)?.get(key));
    held.map(Held::newest).max_by_key(|version| version.stamp)
}

/// Returns the keys of a table or an index, once for each node that stores them. Tombstones are left out.
pub fn keys_of<'a>(world: &'a World, table: &'a TableName) -> impl Iterator<Item = &'a ItemKey> {
    let stores = world.preference_lists().members().iter().filter_map(|node| world.store(*node));
    let stored = stores.flat_map(|store| store.of_table(table));
    stored.filter(|(_, held)| held.live().next().is_some()).map(|(key, _)| key)
}

/// The events that concern one item on one branch. After a jump its log is built again, and reading
/// all kept events for that would take most of a frame.
#[derive(Default)]
pub(crate) struct EventIndex {
    /// The events that were read.
    read: Range<EventSeq>,
    /// Those among them that concern the item.
    found: VecDeque<EventSeq>,
    /// The versions that the log began with. Events name a version by its stamp alone.
    earlier: Vec<Stamp>,
}

impl EventIndex {
    /// Prepares for a new log. The index is cleared if it may lack events that this log needs.
    pub fn begin(&mut self, events: &Events<'_>, log: &ItemLog) {
        let first = events.first().unwrap_or_default();
        let earlier: Vec<Stamp> = log.earlier().iter().map(|version| version.stamp).collect();
        if first < self.read.start || !earlier.iter().all(|stamp| self.knows(*stamp, events)) {
            *self = Self { read: first..first, found: VecDeque::new(), earlier };
        }
    }

    fn knows(&self, wanted: Stamp, events: &Events<'_>) -> bool {
        let mut found = self.found.iter().filter_map(|seq| events.get(*seq));
        self.earlier.contains(&wanted)
            || found.any(|event| match event.kind {
                EventKind::Noted { note: Note::Applied { stamp, .. }, .. } => stamp == wanted,
                _ => false,
            })
    }

    /// Adds the events of a span to a log that has those before it.
    pub fn extend(&mut self, events: &Events<'_>, span: Range<EventSeq>, log: &mut Rc<ItemLog>) {
        self.read.start = self.read.start.max(events.first().unwrap_or_default());
        self.found.drain(..self.found.partition_point(|seq| *seq < self.read.start));
        let known = self.found.range(self.found.partition_point(|seq| *seq < span.start)..);
        for event in known.take_while(|seq| **seq < span.end).filter_map(|seq| events.get(*seq)) {
            if log.concerns(event) {
                Rc::make_mut(log).add_event(event);
            }
        }
        for event in events.since(self.read.end).take_while(|event| event.seq < span.end) {
            if log.concerns(event) {
                Rc::make_mut(log).add_event(event);
                self.found.push_back(event.seq);
            }
        }
        self.read.end = self.read.end.max(span.end);
    }
}

/// Sorts keys by their positions, so that those at position 0 come first.
pub(crate) fn sort_by_position(keys: &mut [&ItemKey], positions: Positions) {
    let order = |key: &ItemKey| positions.of(key.position);
    keys.sort_by(|one, other| order(one).cmp(&order(other)).then(one.key().cmp(other.key())));
}
