//! What is remarkable about a result. The steps of its explanation follow from that.

use super::course::{Course, found};
use super::interventions::Instant;
use super::past::{Past, Write};
use ringscope_engine::base::NodeId;
use ringscope_engine::causality::Stamp;
use ringscope_engine::protocol::{
    Action, Answer, Freshness, Note, Page, PageRequest, Span, Transacted,
};
use ringscope_engine::storage::ItemKey;

/// The kind of a result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    Success,
    /// Faults, queues or an election have caused most of its latency.
    Slow,
    Failed,
    /// It lacks a write that was acknowledged before it began: in a table, an index or a region.
    Stale,
    /// A deleted item is back.
    Resurrected,
    /// A write has lost against an earlier one.
    LostWrite,
    /// It has returned a write that had failed.
    FailedWriteRead,
    Siblings,
    /// A condition was false.
    Refused,
    NotFound,
}

pub(super) enum Finding<'a> {
    Failed,
    /// A `stale` or `fail` command has chosen the response.
    ByRule,
    /// A read lacks a write that was acknowledged before it began.
    Missed(Write<'a>),
    /// The same for a write in another region.
    NotReplicated(Write<'a>),
    /// A query lacks the update of an index entry.
    NotIndexed(Update<'a>),
    /// An acknowledged write has a lower timestamp than an earlier version.
    Lost {
        write: Write<'a>,
        stamp: Stamp,
        winner: Option<Write<'a>>,
    },
    /// A read has returned a write that had failed.
    Unacknowledged(Write<'a>),
    Siblings(Vec<Write<'a>>),
    /// A condition was false, or an update impossible, for the version of this write.
    Refused(Option<Write<'a>>),
    /// A read has found no item, after this last write.
    Nothing(Option<Write<'a>>),
    /// A success. A read has the write that it has returned.
    Fine(Option<Write<'a>>),
}

impl Finding<'_> {
    /// The steps can refine it: a stale read into a resurrection, and a success into a slow one.
    pub fn verdict(&self) -> Verdict {
        match self {
            Self::Failed => Verdict::Failed,
            Self::ByRule | Self::Missed(_) | Self::NotReplicated(_) | Self::NotIndexed(_) => {
                Verdict::Stale
            }
            Self::Lost { .. } => Verdict::LostWrite,
            Self::Unacknowledged(_) => Verdict::FailedWriteRead,
            Self::Siblings(_) => Verdict::Siblings,
            Self::Refused(_) => Verdict::Refused,
            Self::Nothing(_) => Verdict::NotFound,
            Self::Fine(_) => Verdict::Success,
        }
    }
}

/// The update of an index entry.
pub(super) struct Update<'a> {
    pub write: Write<'a>,
    /// The node that sends it, and when it queued it.
    pub sender: NodeId,
    pub queued: Instant,
    pub receivers: Vec<NodeId>,
}

impl<'a> Past<'a> {
    pub fn judge(&self, course: &Course<'a>) -> Finding<'a> {
        let key = &course.sent.key;
        let writes = || self.writes(course.ended, |it| it == key);
        let writer = |stamp: &Option<Stamp>| writer_of(&writes(), *stamp).cloned();
        match (course.answer, &course.sent.action) {
            (Answer::Failed(_), _) => Finding::Failed,
            (Answer::Transacted(it), _) if matches!(**it, Transacted::Cancelled(_)) => {
                Finding::Failed
            }
            (Answer::Read { .. } | Answer::Page(_), _) if course.rule().is_some() => {
                Finding::ByRule
            }
            (Answer::ConditionFailed { stamp, .. } | Answer::Rejected { stamp, .. }, _) => {
                Finding::Refused(writer(stamp))
            }
            (Answer::Written { stamp }, _) if course.sent.context.is_none() => {
                self.judge_write(course, *stamp, &writes())
            }
            (Answer::Read { .. } | Answer::Siblings { .. }, _) => self.judge_read(course, writes()),
            (Answer::Page(page), Action::Page(asked)) => {
                self.judge_page(course, asked, page).unwrap_or(Finding::Fine(None))
            }
            _ => Finding::Fine(None),
        }
    }

    fn judge_write(&self, course: &Course, own: Stamp, writes: &[Write<'a>]) -> Finding<'a> {
        let earlier = writes.iter().filter(|it| it.precedes(course.began));
        let stamps = earlier.filter_map(|it| Some((*it.stamps.iter().max()?, it)));
        let winner = stamps.filter(|it| it.0 > own).max_by_key(|it| it.0);
        let winner = winner.filter(|(_, it)| !self.is_collected(it, course.began));
        match winner.zip(writes.iter().rfind(|it| it.request == course.request)) {
            Some(((stamp, winner), write)) => {
                Finding::Lost { write: write.clone(), stamp, winner: Some(winner.clone()) }
            }
            None => Finding::Fine(None),
        }
    }

    fn judge_read(&self, course: &Course, writes: Vec<Write<'a>>) -> Finding<'a> {
        let is_empty = found(course.answer).is_empty();
        let stamp = match course.answer {
            Answer::Read { stamp, .. } => *stamp,
            Answer::Siblings { items, .. } => items.first().map(|it| it.0),
            _ => None,
        };
        let returned = writer_of(&writes, stamp);
        let acknowledged =
            || writes.iter().filter_map(|it| Some((it.acknowledged(course.began)?, it)));
        let is_lacking = |(own, write): &(Stamp, &Write)| match course.answer {
            Answer::Siblings { context, .. } => !context.contains(own.dot),
            _ => stamp < Some(*own) && returned.is_none_or(|it| it.request != write.request),
        };
        // After the collection of a tombstone, an item can be absent, or have any timestamp.
        let is_over = |write: &Write| match returned {
            Some(it) if write.precedes(it.began) => self.is_collected(write, it.began),
            _ => {
                is_empty
                    && (write.is_delete()
                        || self.expiry(&course.sent.key, [write.began, course.ended]).is_some())
            }
        };
        let missed = acknowledged().filter(is_lacking).max_by_key(|it| it.0);
        if let Some((_, write)) = missed.filter(|(_, it)| !is_over(it)) {
            return Finding::Missed(write.clone());
        }
        if let Some(write) = self.not_replicated(course) {
            return Finding::NotReplicated(write);
        }
        if let Answer::Siblings { items, .. } = course.answer
            && items.len() > 1
        {
            let has_sibling = |it: &Write| items.iter().any(|(stamp, _)| it.stamps.contains(stamp));
            return Finding::Siblings(writes.into_iter().filter(has_sibling).collect());
        }
        let is_later = |write: &Write| returned.map_or(!is_empty, |it| it.precedes(write.began));
        let lost = acknowledged()
            .rfind(|(own, it)| Some(*own) < stamp && it.sent.context.is_none() && is_later(it));
        match (lost.zip(stamp), returned) {
            (Some(((_, write), stamp)), _) => {
                Finding::Lost { write: write.clone(), stamp, winner: returned.cloned() }
            }
            (_, Some(it)) if it.answer.is_some_and(|it| it.0.failure().is_some()) => {
                Finding::Unacknowledged(it.clone())
            }
            _ if is_empty => {
                Finding::Nothing(returned.or(acknowledged().next_back().map(|it| it.1)).cloned())
            }
            _ => Finding::Fine(returned.cloned()),
        }
    }

    /// Returns the latest write of the item in any region, if a read in another one lacks it.
    fn not_replicated(&self, course: &Course) -> Option<Write<'a>> {
        let key = course.sent.key.in_region(None);
        self.world.global_table(key.table())?;
        let mut writes = self.writes(course.began, |it| it.in_region(None) == key);
        writes.retain(|it| !it.sent.client.is_service() && it.acknowledged(course.began).is_some());
        let found = found(course.answer);
        writes.pop().filter(|it| {
            it.sent.key != course.sent.key
                && it.content() != found
                && !(it.is_delete() && found.is_empty())
        })
    }

    fn judge_page(&self, course: &Course, asked: &PageRequest, page: &Page) -> Option<Finding<'a>> {
        if !matches!(asked.freshness, Freshness::Eventual | Freshness::Consistent) {
            return None;
        }
        let is_covered = |key: &ItemKey| match &asked.span {
            Span::Collection { sort, .. } => {
                key.is_beside(&course.sent.key)
                    && key.key().sort().is_none_or(|it| sort.contains(it))
            }
            Span::Segment { of: 1, .. } => *key.table() == asked.source,
            Span::Segment { .. } | Span::Nearest(_) => false,
        };
        let is_whole = asked.after.is_none() && page.last.is_none() && asked.local.is_none();
        let returned = |key: &ItemKey| {
            let at = page.items.iter().position(|it| it.0 == *key)?;
            page.stamps.get(at).copied()
        };
        let lacks = |key: &ItemKey, stamp: Stamp, is_gone: bool| match returned(key) {
            Some(returned) => returned < stamp,
            None => is_whole && !is_gone && is_covered(key),
        };
        let table = asked.table();
        let writes = self.writes(course.ended, |it| *it.table() == table);
        if asked.source != table {
            return self.not_indexed(course, &writes, &lacks).map(Finding::NotIndexed);
        }
        let can_expire = self.world.table(&table).is_some_and(|it| it.expiry.is_some());
        let is_last =
            |at: usize| writes[at + 1..].iter().all(|it| it.sent.key != writes[at].sent.key);
        let missed = (0..writes.len()).rev().take(LATEST).find(|at| {
            let (write, key) = (&writes[*at], &writes[*at].sent.key);
            let stamp = write.acknowledged(course.began);
            stamp.is_some_and(|it| lacks(key, it, write.is_delete() || can_expire)) && is_last(*at)
        });
        missed.map(|at| Finding::Missed(writes[at].clone()))
    }

    /// Returns the latest update of an index that a page lacks.
    fn not_indexed(
        &self,
        course: &Course,
        writes: &[Write<'a>],
        lacks: &dyn Fn(&ItemKey, Stamp, bool) -> bool,
    ) -> Option<Update<'a>> {
        let (mut latest, readers) = (Vec::<(&ItemKey, Stamp)>::new(), course.counted());
        let mut updates = self
            .notes([self.start(), course.ended])
            .rev()
            .filter_map(|(at, node, note)| {
                let Note::Queues { entry, stamp, gone, to } = note else { return None };
                (entry.table() == course.sent.key.table())
                    .then_some((at, node, entry, *stamp, *gone, to))
            })
            .take(LATEST);
        updates.find_map(|(queued, sender, entry, stamp, is_gone, to)| {
            let is_replaced = latest.iter().any(|it| it.0 == entry && it.1 > stamp);
            latest.push((entry, stamp));
            if is_replaced || !lacks(entry, stamp, is_gone) {
                return None;
            }
            let write = writer_of(writes, Some(stamp))?;
            write.acknowledged(course.began)?;
            let receivers: Vec<NodeId> = match self.world.owners(entry) {
                owners if to.iter().all(|it| !readers.contains(it)) => owners.to_vec(),
                _ => to.clone(),
            };
            let receivers = receivers.into_iter().filter(|it| readers.contains(it)).collect();
            Some(Update { write: write.clone(), sender, queued, receivers })
        })
    }

    /// Whether a node has dropped the tombstone of a delete by then.
    fn is_collected(&self, write: &Write, by: Instant) -> bool {
        self.notes([write.began, by]).any(|(.., note)| {
            matches!(note, Note::Collected { stamp, .. } | Note::GraceEnded { stamp, .. } if write.stamps.contains(stamp))
        })
    }

    /// Returns when and where an item was last deleted by its TTL in a span.
    pub fn expiry(&self, key: &ItemKey, span: [Instant; 2]) -> Option<(Instant, NodeId)> {
        let is_sweep = |note: &Note| matches!(note, Note::Sweeps { key: it, .. } if it == key);
        self.notes(span).rfind(|it| is_sweep(it.2)).map(|(at, node, _)| (at, node))
    }
}

/// The number of writes, or of updates of an index, that a page is checked against.
const LATEST: usize = 500;

fn writer_of<'w, 'a>(writes: &'w [Write<'a>], stamp: Option<Stamp>) -> Option<&'w Write<'a>> {
    writes.iter().rfind(|it| stamp.is_some_and(|stamp| it.stamps.contains(&stamp)))
}
