//! One run in full, as plain data: a story or a picture needs neither the engine nor the program.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::case::Case;
use crate::history::{History, Operation, is_move};
use crate::level::{DELAY, REST, Verb};
use crate::program::requests::call_of;
use crate::program::{Content, Detail, Line, Remark};
use crate::promises::{Breach, Check};
use crate::trial::Trial;
use ringscope_engine::base::{Duration, MessageId, NodeId, VirtualTime};
use ringscope_engine::protocol::Address;
use ringscope_engine::sim::{Command, EventKind, Loss};
use ringscope_lab::adversary::{Move, Point, Run};

/// A run that floods the cluster ends after this many events.
const MOST_EVENTS_BEFORE_STOP: u64 = 200;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replay {
    /// The case as text, with those of its moves that were possible.
    pub case: String,
    /// The number of moves before its end.
    pub moves: usize,
    /// The length of its delays.
    pub delay: Duration,
    pub operations: Vec<Operation>,
    pub messages: Vec<Message>,
    pub events: Vec<(VirtualTime, Event)>,
    pub breach: Option<Breach>,
    /// The place of the broken promise.
    pub promise: Option<usize>,
}

/// A client's number is its place in the level's list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    pub from: Address,
    pub to: Address,
    pub content: Content,
    /// The line that asked or threw.
    pub line: Line,
    /// Its name in an attack, if it can be moved.
    pub point: Option<Point>,
    /// The place of the operation that has caused it, if it crosses the network between nodes.
    pub operation: Option<usize>,
}

/// Its numbers are the places of operations and messages.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Event {
    Began(usize),
    Ended(usize),
    /// A message of a node to itself has no other event.
    Sent(usize),
    Arrived(usize),
    /// A network partition has stopped the message.
    Cut(usize),
    /// The message's receiver was down.
    Refused(usize),
    /// With the message that was dropped or delayed, or with the late copy.
    Moved(Move, Option<usize>),
    Rest,
    Remark(NodeId, Remark, Line),
}

impl Replay {
    /// Returns the mean number of messages between nodes for a put, and for a get.
    pub fn messages_per_request(&self) -> [f64; 2] {
        [Verb::Put, Verb::Get].map(|verb| {
            let is_it = |it: &&Operation| it.request.verb == verb;
            let causes = self.messages.iter().filter_map(|it| self.operations.get(it.operation?));
            causes.filter(is_it).count() as f64
                / self.operations.iter().filter(is_it).count().max(1) as f64
        })
    }

    pub(crate) fn of(trial: &Trial, detail: Detail) -> Self {
        let (trial, level) = (&Trial { detail, ..trial.clone() }, &*trial.level);
        let (mut run, mut recorder) = (Run::new(trial, &level.rules), Recorder::default());
        while run.advance(trial, &mut |run, point| {
            recorder.points.extend(run.movable.iter().map(|(_, message)| (*message, point)));
            run.follow(point, &trial.case.attack);
        }) {}
        let history = History::of(&trial.case, &run);
        let (breach, promise) = Check { level, history: &history }.breach().unzip();
        let events = run.world.trace().events();
        // A broken run ends where it breaks: what the nodes do later would hide the cause.
        let ended = |at: usize| history.operations[at].ended;
        let last = breach.as_ref().and_then(|breach| match *breach {
            Breach::Stopped { .. } => Some(MOST_EVENTS_BEFORE_STOP),
            Breach::TooFewCopies { event, .. } => Some(event),
            Breach::Disagreement { get, other } => Some(ended(get).max(ended(other))),
            _ => breach.operation().map(ended),
        });
        let count = events.partition_point(|it| last.is_none_or(|last| it.seq.0 <= last));
        recorder.read(&run, &history, count);
        if let (Some(Breach::Stopped { node, stop, line }), Some(end)) =
            (&breach, events[count..].last())
        {
            recorder
                .events
                .push((end.at, Event::Remark(*node, Remark::Stopped(stop.clone()), *line)));
        }
        let mut moves = run.attack.iter().peekable();
        for (_, event) in &recorder.events {
            moves.next_if(|(_, made)| matches!(event, Event::Moved(shown, _) if shown == made));
        }
        Self {
            moves: run.attack.len() - moves.len(),
            delay: trial.case.delay.unwrap_or(DELAY),
            case: Case { attack: run.attack, ..trial.case.clone() }.notation(level),
            operations: history.operations,
            messages: recorder.messages,
            events: recorder.events,
            breach,
            promise: promise.flatten(),
        }
    }
}

