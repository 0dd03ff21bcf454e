//! What the stage shows at the end of a turn: disks, messages on their way, and what the clients were told.

use std::ops::Range;

use super::values::{Gist, plain, writers};
use super::words::read_by;
use ringscope_engine::base::{NodeId, joined};
use ringscope_engine::protocol::Address;
use ringscope_judge::program::{Content, Disk, Remark};
use ringscope_judge::replay::{Event, Message};
use ringscope_judge::{Level, Replay, Response, Verb};
use ringscope_lab::Move;
use ringscope_page::drawing::labels::shortened;
use ringscope_page::story::Tone;
use ringscope_page::text;

/// More messages at once would hide the nodes. The timeline has them all.
const MOST_CHIPS: usize = 12;

#[derive(Clone, Debug, PartialEq)]
pub struct Scene {
    pub nodes: Vec<Node>,
    pub clients: Vec<Client>,
    pub chips: Vec<Chip>,
    /// For each key of the level, the values of the latest write that has begun, and of those that it overlaps.
    latest: Vec<Vec<usize>>,
    has_wiped_disk: bool,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Node {
    /// Whether it has any part in the run.
    pub is_involved: bool,
    pub is_down: bool,
    pub is_isolated: bool,
    pub clock: Option<Move>,
    pub disk: Disk,
    /// A log, an exception or a reboot in this turn.
    pub news: Option<(String, Tone)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Client {
    pub name: String,
    pub note: String,
    pub tone: Tone,
}

/// A message on the stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Chip {
    pub message: usize,
    pub ends: [Address; 2],
    pub label: String,
    pub is_answer: bool,
    pub fate: Fate,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    OnItsWay,
    Delayed,
    Copy,
    /// It is shown for this turn only, like the next one.
    Lost,
    Arrived,
}

/// A key on a disk.
pub struct Row {
    pub key: String,
    pub gist: Gist,
    pub tone: Tone,
}

impl Scene {
    /// Returns the cluster before any run.
    pub fn idle(level: &Level) -> Self {
        let client =
            |name: &String| Client { name: name.clone(), note: String::new(), tone: Tone::Plain };
        Self {
            nodes: vec![Node { is_involved: true, ..Node::default() }; level.nodes.into()],
            clients: level.clients.iter().map(client).collect(),
            chips: Vec::new(),
            latest: vec![Vec::new(); level.keys.len()],
            has_wiped_disk: false,
        }
    }

    pub(super) fn of(replay: &Replay, level: &Level, turn: Range<usize>) -> Self {
        let mut scene = Self::idle(level);
        for (id, node) in level.members().zip(&mut scene.nodes) {
            node.is_involved = replay.events.iter().any(|(_, event)| match event {
                Event::Sent(at) => [replay.messages[*at].from, replay.messages[*at].to]
                    .contains(&Address::Node(id)),
                Event::Moved(made, _) => made.node() == Some(id),
                Event::Remark(node, remark, _) => {
                    *node == id && !matches!(remark, Remark::Started(_) | Remark::Showed(_))
                }
                _ => false,
            });
        }
        for operation in &replay.operations {
            scene.nodes[level.replicas(operation.request.key)[0].index()].is_involved = true;
        }
        for (place, (_, event)) in replay.events[..turn.end].iter().enumerate() {
            if place <= turn.start {
                scene.chips.retain(|it| !matches!(it.fate, Fate::Lost | Fate::Arrived));
                scene.nodes.iter_mut().for_each(|it| it.news = None);
            }
            scene.read(event, replay, level);
        }
        scene.chips.drain(..scene.chips.len().saturating_sub(MOST_CHIPS));
        let writers = writers(replay, level);
        for chip in &mut scene.chips {
            chip.label = label(&replay.messages[chip.message].content, &writers, level);
        }
        scene
    }

