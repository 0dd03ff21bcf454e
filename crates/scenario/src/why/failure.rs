//! A request that has failed: each vote that did not come, and whether a write is stored nevertheless.

use super::cause::{Cause, blamed, setting};
use super::course::{Course, Hop, Poll, notes};
use super::delivery::{Holdup, Mishap, lately, or_slower, separates};
use super::finding::Finding;
use super::inquiry::{Change, Inquiry};
use super::interventions::{Instant, Intervention};
use super::past::stored;
use super::phrase::{add_new, phrase};
use ringscope_engine::base::{ClientId, NodeId};
use ringscope_engine::protocol::{
    Action, Address, Answer, Failure, FailureCause, MessageKind, Note, Vote,
};
use ringscope_engine::sim::Command;
use ringscope_engine::storage::ItemKey;

impl Inquiry<'_, '_> {
    pub fn failed(&mut self, course: &Course) {
        let failure = match course.answer {
            Answer::Failed(failure)
                if !matches!(course.sent.action, Action::Transact(_))
                    || course.rule().is_some()
                    || failure.is_throttling() =>
            {
                *failure
            }
            _ => return self.cancelled(course),
        };
        let first = match (&course.poll, failure) {
            (Some(poll), Failure::QuorumImpossible(it) | Failure::Overloaded(it)) => {
                phrase!(
                    "{node} needed {needed} of {n} votes, and gave up when too few replicas were left.",
                    node = poll.coordinator,
                    needed = it.needed,
                    n = it.asked
                )
            }
            (Some(poll), Failure::TimedOut(it) | Failure::NotProposed(it)) => {
                phrase!(
                    "{node} needed {needed} votes, and had {have} when it gave up.",
                    node = poll.coordinator,
                    needed = it.needed,
                    have = it.have
                )
            }
            _ => phrase!("The request failed: {failure}.", failure),
        };
        self.step(course.ended, course.client(), first);
        self.causes_of_failure(course, failure);
        if course.is_write() {
            self.leftovers(course, failure);
        }
    }

    /// Adds the steps that lead from a failure to its causes.
    pub fn causes_of_failure(&mut self, course: &Course, failure: Failure) {
        let is_by_rule = matches!(
            failure,
            Failure::Busy | Failure::Internal | Failure::NoResponse | Failure::ConnectionClosed
        );
        match failure {
            _ if course.rule().is_some() && (is_by_rule || course.hops.is_empty()) => {
                return self.by_rule(course);
            }
            _ if failure.is_throttling() => return self.throttled(course, failure),
            Failure::Locked => return self.locked(course),
            _ => {}
        }
        let before = self.steps.len();
        self.way(course);
        match &course.poll {
            Some(poll) if !poll.is_reached => self.votes(course, poll, failure),
            Some(_) => {}
            None => self.out_of_reach(course),
        }
        if self.has_leaders() {
            self.leadership(course);
        }
        self.note_queues();
        if self.steps[before..].iter().all(|it| it.causes.is_empty()) {
            self.slowest_legs(course, true);
        }
    }

