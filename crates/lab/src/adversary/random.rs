//! The random search.
//!
//! Moves that are drawn one by one rarely fit together: an anomaly may need two late writes and two
//! late repairs. So each run first draws its priorities, as PCT does for threads (Burckhardt et al.,
//! ASPLOS 2010): the kinds of moves that it uses, and the messages that it mostly holds back.

use super::moves::{Hop, Move, Point};
use super::{MoveKind, Rules, Run, Target};
use ringscope_engine::base::RandomStream;
use ringscope_engine::protocol::{Address, MessageKind};

/// Makes one run with random moves. Returns it if it breaks the promise.
pub fn at_random(target: &impl Target, rules: &Rules, seed: u64) -> Option<Run> {
    let mut stream = RandomStream::new(seed, "adversary");
    let priorities = Priorities::draw(&mut stream, rules);
    Run::new(target, rules).play(target, &mut |run, point| {
        for option in run.options(point, rules) {
            let is_drawn = stream.below(1_000) < priorities.per_mille(run, point, option);
            if is_drawn && run.options(point, rules).contains(&option) {
                run.make(point, option);
                // An empty node does the most harm while it is up.
                if let Move::Wipe(node) = option
                    && stream.below(2) == 0
                    && run.attack.len() < rules.moves.into()
                {
                    run.make(point, Move::Restart(node));
                }
            }
        }
    })
}

struct Priorities {
    kinds: Vec<MoveKind>,
    /// Five bits for each kind of message decide whether it is held back.
    held: [u64; 5],
    /// The chance that such a message is, in thousandths.
    holding: u64,
    /// If only the messages to one node are held back, a number that chooses it.
    receiver: Option<usize>,
    /// The number of requests that begin before a node fails. Early faults would use up the moves.
    faults_from: usize,
}

impl Priorities {
    fn draw(stream: &mut RandomStream, rules: &Rules) -> Self {
        let (of_messages, of_nodes): (Vec<MoveKind>, Vec<MoveKind>) =
            rules.kinds.iter().partition(|kind| kind.is_on_message());
        // Few kinds at a time: all together make most requests fail.
        let counts = [[1, 0], [1, 0], [2, 0], [1, 1], [1, 1], [1, 2], [0, 1], [0, 2]]
            [stream.below(8) as usize];
        let mut kinds = Vec::new();
        for (all, count) in [of_messages, of_nodes].iter().zip(counts) {
            kinds.extend(
                (0..all.len().min(count)).map(|_| all[stream.below(all.len() as u64) as usize]),
            );
        }
        let held = [(); 5].map(|()| stream.next_u64());
        let receiver = Some(stream.below(180) as usize).filter(|number| *number < 60);
        Self {
            receiver,
            kinds,
            held,
            holding: 400 + stream.below(1_000),
            faults_from: stream.below(3) as usize,
        }
    }

    /// Holds every second kind of request between replicas, which makes them differ, and few
    /// of the other kinds.
    fn holds(&self, run: &Run, Hop { kind, to, .. }: Hop) -> bool {
        if self.receiver.is_some_and(|it| to != Address::Node(run.nodes[it % run.nodes.len()])) {
            return false;
        }
        let is_between_replicas = !matches!(kind, MessageKind::Request | MessageKind::Forward);
        let bits = if is_between_replicas && !kind.is_reply() { 1 } else { 5 };
        self.held[..bits].iter().all(|bits| bits.rotate_right(kind as u32) & 1 == 1)
    }

    /// Returns the chance of a move, in thousandths.
    fn per_mille(&self, run: &Run, point: Point, option: Move) -> u64 {
        match (point, option) {
            (Point::Before(_), _) if option.is_recovery() => 500,
            (Point::Turn(_), _) if option.is_recovery() => 200,
            _ if option.is_recovery() => 30,
            _ if !self.kinds.contains(&option.kind()) => 0,
            _ if option.hop().is_some_and(|hop| self.holds(run, hop)) => self.holding,
            _ if option.hop().is_some() => 40,
            _ if run.requests.len() < self.faults_from => 0,
            // Just after a response, a fault does not keep its request from succeeding.
            (Point::Sent { hop: Hop { to: Address::Client(_), .. }, .. }, _) => 400,
            (Point::Before(_) | Point::Rest, _) => 250,
            (Point::Sent { .. } | Point::Turn(_), _) => 40,
        }
    }
}
