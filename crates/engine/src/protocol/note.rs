//! Notes for the trace: a node's decisions, and the facts behind them.

use serde::{Deserialize, Serialize};

use super::load::{Finding, HotKey, Step};
use super::{Failure, Phi, Shortfall};
use crate::base::{Duration, NodeId, RequestId};
use crate::causality::Stamp;
use crate::data::TableName;
use crate::partition::{News, PartitionId};
use crate::ring::{Epoch, TopologyChange};
use crate::storage::{Applied, ItemKey};

/// A decision of a node, or a fact that it found.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Note {
    /// It coordinates a request, for which it needs `needed` votes of these owners.
    Coordinates { request: RequestId, owners: Vec<NodeId>, needed: u8 },
    /// A version is durable here. `outcome`: whether it was new.
    Applied { request: Option<RequestId>, stamp: Stamp, outcome: Applied, cause: Cause },
    /// A replica's vote arrived, or was given up. `stamp`: the version that the replica stored or
    /// returned.
    Voted {
        request: RequestId,
        replica: NodeId,
        vote: Vote,
        stamp: Option<Stamp>,
        have: u8,
        needed: u8,
    },
    /// The quorum is complete. `stale`: replicas that returned an older version.
    Reached { request: RequestId, have: u8, needed: u8, stale: Vec<NodeId> },
    /// The request has failed.
    Missed { request: RequestId, failure: Failure },
    /// A fallback replaces an owner that is down. `counts`: whether its vote counts as the owner's.
    Substituted { request: RequestId, owner: NodeId, fallback: NodeId, counts: bool },
    /// R replicas have reported their stamps: the write gets a stamp above the `highest`.
    Surpasses { request: RequestId, highest: Option<Stamp> },
    /// Read repair: these replicas are sent the versions that they lack. If it is `blocking`, the
    /// reply waits until `needed` replicas have them; `have` already do.
    Repairs { request: RequestId, replicas: Vec<NodeId>, blocking: bool, have: u8, needed: u8 },
    /// A replica has confirmed its repair.
    Confirmed { request: RequestId, replica: NodeId, have: u8, needed: u8 },
    /// A hint for `owner` is durable here.
    KeepsHint { request: Option<RequestId>, owner: NodeId, stamp: Stamp },
    /// `owner` has acknowledged a hint. `left`: how many remain for it.
    HandedOver { owner: NodeId, key: ItemKey, left: u32 },
    /// It suspects a peer, which was silent for too long or, without `phi`, refused a connection.
    Suspects { peer: NodeId, phi: Option<Phi> },
    /// It no longer suspects a peer, whose heartbeat has advanced.
    Trusts { peer: NodeId },
    /// An anti-entropy exchange with `peer` has ended. `ranges`: how many token ranges both own.
    /// `differing`: how many of them differed. `sent` and `received`: the numbers of items.
    Exchanged { peer: NodeId, ranges: u32, differing: u32, sent: u32, received: u32 },
    /// Its disk was lost. It does not vote on reads before it has merged enough of its peers' data.
    Rebuilding { ranges: u32 },
    /// It has merged every token range from enough peers, and votes again.
    Rebuilt,
    /// A tombstone was collected: every owner had it, and no node has anything older.
    Collected { key: ItemKey, stamp: Stamp },
    /// It drops a tombstone whose grace period is over.
    GraceEnded { key: ItemKey, stamp: Stamp },
    /// The item's token range is changing owners. The write needs a quorum among the owners with
    /// `leaves`, and another one among those with `joins` instead.
    InBothLists { request: RequestId, leaves: NodeId, joins: NodeId },
    /// An undecided request starts again in this new epoch.
    Reruns { request: RequestId, epoch: Epoch },
    /// A majority of the members has chosen the topology of this epoch.
    Agreed { epoch: Epoch, turn: TopologyChange },
    /// It follows the topology of this epoch from now on.
    Follows { epoch: Epoch, turn: TopologyChange },
    /// An ownership change cannot go on yet: some owners do not have this epoch (`unaware`), or
    /// some pending owners have not fetched their data (`streaming`).
    Waits { epoch: Epoch, unaware: Vec<NodeId>, streaming: Vec<NodeId> },
    /// As a pending owner, it starts to fetch the data of so many token ranges.
    Streams { ranges: u32 },
    /// It has fetched so many items from `source`. `ranges_left`: how many token ranges are still
    /// incomplete.
    Streamed { source: NodeId, items: u32, ranges_left: u32 },
    /// It has fetched all the data that it needs as a pending owner.
    Complete { items: u32 },
    /// It has dropped so many items that it no longer owns, because `owner` has them.
    Dropped { owner: NodeId, items: u32 },
    /// It owns nothing and holds nothing: it leaves the cluster.
    Leaves,
    /// It asks the owners to promise this ballot. `is_exclusive`: whether every quorum of a plain
    /// write overlaps the quorum of the round.
    Prepares { request: RequestId, ballot: Stamp, needed: u8, is_exclusive: bool },
    /// From now on it accepts no version of the item below this ballot.
    Promised { request: RequestId, ballot: Stamp },
    /// Enough owners have promised, so it proposes a version. `found`: the existing version that it
    /// proposes again, if it is not one of its own.
    Proposes { request: RequestId, ballot: Stamp, found: Option<Stamp> },
    /// Enough owners have already accepted this version: it is chosen.
    FoundChosen { request: RequestId, found: Option<Stamp> },
    /// The condition does not hold for the version that was found.
    ConditionFalse { request: RequestId, found: Option<Stamp> },
    /// Too many owners know of higher ballots, up to this one. It tries again after a random delay.
    TriesAgain { request: RequestId, highest: Stamp, after: Duration },
    /// There were rounds about the item, as `replica` or this node itself knows. So a plain write
    /// or a consistent read becomes a round. `stamp`: that of the plain write, if it was sent.
    TurnsToRound { request: RequestId, replica: NodeId, stamp: Option<Stamp> },
    /// It adopts so many promises of `peer`, as it lost its own with its disk, or is a new owner.
    LearnsPromises { peer: NodeId, count: u32 },
    /// The balancer will do this step now, and so many after it.
    Balanced { step: Step, more: u32 },
    /// Why the balancer moves nothing. Noted once, until the reason changes.
    NotBalanced(Finding),
    /// A single key overloads its owners.
    HotKey(HotKey),
    /// A transaction has locked the item.
    IsLocked { request: RequestId },
    /// The update cannot be applied to the version that was found.
    CannotChange { request: RequestId, found: Option<Stamp> },
    /// It asks these replicas for their parts of a page, in so many token ranges; 0 for a query.
    AsksForParts { request: RequestId, owners: Vec<NodeId>, ranges: u32 },
    /// A replica has returned its part of a page, with so many items, tombstones included.
    /// `is_all`: nothing follows in the ranges that it was asked for.
    ToldPart { request: RequestId, replica: NodeId, items: u32, is_all: bool, have: u8, needed: u8 },
    /// An item of a consistent page is undecided: a round about it comes first.
    Undecided { request: RequestId, key: ItemKey },
    /// An item has changed. The update of this index entry is queued until each of the entry's
    /// owners `to` has acknowledged it. `gone`: the item has no such entry now.
    Queues { entry: ItemKey, stamp: Stamp, gone: bool, to: Vec<NodeId> },
    /// It starts to backfill a new index.
    Fills { index: TableName },
    /// It has backfilled the index with all its items, so many.
    Filled { index: TableName, items: u32 },
    /// The table or index was deleted, with so many items or entries stored here.
    Discarded { table: TableName, items: u32 },
    /// The comparison of an index with its table found so many entries that `owner` lacks, or has
    /// in an older version.
    FoundMissing { owner: NodeId, entries: u32 },
    /// An index entry was dropped, because no node has the version that it was made from.
    Disowned { entry: ItemKey, stamp: Stamp },
    /// The item has expired in the version `expired`: a tombstone with this stamp deletes it.
    Sweeps { key: ItemKey, expired: Stamp, stamp: Stamp },
    /// It is already running a round about the item, for the request `ahead`, so this one has to
    /// wait.
    Queued { request: RequestId, ahead: RequestId },
    /// A decision of its replica of a partition.
    Partition { partition: PartitionId, news: News },
    /// Its clock drifts by more than leases allow for, in microseconds per second.
    DriftExceeded { max_drift: u32 },
    /// A proposal is durable here. No read returns it before it is chosen.
    Accepted { request: Option<RequestId>, stamp: Stamp },
    /// A read waits until the node knows whether this proposal is chosen.
    AwaitsDecision { request: RequestId, stamp: Stamp },
    /// It begins a round in the background, about an item that has a proposal or has expired.
    Decides { key: ItemKey, ballot: Stamp },
    /// Such a round proposes the version that it has found again.
    ProposesAgain { key: ItemKey, ballot: Stamp, found: Stamp },
    /// A note of another protocol, in its own words.
    Remark { request: Option<RequestId>, text: String },
    /// With leaders: a replica reads its partition's part of a page.
    ReadsPart { request: RequestId },
}

