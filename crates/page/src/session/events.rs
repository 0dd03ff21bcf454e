//! Processes the events of the simulation: updates the requests' [`Story`], writes answers and
//! background events into the command history, and announces important ones to screen readers.

use super::PageSession;
use super::motion::departure;
use super::news::is_notable;
use super::transcript::Outcome;
use crate::story::Story;
use crate::text;
use crate::text::protocol::reason;
use ringscope_engine::base::{EventSeq, NodeId, RequestId};
use ringscope_engine::data::{Resolution, TableName};
use ringscope_engine::global::Progress;
use ringscope_engine::protocol::{Answer, Capability, Note};
use ringscope_engine::sim::{ArchiveProgress, Command, Event, EventKind};

/// All events of a fast frame would need megabytes in one piece, for which the memory of WebAssembly
/// has to grow again and again.
const COPIED_AT_ONCE: usize = 256;

impl PageSession {
    /// Moves the cursor to the world's time, after the world has run ahead of it.
    pub(super) fn catch_up_with_world(&mut self) {
        self.cursor_us = self.world().now().0 as f64;
        self.catch_up_with_events();
    }

    /// Processes new events. Returns true if one of them is not routine.
    pub(super) fn catch_up_with_events(&mut self) -> bool {
        let followed = self.history.take_followed();
        self.follow_names();
        let _names = self.ring_names().apply();
        self.enter_followed(followed);
        let end = self.history.moment().events;
        let (mut next, mut has_news) = (std::mem::replace(&mut self.next_event, end), false);
        let branch = self.history.branch().id;
        let loads_here = self.loading.branch == branch;
        let logged_end = self.logged_until.get(&branch).copied().unwrap_or_default();
        loop {
            let new = self.history.events_since(next).since(next).take_while(|it| it.seq < end);
            let events: Vec<Event> = new.take(COPIED_AT_ONCE).cloned().collect();
            let Some(last) = events.last() else { break };
            next = EventSeq(last.seq.0 + 1);
            for event in &events {
                if let Some(loader) = self.loading.loader.as_mut().filter(|_| loads_here) {
                    loader.observe(event);
                }
                self.note_news(event);
                self.process_event(event, event.seq >= logged_end);
                has_news |= !event.kind.is_routine();
            }
        }
        self.logged_until.insert(branch, logged_end.max(end));
        self.requests.forget_oldest();
        self.pace.follow(self.history.world());
        self.altered_messages.forget(self.history.world().now());
        has_news
    }

    /// Starts the story of a request that the user sent. Requests of the loader have none.
    pub(super) fn begin_story(&self, event: &Event) -> Option<Story> {
        let EventKind::Asked { client_request, .. } = &event.kind else { return None };
        if !self.history.branch().asked_by_line(event.seq) {
            return None;
        }
        let mut story = Story::begin(event)?;
        let table = self.world().table(client_request.key.table());
        story.has_log = self.world().has(Capability::Log);
        story.keeps_siblings = table.is_some_and(|table| table.resolution == Resolution::Siblings);
        Some(story)
    }

    /// Processes one event. `is_first` is false for a replayed event, which is in the command
    /// history already.
    fn process_event(&mut self, event: &Event, is_first: bool) {
        let history = &self.history;
        self.altered_messages
            .tell(event, |message| departure(&history.events(), event.seq, message));
        self.requests.add_to_transactions(event);
        if let Some(table) = new_table(&event.kind).filter(|_| is_first) {
            self.requests.table = Some(table.clone());
        }
        match &event.kind {
            EventKind::Asked { .. } => {
                self.begin_story(event).into_iter().for_each(|story| self.requests.begin(story));
                return;
            }
            EventKind::Crashed { node, lost_records, .. } => {
                self.announcement = crash_words(*node, *lost_records);
                self.requests.stories.iter_mut().for_each(|story| story.add_event(event));
                return;
            }
            EventKind::Restarted { node, versions, .. } => {
                self.announcement = restart_words(*node, *versions);
            }
            EventKind::Commanded(command) if command.workload().is_some() => {
                self.announcement = text!("Workload started.").to_owned();
            }
            EventKind::Archived { request, news: progress } => {
                let text = format!("{progress}.");
                let outcome = match progress {
                    ArchiveProgress::Failed { .. } => Outcome::Failed(text.clone()),
                    _ => Outcome::Done(text.clone()),
                };
                self.log_archive_result(*request, outcome, is_first);
                self.announcement = text;
                return;
            }
            EventKind::Answered { request, answer: Answer::Failed(failure), .. }
                if self.requests.place_of(*request).is_none() =>
            {
                let text = text!(
                    "The table could not be read, so nothing was changed: {failure}.",
                    failure = reason(*failure)
                );
                self.log_archive_result(*request, Outcome::Failed(text), is_first);
            }
            kind if is_first && is_logged(kind) => {
                self.transcript.happened(event.to_string().trim_start().to_owned());
                if matches!(kind, EventKind::WorkloadEnded { .. }) {
                    self.announcement = format!("{}.", text!("Workload ended"));
                } else if is_announced(kind) {
                    self.announcement = format!("{}.", self.event_words(kind));
                }
            }
            _ => {}
        }
        if let EventKind::Noted { note, .. } = &event.kind
            && let Some(text) = self.process_change_note(note)
        {
            if is_first {
                self.transcript.happened(text.clone());
            }
            self.announcement = text;
        }
        let Some(request) = event.kind.request() else { return };
        self.update_story(event, request, is_first);
        if let EventKind::Answered { request, answer, .. } = &event.kind {
            self.answer_call(*request, answer);
        }
    }

