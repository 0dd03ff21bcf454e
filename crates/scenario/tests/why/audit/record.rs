//! The audit's own record of a run. It reads the kinds of events alone, never their causes or verdicts.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use ringscope_engine::base::{Duration, EventSeq, NodeId, Region, RequestId};
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::Item;
use ringscope_engine::global::RegionFault;
use ringscope_engine::protocol::{Action, Answer, ClientRequest, Note, Write};
use ringscope_engine::sim::{ClusterConfig, Command, Event, EventKind, LinkFault, Split};
use ringscope_engine::storage::ItemKey;
use ringscope_engine::travel::History;

/// The faults and the settings that the script has put into force.
#[derive(Clone, Default)]
pub struct State {
    pub config: ClusterConfig,
    pub down: BTreeSet<NodeId>,
    pub paused: BTreeSet<NodeId>,
    pub slow: BTreeMap<NodeId, Duration>,
    pub wrong_clocks: BTreeSet<NodeId>,
    pub splits: Vec<Split>,
    pub links: BTreeMap<Option<(NodeId, NodeId)>, LinkFault>,
    pub regions: Vec<(Region, RegionFault)>,
}

impl State {
    pub fn link(&self, from: NodeId, to: NodeId) -> LinkFault {
        self.links.get(&Some((from, to))).or(self.links.get(&None)).copied().unwrap_or_default()
    }

    fn apply(&mut self, command: &Command) {
        match *command {
            Command::Crash(node) | Command::Wipe(node) => {
                self.down.insert(node);
                self.paused.remove(&node);
            }
            Command::Restart(node) => drop(self.down.remove(&node)),
            Command::Pause(node) => drop(self.paused.insert(node)),
            Command::Resume(node) => drop(self.paused.remove(&node)),
            Command::Slow { node, by: Duration(0) } => drop(self.slow.remove(&node)),
            Command::Slow { node, by } => drop(self.slow.insert(node, by)),
            Command::SetClock { node, skew: Some(_), drift_ppm: Some(0) } => {
                self.wrong_clocks.remove(&node);
            }
            Command::SetClock { node, .. } => drop(self.wrong_clocks.insert(node)),
            Command::Split(ref split) => self.splits.push(split.clone()),
            Command::SetLink { between, fault, .. } => {
                self.links.extend([(between, fault), (between.map(|(a, b)| (b, a)), fault)]);
            }
            Command::SetRegionFault(region, fault) => self.regions.push((region, fault)),
            Command::Heal => (self.splits, self.links, self.regions) = Default::default(),
            Command::SetQuorum { r, w } => (self.config.r, self.config.w) = (r, w),
            _ => {}
        }
    }
}

/// An event, with the faults and settings at its time.
pub struct Entry {
    pub event: Event,
    pub state: Rc<State>,
}

pub struct Request {
    pub id: RequestId,
    pub sent: ClientRequest,
    pub began: EventSeq,
    pub state: Rc<State>,
    pub answer: Option<Answer>,
    pub ended: Option<EventSeq>,
}

/// The value `v` of an item. `None` if there is no item.
pub type Value = Option<String>;

pub fn value_of(item: Option<&Item>) -> Value {
    item.map(|it| format!("{:?}", it.get("v")))
}

impl Request {
    /// Whether it is a user's write of this item, in any region.
    pub fn writes(&self, key: &ItemKey) -> bool {
        let changes = match &self.sent.action {
            Action::Write(Write::Unlock { committed, .. }, _) => committed.is_some(),
            Action::Write(Write::Put(_) | Write::Delete | Write::Update { .. }, _) => {
                !self.sent.client.is_service()
            }
            _ => false,
        };
        changes && self.sent.key.in_region(None) == key.in_region(None)
    }

    pub fn acknowledged(&self) -> Option<Stamp> {
        match self.answer {
            Some(Answer::Written { stamp } | Answer::Changed { stamp, .. }) => Some(stamp),
            _ => None,
        }
    }

    pub fn is_acknowledged_before(&self, event: EventSeq) -> bool {
        self.acknowledged().is_some() && self.ended.is_some_and(|it| it < event)
    }

    pub fn has_failed(&self) -> bool {
        matches!(self.answer, Some(Answer::Failed(_)))
    }

