//! Why no repair has brought a write to a replica, and how one has spread a version.

use super::cause::{named_by, setting};
use super::course::{Course, found};
use super::delivery::Mishap;
use super::inquiry::{Change, Inquiry};
use super::past::Write;
use super::phrase::phrase;
use crate::account::Instant;
use ringscope_engine::base::NodeId;
use ringscope_engine::causality::Stamp;
use ringscope_engine::protocol::{Address, Answer, Cause, MessageKind, Note};
use ringscope_engine::sim::{EventKind, Gap};

impl Inquiry<'_, '_> {
    /// Says what had become of the hint for a replica by an instant.
    pub fn hint(&mut self, nodes: NodeId, by: Instant, written: &Course) {
        let past = self.past;
        let Some(coordinator) = written.account.coordinator.filter(|it| *it != nodes) else {
            return;
        };
        let noted = || written.notes().take_while(|(at, ..)| *at <= by);
        let kept = noted()
            .find(|(.., note)| matches!(note, Note::KeepsHint { owner, .. } if *owner == nodes));
        let asked = noted().filter(
            |(.., note)| matches!(note, Note::Substituted { owner, .. } if *owner == nodes),
        );
        let given_up = noted()
            .find(|(.., note)| matches!(note, Note::Voted { replica, .. } if *replica == nodes));
        let stop = past
            .stops(coordinator, [written.coordinated(), given_up.map_or(by, |(at, ..)| at)])
            .next();
        if let Some((at, keeper, _)) = kept {
            self.kept_hint(nodes, keeper, [at, by]);
        } else if let Some((at, ..)) = asked.last() {
            let arrow = written.arrows().find(|it| it.sent > at && it.hint == Some(nodes));
            let causes = arrow.and_then(|it| Mishap::of(it, by)).map(|it| it.causes);
            let sentence =
                phrase!("The hint for {nodes} had not reached a node that could store it.", nodes)
                    .or(phrase!(
                        "The hints for {nodes} had not reached a node that could store them."
                    ));
            self.step(at, coordinator, sentence).because(causes.into_iter().flatten());
        } else if !past.config_at(written.began).modes.handoff.is_on() {
            self.ideas.push(Change::Mode("handoff", "on"));
            let sentence =
                phrase!("No hint was left for {nodes}, because hinted handoff was off.", nodes);
            self.step(written.coordinated(), coordinator, sentence)
                .because([setting("handoff", "off")]);
        } else if let Some((at, ..)) = given_up.filter(|_| stop.is_none()) {
            self.step(
                at,
                coordinator,
                phrase!("No other node was available to store a hint for {nodes}.", nodes),
            );
        } else {
            let sentence = phrase!(
                "There was no hint for {nodes}: {node} creates one only after its timeout.",
                node = coordinator,
                nodes
            );
            self.step(stop.map_or(written.ended, Instant::of), coordinator, sentence)
                .because(named_by(stop));
        }
    }

    /// Says why a hint that a node has stored at the beginning of a span was not delivered in it.
    fn kept_hint(&mut self, nodes: NodeId, node: NodeId, span: [Instant; 2]) {
        let past = self.past;
        if let Some(erasure) = past.erasure(node, span) {
            let sentence =
                phrase!("The hint for {nodes} was lost with the disk of {node}.", nodes, node)
                    .or(phrase!("The hints for {nodes} were lost with the disk of {node}."));
            self.step(Instant::of(erasure), node, sentence).because(named_by([erasure]));
            return;
        }
        let runs_again = |it: &EventKind| matches!(*it, EventKind::Restarted { node: it, .. } | EventKind::Resumed { node: it, .. } if it == node);
        let since = past.matching(span, runs_again).next_back().map_or(span[0], Instant::of);
        let is_handoff =
            |kind, ends| kind == MessageKind::Handoff && ends == [node, nodes].map(Address::Node);
        let mut causes =
            [named_by(past.stops(node, [since, span[1]])), past.stopped(span, is_handoff)].concat();
        // A fault of the replica alone is named where the write missed it.
        causes.retain(|it| !self.has_named(it));
        let sentence = phrase!("The hint for {nodes} was stored, but not delivered yet.", nodes)
            .or(phrase!("The hints for {nodes} were stored, but not delivered yet."));
        self.step(span[0], node, sentence).because(causes);
    }

    /// Adds to the last step that anti-entropy has not helped either.
    pub fn not_repaired(&mut self, by: Instant) {
        let interval = self.past.config_at(by).modes.anti_entropy.0;
        let Some(step) = self.steps.last_mut() else { return };
        step.remark = Some(match interval {
            Some(span) => {
                phrase!(
                    "Anti-entropy runs every {span}, and had not brought the write either.",
                    span
                )
            }
            None => phrase!("Anti-entropy was off."),
        });
        step.because(interval.is_none().then(|| setting("anti_entropy", "off")));
    }

    /// Explains a deleted item that is back, because a grace period has ended its tombstone.
    pub fn resurrected(&mut self, read: &Course, write: &Write, written: &Course) {
        let past = self.past;
        self.responses(read);
        self.acknowledgements(written, write);
        let drops = past.notes([write.began, read.ended]).filter(
            |(.., note)| matches!(note, Note::GraceEnded { key, .. } if *key == write.sent.key),
        );
        let drops: Vec<(Instant, NodeId)> = drops.map(|(at, node, _)| (at, node)).collect();
        let Some(&(dropped, _)) = drops.first() else { return self.end_chain(2) };
        let copies = past.copies(write, read.ended);
        let replicas = written.account.ballots.iter().map(|it| it.owner);
        for replica in replicas.filter(|it| copies.iter().all(|copy| copy.node != *it)) {
            self.undelivered(replica, dropped, write, written, false);
        }
        let grace = past.config_at(dropped).modes.grace;
        for (at, nodes) in drops {
            let span = grace.0.unwrap_or_default();
            let sentence = phrase!(
                "After the grace period of {span}, the tombstone was dropped on {nodes}.",
                span,
                nodes
            );
            self.step(at, nodes, sentence).because([setting("grace", grace)]);
        }
        if let Answer::Read { stamp: Some(stamp), .. } = read.answer {
            self.spread(read, &[*stamp], dropped);
        }
        self.ideas.insert(0, Change::Mode("grace", "off"));
        self.rule_of_gap(Gap::GracePeriod);
    }

    /// Says which repairs since an instant have given a version to the replicas that answered a read.
    pub fn spread(&mut self, read: &Course, stamps: &[Stamp], since: Instant) {
        let (readers, value) = (read.reading().voters(), found(read.answer));
        for (at, nodes, note) in
            self.past.notes([since, read.began]).filter(|(_, node, _)| readers.contains(node))
        {
            let Note::Applied { stamp, cause, .. } = note else { continue };
            let value = value.clone();
            let sentence = match cause {
                _ if !stamps.contains(stamp) => continue,
                Cause::Repair => {
                    phrase!("Read repair copied this version ({value}) to {nodes}.", value, nodes)
                }
                Cause::Handoff => {
                    phrase!(
                        "Hinted handoff copied this version ({value}) to {nodes}.",
                        value,
                        nodes
                    )
                }
                Cause::AntiEntropy => {
                    phrase!("Anti-entropy copied this version ({value}) to {nodes}.", value, nodes)
                }
                Cause::Stream => {
                    phrase!(
                        "A change of the ring copied this version ({value}) to {nodes}.",
                        value,
                        nodes
                    )
                }
                Cause::Write | Cause::Round | Cause::Index | Cause::Expiry => continue,
            };
            self.step(at, nodes, sentence);
        }
    }
}
