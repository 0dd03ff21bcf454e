//! A run in sentences. What several nodes do alike in one turn is one sentence.

use std::collections::BTreeMap;

use super::sentence::{Fact, Sentence, sentence};
use super::values::{Gist, call, carried_by, whole, writers};
use super::words::{duration, read_by};
use crate::challenges::words::fault;
use ringscope_engine::base::{Duration, NodeId, VirtualTime, joined};
use ringscope_engine::protocol::Address;
use ringscope_judge::program::{Call, Content, Insight, Line, Remark};
use ringscope_judge::replay::{Event, Message};
use ringscope_judge::{Breach, Level, Operation, REST, Replay, Response, Verb};
use ringscope_lab::Move;
use ringscope_page::drawing::labels::shortened;
use ringscope_page::story::Tone;
use ringscope_page::text;
use ringscope_page::text::counts::all;

/// Events that are closer differ only by syncs of disks. A message takes twice as long.
const TURN: Duration = Duration(500);

/// What happens between the arrival of some messages and that of the next ones.
#[derive(Clone, Debug, PartialEq)]
pub struct Turn {
    pub at: VirtualTime,
    /// The number of events up to its end.
    pub end: usize,
    pub sentences: Vec<Sentence>,
}

pub fn turns(replay: &Replay, level: &Level) -> Vec<Turn> {
    let mut teller = Teller {
        replay,
        level,
        facts: Vec::new(),
        late: Vec::new(),
        writers: writers(replay, level),
        offered: Vec::new(),
        running: Vec::new(),
        is_decisive: false,
        readers: BTreeMap::new(),
        written: BTreeMap::new(),
    };
    let (mut turns, mut began): (Vec<Turn>, _) = (Vec::new(), VirtualTime::ZERO);
    for (place, (at, event)) in replay.events.iter().enumerate() {
        if teller.facts.is_empty() {
            began = *at;
        }
        if replay.events[place.saturating_sub(1)].0 + TURN <= *at {
            teller.readers = BTreeMap::new();
        }
        let silence = at.since(replay.events[place.saturating_sub(1)].0);
        if silence > REST {
            teller.say(text!("{time} later:", time = duration(silence)), 0, Tone::Plain);
        }
        teller.read(event);
        let goes_on = replay.events.get(place + 1).is_some_and(|(at, next)| {
            at.since(began) < TURN
                && !matches!(next, Event::Began(_) | Event::Rest | Event::Moved(_, None))
        });
        if !goes_on && !teller.facts.is_empty() {
            // A function that asks itself without end would fill the screen.
            teller.facts.dedup_by(|next, fact| {
                matches!(fact.0, Fact::Asks(..) | Fact::Reads(..)) && next == fact
            });
            let sentences =
                teller.facts.drain(..).map(|it| sentence(it, teller.is_decisive)).collect();
            turns.push(Turn { at: began, end: place + 1, sentences });
        }
    }
    turns
}

