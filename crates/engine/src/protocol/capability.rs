//! The built-in protocols, and what a cluster can do with each. Other code asks for a
//! [`Capability`], not for a protocol.

use super::Modes;
use crate::base::{Error, Result, words};

words! {
    /// The replication protocol.
    ReplicationMode, "replication":
    /// Any replica takes a write, as in Dynamo (2007).
    #[default]
    Quorum = "quorum",
    /// Each partition has a leader and a log, as in DynamoDB (2022).
    Leader = "leader"
}

/// A mechanism that only some protocols have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Capability {
    /// Tokens on the ring place the items: there are vnodes, weights and a load balancer.
    Tokens,
    /// A directory of partitions places the items. Each partition has its own limit of throughput.
    Partitions,
    /// Any replica coordinates, and counts votes up to R or W. Replicas store undecided versions.
    Quorums,
    /// One replica orders the writes in a log, which the others follow. They store only committed versions.
    Log,
    /// Nodes watch and repair each other in the background, by gossip, hints and Merkle trees.
    Gossip,
}

impl ReplicationMode {
    pub(crate) fn capabilities(self) -> &'static [Capability] {
        use Capability::{Gossip, Log, Partitions, Quorums, Tokens};
        match self {
            Self::Quorum => &[Tokens, Quorums, Gossip],
            Self::Leader => &[Partitions, Log],
        }
    }

    #[inline]
    pub fn has(self, capability: Capability) -> bool {
        self.capabilities().contains(&capability)
    }

    /// Returns the error for a setting or a command that only the other protocol has.
    pub fn refusal(self, what: &str) -> Error {
        Error::invalid(match self {
            Self::Quorum => format!("{what} needs a cluster with replication=leader"),
            Self::Leader => format!(
                "{what} is not available with replication=leader: a leader orders the writes of each \
                 partition, and a majority commits them"
            ),
        })
    }
}

impl Modes {
    pub fn has(&self, capability: Capability) -> bool {
        self.replication.has(capability)
    }

    /// Refuses `what` unless the cluster has this capability.
    pub fn require(&self, capability: Capability, what: &str) -> Result<()> {
        if self.has(capability) { Ok(()) } else { Err(self.replication.refusal(what)) }
    }
}
