//! The replication of one item: what each region still has to send or to store, and the changes on
//! the links. It exists from a write until all regions have the same item.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::base::{Mutation, Region, VirtualTime, mutated};
use crate::causality::{HybridTime, Stamp};
use crate::data::Item;

/// The virtual time at which a write began, by which the last writer wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct WriteTime {
    time: HybridTime,
    /// The region of the write, which breaks ties.
    pub region: Region,
    /// The virtual time from which the replication latency counts.
    pub since: VirtualTime,
}

/// An item as one region sends it to another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Change {
    pub from: Region,
    /// `None` in a backfill: then any write is later.
    pub written: Option<WriteTime>,
    /// `None` if the item is deleted.
    pub item: Option<Arc<Item>>,
}

/// A change on a link. One that is overdue waits for the end of an isolation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Shipment {
    pub to: Region,
    pub due: VirtualTime,
    pub change: Change,
}

/// The place of a region's item in the work of replication.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Activity {
    #[default]
    Idle,
    /// In the queue, or with a request in progress.
    Busy,
    /// A request has failed, and is repeated later.
    Failed,
}

/// A request about the item in one region.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Step {
    /// Reads the item to send it. It is at least as new as the write at this time.
    ReadToSend(Option<WriteTime>),
    /// Reads the version that a write must replace.
    ReadToStore,
    /// Writes the item if it still has the version `found`. `change`: the change that this stores;
    /// `None` if the item is only written again.
    Store { found: Option<Stamp>, item: Option<Arc<Item>>, change: Option<Change> },
}

/// The decision after a region's item was read to be stored.
pub(super) enum Plan {
    Write(Step),
    /// The region has the incoming item already.
    IsStored(Change),
    /// There is nothing to store, or the item must be read again.
    Nothing,
}

/// The time at which a failed write began, and the item if it has taken effect all the same.
pub type FailedWrite = (HybridTime, Option<Arc<Item>>);

/// The item in one region.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Local {
    pub region: Region,
    pub activity: Activity,
    /// The time of the latest write that this region knows of.
    pub written: Option<WriteTime>,
    /// That write, if it comes from another region and is not stored yet.
    pub incoming: Option<Change>,
    /// Whether other regions may lack the item.
    pub must_send: bool,
    /// Whether a change was stored here, so that a backfill can go on.
    pub has_stored: bool,
    /// Whether a client's write has failed, and may have changed the item.
    is_in_doubt: bool,
    /// Those of the failed writes whose result is known.
    failed: Vec<FailedWrite>,
    /// Whether some replica may have a version of a failed write, above the one that reads return.
    must_rewrite: bool,
    /// Whether a client's write has ended since the last read began.
    is_outdated: bool,
}

impl Local {
    /// Notes that a client has changed the item. A change that waits is discarded, unless its write
    /// began later.
    pub fn on_write(&mut self, time: HybridTime, now: VirtualTime) {
        if self.incoming.is_some() && self.written.is_some_and(|written| written.time > time) {
            self.is_outdated = true;
            return;
        }
        let time = self.written.map_or(time, |last| time.max(last.time.next()));
        self.written = Some(WriteTime { time, region: self.region, since: now });
        (self.incoming, self.must_send, self.is_outdated) = (None, true, true);
    }

    /// Notes that a client's write has failed, and may take effect all the same.
    pub fn on_doubt(&mut self, failed: Option<FailedWrite>) {
        self.failed.extend(failed);
        (self.is_in_doubt, self.is_outdated) = (true, true);
    }

    /// Takes a change, unless the region knows a later write. Changes with the same time come from
    /// one region in order, and the later one may have a newer item.
    pub fn on_arrival(&mut self, change: Change) -> bool {
        let wins = change.written >= self.written;
        if wins {
            self.written = change.written;
            self.incoming = Some(change);
        }
        wins
    }

    pub fn has_work(&self) -> bool {
        self.incoming.is_some() || self.must_send || self.is_in_doubt || self.must_rewrite
    }

    /// Begins the next piece of work. Sending does not wait for doubts to end, because these wait for
    /// a pause between the clients' writes.
    pub fn begin(&mut self) -> Option<Step> {
        if self.must_send && self.incoming.is_none() {
            self.must_send = false;
            return Some(Step::ReadToSend(self.written));
        }
        self.is_outdated = false;
        self.has_work().then_some(Step::ReadToStore)
    }