    /// Words an event for screen readers. The rarer ones stay as the trace has them.
    fn event_words(&self, kind: &EventKind) -> String {
        match kind {
            EventKind::Noted { node, note: Note::Suspects { peer, .. } } => {
                text!("{node} suspects {peer}", node, peer)
            }
            EventKind::Noted { node, note: Note::Trusts { peer } } => {
                text!("{node} trusts {peer} again", node, peer)
            }
            EventKind::Noted { node, note: Note::Rebuilt } => {
                text!("{node} is rebuilt and votes again", node)
            }
            EventKind::Noted { node, note: Note::Rebuilding { .. } }
            | EventKind::Wiped { node, .. } => text!("{node} has lost its disk", node),
            _ => self.ring_names().explained(kind.to_string()),
        }
    }

    /// Writes the result of a backup or a restore into the command history.
    fn log_archive_result(&mut self, request: RequestId, outcome: Outcome, is_first: bool) {
        if is_first {
            self.transcript.settle(self.history.branch().id, request, outcome);
        }
    }

    fn update_story(&mut self, event: &Event, request: RequestId, is_first: bool) {
        let Some(at) = self.requests.place_of(request) else { return };
        let story = &mut self.requests.stories[at];
        let (standing, answered) = (story.standing.clone(), story.answer.is_some());
        let repaired = story.repair.clone();
        story.add_event(event);
        if story.standing != standing
            || story.answer.is_some() != answered
            || story.repair != repaired
        {
            self.announcement = story.words();
        }
        if is_first && story.answer.is_some() && (!answered || story.repair != repaired) {
            self.transcript.answer(self.history.branch().id, request, story);
        }
    }
}

/// Returns the table that an event has created or restored.
fn new_table(kind: &EventKind) -> Option<&TableName> {
    match kind {
        EventKind::Archived { news: ArchiveProgress::Restored { table, .. }, .. } => Some(table),
        EventKind::Commanded(command) => match &**command {
            Command::DefineTable(schema) => Some(&schema.name),
            _ => None,
        },
        _ => None,
    }
}

fn crash_words(node: NodeId, lost_records: u32) -> String {
    match lost_records {
        0 => text!("{node} crashed. No data was lost.", node),
        1 => text!("{node} crashed. 1 unflushed record was lost.", node),
        lost => text!("{node} crashed. {lost} unflushed records were lost.", node, lost),
    }
}

fn restart_words(node: NodeId, versions: u32) -> String {
    text!("{node} restarted. Versions recovered from its commit log: {versions}.", node, versions)
}

/// Whether an event is written into the command history although no command caused it directly.
fn is_logged(kind: &EventKind) -> bool {
    match kind {
        EventKind::Noted { note, .. } => match note {
            Note::Exchanged { differing, .. } => *differing > 0,
            Note::Partition { news, .. } => is_notable(news),
            Note::DriftExceeded { .. } => true,
            // Index updates are constant background work; the table's panel shows their progress.
            Note::HandedOver { key, .. } => !key.is_entry(),
            Note::Suspects { .. }
            | Note::Trusts { .. }
            | Note::Rebuilding { .. }
            | Note::Rebuilt
            | Note::Waits { .. }
            | Note::Collected { .. }
            | Note::GraceEnded { .. } => true,
            _ => false,
        },
        EventKind::Skipped { .. }
        | EventKind::Replicated(_)
        | EventKind::TornRecordCut { .. }
        | EventKind::Wiped { .. }
        | EventKind::WorkloadEnded { .. } => true,
        _ => false,
    }
}

/// Whether an event is important enough to announce to screen readers.
fn is_announced(kind: &EventKind) -> bool {
    match kind {
        EventKind::Noted { note, .. } => matches!(
            note,
            Note::Suspects { .. }
                | Note::Trusts { .. }
                | Note::Rebuilding { .. }
                | Note::Rebuilt
                | Note::Waits { .. }
                | Note::Partition { .. }
        ),
        EventKind::Replicated(progress) => !matches!(progress, Progress::Stored { .. }),
        _ => true,
    }
}
