//! A run up to one of the player's turns. It is computed from the start after each move, so that undo
//! and links need nothing but the moves.

use super::condition::{NOTHING, evaluate, items_in, subject, values};
use super::program::{attempts, response};
use super::{Arena, Outcome};
use crate::adversary::{Attack, Hop, Move, Point, Run, Target};
use ringscope_engine::base::{MessageId, VirtualTime};
use ringscope_engine::sim::World;

#[derive(Clone)]
pub struct Game {
    pub arena: Arena,
    run: Run,
    /// When the game is over, one more than its last turn.
    pub turn: u16,
    /// Whether the promise is broken, once the game is over.
    pub is_won: Option<bool>,
    /// The turns so far.
    pub turns: Vec<Turn>,
}

/// What is new in a turn.
#[derive(Clone)]
pub struct Turn {
    pub at: VirtualTime,
    /// The places of the steps that clients have begun.
    pub steps: Vec<usize>,
    pub messages: Vec<Hop>,
}

/// Why a goal does not hold.
pub enum Miss {
    /// The step at this place had another result.
    Step(usize),
    /// The replicas have this value in the end.
    Stored(String),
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
        let (mut turns, mut begun) = (Vec::new(), 0);
        while reached < turn && is_won.is_none() {
            let goes_on = run.advance(&arena, &mut |run, point| {
                reached += 1;
                let requests = &run.requests[std::mem::replace(&mut begun, run.requests.len())..];
                turns.push(Turn {
                    at: run.world.now(),
                    steps: requests.iter().map(|it| it.label.into()).collect(),
                    messages: run.movable.iter().map(|(hop, _)| *hop).collect(),
                });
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
        Self { arena, run, turn: reached, is_won, turns }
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

    /// Returns the words of the first goal that does not hold at the end of the game, and the cause.
    pub fn miss(&self) -> Option<(String, Miss)> {
        let values = |term: &str| self.arena.value(term, &self.run, true);
        self.arena.challenge.goals.iter().find_map(|(words, goal)| {
            let term = goal.failing_term(&values)?;
            let stored = || Miss::Stored(evaluate(term, &values).unwrap_or(NOTHING.to_owned()));
            let step = self.arena.program().named(subject(term));
            Some((goal.judge(words, &values).0, step.map_or_else(stored, Miss::Step)))
        })
    }

    /// Returns the moves of this game for a cluster with a fix, which has other turns and messages.
    ///
    /// Each move goes to the turn that is most like its own: in the same step of a client, with the same
    /// kind of message, and nearest. A move on a message keeps its sender and receiver, or is left out.
    pub fn attack_on(&self, fixed: &Arena) -> Attack {
        let (mut attack, mut previous) = (Attack::new(), [0, 0]);
        for (point, made) in self.attack() {
            let Point::Turn(turn) = point else { continue };
            let (own, other) = (usize::from(turn - 1), Self::to_end(fixed, &attack));
            let model = made.hop().unwrap_or(self.turns[own].messages[0]);
            let turns = other.turns.iter().enumerate().skip(previous[1]);
            let likest = turns
                .flat_map(|(at, turn)| turn.messages.iter().map(move |hop| (at, *hop)))
                .filter(|(_, it)| {
                    made.hop().is_none() || (it.from, it.to) == (model.from, model.to)
                })
                .min_by_key(|(at, hop)| {
                    let is_other_step = self.step_in(own) != other.step_in(*at);
                    let distance = (at - previous[1]).abs_diff(own - previous[0]);
                    let is_other_kind =
                        hop.kind != model.kind && (made.hop().is_some() || !is_other_step);
                    (is_other_step, is_other_kind, distance, *hop != model)
                });
            let Some((at, hop)) = likest else { continue };
            attack.push((Point::Turn(at as u16 + 1), made.on_message(hop)));
            attack.sort();
            previous = [own, at];
        }
        attack
    }

    /// The name of the latest step that has begun by the turn at this place.
    fn step_in(&self, turn: usize) -> Option<&str> {
        let step = self.turns[..=turn].iter().flat_map(|it| &it.steps).next_back()?;
        Some(&self.arena.program().steps[*step].name)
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
