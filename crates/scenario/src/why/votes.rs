//! The votes that a coordinator did not get, and why.

use super::cause::{Cause, blamed, named_by, or_not_found};
use super::course::Course;
use super::delivery::{Holdup, Mishap, State, slow_disk};
use super::inquiry::{Change, Inquiry};
use super::leadership::lacks_entries;
use super::phrase::{Phrase, phrase};
use crate::account::{Arrow, Instant, Quorum, Setting};
use ringscope_engine::base::NodeId;
use ringscope_engine::protocol::{Failure, FailureCause, MessageKind, Note, QuorumMode, Vote};
use ringscope_engine::sim::EventKind;

/// Why a vote has not counted.
pub(super) struct Obstacle {
    pub at: Instant,
    pub sentence: Phrase,
    pub causes: Vec<Cause>,
    /// Whether the vote could not have come at all, however long the coordinator had waited.
    pub is_stop: bool,
}

impl Inquiry<'_, '_> {
    /// Adds a step for each vote that a missed quorum lacks.
    pub fn votes(&mut self, course: &Course, failure: Failure) {
        let (account, config) = (&course.account, self.past.config_at(course.began));
        // A coordinator that gives up early has not waited for the slow replicas.
        let is_early = failure.cause() != FailureCause::Timeout && course.took() < config.timeout;
        let by = if is_early { Instant::END } else { course.ended };
        let replaced = account.fallbacks.iter().filter(|it| it.counts).map(|it| it.owner);
        for replica in replaced.chain(account.missing()) {
            if let Some(it) =
                self.obstacle(course, replica, by).filter(|it| it.is_stop || !is_early)
            {
                self.step(it.at, replica, it.sentence).because(it.causes);
            }
        }
        self.rivals(course);
        let quorum = account.setting(&config);
        self.steps[0].because(quorum.map(Cause::from));
        match account.quorum() {
            Quorum::Majority => {
                let lesson = if self.has_leaders() { "leader-write" } else { "16-consensus" };
                return self.rule(
                    lesson,
                    phrase!("Consensus needs the votes of a majority of the replicas."),
                );
            }
            Quorum::Timestamps => {
                self.steps[0].and(phrase!(
                    "It was asking for the timestamps that the write has to surpass."
                ));
            }
            Quorum::Repair => {
                self.steps[0]
                    .and(phrase!("It was waiting for its read repair, which needs W votes."));
            }
            Quorum::Read | Quorum::Write => self.smaller_quorum(course, quorum, failure),
            Quorum::Consistent | Quorum::OneReplica => {}
        }
        let has_hint = course.notes().any(|(.., note)| matches!(note, Note::KeepsHint { .. }));
        if has_hint && config.modes.quorum == QuorumMode::Strict {
            self.steps[0].remark = Some(phrase!("Hints do not count towards the quorum."));
        }
        if let Failure::QuorumImpossible(it) | Failure::TimedOut(it) | Failure::Overloaded(it) =
            failure
            && it.asked == config.n
            && account.both_lists.is_none()
            && (account.page().is_none()
                || it.needed > it.have && !matches!(failure, Failure::TimedOut(_)))
        {
            let (needed, spare, n) = (it.needed, it.asked.saturating_sub(it.needed), it.asked);
            let sentence = match spare {
                0 => phrase!("This quorum needs the votes of all {n} replicas.", n),
                _ => phrase!(
                    "A quorum of {needed} can do without {spare} of the {n} votes, but not without more.",
                    needed,
                    spare,
                    n
                ),
            };
            self.rule("03-replication", sentence);
        }
    }

    /// Proposes the quorums with which a get or a plain write might have succeeded.
    fn smaller_quorum(&mut self, course: &Course, quorum: Option<Setting>, failure: Failure) {
        let has_voted =
            |note: &Note| matches!(note, Note::Voted { vote: Vote::Counted | Vote::Late, .. });
        let last = course
            .notes()
            .rfind(|(.., note)| matches!(note, Note::Coordinates { .. } | Note::Surpasses { .. }));
        let since = last.map_or(course.began, |(at, ..)| at);
        let have =
            course.notes().filter(|(at, _, note)| *at > since && has_voted(note)).count() as u8;
        self.ideas.extend(match quorum {
            Some(Setting::R(r)) if (1..r).contains(&have) => {
                Some(Change::Quorums { r: Some(have), w: None })
            }
            Some(Setting::W(w)) if (1..w).contains(&have) => {
                Some(Change::Quorums { r: None, w: Some(have) })
            }
            _ => None,
        });
        if failure.cause() == FailureCause::Unavailable {
            self.ideas.push(Change::Mode("quorum", "sloppy"));
        }
    }

