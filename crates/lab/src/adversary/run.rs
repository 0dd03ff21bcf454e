//! One run: the clients send their requests, and at each point the adversary may move.

use std::collections::BTreeMap;
use std::ops::Range;

use super::Rules;
use super::moves::{Attack, Hop, Move, Point, recoveries};
use ringscope_engine::base::{Duration, EventSeq, MessageId, NodeId, RequestId, VirtualTime};
use ringscope_engine::protocol::MessageKind;
use ringscope_engine::sim::{Command, Flight, World};

/// The name of a request in the clients' program. It stays when other requests are removed.
pub type Label = u16;

/// A cluster, the program of its clients, and a promise to break.
pub trait Target: Clone {
    /// Whether the adversary moves in turns, as a player does, and not at each request and message.
    const IN_TURNS: bool = false;
    /// The number of [variants](Target::variant) that are worth trying.
    const VARIANTS: usize = 1;
    /// Whether a node restarts in the move that wipes its disk.
    const RESTARTS_AFTER_WIPE: bool = false;

    /// Returns the cluster before the first request.
    fn start(&self) -> World;

    /// Returns the nodes that store the clients' data.
    fn nodes(&self, world: &World) -> Vec<NodeId>;

    fn next(&self, run: &Run) -> Next;

    /// Judges a run whose clients have ended. It may let more time pass.
    fn is_broken(&self, run: &mut Run) -> bool;

    /// Returns targets with simpler programs.
    fn simpler(&self) -> Vec<Self> {
        Vec::new()
    }

    /// Returns the moves for this target, from those for the target that it is simpler than.
    fn adapt(&self, attack: &Attack) -> Attack {
        attack.clone()
    }

    /// Measures how long a run is to tell, apart from its requests and moves.
    fn detail(&self, run: &Run) -> usize {
        run.lines()
    }

    /// Whether [`by_rounds`](super::by_rounds) may make a move that the rules allow.
    fn allows(&self, _run: &Run, _move: Move) -> bool {
        true
    }

    /// Returns the length of this target's delays, in the place of that of the rules.
    fn delay(&self) -> Option<Duration> {
        None
    }

    /// Returns the same target with other latencies; for 0, with the same.
    fn variant(&self, _number: u64) -> Self {
        self.clone()
    }
}

/// The next action of the clients.
pub enum Next {
    Send(Label, Box<Command>),
    Wait,
    /// The same, but a client acts at this time.
    WaitUntil(VirtualTime),
    /// All running nodes are paused until then, so that their timers cost nothing. This is no move.
    Skip(VirtualTime),
    /// All nodes run and reach each other again, and time passes undisturbed until then.
    Rest(VirtualTime),
    /// One of several rests, which has a label as a request does.
    RestAs(Label, VirtualTime),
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
    /// The events of each rest with a label, and the time at its end.
    pub rests: Vec<(Range<EventSeq>, VirtualTime)>,
    /// The number of simulation steps since the last request was sent, or the last rest ended.
    pub steps_waited: usize,
    /// The messages that can be moved at the current point.
    pub movable: Vec<(Hop, MessageId)>,
    turn: u16,
    pub(super) nodes: Vec<NodeId>,
    delay: Duration,
    restarts_after_wipe: bool,
    /// How often each message was sent so far, and the number of the last one.
    sent: BTreeMap<(Option<Label>, Hop), usize>,
    message: Option<MessageId>,
    /// The copies that the adversary has made. It moves none of them.
    copies: Vec<MessageId>,
}

impl Run {
    pub fn new<T: Target>(target: &T, rules: &Rules) -> Self {
        let world = target.start();
        let delay = target.delay().unwrap_or(rules.delay_in(world.config()));
        let nodes = target.nodes(&world);
        let (requests, attack, log, sent, movable, turn) = Default::default();
        Self {
            world,
            requests,
            attack,
            log,
            has_rested: false,
            steps_waited: 0,
            movable,
            turn,
            nodes,
            delay,
            sent,
            message: None,
            rests: Vec::new(),
            restarts_after_wipe: T::RESTARTS_AFTER_WIPE,
            copies: Vec::new(),
        }
    }

