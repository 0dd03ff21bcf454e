//! News: an event that takes the place of the request in focus, such as a crash, a join or a repair.
//! So the status and the ring are always about the latest thing that matters.

use super::PageSession;
use super::selection::Selection;
use crate::story::Story;
use ringscope_engine::base::{EventSeq, NodeId};
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::TableName;
use ringscope_engine::partition::News;
use ringscope_engine::protocol::{Cause, Failure, Note};
use ringscope_engine::ring::TopologyChange;
use ringscope_engine::sim::{ArchiveProgress, Archiving, Command, Event, EventKind};
use ringscope_engine::storage::Applied;

/// The effect of a piece of news on the focus.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reach {
    /// It replaces a request that is over.
    Background,
    /// It replaces a request that was answered. The item stays in focus.
    Nodes,
    /// It replaces any request, and the item.
    Cluster,
}

impl PageSession {
    /// The latest news, unless a request or an item came into focus after it.
    pub(crate) fn news(&self) -> Option<&Event> {
        self.requests.news.as_ref()
    }

    /// Returns why the backup or the restore that an event has begun has failed, if it has by now.
    pub(crate) fn archive_failure(&self, begun: &Event) -> Option<Failure> {
        let EventKind::Commanded(command) = &begun.kind else { return None };
        let Command::Archive(
            Archiving::CreateBackup { client, .. } | Archiving::Restore { client, .. },
        ) = **command
        else {
            return None;
        };
        let end = self.history.moment().events;
        let events = self.history.events_since(begun.seq).since(begun.seq);
        events.take_while(|it| it.seq < end).find_map(|event| match &event.kind {
            EventKind::Archived { news: ArchiveProgress::Failed { failure, .. }, .. } => {
                Some(*failure)
            }
            EventKind::Answered { request, client: it, answer, .. }
                if *it == client && !self.is_own(*request) =>
            {
                answer.failure()
            }
            _ => None,
        })
    }

    /// Lets an event replace the focus, if it is news.
    pub(super) fn note_news(&mut self, event: &Event) {
        let Some(reach) = self.reach_of(event) else { return };
        let end = self.history.moment().events;
        let last_request = self.history.branch().asked_by_lines().find(|first| *first < end);
        let is_running = self.story().is_some_and(|story| match reach {
            Reach::Background => !story.is_over() || story.last > event.seq,
            Reach::Nodes => story.answered.is_none_or(|answered| answered > event.seq),
            Reach::Cluster => false,
        });
        if is_running || last_request > Some(event.seq) {
            return;
        }
        (self.requests.focused, self.requests.news) = (None, Some(event.clone()));
        if reach == Reach::Cluster && !matches!(self.requests.selected, Some(Selection::Item(_))) {
            (self.requests.key, self.requests.is_key_chosen) = (None, false);
        }
    }

    /// Finds the news between the request in focus and the cursor, after the cursor has jumped.
    pub(super) fn find_news(&mut self, end: EventSeq) {
        self.requests.news = None;
        if matches!(self.requests.selected, Some(Selection::Request(_))) {
            return;
        }
        let from = self.story().map_or(EventSeq(0), |story| story.first);
        let events = self.history.events_since(from);
        let events = events.since(from).take_while(|event| event.seq < end);
        let news: Vec<Event> = events.filter(|it| self.reach_of(it).is_some()).cloned().collect();
        let chosen = self.requests.key.clone().filter(|_| self.requests.is_key_chosen);
        news.iter().for_each(|event| self.note_news(event));
        // The history may no longer have the event with which a workload began.
        let is_replaced =
            |story: &Story| self.world().workloads().iter().any(|it| story.began < it.since);
        if self.story().is_some_and(is_replaced) {
            (self.requests.focused, self.requests.key) = (None, None);
        }
        if chosen.is_some() {
            (self.requests.key, self.requests.is_key_chosen) = (chosen, true);
        }
    }

    fn reach_of(&self, event: &Event) -> Option<Reach> {
        match &event.kind {
            EventKind::Commanded(command) => reach_of_command(command),
            EventKind::Crashed { .. } | EventKind::Restarted { .. } | EventKind::Wiped { .. } => {
                Some(Reach::Nodes)
            }
            EventKind::WorkloadEnded { .. } | EventKind::Archived { .. } => Some(Reach::Background),
            EventKind::Skipped { command, .. } if matches!(**command, Command::Fill(_)) => {
                Some(Reach::Cluster)
            }
            EventKind::Noted { node, note } => {
                self.is_news(*node, note).then_some(Reach::Background)
            }
            _ => None,
        }
    }

    fn is_news(&self, node: NodeId, note: &Note) -> bool {
        use TopologyChange::{Cancelled, Done, Refused};
        match note {
            Note::Agreed { turn: Done(_) | Cancelled(_) | Refused { .. }, .. } => true,
            Note::Partition { partition, news } => {
                is_notable(news) && self.partition().is_some_and(|it| it.id == *partition)
            }
            Note::Sweeps { key, .. }
            | Note::Collected { key, .. }
            | Note::GraceEnded { key, .. } => self.focused_item() == Some(key),
            Note::Applied { stamp, outcome: Applied::Stored, cause, .. } => {
                matches!(cause, Cause::Handoff | Cause::AntiEntropy) && self.repairs(node, *stamp)
            }
            _ => false,
        }
    }

    /// Whether a version that a node has received is a repair of the item in focus. The tombstone of an
    /// expired item travels as a hint, but is none.
    fn repairs(&self, node: NodeId, stamp: Stamp) -> bool {
        let (world, Some(key)) = (self.world(), self.focused_item()) else { return false };
        let expires = world.table(key.table()).is_some_and(|table| table.expiry.is_some());
        let held = world.store(node).and_then(|store| store.get(key));
        let mut versions = held.iter().flat_map(|held| held.versions());
        versions.any(|it| it.stamp == stamp && !(expires && it.is_tombstone()))
    }
}

fn reach_of_command(command: &Command) -> Option<Reach> {
    match command {
        // The first transaction creates the ledger.
        Command::DefineTable(schema) if schema.name.as_str() == TableName::LEDGER => None,
        Command::DefineTable(_)
        | Command::DropTable(_)
        | Command::Archive(_)
        | Command::ChangeTopology(_)
        | Command::Fill(_)
        | Command::SetRate(..)
        | Command::StartRetrying(..)
        | Command::StartWorkload(_) => Some(Reach::Cluster),
        // These belong to a request, or have an event of their own.
        Command::Drop(_)
        | Command::Delay { .. }
        | Command::Duplicate(_)
        | Command::Schedule { .. }
        | Command::Crash(_)
        | Command::Restart(_)
        | Command::Wipe(_)
        | Command::StopWorkload(_) => None,
        // A server sets the date again and again.
        Command::SetDate { .. } => None,
        _ => Some(Reach::Nodes),
    }
}

/// Whether a replica's decision changes the leader or the shape of its partition.
pub(super) fn is_notable(news: &News) -> bool {
    matches!(
        news,
        News::Elected { .. } | News::Serves { .. } | News::Moved { .. } | News::Split { .. }
    )
}
