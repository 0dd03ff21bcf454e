//! Reads text files: scenarios and lessons, in any encoding.

use std::fmt::Display;
use std::path::Path;

use ringscope_engine::base::{Error, Result};
use ringscope_files::{Content, HEAD, text_of};

/// Maximum size of a file in bytes: a scenario with about half a million puts.
pub const MAX_BYTES: u64 = 64 << 20;

/// Reads a text file.
///
/// # Errors
/// If it cannot be read, is too large, or is not text.
pub fn read_text(file: &Path) -> Result<String> {
    let why = |error: std::io::Error| Error::refused(error.to_string());
    let size = std::fs::metadata(file).map_err(why)?.len();
    if size > MAX_BYTES {
        return Err(Error::refused(format!(
            "it has {} MB, and a text file may have at most {} MB: split it",
            size >> 20,
            MAX_BYTES >> 20
        )));
    }
    decode(file.display(), &std::fs::read(file).map_err(why)?)
}

/// Returns the text of a file, and tells the user if its encoding is a guess.
///
/// # Errors
/// If it is not text.
pub fn decode(name: impl Display, bytes: &[u8]) -> Result<String> {
    let (text, guess) = text_of(bytes)?;
    if let Some(guess) = guess {
        notice!("{name}: {guess}. If that is wrong, save the file as UTF-8");
    }
    Ok(text)
}

/// Names the command that opens a file, if it is not the one that was given the file.
pub fn advice(file: &Path, text: &str, given: &str) -> Option<String> {
    let name = file.display().to_string();
    let head = &text[..text.floor_char_boundary(HEAD)];
    let (what, command) = match Content::of(&name, head.as_bytes()) {
        Content::Items | Content::Model => ("items of a table", "import"),
        content if content.is_template() => ("a CloudFormation template", "import"),
        Content::Lesson => ("a lesson", "lesson"),
        Content::Scenario => ("a scenario", "run"),
        _ => return None,
    };
    let is_other = command != given;
    is_other.then(|| format!("this file seems to have {what}: ringscope {command} {name}"))
}
