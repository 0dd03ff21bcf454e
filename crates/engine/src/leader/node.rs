//! A node: its router, and its replicas. It passes each input on to one of them.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::context::{Context, Host};
use super::message::{Message, Outcome, Peer};
use super::replica::Replica;
use super::router::Router;
use crate::backup::window;
use crate::base::{Date, Duration, NodeId, RequestId, VirtualTime, earliest};
use crate::causality::HybridTime;
use crate::partition::{KeyRange, PartitionId};
use crate::protocol::{
    Address, Body, Charge, Cost, Effect, MessageKind, NodeInput, NodeSettings, Note, OpaqueMessage,
    Reader, WorkOrigin,
};
use crate::ring::PreferenceLists;
use crate::storage::Record;

/// The interval at which expired items and old tombstones are deleted.
const UPKEEP: Duration = Duration::from_ms(1_000);

#[derive(Clone)]
pub(crate) struct Node {
    pub(super) settings: NodeSettings,
    pub(super) host: Host,
    pub(super) roles: Roles,
}

/// The router and the replicas, with the times at which they have to act.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Roles {
    pub is_up: bool,
    /// Whether replicas that it has lost with its disk are not replaced yet.
    pub is_rebuilding: bool,
    pub router: Router,
    /// Checkpoints share a replica until it changes.
    pub replicas: BTreeMap<PartitionId, Arc<Replica>>,
    /// The replicas that are awake, by their next tick.
    ticks: BTreeSet<(VirtualTime, PartitionId)>,
    /// The replicas with a TTL attribute or with tombstones, each with the date from which on it may have
    /// something to delete.
    tended: BTreeMap<PartitionId, Date>,
    upkeep: Option<VirtualTime>,
    alarm: Option<VirtualTime>,
    timer: Option<VirtualTime>,
}

impl Roles {
    /// Handles an input. A node that is down or paused still follows the tables and the directory, but
    /// sends nothing because of them.
    pub fn step(&mut self, input: NodeInput, cx: &mut Context<'_>) {
        match input {
            NodeInput::Message { from, message } => match (from, message.request, message.body) {
                (_, Some(id), Body::Request(request)) => {
                    // A node believes its own replica, even one that was deposed without noticing.
                    let own =
                        cx.directory.of_item(&request.key).and_then(|it| self.replicas.get(&it.id));
                    if let Some(own) = own.filter(|replica| replica.leads()) {
                        self.router.remember(own.id, cx.host.id);
                    }
                    self.router.begin(id, request, cx);
                }
                (Address::Node(from), request, Body::Parcel(parcel)) => {
                    parcel.open().into_iter().for_each(|it| self.receive(from, request, it, cx));
                }
                _ => {}
            },
            NodeInput::Refused {
                peer: Address::Node(by),
                request: Some(request),
                kind: MessageKind::Forward,
            } => self.router.on_refused(request, by, cx),
            NodeInput::NoRoom { message, .. } => {
                if let Body::Parcel(parcel) = message.body
                    && let Some(Message::Forward(_, call)) = parcel.open()
                {
                    cx.reply(&call, Outcome::Overloaded);
                }
            }
            NodeInput::Durable { records } => (0..records).for_each(|_| self.on_durable(cx)),
            NodeInput::Alarm => {
                self.alarm = None;
                self.router.on_alarm(cx);
            }
            NodeInput::Timer => self.on_timer(cx),
            NodeInput::Partitions(changed) => self.follow_directory(&changed, cx),
            NodeInput::Configure(_) => keep_all_changes(cx),
            NodeInput::TableChanged(table, _) => {
                cx.host.store.keep_changes(&table, cx.settings.tables.get(&table))
            }
            NodeInput::Forget(table) => self.router.forget_table(&table),
            // Heartbeats show which replicas are down, and the directory has the topology.
            NodeInput::Refused { .. } | NodeInput::TopologyChanges(_) => {}
        }
        while let Some((own, request, message)) = cx.host.loopback.pop_front() {
            match &message {
                Message::Forward(id, call)
                    if cx.settings.has_capacities()
                        && self.replicas.get(id).is_some_and(|it| it.is_for(call)) =>
                {
                    cx.effects.work(call.id.request, Body::Parcel(OpaqueMessage::new(message)));
                }
                _ => self.receive(own, request, message, cx),
            }
        }
        self.arm(cx);
    }

