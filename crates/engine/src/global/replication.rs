//! The replication of all global tables, as a step function: it learns of writes and responses, and
//! returns requests and [`Effect`]s. Items are named by their keys in the home's table.

use std::collections::{BTreeMap, VecDeque};
use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::backfill::{Backfill, Scan};
use super::item::{Activity, Change, FailedWrite, Plan, Shipment, Step, Unreplicated};
use super::{GlobalTable, Links, RegionFault, WriteLocks};
use crate::base::{ClientId, Duration, Region, RequestId, VirtualTime};
use crate::causality::HybridTime;
use crate::data::{Item, TableName};
use crate::protocol::{Action, Answer, ClientRequest, Condition, Guard, Overrides, Write};
use crate::storage::ItemKey;

/// The most requests in progress.
const MAX_REQUESTS: usize = 256;
/// The pause before failed requests are repeated.
const RETRY: Duration = Duration::from_ms(1_000);

/// An appointment of replication.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Wake {
    /// A change of this item is due in a region.
    Arrival(ItemKey),
    /// No message of a failed write in this region is left.
    Recheck(ItemKey, Region),
    /// Failed requests are repeated.
    Retry,
}

/// A result of replication, for the trace.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Progress {
    /// A region has stored a write of another one, this long after that write ended.
    Stored { key: ItemKey, from: Region, to: Region, took: Duration },
    /// A region has discarded a write of another one, because it knows a later one.
    Discarded { key: ItemKey, from: Region, to: Region },
    /// A new region has all items of a table.
    Filled { table: TableName, region: Region },
}

impl fmt::Display for Progress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Stored { key, from, to, took } => {
                write!(f, "{to} stored {key} from {from}, {} after the write", took.readable())
            }
            Self::Discarded { key, from, to } => {
                write!(f, "{to} discarded {key} from {from}: it has a later write")
            }
            Self::Filled { table, region } => write!(f, "{region} has all items of {table}"),
        }
    }
}

/// Something that the world does for replication.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    Schedule(VirtualTime, Wake),
    Record(Progress),
}

/// The time from the end of a write until another region had stored it, for the last such write.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReplicationLatency {
    pub table: TableName,
    pub from: Region,
    pub to: Region,
    pub took: Duration,
}

/// A write on its way to another region. One that is overdue waits for the end of an isolation.
#[derive(Clone, Copy, Debug)]
pub struct InTransit<'a> {
    pub key: &'a ItemKey,
    pub from: Region,
    pub to: Region,
    pub due: VirtualTime,
    /// `None` for a delete.
    pub item: Option<&'a Item>,
}

/// Work on one item in one region.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Task {
    key: ItemKey,
    region: Region,
    /// Whether it repeats one that has failed.
    is_retry: bool,
}

/// The purpose of a request in progress.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum Purpose {
    Item(Task, Step),
    Backfill(TableName),
}

/// The global tables of a cluster, and the replication between their regions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replication {
    /// By name. Snapshots have them among their data.
    #[serde(skip)]
    tables: Vec<GlobalTable>,
    links: Links,
    items: BTreeMap<ItemKey, Unreplicated>,
    pub(crate) locks: WriteLocks,
    /// The tasks that wait for their turn. One with a step goes on from a read.
    queue: VecDeque<(Task, Option<Step>)>,
    /// In the order of their numbers.
    requests: Vec<(RequestId, Purpose)>,
    backfills: Vec<Backfill>,
    latencies: Vec<ReplicationLatency>,
    is_retry_scheduled: bool,
    #[serde(skip)]
    effects: Vec<Effect>,
}

/// Views.
impl Replication {
    pub fn tables(&self) -> &[GlobalTable] {
        &self.tables
    }

    /// Returns the global table that has this name, or an index or a replica table with it.
    pub fn table(&self, name: &TableName) -> Option<&GlobalTable> {
        self.tables.iter().find(|table| table.name.as_str() == name.home())
    }

    /// Whether there is no global table, and no work is left of one.
    pub(crate) fn is_unused(&self) -> bool {
        self.tables.is_empty() && self.items.is_empty()
    }

    /// Returns the region of an item in a replica table, or of one that still gets the write of a
    /// removed region.
    pub(crate) fn region_of(&self, key: &ItemKey) -> Option<Region> {
        match self.table(key.table()) {
            Some(table) => {
                Some(table.replica(key.table().region().unwrap_or(table.home()))?.region)
            }
            None => Some(self.items.get(key)?.locals.first()?.region),
        }
    }

