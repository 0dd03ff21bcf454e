//! A read that lacks an acknowledged write: which replicas answered, and why each lacks it.

use super::cause::{Cause, blamed, setting};
use super::course::{Course, Hop, found, notes};
use super::delivery::{Mishap, or_slower};
use super::inquiry::{Change, Inquiry};
use super::interventions::Instant;
use super::past::Write;
use super::phrase::phrase;
use ringscope_engine::base::NodeId;
use ringscope_engine::protocol::{Action, Address, Answer, MessageKind, Note};
use ringscope_engine::sim::Command;

impl Inquiry<'_, '_> {
    /// Returns whether the write is a delete, whose tombstones were dropped.
    pub fn missed(&mut self, read: &Course, write: &Write) -> bool {
        self.responses(read);
        let Some(written) = self.follow(write.request) else { return false };
        self.acknowledgements(&written, write);
        if self.resurrected(read, write, &written) {
            return true;
        }
        let owners = self.past.world.owners(&write.sent.key);
        let is_scan = matches!(&read.sent.action, Action::Page(page) if page.is_scan());
        for replica in read.counted().into_iter().filter(|it| !is_scan || owners.contains(it)) {
            self.lacks(replica, read, write, &written);
        }
        self.out_of_reach_of(read, &written);
        match self.has_leaders() {
            true => self.missed_with_leaders(read),
            false => self.missed_with_quorums(read, &written),
        }
        false
    }

    /// Adds the first step about a read: who answered, and with what.
    pub fn responses(&mut self, read: &Course) {
        let nodes = read.counted();
        let response = match read.answer {
            Answer::Page(_) => phrase!("The items came from {nodes}.", nodes),
            answer @ Answer::Siblings { .. } if nodes.len() > 1 => phrase!(
                "The responses from {nodes} were merged: {value}.",
                nodes,
                value = found(answer)
            ),
            answer => phrase!("Response from {nodes}: {value}.", nodes, value = found(answer))
                .or(phrase!("Of the responses from {nodes}, the newest counts: {value}.")),
        };
        let has_leaders = self.has_leaders();
        let waited = read.poll.as_ref().and_then(|poll| match poll.replicas.len() {
            _ if has_leaders && is_consistent(read) => {
                Some(phrase!("The read was strongly consistent, so only a leader could answer."))
            }
            _ if has_leaders => Some(phrase!(
                "The read was eventually consistent, so any one replica could answer."
            )),
            _ if poll.is_round => Some(phrase!("The read took a round of consensus.")),
            _ if matches!(read.answer, Answer::Page(_)) => None,
            1 => Some(phrase!("The read asked only one replica.")),
            n => Some(phrase!(
                "The read waited for {r} of {n} replicas (R = {r}).",
                r = poll.needed,
                n
            )),
        });
        let response =
            if read.poll.is_some() { response } else { phrase!("The table has no items yet.") };
        self.step(read.ended, read.client(), response).sentences.splice(..0, waited);
    }

    fn acknowledgements(&mut self, written: &Course, write: &Write) {
        let Some(poll) = &written.poll else { return };
        let (value, nodes, w) = (write.content(), poll.counted.clone(), poll.needed);
        let sentence = match poll.is_round || self.has_leaders() {
            true => phrase!("The newer write ({value}) was acknowledged by {nodes}.", value, nodes),
            false => phrase!(
                "The newer write ({value}) was acknowledged by {nodes} (W = {w}).",
                value,
                nodes,
                w
            ),
        };
        let step = self.step(written.ended, written.client(), sentence);
        for (node, owner) in poll.fallbacks.iter().filter(|it| poll.counted.contains(&it.0)) {
            step.and(phrase!(
                "The vote of {node} was only a hint for {owner}.",
                node = *node,
                owner = *owner
            ));
            step.because([setting("quorum", "sloppy")]);
        }
    }

    /// Names the faults that have kept a read from the replicas which had acknowledged a write.
    fn out_of_reach_of(&mut self, read: &Course, written: &Course) {
        let Some(poll) = read.poll.as_ref().filter(|_| !self.has_leaders()) else { return };
        for nodes in
            written.counted().into_iter().filter(|it| poll.missing().any(|node| node == *it))
        {
            let faults = blamed(self.past.between([poll.coordinator, nodes], read.span()));
            if !faults.is_empty() {
                self.step(
                    poll.began,
                    nodes,
                    phrase!("The read could not get the newer version from {nodes}.", nodes),
                )
                .because(faults);
            }
        }
    }

