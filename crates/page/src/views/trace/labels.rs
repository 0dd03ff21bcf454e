//! Labels beside the lanes, and their tones. Events without a label have a sign on the lane or an
//! arrow, and a description when the pointer is over them.

use super::layout::Layout;
use crate::text::name;
use ringscope_engine::base::{Duration, EventSeq, NodeId};
use ringscope_engine::protocol::{Answer, Note, Vote};
use ringscope_engine::sim::EventKind;
use ringscope_engine::storage::Applied;
use ringscope_engine::travel::Events;

/// A column of labels: beside the axis, or beside a node's lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    /// Commands, requests and answers.
    Axis,
    Lane(NodeId),
}

impl Column {
    pub fn index(self) -> usize {
        match self {
            Column::Axis => 0,
            Column::Lane(node) => 1 + node.index(),
        }
    }
}

/// The tone of a label, which decides its colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    Plain,
    Quiet,
    Good,
    Warn,
    Bad,
}

/// A sign on a lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sign {
    /// A version became durable.
    Durable,
    /// A version arrived that the node did not need.
    Spare,
    /// The commit log was synced to disk.
    Synced,
    /// The process crashed.
    Stop,
    /// The process started or resumed.
    Start,
    /// A decision or an observation.
    Decision,
}

/// Returns the column of an event's label, or none if it has no label.
pub fn column(kind: &EventKind) -> Option<Column> {
    Some(match kind {
        EventKind::Started(_)
        | EventKind::Commanded(_)
        | EventKind::Skipped { .. }
        | EventKind::RuleActed { .. }
        | EventKind::Asked { .. }
        | EventKind::Answered { .. } => Column::Axis,
        EventKind::Crashed { node, .. }
        | EventKind::Restarted { node, .. }
        | EventKind::Resumed { node, .. }
        | EventKind::ClockSet { node, .. }
        | EventKind::Wiped { node, .. }
        | EventKind::TornRecordCut { node } => Column::Lane(*node),
        EventKind::Noted { node, note } if has_label(note) => Column::Lane(*node),
        _ => return None,
    })
}

fn has_label(note: &Note) -> bool {
    matches!(
        note,
        Note::Voted { .. }
            | Note::Reached { .. }
            | Note::Missed { .. }
            | Note::Repairs { .. }
            | Note::KeepsHint { .. }
            | Note::HandedOver { .. }
            | Note::Suspects { .. }
            | Note::Trusts { .. }
            | Note::Rebuilding { .. }
            | Note::Rebuilt
            | Note::Proposes { .. }
            | Note::FoundChosen { .. }
            | Note::ConditionFalse { .. }
            | Note::IsLocked { .. }
            | Note::TriesAgain { .. }
            | Note::AwaitsDecision { .. }
            | Note::Queued { .. }
            | Note::TurnsToRound { .. }
            | Note::Exchanged { differing: 1.., .. }
    )
}

/// Returns an event's label. Labels beside a lane have at most seven characters; those beside the
/// axis may be longer.
pub fn label(kind: &EventKind, is_write: bool) -> (String, Tone) {
    match kind {
        EventKind::Started(_) => ("cluster".into(), Tone::Plain),
        EventKind::Commanded(command) => (command.to_string(), Tone::Plain),
        EventKind::RuleActed { rule, .. } => (rule.clone(), Tone::Warn),
        EventKind::Skipped { command, .. } => (format!("skipped {command}"), Tone::Warn),
        EventKind::Asked { client_request, .. } => {
            (format!("{} {}", client_request.action.verb(), client_request.key.key()), Tone::Plain)
        }
        EventKind::Answered { answer, took, .. } => {
            let (sign, tone) = match answer {
                Answer::Failed(_) => ('✗', Tone::Bad),
                Answer::ConditionFailed { .. } => ('≠', Tone::Warn),
                _ => ('✓', Tone::Good),
            };
            (format!("{sign} {}", brief(took.0)), tone)
        }
        EventKind::Crashed { .. } => ("crash".into(), Tone::Bad),
        EventKind::Restarted { .. } => ("up".into(), Tone::Good),
        EventKind::Resumed { .. } => ("resumed".into(), Tone::Good),
        EventKind::ClockSet { .. } => ("clock".into(), Tone::Warn),
        EventKind::Wiped { .. } => ("wiped".into(), Tone::Bad),
        EventKind::TornRecordCut { .. } => ("torn".into(), Tone::Warn),
        EventKind::Noted { note, .. } => of_note(note, is_write),
        _ => (String::new(), Tone::Quiet),
    }
}

