//! Compares the name in a downloaded file's path with a typed one, or with one in a sheet of grades.
//!
//! Course systems remove signs from a path, and file systems differ in how they write accents. A zip
//! program or a spreadsheet can also garble all letters that are not ASCII.

use ringscope_engine::base::joined;
use unicode_normalization::char::decompose_canonical;

/// The signs that Moodle removes from a path: `PARAM_FILE` in `lib/moodlelib.php`.
const REMOVED_BY_MOODLE: &str = "&<>\"`|':\\/";

/// How well two names agree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Likeness {
    /// They may be the same, so the lecturer has to look.
    Similar,
    Same,
}

fn decomposed(name: &str) -> String {
    let mut text = String::new();
    name.chars().for_each(|sign| decompose_canonical(sign, |part| text.push(part)));
    text
}

/// Returns the letters and digits of a name in any script, in lower case and without accents.
fn letters(name: &str) -> String {
    decomposed(name).to_lowercase().replace(|it: char| !it.is_alphanumeric(), "")
}

/// Returns those that no wrong encoding changes, if they are most of the name's letters.
fn ascii_letters(name: &str) -> Option<String> {
    let next = name.chars().skip(1).chain([' ']);
    let unaccented =
        name.chars().zip(next).filter(|(_, next)| !matches!(next, '\u{300}'..='\u{36f}'));
    let ascii: String = unaccented
        .map(|(letter, _)| letter.to_ascii_lowercase())
        .filter(char::is_ascii_alphanumeric)
        .collect();
    let count = |text: &str| text.chars().filter(|it| it.is_alphabetic()).count();
    (2 * count(&ascii) > count(name)).then_some(ascii)
}

/// Returns a text in lower case, with a space around each word.
pub(super) fn words(text: &str) -> String {
    let words = text.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty());
    format!(" {} ", joined(words, " ").to_lowercase())
}

/// Whether a typed name is that of a path, whatever its order, case, accents and signs.
pub(super) fn is_typed(in_path: &str, typed: &str) -> bool {
    let sorted = |letters: String| {
        let mut all: Vec<char> = letters.chars().collect();
        all.sort();
        all
    };
    sorted(letters(in_path)) == sorted(letters(typed))
}

/// The same, also if only a part of the name was typed.
pub(super) fn may_be_typed(in_path: &str, typed: &str) -> bool {
    let (all, typed) = (letters(in_path), typed.split(" (").next().unwrap_or_default());
    !letters(typed).is_empty() && typed.split([' ', ',']).all(|it| all.contains(&letters(it)))
}

/// Whether two paths name members of one group, as `Team A-Ada Byron` does.
pub(super) fn share_group(one: &str, other: &str) -> bool {
    one.split_once('-')
        .zip(other.split_once('-'))
        .is_some_and(|((one, _), (other, _))| one == other)
}

/// Returns what the spellings of a name or of a student's ID have in common: its words in alphabetical
/// order, without case, accents and signs. SCORM's ID in brackets is left out.
pub(super) fn of_person(name: &str) -> String {
    let name = name.split(" (").next().unwrap_or_default();
    let mut words: Vec<String> = name.split([' ', ',', '\u{a0}']).map(letters).collect();
    words.sort();
    words.concat()
}

/// Compares a student's name with the end of a path's name, which can begin with the student's group.
pub(super) fn of_student(in_path: &str, name: &str) -> Option<Likeness> {
    let after_signs = in_path.match_indices([' ', '-']).map(|(at, _)| &in_path[at + 1..]);
    let (own, ascii) = (letters(name), ascii_letters(name));
    let likeness = |end: &str| match letters(end) == own {
        true => (!own.is_empty()).then_some(Likeness::Same),
        false => (ascii.is_some() && ascii_letters(end) == ascii).then_some(Likeness::Similar),
    };
    [in_path].into_iter().chain(after_signs).filter_map(likeness).max()
}

/// Returns what a group's name has in common with its path at this likeness.
pub(super) fn of_group(name: &str, likeness: Likeness) -> String {
    let name = decomposed(name).replace('_', " ").replace(|it| REMOVED_BY_MOODLE.contains(it), "");
    match likeness {
        Likeness::Same => joined(name.split_whitespace(), " "),
        Likeness::Similar => words(&name),
    }
}

#[cfg(test)]
mod tests {
    use super::Likeness::{Same, Similar};
    use super::*;

    #[test]
    fn students_are_told_apart_in_every_script() {
        for (in_path, name, expected) in [
            ("Zoe\u{308} ONeil", "Zoë O'Neil", Some(Same)),
            ("Team A-Андреи\u{306} Орлов", "Андрей Орлов", Some(Same)),
            ("\u{1100}\u{1175}\u{11b7}", "김", Some(Same)),
            ("Zo├½ M├╝ller", "Zoë Müller", Some(Similar)),
            ("伟 Nguyen", "明 Nguyen", Some(Similar)),
            ("Мария Орлова", "Ольга Смирнова", None),
            ("Мария Орлова 2", "Ольга Смирнова 2", None),
            ("김민준", "이서연", None),
            ("Joanna Lee", "Anna Lee", None),
            ("", "", None),
        ] {
            assert_eq!(of_student(in_path, name), expected, "{in_path}");
        }
        assert!(is_typed("müllerzoë", "Zoe Müller") && is_typed("Иван Петров", "петров, иван"));
        assert!(!is_typed("Иван Петров", "Мария Орлова"));
    }
}
