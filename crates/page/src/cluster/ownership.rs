//! A change of ownership as the page shows it: its stage, the nodes it waits for, and the token
//! ranges that change owner.

use crate::item::stored_items;
use crate::session::forecast::{Plan, requested_change, title};
use crate::session::{PageSession, Query};
use crate::text;
use crate::text::counts::names;
use ringscope_engine::base::{ClientId, NodeId, Result};
use ringscope_engine::protocol::Capability;
use ringscope_engine::ring::{Change, ChangeStage, PreferenceLists, Swap};
use ringscope_engine::sim::World;
use ringscope_scenario::{Line, cluster_commands};

/// A part of the ring in which one node replaces another as a replica.
#[derive(Clone, Debug, PartialEq)]
pub struct Stretch {
    /// The start, in turns.
    pub from: f64,
    /// The end, in turns.
    pub to: f64,
    pub swap: Swap,
    /// Number of items there on the old replica, and on the new one.
    pub items: [u32; 2],
}

impl Stretch {
    /// The share of the items that the new replica has already.
    pub fn share(&self) -> f64 {
        let [old, new] = self.items.map(f64::from);
        if old == 0.0 { 1.0 } else { (new / old).min(1.0) }
    }
}

/// The change in progress.
#[derive(Clone, Debug, PartialEq)]
pub struct ChangeInProgress {
    pub change: Change,
    pub stage: ChangeStage,
    pub step: u32,
    pub steps: u32,
    /// Number of token ranges that change owner.
    pub ranges: usize,
    pub stretches: Vec<Stretch>,
}

/// The state of all changes of ownership.
#[derive(Clone, Debug, PartialEq)]
pub struct OwnershipChanges {
    pub epoch: u32,
    pub moving: Option<ChangeInProgress>,
    pub queue: Vec<String>,
    pub leaving: Vec<NodeId>,
    /// The nodes that are down, and without which nothing goes on.
    pub awaited: Vec<NodeId>,
    /// The nodes that are leaving, or whose removal was requested.
    pub removed: Vec<NodeId>,
    /// Nodes that do not use the current ring yet, including those that are down.
    pub behind: Vec<NodeId>,
}

impl OwnershipChanges {
    /// Returns none if nothing changes. `waits_for` are the nodes at which the current change is stuck.
    pub fn of(world: &World, waits_for: &[NodeId]) -> Option<Self> {
        let lists = world.preference_lists();
        let topology = lists.topology();
        let changes = topology
            .underway
            .iter()
            .map(|it| &it.change)
            .chain(topology.queue.iter().map(|it| &it.1));
        let removed = changes
            .filter_map(|it| if let Change::Remove { node } = it { Some(*node) } else { None });
        world.is_changing().then(|| Self {
            epoch: topology.epoch.0,
            moving: ChangeInProgress::of(world, lists),
            queue: topology.queue.iter().map(|(_, change)| title(change)).collect(),
            leaving: topology.leaving.clone(),
            awaited: awaited(world, waits_for),
            removed: removed.chain(topology.leaving.iter().copied()).collect(),
            behind: lists
                .members()
                .iter()
                .copied()
                .filter(|node| is_behind(world, *node))
                .collect(),
        })
    }

    /// Describes the current change, and the nodes that are not yet on the current ring.
    pub fn words(&self) -> String {
        match &self.awaited[..] {
            [] => {}
            nodes if nodes == self.leaving => {
                return text!(
                    "Removed from the ring, but down: {leaving}. A node leaves only after it has handed over its data. Restart it, or give up its data.",
                    leaving = names(nodes)
                );
            }
            nodes => {
                return text!(
                    "The change of the ring cannot go on while these nodes are down: {nodes}.",
                    nodes = names(nodes)
                );
            }
        }
        let behind = match self.behind.as_slice() {
            [] => String::new(),
            nodes => {
                let nodes = names(nodes);
                format!(" {}", text!("Not yet on the current ring: {nodes}.", nodes))
            }
        };
        let now = match (&self.moving, self.leaving.as_slice()) {
            (Some(moving), _) => moving.words(),
            (None, []) => text!("Nodes are agreeing on the new ring.").to_owned(),
            (None, leaving) => {
                text!("{leaving} transfers its data, then leaves.", leaving = names(leaving))
            }
        };
        now + &behind
    }
}

fn awaited(world: &World, waits_for: &[NodeId]) -> Vec<NodeId> {
    let topology = world.preference_lists().topology();
    let is_down = |node: &NodeId| !world.is_up(*node);
    match topology.underway.is_none() && topology.queue.is_empty() {
        true if topology.leaving.iter().all(is_down) => topology.leaving.clone(),
        true => Vec::new(),
        false => waits_for.iter().copied().filter(is_down).collect(),
    }
}

