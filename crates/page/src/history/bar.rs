//! The run as the playback row shows it: its parts, bookmarks and branches.
//!
//! A run has seconds without events between milliseconds of activity, so a slider with a linear
//! time scale would show nothing useful. The run is therefore divided at commands, bookmarks and
//! the ends of long pauses. The width of a part grows with the logarithm of its number of events,
//! and time is linear within a part.

use super::commands::readable;
use super::tick_names::Subject;
use crate::session::PageSession;
use crate::text;
use ringscope_engine::base::{EventSeq, VirtualTime};
use ringscope_engine::sim::{Command, Origin};
use ringscope_engine::travel::{Beginning, Branch, BranchId, MarkKind};

/// Width of a pause. A part without events has width 1.
const PAUSE: f64 = 2.0;
/// Largest number of commands and bookmarks shown. The oldest are left out.
const MAX_MARKS: usize = 200;

/// A point of the slider's time scale.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ScalePoint {
    pub us: f64,
    /// From 0 on the left to 1 on the right.
    pub share: f64,
}

/// The kind of a mark on the slider.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TickKind {
    /// A command of the user.
    Line,
    Mark(MarkKind),
}

/// A command or an event that the user can go back to.
#[derive(Clone, Debug, PartialEq)]
pub struct Tick {
    pub kind: TickKind,
    /// The event before which a click on the mark goes.
    pub event: EventSeq,
    pub at: VirtualTime,
    pub words: String,
    /// What its name above the slider says, if it has one.
    pub subject: Option<Subject>,
    pub share: f64,
    /// Whether it is before the cursor.
    pub is_past: bool,
}

/// A row in the list of branches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchLine {
    pub id: BranchId,
    pub name: String,
    pub beginning: String,
    pub lines: usize,
    pub events: u64,
    pub ends: VirtualTime,
    pub is_present: bool,
}

/// The current branch, and the list of all branches.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct HistoryBar {
    pub knots: Vec<ScalePoint>,
    pub ticks: Vec<Tick>,
    pub branches: Vec<BranchLine>,
    pub name: String,
    pub is_at_end: bool,
    pub ends: VirtualTime,
    /// Number of events before the cursor.
    pub event: EventSeq,
    /// Number of events on the whole branch.
    pub events: EventSeq,
    /// The command that "undo" would undo.
    pub undoes: Option<String>,
}

impl HistoryBar {
    pub fn of(session: &PageSession) -> Self {
        Self::with(session, readable)
    }

    pub(crate) fn with(session: &PageSession, words: fn(&Command) -> String) -> Self {
        let history = session.history();
        let (branch, moment) = (history.branch(), history.moment());
        let start = history.start();
        let knots = knots(branch, (start.events, start.at), history.is_at_end());
        let ticks = ticks(branch, &knots, moment.events, words);
        let undoes = branch.lines().rev().find(|step| step.after < moment.events);
        Self {
            ticks,
            knots,
            branches: history.branches().iter().map(|one| line(one, branch.id)).collect(),
            name: branch.name.clone(),
            is_at_end: history.is_at_end(),
            ends: branch.end.at,
            event: moment.events,
            events: branch.end.events,
            undoes: undoes.map(|step| words(&step.command)),
        }
    }
}

fn line(branch: &Branch, present: BranchId) -> BranchLine {
    BranchLine {
        id: branch.id,
        name: branch.name.clone(),
        beginning: match branch.beginning {
            Beginning::Run(Origin::Snapshot(_)) => text!("restored from a snapshot").to_owned(),
            Beginning::Run(_) => text!("new cluster").to_owned(),
            Beginning::Fork { ref from, at } => {
                text!("branched from {from} at {at}", from, at = at.at)
            }
        },
        lines: branch.line_places().count(),
        events: branch.end.events.0,
        ends: branch.end.at,
        is_present: branch.id == present,
    }
}

/// Returns the time scale of a branch.
fn knots(branch: &Branch, start: (EventSeq, VirtualTime), is_at_end: bool) -> Vec<ScalePoint> {
    let named = branch.marks().iter().filter(|mark| mark.kind == MarkKind::Named);
    let named = named.map(|mark| (mark.event, mark.at));
    let pauses = branch.pauses().iter().flat_map(|pause| [pause.after, pause.before]);
    let end = (branch.end.events, branch.end.at);
    let mut places: Vec<(EventSeq, VirtualTime)> =
        std::iter::once(start).chain(branch.line_places()).chain(named).chain(pauses).collect();
    places.sort_by_key(|it| (it.1, it.0));
    places.push(end);
    places.dedup_by(|next, before| next.1 == before.1);
    let pauses = branch.pauses();
    let is_pause =
        |from: VirtualTime| pauses.binary_search_by_key(&from, |pause| pause.after.1).is_ok();
    let widths = places.windows(2).map(|pair| match is_pause(pair[0].1) {
        true => PAUSE,
        false => 1.0 + libm::log(1.0 + pair[1].0.0.saturating_sub(pair[0].0.0) as f64),
    });
    let widths: Vec<f64> = widths.collect();
    let total: f64 = widths.iter().sum();
    let mut passed = 0.0;
    // A run in which no time has passed has only one point, at the end where the cursor is.
    let is_right = places.len() == 1 && is_at_end;
    let mut knots = vec![ScalePoint { us: places[0].1.0 as f64, share: f64::from(is_right) }];
    for (place, width) in places[1..].iter().zip(&widths) {
        passed += width;
        knots.push(ScalePoint { us: place.1.0 as f64, share: passed / total });
    }
    knots
}

