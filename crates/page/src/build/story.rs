//! A run in sentences. What several nodes do alike in one turn is one sentence.

use super::values::{call, value};
use super::words::read_by;
use crate::challenges::words::fault;
use crate::drawing::labels::shortened;
use crate::story::Tone;
use crate::text;
use crate::text::counts::{all, span};
use ringscope_engine::base::{Duration, NodeId, SortedMap, VirtualTime, heap_sort, joined};
use ringscope_engine::protocol::Address;
use ringscope_judge::program::{Call, Content, Line, Remark};
use ringscope_judge::replay::{Event, Message};
use ringscope_judge::{Breach, DELAY, Level, Operation, Replay, Response, Verb};
use ringscope_lab::Move;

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

#[derive(Clone, Debug, PartialEq)]
pub struct Sentence {
    pub text: String,
    pub line: Line,
    pub tone: Tone,
    /// The nodes that run the line.
    pub actors: String,
    /// Whether it belongs into an outline of the run: a request, a result, a fault, a log or an error.
    pub is_main: bool,
}

/// A sentence without its list of nodes.
#[derive(PartialEq)]
enum Fact<'a> {
    Asks(NodeId, &'a Call),
    Returns(&'a str, &'a Result<Option<String>, String>),
    Hears(NodeId),
    Writes(&'a str, Option<&'a str>),
    /// A write of the value that the disk has already.
    Rewrites(&'a str),
    Misses(NodeId, &'a str),
    Cut(NodeId),
    Down,
    Other(String, Tone),
}

pub fn turns(replay: &Replay, level: &Level) -> Vec<Turn> {
    let mut teller = Teller {
        replay,
        level,
        facts: Vec::new(),
        late: Vec::new(),
        written: SortedMap::default(),
    };
    let (mut turns, mut began): (Vec<Turn>, _) = (Vec::new(), VirtualTime::ZERO);
    for (place, (at, event)) in replay.events.iter().enumerate() {
        if teller.facts.is_empty() {
            began = *at;
        }
        teller.read(event);
        let goes_on = replay.events.get(place + 1).is_some_and(|(at, next)| {
            at.since(began) < TURN
                && !matches!(next, Event::Began(_) | Event::Rest | Event::Moved(_, None))
        });
        if !goes_on && !teller.facts.is_empty() {
            // A function that asks itself without end would fill the screen.
            teller.facts.dedup_by(|next, fact| matches!(fact.0, Fact::Asks(..)) && next == fact);
            let sentences = teller.facts.drain(..).map(sentence).collect();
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
    /// The last value of each key that a node has written since its start.
    written: SortedMap<(NodeId, &'a str), Option<&'a str>>,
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
            Event::Began(_) => {}
            Event::Ended(at) => {
                let tone = tone_of(at, self.replay);
                self.say(ended(&operations[at], self.level), 0, tone);
            }
            Event::Sent(at) => self.sent(&messages[at]),
            Event::Arrived(at) => self.arrived(at),
            Event::Cut(at) | Event::Refused(at) => {
                match (messages[at].from, messages[at].to, event) {
                    (Address::Node(from), Address::Node(to), Event::Cut(_)) => {
                        self.add(Fact::Cut(from), 0, to)
                    }
                    (_, Address::Node(to), _) => self.add(Fact::Down, 0, to),
                    _ => {}
                }
            }
            Event::Moved(moved, None) => self.say(fault(moved, &[]) + ".", 0, Tone::Warn),
            Event::Moved(moved, Some(at)) => {
                let (message, span) = (name(&messages[at]), span(DELAY));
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
                text!("A rest begins: 3 seconds without faults.").to_owned(),
                0,
                Tone::Plain,
            ),
            Event::Remark(node, ref remark, line) => self.remark(node, remark, line),
        }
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
                self.add(Fact::Asks(from, it), *line, to)
            }
            (Address::Node(from), _, Content::Return(name, outcome)) => {
                self.add(Fact::Returns(name, outcome), *line, from)
            }
            _ => {}
        }
    }

    fn arrived(&mut self, at: usize) {
        let message = &self.replay.messages[at];
        let (Address::Node(from), Address::Node(to)) = (message.from, message.to) else { return };
        // An answer that comes after the node has gone on does not explain what the node did.
        let mut since = self.facts.iter().skip_while(|it| it.0 != Fact::Hears(to));
        let has_gone_on = since.any(|(fact, _, nodes)| match fact {
            Fact::Asks(node, _) => *node == to,
            fact => matches!(fact, Fact::Returns(..)) && nodes.contains(&to),
        });
        match &message.content {
            Content::Call(it) if self.late.contains(&at) => {
                self.say(
                    text!("The late {call} from {from} reaches {to}.", call = call(it), from, to),
                    0,
                    Tone::Warn,
                );
            }
            Content::Return(..) if !has_gone_on => self.add(Fact::Hears(to), 0, from),
            _ => {}
        }
    }

    fn remark(&mut self, node: NodeId, remark: &'a Remark, line: Line) {
        match remark {
            Remark::Wrote(key, json) => match self.written.insert((node, key), json.as_deref()) {
                Some(before) if before == json.as_deref() => {
                    self.add(Fact::Rewrites(key), line, node)
                }
                _ => self.add(Fact::Writes(key, json.as_deref()), line, node),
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
            Remark::Started(_) => self.written.retain(|(other, _), _| *other != node),
            Remark::Sends(..) | Remark::Advised(_) => {}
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
        Content::Call(it) => call(it),
        Content::Return(name, Ok(json)) => {
            text!("{name} returns {value}", name, value = value(json.as_deref()))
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

fn sentence((fact, line, mut nodes): (Fact<'_>, Line, Vec<NodeId>)) -> Sentence {
    heap_sort(&mut nodes, Ord::cmp);
    let actors = match fact {
        Fact::Asks(node, _) | Fact::Misses(node, _) => node.to_string(),
        _ => joined(&nodes, " "),
    };
    let nodes = all(&nodes);
    let tone = match fact {
        Fact::Other(_, tone) => tone,
        Fact::Returns(_, Err(_)) => Tone::Bad,
        Fact::Cut(_) | Fact::Down => Tone::Warn,
        _ => Tone::Plain,
    };
    let is_main = tone != Tone::Plain || matches!(fact, Fact::Other(..));
    let text = match fact {
        Fact::Asks(node, it) => text!("{node} asks {nodes}: {call}.", node, nodes, call = call(it)),
        Fact::Returns(name, Ok(None)) => {
            text!("On {nodes}, {name} returns without a value.", nodes, name)
        }
        Fact::Returns(name, Ok(json)) => {
            text!(
                "On {nodes}, {name} returns {value}.",
                nodes,
                name,
                value = value(json.as_deref())
            )
        }
        Fact::Returns(name, Err(error)) => {
            text!("On {nodes}, {name} throws: {error}.", nodes, name, error = shortened(error, 200))
        }
        Fact::Hears(node) => text!("{node} hears from {nodes}.", node, nodes),
        Fact::Rewrites(key) => {
            text!("Disk of {nodes}: {key} stays the same.", nodes, key = shortened(key, 40))
        }
        Fact::Writes(key, None) => {
            text!("Disk of {nodes}: {key} is deleted.", nodes, key = shortened(key, 40))
        }
        Fact::Writes(key, json) => {
            text!(
                "Disk of {nodes}: {key} = {value}.",
                nodes,
                key = shortened(key, 40),
                value = value(json)
            )
        }
        Fact::Misses(node, name) => {
            text!("{node} stops waiting for {name} on {nodes}.", node, name, nodes)
        }
        Fact::Cut(node) => text!("{node} cannot reach {nodes}.", node, nodes),
        Fact::Down => text!("A message is lost, since its receiver is down: {nodes}.", nodes),
        Fact::Other(text, _) => text,
    };
    Sentence { text, line, tone, actors, is_main }
}
