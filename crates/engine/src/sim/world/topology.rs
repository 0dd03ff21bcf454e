//! The operator's part in topology changes: requests to the nodes, and new machines.
//!
//! The operator remembers its requests. Those that the topology does not contain yet go to every
//! node that is up, and again to each node that restarts or resumes. So no request is lost with the
//! node that received it.

use std::sync::Arc;

use super::super::{Command, Limits};
use super::World;
use crate::base::{Error, NodeId, Result, SortedMap};
use crate::protocol::NodeInput;
use crate::ring::{
    Change, ChangeId, Forecast, OperatorRequest, PreferenceLists, Token, Topology, TopologyChange,
    Zone,
};
use crate::sim::causes::Source;
use crate::sim::machines::{Machine, Retired};

impl World {
    /// Refuses a change that is not valid after all earlier requests.
    pub(super) fn check_topology_request(&self, request: &OperatorRequest) -> Result<()> {
        let is_new = matches!(request, OperatorRequest::Change(it) if it.newcomer().is_some());
        if is_new && self.config.nodes >= Limits::NODES {
            let most = Limits::NODES;
            return Err(Error::refused(format!(
                "a cluster can have at most {most} nodes, including those that have left"
            )));
        }
        if let OperatorRequest::Change(Change::Replace { node, .. }) = request {
            if self.is_up(*node) {
                return Err(Error::refused(format!(
                    "{node} is up: only a node that is down can be replaced. Crash it first, or \
                     remove it"
                )));
            }
            self.check_majority_without(*node)?;
        }
        if self.machines.iter().all(|machine| !machine.is_up) {
            return Err(Error::refused("all nodes are down: restart one first"));
        }
        let request = self.numbered(request.clone());
        let requested = self.requested_topology();
        requested.check(&request)?;
        let memberships =
            requested.with(ChangeId(requested.last_request.0 + 1), &request).memberships();
        memberships.iter().try_for_each(|members| self.check_majority_of(members, None))
    }

    /// Refuses to declare a node dead if the members could then never have a majority again.
    fn check_majority_without(&self, dead: NodeId) -> Result<()> {
        let memberships = self.requested_topology().memberships();
        memberships.iter().try_for_each(|members| self.check_majority_of(members, Some(dead)))
    }

    /// Refuses members of which no majority is left, counting out replaced nodes and `dead`.
    fn check_majority_of(&self, members: &[NodeId], dead: Option<NodeId>) -> Result<()> {
        let is_lost = |node: &NodeId| {
            let machine = self.machines.get(node.index());
            Some(*node) == dead || machine.is_some_and(|it| it.retired == Some(Retired::Replaced))
        };
        let left = members.iter().filter(|node| !is_lost(node)).count();
        match left > members.len() / 2 {
            true => Ok(()),
            false => Err(Error::refused(match dead {
                Some(dead) => format!(
                    "without {dead}, only {left} of {} nodes would be left: changing the topology \
                     needs a majority. Restart {dead}",
                    members.len()
                ),
                None => format!(
                    "only {left} of {} nodes would be left while the others are being replaced: \
                     changing the topology needs a majority. Wait until that is done",
                    members.len()
                ),
            })),
        }
    }

    /// Returns the latest known topology, with all requested changes applied.
    fn requested_topology(&self) -> Topology {
        let known = self.lists.topology();
        let pending = self.operator_requests.iter().filter(|(id, _)| *id > known.last_request);
        pending.fold(known.clone(), |topology, (id, request)| topology.with(*id, request))
    }

    /// Returns the effect of a change, after all earlier requests.
    ///
    /// # Errors
    /// If the change is not possible.
    pub fn forecast(&self, change: &Change) -> Result<Forecast> {
        let (ring, basis) = self.requested_topology().final_ring();
        match self.numbered(OperatorRequest::Change(change.clone())) {
            OperatorRequest::Change(change) => Forecast::of(&ring, &basis, &change),
            OperatorRequest::Cancel => unreachable!("a change stays one"),
        }
    }

    /// Gives a new node the next number, whatever the command says.
    pub(super) fn with_next_number(&self, command: Command) -> Command {
        match command {
            Command::ChangeTopology(request) => Command::ChangeTopology(self.numbered(request)),
            other => other,
        }
    }

    fn numbered(&self, request: OperatorRequest) -> OperatorRequest {
        let OperatorRequest::Change(change) = request else { return request };
        let (next, zone) = (NodeId(self.config.nodes), self.next_zone());
        OperatorRequest::Change(match change {
            Change::Add { weight, .. } => Change::Add { node: next, zone, weight },
            Change::Join { zone: named, weight, tokens, .. } => {
                let zone = named.or((zone != Zone(0)).then_some(zone));
                Change::Join { node: next, zone, weight, tokens }
            }
            Change::Replace { node, .. } => {
                let zone = self.network.given_zone(node).unwrap_or(zone);
                Change::Replace { node, by: next, zone }
            }
            other => other,
        })
    }

    /// Returns the zone whose running nodes have the most work on average, while a workload keeps them busy.
    fn busiest_zone(&self) -> Option<Zone> {
        let running =
            self.lists.members().iter().filter(|it| self.has_workload() && self.is_up(**it));
        let mut zones: SortedMap<Zone, (u32, u32)> = SortedMap::default();
        for node in running {
            let queue = self.queue(*node)?;
            let (work, nodes) = zones.get_or_default(self.home_zone(*node));
            (*work, *nodes) = (*work + u32::from(queue.busy_percent) + queue.waiting, *nodes + 1);
        }
        let means = zones.iter().map(|(zone, (work, nodes))| (work / nodes, *zone));
        means.max().filter(|(work, _)| *work > 0 && zones.len() > 1).map(|(_, zone)| zone)
    }

