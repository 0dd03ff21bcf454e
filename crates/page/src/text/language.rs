//! The languages of the page. `www/language.js` chooses one of them before the page has loaded.

/// A language of the page.
#[derive(Debug, PartialEq, Eq)]
pub struct Language {
    /// Language code, as in `<html lang>` and `?lang=…`.
    pub code: &'static str,
    /// Name of the language in that language.
    pub name: &'static str,
    /// Path of its catalogue below `www`; `None` for English.
    pub file: Option<&'static str>,
    /// Folder of its lessons.
    pub lessons: &'static str,
    pub is_right_to_left: bool,
}

/// The pseudo language: English text with marks around it, laid out from right to left. It shows
/// how a translation would change the page, and which text would stay untranslated. Only
/// `?lang=ar-XB` selects it; browsers use the same code for their own pseudo language.
pub const PSEUDO: &str = "ar-XB";

/// All languages; the last one is [`PSEUDO`].
pub const ALL: [Language; 3] = [
    Language {
        code: "en",
        name: "English",
        file: None,
        lessons: "lessons",
        is_right_to_left: false,
    },
    Language {
        code: "de",
        name: "Deutsch",
        file: Some("text/de.txt"),
        lessons: "lessons/de",
        is_right_to_left: false,
    },
    Language {
        code: PSEUDO,
        name: "Pseudo",
        file: Some("text/de.txt"),
        lessons: "lessons",
        is_right_to_left: true,
    },
];

/// Returns the language with this code.
pub fn named(code: &str) -> Option<&'static Language> {
    ALL.iter().find(|language| language.code == code)
}
