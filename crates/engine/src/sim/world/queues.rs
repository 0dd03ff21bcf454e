//! The way of a message through the [queue](crate::sim::queues) of its receiver.

use std::sync::Arc;

use super::super::EventKind;
use super::World;
use crate::base::{Duration, Mutation, NodeId, VirtualTime, invariant, mutated};
use crate::data::TableName;
use crate::protocol::{
    Action, Address, Charge, ClientRequest, Cost, Limit, Message, NodeInput, PageRequest, Reading,
    WorkOrigin,
};
use crate::sim::queues::{BackgroundWork, CapacityChanges, Queue, Unserved, Waiting, Work};
use crate::sim::time::ScheduledStep;

impl World {
    /// Returns at most so many of the operations that wait at a node, evenly spaced, the next one first.
    pub fn waiting(&self, node: NodeId, most: usize) -> impl Iterator<Item = Waiting> {
        let sample = self.queues.get(node.index()).into_iter().flat_map(move |it| it.sample(most));
        sample.map(|work| match work.message.request {
            _ if work.deadline.is_some_and(|it| it <= self.now) => Waiting::Abandoned,
            Some(request) if self.retrying.is_retry(request) => Waiting::Retry,
            _ => Waiting::FirstAttempt,
        })
    }

    /// Returns how long a node needs for the operations in its queue, without those that it will drop.
    pub(crate) fn work_ahead(&self, node: NodeId) -> Duration {
        let queue = self.queues.get(node.index());
        queue.map_or(Duration(0), |it| it.work_ahead(self.now, self.config.capacity.late))
    }

    pub(super) fn set_capacity(&mut self, changes: CapacityChanges) {
        self.config.capacity = self.config.capacity.with(changes);
        if let Some(capacity) = changes.operations {
            self.give_capacity((0..self.config.nodes).map(NodeId).collect(), capacity);
        }
    }

    pub(super) fn give_capacity(&mut self, nodes: Vec<NodeId>, capacity: Limit) {
        self.queues.add_missing(&self.config, self.now);
        for node in nodes {
            self.queues[node.index()].set_capacity(capacity, self.now);
        }
        self.queues.drop_if_unused();
        self.configure_nodes();
    }

    /// Returns the operations that the slowest node does in a quarter of the timeout. A client that asks for
    /// no more at once gets its responses in time, unless others keep the nodes busy.
    pub(in crate::sim) fn operations_at_once(&self) -> u32 {
        let least = self.queues.iter().filter_map(Queue::capacity).min();
        least.map_or(u32::MAX, |rate| {
            (u64::from(rate).saturating_mul(self.config.timeout.0) / 4_000_000).clamp(1, 1 << 24)
                as u32
        })
    }

    /// Shortens the page of a query or scan that would time out otherwise. Its client asks for the rest, as
    /// after a page of 1 MB.
    pub(super) fn shorten_page(&self, request: &mut Arc<ClientRequest>) {
        let Action::Page(page) = &request.action else { return };
        let limit = Cost::items_within(self.operations_at_once());
        if limit < page.limit && page.search().is_none() && !page.freshness.is_history() {
            let page = PageRequest { limit, ..PageRequest::clone(page) };
            Arc::make_mut(request).action = Action::Page(Arc::new(page));
        }
    }

    /// Takes in a message for a node that is up, in a cluster with queues.
    pub(super) fn offer(
        &mut self,
        node: NodeId,
        from: Address,
        sent_at: VirtualTime,
        message: Message,
    ) {
        let (now, reading) = (self.now, self.reading(node));
        let (mut cost, deadline) = match self.machines[node.index()].node.cost_of(reading, &message)
        {
            Charge::Request { mut cost, deadline } => {
                // Tombstones and local indexes can make a part longer than its page.
                if cost.operations > 1 {
                    cost.operations = cost.operations.min(self.operations_at_once());
                }
                (cost, deadline.or(Some(sent_at + self.config.timeout)))
            }
            Charge::Required(cost) => (cost, None),
            charge => return self.handle_at_once(node, from, message, charge),
        };
        // Only clients know which of their requests are retries.
        if cost.origin == WorkOrigin::FirstAttempt
            && message.request.is_some_and(|request| self.retrying.is_retry(request))
        {
            cost.origin = WorkOrigin::Retry;
        }
        if !self.queues[node.index()].is_limited() {
            return self.handle_at_once(node, from, message, Charge::Background(vec![cost]));
        }
        self.machines[node.index()].node.count_work(now, &cost, Some(&message));
        let operations = cost.operations;
        let work = Work { from, message, sent_at, arrived_at: now, operations, deadline };
        self.enqueue(node, work, cost);
    }

    /// Offers a node the messages that it has just sent to itself.
    pub(super) fn offer_own_work(&mut self, node: NodeId) {
        for message in std::mem::take(&mut self.queues[node.index()].own) {
            if self.is_up(node) {
                self.offer(node, Address::Node(node), self.now, message);
            }
        }
    }