    /// Runs the clients to their end, and calls the adversary at each point. Returns the run if the
    /// promise is broken.
    pub fn play(
        mut self,
        target: &impl Target,
        adversary: &mut dyn FnMut(&mut Self, Point),
    ) -> Option<Self> {
        while self.advance(target, adversary) {}
        target.is_broken(&mut self).then_some(self)
    }

    /// Sends a request, takes a turn, or simulates a step. Returns false once the clients have ended.
    pub fn advance<T: Target>(
        &mut self,
        target: &T,
        adversary: &mut dyn FnMut(&mut Self, Point),
    ) -> bool {
        match target.next(self) {
            Next::Send(label, command) => {
                if !T::IN_TURNS {
                    self.movable.clear();
                    adversary(self, Point::Before(label));
                }
                self.send(label, *command);
            }
            Next::Rest(until) => {
                self.movable.clear();
                adversary(self, Point::Rest);
                self.recover();
                while self.world.now() < until && self.world.step() {}
                self.has_rested = true;
            }
            Next::RestAs(label, until) => {
                self.movable.clear();
                adversary(self, Point::Before(label));
                let first = self.world.trace().end();
                self.recover();
                self.world.run_until(until);
                self.rests.push((first..self.world.trace().end(), until));
                self.steps_waited = 0;
            }
            Next::WaitUntil(at) if self.world.next_at().is_none_or(|next| at < next) => {
                self.world.run_until(at);
            }
            Next::Skip(until) => self.skip(until),
            Next::End => return false,
            _ if T::IN_TURNS && self.begin_turn() => adversary(self, Point::Turn(self.turn)),
            _ if self.world.step() => self.steps_waited += 1,
            _ => return false,
        }
        while !T::IN_TURNS
            && let Some(point) = self.next_message()
        {
            adversary(self, point);
        }
        for request in self.requests.iter_mut().filter(|it| it.ended.is_none()) {
            request.ended = (!self.world.awaits(request.id)).then(|| self.world.happenings());
        }
        true
    }

    fn send(&mut self, label: Label, command: Command) {
        let began = self.world.happenings();
        let id = self.world.apply(command.clone()).ok().flatten();
        let id = id.expect("clients send valid requests");
        self.requests.push(Request { label, id, began, ended: None });
        self.log.push(Entry { step: began, command, made: None });
        self.steps_waited = 0;
    }

    fn skip(&mut self, until: VirtualTime) {
        let mut nodes = Vec::from_iter((0..self.world.config().nodes).map(NodeId));
        nodes.retain(|node| {
            self.world.is_up(*node) && self.world.apply(Command::Pause(*node)).is_ok()
        });
        self.world.run_until(until);
        for node in nodes {
            self.world.apply(Command::Resume(node)).expect("it is paused");
        }
    }

    /// The messages that the adversary has not seen. Background work that repeats itself is left alone,
    /// and so is the result of a round, for which its client does not wait.
    fn unseen(&self) -> impl Iterator<Item = Flight> {
        let matters = |kind: MessageKind| match kind {
            MessageKind::Index => true,
            MessageKind::Chosen => false,
            kind => !kind.is_background(),
        };
        self.world.flights().filter(move |it| {
            Some(it.message) > self.message
                && matters(it.kind)
                && !self.copies.contains(&it.message)
        })
    }

    /// Makes the oldest unseen message movable. Returns it with its request.
    fn see_message(&mut self) -> Option<(Option<RequestId>, Hop)> {
        let Flight { message, request, kind, from, to, .. } =
            self.unseen().min_by_key(|it| it.message)?;
        let twins =
            self.movable.iter().filter(|(it, _)| (it.kind, it.from, it.to) == (kind, from, to));
        let hop = Hop { kind, from, to, twin: twins.count() as u8 };
        self.movable.push((hop, message));
        self.message = Some(message);
        Some((request, hop))
    }

