//! The course: the essay, the lessons, the challenges and the levels in one order, in chapters.
//!
//! `lessons/index.txt` decides that order. Its fields are separated by tabs:
//!
//! ```text
//!   # Quorums                       quorums          How many copies must answer?
//!   essay/chapter-quorums           Copies           A section of the essay …
//!   05-stale-read.md                Stale reads      The first sentence of the lesson …
//!   challenges/yesterdays-news.md   Yesterday’s news Make a read return the old value.   easy
//!   levels/build-wipe.md            Wipe             A disk is replaced.                 optional
//! ```
//!
//! Other languages have an index in their folder, which lists the English file where there is no
//! translation. A test fails if an index is out of date: `UPDATE_GOLDENFILES=1 cargo test course`
//! writes the titles and first sentences again, and gives the translations the English order.
//!
//! | module | contents |
//! |---|---|
//! | [`progress`] | what the reader has finished, and what comes next |
//! | `work`, [`mod@file`] | all stored work; the same as a file, for another browser |
//! | [`former`] | the work under a task's former name |
//!
//! Must not depend on: DOM elements, the network.

pub mod file;
pub mod former;
pub mod progress;
#[cfg(test)]
pub(crate) mod tests;
mod work;

use crate::lessons::index::{Kind, Listed};
use crate::practice;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Course {
    pub chapters: Vec<Chapter>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Chapter {
    pub title: String,
    /// The name in addresses. It is the same in all languages.
    pub name: String,
    pub question: String,
    pub entries: Vec<Listed>,
}

impl Course {
    /// Reads an index. Invalid lines are skipped.
    pub fn read(text: &str) -> Self {
        let mut chapters = vec![Chapter::default()];
        for line in text.lines() {
            if let Some(heading) = line.strip_prefix("# ") {
                let mut fields = heading.split('\t').map(str::to_owned);
                let [title, name, question] = [(); 3].map(|()| fields.next().unwrap_or_default());
                chapters.push(Chapter { title, name, question, entries: Vec::new() });
            } else if let Some(chapter) = chapters.last_mut() {
                chapter.entries.extend(Listed::of(line, &chapter.title));
            }
        }
        chapters.retain(|chapter| !chapter.entries.is_empty());
        Self { chapters }
    }

    pub fn entries(&self) -> impl Iterator<Item = &Listed> + Clone {
        self.chapters.iter().flat_map(|chapter| &chapter.entries)
    }

    pub fn lessons(&self) -> impl Iterator<Item = &Listed> + Clone {
        self.entries().filter(|it| it.kind == Kind::Lesson)
    }

    pub fn challenges(&self) -> impl Iterator<Item = &Listed> + Clone {
        self.entries().filter(|it| matches!(it.kind, Kind::Challenge(_)))
    }

    pub fn levels(&self) -> impl Iterator<Item = &Listed> + Clone {
        self.entries().filter(|it| matches!(it.kind, Kind::Level { .. }))
    }

    /// Returns the chapter with this name, in any letter case.
    pub fn chapter(&self, name: &str) -> Option<&Chapter> {
        self.chapters.iter().find(|it| it.name.eq_ignore_ascii_case(name.trim()))
    }

    /// Returns the entry that follows one in its chapter.
    pub fn after(&self, name: &str) -> Option<&Listed> {
        let mut pairs = self.chapters.iter().flat_map(|chapter| chapter.entries.windows(2));
        pairs.find(|pair| pair[0].name() == name).map(|pair| &pair[1])
    }
}

impl Chapter {
    /// The kinds of exercises that its lessons lead to.
    pub fn exercises(&self) -> impl Iterator<Item = practice::Kind> {
        practice::Kind::ALL
            .into_iter()
            .filter(|kind| self.entries.iter().any(|it| kind.lessons().contains(&it.name())))
    }

    /// The lessons, challenges and levels, which can be homework.
    pub fn tasks(&self) -> impl Iterator<Item = &Listed> {
        self.entries.iter().filter(|it| it.kind != Kind::Section)
    }
}
