//! The known part of a run, and the questions that explanations ask of it.

use std::collections::btree_map::{BTreeMap, Entry};
use std::sync::Arc;

use super::course::{Course, notes};
use super::phrase::Content;
use crate::account::Instant;
use ringscope_engine::base::{NodeId, RequestId};
use ringscope_engine::causality::Stamp;
use ringscope_engine::protocol::load::Policy;
use ringscope_engine::protocol::{
    Action, Answer, Capability, Cause, ClientRequest, Note, Write as Change,
};
use ringscope_engine::ring::{self, OperatorRequest};
use ringscope_engine::sim::{ClusterConfig, Command, Event, EventKind, Guarantees, World};
use ringscope_engine::storage::ItemKey;
use ringscope_engine::travel::History;

pub(super) struct Past<'a> {
    /// The events that are kept, up to the cursor.
    events: Vec<&'a Event>,
    /// The commands other than requests, also where their events are not kept.
    commands: Vec<(Instant, Command)>,
    /// Whether no event since the origin is missing.
    pub is_whole: bool,
    pub history: &'a History,
    pub origin: &'a World,
    /// The source of replicas and schemas, where no event names them.
    pub world: &'a World,
}

/// A request that writes an item.
#[derive(Clone, Debug)]
pub(super) struct Write<'a> {
    pub request: RequestId,
    pub sent: &'a ClientRequest,
    pub began: Instant,
    pub answer: Option<(&'a Answer, Instant)>,
    /// The stamps under which nodes have stored it. A round of consensus can write it again.
    pub stamps: Vec<Stamp>,
}

/// A node's copy of a write.
#[derive(Clone, Copy, Debug)]
pub(super) struct StoredCopy {
    pub at: Instant,
    pub node: NodeId,
    /// The way in which it got there.
    pub by: Cause,
}

impl Write<'_> {
    /// Returns its stamp, if its client had an acknowledgement by then.
    pub fn acknowledged(&self, by: Instant) -> Option<Stamp> {
        let (answer, _) = self.answer.filter(|(_, at)| *at <= by)?;
        match answer {
            Answer::Written { stamp } | Answer::Changed { stamp, .. } => Some(*stamp),
            _ => None,
        }
    }

    /// When it ended, or else when it began.
    pub fn instant(&self) -> Instant {
        self.answer.map_or(self.began, |(_, ended)| ended)
    }

    pub fn has_failed(&self) -> bool {
        self.answer.is_some_and(|(answer, _)| answer.failure().is_some())
    }

    pub fn is_delete(&self) -> bool {
        self.content() == [None]
    }

    /// The version that it writes. That of an update is not known without its response.
    pub fn content(&self) -> Content {
        match (self.answer, &self.sent.action) {
            (Some((Answer::Changed { after, .. }, _)), _) => vec![after.clone()],
            (_, Action::Write(Change::Delete, _)) => vec![None],
            (_, action) => action.item().map(|item| Some(Arc::clone(item))).into_iter().collect(),
        }
    }
}

impl<'a> Past<'a> {
    pub fn of(history: &'a History) -> Self {
        let (kept, end) = (history.events(), history.moment().events);
        let events: Vec<&Event> = kept.iter().take_while(|event| event.seq < end).collect();
        let first = events.first().map_or(Instant::at(history.world().now()), |it| Instant::of(it));
        let faults = history.origin().faults_in_force().into_iter();
        let mut commands =
            Vec::from_iter(faults.map(|it| (Instant::at(history.origin().now()), it)));
        let logged = history.branch().run().logged().iter();
        for step in logged.take_while(|it| it.after < first.event).filter(|it| !it.is_request()) {
            commands.push(match step.command() {
                Command::Schedule { at, command } if at < first.at => (Instant::at(at), *command),
                command => (Instant { at: step.at, event: step.after }, command),
            });
        }
        commands.extend(events.iter().filter_map(|event| match &event.kind {
            EventKind::Commanded(command) => Some((Instant::of(event), (**command).clone())),
            _ => None,
        }));
        commands.sort_by_key(|(instant, _)| *instant);
        let is_whole = first.event <= history.start().events;
        Self {
            events,
            commands,
            is_whole,
            history,
            origin: history.origin(),
            world: history.world(),
        }
    }

    /// Takes replicas and schemas from another world than that at the cursor.
    pub fn seen_in(self, world: Option<&'a World>) -> Self {
        Self { world: world.unwrap_or(self.world), ..self }
    }

    /// Returns the events between two instants, both included.
    pub fn events(&self, [from, to]: [Instant; 2]) -> &[&'a Event] {
        let end = self.events.partition_point(|it| Instant::of(it) <= to);
        &self.events[self.events[..end].partition_point(|it| Instant::of(it) < from)..end]
    }

    pub fn start(&self) -> Instant {
        Instant::at(self.origin.now())
    }

    pub fn notes(
        &self,
        span: [Instant; 2],
    ) -> impl DoubleEndedIterator<Item = (Instant, NodeId, &'a Note)> {
        notes(self.events(span))
    }

