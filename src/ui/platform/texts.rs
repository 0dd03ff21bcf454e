//! Converts the user's files to text. The tables of encodings load only for a file that is not in UTF-8.

use std::cell::RefCell;

use super::parts::part;
use super::tell;
use crate::base::Result;
use crate::files::{self, text_of_utf8};
use ringscope_page::files::preview::about_guess;
use ringscope_page::text;

/// The event of the window after which [`take_guess`] has a sentence.
pub const GUESSED: &str = "encoding-guessed";

thread_local!(static GUESS: RefCell<Option<String>> = const { RefCell::new(None) });

/// Returns the text of a file with this name and these bytes.
type Decode = fn(&str, &[u8]) -> Result<String>;

part!(DECODE: Decode = decode, in encodings);

fn decode(name: &str, bytes: &[u8]) -> Result<String> {
    let (text, guess) = files::text_of(bytes)?;
    if let Some(guess) = guess.as_ref().map(about_guess) {
        let words = text!("{name}: {guess} If that is wrong, save the file as UTF-8.", name, guess);
        GUESS.set(Some(words));
        tell(GUESSED);
    }
    Ok(text)
}

/// # Errors
/// If the file is not text, or the tables cannot be fetched.
pub async fn text_of(name: &str, bytes: &[u8]) -> Result<String> {
    match text_of_utf8(bytes) {
        Some(text) => text,
        None => decoder().await?(name, bytes),
    }
}

/// Returns [`text_of`] for a caller that cannot wait at each file.
///
/// # Errors
/// If the tables cannot be fetched.
pub async fn decoder() -> Result<Decode> {
    DECODE.load().await
}

/// Returns the sentence about the last guess of an encoding, once.
pub fn take_guess() -> Option<String> {
    GUESS.take()
}