struct Teller<'a> {
    replay: &'a Replay,
    level: &'a Level,
    /// Those of the current turn.
    facts: Vec<(Fact<'a>, Line, Vec<NodeId>)>,
    /// The messages that were delayed.
    late: Vec<usize>,
    writers: Vec<&'a str>,
    /// The running calls with a value that their node's disk lacks.
    offered: Vec<(NodeId, &'a Call)>,
    /// The nodes and callers of the calls that have not returned yet.
    running: Vec<(NodeId, Address)>,
    /// Whether the request that breaks a promise has begun, and only its messages can explain it.
    is_decisive: bool,
    /// For each node, the client whose get has caused its last message in this turn.
    readers: BTreeMap<NodeId, Option<&'a str>>,
    /// What the disks have.
    written: BTreeMap<(NodeId, &'a str), Option<&'a str>>,
}

impl<'a> Teller<'a> {
    fn add(&mut self, fact: Fact<'a>, line: Line, node: NodeId) {
        match self
            .facts
            .iter_mut()
            .find(|it| (&it.0, it.1) == (&fact, line) && !it.2.contains(&node))
        {
            Some((.., nodes)) => nodes.push(node),
            None => self.facts.push((fact, line, vec![node])),
        }
    }

    fn say(&mut self, text: String, line: Line, tone: Tone) {
        self.facts.push((Fact::Other(text, tone), line, Vec::new()));
    }

    fn read(&mut self, event: &'a Event) {
        let Replay { messages, operations, .. } = self.replay;
        match *event {
            Event::Began(at) => {
                self.is_decisive |= tone_of(at, self.replay) == Tone::Bad && !self.has_gathered(at);
            }
            Event::Ended(at) => {
                let tone = tone_of(at, self.replay);
                self.say(ended(&operations[at], self.level), 0, tone);
                if tone == Tone::Warn && !operations[at].troubled.is_empty() {
                    self.say(excuse(&operations[at]), 0, Tone::Plain);
                }
            }
            Event::Sent(at) => self.sent(&messages[at]),
            Event::Arrived(at) => self.arrived(at),
            Event::Cut(at) | Event::Refused(at) => {
                match (messages[at].from, messages[at].to, event) {
                    (Address::Node(from), Address::Node(to), Event::Cut(_)) => {
                        self.add(Fact::Cut(from), 0, to)
                    }
                    (_, Address::Node(to), _) => self.add(Fact::Down(to), 0, to),
                    _ => {}
                }
            }
            Event::Moved(moved, None) => self.say(fault(moved, &[]) + ".", 0, Tone::Warn),
            Event::Moved(moved, Some(at)) => {
                let (message, span) = (name(&messages[at]), duration(self.replay.delay));
                let text = match moved {
                    Move::Drop(_) => text!("The network drops {message}.", message),
                    Move::Delay(_) => {
                        text!("The network delays {message} by {span}.", message, span)
                    }
                    _ => text!(
                        "The network duplicates {message}. The copy is {span} late.",
                        message,
                        span
                    ),
                };
                self.late.push(at);
                self.say(text, 0, Tone::Warn);
            }
            Event::Rest => self.say(
                text!("The clients rest: 3 seconds pass without requests or new faults.")
                    .to_owned(),
                0,
                Tone::Plain,
            ),
            Event::Remark(node, ref remark, line) => self.remark(node, remark, line),
        }
    }

    /// Whether the story has the answers from which a get has made its result.
    fn has_gathered(&self, at: usize) -> bool {
        let get = &self.replay.operations[at];
        let mut since = self.replay.events.iter().skip_while(|it| it.1 != Event::Began(at));
        get.request.verb == Verb::Get
            && get.has_succeeded()
            && since.any(|(_, event)| {
                matches!(event, Event::Remark(node, Remark::Showed(Insight::Gathered(name, _)), _)
                if *node == get.request.via && !self.writers.contains(&name.as_str()))
            })
    }

    fn sent(&mut self, Message { from, to, content, line, .. }: &'a Message) {
        match (*from, *to, content) {
            (Address::Client(client), node, Content::Call(it)) => {
                let client = &self.level.clients[usize::from(client.0)];
                self.say(
                    text!("{client} calls {call} on {node}.", client, call = call(it), node),
                    0,
                    Tone::Plain,
                );
            }
            (Address::Node(from), Address::Node(to), Content::Call(it)) => {
                self.add(Fact::Asks(from, it), *line, to);
                if from == to {
                    self.begin(to, Address::Node(from), it);
                }
            }
            (Address::Node(from), to, Content::Return(name, outcome)) => {
                if let Some(at) = self.running.iter().rposition(|it| *it == (from, to)) {
                    self.running.remove(at);
                }
                let offer = self.offered.iter().position(|it| (it.0, &it.1.name) == (from, name));
                let fact = match (offer.map(|at| self.offered.remove(at).1), outcome) {
                    (Some(call), Ok(None)) => Fact::Ignores(call),
                    (_, Ok(None)) if self.writers.contains(&name.as_str()) => Fact::Ends(name),
                    _ => Fact::Returns(name, outcome),
                };
                self.add(fact, *line, from);
            }
            _ => {}
        }
    }

    fn begin(&mut self, node: NodeId, caller: Address, call: &'a Call) {
        self.running.push((node, caller));
        let disk = || self.written.iter().filter(|it| it.0.0 == node).filter_map(|it| *it.1);
        if carried_by(call, self.level).iter().any(|value| !disk().any(|it| it.contains(value))) {
            self.offered.push((node, call));
        }
    }

    fn reader_behind(&self, message: &Message) -> Option<&'a str> {
        let request = self.replay.operations[message.operation?].request;
        (request.verb == Verb::Get).then(|| self.level.clients[request.client].as_str())
    }

    fn arrived(&mut self, at: usize) {
        let message = &self.replay.messages[at];
        let Address::Node(to) = message.to else { return };
        self.readers.insert(to, self.reader_behind(message));
        let Address::Node(from) = message.from else {
            return self.running.push((to, message.from));
        };
        // An answer that comes after the node has gone on does not explain what the node did.
        let mut since = self.facts.iter().skip_while(|it| it.0 != Fact::Hears(to));
        let has_gone_on = since.any(|(fact, _, nodes)| match fact {
            Fact::Asks(node, _) => *node == to,
            fact => matches!(fact, Fact::Returns(..) | Fact::Ends(_)) && nodes.contains(&to),
        });
        if let Content::Call(it) = &message.content {
            self.begin(to, message.from, it);
        }
        match &message.content {
            Content::Call(it) if self.late.contains(&at) => {
                self.say(
                    text!("The late {call} from {from} reaches {to}.", call = call(it), from, to),
                    0,
                    Tone::Warn,
                );
            }
            Content::Call(_) => {}
            Content::Return(name, _) if has_gone_on => {
                self.add(Fact::HearsLater(to, name), 0, from)
            }
            Content::Return(..) => self.add(Fact::Hears(to), 0, from),
        }
    }

    /// Returns the place of the latest put whose value is in this JSON.
    fn put_of(&self, json: &str) -> Option<usize> {
        let held = Gist::of(json, &self.level.values).values;
        let is_held = |at: usize| held.contains(&self.level.values[at]);
        self.replay.operations.iter().rposition(|it| it.request.value.is_some_and(is_held))
    }

    fn insight(&mut self, node: NodeId, insight: &'a Insight, line: Line) {
        // What a replica reads shows in its answer, and background work would fill the story.
        let mut callers = self
            .running
            .iter()
            .filter(|it| it.0 == node)
            .map(|it| matches!(it.1, Address::Client(_)));
        let fact = match insight {
            Insight::Read(key) if callers.next_back() == Some(true) => {
                Fact::Reads(key, self.written.get(&(node, key.as_str())).copied().flatten())
            }
            Insight::Gathered(name, answers) if callers.any(|it| it) => {
                Fact::Gathers(name, answers, !self.writers.contains(&name.as_str()))
            }
            Insight::Variable(name, json) if callers.next().is_some() => Fact::Sets(name, json),
            _ => return,
        };
        self.add(fact, line, node);
    }

    fn remark(&mut self, node: NodeId, remark: &'a Remark, line: Line) {
        match remark {
            Remark::Showed(insight) => self.insight(node, insight, line),
            Remark::Wrote(key, json) => match self.written.insert((node, key), json.as_deref()) {
                Some(before) if before == json.as_deref() => {
                    self.add(Fact::Rewrites(key), line, node)
                }
                before => {
                    self.offered.retain(|it| it.0 != node);
                    let reader = self.readers.get(&node).copied().flatten();
                    self.add(Fact::Writes(key, json.as_deref(), reader), line, node);
                    let [old, new] = [before.flatten(), json.as_deref()].map(|it| self.put_of(it?));
                    if new.is_some() && old > new {
                        self.add(Fact::Reverts(before.flatten()), line, node);
                    }
                }
            },
            Remark::TimedOut(asked, name) => self.add(Fact::Misses(node, name), line, *asked),
            Remark::Logged(log) => self.say(
                text!("{node} logs: {log}", node, log = shortened(log, 400)),
                line,
                Tone::Plain,
            ),
            Remark::Uncaught(error) => {
                self.say(
                    text!("Uncaught on {node}: {error}", node, error = shortened(error, 200)),
                    line,
                    Tone::Bad,
                );
            }
            Remark::Stopped(_) => {
                self.say(text!("The program stops on {node}.", node), line, Tone::Bad)
            }
            Remark::Started(disk) => {
                self.running.retain(|it| it.0 != node);
                self.offered.retain(|it| it.0 != node);
                self.written.retain(|(other, _), _| *other != node);
                for (key, json) in disk {
                    self.written.insert((node, key), Some(json));
                }
            }
            Remark::Sends(..) | Remark::Advised(_) => {}
        }
    }
}

impl Turn {
    /// Its time since the start of the run.
    pub fn time(&self) -> String {
        let since = self.at.since(VirtualTime::ZERO);
        match since < Duration::from_ms(10_000) {
            true => format!("{}\u{a0}ms", since.0 / 1_000),
            false => duration(since),
        }
    }
}

/// Returns the tone of an operation's result. A failure that the promises allow is only a warning.
pub(super) fn tone_of(operation: usize, replay: &Replay) -> Tone {
    match replay.operations[operation].has_succeeded() {
        _ if replay.breach.as_ref().and_then(Breach::operation) == Some(operation) => Tone::Bad,
        true => Tone::Good,
        false => Tone::Warn,
    }
}

/// Describes a message with its whole content.
pub fn in_full(Message { from, to, content, .. }: &Message, level: &Level) -> String {
    let name = |address| match address {
        Address::Node(node) => node.to_string(),
        Address::Client(client) => level.clients[usize::from(client.0)].clone(),
    };
    let content = match content {
        Content::Call(Call { name, args }) => {
            format!("{name}({})", joined(args.iter().map(|it| whole(it.as_deref())), ", "))
        }
        Content::Return(name, Ok(json)) => {
            text!("{name} returns {value}", name, value = whole(json.as_deref()))
        }
        Content::Return(name, Err(error)) => {
            text!("{name} throws: {error}", name, error = shortened(error, 200))
        }
    };
    format!("{} → {}: {content}", name(*from), name(*to))
}

/// Names a message between nodes.
fn name(Message { from, to, content, .. }: &Message) -> String {
    match content {
        Content::Call(Call { name, .. }) => text!("{name} from {from} to {to}", name, from, to),
        Content::Return(..) => text!("the answer from {from} to {to}", from, to),
    }
}

fn ended(operation: &Operation, level: &Level) -> String {
    let (client, verb) = (&level.clients[operation.request.client], operation.request.verb.name());
    match (&operation.response, operation.request.value) {
        (Response::Returned(_), Some(at)) => {
            text!(
                "{client} is told that {value} is saved.",
                client,
                value = format!("\"{}\"", level.values[at])
            )
        }
        (Response::Returned(_), _) if operation.request.verb == Verb::Get => {
            text!("{client} reads {read}.", client, read = read_by(operation, level))
        }
        (Response::Returned(_), _) => text!("{client} is told that the value is removed.", client),
        (Response::None, _) => {
            text!("{client}’s {verb} got no answer within a second.", client, verb)
        }
        (Response::Threw | Response::Refused, _) => {
            text!("{client}’s {verb} failed.", client, verb)
        }
    }
}

/// Explains a failure that the verdict is not about.
fn excuse(Operation { request, troubled, .. }: &Operation) -> String {
    match troubled.contains(&request.via) {
        true => text!(
            "That is allowed if the called node, here {node}, has a fault.",
            node = request.via
        ),
        false => text!("Troubled meanwhile: {nodes}.", nodes = all(troubled)),
    }
}
