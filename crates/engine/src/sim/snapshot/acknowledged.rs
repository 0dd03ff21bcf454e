//! Acknowledged writes, for a log beside a snapshot. Their encoding is that of the snapshot's data.
//!
//! ```text
//!   writes   list: table: text, key, version       each as in part 1 of a snapshot
//! ```
//!
//! Replaying a log of commands gives the same world only in the engine that wrote the log. Other
//! engines take the items from these versions. They also need the results of *background work*:
//! replication between regions, the locks and checks of transactions in global tables, and deletions
//! by TTL.

use std::collections::BTreeMap;

use super::data::{Data, placed};
use super::values::{read_key, read_version, write_key, write_version};
use super::{Contents, damaged, fresh};
use crate::base::{ClientId, Date, Mutation, NodeId, Result, mutated};
use crate::causality::Stamp;
use crate::data::{Resolution, TableName};
use crate::protocol::{self, Action, Answer, ClientRequest};
use crate::sim::World;
use crate::sim::machines::Machine;
use crate::sim::wire::Stored;
use crate::sim::wire::bytes::{Reader, Writer};
use crate::storage::{Held, ItemKey, Version};
use crate::transaction::ledger;

/// The version that an acknowledged write stored.
pub type Acknowledged = (ItemKey, Version);

/// The versions that a world has collected for a log.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct Results {
    acknowledged: Vec<Acknowledged>,
    background: Vec<Acknowledged>,
}

/// Encodes writes.
pub fn write_acknowledged(writes: &[Acknowledged]) -> Vec<u8> {
    let mut w = Writer::default();
    w.list(writes, |(key, version), w| {
        key.table().write(w);
        write_key(key.key(), w);
        write_version(version, w);
    });
    w.bytes
}

/// Decodes writes; none if the bytes are damaged.
pub fn read_acknowledged(bytes: &[u8]) -> Option<Vec<Acknowledged>> {
    let mut r = Reader::new(bytes);
    let writes = r.list(|r| {
        let table = TableName::read(r)?;
        let key = read_key(r, false)?;
        Some((ItemKey::new(table, key), read_version(r)?))
    })?;
    r.is_at_end().then_some(writes)
}

impl World {
    /// Starts to collect acknowledged writes, including those of workloads, restores and
    /// transactions.
    pub fn collect_acknowledged(&mut self) {
        self.results = Some(Results::default());
    }

    /// Returns the writes acknowledged since the last call, in order.
    pub fn take_acknowledged(&mut self) -> Vec<Acknowledged> {
        self.results.as_mut().map(|it| std::mem::take(&mut it.acknowledged)).unwrap_or_default()
    }

    /// Returns the results of background work since the last call, in order.
    pub fn take_background(&mut self) -> Vec<Acknowledged> {
        let results = self.results.as_mut().filter(|_| !mutated(Mutation::BackgroundNotLogged));
        results.map(|it| std::mem::take(&mut it.background)).unwrap_or_default()
    }

    /// Collects the version that an acknowledged write stored.
    pub(in crate::sim) fn acknowledge(&mut self, request: &ClientRequest, answer: &Answer) {
        let (Answer::Written { stamp } | Answer::Changed { stamp, .. }) = answer else { return };
        let version = self.version_at(&request.key, *stamp);
        let is_background = self.is_background(request, answer);
        match &mut self.results {
            None => {}
            Some(results) if is_background => results.background.extend(version),
            Some(results) => results.acknowledged.extend(version),
        }
    }

    /// Whether a stored version must not count as a client's write, which would win between regions.
    fn is_background(&self, request: &ClientRequest, answer: &Answer) -> bool {
        let (Some(replication), Action::Write(write, _)) = (&self.replication, &request.action)
        else {
            return request.client == ClientId::REPLICATION;
        };
        request.client == ClientId::REPLICATION
            || replication.table(request.key.table()).is_some()
                && !replication.locks.is_write(&request.key, write, answer)
    }

    /// Collects a deletion by TTL, if this node is the first to store it.
    pub(in crate::sim) fn collect_sweep(&mut self, node: NodeId, stored: &protocol::Stored) {
        let protocol::Stored { key, version, is_proposal, .. } = stored;
        if self.results.is_none() || *is_proposal || version.swept().is_none() {
            return;
        }
        let has_it = |owner: &NodeId| {
            let held = self.machines[owner.index()].store().get(key);
            *owner != node && held.is_some_and(|held| held.covers(version.stamp))
        };
        if !self.owners(key).iter().any(has_it)
            && let Some(results) = &mut self.results
        {
            results.background.push((key.clone(), version.clone().without_ancestors()));
        }
    }

