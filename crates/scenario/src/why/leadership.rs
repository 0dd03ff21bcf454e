//! With leaders: why a partition had no leader that could serve, and why a follower is behind.

use super::cause::{Cause, blamed, named_by, or_not_found, setting};
use super::course::Course;
use super::delivery::{Mishap, lately};
use super::inquiry::{Change, Inquiry};
use super::past::Past;
use super::phrase::{Phrase, phrase};
use crate::account::{Arrows, Instant, QuorumState};
use ringscope_engine::base::{NodeId, RequestId};
use ringscope_engine::partition::{News, PartitionId, StepDown};
use ringscope_engine::protocol::{Address, MessageKind, Note};
use ringscope_engine::sim::{Command, Event, EventKind};

impl<'a> Past<'a> {
    fn partition_of(&self, course: &Course) -> Option<PartitionId> {
        Some(self.world.directory().of_item(&course.sent.key)?.id)
    }

    /// Returns the decisions of the replicas of a request's partition in a span.
    pub fn news(
        &self,
        course: &Course,
        span: [Instant; 2],
    ) -> impl DoubleEndedIterator<Item = (&'a Event, NodeId, &'a News)> {
        let own = self.partition_of(course);
        self.events(span).iter().filter_map(move |event| match &event.kind {
            EventKind::Noted { node, note: Note::Partition { partition, news } }
                if Some(*partition) == own =>
            {
                Some((*event, *node, news))
            }
            _ => None,
        })
    }

    /// Returns the commands that have erased the disks of these nodes, unless they are rebuilt by then.
    pub fn lost_disks(&self, nodes: &[NodeId], by: Instant) -> Vec<Cause> {
        let wipes = self.matching(
            [self.start(), by],
            |it| matches!(it, EventKind::Wiped { node, .. } if nodes.contains(node)),
        );
        named_by(wipes.filter(|wipe| {
            let EventKind::Wiped { node, .. } = wipe.kind else { return false };
            !self
                .notes([Instant::of(wipe), by])
                .any(|(_, it, note)| it == node && *note == Note::Rebuilt)
        }))
    }

    /// Returns the faults that have kept the partition of a request from having a leader that can serve:
    /// those that have stopped the messages of its replicas since the election began.
    pub fn disturbances(&self, course: &Course, until: Instant) -> Vec<Cause> {
        use MessageKind::{
            Append, AppendAck, AskHealth, AskVote, Health, Heartbeat, HeartbeatAck, TakeOver, Vote,
        };
        let replicas = self.world.owners(&course.sent.key);
        let earlier = Vec::from_iter(self.news(course, [lately(course.began)[0], until]));
        let served = earlier.iter().rposition(|(event, _, news)| {
            Instant::of(event) < course.began && matches!(news, News::Serves { .. })
        });
        let election = &earlier[served.map_or(0, |at| at + 1)..];
        let first = election.iter().find(|(.., news)| {
            matches!(news, News::AsksPeers | News::Stands { .. } | News::StepsDown { .. })
        });
        let span =
            [first.map_or(course.began, |(event, ..)| Instant::of(event).min(course.began)), until];
        let is_among_them = |kind, ends: [Address; 2]| {
            matches!(
                kind,
                Append
                    | AppendAck
                    | Heartbeat
                    | HeartbeatAck
                    | AskHealth
                    | Health
                    | AskVote
                    | Vote
                    | TakeOver
            ) && ends.iter().all(|end| replicas.iter().any(|it| *end == (*it).into()))
        };
        let mut causes =
            [self.stopped(span, is_among_them), self.lost_disks(replicas, until)].concat();
        causes.extend(named_by(
            election
                .iter()
                .filter(|(.., news)| matches!(news, News::HandsOver { .. }))
                .map(|(event, ..)| *event),
        ));
        if causes.is_empty() {
            // The election may have begun because the messages before it were stopped, or too slow.
            let before = [lately(span[0])[0], until];
            causes = self.delayed(span, is_among_them);
            let last = self.stopped(before, is_among_them).pop().filter(|_| first.is_some());
            causes.extend(last.filter(|_| causes.is_empty()));
        }
        causes
    }
}

