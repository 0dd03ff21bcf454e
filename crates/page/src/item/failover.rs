//! The state of a failover. The status, the view Replicated log and the pace of playback read it here.

use super::leader_among;
use crate::text;
use ringscope_engine::base::NodeId;
use ringscope_engine::partition::{Partition, ReplicaRole, ReplicaStatus};
use ringscope_engine::sim::World;

/// Why a partition takes no writes, although it soon will.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Failover {
    /// The followers hear no leader, and their timers run.
    Silence,
    Candidate(NodeId),
    /// This node is elected, and waits for the end of the old lease.
    Elected(NodeId),
}

impl Failover {
    /// None if a leader reaches a majority, if no other replica does, or if the partition is idle.
    pub fn of(world: &World, partition: &Partition) -> Option<Self> {
        let replicas = world.partition_replicas(partition.id);
        let reaches_majority = |from: &&ReplicaStatus| {
            let is_cut = |to| world.faults().splits().iter().any(|it| it.cuts(from.node, to));
            let reached =
                replicas.iter().filter(|it| is_running(world, it.node) && !is_cut(it.node));
            is_running(world, from.node) && reached.count() > partition.nodes.len() / 2
        };
        if let Some(leader) = leader_among(&replicas).filter(reaches_majority) {
            return (leader.old_lease.0 > 0).then_some(Self::Elected(leader.node));
        }
        let mut awake = replicas.iter().filter(reaches_majority).filter(|it| !it.is_asleep);
        let candidate = awake.clone().find(|it| it.role == ReplicaRole::Candidate);
        awake.next().map(|_| candidate.map_or(Self::Silence, |it| Self::Candidate(it.node)))
    }

    pub fn words(self) -> String {
        match self {
            Self::Silence => {
                text!("No heartbeats arrive. Writes wait while the followers' timers run down.")
                    .into()
            }
            Self::Candidate(node) => {
                text!("{node} asks for votes. Writes wait for a leader.", node)
            }
            Self::Elected(node) => {
                text!(
                    "{node} is elected. Writes wait: the old leader may serve until its lease ends.",
                    node
                )
            }
        }
    }
}

pub(crate) fn is_running(world: &World, node: NodeId) -> bool {
    world.is_up(node) && !world.faults().is_paused(node)
}