    /// Adds the mishaps on the way from the client to the coordinator, and back.
    fn way(&mut self, course: &Course) {
        use MessageKind::{Forward, Reply, Request};
        let (past, by) = (self.past, course.ended);
        let is_coordinated = course.poll.is_some() && !self.has_leaders();
        for hop in course
            .hops
            .iter()
            .filter(|it| it.sent < by && matches!(it.kind, Request | Forward | Reply))
        {
            let Some((mishap, causes)) = past.mishap(hop, by) else {
                let Some((Address::Node(node), arrived)) = Some(hop.to).zip(hop.delivered()) else {
                    continue;
                };
                let has_replied = course.hops.iter().any(|it| {
                    it.from == hop.to
                        && it.sent > arrived
                        && it.sent < by
                        && matches!(it.kind, Reply | MessageKind::Elsewhere)
                });
                let (holdup, causes) = past.holdup(course, node, [arrived, by]);
                let sentence = match holdup {
                    Holdup::Stopped if !has_replied || hop.kind != Reply => holdup.phrase(node),
                    Holdup::QueueFull | Holdup::Queued if !is_coordinated => holdup.phrase(node),
                    _ => continue,
                };
                self.step(arrived, node, sentence).because(causes);
                continue;
            };
            let sentence = match (hop.kind, mishap, hop.to) {
                (Reply, ..) => {
                    phrase!("The response of {nodes} did not arrive in time.", nodes = hop.from)
                }
                // Another node was tried then.
                (_, Mishap::Refused, _) if is_coordinated => continue,
                (_, Mishap::UnderWay, _) if causes == [Cause::Slower] && self.has_leaders() => {
                    continue;
                }
                (_, _, to) => mishap.phrase(to),
            };
            self.step(hop.sent, if hop.kind == Reply { hop.from } else { hop.to }, sentence)
                .because(causes);
        }
    }

