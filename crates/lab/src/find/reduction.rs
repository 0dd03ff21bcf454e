//! The work between a run that shows an anomaly and the finding: shortening it, looking for runs
//! that become shorter still, and checking the advice.

use std::ops::Range;

use super::script::script;
use super::trial::Trial;
use super::{Advice, Alternative, Finding, Runs, Search};
use crate::adversary::{Rules, Run, Shortening, at_random};
use ringscope_engine::sim::ClusterConfig;

/// Removing moves never leads to an attack of another kind. So up to this many other runs are
/// shortened too, which are searched among these seeds.
const RIVALS: u32 = 8;
const RIVAL_SEEDS: Range<u64> = 0..6_000;
/// The seeds of the search that checks the advice.
const CHECK_SEEDS: Range<u64> = 0..1_000;

/// A run with an anomaly, while it is being reduced.
pub struct Reduction {
    rules: Rules,
    best: Shortening<Trial>,
    rival: Option<Shortening<Trial>>,
    rivals: u32,
    seeds: Range<u64>,
    /// The settings that should prevent the anomaly, and the search with them.
    check: Option<(Alternative, Runs)>,
}

impl Reduction {
    pub(super) fn begin(trial: Trial, run: Run, rules: &Rules) -> Self {
        let check = trial.anomaly.preventing_under(&trial.config, rules).map(|other| {
            let (anomaly, config, has_faults) = (trial.anomaly, other.config, rules.moves > 0);
            let search = Search { anomaly, config, seeds: CHECK_SEEDS, has_faults };
            (other, Runs::new(search, rules.clone()))
        });
        let best = Shortening::new(trial, run, rules.clone());
        Self { rules: rules.clone(), best, rival: None, rivals: 0, seeds: RIVAL_SEEDS, check }
    }

    /// Simulates the next run. Returns false if there is nothing left to try.
    pub fn step(&mut self) -> bool {
        self.best.step() || self.try_rival() || self.check_advice()
    }

    fn try_rival(&mut self) -> bool {
        if self.rival.as_mut().is_some_and(Shortening::step) {
            return true;
        }
        if let Some(rival) = self.rival.take().filter(|it| it.length() < self.best.length()) {
            self.best = rival;
        }
        let Trial { anomaly, config, .. } = self.best.target;
        let is_short = self.best.run.attack.is_empty() && self.best.target.is_shortest();
        let Some(seed) = self.seeds.next().filter(|_| !is_short && self.rivals < RIVALS) else {
            return false;
        };
        let trial = Trial::draw(anomaly, ClusterConfig { seed, ..config });
        if trial.is_shortest()
            && let Some(run) = at_random(&trial, &self.rules, seed)
        {
            self.rival = Some(Shortening::new(trial, run, self.rules.clone()));
            self.rivals += 1;
        }
        true
    }

    fn check_advice(&mut self) -> bool {
        let Some(run) = self.check.as_mut().and_then(|(_, runs)| runs.next()) else { return false };
        if run.is_some() {
            self.check = None;
        }
        true
    }

    /// The reduced run.
    pub fn finding(&self) -> Finding {
        let Shortening { target: trial, run, .. } = &self.best;
        let evidence = trial.evidence(run).expect("the reduced run shows the anomaly");
        let advice = self.check.as_ref();
        Finding {
            scenario: script(trial, run, &evidence),
            incident: evidence.incident,
            requests: evidence.requests,
            moves: run.attack.iter().map(|(_, made)| *made).collect(),
            advice: advice.map(|(it, runs)| Advice { settings: it.clone(), runs: runs.tried() }),
        }
    }
}
