//! Mistakes in the leader protocol.

use ringscope_engine::base::with_asserted_mutation;
use ringscope_engine::protocol::ReplicationMode;

use super::*;

fn plan_of(seed: u64) -> Plan {
    // Leases are tested by quiet runs, in which the other side can write; disks by many crashes.
    let (replication, faults) = (ReplicationMode::Leader, [0, 20][seed as usize % 2]);
    let bounds = Bounds { replication, ops: 300, faults, nodes: Some(3), indexes: 30, ..BOUNDS };
    Plan { is_repeated: false, ..Plan::of_seed(seed, &bounds) }
}

#[test]
fn campaigns_catch_each_mistake_of_leaders() {
    let is_caught = |mutation: Mutation| {
        (0..2_000).any(|seed| {
            let plan = plan_of(seed);
            let Err(violation) = with_mutation(mutation, || run(&plan)).verdict else {
                return false;
            };
            assert_eq!(run(&plan).verdict, Ok(()), "seed {seed} fails without {mutation:?}");
            println!("{mutation:?}, seed {seed}: {violation}");
            true
        })
    };
    let mistakes = Mutation::OF_LEADERS.into_iter().chain([Mutation::UncommittedRead]);
    let missed: Vec<_> = Sweep::Large.sample(mistakes).filter(|it| !is_caught(*it)).collect();
    assert_eq!(missed, []);
}

#[test]
#[cfg_attr(not(debug_assertions), ignore = "the invariants are not checked")]
fn invariants_stop_a_mistake_at_its_cause() {
    let of_quorums = |seed| Plan::of_seed(seed, &BOUNDS);
    let mistakes = [
        (Mutation::StaleLogElected, plan_of as fn(u64) -> Plan, "leader"),
        (Mutation::MinorityDecides, of_quorums, "lets a minority decide"),
        (Mutation::AckBeforeDurable, of_quorums, "promises before it is durable"),
    ];
    for (mutation, plan, cause) in mistakes {
        let is_stopped = |seed| {
            let verdict = with_asserted_mutation(mutation, || run(&plan(seed))).verdict;
            verdict.is_err_and(|it| it.invariant == Invariant::NoPanic && it.what.contains(cause))
        };
        assert!((0..SEEDS).any(is_stopped), "{mutation:?}");
    }
}
