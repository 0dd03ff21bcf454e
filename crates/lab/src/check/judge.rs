//! Checks requests and their responses.

use std::sync::Arc;

use super::known::{Before, Known, KnownItem};
use super::{Checker, Verdict};
use crate::ending::add_to_digest;
use crate::{Invariant, Situation};
use ringscope_engine::base::RequestId;
use ringscope_engine::causality::{Context, Dot, Stamp};
use ringscope_engine::data::Item;
use ringscope_engine::protocol::{Action, Answer, ClientRequest, Failure};

impl Checker {
    pub(super) fn ask(&mut self, request: RequestId, client_request: &ClientRequest) {
        assert_eq!(request.0 as usize, self.requests.len(), "requests are numbered from 0");
        if let Action::Page(_) = client_request.action {
            let pages = self.items.iter().map(KnownItem::before).collect();
            let known = Known::new(0, client_request, self.order, Before::default());
            return self.requests.push(Known { pages, ..known });
        }
        let key = self.number_of(&client_request.key);
        let known = Known::new(key as u8, client_request, self.order, self.items[key].before());
        self.items[key].has_plain_writes |= known.is_plain_write();
        self.requests.push(known);
    }

    pub(super) fn judge(&mut self, request: RequestId, answer: &Answer) -> Verdict {
        self.requests[request.0 as usize].answered = Some(self.order);
        self.digest(request.0 ^ self.now.0 << 20);
        self.judge_outcome(request, answer)?;
        match answer {
            Answer::Written { stamp } | Answer::Changed { stamp, .. } => {
                self.digest_stamp(*stamp);
                self.judge_write(request, *stamp)
            }
            Answer::Read { item, stamp } => {
                stamp.iter().for_each(|stamp| self.digest_stamp(*stamp));
                match self.keeps_siblings {
                    true => self.judge_siblings(request, &[], &Context::default()),
                    false => self.judge_read(request, item.as_ref(), *stamp),
                }
            }
            Answer::ConditionFailed { item, stamp } => {
                stamp.iter().for_each(|stamp| self.digest_stamp(*stamp));
                self.judge_read(request, item.as_ref(), *stamp)
            }
            Answer::Rejected { stamp, .. } => {
                stamp.iter().for_each(|stamp| self.digest_stamp(*stamp));
                Ok(())
            }
            Answer::Page(page) => self.judge_page(request, page),
            // Transactions have their own checks, in `bank`.
            Answer::Transacted(_) => Ok(()),
            Answer::Siblings { items, context } => {
                items.iter().for_each(|(stamp, _)| self.digest_stamp(*stamp));
                self.judge_siblings(request, items, context)
            }
            Answer::Failed(failure) => {
                let covered = match failure {
                    Failure::QuorumImpossible(_) | Failure::Overloaded(_) => Situation::Impossible,
                    Failure::TimedOut(_) => Situation::TimedOut,
                    Failure::NoAnswer
                    | Failure::Internal
                    | Failure::LeaderChanged
                    | Failure::NoResponse
                    | Failure::ConnectionClosed => Situation::NoAnswer,
                    Failure::NoCoordinator
                    | Failure::NoEntry
                    | Failure::Throttled
                    | Failure::IndexThrottled(_)
                    | Failure::Busy
                    | Failure::NoLeader
                    | Failure::PartitionThrottled(_)
                    | Failure::Locked => Situation::NoCoordinator,
                    Failure::NotProposed(_) | Failure::QueueFull => Situation::NotProposed,
                    Failure::Overtaken => Situation::Overtaken,
                };
                self.coverage.add(covered);
                self.digest(covered as u64);
                Ok(())
            }
        }
    }

    fn digest(&mut self, word: u64) {
        add_to_digest(&mut self.answers, word);
    }

    pub(super) fn digest_stamp(&mut self, Stamp { time, dot }: Stamp) {
        self.digest(time.clock_us());
        self.digest(u64::from(time.logical()) << 32 | u64::from(dot.counter));
        self.digest(u64::from(dot.incarnation.0) << 16 | u64::from(dot.node.0));
    }

