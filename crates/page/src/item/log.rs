//! The log of one item, built from the events of the trace.
//!
//! Events name a version by its stamp alone. Its content comes from the request that wrote it, or from
//! a node that holds it.

use std::sync::Arc;

use crate::story::Story;
use ringscope_engine::base::{ClientId, EventSeq, NodeId, VirtualTime};
use ringscope_engine::causality::Stamp;
use ringscope_engine::data::Item;
use ringscope_engine::protocol::{Action, Answer, Cause, Note};
use ringscope_engine::sim::{Event, EventKind};
use ringscope_engine::storage::{Applied, ItemKey, Version};

/// Number of requests that are kept, and their limit while the oldest is not over.
const REQUESTS: usize = 10;
const OPEN_REQUESTS: usize = 40;
const CHANGES: usize = 240;
const VERSIONS: usize = 64;

/// A change of a node, or of its copy of the item.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Change {
    pub event: EventSeq,
    pub at: VirtualTime,
    pub node: NodeId,
    pub kind: ChangeKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ChangeKind {
    Stored(Stamp, Cause),
    /// The node stores a hint for this replica.
    Hint(NodeId),
    Crashed,
    Restarted,
    Wiped,
    /// The tombstone was removed.
    Collected,
}

/// A version that was written in the known part of the run.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Written {
    version: Version,
    /// Whether its content is known. That of an update is not, until it is seen.
    is_known: bool,
    /// Its place in the order of writes, from 1.
    place: usize,
}

/// The latest requests about an item, its versions, and the changes of its copies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ItemLog {
    pub key: ItemKey,
    /// Oldest first, as are the changes.
    pub requests: Vec<Story>,
    pub changes: Vec<Change>,
    /// Versions that no known event has written, such as sample data. Ordered by stamp.
    earlier: Vec<Version>,
    written: Vec<Written>,
    /// The stamps under which rounds of consensus wrote a version again, with its first stamp.
    repeated: Vec<(Stamp, Stamp)>,
    /// The tombstone of the last expiry. It reaches the other replicas as a hint.
    swept: Option<Stamp>,
    /// Whether the restore of a table has written the item.
    pub(super) is_restored: bool,
}

impl ItemLog {
    /// `seen` has versions that nodes hold or held, in any order.
    pub fn new(key: ItemKey, mut seen: Vec<Version>) -> Self {
        seen.sort_by_key(|it| it.stamp);
        seen.dedup_by_key(|version| version.stamp);
        let (requests, changes, written, repeated) = Default::default();
        Self {
            key,
            requests,
            changes,
            earlier: seen,
            written,
            repeated,
            swept: None,
            is_restored: false,
        }
    }

    /// Whether [`ItemLog::add_event`] needs this event.
    pub fn concerns(&self, event: &Event) -> bool {
        match &event.kind {
            EventKind::Asked { client_request, .. } => {
                let is_single =
                    !matches!(client_request.action, Action::Page(_) | Action::Transact(_));
                is_single && client_request.key == self.key
            }
            EventKind::Crashed { .. } | EventKind::Restarted { .. } | EventKind::Wiped { .. } => {
                true
            }
            EventKind::Noted {
                note:
                    Note::Sweeps { key, .. }
                    | Note::ProposesAgain { key, .. }
                    | Note::Collected { key, .. }
                    | Note::GraceEnded { key, .. },
                ..
            } => *key == self.key,
            // An index entry has the stamp of its item.
            EventKind::Noted { note: Note::Applied { cause: Cause::Index, .. }, .. } => false,
            EventKind::Noted { note: Note::Applied { stamp, .. }, .. }
                if self.number(*stamp).is_some() =>
            {
                true
            }
            _ => self.request_of(event).is_some(),
        }
    }

    fn request_of(&self, event: &Event) -> Option<usize> {
        let request = event.kind.request()?;
        self.requests.binary_search_by_key(&request, |story| story.request).ok()
    }

    pub fn add_event(&mut self, event: &Event) {
        self.requests.iter_mut().for_each(|story| story.add_event(event));
        let change = match &event.kind {
            EventKind::Asked { .. } => return self.begin_request(event),
            EventKind::Answered { answer: Answer::Changed { stamp, after, .. }, .. } => {
                return self.learn(&Version::new(*stamp, after.clone()));
            }
            EventKind::Crashed { node, .. } => Some((*node, ChangeKind::Crashed)),
            EventKind::Restarted { node, .. } => Some((*node, ChangeKind::Restarted)),
            EventKind::Wiped { node, .. } => Some((*node, ChangeKind::Wiped)),
            EventKind::Noted { node, note } => self.note(event, note).map(|kind| (*node, kind)),
            _ => None,
        };
        if let Some((node, kind)) = change {
            self.changes.push(Change { event: event.seq, at: event.at, node, kind });
            keep_last(&mut self.changes, CHANGES);
        }
    }

