//! Tests that each deliberate mistake violates an invariant. Without the mistake the same runs must
//! pass.
//!
//! Each test draws plans as a campaign does, changes them so that the mistake is likely to matter,
//! and tries seeds until one run fails.

mod backups;
mod indexes;
mod leaders;
mod topology;
mod transactions;

use super::*;
use crate::sweep::Sweep;
use ringscope_engine::base::{ClientId, Duration, Mutation, NodeId, VirtualTime, with_mutation};
use ringscope_engine::data::Resolution;
use ringscope_engine::protocol::{
    Coordinators, Interval, QuorumMode, ReadRepair, Switch, Timestamps,
};
use ringscope_engine::sim::{ClusterConfig, Command, LinkFault};

/// Fewer requests than in a campaign and more faults, to keep the tests fast.
pub(super) const BOUNDS: Bounds = Bounds {
    ops: 120,
    faults: 12,
    changes: 0,
    indexes: 0,
    expiry: 0,
    collections: 0,
    n: Some(3),
    r: Some(2),
    w: Some(2),
    transfers: 0,
    own_quorums: 0,
    ..Bounds::ANY
};
/// Maximum number of plans tried.
const SEEDS: u64 = 400;

/// Tries plans until the mistake violates one of the `expected` invariants.
pub(super) fn catch(
    mutation: Mutation,
    expected: &[Invariant],
    bounds: &Bounds,
    adapt: fn(&mut Plan),
) {
    for seed in 0..SEEDS {
        let mut plan = Plan::of_seed(seed, bounds);
        plan.is_repeated = false;
        // A replica that coordinates votes at once, which some mistakes need.
        plan.config.coordinator = Coordinators::Replica;
        adapt(&mut plan);
        let verdict = with_mutation(mutation, || run(&plan)).verdict;
        if verdict.is_err() || Sweep::Large.is_whole() {
            assert_eq!(run(&plan).verdict, Ok(()), "seed {seed} fails without {mutation:?}");
        }
        if verdict.is_err_and(|violation| expected.contains(&violation.invariant)) {
            return;
        }
    }
    panic!("{mutation:?} was not caught by any of {expected:?}");
}

/// Returns the requests of a plan, each with the number of its step.
fn requests(plan: &mut Plan) -> impl Iterator<Item = (usize, &mut PlannedRequest)> {
    plan.steps.iter_mut().enumerate().filter_map(|(number, (_, step))| match step {
        Step::Ask { planned, .. } => Some((number, planned)),
        Step::Fault(_) => None,
    })
}

/// Lets all links lose this percentage of their messages.
fn losing(loss: u8) -> Step {
    let fault = LinkFault { loss, ..LinkFault::default() };
    Step::Fault(Command::SetLink { between: None, fault, oneway: false })
}

/// All requests are about one item, and this percentage of messages is lost.
fn contended(plan: &mut Plan, loss: u8) {
    for (_, step) in &mut plan.steps {
        if let Step::Ask { key, .. } = step {
            *key = 0;
        }
    }
    plan.steps.insert(0, (VirtualTime::ZERO, losing(loss)));
}

/// Versions that a replica misses arrive late or not at all.
fn unrepaired(plan: &mut Plan) {
    last_writer_wins(plan);
    (plan.config.modes.handoff, plan.config.modes.repair) = (Switch::Off, ReadRepair::Off);
}

pub(super) fn strict(plan: &mut Plan) {
    plan.config.modes.quorum = QuorumMode::Strict;
    plan.losses = plan.losses.min(u16::from(plan.config.w) - 1);
}

pub(super) fn last_writer_wins(plan: &mut Plan) {
    strict(plan);
    plan.resolution = Resolution::LastWriterWins;
}

fn siblings(plan: &mut Plan) {
    strict(plan);
    plan.resolution = Resolution::Siblings;
}

/// Hints are often the only copy: N=1, and links that lose messages.
fn sloppy(plan: &mut Plan) {
    plan.config.modes.quorum = QuorumMode::Sloppy;
    plan.config.modes.handoff = Switch::On;
    plan.losses = 0;
}

