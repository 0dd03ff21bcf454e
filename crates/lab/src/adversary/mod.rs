//! The adversary: it disturbs the runs of some clients until a promise breaks.
//!
//! ```text
//!   Target: a cluster, its clients, a promise ─┐
//!   Rules: which moves, and how many ──────────┴─▶ Exhaustive, at_random, by_rounds ──▶ Run ──▶ Shortening
//! ```
//!
//! Undisturbed, a run is the same every time. So a run is described by its moves alone, and the
//! runs with few moves can all be tried, as in delay-bounded scheduling (Emmi, Qadeer and Rakamarić,
//! POPL 2011). Runs with more moves are drawn at random.
//!
//! Each move is a command of the engine, or two. The adversary knows the ends and the kind of a message, but
//! no protocol.
//!
//! Must not depend on: threads, files, real time, the page.

mod moves;
mod random;
mod rounds;
mod rules;
mod run;
mod shortening;

pub use moves::{Attack, Hop, Move, Point, recoveries};
pub use random::at_random;
pub use rounds::by_rounds;
pub use rules::{MoveKind, Rules};
pub use run::{Entry, Label, Next, Request, Run, Target};
pub use shortening::{Shortening, without_parts};

/// An iterator over the runs. It yields those that break the promise, and `None` for each other one.
///
/// It begins a number of moves only if all runs with that number fit into its budget.
pub struct Exhaustive<T> {
    target: T,
    rules: Rules,
    start: Run,
    /// The attacks with the current number of moves that were not tried yet.
    current: std::vec::IntoIter<Attack>,
    /// Those with one more move, as far as they are known.
    longer: Vec<Attack>,
    /// The number of runs that are left after the current ones.
    budget: usize,
    moves: u8,
}

impl<T: Target> Exhaustive<T> {
    pub fn new(target: T, rules: Rules, budget: usize) -> Self {
        let (start, current) = (Run::new(&target, &rules), vec![Attack::new()].into_iter());
        let budget = budget.saturating_sub(1);
        Self { target, rules, start, current, longer: Vec::new(), budget, moves: 0 }
    }

    pub fn target(&self) -> &T {
        &self.target
    }

    /// The number of moves in the last run.
    pub fn moves(&self) -> u8 {
        self.moves
    }
}

impl<T: Target> Iterator for Exhaustive<T> {
    type Item = Option<Run>;

    fn next(&mut self) -> Option<Option<Run>> {
        if self.current.len() == 0 && (1..=self.budget).contains(&self.longer.len()) {
            self.budget -= self.longer.len();
            self.current = std::mem::take(&mut self.longer).into_iter();
            self.moves += 1;
        }
        let attack = self.current.next()?;
        Some(self.start.clone().play(&self.target, &mut |run, point| {
            run.follow(point, &attack);
            // A move is only added after the last one, so that each attack is made once.
            if run.attack.len() == attack.len() && self.longer.len() <= self.budget {
                let is_later = |next: &Move| {
                    attack.last().is_none_or(|(at, last)| *at != point || last <= next)
                };
                let options = run.options(point, &self.rules).into_iter().filter(is_later);
                self.longer.extend(options.map(|next| [&attack, &[(point, next)][..]].concat()));
            }
        }))
    }
}
