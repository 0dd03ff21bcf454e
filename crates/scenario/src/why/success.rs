//! A success: its votes, where its time went, and whether the settings promise it.

use super::cause::{Cause, setting};
use super::course::{Course, Poll};
use super::inquiry::{Change, Inquiry};
use super::missed::is_consistent;
use super::past::Write;
use super::phrase::phrase;
use ringscope_engine::protocol::{Answer, QuorumMode};

impl Inquiry<'_, '_> {
    /// `returned` is the write that a read has returned. Returns whether the request was slow.
    pub fn succeeded(&mut self, course: &Course, returned: Option<&Write>) -> bool {
        match (&course.poll, course.answer) {
            (_, Answer::Transacted(_)) => {
                let sentence = phrase!("The transaction could do its step on each of its items.");
                self.step(course.ended, course.client(), sentence)
                    .because([Cause::Request(course.request)]);
                self.rule("transactions", phrase!("A transaction writes all its items, or none."));
                return false;
            }
            (Some(poll), _) if course.is_write() => {
                let (nodes, needed, n) = (poll.counted.clone(), poll.needed, poll.replicas.len());
                let sentence = match poll.is_round || self.has_leaders() {
                    true => phrase!(
                        "The write waited for a majority: {needed} of {n} replicas.",
                        needed,
                        n
                    ),
                    false => phrase!(
                        "The write waited for {w} of {n} replicas (W = {w}).",
                        w = needed,
                        n
                    ),
                };
                self.step(course.ended, course.client(), sentence)
                    .and(phrase!("Acknowledged by {nodes}.", nodes));
            }
            _ => self.responses(course),
        }
        let is_slow = self.slowest_legs(course, false);
        let Some(poll) = &course.poll else {
            self.steps[0].because([Cause::Request(course.request)]);
            return is_slow;
        };
        poll.missing().for_each(|replica| self.missing_vote(course, poll, replica, true));
        if is_slow {
            self.slowed(course, poll);
        } else {
            self.origin_of(returned);
        }
        self.promise(course, poll);
        is_slow
    }

    fn slowed(&mut self, course: &Course, poll: &Poll) {
        if self.has_leaders() {
            return self.rule(
                "leader-write",
                phrase!(
                    "A request to a leader waits until that leader may serve, and has a majority."
                ),
            );
        }
        if poll.needed > 1 && !poll.is_round {
            let fewer = Some(poll.needed - 1);
            let (r, w) = if course.is_write() { (None, fewer) } else { (fewer, None) };
            self.ideas.push(Change::Quorums { r, w });
        }
        self.rule(
            "slowest-replica",
            phrase!("A request is as slow as the last vote that it needs."),
        );
    }

    /// Blames the quorum, and says whether it promises the result.
    fn promise(&mut self, course: &Course, poll: &Poll) {
        let config = self.past.config_at(course.began);
        let is_agreed = poll.is_round || is_consistent(course);
        let (cause, lesson, sentence) = match (self.has_leaders(), course.is_write()) {
            (true, true) => (
                setting("replication", "leader"),
                "leader-write",
                phrase!("A majority has the write, so every later leader has it too."),
            ),
            (true, false) if !is_agreed => (
                setting("consistent", false),
                "leader-write",
                phrase!(
                    "The settings do not promise a fresh result: a follower can be behind its leader."
                ),
            ),
            (_, false) if is_agreed => (
                setting("consistent", is_consistent(course)),
                "18-not-linearizable",
                phrase!(
                    "The settings promise this result: the read returns the latest acknowledged write."
                ),
            ),
            (_, is_write) if is_write && is_agreed => (
                Cause::Request(course.request),
                "16-consensus",
                phrase!(
                    "A majority has agreed on this version, so no other write has come in between."
                ),
            ),
            (_, is_write) => {
                let is_page = matches!(course.answer, Answer::Page(_));
                let (r, w, n) = match is_write {
                    true => (config.r, poll.needed, config.n),
                    false if is_page => {
                        (course.sent.overrides.r.unwrap_or(config.r), config.w, config.n)
                    }
                    false => {
                        (poll.needed, self.last_write_quorum(course).unwrap_or(config.w), config.n)
                    }
                };
                let (cause, sum) =
                    (if is_write { setting("w", w) } else { setting("r", r) }, r + w);
                match config.modes.quorum {
                    _ if course.sent.key.is_entry() => (
                        cause,
                        "14-indexes-lag",
                        phrase!(
                            "The settings do not promise a fresh result: an index follows its \
                             table in the background."
                        ),
                    ),
                    _ if sum <= n && is_write => (
                        cause,
                        "04-overlap",
                        phrase!(
                            "R + W = {sum} is not more than N = {n}, so a read can miss a write.",
                            sum,
                            n
                        ),
                    ),
                    _ if sum <= n => (
                        cause,
                        "04-overlap",
                        phrase!(
                            "This read could have been stale: R + W = {sum} is not more than N = {n}.",
                            sum,
                            n
                        ),
                    ),
                    QuorumMode::Sloppy => (
                        cause,
                        "06-sloppy-quorum",
                        phrase!(
                            "A sloppy quorum counts other nodes than the replicas, so R + W > N \
                             promises no overlap."
                        ),
                    ),
                    QuorumMode::Strict => (
                        cause,
                        "04-overlap",
                        phrase!(
                            "R + W = {sum} is more than N = {n}, so every read quorum overlaps \
                             every write quorum.",
                            sum,
                            n
                        ),
                    ),
                }
            }
        };
        self.steps[0].because([cause]);
        self.rule(lesson, sentence);
    }

    /// Returns the votes that the last acknowledged write of a read's item needed.
    fn last_write_quorum(&self, read: &Course) -> Option<u8> {
        let writes = self.past.writes(read.began, |it| *it == read.sent.key);
        let last = writes.iter().rfind(|it| it.acknowledged(read.began).is_some())?;
        Some(self.past.course(last.request)?.poll?.needed)
    }
}