    /// Lets a node handle a message that does not wait, and charges it as background work.
    fn handle_at_once(&mut self, node: NodeId, from: Address, message: Message, charge: Charge) {
        let own_part = if let Charge::Move(cost) = &charge { Some(cost.operations) } else { None };
        match charge {
            Charge::Background(costs) => costs.into_iter().for_each(|cost| self.charge(node, cost)),
            Charge::Transfer(cost) | Charge::Move(cost) => {
                if let Address::Node(sender) = from {
                    self.charge(sender, cost.clone());
                }
                self.charge(node, cost);
            }
            _ => {}
        }
        let mut backlog = self.backlog(node, own_part);
        if let (Address::Node(sender), None) = (from, message.request) {
            backlog = backlog.max(self.backlog(sender, own_part));
        }
        let reading = Reading { backlog, ..self.reading(node) };
        self.step_node_at(reading, node, NodeInput::Message { from, message });
    }

    /// Adds to the background work of a node.
    pub(super) fn charge(&mut self, node: NodeId, cost: Cost) {
        if cost.operations > 0 && self.is_up(node) {
            self.queues[node.index()].charge(cost.operations, self.now);
            self.machines[node.index()].node.count_work(self.now, &cost, None);
            if self.trace.is_full() {
                self.trace.background.push(BackgroundWork { node, cost });
            }
        }
    }

    #[inline]
    pub(super) fn backlog(&self, node: NodeId, most: Option<u32>) -> Duration {
        self.queues.get(node.index()).map_or(Duration(0), |queue| queue.backlog(self.now, most))
    }

    fn enqueue(&mut self, node: NodeId, work: Work, cost: Cost) {
        let queue = &mut self.queues[node.index()];
        let (request, kind, ahead) =
            (work.message.request, work.message.body.kind(), queue.len() as u32);
        if let Some(refused) = queue.push(work, self.config.capacity.queue) {
            let (waited, why, cost) = (Duration(0), Unserved::QueueFull, Some(cost));
            self.record(|| EventKind::Unserved { node, request, kind, waited, why, cost });
            return self.step_node(
                node,
                NodeInput::NoRoom { from: refused.from, message: refused.message },
            );
        }
        self.record_frequent(|| EventKind::Queued { node, request, kind, ahead, cost });
        self.serve_next(node);
    }

    /// Lets a node begin its next work, unless it is busy.
    fn serve_next(&mut self, node: NodeId) {
        loop {
            // Each stage of a new ring repeats all open requests. If refusing the old copies took time, a
            // node that joins would multiply an overload.
            let (queue, process) =
                (&mut self.queues[node.index()], &self.machines[node.index()].node);
            if let Some(work) = queue.take_next_if(|it| process.is_obsolete(&it.message)) {
                self.handle_served(node, self.now, work);
                continue;
            }
            if queue.is_serving() {
                return;
            }
            match queue.begin_next(self.now, self.config.capacity) {
                Some(Ok(end)) => self.agenda.schedule(end, ScheduledStep::Served(node)),
                Some(Err((work, why))) => self.record_unserved(node, &work, why),
                None => return,
            }
        }
    }

    /// Lets a node handle the message whose operations have ended.
    pub(super) fn end_service(&mut self, node: NodeId) {
        if let Some((began, work)) = self.queues[node.index()].end(self.now) {
            self.handle_served(node, began, work);
        }
        self.serve_next(node);
    }

    fn handle_served(&mut self, node: NodeId, began: VirtualTime, work: Work) {
        let now = self.now;
        // It took longer than usual, or the node was paused.
        if work.has_expired(now) && !mutated(Mutation::OperationOutlivesMessage) {
            return self.record_unserved(node, &work, Unserved::Expired);
        }
        invariant!(!work.has_expired(now), "an operation of {node} outlives its message");
        let Work { from, message, arrived_at, .. } = work;
        let (request, kind) = (message.request, message.body.kind());
        let (waited, took) = (began.since(arrived_at), now.since(began));
        self.record_frequent(|| EventKind::Served { node, request, kind, waited, took });
        self.step_node(node, NodeInput::Message { from, message });
    }

    /// Empties the queue of a node whose process has ended.
    pub(super) fn clear_queue(&mut self, node: NodeId) {
        let Some(queue) = self.queues.get_mut(node.index()) else { return };
        for work in queue.clear(self.now) {
            self.record_unserved(node, &work, Unserved::Crashed);
        }
        self.agenda.take_out(|step| *step == ScheduledStep::Served(node));
    }

    pub(super) fn pause_queue(&mut self, node: NodeId, is_paused: bool) {
        if let Some(queue) = self.queues.get_mut(node.index()) {
            queue.set_paused(is_paused, self.now);
        }
    }

    /// Removes the work for a table that is dropped from all queues.
    pub(super) fn lose_work_about(&mut self, table: &TableName) {
        for node in (0..self.queues.len() as u16).map(NodeId) {
            for work in self.queues[node.index()].take_out(|work| work.message.is_about(table)) {
                self.record_unserved(node, &work, Unserved::TableDropped);
            }
        }
    }

    fn record_unserved(&mut self, node: NodeId, work: &Work, why: Unserved) {
        let (request, kind) = (work.message.request, work.message.body.kind());
        let waited = self.now.since(work.arrived_at);
        self.record(|| EventKind::Unserved { node, request, kind, waited, why, cost: None });
    }
}
