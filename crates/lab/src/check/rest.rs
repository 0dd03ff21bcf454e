//! Checks the end of a run: all faults are healed, and only background work is left.

use super::known::Known;
use std::collections::BTreeSet;

use super::{Checker, Verdict};
use crate::{Invariant, Plan, Situation};
use ringscope_engine::base::NodeId;
use ringscope_engine::causality::Stamp;
use ringscope_engine::protocol::MessageKind;
use ringscope_engine::sim::{NodeRole, World};
use ringscope_engine::storage::{Held, ItemKey, Version};

/// Returns why a world is not at rest; none if it is.
///
/// At rest, all requests are answered, all nodes are up, rebuilt and trusted, no hints, proposals and
/// index updates are left, every owner of an item or index entry holds the same versions, and no other
/// node holds any.
pub(crate) fn why_not_at_rest(world: &World) -> Option<String> {
    if world.outstanding_count() > 0 {
        return Some(format!("{} requests have no response", world.outstanding_count()));
    }
    if let Some((node, owner, key, _)) = world.hints().next() {
        return Some(format!("{node} still stores a hint of {key} for {owner}"));
    }
    if let Some((node, owner, key, _)) = world.index_updates().next() {
        return Some(format!("{node} has an unacknowledged index update of {key} for {owner}"));
    }
    if let Some(why) = unrest_of_partitions(world) {
        return Some(why);
    }
    for table in world.tables() {
        for index in table.indexes.iter().filter(|index| index.is_global()) {
            if let Some(node) = world.filling(table, index).next() {
                return Some(format!("{node} is still backfilling {}", index.name));
            }
        }
    }
    let topology = world.preference_lists().topology();
    if !topology.is_settled() {
        return Some(format!("in {} the topology is still changing", topology.epoch));
    }
    for status in world.node_statuses() {
        let node = status.node;
        let standing = match status.standing {
            NodeRole::Member => "",
            NodeRole::Gone | NodeRole::Replaced => continue,
            NodeRole::Joining => "is still joining",
            NodeRole::Leaving => "is still leaving",
        };
        let epoch = world.node(node).map(|node| node.lists().epoch());
        let why = match () {
            () if !status.up => "is down",
            () if !status.whole => "is not rebuilt",
            () if status.paused => "is paused",
            () if status.unsynced > 0 => "still writes to its disk",
            () if epoch.is_some_and(|it| it != topology.epoch) => "has an earlier topology",
            () if !standing.is_empty() => standing,
            () => "",
        };
        if !why.is_empty() {
            return Some(format!("{node} {why}"));
        }
        if let Some((key, _)) = world.store(node).and_then(|store| store.proposals().iter().next())
        {
            return Some(format!("{node} has an undecided proposal of {key}"));
        }
        if status.requests > 0 {
            return Some(format!("{node} has {} unfinished requests", status.requests));
        }
        if let Some(peer) = status.suspects.first() {
            return Some(format!("{node} suspects {peer}"));
        }
    }
    if world.replicas_agree() {
        return None;
    }
    let keys: BTreeSet<ItemKey> = world.stored().map(|(_, key, _)| key.clone()).collect();
    keys.into_iter().find_map(|key| {
        let mut replicas = world.replicas(&key).into_iter();
        let wrong = replicas.find(|replica| replica.place.is_none() || replica.stale)?;
        let why = if wrong.stale { "lacks a version of" } else { "is not a replica, but has" };
        Some(format!("{} {why} {key}", wrong.node))
    })
}

/// With leaders, all orders have to be carried out, and all replicas asleep with the same committed log.
fn unrest_of_partitions(world: &World) -> Option<String> {
    if let Some(partition) = world.directory().unsettled().next() {
        return Some(format!("{} still has to change", partition.id));
    }
    world.directory().all().find_map(|partition| {
        let replicas = world.partition_replicas(partition.id);
        let end = replicas.iter().map(|replica| replica.log.last().index).max()?;
        let busy = replicas.iter().find(|it| !it.is_asleep || it.committed < end)?;
        Some(format!(
            "{} is not idle in {}, with {} of {end} entries",
            busy.node, partition.id, busy.committed
        ))
    })
}

/// Returns the first difference between an index and its table, if any.
pub(crate) fn index_lag(world: &World) -> Option<String> {
    world.tables().find_map(|table| {
        let mut indexes = table.indexes.iter();
        let error =
            indexes.find_map(|index| world.index_errors(table, index).into_iter().next())?;
        let describe = |version: Option<Version>| match version {
            None => "nothing".to_owned(),
            Some(Version { stamp, item: None, .. }) => format!("a tombstone {stamp}"),
            Some(Version { stamp, .. }) => stamp.to_string(),
        };
        let (wanted, found) = (describe(error.wanted), describe(error.found));
        Some(format!("index entry {} is {found}, but should be {wanted}", error.entry))
    })
}