    /// Whether a region has a replica table, or is a witness.
    pub fn uses(&self, region: Region) -> bool {
        self.tables.iter().flat_map(GlobalTable::voters).any(|voter| voter == region)
    }

    pub fn links(&self) -> &Links {
        &self.links
    }

    pub fn latencies(&self) -> &[ReplicationLatency] {
        &self.latencies
    }

    /// Returns the number of a table's items that a region may still lack the last write of.
    pub fn pending(&self, table: &TableName) -> usize {
        self.items.keys().filter(|key| key.table() == table).count()
    }

    /// Returns each such item of all tables, with a region that has its last write.
    pub fn winners(&self) -> impl Iterator<Item = (&ItemKey, Region)> {
        self.items.iter().filter_map(|(key, item)| Some((key, item.winner()?)))
    }

    /// Returns each such item with each region whose own write is the last one that it knows of.
    pub(crate) fn writers(&self) -> impl Iterator<Item = (&ItemKey, Region)> {
        self.items.iter().flat_map(|(key, item)| {
            let own = item
                .locals
                .iter()
                .filter(|it| it.written.is_some_and(|last| last.region == it.region));
            own.map(move |local| (key, local.region))
        })
    }

    /// Returns the writes on the links between regions.
    pub fn in_transit(&self) -> impl Iterator<Item = InTransit<'_>> {
        self.items.iter().flat_map(|(key, item)| {
            item.shipments.iter().map(move |Shipment { to, due, change }| InTransit {
                key,
                from: change.from,
                to: *to,
                due: *due,
                item: change.item.as_deref(),
            })
        })
    }

    /// Whether this can be genuine: a snapshot may be damaged or forged.
    pub fn is_sound(&self, latest: VirtualTime) -> bool {
        let mut shipments = self.items.values().flat_map(|item| &item.shipments);
        self.links.is_sound()
            && shipments.all(|shipment| shipment.due <= latest)
            && self.requests.is_sorted_by(|(one, _), (next, _)| one < next)
    }
}

/// Changes of tables and links.
impl Replication {
    /// Returns this state, from a snapshot, with the tables among that snapshot's data.
    pub fn with_tables(self, tables: Vec<GlobalTable>) -> Self {
        Self { tables, ..self }
    }

    /// Adds a global table, or changes its regions. One with a single region is removed, but that
    /// region still stores the changes that it has got.
    pub fn set_table(&mut self, table: GlobalTable, now: VirtualTime) {
        let name = table.name.clone();
        let is_global = table.replicas.len() > 1;
        let is_gone = |region| table.replica(region).is_none();
        let mut senders = Vec::new();
        for (key, item) in self.items.iter_mut().filter(|(key, _)| *key.table() == name) {
            item.locals.retain(|local| !is_gone(local.region));
            item.shipments
                .retain(|shipment| !is_gone(shipment.to) && !is_gone(shipment.change.from));
            // A new region must get the writes that were sent before it was added.
            item.locals.iter_mut().for_each(|local| local.must_send |= local.written.is_some());
            senders.extend(item.locals.iter().map(|local| (key.clone(), local.region)));
        }
        self.items.retain(|key, item| match is_global || *key.table() != name {
            true => !item.is_replicated(),
            false => item.locals.iter().any(|local| local.incoming.is_some()),
        });
        self.forget(&name, is_gone);
        if is_global && table.replicas.iter().any(|replica| !replica.is_filled) {
            self.backfills.push(Backfill::new(name.clone()));
        }
        self.tables.retain(|other| other.name != name);
        if is_global {
            self.tables.insert(self.tables.partition_point(|other| other.name < name), table);
        }
        senders.into_iter().for_each(|(key, region)| self.enqueue(&key, region, false));
        self.end_faults_of_unused_regions(now);
    }

    /// Gives the last write of a region that is being removed to the regions of `table`, at once.
    pub(crate) fn hand_over(
        &mut self,
        key: &ItemKey,
        (from, content): (Region, Option<Arc<Item>>),
        table: &GlobalTable,
    ) {
        let Some(item) = self.items.get_mut(key) else { return };
        let change = Change { from, written: item.local(from).written, item: content };
        for replica in &table.replicas {
            item.local(replica.region).on_arrival(change.clone());
        }
    }