/// How a coordinator counts the response of a replica, or its absence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Vote {
    /// Counts towards the quorum.
    Counted,
    /// Arrived after the request was decided.
    Late,
    /// The replica's process is down.
    Refused,
    /// The replica did not respond in time.
    TimedOut,
    /// The replica lost its disk and is still being rebuilt.
    Rebuilding,
    /// The replica has promised a higher ballot.
    Preempted,
    /// The replica's queue is full.
    Overloaded,
}

impl Vote {
    /// Returns the failure of a request whose quorum has become impossible by this lost vote.
    pub(crate) fn failure(self, shortfall: Shortfall) -> Failure {
        match self {
            Self::TimedOut => Failure::TimedOut(shortfall),
            Self::Overloaded => Failure::Overloaded(shortfall),
            _ => Failure::QuorumImpossible(shortfall),
        }
    }
}

/// Why a replica received a version.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Cause {
    /// A client's write.
    Write,
    /// Read repair, as the replica was stale.
    Repair,
    /// Hinted handoff from a fallback.
    Handoff,
    /// Anti-entropy: a comparison of Merkle trees.
    AntiEntropy,
    /// Data that a pending owner fetches.
    Stream,
    /// A round of consensus.
    Round,
    /// A change of the item to which this index entry belongs.
    Index,
    /// The expiry of the item.
    Expiry,
}