    pub fn course(&self, request: RequestId) -> Option<Course<'a>> {
        let events = self.events.iter().copied().filter(|it| it.kind.request() == Some(request));
        Course::of(events, self.has_leaders())
    }

    /// Returns the requests that began in a span, oldest first.
    pub fn requests(
        &self,
        span: [Instant; 2],
    ) -> impl DoubleEndedIterator<Item = (RequestId, &'a ClientRequest)> {
        self.events(span).iter().filter_map(|event| match &event.kind {
            EventKind::Asked { request, client_request } => Some((*request, &**client_request)),
            _ => None,
        })
    }

    /// Returns the events of a span that are of some kind.
    pub fn matching(
        &self,
        span: [Instant; 2],
        is_it: impl Fn(&EventKind) -> bool,
    ) -> impl DoubleEndedIterator<Item = &'a Event> {
        self.events(span).iter().copied().filter(move |it| is_it(&it.kind))
    }

    pub fn has_leaders(&self) -> bool {
        self.world.has(Capability::Log)
    }

    /// Whether any command has followed an instant.
    pub fn has_commands_after(&self, instant: Instant) -> bool {
        self.commands.last().is_some_and(|(at, _)| *at > instant)
    }

    pub fn config_at(&self, instant: Instant) -> ClusterConfig {
        self.guarantees_at(instant).config
    }

    /// Returns the settings at an instant, and what has weakened their guarantees until then. It counts
    /// each lost disk, also one that was rebuilt, and so promises no more than holds.
    pub fn guarantees_at(&self, instant: Instant) -> Guarantees {
        let mut all = Guarantees::new(*self.origin.config());
        for (_, command) in self.commands.iter().take_while(|(at, _)| *at < instant) {
            match *command {
                Command::SetQuorum { r, w } => (all.config.r, all.config.w) = (r, w),
                Command::SetModes(modes) => all.config.modes = modes,
                Command::SetCapacity(changes) => {
                    all.config.capacity = all.config.capacity.with(changes)
                }
                Command::Wipe(_) => all.lost_disks += 1,
                Command::ChangeTopology(ref request) => {
                    all.has_ring_changed = true;
                    all.lost_disks += usize::from(matches!(
                        request,
                        OperatorRequest::Change(ring::Change::Replace { .. })
                    ));
                }
                Command::SetClock { drift_ppm, .. } => {
                    all.has_wrong_clock = true;
                    all.has_exceeded_margin |= drift_ppm
                        .is_some_and(|it| it.unsigned_abs() > all.config.modes.max_drift());
                }
                _ => {}
            }
            all.has_ring_changed |= all.config.modes.balancer != Policy::Off;
        }
        all.has_ring_changed |= all.config.modes.balancer != Policy::Off;
        all
    }

    /// Returns the writes of some items up to an instant, oldest first. Those of a table that was
    /// deleted since are left out.
    pub fn writes(&self, by: Instant, is_about: impl Fn(&ItemKey) -> bool) -> Vec<Write<'a>> {
        let mut writes: Vec<Write> = Vec::new();
        // The place of each stamp's write. That of a version from before the events has none.
        let mut writers: BTreeMap<Stamp, Option<usize>> = BTreeMap::new();
        for event in self.events([self.start(), by]) {
            let place = |request| writes.binary_search_by_key(&request, |it| it.request).ok();
            let (stamp, writer) = match &event.kind {
                EventKind::Asked { request, client_request: sent } => {
                    if matches!(sent.action, Action::Write(..)) && is_about(&sent.key) {
                        let (request, began) = (*request, Instant::of(event));
                        writes.push(Write {
                            request,
                            sent,
                            began,
                            answer: None,
                            stamps: Vec::new(),
                        });
                    }
                    continue;
                }
                EventKind::Answered { request, answer, is_write: true, .. } => {
                    let Some(at) = place(*request) else { continue };
                    writes[at].answer = Some((answer, Instant::of(event)));
                    let Some(stamp) = writes[at].acknowledged(by) else { continue };
                    (stamp, Some(at))
                }
                EventKind::Noted { note, .. } => match *note {
                    Note::Proposes { ballot, found: Some(found), .. }
                    | Note::ProposesAgain { ballot, found, .. } => {
                        (ballot, writers.get(&found).copied().flatten())
                    }
                    _ => match stored(note).zip(note.request().and_then(place)) {
                        Some((stamp, at)) => (stamp, Some(at)),
                        None => continue,
                    },
                },
                _ => continue,
            };
            if let Entry::Vacant(entry) = writers.entry(stamp)
                && let Some(at) = *entry.insert(writer)
            {
                writes[at].stamps.push(stamp);
            }
        }
        for (at, command) in &self.commands {
            if let (Command::DropTable(table), true) = (command, *at < by) {
                writes.retain(|write| write.began > *at || write.sent.key.table() != table);
            }
        }
        writes
    }

    /// Returns the copies of a write that nodes have stored up to an instant, oldest first.
    pub fn copies(&self, write: &Write, by: Instant) -> Vec<StoredCopy> {
        let copies = self.notes([write.began, by]).filter_map(|(at, node, note)| match *note {
            // An index entry has the stamp of its item.
            Note::Applied { stamp, cause, .. } if cause != Cause::Index => {
                write.stamps.contains(&stamp).then_some(StoredCopy { at, node, by: cause })
            }
            _ => None,
        });
        copies.collect()
    }
}

/// Returns the version that a note calls durable: as a copy, a proposal or a hint.
pub(super) fn stored(note: &Note) -> Option<Stamp> {
    match *note {
        Note::Applied { stamp, cause: Cause::Write | Cause::Round, .. }
        | Note::Accepted { stamp, .. }
        | Note::KeepsHint { stamp, .. } => Some(stamp),
        _ => None,
    }
}

/// Returns the write that has made a version.
pub(super) fn writer_of<'w, 'a>(
    writes: &'w [Write<'a>],
    stamp: Option<Stamp>,
) -> Option<&'w Write<'a>> {
    writes.iter().rfind(|it| stamp.is_some_and(|stamp| it.stamps.contains(&stamp)))
}