/// Reads and writes must follow real time. All are about one item, and many messages are lost, so
/// that writes often reach only one replica.
fn linearizable(plan: &mut Plan) {
    last_writer_wins(plan);
    let ClusterConfig { modes, .. } = &mut plan.config;
    (modes.repair, modes.timestamps) = (ReadRepair::Blocking, Timestamps::Quorum);
    contended(plan, 30);
}

/// All nodes have slow disks. They crash together, and restart, at every tenth step.
fn power_failures(plan: &mut Plan) {
    last_writer_wins(plan);
    let nodes = (0..plan.config.nodes).map(NodeId);
    let by = Duration(plan.config.network.typical_us());
    let slow = |node| (VirtualTime::ZERO, Step::Fault(Command::Slow { node, by }));
    plan.steps.extend(nodes.clone().map(slow));
    let commands = nodes.clone().map(Command::Crash).chain(nodes.map(Command::Restart));
    let times: Vec<VirtualTime> = plan.steps.iter().step_by(10).map(|(at, _)| *at).collect();
    for at in times {
        plan.steps.extend(commands.clone().map(|command| (at, Step::Fault(command))));
    }
    plan.steps.sort_by_key(|(at, _)| *at);
}

#[test]
fn votes_before_durability_are_caught() {
    let expected = [Invariant::AcknowledgedIsRead, Invariant::AcknowledgedSurvives];
    let bounds = Bounds { r: Some(3), w: Some(1), ..BOUNDS };
    catch(Mutation::AckBeforeDurable, &expected, &bounds, power_failures);
}

#[test]
fn a_quorum_with_one_vote_less_is_caught() {
    let expected = [Invariant::AcknowledgedIsRead];
    catch(Mutation::OneVoteLess, &expected, &BOUNDS, last_writer_wins);
}

/// Writes with W = 3 and gets with R = 1 of an item that has had a round.
fn all_write_and_one_reads(plan: &mut Plan) {
    unrepaired(plan);
    contended(plan, 10);
    for (number, (_, step)) in plan.steps.iter_mut().enumerate() {
        if let Step::Ask { planned, own_quorum, .. } = step {
            (*planned, *own_quorum) = match number % 8 {
                0 => (PlannedRequest::PutIf(Expected::Absent), None),
                1 | 4 => (PlannedRequest::Put(SentContext::Nothing), Some(3)),
                _ => (PlannedRequest::Get, Some(1)),
            };
        }
    }
}

#[test]
fn a_round_that_ignores_the_own_w_of_its_write_is_caught() {
    let expected = [Invariant::AcknowledgedIsRead];
    catch(Mutation::OwnQuorumIgnored, &expected, &BOUNDS, all_write_and_one_reads);
}

#[test]
fn a_read_that_gives_up_on_a_proposal_with_a_raised_w_is_caught() {
    let expected = [Invariant::AcknowledgedIsRead];
    catch(Mutation::RaisedQuorumNotAwaited, &expected, &BOUNDS, all_write_and_one_reads);
}

#[test]
fn a_hint_that_counts_in_a_strict_quorum_is_caught() {
    let expected = [Invariant::AcknowledgedIsRead, Invariant::AcknowledgedIsSeen];
    catch(Mutation::HintCountsInStrict, &expected, &BOUNDS, strict);
}

#[test]
fn a_hint_that_is_dropped_after_one_try_is_caught() {
    let bounds = Bounds { n: Some(1), r: Some(1), w: Some(1), nodes: Some(4), ..BOUNDS };
    let expected = [Invariant::AcknowledgedSurvives, Invariant::DurableSurvives];
    catch(Mutation::HintDroppedAfterOneTry, &expected, &bounds, sloppy);
}

