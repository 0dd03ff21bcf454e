//! Descriptions of events, and what a click on them selects.

use super::layout::Layout;
use ringscope_engine::base::EventSeq;
use ringscope_engine::sim::EventKind;
use ringscope_engine::travel::Events;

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
