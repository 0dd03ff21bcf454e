//! The report on backups and restores.

use std::fmt::Write as _;

use ringscope_engine::backup::{Backup, Task};
use ringscope_engine::base::{NodeId, counted};
use ringscope_engine::sim::World;

/// Lists all backups, all tables with point-in-time recovery, and the restores in progress, one per
/// line.
pub(super) fn backups(world: &World) -> String {
    let mut text = String::new();
    for Backup { id, name, schema, created, content } in world.backups() {
        let _ = write!(text, "{id} {name} of {} at {created}: ", schema.name);
        let _ = match content {
            Some(content) => {
                let items = counted(content.rows.len(), "item");
                writeln!(text, "{items}, {}", counted(content.bytes, "byte"))
            }
            None => writeln!(text, "in progress"),
        };
    }
    for schema in world.tables() {
        if let Some(earliest) = world.earliest_restorable(schema) {
            let (name, now) = (&schema.name, world.date());
            let _ = writeln!(text, "{name} can be restored to any time from {earliest} to {now}");
        }
    }
    for job in world.archive().jobs() {
        if let Task::Restore(schema) = &job.task {
            let _ = write!(text, "{} is being restored", schema.name);
            if let Some((written, all)) = job.progress() {
                let _ = write!(text, ", {written} of {} written", counted(all, "item"));
            }
            text.push('\n');
        }
    }
    text
}

/// Writes how many old versions a node keeps for point-in-time recovery; empty if it keeps none.
pub(super) fn remembered(world: &World, node: NodeId) -> String {
    match world.remembered(node) {
        (0, _) => String::new(),
        (versions, bytes) => {
            let versions = counted(versions, "old version");
            format!(", {versions}, {}", counted(bytes, "byte"))
        }
    }
}
