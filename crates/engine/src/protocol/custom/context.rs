//! A protocol's access to the clock, the network and the disk during a step.

use std::any::Any;
use std::sync::Arc;

use super::host::{Appended, Host};
use crate::base::{Duration, Error, NodeId, RandomStream, RequestId, VirtualTime};
use crate::causality::HybridTime;
use crate::data::{TableName, TableSchema};
use crate::protocol::{
    Action, Address, Answer, Body, Effect, Effects, Note, OpaqueMessage, Protocol, Reading,
    Request, page_of,
};
use crate::ring::PreferenceLists;
use crate::storage::{ItemKey, Store, Version};

/// A node's disk, clock and network. The simulator performs its actions after the step, in order.
pub struct Context<'a, P: Protocol> {
    host: &'a mut Host<P>,
    time: Reading,
    effects: &'a mut Effects,
}

impl<'a, P: Protocol> Context<'a, P> {
    pub(super) fn new(host: &'a mut Host<P>, time: Reading, effects: &'a mut Effects) -> Self {
        Self { host, time, effects }
    }

    pub fn id(&self) -> NodeId {
        self.host.id
    }

    /// Returns the value that [`World::with_setup`](crate::sim::World::with_setup) was given, if it has this type.
    pub fn setup<T: Any>(&self) -> Option<&T> {
        let setup: &dyn Any = &*self.host.setup.0;
        setup.downcast_ref()
    }

    /// Stops this node for good after the step, for an error of the protocol itself.
    /// [`World::failure`](crate::sim::World::failure) then returns the error.
    pub fn fail(&mut self, error: Error) {
        self.host.failure.get_or_insert(error);
    }

    /// Returns the virtual time, for deadlines. It passes at the same rate on all nodes.
    pub fn now(&self) -> VirtualTime {
        self.time.now
    }

    /// Whether this disk has replaced one that was wiped.
    pub fn was_wiped(&self) -> bool {
        self.host.was_wiped
    }

    /// Returns the members of the cluster, and the nodes that the ring gives each item.
    pub fn ring(&self) -> &PreferenceLists {
        self.host.store.cluster_state().lists.as_ref().expect("a disk knows the topology")
    }

    /// Returns the reading of the node's own clock, which `clock` can make wrong.
    pub fn clock(&self) -> HybridTime {
        self.time.clock
    }

    /// Returns numbers that follow from the cluster's seed.
    pub fn random(&mut self) -> &mut RandomStream {
        &mut self.host.random
    }

    pub fn table(&self, name: &TableName) -> Option<&TableSchema> {
        self.host.tables.get(name)
    }

    pub fn disk(&self) -> &P::Disk {
        &self.host.disk
    }

    /// Returns the durable items.
    pub fn store(&self) -> &Store {
        &self.host.store
    }

    /// Returns the newest durable version of an item.
    pub fn stored(&self, key: &ItemKey) -> Option<Version> {
        self.host.store.get(key).map(|held| held.newest().clone())
    }

    /// Sends a message. `request` puts it into the timeline of that request.
    pub fn send(&mut self, to: NodeId, request: Option<RequestId>, message: P::Message) {
        let body = Body::Parcel(OpaqueMessage::new(message));
        match request {
            Some(request) => self.effects.send(Address::Node(to), request, body),
            None => self.effects.send_background(to, body),
        }
    }

    /// Responds to a client, which takes the first response. Without one, it times out.
    pub fn respond(&mut self, Request { id, content }: &Request, answer: Answer) {
        self.effects.send(Address::Client(content.client), *id, Body::Reply(answer));
    }

    /// Appends a record to the log. [`Input::Durable`](super::Input::Durable) follows.
    pub fn append(&mut self, request: Option<RequestId>, record: P::Record) {
        self.host.appended.push_back(Appended { record, request, dropped: Vec::new() });
        self.effects.list.push(Effect::Append);
    }

    /// Replaces or clears the node's one alarm, for a deadline.
    pub fn set_alarm(&mut self, after: Option<Duration>) {
        self.effects.list.push(Effect::SetAlarm(after.map(|span| self.time.now + span)));
    }

    /// The same for work that never ends, such as heartbeats: a cluster with only timers is idle.
    pub fn set_timer(&mut self, after: Option<Duration>) {
        self.effects.list.push(Effect::SetTimer(after.map(|span| self.time.now + span)));
    }

    /// Adds a decision to the trace, such as a vote that the ring shows.
    pub fn note(&mut self, note: Note) {
        self.effects.note(|| note);
    }

    /// Evaluates a request with its condition, its update and the locks of transactions. `found` is the
    /// item's present version; a query or scan reads the store. Returns the answer, and the version
    /// that has to be written before it is given.
    pub fn execute(
        &mut self,
        request: &Request,
        found: Option<&Version>,
    ) -> (Answer, Option<Version>) {
        let (key, action, now) = (&request.content.key, &request.content.action, self.time.now);
        if let Action::Page(page) = action {
            return (self.page(request, page.as_of()), None);
        }
        let Host { id, tables, stamps, .. } = &mut *self.host;
        let next_dot = &mut || stamps.next_dot(*id, true);
        action.evaluate(found, tables.get(key.table()), (now, self.time.clock), next_dot)
    }

    /// Takes time in proportion to the whole table.
    fn page(&self, Request { content, .. }: &Request, as_of: Option<HybridTime>) -> Answer {
        let items = self.store().of_table(content.key.table()).filter_map(|(key, held)| {
            let version = match as_of {
                Some(at) => self.store().as_of(key, at)?.newest().clone(),
                None => held.newest().clone(),
            };
            Some((key.clone(), version))
        });
        Answer::Page(Arc::new(page_of(content, &items.collect::<Vec<_>>()).unwrap_or_default()))
    }
}
