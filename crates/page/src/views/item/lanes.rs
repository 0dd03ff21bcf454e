//! The lane of a node in the view Item: the versions that it holds over time.

use super::axis::Instant;
use crate::item::{Change, ChangeKind, ItemState};
use crate::story::Tone;
use ringscope_engine::protocol::Cause;
use ringscope_engine::sim::Replica;
use ringscope_engine::storage::{Held, Version};

/// A part of a lane. It lasts until the next one begins.
#[derive(Clone, Debug, PartialEq)]
pub struct Segment {
    /// None for the first one.
    pub from: Option<Instant>,
    /// The change with which it begins, if any.
    pub change: Option<ChangeKind>,
    pub held: Option<Held>,
    pub is_up: bool,
    /// The colour of the copy on the ring. A copy that is old now is grey for the time when it was not.
    pub tone: Tone,
}

/// Returns the segments of a node, oldest first. `replica` is its copy now, and `changes` are those of
/// all nodes.
pub fn segments(
    item: &ItemState,
    replica: &Replica,
    changes: &[(Instant, Change)],
) -> Vec<Segment> {
    let own = changes.iter().filter(|(_, change)| change.node == replica.node);
    let kinds: Vec<ChangeKind> = own.clone().map(|(_, change)| change.kind).collect();
    let stored = changes.iter().filter_map(|(instant, change)| match change.kind {
        ChangeKind::Stored(stamp, _) => Some((*instant, stamp)),
        _ => None,
    });
    let mut steps: Vec<(Instant, usize, Option<ChangeKind>)> = own
        .zip(1..)
        .map(|((instant, change), order)| (*instant, order, Some(change.kind)))
        .collect();
    steps.extend(stored.clone().map(|(instant, _)| (instant, usize::MAX, None)));
    steps.sort_by_key(|it| (it.0, it.1));
    let collections = changes
        .iter()
        .filter(|(_, it)| it.node == replica.node && it.kind == ChangeKind::Collected);
    let tone = |held: &Option<Held>, at: Option<Instant>| {
        // A replica that has collected its tombstone does not lack the writes before that.
        let collected =
            collections.clone().map(|it| Some(it.0)).filter(|it| held.is_none() && *it <= at);
        let since = collected.max().flatten();
        let mut known = stored.clone().filter(|it| since < Some(it.0) && Some(it.0) <= at);
        let lacks = known.any(|(_, stamp)| held.as_ref().is_none_or(|it| !it.covers(stamp)));
        tone_of(item, replica, held.as_ref(), lacks)
    };
    let (held, is_up) = (first_held(item, replica, &kinds), is_up_at_first(replica, &kinds));
    let mut segments =
        vec![Segment { from: None, change: None, tone: tone(&held, None), held, is_up }];
    for (instant, _, change) in steps {
        let last = &segments[segments.len() - 1];
        let mut next = Segment { from: Some(instant), change, ..last.clone() };
        change.into_iter().for_each(|change| apply(item, &mut next, change));
        next.tone = tone(&next.held, next.from);
        if change.is_some() || next.tone != last.tone {
            segments.push(next);
        }
    }
    if let Some(last) = segments.last_mut() {
        let is_due =
            replica.held.is_some() || (replica.stale && !item.is_collected_on(replica.node));
        last.held.clone_from(&replica.held);
        last.tone = tone_of(item, replica, last.held.as_ref(), is_due);
    }
    segments
}

/// `is_due`: whether the replica should have a newest version by then.
fn tone_of(item: &ItemState, replica: &Replica, held: Option<&Held>, is_due: bool) -> Tone {
    let tone = held.map_or(Tone::Warn, |held| item.tone(held.newest().stamp));
    if replica.place.is_some() && (is_due || tone == Tone::Good) { tone } else { Tone::Plain }
}

fn first_held(item: &ItemState, replica: &Replica, changes: &[ChangeKind]) -> Option<Held> {
    let earlier = || Held::of(item.log.earlier().iter().cloned());
    let first = changes.iter().find_map(|change| match change {
        ChangeKind::Stored(_, Cause::Stream) => Some(None),
        ChangeKind::Stored(..) | ChangeKind::Wiped | ChangeKind::Collected => Some(earlier()),
        _ => None,
    });
    first.unwrap_or_else(|| replica.held.clone())
}

fn is_up_at_first(replica: &Replica, changes: &[ChangeKind]) -> bool {
    let first = changes.iter().find_map(|change| match change {
        ChangeKind::Crashed => Some(true),
        ChangeKind::Restarted => Some(false),
        _ => None,
    });
    first.unwrap_or(replica.up)
}

fn apply(item: &ItemState, segment: &mut Segment, change: ChangeKind) {
    match change {
        ChangeKind::Stored(stamp, _) => {
            let version = item.log.version(stamp).unwrap_or_else(|| Version::new(stamp, None));
            let held = segment.held.iter().flat_map(|held| held.versions()).cloned();
            segment.held = Held::of(held.chain([version]));
        }
        ChangeKind::Crashed => segment.is_up = false,
        ChangeKind::Restarted => segment.is_up = true,
        ChangeKind::Wiped | ChangeKind::Collected => segment.held = None,
        ChangeKind::Hint(_) => {}
    }
}
