//! Comparison of two branches.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::history::repeat;
use super::{Branch, History, Moment};
use crate::base::{EventSeq, Result, VirtualTime};
use crate::data::Item;
use crate::protocol::Answer;
use crate::sim::{Command, EventKind, World};
use crate::storage::{Held, ItemKey};

/// Two branches side by side, each at its end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Comparison {
    /// The time of the fork; none if the runs have different origins.
    pub parted_at: Option<VirtualTime>,
    pub sides: [Side; 2],
    /// Items whose content differs, in the order of the ring.
    pub items: Vec<Difference>,
}

/// One of the two branches, from the fork on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Side {
    pub name: String,
    pub end: Moment,
    /// The commands that only this branch has.
    pub commands: Vec<Command>,
    /// Number of events since the fork.
    pub events: u64,
    pub answered: usize,
    pub failed: usize,
}

/// An item whose content differs. The content is what a read of all replicas would return, without
/// tombstones: one version, several siblings, or nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    pub key: ItemKey,
    pub contents: [Vec<Arc<Item>>; 2],
}

impl History {
    /// Compares two branches.
    ///
    /// # Errors
    /// If there is no branch of either name.
    pub fn compare(&self, names: [&str; 2]) -> Result<Comparison> {
        let [left, right] = [self.branch_named(names[0])?, self.branch_named(names[1])?];
        let is_same_run = left.root == right.root;
        let [left_run, right_run] = [left, right].map(|branch| branch.run.logged());
        let pairs = left_run.iter().zip(right_run);
        let common = pairs.take_while(|(a, b)| a == b).count();
        let common = if is_same_run { common } else { 0 };
        let next = [left_run, right_run].map(|run| run.get(common));
        let parts_at = next.iter().flatten().map(|step| step.happenings).min().unwrap_or(u64::MAX);
        let parted_at = next.iter().flatten().map(|step| step.at).min();
        let mut worlds = Vec::new();
        let sides = [left, right].map(|branch| {
            let (world, events, answers) = self.replay_since(branch, common, parts_at);
            worlds.push(world);
            Side {
                name: branch.name.clone(),
                end: branch.end,
                commands: branch.run.since(common).map(|step| step.command).collect(),
                events,
                answered: answers.len(),
                failed: answers.iter().filter(|failed| **failed).count(),
            }
        });
        let items = worlds[0].differences_from(&worlds[1]);
        Ok(Comparison { parted_at: parted_at.filter(|_| is_same_run), sides, items })
    }

    /// Returns the items that the cluster held when the run of the current branch began, each with
    /// what a read of all replicas would have returned.
    pub fn first_contents(&self) -> Vec<(ItemKey, Vec<Arc<Item>>)> {
        let world = self.world_before(1);
        contents(&world).into_iter().map(|(key, items)| (key.clone(), items)).collect()
    }

    /// Replays a branch from a checkpoint before the fork, which comes after this many commands and
    /// steps. Returns the world at the branch's end, the number of events since the fork, and for
    /// each response since then whether the request failed.
    fn replay_since(
        &self,
        branch: &Branch,
        commands: usize,
        happenings: u64,
    ) -> (World, u64, Vec<bool>) {
        let early = branch.stretches.partition_point(|id| {
            let start = self.stretches.get(*id).start;
            start.commands <= commands && start.happenings <= happenings
        });
        let (_, start, checkpoint) = self.last_checkpoint(&branch.stretches[..early]);
        let mut world = checkpoint.world(branch.run.up_to(start.commands));
        let mut from: Option<EventSeq> = None;
        let (mut answers, mut events) = (Vec::new(), 0);
        loop {
            let is_past = world.run().len() >= commands && world.happenings() >= happenings;
            if is_past && from.is_none() {
                world.take_events(Vec::new());
                from = Some(world.trace().end());
            }
            let is_end = world.run().len() == branch.run.len()
                && world.happenings() >= branch.end.happenings;
            // Events are counted and dropped in portions, so that a long run needs little memory.
            if is_end || world.trace().events().len() > 10_000 {
                let taken = world.take_events(Vec::new());
                if from.is_some() {
                    events += taken.len() as u64;
                    answers.extend(taken.iter().filter_map(|event| match &event.kind {
                        EventKind::Answered { answer, .. } => {
                            Some(matches!(answer, Answer::Failed(_)))
                        }
                        _ => None,
                    }));
                }
            }
            if is_end {
                return (world, events, answers);
            }
            repeat(&mut world, &branch.run);
        }
    }
}

impl World {
    /// Whether both have the same tables and backups by name, and the same content of each item.
    pub fn has_data_of(&self, other: &World) -> bool {
        let backups = |it: &World| -> Vec<_> {
            it.archive().backups().iter().map(|backup| backup.name.clone()).collect()
        };
        self.tables().map(|it| &it.name).eq(other.tables().map(|it| &it.name))
            && backups(self) == backups(other)
            && self.differences_from(other).is_empty()
    }

    /// Returns the items and index entries whose content differs, with that of this world first.
    pub fn differences_from(&self, other: &World) -> Vec<Difference> {
        differences(&contents(self), &contents(other))
    }
}

/// Returns every stored item with the content that a read of all replicas would return.
fn contents(world: &World) -> Vec<(&ItemKey, Vec<Arc<Item>>)> {
    let mut all: Vec<(&ItemKey, &Held)> =
        world.stored().map(|(_, key, held)| (key, held)).collect();
    all.sort_by(|a, b| a.0.cmp(b.0));
    all.chunk_by(|a, b| a.0 == b.0)
        .map(|of_one| {
            let versions = of_one.iter().flat_map(|(_, held)| held.versions().to_vec());
            let held = Held::of(versions).expect("what is held has a version");
            (of_one[0].0, held.live().map(|(_, item)| Arc::clone(item)).collect())
        })
        .collect()
}

fn differences(
    left: &[(&ItemKey, Vec<Arc<Item>>)],
    right: &[(&ItemKey, Vec<Arc<Item>>)],
) -> Vec<Difference> {
    let mut both: BTreeMap<&ItemKey, [&[Arc<Item>]; 2]> = BTreeMap::new();
    for (side, items) in [left, right].into_iter().enumerate() {
        items.iter().for_each(|(key, content)| both.entry(key).or_default()[side] = content);
    }
    both.retain(|_, [left, right]| left != right);
    let difference = |(key, contents): (&ItemKey, [&[Arc<Item>]; 2])| Difference {
        key: key.clone(),
        contents: contents.map(<[_]>::to_vec),
    };
    both.into_iter().map(difference).collect()
}
