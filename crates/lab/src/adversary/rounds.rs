//! The random search by rounds.
//!
//! A round is what one node sends to several others for a request: its first message to each, its
//! second one, and so on. A quorum protocol goes wrong through the set of nodes that a round misses.
//! So this search draws that set as a whole, and not the fate of each message.

use std::collections::BTreeMap;

use super::moves::{Hop, Move, Point, recoveries};
use super::{Label, MoveKind, Rules, Run, Target};
use ringscope_engine::base::{NodeId, RandomStream};
use ringscope_engine::protocol::{Address, MessageKind};

/// Makes one run with random moves on nodes, and on the messages between them. Returns it if it breaks
/// the promise.
pub fn by_rounds(target: &impl Target, rules: &Rules, seed: u64) -> Option<Run> {
    let mut search = Search::new(rules, seed);
    Run::new(target, rules).play(target, &mut |run, point| {
        for made in search.moves(run, point) {
            if run.has_left(made, rules) && target.allows(run, made) {
                run.make(point, made);
            }
        }
    })
}

/// The request of a round, its sender, its kind of message, and the number of like rounds before it.
type Round = (Option<Label>, NodeId, MessageKind, usize);

struct Search {
    stream: RandomStream,
    /// The kinds of moves in this run. All together would make most requests fail.
    on_messages: Vec<MoveKind>,
    on_nodes: Vec<MoveKind>,
    /// The chances of a move on a round, and on a node before a request, in percent.
    round_chance: u64,
    node_chance: u64,
    /// The move on each disturbed round, and the receivers that it hits.
    rounds: BTreeMap<Round, Option<(MoveKind, Vec<NodeId>)>>,
    /// The receivers in the latest disturbed round. They often miss the next one too.
    missed: Vec<NodeId>,
}

impl Search {
    fn new(rules: &Rules, seed: u64) -> Self {
        let mut stream = RandomStream::new(seed, "rounds");
        let kinds = rules.kinds.iter().filter(|_| stream.below(5) < 3);
        let (on_messages, on_nodes) = kinds.partition(|kind| kind.is_on_message());
        let round_chance = [10, 30, 50, 70][stream.below(4) as usize];
        let node_chance = [0, 0, 15, 40][stream.below(4) as usize];
        let (rounds, missed) = Default::default();
        Self { stream, on_messages, on_nodes, round_chance, node_chance, rounds, missed }
    }

    fn moves(&mut self, run: &Run, point: Point) -> Vec<Move> {
        let Point::Sent { request, hop, repeat } = point else {
            let mut moves = recoveries(&run.world);
            moves.retain(|_| self.happens(40));
            while self.happens(self.node_chance) {
                // Nodes without the data still coordinate, and stand in for the others.
                let all = run.world.preference_lists().members();
                let nodes = if self.happens(60) { &run.nodes } else { all };
                moves.extend(pick(&mut self.stream, nodes).and_then(|node| self.on_node(node)));
            }
            return moves;
        };
        let (Address::Node(from), Address::Node(to)) = (hop.from, hop.to) else {
            return Vec::new();
        };
        let on_message = self.on_message(run, (request, from, hop.kind, repeat), hop, to);
        let on_sender = self.happens(self.node_chance / 10).then(|| self.on_node(from));
        on_message.into_iter().chain(on_sender.flatten()).collect()
    }

    fn on_message(&mut self, run: &Run, round: Round, hop: Hop, to: NodeId) -> Option<Move> {
        if !self.rounds.contains_key(&round) {
            let fate = self.draw_fate(run, round, to);
            self.rounds.insert(round, fate);
        }
        let (kind, missed) = self.rounds.get(&round)?.as_ref()?;
        let mut moves = Move::ON_MESSAGES.into_iter().map(|(_, on)| on(hop));
        moves.find(|it| it.kind() == *kind && missed.contains(&to))
    }

    /// `first` is the receiver of the round's first message.
    fn draw_fate(
        &mut self,
        run: &Run,
        round: Round,
        first: NodeId,
    ) -> Option<(MoveKind, Vec<NodeId>)> {
        let (_, from, message, _) = round;
        let kind = pick(&mut self.stream, &self.on_messages)?;
        if message.is_reply() {
            return self.happens(self.round_chance / 8).then(|| (kind, vec![first]));
        }
        self.happens(self.round_chance).then_some(())?;
        if self.missed.is_empty() || self.happens(65) {
            let all = run.world.preference_lists().members();
            let mut others = if self.happens(85) { run.nodes.clone() } else { all.to_vec() };
            others.retain(|node| *node != from);
            let count = [1, 1, 1, 2, 2, 2, 3][self.stream.below(7) as usize];
            while others.len() > count {
                others.remove(self.stream.below(others.len() as u64) as usize);
            }
            self.missed = others;
        }
        Some((kind, self.missed.clone()))
    }

    fn on_node(&mut self, node: NodeId) -> Option<Move> {
        let kind = pick(&mut self.stream, &self.on_nodes)?;
        let moves = Move::ON_NODES.into_iter().map(|(_, on)| on(node));
        let moves: Vec<Move> = moves.filter(|it| it.kind() == kind && !it.is_recovery()).collect();
        pick(&mut self.stream, &moves)
    }

    fn happens(&mut self, percent: u64) -> bool {
        self.stream.below(100) < percent
    }
}

fn pick<T: Copy>(stream: &mut RandomStream, all: &[T]) -> Option<T> {
    (!all.is_empty()).then(|| all[stream.below(all.len() as u64) as usize])
}
