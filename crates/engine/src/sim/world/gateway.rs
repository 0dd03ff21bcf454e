//! The way of a request, and of its response, through the [gateway](crate::sim::Gateway).

use std::sync::Arc;

use super::super::{Command, EventKind, Gateway, RequestFault, Rule, StaleCopy};
use super::World;
use crate::base::{ClientId, Duration, Error, RequestId, Result};
use crate::data::{IndexName, IndexSchema, Resolution, TableName};
use crate::protocol::{Action, Answer, Capability, ClientRequest, Failure, Transacted, Verdict};
use crate::sim::causes::Source;
use crate::sim::gateway::key_ranges;
use crate::sim::services::GlobalTables;
use crate::sim::time::ScheduledStep;
use crate::storage::{ItemKey, Version};

/// The time after which a client gets the gateway's own response.
const REFUSAL: Duration = Duration(100);

impl World {
    pub fn gateway(&self) -> &Gateway {
        &self.gateway
    }

    pub(super) fn check_stale(&self, table: &TableName, index: Option<&IndexName>) -> Result<()> {
        let Some(schema) = self.tables.get(table) else {
            return Err(Error::not_found(format!("there is no table {table}: create it first")));
        };
        match index {
            _ if schema.resolution == Resolution::Siblings => {
                Err(Error::refused(format!("table {table} keeps siblings: stale is not available")))
            }
            Some(name) if !schema.index(name).is_some_and(IndexSchema::is_global) => {
                Err(Error::not_found(format!("table {table} has no global index {name}")))
            }
            _ => Ok(()),
        }
    }

    /// Keeps a table with all its indexes as of now, or one index.
    pub(super) fn make_stale(&mut self, table: TableName, only: Option<IndexName>) {
        let cause = Command::Stale(table.clone(), only.clone()).to_string();
        self.gateway.stale.retain(|copy| copy.cause != cause);
        let copy = StaleCopy::new(table, cause, false);
        self.fill(copy, &|index| only.is_none() || index == only.as_ref());
    }

    /// Puts a copy into force, with the table (`None`) and the indexes that are wanted.
    fn fill(&mut self, mut copy: StaleCopy, is_wanted: &dyn Fn(Option<&IndexName>) -> bool) {
        let table = copy.table.clone();
        for schema in self.tables.values().filter(|it| it.name.home() == table.as_str()) {
            let newest: Vec<(ItemKey, Version)> = self.machines.newest_of(&schema.name).collect();
            let global = schema.indexes.iter().filter(|index| index.is_global());
            for index in [None].into_iter().chain(global.map(Some)) {
                if is_wanted(index.map(|index| &index.name)) {
                    copy.add(schema, index, &newest);
                }
            }
        }
        self.gateway.stale.push(copy);
    }

    /// Returns whether a request goes on to the nodes. If not, its response is scheduled.
    pub(super) fn admit(&mut self, id: RequestId, request: &mut Arc<ClientRequest>) -> bool {
        if !passes_gateway(request) {
            return true;
        }
        let mut refusal = None;
        if let Some(rule) = self.gateway.rule_for(request) {
            self.record(|| EventKind::RuleActed { request: id, rule: rule.to_string() });
            self.blame([Source::of_rule(&rule)]);
            refusal = self.act(&rule, id, request);
        }
        let Some(answer) = refusal.or_else(|| self.throttle(request)) else { return true };
        let is_silent = matches!(answer, Answer::Failed(Failure::NoResponse));
        let at = self.now + if is_silent { self.config.timeout } else { REFUSAL };
        let (client, answer) = (request.client, Box::new(answer));
        self.agenda.schedule(at, ScheduledStep::GatewayResponse { client, request: id, answer });
        false
    }

    /// Ends a request that was not admitted.
    pub(super) fn turn_away(&mut self, client: ClientId, request: RequestId, answer: Answer) {
        self.gateway.doomed.remove(&request);
        let Some(outstanding) =
            self.clients.get(client).finish(request, self.now, &mut self.agenda)
        else {
            return;
        };
        self.respond((request, outstanding.began), &outstanding.client_request, answer);
        GlobalTables::of(self).on_refusal(&outstanding.client_request);
    }

