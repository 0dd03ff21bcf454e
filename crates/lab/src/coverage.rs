//! Coverage: which faults occurred in a run, and which mechanisms of the engine were used.

use std::fmt;

/// Defines an enumeration whose variants are displayed as their labels.
macro_rules! labelled {
    ($(#[$about:meta])* $kind:ident: $($(#[$doc:meta])* $name:ident = $label:literal),+ $(,)?) => {
        $(#[$about])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum $kind {
            $($(#[$doc])* $name,)+
        }

        impl $kind {
            pub const ALL: &'static [Self] = &[$(Self::$name),+];
        }

        impl fmt::Display for $kind {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.pad(match self {
                    $(Self::$name => $label,)+
                })
            }
        }
    };
}

pub(crate) use labelled;

labelled! {
    /// A fault or a mechanism that a run can have.
    Situation:
    Crash = "crash",
    Restart = "restart",
    Wipe = "lost disk",
    Pause = "pause",
    Resume = "resume",
    Slow = "slow node",
    Skew = "clock skew",
    Drift = "clock drift",
    Split = "network split",
    OneWaySplit = "one-way network split",
    BadLink = "link latency",
    LossyLink = "link loss",
    DoublingLink = "link duplication",
    Heal = "heal",
    Scheduled = "scheduled command fired",
    Skipped = "scheduled command skipped",
    HintKept = "hint kept",
    HandedOver = "hint handed over",
    HandoffApplied = "handoff delivered a new version",
    RepairAfterwards = "read repair, asynchronous",
    RepairFirst = "read repair, blocking",
    AntiEntropy = "anti-entropy transferred something",
    SuspectedByPhi = "suspicion by phi",
    SuspectedByRefusal = "suspicion by refusal",
    TrustedAgain = "suspicion ended",
    SubstituteCounted = "fallback's vote counted",
    SubstituteUncounted = "hint without a vote",
    RebuildBegun = "rebuild started",
    Rebuilt = "rebuild finished",
    RebuildingVote = "vote withheld during a rebuild",
    Collected = "tombstone collected",
    Siblings = "siblings read",
    SiblingsReplaced = "siblings replaced by context",
    TornRecordCut = "torn record cut",
    UnsyncedSurvived = "unsynced record survived a crash",
    UnsyncedLost = "unsynced record lost in a crash",
    Duplicated = "message duplicated",
    LostOnLink = "message lost on a link",
    LostInSplit = "message lost in a split",
    Expired = "message expired",
    Held = "arrival at a paused node",
    Forwarded = "request forwarded",
    TimedOut = "request timed out",
    Impossible = "quorum impossible",
    NoAnswer = "request without any response",
    NoCoordinator = "no coordinator",
    Surpassed = "version above those of a quorum",
    LateVote = "late vote",
    Superseded = "write older than the stored version",
    StaleRead = "read with a stale replica",
    ChangeDone = "topology change completed",
    ChangeCancelled = "topology change cancelled",
    NodeReplaced = "dead node replaced",
    NodeLeft = "removed node left",
    BothLists = "write to old and new replicas",
    Reran = "request repeated in a new epoch",
    Streamed = "items streamed",
    StraysDropped = "former replica's items dropped",
    ChangeWaits = "topology change had to wait",
    RoundWon = "condition held, written by consensus",
    ConditionFailed = "condition failed",
    FoundProposed = "unfinished consensus round completed by another",
    FoundChosen = "version found already chosen",
    PreemptedVote = "vote preempted by a higher ballot",
    TriedAgain = "consensus round retried",
    TurnedToRound = "plain request needed consensus",
    NotProposed = "consensus round without enough votes",
    Overtaken = "proposal overtaken by another write",
    PromisesLearned = "promises learned after disk loss",
    EqualRanges = "equal ranges",
    Balanced = "topology change by the load balancer",
    NotBalanced = "load that no change can balance",
    RegisterInOrder = "linearizable history of an item",
    UpdateApplied = "update applied",
    PageRead = "strongly consistent page",
    CollectionRead = "query for several items",
    PastRead = "read as of an earlier time",
    Restored = "table restored",
    SeveralRanges = "several token ranges read at once",
    PageSettled = "consensus round for a page",
    Swept = "expired item deleted",
    EntryStored = "index entry stored",
    EntryReplaced = "index entry replaced",
    EntryCollected = "tombstone of an index entry collected",
    EntryMissing = "missing index entry found",
    EntryDisowned = "index entry without an item",
    IndexFilled = "index backfilled",
    IndexDropped = "index dropped with entries",
    TransactionDone = "transaction committed",
    TransactionCancelled = "transaction cancelled",
    TransactionsMet = "transaction stopped by a lock",
    TransactionRepeated = "repeated transaction applied once",
    MixedInOrder = "linearizable history with plain writes and rounds",
    TransactionsBesidePlain = "transactions beside plain writes",
    Elected = "leader elected",
    LeaseAwaited = "new leader waited for the old lease",
    ElectionAvoided = "election avoided by asking the peers",
    LeadershipPassed = "leadership handed over",
    Truncated = "uncommitted entries dropped",
    LateCommit = "write committed after it had failed",
    PartitionCopied = "partition copied",
    PartitionMoved = "replicas of a partition changed",
    PartitionSplit = "partition split",
    PartitionThrottled = "request throttled by its partition",
    StreamRead = "stream read",
}

impl Situation {
    /// Whether the runs with elections, or those without, record it.
    fn is_recorded(self, has_elections: bool) -> bool {
        let is_shared = (Self::TransactionDone..=Self::TransactionRepeated).contains(&self)
            || matches!(
                self,
                Self::Rebuilt
                    | Self::NodeLeft
                    | Self::Swept
                    | Self::Collected
                    | Self::EntryStored
                    | Self::PastRead
                    | Self::PageRead
                    | Self::ConditionFailed
                    | Self::TransactionsBesidePlain
            );
        is_shared || has_elections == (self >= Self::Elected)
    }
}

/// The set of [`Situation`]s of one run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Coverage(u128);

const _: () = assert!(Situation::ALL.len() <= 128);

impl Coverage {
    #[inline]
    pub fn add(&mut self, covered: Situation) {
        self.0 |= 1 << covered as u32;
    }

    #[inline]
    pub fn add_if(&mut self, condition: bool, covered: Situation) {
        if condition {
            self.add(covered);
        }
    }

    pub fn has(self, covered: Situation) -> bool {
        self.0 >> covered as u32 & 1 == 1
    }
}

/// Number of runs with each trait.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally {
    runs: u64,
    counts: Vec<u64>,
}

impl Default for Tally {
    fn default() -> Self {
        Self { runs: 0, counts: vec![0; Situation::ALL.len()] }
    }
}

impl Tally {
    pub fn add(&mut self, coverage: Coverage) {
        self.runs += 1;
        for (count, covered) in self.counts.iter_mut().zip(Situation::ALL) {
            *count += u64::from(coverage.has(*covered));
        }
    }

    pub fn join(&mut self, other: &Tally) {
        self.runs += other.runs;
        self.counts.iter_mut().zip(&other.counts).for_each(|(count, more)| *count += more);
    }

    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// Returns every trait of their protocol and the number of runs that had it, most frequent first.
    pub fn sorted(&self) -> Vec<(Situation, u64)> {
        let mut all: Vec<_> =
            Situation::ALL.iter().copied().zip(self.counts.iter().copied()).collect();
        let has_elections = all.iter().any(|(it, count)| *it >= Situation::Elected && *count > 0);
        all.retain(|(it, _)| it.is_recorded(has_elections));
        all.sort_by_key(|(covered, count)| (std::cmp::Reverse(*count), *covered));
        all
    }

    /// Returns the traits that fewer than one run in a hundred had.
    pub fn rare(&self) -> Vec<Situation> {
        let is_rare = |(_, count): &(Situation, u64)| count * 100 < self.runs;
        self.sorted().into_iter().filter(is_rare).map(|(covered, _)| covered).collect()
    }
}
