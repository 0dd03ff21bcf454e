//! The findings of events: the commands that have caused them, and the verdicts on responses.

use std::sync::Arc;

use super::World;
use crate::base::{ClientId, NodeId, RequestId};
use crate::partition::News;
use crate::protocol::{Answer, ClientRequest, Note, Vote};
use crate::sim::causes::Source;
use crate::sim::{Command, EventKind, GivenCommand, Verdict};

impl World {
    /// Records a command that is about to be carried out.
    pub(super) fn record_command(&mut self, command: &Command) {
        let event = Some(self.trace.end());
        self.record(|| EventKind::Commanded(Box::new(command.clone())));
        if self.trace.is_full() {
            let given = GivenCommand { command: command.clone(), at: self.now, event };
            self.causes.note(given, |node| self.machines[node.index()].is_up);
            self.blame_command();
        }
    }

    /// Names the command that is being carried out as the cause of the last event.
    pub(super) fn blame_command(&mut self) {
        self.trace.blame(|| self.causes.latest());
    }

    /// Names the commands of these sources as the causes of the last event.
    pub(super) fn blame(&mut self, sources: impl IntoIterator<Item = Source>) {
        if !self.causes.is_empty() {
            self.trace.blame(|| self.causes.of(sources));
        }
    }

    /// Adds the writes that are lost with a disk to the last event.
    pub(super) fn record_erased(&mut self) {
        if self.trace.is_on() {
            self.trace.findings().lost_writes += self.count_erased();
        }
    }

    #[inline]
    pub(super) fn record_note(&mut self, node: NodeId, note: Note) {
        if !self.trace.is_on() {
            return;
        }
        self.notice(&note);
        let sources =
            if self.causes.is_empty() { Vec::new() } else { self.sources_of(node, &note) };
        self.record(|| EventKind::Noted { node, note });
        if !sources.is_empty() {
            self.blame(sources);
        }
    }

    /// Returns what can have influenced a node's decision.
    fn sources_of(&self, node: NodeId, note: &Note) -> Vec<Source> {
        let clock = || match self.faults.clocks.contains_key(&node) {
            true => vec![Source::Skew(node), Source::Drift(node)],
            false => Vec::new(),
        };
        match note {
            Note::Coordinates { .. }
            | Note::Surpasses { .. }
            | Note::Prepares { .. }
            | Note::ReadsPart { .. } => clock(),
            Note::Partition { news: News::Votes { .. } | News::Serves { .. }, .. } => clock(),
            Note::Partition { news: News::HandsOver { .. }, .. } => vec![Source::Handover(node)],
            Note::Voted { replica, vote: Vote::Rebuilding, .. } => vec![Source::Wipe(*replica)],
            Note::Follows { .. }
            | Note::Streams { .. }
            | Note::Reruns { .. }
            | Note::InBothLists { .. } => Vec::from_iter(
                self.lists.topology().underway.iter().map(|it| Source::Change(it.id)),
            ),
            _ => Vec::new(),
        }
    }

    /// Names a slow disk in the event for which a node appends a record.
    pub(super) fn blame_disk(&mut self, node: NodeId) {
        let sync = self.machines[node.index()].syncing.map(|_| Source::SlowSync(node));
        let causes = self.causes.of([Source::Slow(node)].into_iter().chain(sync));
        if !causes.is_empty() {
            self.trace.blame_work(self.now, node, causes);
        }
    }

    /// Records the beginning of a request.
    #[inline]
    pub(super) fn record_request(&mut self, request: RequestId, sent: &Arc<ClientRequest>) {
        if self.trace.is_on() {
            self.record(|| EventKind::Asked { request, client_request: Arc::clone(sent) });
            self.blame(sent.client.workload().map(Source::Workload));
            self.expect(request, sent);
        }
    }

    /// Returns the verdict on a response that is about to be recorded, and whether it shows a lost write.
    #[inline]
    pub(super) fn verdict_on(
        &mut self,
        request: RequestId,
        sent: &ClientRequest,
        answer: &Answer,
    ) -> (Verdict, bool) {
        if self.trace.is_on() { self.judge(request, sent, answer) } else { Default::default() }
    }

    /// Adds its findings to the response that was just recorded.
    #[inline]
    pub(super) fn record_verdict(&mut self, client: ClientId, (verdict, is_loss): (Verdict, bool)) {
        if !matches!(verdict, Verdict::Fresh) {
            let findings = self.trace.findings();
            (findings.verdict, findings.lost_writes) = (verdict, is_loss.into());
        }
        // What replication has read travels to the other regions next.
        if client == ClientId::REPLICATION {
            self.trace.blame(|| self.causes.all(|it| matches!(it, Source::Region(_))));
        }
    }
}
