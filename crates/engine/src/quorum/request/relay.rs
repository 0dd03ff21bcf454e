//! The node as entry: it receives a client's request, and finds a coordinator for it.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::base::{Duration, NodeId, RequestId, VirtualTime};
use crate::protocol::{
    Action, Address, Answer, Body, ClientRequest, Coordinators, Effects, Failure,
};
use crate::quorum::Node;

/// A request that was forwarded. Its answer goes back to the client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::quorum) struct Relay {
    client: Address,
    pub client_request: Arc<ClientRequest>,
    pub deadline: VirtualTime,
    /// The nodes that have not been tried as coordinator, the best one last.
    untried: Vec<NodeId>,
}

impl Relay {
    /// Whether this can be genuine: a snapshot may be damaged or forged.
    pub fn is_sound(
        &self,
        known: impl Fn(Address) -> bool,
        possible: impl Fn(&ClientRequest) -> bool,
    ) -> bool {
        known(self.client)
            && possible(&self.client_request)
            && self.untried.iter().all(|node| known(Address::Node(*node)))
    }
}

impl Node {
    /// Coordinates the request if this node owns the item or any node may coordinate, otherwise
    /// forwards it to an owner. Any node can coordinate a scan, which reads from all nodes.
    pub(in crate::quorum) fn enter(
        &mut self,
        client: Address,
        request: RequestId,
        client_request: Arc<ClientRequest>,
        effects: &mut Effects,
    ) {
        let is_scan = matches!(&client_request.action, Action::Page(page) if page.is_scan());
        let may_coordinate = is_scan || self.settings.coordinator == Coordinators::Any;
        if may_coordinate || self.owners(&client_request.key).contains(&self.id) {
            self.coordinate(client, request, client_request, effects);
            return;
        }
        // Longer than the coordinator waits for votes, so that its answer arrives in time even if
        // it is a timeout.
        let patience = Duration(self.settings.timeout.0 + self.settings.timeout.0 / 2);
        let deadline = self.time.now + patience;
        let untried = self.coordinators(&client_request);
        debug_assert!(!untried.contains(&self.id), "{} forwards a request to itself", self.id);
        self.deadlines.set(deadline, request);
        self.state.relays.insert(request, Relay { client, client_request, deadline, untried });
        self.try_next_coordinator(request, effects);
    }

    /// Returns the possible coordinators, the best one last: the owners in preference-list order,
    /// with those under suspicion after the others.
    ///
    /// In a sloppy quorum, owners under suspicion are left out. If none of the others takes the
    /// request, this node coordinates it, as the first node that is known to be up.
    fn coordinators(&self, client_request: &ClientRequest) -> Vec<NodeId> {
        let owners = self.owners(&client_request.key).iter().rev().copied();
        if !owners.clone().any(|owner| self.suspects(owner)) {
            return owners.collect();
        }
        let (suspected, trusted): (Vec<_>, Vec<_>) =
            owners.partition(|owner| self.suspects(*owner));
        match self.settings.is_sloppy() {
            true => trusted,
            false => suspected.into_iter().chain(trusted).collect(),
        }
    }

    /// Forwards the request to the next possible coordinator. When none is left, this node
    /// coordinates it itself in a sloppy quorum, and fails it in a strict one.
    ///
    /// A second try is safe. The last coordinator refused the message, so it never read it, and
    /// cannot have begun the write.
    pub(in crate::quorum) fn try_next_coordinator(
        &mut self,
        request: RequestId,
        effects: &mut Effects,
    ) {
        let Some(relay) = self.state.relays.get_mut(request) else { return };
        if let Some(owner) = relay.untried.pop() {
            let client_request = Arc::clone(&relay.client_request);
            effects.send(Address::Node(owner), request, Body::Forward(client_request));
        } else if self.settings.is_sloppy() && self.time.now <= relay.deadline {
            // From here on, the deadline of a coordinator counts.
            let relay = self.state.relays.remove(request).expect("it was just looked at");
            self.deadlines.clear(relay.deadline, request);
            self.coordinate(relay.client, request, relay.client_request, effects);
        } else {
            self.relay_answer(request, Answer::Failed(Failure::NoCoordinator), effects);
        }
    }

    /// Passes an answer on to the client, unless the request has ended.
    pub(in crate::quorum) fn relay_answer(
        &mut self,
        request: RequestId,
        answer: Answer,
        effects: &mut Effects,
    ) {
        if let Some(relay) = self.state.relays.remove(request) {
            self.deadlines.clear(relay.deadline, request);
            effects.send(relay.client, request, Body::Reply(answer));
        }
    }
}