    fn votes(&mut self, course: &Course, poll: &Poll, failure: Failure) {
        let is_early = matches!(
            failure,
            Failure::QuorumImpossible(_) | Failure::Overloaded(_) | Failure::QueueFull
        );
        poll.missing().for_each(|replica| self.missing_vote(course, poll, replica, is_early));
        if poll.is_round {
            self.rivals(course);
        }
        let (have, needed) = (poll.counted.len() as u8, poll.needed);
        if poll.is_round || self.has_leaders() {
            let lesson = if self.has_leaders() { "leader-write" } else { "16-consensus" };
            return self
                .rule(lesson, phrase!("Consensus needs the votes of a majority of the replicas."));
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
                "A quorum of {needed} tolerates {spare} of {n} replicas without a vote.",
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
        // Its fate may be sealed after the decision.
        let mishap = |hop: &Hop| {
            past.mishap(hop, if only_faults { hop.end.map_or(by, Instant::of).max(by) } else { by })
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
            (hop.sent, mishap.phrase(hop.to), causes)
        } else if let Some(hop) = reply.filter(|it| it.kind != MessageKind::Overloaded) {
            match mishap(hop) {
                Some((Mishap::Lost, causes)) => {
                    (hop.sent, phrase!("The vote of {nodes} was lost.", nodes), causes)
                }
                mishap => (
                    hop.sent,
                    phrase!("The vote of {nodes} came too late.", nodes),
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
        if !(only_faults && causes == [Cause::Slower]) {
            self.step(instant, replica, sentence).because(causes);
        }
    }

    /// Names the faults that a request would have met next, if they alone leave too few replicas.
    fn out_of_reach(&mut self, course: &Course) {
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

    /// Says where a failed write is stored.
    fn leftovers(&mut self, course: &Course, failure: Failure) {
        let (mut nodes, mut first) = (Vec::new(), None);
        let is_hint = |note: &Note| matches!(note, Note::KeepsHint { .. });
        let all = || notes(&course.events).filter(|it| stored(it.2).is_some());
        let has_copies = all().any(|it| !is_hint(it.2));
        for (at, node, _) in all().filter(|it| is_hint(it.2) != has_copies) {
            add_new(&mut nodes, node);
            first.get_or_insert((at, node));
        }
        match first {
            _ if !failure.leaves_write_unknown() => self.steps[0].and(phrase!("Nothing was written.")),
            Some((at, node)) => self.step(at, node, phrase!("The write is stored on {nodes} nevertheless. Nothing takes it back, so a later read can return it.", nodes)),
            None => self.steps[0].and(phrase!("The client cannot know whether the write was stored.")),
        };
    }

    pub fn by_rule(&mut self, course: &Course) {
        let is_it = |it: &Command| Some(it.to_string().as_str()) == course.rule();
        let is_rule = |it: &Command| matches!(it, Command::Fail(_) | Command::Stale(..));
        let rule = self
            .past
            .latest(course.ended, is_it)
            .or_else(|| self.past.latest(course.ended, is_rule));
        let sentence = phrase!(
            "The rule “{rule}” chose the response, and not the nodes.",
            rule = course.rule().unwrap_or_default().to_owned()
        );
        self.step(course.began, course.client(), sentence)
            .because([rule.map_or(Cause::Forgotten, Cause::from)]);
    }

    fn throttled(&mut self, course: &Course, failure: Failure) {
        let (past, table) = (self.past, course.sent.key.table().to_string());
        let (sentence, cause, lesson) = match failure {
            Failure::PartitionThrottled(_) => (
                phrase!(
                    "The requests before it had used up this second's units of one partition of {table}.",
                    table
                ),
                setting("partition_writes", past.config_at(course.began).modes.partition_writes),
                "hot-partition",
            ),
            _ => (
                phrase!(
                    "The requests before it had used up the provisioned capacity of {table}, or of its index.",
                    table
                ),
                setting("throttling", "on"),
                "keys-and-cost",
            ),
        };
        self.step(course.began, course.client(), sentence)
            .because([cause])
            .because(past.traffic(lately(course.began)));
        self.rule(
            lesson,
            phrase!("A request beyond the limit is refused before any replica sees it."),
        );
    }

    fn locked(&mut self, course: &Course) {
        let mut earlier = self.past.requests([self.past.start(), course.ended]);
        let holder = earlier.rfind(|(id, it)| {
            *id != course.request
                && matches!(it.action, Action::Transact(_))
                && it.keys().any(|key| course.sent.keys().any(|own| own == key))
        });
        let crash = self.past.latest(course.ended, |it| *it == Command::CrashCoordinators);
        let Some((holder, sent)) = holder else {
            self.steps[0].because([Cause::Forgotten]);
            return;
        };
        let crash = crash
            .filter(|it| self.past.requests([it.began, course.ended]).all(|it| it.0 != holder));
        let sentence = phrase!(
            "A transaction of {client} had locked the item, and had not finished.",
            client = sent.client
        );
        self.step(course.ended, course.client(), sentence)
            .because([Cause::Request(holder)])
            .because(blamed(crash));
        self.rule(
            "transactions",
            phrase!("A transaction locks its items until it commits or is cancelled."),
        );
    }

    /// Explains a transaction by the first of its steps that went wrong.
    fn cancelled(&mut self, course: &Course) {
        let past = self.past;
        let is_in_ledger =
            |key: &ItemKey| past.world.tables().all(|it| key.table().home() != it.name.as_str());
        let steps =
            past.requests(course.span()).filter(|(_, it)| it.client == ClientId::TRANSACTIONS);
        let mut steps = steps.filter(|(_, it)| {
            course.sent.keys().any(|key| *key == it.key) || is_in_ledger(&it.key)
        });
        let wrong = steps.find_map(|(id, _)| {
            past.course(id).filter(|it| {
                matches!(
                    it.answer,
                    Answer::Failed(_) | Answer::ConditionFailed { .. } | Answer::Rejected { .. }
                )
            })
        });
        let Some(step) = wrong else {
            let crash = past.during(course.span(), |it| {
                it.command == Command::CrashCoordinators && it.began > course.began
            });
            let sentence = phrase!("The transaction did not finish.");
            self.step(course.ended, course.client(), sentence).because(or_slower(blamed(crash)));
            return;
        };
        let sentence = phrase!(
            "The transaction could not do its step on {item}.",
            item = step.sent.key.to_string()
        );
        self.step(course.ended, course.client(), sentence);
        self.rule("transactions", phrase!("A transaction writes all its items, or none."));
        match (step.answer, past.judge(&step)) {
            (Answer::Failed(failure), _) => self.causes_of_failure(&step, *failure),
            (_, Finding::Refused(writer)) => self.refused(&step, writer.as_ref()),
            _ => {}
        }
        self.ideas.clear();
    }
}
