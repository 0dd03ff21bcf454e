//! The campaign must find deliberate mistakes, each by the check of the promise that it breaks.

use ringscope_engine::base::Mutation::{self, *};
use ringscope_engine::base::with_mutation;
use ringscope_engine::protocol::ReplicationMode::{self, Leader, Quorum};

use crate::{failure, in_parallel};

/// The seeds that are tried for a mistake.
const SEEDS: u64 = 600;

/// Each with a promise, and the seed at which the search begins. Any seed will do, but with the one
/// that the search prints it ends at once.
const MISTAKES: &[(ReplicationMode, Mutation, &str, u64)] = &[
    (Quorum, TokenExpiresByVirtualTime, "order", 2),
    (Quorum, FailedWriteRenewsItem, "last writer", 40),
    (Quorum, FailedWriteNotSent, "regions", 70),
    (Quorum, StreamDoesNotWait, "stream", 1),
    (Quorum, StreamSkipsOrigins, "stream", 15),
    (Quorum, StreamOrderedByStamps, "stream", 0),
    (Quorum, StreamLacksOverwritten, "stream", 4),
    (Quorum, ChangeInClosedShard, "stream", 5),
    (Quorum, StrongReadIsLocal, "order", 20),
    (Quorum, ScanNeverHurries, "progress", 142),
    (Quorum, TransactionNotAwaited, "progress", 2),
    (Quorum, RoundAwaitsSilent, "progress", 89),
    (Quorum, LeavesWithRequests, "progress", 98),
    (Quorum, PastNotRebuilt, "progress", 188),
    (Quorum, RefusedWriteRestored, "restore", 36),
    (Quorum, BackupDoesNotWait, "restore", 36),
    (Quorum, ProposalDenied, "order", 15),
    (Quorum, OneVoteLess, "order", 158),
    (Quorum, MinorityDecides, "order", 5),
    (Quorum, UpdateAppliedAgain, "order", 1),
    (Quorum, LocksIgnored, "order", 1),
    (Quorum, ReadOnce, "order", 5),
    (Quorum, RefusedWriteKept, "restore", 36),
    (Quorum, VotesBeforeRebuild, "order", 451),
    (Quorum, PageOfFewer, "order", 168),
    (Quorum, SweptWithNewStamp, "expiry", 1),
    (Quorum, PastOfOne, "restore", 26),
    (Leader, TokenExpiresByVirtualTime, "order", 5),
    (Leader, FailedWriteRenewsItem, "last writer", 22),
    (Leader, DeposedLeaderUpdatesIndex, "index", 19),
    (Leader, LateIndexUpdateLogged, "index", 15),
    (Leader, LeaseOutlivesSetting, "order", 28),
    (Leader, LeaseNeverEnds, "order", 11),
    (Leader, MinorityCommits, "order", 1),
    (Leader, SilentWriteSentAgain, "order", 60),
    (Leader, PastNotCopied, "restore", 92),
];

#[test]
fn each_mistake_breaks_its_promise() {
    let missed = in_parallel(MISTAKES.iter(), |&(replication, mistake, promise, first)| {
        let breaks = |seed: &u64| {
            let found = with_mutation(mistake, || failure(replication, *seed, false));
            // An `assert_eq` puts its own words before the message.
            found.is_some_and(|text| {
                text.trim_start_matches("assertion `left == right` failed: ").starts_with(promise)
            })
        };
        let seed = (first..first + SEEDS).find(breaks);
        println!("{replication:?}, {mistake:?}: {seed:?}");
        seed.is_none().then_some((replication, mistake))
    });
    assert_eq!(missed, []);
}