impl Inquiry<'_, '_> {
    /// Adds the state of the election at the end of a request that needed a leader.
    pub fn leadership(&mut self, course: &Course) {
        let past = self.past;
        let Some(partition) = past.world.directory().of_item(&course.sent.key) else { return };
        let was_served = matches!(course.account.standing, QuorumState::Reached { .. });
        if was_served || !(course.is_write() || course.is_consistent()) {
            return;
        }
        let is_turn = |news: &News| {
            matches!(
                news,
                News::Elected { .. }
                    | News::Serves { .. }
                    | News::Stands { .. }
                    | News::StepsDown { .. }
            )
        };
        let last = past.news(course, lately(course.ended)).rfind(|(.., news)| is_turn(news));
        let mut causes = past.disturbances(course, course.ended);
        causes.retain(|it| !self.has_named(it));
        let lease = past.config_at(course.began).modes.lease;
        let (instant, place, sentence) = match last
            .map(|(event, node, news)| (Instant::of(event), node, news))
        {
            Some((at, node, News::Elected { wait, .. }))
                if wait.0 > 0 && at.at + *wait > course.began.at =>
            {
                causes.push(setting("lease", lease));
                let sentence = phrase!(
                    "{node} was elected, and had to wait {span} for the end of the old leader's lease.",
                    node,
                    span = *wait
                );
                (at, node, sentence)
            }
            Some((at, node, News::Serves { .. })) if at > course.began => (
                at,
                node,
                phrase!("{node} became the leader only while the request was under way.", node),
            ),
            Some((at, node, News::Stands { .. } | News::Elected { .. })) => {
                (at, node, phrase!("{node} stood for election, and could not lead yet.", node))
            }
            Some((at, node, News::StepsDown { why, .. })) => (at, node, stepped_down(node, *why)),
            // Faults among the replicas explain nothing if the request has not reached any of them.
            _ if causes.is_empty()
                || !course.arrows().any(|it| {
                    it.delivered().is_some()
                        && partition.nodes.iter().any(|node| it.to == (*node).into())
                }) =>
            {
                return;
            }
            _ if self.steps.iter().any(|it| !it.causes.is_empty())
                && course.account.coordinator.is_none()
                && course.notes().next().is_none() =>
            {
                return;
            }
            _ => {
                let sentence = phrase!(
                    "No leader among {nodes} reached a majority.",
                    nodes = partition.nodes.clone()
                );
                (course.began, partition.leader, sentence)
            }
        };
        self.step(instant, place, sentence).because(causes);
        self.rule(
            "leader-failover",
            phrase!("A write or a strongly consistent read needs a leader, and a leader needs a majority."),
        );
    }

    /// Returns the faults that have kept entries before that of a write from a follower. It takes entries
    /// only in the order of the log.
    pub fn behind(&self, write: &Course, follower: NodeId, by: Instant) -> Vec<Cause> {
        let (past, Some(partition)) = (self.past, self.past.partition_of(write)) else {
            return Vec::new();
        };
        let is_in_log =
            |key| past.world.directory().of_item(key).is_some_and(|it| it.id == partition);
        let requests = past.requests([past.start(), write.coordinated()]);
        let earlier: Vec<RequestId> = requests
            .filter(|(id, it)| *id != write.request && is_in_log(&it.key))
            .map(|(id, _)| id)
            .collect();
        let is_earlier = |request: Option<RequestId>| {
            request.is_some_and(|it| earlier.binary_search(&it).is_ok())
        };
        let caught_up =
            past.notes([past.start(), by]).rev().find_map(|(at, node, note)| match *note {
                _ if node != follower => None,
                Note::Applied { request, .. } if is_earlier(request) => {
                    Some((past.start(), request))
                }
                Note::Partition { partition: it, news: News::Copied { .. } } if it == partition => {
                    Some((at, None))
                }
                _ => None,
            });
        let (since, applied) = caught_up.unwrap_or((past.start(), None));
        let is_entry = |kind: &EventKind| {
            kind.message_kind() == Some(MessageKind::Append)
                && kind.request() > applied
                && is_earlier(kind.request())
        };
        let entries = Arrows::from_iter(past.matching([since, by], is_entry));
        let lacking =
            entries.iter().filter(|it| it.to == follower.into() && Mishap::of(it, by).is_some());
        blamed(
            lacking.flat_map(|it| {
                if it.stopped_by.is_empty() { &it.delayed_by } else { &it.stopped_by }
            }),
        )
    }

    /// Explains a strongly consistent read that a former leader has answered.
    pub fn former_leader(&mut self, read: &Course) {
        let (past, nodes) = (self.past, read.account.voters());
        let Some(place) = nodes.first().copied() else { return };
        let modes = past.config_at(read.began).modes;
        if !modes.lease.is_on() {
            let sentence = phrase!(
                "Without a lease, {nodes} answered although another node was the leader already.",
                nodes
            );
            self.step(read.ended, place, sentence).because([setting("lease", "off")]);
            self.ideas.push(Change::Mode("lease", "2s"));
            return;
        }
        let election = past.news(read, lately(read.ended)).map(|(event, ..)| event);
        let mut drifts = named_by(read.events.iter().copied().chain(election));
        drifts.retain(|cause| {
            cause.is(
                |it| matches!(it, Command::SetClock { drift_ppm: Some(drift), .. } if *drift != 0),
            )
        });
        let sentence = phrase!(
            "By its own clock, {nodes} still had the lease. Another node was the leader already.",
            nodes
        );
        let margin = (!drifts.is_empty()).then(|| setting("margin", modes.margin));
        self.step(read.ended, place, sentence).because(or_not_found(drifts)).because(margin);
    }
}

fn stepped_down(node: NodeId, why: Option<StepDown>) -> Phrase {
    match why {
        Some(StepDown::NoMajority) => {
            phrase!("{node} had stopped leading, because it no longer heard from a majority.", node)
        }
        Some(StepDown::HigherTerm) => {
            phrase!("{node} had stopped leading, because another node had begun an election.", node)
        }
        Some(StepDown::Handover) => {
            phrase!("{node} had stopped leading, so that another node could take over.", node)
        }
        None => phrase!("{node} had stopped leading.", node),
    }
}

pub(super) fn lacks_entries(nodes: NodeId) -> Phrase {
    phrase!("{nodes} still lacked earlier entries of the log, and takes them only in order.", nodes)
        .or(phrase!(
            "{nodes} still lacked earlier entries of the log, and take them only in order."
        ))
}