impl Checker {
    /// Returns the difference between an index and its table, if it is still allowed. After the loss
    /// of a disk, or if an index was dropped and added again, background work has to find it.
    pub fn lag(&self, world: &World) -> Option<String> {
        (self.guarantees.lost_disks > 0 || self.any_index_dropped)
            .then(|| index_lag(world))
            .flatten()
    }

    /// Checks a world at rest.
    ///
    /// # Errors
    /// If an invariant does not hold.
    pub fn check_rest(&mut self, world: &World) -> Verdict {
        let forwarded = world.traffic().of(MessageKind::Forward).messages > 0;
        self.coverage.add_if(forwarded, Situation::Forwarded);
        for node in (0..world.config().nodes).map(NodeId) {
            self.demand(world.store_adds_up(node), Invariant::StateAtRest, || {
                format!("the data of {node} differ from a replay of its commit log")
            })?;
        }
        self.expires = world.tables().any(|table| table.expiry.is_some());
        if let Some(why) = index_lag(world) {
            return self.fail(Invariant::IndexEqualsTable, || why);
        }
        (0..Plan::KEYS).try_for_each(|key| {
            let name = &self.items[usize::from(key)].key;
            let held = world.replicas(name).into_iter().next();
            let held = held.and_then(|replica| replica.held);
            self.check_item(key, held.as_ref())
        })?;
        // Last, because the checks before it name the cause more exactly.
        self.check_replaced()?;
        self.check_registers()
    }

    fn check_item(&self, key: u8, held: Option<&Held>) -> Verdict {
        let item = &self.items[usize::from(key)];
        for version in held.map_or(&[][..], Held::versions) {
            let is_its = |known: &Known| {
                known.stamp == Some(version.stamp) || self.is_ballot(key, version.stamp)
            };
            let is_right = |known: &Known| is_its(known) && known.writes(version.item.as_ref());
            let is_known = self.writer(key, version.dot()).is_some_and(is_right)
                || item.unreported_tombstones.contains_key(&version.dot());
            self.demand(is_known, Invariant::NothingInvented, || {
                let (key, stamp) = (&item.key, version.stamp);
                format!("at the end {key} has {stamp}, but no request wrote that content")
            })?;
        }
        let context = held.map(Held::context).unwrap_or_default();
        for write in item.writes.values() {
            let known = self.known(*write);
            let Some(stamp) = known.stamp else { continue };
            let is_kept = match self.keeps_siblings {
                true => context.contains(stamp.dot) || self.is_collected(key, stamp.dot),
                false => {
                    let found = held.map(Held::stamp);
                    found >= Some(stamp) || self.is_excused(key, stamp, found)
                }
            };
            if !is_kept {
                self.check_may_go(key, known, stamp, held)?;
            }
        }
        self.check_expired(key, held)?;
        self.check_nothing_came_back(key, held)
    }

    /// Checks whether a write may be missing at the end, with no version that replaced it.
    fn check_may_go(&self, key: u8, known: &Known, stamp: Stamp, held: Option<&Held>) -> Verdict {
        let survives = self.guarantees.keeps_writes();
        let is_acknowledged = self.items[usize::from(key)]
            .acknowledged
            .iter()
            .any(|write| self.known(*write).stamp == Some(stamp));
        let invariant = match () {
            () if survives && is_acknowledged => Invariant::AcknowledgedSurvives,
            () if self.guarantees.lost_disks == 0 && known.is_durable => Invariant::DurableSurvives,
            () => return Ok(()),
        };
        let is_back = self.is_resurrection(key, stamp, held.map(Held::stamp));
        let invariant = if is_back { Invariant::NoResurrection } else { invariant };
        self.fail(invariant, || {
            let found = held.map_or("nothing".to_owned(), |held| held.stamp().to_string());
            let key = &self.items[usize::from(key)].key;
            format!("at the end {key} has {found}, but {stamp} was written")
        })
    }

    /// Checks that no version is there whose tombstone was collected.
    fn check_nothing_came_back(&self, key: u8, held: Option<&Held>) -> Verdict {
        let item = &self.items[usize::from(key)];
        for (version, _) in held.into_iter().flat_map(Held::live) {
            let back = item.collected.iter().find(|collected| {
                let is_below = match &version.context {
                    None => version.stamp < **collected,
                    Some(_) => self.is_replaced_by(key, version.stamp, **collected),
                };
                is_below && self.is_resurrection(key, **collected, Some(version.stamp))
            });
            if let Some(collected) = back {
                return self.fail(Invariant::NoResurrection, || {
                    let stamp = version.stamp;
                    format!(
                        "{} has {stamp} again, which the tombstone {collected} had deleted",
                        item.key
                    )
                });
            }
        }
        Ok(())
    }

    fn is_replaced_by(&self, key: u8, stamp: Stamp, delete: Stamp) -> bool {
        let context = self.writer(key, delete.dot).and_then(|known| known.context.as_ref());
        context.is_some_and(|context| context.contains(stamp.dot))
    }
}