    /// Gives a request the fault of a rule. Returns its answer if that is a refusal.
    fn act(
        &mut self,
        rule: &Rule,
        id: RequestId,
        request: &mut Arc<ClientRequest>,
    ) -> Option<Answer> {
        let refuse = |failure| refusal(request, &mut |key| rule.names(key).then_some(failure));
        match rule.fault {
            RequestFault::Throttle | RequestFault::Unprocessed => return refuse(Failure::Busy),
            RequestFault::Conflict => return refuse(Failure::Locked),
            RequestFault::Error => return Some(Answer::Failed(Failure::Internal)),
            RequestFault::Timeout => return Some(Answer::Failed(Failure::NoResponse)),
            RequestFault::ErrorAfterWrite => {
                self.gateway.doomed.insert(id, Failure::Internal);
            }
            RequestFault::LostResponse => {
                self.gateway.doomed.insert(id, Failure::ConnectionClosed);
            }
            RequestFault::ShortPage => {
                if let Action::Page(page) = &mut Arc::make_mut(request).action {
                    Arc::make_mut(page).limit = 1;
                }
            }
            RequestFault::StaleRead | RequestFault::StaleIndex => {
                for key in request.keys().filter(|key| rule.names(key)) {
                    self.lag_for_one_read(rule, key.table().in_region(None));
                }
            }
        }
        None
    }

    fn lag_for_one_read(&mut self, rule: &Rule, table: TableName) {
        let cause = Rule::once(rule.operation, Some(table.clone()), rule.fault).to_string();
        if self.gateway.stale.iter().all(|copy| copy.cause != cause) {
            self.causes.derive(Source::Rule(cause.clone()), Source::of_rule(rule));
            let of_indexes = rule.fault == RequestFault::StaleIndex;
            self.fill(StaleCopy::new(table, cause, true), &|index| index.is_some() == of_indexes);
        }
    }

    /// Charges a request, or returns its answer if there is no capacity for it.
    fn throttle(&mut self, request: &ClientRequest) -> Option<Answer> {
        if !self.config.modes.throttling.is_on() {
            return None;
        }
        let (now, is_write) = (self.date(), request.action.is_write());
        let (accounts, tables) = (&mut self.gateway.accounts, &*self.tables);
        let mut refused = refusal(request, &mut |key| accounts.lack((key, is_write), tables, now));
        if refused.is_none() && self.config.modes.has(Capability::Partitions) {
            let (directory, limit) =
                (&mut self.directory, (self.config.modes.partition_writes, now));
            refused = refusal(request, &mut |key| {
                key_ranges::lack(directory, tables, (&request.action, key), limit)
            });
            if refused.is_none() {
                key_ranges::charge(directory, tables, request, None);
            }
        }
        if refused.is_none() && !accounts.is_empty() {
            accounts.charge(request, None, tables, now);
        }
        refused
    }

    /// Charges the answer of the nodes. Returns the answer for the client, if that is another one.
    pub(super) fn pass_back(
        &mut self,
        id: RequestId,
        request: &Arc<ClientRequest>,
        answer: &Answer,
    ) -> Option<Answer> {
        if !passes_gateway(request) {
            return None;
        }
        if self.config.modes.throttling.is_on() {
            let now = self.date();
            self.gateway.accounts.charge(request, Some(answer), &self.tables, now);
            if self.config.modes.has(Capability::Partitions) {
                key_ranges::charge(&mut self.directory, &self.tables, request, Some(answer));
            }
        }
        if let Some(failure) = self.gateway.doomed.remove(&id) {
            return Some(Answer::Failed(failure));
        }
        let mut copies = self.gateway.stale.iter().enumerate();
        let (at, stale) =
            copies.find_map(|(at, it)| Some((at, it.instead_of(request, answer)?)))?;
        let rule = self.gateway.stale[at].cause.clone();
        self.record(|| EventKind::RuleActed { request: id, rule: rule.clone() });
        self.blame([Source::Rule(rule)]);
        if self.gateway.stale[at].is_for_one_read {
            self.gateway.stale.remove(at);
        }
        Some(stale)
    }
}

fn passes_gateway(request: &ClientRequest) -> bool {
    let reads_past =
        matches!(&request.action, Action::Page(page) if page.freshness.reaches_back_to().is_some());
    !reads_past && !request.client.is_service()
}

/// Returns the answer to a request if one of its items has a failure.
fn refusal(
    request: &ClientRequest,
    failure_of: &mut dyn FnMut(&ItemKey) -> Option<Failure>,
) -> Option<Answer> {
    let Action::Transact(transaction) = &request.action else {
        return failure_of(&request.key).map(Answer::Failed);
    };
    let verdicts = transaction.parts.iter().map(|part| match failure_of(&part.key) {
        None => Verdict::Nothing,
        Some(Failure::Locked) => Verdict::Locked,
        Some(failure) => Verdict::Failed(failure),
    });
    let verdicts: Vec<Verdict> = verdicts.collect();
    let is_refused = verdicts.iter().any(|verdict| !matches!(verdict, Verdict::Nothing));
    is_refused.then(|| Answer::Transacted(Arc::new(Transacted::Cancelled(verdicts))))
}
