//! Periods in which nodes were down or paused.

use ringscope_engine::base::{NodeId, VirtualTime};
use ringscope_engine::sim::{Command, Event, EventKind};

/// A period in which a node processed nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Absence {
    pub node: NodeId,
    pub from: VirtualTime,
    /// None while it lasts.
    pub until: Option<VirtualTime>,
    /// True if the node was down, false if it was paused.
    pub is_down: bool,
}

/// All absences, ordered by start.
#[derive(Debug, Default, PartialEq)]
pub struct Absences {
    absences: Vec<Absence>,
}

impl Absences {
    pub fn observe(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Crashed { node, .. } => {
                // A crash ends a pause.
                self.end(*node, event.at);
                self.begin(*node, event.at, true);
            }
            EventKind::Commanded(command) => {
                if let Command::Pause(node) = **command {
                    self.begin(node, event.at, false);
                }
            }
            EventKind::Restarted { node, .. } => {
                let began = self.end(*node, event.at);
                if !began {
                    // The node was already down at the first recorded event.
                    self.begin(*node, VirtualTime::ZERO, true);
                    self.end(*node, event.at);
                }
            }
            EventKind::Resumed { node, .. } => drop(self.end(*node, event.at)),
            _ => {}
        }
    }

    fn begin(&mut self, node: NodeId, from: VirtualTime, is_down: bool) {
        self.absences.push(Absence { node, from, until: None, is_down });
    }

    fn end(&mut self, node: NodeId, at: VirtualTime) -> bool {
        let open = |absence: &&mut Absence| absence.node == node && absence.until.is_none();
        let found = self.absences.iter_mut().rfind(open);
        found.map(|absence| absence.until = Some(at)).is_some()
    }

    /// The absences that overlap a window of time.
    pub fn between(&self, from: VirtualTime, to: VirtualTime) -> impl Iterator<Item = &Absence> {
        self.absences.iter().filter(move |absence| {
            absence.from <= to && absence.until.is_none_or(|until| until >= from)
        })
    }
}