    /// Returns why the vote of a replica had not reached the coordinator by an instant.
    pub fn obstacle(&self, course: &Course, nodes: NodeId, by: Instant) -> Option<Obstacle> {
        let (past, coordinator) = (self.past, course.account.coordinator?);
        let stop = |at, sentence, causes| Some(Obstacle { at, sentence, causes, is_stop: true });
        let delay = |at, sentence, causes| Some(Obstacle { at, sentence, causes, is_stop: false });
        let last_vote = course.events.iter().rev().find_map(|event| match event.kind {
            EventKind::Noted { note: Note::Voted { replica, vote, .. }, .. }
                if replica == nodes =>
            {
                Some((vote, *event))
            }
            _ => None,
        });
        match last_vote {
            Some((Vote::Preempted, _)) => return None,
            Some((Vote::Rebuilding, event)) => {
                let sentence =
                    phrase!("Votes of {nodes} do not count until the lost data is rebuilt.", nodes);
                return stop(Instant::of(event), sentence, or_not_found(named_by([event])));
            }
            _ => {}
        }
        let is_question = |it: &&Arrow| {
            it.joins(coordinator, nodes)
                && it.kind.asks_for_vote()
                && it.hint.is_none_or(|_| course.account.replaced_by(nodes).is_some())
        };
        let Some(question) = Exchange::last(course, is_question) else {
            return self.unasked(course, nodes, by);
        };
        let Exchange { question, reply } = question;
        if let Some(mishap) = Mishap::of(question, by) {
            let (is_stop, sentence) = (mishap.is_stop(), mishap.phrase(question.to));
            return Some(Obstacle {
                at: mishap.at,
                sentence,
                causes: past.under_way(mishap.causes, by),
                is_stop,
            });
        }
        let arrived = question.delivered()?;
        let Some(reply) = reply.filter(|it| it.kind != MessageKind::Overloaded && it.sent <= by)
        else {
            let (holdup, causes) = past.holdup(course, nodes, [arrived, by]);
            let delays = blamed(question.delayed_by.iter().chain(&question.stopped_by));
            let is_stop = matches!(holdup, Holdup::QueueFull | Holdup::Stopped);
            let is_end =
                |it: &Cause| matches!(it, Cause::Slower | Cause::NotFound) && !delays.is_empty();
            let causes =
                causes.into_iter().filter(|it| !is_end(it)).chain(delays.clone()).collect();
            return Some(Obstacle { at: arrived, sentence: holdup.phrase(nodes), causes, is_stop });
        };
        let mishap = Mishap::of(reply, by);
        if let Some(Mishap { state: State::Lost | State::Refused, causes, .. }) = mishap {
            let sentence = phrase!("The vote of {nodes} was lost.", nodes)
                .or(phrase!("The votes of {nodes} were lost."));
            return stop(reply.sent, sentence, causes);
        }
        let mut causes = blamed(
            [question, reply].into_iter().flat_map(|it| it.delayed_by.iter().chain(&it.stopped_by)),
        );
        causes.extend(slow_disk(course, nodes, [arrived, reply.sent]));
        let was_mostly_queued = course.events.iter().any(|it| match it.kind {
            EventKind::Served { node, waited, took, .. } if node == nodes => {
                2 * (waited + took).0 > course.took().0
            }
            _ => false,
        });
        if was_mostly_queued {
            causes.extend(past.load(nodes, arrived));
        }
        let gave_up = course.notes().find(|(.., note)| matches!(note, Note::Missed { .. }));
        let deadline = gave_up.map_or(course.ended, |(at, ..)| at);
        if mishap.is_none() && reply.delivered() <= Some(deadline) && causes.is_empty() {
            let gap = self.behind(course, nodes, by);
            return match gap.is_empty() {
                true => delay(
                    reply.sent,
                    phrase!("No vote came from {nodes}.", nodes),
                    vec![Cause::NotFound],
                ),
                false => delay(reply.sent, lacks_entries(nodes), gap),
            };
        }
        if causes.is_empty() {
            // An earlier phase of the request may have used up its time.
            let earlier =
                course.arrows().filter(|it| it.delivered().is_some_and(|at| at <= question.sent));
            causes = blamed(earlier.flat_map(|it| &it.delayed_by));
        }
        let sentence = phrase!("The vote of {nodes} came too late.", nodes)
            .or(phrase!("The votes of {nodes} came too late."));
        delay(reply.sent, sentence, past.under_way(causes, by))
    }

