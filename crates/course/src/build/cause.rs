//! The event after which a promise was lost, as far as the run tells.
//!
//! A program's data has no known shape. So this follows a client's value as text over disks and messages.

use super::values::Gist;
use super::words::read_before;
use ringscope_engine::base::{ClientId, NodeId};
use ringscope_engine::protocol::Address;
use ringscope_judge::program::{Content, Disk, Insight, Line, Remark};
use ringscope_judge::replay::{Event, Message};
use ringscope_judge::{Breach, Level, Operation, Replay, Verb};
use ringscope_lab::Move;
use ringscope_page::text;
use ringscope_page::text::counts::all;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    /// The place of the event.
    pub event: usize,
    pub line: Line,
    pub text: String,
}

pub fn cause(replay: &Replay, level: &Level) -> Option<Cause> {
    let trail = Trail { replay, level };
    match *replay.breach.as_ref()? {
        Breach::Stale { get, write } | Breach::Returned { get, write } => trail.missed(get, write),
        Breach::Lost { get, put } => trail.missed(get, put),
        Breach::Reordered { get, other } | Breach::Disagreement { get, other } if get != other => {
            trail.missed(get, trail.source_of(other)?)
        }
        Breach::Unreplaced { get, old, new } => {
            trail.side_by_side(old, new).or_else(|| trail.gathered(get))
        }
        Breach::Doubled { get, .. } => trail.gathered(get),
        Breach::Unavailable { request } => trail.failure(request),
        Breach::TooManyCopies { put, ref nodes } => trail.last_copy(put, nodes),
        Breach::TooFewCopies { put, ref nodes, .. } => {
            let end = replay.events.len();
            let lost = level.members().filter_map(|node| trail.loss(node, Wanted::Value(put), end));
            lost.max_by_key(|it| it.event)
                .or_else(|| trail.too_early(put, Wanted::Value(put), nodes))
        }
        _ => None,
    }
}

/// The sign of a write on a disk. The numbers are places of puts.
#[derive(Clone, Copy)]
enum Wanted {
    Value(usize),
    /// After a remove, which has no value to follow.
    Without(usize),
}

#[derive(Clone, Copy)]
struct Trail<'a> {
    replay: &'a Replay,
    level: &'a Level,
}

impl<'a> Trail<'a> {
    fn events(self) -> impl DoubleEndedIterator<Item = (usize, &'a Event)> {
        self.replay.events.iter().map(|it| &it.1).enumerate()
    }

    fn place(self, event: Event) -> Option<usize> {
        self.events().find(|it| *it.1 == event).map(|it| it.0)
    }

