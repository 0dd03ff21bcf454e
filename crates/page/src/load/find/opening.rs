//! Opens a run that the search for an anomaly has found.

use crate::session::PageSession;
use crate::session::selection::Selection;
use crate::text;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::sim::World;
use ringscope_lab::{Finding, Incident};
use ringscope_scenario as scenario;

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
    lines.try_for_each(|line| session.act_and_wait(line))?;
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
    use ringscope_engine::sim::ClusterConfig;
    use ringscope_lab::{Anomaly, Search};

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
        let mut session =
            PageSession::new(World::new(ClusterConfig::default()).expect("a cluster"));
        let own = session.history().branch().id;
        let finding = found(Anomaly::StaleRead);
        show(&mut session, &finding, "Stale read").expect("the run is possible");
        assert_eq!(session.history().branch().name, "Stale read");
        let last = finding.requests.last().expect("it has requests");
        let story = session.story().expect("the read is in focus");
        assert_eq!((story.request, session.world().now()), (last.request, last.ended));
        assert!(session.history().metrics().is_stale(last.request));
        assert!(!session.is_animating());
        assert!(session.change_over_to(own), "the reader's own cluster is still there");
    }

    #[test]
    fn replicas_of_a_found_run_differ_on_the_page_too() {
        let mut session =
            PageSession::new(World::new(ClusterConfig::default()).expect("a cluster"));
        show(&mut session, &found(Anomaly::Divergence), "Divergence").expect("it is possible");
        assert!(!session.world().replicas_agree());
    }
}
