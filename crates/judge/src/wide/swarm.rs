//! Moves that are drawn by the habits of their run.
//!
//! A run has only a few kinds of move, and uses them heavily: swarm testing (Groce et al., ISSTA 2012). All
//! kinds together would make most requests fail, and hide what one of them does. As in the plain search, a
//! round of messages misses a set of nodes as a whole.

use std::collections::BTreeMap;
use std::ops::Range;

use super::Theme;
use crate::case::{Case, Request, Step};
use crate::dice::Dice;
use crate::level::Verb;
use crate::trial::Trial;
use ringscope_engine::base::NodeId;
use ringscope_engine::protocol::Address;
use ringscope_lab::adversary::{Hop, Label, Move, MoveKind, Point, Run, recoveries};

/// How the rounds of writes, of gets, or of the background are disturbed. Chances are in percent.
#[derive(Clone, Copy)]
struct Pressure {
    chance: usize,
    /// The number of first rounds that miss at most one node, so that a request gets under way.
    spared: usize,
    /// The numbers of nodes that a round can miss.
    misses: &'static [usize],
}

/// The nodes that faults hit.
#[derive(Clone, Copy, PartialEq)]
enum Victims {
    Any,
    /// Always the same node.
    One,
    /// One after the other, as in maintenance.
    InTurn,
    /// The node of the previous request, which has its variables.
    Coordinator,
    All,
}

/// The request of a round, its sender, and the number of its rounds before it.
type Round = (Option<Label>, NodeId, usize);

pub struct Swarm<'a> {
    trial: &'a Trial,
    dice: Dice,
    on_messages: Vec<MoveKind>,
    writes: Pressure,
    gets: Pressure,
    background: Pressure,
    answer_chance: usize,
    /// The chance that a round misses the same nodes as the last one.
    again_chance: usize,
    /// Whether rounds also miss nodes that are no replicas.
    hits_all: bool,
    /// The move on each disturbed round, and the receivers that it hits.
    rounds: BTreeMap<Round, Option<(MoveKind, Vec<NodeId>)>>,
    missed: Vec<NodeId>,
    on_nodes: Vec<MoveKind>,
    victims: Victims,
    /// The next victims.
    queue: Vec<NodeId>,
    /// The chances of a fault before a request, before a rest, and at a message of its node.
    fault_chances: [usize; 3],
    /// The chance that an outage ends at a step. Without one, it lasts until the last gets.
    recovery_chance: usize,
    most_away: usize,
    /// The steps of a planned outage, and its moves. No other node has a fault before a step until then.
    outage: Option<(Range<Label>, Vec<Move>)>,
}

impl<'a> Swarm<'a> {
    pub(super) fn new(trial: &'a Trial, theme: Theme, seed: u64) -> Self {
        let mut swarm = Self::mixed(trial, seed);
        match theme {
            Theme::Outage | Theme::History => swarm.plan_outage(theme == Theme::History),
            Theme::Wipes => swarm.plan_wipes(),
            _ => {}
        }
        swarm
    }

    fn mixed(trial: &'a Trial, seed: u64) -> Self {
        use Victims::{All, Any, Coordinator, InTurn, One};
        let (mut dice, level) = (Dice::new(seed, "swarm"), &trial.level);
        let (on_messages, on_nodes) = level.rules.kinds.iter().partition(|it| it.is_on_message());
        let counts = [dice.pick(&[0, 1, 1, 1, 1, 1, 2, 2]), dice.pick(&[0, 0, 1, 1, 1, 2])];
        let mut pressure = |chances: &[usize], misses: &[&'static [usize]]| Pressure {
            chance: dice.pick(chances),
            spared: dice.pick(&[0, 1]),
            misses: dice.pick(misses),
        };
        let writes = pressure(&[20, 40, 60, 90], &[&[1], &[2], &[1, 2], &[1, 2, 3]]);
        let gets = pressure(&[0, 30, 60], &[&[1], &[1], &[1, 2]]);
        let background = pressure(&[0, 10, 50], &[&[1], &[1, 2, 3]]);
        let nodes = if dice.happens(60) { level.replicas(0) } else { level.members().collect() };
        Self {
            trial,
            on_messages: dice.some(counts[0], on_messages),
            writes,
            gets,
            background,
            answer_chance: dice.pick(&[0, 0, 5, 25]),
            again_chance: dice.pick(&[0, 35, 80]),
            hits_all: dice.happens(25),
            rounds: BTreeMap::new(),
            missed: Vec::new(),
            on_nodes: dice.some(counts[1], on_nodes),
            victims: dice.pick(&[Any, Any, One, InTurn, InTurn, Coordinator, All]),
            queue: dice.some(nodes.len(), nodes),
            fault_chances: [
                dice.pick(&[0, 20, 50, 100]),
                dice.pick(&[30, 100]),
                dice.pick(&[0, 0, 3, 10]),
            ],
            recovery_chance: dice.pick(&[0, 30, 100]),
            most_away: dice.pick(&[1, 1, 2, 3]),
            outage: None,
            dice,
        }
    }