fn is_behind(world: &World, node: NodeId) -> bool {
    let epoch = world.preference_lists().epoch();
    world.node(node).is_none_or(|it| it.lists().epoch() != epoch)
}

impl ChangeInProgress {
    fn of(world: &World, lists: &PreferenceLists) -> Option<Self> {
        let underway = lists.topology().underway.as_ref()?;
        let ring = lists.ring();
        let mut counts = vec![[0u32; 2]; ring.vnodes().len()];
        for (node, key, _) in stored_items(world).filter(|(.., held)| held.live().next().is_some())
        {
            let at = ring.successor(key.position);
            if let Some(swap) = lists.planned_swap(at) {
                // From the stage `Read` on, `planned_swap` returns the swap in reverse. Corrected
                // below.
                counts[at][0] += u32::from(node == swap.leaves);
                counts[at][1] += u32::from(node == swap.joins);
            }
        }
        let have_moved = underway.stage == ChangeStage::Read;
        let mut stretches: Vec<Stretch> = Vec::new();
        let mut ranges = 0;
        for (at, [left, joined]) in counts.into_iter().enumerate() {
            let Some(Swap { leaves, joins }) = lists.planned_swap(at) else { continue };
            ranges += 1;
            let (swap, items) = match have_moved {
                true => (Swap { leaves: joins, joins: leaves }, [joined, left]),
                false => (Swap { leaves, joins }, [left, joined]),
            };
            let to = ring.vnodes()[at].token.turn();
            let from = to - ring.width(at);
            // Neighbouring ranges with the same swap are drawn as one.
            match stretches.last_mut() {
                Some(last) if last.swap == swap && (last.to - from).abs() < 1e-9 => {
                    last.to = to;
                    last.items = [last.items[0] + items[0], last.items[1] + items[1]];
                }
                _ => stretches.push(Stretch { from, to, swap, items }),
            }
        }
        let (step, steps) = (underway.steps_done + 1, underway.steps());
        let change = underway.change.clone();
        Some(Self { change, stage: underway.stage, step, steps, ranges, stretches })
    }

    /// Number of items that new replicas have already, and that they will have in the end.
    pub fn items(&self) -> [u32; 2] {
        let add = |sum: [u32; 2], it: &Stretch| {
            [sum[0] + it.items[1].min(it.items[0]), sum[1] + it.items[0]]
        };
        self.stretches.iter().fold([0, 0], add)
    }

    pub fn words(&self) -> String {
        let mut owners: Vec<NodeId> = self.stretches.iter().map(|it| it.swap.joins).collect();
        owners.sort();
        owners.dedup();
        let new = names(&owners);
        let [there, all] = self.items();
        match self.stage {
            ChangeStage::Prepare => text!("Sending the new ring to all nodes.").to_owned(),
            ChangeStage::Write => text!(
                "Writes go to the old and the new replicas, and need W acknowledgements from each \
                 group. New replicas: {new}.",
                new
            ),
            ChangeStage::Stream if all == 0 => {
                text!("The token ranges that move have no items to copy.").to_owned()
            }
            ChangeStage::Stream if owners.len() == 1 => {
                text!("{new} is copying its data: {there} of {all} items.", new, there, all)
            }
            ChangeStage::Stream => {
                text!("{new} are copying their data: {there} of {all} items.", new, there, all)
            }
            ChangeStage::Read => text!(
                "Reads go to the new replicas. Writes still go to both the old and the new ones."
            )
            .to_owned(),
        }
    }
}

/// The forecast for a command; none if it moves no token ranges, as in a cluster with leaders. An error
/// if the command cannot run now.
pub struct PlanOf<'a>(pub &'a Line);

impl Query for PlanOf<'_> {
    type View = Result<Option<Plan>>;

    fn view(self, session: &PageSession) -> Self::View {
        self.plan(session).map_err(|mut error| {
            error.message = session.ring_names().explained(error.message);
            error
        })
    }
}

impl PlanOf<'_> {
    fn plan(&self, session: &PageSession) -> Result<Option<Plan>> {
        let commands = cluster_commands(session.history(), self.0, ClientId(0))?;
        let change = commands
            .iter()
            .find_map(requested_change)
            .filter(|_| session.world().has(Capability::Tokens));
        change.map(|change| Ok(Plan::in_world(session.world(), change)?.0)).transpose()
    }
}
