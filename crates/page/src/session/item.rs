//! The log of the item in focus. It follows the events, and is built again when the focus or the cursor
//! jumps.

use std::cell::RefCell;
use std::rc::Rc;

use super::Stage;
use crate::item::{ItemLog, ItemState, Sieve, copies};
use ringscope_engine::base::EventSeq;
use ringscope_engine::sim::Replica;
use ringscope_engine::storage::{ItemKey, Version};
use ringscope_engine::travel::BranchId;

/// Number of items whose first versions are remembered.
const REMEMBERED: usize = 200;

#[derive(Default)]
pub(super) struct Items {
    /// The log, its branch, and the first event that it lacks.
    log: RefCell<Option<(Rc<ItemLog>, BranchId, EventSeq)>>,
    sieve: RefCell<Option<(BranchId, Sieve)>>,
    /// For a cluster and an item, its versions before the user's first write. No event has the content
    /// of sample data or of a snapshot.
    first_versions: Vec<(u64, ItemKey, Vec<Version>)>,
}

impl Stage {
    /// Remembers the versions of an item that a write is about to replace.
    pub(super) fn remember_versions(&mut self, key: &ItemKey) {
        if self.first_versions(key).is_none() {
            let versions = copies(&self.world().replicas(key)).cloned().collect();
            let cluster = self.cluster();
            let known = &mut self.items.first_versions;
            known.drain(..known.len().saturating_sub(REMEMBERED));
            known.push((cluster, key.clone(), versions));
        }
    }

    fn first_versions(&self, key: &ItemKey) -> Option<&[Version]> {
        let mut known = self.items.first_versions.iter();
        let found = known.find(|(cluster, other, _)| other == key && *cluster == self.cluster());
        found.map(|(.., versions)| &versions[..])
    }

    /// Returns an item as it is at the cursor. `replicas` are its copies.
    pub(crate) fn item_state(&self, key: &ItemKey, replicas: &[Replica]) -> ItemState {
        let (branch, end) = (self.history.branch().id, self.history.moment().events);
        let continues = |(log, of, next): &(Rc<ItemLog>, BranchId, EventSeq)| {
            log.key == *key && *of == branch && *next <= end
        };
        let (mut log, _, next) = self.items.log.take().filter(continues).unwrap_or_else(|| {
            let seen = self.first_versions(key).into_iter().flatten().chain(copies(replicas));
            (Rc::new(ItemLog::new(key.clone(), seen.cloned().collect())), branch, EventSeq(0))
        });
        let known = self.items.sieve.take().filter(|(of, _)| *of == branch);
        let mut sieve = known.map(|(_, sieve)| sieve).unwrap_or_default();
        sieve.pass(&self.history.events(), next..end, &mut log);
        self.items.sieve.replace(Some((branch, sieve)));
        for version in copies(replicas) {
            if log.lacks(version.stamp) {
                Rc::make_mut(&mut log).learn(version);
            }
        }
        self.items.log.replace(Some((Rc::clone(&log), branch, end)));
        ItemState::of(self.world(), log, replicas)
    }
}
