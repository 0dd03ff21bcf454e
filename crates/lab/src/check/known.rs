//! The checker's knowledge of requests and items.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::linearizable::Content;
use super::own_quorums::OwnWrite;
use super::rounds::RegisterResult;
use crate::Plan;
use ringscope_engine::base::RequestId;
use ringscope_engine::causality::{Context, Dot, Stamp};
use ringscope_engine::data::Item;
use ringscope_engine::protocol::{Action, ClientRequest, Write};
use ringscope_engine::storage::ItemKey;

/// A request, with what the checker knows about it.
#[derive(Clone, Debug)]
pub(super) struct Known {
    pub key: u8,
    pub is_write: bool,
    /// The item that it puts, if it is a put.
    pub item: Option<Arc<Item>>,
    /// The context that it sent, where siblings are kept.
    pub context: Option<Arc<Context>>,
    /// When it began and when it was answered, as numbers of events.
    pub began: u64,
    pub answered: Option<u64>,
    /// Its version, if it is a write that reached a replica.
    pub stamp: Option<Stamp>,
    /// Whether its version was durable on any node.
    pub is_durable: bool,
    /// Whether a version that replaces it was written.
    pub is_replaced: bool,
    /// The state of the item when the request began.
    pub before: Before,
    pub action: Action,
    /// Its own R or W.
    pub own_quorum: Option<u8>,
    pub outcome: RegisterResult,
    /// Whether a consensus round was held for it.
    pub in_round: bool,
    /// Whether it is an update, which computes its version from the one that it finds.
    pub is_update: bool,
    /// The content of the item in its response.
    pub content: Option<Content>,
    /// Of a page: the state of every item when the request began.
    pub pages: Vec<Before>,
    /// Of a strongly consistent page: the version and content that it returned for each item in its
    /// range.
    pub found: Vec<(u8, Option<Stamp>, Content)>,
}

fn is_update(action: &Action) -> bool {
    matches!(action, Action::Write(Write::Update { .. }, _))
}

/// The checker's knowledge of an item when a request began.
#[derive(Clone, Debug, Default)]
pub(super) struct Before {
    /// The highest acknowledged stamp.
    pub acknowledged: Option<Stamp>,
    /// The highest stamp that was acknowledged or read.
    pub highest_returned: Option<Stamp>,
    /// Number of collected tombstones.
    pub collected: usize,
    /// Number of acknowledged writes.
    pub acknowledgements: usize,
    /// The contexts of these writes, joined.
    pub replaced: Context,
    /// Number of acknowledged writes with their own W.
    pub own_writes: usize,
}

/// An item, with what the checker knows about it.
#[derive(Clone, Debug)]
pub(super) struct KnownItem {
    pub key: ItemKey,
    /// The request that made each version.
    pub writes: BTreeMap<Dot, RequestId>,
    /// Tombstones found on the disk of a crashed node before any event mentioned them, each with a
    /// request that may have made it. Deletes with the same context cannot be told apart.
    pub unreported_tombstones: BTreeMap<Dot, (RequestId, Stamp)>,
    /// The tombstones of expired versions, with those versions.
    pub swept: BTreeMap<Stamp, Stamp>,
    /// The same tombstones by their dots, each with its index in `swept_at` and its stamp. If a
    /// round proposed one again, it is here under that ballot too.
    pub sweeps: BTreeMap<Dot, (u64, Stamp)>,
    /// For each sweep: when it began, as the number of an event, and the version that it deleted.
    pub swept_at: Vec<(u64, Stamp)>,
    /// Acknowledged writes, in the order of their responses.
    pub acknowledged: Vec<RequestId>,
    /// Their stamps, in the same order.
    pub stamps: Vec<Stamp>,
    /// Acknowledged writes with their own W. `acknowledged` has only those whose W is not lower than
    /// the cluster's.
    pub own_writes: Vec<OwnWrite>,
    /// The highest stamp acknowledged, and the highest one acknowledged or read.
    pub highest_acknowledged: Option<Stamp>,
    pub highest_returned: Option<Stamp>,
    /// The contexts of all acknowledged writes, joined.
    pub replaced: Context,
    /// Tombstones that any node has collected.
    pub collected: Vec<Stamp>,
    /// Versions of requests that may have several: those proposed by rounds, and plain ones written
    /// before the first round.
    pub ballots: BTreeMap<Dot, Stamp>,
    /// The ballots of the rounds that no request has asked for.
    pub background_ballots: Vec<Stamp>,
    /// The request that replaced each version on condition.
    pub replacements: BTreeMap<Stamp, RequestId>,
    pub has_plain_writes: bool,
    pub has_rounds: bool,
}

impl KnownItem {
    /// All items of a plan.
    pub fn all(plan: &Plan) -> Vec<Self> {
        let new = |number| KnownItem {
            key: plan.key(number),
            writes: BTreeMap::new(),
            unreported_tombstones: BTreeMap::new(),
            swept: BTreeMap::new(),
            sweeps: BTreeMap::new(),
            swept_at: Vec::new(),
            acknowledged: Vec::new(),
            stamps: Vec::new(),
            own_writes: Vec::new(),
            highest_acknowledged: None,
            highest_returned: None,
            replaced: Context::default(),
            collected: Vec::new(),
            ballots: BTreeMap::new(),
            background_ballots: Vec::new(),
            replacements: BTreeMap::new(),
            has_plain_writes: false,
            has_rounds: false,
        };
        (0..Plan::KEYS).map(new).collect()
    }

    pub fn is_mixed(&self) -> bool {
        self.has_plain_writes && self.has_rounds
    }

    pub fn before(&self) -> Before {
        Before {
            acknowledged: self.highest_acknowledged,
            highest_returned: self.highest_returned,
            collected: self.collected.len(),
            acknowledgements: self.acknowledged.len(),
            replaced: self.replaced.clone(),
            own_writes: self.own_writes.len(),
        }
    }
}

impl Known {
    pub fn new(key: u8, request: &ClientRequest, began: u64, before: Before) -> Self {
        let item = request.action.item().cloned();
        Self {
            key,
            is_write: request.action.is_write(),
            item,
            context: request.context.clone(),
            began,
            answered: None,
            stamp: None,
            is_durable: false,
            is_replaced: false,
            before,
            action: request.action.clone(),
            own_quorum: request.overrides.r.or(request.overrides.w),
            outcome: RegisterResult::Unknown,
            in_round: false,
            is_update: is_update(&request.action),
            content: None,
            pages: Vec::new(),
            found: Vec::new(),
        }
    }

    /// Whether it is a put or delete without a condition.
    pub fn is_plain_write(&self) -> bool {
        self.is_write && !self.action.depends_on_found()
    }

    pub fn is_delete(&self) -> bool {
        self.is_write && self.item.is_none() && !self.is_update
    }

    /// Whether this request may have written the item; none stands for a tombstone.
    pub fn writes(&self, item: Option<&Arc<Item>>) -> bool {
        match (&self.item, item) {
            (Some(put), Some(read)) => Arc::ptr_eq(put, read) || put == read,
            (None, item) => item.is_some() == self.is_update,
            (Some(_), None) => false,
        }
    }

    /// When the response arrived, or when the request began if there was none.
    pub fn answered_at(&self) -> u64 {
        self.answered.unwrap_or(self.began)
    }
}
