//! The random runs. In a wide search, each has a theme, which its clients and its faults both follow: a
//! mistake that needs five rare things at once is found only if these are drawn together.
//!
//! | module | contents |
//! |---|---|
//! | `clients` | the requests |
//! | `swarm` | a few kinds of move, used heavily; long outages; wipes in turn |
//! | `scatter` | writes that reach only some replicas, and gets that are led to them and away |

mod clients;
mod scatter;
mod swarm;

use crate::case::Case;
use crate::dice::Dice;
use crate::level::Level;
use crate::trial::Trial;
use ringscope_lab::adversary::{Move, MoveKind, Point, Run, Target, by_rounds};
use scatter::Scatter;
use swarm::Swarm;

/// The first runs are plain, so that a plain mistake gets a plain counterexample.
const FIRST_PLAIN: u64 = 30;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Theme {
    /// The only one with `search: plain`: a few requests, and delays of 50 ms.
    Plain,
    /// Each habit is drawn by itself.
    Mixed,
    Scatter,
    /// Replicas are away during a long wait.
    Outage,
    /// Dozens of writes, which a replica may miss.
    History,
    /// Each disk is wiped, with a rest after it.
    Wipes,
}

impl Theme {
    fn of(level: &Level, seed: u64) -> Self {
        let has = |kind| level.rules.kinds.contains(&kind);
        match Dice::new(seed, "theme").below(100) {
            _ if !level.is_wide || seed < FIRST_PLAIN => Self::Plain,
            0..18 => Self::Plain,
            18..48 if has(MoveKind::Drop) => Self::Scatter,
            48..60 => Self::Outage,
            60..63 if level.overwrites => Self::History,
            63..67 if has(MoveKind::Wipe) && level.has_rests => Self::Wipes,
            _ => Self::Mixed,
        }
    }
}

/// Returns the requests of a run.
pub fn case(level: &Level, seed: u64) -> Case {
    match Theme::of(level, seed) {
        Theme::Plain => Case::random(level, seed),
        theme => clients::draw(level, theme, seed),
    }
}

/// Makes the moves of the run with this seed. Returns it if it breaks a promise.
pub fn attack(trial: &Trial, seed: u64) -> Option<Run> {
    match Theme::of(&trial.level, seed) {
        Theme::Plain => by_rounds(trial, &trial.level.rules, seed),
        Theme::Scatter => {
            let mut scatter = Scatter::new(trial, seed);
            play(trial, &mut |_, point| scatter.moves(point))
        }
        theme => {
            let mut swarm = Swarm::new(trial, theme, seed);
            play(trial, &mut |run, point| swarm.moves(run, point))
        }
    }
}

fn play(trial: &Trial, moves: &mut dyn FnMut(&Run, Point) -> Vec<Move>) -> Option<Run> {
    let rules = &trial.level.rules;
    Run::new(trial, rules).play(trial, &mut |run, point| {
        for made in moves(run, point) {
            if run.has_left(made, rules) && trial.allows(run, made) {
                run.make(point, made);
            }
        }
    })
}
