//! The time axis of the view Item. It keeps the order of events, not their distances: a request takes a
//! millisecond, and a minute may pass before the next.

use crate::item::{Change, ChangeKind};
use crate::story::{Arrow, Story};
use ringscope_engine::base::{EventSeq, VirtualTime};
use ringscope_engine::protocol::MessageKind;
use ringscope_engine::travel::Moment;
use ringscope_scenario::account;

/// The room below the arrival of a message, and below a change of a copy, in pixels.
const STEP: f64 = 7.0;
const CHANGE: f64 = 9.0;
/// The room around the pills at the start and the end of a request, and around the word for a fault or a vote.
const START: [f64; 2] = [14.0, 12.0];
const ANSWER: [f64; 2] = [3.0, 27.0];
const FAULT: [f64; 2] = [5.0, 12.0];
const VOTE: [f64; 2] = [8.0, 9.0];
/// The height up to which the room is as given. Above it, it grows by up to [`STRETCH`].
const USUAL_HEIGHT: f64 = 440.0;
const STRETCH: f64 = 1.45;
const COMPRESSION: f64 = 2.5;

/// A point in time. Commands at one time are ordered by their events, and follow what the cluster did
/// at that time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Instant(VirtualTime, EventSeq);

impl From<account::Instant> for Instant {
    fn from(instant: account::Instant) -> Self {
        Self(instant.at, instant.event)
    }
}

impl Instant {
    pub fn of_cursor(moment: Moment) -> Self {
        Self(moment.at, moment.events)
    }

    pub fn at(time: VirtualTime) -> Self {
        Self(time, EventSeq(0))
    }

    pub fn of_start(story: &Story) -> Self {
        Self(story.began, story.first)
    }

    pub fn of_answer(story: &Story) -> Option<Self> {
        story.answer.as_ref().map(|(_, took)| Self::at(story.began + *took))
    }

    /// The ends of a message of a request.
    pub fn of_arrow(story: &Story, arrow: &Arrow) -> [Self; 2] {
        [arrow.sent.at, arrow.arrives_at].map(|time| Self::at(time).max(Self::of_start(story)))
    }

    /// Returns the instant of each change. Nodes that crash or restart together share one.
    pub fn of_changes(changes: &[Change]) -> Vec<Self> {
        let together = changes.chunk_by(|a, b| (a.at, a.kind) == (b.at, b.kind));
        let instant = |first: Change| match is_fault(first.kind) {
            true => Self(first.at, first.event),
            false => Self::at(first.at),
        };
        together.flat_map(|all| all.iter().map(|_| instant(all[0]))).collect()
    }
}

pub fn is_fault(kind: ChangeKind) -> bool {
    matches!(kind, ChangeKind::Crashed | ChangeKind::Restarted | ChangeKind::Wiped)
}

struct Tick {
    instant: Instant,
    /// The room above and below it.
    room: [f64; 2],
    /// Whether the axis may begin here.
    may_be_first: bool,
}

/// Collects the instants that are drawn.
#[derive(Default)]
pub struct Ticks(Vec<Tick>);

impl Ticks {
    fn add(&mut self, instant: Instant, room: [f64; 2], may_be_first: bool) {
        self.0.push(Tick { instant, room, may_be_first });
    }

    pub fn add_request(&mut self, story: &Story, arrows: &[Arrow]) {
        self.add(Instant::of_start(story), START, true);
        for instant in arrows.iter().flat_map(|arrow| Instant::of_arrow(story, arrow)) {
            self.add(instant, [0.0, STEP], false);
        }
        for vote in arrows.iter().filter(|it| it.kind == MessageKind::Accepted) {
            self.add(Instant::of_arrow(story, vote)[0], VOTE, false);
        }
        if let Some(instant) = Instant::of_answer(story) {
            self.add(instant, ANSWER, false);
        }
    }

    /// `is_in_request`: whether a request was open at that time.
    pub fn add_change(&mut self, instant: Instant, kind: ChangeKind, is_in_request: bool) {
        let room = if is_fault(kind) || !is_in_request { FAULT } else { [0.0, CHANGE] };
        self.add(instant, room, !is_in_request);
    }

    /// Adds the beginning or the end of a fault that has a band.
    pub fn add_fault(&mut self, instant: Instant) {
        self.add(instant, [2.0, 4.0], false);
    }

    /// Returns the axis between two heights, with as many of the latest instants as fit. It begins at
    /// `wanted`, and is compressed for that within limits.
    pub fn axis(mut self, top: f64, bottom: f64, wanted: Option<Instant>) -> Axis {
        self.0.sort_by_key(|it| it.instant);
        self.0.dedup_by(|next, tick| {
            let is_same = next.instant == tick.instant;
            if is_same {
                tick.room = [0, 1].map(|side| tick.room[side].max(next.room[side]));
                tick.may_be_first |= next.may_be_first;
            }
            is_same
        });
        let (mut first, mut needed, mut below) = (None, 0.0, 0.0);
        for (at, tick) in self.0.iter().enumerate().rev() {
            below += tick.room[0] + tick.room[1];
            let room = match wanted {
                Some(wanted) if tick.instant < wanted => 0.0,
                Some(_) => COMPRESSION * (bottom - top),
                None => bottom - top,
            };
            if tick.may_be_first && (first.is_none() || below <= room) {
                (first, needed) = (Some(at), below);
            }
        }
        let stretch = ((bottom - top) / USUAL_HEIGHT).clamp(1.0, STRETCH);
        let scale = stretch.min((bottom - top) / f64::max(needed, 1.0));
        let mut y = top;
        let heights = self.0[first.unwrap_or(self.0.len())..].iter().map(|tick| {
            y += (tick.room[0] + tick.room[1]) * scale;
            (tick.instant, y - tick.room[1] * scale)
        });
        Axis(heights.collect())
    }
}

/// The heights of instants.
pub struct Axis(Vec<(Instant, f64)>);

impl Axis {
    /// None for an instant before the axis begins.
    pub fn y(&self, instant: Instant) -> Option<f64> {
        let after = self.0.partition_point(|(other, _)| *other <= instant);
        Some(self.0[after.checked_sub(1)?].1)
    }
}
