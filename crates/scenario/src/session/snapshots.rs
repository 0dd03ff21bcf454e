//! Snapshots at regular intervals of virtual time: when they are due, and which old ones are
//! deleted.
//!
//! ```text
//!   every=10s   0 ──────── 10s ─────── 20s ─────── 30s ── live end
//!                          ▣           ▣           ▣        keep=2: the first one gives way
//! ```
//!
//! Only new time at the end of a branch makes a snapshot due. Going back and passing the same times
//! again gives no new ones. Taking a snapshot reads the cluster's state and changes nothing.

use ringscope_engine::base::{Duration, Error, Result, VirtualTime};
use ringscope_engine::sim::Limits;
use ringscope_engine::travel::{BranchId, History};
use ringscope_syntax::Line;

/// Number of snapshots that are kept by default.
const KEEP: u8 = 5;
/// The shortest interval.
const OFTENEST: Duration = Duration::from_ms(1);

/// The interval between snapshots, and how many of them are kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Schedule {
    pub every: Duration,
    pub keep: u8,
}

/// The action of a `snapshots` line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scheduling {
    Set(Option<Schedule>),
    /// Shows the schedule and all snapshots.
    Ask,
}

impl Scheduling {
    /// Parses the line; returns `None` for any other.
    ///
    /// # Errors
    /// If the interval or the number of snapshots is out of range, or the arguments do not belong
    /// together.
    pub fn of(line: &Line) -> Result<Option<Self>> {
        let Line::Snapshots { switch, every, keep } = line else { return Ok(None) };
        Ok(Some(match (switch.as_deref(), *every, *keep) {
            (None, None, None) => Self::Ask,
            (Some("off"), None, None) => Self::Set(None),
            (None, Some(every), keep) => {
                let keep = keep.unwrap_or(KEEP);
                if every < OFTENEST || every > Limits::END.since(VirtualTime::ZERO) {
                    return Err(Error::invalid(format!(
                        "every={every} is out of range: use {OFTENEST} to {}",
                        Limits::END
                    )));
                }
                if keep == 0 {
                    return Err(Error::invalid(
                        "keep= must be at least 1, such as: snapshots every=10s keep=1",
                    ));
                }
                Self::Set(Some(Schedule { every, keep }))
            }
            _ => {
                return Err(Error::invalid(
                    "give an interval, such as: snapshots every=10s keep=5, or end them: snapshots \
                     off",
                ));
            }
        }))
    }
}

impl Schedule {
    /// Describes the schedule in words.
    pub fn words(&self) -> String {
        match self.keep {
            1 => format!("every {}, the newest one is kept", self.every),
            keep => format!("every {}, the newest {keep} are kept", self.every),
        }
    }
}

/// Returns an unused name for the snapshot that was due at this time.
pub fn scheduled_name(
    due: VirtualTime,
    history: &History,
    is_taken: impl Fn(&str) -> bool,
) -> String {
    let branch = &history.branch().name;
    let mut name = match branch.as_str() {
        "main" => format!("schedule {due}"),
        branch => format!("schedule {due} on {branch}"),
    };
    while is_taken(&name) {
        name += " again";
    }
    name
}

/// A schedule in force, and how much of it has passed.
#[derive(Clone, Copy, Debug)]
pub struct ActiveSchedule {
    pub schedule: Schedule,
    /// The branch, and the number of intervals that have passed on it.
    seen: (BranchId, u64),
}

impl ActiveSchedule {
    /// Puts a schedule into force from the end of the branch on.
    pub fn begin(schedule: Schedule, history: &History) -> Self {
        let (id, end) = (history.branch().id, history.branch().end.at);
        Self { schedule, seen: (id, end.0 / schedule.every.0) }
    }

    /// Returns the time at which a snapshot has become due since the last call, if one has. If
    /// there are several, the last one counts.
    pub fn due(&mut self, history: &History) -> Option<VirtualTime> {
        if !history.is_at_end() {
            return None;
        }
        let (every, id) = (self.schedule.every.0, history.branch().id);
        let passed = history.world().now().0 / every;
        let (branch, before) = std::mem::replace(&mut self.seen, (id, passed));
        (branch == id && passed > before).then_some(VirtualTime(passed * every))
    }

    /// Returns the scheduled times after the end of the branch, up to and including `end`: only the
    /// last ones, as many as are kept.
    pub fn ahead(&self, history: &History, end: VirtualTime) -> impl Iterator<Item = VirtualTime> {
        let Schedule { every, keep } = self.schedule;
        let (now, last) = (history.branch().end.at.0 / every.0, end.0 / every.0);
        let first = (now + 1).max((last + 1).saturating_sub(u64::from(keep)));
        (first..=last).map(move |count| VirtualTime(count * every.0))
    }
}
