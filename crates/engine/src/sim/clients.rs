//! Clients: each sends a request to an entry node, and waits for the response.

use std::sync::Arc;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::Routing;
use super::time::Agenda;
use crate::base::{ClientId, Duration, NodeId, RequestId, VirtualTime};
use crate::causality::HybridClock;
use crate::data::TableName;
use crate::partition::Directory;
use crate::protocol::{Address, ClientRequest, Coordinators, Deadlines, Failure, Pending};
use crate::ring::PreferenceLists;

/// A request without a response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Outstanding {
    pub client_request: Arc<ClientRequest>,
    pub began: VirtualTime,
    deadline: VirtualTime,
    routing: Routing,
    /// Where the round robin stood when the request began.
    turn: u16,
    /// Number of entry nodes that were tried.
    tried: u16,
}

/// One client of the cluster.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Client {
    pub id: ClientId,
    outstanding: Pending<Outstanding>,
    #[serde(serialize_with = "write_deadlines", deserialize_with = "read_deadlines")]
    deadlines: Deadlines,
    /// Where the round robin stands.
    turn: u16,
    /// The latest hybrid logical clock that the client has seen in a response. It travels with each
    /// request, so that a write gets a later timestamp than every version the client has read.
    pub clock: HybridClock,
}

fn write_deadlines<S: Serializer>(deadlines: &Deadlines, s: S) -> Result<S::Ok, S::Error> {
    deadlines.to_vec().serialize(s)
}

fn read_deadlines<'de, D: Deserializer<'de>>(d: D) -> Result<Deadlines, D::Error> {
    Vec::deserialize(d).map(|due| Deadlines::from_vec(&due))
}

impl Client {
    pub fn new(id: ClientId) -> Self {
        let (outstanding, deadlines) = (Pending::default(), Deadlines::default());
        Self { id, outstanding, deadlines, turn: 0, clock: HybridClock::default() }
    }

    /// Registers a request. [`Client::next_entry`] says where to send it.
    pub fn begin(
        &mut self,
        now: VirtualTime,
        request: RequestId,
        client_request: Arc<ClientRequest>,
        routing: Routing,
        timeout: Duration,
    ) {
        // A coordinator gives up after one timeout, and an entry node after one and a half.
        let (turn, deadline) = (self.turn, now + timeout + timeout);
        let outstanding =
            Outstanding { client_request, began: now, deadline, routing, turn, tried: 0 };
        self.turn = self.turn.wrapping_add(1);
        self.outstanding.insert(request, outstanding);
        self.deadlines.set(deadline, request);
    }

    /// Returns the next entry node for a request, and what to send there; `None` if all were tried.
    /// `local`: the replica to try first, if the item's replicas are in different regions.
    /// `silent`: the nodes that fail their health checks.
    pub fn next_entry(
        &mut self,
        request: RequestId,
        (directory, lists): (&Directory, &PreferenceLists),
        coordinator: Coordinators,
        (local, silent): (Option<usize>, &[NodeId]),
    ) -> Option<(NodeId, Arc<ClientRequest>)> {
        let outstanding = self.outstanding.get_mut(request)?;
        let owners = || directory.owners(lists, &outstanding.client_request.key);
        let (nodes, first) = match (local, outstanding.routing) {
            (Some(local), _) => (owners(), local),
            (None, Routing::TokenAware) => (owners(), 0),
            (None, Routing::RoundRobin | Routing::Healthy) => {
                (lists.members(), usize::from(outstanding.turn))
            }
        };
        let tried = usize::from(outstanding.tried);
        let mut in_turn = (0..nodes.len()).map(|number| nodes[(first + number) % nodes.len()]);
        let entry = if silent.is_empty() && coordinator == Coordinators::Replica {
            in_turn.nth(tried)
        } else {
            let has_silent_owner = owners().iter().any(|owner| silent.contains(owner));
            let rank = |node: &NodeId| match (silent.contains(node), coordinator) {
                (true, _) => 2,
                // Any other node might forward the request to the silent owner.
                (false, Coordinators::Replica) => {
                    u8::from(has_silent_owner && !owners().contains(node))
                }
                // Nodes that store the item come last, so that all its replicas are remote.
                (false, Coordinators::Any) => u8::from(owners().contains(node)),
            };
            let of_rank = |wanted| in_turn.clone().filter(move |node| rank(node) == wanted);
            (0..=2).flat_map(of_rank).nth(tried)
        }?;
        outstanding.tried += 1;
        Some((entry, Arc::clone(&outstanding.client_request)))
    }

