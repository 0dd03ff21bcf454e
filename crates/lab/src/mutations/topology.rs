//! Tests that deliberate mistakes in ownership changes violate an invariant. Without the mistake
//! the same runs must pass.

use super::{BOUNDS, catch, unrepaired};
use crate::*;
use ringscope_engine::base::{ClientId, Duration, Mutation, NodeId, VirtualTime, with_mutation};
use ringscope_engine::protocol::{Interval, Modes, ReadRepair, Switch};
use ringscope_engine::ring::{
    Change, ChangeId, OperatorRequest, PreferenceLists, Swap, Topology, Weight, Zone,
};
use ringscope_engine::sim::{ClusterConfig, Command, LinkFault, NetworkPreset};

/// Every run changes the topology.
const CHANGING: Bounds = Bounds { changes: 100, ops: 300, ..BOUNDS };

/// Versions spread by little else than quorums, so that a replica that misses one lacks it for a
/// while.
fn bare(plan: &mut Plan) {
    unrepaired(plan);
    plan.steps.retain(|(_, step)| !matches!(step, Step::Fault(Command::Wipe(_))));
}

const STALE: [Invariant; 3] =
    [Invariant::AcknowledgedIsRead, Invariant::AcknowledgedIsSeen, Invariant::AcknowledgedSurvives];

#[test]
fn a_pending_owner_that_counts_as_an_old_one_is_caught() {
    catch(Mutation::PendingCountsAsOld, &STALE, &CHANGING, bare);
}

#[test]
fn reads_that_move_too_early_are_caught() {
    catch(Mutation::ReadsMovedEarly, &STALE, &CHANGING, bare);
}

#[test]
fn an_old_owner_that_is_dropped_too_early_is_caught() {
    catch(Mutation::OldOwnerDropped, &STALE, &CHANGING, bare);
}

/// The node that joins a cluster of three.
const D: NodeId = NodeId(3);
/// The node that conducts the change, as the first of the members.
const A: NodeId = NodeId(0);

fn join() -> OperatorRequest {
    OperatorRequest::Change(Change::Add { node: D, zone: Zone(0), weight: Weight::ONE })
}

/// A scripted run: D joins a cluster of three and displaces one owner of an item. Versions spread
/// only by requests and by the change itself, and each message takes 1 ms.
struct Script {
    plan: Plan,
    key: u8,
    clients: u16,
}

impl Script {
    /// Finds a ring and an item in which the nodes have the wanted roles. `is_wanted` gets the
    /// displaced owner and the two owners that stay, in the order of the preference list; all three
    /// are returned.
    fn begin(is_wanted: fn(NodeId, [NodeId; 2]) -> bool) -> (Self, NodeId, [NodeId; 2]) {
        let (gossip, anti_entropy) = (Interval::OFF, Interval::OFF);
        let (handoff, repair) = (Switch::Off, ReadRepair::Off);
        let modes = Modes { gossip, anti_entropy, handoff, repair, ..Modes::default() };
        let (network, timeout) = (NetworkPreset::Ideal, Duration::from_ms(100));
        for vnodes in 1..16 {
            let config =
                ClusterConfig { nodes: 3, vnodes, network, timeout, modes, ..Default::default() };
            let basis = config.basis();
            let begun = Topology::founded(&basis.first_ring(), basis).with(ChangeId(1), &join());
            let writing = begun.advanced().and_then(|prepared| prepared.advanced());
            let lists = PreferenceLists::of(writing.expect("it is at the stage of writes"));
            let plan = Plan::still(config);
            for key in 0..Plan::KEYS {
                let position = plan.key(key).position;
                let Some(Swap { leaves: displaced, .. }) = lists.swap_at(position) else {
                    continue;
                };
                let stay = lists.at(position).iter().copied().filter(|owner| *owner != displaced);
                let stay: Vec<NodeId> = stay.collect();
                if is_wanted(displaced, [stay[0], stay[1]]) {
                    return (Self { plan, key, clients: 0 }, displaced, [stay[0], stay[1]]);
                }
            }
        }
        panic!("no ring gives the parts like this");
    }

    fn step(&mut self, ms: u64, step: Step) {
        self.plan.steps.push((VirtualTime::ZERO + Duration::from_ms(ms), step));
    }

    fn give(&mut self, ms: u64, command: Command) {
        self.step(ms, Step::Fault(command));
    }