impl Note {
    /// The request that the note belongs to.
    pub fn request(&self) -> Option<RequestId> {
        match self {
            Note::Coordinates { request, .. }
            | Note::Voted { request, .. }
            | Note::Reached { request, .. }
            | Note::Missed { request, .. }
            | Note::Substituted { request, .. }
            | Note::Surpasses { request, .. }
            | Note::Repairs { request, .. }
            | Note::Confirmed { request, .. }
            | Note::InBothLists { request, .. }
            | Note::Reruns { request, .. }
            | Note::Prepares { request, .. }
            | Note::Promised { request, .. }
            | Note::Proposes { request, .. }
            | Note::FoundChosen { request, .. }
            | Note::ConditionFalse { request, .. }
            | Note::TriesAgain { request, .. }
            | Note::Queued { request, .. }
            | Note::IsLocked { request }
            | Note::Partition { news: News::Holds { request }, .. }
            | Note::CannotChange { request, .. }
            | Note::AsksForParts { request, .. }
            | Note::ReadsPart { request }
            | Note::ToldPart { request, .. }
            | Note::Undecided { request, .. }
            | Note::AwaitsDecision { request, .. }
            | Note::TurnsToRound { request, .. } => Some(*request),
            Note::Applied { request, .. }
            | Note::Accepted { request, .. }
            | Note::Remark { request, .. }
            | Note::KeepsHint { request, .. } => *request,
            _ => None,
        }
    }
}
