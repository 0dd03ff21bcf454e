//! The state of background work that only some clusters need.

use serde::{Deserialize, Serialize};

use super::background::Sweeps;
use super::indexes::IndexWork;
use super::ownership::Balance;
use crate::base::{NodeId, VirtualTime, earliest};

/// The state of background work that only some clusters need.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct OptionalWork {
    /// Load balancing; `None` while the balancer is off.
    pub balance: Option<Balance>,
    /// Upkeep of indexes and expiry; `None` in a cluster that never had either.
    pub upkeep: Option<Upkeep>,
}

/// Work that goes through all items of a node, a few at a time.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Upkeep {
    pub indexes: IndexWork,
    pub sweeps: Sweeps,
    /// Whether the next collection is about index entries, not about tombstones.
    pub is_entries_turn: bool,
}

impl OptionalWork {
    /// Returns when the next task is due.
    pub fn next(&self) -> Option<VirtualTime> {
        let balance = self.balance.as_ref().map(Balance::next);
        earliest([balance, self.upkeep.as_ref().and_then(Upkeep::next)])
    }

    /// Whether this can be genuine: a snapshot may be damaged or forged.
    pub fn is_sound(&self) -> bool {
        self.balance.as_ref().is_none_or(Balance::is_sound)
    }

    /// The nodes named here, which a snapshot is checked for.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> {
        self.balance.iter().flat_map(Balance::nodes)
    }
}

impl Upkeep {
    pub fn next(&self) -> Option<VirtualTime> {
        earliest([self.indexes.next(), self.sweeps.next])
    }
}