    /// Decides what to store, given the item that was read. No client's write of it is in progress.
    pub fn plan(&mut self, item: Option<Arc<Item>>, found: Option<Stamp>) -> Plan {
        if self.is_outdated {
            return Plan::Nothing;
        }
        self.must_rewrite |= self.is_in_doubt;
        match self.incoming.clone().filter(|_| self.latest_failed_with(&item).is_none()) {
            Some(change) if change.item == item && !self.must_rewrite => {
                self.on_stored(Some(&change));
                Plan::IsStored(change)
            }
            Some(change) => {
                Plan::Write(Step::Store { found, item: change.item.clone(), change: Some(change) })
            }
            None if self.must_rewrite => Plan::Write(Step::Store { found, item, change: None }),
            None => Plan::Nothing,
        }
    }

    /// Returns the time of a failed write with this result, if no later write is known.
    fn latest_failed_with(&self, item: &Option<Arc<Item>>) -> Option<HybridTime> {
        let times = self.failed.iter().filter(|(_, result)| result == item).map(|(time, _)| *time);
        times.max().filter(|time| self.written.is_none_or(|written| written.time < *time))
    }

    /// Notes that a write of replication has succeeded. Now no failed write before it can come to
    /// light any longer.
    ///
    /// The item may be the result of a failed update, so the other regions must get it. But it may as
    /// well be the old one. So it counts as written just after the last write that this region knows
    /// of, and loses against every other one.
    pub fn on_written(&mut self, step: &Step, now: VirtualTime) {
        let Step::Store { item, change, .. } = step else { return };
        self.must_rewrite = false;
        self.on_stored(change.as_ref());
        if self.is_outdated || !std::mem::take(&mut self.is_in_doubt) {
            return;
        }
        let stored =
            mutated(Mutation::FailedWriteRenewsItem).then_some(HybridTime::of_clock(now.0));
        let time = self.latest_failed_with(item).or(stored);
        self.failed.clear();
        let is_sent = change.is_none() && !mutated(Mutation::FailedWriteNotSent);
        if is_sent && (time.is_some() || self.incoming.is_none()) {
            self.on_write(time.unwrap_or_default(), now);
        }
    }

    fn on_stored(&mut self, change: Option<&Change>) {
        self.has_stored |= change.is_some();
        self.incoming.take_if(|incoming| Some(&*incoming) == change);
    }

    /// Notes that a step has failed. `may_survive`: if it was a write, a replica may have it.
    pub fn on_failure(&mut self, step: &Step, may_survive: bool) {
        self.activity = Activity::Failed;
        match step {
            Step::ReadToSend(_) => self.must_send = true,
            Step::ReadToStore => {}
            Step::Store { .. } => self.must_rewrite |= may_survive,
        }
    }
}

/// An item that the regions may not agree on.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Unreplicated {
    pub locals: Vec<Local>,
    /// In the order in which they were sent.
    pub shipments: Vec<Shipment>,
}

impl Unreplicated {
    /// Returns the item in a region, which is added if necessary.
    pub fn local(&mut self, region: Region) -> &mut Local {
        let at = self.locals.iter().position(|local| local.region == region).unwrap_or_else(|| {
            self.locals.push(Local { region, ..Local::default() });
            self.locals.len() - 1
        });
        &mut self.locals[at]
    }

    /// Puts a change on a link, behind those that are on it. It replaces those that are overdue.
    /// Returns when it is due.
    pub fn ship(&mut self, mut new: Shipment, now: VirtualTime) -> VirtualTime {
        let link = (new.change.from, new.to);
        let is_ahead = |old: &Shipment| (old.change.from, old.to) == link;
        self.shipments.retain(|old| !(is_ahead(old) && old.due < now));
        let ahead = self.shipments.iter().filter(|old| is_ahead(old));
        new.due = ahead.map(|old| old.due).fold(new.due, VirtualTime::max);
        let due = new.due;
        self.shipments.push(new);
        due
    }

    pub fn is_replicated(&self) -> bool {
        let is_done = |local: &Local| local.activity == Activity::Idle && !local.has_work();
        self.shipments.is_empty() && self.locals.iter().all(is_done)
    }

    /// Returns a region that has the item which all will have in the end, unless only a backfill is
    /// left.
    pub fn winner(&self) -> Option<Region> {
        let stored = self.locals.iter().filter(|local| local.incoming.is_none());
        let stored = stored.filter(|local| local.written.is_some() || local.is_in_doubt);
        stored.max_by_key(|local| local.written).map(|local| local.region)
    }
}
