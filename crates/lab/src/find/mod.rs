//! Searches for a run in which something surprising happens, such as a stale read, under a given
//! configuration.
//!
//! ```text
//!   Search ──▶ Trial: the requests ──adversary──▶ events ──▶ Evidence ──Reduction──▶ Finding
//! ```
//!
//! [`Invariant`](crate::Invariant) lists what a configuration promises, and a campaign searches for
//! violations of that. An [`Anomaly`] is allowed by some configurations: it shows what they cost.
//!
//! The caller decides how many runs are simulated at a time: the page uses a worker, or the time
//! between two frames.
//!
//! Must not depend on: threads, files, real time, the page.

mod anomaly;
mod evidence;
mod reduction;
mod theory;
mod trial;

use std::fmt;
use std::ops::Range;

use serde::{Deserialize, Serialize};

use crate::adversary::{Move, Rules, at_random};
use ringscope_engine::base::Duration;
use ringscope_engine::sim::ClusterConfig;
use ringscope_linearizability::{Row, diagram};

pub use anomaly::Anomaly;
pub use evidence::{Incident, RequestInIncident};
pub use reduction::Reduction;
pub use theory::Alternative;
pub use trial::{CLIENTS, REQUESTS};

use crate::adversary::Exhaustive;
use trial::Trial;

/// Maximum number of the adversary's moves in a run with faults.
pub const FAULTS: u64 = Rules::MOVES as u64;

/// The runs that are searched for an anomaly.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Search {
    pub anomaly: Anomaly,
    pub config: ClusterConfig,
    pub seeds: Range<u64>,
    /// Whether messages are also delayed and dropped, nodes fail, and the network is partitioned.
    pub has_faults: bool,
}

/// A run in which an anomaly happens, reduced to what it needs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    pub incident: Incident,
    /// The requests that show it, in the order in which they began.
    pub requests: Vec<RequestInIncident>,
    /// The run as a scenario. It ends when the anomaly is complete.
    pub scenario: String,
    pub moves: Vec<Move>,
    pub advice: Option<Advice>,
}

/// Settings that prevent an anomaly, and the number of runs with them that did not show it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Advice {
    pub settings: Alternative,
    pub runs: u64,
}

impl Search {
    /// The number of random runs: first those without faults, since they are easier to understand.
    pub fn runs(&self) -> u64 {
        self.without_faults().saturating_add(self.with_faults())
    }

    /// The number of runs without faults.
    pub fn without_faults(&self) -> u64 {
        // Without faults, nothing is left of these anomalies when the cluster is at rest.
        let is_needless = self.has_faults && self.anomaly.shows_at_rest();
        if is_needless { 0 } else { self.seeds.end - self.seeds.start }
    }

    /// The number of runs with faults.
    pub fn with_faults(&self) -> u64 {
        if self.has_faults { self.seeds.end - self.seeds.start } else { 0 }
    }

    /// Simulates a run, by its number from 0. Returns it if it shows the anomaly.
    pub fn run(&self, number: u64) -> Option<Reduction> {
        self.run_by(&self.within(Rules::default()), number)
    }

    fn run_by(&self, rules: &Rules, number: u64) -> Option<Reduction> {
        let (before, moves) = match number.checked_sub(self.without_faults()) {
            None => (number, &Rules::NO_MOVES),
            Some(number) => (number, rules),
        };
        let seed = self.seeds.start + before;
        let trial = Trial::draw(self.anomaly, self.config_of(seed));
        let run = at_random(&trial, moves, seed)?;
        Some(Reduction::begin(trial, run, rules))
    }

    /// Returns the number of a run, if those without and with faults take turns.
    fn alternating(&self, turn: u64) -> u64 {
        match self.without_faults() == self.with_faults() {
            true => turn / 2 + turn % 2 * self.without_faults(),
            false => turn,
        }
    }

    fn config_of(&self, seed: u64) -> ClusterConfig {
        ClusterConfig { seed, ..self.config }
    }

