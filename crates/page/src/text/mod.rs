//! The page's texts in the user's language.
//!
//! The English text is written in the code, and is also the key of its translations, as in gettext.
//! `text!("Crash")` is a plain text, and `text!("{node} is down", node)` has a placeholder. A
//! catalogue is a gettext file (`msgid`, `msgstr`), so translators can use their usual tools. Texts
//! without a translation stay English; `cargo xtask tidy` checks that none is missing.
//!
//! A sentence is always one text, never assembled from parts, because the order of words differs
//! between languages. Singular and plural are two texts. In the browser, `with_nodes` fills
//! placeholders with elements.
//!
//! These stay English: commands and their values, ids, JSON, DynamoDB's messages, and the engine's
//! errors and events. The engine does not know about languages, and a run reads the same in all of
//! them. [`protocol`] translates the engine's words that pictures and statuses show.
//!
//! Must not depend on: the list of languages (see [`mod@language`]), the place of their catalogues.

mod catalogue;
pub mod counts;
pub mod language;
pub mod names;
pub mod protocol;
pub mod requests;

use std::cell::Cell;
use std::fmt::{Display, Write};

use catalogue::{Catalogue, translated};
pub use names::name;

/// A language other than English.
struct Translation {
    code: &'static str,
    catalogue: Catalogue,
    /// The thousands separator and the decimal separator.
    separators: [char; 2],
}

thread_local! {
    static TRANSLATION: Cell<Option<&'static Translation>> = const { Cell::new(None) };
    static IS_TOUCH: Cell<bool> = const { Cell::new(false) };
}

/// The code of the current language: `en`, `de`, …
pub fn language() -> &'static str {
    TRANSLATION.get().map_or("en", |translation| translation.code)
}

/// Sets the language to that of a catalogue, or to English without one. Texts that were
/// already returned do not change.
pub fn speak(code: &'static str, catalogue: Option<&str>) {
    let translation = catalogue.map(|file| {
        let catalogue = match code {
            language::PSEUDO => catalogue::marked(file),
            _ => catalogue::read(file),
        };
        // The pseudo language has marks around the number, and keeps the English separators.
        let number = if code == language::PSEUDO { NUMBER } else { translated(&catalogue, NUMBER) };
        let mut signs = number.chars().filter(|it| !it.is_alphanumeric());
        let separators = [signs.next().unwrap_or(','), signs.next().unwrap_or('.')];
        // Leaked on purpose, since `text!` returns references that live forever. A user changes the
        // language only a few times.
        &*Box::leak(Box::new(Translation { code, catalogue, separators }))
    });
    TRANSLATION.set(translation);
}

/// Returns a text in the user's language: `text!("Crash")`, or `text!("{node} is down", node)`. A
/// placeholder can also be given as `node = expression`. A node appears with the reader's [name](names) for it.
#[macro_export]
macro_rules! text {
    ($english:literal) => { $crate::text::of($english) };
    ($english:literal, $($name:ident $(= $value:expr)?),+ $(,)?) => {{
        #[allow(unused_imports, reason = "a text may have only nodes")]
        use $crate::text::names::Plain as _;
        $crate::text::filled($english, &[$((
            stringify!($name),
            $crate::text::names::Placeholder(&$crate::text!(@ $name $(= $value)?)).shown(),
        )),+])
    }};
    (@ $name:ident) => { $name };
    (@ $name:ident = $value:expr) => { $value };
}

/// Marks an English text in a constant for translation. [`of`] translates it when it is shown.
#[macro_export]
macro_rules! later {
    ($english:literal) => {
        $english
    };
}

/// A sample number. Its translation shows how the language writes numbers.
const NUMBER: &str = later!("1,234.5");

/// The words for a mouse, each with its word for a finger.
const TAPS: &str = later!("Click=Tap, click=tap");

/// Sets whether the reader points with a finger.
pub fn set_touch(is_touch: bool) {
    IS_TOUCH.set(is_touch);
}

/// Lets a translated instruction say "tap" on a touch screen.
pub fn for_pointer(instruction: &str) -> String {
    let pairs = of(TAPS).split(", ").filter(|_| IS_TOUCH.get()).filter_map(|it| it.split_once('='));
    pairs.fold(instruction.to_owned(), |text, (click, tap)| text.replace(click, tap))
}

