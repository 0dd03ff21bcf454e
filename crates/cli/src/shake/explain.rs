//! Reduces a failure to its fewest faults, and confirms it.
//!
//! One run serves the failures of many files. So [`explain`] starts no run: it goes through the
//! answers that it has got so far, and stops at the first question that has none.

/// A run that is needed, to see whether it fails.
pub struct Question<T> {
    pub faults: Vec<T>,
    /// Whether the report will show this run, which must then have no other faults and tests.
    pub is_shown: bool,
}

#[derive(Debug, PartialEq)]
pub enum Verdict<T> {
    /// These faults are needed.
    Confirmed(Vec<T>),
    NotRepeated,
    FailsWithoutFaults,
}

/// `suspects`: the faults before the failure, the likeliest cause last. `confirmations`: how often a run with
/// the fewest faults must fail, and a run without faults pass after it. `answers`: for each earlier
/// question, whether that run has failed.
///
/// # Errors
/// The next question.
pub fn explain<T: Clone>(
    suspects: &[T],
    confirmations: usize,
    answers: &[bool],
) -> Result<Verdict<T>, Question<T>> {
    let mut answers = answers.iter().copied();
    let mut fails = |faults: &[T], is_shown| {
        answers.next().ok_or_else(|| Question { faults: faults.to_vec(), is_shown })
    };
    let last = &suspects[suspects.len().saturating_sub(1)..];
    let is_last = !last.is_empty() && fails(last, false)?;
    let needed = match is_last {
        true => last.to_vec(),
        false if suspects.len() > 1 && fails(suspects, false)? => {
            fewest(suspects, &mut |some| fails(some, false))?
        }
        false => Vec::new(),
    };
    for round in 1..=confirmations {
        let has_failed =
            round == 1 && is_last || !needed.is_empty() && fails(&needed, round == confirmations)?;
        if fails(&[], false)? {
            return Ok(Verdict::FailsWithoutFaults);
        }
        if !has_failed {
            return Ok(Verdict::NotRepeated);
        }
    }
    Ok(Verdict::Confirmed(needed))
}

/// Returns some of these faults that fail together, none of which can be left out. All of them
/// together must fail, and none at all must pass.
///
/// A binary search finds the shortest beginning of the list that fails, whose last fault is needed.
/// Unless that fault is enough, the search goes on before it.
fn fewest<T: Clone, E>(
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

    /// Returns the verdict on four suspects, and the faults of each run.
    fn explained(mut fails: impl FnMut(&[u32]) -> bool) -> (Verdict<u32>, Vec<Vec<u32>>) {
        let (mut answers, mut runs) = (Vec::new(), Vec::new());
        loop {
            match explain(&[1, 2, 3, 4], 2, &answers) {
                Ok(verdict) => return (verdict, runs),
                Err(Question { faults, .. }) => {
                    answers.push(fails(&faults));
                    runs.push(faults);
                }
            }
        }
    }

    #[test]
    fn the_last_fault_is_confirmed_without_a_reduction() {
        let runs = vec![vec![4], vec![], vec![4], vec![]];
        assert_eq!(explained(|it| it.contains(&4)), (Verdict::Confirmed(vec![4]), runs));
    }

    #[test]
    fn each_other_cause_has_its_verdict() {
        let both = |it: &[u32]| it.contains(&1) && it.contains(&3);
        assert_eq!(explained(both).0, Verdict::Confirmed(vec![1, 3]));
        assert_eq!(explained(|_| true).0, Verdict::FailsWithoutFaults);
        assert_eq!(explained(|_| false).0, Verdict::NotRepeated);
        let mut is_first = true;
        assert_eq!(explained(|_| std::mem::take(&mut is_first)).0, Verdict::NotRepeated);
    }
}