    pub fn remove_table(&mut self, name: &TableName, now: VirtualTime) {
        self.tables.retain(|table| table.name != *name);
        self.items.retain(|key, _| key.table() != name);
        self.locks.forget(name);
        self.forget(name, |_| true);
        self.end_faults_of_unused_regions(now);
    }

    /// Ends the backfill of a table, and all its work in these regions or on forgotten items.
    fn forget(&mut self, name: &TableName, is_gone: impl Fn(Region) -> bool) {
        let is_over = |task: &Task| {
            task.key.table() == name
                && (is_gone(task.region) || !self.items.contains_key(&task.key))
        };
        self.queue.retain(|(task, _)| !is_over(task));
        self.requests.retain(|(_, purpose)| match purpose {
            Purpose::Item(task, _) => !is_over(task),
            Purpose::Backfill(table) => table != name,
        });
        self.backfills.retain(|backfill| backfill.table != *name);
        self.latencies.retain(|it| it.table != *name || !(is_gone(it.from) || is_gone(it.to)));
    }

    fn end_faults_of_unused_regions(&mut self, now: VirtualTime) {
        let mut links = std::mem::take(&mut self.links);
        links.retain(|region| self.uses(region));
        self.links = links;
        self.resend(now);
    }

    pub fn set_fault(&mut self, region: Region, fault: RegionFault, now: VirtualTime) {
        self.links.set(region, fault);
        self.resend(now);
    }

    /// Ends the faults of all regions.
    pub fn heal(&mut self, now: VirtualTime) {
        self.links.retain(|_| false);
        self.resend(now);
    }

    /// Sends the changes again that an isolation has stopped, as far as it has ended.
    fn resend(&mut self, now: VirtualTime) {
        for (key, item) in &mut self.items {
            let Some(table) = self.tables.iter().find(|table| table.name == *key.table()) else {
                continue;
            };
            // Later changes stay behind those that are sent again.
            for mut shipment in std::mem::take(&mut item.shipments) {
                let was_due = shipment.due;
                if was_due <= now && passes(&self.links, table, &shipment) {
                    shipment.due = now + self.links.latency(shipment.change.from, shipment.to);
                }
                let due = item.ship(shipment, now);
                if due != was_due {
                    self.effects.push(Effect::Schedule(due, Wake::Arrival(key.clone())));
                }
            }
        }
    }
}

/// Whether a change gets through its link. A majority of the regions has each write of a strongly
/// consistent table, so it reaches every region that is not isolated itself.
fn passes(links: &Links, table: &GlobalTable, shipment: &Shipment) -> bool {
    match table.is_strong() {
        true => !links.is_isolated(shipment.to),
        false => links.connects(shipment.change.from, shipment.to),
    }
}

/// The work on items.
impl Replication {
    /// Notes that a client has changed an item in a region, by a write that began at `time`.
    pub fn on_write(&mut self, key: &ItemKey, region: Region, time: HybridTime, now: VirtualTime) {
        self.items.entry(key.clone()).or_default().local(region).on_write(time, now);
        self.enqueue(key, region, false);
    }

    /// Notes that a client's write has failed, and may take effect all the same.
    pub fn on_doubt(&mut self, key: &ItemKey, region: Region) {
        self.on_failed(key, region, None);
    }

    /// The same, with the write's result if that is known.
    pub(crate) fn on_failed(&mut self, key: &ItemKey, region: Region, write: Option<FailedWrite>) {
        self.items.entry(key.clone()).or_default().local(region).on_doubt(write);
        self.enqueue(key, region, false);
    }

    /// Notes that a client's write has ended without a change. A change may have waited for that.
    pub fn on_no_write(&mut self, key: &ItemKey, region: Region) {
        self.enqueue(key, region, false);
    }

    pub fn wake(&mut self, wake: Wake, now: VirtualTime) {
        match wake {
            Wake::Arrival(key) => self.deliver(&key, now),
            Wake::Recheck(key, region) => {
                if self.table(key.table()).is_some_and(|table| table.replica(region).is_some()) {
                    self.on_doubt(&key, region);
                }
            }
            Wake::Retry => self.retry(now),
        }
    }

    /// Queues an item's work in a region, unless there is none or it is queued already.
    fn enqueue(&mut self, key: &ItemKey, region: Region, is_retry: bool) {
        let Some(local) = self.items.get_mut(key).map(|item| item.local(region)) else { return };
        if local.activity != Activity::Busy && local.has_work() {
            local.activity = Activity::Busy;
            self.queue.push_back((Task { key: key.clone(), region, is_retry }, None));
        }
    }

