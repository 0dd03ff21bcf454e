//! The names of the kinds of events, and of their details. Lessons and programs contain them, so a
//! name never changes.

use ringscope_engine::global::Progress;
use ringscope_engine::partition::News;
use ringscope_engine::protocol::{Answer, Cause, Note, Vote};
use ringscope_engine::sim::{ArchiveProgress, EventKind, Unserved};
use ringscope_engine::storage::Applied;

/// Defines a function that names each variant of an enumeration, and a text with all these names,
/// each after a space.
macro_rules! names {
    ($(#[$doc:meta])* $vis:vis fn $function:ident($of:ident), $all:ident:
     $($($variant:ident)|+ $name:literal)+) => {
        $(#[$doc])*
        $vis fn $function(value: &$of) -> &'static str {
            match value {
                $($($of::$variant { .. })|+ => $name,)+
            }
        }

        pub(super) const $all: &str = concat!($(" ", $name),+);
    };
}

names! {
    /// Returns the type of an event, such as `sent`.
    pub fn type_name(EventKind), TYPES:
    Started "started"
    Commanded "commanded"
    Asked "asked"
    Sent "sent"
    Delivered "delivered"
    Refused "refused"
    Synced "synced"
    Noted "noted"
    Answered "answered"
    Crashed "crashed"
    Restarted "restarted"
    Lost "lost"
    Duplicated "duplicated"
    Held "held"
    Resumed "resumed"
    ClockSet "clockSet"
    Wiped "wiped"
    TornRecordCut "tornRecordCut"
    Skipped "skipped"
    Delayed "delayed"
    WorkloadEnded "workloadEnded"
    Archived "archived"
    Replicated "replicated"
    RuleActed "ruleActed"
    Queued "queued"
    Served "served"
    Unserved "unserved"
    BacksOff "backsOff"
    Retried "retried"
}

names! {
    /// Returns the kind of a response, such as `written`.
    pub fn answer_name(Answer), ANSWERS:
    Written "written"
    Read | Siblings "read"
    Failed "failed"
    ConditionFailed "conditionFailed"
    Changed "changed"
    Rejected "rejected"
    Page "page"
    Transacted "transacted"
}

names! {
    /// Returns the kind of a decision of a node.
    pub(super) fn note_name(Note), NOTES:
    Coordinates "coordinates"
    Applied "applied"
    Voted "voted"
    Reached "quorumReached"
    Missed "quorumMissed"
    Substituted "fallback"
    Surpasses "versionChosen"
    Repairs "repairStarted"
    Confirmed "repairConfirmed"
    KeepsHint "hintStored"
    HandedOver "handedOver"
    Suspects "suspects"
    Trusts "trusts"
    Exchanged "treesCompared"
    Rebuilding "rebuildStarted"
    Rebuilt "rebuilt"
    Collected | GraceEnded "tombstoneRemoved"
    InBothLists "doubleQuorum"
    Reruns "repeated"
    Agreed "epochAgreed"
    Follows "epochAdopted"
    Waits "changeWaits"
    Streams "fetchStarted"
    Streamed "fetched"
    Complete "fetchComplete"
    Dropped "itemsDropped"
    Leaves "left"
    Prepares "prepared"
    Promised "promised"
    Proposes "proposed"
    FoundChosen "alreadyChosen"
    ConditionFalse "conditionFailed"
    TriesAgain "preempted"
    TurnsToRound "needsConsensus"
    LearnsPromises "promisesLearned"
    Balanced "balanced"
    NotBalanced "notBalanced"
    HotKey "hotKey"
    IsLocked "locked"
    CannotChange "updateRejected"
    AsksForParts "pageRequested"
    ReadsPart "partRead"
    ToldPart "pageReceived"
    Undecided "undecided"
    Queues "indexUpdateSent"
    Fills "backfillStarted"
    Filled "backfilled"
    Discarded "tableDeleted"
    FoundMissing "entriesMissing"
    Disowned "entryDropped"
    Sweeps "expired"
    Queued "queued"
    Partition "partition"
    DriftExceeded "driftExceeded"
    Accepted "accepted"
    AwaitsDecision "awaitsDecision"
    Decides "roundStarted"
    ProposesAgain "proposedAgain"
    Remark "remark"
}

names! {
    /// Returns what a replica did with a version.
    pub(super) fn outcome_name(Applied), OUTCOMES:
    Stored "stored"
    Superseded "superseded"
    Known "known"
}

names! {
    /// Returns why a replica received a version.
    pub(super) fn cause_name(Cause), CAUSES:
    Write "write"
    Repair "repair"
    Handoff "handoff"
    AntiEntropy "antiEntropy"
    Stream "stream"
    Round "consensus"
    Index "index"
    Expiry "expiry"
}

names! {
    /// Returns the name of a vote's outcome.
    pub(super) fn vote_name(Vote), VOTES:
    Counted "counted"
    Late "late"
    Refused "refused"
    TimedOut "timedOut"
    Rebuilding "rebuilding"
    Preempted "preempted"
    Overloaded "overloaded"
}

names! {
    /// Returns why a node has not done an operation.
    pub fn unserved_name(Unserved), UNSERVED:
    QueueFull "queueFull"
    Late "late"
    Expired "expired"
    Crashed "crashed"
    TableDropped "tableDeleted"
}

names! {
    /// Returns the progress of a backup or a restore.
    pub(super) fn archive_name(ArchiveProgress), ARCHIVE:
    BackedUp "backedUp"
    Filling "restoring"
    Restored "restored"
    Failed "failed"
}

names! {
    /// Returns the progress of the replication between regions.
    pub(super) fn replication_name(Progress), REPLICATION:
    Stored "stored"
    Discarded "discarded"
    Filled "backfilled"
}

names! {
    /// Returns the decision of a replica about its partition.
    pub(super) fn news_name(News), NEWS:
    AsksPeers "peersAsked"
    LeaderIsHealthy "leaderHealthy"
    Stands "electionStarted"
    Votes "voted"
    Elected "elected"
    Serves "serving"
    StepsDown "steppedDown"
    HandsOver "handedOver"
    KeepsLeading "handoverFailed"
    Holds "requestHeld"
    Truncates "truncated"
    Copied "copied"
    Moved "moved"
    Split "split"
    CannotSplit "notSplit"
    Sleeps "idle"
}