    /// Keeps some replicas away during the longest wait, or else until the last gets.
    fn plan_outage(&mut self, is_history: bool) {
        let Trial { case: Case { steps, .. }, level, .. } = self.trial;
        let last_gets = steps.iter().rposition(|it| !is_get(it)).map_or(0, |at| at + 1);
        let longest = (0..steps.len()).max_by_key(|at| steps[*at].wait).filter(|_| !is_history);
        let end = longest.unwrap_or(last_gets);
        let before = |count| end.saturating_sub(count);
        let (start, count) = match is_history {
            true => (self.dice.pick(&[1, 2]), self.dice.pick(&[0, 1, 1])),
            false => (
                self.dice.pick(&[0, before(2), before(1), before(1)]),
                self.dice.pick(&[1, 1, 1, 2, 3]),
            ),
        };
        let fault = self.dice.pick(&[Move::Crash, Move::Isolate]);
        let faults = self.dice.some(count, level.replicas(0)).into_iter().map(fault).collect();
        self.outage = Some((start as Label..end as Label, faults));
        if self.dice.happens(70) {
            (self.on_messages, self.on_nodes) = Default::default();
        }
    }

    /// Wipes another disk before each rest.
    fn plan_wipes(&mut self) {
        let level = &self.trial.level;
        (self.on_nodes, self.victims) = (vec![MoveKind::Wipe], Victims::InTurn);
        self.fault_chances = [0, 100, 0];
        self.queue = self.dice.some(level.nodes.into(), level.members().collect());
    }

    pub fn moves(&mut self, run: &Run, point: Point) -> Vec<Move> {
        match point {
            Point::Sent {
                request,
                hop: hop @ Hop { from: Address::Node(from), to: Address::Node(to), .. },
                repeat,
            } => {
                let on_message = self.on_message((request, from, repeat), hop, to);
                let is_hit = self.dice.happens(self.fault_chances[2]);
                on_message.into_iter().chain(is_hit.then(|| self.fault(from)).flatten()).collect()
            }
            Point::Before(label) => self.before(run, label),
            _ => Vec::new(),
        }
    }

    fn before(&mut self, run: &Run, label: Label) -> Vec<Move> {
        match &self.outage {
            Some((steps, faults)) if label == steps.start => return faults.clone(),
            Some((steps, _)) if label < steps.end => return Vec::new(),
            Some((steps, _)) if label == steps.end => return recoveries(&run.world),
            _ => {}
        }
        let steps = &self.trial.case.steps;
        let (past, coming) = steps.split_at(steps.partition_point(|it| it.label < label));
        let begins_last_gets = coming.iter().all(is_get) && !past.last().is_some_and(is_get);
        let chance =
            if begins_last_gets { self.recovery_chance.max(80) } else { self.recovery_chance };
        let (mut moves, away): (Vec<Move>, Vec<Move>) =
            recoveries(&run.world).into_iter().partition(|_| self.dice.happens(chance));
        if !self.dice.happens(self.fault_chances[usize::from(coming[0].request.is_none())]) {
            return moves;
        }
        let victims = match self.victims {
            Victims::Any => {
                let count = 1 + self.dice.below(self.most_away);
                self.dice.some(count, self.queue.clone())
            }
            Victims::One => vec![self.queue[0]],
            Victims::InTurn => {
                self.queue.rotate_left(1);
                vec![self.queue[0]]
            }
            Victims::Coordinator => {
                Vec::from_iter(past.iter().rev().find_map(|it| Some(it.request?.via)))
            }
            Victims::All => self.queue.clone(),
        };
        let mut room = self.most_away.saturating_sub(away.len());
        for fault in victims.into_iter().filter_map(|node| self.fault(node)) {
            let takes_away = matches!(fault, Move::Crash(_) | Move::Isolate(_));
            if let Some(left) = room.checked_sub(takes_away.into()) {
                room = left;
                moves.push(fault);
            }
        }
        moves
    }

    fn fault(&mut self, node: NodeId) -> Option<Move> {
        let faults = Move::ON_NODES.into_iter().map(|(_, on)| on(node));
        let faults = faults.filter(|it| self.on_nodes.contains(&it.kind()) && !it.is_recovery());
        self.dice.some(1, faults.collect()).pop()
    }

    fn on_message(&mut self, round: Round, hop: Hop, to: NodeId) -> Option<Move> {
        let kind = if hop.kind.is_reply() {
            self.dice.happens(self.answer_chance).then(|| self.kind())??
        } else {
            if !self.rounds.contains_key(&round) {
                let fate = self.draw_fate(round);
                self.rounds.insert(round, fate);
            }
            self.rounds.get(&round)?.as_ref().filter(|it| it.1.contains(&to))?.0
        };
        Move::ON_MESSAGES.into_iter().map(|(_, on)| on(hop)).find(|it| it.kind() == kind)
    }

    fn kind(&mut self) -> Option<MoveKind> {
        (!self.on_messages.is_empty()).then(|| self.dice.pick(&self.on_messages))
    }

    fn draw_fate(&mut self, (label, from, before): Round) -> Option<(MoveKind, Vec<NodeId>)> {
        let Trial { case, level, .. } = self.trial;
        let request = label.and_then(|it| case.step(it)?.request);
        let Pressure { chance, spared, misses } = match request {
            Some(Request { verb: Verb::Get, .. }) => self.gets,
            Some(_) => self.writes,
            None => self.background,
        };
        // A program may have only one round, and a get can still be steered to other replicas.
        let is_spared = before < spared;
        let kind = self
            .dice
            .happens(if is_spared { chance / 3 } else { chance })
            .then(|| self.kind())??;
        let count = if is_spared { 1 } else { self.dice.pick(misses) };
        if self.missed.len() != count || !self.dice.happens(self.again_chance) {
            let mut nodes = match self.hits_all {
                true => level.members().collect(),
                false => level.replicas(request.map_or(0, |it| it.key)),
            };
            nodes.retain(|it| *it != from);
            self.missed = self.dice.some(count, nodes);
        }
        Some((kind, self.missed.clone()))
    }
}

fn is_get(step: &Step) -> bool {
    step.request.is_some_and(|it| it.verb == Verb::Get)
}