    fn judge_write(&mut self, request: RequestId, stamp: Stamp) -> Verdict {
        self.learn(request, stamp)?;
        self.record_own_write(request, stamp);
        if self.has_lowered_w(request) {
            return Ok(());
        }
        let known = self.known(request);
        let (key, returned) = (known.key, known.before.highest_returned);
        if self.keeps_real_time()
            && self.guarantees.keeps_writes()
            && known.context.is_none()
            && self.meets_plain_writes(request)
            && let Some(returned) = returned.filter(|returned| stamp <= *returned)
        {
            return self.fail(Invariant::RealTimeOrder, || {
                format!(
                    "{request} was written as {stamp}, but {returned} had been returned before it began"
                )
            });
        }
        if known.context.as_ref().is_some_and(|context| self.saw_siblings(key, context)) {
            self.coverage.add(Situation::SiblingsReplaced);
        }
        let context = self.known(request).context.clone();
        let item = &mut self.items[usize::from(key)];
        item.acknowledged.push(request);
        item.stamps.push(stamp);
        item.highest_acknowledged = item.highest_acknowledged.max(Some(stamp));
        item.highest_returned = item.highest_returned.max(Some(stamp));
        context.iter().for_each(|context| item.replaced.join(context));
        Ok(())
    }

    /// Whether a writer had probably seen siblings: of the last three acknowledged writes in its
    /// context, two did not see each other. An estimate is enough, because it only counts for
    /// coverage.
    fn saw_siblings(&self, key: u8, context: &Context) -> bool {
        let recent = self.items[usize::from(key)].acknowledged.iter().rev().take(3);
        let writes: Vec<&Known> = recent.map(|request| self.known(*request)).collect();
        let saw = |known: &Known, other: &Known| match (&known.context, other.stamp) {
            (Some(context), Some(stamp)) => context.contains(stamp.dot),
            _ => false,
        };
        let is_seen = |known: &Known| known.stamp.is_some_and(|stamp| context.contains(stamp.dot));
        let writes: Vec<&Known> = writes.into_iter().filter(|known| is_seen(known)).collect();
        let mut pairs = writes.iter().zip(writes.iter().skip(1));
        pairs.any(|(a, b)| !saw(a, b) && !saw(b, a))
    }

    /// Whether a read may return a version below `floor`, or nothing, because a tombstone was
    /// collected or the item expired.
    pub(super) fn is_excused(&self, key: u8, floor: Stamp, found: Option<Stamp>) -> bool {
        let began = found.map(|found| self.writer(key, found.dot).map_or(0, |known| known.began));
        let KnownItem { collected, swept, .. } = &self.items[usize::from(key)];
        // A page returns no tombstones, so the item may have been swept.
        if found.is_none() && swept.keys().any(|tombstone| *tombstone >= floor) {
            return true;
        }
        collected.iter().any(|collected| {
            let answered = self.writer(key, collected.dot).map_or(0, Known::answered_at);
            *collected >= floor
                && began.is_none_or(|began| began > answered && !self.keeps_real_time())
        })
    }

    /// Checks a read where the last writer wins.
    fn judge_read(
        &mut self,
        request: RequestId,
        item: Option<&Arc<Item>>,
        stamp: Option<Stamp>,
    ) -> Verdict {
        let key = self.known(request).key;
        if let Some(stamp) = stamp {
            self.check_written(request, key, stamp, item)?;
        }
        let before = &self.known(request).before;
        let (acknowledged, returned) = (before.acknowledged, before.highest_returned);
        let own_floor = self.own_writes_met_by(request).map(|write| write.stamp).max();
        self.check_not_below(request, key, own_floor, stamp, Invariant::AcknowledgedIsRead)?;
        if self.meets_usual_writes(request) && self.meets_plain_writes(request) {
            self.check_not_below(request, key, acknowledged, stamp, Invariant::AcknowledgedIsRead)?;
            if self.guarantees.is_monotonic() {
                self.check_not_below(request, key, returned, stamp, Invariant::RealTimeOrder)?;
            }
        }
        self.check_not_resurrected(request, key, stamp)?;
        if self.meets_usual_writes(request) {
            self.check_swept(key, stamp, acknowledged)?;
        }
        let item = &mut self.items[usize::from(key)];
        item.highest_returned = item.highest_returned.max(stamp);
        Ok(())
    }

    pub(super) fn check_not_below(
        &self,
        request: RequestId,
        key: u8,
        floor: Option<Stamp>,
        found: Option<Stamp>,
        invariant: Invariant,
    ) -> Verdict {
        let Some(floor) = floor else { return Ok(()) };
        if found >= Some(floor) || self.is_excused(key, floor, found) {
            return Ok(());
        }
        let is_back = self.is_resurrection(key, floor, found);
        let invariant = if is_back { Invariant::NoResurrection } else { invariant };
        self.fail(invariant, || {
            let found = found.map_or("nothing".to_owned(), |stamp| stamp.to_string());
            format!("{request} read {found}, but {floor} had been returned before it began")
        })
    }