    /// Says why a replica that has answered a read lacks a write.
    pub fn lacks(&mut self, replica: NodeId, read: &Course, write: &Write, written: &Course) {
        let (past, by) = (self.past, read_at(read, replica));
        if let Some(owner) = read.poll.as_ref().and_then(|it| it.replaced_by(replica)) {
            let faults = past.interventions.before(by);
            let coordinator = read.poll.as_ref().map_or(replica, |it| it.coordinator);
            let fault = faults.filter(|it| it.stops(owner) || it.cuts(owner, coordinator)).take(1);
            let now = past.between([coordinator, owner], read.span());
            let sentence = phrase!(
                "{node} is no replica, and answered in the place of {owner}.",
                node = replica,
                owner
            );
            let causes = if now.is_empty() { blamed(fault) } else { blamed(now) };
            self.step(by, replica, sentence).because(causes).because([setting("quorum", "sloppy")]);
            return self.undelivered(owner, by, write, written, true);
        }
        let copies = past.copies(write, by);
        let Some((stored, ..)) = copies.iter().rfind(|it| it.1 == replica) else {
            return self.undelivered(replica, by, write, written, false);
        };
        let loses = |it: &Command| match it {
            Command::Wipe(node) => *node == replica,
            // A follower learns again from its leader which entries are committed.
            Command::Crash(node) => *node == replica && self.has_leaders(),
            _ => false,
        };
        let loss = past.latest(by, loses).filter(|it| it.began > *stored);
        let loss = loss.or_else(|| past.latest(by, |it| matches!(it, Command::ChangeTopology(_))));
        let sentence =
            phrase!("The write had reached {nodes}, but was lost there.", nodes = replica);
        self.step(loss.map_or(*stored, |it| it.began), replica, sentence)
            .because(or_slower(blamed(loss)));
    }

    /// Says what became of a write on its way to a replica, and of its hint. With `only_faults`, a
    /// write that was merely slow is left out.
    pub fn undelivered(
        &mut self,
        replica: NodeId,
        by: Instant,
        write: &Write,
        written: &Course,
        only_faults: bool,
    ) {
        use MessageKind::{Accept, Append, Chosen, Commit, Write};
        let (past, nodes) = (self.past, replica);
        let Some(poll) = &written.poll else { return };
        let carries = |it: &&Hop| {
            it.to == Address::Node(replica)
                && matches!(it.kind, Write | Accept | Chosen | Append | Commit)
        };
        let hops: Vec<&Hop> = written.hops.iter().filter(carries).collect();
        let mishap =
            hops.iter().find_map(|hop| Some((hop.stopped().min(by), past.mishap(hop, by)?)));
        let is_under_way = matches!(mishap, Some((_, (Mishap::UnderWay, _))));
        let arrived = hops.iter().filter_map(|it| it.delivered()).next_back();
        let (instant, sentence, mut causes) = match (mishap, arrived) {
            (Some((sent, (mishap, causes))), _) => (sent, mishap.phrase(replica.into()), causes),
            _ if !poll.replicas.contains(&replica) => {
                let causes = match write.sent.overrides.n {
                    Some(n) => vec![setting("n", n)],
                    None => or_slower(blamed(
                        past.latest(by, |it| matches!(it, Command::ChangeTopology(_))),
                    )),
                };
                (
                    poll.began,
                    phrase!("The write was not sent to {nodes}: it went to other replicas.", nodes),
                    causes,
                )
            }
            _ if self.has_leaders() || poll.is_round => {
                let sentence = phrase!("The news of its success had not reached {nodes}.", nodes);
                (poll.decided.unwrap_or(poll.began), sentence, vec![Cause::Slower])
            }
            (None, None) if replica != poll.coordinator => {
                let last = past
                    .interventions
                    .before(poll.began)
                    .find(|it| it.stops(replica) || it.cuts(replica, poll.coordinator));
                let sentence = phrase!(
                    "The write was not sent to {nodes}, because of a suspected failure.",
                    nodes
                );
                (poll.began, sentence, or_slower(blamed(last)))
            }
            (None, arrived) => {
                let arrived = arrived.unwrap_or(poll.began);
                let (holdup, causes) = past.holdup(written, replica, [arrived, by]);
                (arrived, holdup.phrase(replica), causes)
            }
        };
        // A leader keeps trying, and so does a round.
        if self.has_leaders() || poll.is_round || hops.is_empty() {
            let span = [poll.began, by];
            let mut faults = past.between([poll.coordinator, replica], span);
            faults.extend(past.during(span, |it| {
                it.slows(replica) || it.delays(poll.coordinator.into(), replica.into())
            }));
            if faults.is_empty() && hops.is_empty() {
                faults.extend(
                    past.interventions
                        .before(by)
                        .find(|it| it.stops(replica) || it.cuts(poll.coordinator, replica)),
                );
            }
            causes.retain(|it| faults.is_empty() || *it != Cause::Slower);
            causes.extend(blamed(faults));
        }
        let is_slower = causes == [Cause::Slower];
        if !(is_slower && only_faults) {
            self.step(instant, replica, sentence).because(causes);
        }
        if !is_slower && !is_under_way && !self.has_leaders() && !poll.is_round {
            self.hint(replica, by, written);
            self.not_repaired(by);
        }
    }

