//! Bookmarks: positions that users may want to return to, set by name or found among the events.

use super::Moment;
use crate::base::{ClientId, Duration, EventSeq, VirtualTime};
use crate::protocol::{Answer, Note};
use crate::sim::{Command, Event, EventKind};

/// The most bookmarks and the most quiet periods of a branch. Later ones are not recorded.
const MOST: usize = 2_000;

/// A bookmark.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bookmark {
    /// The number of the marked event. A bookmark set by the user is right before this event.
    pub event: EventSeq,
    pub at: VirtualTime,
    pub kind: MarkKind,
    /// The event as text, or the name that the user gave.
    pub words: String,
    /// The position of the cursor when the user set the bookmark.
    pub moment: Option<Moment>,
}

/// The reason for a bookmark.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// A command other than a request: a fault, or a setting.
    Command,
    /// A request failed.
    Failure,
    /// A node detected a failure, or began or finished a rebuild.
    Finding,
    /// Set by the user.
    Named,
}

/// A period without notable events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuietPeriod {
    /// The last notable event before it, and its time.
    pub after: (EventSeq, VirtualTime),
    /// The first notable event after it, and its time.
    pub before: (EventSeq, VirtualTime),
}

/// The least time between two marked failures of workload requests.
const FAILURES_APART: Duration = Duration::from_ms(1_000);

/// The shortest period that counts as quiet. A request between distant zones takes less.
const SHORTEST_PAUSE: Duration = Duration(200_000);

/// The bookmarks and quiet periods of a branch, recorded while it grows.
#[derive(Clone, Default)]
pub(super) struct Notes {
    pub marks: Vec<Bookmark>,
    pub pauses: Vec<QuietPeriod>,
    /// The last notable event.
    last: (EventSeq, VirtualTime),
    /// Events before this one have been examined.
    pub seen: EventSeq,
}

impl Notes {
    pub fn from(moment: Moment) -> Self {
        let last = (moment.events, moment.at);
        Self { last, seen: moment.events, ..Self::default() }
    }

    /// Returns what a branch that forks here takes over.
    pub fn until(&self, moment: Moment) -> Self {
        let has_happened = |mark: &&Bookmark| match mark.kind {
            MarkKind::Named => mark.moment.is_some_and(|marked| marked <= moment),
            _ => mark.event < moment.events,
        };
        let is_over = |pause: &&QuietPeriod| pause.before.0 < moment.events;
        Self {
            marks: self.marks.iter().filter(has_happened).cloned().collect(),
            pauses: self.pauses.iter().copied().filter(|pause| is_over(&pause)).collect(),
            ..Self::from(moment)
        }
    }

    /// Returns the last notable event before `event` if no others lie between, as far as that is
    /// known without looking through the events.
    pub fn quiet_since(&self, event: EventSeq) -> Option<EventSeq> {
        let after = self.pauses.partition_point(|pause| pause.after.0 < event);
        let pause = after.checked_sub(1).map(|at| &self.pauses[at]);
        let in_pause = pause.filter(|pause| event <= pause.before.0).map(|pause| pause.after.0);
        in_pause.or((self.last.0 < event).then_some(self.last.0)).filter(|last| last.0 > 0)
    }

    /// Whether a bookmark may be added. Requests of workloads and of replication may fail by the hundred, so only one
    /// failure per second is marked.
    fn has_room(&self, kind: MarkKind, event: &Event) -> bool {
        let client = match (&event.kind, kind) {
            (EventKind::Answered { client, .. }, MarkKind::Failure) => *client,
            _ => return self.marks.len() < MOST,
        };
        let last = self.marks.iter().rfind(|mark| mark.kind == kind);
        let is_frequent = (client.workload().is_some() || client == ClientId::REPLICATION)
            && last.is_some_and(|last| event.at.since(last.at) < FAILURES_APART);
        self.marks.len() < MOST / 2 && !is_frequent
    }

    /// Examines new events, which must follow the ones before.
    pub fn note(&mut self, events: &[Event]) {
        let Some(newest) = events.last() else { return };
        self.seen = EventSeq(newest.seq.0 + 1);
        for event in events {
            if let Some(kind) = kind_of(&event.kind).filter(|kind| self.has_room(*kind, event)) {
                let words = event.kind.to_string();
                let (event, at) = (event.seq, event.at);
                self.marks.push(Bookmark { event, at, kind, words, moment: None });
            }
        }
        let mut notable =
            events.iter().filter(|it| !it.kind.is_routine()).map(|it| (it.seq, it.at));
        // In a busy cluster, there is no room for a pause between any of them.
        if newest.at.since(self.last.1) < SHORTEST_PAUSE {
            self.last = notable.next_back().unwrap_or(self.last);
            return;
        }
        for before in notable {
            let after = std::mem::replace(&mut self.last, before);
            if before.1.since(after.1) >= SHORTEST_PAUSE && self.pauses.len() < MOST {
                self.pauses.push(QuietPeriod { after, before });
            }
        }
    }
}

fn kind_of(kind: &EventKind) -> Option<MarkKind> {
    match kind {
        EventKind::Commanded(command) if matches!(**command, Command::DefineTable(_)) => None,
        EventKind::Commanded(_) | EventKind::Skipped { .. } | EventKind::WorkloadEnded { .. } => {
            Some(MarkKind::Command)
        }
        EventKind::Answered { answer: Answer::Failed(_), .. } => Some(MarkKind::Failure),
        EventKind::Noted {
            note: Note::Suspects { .. } | Note::Rebuilding { .. } | Note::Rebuilt,
            ..
        } => Some(MarkKind::Finding),
        _ => None,
    }
}
