//! The replication between regions as a client: it learns of the writes that end, and sends the
//! requests of [`Replication`].

use std::sync::Arc;

use super::super::EventKind;
use super::{ScheduledStep, World};
use crate::base::{ClientId, RequestId};
use crate::global::{Effect, Replication, Wake};
use crate::node::{Action, Answer, ClientRequest, MESSAGE_LIFETIME, Write};
use crate::storage::ItemKey;

impl World {
    /// Changes the replication, if there is any, and does what follows from that.
    pub(in crate::sim) fn with_replication(&mut self, change: impl FnOnce(&mut Replication)) {
        if let Some(replication) = &mut self.replication {
            change(replication);
            self.replicate();
        }
    }

    /// Performs the effects of replication, and sends all requests that it needs now.
    pub(super) fn replicate(&mut self) {
        while let Some(replication) = &mut self.replication {
            let request = replication.next_request(self.next_request);
            for effect in replication.take_effects() {
                match effect {
                    Effect::Schedule(at, wake) => self.schedule(at, ScheduledStep::Replicate(wake)),
                    Effect::Record(progress) => self.record(|| EventKind::Replicated(progress)),
                }
            }
            let Some(request) = request else { break };
            self.begin_request(Arc::new(request));
        }
        self.replication.take_if(|replication| replication.tables().is_empty());
    }

    /// Passes the end of a request on to replication, if it is about a global table.
    pub(super) fn replicate_after(
        &mut self,
        id: RequestId,
        request: &ClientRequest,
        answer: &Answer,
    ) {
        let now = self.now;
        if request.client == ClientId::REPLICATION {
            let is_contended = self.is_being_written(&request.key);
            return self
                .with_replication(|it| it.on_response(id, answer.clone(), is_contended, now));
        }
        let Action::Write(write, _) = &request.action else { return };
        let Some(global) = self.global_table(request.key.table()) else { return };
        let region = request.key.table().region().unwrap_or(global.home());
        // The requests about a replica table end when it is dropped.
        if global.replica(region).is_none() || self.table(request.key.table()).is_none() {
            return;
        }
        let (key, time) = (request.key.in_region(None), self.calendar.time(now));
        let may_change = !matches!(write, Write::Keep | Write::Lock { .. } | Write::Confirm { .. });
        let has_changed = match (write, answer) {
            // A transaction also unlocks the items that it has only checked.
            (Write::Unlock { .. }, Answer::Changed { before, after, .. }) => before != after,
            (_, answer) => matches!(answer, Answer::Written { .. } | Answer::Changed { .. }),
        };
        match answer {
            Answer::Failed(failure) if may_change && failure.leaves_write_unknown() => {
                // The request and its forward may each wait for a paused node, before the write begins.
                let over = MESSAGE_LIFETIME + MESSAGE_LIFETIME + MESSAGE_LIFETIME;
                let recheck = ScheduledStep::Replicate(Wake::Recheck(key.clone(), region));
                self.schedule(now + over + self.config.timeout, recheck);
                self.with_replication(|it| it.on_doubt(&key, region));
            }
            _ if may_change && has_changed => {
                self.with_replication(|it| it.on_write(&key, region, time, now));
            }
            _ => self.with_replication(|it| it.on_no_write(&key, region)),
        }
    }

    /// Whether a client waits for a write of this item.
    fn is_being_written(&self, key: &ItemKey) -> bool {
        let clients = self.clients.iter().filter(|client| client.id != ClientId::REPLICATION);
        let mut requests = clients.flat_map(|client| client.waiting());
        requests.any(|(_, it)| matches!(it.action, Action::Write(..)) && it.key == *key)
    }
}
