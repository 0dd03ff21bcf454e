//! Changes of ownership: which nodes own a token range, and how the data follows.
//!
//! ```text
//!   operator, balancer ─▶ conductor ─▶ members agree on the next epoch ─▶ all nodes follow it,
//!                             ▲                                           and move their data
//!                             └──────────────────── topology ack ◀──────────────┘
//! ```
//!
//! | file | contents |
//! |---|---|
//! | `topology` | learning of a newer topology, and voting on the next one |
//! | `conduct` | leading a change from stage to stage |
//! | `stream` | a pending owner fetches its data |
//! | `strays` | a displaced owner drops its data, once an owner has it |
//! | `balance` | measuring load, and moving token ranges away from hot nodes |

mod balance;
mod conduct;
mod strays;
mod stream;
mod topology;

use serde::{Deserialize, Serialize};

pub(super) use self::balance::Balance;
use self::conduct::Conduct;
use self::stream::Streaming;
pub(super) use self::topology::nodes_known;
use super::Node;
use crate::base::{NodeId, VirtualTime, earliest};
use crate::protocol::{Effects, Stream};
use crate::ring::Epoch;

/// The state of changes of ownership, which a crash loses. (Load balancing has its own, as only
/// some clusters need it.)
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Ownership {
    pub conduct: Conduct,
    pub streaming: Option<Streaming>,
    /// Questions of pending owners in epochs that this node does not follow yet.
    asked_early: Vec<(NodeId, Epoch, Stream)>,
    /// When strays are offered again.
    next_strays: Option<VirtualTime>,
}

impl Ownership {
    /// Returns when the next task is due.
    pub fn next(&self) -> Option<VirtualTime> {
        let streaming = self.streaming.as_ref().map(Streaming::next);
        earliest([self.conduct.next(), streaming, self.next_strays])
    }

    /// Whether it is time to offer strays again.
    pub fn strays_are_due(&self, now: VirtualTime) -> bool {
        self.next_strays.is_some_and(|at| at <= now)
    }

    /// Whether this can be genuine, on a ring with so many vnodes: a snapshot may be damaged or
    /// forged.
    pub fn fits(&self, ranges: u32) -> bool {
        self.streaming.as_ref().is_none_or(|streaming| streaming.is_sound(ranges))
    }

    /// The nodes named here, which a snapshot is checked for.
    pub fn peers(&self) -> impl Iterator<Item = NodeId> {
        let streaming = self.streaming.iter().flat_map(Streaming::peers);
        let early = self.asked_early.iter().map(|(peer, ..)| *peer);
        self.conduct.peers().chain(streaming).chain(early)
    }
}

impl Node {
    /// Continues with the changes that the topology on the disk shows to be under way.
    pub(super) fn begin_ownership(&mut self, effects: &mut Effects) {
        let last_request = self.lists.topology().last_request;
        self.state.ownership.conduct.follow(self.time.now, last_request);
        // Votes on the next topology must survive a restart, so they are taken from the disk.
        self.state.ownership.conduct.acceptor = self.store.cluster_state().acceptor.clone();
        self.begin_streaming(effects);
        self.offer_strays(effects);
        self.conduct(effects);
    }
}