#[derive(Default)]
struct Recorder {
    points: BTreeMap<MessageId, Point>,
    places: BTreeMap<MessageId, usize>,
    messages: Vec<Message>,
    events: Vec<(VirtualTime, Event)>,
}

impl Recorder {
    fn read(&mut self, run: &Run, history: &History, most: usize) {
        let mut moves = run.log.iter().filter_map(|entry| entry.made);
        let (mut remarks, mut rests) = (history.remarks.iter(), run.rests.iter().peekable());
        let operation = |id| run.requests.iter().position(|it| it.id == id);
        for event in run.world.trace().events().iter().take(most) {
            while let Some((_, end)) = rests.next_if(|(events, _)| events.start <= event.seq) {
                self.events.push((VirtualTime(end.0 - REST.0), Event::Rest));
            }
            let place = |message| self.places.get(message).copied();
            let next = match &event.kind {
                EventKind::Asked { request, client_request } => operation(*request).map(|at| {
                    let (client, via) = (client_request.client, history.operations[at].request.via);
                    let call = Content::Call(call_of(client_request));
                    self.add([Address::Client(client), Address::Node(via)], call, 0);
                    Event::Began(at)
                }),
                EventKind::Answered { request, .. } => operation(*request).map(Event::Ended),
                EventKind::Sent { message, request, .. } => {
                    Some(self.sent(*message, request.and_then(operation)))
                }
                EventKind::Delivered { message, .. } => place(message).map(Event::Arrived),
                EventKind::Lost { message, why: Loss::Split, .. } => place(message).map(Event::Cut),
                EventKind::Refused { message, .. }
                | EventKind::Lost { message, why: Loss::NoWord, .. } => {
                    place(message).map(Event::Refused)
                }
                EventKind::Duplicated { message, copy, .. } => {
                    self.duplicated(*message, *copy);
                    None
                }
                EventKind::Commanded(command) if is_move(command) => {
                    moves.next().and_then(|made| match &**command {
                        // A move with two commands is one event.
                        Command::Duplicate(_) => None,
                        Command::Restart(_) if !matches!(made, Move::Restart(_)) => None,
                        Command::Drop(message) | Command::Delay { message, .. } => {
                            Some(Event::Moved(made, place(message)))
                        }
                        _ => Some(Event::Moved(made, None)),
                    })
                }
                EventKind::Noted { .. } => remarks
                    .next()
                    .and_then(|(_, node, remark, line)| self.remark(*node, remark, *line)),
                _ => None,
            };
            self.events.extend(next.map(|it| (event.at, it)));
        }
    }

    fn add(&mut self, [from, to]: [Address; 2], content: Content, line: Line) -> usize {
        self.messages.push(Message { from, to, content, line, point: None, operation: None });
        self.messages.len() - 1
    }

    fn remark(&mut self, node: NodeId, remark: &Remark, line: Line) -> Option<Event> {
        let Remark::Sends(to, content) = remark else {
            return Some(Event::Remark(node, remark.clone(), line));
        };
        let place = self.add([Address::Node(node), *to], content.clone(), line);
        (*to == Address::Node(node)).then_some(Event::Sent(place))
    }

    /// The event before this one has added the message.
    fn sent(&mut self, id: MessageId, cause: Option<usize>) -> Event {
        let place = self.messages.len() - 1;
        if let Message { from: Address::Node(_), to: Address::Node(_), point, operation, .. } =
            &mut self.messages[place]
        {
            (*point, *operation) = (self.points.get(&id).copied(), cause);
        }
        self.places.insert(id, place);
        Event::Sent(place)
    }

    /// The engine delays the original. To a reader, the one that comes late is the copy.
    fn duplicated(&mut self, original: MessageId, copy: MessageId) {
        if let Some(place) = self.places.insert(original, self.messages.len()) {
            self.places.insert(copy, place);
            self.messages.push(self.messages[place].clone());
        }
    }
}
