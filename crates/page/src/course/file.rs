//! The reader's progress as a file, which another browser can load. docs/compatibility.md lists its format.

use serde::{Deserialize, Serialize};

use super::progress;
use crate::build::stored::Programs;
use crate::challenges::Record;
use crate::lessons::{SavedPlace, StoredProgress, stored};
use crate::storage::TextStorage;
use crate::text;
use ringscope_engine::base::{Error, Result};

const KIND: &str = "ringscope-progress";
const FORMAT: u32 = 1;
/// The largest file in bytes. A browser stores less than this.
pub const LARGEST: u64 = 16 << 20;
/// The most entries of each list, and the most goals or answers of a lesson.
const MOST_ENTRIES: usize = 2_000;
const MOST_VALUES: usize = 200;

#[derive(Serialize, Deserialize)]
struct File<T> {
    kind: String,
    format: u32,
    content: T,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Content {
    /// An entry for each revision of a lesson.
    lessons: Vec<Lesson>,
    challenges: Vec<Challenge>,
    /// The name of a lesson, and the text of the place in it.
    places: Vec<(String, String)>,
    sections: Vec<String>,
    last: Option<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    levels: Vec<Programs>,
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

/// Recognises such a file by its text, or by the start of that.
pub fn is_in(text: &str) -> bool {
    text.contains(&format!("\"{KIND}\""))
}

/// Returns the file with all stored progress, also in the lessons and challenges of lecturers.
pub fn write(storage: &dyn TextStorage) -> String {
    let lesson = |(name, revision, it): (String, u16, StoredProgress)| {
        let answers = (0..it.answers.len()).map(|at| it.answer(at)).collect();
        Lesson { name, revision, goals: it.goals, answers }
    };
    let challenge = |(name, record): (String, Record)| Challenge { name, stars: record.stars() };
    let content = Content {
        lessons: stored::all(storage).into_iter().map(lesson).collect(),
        challenges: Record::all(storage).into_iter().map(challenge).collect(),
        places: SavedPlace::all(storage).into_iter().map(|it| (it.0, it.1.to_text())).collect(),
        sections: progress::sections(storage),
        last: progress::last(storage),
        levels: Programs::all(storage),
    };
    let file = File { kind: KIND.to_owned(), format: FORMAT, content };
    serde_json::to_string(&file).expect("all keys are names")
}

/// Adds the progress of a file to what is stored. Nothing that is stored is lost.
///
/// # Errors
/// If it is another file or a damaged one, or if the storage has no room.
pub fn add_to(storage: &mut dyn TextStorage, text: &str) -> Result<()> {
    let Content { lessons, challenges, places, sections, last, levels } = read(text)?;
    let full = || Error::refused(text!("the browser's storage for this site is full"));
    for Lesson { name, revision, mut goals, answers } in lessons {
        let name = stored::revised(&name, revision);
        goals.resize(goals.len().max(StoredProgress::read(storage, &name).goals.len()), false);
        let mut progress = StoredProgress { goals, ..StoredProgress::default() };
        for (at, answer) in answers.iter().enumerate() {
            let answer: String = answer.iter().flat_map(|it| it.split_whitespace()).collect();
            progress.set_answer(at, &answer);
        }
        progress.add_to(storage, &name, None).map_err(|_| full())?;
    }
    for Challenge { name, stars } in challenges {
        Record::of(|star| stars[star]).add_to(storage, &name).then_some(()).ok_or_else(full)?;
    }
    for (name, text) in places {
        let place = SavedPlace::parse(&text).ok_or_else(damaged)?;
        place.add_to(storage, &name).map_err(|_| full())?;
    }
    levels.iter().try_for_each(|it| it.add_to(storage)).map_err(|_| full())?;
    sections.iter().try_for_each(|it| progress::add_section(storage, it)).map_err(|_| full())?;
    last.map_or(Ok(()), |it| progress::note_last(storage, &it)).map_err(|_| full())
}

fn read(text: &str) -> Result<Content> {
    if !is_in(text) {
        return Err(Error::invalid(text!("this is not a file from “Save progress”")));
    }
    let file: File<&serde_json::value::RawValue> =
        serde_json::from_str(text).map_err(|_| damaged())?;
    if file.format > FORMAT {
        return Err(Error::invalid(text!("this needs a newer version of Ringscope")));
    }
    let it: Content = serde_json::from_str(file.content.get()).map_err(|_| damaged())?;
    let counts = [
        it.lessons.len(),
        it.challenges.len(),
        it.places.len(),
        it.sections.len(),
        it.levels.len(),
    ];
    let is_sound = |lesson: &Lesson| {
        lesson.revision > 0 && lesson.goals.len().max(lesson.answers.len()) <= MOST_VALUES
    };
    let has_sound_entries = it.lessons.iter().all(is_sound)
        && it.places.iter().all(|(_, text)| SavedPlace::parse(text).is_some());
    match counts.iter().all(|count| *count <= MOST_ENTRIES) && has_sound_entries {
        true => Ok(it),
        false => Err(damaged()),
    }
}

fn damaged() -> Error {
    Error::invalid(text!("this is incomplete or damaged"))
}
