//! Reduces a run that was found, and writes it as a script that a person can read.

use std::ops::Range;

use super::evidence::{Evidence, text_of};
use super::trial::{TABLE, Trial};
use super::{Advice, Alternative, Anomaly, Finding, Move, Runs, Search};
use crate::adversary::{Rules, Run, Shortening, at_random};
use ringscope_engine::base::ClientId;
use ringscope_engine::sim::{ClusterConfig, Command};
use ringscope_scenario::{command_line, log_head};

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

/// Returns the script of a run, up to the point at which its anomaly is complete.
pub fn script(trial: &Trial, run: &Run, evidence: &Evidence) -> String {
    let first = format!("{} w={}", line(trial, &trial.first_write()), trial.config.n);
    let mut lines = vec![log_head(&run.world), format!("table {} id", *TABLE), first];
    let shown = run.requests.iter().filter(|request| {
        let mut shown = evidence.requests.iter();
        trial.anomaly.shows_at_rest() || shown.any(|it| it.request == request.id && !it.is_open)
    });
    let end = shown.filter_map(|it| it.ended).max().unwrap_or(0);
    let mut step = run.log.first().map_or(end, |it| it.step);
    let steps = |from: u64, to: u64| (from < to).then(|| format!("step {}", to - from));
    for (at, entry) in run.log.iter().enumerate().take_while(|(_, it)| it.step <= end) {
        lines.extend(steps(step, entry.step));
        let response = run.awaited(at).and_then(|it| it.ended).filter(|ended| *ended <= end);
        step = response.unwrap_or(entry.step);
        let line = line(trial, &entry.command);
        lines.push(match entry.made {
            Some(Move::Delay(hop) | Move::Drop(hop) | Move::Duplicate(hop)) => {
                format!("{line} # {hop}")
            }
            None if response.is_none() => line + " wait=false",
            _ => line,
        });
    }
    lines.extend(steps(step, end));
    if trial.anomaly.shows_at_rest() {
        lines.push(format!("run {}", Anomaly::REST));
    }
    lines.join("\n") + "\n"
}

fn line(trial: &Trial, command: &Command) -> String {
    let Command::Request(request) = command else { return command_line(command) };
    let item = format!("{} {}", *TABLE, trial.id);
    let line = match request.action.item().and_then(|it| text_of(it)) {
        Some(text) => format!(r#"put {item} '{{"text":"{text}"}}'"#),
        None => format!("get {item}"),
    };
    match request.client {
        ClientId(0) => line,
        client => format!("{client}: {line}"),
    }
}
