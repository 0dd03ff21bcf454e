//! Deliberate bugs, to test that the checks would find them.
//!
//! A test switches one on for its own thread. In a build without debug assertions, as in all that is
//! published, [`mutated`] is the constant false, and the compiler removes them all.

use std::cell::Cell;

/// Defines the mutations, and an array for each group that has a name.
macro_rules! mutations {
    (
        $($(#[$about:meta])* $group:ident: $($(#[$doc:meta])* $name:ident),+;)+
        _: $($(#[$other_doc:meta])* $other:ident),+
    ) => {
        /// A bug that the engine could have.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Mutation {
            $($($(#[$doc])* $name,)+)+
            $($(#[$other_doc])* $other,)+
        }

        impl Mutation {
            $($(#[$about])*
            pub const $group: [Self; [$(stringify!($name)),+].len()] = [$(Self::$name),+];)+
        }
    };
}

mutations! {
    ALL:
    /// A replica acknowledges a write when its log record is appended, not when it is durable.
    AckBeforeDurable,
    /// A coordinator accepts one vote less than the quorum.
    OneVoteLess,
    /// A write that becomes a round of consensus does not wait for its own W.
    OwnQuorumIgnored,
    /// A read with a low R stops waiting for the proposal of a write with a high W.
    RaisedQuorumNotAwaited,
    /// A strict quorum counts the vote of a fallback that stores a hint.
    HintCountsInStrict,
    /// A hint is deleted when it was sent, not when the owner acknowledged it.
    HintDroppedAfterOneTry,
    /// Merkle trees ignore tombstones.
    TombstonesNotInTrees,
    /// A tombstone is collected without asking the other nodes.
    CollectedEarly,
    /// A write does not replace the versions in its context.
    ContextIgnored,
    /// In a table with siblings, a write replaces all older versions, even those that its client
    /// has not read.
    SiblingsReplaced,
    /// A node that lost its disk reuses the dots of earlier writes.
    DotsReused,
    /// A node that lost its disk votes before it is rebuilt.
    VotesBeforeRebuild,
    /// A read with blocking read repair does not wait for the repairs.
    RepairNotAwaited,
    /// A write with `timestamps=quorum` reuses the highest timestamp of the quorum instead of
    /// exceeding it.
    StampsNotSurpassed,
    /// A node that lost its disk is rebuilt from a single peer.
    RebuiltFromOne,
    /// Blocking read repair counts replicas with an older version as repaired.
    RepairCountsStale,
    /// A fallback votes before its hint is durable.
    HintAckedBeforeDurable,
    /// A node that restarts keeps its incarnation.
    IncarnationKept,
    /// An acceptor accepts a value whose ballot is lower than its promise.
    AcceptBelowPromise,
    /// A proposer adopts the first value in the promises, not the one with the highest ballot.
    PromisesIgnored,
    /// While the owners of a token range change, writes are not sent to the pending owner.
    PendingOwnerForgotten,
    /// The vote of a pending owner counts towards the quorum of the old owners.
    PendingCountsAsOld,
    /// A replica votes on requests of an earlier epoch, and its vote counts.
    StaleEpochAccepted,
    /// Reads move to pending owners before these have fetched the data that they lack.
    ReadsMovedEarly,
    /// A pending owner fetches data from any single owner, not only from the displaced one.
    StreamedFromAnyone,
    /// A change of ownership continues, and the old owner drops its data, before streaming has
    /// ended.
    OldOwnerDropped,
    /// A node that lost its disk does not recover its promises from other nodes.
    PromisesNotRebuilt,
    /// A replica accepts plain writes of an item that has consensus state.
    PlainWritesTaken,
    /// A consensus round accepts one vote less than a majority.
    MinorityDecides,
    /// A consistent read returns the value that it found, even if that was accepted but never
    /// chosen.
    FoundNotProposed,
    /// A proposer that finds its own update already applied applies it again.
    UpdateAppliedAgain,
    /// A consistent page accepts one response less than it needs.
    PageOfFewer,
    /// A consistent page is returned before the replicas that lack a part of it are repaired.
    PageNotRepaired,
    /// A crash loses index updates that were not acknowledged yet.
    UpdatesLost,
    /// If an index entry is deleted while its update is still queued, the update is dropped and no
    /// tombstone is sent, even if the update was sent before.
    IntermediateForgotten,
    /// An owner of an index entry keeps the update that arrives last, not the newest one.
    OlderEntryWins,
    /// The tombstone of an expired item gets the present time instead of a timestamp just above the
    /// expired version's.
    SweptWithNewStamp,
    /// A crash loses the change log.
    ChangesLost,
    /// A read of the past returns the version that arrived last, not the one with the highest
    /// timestamp.
    CutByArrival,
    /// A read of a table's past asks a single owner of each token range.
    PastOfOne,
    /// The change log ignores a version that is older than the stored one when it arrives.
    LateForgotten,
    /// A new owner fetches the current versions, but not the change log.
    PastNotStreamed,
    /// A node that lost its disk answers reads of the time before the loss.
    PastOfLostDisk,
    /// A plain write that has become a round is proposed again, although it has taken effect.
    PlainWriteAppliedAgain,
    /// A write is refused while an owner may have stored it, and a later round can find it there.
    RefusedWriteKept,
    /// A transaction commits without confirming that no plain write has replaced a lock.
    LocksNotConfirmed,
    /// A consistent read counts the repair of an owner that has made a promise in the meantime.
    RepairPassesRounds;

    /// Those of the leader protocol.
    OF_LEADERS:
    /// A new leader serves before the old lease has ended.
    OldLeaseIgnored,
    /// A leader serves strongly consistent reads after its lease has ended.
    LeaseNeverEnds,
    /// A replica that restarts forgets the lease that it has granted.
    LeaseForgotten,
    /// Leases have no margin for the drift of clocks.
    NoMargin,
    /// A new leader commits the entries of earlier terms before one of its own.
    OldTermCommitted,
    /// A crash loses the term and the vote of a replica.
    VoteNotDurable,
    /// A replica votes for a candidate whose log is behind its own.
    StaleLogElected,
    /// A leader commits with one replica less than a majority.
    MinorityCommits,
    /// A follower acknowledges an entry before it is durable.
    EntryAckedBeforeDurable,
    /// A follower does not compare the term of the entry that new ones follow.
    LogsNotCompared,
    /// A leader evaluates a write without the entries that are not committed yet.
    UncommittedIgnored,
    /// A leader appends a write behind the split that takes its item away.
    WritePassesSplit,
    /// A router sends a write to the new leader, although the old one may have appended it.
    SilentWriteSentAgain,
    /// A read of a table's history does not wait for uncommitted entries.
    StreamPassesLog,
    /// The copy of a partition lacks the replaced versions.
    PastNotCopied,
    /// Only the leader remembers the updates that an index lacks.
    OutboxOnLeaderOnly;

    // Those in no group.
    _:
    /// Writes change items that a transaction has locked.
    LocksIgnored,
    /// A transactional read of several items reads them once, and does not check that nothing
    /// changed.
    ReadOnce,
    /// An update does not carry the version that it was made from, so streams and restores can
    /// miss a change.
    AncestorsForgotten,
    /// A stream takes an acknowledged write without waiting for earlier writes of its item.
    StreamDoesNotWait,
    /// A stream lacks a failed write from which an update was made.
    StreamSkipsOrigins,
    /// A change that is decided late gets the position of its stamp, which a reader has passed.
    StreamOrderedByStamps,
    /// The record of a transaction's token expires by virtual time instead of the date.
    TokenExpiresByVirtualTime,
    /// After a failed write, a region sends its item as if that had been written when it was stored.
    FailedWriteRenewsItem,
    /// A scan takes as many round trips on a slow network as on a fast one.
    ScanNeverHurries,
    /// A client gives up a transaction that is still making progress.
    TransactionNotAwaited,
    /// A round that was preempted waits for a silent owner until its deadline.
    RoundAwaitsSilent,
    /// A node that is removed leaves while it passes requests on.
    LeavesWithRequests,
    /// A round that fails says that nothing was written, although it has made a proposal.
    ProposalDenied,
    /// A stream lacks a transaction's change if a plain write has replaced its lock.
    StreamLacksOverwritten,
    /// A backup or a restore reads its table while earlier writes are in progress.
    BackupDoesNotWait,
    /// A failed write that has taken effect stays in its region.
    FailedWriteNotSent,
    /// A late change goes into a shard that is closed.
    ChangeInClosedShard,
    /// A strongly consistent read of a strongly consistent global table stays in its region.
    StrongReadIsLocal,
    /// A replica's read returns an entry of its log that is not committed.
    UncommittedRead,
    /// A node that lost its disk does not recover the old versions of its items.
    PastNotRebuilt,
    /// A read of the past returns a write that was refused.
    RefusedWriteRestored,
    /// An index takes the updates of a leader that has been deposed.
    DeposedLeaderUpdatesIndex,
    /// The log of an index has updates that are older than its entries.
    LateIndexUpdateLogged,
    /// A leader keeps the leases that it had before their length was changed.
    LeaseOutlivesSetting,
    /// An owner stores a version when it accepts it, so reads return it before it is chosen.
    ProposalStored,
    /// A read does not wait for a proposal, whose write may be acknowledged.
    ReadPassesProposal,
    /// An owner that has missed the result of a round asks for it only if a read waits.
    ProposalLeftUndecided,
    /// A plain write that meets a lock is refused, although an owner has stored it.
    StoredWriteRefused,
    /// An item that had rounds is swept without one.
    SweptWithoutRound,
    /// A read of the past dates a deletion by the table's present TTL attribute.
    SweepDatedBySetting,
    /// A region that is removed takes its unreplicated writes with it.
    RegionLeavesWithWrites,
    /// The log of a state file lacks replicated writes and deletions by TTL.
    BackgroundNotLogged,
    /// A server forgets how far the date of a restored snapshot is ahead.
    DateStandsAfterRestore,
    /// A transaction's write counts between regions only if it changes the item.
    UnchangedItemNotReplicated,
    /// Each change of a table postpones the deletion of expired items.
    TableChangePostponesSweep,
    /// Each change of a table restarts the backfill of another table's index.
    TableChangeRestartsBackfill,
    /// A batch whose writes have all failed gets the error of the last one.
    BatchHasLastError,
    /// An operation is done however long it has waited in a queue.
    OperationOutlivesMessage,
    /// A timer alone releases the ballots of a missing item: no node is asked, and no floor is raised.
    BallotsReleasedEarly,
    /// An event names the crash of a node that has restarted since.
    EndedFaultBlamed,
    /// An explanation that finds no fault blames the latest one.
    DefaultCause
}

thread_local! {
    static MUTATION: Cell<Option<Mutation>> = const { Cell::new(None) };
    static IS_EXCUSED: Cell<bool> = const { Cell::new(false) };
}

/// Whether the engine has this bug on this thread.
#[cfg(debug_assertions)]
pub fn mutated(mutation: Mutation) -> bool {
    MUTATION.get() == Some(mutation)
}

/// Whether the engine has this bug.
#[cfg(not(debug_assertions))]
#[inline]
pub const fn mutated(_: Mutation) -> bool {
    false
}

/// Runs `something` on this thread while the engine has this bug. Invariants do not stop it: a
/// checker has to find the bug by what clients see.
///
/// # Panics
/// In a build without debug assertions.
pub fn with_mutation<T>(mutation: Mutation, something: impl FnOnce() -> T) -> T {
    IS_EXCUSED.set(true);
    let outcome = with_asserted_mutation(mutation, something);
    IS_EXCUSED.set(false);
    outcome
}

/// Does the same, but a broken invariant panics.
///
/// # Panics
/// In a build without debug assertions.
pub fn with_asserted_mutation<T>(mutation: Mutation, something: impl FnOnce() -> T) -> T {
    MUTATION.set(Some(mutation));
    assert!(mutated(mutation), "only a build with debug assertions has deliberate bugs");
    let outcome = something();
    MUTATION.set(None);
    outcome
}

pub(crate) fn is_excused() -> bool {
    IS_EXCUSED.get()
}

/// Asserts a rule of a protocol where it must hold, so that a campaign fails at the cause. These lie on
/// hot paths, so only builds with debug assertions check them, as those of all tests do.
macro_rules! invariant {
    ($holds:expr, $($broken:tt)+) => {
        debug_assert!($holds || $crate::base::is_excused(), $($broken)+)
    };
}
pub(crate) use invariant;