    /// Returns the fault that has kept a replica's promise from a round of consensus.
    pub fn first_obstacle(&self, round: &Course, replica: NodeId) -> Option<Obstacle> {
        let proposed = round.notes().rfind(|(.., note)| matches!(note, Note::Proposes { .. }));
        let (ended, account) = (proposed.map_or(round.ended, |(at, ..)| at), round.reading());
        let events = round.events.iter().copied().filter(|it| Instant::of(it) < ended).collect();
        let promises = Course { ended, events, account, ..*round };
        self.obstacle(&promises, replica, Instant::END)
            .filter(|it| it.causes.iter().any(|it| matches!(it, Cause::Command(_))))
    }

    /// The same for a replica that has got no message: the coordinator itself, or one that it suspects.
    fn unasked(&self, course: &Course, nodes: NodeId, by: Instant) -> Option<Obstacle> {
        let (past, node, at) = (self.past, course.account.coordinator?, course.coordinated());
        if nodes == node {
            let (holdup, causes) = past.holdup(course, nodes, [at, by]);
            let is_stop = matches!(holdup, Holdup::QueueFull | Holdup::Stopped);
            return Some(Obstacle { at, sentence: holdup.phrase(nodes), causes, is_stop });
        }
        let is_replaced = course.account.fallbacks.iter().any(|it| it.owner == nodes);
        Some(match past.suspicion(node, nodes, at).filter(|_| is_replaced) {
            Some((at, causes)) => {
                let sentence = phrase!(
                    "{node} suspected {nodes} of being down, and asked another node.",
                    node,
                    nodes
                );
                Obstacle { at, sentence, causes, is_stop: true }
            }
            None => {
                let causes = or_not_found(past.lost_disks(&[nodes], course.ended));
                Obstacle {
                    at,
                    sentence: phrase!("No vote came from {nodes}.", nodes),
                    causes,
                    is_stop: false,
                }
            }
        })
    }

    /// Adds the faults that have kept the other replicas from voting on a request that has succeeded.
    pub fn late_votes(&mut self, course: &Course) {
        for replica in course.account.missing() {
            let Some(mut obstacle) = self.obstacle(course, replica, Instant::END) else { continue };
            obstacle.causes.retain(|it| {
                matches!(it, Cause::Command(_)) && !(self.has_leaders() && self.has_named(it))
            });
            if !obstacle.causes.is_empty() {
                self.step(obstacle.at, replica, obstacle.sentence).because(obstacle.causes);
            }
        }
    }

    /// Names another request about the item, if its round of consensus has got in the way.
    fn rivals(&mut self, course: &Course) {
        let met = course.notes().find(|(.., note)| {
            matches!(
                note,
                Note::TriesAgain { .. }
                    | Note::Queued { .. }
                    | Note::Voted { vote: Vote::Preempted, .. }
            )
        });
        let Some((at, node, note)) = met else { return };
        let rival = match *note {
            Note::Queued { ahead, .. } => Some(ahead),
            _ => {
                self.past.notes([self.past.start(), at]).rev().find_map(|(.., note)| match *note {
                    Note::Prepares { request, .. } if request != course.request => self
                        .past
                        .requests([self.past.start(), at])
                        .find(|(id, it)| *id == request && it.key == course.sent.key)
                        .map(|(id, _)| id),
                    _ => None,
                })
            }
        };
        let sentence =
            phrase!("A round of consensus for another request about the item got in its way.");
        self.step(at, node, sentence).because([rival.map_or(Cause::NotFound, Cause::Request)]);
    }
}

/// A coordinator's message to a replica, and the response.
struct Exchange<'a> {
    question: &'a Arrow,
    reply: Option<&'a Arrow>,
}

impl<'a> Exchange<'a> {
    /// Returns the last one before the end of a request. A repair that follows the response is none.
    fn last(course: &'a Course, is_question: impl Fn(&&Arrow) -> bool) -> Option<Self> {
        let is_awaited = |it: &&Arrow| {
            it.kind != MessageKind::Repair || course.account.quorum() == Quorum::Repair
        };
        let question = course
            .arrows()
            .filter(is_question)
            .filter(is_awaited)
            .rfind(|it| it.sent < course.ended)?;
        let is_reply = |it: &&Arrow| {
            [it.from, it.to] == [question.to, question.from]
                && it.kind.is_vote()
                && Some(it.sent) > question.delivered()
        };
        Some(Self { question, reply: course.arrows().find(is_reply) })
    }
}