    /// Loses all messages from one node to another from now on.
    fn cut(&mut self, ms: u64, from: NodeId, to: NodeId) {
        let fault = LinkFault { loss: 100, ..LinkFault::default() };
        self.give(ms, Command::SetLink { between: Some((from, to)), fault, oneway: true });
    }

    fn mend(&mut self, ms: u64, from: NodeId, to: NodeId) {
        let fault = LinkFault::default();
        self.give(ms, Command::SetLink { between: Some((from, to)), fault, oneway: true });
    }

    /// Sends a request through a given coordinator. Clients use nodes in turn, so a new client
    /// first sends a read to each node before that one.
    fn ask(&mut self, ms: u64, coordinator: NodeId, request: PlannedRequest) {
        let (client, key) = (ClientId(self.clients), self.key);
        self.clients += 1;
        for _ in 0..coordinator.0 {
            self.step(ms, Step::ask(client, key, PlannedRequest::Get));
        }
        self.step(ms, Step::ask(client, key, request));
    }

    fn put(&mut self, ms: u64, coordinator: NodeId) {
        self.ask(ms, coordinator, PlannedRequest::Put(SentContext::Nothing));
    }

    /// Sends reads through every node, again and again.
    fn read(&mut self, ms: std::ops::Range<u64>) {
        ms.step_by(2).for_each(|ms| self.ask(ms, D, PlannedRequest::Get));
    }

    /// Checks that the mistake makes a read miss an acknowledged write, and that the run passes
    /// without it.
    fn catches(mut self, mutation: Mutation) {
        self.give(700, Command::SetModes(Modes::default()));
        self.plan.heal_at = VirtualTime::ZERO + Duration::from_ms(700);
        let correct = run(&self.plan);
        assert_eq!(correct.verdict, Ok(()), "it fails without {mutation:?}");
        assert!(correct.coverage.has(Situation::ChangeDone), "the change came to nothing");
        let verdict = with_mutation(mutation, || run(&self.plan)).verdict;
        let violation = verdict.expect_err("a mistake makes a difference");
        assert_eq!(violation.invariant, Invariant::AcknowledgedIsRead, "{violation}");
    }
}

/// The write reaches the displaced owner and one other, after the pending owner has fetched all
/// earlier data.
#[test]
fn writes_that_skip_the_pending_owner_are_caught() {
    let (mut script, displaced, [one, other]) =
        Script::begin(|_, [one, other]| (one == A) != (other == A));
    let holder = if one == A { other } else { one };
    script.give(1, Command::ChangeTopology(join()));
    // The conductor does not learn that D has fetched its data, so this stage lasts. D fetches A's
    // part from others after a timeout.
    script.cut(1, D, A);
    script.cut(190, displaced, A);
    script.put(190, displaced);
    // Reads move to the new owners. The displaced owner is paused, and messages from the other
    // owner that has the write do not reach D.
    script.give(196, Command::Pause(displaced));
    script.cut(196, holder, D);
    script.mend(196, D, A);
    script.read(197..450);
    script.catches(Mutation::PendingOwnerForgotten);
}

/// Before the change, the write reaches the displaced owner and the last of the others, which is
/// paused afterwards. The first of the others lacks it.
#[test]
fn streaming_from_any_single_owner_is_caught() {
    let (mut script, displaced, [stale, holder]) = Script::begin(|_, [_, holder]| holder != A);
    script.cut(1, displaced, stale);
    script.put(1, displaced);
    script.give(10, Command::Pause(holder));
    script.mend(10, displaced, stale);
    script.give(10, Command::ChangeTopology(join()));
    script.read(11..450);
    script.catches(Mutation::StreamedFromAnyone);
}

/// The displaced owner does not know of the change when it coordinates a write. One other owner,
/// which does know of it, votes for the write.
#[test]
fn a_vote_in_an_earlier_epoch_is_caught() {
    let (mut script, displaced, [one, other]) =
        Script::begin(|_, [one, other]| (one == A) != (other == A));
    let voter = if one == A { other } else { one };
    script.give(1, Command::ChangeTopology(join()));
    script.cut(1, A, displaced);
    script.cut(1, displaced, A);
    script.cut(1, D, displaced);
    script.cut(1, voter, displaced);
    script.mend(230, voter, displaced);
    script.mend(230, D, displaced);
    script.put(230, displaced);
    script.give(240, Command::Pause(voter));
    script.read(241..400);
    script.catches(Mutation::StaleEpochAccepted);
}