fn of_note(note: &Note, is_write: bool) -> (String, Tone) {
    let quorum = if is_write { 'W' } else { 'R' };
    match note {
        Note::Voted { replica, vote, .. } => match vote {
            Vote::Counted => (format!("✓ {}", name(replica)), Tone::Plain),
            Vote::Late => (format!("✓ {}", name(replica)), Tone::Quiet),
            Vote::Refused | Vote::Rebuilding | Vote::Preempted | Vote::Overloaded => {
                (format!("✗ {}", name(replica)), Tone::Bad)
            }
            Vote::TimedOut => (format!("… {}", name(replica)), Tone::Bad),
        },
        Note::Reached { needed, .. } => (format!("{quorum}={needed} ✓"), Tone::Good),
        Note::Missed { .. } => (format!("{quorum} ✗"), Tone::Bad),
        Note::Repairs { .. } => ("repairs".into(), Tone::Warn),
        Note::KeepsHint { owner, .. } => (format!("for {}", name(owner)), Tone::Warn),
        Note::HandedOver { owner, .. } => (format!("sent {}", name(owner)), Tone::Good),
        Note::Suspects { peer, .. } => (format!("{}?", name(peer)), Tone::Warn),
        Note::Trusts { peer } => (format!("{} up", name(peer)), Tone::Good),
        Note::Rebuilding { .. } => ("rebuild".into(), Tone::Warn),
        Note::Rebuilt => ("rebuilt".into(), Tone::Good),
        Note::Proposes { .. } => ("propose".into(), Tone::Plain),
        Note::FoundChosen { .. } => ("chosen".into(), Tone::Good),
        Note::ConditionFalse { .. } => ("cond. ✗".into(), Tone::Warn),
        Note::IsLocked { .. } => ("locked".into(), Tone::Warn),
        Note::TriesAgain { .. } => ("retry".into(), Tone::Warn),
        Note::Queued { .. } => ("queued".into(), Tone::Quiet),
        Note::AwaitsDecision { .. } => ("waits".into(), Tone::Quiet),
        Note::TurnsToRound { .. } => ("Paxos".into(), Tone::Warn),
        Note::Exchanged { differing, .. } => (format!("≠ {differing}"), Tone::Warn),
        _ => (String::new(), Tone::Quiet),
    }
}

/// Returns the sign that an event leaves on its node's lane.
pub fn sign(kind: &EventKind) -> Option<Sign> {
    Some(match kind {
        EventKind::Synced { .. } => Sign::Synced,
        EventKind::Crashed { .. } => Sign::Stop,
        EventKind::Restarted { .. } | EventKind::Resumed { .. } => Sign::Start,
        EventKind::Noted { note, .. } => match note {
            Note::Applied { outcome: Applied::Stored, .. } | Note::KeepsHint { .. } => {
                Sign::Durable
            }
            Note::Applied { .. } => Sign::Spare,
            Note::Voted { .. } => return None,
            _ => Sign::Decision,
        },
        EventKind::ClockSet { .. } | EventKind::Wiped { .. } | EventKind::TornRecordCut { .. } => {
            Sign::Decision
        }
        _ => return None,
    })
}

/// Formats a time span with two significant digits.
pub fn brief(us: u64) -> String {
    let unit = 10u64.pow(us.max(1).ilog10().saturating_sub(1));
    format!("{:#}", Duration((us + unit / 2) / unit * unit))
}

/// Describes an event. For a sent message, that is its outcome.
pub fn describe(seq: EventSeq, layout: &Layout, events: &Events) -> Option<String> {
    let event = events.get(seq)?;
    let sent = match event.kind {
        EventKind::Sent { message, .. } => layout.arrows.of(message),
        EventKind::Duplicated { copy, .. } => layout.arrows.of(copy),
        _ => None,
    };
    let end = sent.and_then(|arrow| layout.row(arrow.end()?));
    let end = end.and_then(|row| events.get(layout.seq(row))).unwrap_or(event);
    Some(end.to_string().trim().to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spans_are_brief() {
        for (us, text) in [
            (0, "0 µs"),
            (312, "310 µs"),
            (1_234, "1.2 ms"),
            (99_960, "100 ms"),
            (12_345_678, "12 s"),
        ] {
            assert_eq!(brief(us).replace('\u{a0}', " "), text);
        }
    }
}