    fn begin_request(&mut self, event: &Event) {
        self.requests.extend(Story::begin(event));
        while self.requests.len()
            > if self.requests[0].is_over() { REQUESTS } else { OPEN_REQUESTS }
        {
            self.requests.remove(0);
        }
    }

    fn note(&mut self, event: &Event, note: &Note) -> Option<ChangeKind> {
        match *note {
            Note::Applied { stamp, outcome, cause, .. } => {
                if matches!(cause, Cause::Write | Cause::Round) {
                    self.add_written_by(event, stamp);
                }
                let cause = if self.swept == Some(stamp) { Cause::Expiry } else { cause };
                (outcome == Applied::Stored).then_some(ChangeKind::Stored(stamp, cause))
            }
            Note::Accepted { stamp, .. } => {
                self.add_written_by(event, stamp);
                None
            }
            Note::KeepsHint { owner, stamp, .. } => {
                self.add_written_by(event, stamp);
                Some(ChangeKind::Hint(owner))
            }
            Note::Proposes { ballot, found: Some(found), .. }
            | Note::ProposesAgain { ballot, found, .. } => {
                self.repeated.push((ballot, self.first_stamp(found)));
                keep_last(&mut self.repeated, VERSIONS);
                self.earlier.retain(|version| version.stamp != ballot);
                None
            }
            Note::Sweeps { stamp, .. } => {
                self.add_version(Version::new(stamp, None), true);
                self.swept = Some(stamp);
                None
            }
            Note::Collected { .. } | Note::GraceEnded { .. } => Some(ChangeKind::Collected),
            _ => None,
        }
    }

    /// Adds the version that the request of an event writes.
    fn add_written_by(&mut self, event: &Event, stamp: Stamp) {
        let story = self.request_of(event).map(|at| &self.requests[at]);
        let Some(story) = story.filter(|story| story.is_write()) else { return };
        let item = story.client_request.action.item().map(Arc::clone);
        let is_known = item.is_some() || story.is_delete();
        let context = story.client_request.context.clone();
        self.is_restored |= story.client_request.client == ClientId::ARCHIVE;
        self.add_version(Version { stamp, item, context, mark: None }, is_known);
    }

    fn add_version(&mut self, version: Version, is_known: bool) {
        let stamp = version.stamp;
        if self.first_stamp(stamp) != stamp || self.find_written(stamp).is_some() {
            return;
        }
        let seen = self.earlier.iter().position(|it| it.stamp == stamp);
        let seen = seen.map(|at| self.earlier.remove(at));
        let place = self.written.last().map_or(1, |last| last.place + 1);
        let is_known = is_known || seen.is_some();
        self.written.push(Written { version: seen.unwrap_or(version), is_known, place });
        keep_last(&mut self.written, VERSIONS);
    }

    /// Whether the content of a version is still missing.
    pub fn lacks(&self, stamp: Stamp) -> bool {
        self.find_written(stamp).is_some_and(|written| !written.is_known)
    }

    /// Notes the content of a version.
    pub fn learn(&mut self, version: &Version) {
        let mut unknown = self.written.iter_mut().filter(|written| !written.is_known);
        if let Some(written) = unknown.find(|written| written.version.stamp == version.stamp) {
            (written.version, written.is_known) = (version.clone(), true);
        }
    }

    fn first_stamp(&self, stamp: Stamp) -> Stamp {
        self.repeated.iter().find(|(again, _)| *again == stamp).map_or(stamp, |(_, first)| *first)
    }

    fn find_written(&self, stamp: Stamp) -> Option<&Written> {
        self.written.iter().rfind(|written| written.version.stamp == stamp)
    }

    /// The number of a version in the order of writes, from 1. None if it was written too long ago.
    pub fn number(&self, stamp: Stamp) -> Option<usize> {
        let stamp = self.first_stamp(stamp);
        let written = self.find_written(stamp).map(|it| self.earlier.len() + it.place);
        written.or_else(|| self.earlier.iter().position(|it| it.stamp == stamp).map(|at| at + 1))
    }

    /// The version with this stamp, if its content is known.
    pub fn version(&self, stamp: Stamp) -> Option<Version> {
        let first = self.first_stamp(stamp);
        let version = self.versions().find(|version| version.stamp == first)?;
        Some(Version { stamp, ..version.clone() })
    }

    /// The versions from before the first known event.
    pub fn earlier(&self) -> &[Version] {
        &self.earlier
    }

    /// The versions whose content is known, the last written first.
    pub fn versions(&self) -> impl Iterator<Item = &Version> {
        let known = self.written.iter().filter(|written| written.is_known);
        self.earlier.iter().chain(known.map(|written| &written.version)).rev()
    }

    /// The known contents, newest first.
    pub(super) fn contents(&self) -> impl Iterator<Item = &Item> {
        self.versions().filter_map(|version| version.item.as_deref())
    }
}

pub(crate) fn keep_last<T>(list: &mut Vec<T>, count: usize) {
    list.drain(..list.len().saturating_sub(count));
}
