//! Decides which runs follow: faults in many tests at once, and then the explanation of each failure.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use super::Options;
use super::ending::Ending;
use super::explain::{Question, Verdict, explain};
use super::journal::{Fault, Hit};
use super::plan::{Candidate, candidates, choose};
use super::report::Report;
use super::runner::{Runner, Stop};
use super::scope::Scope;
use super::signature::Signature;
use super::trial::Trial;

/// How often a failure must repeat with its fewest faults, while its tests pass without them.
/// The first failure needs more: a test that fails at random passes them in at most 1 of 256 searches.
const FIRST_CONFIRMATIONS: usize = 4;
const CONFIRMATIONS: usize = 2;

/// A failure that is being explained.
struct Case {
    /// The run in which the failure was found, and the scope that has failed there.
    found: Rc<Trial>,
    failed: Scope,
    /// The scope that is run to repeat the failure. It widens if the failure needs more tests.
    scope: Scope,
    confirmations: usize,
    answers: Vec<bool>,
    /// The latest run with faults in which it has failed, and the latest run of all.
    failing: Rc<Trial>,
    latest: Rc<Trial>,
}

impl Case {
    fn suspects(&self) -> impl Iterator<Item = &Hit> {
        self.found.hits_until(&self.failed, &self.scope)
    }

    fn next(&self) -> Result<Verdict<Fault>, Question<Fault>> {
        let mut hits: Vec<&Hit> = self.suspects().collect();
        hits.sort_by_key(|hit| self.found.journal.effect(hit));
        let suspects: Vec<Fault> = hits.iter().map(|hit| hit.fault.clone()).collect();
        explain(&suspects, self.confirmations, &self.answers)
    }
}

struct Search<'a, 'o> {
    options: &'a Options,
    runner: &'a mut Runner<'o>,
    report: &'a mut Report<'o>,
    /// The faults that have been in no passing run yet.
    left: Vec<Candidate>,
    /// Those that were dropped, because their bug is known.
    known: Vec<Candidate>,
    cases: Vec<Case>,
    /// The scopes whose parts do not pass alone.
    indivisible: BTreeSet<Scope>,
    /// The scopes whose faults may have caused a failure of the latest searching run.
    suspected: BTreeSet<Scope>,
}

/// Tries all faults, and adds each failure to the report.
pub fn search<'o>(options: &Options, runner: &mut Runner<'o>, report: &mut Report<'o>) -> Stop {
    let (left, known, cases, indivisible, suspected) = Default::default();
    let mut search = Search { options, runner, report, left, known, cases, indivisible, suspected };
    let stop = search.all().err().unwrap_or(Stop::Ended(Ending::Complete));
    search.report.note(&search.left);
    let unconfirmed = |case: &Case| search.report.add(&case.failing, &case.scope, false);
    search.cases.iter().try_for_each(unconfirmed).map_or_else(Stop::Error, |()| stop)
}