#[test]
fn a_vote_for_a_hint_that_is_not_durable_is_caught() {
    let bounds =
        Bounds { n: Some(1), r: Some(1), w: Some(1), nodes: Some(4), faults: 30, ..BOUNDS };
    let expected = [Invariant::AcknowledgedSurvives];
    catch(Mutation::HintAckedBeforeDurable, &expected, &bounds, sloppy);
}

#[test]
fn trees_without_tombstones_are_caught() {
    let expected = [Invariant::Convergence];
    catch(Mutation::TombstonesNotInTrees, &expected, &BOUNDS, unrepaired);
}

#[test]
fn a_tombstone_that_is_collected_early_is_caught() {
    let expected = [Invariant::NoResurrection];
    catch(Mutation::CollectedEarly, &expected, &BOUNDS, last_writer_wins);
}

#[test]
fn a_context_that_is_ignored_is_caught() {
    let expected = [Invariant::ReplacedIsGone];
    catch(Mutation::ContextIgnored, &expected, &BOUNDS, siblings);
}

#[test]
fn a_write_that_replaces_unseen_siblings_is_caught() {
    let expected = [Invariant::AcknowledgedIsSeen];
    catch(Mutation::SiblingsReplaced, &expected, &BOUNDS, siblings);
}

#[test]
fn dots_that_are_used_again_are_caught() {
    let expected = [Invariant::DotsUnique];
    catch(Mutation::DotsReused, &expected, &BOUNDS, strict);
    catch(Mutation::IncarnationKept, &expected, &BOUNDS, strict);
}

#[test]
fn a_vote_before_the_rebuild_is_caught() {
    let expected = [Invariant::AcknowledgedIsRead, Invariant::AcknowledgedIsSeen];
    catch(Mutation::VotesBeforeRebuild, &expected, &BOUNDS, strict);
}

#[test]
fn a_rebuild_from_one_peer_is_caught() {
    let expected = [Invariant::AcknowledgedIsRead, Invariant::AcknowledgedIsSeen];
    let bounds = Bounds { faults: 30, nodes: Some(3), ..BOUNDS };
    catch(Mutation::RebuiltFromOne, &expected, &bounds, |plan| {
        strict(plan);
        plan.config.modes.handoff = Switch::Off;
        plan.config.modes.repair = ReadRepair::Off;
    });
}

#[test]
fn a_repair_that_is_not_waited_for_is_caught() {
    let expected = [Invariant::RealTimeOrder];
    catch(Mutation::RepairNotAwaited, &expected, &BOUNDS, linearizable);
    catch(Mutation::RepairCountsStale, &expected, &BOUNDS, linearizable);
}

#[test]
fn reads_that_go_back_in_time_are_caught_whatever_the_timestamps() {
    catch(Mutation::RepairNotAwaited, &[Invariant::RealTimeOrder], &BOUNDS, |plan| {
        linearizable(plan);
        plan.config.modes.timestamps = Timestamps::Wall;
    });
}

#[test]
fn a_stamp_that_does_not_go_above_others_is_caught() {
    let expected = [Invariant::RealTimeOrder];
    catch(Mutation::StampsNotSurpassed, &expected, &BOUNDS, linearizable);
}

/// All requests are about one item and use rounds, and many messages are lost.
fn registers(plan: &mut Plan) {
    plan.resolution = Resolution::LastWriterWins;
    let most = plan.config.w.max(plan.config.n / 2 + 1);
    plan.losses = plan.losses.min(u16::from(most) - 1);
    for (number, planned) in requests(plan) {
        let expected = if number % 4 == 0 { Expected::Absent } else { Expected::LastReturned };
        *planned = match *planned {
            PlannedRequest::Get => PlannedRequest::GetConsistent,
            PlannedRequest::Put(_) | PlannedRequest::PutIf(_) => PlannedRequest::PutIf(expected),
            PlannedRequest::Delete(_) | PlannedRequest::DeleteIf(_) => {
                PlannedRequest::DeleteIf(expected)
            }
            PlannedRequest::Page { part, .. } => PlannedRequest::Page { part, consistent: true },
            other => other,
        };
    }
    contended(plan, 15);
}

