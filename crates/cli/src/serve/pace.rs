//! Controls how fast virtual time passes, and the cluster's date.

#![expect(clippy::disallowed_types, reason = "this is where virtual time meets the date")]

use std::collections::BTreeMap;
use std::time::{Instant, SystemTime, UNIX_EPOCH};

use clap::ValueEnum;

use ringscope_engine::base::{Date, Duration, Mutation, Result, UNIX_EPOCH_S, mutated};
use ringscope_engine::protocol::{Capability, Interval, Modes};
use ringscope_engine::sim::{ClusterConfig, Command, TraceMode, World};

/// The speed of virtual time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Time {
    /// As fast as responses need, and at least as fast as real time.
    Fast,
    /// As fast as real time.
    Wall,
}

/// How far the cluster's date may lag behind: while requests arrive, and otherwise.
const EXACT: Duration = Duration::from_ms(1);
const ROUGH: Duration = Duration::from_ms(1_000);
/// Limit on the virtual time for which a cluster runs to catch up, after it has been stopped.
const CATCHING_UP: Duration = Duration::from_ms(60_000);

/// The speed of virtual time, and the cluster's date.
///
/// While requests are answered in fast mode, the date stands still and is set before they enter.
/// Otherwise it advances with virtual time.
pub struct Pace {
    pub time: Time,
    looked: Instant,
    /// How far commands have moved the cluster's date ahead of the computer's.
    ahead: Duration,
    /// The same at each snapshot, by its name.
    of_snapshots: BTreeMap<String, Duration>,
    /// Whether the date stands still; `None` if that is unknown.
    stands: Option<bool>,
}

/// The real time for which one task may keep the engine from answering requests.
pub struct Turn(Instant);

impl Turn {
    /// Begins a turn for the lines of one `tell`. It is long enough that no request comes between
    /// a few short lines.
    pub fn of_script() -> Self {
        Self(Instant::now() + std::time::Duration::from_millis(500))
    }

    /// Begins a turn for a line that lets time pass.
    pub fn of_wait() -> Self {
        Self(Instant::now() + std::time::Duration::from_millis(100))
    }

    pub fn is_over(&self) -> bool {
        Instant::now() >= self.0
    }
}

/// Returns the date as virtual time, or zero if the system's clock is earlier than that.
pub fn date() -> Date {
    let since_1970 = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_micros();
    let us = since_1970.saturating_sub(u128::from(UNIX_EPOCH_S) * 1_000_000);
    Date(u64::try_from(us).unwrap_or_default())
}

/// Creates a cluster that starts now, with the computer's date.
///
/// # Errors
/// If the configuration cannot work.
pub fn begin(config: ClusterConfig) -> Result<World> {
    let mut world = World::with_trace(config, TraceMode::Answers)?;
    world.apply(Command::SetDate { date: date(), stands: true })?;
    Ok(world)
}

/// Lets time pass without gossip and anti-entropy, which takes less work. Items still expire.
///
/// # Errors
/// If the cluster refuses a command.
pub fn sleep(span: Duration, world: &mut World) -> Result<()> {
    let modes = world.config().modes;
    let asleep = without_gossip(modes);
    world.apply(Command::SetModes(asleep))?;
    world.run_for(span);
    world.apply(Command::SetModes(modes))?;
    Ok(())
}

/// Sets the date of a cluster that has been stopped, and runs it for up to a minute, which removes
/// some of the items that have expired.
///
/// # Errors
/// If the cluster refuses a command.
pub fn wake_up(world: &mut World) -> Result<()> {
    let (before, date) = (world.date(), date());
    world.apply(Command::SetDate { date, stands: true })?;
    sleep(date.since(before).min(CATCHING_UP), world)
}

/// Turns gossip and anti-entropy off. Leaders have neither, and idle partitions sleep by themselves.
pub fn without_gossip(modes: Modes) -> Modes {
    match modes.has(Capability::Gossip) {
        false => modes,
        true => Modes { gossip: Interval::OFF, anti_entropy: Interval::OFF, ..modes },
    }
}

impl Pace {
    /// For a cluster with the date `shown`. If that is ahead of the computer's, it stays ahead,
    /// because versions are ordered by dates.
    pub fn new(time: Time, shown: Date) -> Self {
        let (ahead, of_snapshots) = (shown.since(date()), BTreeMap::new());
        Self { time, looked: Instant::now(), ahead, of_snapshots, stands: None }
    }

    /// Returns the real time that has passed since the last call.
    pub fn passed(&mut self) -> Duration {
        let before = std::mem::replace(&mut self.looked, Instant::now());
        span(self.looked - before)
    }

    /// Returns the command that sets the cluster's date, or `None` if `shown`, its present date, is
    /// precise enough.
    pub fn set_date(&mut self, shown: Date, is_busy: bool) -> Option<Command> {
        let date = date() + self.ahead;
        let stands = is_busy && self.time == Time::Fast;
        let precision = if stands { EXACT } else { ROUGH };
        if self.stands == Some(stands) && date.since(shown) < precision {
            return None;
        }
        self.stands = Some(stands);
        Some(Command::SetDate { date, stands })
    }

    /// Makes `set_date` set the date again, for another cluster or for a new state file, whose log
    /// must begin with the date.
    pub fn begin_anew(&mut self) {
        self.stands = None;
    }

    /// Remembers how far the date of a snapshot is ahead.
    pub fn note_snapshot(&mut self, name: &str) {
        self.of_snapshots.insert(name.to_owned(), self.ahead);
    }

    /// Restores this snapshot's date offset. Without a snapshot, returns to the computer's date.
    /// A cluster's date cannot go back, and would otherwise stand still until the computer's is there.
    pub fn return_to(&mut self, snapshot: Option<&str>) {
        let snapshot = snapshot.filter(|_| !mutated(Mutation::DateStandsAfterRestore));
        self.ahead =
            snapshot.and_then(|name| self.of_snapshots.get(name)).copied().unwrap_or_default();
        self.begin_anew();
    }

    /// Keeps the date to which a command has advanced the cluster. Returns how far it is ahead of
    /// the computer's.
    pub fn skip_to(&mut self, shown: Date) -> Duration {
        self.ahead = shown.since(date());
        self.ahead
    }
}

fn span(real: std::time::Duration) -> Duration {
    Duration(u64::try_from(real.as_micros()).unwrap_or(u64::MAX))
}