    fn read(&mut self, event: &Event, replay: &Replay, level: &Level) {
        match *event {
            Event::Began(at) => {
                let request = replay.operations[at].request;
                if request.verb != Verb::Get && replay.operations[at].response != Response::Refused
                {
                    let running = replay.operations[..=at].iter().filter(|it| {
                        it.request.key == request.key && it.ended > replay.operations[at].began
                    });
                    self.latest[request.key] = running.filter_map(|it| it.request.value).collect();
                }
                let value = request.value.map_or("", |it| &level.values[it]);
                let client = &mut self.clients[request.client];
                (client.note, client.tone) =
                    (format!("{} {value} …", request.verb.name()), Tone::Plain);
            }
            Event::Ended(at) => {
                let client = &mut self.clients[replay.operations[at].request.client];
                (client.note, client.tone) = told(at, replay, level);
            }
            Event::Sent(at) => self.send(at, &replay.messages[at], Fate::OnItsWay),
            Event::Moved(Move::Duplicate(_), Some(at)) => {
                self.send(at, &replay.messages[at], Fate::Copy)
            }
            Event::Moved(Move::Delay(_), Some(at)) => self.set_fate(at, Fate::Delayed),
            Event::Moved(_, Some(at)) | Event::Cut(at) | Event::Refused(at) => {
                self.set_fate(at, Fate::Lost)
            }
            Event::Arrived(at) => self.set_fate(at, Fate::Arrived),
            Event::Moved(made, None) => self.make(made),
            Event::Rest => self.has_wiped_disk = false,
            Event::Remark(node, ref remark, _) => {
                let Node { disk, news, .. } = &mut self.nodes[node.index()];
                match remark {
                    Remark::Started(found) => disk.clone_from(found),
                    Remark::Wrote(key, Some(json)) => _ = disk.insert(key.clone(), json.clone()),
                    Remark::Wrote(key, None) => _ = disk.remove(key),
                    Remark::Logged(log) => *news = Some((log.clone(), Tone::Plain)),
                    Remark::Uncaught(error) => *news = Some((error.clone(), Tone::Bad)),
                    Remark::Stopped(_) => *news = Some((text!("Stopped.").to_owned(), Tone::Bad)),
                    Remark::Sends(..)
                    | Remark::Showed(_)
                    | Remark::TimedOut(..)
                    | Remark::Advised(_) => {}
                }
            }
        }
    }

    fn send(&mut self, message: usize, Message { from, to, content, .. }: &Message, fate: Fate) {
        if let (Address::Node(node), Content::Return(_, Err(error))) = (from, content) {
            self.nodes[node.index()].news = Some((error.clone(), Tone::Bad));
        }
        if from != to {
            let is_answer = matches!(content, Content::Return(..));
            self.chips.push(Chip {
                message,
                ends: [*from, *to],
                label: String::new(),
                is_answer,
                fate,
            });
        }
    }

    fn set_fate(&mut self, message: usize, fate: Fate) {
        self.chips.iter_mut().filter(|it| it.message == message).for_each(|it| it.fate = fate);
    }

    fn make(&mut self, made: Move) {
        let Some(node) = made.node().map(|it| &mut self.nodes[it.index()]) else {
            return self.nodes.iter_mut().for_each(|it| it.is_isolated = false);
        };
        match made {
            Move::Crash(_) => node.is_down = true,
            Move::Isolate(_) => node.is_isolated = true,
            Move::ClockAhead(_) | Move::ClockBehind(_) => node.clock = Some(made),
            Move::Wipe(_) => {
                (node.disk, node.is_down, self.has_wiped_disk) = (Disk::new(), false, true);
                node.news = Some((text!("new, empty disk").to_owned(), Tone::Warn));
            }
            _ => {
                (node.is_down, node.news) =
                    (false, Some((text!("all variables are lost").to_owned(), Tone::Warn)))
            }
        }
    }