    /// Whether this can be the value that it writes. That of an update is not known without its response.
    pub fn may_write(&self, value: &Value) -> bool {
        match (&self.answer, &self.sent.action) {
            (Some(Answer::Changed { after, .. }), _) => value_of(after.as_deref()) == *value,
            (Some(Answer::ConditionFailed { .. }), _) => false,
            (_, Action::Write(Write::Put(item), _)) => value_of(Some(item)) == *value,
            (_, Action::Write(Write::Delete, _)) => value.is_none(),
            _ => value.is_some(),
        }
    }

    pub fn is_consistent(&self) -> bool {
        match &self.sent.action {
            Action::Page(page) => page.is_consistent(),
            action => *action == Action::GetConsistent,
        }
    }
}

#[derive(Default)]
pub struct Record {
    pub entries: Vec<Entry>,
    pub requests: BTreeMap<RequestId, Request>,
    pub state: Rc<State>,
}

impl Record {
    /// Adds the events since the last call. It keeps those from before the restore of a snapshot.
    pub fn follow(&mut self, history: &History) {
        let next = self.entries.last().map_or(0, |it| it.event.seq.0 + 1);
        for event in history.events().since(EventSeq(next)) {
            self.add(event);
            self.entries.push(Entry { event: event.clone(), state: Rc::clone(&self.state) });
        }
    }

    fn add(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Started(config) => Rc::make_mut(&mut self.state).config = *config,
            EventKind::Commanded(command) => Rc::make_mut(&mut self.state).apply(command),
            EventKind::Asked { request: id, client_request } => {
                let (sent, state) = ((**client_request).clone(), Rc::clone(&self.state));
                let (id, began) = (*id, event.seq);
                self.requests
                    .insert(id, Request { id, sent, began, state, answer: None, ended: None });
            }
            EventKind::Answered { request, answer, .. } => {
                if let Some(request) = self.requests.get_mut(request) {
                    (request.answer, request.ended) = (Some(answer.clone()), Some(event.seq));
                }
            }
            _ => {}
        }
    }

    pub fn writes<'a>(&'a self, key: &'a ItemKey) -> impl Iterator<Item = &'a Request> {
        self.requests.values().filter(|it| it.writes(key))
    }

    pub fn notes(&self) -> impl Iterator<Item = (NodeId, &Note)> {
        self.entries.iter().filter_map(|it| match &it.event.kind {
            EventKind::Noted { node, note } => Some((*node, note)),
            _ => None,
        })
    }

    pub fn commands(&self) -> impl Iterator<Item = &Command> {
        self.entries.iter().filter_map(|it| match &it.event.kind {
            EventKind::Commanded(command) => Some(&**command),
            _ => None,
        })
    }

    /// Returns the value that a read has returned for an item, if its response says anything about it.
    pub fn returned(&self, read: &Request, key: &ItemKey) -> Option<Value> {
        let is_it = |other: &ItemKey| other.key() == key.key();
        match (read.answer.as_ref()?, &read.sent.action) {
            (Answer::Page(page), Action::Page(asked)) if !read.sent.key.is_entry() => {
                let item = page.items.iter().find(|(key, _)| is_it(key)).map(|(_, item)| &**item);
                let is_covered = page.last.is_none() && (asked.is_scan() || is_it(&read.sent.key));
                (item.is_some() || is_covered).then(|| value_of(item))
            }
            (
                Answer::Read { item, .. }
                | Answer::ConditionFailed { item, .. }
                | Answer::Changed { before: item, .. },
                _,
            ) if is_it(&read.sent.key) => Some(value_of(item.as_deref())),
            _ => None,
        }
    }

    /// Whether a read has returned a value that was surely replaced before it began: each write that
    /// can have made it had been acknowledged before another acknowledged write was sent.
    pub fn is_surely_old(&self, read: &Request, key: &ItemKey) -> bool {
        let Some(value) = self.returned(read, key) else { return false };
        let can_expire = self.commands().any(|it| it.to_string().starts_with("expire"));
        let replaces = |later: &Request| {
            let mut writers =
                self.writes(key).filter(|it| it.id != read.id && it.may_write(&value));
            later.is_acknowledged_before(read.began)
                && writers.all(|it| it.is_acknowledged_before(later.began))
        };
        (value.is_some() || !can_expire) && self.writes(key).any(replaces)
    }
}
