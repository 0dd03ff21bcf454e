//! The verdict on what a request has found of one item.

use std::sync::Arc;

use super::writes::{Record, changes_content};
use super::{KnownWrite, Verdict};
use crate::causality::{Context, Stamp};
use crate::data::Item;
use crate::expiry::is_expired;
use crate::protocol::{Answer, ClientRequest, Condition};
use crate::sim::World;
use crate::storage::ItemKey;

/// A version that a request has found, or the lack of one.
#[derive(Clone, Copy)]
pub(super) enum Found<'a> {
    Version {
        item: Option<&'a Arc<Item>>,
        stamp: Option<Stamp>,
    },
    /// The response has no stamp, as for the item before an update.
    Content(Option<&'a Arc<Item>>),
}

impl World {
    /// `expected` has the writes of the item when the request began.
    pub(super) fn judge_item(
        &self,
        request: &ClientRequest,
        answer: &Answer,
        expected: &Record,
    ) -> Verdict {
        let newest = expected.newest.as_ref().and_then(|it| it.version.item.as_ref());
        let found = match (answer, request.action.condition()) {
            (Answer::Siblings { items, context }, _) => {
                return self.judge_siblings(items, context, expected);
            }
            (Answer::Read { .. }, _) if !expected.siblings.is_empty() => {
                return self.judge_siblings(&[], &Context::default(), expected);
            }
            (Answer::Read { item, stamp } | Answer::ConditionFailed { item, stamp }, _) => {
                Found::Version { item: item.as_ref(), stamp: *stamp }
            }
            (Answer::Changed { before, .. }, _) => Found::Content(before.as_ref()),
            (Answer::Written { .. }, Some(Condition::Absent | Condition::NoVersion)) => {
                Found::Content(None)
            }
            // These responses have only a stamp, so only that can differ.
            (Answer::Written { .. }, Some(Condition::VersionIs(stamp))) => {
                Found::Version { item: newest, stamp: Some(stamp) }
            }
            (Answer::Rejected { stamp, .. }, _) => Found::Version { item: newest, stamp: *stamp },
            _ => return Verdict::Fresh,
        };
        self.judge_found(&request.key, found, expected, changes_content(request).into())
    }

    /// `own_writes` is the number of unsettled writes that the request accounts for itself.
    pub(super) fn judge_found(
        &self,
        key: &ItemKey,
        found: Found<'_>,
        expected: &Record,
        own_writes: u32,
    ) -> Verdict {
        let Some(newest) = &expected.newest else { return Verdict::Fresh };
        let (Found::Version { item, .. } | Found::Content(item)) = found;
        let now = self
            .writes
            .get(key)
            .filter(|it| it.newest.as_ref().is_some_and(|it| Arc::ptr_eq(it, newest)));
        let record = now.unwrap_or(expected);
        let is_old = matches!(found, Found::Version { stamp, .. } if record.is_old(key, stamp));
        let is_rightly_absent = item.is_none() && self.may_be_absent(newest, record);
        if is_rightly_absent || !is_old && item == newest.version.item.as_ref() {
            let lost = expected.outranked.clone().filter(|it| it.version.item.as_ref() != item);
            let is_winner = item == newest.version.item.as_ref();
            return match lost.filter(|_| is_winner) {
                Some(lost) => Verdict::Outranked { lost, winner: Arc::clone(newest) },
                None => Verdict::Fresh,
            };
        }
        // Without any other write since the newest one, each other content is an older one. Between
        // regions, the order of writes that overlap is not known.
        let is_global = self.global_table(key.table()).is_some() || newest.key != *key;
        let is_settled = now.is_some_and(|it| it.unsettled <= own_writes)
            && newest.request.is_some()
            && !(is_global && newest.has_rival);
        match found {
            // After a tombstone is dropped, a write with any stamp can follow.
            _ if record.may_be_absent && newest.version.is_tombstone() && !is_settled => {
                Verdict::Unknown
            }
            _ if is_old || is_settled => self.missed(newest, record),
            Found::Version { .. } if !is_global => Verdict::Fresh,
            _ => Verdict::Unknown,
        }
    }

    /// Whether a read that finds no item lacks nothing.
    pub(super) fn may_be_absent(&self, newest: &KnownWrite, record: &Record) -> bool {
        let expiry = self.tables.get(newest.key.table().home()).and_then(|it| it.expiry.as_ref());
        let is_hidden =
            |item: &Arc<Item>| expiry.is_some_and(|it| is_expired(it, item, self.date()));
        record.may_be_absent || newest.version.item.as_ref().is_none_or(is_hidden)
    }

    fn judge_siblings(
        &self,
        items: &[(Stamp, Arc<Item>)],
        context: &Context,
        expected: &Record,
    ) -> Verdict {
        // A delete matters only if it has replaced one of the siblings.
        let shows = |write: &KnownWrite| {
            let has_seen =
                |stamp: Stamp| write.version.context.iter().any(|it| it.contains(stamp.dot));
            !write.version.is_tombstone() || items.iter().any(|(stamp, _)| has_seen(*stamp))
        };
        let mut missed = expected.siblings.iter().filter(|it| !context.contains(it.version.dot()));
        missed.rfind(|it| shows(it)).map_or(Verdict::Fresh, |write| self.missed(write, expected))
    }

    /// Returns the verdict on a response that lacks a write.
    pub(super) fn missed(&self, write: &Arc<KnownWrite>, record: &Record) -> Verdict {
        let verdict = match write.request {
            None => Verdict::BehindOrigin,
            Some(_)
                if write.version.is_tombstone()
                    && record.may_be_absent
                    && self.config.modes.grace.0.is_some() =>
            {
                Verdict::Resurrected
            }
            Some(_) if record.may_be_absent || self.has_copy(write) => Verdict::Stale,
            Some(_) => Verdict::Erased,
        };
        verdict(Arc::clone(write))
    }
}
