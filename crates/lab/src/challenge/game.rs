//! A run up to one of the player's turns. It is computed from the start after each move, so that undo
//! and links need nothing but the moves.

use super::condition::{NOTHING, items_in, values};
use super::program::{attempts, response};
use super::{Arena, Outcome};
use crate::adversary::{Attack, Hop, Move, Point, Run, Target};
use ringscope_engine::base::MessageId;
use ringscope_engine::sim::World;

pub struct Game {
    pub arena: Arena,
    run: Run,
    /// When the game is over, one more than its last turn.
    pub turn: u16,
    /// Whether the promise is broken, once the game is over.
    pub is_won: Option<bool>,
}

/// How far a step of the program has come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StepState {
    Ahead,
    Waiting,
    Skipped,
    /// The attributes that it has read, with their values.
    Read(Vec<(String, String)>),
    Ended(Outcome),
}

impl Game {
    /// Plays up to a turn, with its moves. Moves against the rules are left out.
    pub fn at(arena: &Arena, attack: &Attack, turn: u16) -> Self {
        let arena = arena.clone().recorded();
        let rules = &arena.challenge.rules;
        let (mut run, mut reached, mut is_won) = (Run::new(&arena, rules), 0, None);
        while reached < turn && is_won.is_none() {
            let goes_on = run.advance(&arena, &mut |run, point| {
                reached += 1;
                for (_, made) in attack.iter().filter(|(at, _)| *at == point) {
                    if run.options(point, rules).contains(made) {
                        run.make(point, *made);
                    }
                }
            });
            if !goes_on {
                (reached, is_won) = (reached + 1, Some(arena.is_broken(&mut run)));
            }
        }
        Self { arena, run, turn: reached, is_won }
    }

    pub fn to_end(arena: &Arena, attack: &Attack) -> Self {
        Self::at(arena, attack, u16::MAX)
    }

    pub fn world(&self) -> &World {
        &self.run.world
    }

    /// The moves so far.
    pub fn attack(&self) -> &Attack {
        &self.run.attack
    }

    /// The messages that are new in this turn.
    pub fn messages(&self) -> &[(Hop, MessageId)] {
        if self.is_won.is_none() { &self.run.movable } else { &[] }
    }

    /// Returns the moves that are possible now.
    pub fn options(&self) -> Vec<Move> {
        let mut moves = self.run.options(Point::Turn(self.turn), &self.arena.challenge.rules);
        let is_possible =
            |it| self.run.command(it).is_some_and(|it| self.world().check(&it).is_ok());
        moves.retain(|made| self.is_won.is_none() && is_possible(*made));
        // Within a turn, recoveries come last.
        for (_, made) in self.attack().iter().filter(|(at, _)| *at == Point::Turn(self.turn)) {
            if let Move::Restart(node) | Move::Resume(node) = made {
                moves.retain(|it| it.node() != Some(*node));
            }
        }
        moves
    }

    /// Returns the words of each goal, and whether it holds.
    pub fn goals(&self) -> impl Iterator<Item = (String, bool)> {
        let values = |term: &str| self.arena.value(term, &self.run, self.is_won.is_some());
        self.arena.challenge.goals.iter().map(move |(words, goal)| goal.judge(words, &values))
    }

    /// Returns the state of a step, and the number of its attempts.
    pub fn step(&self, at: usize) -> (StepState, usize) {
        let (position, _) = self.arena.position(&self.run, self.arena.program().steps[at].client);
        let attempts = attempts(&self.run, at);
        let is_key = |name: &str| {
            self.world().tables().any(|table| table.key_attributes().any(|key| *key.name == *name))
        };
        let state = match response(&self.run, at).map(|(_, answer)| (items_in(answer), answer)) {
            Some((Some(items), _)) => {
                let mut read: Vec<(String, String)> = Vec::new();
                for (name, _) in items.iter().flat_map(|it| it.iter()).filter(|it| !is_key(it.0)) {
                    let value = values(items.clone(), name);
                    if value != NOTHING && read.iter().all(|it| it.1 != value) {
                        read.push((name.to_owned(), value));
                    }
                }
                StepState::Read(read)
            }
            Some((None, answer)) => StepState::Ended(Outcome::of(answer)),
            None if attempts > 0 => StepState::Waiting,
            None if position > at => StepState::Skipped,
            None => StepState::Ahead,
        };
        (state, attempts)
    }
}
