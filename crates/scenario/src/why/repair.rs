//! Why no repair has brought a write to a replica, and how one has spread a version.

use super::cause::{blamed, setting};
use super::course::{Course, found, notes};
use super::delivery::separates;
use super::inquiry::{Change, Inquiry};
use super::interventions::Instant;
use super::past::Write;
use super::phrase::phrase;
use ringscope_engine::base::NodeId;
use ringscope_engine::causality::Stamp;
use ringscope_engine::protocol::{Address, Answer, Cause, MessageKind, Note};

impl Inquiry<'_, '_> {
    /// Says what had become of the hint for a replica by an instant.
    pub fn hint(&mut self, replica: NodeId, by: Instant, written: &Course) {
        let (past, nodes) = (self.past, replica);
        let Some(poll) = written.poll.as_ref().filter(|it| it.coordinator != replica) else {
            return;
        };
        let coordinator = poll.coordinator;
        let noted = || notes(&written.events).take_while(|it| it.0 <= by);
        let kept =
            noted().find(|it| matches!(it.2, Note::KeepsHint { owner, .. } if *owner == replica));
        let asked = noted().filter_map(|(at, _, note)| match note {
            Note::Substituted { owner, fallback, .. } if *owner == replica => Some((at, *fallback)),
            _ => None,
        });
        let given_up =
            noted().find(|it| matches!(it.2, Note::Voted { replica: it, .. } if *it == replica));
        if let Some((at, keeper, _)) = kept {
            let sentence =
                phrase!("The hint for {nodes} was stored, but not delivered yet.", nodes)
                    .or(phrase!("The hints for {nodes} were stored, but not delivered yet."));
            // A fault of the replica alone is named where the write missed it.
            let faults = past.during([at, by], |it| separates(it, &[keeper, replica]));
            let causes: Vec<_> =
                blamed(faults).into_iter().filter(|it| !self.has_named(it)).collect();
            self.step(at, keeper, sentence).because(causes);
        } else if let Some((at, fallback)) = asked.last() {
            let hop = written.hops.iter().find(|it| {
                it.sent > at && it.kind == MessageKind::Write && it.to == Address::Node(fallback)
            });
            let causes = match hop.and_then(|it| past.mishap(it, by)) {
                Some((_, causes)) => causes,
                None => past.holdup(written, fallback, [at, by]).1,
            };
            self.step(
                at,
                coordinator,
                phrase!("The hint for {nodes} had not reached a node that could store it.", nodes)
                    .or(phrase!(
                        "The hints for {nodes} had not reached a node that could store them."
                    )),
            )
            .because(causes);
        } else if !past.config_at(poll.began).modes.handoff.is_on() {
            self.ideas.push(Change::Mode("handoff", "on"));
            let sentence =
                phrase!("No hint was left for {nodes}, because hinted handoff was off.", nodes);
            self.step(poll.began, coordinator, sentence).because([setting("handoff", "off")]);
        } else if let Some((at, ..)) = given_up {
            self.step(
                at,
                coordinator,
                phrase!("No other node was available to store a hint for {nodes}.", nodes),
            );
        } else {
            let stops = past.during([poll.began, by], |it| it.stops(coordinator));
            let sentence = phrase!(
                "There was no hint for {nodes}: {node} creates one only after its timeout.",
                node = coordinator,
                nodes
            );
            self.step(stops.first().map_or(written.ended, |it| it.began), coordinator, sentence)
                .because(blamed(stops));
        }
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

    /// Explains a deleted item that is back. False unless a grace period has ended its tombstone.
    pub fn resurrected(&mut self, read: &Course, write: &Write, written: &Course) -> bool {
        let past = self.past;
        let drops = past.notes([write.began, read.ended]).filter(|(.., note)| {
            matches!(note, Note::GraceEnded { stamp, .. } if write.stamps.contains(stamp))
        });
        let drops: Vec<(Instant, NodeId)> = drops.map(|(at, node, _)| (at, node)).collect();
        let Some((&(dropped, _), poll)) = drops.first().zip(written.poll.as_ref()) else {
            return false;
        };
        let copies = past.copies(write, read.ended);
        for replica in poll.replicas.iter().filter(|node| copies.iter().all(|it| it.1 != **node)) {
            self.undelivered(*replica, dropped, write, written, false);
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
        self.rule(
            "15-tombstones",
            phrase!(
                "A replica that misses a delete for longer than the grace period brings the \
                 item back."
            ),
        );
        true
    }

    /// Says which repairs since an instant have given a version to the replicas that answered a read.
    pub fn spread(&mut self, read: &Course, stamps: &[Stamp], since: Instant) {
        let (readers, value) = (read.counted(), found(read.answer));
        for (at, nodes, note) in
            self.past.notes([since, read.began]).filter(|it| readers.contains(&it.1))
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