fn ticks(
    branch: &Branch,
    knots: &[ScalePoint],
    now: EventSeq,
    words: fn(&Command) -> String,
) -> Vec<Tick> {
    let tick = |kind, event, at: VirtualTime, words, subject| Tick {
        kind,
        event,
        at,
        words,
        subject,
        share: share_of(knots, at.0 as f64),
        is_past: event < now,
    };
    // Marks of commands are left out, since the list has the commands themselves.
    let marks = branch.marks().iter().filter(|mark| mark.kind != MarkKind::Command);
    let marks = marks.rev().take(MAX_MARKS).map(|mark| {
        let subject = (mark.kind == MarkKind::Named).then(|| Subject::of_bookmark(&mark.words));
        tick(TickKind::Mark(mark.kind), mark.event, mark.at, mark.words.clone(), subject)
    });
    let lines = branch.lines().rev().take(MAX_MARKS).map(|step| {
        tick(
            TickKind::Line,
            step.after,
            step.at,
            words(&step.command),
            Subject::of(&step, branch.run()),
        )
    });
    let mut ticks: Vec<Tick> = lines.chain(marks).collect();
    ticks.sort_by_key(|it| it.event);
    ticks.drain(..ticks.len().saturating_sub(MAX_MARKS));
    ticks
}

/// The position of a time on the slider.
pub fn share_of(knots: &[ScalePoint], us: f64) -> f64 {
    between(knots, us, |knot| (knot.us, knot.share))
}

/// The time at a position of the slider.
pub fn instant_of(knots: &[ScalePoint], share: f64) -> f64 {
    between(knots, share, |knot| (knot.share, knot.us))
}

fn between(knots: &[ScalePoint], x: f64, pair: impl Fn(&ScalePoint) -> (f64, f64)) -> f64 {
    let after = knots.partition_point(|knot| pair(knot).0 <= x);
    match (after.checked_sub(1).and_then(|at| knots.get(at)), knots.get(after)) {
        (Some(from), Some(to)) => {
            let ((x0, y0), (x1, y1)) = (pair(from), pair(to));
            y0 + (y1 - y0) * (x - x0) / (x1 - x0)
        }
        (Some(knot), None) | (None, Some(knot)) => pair(knot).1,
        (None, None) => 0.0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn session(lines: &[&str]) -> PageSession {
        let mut session = crate::session::tests::session();
        for line in lines {
            session.act(line).unwrap();
        }
        session
    }

    #[test]
    fn a_long_pause_leaves_room_for_activity() {
        let session =
            session(&["put T k '{}'", "run", "run 600s", "crash B", "run 5s", "get T k", "run"]);
        let HistoryBar { knots, ticks, .. } = HistoryBar::of(&session);
        assert!(knots.windows(2).all(|pair| pair[0].share < pair[1].share), "{knots:?}");
        assert_eq!((knots[0].share, knots[knots.len() - 1].share), (0.0, 1.0));
        let quiet = ticks.iter().find(|tick| tick.words == "crash B").unwrap();
        // The put took a millisecond out of ten minutes, but is drawn wider than the pause after
        // it.
        let put_ends = share_of(&knots, 2_000.0);
        assert!(put_ends > quiet.share - put_ends, "{put_ends} of {}", quiet.share);
    }

    #[test]
    fn positions_and_times_convert_into_each_other() {
        let session = session(&["put T k '{}'", "run", "mark here", "run 3s", "get T k", "run"]);
        let HistoryBar { knots, .. } = HistoryBar::of(&session);
        for hundredth in 0..=100 {
            let share = f64::from(hundredth) / 100.0;
            let there = share_of(&knots, instant_of(&knots, share));
            assert!((there - share).abs() < 1e-9, "{there} is not {share}");
        }
    }

    #[test]
    fn the_end_of_a_run_is_on_the_right_even_if_no_time_has_passed() {
        let mut session = session(&["crash B", "workload 10s"]);
        let share =
            |session: &PageSession| share_of(&HistoryBar::of(session).knots, session.cursor_us());
        assert_eq!((session.cursor_us(), share(&session)), (0.0, 1.0));
        session.act("undo").unwrap();
        assert_eq!(share(&session), 0.0);
    }

    #[test]
    fn the_command_to_undo_is_known() {
        let mut session = session(&["put T k '{}'", "run", "crash B"]);
        assert_eq!(HistoryBar::of(&session).undoes.as_deref(), Some("crash B"));
        session.act("undo").unwrap();
        let course = HistoryBar::of(&session);
        assert!(course.undoes.unwrap().starts_with("put T k"), "not the table that it declared");
        assert!(!course.is_at_end);
        assert_eq!(course.ticks.iter().filter(|tick| tick.is_past).count(), 1);
    }
}
