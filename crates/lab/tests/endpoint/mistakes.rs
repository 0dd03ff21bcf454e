//! The campaign must find deliberate mistakes, each by the check of the promise that it breaks.

use ringscope_engine::base::Mutation::{self, *};
use ringscope_engine::base::with_mutation;
use ringscope_engine::protocol::ReplicationMode::{self, Leader, Quorum};

use crate::run::Subject;
use crate::sweep::Sweep;
use crate::{failure, in_parallel};

/// The seeds that are tried for a mistake.
const SEEDS: u64 = 600;

/// A mistake with a promise, and the seed at which the search begins. Any seed will do, but with the one
/// that the search prints it ends at once.
type Mistake = (ReplicationMode, Mutation, &'static str, u64);

const OF_REQUESTS: &[Mistake] = &[
    (Quorum, TokenExpiresByVirtualTime, "order", 2),
    (Quorum, FailedWriteRenewsItem, "last writer", 40),
    (Quorum, UnchangedItemNotReplicated, "last writer", 35),
    (Quorum, FailedWriteNotSent, "regions", 70),
    (Quorum, StreamDoesNotWait, "stream", 21),
    (Quorum, StreamSkipsOrigins, "stream", 39),
    (Quorum, StreamOrderedByStamps, "stream", 3),
    (Quorum, StreamLacksOverwritten, "stream", 20),
    (Quorum, ChangeInClosedShard, "stream", 5),
    (Quorum, StrongReadIsLocal, "order", 20),
    (Quorum, ScanNeverHurries, "progress", 142),
    (Quorum, TransactionNotAwaited, "progress", 2),
    (Quorum, RoundAwaitsSilent, "progress", 162),
    (Quorum, LeavesWithRequests, "progress", 98),
    (Quorum, PastNotRebuilt, "progress", 407),
    (Quorum, RefusedWriteRestored, "restore", 246),
    (Quorum, BackupDoesNotWait, "restore", 339),
    (Quorum, ProposalDenied, "order", 65),
    (Quorum, OneVoteLess, "order", 158),
    (Quorum, MinorityDecides, "order", 5),
    (Quorum, UpdateAppliedAgain, "order", 1),
    (Quorum, LocksIgnored, "order", 14),
    (Quorum, ReadOnce, "order", 161),
    (Quorum, VotesBeforeRebuild, "order", 1116),
    (Quorum, PageOfFewer, "order", 168),
    (Quorum, SweptWithNewStamp, "expiry", 742),
    (Quorum, PastOfOne, "restore", 26),
    (Leader, TokenExpiresByVirtualTime, "order", 5),
    (Leader, FailedWriteRenewsItem, "last writer", 88),
    (Leader, UnchangedItemNotReplicated, "last writer", 285),
    (Leader, DeposedLeaderUpdatesIndex, "index", 297),
    (Leader, LateIndexUpdateLogged, "index", 28),
    (Leader, LeaseOutlivesSetting, "order", 28),
    (Leader, LeaseNeverEnds, "order", 11),
    (Leader, MinorityCommits, "order", 1),
    (Leader, SilentWriteSentAgain, "order", 60),
    (Leader, PastNotCopied, "restore", 144),
];

const OF_APPLICATIONS: &[Mistake] = &[
    (Quorum, ProposalStored, "cart", 132),
    (Quorum, ProposalStored, "lease", 879),
    (Quorum, ProposalStored, "queue", 186),
];

const OF_SETTINGS: &[Mistake] = &[
    (Quorum, SweepDatedBySetting, "restore", 3),
    (Leader, SweepDatedBySetting, "restore", 0),
    (Quorum, RegionLeavesWithWrites, "regions", 3),
    (Quorum, TableChangePostponesSweep, "expiry", 0),
    (Quorum, TableChangeRestartsBackfill, "index", 0),
];

const OF_CONTESTS: &[Mistake] =
    &[(Quorum, ProposalStored, "reads", 0), (Quorum, StoredWriteRefused, "reads", 360)];

const OF_BATCHES: &[Mistake] = &[(Quorum, BatchHasLastError, "order", 0)];

#[test]
fn each_mistake_breaks_its_promise() {
    let all = [
        (Subject::Requests, OF_REQUESTS),
        (Subject::Applications, OF_APPLICATIONS),
        (Subject::Settings, OF_SETTINGS),
        (Subject::Contests, OF_CONTESTS),
        (Subject::Batches, OF_BATCHES),
    ];
    let all = all.into_iter().flat_map(|(subject, all)| all.iter().map(move |it| (subject, *it)));
    let chosen = Sweep::Small.sample(all);
    let missed = in_parallel(chosen, |(subject, (replication, mistake, promise, first))| {
        let breaks = |seed: &u64| {
            let found = with_mutation(mistake, || failure(replication, subject, *seed, false));
            // An `assert_eq` puts its own words before the message.
            found.is_some_and(|text| {
                text.trim_start_matches("assertion `left == right` failed: ").starts_with(promise)
            })
        };
        let seed = (first..first + SEEDS).find(breaks);
        println!("{replication:?}, {mistake:?}, {promise}: {seed:?}");
        seed.is_none().then_some((replication, mistake))
    });
    assert_eq!(missed, []);
}
