//! All runs of a search: first the systematic ones, then the random ones.

use serde::{Deserialize, Serialize};

use super::trial::Trial;
use super::{Reduction, Search};
use crate::adversary::{Exhaustive, Rules};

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
