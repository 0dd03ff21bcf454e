//! The checker: follows the events of a run and checks each response.
//!
//! ```text
//!   Asked     ── which writes are acknowledged so far?     stored with the request
//!   Applied   ── which request made which version?
//!   Answered  ── is this response allowed, given what was stored when the request began?
//! ```
//!
//! All data for a check is stored when the request begins, so that checking its response is cheap.
//!
//! Must not depend on: the plan's steps, the replication protocol.

mod expired;
mod judge;
mod known;
mod linearizable;
mod notice;
mod own_quorums;
mod pages;
mod past;
mod rest;
mod rounds;

use super::{Coverage, Invariant, Plan, Situation, Violation};
use known::{Known, KnownItem};
use ringscope_engine::base::{NodeId, RequestId, VirtualTime};
use ringscope_engine::causality::{Context, Dot, Stamp};
use ringscope_engine::data::Resolution;
use ringscope_engine::ring::Placement;
use ringscope_engine::sim::{Event, EventKind, Guarantees, Lookup};
use ringscope_engine::storage::ItemKey;

pub(super) use pages::is_in;
pub(super) use past::Rows;
pub(super) use rest::{index_lag, why_not_at_rest};

type Verdict = Result<(), Violation>;

/// The checker, with its knowledge of a run.
#[derive(Default)]
pub(super) struct Checker {
    guarantees: Guarantees,
    keeps_siblings: bool,
    /// Whether items expire.
    expires: bool,
    now: VirtualTime,
    /// Number of events so far, which serves as a logical time.
    order: u64,
    /// By request number.
    requests: Vec<Known>,
    /// By item number.
    items: Vec<KnownItem>,
    pub coverage: Coverage,
    /// Commands given by the run itself. Any further ones in the trace were scheduled.
    pub given: u64,
    commanded: u64,
    /// Nodes that have lost their disk and are not rebuilt.
    losses: Vec<NodeId>,
    any_index_dropped: bool,
    /// Whether a crash left records on a disk that the node did not yet know to be durable.
    pub has_survivors: bool,
    /// A digest of all responses so far, and of their times.
    pub answers: u64,
}

impl Checker {
    pub fn new(plan: &Plan) -> Self {
        let Plan { config, resolution, .. } = plan;
        let mut coverage = Coverage::default();
        coverage.add_if(config.placement == Placement::EqualRanges, Situation::EqualRanges);
        Self {
            guarantees: Guarantees::new(*config),
            keeps_siblings: *resolution == Resolution::Siblings,
            items: KnownItem::all(plan),
            coverage,
            ..Self::default()
        }
    }

    /// Handles an event.
    ///
    /// # Errors
    /// If the event shows that an invariant does not hold.
    pub fn take(&mut self, event: &Event) -> Verdict {
        self.now = event.at;
        self.order += 1;
        match &event.kind {
            EventKind::Asked { request, client_request } => self.ask(*request, client_request),
            EventKind::Answered { request, answer, .. } => self.judge(*request, answer)?,
            kind => self.notice(kind)?,
        }
        Ok(())
    }

    /// Number of nodes without their data if `node` lost its disk now.
    pub fn losses_with(&self, node: NodeId) -> usize {
        self.losses.len() + usize::from(!self.losses.contains(&node))
    }

    /// Whether a request of this kind must find the acknowledged writes that have the cluster's W.
    fn finds(&self, lookup: Lookup) -> bool {
        self.guarantees.finds(lookup, self.guarantees.config.w).is_ok()
    }

    fn fail(&self, invariant: Invariant, what: impl FnOnce() -> String) -> Verdict {
        Err(Violation { invariant, at: self.now, what: what() })
    }

    fn demand(&self, holds: bool, invariant: Invariant, what: impl FnOnce() -> String) -> Verdict {
        if holds { Ok(()) } else { self.fail(invariant, what) }
    }

    /// Records which version a write made. It must be its only one, and its dot must be new.
    fn learn(&mut self, request: RequestId, stamp: Stamp) -> Verdict {
        let key = self.known(request).key;
        let is_ballot = self.is_ballot(key, stamp);
        let known = &mut self.requests[request.0 as usize];
        match known.stamp {
            Some(before) if before == stamp => return Ok(()),
            // A request with several rounds may propose several versions, or may have written a
            // plain one before its first round.
            Some(before) if known.in_round => {
                known.stamp = Some(before.max(stamp));
                let lower = before.min(stamp);
                self.items[usize::from(key)].ballots.insert(lower.dot, lower);
            }
            Some(before) => {
                return self.fail(Invariant::DotsUnique, || {
                    format!("{request} created two versions, {before} and {stamp}")
                });
            }
            None => known.stamp = Some(stamp),
        }
        if is_ballot {
            return Ok(());
        }
        let context = known.context.clone();
        let item = &mut self.items[usize::from(key)];
        if let Some(other) = item.writes.insert(stamp.dot, request) {
            return self.fail(Invariant::DotsUnique, || {
                format!("{other} and {request} both created a version {}", stamp.dot)
            });
        }
        if let Some(context) = context.filter(|context| !context.is_empty()) {
            self.mark_replaced(key, &context);
        }
        Ok(())
    }

    /// Records that a version with this context was written, and so replaced others.
    fn mark_replaced(&mut self, key: u8, context: &Context) {
        for (dot, request) in &self.items[usize::from(key)].writes {
            let known = &mut self.requests[request.0 as usize];
            known.is_replaced = known.is_replaced || context.contains(*dot);
        }
    }

    /// Whether plain writes and reads follow real time.
    fn keeps_real_time(&self) -> bool {
        self.guarantees.is_monotonic() && self.guarantees.orders_plain_writes()
    }

    fn number_of(&self, key: &ItemKey) -> usize {
        self.items.iter().position(|item| item.key == *key).expect("only a plan's items are there")
    }

    fn known(&self, request: RequestId) -> &Known {
        &self.requests[request.0 as usize]
    }

    /// The request that made the version with this dot.
    fn writer(&self, key: u8, dot: Dot) -> Option<&Known> {
        let item = &self.items[usize::from(key)];
        let request = item
            .writes
            .get(&dot)
            .or_else(|| item.unreported_tombstones.get(&dot).map(|(it, _)| it))?;
        Some(self.known(*request))
    }
}
