//! Mistakes in the leader protocol.

use ringscope_engine::protocol::ReplicationMode;

use super::*;

#[test]
fn campaigns_catch_each_mistake_of_leaders() {
    let is_caught = |mutation: Mutation| {
        (0..2_000).any(|seed| {
            // Leases are tested by quiet runs, in which the other side can write; disks by many crashes.
            let (replication, faults) = (ReplicationMode::Leader, [0, 20][seed as usize % 2]);
            let bounds =
                Bounds { replication, ops: 300, faults, nodes: Some(3), indexes: 30, ..BOUNDS };
            let plan = Plan { is_repeated: false, ..Plan::of_seed(seed, &bounds) };
            let Err(violation) = with_mutation(mutation, || run(&plan)).verdict else {
                return false;
            };
            assert_eq!(run(&plan).verdict, Ok(()), "seed {seed} fails without {mutation:?}");
            println!("{mutation:?}, seed {seed}: {violation}");
            true
        })
    };
    let missed: Vec<_> = Mutation::OF_LEADERS
        .into_iter()
        .chain([Mutation::UncommittedRead])
        .filter(|it| !is_caught(*it))
        .collect();
    assert_eq!(missed, []);
}