    /// Whether the delete `floor` had removed the version `found`, whose request began before the
    /// delete was answered.
    pub(super) fn is_resurrection(&self, key: u8, floor: Stamp, found: Option<Stamp>) -> bool {
        let delete = self.writer(key, floor.dot).filter(|known| known.is_delete());
        let found = found.and_then(|found| self.writer(key, found.dot));
        delete.zip(found).is_some_and(|(delete, found)| {
            found.item.is_some() && found.began < delete.answered_at()
        })
    }

    /// Checks that a read does not return a version whose tombstone was collected before the read
    /// began.
    fn check_not_resurrected(&self, request: RequestId, key: u8, found: Option<Stamp>) -> Verdict {
        let Some(found) = found else { return Ok(()) };
        let collected = &self.items[usize::from(key)].collected;
        let mut before = collected[..self.known(request).before.collected].iter();
        let tombstone = before.find(|collected| {
            found < **collected && self.is_resurrection(key, **collected, Some(found))
        });
        match tombstone {
            None => Ok(()),
            Some(collected) => self.fail(Invariant::NoResurrection, || {
                format!(
                    "{request} read {found}, which the removed tombstone {collected} had deleted"
                )
            }),
        }
    }

    /// Checks that a version in a response was written, with this content.
    pub(super) fn check_written(
        &self,
        request: RequestId,
        key: u8,
        stamp: Stamp,
        item: Option<&Arc<Item>>,
    ) -> Verdict {
        let is_right = |known: &Known| {
            (known.stamp == Some(stamp) || self.is_ballot(key, stamp)) && known.writes(item)
        };
        let unreported = &self.items[usize::from(key)].unreported_tombstones;
        let is_unreported = item.is_none() && unreported.contains_key(&stamp.dot);
        let is_written = is_unreported || self.writer(key, stamp.dot).is_some_and(is_right);
        self.demand(is_written, Invariant::NothingInvented, || {
            format!("{request} read {stamp}, but no request wrote that content")
        })
    }

    /// Checks a read where siblings are kept.
    fn judge_siblings(
        &mut self,
        request: RequestId,
        items: &[(Stamp, Arc<Item>)],
        context: &Context,
    ) -> Verdict {
        let key = self.known(request).key;
        for (stamp, item) in items {
            self.check_written(request, key, *stamp, Some(item))?;
        }
        if items.len() > 1 {
            self.coverage.add(Situation::Siblings);
        }
        let (before, is_strict) = (&self.known(request).before, self.meets_usual_writes(request));
        let returned = |dot: Dot| items.iter().any(|(stamp, _)| stamp.dot == dot);
        let acknowledged = &self.items[usize::from(key)].acknowledged[..before.acknowledgements];
        let usual = acknowledged.iter().copied().filter(|_| is_strict);
        for write in usual.chain(self.own_writes_met_by(request).map(|write| write.request)) {
            let known = self.known(write);
            let Some(stamp) = known.stamp else { continue };
            let is_seen = context.contains(stamp.dot)
                && (returned(stamp.dot) || known.is_delete() || known.is_replaced);
            let is_covered = is_seen || self.is_collected(key, stamp.dot);
            self.demand(is_covered, Invariant::AcknowledgedIsSeen, || {
                format!("{request} did not return {stamp}, which was acknowledged before it began")
            })?;
        }
        let replaced = items.iter().find(|(stamp, _)| before.replaced.contains(stamp.dot));
        match replaced.filter(|_| is_strict) {
            None => Ok(()),
            Some((stamp, _)) => self.fail(Invariant::ReplacedIsGone, || {
                format!("{request} read {stamp}, which an acknowledged write had replaced")
            }),
        }
    }

    /// Whether a collected tombstone was this version or replaced it.
    pub(super) fn is_collected(&self, key: u8, dot: Dot) -> bool {
        let item = &self.items[usize::from(key)];
        item.collected.iter().any(|collected| {
            let saw = |known: &Known| known.context.as_ref().is_some_and(|seen| seen.contains(dot));
            collected.dot == dot || self.writer(key, collected.dot).is_some_and(saw)
        })
    }
}