    fn next_message(&mut self) -> Option<Point> {
        self.movable.clear();
        let (request, hop) = self.see_message()?;
        let request = self.requests.iter().find(|it| Some(it.id) == request).map(|it| it.label);
        let count = self.sent.entry((request, hop)).or_default();
        *count += 1;
        Some(Point::Sent { request, hop, repeat: *count - 1 })
    }

    /// Begins a turn if an unseen message would arrive next. Time stops half way, where it can be seen.
    fn begin_turn(&mut self) -> bool {
        let next = self.world.next_at();
        let Some(first) = self.unseen().find(|it| Some(it.arrives_at) == next) else {
            return false;
        };
        let half_way = VirtualTime(first.sent_at.0.midpoint(first.arrives_at.0));
        if self.world.now() < half_way {
            self.world.run_until(half_way);
        }
        self.movable.clear();
        while self.see_message().is_some() {}
        self.turn += 1;
        true
    }

    /// Returns the moves that the rules still allow at the current point.
    pub(crate) fn options(&self, point: Point, rules: &Rules) -> Vec<Move> {
        if self.attack.len() >= rules.moves.into() {
            return Vec::new();
        }
        let on_messages =
            self.movable.iter().flat_map(|(hop, _)| Move::ON_MESSAGES.map(|(_, on)| on(*hop)));
        let mut moves: Vec<Move> =
            on_messages.chain(point.moves(&self.world, &self.nodes)).collect();
        moves.retain(|it| self.has_left(*it, rules));
        moves.sort();
        moves
    }

    /// Whether the rules allow one more such move.
    pub fn has_left(&self, next: Move, rules: &Rules) -> bool {
        let alike = self.attack.iter().filter(|(_, it)| it.kind() == next.kind());
        self.attack.len() < rules.moves.into()
            && (next.is_recovery() || alike.count() < rules.most(next.kind()).into())
    }

    /// Makes a move at the current point, unless the engine refuses it.
    pub fn make(&mut self, point: Point, made: Move) {
        if self.apply(made) {
            self.attack.push((point, made));
        }
    }

    /// Makes those moves of an attack that belong to the current point.
    pub fn follow(&mut self, point: Point, attack: &Attack) {
        attack.iter().filter(|(at, _)| *at == point).for_each(|(_, made)| self.make(point, *made));
    }

    /// Ends all faults, and lets time pass until the replicas agree, at most for this span.
    pub fn settle(&mut self, span: Duration) {
        self.recover();
        let (end, world) = (self.world.now() + span, &mut self.world);
        while world.now() < end
            && !(world.is_idle() && world.hints().next().is_none() && world.replicas_agree())
        {
            world.run_for(Duration::from_ms(500));
        }
    }

    /// Ends all crashes, pauses and partitions. These count as no moves.
    fn recover(&mut self) {
        for recovery in recoveries(&self.world) {
            self.apply(recovery);
        }
    }

    /// Returns the number of a message that can be moved.
    pub fn message(&self, hop: Hop) -> Option<MessageId> {
        self.movable.iter().find(|(it, _)| *it == hop).map(|(_, message)| *message)
    }

    /// Returns the command for a move. None if its message is not there.
    pub(crate) fn command(&self, made: Move) -> Option<Command> {
        let message = made.hop().map_or(Some(MessageId::default()), |hop| self.message(hop))?;
        Some(made.command(message, self.delay))
    }

    fn apply(&mut self, made: Move) -> bool {
        let Some(command) = self.command(made).filter(|it| self.perform(it.clone(), made)) else {
            return false;
        };
        match (made, command) {
            (Move::Reboot(node), _) => self.perform(Command::Restart(node), made),
            (Move::Wipe(node), _) if self.restarts_after_wipe => {
                self.perform(Command::Restart(node), made)
            }
            (_, Command::Duplicate(message)) => {
                self.copies.extend(self.world.flights().map(|it| it.message).max());
                self.perform(Command::Delay { message, by: self.delay }, made);
                true
            }
            _ => true,
        }
    }

    /// Applies and logs a command of a move, unless the engine refuses it.
    fn perform(&mut self, command: Command, made: Move) -> bool {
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
