//! A run as a link, and the addresses and markup that contain one.
//!
//! ```text
//!   #run=…   base64url of
//!            format · check · postcard(version, digest of the results, gap before each step, snapshot) · deflate(steps)
//!
//!   steps    cluster nodes=5 vnodes=8 …        the first line of the session log
//!            put Airports SEA '{"price":12}'   another line of it, in its short form
//!            .load 61204                       the loader of sample data started, and ran for 61204 turns
//!            .fill 61204                       as .load, but existing items were not overwritten
//!            .on 12                            the loader continued for 12 turns
//!            .stop 0                           the loader was stopped
//!            .here 0                           the position of the cursor
//!            .end 5000000                      the end of the run, in microseconds, if the cursor is before it
//! ```
//!
//! | module | contents |
//! |---|---|
//! | `record` | writes the run in the session as steps |
//! | `packed` | encodes steps as text for an address, and decodes it within size limits |
//! | `results` | the digest of the responses that the clients got |
//! | `replay` | replays the steps in slices, and compares the digests |
//! | `copies` | the addresses and markup that contain a link |
//!
//! A run that continues a snapshot has the snapshot in its link, and the first line of its steps is
//! empty. If that is too long for a link, the user exports a file instead.
//!
//! That is format 4. In format 5, the reader's names for nodes and zones follow the snapshot. Formats 1 to 3 have the engine's digests of trace and state instead, which change
//! with the version, and only format 3 has a snapshot. Saved clusters and places in lessons use these,
//! since their digests need no replay.
//!
//! Must not depend on: DOM elements, the clipboard.

mod copies;
pub mod own_text;
mod packed;
mod record;
mod replay;
mod results;

pub use copies::{
    Look, Wishes, element, frame, is_local, link, task_element, task_frame, task_link,
};
pub(crate) use record::{line, record_start};
pub use record::{record, record_exactly, record_since};
pub use replay::{Replay, Shown, continue_on, replay_on};

use crate::given_ring::RingNames;
use crate::session::PageSession;
use ringscope_engine::base::{Digest, Result};
use ringscope_engine::travel::History;
use ringscope_scenario::session_log;

/// The part of a digest that a link contains.
type DigestPrefix = [u8; 8];

/// A run as stored in a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Run {
    /// The version of Ringscope that made the link.
    version: String,
    digests: Digests,
    origin: Origin,
    steps: Vec<Step>,
    /// The reader's names for nodes and zones.
    pub(crate) names: RingNames,
}

impl Run {
    /// Returns its lines of the scenario language.
    pub fn lines(&self) -> impl Iterator<Item = &str> {
        self.steps.iter().filter_map(|step| match &step.action {
            Action::Line(line) => Some(line.as_str()),
            _ => None,
        })
    }
}

/// The state in which a run begins.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Origin {
    /// The command that creates the cluster.
    Cluster(String),
    Snapshot(Vec<u8>),
}

/// Digests at the cursor, which show whether a replay gives the same result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Digests {
    /// Of all events and of the state. They differ between versions, even if the results do not.
    Exact { trace: DigestPrefix, state: DigestPrefix },
    /// Of the responses that the clients got.
    Results(DigestPrefix),
}

impl Digests {
    fn exact(history: &History) -> Self {
        let world = history.world();
        Self::Exact { trace: prefix(world.trace().digest()), state: prefix(world.state_digest()) }
    }

    fn of_results(history: &History) -> Self {
        Self::Results(results::digest(history))
    }

    /// Whether the run at the cursor has these digests.
    fn matches(self, history: &History) -> bool {
        self == match self {
            Self::Exact { .. } => Self::exact(history),
            Self::Results(_) => Self::of_results(history),
        }
    }
}

fn prefix(digest: Digest) -> DigestPrefix {
    let mut prefix = DigestPrefix::default();
    prefix.copy_from_slice(&digest.0[..8]);
    prefix
}

/// An action of the run, and when it was done.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Step {
    gap: Gap,
    action: Action,
}

/// The distance from the previous step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Gap {
    /// This many microseconds. Everything due at the resulting time happens before the step.
    Us(u64),
    /// This many simulation steps. More steps follow at the same instant, so the time alone would
    /// be ambiguous.
    Happenings(u64),
}

/// An action of the run.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Action {
    /// A line of the scenario language.
    Line(String),
    /// The loader of sample data started, and ran for this many turns.
    Load(u64),
    /// As `Load`, but existing items were not overwritten.
    Fill(u64),
    /// The loader continued for this many turns.
    GoOn(u64),
    /// The loader was stopped.
    Stop,
    /// The position of the cursor.
    Here,
    /// The end of the run, in microseconds of virtual time.
    End(u64),
}

impl Run {
    /// The version of Ringscope that made the link.
    pub fn version(&self) -> &str {
        &self.version
    }

    /// The commands of the run, after the one that creates the cluster.
    pub fn commands(&self) -> impl Iterator<Item = &str> {
        self.steps.iter().filter_map(|step| match &step.action {
            Action::Line(line) => Some(line.as_str()),
            _ => None,
        })
    }

    /// Whether sample data was loaded.
    pub fn has_sample(&self) -> bool {
        self.steps.iter().any(|step| matches!(step.action, Action::Load(_) | Action::Fill(_)))
    }
}

#[cfg(test)]
mod tests;

/// The run as the text after `#run=`, or the reason why it has no link.
pub fn link_text(session: &PageSession) -> Result<String> {
    record(session)?.to_text()
}

/// The commands up to the cursor, as a script that replays them.
pub fn script(session: &PageSession) -> String {
    session_log(session.world())
}
