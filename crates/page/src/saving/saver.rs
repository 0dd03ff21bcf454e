//! Decides what to write next, and under which id. The caller performs one write at a time.

use super::recorder::Recorder;
use super::reopening::Reopened;
use super::summary::{Listed, Summary, family};
use crate::session::PageSession;
use ringscope_engine::travel::{Branch, BranchId};

/// Why the saver is asked for a write. Each occasion includes those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Occasion {
    /// Only new commands are written.
    Command,
    /// So are the time that has passed, and the reader's place.
    Progress,
    /// Nothing has moved for a while, so there is time for a checkpoint.
    Rest,
}

/// A change of one saved cluster, which has to be atomic.
pub struct Write {
    pub branch: BranchId,
    pub listed: Listed,
    /// The number of stored bytes that stay: all of them, or 0.
    pub offset: usize,
    pub bytes: Vec<u8>,
    /// The cluster of which this is a copy. The caller deletes it afterwards, if it is unchanged.
    pub original: Option<Listed>,
}

/// The result of a [`Write`] that the storage has taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Written {
    Whole,
    /// Another tab had deleted the bytes before the offset.
    WithoutStart,
}

pub struct Saver {
    /// A name that no other page has.
    page: String,
    /// The checksum of the address, if the page has opened with its cluster.
    pub address: Option<u32>,
    saved: Vec<Saved>,
}

struct Saved {
    branch: BranchId,
    listed: Listed,
    original: Option<Listed>,
    recorder: Recorder,
    /// The number of bytes that are stored under this page's id.
    stored_bytes: usize,
    /// The number of commands that are stored, under any id. None if not even the checkpoint is.
    stored_commands: Option<usize>,
    is_changed: bool,
}

impl Saver {
    pub fn new(page: String) -> Self {
        Self { page, address: None, saved: Vec::new() }
    }

    /// Continues a cluster that was just opened in the session. It is written again once it changes.
    pub fn resume(&mut self, session: &PageSession, reopened: Reopened) {
        let Reopened { original, is_whole, recorder, .. } = reopened;
        // A later version may read what this one cannot, so such an original stays apart.
        let id =
            format!("{}/{}", if is_whole { family(&original.id) } else { &self.page }, self.page);
        let mut summary = original.summary.clone();
        summary.describe_shown(session);
        self.saved.push(Saved {
            branch: session.history().branch().id,
            listed: Listed { id, summary },
            original: is_whole.then_some(original),
            stored_bytes: 0,
            stored_commands: Some(recorder.end.commands),
            recorder,
            is_changed: !is_whole,
        });
    }

    /// The id under which a branch is saved, or is about to be.
    pub fn id_of(&self, branch: BranchId) -> Option<&str> {
        self.of(branch).map(Saved::id)
    }

    /// The branch of the session that is saved under an id.
    pub fn branch_of(&self, id: &str) -> Option<BranchId> {
        self.saved.iter().find(|it| it.id() == id).map(|it| it.branch)
    }

    /// The branches with commands that would be lost if the page closed now.
    pub fn unsaved(&self, session: &PageSession) -> Vec<BranchId> {
        let stored = |branch: &Branch| self.of(branch.id)?.stored_commands;
        let unsaved = session.edited_branches().filter(|it| stored(it) != Some(it.run().len()));
        unsaved.map(|it| it.id).collect()
    }

    /// Forgets a branch that the reader has discarded, and returns its saved cluster for deletion.
    pub fn take_discarded(&mut self, session: &PageSession) -> Option<Listed> {
        let is_gone = |saved: &Saved| session.edited_branches().all(|it| it.id != saved.branch);
        let gone = self.saved.remove(self.saved.iter().position(is_gone)?);
        Some(gone.original.unwrap_or(gone.listed))
    }

    /// Records what is new in the session. No write may be in progress.
    pub fn follow(&mut self, session: &mut PageSession, occasion: Occasion) {
        let edited = session.edited_branches().map(|it| it.id);
        for branch in edited.filter(|it| self.of(*it).is_none()).collect::<Vec<_>>() {
            self.begin(session, branch);
        }
        for saved in &mut self.saved {
            if let Some(branch) = session.edited_branches().find(|it| it.id == saved.branch) {
                saved.follow(session, branch, occasion);
            }
        }
    }

    /// Returns a write for a changed branch, except for those that the storage has just `refused`.
    pub fn next_write(&mut self, now_ms: u64, refused: &[BranchId]) -> Option<Write> {
        let saved =
            self.saved.iter_mut().find(|it| it.is_changed && !refused.contains(&it.branch))?;
        saved.listed.summary.saved_ms = now_ms.max(saved.listed.summary.saved_ms.saturating_add(1));
        Some(Write {
            branch: saved.branch,
            listed: saved.listed.clone(),
            offset: saved.stored_bytes,
            bytes: saved.recorder.bytes[saved.stored_bytes..].to_vec(),
            original: saved.original.clone(),
        })
    }

    /// Takes the result of the latest write. A write that fails needs no call, and is repeated.
    pub fn finish(&mut self, write: &Write, written: Written) {
        let Some(saved) = self.saved.iter_mut().find(|it| it.branch == write.branch) else {
            return;
        };
        (saved.stored_bytes, saved.stored_commands, saved.is_changed) = match written {
            Written::Whole => {
                (saved.recorder.bytes.len(), Some(saved.recorder.end.commands), false)
            }
            Written::WithoutStart => (0, None, true),
        };
        saved.original = None;
    }

    fn of(&self, branch: BranchId) -> Option<&Saved> {
        self.saved.iter().find(|it| it.branch == branch)
    }

    fn begin(&mut self, session: &mut PageSession, branch: BranchId) {
        let mut summary = Summary::default();
        let mut root = branch;
        let recorder = session.read_branch(branch, |history| {
            summary.describe(history);
            root = history.branch().root;
            Recorder::begin(history)
        });
        summary.names = session.names_of(branch).and_then(|it| it.stored());
        summary.is_copy = !session.is_own_cluster(root);
        summary.address = self.address.filter(|_| root == BranchId(0));
        self.saved.extend(recorder.map(|recorder| Saved {
            branch,
            listed: Listed { id: format!("{0}-{1}/{0}", self.page, branch.0), summary },
            original: None,
            recorder,
            stored_bytes: 0,
            stored_commands: None,
            is_changed: true,
        }));
    }
}

impl Saved {
    fn id(&self) -> &str {
        &self.original.as_ref().filter(|_| !self.is_changed).unwrap_or(&self.listed).id
    }

    fn follow(&mut self, session: &PageSession, branch: &Branch, occasion: Occasion) {
        if occasion == Occasion::Command && self.recorder.end.commands == branch.end.commands {
            return;
        }
        let names = session.names_of(branch.id).and_then(|it| it.stored());
        self.is_changed |= self.recorder.end != branch.end || self.listed.summary.names != names;
        self.listed.summary.names = names;
        if session.history().branch().id == branch.id {
            let before = self.listed.summary.clone();
            self.listed.summary.describe_shown(session);
            self.is_changed |= self.listed.summary != before;
            // A tab that only shows a cluster leaves it to the tab that works on it.
            let is_writer = self.is_changed || self.original.is_none();
            if is_writer && self.recorder.is_checkpoint_due(session, occasion == Occasion::Rest) {
                self.recorder.take_checkpoint(session);
                (self.stored_bytes, self.is_changed) = (0, true);
            }
        } else {
            // The reader has left the branch, and expects all of its data when they open it again.
            self.is_changed |= self.listed.summary.cursor.take().is_some();
        }
        self.recorder.append(branch);
    }
}
