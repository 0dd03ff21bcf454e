//! Checks a task: its right answer, its wrong ones, and its par.

use std::collections::VecDeque;
use std::rc::Rc;

use super::{Attempt, Kind, Task};
use crate::challenge::Claim;
use ringscope_engine::base::Result;

/// The number of answers that are tried for the proof of a par.
const PROOF_ANSWERS: usize = 400;

impl Task {
    pub(in crate::challenge) fn review(self: &Rc<Self>) -> Result<Claim> {
        let start = Attempt::new(self, "")?;
        let solved = start.after(&self.solution)?;
        if start.is_solved() {
            return Ok((false, "the goal is reached without a move".into()));
        }
        if !solved.is_solved() {
            let missed =
                solved.goals().filter(|it| !it.1).map(|(words, _)| format!("; missed: {words}"));
            return Ok((false, format!("the solution does not win{}", missed.collect::<String>())));
        }
        let Some(par) = solved.score() else { return Ok((false, "the score is no number".into())) };
        for wrong in &self.wrong {
            if start.after(wrong)?.is_solved() {
                return Ok((false, format!("a wrong answer wins: {wrong}")));
            }
        }
        Ok(match self.kind {
            Kind::Design => self.search(&start, par),
            _ => (true, format!("the solution wins, with par {par}")),
        })
    }

    /// Tries other answers, those with few moves first. Each sets controls in their order, and then acts.
    fn search(&self, start: &Attempt, par: usize) -> Claim {
        let mut answers = VecDeque::from([(Vec::<String>::new(), 0)]);
        for _ in 0..PROOF_ANSWERS {
            let Some((moves, first)) = answers.pop_front() else {
                return (true, format!("par {par}: no answer is better"));
            };
            let Ok(attempt) = start.after(&moves.join(", ")) else { continue };
            if attempt.is_solved() && attempt.score().is_some_and(|it| it < par) {
                return (false, format!("there is a better answer: {}", moves.join(", ")));
            }
            if self.score.is_none() && moves.len() + 1 >= par {
                continue;
            }
            let mut add =
                |made: String, next| answers.push_back(([&moves[..], &[made]].concat(), next));
            for (at, control) in self.controls.iter().enumerate().skip(first) {
                let others =
                    control.values.iter().enumerate().filter(|it| Some(it.0) != control.initial);
                others.for_each(|(_, value)| add(control.choice(value), at + 1));
            }
            let actions = self.actions.iter().flat_map(|it| it.choices(attempt.world()));
            actions.for_each(|(_, made)| add(made, self.controls.len()));
        }
        (true, format!("par {par}: the best known"))
    }
}