    fn value(self, put: usize) -> &'a str {
        self.replay.operations[put].request.value.map_or("", |at| &self.level.values[at])
    }

    fn name(self, wanted: Wanted) -> String {
        match wanted {
            Wanted::Value(put) => format!("\"{}\"", self.value(put)),
            Wanted::Without(_) => text!("the remove").to_owned(),
        }
    }

    fn is_in(self, put: usize, json: &str) -> bool {
        Gist::of(json, &self.level.values).values.iter().any(|it| it == self.value(put))
    }

    /// Returns the latest write whose result a get has returned.
    fn source_of(self, get: usize) -> Option<usize> {
        let Operation { request, ended, .. } = &self.replay.operations[get];
        let read = self.replay.operations[get].value().filter(|it| *it != "null");
        let mut writes = self.replay.operations.iter().enumerate().filter(|(_, it)| {
            it.request.key == request.key && it.request.verb != Verb::Get && it.began < *ended
        });
        let is_read = |(at, it): &(usize, &Operation)| {
            read.map_or(it.request.verb == Verb::Remove, |json| self.is_in(*at, json))
        };
        writes.rfind(is_read).map(|it| it.0)
    }

    /// Returns each change of a node's disk before an event: its place, its line, and the disk after it.
    fn changes(self, node: NodeId, end: usize) -> Vec<(usize, Line, Disk)> {
        let (mut changes, mut disk) = (Vec::new(), Disk::new());
        for (place, event) in self.events().take_while(|it| it.0 < end) {
            let line = match event {
                Event::Moved(Move::Wipe(it), _) if *it == node => {
                    disk.clear();
                    0
                }
                Event::Remark(it, Remark::Wrote(key, json), line) if *it == node => {
                    match json {
                        Some(json) => disk.insert(key.clone(), json.clone()),
                        None => disk.remove(key),
                    };
                    *line
                }
                _ => continue,
            };
            changes.push((place, line, disk.clone()));
        }
        changes
    }

    fn knows(self, disk: &Disk, wanted: Wanted) -> bool {
        let has = |put| disk.values().any(|json| self.is_in(put, json));
        match wanted {
            Wanted::Value(put) => has(put),
            Wanted::Without(put) => !disk.is_empty() && !has(put),
        }
    }

    /// Returns the nodes whose disks know of a write before an event.
    fn holders(self, wanted: Wanted, end: usize) -> Vec<NodeId> {
        let knows = |node: &NodeId| {
            self.changes(*node, end).last().is_some_and(|it| self.knows(&it.2, wanted))
        };
        self.level.members().filter(knows).collect()
    }

    /// Returns the answers from which a get has made its result: the event, its line, and the nodes.
    fn answers(self, get: usize) -> Option<(usize, Line, Vec<NodeId>)> {
        let (began, via) =
            (self.place(Event::Began(get))?, self.replay.operations[get].request.via);
        let client = Address::Client(ClientId(self.replay.operations[get].request.client as u16));
        let responds = move |it: &Event| matches!(*it, Event::Sent(at) if self.replay.messages[at].to == client);
        let own = || self.events().skip(began).take_while(move |it| !responds(it.1));
        let gathered = own().find_map(|(place, event)| match event {
            Event::Remark(node, Remark::Showed(Insight::Gathered(_, answers)), line)
                if *node == via =>
            {
                Some((place, *line, answers.iter().map(|it| it.0).collect()))
            }
            _ => None,
        });
        gathered.or_else(|| {
            let sender = |(_, event): (usize, &Event)| match *event {
                Event::Arrived(at) | Event::Sent(at) => match self.replay.messages[at] {
                    Message {
                        from: Address::Node(from), to, content: Content::Return(..), ..
                    } if to == Address::Node(via)
                        && matches!(event, Event::Arrived(_)) == (from != via) =>
                    {
                        Some(from)
                    }
                    _ => None,
                },
                _ => None,
            };
            let heard = Vec::from_iter(own().filter_map(sender));
            let nodes = self
                .level
                .members()
                .filter(|it| heard.contains(it) || heard.is_empty() && *it == via);
            Some((own().last()?.0, 0, nodes.collect()))
        })
    }

    /// Explains why a get has not returned the result of a write.
    fn missed(self, get: usize, write: usize) -> Option<Cause> {
        let wanted = match self.replay.operations[write].request.verb {
            Verb::Put => Wanted::Value(write),
            _ => Wanted::Without(self.source_of(get)?),
        };
        let (end, line, asked) = self.answers(get)?;
        let (holders, what) = (self.holders(wanted, end), self.name(wanted));
        let informed = Vec::from_iter(asked.iter().copied().filter(|it| holders.contains(it)));
        let lost =
            asked.iter().filter_map(|node| self.loss(*node, wanted, end)).max_by_key(|it| it.event);
        let refused = || asked.iter().find_map(|node| self.refusal(*node, write, wanted, end));
        let heard = || {
            let text = text!(
                "The get hears of {what} from {nodes}, but prefers another answer.",
                what,
                nodes = all(&informed)
            );
            Cause { event: end, line, text }
        };
        if !informed.is_empty() {
            return Some(heard());
        }
        lost.or_else(refused).or_else(|| {
            // An earlier get may have promised the value, before or in the place of its write.
            let tells = |at: &usize| {
                *at == write
                    || self.source_of(*at) == Some(write)
                        && self.replay.operations[*at].request.verb == Verb::Get
            };
            let told = (0..self.replay.operations.len())
                .filter(|at| *at != get && self.replay.operations[*at].has_succeeded());
            let first = told.filter(tells).min_by_key(|at| self.replay.operations[*at].ended)?;
            let holders = self.holders(wanted, self.place(Event::Ended(first))?);
            let mut cause = match holders.len() < 2 && self.level.nodes > 2 || holders.is_empty() {
                true => self.too_early(first, wanted, &holders)?,
                false => self
                    .undelivered(&asked, write, wanted, end)
                    .or_else(|| self.too_early(first, wanted, &holders))?,
            };
            if self.level.nodes > 1 {
                cause.text += &format!(
                    " {}",
                    text!("The later get hears only from {nodes}.", nodes = all(&asked))
                );
            }
            Some(cause)
        })
    }

    /// Finds the change with which a disk forgets a write.
    fn loss(self, node: NodeId, wanted: Wanted, end: usize) -> Option<Cause> {
        let changes = self.changes(node, end);
        let (event, line, _) =
            changes.get(changes.iter().rposition(|it| self.knows(&it.2, wanted))? + 1)?;
        let what = self.name(wanted);
        let text = match &self.replay.events[*event].1 {
            Event::Remark(_, Remark::Wrote(_, Some(_)), _) => {
                text!("{node} overwrites {what} on its disk.", node, what)
            }
            Event::Remark(..) => text!("{node} deletes {what} from its disk.", node, what),
            _ => text!("{node} loses {what} with its disk.", node, what),
        };
        Some(Cause { event: *event, line: *line, text })
    }

    /// Returns the calls to a node that carry a write. Those of a remove are the ones with the most arguments.
    fn carriers(self, node: NodeId, write: usize, wanted: Wanted) -> Vec<usize> {
        let calls = || {
            self.replay.messages.iter().enumerate().filter_map(|(at, it)| match &it.content {
                Content::Call(call) if matches!(it.from, Address::Node(_)) => {
                    Some((at, it, Vec::from_iter(call.args.iter().flatten())))
                }
                _ => None,
            })
        };
        let most = calls().filter(|it| it.1.operation == Some(write)).map(|it| it.2.len()).max();
        let carrying = calls().filter(|(_, message, args)| match wanted {
            _ if message.to != Address::Node(node) => false,
            Wanted::Value(put) => args.iter().any(|json| self.is_in(put, json)),
            Wanted::Without(_) => message.operation == Some(write) && Some(args.len()) == most,
        });
        carrying.map(|it| it.0).collect()
    }

    /// Finds a call that has brought a write to a node, whose disk has not taken it.
    fn refusal(self, node: NodeId, write: usize, wanted: Wanted, end: usize) -> Option<Cause> {
        let carriers = self.carriers(node, write, wanted);
        let is_own = |at: usize| self.replay.messages[at].from == Address::Node(node);
        let (event, at) =
            self.events().take_while(|it| it.0 < end).find_map(|(place, event)| match *event {
                Event::Arrived(at) if carriers.contains(&at) => Some((place, at)),
                Event::Sent(at) if carriers.contains(&at) && is_own(at) => Some((place, at)),
                _ => None,
            })?;
        let text = text!(
            "{node} receives {what}, but does not store it on its disk.",
            node,
            what = self.name(wanted)
        );
        Some(Cause { event, line: self.replay.messages[at].line, text })
    }

    /// Finds the fault that has kept a write from one of these nodes.
    fn undelivered(
        self,
        nodes: &[NodeId],
        write: usize,
        wanted: Wanted,
        end: usize,
    ) -> Option<Cause> {
        let carriers =
            Vec::from_iter(nodes.iter().flat_map(|it| self.carriers(*it, write, wanted)));
        self.events().take_while(|it| it.0 < end).find_map(|(event, kind)| match *kind {
            Event::Moved(Move::Drop(_) | Move::Delay(_), Some(at))
            | Event::Cut(at)
            | Event::Refused(at)
                if carriers.contains(&at) =>
            {
                let Message { from, to: node, line, .. } = self.replay.messages[at];
                Some(Cause {
                    event,
                    line,
                    text: text!(
                        "The message from {from} does not bring {what} to {node} in time.",
                        from,
                        what = self.name(wanted),
                        node
                    ),
                })
            }
            _ => None,
        })
    }

    /// Marks the success of a request, at which only these nodes know of a write.
    fn too_early(self, request: usize, wanted: Wanted, holders: &[NodeId]) -> Option<Cause> {
        let Operation { request: it, .. } = &self.replay.operations[request];
        let (client, verb, what) =
            (&self.level.clients[it.client], it.verb.name(), self.name(wanted));
        let event = self.place(Event::Ended(request))?;
        let text = match holders {
            [] => text!("{client}’s {verb} succeeds while no disk has {what}.", client, verb, what),
            nodes => text!(
                "{client}’s {verb} succeeds while {what} is only on {nodes}.",
                client,
                verb,
                what,
                nodes = all(nodes)
            ),
        };
        Some(Cause { event, line: self.last_line(request, event), text })
    }

    /// Returns the line at which a request has last asked a node or used the disk, before an event.
    fn last_line(self, request: usize, end: usize) -> Line {
        let via = self.replay.operations[request].request.via;
        let began = self.place(Event::Began(request)).unwrap_or(end);
        let line = |(_, event): (usize, &Event)| match *event {
            Event::Remark(
                node,
                Remark::Showed(Insight::Gathered(..)) | Remark::Wrote(..),
                line,
            ) if node == via => Some(line),
            Event::Sent(at) if self.replay.messages[at].operation == Some(request) => {
                Some(self.replay.messages[at].line)
            }
            _ => None,
        };
        self.events()
            .filter(|it| (began..end).contains(&it.0))
            .filter_map(line)
            .rfind(|it| *it > 0)
            .unwrap_or(0)
    }

    fn gathered(self, get: usize) -> Option<Cause> {
        let (event, line, nodes) = self.answers(get)?;
        let text = text!(
            "The get takes the values of {nodes}, and keeps too many of them.",
            nodes = all(&nodes)
        );
        Some(Cause { event, line, text })
    }

    /// Finds the first write after which a disk has a value beside its successor, if it keeps both.
    fn side_by_side(self, old: usize, new: usize) -> Option<Cause> {
        let has_both = |it: &&(usize, Line, Disk)| {
            [old, new].iter().all(|put| self.knows(&it.2, Wanted::Value(*put)))
        };
        let firsts = self.level.members().filter_map(|node| {
            let changes = self.changes(node, usize::MAX);
            let &(event, line, _) =
                changes.last().filter(has_both).and(changes.iter().find(has_both))?;
            let is_missed =
                |put: &usize| changes.iter().all(|it| !self.knows(&it.2, Wanted::Value(*put)));
            let between =
                read_before(new, self.replay).and_then(|get| self.source_of(get)).filter(is_missed);
            let [old, new] = [old, new].map(|it| self.name(Wanted::Value(it)));
            let mut text = text!("{node} keeps {old} beside {new} on its disk.", node, old, new);
            if let Some(what) = between.map(|put| self.name(Wanted::Value(put))) {
                text +=
                    &format!(" {}", text!("It has missed {what}, which came between them.", what));
            }
            Some(Cause { event, line, text })
        });
        firsts.min_by_key(|it| it.event)
    }

    fn last_copy(self, put: usize, nodes: &[NodeId]) -> Option<Cause> {
        let firsts = nodes.iter().filter_map(|node| {
            let changes = self.changes(*node, usize::MAX);
            let &(event, line, _) =
                changes.iter().find(|it| self.knows(&it.2, Wanted::Value(put)))?;
            let what = self.name(Wanted::Value(put));
            Some(Cause {
                event,
                line,
                text: text!("{node} writes {what} to its disk too.", node, what),
            })
        });
        firsts.max_by_key(|it| it.event)
    }

    /// Finds the first error or timeout within a request that has failed.
    fn failure(self, request: usize) -> Option<Cause> {
        let via = self.replay.operations[request].request.via;
        let own = || self.events().skip(self.place(Event::Began(request)).unwrap_or(usize::MAX));
        let thrown = own().find_map(|(event, kind)| {
            let Event::Sent(at) = *kind else { return None };
            let Message {
                from: node,
                content: Content::Return(name, Err(_)),
                line: line @ 1..,
                ..
            } = &self.replay.messages[at]
            else {
                return None;
            };
            Some(Cause {
                event,
                line: *line,
                text: text!("On {node}, {name} throws an error.", node, name),
            })
        });
        let timeout = own().find_map(|(event, kind)| match kind {
            Event::Remark(node, Remark::TimedOut(asked, name), line) if *node == via => {
                let text = text!(
                    "{node} needs the answer of {asked} to {name}, and waits for it in vain.",
                    node,
                    asked,
                    name
                );
                Some(Cause { event, line: *line, text })
            }
            _ => None,
        });
        thrown.into_iter().chain(timeout).min_by_key(|it| it.event)
    }
}