    /// Returns the moves that would change a node, whether or not the level has them.
    pub(super) fn moves_on(&self, id: NodeId) -> Vec<Move> {
        let node = &self.nodes[id.index()];
        let mut moves = if node.is_down {
            vec![Move::Restart(id)]
        } else {
            vec![Move::Reboot(id), Move::Crash(id)]
        };
        moves.push(if node.is_isolated { Move::Heal } else { Move::Isolate(id) });
        moves.extend(
            [Move::ClockAhead(id), Move::ClockBehind(id)]
                .into_iter()
                .filter(|it| node.clock != Some(*it)),
        );
        moves.extend((!self.has_wiped_disk).then_some(Move::Wipe(id)));
        moves
    }

    /// Returns the keys on a disk. Those with the clients' values come first. Where disks differ, a key has only
    /// the fields that do.
    pub fn rows(&self, node: NodeId, level: &Level) -> Vec<Row> {
        let row = |(key, json): (&String, &String)| {
            let mut gist = Gist::of(json, &level.values);
            let others =
                self.nodes.iter().filter_map(|it| it.disk.get(key)).filter(|it| *it != json);
            let others = Vec::from_iter(others.map(|it| Gist::of(it, &level.values).fields));
            let differs = |field: &String| others.iter().any(|other| !other.contains(field));
            if gist.fields.iter().any(differs) {
                gist.fields.retain(differs);
            }
            let latest = self
                .latest
                .iter()
                .find(|all| all.iter().any(|it| gist.values.contains(&level.values[*it])));
            let tone = match latest.map(Vec::len) {
                _ if gist.values.is_empty() || level.has_siblings() => Tone::Plain,
                Some(1) => Tone::Good,
                Some(_) => Tone::Plain,
                None => Tone::Warn,
            };
            Row { key: shortened(key, 16), gist, tone }
        };
        let rows = self.nodes[node.index()].disk.iter().map(row);
        let (others, mut rows): (Vec<Row>, Vec<Row>) =
            rows.partition(|it| it.gist.values.is_empty());
        rows.extend(others);
        rows
    }
}

impl Chip {
    /// Its label, with what the adversary has done to it.
    pub fn text(&self) -> String {
        let label = &self.label;
        match self.fate {
            Fate::Delayed => text!("{label}, delayed", label),
            Fate::Copy => text!("{label}, late copy", label),
            Fate::Lost => text!("{label}, lost", label),
            Fate::OnItsWay | Fate::Arrived => label.clone(),
        }
    }
}

fn told(at: usize, replay: &Replay, level: &Level) -> (String, Tone) {
    let operation = &replay.operations[at];
    let note = match (&operation.response, operation.request.value) {
        (Response::Returned(_), Some(value)) => {
            text!("{value} is saved", value = level.values[value])
        }
        (Response::Returned(_), _) if operation.request.verb == Verb::Get => {
            text!("reads {value}", value = shortened(&plain(&read_by(operation, level)), 28))
        }
        (Response::Returned(_), _) => {
            text!("{key} is removed", key = level.keys[operation.request.key])
        }
        _ => text!("{verb} has failed", verb = operation.request.verb.name()),
    };
    (note, super::story::tone_of(at, replay))
}

fn label(content: &Content, writers: &[&str], level: &Level) -> String {
    let gist = |json: &String| Gist::of(json, &level.values);
    let label = match content {
        Content::Call(it) => format!(
            "{}({})",
            it.name,
            joined(it.args.iter().flatten().map(|it| gist(it).short), ", ")
        ),
        Content::Return(name, Err(_)) => format!("{name} ✗"),
        Content::Return(name, Ok(Some(json))) => format!("{name}: {}", gist(json).short),
        Content::Return(name, Ok(None)) if writers.contains(&name.as_str()) => {
            format!("{name} ✓")
        }
        Content::Return(name, Ok(None)) => format!("{name}: undefined"),
    };
    shortened(&label, 28)
}
