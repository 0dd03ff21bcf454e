//! What a replica tells others: its decisions for the trace, and its state for views and reports.

use serde::{Deserialize, Serialize};

use super::{Log, PartitionId};
use crate::base::{Duration, NodeId, RequestId, VirtualTime, joined, words};

/// The reason why a leader becomes a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StepDown {
    /// It has not heard from a majority for too long.
    NoMajority,
    HigherTerm,
    Handover,
}

/// A decision of a replica about its partition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum News {
    /// It has not heard from a leader, and asks the other replicas whether they have.
    AsksPeers,
    /// This peer has, so there is no election.
    LeaderIsHealthy {
        peer: NodeId,
    },
    /// It starts an election.
    Stands {
        term: u64,
    },
    Votes {
        term: u64,
        candidate: NodeId,
    },
    /// It leads. An earlier leader's lease may last for another `wait`.
    Elected {
        term: u64,
        wait: Duration,
    },
    /// It has committed an entry of its term, and all earlier leases have ended.
    Serves {
        term: u64,
    },
    StepsDown {
        term: u64,
        /// Like the causes of an event, it enters no digest or stored format.
        #[serde(skip)]
        why: Option<StepDown>,
    },
    HandsOver {
        to: NodeId,
    },
    /// No follower was ready to take over.
    KeepsLeading,
    /// It may not serve this request yet.
    Holds {
        request: RequestId,
    },
    /// It drops so many entries that were never committed.
    Truncates {
        entries: u32,
    },
    /// It has received a copy of the partition, as the leader's log no longer has what it lacked.
    Copied {
        items: u32,
    },
    /// These nodes have the replicas from now on.
    Moved {
        nodes: Vec<NodeId>,
    },
    Split {
        child: PartitionId,
        cause: SplitCause,
    },
    /// A split would not help, because of a single partition key.
    CannotSplit {
        cause: SplitCause,
    },
    /// The partition is idle, and sends no heartbeats until its next request.
    Sleeps,
}

words! {
    /// The reason for a split.
    SplitCause, "cause":
    #[default]
    Command = "command",
    Size = "size",
    Consumption = "consumption"
}

impl News {
    /// Returns the text that follows the node's name in the trace.
    pub fn describe(&self, partition: PartitionId) -> String {
        match self {
            Self::AsksPeers => format!("hears no leader of {partition}, and asks its peers"),
            Self::LeaderIsHealthy { peer } => {
                format!("starts no election: {peer} reports a healthy leader of {partition}")
            }
            Self::Stands { term } => format!("starts an election for {partition}, term {term}"),
            Self::Votes { term, candidate } => {
                format!("votes for {candidate} as leader of {partition}, term {term}")
            }
            Self::Elected { term, wait: Duration(0) } => {
                format!("is elected leader of {partition}, term {term}")
            }
            Self::Elected { term, wait } => format!(
                "is elected leader of {partition}, term {term}, and waits {} for the old lease",
                wait.readable()
            ),
            Self::Serves { term } => format!("begins to serve {partition}, term {term}"),
            Self::StepsDown { term, .. } => format!("stops leading {partition}, term {term}"),
            Self::HandsOver { to } => format!("hands {partition} over to {to}"),
            Self::KeepsLeading => format!("keeps {partition}: no follower can take over"),
            Self::Holds { .. } => format!("holds the request until it may serve {partition}"),
            Self::Truncates { entries } => {
                format!("drops uncommitted entries of {partition}: {entries}")
            }
            Self::Copied { items } => format!("has received a copy of {partition}, items: {items}"),
            Self::Moved { nodes } => {
                format!("commits the replicas of {partition}: {}", joined(nodes, ", "))
            }
            Self::Split { child, cause } => format!("splits {child} off {partition}, by {cause}"),
            Self::CannotSplit { cause } => {
                format!("does not split {partition}: one partition key has most of its {cause}")
            }
            Self::Sleeps => format!("stops the heartbeats of {partition}, which is idle"),
        }
    }
}

words! {
    /// The role that a replica believes it has.
    ReplicaRole, "role":
    #[default]
    Follower = "follower",
    Candidate = "candidate",
    Leader = "leader"
}

/// The state of one replica. Of a node that is down, this is what its disk has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaStatus<'a> {
    pub node: NodeId,
    pub role: ReplicaRole,
    pub term: u64,
    pub voted_for: Option<NodeId>,
    pub log: &'a Log,
    /// The last entry that it knows to be committed; 0 while it has no copy of the partition.
    pub committed: u64,
    /// The size of its items.
    pub bytes: u64,
    pub is_asleep: bool,
    /// Of a leader: the rest of its own lease, and of an earlier leader's, by its clock.
    pub lease: Duration,
    pub old_lease: Duration,
    /// The requests that it may not serve yet.
    pub held: Vec<RequestId>,
    /// For each global index that lacks updates: its name, their number, and the age of the oldest.
    pub index_updates: Vec<(&'a str, usize, VirtualTime)>,
}