    /// Returns what to send to the only entry node of a request. No other one is tried afterwards.
    pub fn only_entry(&mut self, request: RequestId) -> Option<Arc<ClientRequest>> {
        let outstanding = self.outstanding.get_mut(request)?;
        (outstanding.routing, outstanding.tried) = (Routing::RoundRobin, u16::MAX);
        Some(Arc::clone(&outstanding.client_request))
    }

    /// Returns the failure of a request for which every entry node was tried.
    pub fn entry_failure(&self, request: RequestId) -> Failure {
        match self.outstanding.get(request).map(|outstanding| outstanding.routing) {
            Some(Routing::TokenAware) => Failure::NoCoordinator,
            _ => Failure::NoEntry,
        }
    }

    /// Whether the request still waits for a response.
    pub fn waits_for(&self, request: RequestId) -> bool {
        self.outstanding.contains(request)
    }

    /// Returns a request that still waits for a response.
    pub fn request(&self, request: RequestId) -> Option<&ClientRequest> {
        self.outstanding.get(request).map(|outstanding| &*outstanding.client_request)
    }

    /// Returns when a request began, if it still waits for a response.
    pub fn began(&self, request: RequestId) -> Option<VirtualTime> {
        self.outstanding.get(request).map(|outstanding| outstanding.began)
    }

    /// Ends a request, if it still waits for a response.
    pub fn finish(
        &mut self,
        request: RequestId,
        now: VirtualTime,
        agenda: &mut Agenda,
    ) -> Option<Outstanding> {
        let outstanding = self.outstanding.remove(request)?;
        self.deadlines.clear(outstanding.deadline, request);
        self.update_alarm(now, agenda);
        Some(outstanding)
    }

    /// Returns a request whose deadline has passed, if there is one.
    pub fn take_due(&mut self, now: VirtualTime) -> Option<RequestId> {
        self.deadlines.take_due(now)
    }

    /// Gives a request a new deadline, after its last one has passed.
    pub fn wait_longer(&mut self, request: RequestId, deadline: VirtualTime) {
        if let Some(outstanding) = self.outstanding.get_mut(request) {
            outstanding.deadline = deadline;
            self.deadlines.set(deadline, request);
        }
    }

    /// Keeps its alarm at or before its next deadline, as nodes do with theirs. An alarm that rings
    /// too early only sets the next one.
    pub fn update_alarm(&self, now: VirtualTime, agenda: &mut Agenda) {
        let who = Address::Client(self.id);
        match (agenda.alarms.get(who), self.deadlines.next()) {
            (Some(alarm), Some(next)) if alarm <= next => {}
            (_, next) => agenda.alarms.set(who, next.map(|at| at.max(now))),
        }
    }

    /// Returns the requests that have no response yet, by number.
    pub fn waiting(&self) -> impl Iterator<Item = (RequestId, &ClientRequest)> {
        self.outstanding
            .iter()
            .map(|(request, outstanding)| (request, &*outstanding.client_request))
    }

    /// Returns when the oldest write without a response began, of one table or of all.
    pub fn oldest_write(&self, table: Option<&TableName>) -> Option<VirtualTime> {
        let counts = |it: &ClientRequest| {
            it.action.is_write() && table.is_none_or(|table| it.key.table() == table)
        };
        self.outstanding.values().filter(|it| counts(&it.client_request)).map(|it| it.began).min()
    }

    /// Whether this state is valid. A loaded snapshot may contain anything.
    pub fn is_sound(&self) -> bool {
        self.outstanding.is_sound()
    }
}

/// All clients that have sent a request, by number.
#[derive(Clone, Debug, Default)]
pub(super) struct Clients(pub Vec<Client>);

impl Clients {
    pub fn iter(&self) -> impl Iterator<Item = &Client> {
        self.0.iter()
    }

    /// Returns a client. Its first request creates it.
    #[inline]
    pub fn get(&mut self, id: ClientId) -> &mut Client {
        let at = self
            .0
            .binary_search_by_key(&id, |client| client.id)
            .unwrap_or_else(|at| self.add(at, id));
        &mut self.0[at]
    }

    #[cold]
    fn add(&mut self, at: usize, id: ClientId) -> usize {
        self.0.insert(at, Client::new(id));
        at
    }

    /// Returns the client that waits for a request.
    pub fn waiting_for(&self, request: RequestId) -> Option<ClientId> {
        self.iter().find(|client| client.waits_for(request)).map(|client| client.id)
    }

    /// Returns the number of requests without a response, of the clients that count.
    pub fn outstanding(&self, counts: impl Fn(ClientId) -> bool) -> usize {
        self.iter().filter(|client| counts(client.id)).map(|client| client.outstanding.len()).sum()
    }
}
