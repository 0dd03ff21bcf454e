//! A success: its votes, where its time went, and whether the settings promise it.

use super::cause::{Cause, setting};
use super::course::Course;
use super::finding::Finding;
use super::inquiry::{Change, Inquiry};
use super::past::Write;
use super::phrase::phrase;
use crate::account::{Quorum, Setting};
use ringscope_engine::protocol::{Action, Answer};
use ringscope_engine::sim::{Lookup, Verdict};
use ringscope_engine::storage::ItemKey;

impl Inquiry<'_, '_> {
    /// `returned` is the write that a read has returned.
    pub fn succeeded(&mut self, course: &Course, returned: Option<&Write>) -> Finding {
        if let Answer::Transacted(_) = course.answer {
            let sentence = phrase!("The transaction could do its step on each of its items.");
            self.step(course.ended, course.client(), sentence)
                .because([Cause::Request(course.request)]);
            self.rule("transactions", phrase!("A transaction writes all its items, or none."));
            return Finding::Success;
        }
        match course.is_write() {
            true => self.votes_of_write(course),
            false => self.responses(course),
        }
        let quorum = course.account.setting(&self.past.config_at(course.began));
        let cause = match quorum {
            _ if self.has_leaders() && course.is_write() => setting("replication", "leader"),
            _ if course.is_consistent() => setting("consistent", true),
            Some(quorum) => quorum.into(),
            None if course.is_write() => Cause::Request(course.request),
            None => setting("consistent", false),
        };
        self.steps[0].because([cause]);
        let is_slow = self.slowest_legs(course);
        self.late_votes(course);
        if is_slow {
            self.slowed(course, quorum);
            return Finding::Slow;
        }
        self.origin_of(returned);
        match course.is_write() {
            true => self.rule_of_write(course),
            false => self.rule_of_read(course),
        }
        Finding::Success
    }

    fn votes_of_write(&mut self, course: &Course) {
        let (account, n) = (&course.account, self.past.world.config().n);
        let (needed, nodes) = (account.needed, account.voters());
        let n = if self.has_leaders() {
            account.ballots.len() as u8
        } else {
            course.sent.overrides.n.unwrap_or(n)
        };
        let sentence = match account.quorum() {
            Quorum::Majority
                if needed == n / 2 + 1
                    && !(account.has_log && nodes.len() != usize::from(needed)) =>
            {
                phrase!("The write waited for a majority: {needed} of {n} replicas.", needed, n)
            }
            Quorum::Majority if self.has_leaders() => {
                phrase!("The write waited for a majority of the replicas, which were changing.")
            }
            Quorum::Majority => phrase!(
                "The write took a round of consensus, and waited for {needed} of {n} replicas.",
                needed,
                n
            ),
            _ => phrase!("The write waited for {w} of {n} replicas (W = {w}).", w = needed, n),
        };
        let step = self.step(course.ended, course.client(), sentence);
        if account.both_lists.is_some() || !account.has_log && nodes.len() > needed.into() {
            step.and(phrase!(
                "Its token range was moving, so it needed that many of the old replicas, and of the new ones."
            ));
        }
        step.and(phrase!("Acknowledged by {nodes}.", nodes));
    }

    fn slowed(&mut self, course: &Course, quorum: Option<Setting>) {
        if self.has_leaders() {
            return self.rule(
                "leader-write",
                phrase!(
                    "A request to a leader waits until that leader may serve, and has a majority."
                ),
            );
        }
        self.ideas.extend(match (course.account.quorum(), quorum) {
            (Quorum::Read, Some(Setting::R(r @ 2..))) => {
                Some(Change::Quorums { r: Some(r - 1), w: None })
            }
            (Quorum::Write, Some(Setting::W(w @ 2..))) => {
                Some(Change::Quorums { r: None, w: Some(w - 1) })
            }
            _ => None,
        });
        self.rule(
            "slowest-replica",
            phrase!("A request is as slow as the last vote that it needs."),
        );
    }

    /// Whether the table of a request has other regions, whose copies follow in the background.
    fn is_global(&mut self, course: &Course) -> bool {
        let is_global = self.past.world.global_table(course.sent.key.table()).is_some();
        if is_global {
            self.rule("19-global-tables", phrase!("Each region answers from its own copy, and gets the writes of the others later."));
        }
        is_global
    }

    fn rule_of_write(&mut self, course: &Course) {
        let guarantees = self.past.guarantees_at(course.ended);
        let (r, w) = (guarantees.config.r, self.w_of(Some(course), course));
        match course.account.quorum() {
            _ if self.has_leaders() => {
                self.rule(
                    "leader-write",
                    phrase!("A majority has the write, so every later leader has it too."),
                );
            }
            Quorum::Majority => self.rule(
                "16-consensus",
                phrase!("Consensus needs the votes of a majority of the replicas."),
            ),
            _ if self.is_global(course) => {}
            _ => match guarantees.finds(Lookup::Get(r), w) {
                Ok(()) => self.rule_of_overlap(r + w),
                Err(gap) => self.rule_of_gap(gap),
            },
        }
    }

    fn rule_of_read(&mut self, course: &Course) {
        if course.sent.key.is_entry() {
            return self.rule(
                "14-indexes-lag",
                phrase!("A global secondary index follows its table in the background."),
            );
        }
        if self.is_global(course) {
            return;
        }
        // Each item of a page has its own last write, and the weakest one decides.
        let is_read = |it: &ItemKey| match &course.sent.action {
            Action::Page(page) => *it.table() == page.source,
            _ => *it == course.sent.key,
        };
        let writes = self.past.writes(course.began, is_read);
        let acknowledged = writes.iter().filter(|it| it.acknowledged(course.began).is_some());
        let w =
            |it: &&Write| it.sent.overrides.w.unwrap_or_else(|| self.past.config_at(it.began).w);
        let write = match course.account.page() {
            Some(_) => acknowledged.rev().take(LATEST).min_by_key(w),
            None => acknowledged.max_by_key(|it| it.acknowledged(course.began)),
        };
        let write = write.and_then(|it| self.past.course(it.request));
        // A snapshot does not say with which W its items were written.
        let has_unknown_w = (write.is_none() || course.account.page().is_some())
            && self.past.origin.stored().any(|(_, key, _)| is_read(key));
        match (self.promises(course, write.as_ref()), course.account.quorum()) {
            (Err(gap), _) => self.rule_of_gap(gap),
            _ if course.account.verdict == Verdict::Unknown || has_unknown_w => {}
            (Ok(()), Quorum::Read) => {
                self.rule_of_overlap(course.reading().needed + self.w_of(write.as_ref(), course))
            }
            (Ok(()), _) => self.rule(
                "18-not-linearizable",
                phrase!("The settings promise that this read is not stale."),
            ),
        }
    }

    fn rule_of_overlap(&mut self, sum: u8) {
        let n = self.past.world.config().n;
        let sentence = phrase!(
            "R + W = {sum} is more than N = {n}, so every read quorum overlaps every write quorum.",
            sum,
            n
        );
        self.rule("04-overlap", sentence);
    }
}

/// The number of writes among which that with the lowest W is searched.
const LATEST: usize = 500;
