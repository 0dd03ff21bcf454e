//! Handles events other than requests and responses: notes of nodes, commands and faults.

use super::rounds::content_of;
use super::{Checker, Verdict};
use crate::{Plan, Situation};
use ringscope_engine::base::{NodeId, RequestId};
use ringscope_engine::protocol::{Cause, Note, Vote};
use ringscope_engine::ring::{Change, OperatorRequest, TopologyChange};
use ringscope_engine::sim::{Alteration, Command, EventKind, Loss, World};
use ringscope_engine::storage::{Applied, Held, Version};

impl Checker {
    pub(super) fn notice(&mut self, kind: &EventKind) -> Verdict {
        match kind {
            EventKind::Noted { note, node } => return self.notice_note(*node, note),
            EventKind::Commanded(command) => self.notice_command(command),
            EventKind::Wiped { node, .. } => self.lose(*node),
            EventKind::Crashed { lost_records, survived, .. } => {
                self.has_survivors |= *survived > 0;
                self.coverage.add_if(*survived > 0, Situation::UnsyncedSurvived);
                self.coverage.add_if(*lost_records > 0, Situation::UnsyncedLost);
            }
            EventKind::TornRecordCut { .. } => self.coverage.add(Situation::TornRecordCut),
            EventKind::Skipped { .. } => self.coverage.add(Situation::Skipped),
            EventKind::Duplicated { .. } => self.coverage.add(Situation::Duplicated),
            EventKind::Held { .. } => self.coverage.add(Situation::Held),
            EventKind::Lost { why, .. } => self.coverage.add(match why {
                Loss::Split => Situation::LostInSplit,
                Loss::Link | Loss::NoWord | Loss::ByHand | Loss::TableDropped => {
                    Situation::LostOnLink
                }
                Loss::Expired => Situation::Expired,
            }),
            _ => {}
        }
        Ok(())
    }

    fn notice_command(&mut self, command: &Command) {
        self.commanded += 1;
        self.coverage.add_if(self.commanded > self.given, Situation::Scheduled);
        let coverage = &mut self.coverage;
        match command {
            Command::ChangeTopology(OperatorRequest::Change(Change::Replace { node, .. })) => {
                self.lose(*node);
            }
            Command::Crash(_) => coverage.add(Situation::Crash),
            Command::Restart(_) => coverage.add(Situation::Restart),
            Command::Wipe(_) => coverage.add(Situation::Wipe),
            Command::Pause(_) => coverage.add(Situation::Pause),
            Command::Resume(_) => coverage.add(Situation::Resume),
            Command::Alter(_, Alteration::DropIndex(_)) => self.any_index_dropped = true,
            Command::Heal => coverage.add(Situation::Heal),
            Command::Slow { by, .. } => coverage.add_if(by.0 > 0, Situation::Slow),
            Command::SetClock { skew, drift_ppm, .. } => {
                self.guarantees.has_wrong_clock = true;
                coverage.add_if(skew.is_some_and(|skew| skew.0 != 0), Situation::Skew);
                coverage.add_if(drift_ppm.is_some_and(|ppm| ppm != 0), Situation::Drift);
            }
            Command::Split(split) => {
                coverage.add(if split.oneway { Situation::OneWaySplit } else { Situation::Split });
            }
            Command::SetLink { fault, .. } => {
                coverage.add_if(fault.latency.0 > 0, Situation::BadLink);
                coverage.add_if(fault.loss > 0, Situation::LossyLink);
                coverage.add_if(fault.duplicate > 0, Situation::DoublingLink);
            }
            _ => {}
        }
    }

    fn notice_note(&mut self, node: NodeId, note: &Note) -> Verdict {
        match note {
            Note::Applied { outcome, cause: Cause::Index, .. } => {
                self.coverage.add_if(*outcome == Applied::Stored, Situation::EntryStored);
            }
            Note::Applied { request, stamp, outcome, cause } => {
                self.coverage.add_if(*outcome == Applied::Superseded, Situation::Superseded);
                let is_handoff = *cause == Cause::Handoff && *outcome == Applied::Stored;
                self.coverage.add_if(is_handoff, Situation::HandoffApplied);
                if let (Cause::Write, Some(request)) = (cause, request) {
                    self.learn(*request, *stamp)?;
                    self.requests[request.0 as usize].is_durable = true;
                }
            }
            Note::KeepsHint { request, stamp, .. } => {
                self.coverage.add(Situation::HintKept);
                if let Some(request) = request.filter(|request| self.known(*request).is_write) {
                    self.learn(request, *stamp)?;
                    self.requests[request.0 as usize].is_durable = true;
                }
            }
            Note::Sweeps { key, expired, stamp } => {
                return self.note_swept(key, *expired, *stamp);
            }
            Note::Rebuilt => {
                self.losses.retain(|lost| *lost != node);
                self.coverage.add(Situation::Rebuilt);
            }
            Note::Collected { key, .. } if key.is_entry() => {
                self.coverage.add(Situation::EntryCollected);
            }
            Note::Collected { key, stamp } => {
                self.coverage.add(Situation::Collected);
                let number = self.number_of(key);
                let collected = &mut self.items[number].collected;
                if !collected.contains(stamp) {
                    collected.push(*stamp);
                }
            }
            Note::Agreed { turn, .. } => self.notice_topology(turn),
            note => {
                self.notice_mechanism(note);
                return self.notice_round(note);
            }
        }
        Ok(())
    }