    /// Returns the rules, or none but the network's own latencies for a search without faults.
    pub fn within(&self, rules: Rules) -> Rules {
        if self.has_faults { rules } else { Rules::NO_MOVES }
    }
}

impl Finding {
    /// Draws the requests in time, and explains in a sentence what happened.
    pub fn explanation(&self) -> String {
        let row = |it: &RequestInIncident| {
            let verb = if it.is_write { "write" } else { "read" };
            let text = it.text.as_deref().unwrap_or("nothing");
            Row {
                columns: vec![
                    it.request.to_string(),
                    it.client.to_string(),
                    format!("{verb} {text}"),
                ],
                began: it.began.0,
                ended: (!it.is_open).then_some(it.ended.0),
            }
        };
        let rows: Vec<Row> = self.requests.iter().map(row).collect();
        format!("{}{}\n", diagram(&rows), self.incident)
    }
}

impl fmt::Display for Incident {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::StaleRead { read, write, after: Duration(0) } => write!(
                f,
                "Read {read} missed write {write}, which had just been acknowledged when the read began."
            ),
            Self::StaleRead { read, write, after } => write!(
                f,
                "Read {read} missed write {write}, which had been acknowledged {} before the read \
                 began.",
                after.readable()
            ),
            Self::OlderRead { read, before } => {
                write!(
                    f,
                    "Read {read} returned an older version than read {before} of the same client."
                )
            }
            Self::LostWrite { write, is_gone } => {
                let state = match is_gone {
                    false => "the item has the content of an earlier write",
                    true => "the item is gone",
                };
                write!(
                    f,
                    "Write {write} was acknowledged, and no other write followed. In the end, {state}."
                )
            }
            Self::LostUpdate { writes: [one, other] } => write!(
                f,
                "Writes {one} and {other} replaced the same version. Both were acknowledged, but only \
                 one of them is left."
            ),
            Self::Divergence { node } => write!(
                f,
                "A minute after the last request and fault, {node} still lacks the newest version."
            ),
        }
    }
}

#[cfg(test)]
mod tests;

/// The systematic runs of a search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Systematic {
    pub runs: u64,
    /// They were all runs of the textbook's requests with up to this many moves.
    pub moves: u8,
}

/// An iterator that simulates one run at a time. It yields those that show the anomaly, and `None`
/// for each other one.
pub struct Runs {
    search: Search,
    rules: Rules,
    exhaustive: Exhaustive<Trial>,
    systematic: u64,
    random: u64,
}

impl Runs {
    /// At most half of the runs are systematic.
    pub fn new(search: Search, rules: Rules) -> Self {
        let rules = search.within(rules);
        let trial = Trial::textbook(search.anomaly, search.config_of(search.seeds.start));
        let budget = search.runs().min(MOST_SYSTEMATIC) as usize;
        let exhaustive = Exhaustive::new(trial, rules.clone(), budget);
        Self { search, rules, exhaustive, systematic: 0, random: 0 }
    }

    /// The number of runs so far.
    pub fn tried(&self) -> u64 {
        self.systematic + self.random
    }

    pub fn systematic(&self) -> Systematic {
        Systematic { runs: self.systematic, moves: self.exhaustive.moves() }
    }
}

/// Bounds the memory of a search: the moves of these runs are listed in advance.
const MOST_SYSTEMATIC: u64 = 1_000_000;

impl Iterator for Runs {
    type Item = Option<Reduction>;

    fn next(&mut self) -> Option<Option<Reduction>> {
        let Self { search, rules, exhaustive, .. } = self;
        if let Some(run) = exhaustive.next() {
            self.systematic += 1;
            return Some(run.map(|run| Reduction::begin(exhaustive.target().clone(), run, rules)));
        }
        let number = Some(self.random).filter(|number| *number < search.runs())?;
        self.random += 1;
        Some(search.run_by(rules, search.alternating(number)))
    }
}