    /// Returns the zone of the next new node, if its command names none.
    fn next_zone(&self) -> Zone {
        if let Some(zone) = self.busiest_zone() {
            return zone;
        }
        let zones = self.config.layout.zones();
        if !zones.is_given() {
            return self.home_zone(NodeId(self.config.nodes));
        }
        let present = self.machines.iter().filter(|it| it.retired.is_none());
        zones.emptiest(&Vec::from_iter(present.map(|it| self.home_zone(it.id))))
    }

    /// Returns the zone of a node. Unless it was given, nodes are assigned to zones in turn, by the
    /// network that the cluster began with.
    pub(in crate::sim) fn home_zone(&self, node: NodeId) -> Zone {
        let placed = self.lists.ring().zones().get(node.index()).copied();
        self.network.given_zone(node).or(placed).unwrap_or(self.home.zone_of(node))
    }

    /// Returns the token that a command means: see [`Ring::token_for`](crate::ring::Ring::token_for).
    ///
    /// # Errors
    /// If the command gives a position that the ring does not have.
    pub fn token_for(&self, given: Token) -> Result<Token> {
        self.lists.ring().token_for(given)
    }

    /// Whether a change is in progress, waits or was requested, or a node is leaving.
    pub fn is_changing(&self) -> bool {
        let topology = self.lists.topology();
        self.has_pending_request()
            || !topology.is_settled()
            || !topology.leaving.is_empty()
            || self.changing_partitions().any(|it| self.directory.is_moving(it))
    }

    /// Whether the only change left waits for a joining or leaving node that is down or paused.
    pub(super) fn is_last_change_held(&self) -> bool {
        let topology = self.lists.topology();
        let is_silent = |node: &NodeId| !self.is_up(*node) || self.faults.is_paused(*node);
        let is_held = match topology.underway {
            Some(_) => self
                .lists
                .pending_owners()
                .iter()
                .any(|it| is_silent(it) && !topology.is_replaced_as_dead(*it)),
            None => !topology.leaving.is_empty() && topology.leaving.iter().all(is_silent),
        };
        is_held && topology.queue.is_empty() && !self.has_pending_request()
    }

    fn has_pending_request(&self) -> bool {
        self.operator_requests
            .last()
            .is_some_and(|(id, _)| *id > self.lists.topology().last_request)
    }

    /// Records a request for a change, adds its new machine, and informs all nodes.
    pub(super) fn request_topology_change(&mut self, request: OperatorRequest) {
        let id = ChangeId(self.operator_requests.len() as u32 + 1);
        self.causes.begin(Source::Change(id));
        if let OperatorRequest::Change(Change::Replace { node, .. }) = &request {
            self.machines[node.index()].retired = Some(Retired::Replaced);
            self.causes.retire(*node);
            self.record_erased();
        }
        if let OperatorRequest::Change(change) = &request
            && let Some(node) = change.newcomer()
        {
            let zone = match *change {
                Change::Add { zone, .. } | Change::Replace { zone, .. } => zone,
                Change::Join { zone, .. } => zone.unwrap_or_default(),
                _ => unreachable!("it has a newcomer"),
            };
            if self.config.layout.zones().is_given() || zone != self.home_zone(node) {
                self.network.give_zone(node, zone);
            }
            let settings = self.node_settings();
            self.machines.0.push(Machine::new(node, &self.lists, settings));
            self.config.nodes += 1;
            if !self.queues.is_empty() {
                self.queues.add_missing(&self.config, self.now);
            }
            self.begin_node(node);
            if !self.queues.is_empty() {
                self.configure_nodes();
            }
        }
        self.operator_requests.push((id, request));
        (0..self.config.nodes).for_each(|number| self.send_operator_requests(NodeId(number)));
    }

    /// Sends a node the requests that the topology does not contain yet.
    pub(super) fn send_operator_requests(&mut self, node: NodeId) {
        let last_request = self.lists.topology().last_request;
        let operator_requests: Vec<(ChangeId, OperatorRequest)> =
            self.operator_requests.iter().filter(|(id, _)| *id > last_request).cloned().collect();
        if !operator_requests.is_empty() && self.is_up(node) && !self.faults.is_paused(node) {
            self.step_node(node, NodeInput::TopologyChanges(operator_requests));
        }
    }

    /// Takes over a topology that a node follows, if it is the latest one. Retires the machine of a
    /// node that it refuses as a member.
    pub(super) fn follow_topology(&mut self, lists: Arc<PreferenceLists>) {
        if lists.epoch() <= self.lists.epoch() {
            return;
        }
        self.lists = lists;
        if let TopologyChange::Refused { request: OperatorRequest::Change(change), .. } =
            &self.lists.topology().turn
            && let Some(node) = change.newcomer()
        {
            self.retire(node);
        }
    }

    /// Retires the machine of a node that has left.
    pub(super) fn retire(&mut self, node: NodeId) {
        self.machines[node.index()].retire();
        self.causes.retire(node);
        self.agenda.forget(node);
        self.clear_queue(node);
    }
}
