//! The status after a command that sends no request.

use super::scene::Scene;
use crate::cluster::faults::split_words;
use crate::story::{Status, Tone};
use crate::text;
use crate::text::counts;
use ringscope_engine::sim::{Alteration, Archiving, Command};

pub(crate) fn of_command(command: &Command, scene: &Scene) -> Option<Status> {
    let with_faults = |title: String| {
        let faults = scene.trouble.in_force(&scene.nodes).into_iter().map(|fault| fault.words);
        Some(match faults.reduce(|all, next| all + " · " + &next) {
            Some(faults) => Status::new(Tone::Warn, title, faults),
            None => Status::new(Tone::Plain, title, text!("No fault is active.")),
        })
    };
    let mut detail = String::new();
    let title = match command {
        Command::Split(split) => {
            let detail = split_words(split, scene.seats());
            return Some(Status::new(Tone::Warn, text!("Network partitioned"), detail));
        }
        Command::Pause(node) => return with_faults(text!("Paused: {node}", node)),
        Command::Resume(node) => return with_faults(text!("Resumed: {node}", node)),
        Command::Heal => return with_faults(text!("Network healed").into()),
        Command::Slow { .. }
        | Command::SetLink { .. }
        | Command::SetClock { .. }
        | Command::SetRegionFault(..)
        | Command::Fail(_)
        | Command::Stale(..) => return with_faults(text!("Faults changed").into()),
        Command::CrashCoordinators => text!("Transaction coordinators crashed").into(),
        Command::Divide(key) => text!("Split requested at {key}", key),
        Command::HandOver(order) => text!("Handover requested from {node}", node = order.from),
        Command::DefineTable(schema) => {
            detail = text!("Partition key: {key}.", key = schema.partition_key.name);
            if let Some(key) = &schema.sort_key {
                detail = detail + " " + &text!("Sort key: {key}.", key = key.name);
            }
            text!("Table {table} created", table = schema.name)
        }
        Command::Alter(table, change) => {
            detail = alteration(change);
            text!("Table {table} changed", table)
        }
        Command::Fill(fill) => {
            let items = counts::items(fill.count as usize);
            let title = text!("Added to {table}: {items}", table = fill.table, items);
            let detail = text!("Find items in Data, or send them traffic in Load.");
            return Some(Status::new(Tone::Good, title, detail));
        }
        Command::Replicate(table, _) => text!("Regions of {table} changed", table),
        Command::DropTable(table) => text!("Table {table} deleted", table),
        Command::Archive(Archiving::CreateBackup { table, .. }) => {
            text!("Backing up {table}", table)
        }
        Command::Archive(Archiving::Restore { name, .. }) => {
            text!("Restoring {table}", table = name)
        }
        Command::Archive(Archiving::DeleteBackup(_)) => text!("Backup deleted").into(),
        Command::SetQuorum { r, w } => text!("Quorums changed: R = {r}, W = {w}", r, w),
        Command::SetNetwork(network) => text!("Network changed to {network}", network),
        Command::SetModes(_)
        | Command::SetCapacity(_)
        | Command::SetNodeCapacity(..)
        | Command::SetRouting(_)
        | Command::SetCoordinator(_) => text!("Settings changed").into(),
        _ => return None,
    };
    Some(Status::new(Tone::Plain, title, detail))
}

fn alteration(change: &Alteration) -> String {
    match change {
        Alteration::AddIndex(index) => text!("Index {name} was added.", name = index.name),
        Alteration::DropIndex(name) => text!("Index {name} was deleted.", name),
        Alteration::TimeToLive(Some(it)) => {
            text!("Its TTL attribute is {name}.", name = it.attribute)
        }
        Alteration::TimeToLive(None) => text!("TTL is off.").into(),
        Alteration::PointInTimeRecovery(Some(_)) => text!("Point-in-time recovery is on.").into(),
        Alteration::PointInTimeRecovery(None) => text!("Point-in-time recovery is off.").into(),
        Alteration::Stream(Some(_)) => text!("Its stream is on.").into(),
        Alteration::Stream(None) => text!("Its stream is off.").into(),
        Alteration::CloseShards { .. } => text!("Its stream has new shards.").into(),
        Alteration::Describe(..) => text!("It has new settings.").into(),
    }
}
