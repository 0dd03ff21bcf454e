//! What is remarkable about a result. The steps of its explanation follow from that.

use super::cause::Cause;
use super::course::{Course, found};
use super::inquiry::Inquiry;
use super::past::{Write, writer_of};
use super::phrase::phrase;
use ringscope_engine::causality::Stamp;
use ringscope_engine::protocol::{Answer, Transacted};
use ringscope_engine::sim::{KnownWrite, Verdict};
use ringscope_engine::storage::ItemKey;

/// The kind of a result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Finding {
    Success,
    /// Faults, queues or an election have caused most of its latency.
    Slow,
    Failed,
    /// It lacks an earlier write: in a table, an index or a region.
    Stale,
    /// A deleted item is back.
    Resurrected,
    /// An acknowledged write has lost against an earlier one, or its copies are gone.
    LostWrite,
    /// It shows a write that had failed.
    FailedWriteRead,
    Siblings,
    /// A condition was false.
    Refused,
    NotFound,
}

impl<'a> Inquiry<'_, 'a> {
    /// Adds the steps for a request, and returns the kind of its result.
    pub fn explain(&mut self, course: &Course<'a>) -> Finding {
        let finding = self.by_verdict(course);
        // An update or a condition reads its item too.
        let is_transaction = matches!(course.answer, Answer::Transacted(_));
        if course.account.verdict == Verdict::Unknown && !(is_transaction && course.is_write()) {
            self.steps[0].and(phrase!("Ringscope cannot tell whether this result lacks a write."));
        }
        finding
    }

    fn by_verdict(&mut self, course: &Course<'a>) -> Finding {
        let is_cancelled = matches!(course.answer, Answer::Transacted(it) if matches!(**it, Transacted::Cancelled(_)));
        if course.answer.failure().is_some() || is_cancelled {
            self.failed(course);
            return Finding::Failed;
        }
        match &course.account.verdict {
            verdict
                if verdict.is_anomaly() && course.account.rule.is_some() && !course.is_write() =>
            {
                self.about(verdict.write().map(|it| &**it), course);
                self.by_rule(course);
                Finding::Stale
            }
            Verdict::Stale(known) => self.lacking(course, known, Finding::Stale),
            Verdict::Erased(known) => self.lacking(course, known, Finding::LostWrite),
            Verdict::Resurrected(known) => self.lacking(course, known, Finding::Resurrected),
            Verdict::Outranked { lost, winner } => {
                self.about(Some(&**lost).filter(|it| it.request != Some(course.request)), course);
                self.outranked(course, lost, winner);
                Finding::LostWrite
            }
            Verdict::BehindOrigin(known) => {
                self.responses(course);
                let sentence = phrase!(
                    "Before the snapshot that this run began with, a node had a newer version ({value}). \
                     The explanation ends at that snapshot.",
                    value = vec![known.version.item.clone()]
                );
                self.step(self.past.start(), course.client(), sentence)
                    .because([Cause::Request(course.request)]);
                Finding::Stale
            }
            Verdict::Deleted { write, tombstone } => {
                self.returned(course, &write.key, Some(*tombstone))
            }
            Verdict::Fresh | Verdict::Unknown => match course.answer {
                Answer::ConditionFailed { .. } | Answer::Rejected { .. } => {
                    self.refused(course);
                    Finding::Refused
                }
                Answer::Read { stamp, .. } => self.returned(course, &course.sent.key, *stamp),
                Answer::Siblings { items, .. } if items.len() > 1 => {
                    let mut writes = self.past.writes(course.ended, |it| *it == course.sent.key);
                    writes.retain(|it| items.iter().any(|(stamp, _)| it.stamps.contains(stamp)));
                    self.siblings(course, &writes);
                    Finding::Siblings
                }
                Answer::Siblings { items, .. } => {
                    self.returned(course, &course.sent.key, items.first().map(|(stamp, _)| *stamp))
                }
                _ => self.succeeded(course, None),
            },
        }
    }

    /// Makes a write the one that the result is about, if its events are kept.
    fn about(
        &mut self,
        known: Option<&KnownWrite>,
        course: &Course,
    ) -> Option<(Write<'a>, Course<'a>)> {
        let known = known?;
        let writes = self.past.writes(course.ended, |it| *it == known.key);
        self.write = writes.into_iter().rfind(|it| Some(it.request) == known.request);
        let write = self.write.clone()?;
        let written = self.follow(write.request)?;
        Some((write, written))
    }

    /// Explains a request that lacks an acknowledged write.
    fn lacking(&mut self, course: &Course, known: &KnownWrite, finding: Finding) -> Finding {
        let Some((write, written)) = self.about(Some(known), course) else {
            self.responses(course);
            let sentence = phrase!(
                "A newer write ({value}) had been acknowledged.",
                value = vec![known.version.item.clone()]
            );
            self.steps[0].and(sentence).because([Cause::NotFound]);
            return finding;
        };
        match finding {
            Finding::LostWrite => self.erased(course, &write, &written),
            _ if course.sent.key.is_entry() => self.not_indexed(course, &write),
            _ if known.key.table() != course.sent.key.table() => {
                self.not_replicated(course, &write)
            }
            Finding::Resurrected => self.resurrected(course, &write, &written),
            _ => self.missed(course, &write, &written),
        }
        finding
    }

    /// Explains a read that lacks nothing, by the version that it has found of an item.
    fn returned(&mut self, course: &Course, key: &ItemKey, stamp: Option<Stamp>) -> Finding {
        let writes = self.past.writes(course.ended, |it| it == key);
        let is_absent = found(course.answer).is_empty() || course.account.page().is_some();
        match writer_of(&writes, stamp).filter(|it| !it.sent.client.is_service() || it.is_delete())
        {
            Some(write) if write.has_failed() && (write.is_delete() || !is_absent) => {
                self.unacknowledged(course, write);
                self.write = Some(write.clone());
                Finding::FailedWriteRead
            }
            writer if is_absent => {
                let last = writes.iter().filter(|it| it.acknowledged(course.ended).is_some());
                let last = last.max_by_key(|it| it.acknowledged(course.ended));
                self.nothing(course, key, writer.or(last));
                self.write = writer.cloned();
                Finding::NotFound
            }
            writer => self.succeeded(course, writer),
        }
    }
}
