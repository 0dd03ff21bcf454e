//! The text of nodes' notes about indexes and expired items.

use std::fmt;

use super::event_text::{counted, list};
use crate::base::NodeId;
use crate::protocol::Note;

/// Writes a note about an index or an expired item.
///
/// # Panics
/// If the note is about something else.
pub(in crate::sim) fn write(f: &mut fmt::Formatter<'_>, node: NodeId, note: &Note) -> fmt::Result {
    match note {
        Note::Queues { entry, stamp, gone, to } => {
            let (to, change) = (list(to), if *gone { "delete" } else { "put" });
            write!(f, "{node} sends {to} an index update: {change} {entry}, version {stamp}")
        }
        Note::Fills { index } => write!(f, "{node} starts to backfill index {index}"),
        Note::Filled { index, items } => {
            let items = counted(*items, "item");
            write!(f, "{node} has backfilled index {index}: {items}")
        }
        Note::Discarded { table, items } => {
            write!(f, "{node} deletes {table} and {} in it", counted(*items, "version"))
        }
        Note::FoundMissing { owner, entries } => {
            write!(f, "{node} finds index entries missing on {owner}: {entries}")
        }
        Note::Sweeps { key, expired, stamp } => {
            write!(f, "{node} deletes expired item {key}: {stamp} replaces {expired}")
        }
        Note::Disowned { entry, stamp } => {
            write!(f, "{node} drops index entry {entry}: version {stamp} no longer exists")
        }
        // Listed one by one, so that the compiler reports a new kind of note that has no text.
        Note::Coordinates { .. }
        | Note::Applied { .. }
        | Note::Voted { .. }
        | Note::Reached { .. }
        | Note::Missed { .. }
        | Note::Substituted { .. }
        | Note::Surpasses { .. }
        | Note::Repairs { .. }
        | Note::Confirmed { .. }
        | Note::KeepsHint { .. }
        | Note::HandedOver { .. }
        | Note::Suspects { .. }
        | Note::Trusts { .. }
        | Note::Exchanged { .. }
        | Note::Rebuilding { .. }
        | Note::Rebuilt
        | Note::Collected { .. }
        | Note::GraceEnded { .. }
        | Note::Partition { .. }
        | Note::DriftExceeded { .. }
        | Note::InBothLists { .. }
        | Note::Reruns { .. }
        | Note::Agreed { .. }
        | Note::Follows { .. }
        | Note::Waits { .. }
        | Note::Streams { .. }
        | Note::Streamed { .. }
        | Note::Complete { .. }
        | Note::Dropped { .. }
        | Note::Leaves
        | Note::Prepares { .. }
        | Note::Promised { .. }
        | Note::Proposes { .. }
        | Note::FoundChosen { .. }
        | Note::ConditionFalse { .. }
        | Note::TriesAgain { .. }
        | Note::Queued { .. }
        | Note::TurnsToRound { .. }
        | Note::LearnsPromises { .. }
        | Note::Balanced { .. }
        | Note::NotBalanced(_)
        | Note::HotKey(_)
        | Note::IsLocked { .. }
        | Note::CannotChange { .. }
        | Note::AsksForParts { .. }
        | Note::ToldPart { .. }
        | Note::Undecided { .. } => {
            unreachable!("all other notes are written elsewhere")
        }
    }
}
