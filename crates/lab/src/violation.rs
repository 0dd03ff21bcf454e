//! The invariants, and their violations.

use std::fmt;

use crate::coverage::labelled;
use ringscope_engine::base::VirtualTime;

labelled! {
    /// A property that must hold in a run.
    ///
    /// *Newer* and *older* always refer to stamps: a write from a clock that runs ahead wins
    /// against later ones, and that is what last-writer-wins promises.
    ///
    /// The *strict promise* holds for a strict quorum with R + W > N, as long as at most W − 1
    /// nodes at a time have lost their disk and are not rebuilt (Gifford 1979 for the overlap of
    /// quorums). A request's own R or W counts in that sum. But a change of the ring ends the promise
    /// for a W below the cluster's, and for an R below the cluster's R, W and majority. A lost disk
    /// ends it for such a W.
    ///
    /// A *collected* tombstone leaves no stamp behind. If a tombstone with the required stamp or a
    /// higher one was collected, a read may also return nothing, or a version whose request began
    /// after the delete was answered (after it began, if it never was).
    Invariant:
    /// Every version that a read returns was written by a request of the run, with that content.
    /// Holds always.
    NothingInvented = "nothing-invented",
    /// Each write request makes one version, and no two requests for an item get the same dot.
    /// Holds always.
    DotsUnique = "dots-unique",
    /// Where the last writer wins, a read returns no stamp below the highest one acknowledged
    /// before the read began. Holds under the strict promise.
    AcknowledgedIsRead = "acknowledged-is-read",
    /// A read of siblings covers every write that was acknowledged before it began: the returned
    /// context has the write's dot, and the version is returned too unless another one replaced it.
    /// Holds under the strict promise.
    AcknowledgedIsSeen = "acknowledged-is-seen",
    /// A read of siblings returns no version that had been replaced before the read began, by an
    /// acknowledged write whose context contains it. Holds under the strict promise.
    ReplacedIsGone = "replaced-is-gone",
    /// A read returns no stamp below one that an earlier read returned, and a write's stamp is
    /// above all those that were acknowledged or read before it began. (For requests decided by
    /// consensus rounds, only if W and the votes of a round always overlap, or if the item is
    /// written only by rounds.) Holds under the strict promise, with blocking read repair and
    /// `timestamps=quorum`, where the last writer wins (ABD: Attiya, Bar-Noy, Dolev 1995, with the
    /// write-back of Lynch and Shvartsman 1997).
    RealTimeOrder = "real-time-order",
    /// No deleted version returns. Below an acknowledged delete, this holds for the reads and final
    /// states that must show acknowledged writes; below a collected tombstone, always.
    NoResurrection = "no-resurrection",
    /// Of two writes that replace the same version on condition, at most one succeeds, and none is
    /// refused whose condition held. If W and the votes of a round always overlap, no other
    /// acknowledged write lies between a version and the one that replaced it. Holds while at most
    /// V − 1 nodes at a time have lost their disk, where V is the number of votes that a round
    /// needs: a majority, or W if that is more.
    OneConditionWins = "one-condition-wins",
    /// The writes and strongly consistent reads of an item are linearizable. So each write takes
    /// effect at most once, and a refused one never.
    ///
    /// For an item that only consensus rounds write, this holds while at most V − 1 nodes at a time
    /// have lost their disk, whatever the rest of the configuration is. With plain writes it needs
    /// strict quorums, at most W − 1 such nodes, W + V > N if the item has rounds as well, and stamps
    /// that follow real time: `arrival`, `quorum` with R + W > N, or clocks that were never wrong.
    RegisterLinearizable = "register-linearizable",
    /// A page has each of its items once, in the order of the ring or of the sort keys. Holds
    /// always.
    PageInOrder = "page-in-order",
    /// A read of the table as of a time returns, for every item, no version that was stamped later
    /// (always), and none older than the newest version up to that time that was acknowledged
    /// before the read began. A restore gives the same content. Holds with strict quorums, while at
    /// most W − 1 nodes at a time have lost their disk, for any R. For items written both by rounds
    /// and by plain writes, only if these always overlap.
    RestoreIsExact = "restored-is-what-was",
    /// A transaction changes all its items, once, or none of them, in agreement with the response.
    /// Holds while at most V − 1 nodes at a time have lost their disk, like everything about
    /// transactions, and even if transaction coordinators crash.
    TransactionWhole = "transaction-whole",
    /// A transactional read returns all items as of one time, which is not before any transaction
    /// that a client knew to be committed when the read began. So it never sees a part of a
    /// transaction.
    TransactionIsolated = "transaction-isolated",
    /// At rest, no transaction is open and no item is locked.
    TransactionEnds = "transaction-ends",
    /// At rest, every acknowledged write is there, or one that replaced it. Holds with strict
    /// quorums while at most W − 1 nodes at a time have lost their disk, for any R; with sloppy
    /// quorums if no disk was lost.
    AcknowledgedSurvives = "acknowledged-survives",
    /// At rest, every version that was ever durable on any node is there, or one that replaced it.
    /// Holds if no disk was lost.
    DurableSurvives = "durable-survives",
    /// Some time after healing, every request has a response, every node is rebuilt and suspects no
    /// other, no hints are left, all owners of an item hold the same versions, and no other node
    /// holds any. Holds always.
    Convergence = "convergence",
    /// Only expired versions are swept, and no later write is deleted with them: an item whose TTL
    /// was extended stays. Holds always; in reads under the strict promise.
    OnlyExpiredGoes = "only-expired-goes",
    /// At rest, no expired item is left. Holds always.
    ExpiredIsGone = "expired-is-gone",
    /// At rest, every index matches its table: one entry for each item that has the index's key
    /// attributes, with the item's version, and no others. Holds always: as soon as all messages
    /// are delivered and all owners agree, or some time later if a disk was lost, or if an index
    /// was dropped and added again.
    IndexEqualsTable = "index-equals-table",
    /// The state of each node equals a replay of its commit log. Holds always.
    StateAtRest = "state-at-rest",
    /// A world restored from a snapshot continues exactly as the original does. Holds always.
    SnapshotContinues = "snapshot-continues",
    /// The same plan gives the same trace and the same responses. Holds always.
    TraceRepeats = "trace-repeats",
    /// The engine does not panic. Holds always.
    NoPanic = "no-panic",
    /// Transactions and single writes of the same items are strictly serializable. Holds whenever
    /// [`Invariant::RegisterLinearizable`] does.
    TransactionSerializable = "transaction-serializable",
    /// With leaders, a stream has exactly the committed writes of each item, in their order, and no write
    /// appears later in a part that was read. Holds while clocks stay within `margin`.
    StreamIsLog = "stream-is-log",
    /// No term of a partition has two leaders. Holds always.
    OneLeader = "one-leader",
}

impl Invariant {
    /// Whether only a repeated run can violate it.
    pub fn needs_repetition(self) -> bool {
        matches!(self, Self::SnapshotContinues | Self::TraceRepeats)
    }
}

/// An invariant that did not hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    pub invariant: Invariant,
    /// The virtual time at which it was found.
    pub at: VirtualTime,
    /// A description of what was found.
    pub what: String,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} at {}: {}", self.invariant, self.at, self.what)
    }
}
