//! A finished run, and which of its tests have failed.

use std::collections::{BTreeMap, BTreeSet};

use super::hooks::{State, TestResult};
use super::journal::{Baseline, Hit, Journal};
use super::scope::Scope;

/// Lines that are shown of a command that fails by itself.
const LAST_LINES: usize = 30;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    Passed,
    Failed,
    Hung,
}

pub struct Trial {
    pub outcome: Outcome,
    pub journal: Journal,
    pub output: String,
    /// The scopes that were chosen for this run.
    scopes: BTreeSet<Scope>,
    /// The tests that have ended.
    pub tests: BTreeSet<Scope>,
    /// The failed scopes in the order of their failures, each with its assertion if that is known.
    pub failed: Vec<(Scope, Option<String>)>,
    /// The tests that have failed, and then passed in a further attempt.
    pub retried: BTreeSet<Scope>,
}

impl Trial {
    pub fn new(
        outcome: Outcome,
        output: String,
        journal: Journal,
        results: Vec<TestResult>,
        scopes: &BTreeSet<Scope>,
    ) -> Self {
        let (mut failed, mut states) = (Vec::<(Scope, _)>::new(), BTreeMap::new());
        for TestResult { scope, state } in results {
            if let State::Failed(assertion) = &state
                && failed.iter().all(|it| it.0 != scope)
            {
                failed.push((scope.clone(), Some(assertion.clone())));
            }
            states.insert(scope, state);
        }
        let retried: BTreeSet<Scope> =
            failed.iter().map(|it| it.0.clone()).filter(|it| states[it] == State::Passed).collect();
        // A further attempt gets no fault, so it would hide each bug. It counts only for a test that needs it anyway.
        let Baseline { tests: known, retried: unsteady, .. } = &journal.baseline;
        failed.retain(|(it, _)| {
            !retried.contains(it) || known.contains(it) && !unsteady.contains(it)
        });
        // After a failure, Jest's `--bail` ends the tests of other workers.
        if failed.is_empty() || outcome == Outcome::Hung {
            let unfinished = states.iter().filter(|(_, state)| **state == State::Running);
            failed.extend(unfinished.map(|(scope, _)| (scope.clone(), None)));
        }
        states.retain(|scope, state| scope.is_test() && *state != State::Running);
        let tests = states.into_keys().collect();
        let mut trial =
            Self { outcome, journal, output, scopes: scopes.clone(), tests, failed, retried };
        // The exit status of a part of the suite means nothing: it may fail for low coverage.
        let is_whole = scopes.contains(&Scope::WHOLE);
        if is_whole && outcome == Outcome::Passed {
            trial.failed.retain(|it| trial.retried.contains(&it.0));
        } else if trial.failed.is_empty() {
            let has_failed =
                |it: &&Scope| is_whole || outcome == Outcome::Hung || !trial.has_run(it);
            trial.failed = scopes.iter().filter(has_failed).map(|it| (it.clone(), None)).collect();
        }
        trial
    }

    fn has_run(&self, scope: &Scope) -> bool {
        let known = self.journal.baseline.tests.range(scope..);
        known.take_while(|it| scope.contains(it)).all(|test| self.tests.contains(test))
    }

    /// Returns the first failure that concerns a scope.
    pub fn failure_in(&self, scope: &Scope) -> Option<&(Scope, Option<String>)> {
        self.failed.iter().find(|(failed, _)| failed.overlaps(scope))
    }

    /// Whether a scope has failed. Returns `None` if some of its tests have no result.
    pub fn fails(&self, scope: &Scope) -> Option<bool> {
        let has_failed = self.failure_in(scope).is_some();
        let has_ended = self.failed.is_empty() && self.scopes.iter().any(|it| it.contains(scope));
        (has_failed || has_ended || self.has_run(scope)).then_some(has_failed)
    }

    /// Returns the faults that have acted in a scope until a failure.
    pub fn hits_until(&self, failed: &Scope, scope: &Scope) -> impl Iterator<Item = &Hit> {
        let last = self.journal.entries.iter().rposition(|it| failed.contains(&it.sender.scope));
        let is_before = move |hit: &&Hit| last.is_none_or(|last| hit.entry <= last);
        self.journal.hits.iter().filter(is_before).filter(|hit| scope.runs(hit.fault.scope()))
    }
}

/// Returns the end of a command's output, marked as a quotation.
pub fn last_lines(output: &str) -> String {
    let skipped = output.lines().count().saturating_sub(LAST_LINES);
    output.lines().skip(skipped).map(|line| format!("  | {line}\n")).collect()
}
