//! All stored work on lessons, challenges, levels and exercises as one value, which can be added to other work.

use serde::{Deserialize, Serialize};

use crate::build::stored::Programs;
use crate::challenges::Record;
use crate::lessons::{SavedPlace, StoredProgress, stored};
use crate::practice::skill::Skill;
use ringscope_engine::base::{Error, Result};
use ringscope_page::storage::TextStorage;
use ringscope_page::text;

/// The most entries of each list, and the most goals or answers of a lesson.
const MOST_ENTRIES: usize = 2_000;
const MOST_VALUES: usize = 200;

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Work {
    /// An entry for each revision of a lesson.
    lessons: Vec<Lesson>,
    challenges: Vec<Challenge>,
    /// The name of a lesson, and the text of the place in it.
    places: Vec<(String, String)>,
    /// The sections of the essay that were opened, and the entry of the course that was opened last.
    pub sections: Vec<String>,
    pub last: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    levels: Vec<Programs>,
    /// The level in each kind of exercise, by its name.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub skills: Vec<(String, Skill)>,
}

#[derive(Serialize, Deserialize)]
struct Lesson {
    name: String,
    revision: u16,
    goals: Vec<bool>,
    answers: Vec<Option<String>>,
}

#[derive(Serialize, Deserialize)]
struct Challenge {
    name: String,
    stars: [bool; 3],
}

impl Work {
    pub fn read(storage: &dyn TextStorage) -> Self {
        let lesson = |(name, revision, it): (String, u16, StoredProgress)| {
            let answers = (0..it.answers.len()).map(|at| it.answer(at)).collect();
            Lesson { name, revision, goals: it.goals, answers }
        };
        let challenge =
            |(name, record): (String, Record)| Challenge { name, stars: record.stars() };
        Self {
            lessons: stored::all(storage).into_iter().map(lesson).collect(),
            challenges: Record::all(storage).into_iter().map(challenge).collect(),
            places: SavedPlace::all(storage).into_iter().map(|it| (it.0, it.1.to_text())).collect(),
            sections: super::progress::sections(storage),
            last: super::progress::last(storage),
            levels: Programs::all(storage),
            skills: Skill::all(storage),
        }
    }

    /// Keeps the work on the tasks for which `keep` returns true. It may change their names.
    pub fn retain(&mut self, keep: &mut dyn FnMut(&mut String) -> bool) {
        self.lessons.retain_mut(|it| keep(&mut it.name));
        self.challenges.retain_mut(|it| keep(&mut it.name));
        self.places.retain_mut(|it| keep(&mut it.0));
        self.levels.retain_mut(|it| keep(&mut it.name));
    }

    /// Adds the work on tasks to what is stored. Nothing that is stored is lost.
    ///
    /// # Errors
    /// If the storage has no room.
    pub fn add_tasks_to(&self, storage: &mut dyn TextStorage) -> Result<()> {
        for Lesson { name, revision, goals, answers } in &self.lessons {
            let (name, mut goals) = (stored::revised(name, *revision), goals.clone());
            goals.resize(goals.len().max(StoredProgress::read(storage, &name).goals.len()), false);
            let mut progress = StoredProgress { goals, ..StoredProgress::default() };
            for (at, answer) in answers.iter().enumerate() {
                let answer: String = answer.iter().flat_map(|it| it.split_whitespace()).collect();
                progress.set_answer(at, &answer);
            }
            progress.add_to(storage, &name, None)?;
        }
        for Challenge { name, stars } in &self.challenges {
            Record::of(|star| stars[star]).add_to(storage, name).then_some(()).ok_or_else(full)?;
        }
        for (name, text) in &self.places {
            SavedPlace::parse(text).map_or(Ok(()), |place| place.add_to(storage, name))?;
        }
        self.levels.iter().try_for_each(|it| it.add_to(storage))
    }

    /// Whether a browser can have stored this.
    pub fn is_sound(&self) -> bool {
        let Self { lessons, challenges, places, sections, levels, .. } = self;
        let counts = [lessons.len(), challenges.len(), places.len(), sections.len(), levels.len()];
        let is_sound = |lesson: &Lesson| {
            lesson.revision > 0 && lesson.goals.len().max(lesson.answers.len()) <= MOST_VALUES
        };
        counts.iter().all(|count| *count <= MOST_ENTRIES)
            && lessons.iter().all(is_sound)
            && self.skills.iter().all(|it| it.1.is_sound())
            && places.iter().all(|(_, text)| SavedPlace::parse(text).is_some())
    }
}

pub(super) fn full() -> Error {
    Error::refused(text!("the browser's storage for this site is full"))
}
