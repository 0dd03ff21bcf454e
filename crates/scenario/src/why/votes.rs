//! The votes that a coordinator did not get, and why.

use super::cause::{Cause, blamed, setting};
use super::course::{Course, Hop, Poll, notes};
use super::delivery::{Mishap, or_slower, separates};
use super::inquiry::{Change, Inquiry};
use super::interventions::{Instant, Intervention};
use super::phrase::phrase;
use ringscope_engine::base::NodeId;
use ringscope_engine::protocol::{Failure, FailureCause, MessageKind, Note, Vote};
use ringscope_engine::sim::Command;

impl Inquiry<'_, '_> {
    /// Adds a step for each vote that a missed quorum lacks.
    pub fn votes(&mut self, course: &Course, poll: &Poll, failure: Failure) {
        let is_early = matches!(
            failure,
            Failure::QuorumImpossible(_) | Failure::Overloaded(_) | Failure::QueueFull
        );
        poll.missing().for_each(|replica| self.missing_vote(course, poll, replica, is_early));
        if poll.is_round {
            self.rivals(course);
        }
        let late = poll.others.iter().filter(|it| matches!(it.1, Vote::Counted | Vote::Late));
        let (have, needed) = ((poll.counted.len() + late.count()) as u8, poll.needed);
        if poll.is_round || self.has_leaders() {
            let lesson = if self.has_leaders() { "leader-write" } else { "16-consensus" };
            return self
                .rule(lesson, phrase!("Consensus needs the votes of a majority of the replicas."));
        }
        if notes(&course.events).any(|it| matches!(it.2, Note::KeepsHint { .. }))
            && poll.fallbacks.is_empty()
        {
            self.steps[0].remark = Some(phrase!("Hints do not count towards the quorum."));
        }
        let name = if course.is_write() { "w" } else { "r" };
        self.steps[0].because([setting(name, needed)]);
        if (1..needed).contains(&have) {
            let (r, w) = if course.is_write() { (None, Some(have)) } else { (Some(have), None) };
            self.ideas.push(Change::Quorums { r, w });
        }
        if failure.cause() == FailureCause::Unavailable {
            self.ideas.push(Change::Mode("quorum", "sloppy"));
        }
        self.rule(
            "03-replication",
            phrase!(
                "A quorum of {needed} can do without {spare} of the {n} votes, but not without more.",
                needed,
                spare = poll.replicas.len().saturating_sub(needed.into()),
                n = poll.replicas.len()
            ),
        );
    }

