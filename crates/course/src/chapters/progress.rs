//! What the reader has finished in the course, and what comes next.

use crate::build::stored::Programs;
use crate::challenges::Record;
use crate::lessons::index::{Kind, Listed};
use crate::lessons::{StoredProgress, stored};
use ringscope_engine::base::Result;
use ringscope_page::storage::TextStorage;

/// The storage keys of the entry that was opened last, and of the sections of the essay that were opened.
const LAST: &str = "ringscope/course/last";
const SECTIONS: &str = "ringscope/course/sections";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Standing {
    New,
    Begun,
    Done,
}

pub struct Progress<'a> {
    storage: &'a dyn TextStorage,
    lessons: Vec<(String, u16, StoredProgress)>,
}

impl<'a> Progress<'a> {
    pub fn read(storage: &'a dyn TextStorage) -> Self {
        Self { storage, lessons: stored::all(storage) }
    }

    /// A lesson is done once all goals of any of its revisions were reached, and a challenge with its
    /// first star.
    pub fn standing(&self, entry: &Listed) -> Standing {
        let done_if = |is_done| if is_done { Standing::Done } else { Standing::New };
        let of_revision = |it: &StoredProgress| match it.reached() {
            0 if (0..it.answers.len()).all(|at| it.answer(at).is_none()) => Standing::New,
            reached if reached == it.goals.len() => Standing::Done,
            _ => Standing::Begun,
        };
        match entry.kind {
            Kind::Section => done_if(sections(self.storage).iter().any(|it| it == entry.name())),
            Kind::Challenge(_) => done_if(self.stars(entry).count() > 0),
            Kind::Level { .. } => match Programs::read(self.storage, entry.name()) {
                Programs { passed: None, draft: Some(_), .. } => Standing::Begun,
                Programs { passed, .. } => done_if(passed.is_some()),
            },
            Kind::Lesson => {
                let revisions = self.lessons.iter().filter(|it| it.0 == entry.name());
                revisions.map(|it| of_revision(&it.2)).max().unwrap_or(Standing::New)
            }
        }
    }

    pub fn stars(&self, challenge: &Listed) -> Record {
        Record::read(self.storage, challenge.name())
    }

    /// Returns the first entry that is not done, from the one that was opened last on. So what the reader
    /// has skipped comes only at the end.
    pub fn next<'e>(&self, entries: &[&'e Listed]) -> Option<&'e Listed> {
        let last = last(self.storage);
        let at = entries.iter().position(|it| Some(it.name()) == last.as_deref()).unwrap_or(0);
        let (before, after) = entries.split_at(at);
        after.iter().chain(before).copied().find(|it| self.standing(it) != Standing::Done)
    }
}

/// Returns the name of the entry that was opened last.
pub fn last(storage: &dyn TextStorage) -> Option<String> {
    storage.read(LAST)
}

/// Notes that the reader opens an entry. Without room for that, Continue leads to an earlier one.
pub fn note_opened(storage: &mut dyn TextStorage, entry: &Listed) {
    let _ = note_last(storage, entry.name());
    if entry.kind == Kind::Section {
        let _ = add_section(storage, entry.name());
    }
}

pub(super) fn note_last(storage: &mut dyn TextStorage, name: &str) -> Result<()> {
    storage.write(LAST, name)
}

pub(super) fn sections(storage: &dyn TextStorage) -> Vec<String> {
    storage.read(SECTIONS).unwrap_or_default().split_whitespace().map(str::to_owned).collect()
}

pub(super) fn add_section(storage: &mut dyn TextStorage, name: &str) -> Result<()> {
    let mut all = sections(storage);
    all.retain(|it| it != name);
    all.push(name.to_owned());
    storage.write(SECTIONS, &all.join(" "))
}
