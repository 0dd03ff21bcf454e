//! The search for a run with an anomaly, as a task in the background.

use serde::{Deserialize, Serialize};

use super::background::Work;
use crate::session::PageSession;
use crate::session::selection::Selection;
use crate::text;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::sim::World;
use ringscope_lab::{Finding, Incident, Reduction, Rules, Runs, Search};
use ringscope_scenario as scenario;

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
        postcard::to_vec(&self.report(time_left)).expect("memory suffices")
    }

    fn is_over(&self) -> bool {
        self.is_over
    }
}

/// Shows a found run on a branch of this name, at its end: there, the anomaly is complete.
///
/// # Errors
/// If a command of the run is refused, which only another version of the page can cause.
pub fn show(session: &mut PageSession, finding: &Finding, name: &str) -> Result<()> {
    let mut lines = finding.scenario.lines();
    let first = scenario::parse(lines.next().unwrap_or_default())?.0;
    let config = scenario::cluster_config(&first)
        .ok_or_else(|| Error::invalid(text!("the run has no cluster")))?;
    session.replace(World::new(config)?);
    // If the name is taken, the branch keeps the one that it has.
    let _ = session.rename_branch(name);
    let result = lines.try_for_each(|line| session.act_and_wait(line));
    session.mark_as_given();
    result?;
    session.set_playback(false);
    let request = match finding.incident {
        Incident::StaleRead { read, .. } | Incident::OlderRead { read, .. } => Some(read),
        Incident::LostWrite { write, .. } => Some(write),
        Incident::LostUpdate { writes: [one, _] } => Some(one),
        Incident::Divergence { .. } => None,
    };
    session.select(request.map(Selection::Request));
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::load::background::{Task, begin};
    use crate::session::tests::session;
    use ringscope_engine::sim::ClusterConfig;
    use ringscope_lab::{Anomaly, Search};

    /// Searches runs of a cluster for stale reads, in slices of `runs` runs. Returns the reports.
    fn reports(config: ClusterConfig, seeds: u64, runs: u32) -> Vec<Report> {
        let search =
            Search { anomaly: Anomaly::StaleRead, config, seeds: 0..seeds, has_faults: false };
        let task = postcard::to_vec(&Task::Find(search)).expect("memory suffices");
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

    fn found(anomaly: Anomaly) -> Finding {
        let config = anomaly.allowing(&ClusterConfig::default()).expect("others allow it").config;
        let search = Search { anomaly, config, seeds: 0..1_000, has_faults: true };
        let found = (0..search.runs()).find_map(|number| search.run(number));
        let mut found = found.expect("the settings allow it");
        while found.step() {}
        found.finding()
    }

    #[test]
    fn a_found_run_opens_at_the_decisive_read() {
        let mut session = session();
        let own = session.history().branch().id;
        let finding = found(Anomaly::StaleRead);
        show(&mut session, &finding, "Stale read").expect("the run is possible");
        assert_eq!(session.history().branch().name, "Stale read");
        let last = finding.requests.last().expect("it has requests");
        let story = session.story().expect("the read is in focus");
        assert_eq!((story.request, session.world().now()), (last.request, last.ended));
        assert!(story.is_stale());
        assert!(!session.is_animating());
        assert!(session.change_over_to(own), "the reader's own cluster is still there");
    }

    #[test]
    fn replicas_of_a_found_run_differ_on_the_page_too() {
        let mut session = session();
        show(&mut session, &found(Anomaly::Divergence), "Divergence").expect("it is possible");
        assert!(!session.world().replicas_agree());
    }
}