impl<'o> Search<'_, 'o> {
    fn all(&mut self) -> Result<(), Stop> {
        let all = self.plan()?;
        let mut accepted: Vec<Candidate>;
        (accepted, self.left) =
            all.into_iter().partition(|it| self.report.accepted.has(&it.signature));
        while !self.left.is_empty() {
            let chosen = choose(&self.left, self.options.faults.into());
            let trial = self.run_files(&chosen, "searching")?;
            self.suspected.clear();
            for (failed, _) in &trial.failed {
                self.cases.push(Case {
                    found: trial.clone(),
                    failed: failed.clone(),
                    scope: failed.clone(),
                    confirmations: 0,
                    answers: Vec::new(),
                    failing: trial.clone(),
                    latest: trial.clone(),
                });
            }
            let explained = self.explain_all();
            let is_cleared =
                |it: &&Fault| !self.suspected.iter().any(|scope| scope.overlaps(it.scope()));
            let cleared: Vec<Fault> = chosen.iter().filter(is_cleared).cloned().collect();
            self.tick_off(&cleared, &trial);
            explained?;
        }
        accepted
            .sort_by_cached_key(|it| !self.report.accepted.mentions(&it.fault.scope().to_string()));
        self.try_singly(accepted, "trying accepted reports", |report, it| {
            !report.accepted.is_settled(&it.signature)
        })?;
        let known = std::mem::take(&mut self.known);
        self.try_singly(known, "listing the tests of each report", Report::lacks_test)
    }

    /// Runs the command twice without faults, to see which names are random. Returns all faults.
    fn plan(&mut self) -> Result<Vec<Candidate>, Stop> {
        let whole = BTreeSet::from([Scope::WHOLE]);
        let mut first = self.run(&[], &whole, "without faults")?;
        if self.runner.adopt_fixture_options()? {
            first = self.run(&[], &whole, "with the options of the fixture")?;
        }
        let entries = &first.journal.entries;
        match (first.failed.is_empty(), entries.is_empty()) {
            (true, false) => {}
            (true, true) => return Err(Stop::Ended(Ending::NoRequests)),
            (false, is_idle) => {
                return Err(Stop::Ended(Ending::FailsByItself {
                    output: first.output.clone(),
                    is_idle,
                }));
            }
        }
        self.runner.baseline.learn(entries);
        self.runner.baseline.files = first.tests.iter().map(Scope::file).collect();
        let second = self.run(&[], &whole, "without faults")?;
        if !second.failed.is_empty() {
            return Err(Stop::Ended(Ending::Flaky(second.output.clone())));
        }
        self.runner.baseline.tests = &first.tests & &second.tests;
        self.runner.baseline.retried = &first.retried | &second.retried;
        for test in &self.runner.baseline.retried {
            notice!("{test} needs a further attempt even without faults, which can hide its bugs");
        }
        let all = candidates(&second.journal, self.options);
        self.report.begin(&second, &all);
        Ok(all)
    }

    /// Explains the cases, one of each file at a time.
    fn explain_all(&mut self) -> Result<(), Stop> {
        loop {
            let mut asked: Vec<(usize, Question<Fault>)> = Vec::new();
            let mut at = 0;
            while let Some(case) = self.cases.get(at) {
                let file = case.scope.file();
                if asked.iter().any(|(other, _)| self.cases[*other].scope.overlaps(&file)) {
                    at += 1;
                } else if let Some(question) = self.advance(at)? {
                    // Its scope may have grown.
                    let scope = &self.cases[at].scope;
                    if !asked.iter().any(|(other, _)| self.cases[*other].scope.overlaps(scope)) {
                        asked.push((at, question));
                    }
                    at += 1;
                } else {
                    self.cases.remove(at);
                }
            }
            if let Some(shown) = asked.iter().position(|(_, question)| question.is_shown) {
                asked = vec![asked.swap_remove(shown)];
            }
            if asked.is_empty() {
                return Ok(());
            }
            let faults: Vec<Fault> = asked.iter().flat_map(|(_, it)| it.faults.clone()).collect();
            let scopes = asked.iter().map(|(at, _)| self.cases[*at].scope.clone()).collect();
            let trial = self.run(&faults, &scopes, "explaining a failure")?;
            let is_lost = asked.iter().all(|(at, _)| trial.fails(&self.cases[*at].scope).is_none());
            for (at, question) in asked {
                let case = &mut self.cases[at];
                let Some(fails) = trial.fails(&case.scope).or(is_lost.then_some(true)) else {
                    continue;
                };
                case.answers.push(fails);
                case.latest = trial.clone();
                if fails && !question.faults.is_empty() {
                    case.failing = trial.clone();
                } else if !case.scope.is_test() {
                    // A fault that its own test survives can still fail a later one.
                    self.tick_off(&question.faults, &trial);
                }
            }
        }
    }

    /// Returns the next question of a case, or `None` if the case is closed.
    fn advance(&mut self, at: usize) -> Result<Option<Question<Fault>>, Stop> {
        loop {
            let case = &mut self.cases[at];
            if case.answers.is_empty() {
                let is_first = self.report.confirmed() == 0;
                case.confirmations = if is_first { FIRST_CONFIRMATIONS } else { CONFIRMATIONS };
                // In a file whose tests depend on each other, the first failure explains later ones.
                let file = case.failed.file();
                if self.indivisible.contains(&Scope::WHOLE) {
                    case.scope = Scope::WHOLE;
                } else if self.indivisible.contains(&file) && case.scope.is_test() {
                    case.scope = file;
                }
                let first = case.found.failure_in(&case.scope).map(|(failed, _)| failed);
                if first != Some(&case.failed) {
                    return Ok(None);
                }
            }
            self.suspected.insert(case.scope.clone());
            let wider = case.scope.wider();
            match case.next() {
                Err(question) => return Ok((!self.is_old_news(at, &question)).then_some(question)),
                Ok(Verdict::Confirmed(needed)) => return self.confirm(at, &needed).map(|()| None),
                Ok(Verdict::FailsWithoutFaults) => {
                    let flaky = || Stop::Ended(Ending::Flaky(case.latest.output.clone()));
                    self.indivisible.insert(wider.clone().ok_or_else(flaky)?);
                }
                Ok(Verdict::NotRepeated) if wider.is_some() => {}
                Ok(Verdict::NotRepeated) if case.suspects().next().is_none() => {
                    return Err(Stop::Ended(Ending::Flaky(case.found.output.clone())));
                }
                Ok(Verdict::NotRepeated) => {
                    self.left.retain(|it| case.suspects().all(|hit| hit.fault != it.fault));
                    self.report.add(&case.failing, &case.scope, false)?;
                    return Ok(None);
                }
            }
            (case.scope, case.answers) = (wider.unwrap_or_default(), Vec::new());
        }
    }

    /// Whether a case may be due to a fault that needs no report: a known bug, or a stale read of the
    /// test itself. That fault is dropped, and the others are tried again without it.
    fn is_old_news(&mut self, at: usize, question: &Question<Fault>) -> bool {
        let Case { found, failed, .. } = &self.cases[at];
        let mut is_old = false;
        for hit in &found.journal.hits {
            let is_own = found.journal.has_misled_test(hit);
            let is_noticed = failed.contains(&found.journal.victim(hit).sender.scope);
            if is_own && is_noticed || question.faults.contains(&hit.fault) {
                let signature = Signature::of_hit(hit, &found.journal);
                if is_own || self.report.has(&signature) {
                    for dropped in
                        self.left.extract_if(.., |it| it.fault == hit.fault).filter(|_| !is_own)
                    {
                        self.report.count(&dropped, true);
                        self.known.push(Candidate { signature: signature.clone(), ..dropped });
                    }
                    self.report.accepted.see(signature);
                    self.suspected.insert(hit.fault.scope().clone());
                    is_old = true;
                }
            }
        }
        is_old
    }

    fn confirm(&mut self, at: usize, needed: &[Fault]) -> Result<(), Stop> {
        let Case { failing, scope, .. } = &self.cases[at];
        let hits = &failing.journal.hits;
        if hits.is_empty() {
            return Err(Stop::Ended(Ending::Flaky(failing.output.clone())));
        }
        // Alone, a test can have another stale read than it had among the others.
        if !hits.iter().any(|it| {
            failing.journal.has_misled_test(it)
                || self.report.has(&Signature::of_hit(it, &failing.journal))
        }) {
            self.report.add(failing, scope, true)?;
        }
        self.left
            .extract_if(.., |it| needed.contains(&it.fault))
            .for_each(|it| self.report.count(&it, true));
        self.known.extend(self.left.extract_if(.., |it| self.report.has(&it.signature)));
        Ok(())
    }

    /// Removes faults that a run has survived. One that has not acted stays if another fault of its
    /// test may have prevented that.
    fn tick_off(&mut self, faults: &[Fault], trial: &Trial) {
        let hits = &trial.journal.hits;
        let mut done = BTreeMap::new();
        for fault in faults.iter().filter(|it| trial.fails(it.scope()) == Some(false)) {
            let has_acted = hits.iter().any(|hit| hit.fault == *fault);
            if has_acted || hits.iter().all(|hit| hit.fault.scope() != fault.scope()) {
                done.insert(&fault.request, (fault, has_acted));
            }
        }
        self.left.retain(|it| {
            let entry = done.get(&it.fault.request).filter(|(fault, _)| **fault == it.fault);
            entry.inspect(|(_, has_acted)| self.report.count(it, *has_acted)).is_none()
        });
    }

    /// Finds out where the faults of known bugs fail a test. One failure with a fault is enough for that.
    fn try_singly(
        &mut self,
        mut left: Vec<Candidate>,
        purpose: &str,
        is_open: fn(&Report<'o>, &Candidate) -> bool,
    ) -> Result<(), Stop> {
        loop {
            left.retain(|it| is_open(self.report, it));
            let chosen = choose(&left, 1);
            if chosen.is_empty() {
                return Ok(());
            }
            let trial = self.run_files(&chosen, purpose)?;
            let mut causes = Vec::new();
            for (failed, _) in &trial.failed {
                let is_noticed =
                    |hit: &&Hit| failed.contains(&trial.journal.victim(hit).sender.scope);
                let noticed = trial.journal.hits.iter().rfind(is_noticed);
                if let Some(hit) = noticed.or(trial.hits_until(failed, &failed.file()).last()) {
                    self.report.see(Signature::of_hit(hit, &trial.journal), failed);
                    causes.push(hit);
                }
            }
            let is_done = |fault: &Fault| {
                causes.iter().any(|hit| hit.fault == *fault)
                    || causes.is_empty()
                    || trial.fails(&fault.scope().file()) == Some(false)
            };
            left.retain(|it| !(chosen.contains(&it.fault) && is_done(&it.fault)));
        }
    }

    /// Runs the whole files of some faults, because another test than their own may notice them.
    fn run_files(&mut self, faults: &[Fault], purpose: &str) -> Result<Rc<Trial>, Stop> {
        let mut files: BTreeSet<Scope> = faults.iter().map(|it| it.scope().file()).collect();
        if files.contains(&Scope::WHOLE) || self.indivisible.contains(&Scope::WHOLE) {
            files = BTreeSet::from([Scope::WHOLE]);
        }
        self.run(faults, &files, purpose)
    }

    fn run(
        &mut self,
        faults: &[Fault],
        scopes: &BTreeSet<Scope>,
        purpose: &str,
    ) -> Result<Rc<Trial>, Stop> {
        self.report.note(&self.left);
        self.report.begin_run(purpose);
        let trial = self.runner.run(faults, scopes)?;
        self.report.pages.add(&trial.journal);
        Ok(Rc::new(trial))
    }
}
