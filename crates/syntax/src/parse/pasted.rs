//! Lines as people paste them: with escapes of JSON, and with the spaces and quotes of word
//! processors.
//!
//! Inside quotes, a line has escapes of its own: `\n`, `\r`, `\t`, `\0`, `\\`, `\'`, `\"`, `\x41`
//! and `\u{e9}`. They are replaced before an item is read as JSON. JSON has four more, which a line
//! would refuse: `\u00e9`, `\/`, `\b` and `\f`. These reach JSON unchanged:
//!
//! ```text
//! put Airports AAA '{"name":"Orl\u00e9ans"}'     an escape that only JSON has: é
//! put Airports AAA '{"name":"line\\nbreak"}'     the line makes \n of it, and JSON a line break
//! ```

use std::borrow::Cow;

use goldenscript::{Argument, Command};

/// Stands beside each backslash and quote that was added to a script, to remove it from the output.
/// Unicode keeps this code point free for the internal use of programs.
const MARK: char = '\u{FDD0}';

/// Returns a line in which the escapes that only JSON has are escaped, and the typography of word
/// processors is replaced.
pub(super) fn plain(line: &str) -> Cow<'_, str> {
    match typed(line) {
        Cow::Borrowed(line) => escaped(line, ""),
        Cow::Owned(line) => Cow::Owned(escaped(&line, "").into_owned()),
    }
}

/// Replaces the spaces and quotes of word processors, as far as they belong to the syntax of a
/// script: spaces outside of quotes and, in a line without straight quotes, all curly ones.
pub fn typed(script: &str) -> Cow<'_, str> {
    let is_odd = |c: char| is_space(c) || straight(c).is_some();
    if script.is_ascii() || !script.contains(is_odd) {
        return Cow::Borrowed(script);
    }
    Cow::Owned(script.split_inclusive('\n').map(typed_line).collect())
}

fn typed_line(line: &str) -> String {
    let has_straight = line.contains(['\'', '"']);
    let mut is_bare = outside_of_quotes();
    let read = |c: char| {
        let c = straight(c).filter(|_| !has_straight).unwrap_or(c);
        if is_bare(c) && is_space(c) { ' ' } else { c }
    };
    line.chars().map(read).collect()
}

/// Returns a function that takes a line's characters in order, and says whether each is outside of
/// quotes.
fn outside_of_quotes() -> impl FnMut(char) -> bool {
    let (mut quote, mut is_escaped) = (None, false);
    move |c| {
        match c {
            _ if std::mem::take(&mut is_escaped) => {}
            '\\' => is_escaped = true,
            '\'' | '"' if quote.is_none() => quote = Some(c),
            c if quote == Some(c) => quote = None,
            _ => {}
        }
        quote.is_none()
    }
}

/// Puts values such as `USER#1` between quotes, because the parser would take their end for a
/// comment. `mark` is inside each added quote. If the quotes would make the command invalid, as
/// in `crash B#why`, returns the line unchanged.
pub(super) fn with_hashes<'a>(line: &'a str, mark: &str) -> Cow<'a, str> {
    if !line.contains('#') {
        return Cow::Borrowed(line);
    }
    let (mut is_bare, mut is_comment) = (outside_of_quotes(), false);
    let words = line.split_inclusive(|c: char| is_bare(c) && c.is_whitespace()).map(|word| {
        is_comment |= word.starts_with('#') || word.starts_with("//");
        let value = word.split_once('=').map_or(word, |(_, value)| value).trim_end();
        match !is_comment && value.contains('#') && !word.contains(['\'', '"', '\\']) {
            true => word.replacen(value, &format!("'{mark}{value}{mark}'"), 1),
            false => word.to_owned(),
        }
    });
    let changed: String = words.collect();
    let is_command =
        || super::read(changed.replace(MARK, "").trim().trim_start_matches('!')).is_ok();
    if changed != line && is_command() { Cow::Owned(changed) } else { Cow::Borrowed(line) }
}

/// Whether this is a space, but not one of the keyboard.
fn is_space(c: char) -> bool {
    matches!(c, '\u{A0}' | '\u{2000}'..='\u{200A}' | '\u{202F}' | '\u{205F}' | '\u{3000}')
}

/// Returns the straight quote for a curly one.
fn straight(c: char) -> Option<char> {
    match c {
        '‘' | '’' | '‚' | '‛' => Some('\''),
        '“' | '”' | '„' | '‟' => Some('"'),
        _ => None,
    }
}

/// Escapes the escapes that only JSON has, and quotes values with `#`, in a whole script.
/// [`without_marks`] restores its text in the output.
pub fn marked(script: &str) -> Cow<'_, str> {
    let mark = &MARK.to_string();
    match script.contains(MARK) {
        true => Cow::Borrowed(script),
        false if !script.contains('#') => escaped(script, mark),
        false => {
            let lines: String =
                script.split_inclusive('\n').map(|it| with_hashes(it, mark)).collect();
            Cow::Owned(escaped(&lines, mark).into_owned())
        }
    }
}

