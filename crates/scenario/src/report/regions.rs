//! The report on global tables.

use std::fmt::Write as _;

use crate::keys::item_key;
use ringscope_engine::base::{Error, Result, counted};
use ringscope_engine::data::TableName;
use ringscope_engine::global::{GlobalTable, Replication};
use ringscope_engine::sim::World;
use ringscope_engine::storage::{Held, ItemKey};

/// Reports on all global tables, on one, or on one item in each region.
pub(super) fn regions(world: &World, table: Option<&str>, key: Option<&str>) -> Result<String> {
    let Some(name) = table else {
        let Some(replication) = world.replication() else {
            return Ok("no global tables\n".to_owned());
        };
        return Ok(replication.tables().iter().map(|it| of_table(replication, it)).collect());
    };
    let found = world.replication().zip(world.global_table(&TableName::new(name)?));
    let (replication, global) = found.ok_or_else(|| {
        Error::not_found(format!(
            "{name} is not a global table: give it regions, such as: replicate {name} us-east-1 \
             eu-west-1"
        ))
    })?;
    Ok(match key {
        Some(key) => of_item(world, global, &item_key(world, name, key)?),
        None => of_table(replication, global),
    })
}

fn of_table(replication: &Replication, global: &GlobalTable) -> String {
    let name = &global.name;
    let pending = counted(replication.pending(name), "item");
    let mut text =
        format!("{name}: {} consistency, {pending} not replicated\n", global.consistency);
    for region in global.voters() {
        let role = match global.replica(region) {
            Some(_) if region == global.home() => "home",
            Some(replica) if replica.is_filled => "replica",
            Some(_) => "backfilling",
            None => "witness",
        };
        let _ = write!(text, "  {region}: {role}");
        if let Some(fault) = replication.links().fault_of(region) {
            let _ = write!(text, ", {fault}");
        }
        for latency in replication.latencies() {
            if (&latency.table, latency.to) == (name, region) {
                let took = latency.took.readable();
                let _ = write!(text, "; ReplicationLatency from {}: {took}", latency.from);
            }
        }
        text.push('\n');
    }
    text
}

/// Writes the newest version that any replica in each region stores.
fn of_item(world: &World, global: &GlobalTable, key: &ItemKey) -> String {
    let line = |region| {
        let replicas = world.replicas(&global.key_in(key, region));
        let held = replicas.iter().filter_map(|replica| replica.held.as_ref());
        let item = held.map(Held::newest).max_by_key(|version| version.stamp);
        let item = item.and_then(|version| version.item.as_ref());
        format!("{region}: {}\n", item.map_or("no item".to_owned(), |item| item.to_json()))
    };
    global.replicas.iter().map(|replica| line(replica.region)).collect()
}
