//! A node's volatile state in a snapshot.

use serde::{Deserialize, Serialize};

use super::Node;
use super::ownership::{Balance, nodes_known};
use super::state::Volatile;
use crate::base::{RequestId, VirtualTime};
use crate::protocol::{Address, ClientRequest, Deadlines};

/// The state of a node that is in no log, as a snapshot holds it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedNode {
    pub(super) state: Volatile,
    due: Vec<(VirtualTime, RequestId)>,
    alarm: Option<VirtualTime>,
    timer: Option<VirtualTime>,
}

impl SavedNode {
    /// Whether this can be genuine: a snapshot may be damaged or forged. `known` says which
    /// addresses exist, and `possible` which requests a client can make.
    pub fn is_sound(
        &self,
        known: impl Fn(Address) -> bool,
        possible: impl Fn(&ClientRequest) -> bool,
    ) -> bool {
        let state = &self.state;
        let balance = &state.optional_work.balance;
        let mut nodes = state.ownership.peers().chain(balance.iter().flat_map(Balance::nodes));
        state.stamps.is_sound()
            && state.log.is_sound(&known)
            && state.relays.is_sound()
            && state.operations.is_sound()
            && state.relays.values().all(|relay| relay.is_sound(&known, &possible))
            && state.operations.values().all(|operation| operation.is_sound(&known, &possible))
            && state.rounds.is_sound()
            && state.waiting_reads.iter().all(|read| known(Address::Node(read.coordinator)))
            && state.background.is_sound(&known)
            && balance.as_ref().is_none_or(Balance::is_sound)
            && nodes.all(|node| known(Address::Node(node)))
    }
}

impl Node {
    /// Returns the volatile state, for a snapshot.
    pub fn save(&self) -> SavedNode {
        let (alarm, timer) = (self.alarm, self.timer);
        SavedNode { state: self.state.clone(), due: self.deadlines.to_vec(), alarm, timer }
    }

    /// Whether this state fits this node, whose store was restored before.
    pub fn can_resume(&self, saved: &SavedNode) -> bool {
        let ranges = self.lists.ring().vnodes().len() as u32;
        let nodes = nodes_known(self.id, &self.lists);
        saved.state.background.fits(self.id, nodes, ranges) && saved.state.ownership.fits(ranges)
    }

    /// Continues with the state from a snapshot.
    pub fn resume(&mut self, saved: SavedNode) {
        self.state = saved.state;
        self.deadlines = Deadlines::from_vec(&saved.due);
        self.alarm = saved.alarm;
        self.timer = saved.timer;
    }
}
