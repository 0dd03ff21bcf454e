//! The reader's progress as a file, which another browser can load. docs/compatibility.md lists its format.

use serde::{Deserialize, Serialize};

use super::work::{Work, full};
use super::{former, progress};
use crate::practice::Kind;
use ringscope_engine::base::{Error, Result};
use ringscope_page::storage::TextStorage;
use ringscope_page::text;

const KIND: &str = "ringscope-progress";
const FORMAT: u32 = 1;
/// The largest file in bytes. A browser stores less than this.
pub const LARGEST: u64 = 16 << 20;

#[derive(Serialize, Deserialize)]
struct File<T> {
    kind: String,
    format: u32,
    content: T,
}

/// Recognises such a file by its text, or by the start of that.
pub fn is_in(text: &str) -> bool {
    text.contains(&format!("\"{KIND}\""))
}

/// Returns the file with all stored progress, also in the lessons and challenges of lecturers.
pub fn write(storage: &dyn TextStorage) -> String {
    let file = File { kind: KIND.to_owned(), format: FORMAT, content: Work::read(storage) };
    serde_json::to_string(&file).expect("all keys are names")
}

/// Adds the progress of a file to what is stored. Nothing that is stored is lost.
///
/// # Errors
/// If it is another file or a damaged one, or if the storage has no room.
pub fn add_to(storage: &mut dyn TextStorage, text: &str) -> Result<()> {
    let mut work = read(text)?;
    work.add_tasks_to(storage).map_err(|_| full())?;
    former::copy_again(storage, &mut work);
    work.sections
        .iter()
        .try_for_each(|it| progress::add_section(storage, it))
        .map_err(|_| full())?;
    let mut skills =
        work.skills.iter().filter_map(|(name, skill)| Some((Kind::named(name)?, skill)));
    skills.try_for_each(|(kind, skill)| skill.add_to(storage, kind)).map_err(|_| full())?;
    work.last.map_or(Ok(()), |it| progress::note_last(storage, &it)).map_err(|_| full())
}

fn read(text: &str) -> Result<Work> {
    if !is_in(text) {
        return Err(Error::invalid(text!("this is not a file from “Save progress”")));
    }
    let file: File<&serde_json::value::RawValue> =
        serde_json::from_str(text).map_err(|_| damaged())?;
    if file.format > FORMAT {
        return Err(Error::invalid(text!("this needs a newer version of Ringscope")));
    }
    serde_json::from_str(file.content.get()).ok().filter(Work::is_sound).ok_or_else(damaged)
}

fn damaged() -> Error {
    Error::invalid(text!("this is incomplete or damaged"))
}