/// Restores the text of a script that [`marked`] has changed.
pub fn without_marks(output: String) -> String {
    match output.contains(MARK) {
        true => {
            let added = [format!("\\{MARK}"), format!("'{MARK}"), format!("{MARK}'")];
            added.iter().fold(output, |output, added| output.replace(added, ""))
        }
        false => output,
    }
}

/// Removes the marks from a command's arguments.
pub fn command(command: &Command) -> Cow<'_, Command> {
    let is_marked = |argument: &Argument| match argument {
        Argument::Positional(text) | Argument::KeyValue(_, text) => text.contains(MARK),
        _ => false,
    };
    if !command.args.iter().any(is_marked) {
        return Cow::Borrowed(command);
    }
    let mut command = command.clone();
    for argument in &mut command.args {
        if let Argument::Positional(text) | Argument::KeyValue(_, text) = argument {
            text.retain(|c| c != MARK);
        }
    }
    Cow::Owned(command)
}

/// Escapes the backslash of each escape that only JSON has. `mark` follows each added backslash.
fn escaped<'a>(text: &'a str, mark: &str) -> Cow<'a, str> {
    let mut changed = String::new();
    let (mut copied, mut from) = (0, 0);
    while let Some(at) = text[from..].find('\\').map(|at| from + at) {
        let after = &text[at + 1..];
        if is_of_json_alone(after) {
            changed.push_str(&text[copied..=at]);
            changed.push('\\');
            changed.push_str(mark);
            copied = at + 1;
        }
        from = at + 1 + after.chars().next().map_or(0, char::len_utf8);
    }
    match copied {
        0 => Cow::Borrowed(text),
        _ => Cow::Owned(changed + &text[copied..]),
    }
}

/// Whether these characters after a backslash are an escape of JSON, but none of a line.
fn is_of_json_alone(after: &str) -> bool {
    let digits = after.strip_prefix('u').and_then(|after| after.as_bytes().get(..4));
    after.starts_with(['/', 'b', 'f'])
        || digits.is_some_and(|digits| digits.iter().all(u8::is_ascii_hexdigit))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Line, parse};

    /// Returns the item of a `put` line, as JSON reads it.
    fn item(line: &str) -> String {
        match parse(line).unwrap_or_else(|error| panic!("{line}: {error}")).0 {
            Line::Put { item: Some(item), .. } => item,
            other => panic!("{other}"),
        }
    }

    #[test]
    fn escapes_that_only_json_has_reach_it() {
        for (typed, json) in [
            (r#"{"a":"Orl\u00e9ans"}"#, r#"{"a":"Orl\u00e9ans"}"#),
            (r#"{"a":"\ud83d\ude00 \/ \b\f"}"#, r#"{"a":"\ud83d\ude00 \/ \b\f"}"#),
            // All others mean what they always meant in a line.
            (r#"{"a":"\\n \\\" \\u00e9"}"#, r#"{"a":"\n \" \u00e9"}"#),
            (r#"{"a":"\u{e9}\x41"}"#, r#"{"a":"éA"}"#),
        ] {
            assert_eq!(item(&format!("put T k '{typed}'")), json);
        }
        for refused in [r"\d", r"\u00e", r"\u"] {
            assert!(parse(&format!("put T k '{refused}'")).is_err(), "{refused}");
        }
    }

    #[test]
    fn a_hash_inside_a_value_begins_no_comment() {
        for (typed, meant) in [
            (
                "put T USER#1/A#2 '{\"a\":\"b c#d\"}' # e#f",
                "put T 'USER#1/A#2' '{\"a\":\"b c#d\"}'",
            ),
            ("fail PutItem T as=error key=C#1", "fail PutItem T as=error key='C#1'"),
            ("crash B#why", "crash B"),
            ("get T a r=1#why", "get T a r=1"),
        ] {
            assert_eq!(parse(typed).expect(typed), parse(meant).expect(meant));
            assert_eq!(without_marks(marked(typed).into_owned()), typed);
        }
    }

    #[test]
    fn spaces_and_quotes_of_word_processors_are_understood() {
        assert_eq!(item("put\u{A0}T k\u{202F}‘{“a”:“b\u{A0}c”}’"), "{\"a\":\"b\u{A0}c\"}");
        // Between straight quotes, everything is the user's text.
        assert_eq!(item("put T k '{\"a\":\"“b”\u{A0}’\"}'"), "{\"a\":\"“b”\u{A0}’\"}");
        assert_eq!(typed("put T k '{}'\u{A0}w=1\nget T k"), "put T k '{}' w=1\nget T k");
    }
}