    /// Learns of a message that has arrived, and returns its cost.
    pub fn cost_of(&mut self, message: &Message, reader: &Reader<'_>, now: VirtualTime) -> Charge {
        let cost = match message {
            Message::Forward(id, call) => {
                self.replicas.get(id).map(|replica| replica.cost_of_call(call, reader))
            }
            Message::Peer { partition, to, term, body: Peer::Append(append), .. } => {
                let replica = self.replicas.get_mut(partition).filter(|it| it.seat == *to);
                replica.map(|replica| Arc::make_mut(replica).expect(*term, append, now))
            }
            Message::Peer { body: Peer::Copy(image), .. } => {
                Some(Charge::Transfer(Cost::of_batch(image.items.len(), WorkOrigin::Transfer)))
            }
            _ => None,
        };
        cost.unwrap_or(Charge::Free)
    }

    fn receive(
        &mut self,
        sender: NodeId,
        request: Option<RequestId>,
        message: Message,
        cx: &mut Context<'_>,
    ) {
        match message {
            Message::Forward(id, call) if !self.replicas.contains_key(&id) => {
                cx.reply(&call, Outcome::Elsewhere);
            }
            // It has waited for too long. The router reports a timeout, and not a missing leader.
            Message::Forward(_, call)
                if cx.settings.has_capacities() && cx.now() >= call.deadline => {}
            Message::Forward(id, call) => self.with(id, cx, |it, cx| it.on_call(call, cx)),
            Message::Reply(call, outcome) => self.router.on_reply(call, outcome, cx),
            Message::Wake(id) => self.with(id, cx, Replica::on_wake),
            Message::Index { from, to, entries } => {
                self.with(to, cx, |it, cx| it.on_index_entries((sender, from), entries, cx));
            }
            // The index was dropped, and another one may have its name.
            Message::IndexAck { from, .. } if cx.directory.get(from).is_none() => {}
            Message::IndexAck { to, entries, .. } => {
                self.with(to, cx, |it, cx| it.on_index_ack(&entries, cx))
            }
            Message::Peer { partition, body: Peer::Copy(image), .. }
                if self.is_taken(partition, image.range, cx) => {}
            Message::Peer { partition, from, to, term, body } => {
                self.with(partition, cx, |it, cx| it.receive([from, to], term, request, body, cx));
            }
        }
    }

    /// Whether another replica here has some of these positions, because it has yet to learn of a split.
    fn is_taken(&self, id: PartitionId, range: KeyRange, cx: &Context<'_>) -> bool {
        let all = cx.directory.get(id).into_iter().flat_map(|it| cx.directory.of_table(&it.table));
        let others = all.filter(|it| it.id != id).filter_map(|it| self.replicas.get(&it.id));
        others.filter_map(|other| other.range()).any(|other| other.overlaps(range))
    }