    fn notice_topology(&mut self, change: &TopologyChange) {
        self.guarantees.has_ring_changed = true;
        match change {
            // The new node has the data of the replaced one.
            TopologyChange::Done(Change::Replace { node, .. }) => {
                self.losses.retain(|lost| lost != node);
                self.coverage.add(Situation::NodeReplaced);
                self.coverage.add(Situation::ChangeDone);
            }
            TopologyChange::Done(_) => self.coverage.add(Situation::ChangeDone),
            TopologyChange::Cancelled(_) => self.coverage.add(Situation::ChangeCancelled),
            _ => {}
        }
    }

    /// Records that the data on a node's disk is lost permanently.
    fn lose(&mut self, node: NodeId) {
        if !self.losses.contains(&node) {
            self.losses.push(node);
        }
        self.guarantees.lost_disks = self.guarantees.lost_disks.max(self.losses.len());
    }

    fn notice_mechanism(&mut self, note: &Note) {
        let coverage = &mut self.coverage;
        match note {
            Note::Voted { vote: Vote::Late, .. } => coverage.add(Situation::LateVote),
            Note::Voted { vote: Vote::Rebuilding, .. } => coverage.add(Situation::RebuildingVote),
            Note::Reached { stale, .. } => coverage.add_if(!stale.is_empty(), Situation::StaleRead),
            Note::Substituted { counts: true, .. } => coverage.add(Situation::SubstituteCounted),
            Note::Substituted { counts: false, .. } => coverage.add(Situation::SubstituteUncounted),
            Note::Surpasses { highest, .. } => {
                coverage.add_if(highest.is_some(), Situation::Surpassed);
            }
            Note::Repairs { blocking: true, .. } => coverage.add(Situation::RepairFirst),
            Note::Repairs { blocking: false, .. } => coverage.add(Situation::RepairAfterwards),
            Note::Queues { gone: true, .. } => coverage.add(Situation::EntryReplaced),
            Note::Filled { items: 1.., .. } => coverage.add(Situation::IndexFilled),
            Note::Discarded { items: 1.., .. } => coverage.add(Situation::IndexDropped),
            Note::FoundMissing { .. } => coverage.add(Situation::EntryMissing),
            Note::Disowned { .. } => coverage.add(Situation::EntryDisowned),
            Note::HandedOver { .. } => coverage.add(Situation::HandedOver),
            Note::Suspects { phi: Some(_), .. } => coverage.add(Situation::SuspectedByPhi),
            Note::Suspects { phi: None, .. } => coverage.add(Situation::SuspectedByRefusal),
            Note::Trusts { .. } => coverage.add(Situation::TrustedAgain),
            Note::Exchanged { sent, received, .. } => {
                coverage.add_if(sent + received > 0, Situation::AntiEntropy);
            }
            Note::Rebuilding { .. } => coverage.add(Situation::RebuildBegun),
            Note::InBothLists { .. } => coverage.add(Situation::BothLists),
            Note::Reruns { .. } => coverage.add(Situation::Reran),
            Note::Complete { items: 1.. } => coverage.add(Situation::Streamed),
            Note::Dropped { .. } => coverage.add(Situation::StraysDropped),
            Note::Waits { .. } => coverage.add(Situation::ChangeWaits),
            Note::Leaves => coverage.add(Situation::NodeLeft),
            Note::Balanced { .. } => coverage.add(Situation::Balanced),
            Note::NotBalanced(_) | Note::HotKey(_) => coverage.add(Situation::NotBalanced),
            _ => {}
        }
    }
}

impl Checker {
    /// Looks for versions that no event has mentioned, after a crash that may have left some.
    ///
    /// # Errors
    /// If one of them has the dot of another version.
    pub fn find_survivors(&mut self, world: &World) -> Verdict {
        self.has_survivors = false;
        for key in 0..Plan::KEYS {
            let name = self.items[usize::from(key)].key.clone();
            for replica in world.replicas(&name) {
                let hints = replica.hints.iter().map(|(_, held)| held);
                let versions = replica.held.iter().chain(hints).flat_map(Held::versions);
                versions.into_iter().try_for_each(|version| self.learn_survivor(key, version))?;
            }
            let past: Vec<&Version> = world.past(&name).collect();
            past.into_iter().try_for_each(|version| self.learn_survivor(key, version))?;
        }
        Ok(())
    }

    fn learn_survivor(&mut self, key: u8, version: &Version) -> Verdict {
        if self.writer(key, version.dot()).is_some() {
            return Ok(());
        }
        let number = content_of(version.item.as_ref()).and_then(|(put, _)| put);
        if let Some(number) = number.filter(|number| *number < self.requests.len() as u64) {
            self.learn(RequestId(number), version.stamp)?;
            self.requests[number as usize].is_durable = true;
            return Ok(());
        }
        let delete = self.requests.iter().position(|known| {
            known.key == key
                && known.is_delete()
                && known.stamp.is_none()
                && known.context == version.context
        });
        if let Some(number) = delete {
            let unreported = &mut self.items[usize::from(key)].unreported_tombstones;
            unreported.insert(version.dot(), (RequestId(number as u64), version.stamp));
            if let Some(context) = &version.context {
                self.mark_replaced(key, context);
            }
        }
        Ok(())
    }
}