    /// Hands the changes of an item that are due to their regions.
    fn deliver(&mut self, key: &ItemKey, now: VirtualTime) {
        let table = self.tables.iter().find(|table| table.name == *key.table());
        let Some((table, item)) = table.zip(self.items.get_mut(key)) else { return };
        let arrives = |it: &mut Shipment| it.due <= now && passes(&self.links, table, it);
        let arrived: Vec<Shipment> = item.shipments.extract_if(.., arrives).collect();
        for Shipment { to, change, .. } in &arrived {
            if !item.local(*to).on_arrival(change.clone()) && change.written.is_some() {
                let progress = Progress::Discarded { key: key.clone(), from: change.from, to: *to };
                self.effects.push(Effect::Record(progress));
            }
        }
        arrived.iter().for_each(|shipment| self.enqueue(key, shipment.to, false));
        self.tidy(key);
    }

    /// Repeats the failed requests, but not before the last ones that were repeated have ended. So a
    /// cluster that cannot serve them is idle in between.
    fn retry(&mut self, now: VirtualTime) {
        self.is_retry_scheduled = false;
        let is_retry =
            |purpose: &Purpose| matches!(purpose, Purpose::Item(task, _) if task.is_retry);
        if self.queue.iter().any(|(task, _)| task.is_retry)
            || self.requests.iter().any(|(_, purpose)| is_retry(purpose))
        {
            return self.schedule_retry(now);
        }
        for backfill in self.backfills.iter_mut().filter(|it| it.scan == Scan::Failed) {
            backfill.scan = Scan::Ready;
        }
        let failed = self.items.iter().flat_map(|(key, item)| {
            let failed = item.locals.iter().filter(|local| local.activity == Activity::Failed);
            failed.map(|local| (key.clone(), local.region))
        });
        for (key, region) in failed.collect::<Vec<_>>() {
            self.end_task(&Task { key, region, is_retry: true }, true);
        }
    }

    fn schedule_retry(&mut self, now: VirtualTime) {
        if !std::mem::replace(&mut self.is_retry_scheduled, true) {
            self.effects.push(Effect::Schedule(now + RETRY, Wake::Retry));
        }
    }

    /// Returns the next request to send, which must get the number `id`.
    pub fn next_request(&mut self, id: RequestId) -> Option<ClientRequest> {
        for backfill in &mut self.backfills {
            if let Some(request) = backfill.next_request() {
                self.requests.push((id, Purpose::Backfill(backfill.table.clone())));
                return Some(request);
            }
        }
        while self.requests.len() < MAX_REQUESTS {
            let (task, step) = self.queue.pop_front()?;
            let step = step.or_else(|| self.items.get_mut(&task.key)?.local(task.region).begin());
            let key = match self.table(task.key.table()) {
                Some(table) => table.key_in(&task.key, task.region),
                None => task.key.clone(),
            };
            let Some(step) = step else {
                self.end_task(&task, false);
                continue;
            };
            let action = match &step {
                Step::ReadToSend(_) | Step::ReadToStore => Action::GetConsistent,
                Step::Store { found, item, .. } => Action::Write(
                    item.clone().map_or(Write::Delete, Write::Put),
                    Some(Guard::Version(found.map_or(Condition::NoVersion, Condition::VersionIs))),
                ),
            };
            self.requests.push((id, Purpose::Item(task, step)));
            let (client, overrides) = (ClientId::REPLICATION, Overrides::default());
            return Some(ClientRequest { client, key, action, overrides, context: None });
        }
        None
    }

    /// Handles the response to a request. `is_contended`: a client's write of the same item in the
    /// same region is in progress.
    pub fn on_response(
        &mut self,
        id: RequestId,
        answer: Answer,
        is_contended: bool,
        now: VirtualTime,
    ) {
        // Without its purpose, the table or the region has been removed.
        let Ok(at) = self.requests.binary_search_by_key(&id, |(id, _)| *id) else { return };
        let (task, step) = match self.requests.remove(at) {
            (_, Purpose::Item(task, step)) => (task, step),
            (_, Purpose::Backfill(table)) => return self.on_page(&table, &answer, now),
        };
        let Some(item) = self.items.get_mut(&task.key) else { return };
        let local = item.local(task.region);
        match (step, answer) {
            (step, Answer::Failed(failure)) => {
                local.on_failure(&step, failure.leaves_write_unknown());
                return self.schedule_retry(now);
            }
            (Step::ReadToSend(written), Answer::Read { item, .. }) => {
                self.send(&task.key, &Change { from: task.region, written, item }, now);
            }
            // The client's write may be the later one. Its end brings this task back.
            (Step::ReadToStore, _) if is_contended => return local.activity = Activity::Idle,
            (Step::ReadToStore, Answer::Read { item, stamp }) => match local.plan(item, stamp) {
                Plan::Write(step) => return self.queue.push_front((task, Some(step))),
                Plan::IsStored(change) => self.note_stored(&task, &change, now),
                Plan::Nothing => {}
            },
            (step @ Step::Store { .. }, Answer::Written { .. }) => {
                local.on_written(&step, now);
                if let Step::Store { change: Some(change), .. } = &step {
                    self.note_stored(&task, change, now);
                }
            }
            // The item has another version by now, and is read again.
            _ => {}
        }
        self.end_task(&task, false);
    }

