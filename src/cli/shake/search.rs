//! Decides which runs follow: some faults at a time, and the reduction of each failure.

use super::Options;
use super::journal::Fault;
use super::plan::{Candidate, candidates};
use super::report::{Ending, Report};
use super::runner::{Outcome, Runner, Stop, Trial};

/// How often a failure must repeat with its fewest faults, while the command passes without them.
/// The first failure needs more: a test that fails at random passes them in at most 1 of 256 searches.
const FIRST_CONFIRMATIONS: usize = 4;
const CONFIRMATIONS: usize = 2;

struct Search<'a, 'o> {
    options: &'a Options,
    runner: &'a mut Runner<'o>,
    report: &'a mut Report<'o>,
    /// The faults that have been in no passing run yet.
    left: Vec<Candidate>,
    /// The latest failing run, until it is reported.
    failure: Option<Trial>,
}

/// Tries all faults, and adds each failure to the report.
///
/// # Errors
/// If the command or the server cannot start, or a file cannot be written.
pub fn search<'o>(
    options: &Options,
    runner: &mut Runner<'o>,
    report: &mut Report<'o>,
) -> crate::base::Result<Ending> {
    let mut search = Search { options, runner, report, left: Vec::new(), failure: None };
    let ending = match search.all() {
        Ok(ending) => return Ok(ending),
        Err(Stop::Error(error)) => return Err(error),
        Err(Stop::TimeLimit) => Ending::TimeLimit,
        Err(Stop::Interrupted) => Ending::Interrupted,
    };
    search.failure.iter().try_for_each(|trial| search.report.add(trial, false))?;
    Ok(ending)
}

impl Search<'_, '_> {
    fn all(&mut self) -> Result<Ending, Stop> {
        let first = self.run(&[], "without faults")?;
        if first.outcome != Outcome::Passed {
            return Ok(Ending::FailsByItself(first.output));
        }
        if first.journal.entries.is_empty() {
            return Ok(Ending::NoRequests);
        }
        self.left = candidates(&first.journal.entries, self.options);
        self.report.begin(first.journal.entries.len(), self.left.len());
        while !self.left.is_empty() {
            let chosen = self.choose();
            if self.fails(&chosen, "searching")?
                && let Some(ending) = self.explain(&chosen)?
            {
                return Ok(ending);
            }
        }
        Ok(Ending::Complete)
    }

    /// Returns the next faults, at most one for each request.
    fn choose(&self) -> Vec<Fault> {
        let mut chosen: Vec<Fault> = Vec::new();
        let is_hidden = self.left[0].is_hidden_by_sdk();
        for next in self.left.iter().take_while(|it| it.is_hidden_by_sdk() == is_hidden) {
            let has_room = chosen.len() < self.options.faults.into();
            if has_room && chosen.iter().all(|other| other.request != next.fault.request) {
                chosen.push(next.fault.clone());
            }
        }
        chosen
    }

    /// Reduces and reports the latest failure. Returns an ending if the faults are not its cause.
    fn explain(&mut self, chosen: &[Fault]) -> Result<Option<Ending>, Stop> {
        let hits = self.failure.iter().flat_map(|trial| &trial.journal.hits);
        let suspects: Vec<Fault> = hits.map(|hit| hit.fault.clone()).collect();
        let before = self.left.clone();
        let needed = fewest(&suspects, &mut |some| self.fails(some, "reducing a failure"))?;
        let mut is_confirmed = !needed.is_empty();
        for _ in 0..if self.report.confirmed() == 0 { FIRST_CONFIRMATIONS } else { CONFIRMATIONS } {
            is_confirmed = is_confirmed && self.fails(&needed, "confirming a failure")?;
            let control = self.run(&[], "without faults")?;
            if control.outcome != Outcome::Passed {
                return Ok(Some(Ending::Flaky(control.output)));
            }
        }
        let failure = self.failure.take().expect("a run has failed");
        if failure.journal.hits.is_empty() {
            return Ok(Some(Ending::Flaky(failure.output)));
        }
        self.report.add(&failure, is_confirmed)?;
        let causes: Vec<_> = before.iter().filter(|it| needed.contains(&it.fault)).collect();
        self.left.retain(|it| match is_confirmed {
            true => causes.iter().all(|cause| cause.class != it.class),
            false => !chosen.contains(&it.fault),
        });
        self.report.left = self.left.len();
        Ok(None)
    }

    fn fails(&mut self, faults: &[Fault], purpose: &str) -> Result<bool, Stop> {
        let trial = self.run(faults, purpose)?;
        if trial.outcome != Outcome::Passed {
            self.failure = Some(trial);
            return Ok(true);
        }
        let tried = self.left.extract_if(.., |it| faults.contains(&it.fault));
        let has_acted = |it: &Candidate| trial.journal.hits.iter().any(|hit| hit.fault == it.fault);
        self.report.missed += tried.filter(|it| !has_acted(it)).count();
        self.report.left = self.left.len();
        Ok(false)
    }

    fn run(&mut self, faults: &[Fault], purpose: &str) -> Result<Trial, Stop> {
        self.report.begin_run(purpose);
        self.runner.run(faults)
    }
}

/// Returns some of these faults that fail together, none of which can be left out. All of them
/// together must fail, and none at all must pass.
///
/// A binary search finds the shortest beginning of the list that fails, whose last fault is needed.
/// Unless that fault is enough, the search goes on before it.
pub fn fewest<T: Clone, E>(
    mut suspects: &[T],
    fails: &mut dyn FnMut(&[T]) -> Result<bool, E>,
) -> Result<Vec<T>, E> {
    let mut needed = Vec::new();
    while !suspects.is_empty() && (needed.is_empty() || !fails(&needed)?) {
        let (mut passing, mut failing) = (0, suspects.len());
        while failing - passing > 1 {
            let middle = passing.midpoint(failing);
            match fails(&[&suspects[..middle], &needed].concat())? {
                true => failing = middle,
                false => passing = middle,
            }
        }
        needed.insert(0, suspects[passing].clone());
        suspects = &suspects[..passing];
    }
    Ok(needed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_set_of_needed_faults_is_found_in_few_runs() {
        let all: Vec<u32> = (0..8).collect();
        for bits in 1..256_u32 {
            let needed: Vec<u32> = (0..8).filter(|it| bits >> it & 1 == 1).collect();
            let mut runs = 0;
            let found = fewest(&all, &mut |some| {
                runs += 1;
                Ok::<_, ()>(needed.iter().all(|it| some.contains(it)))
            });
            assert_eq!(found.as_ref(), Ok(&needed));
            assert!(runs <= 4 * needed.len(), "{runs} runs for {needed:?}");
        }
    }
}
