//! Shortens a run that breaks a promise: fewer requests, then fewer moves, milder moves, fewer lines.
//!
//! Whatever is removed changes the latencies of the rest. So each shorter run is tried with many.

use super::moves::{Attack, Move};
use super::{MoveKind, Rules, Run, Target};

/// A longer attack first loses whole parts.
const FEW_MOVES: usize = 16;

pub struct Shortening<T> {
    pub target: T,
    pub run: Run,
    rules: Rules,
    candidates: Vec<(T, Attack)>,
    /// The number of runs since the last improvement.
    tried: usize,
}

impl<T: Target> Shortening<T> {
    pub fn new(target: T, run: Run, rules: Rules) -> Self {
        let simpler = target.simpler().into_iter().map(|it| {
            let attack = it.adapt(&run.attack);
            (it, attack)
        });
        let weaker = weaker(&run.attack, &rules).into_iter().map(|it| (target.clone(), it));
        let parts = without_parts(&run.attack, FEW_MOVES).map(|it| (target.clone(), it));
        let candidates = parts.chain(simpler).chain(weaker).collect();
        Self { target, run, rules, candidates, tried: 0 }
    }

    /// Simulates the next run. Returns false if there is nothing left to try.
    pub fn step(&mut self) -> bool {
        let count = self.candidates.len();
        if self.tried == count * T::VARIANTS {
            return false;
        }
        let (target, attack) = &self.candidates[self.tried % count];
        let target = target.variant((self.tried / count) as u64);
        self.tried += 1;
        let start = Run::new(&target, &self.rules);
        let run = start.play(&target, &mut |run, point| run.follow(point, attack));
        if let Some(run) = run.filter(|run| length(&target, run) < self.length()) {
            *self = Self::new(target, run, self.rules.clone());
        }
        true
    }

    /// The measure that is made small.
    pub fn length(&self) -> [usize; 5] {
        length(&self.target, &self.run)
    }
}

fn length(target: &impl Target, run: &Run) -> [usize; 5] {
    let severity = run.attack.iter().map(|(_, made)| made.kind().severity()).sum();
    // A lost disk would distract from any other cause, so it goes even at the price of a longer run.
    let wipes = run.attack.iter().filter(|(_, made)| made.kind() == MoveKind::Wipe).count();
    [wipes, run.requests.len(), run.attack.len(), severity, target.detail(run)]
}

/// Returns a list without all of it, without each half, each quarter and each eighth. Returns nothing for a
/// list of at most `few`.
pub fn without_parts<T: Clone>(all: &[T], few: usize) -> impl Iterator<Item = Vec<T>> {
    let sizes = [1, 2, 4, 8].into_iter().filter(move |_| all.len() > few);
    sizes.map(|parts| all.len().div_ceil(parts)).flat_map(move |size| {
        let without = move |at: usize| [&all[..at], &all[all.len().min(at + size)..]].concat();
        (0..all.len()).step_by(size).rev().map(without)
    })
}

/// Returns the attack without a move, with delays instead of drops, and as it is. The end of a
/// removed fault goes by itself: the engine refuses it.
fn weaker(attack: &Attack, rules: &Rules) -> Vec<Attack> {
    let mut attacks = Vec::new();
    for (at, (point, made)) in attack.iter().enumerate() {
        let (before, after) = (&attack[..at], &attack[at + 1..]);
        attacks.push([before, after].concat());
        if let (Move::Drop(hop), 1..) = (made, rules.most(MoveKind::Delay)) {
            attacks.push([before, &[(*point, Move::Delay(*hop))], after].concat());
        }
    }
    attacks.push(attack.clone());
    attacks
}