    fn missed_with_leaders(&mut self, read: &Course) {
        if !is_consistent(read) {
            self.steps[0].because([setting("consistent", false)]);
            self.ideas.push(Change::Consistent);
            return self.rule(
                "leader-write",
                phrase!(
                    "A follower can be behind its leader. A strongly consistent read asks the \
                     leader."
                ),
            );
        }
        let owners = self.past.world.owners(&read.sent.key);
        let clocks = self.past.interventions.before(read.ended);
        let clocks = clocks.filter(|it| owners.iter().any(|node| it.sets_clock_of(*node)));
        let sentence = phrase!(
            "By its own clock, {nodes} still had the lease. Another node was the leader already.",
            nodes = read.counted()
        );
        let modes = self.past.config_at(read.began).modes;
        let place = read.poll.as_ref().map_or(read.client(), |it| it.coordinator.into());
        self.step(read.ended, place, sentence)
            .because(blamed(clocks))
            .because([setting("margin", modes.margin)]);
        self.rule(
            "leader-failover",
            phrase!("A lease is only safe while clocks run at nearly the same speed."),
        );
    }

    fn missed_with_quorums(&mut self, read: &Course, written: &Course) {
        let Some((poll, write)) = read.poll.as_ref().zip(written.poll.as_ref()) else { return };
        let config = self.past.config_at(read.began);
        let (n, w) = (config.n, write.needed);
        let r = match read.answer {
            Answer::Page(_) => read.sent.overrides.r.unwrap_or(config.r),
            _ => poll.needed,
        };
        if r + w <= n {
            self.steps[0]
                .because([setting("r", r)])
                .because(read.sent.overrides.n.map(|n| setting("n", n)));
            if let Some(acknowledgements) = self.steps.get_mut(1) {
                acknowledgements.because([setting("w", w)]);
            }
            self.rule(
                "04-overlap",
                phrase!(
                    "R + W = {sum} is not more than N = {n}, so a read can miss a write.",
                    sum = r + w,
                    n
                ),
            );
            let majority = n / 2 + 1;
            self.ideas.insert(0, Change::Quorums { r: Some(n - w + 1), w: None });
            if w < majority {
                self.ideas.insert(1, Change::Quorums { r: Some(majority), w: Some(majority) });
            }
        } else if !poll.fallbacks.is_empty() || !write.fallbacks.is_empty() {
            self.rule(
                "06-sloppy-quorum",
                phrase!(
                    "A sloppy quorum counts other nodes than the replicas, so R + W > N promises \
                     no overlap."
                ),
            );
            self.ideas.insert(0, Change::Mode("quorum", "strict"));
        } else {
            self.rule(
                "04-overlap",
                phrase!(
                    "R + W > N keeps its promise only while the replicas keep what they have \
                     acknowledged."
                ),
            );
        }
    }
}

pub(super) fn is_consistent(read: &Course) -> bool {
    match &read.sent.action {
        Action::Page(page) => page.is_consistent(),
        action => *action == Action::GetConsistent,
    }
}

/// Returns when a replica read its copy.
pub(super) fn read_at(read: &Course, replica: NodeId) -> Instant {
    let is_result = |it: &&Hop| {
        it.from == Address::Node(replica)
            && matches!(it.kind, MessageKind::ReadResult | MessageKind::Page)
    };
    let own = notes(&read.events).find(|(_, node, note)| {
        *node == replica
            && match note {
                Note::Voted { replica: it, .. } | Note::ToldPart { replica: it, .. } => {
                    *it == replica
                }
                note => matches!(note, Note::ReadsPart { .. }),
            }
    });
    read.hops.iter().find(is_result).map(|it| it.sent).or(own.map(|it| it.0)).unwrap_or(read.ended)
}
