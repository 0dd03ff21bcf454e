//! Changes of ownership: the forecast of a change, and the progress messages of those under way.

use super::PageSession;
use super::forecast::{Plan, begin_words, done_words, moved_copies, positions, requested_change};
use crate::text;
use ringscope_engine::base::NodeId;
use ringscope_engine::protocol::{MessageKind, Note};
use ringscope_engine::ring::{Change, ChangeStage, Epoch, PreferenceLists, TopologyChange};
use ringscope_engine::sim::Command;

/// Facts about changes of ownership that the world does not keep.
#[derive(Default)]
pub(super) struct Changes {
    /// Forecasts of the changes that were requested on this page, each with the rings before and after.
    plans: Vec<(Change, Plan, [PreferenceLists; 2])>,
    /// The nodes that the current change was last reported to wait for, and the epoch of that
    /// report.
    waits: Option<(Epoch, Vec<NodeId>)>,
    /// The newest epoch that was announced.
    announced: Epoch,
    /// The result of the last change, in words.
    pub outcome: Option<String>,
}

impl PageSession {
    /// Stores the forecast of a change before it starts, to compare it with the result later.
    pub(super) fn store_forecast(&mut self, command: &Command) {
        if let Some(change) = requested_change(command)
            && let Ok((plan, rings)) = Plan::in_world(self.world(), change)
        {
            self.changes.plans.retain(|(planned, ..)| planned != change);
            self.changes.plans.push((change.clone(), plan, rings));
        }
    }

    /// The result of the last change, in words, if it is known.
    pub fn outcome(&self) -> Option<&String> {
        self.changes.outcome.as_ref()
    }

    /// Resets the progress of the current change after the cursor moved. Epochs up to the current
    /// one count as announced.
    pub(super) fn forget_changes(&mut self) {
        self.changes.announced = self.world().preference_lists().epoch();
        self.changes.outcome = None;
    }

    /// Processes a node's note about a change. Returns the text to announce, if any.
    pub(super) fn process_change_note(&mut self, note: &Note) -> Option<String> {
        match note {
            Note::Waits { epoch, unaware, streaming } => {
                self.changes.waits = Some((*epoch, [&unaware[..], streaming].concat()));
                None
            }
            Note::Agreed { epoch, turn } if *epoch > self.changes.announced => {
                self.changes.announced = *epoch;
                self.announce_progress(turn)
            }
            _ => None,
        }
    }

    fn announce_progress(&mut self, progress: &TopologyChange) -> Option<String> {
        match progress {
            TopologyChange::Staged { change, stage: ChangeStage::Prepare, step: 1, .. } => {
                self.changes.outcome = None;
                Some(begin_words(change, self.known_plan(change)))
            }
            TopologyChange::Done(change) => {
                // Items may have been written since the forecast.
                let planned = self.changes.plans.iter().rfind(|it| is_same(&it.0, change));
                let [moved, all] =
                    planned.map_or([0; 2], |it| moved_copies(&positions(self.world()), &it.2));
                let text = done_words(change, Some(moved as u32), all, planned.map(|it| &it.1));
                self.changes.outcome = Some(text.clone());
                Some(text)
            }
            TopologyChange::Cancelled(_) | TopologyChange::Refused { .. } => {
                self.changes.outcome =
                    Some(self.ring_names().explained(progress.to_string()) + ".");
                self.changes.outcome.clone()
            }
            TopologyChange::Left(node) => Some(text!("{node} has left.", node)),
            _ => None,
        }
    }

    /// The forecast of a change that was requested on this page.
    pub(super) fn known_plan(&self, change: &Change) -> Option<&Plan> {
        self.changes.plans.iter().rfind(|it| is_same(&it.0, change)).map(|it| &it.1)
    }

    /// The rings before and after a change that was requested on this page.
    pub(crate) fn planned_rings(&self, change: &Change) -> Option<&[PreferenceLists; 2]> {
        self.changes.plans.iter().rfind(|it| is_same(&it.0, change)).map(|it| &it.2)
    }

    /// Whether the current change waits for unreachable nodes. It then makes no progress until the
    /// user restarts or resumes them, or heals the network.
    pub(crate) fn change_waits(&self) -> bool {
        let world = self.world();
        let is_silent = |node: &NodeId| !world.is_up(*node) || world.faults().is_paused(*node);
        let topology = world.preference_lists().topology();
        if topology.underway.is_none() && topology.queue.is_empty() && !topology.leaving.is_empty()
        {
            return topology.leaving.iter().all(is_silent);
        }
        let Some((epoch, nodes)) = &self.changes.waits else { return false };
        *epoch == world.preference_lists().epoch()
            && (nodes.iter().any(is_silent) || !world.faults().splits().is_empty())
            && !world.flights().any(|flight| flight.kind == MessageKind::StreamPart)
    }

    /// The nodes for which such a change waits.
    pub(crate) fn awaited_by_change(&self) -> &[NodeId] {
        self.changes.waits.as_ref().filter(|_| self.change_waits()).map_or(&[], |it| &it.1)
    }

    /// Whether a change is under way but only gossip is in flight.
    pub(super) fn change_is_silent(&self) -> bool {
        let world = self.world();
        world.is_changing()
            && world.next_motion_at().is_none()
            && !world.flights().any(|flight| flight.kind != MessageKind::Gossip)
    }
}

/// Compares two changes by their text. The zone of a new node is left out, since the world chooses
/// it.
fn is_same(one: &Change, other: &Change) -> bool {
    one.to_string() == other.to_string()
}