    /// Says why the vote of a replica did not count. With `only_faults`, one that was merely slow is left out.
    pub fn missing_vote(
        &mut self,
        course: &Course,
        poll: &Poll,
        replica: NodeId,
        only_faults: bool,
    ) {
        let (past, nodes, by) = (self.past, replica, poll.decided.unwrap_or(course.ended));
        let in_poll = |it: &&Hop| it.sent > poll.began;
        let question = course.hops.iter().filter(in_poll).rfind(|it| {
            it.joins(poll.coordinator, replica) && it.kind.asks_for_vote() && it.sent <= by
        });
        let reply = course.hops.iter().filter(in_poll).find(|it| {
            it.joins(replica, poll.coordinator)
                && it.kind.is_vote()
                && question.is_none_or(|question| it.sent > question.sent)
        });
        let has = |vote| poll.others.contains(&(replica, vote));
        // A coordinator can decide before a message is refused. If it has given up early, no delay matters.
        let is_early = only_faults && !poll.is_reached;
        let mishap = |hop: &Hop| {
            let end = hop.end.filter(|_| is_early || only_faults && hop.delivered().is_none());
            past.mishap(hop, end.map_or(by, Instant::of).max(by))
        };
        let (instant, sentence, mut causes) = if has(Vote::Rebuilding) {
            let wipe = past.latest(by, |it| *it == Command::Wipe(replica));
            (
                poll.began,
                phrase!("Votes of {nodes} do not count until the lost data is rebuilt.", nodes),
                wipe.map_or(vec![Cause::Forgotten], |it| vec![it.into()]),
            )
        } else if has(Vote::Preempted) {
            return;
        } else if let Some((hop, (mishap, causes))) =
            question.and_then(|it| Some((it, mishap(it)?)))
        {
            (hop.stopped(), mishap.phrase(hop.to), causes)
        } else if let Some(hop) = reply.filter(|it| it.kind != MessageKind::Overloaded) {
            match mishap(hop) {
                Some((Mishap::Lost | Mishap::Refused, causes)) => (
                    hop.sent,
                    phrase!("The vote of {nodes} was lost.", nodes)
                        .or(phrase!("The votes of {nodes} were lost.")),
                    causes,
                ),
                mishap => (
                    hop.sent,
                    phrase!("The vote of {nodes} came too late.", nodes)
                        .or(phrase!("The votes of {nodes} came too late.")),
                    mishap.map_or(vec![Cause::Slower], |it| it.1),
                ),
            }
        } else if question.is_some() || replica == poll.coordinator {
            let arrived = question.and_then(Hop::delivered).unwrap_or(poll.began);
            let (holdup, causes) = past.holdup(course, replica, [arrived, by.max(arrived)]);
            (arrived, holdup.phrase(replica), causes)
        } else {
            let last = past.interventions.before(by).find(|it| {
                it.stops(replica)
                    || it.cuts(replica, poll.coordinator)
                    || it.cuts(poll.coordinator, replica)
            });
            (poll.began, phrase!("No vote came from {nodes}.", nodes), or_slower(blamed(last)))
        };
        // One fault can hide another on the way back, and delays add up.
        if !has(Vote::Rebuilding) && replica != poll.coordinator {
            let (there, back) = (poll.coordinator.into(), replica.into());
            let is_late = |it: &Intervention| it.delays(there, back) || it.delays(back, there);
            let is_timeout = has(Vote::TimedOut) && !only_faults;
            let hidden = past.during([poll.began, by], |it| {
                it.cuts(replica, poll.coordinator) && reply.is_none()
                    || is_timeout && is_late(it) && reply.is_some()
            });
            causes.retain(|it| hidden.is_empty() || *it != Cause::Slower);
            causes.extend(blamed(hidden));
        }
        let is_delay = |it: &Cause| match it {
            Cause::Command(it) => {
                !it.stops(replica)
                    && (it.slows(replica) || it.delays(poll.coordinator.into(), replica.into()))
            }
            it => *it == Cause::Slower,
        };
        let is_harmless = match is_early {
            true => {
                causes.iter().all(is_delay)
                    && question.is_none_or(|it| it.end.is_none() || it.delivered().is_some())
            }
            false => {
                only_faults
                    && causes
                        .iter()
                        .all(|it| *it == Cause::Slower || self.has_named(it) && self.has_leaders())
            }
        };
        if !is_harmless {
            self.step(instant, replica, sentence).because(causes);
        }
    }

    /// Names the faults that a request would have met next, if they alone leave too few replicas.
    pub fn out_of_reach(&mut self, course: &Course) {
        let (config, owners) =
            (self.past.config_at(course.began), self.past.world.owners(&course.sent.key));
        let faults = self
            .past
            .during(course.span(), |it| separates(it, owners) && !self.has_named(&it.into()));
        let overrides = course.sent.overrides;
        let needed = match course.is_write() {
            _ if self.has_leaders() => return,
            true => overrides.w.unwrap_or(config.w),
            false => overrides.r.unwrap_or(config.r),
        };
        let votes_for = |coordinator: &NodeId| {
            let is_free =
                |it: &&NodeId| faults.iter().all(|fault| !separates(fault, &[*coordinator, **it]));
            owners.iter().filter(is_free).count()
        };
        if owners.iter().map(votes_for).min() < Some(needed.into()) {
            let sentence = phrase!(
                "Among the replicas {nodes}, more faults stood in its way.",
                nodes = owners.to_vec()
            );
            self.step(course.ended, course.client(), sentence).because(blamed(faults));
        }
    }

    /// Names another request about the item, if its round of consensus has got in the way.
    fn rivals(&mut self, course: &Course) {
        let met = notes(&course.events).find(|(.., note)| {
            matches!(
                note,
                Note::TriesAgain { .. }
                    | Note::Queued { .. }
                    | Note::Voted { vote: Vote::Preempted, .. }
            )
        });
        let Some((at, node, _)) = met else { return };
        let mut others = self.past.requests([self.past.start(), at]);
        let rival = others.rfind(|(id, it)| *id != course.request && it.key == course.sent.key);
        let cause = rival.map_or(Cause::Forgotten, |it| Cause::Request(it.0));
        self.step(
            at,
            node,
            phrase!("A round of consensus for another request about the item got in its way."),
        )
        .because([cause]);
    }
}
