//! The search for a run with an anomaly, as a task in the background.

mod opening;

pub use opening::show;

use serde::{Deserialize, Serialize};

use super::background::Work;
use ringscope_lab::{Finding, Reduction, Rules, Runs, Search};

/// The state of a search.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[allow(clippy::large_enum_variant, reason = "there is one at a time")]
pub enum Report {
    /// The number of random runs that were simulated. None has shown the anomaly yet.
    Searched(u64),
    /// A run was found, and is being shortened, or its advice checked.
    Shortening,
    Found(Finding),
    NotFound,
}

/// A search in progress.
pub struct Searching {
    runs: Runs,
    found: Option<Reduction>,
    is_over: bool,
}

impl Searching {
    pub fn new(search: Search) -> Self {
        Self { runs: Runs::new(search, Rules::default()), found: None, is_over: false }
    }

    fn report(&mut self, time_left: &mut dyn FnMut() -> bool) -> Report {
        while self.found.is_none() {
            if !time_left() {
                return Report::Searched(self.runs.tried() - self.runs.systematic().runs);
            }
            let Some(run) = self.runs.next() else { break };
            self.found = run;
        }
        let Some(found) = &mut self.found else {
            self.is_over = true;
            return Report::NotFound;
        };
        while time_left() {
            if !found.step() {
                self.is_over = true;
                return Report::Found(found.finding());
            }
        }
        Report::Shortening
    }
}

impl Work for Searching {
    fn go_on(&mut self, time_left: &mut dyn FnMut() -> bool) -> Vec<u8> {
        postcard::to_allocvec(&self.report(time_left)).expect("memory suffices")
    }

    fn is_over(&self) -> bool {
        self.is_over
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::load::background::{Task, begin};
    use ringscope_engine::sim::ClusterConfig;
    use ringscope_lab::Anomaly;

    /// Searches runs of a cluster for stale reads, in slices of `runs` runs. Returns the reports.
    fn reports(config: ClusterConfig, seeds: u64, runs: u32) -> Vec<Report> {
        let search =
            Search { anomaly: Anomaly::StaleRead, config, seeds: 0..seeds, has_faults: false };
        let task = postcard::to_allocvec(&Task::Find(search)).expect("memory suffices");
        let mut work = begin(&task).expect("it was just encoded");
        let mut reports = Vec::new();
        while !work.is_over() {
            let mut left = runs;
            let mut time_left = || {
                left = left.saturating_sub(1);
                left > 0
            };
            reports.push(postcard::from_bytes(&work.go_on(&mut time_left)).expect("a report"));
        }
        reports
    }

    #[test]
    fn the_result_does_not_depend_on_the_slices() {
        let config = ClusterConfig { r: 1, w: 1, ..ClusterConfig::default() };
        let (small, large) = (reports(config, 5_000, 2), reports(config, 5_000, u32::MAX));
        assert_eq!(small[1], Report::Searched(1));
        assert!(small.contains(&Report::Shortening), "{} reports", small.len());
        assert!(matches!(&large[..], [Report::Found(_)]), "{large:?}");
        assert_eq!(small.last(), large.last());
    }

    #[test]
    fn a_search_without_a_result_ends() {
        let all = reports(ClusterConfig::default(), 60, 20);
        assert_eq!(all[..2], [Report::Searched(18), Report::Searched(37)]);
        assert_eq!(all.last(), Some(&Report::NotFound));
        assert!(begin(b"\xff").is_none());
    }
}