/// Conditional and plain writes of one item, with stamps that are close to each other.
fn mixed(plan: &mut Plan) {
    registers(plan);
    strict(plan);
    plan.config.modes.timestamps = Timestamps::Quorum;
    for (number, planned) in requests(plan) {
        if matches!(planned, PlannedRequest::PutIf(_)) && number % 3 == 0 {
            *planned = PlannedRequest::Put(SentContext::Nothing);
        }
    }
}

const OF_ROUNDS: [Invariant; 2] = [Invariant::RegisterLinearizable, Invariant::OneConditionWins];

#[test]
fn a_vote_below_a_promise_is_caught() {
    catch(Mutation::AcceptBelowPromise, &OF_ROUNDS, &BOUNDS, registers);
}

#[test]
fn promises_that_are_ignored_are_caught() {
    catch(Mutation::PromisesIgnored, &OF_ROUNDS, &BOUNDS, registers);
}

#[test]
fn a_round_decided_by_a_minority_is_caught() {
    catch(Mutation::MinorityDecides, &OF_ROUNDS, &BOUNDS, registers);
}

#[test]
fn a_read_of_an_unchosen_version_is_caught() {
    catch(Mutation::FoundNotProposed, &OF_ROUNDS, &BOUNDS, registers);
}

#[test]
fn plain_writes_that_bypass_rounds_are_caught() {
    let expected = [Invariant::OneConditionWins];
    catch(Mutation::PlainWritesTaken, &expected, &BOUNDS, mixed);
}

/// As in `mixed`, with the endpoint's timestamps.
fn mixed_on_arrival(plan: &mut Plan) {
    mixed(plan);
    plan.config.modes.timestamps = Timestamps::Arrival;
}

#[test]
fn a_plain_write_that_is_applied_again_is_caught() {
    let expected = [Invariant::RegisterLinearizable];
    catch(Mutation::PlainWriteAppliedAgain, &expected, &BOUNDS, mixed_on_arrival);
}

/// Each item gets a put that few replicas store, then strongly consistent reads and its first round
/// at the same time.
fn first_rounds(plan: &mut Plan) {
    last_writer_wins(plan);
    plan.config.modes.timestamps = Timestamps::Arrival;
    plan.config.modes.anti_entropy = Interval(Some(Duration(100 * plan.config.timeout.0)));
    plan.config.modes.handoff = Switch::Off;
    let (leg, timeout) = (plan.config.network.typical_us(), plan.config.timeout.0);
    let ask = |key, planned| Step::ask(ClientId(0), key, planned);
    plan.steps = vec![(VirtualTime::ZERO, losing(100))];
    let put = |key| (VirtualTime::ZERO, ask(key, PlannedRequest::Put(SentContext::Nothing)));
    plan.steps.extend((0..Plan::KEYS).map(put));
    plan.steps.push((VirtualTime(2 * timeout), losing(20)));
    let count = PlannedRequest::Count { again: false };
    for key in 0..Plan::KEYS {
        let (at, gap) = ((3 + 3 * u64::from(key)) * timeout, leg * u64::from(key) / 3);
        let read = PlannedRequest::GetConsistent;
        let steps = [(at, read), (at + gap, count), (at + 2 * timeout, read)];
        plan.steps.extend(steps.map(|(at, planned)| (VirtualTime(at), ask(key, planned))));
    }
}

#[test]
fn a_repair_that_passes_a_promise_is_caught() {
    catch(Mutation::RepairPassesRounds, &[Invariant::RegisterLinearizable], &BOUNDS, first_rounds);
}

#[test]
fn a_repair_of_a_page_that_passes_a_promise_is_caught() {
    catch(Mutation::RepairPassesRounds, &[Invariant::RegisterLinearizable], &BOUNDS, |plan| {
        first_rounds(plan);
        let part = TablePart::WHOLE_COLLECTION;
        for (_, planned) in requests(plan) {
            if *planned == PlannedRequest::GetConsistent {
                *planned = PlannedRequest::Page { part, consistent: true };
            }
        }
    });
}

