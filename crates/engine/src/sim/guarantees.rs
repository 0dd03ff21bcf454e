//! The guarantees of `docs/model.md`: which of them apply to a request, with the settings of its cluster.
//!
//! The campaigns check what these functions promise, and explanations quote nothing else.

use super::ClusterConfig;
use crate::protocol::{Capability, QuorumMode, ReadRepair, Timestamps};

/// The guarantees of a cluster, after what has happened to it.
#[derive(Clone, Copy, Debug, Default)]
pub struct Guarantees {
    pub config: ClusterConfig,
    /// The most disks that were lost and not rebuilt at one time.
    pub lost_disks: usize,
    pub has_ring_changed: bool,
    pub has_wrong_clock: bool,
    /// Whether a clock has drifted by more than leases allow for.
    pub has_exceeded_margin: bool,
}

/// The way in which a request finds a version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lookup {
    /// A get with this R.
    Get(u8),
    /// A strongly consistent get, query or scan.
    Consistent,
    /// A round of consensus. A condition takes one, and so does a consistent read of an item that had one.
    Round,
    /// An eventually consistent query or scan.
    OneReplica,
}

/// Why a request may miss an acknowledged write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Gap {
    /// The votes of the two requests add up to this, which is not more than N.
    NoOverlap {
        r: u8,
        w: u8,
    },
    /// The same for a round of consensus with so many votes.
    SmallRound {
        votes: u8,
        w: u8,
    },
    OneReplica,
    SloppyQuorum,
    /// A write has its own W, below that of the cluster.
    LoweredW,
    LostDisks,
    /// The ring has changed, which keeps only the cluster's R and W.
    RingChange,
    GracePeriod,
    Follower,
    NoLease,
    Drift,
}

impl Guarantees {
    pub fn new(config: ClusterConfig) -> Self {
        Self { config, ..Self::default() }
    }

    /// Guarantees 1 and 5: a request finds each plain write with this W that was acknowledged before it.
    ///
    /// # Errors
    /// The first reason why that is not promised.
    pub fn finds(&self, lookup: Lookup, w: u8) -> Result<(), Gap> {
        let ClusterConfig { n, r: usual_r, w: usual_w, modes, .. } = self.config;
        let is_lowered = w < usual_w;
        // Rebuilds and changes of the ring ask as many nodes as the cluster's R and W require.
        let smallest_r = usual_r.min(usual_w).min(n / 2 + 1);
        let votes = self.round_votes();
        Err(match lookup {
            Lookup::Get(_) | Lookup::OneReplica if self.has_leaders() => Gap::Follower,
            _ if self.has_leaders() && !modes.lease.is_on() => Gap::NoLease,
            _ if self.has_leaders() && self.has_exceeded_margin => Gap::Drift,
            _ if self.has_leaders() => return Ok(()),
            Lookup::OneReplica => Gap::OneReplica,
            Lookup::Get(r) if r + w <= n => Gap::NoOverlap { r, w },
            Lookup::Round if votes + w <= n => Gap::SmallRound { votes, w },
            Lookup::Consistent | Lookup::Round if is_lowered => Gap::LoweredW,
            _ if !self.is_strict() => Gap::SloppyQuorum,
            _ if !self.keeps_writes() || is_lowered && self.lost_disks > 0 => Gap::LostDisks,
            Lookup::Get(r) if self.has_ring_changed && (is_lowered || r < smallest_r) => {
                Gap::RingChange
            }
            _ if modes.grace.0.is_some() => Gap::GracePeriod,
            _ => return Ok(()),
        })
    }

    /// Guarantee 2: a plain write gets a stamp above all that was acknowledged or read before it began.
    pub fn orders_plain_writes(&self) -> bool {
        self.has_leaders()
            || self.is_strict()
                && match self.config.modes.timestamps {
                    Timestamps::Arrival => true,
                    Timestamps::Quorum => self.has_overlap(),
                    Timestamps::Wall | Timestamps::Hlc => !self.has_wrong_clock,
                }
    }

    /// Guarantee 3: no read returns a lower stamp than a read before it.
    pub fn is_monotonic(&self) -> bool {
        self.has_overlap() && self.config.modes.repair == ReadRepair::Blocking
    }

    /// Guarantee 4: rounds of consensus keep their promises, as few enough disks were lost.
    pub fn keeps_promises(&self) -> bool {
        self.lost_disks < self.round_votes().into()
    }

    /// The condition of guarantee 5: the votes of every round overlap those of every plain write.
    pub fn rounds_meet_plain_writes(&self) -> bool {
        self.has_leaders() || self.is_strict() && self.round_votes() + self.config.w > self.config.n
    }

    /// Guarantee 6: each acknowledged write has survived.
    pub fn keeps_writes(&self) -> bool {
        self.lost_disks < if self.is_strict() { self.config.w.into() } else { 1 }
    }

    pub fn is_strict(&self) -> bool {
        self.config.modes.quorum == QuorumMode::Strict
    }

    fn has_overlap(&self) -> bool {
        self.is_strict() && self.config.r + self.config.w > self.config.n
    }

    fn has_leaders(&self) -> bool {
        self.config.modes.has(Capability::Log)
    }

    /// A majority, or W if that is more.
    fn round_votes(&self) -> u8 {
        self.config.w.max(self.config.n / 2 + 1)
    }
}
