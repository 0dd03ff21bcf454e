//! One run: the clients send their requests, and at each point the adversary may move.

use super::Rules;
use super::moves::{Attack, Hop, Move, Point, recoveries};
use ringscope_engine::base::{Duration, MessageId, NodeId, RequestId, VirtualTime};
use ringscope_engine::sim::{Command, Flight, World};

/// The name of a request in the clients' program. It stays when other requests are removed.
pub type Label = u16;

/// A cluster, the program of its clients, and a promise to break.
pub trait Target: Clone {
    /// Returns the cluster before the first request.
    fn start(&self) -> World;

    /// Returns the nodes that store the clients' data.
    fn nodes(&self, world: &World) -> Vec<NodeId>;

    fn next(&self, run: &Run) -> Next;

    /// Judges a run whose clients have ended. It may let more time pass.
    fn is_broken(&self, run: &mut Run) -> bool;

    /// Returns targets with simpler programs.
    fn simpler(&self) -> Vec<Self>;

    /// Returns the same target with other latencies; for 0, with the same.
    fn variant(&self, number: u64) -> Self;
}

/// The next action of the clients.
pub enum Next {
    Send(Label, Command),
    Wait,
    /// All nodes run and reach each other again, and time passes undisturbed until then.
    Rest(VirtualTime),
    End,
}

/// A request of a run. Its times are numbers of simulation steps.
#[derive(Clone, Copy, Debug)]
pub struct Request {
    pub label: Label,
    pub id: RequestId,
    pub began: u64,
    pub ended: Option<u64>,
}

/// A command of a run, and the number of simulation steps before it.
#[derive(Clone, Debug)]
pub struct Entry {
    pub step: u64,
    pub command: Command,
    /// None for a request.
    pub made: Option<Move>,
}

#[derive(Clone, Debug)]
pub struct Run {
    pub world: World,
    pub requests: Vec<Request>,
    pub attack: Attack,
    pub log: Vec<Entry>,
    pub has_rested: bool,
    nodes: Vec<NodeId>,
    delay: Duration,
    /// The messages so far, and the number of the last.
    sent: Vec<(Option<Label>, Hop)>,
    message: Option<MessageId>,
}

impl Run {
    pub(super) fn new(target: &impl Target, rules: &Rules) -> Self {
        let world = target.start();
        let (nodes, delay) = (target.nodes(&world), rules.delay_in(world.config()));
        let (requests, attack, log, sent) = Default::default();
        Self { world, requests, attack, log, has_rested: false, nodes, delay, sent, message: None }
    }

    /// Runs the clients to their end, and calls the adversary at each point. Returns the run if the
    /// promise is broken.
    pub(super) fn play(
        mut self,
        target: &impl Target,
        adversary: &mut dyn FnMut(&mut Self, Point),
    ) -> Option<Self> {
        loop {
            match target.next(&self) {
                Next::Send(label, command) => {
                    adversary(&mut self, Point::Before(label));
                    self.send(label, command);
                }
                Next::Rest(until) => {
                    self.recover();
                    while self.world.now() < until && self.world.step() {}
                    self.has_rested = true;
                }
                Next::Wait if self.world.step() => {}
                Next::Wait | Next::End => return target.is_broken(&mut self).then_some(self),
            }
            while let Some(point) = self.next_message() {
                adversary(&mut self, point);
            }
            for request in self.requests.iter_mut().filter(|it| it.ended.is_none()) {
                request.ended = (!self.world.awaits(request.id)).then(|| self.world.happenings());
            }
        }
    }

    fn send(&mut self, label: Label, command: Command) {
        let began = self.world.happenings();
        let id = self.world.apply(command.clone()).ok().flatten();
        let id = id.expect("clients send valid requests");
        self.requests.push(Request { label, id, began, ended: None });
        self.log.push(Entry { step: began, command, made: None });
    }

    /// Returns the point of the oldest message that the adversary has not seen.
    fn next_message(&mut self) -> Option<Point> {
        let is_new = |it: &Flight| Some(it.message) > self.message && !it.kind.is_background();
        let Flight { message, request, kind, from, to, .. } =
            self.world.flights().filter(is_new).min_by_key(|it| it.message)?;
        let request = self.requests.iter().find(|it| Some(it.id) == request).map(|it| it.label);
        let hop = Hop { kind, from, to };
        let repeat = self.sent.iter().filter(|it| **it == (request, hop)).count();
        self.sent.push((request, hop));
        self.message = Some(message);
        Some(Point::Sent { request, hop, repeat })
    }

    /// Returns the moves that the rules still allow at the current point.
    pub(super) fn options(&self, point: Point, rules: &Rules) -> Vec<Move> {
        if self.attack.len() >= rules.moves.into() {
            return Vec::new();
        }
        let count = |kind| self.attack.iter().filter(|(_, it)| it.kind() == kind).count();
        let mut moves = point.moves(&self.world, &self.nodes);
        moves.retain(|it| it.is_recovery() || count(it.kind()) < rules.most(it.kind()).into());
        moves
    }

    /// Makes a move at the current point, unless the engine refuses it.
    pub(super) fn make(&mut self, point: Point, made: Move) {
        if self.apply(made) {
            self.attack.push((point, made));
        }
    }

    /// Makes those moves of an attack that belong to the current point.
    pub(super) fn follow(&mut self, point: Point, attack: &Attack) {
        attack.iter().filter(|(at, _)| *at == point).for_each(|(_, made)| self.make(point, *made));
    }

    /// Ends all crashes, pauses and partitions. These count as no moves.
    pub fn recover(&mut self) {
        for recovery in recoveries(&self.world) {
            self.apply(recovery);
        }
    }

    fn apply(&mut self, made: Move) -> bool {
        let command = made.command(self.message.unwrap_or_default(), self.delay);
        let is_possible = self.world.apply(command.clone()).is_ok();
        if is_possible {
            self.log.push(Entry { step: self.world.happenings(), command, made: Some(made) });
        }
        is_possible
    }

    /// Returns the request of an entry of the log, if the next entry waits for its response.
    pub fn awaited(&self, entry: usize) -> Option<Request> {
        let before = self.log[..entry].iter().filter(|it| it.made.is_none()).count();
        let request = *self.requests.get(before).filter(|_| self.log[entry].made.is_none())?;
        let ended = request.ended?;
        self.log.get(entry + 1).is_none_or(|next| ended <= next.step).then_some(request)
    }

    /// Returns the number of lines that a script needs for the log: commands, and steps between them.
    pub(super) fn lines(&self) -> usize {
        let needs_steps = |at: &usize| {
            let (awaited, next) = (self.awaited(*at), self.log.get(at + 1));
            let step = awaited.and_then(|it| it.ended).unwrap_or(self.log[*at].step);
            next.map_or(awaited.is_none(), |next| step < next.step)
        };
        self.log.len() + (0..self.log.len()).filter(needs_steps).count()
    }
}