    /// Ends a task, and queues the next one if work is left.
    fn end_task(&mut self, Task { key, region, .. }: &Task, is_retry: bool) {
        if let Some(item) = self.items.get_mut(key) {
            item.local(*region).activity = Activity::Idle;
        }
        self.enqueue(key, *region, is_retry);
        self.tidy(key);
    }

    /// Sends a change to the other regions; that of a backfill only to the new ones.
    fn send(&mut self, key: &ItemKey, change: &Change, now: VirtualTime) {
        let table = self.tables.iter().find(|table| table.name == *key.table());
        let Some((table, item)) = table.zip(self.items.get_mut(key)) else { return };
        for replica in table.replicas.iter().filter(|replica| replica.region != change.from) {
            if change.written.is_some() || !replica.is_filled {
                let (to, change) = (replica.region, change.clone());
                let due = now + self.links.latency(change.from, to);
                let due = item.ship(Shipment { to, due, change }, now);
                self.effects.push(Effect::Schedule(due, Wake::Arrival(key.clone())));
            }
        }
    }

    fn note_stored(&mut self, task: &Task, change: &Change, now: VirtualTime) {
        let Some(written) = change.written else { return };
        let (table, from, to) = (task.key.table().clone(), written.region, task.region);
        let took = now.since(written.since);
        self.latencies.retain(|it| (&it.table, it.from, it.to) != (&table, from, to));
        self.latencies.push(ReplicationLatency { table, from, to, took });
        let key = task.key.clone();
        self.effects.push(Effect::Record(Progress::Stored { key, from, to, took }));
    }

    /// Forgets an item that all regions agree on, and lets its table's backfill go on.
    fn tidy(&mut self, key: &ItemKey) {
        if self.items.get(key).is_some_and(Unreplicated::is_replicated) {
            self.items.remove(key);
        }
        let table = self.tables.iter().find(|table| table.name == *key.table());
        let backfill = self.backfills.iter_mut().find(|it| it.table == *key.table());
        let Some((table, backfill)) = table.zip(backfill) else { return };
        let mut new = table.replicas.iter().filter(|replica| !replica.is_filled);
        let item = self.items.get_mut(key);
        if item.is_none_or(|item| new.all(|replica| item.local(replica.region).has_stored)) {
            backfill.on_stored(key);
            self.end_backfills();
        }
    }

    fn on_page(&mut self, table: &TableName, answer: &Answer, now: VirtualTime) {
        let home = self.table(table).map(GlobalTable::home);
        let backfill = self.backfills.iter_mut().find(|backfill| backfill.table == *table);
        let Some((home, backfill)) = home.zip(backfill) else { return };
        let Answer::Page(page) = answer else {
            backfill.scan = Scan::Failed;
            return self.schedule_retry(now);
        };
        backfill.on_page(page);
        for (key, _) in &page.items {
            self.items.entry(key.clone()).or_default().local(home).must_send = true;
            self.enqueue(key, home, false);
        }
        self.end_backfills();
    }

    fn end_backfills(&mut self) {
        for backfill in self.backfills.extract_if(.., |backfill| backfill.is_complete()) {
            let tables = self.tables.iter_mut().filter(|table| table.name == backfill.table);
            for replica in tables.flat_map(|table| &mut table.replicas) {
                if !std::mem::replace(&mut replica.is_filled, true) {
                    let (table, region) = (backfill.table.clone(), replica.region);
                    self.effects.push(Effect::Record(Progress::Filled { table, region }));
                }
            }
        }
    }

    /// Returns the effects since the last call.
    pub fn take_effects(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.effects)
    }
}