/// Translates a text without placeholders.
pub fn of(english: &'static str) -> &'static str {
    TRANSLATION.get().map_or(english, |translation| translated(&translation.catalogue, english))
}

/// Translates a text and fills its placeholders. Numbers among the values use the separators of the
/// language, and times have a space before their unit.
pub fn filled(english: &'static str, values: &[(&str, &dyn Display)]) -> String {
    fill(of(english), values, separators())
}

/// Writes a number with the separators of the user's language. `english` is a number such as
/// `1,234.5`, with or without a unit. Only for numbers outside of texts, since `text!` does this
/// itself.
pub fn number(english: impl Display) -> String {
    let mut text = format!("{english:#}");
    if let Some(separators) = separators() {
        localize_number(&mut text, 0, separators);
    }
    text
}

fn separators() -> Option<[char; 2]> {
    TRANSLATION
        .get()
        .map(|translation| translation.separators)
        .filter(|separators| *separators != [',', '.'])
}

fn fill(text: &str, values: &[(&str, &dyn Display)], separators: Option<[char; 2]>) -> String {
    let mut filled = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, name, after)) = next_placeholder(rest) {
        filled += before;
        match values.iter().find(|(other, _)| *other == name) {
            Some((_, value)) => {
                let start = filled.len();
                // Writing to a string cannot fail.
                let _ = write!(filled, "{value:#}");
                if let Some(separators) = separators {
                    localize_number(&mut filled, start, separators);
                }
            }
            None => filled.extend(["{", name, "}"]),
        }
        // A value that ends its own sentence, such as "Did you mean crash?", gets no second mark.
        rest = after.strip_prefix('.').filter(|_| filled.ends_with(['?', '.'])).unwrap_or(after);
    }
    filled + rest
}

/// Returns the text before the next placeholder, the placeholder's name, and the text after it.
/// Other braces are plain text.
pub fn next_placeholder(text: &str) -> Option<(&str, &str, &str)> {
    text.match_indices('{').find_map(|(at, _)| {
        let (name, after) = text[at + 1..].split_once('}')?;
        let is_name = !name.is_empty() && name.chars().all(|it| it.is_alphanumeric() || it == '_');
        is_name.then_some((&text[..at], name, after))
    })
}

/// Replaces the separators from `start` on, if the rest of the text is a number with an optional
/// unit. A duration has a no-break space and no thousands, so a comma in it is from [`counts::span`].
fn localize_number(text: &mut String, start: usize, [thousands, decimal]: [char; 2]) {
    let value = &text[start..];
    let digits = value.trim_end_matches(|it: char| !it.is_ascii_digit());
    let is_number = digits.starts_with(|it: char| it.is_ascii_digit())
        && digits.chars().all(|it| it.is_ascii_digit() || matches!(it, ',' | '.'))
        && value.len() - digits.len() <= 6
        && !(value.contains('\u{a0}') && digits.contains(','));
    if is_number && digits.contains([',', '.']) {
        let marked = value.chars().map(|it| match it {
            ',' => thousands,
            '.' => decimal,
            other => other,
        });
        let marked: String = marked.collect();
        text.replace_range(start.., &marked);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_touch_screen_says_tap() {
        let turn = "Click C, then click “Crash”.";
        assert_eq!(for_pointer(turn), turn);
        set_touch(true);
        assert_eq!(for_pointer(turn), "Tap C, then tap “Crash”.");
    }

    #[test]
    fn a_value_that_ends_a_sentence_gets_no_second_mark() {
        let sentence = |why: &str| fill("Line 1: {why}. Next.", &[("why", &why)], None);
        assert_eq!(sentence("Did you mean crash?"), "Line 1: Did you mean crash? Next.");
        assert_eq!(sentence("no node Q"), "Line 1: no node Q. Next.");
    }

    #[test]
    fn a_duration_gets_its_separators_once() {
        speak("de", Some(r#"[["1,234.5", "1.234,5"]]"#));
        let span = ringscope_engine::base::Duration(1_730);
        let both = filled("{one}; {other}", &[("one", &counts::span(span)), ("other", &span)]);
        speak("en", None);
        assert_eq!(both.replace('\u{a0}', " "), "1,73 ms; 1,73 ms");
    }

    #[test]
    fn placeholders_are_filled_in_any_order() {
        let (node, votes) = ("B", 2);
        assert_eq!(text!("{node} has {votes} votes", node, votes), "B has 2 votes");
        assert_eq!(text!("{node} has {votes} votes", node = "C", votes), "C has 2 votes");
        let values: [(&str, &dyn Display); 1] = [("node", &"{votes}")];
        let filled = fill("{\"a\":{node}}, {", &values, None);
        assert_eq!(filled, "{\"a\":{votes}}, {", "values are not translated");
    }

    #[test]
    fn numbers_are_written_as_the_language_does() {
        let german = |value: &dyn Display| fill("{it}!", &[("it", value)], Some(['.', ',']));
        assert_eq!(german(&"1,234.5"), "1.234,5!");
        assert_eq!(german(&"12.25ms"), "12,25ms!");
        assert_eq!(german(&"8.0 %"), "8,0 %!");
        for other in ["A", "v1.2 of A", "1.2.3 and more", "42", "{\"a\": 1.5}", ", "] {
            assert_eq!(german(&other), format!("{other}!"), "this is not a number");
        }
    }

    #[test]
    fn a_page_can_change_its_language() {
        let file = r#"[["1,234.5", "1.234,5"], ["Crash", "Absturz"]]"#;
        assert_eq!((language(), text!("Crash")), ("en", "Crash"));
        speak("de", Some(file));
        assert_eq!((language(), text!("Crash")), ("de", "Absturz"));
        assert_eq!(number(0.5), "0,5");
        speak(language::PSEUDO, Some(file));
        assert_eq!((text!("Crash"), &*number(0.5)), ("⟦Crash⟧", "0.5"));
        speak("en", None);
        assert_eq!((language(), text!("Crash")), ("en", "Crash"));
    }
}