/// Most writes are updates of a counter.
fn counters(plan: &mut Plan) {
    registers(plan);
    for (_, planned) in requests(plan).filter(|(number, _)| number % 8 > 0) {
        if matches!(planned, PlannedRequest::PutIf(_) | PlannedRequest::DeleteIf(_)) {
            *planned = PlannedRequest::Count { again: false };
        }
    }
}

#[test]
fn an_update_that_is_applied_again_is_caught() {
    let expected = [Invariant::RegisterLinearizable];
    catch(Mutation::UpdateAppliedAgain, &expected, &BOUNDS, counters);
}

/// Turns every other read into a strongly consistent page.
fn paged(plan: &mut Plan) {
    for (number, planned) in requests(plan).filter(|(number, _)| number % 2 == 0) {
        if matches!(planned, PlannedRequest::Get | PlannedRequest::GetConsistent) {
            let part = match number % 4 {
                0 => TablePart::All { limit: 1 + number as u32 % 3 },
                _ => TablePart::WHOLE_COLLECTION,
            };
            *planned = PlannedRequest::Page { part, consistent: true };
        }
    }
}

#[test]
fn a_page_of_fewer_answers_is_caught() {
    let expected = [Invariant::AcknowledgedIsRead, Invariant::NoResurrection];
    catch(Mutation::PageOfFewer, &expected, &BOUNDS, |plan| {
        last_writer_wins(plan);
        paged(plan);
    });
}

#[test]
fn a_page_that_does_not_wait_for_its_repairs_is_caught() {
    let expected = [Invariant::RealTimeOrder, Invariant::NoResurrection];
    catch(Mutation::PageNotRepaired, &expected, &BOUNDS, |plan| {
        linearizable(plan);
        paged(plan);
    });
}

/// Shrinks the first plan that fails, and checks that its scenario repeats the run.
fn shrunk_failure(bounds: &Bounds) -> Plan {
    let mut plans = (0..SEEDS).map(|seed| Plan::of_seed(seed, bounds));
    let found = plans.find_map(|plan| Some((run(&plan).verdict.err()?, plan)));
    let (violation, plan) = found.expect("the mistake is caught");
    let short = shrink(&plan, &violation);
    let again = run(&short).verdict.expect_err("it still fails");
    assert_eq!(again.invariant, violation.invariant);

    let scenario = to_scenario(&short, Some(&again));
    assert!(scenario.contains(&violation.invariant.to_string()), "{scenario}");
    let mut session = ringscope_scenario::Session::default();
    session.run_script(&format!("{scenario}---\n")).expect("the scenario runs");
    let (replayed, original) = (session.world().expect("it begins one"), run::traced(&short));
    let original = original.expect("nothing panics");
    assert_eq!(replayed.trace().digest(), original.trace().digest(), "{scenario}");
    short
}

/// Plans can be shrunk because a request depends only on its step, not on the rest of the plan.
#[test]
fn a_violation_is_shrunk_to_a_short_scenario() {
    with_mutation(Mutation::OneVoteLess, || {
        let short = shrunk_failure(&Bounds { ops: 60, ..BOUNDS });
        assert!(short.steps.len() < 15, "{} steps", short.steps.len());
    });
}

#[test]
fn a_read_that_does_not_wait_for_a_proposal_is_caught() {
    catch(Mutation::ReadPassesProposal, &[Invariant::AcknowledgedIsRead], &BOUNDS, |plan| {
        last_writer_wins(plan);
        contended(plan, 20);
    });
}

#[test]
fn a_proposal_that_stays_undecided_is_caught() {
    catch(Mutation::ProposalLeftUndecided, &[Invariant::Convergence], &BOUNDS, |plan| {
        last_writer_wins(plan);
        plan.steps.insert(0, (VirtualTime::ZERO, losing(30)));
    });
}
