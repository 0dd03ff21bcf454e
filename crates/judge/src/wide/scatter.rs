//! Lets writes reach only some replicas. Then it leads one get to a replica that has the last write, and the
//! next get away from it.
//!
//! It reads no message. It counts the rounds of the first write, and takes the last round for the one that stores.

use std::collections::BTreeMap;

use crate::case::Request;
use crate::dice::Dice;
use crate::level::Verb;
use crate::trial::Trial;
use ringscope_engine::base::NodeId;
use ringscope_engine::protocol::Address;
use ringscope_lab::adversary::{Hop, Label, Move, MoveKind, Point};

pub struct Scatter<'a> {
    trial: &'a Trial,
    dice: Dice,
    /// Whether missed messages come late, and not never.
    delays: bool,
    /// A fault that makes a node forget, and its chance before each step, in percent.
    forgetting: Option<(Move, usize)>,
    /// The number of rounds before the last one of a write.
    last_round: usize,
    /// The receivers that each round misses, by its request, its sender and the number of rounds before it.
    rounds: BTreeMap<(Label, NodeId, usize), Vec<NodeId>>,
    /// The coordinator of the last write, the replicas that it has reached, and the requests since then.
    coordinator: NodeId,
    reached: Vec<NodeId>,
    since: usize,
}

impl<'a> Scatter<'a> {
    pub fn new(trial: &'a Trial, seed: u64) -> Self {
        let (mut dice, kinds) = (Dice::new(seed, "scatter"), &trial.level.rules.kinds);
        let forgetting = match dice.below(6) {
            0 if kinds.contains(&MoveKind::Reboot) => Some((Move::Reboot(NodeId(0)), 50)),
            1..4 if kinds.contains(&MoveKind::Wipe) => Some((Move::Wipe(NodeId(0)), 25)),
            _ => None,
        };
        let delays = kinds.contains(&MoveKind::Delay) && dice.happens(25);
        let (last_round, rounds, reached, since) = Default::default();
        Self {
            trial,
            dice,
            delays,
            forgetting,
            last_round,
            rounds,
            coordinator: NodeId(0),
            reached,
            since,
        }
    }

    pub fn moves(&mut self, point: Point) -> Vec<Move> {
        let made = match point {
            Point::Sent { request: Some(label), hop, repeat } => {
                self.on_message(label, hop, repeat)
            }
            Point::Before(_) if !self.reached.is_empty() => self.forget(),
            _ => None,
        };
        Vec::from_iter(made)
    }

    fn forget(&mut self) -> Option<Move> {
        let (fault, _) = self.forgetting.filter(|(_, chance)| self.dice.happens(*chance))?;
        let has_variables = fault.kind() == MoveKind::Reboot && self.dice.happens(60);
        Some(fault.on_node(if has_variables {
            self.coordinator
        } else {
            self.dice.pick(&self.reached)
        }))
    }

    fn on_message(&mut self, label: Label, hop: Hop, before: usize) -> Option<Move> {
        let request = self.trial.case.step(label)?.request.filter(|_| !hop.kind.is_reply())?;
        let (Address::Node(from), Address::Node(to)) = (hop.from, hop.to) else { return None };
        if label == 0 {
            self.last_round = self.last_round.max(before);
            return None;
        }
        if !self.rounds.contains_key(&(label, from, before)) {
            let missed = self.draw_missed(request, from, before);
            self.rounds.insert((label, from, before), missed);
        }
        let is_missed = self.rounds.get(&(label, from, before))?.contains(&to);
        is_missed.then_some(if self.delays { Move::Delay(hop) } else { Move::Drop(hop) })
    }

    fn draw_missed(&mut self, request: Request, from: NodeId, before: usize) -> Vec<NodeId> {
        let replicas = self.trial.level.replicas(request.key);
        let mut others = Vec::from_iter(replicas.iter().copied().filter(|it| *it != from));
        let stores = request.verb != Verb::Get && before == self.last_round;
        let count = match () {
            () if stores => self.dice.pick(&[0, 1, 1, 1, 2, 2, 2]),
            () if before == 0 => self.dice.pick(&[0, 1, 1, 1, 1, 1]),
            () => self.dice.pick(&[0, 0, 0, 0, 1, 1, 1, 2]),
        };
        if before == 0 && !stores && self.reached.len() == 1 {
            let hears_it = self.dice.happens(if self.since == 0 { 70 } else { 15 });
            others.retain(|it| self.reached.contains(it) != hears_it);
        }
        self.since += usize::from(before == 0);
        let missed = self.dice.some(count, others);
        if stores {
            self.reached = replicas.into_iter().filter(|it| !missed.contains(it)).collect();
            (self.coordinator, self.since) = (from, 0);
        }
        missed
    }
}