    /// The version with this stamp, or the newer one that has replaced it on every replica.
    fn version_at(&self, key: &ItemKey, stamp: Stamp) -> Option<Acknowledged> {
        let stores = || {
            let owners = self.owners(key).iter();
            let owners = owners.map(|owner| &self.machines[owner.index()]);
            owners.chain(self.machines.iter()).map(Machine::store)
        };
        let held = || {
            let hints = stores().flat_map(|store| store.hints().about(key));
            stores().filter_map(|store| store.get(key)).chain(hints.map(|(_, held)| held))
        };
        let proposals = stores().flat_map(|store| store.proposals().of(key));
        let exact =
            held().flat_map(Held::versions).chain(proposals).find(|version| version.stamp == stamp);
        let version = exact.or_else(|| held().find(|it| it.covers(stamp)).map(Held::newest))?;
        Some((key.clone(), version.clone().without_ancestors()))
    }

    /// Returns the data of this world and of these writes, in a cluster at rest, at `now` if that
    /// is later.
    ///
    /// In a table where the last writer wins, the newest of these writes replaces this world's
    /// version of its item. Siblings are merged. Items that have expired in the meantime are deleted.
    ///
    /// # Errors
    /// If the writes do not fit the tables.
    pub fn amended(&self, now: Date, writes: Vec<Acknowledged>) -> Result<World> {
        self.amended_with(now, writes, None)
    }

    /// The same with the results of background work, if these are known.
    ///
    /// # Errors
    /// If the writes do not fit the tables.
    pub fn amended_with(
        &self,
        now: Date,
        mut writes: Vec<Acknowledged>,
        background: Option<Vec<Acknowledged>>,
    ) -> Result<World> {
        writes.sort_by_key(|(_, version)| version.stamp);
        let (body, _) = self.body();
        let amended = Contents::read(&body).and_then(|contents| {
            let Contents { mut data, digest, .. } = contents;
            data.streams.come_to_rest(data.now);
            let place = |all: Vec<Acknowledged>| {
                Vec::from_iter(all.into_iter().map(|(key, it)| (placed(key, &data.tables), it)))
            };
            let (writes, background) = (place(writes), background.map(place));
            let background = background.unwrap_or_else(|| data.presumed_sweeps(&writes, now));
            data.now = data.now.max(now);
            data.amend(writes, background);
            fresh::world(data, digest)
        });
        amended.ok_or_else(|| damaged("the writes in its log do not match its tables"))
    }
}

impl Data {
    fn amend(&mut self, writes: Vec<Acknowledged>, background: Vec<Acknowledged>) {
        let is_ledger = |(key, _): &Acknowledged| *key.table() == ledger::name();
        let place = self.tables.binary_search_by(|(_, table)| table.name.cmp(&ledger::name()));
        if let Err(place) = place
            && writes.iter().any(is_ledger)
        {
            // The first transaction creates the ledger, without a command.
            self.tables.insert(place, (true, ledger::schema()));
        }
        let mut all: Vec<(usize, &Acknowledged)> =
            writes.iter().chain(&background).enumerate().collect();
        all.sort_by(|(a, one), (b, other)| (one.1.effective(), a).cmp(&(other.1.effective(), b)));
        for (_, write @ (key, version)) in all {
            // New versions need dots that these writes have not used.
            if let Some(seat) = self.nodes.get_mut(version.dot().node.index()) {
                seat.incarnation = seat.incarnation.max(version.dot().incarnation);
            }
            if let Ok(at) = self.tables.binary_search_by(|(_, table)| table.name.cmp(key.table())) {
                self.streams.note_write(&self.tables[at].1, write, &self.versions);
            }
        }
        let mut written: BTreeMap<ItemKey, Vec<Version>> = BTreeMap::new();
        for (key, version) in writes {
            self.global.note_write(&key);
            written.entry(key).or_default().push(version);
        }
        let tables = &self.tables;
        let keeps_siblings = |name: &TableName| {
            let table = tables.iter().map(|(_, table)| table).find(|table| table.name == *name);
            table.is_some_and(|table| table.resolution == Resolution::Siblings)
        };
        // No client has an acknowledgement for a version newer than these writes. Older versions
        // are history.
        self.versions.retain(|(key, version)| {
            let newest = written.get(key).and_then(|all| all.iter().map(|it| it.stamp).max());
            newest.is_none_or(|newest| version.stamp < newest || keeps_siblings(key.table()))
        });
        for (key, versions) in written {
            self.versions.extend(versions.into_iter().map(|version| (key.clone(), version)));
        }
        self.versions.extend(background);
        self.versions.sort_by(|(one, left), (other, right)| {
            one.cmp(other).then(right.stamp.cmp(&left.stamp))
        });
    }
}