    /// Lets a replica act, and takes note of its next tick and of the partitions that it splits off.
    fn with(
        &mut self,
        id: PartitionId,
        cx: &mut Context<'_>,
        act: impl FnOnce(&mut Replica, &mut Context<'_>),
    ) {
        let Some(replica) = self.replicas.get_mut(&id).map(Arc::make_mut) else { return };
        let before = replica.next_tick();
        act(replica, cx);
        if replica.next_tick() != before {
            before.map(|at| self.ticks.remove(&(at, id)));
            self.ticks.extend(replica.next_tick().map(|at| (at, id)));
        }
        if replica.take_is_changed() && self.tended.contains_key(&id) || replica.has_tombstones() {
            self.tended.insert(id, Date::ZERO);
        }
        for child in replica.take_children() {
            self.adopt(child, cx);
        }
    }

    fn adopt(&mut self, mut child: Replica, cx: &mut Context<'_>) {
        let id = child.id;
        if cx.directory.seat_of(id, cx.host.id) != Some(child.seat) {
            return child.delete_items(cx);
        }
        self.follow(id, cx);
        self.with(id, cx, |replica, cx| replica.inherit(child, cx));
    }

    fn on_durable(&mut self, cx: &mut Context<'_>) {
        let Some(record) = cx.host.unsynced.pop_front() else { return };
        record.messages.into_iter().for_each(|letter| cx.send(letter));
        self.with(record.partition, cx, |replica, cx| replica.on_durable(record.end, cx));
    }

    fn on_timer(&mut self, cx: &mut Context<'_>) {
        self.timer = None;
        while self.ticks.first().is_some_and(|(at, _)| *at <= cx.now())
            && let Some((_, id)) = self.ticks.pop_first()
        {
            self.with(id, cx, Replica::tick);
        }
        if self.upkeep.take_if(|at| *at <= cx.now()).is_some() {
            let due = self.tended.extract_if(.., |_, due| *due <= cx.time.date);
            for (id, _) in due.collect::<Vec<_>>() {
                let mut due = Date::ZERO;
                self.with(id, cx, |replica, cx| due = replica.tend(cx));
                self.tend_if_expiring(id, due, cx);
            }
            self.review_membership(cx);
        }
        let horizon = window::horizon(cx.time.date).map(|at| HybridTime::of_clock(at.0));
        if let Some(horizon) = horizon.filter(|it| cx.host.store.changes().horizon() < *it) {
            cx.host.store.replay(&Record::Trimmed(horizon));
        }
    }

    fn tend_if_expiring(&mut self, id: PartitionId, due: Date, cx: &Context<'_>) {
        if self.replicas.get(&id).is_some_and(|replica| replica.expiry(cx.settings).is_some()) {
            self.tended.entry(id).or_insert(due);
        }
    }

    fn follow_directory(&mut self, changed: &[PartitionId], cx: &mut Context<'_>) {
        changed.iter().for_each(|id| self.follow(*id, cx));
        let Some(lists) = cx.directory.topology.clone() else { return };
        if self.is_rebuilding || lists.topology().leaving.contains(&cx.host.id) {
            self.upkeep = Some(cx.now());
        }
        cx.host.store.replay(&Record::Topology(lists));
    }

    /// Creates, deletes or wakes the replica of a partition, as the directory requires.
    fn follow(&mut self, id: PartitionId, cx: &mut Context<'_>) {
        let seat = cx.directory.seat_of(id, cx.host.id);
        if self.replicas.get(&id).is_some_and(|replica| Some(replica.seat) != seat) {
            self.with(id, cx, Replica::retire);
            self.replicas.remove(&id);
            self.tended.remove(&id);
        }
        let Some(partition) = cx.directory.get(id) else { return self.router.forget_partition(id) };
        if let Some(seat) = seat {
            self.replicas.entry(id).or_insert_with(|| Arc::new(Replica::new(partition, seat, cx)));
            self.with(id, cx, Replica::follow_directory);
            // The table may have another TTL attribute.
            self.tended.entry(id).and_modify(|due| *due = Date::ZERO);
            self.tend_if_expiring(id, Date::ZERO, cx);
        }
    }

    /// Reports the end of a rebuild, and leaves the cluster once a removed node has nothing left to do.
    fn review_membership(&mut self, cx: &mut Context<'_>) {
        let own = cx.host.id;
        if self.is_rebuilding && cx.directory.lost().all(|(_, node)| node != own) {
            self.is_rebuilding = false;
            cx.effects.note(|| Note::Rebuilt);
            cx.effects.list.push(Effect::Rebuilt);
        }
        let Some(lists) = cx.directory.topology.as_mut() else { return };
        if !lists.topology().leaving.contains(&own) || !self.replicas.is_empty() {
            return;
        }
        self.upkeep = self.router.alarm();
        if self.upkeep.is_none() {
            *lists = Arc::new(PreferenceLists::of(lists.topology().without(own)));
            cx.host.store.replay(&Record::Topology(Arc::clone(lists)));
            cx.effects.note(|| Note::Leaves);
            cx.effects.list.extend([Effect::Follow(Arc::clone(lists)), Effect::Leave]);
        }
    }

    pub fn recover(&mut self, is_whole: bool, cx: &mut Context<'_>) {
        (self.is_up, self.is_rebuilding) = (true, !is_whole);
        keep_all_changes(cx);
        for id in self.replicas.keys().copied().collect::<Vec<_>>() {
            self.with(id, cx, Replica::recover);
        }
        let all = cx.directory.all().map(|partition| partition.id).collect();
        self.step(NodeInput::Partitions(all), cx);
    }

    pub fn crash(&mut self) {
        *self = Self { replicas: take(&mut self.replicas), ..Self::default() };
        self.replicas.values_mut().map(Arc::make_mut).for_each(Replica::crash);
    }

    fn arm(&mut self, cx: &mut Context<'_>) {
        if !self.is_up {
            return;
        }
        if !self.tended.is_empty() {
            self.upkeep.get_or_insert(cx.now() + UPKEEP);
        }
        let timer = earliest([self.upkeep, self.ticks.first().map(|(at, _)| *at)]);
        if timer != self.timer {
            self.timer = timer;
            cx.effects.list.push(Effect::SetTimer(timer));
        }
        if self.router.alarm() != self.alarm {
            self.alarm = self.router.alarm();
            cx.effects.list.push(Effect::SetAlarm(self.alarm));
        }
    }
}

fn keep_all_changes(cx: &mut Context<'_>) {
    cx.settings.tables.iter().for_each(|(table, it)| cx.host.store.keep_changes(table, Some(it)));
}
