//! A program's values and messages, as short text in the style of JavaScript.

use ringscope_judge::program::{Call, Content};
use ringscope_judge::{Level, Replay, Verb};
use ringscope_page::drawing::labels::shortened;
use ringscope_page::text;

const LONGEST: usize = 160;
const LONGEST_WHOLE: usize = 2_000;
/// Of a longer list or object, the rest is folded.
const MOST_ENTRIES: usize = 4;
/// The length of a string that is probably an id, and the part of it that is shown.
const ID: [usize; 2] = [20, 7];
const SIGNS: [char; 6] = ['{', '}', '[', ']', ',', ':'];

/// Writes JSON without the quotes around plain names. Long lists, ids and fractions are folded.
pub fn value(json: Option<&str>) -> String {
    json.map_or("undefined".to_owned(), |json| shortened(&written(&folded(json)), LONGEST))
}

/// The same, without folding.
pub fn whole(json: Option<&str>) -> String {
    let all = |json| Vec::from_iter(tokens(json).take(LONGEST_WHOLE).map(str::to_owned));
    json.map_or("undefined".to_owned(), |json| shortened(&written(&all(json)), LONGEST_WHOLE))
}

fn folded(json: &str) -> Vec<String> {
    // For each open bracket, its entries so far.
    let (mut shown, mut entries): (Vec<String>, Vec<usize>) = Default::default();
    for token in tokens(json).take(LONGEST_WHOLE) {
        let closed = matches!(token, "]" | "}").then(|| entries.pop()).flatten();
        if let (",", Some(count)) = (token, entries.last_mut()) {
            *count += 1;
        }
        if entries.iter().all(|count| *count <= MOST_ENTRIES) {
            let more = closed.and_then(|it| it.checked_sub(MOST_ENTRIES)).filter(|it| *it > 0);
            shown.extend(more.map(|count| text!(", … {count} more", count)));
            shown.push(abridged(token));
        }
        entries.extend(matches!(token, "[" | "{").then_some(1));
    }
    shown
}

fn abridged(token: &str) -> String {
    let start = |end: usize| &token[..token.floor_char_boundary(end)];
    match token.find('.').filter(|at| token.len() > at + 7 && !token.contains(['"', 'e'])) {
        Some(point) => format!("{}…", start(point + 4)),
        None if token.len() > ID[0] + 2 && token.starts_with('"') && !token.contains(' ') => {
            format!("{}…\"", start(ID[1]))
        }
        None => token.to_owned(),
    }
}

fn written(tokens: &[String]) -> String {
    let mut text = String::new();
    for (at, token) in tokens.iter().enumerate() {
        let inner = token.trim_matches('"');
        let is_name =
            !inner.is_empty() && inner.chars().all(|it| it.is_alphanumeric() || it == '_');
        match token.as_str() {
            "," | ":" => text.extend([token, " "]),
            _ if is_name && tokens.get(at + 1).is_some_and(|it| it == ":") => text += inner,
            _ => text += token,
        }
    }
    text
}

pub fn call(Call { name, args }: &Call) -> String {
    let given = args.iter().rposition(Option::is_some).map_or(0, |last| last + 1);
    let args: Vec<String> = args[..given].iter().map(|it| value(it.as_deref())).collect();
    format!("{}({})", shortened(name, 40), shortened(&args.join(", "), LONGEST))
}

/// Returns the clients' values among the arguments.
pub(super) fn carried_by(call: &Call, level: &Level) -> Vec<String> {
    call.args.iter().flatten().flat_map(|it| Gist::of(it, &level.values).values).collect()
}

/// Returns the functions that take a client's value, or remove it. Their `undefined` only means success.
pub(super) fn writers<'a>(replay: &'a Replay, level: &Level) -> Vec<&'a str> {
    let mut names = vec![Verb::Remove.name()];
    for message in &replay.messages {
        if let Content::Call(it) = &message.content
            && !names.contains(&it.name.as_str())
            && !carried_by(it, level).is_empty()
        {
            names.push(&it.name);
        }
    }
    names
}

/// Removes the quotes of strings, where a picture has little room.
pub(super) fn plain(text: &str) -> String {
    text.replace('"', "")
}

/// A value of any structure, with the clients' values in front.
pub struct Gist {
    /// The values of the level that it contains.
    pub values: Vec<String>,
    /// These values, or else its first field, or the whole.
    pub main: String,
    /// Its other fields.
    pub fields: Vec<String>,
    /// The same for a message: `{$7, 2, …}`.
    pub short: String,
}

impl Gist {
    pub fn of(json: &str, known: &[String]) -> Self {
        let all: Vec<&str> = tokens(json).take(4 * LONGEST).collect();
        let (mut values, mut others, mut fields) = (Vec::new(), Vec::new(), Vec::new());
        for (at, token) in all.iter().enumerate() {
            let text = plain(&abridged(token));
            if known.contains(&text) {
                values.extend((!values.contains(&text)).then_some(text));
            } else if !token.starts_with(SIGNS) && all.get(at + 1) != Some(&":") {
                if let [.., name, ":"] = all[..at] {
                    fields.push(format!("{} {text}", plain(name)));
                }
                others.push(text);
            }
        }
        let whole = plain(&value(Some(json)));
        // As in a tombstone, whose version the names would push out of the picture.
        if values.is_empty() && fields.len() > 1 && all[0] == "{" {
            let (main, short) = (fields.remove(0), format!("{{{}}}", others.join(", ")));
            return Self { values, main, fields, short };
        }
        if values.is_empty() || all.len() == 1 {
            return Self { values, short: whole.clone(), main: whole, fields: Vec::new() };
        }
        let mut shown = values.clone();
        // A random number says little.
        shown.extend(
            others.first().filter(|it| values.len() == 1 && !it.starts_with("0.")).cloned(),
        );
        shown.extend((shown.len() < values.len() + others.len()).then(|| "…".to_owned()));
        let short =
            format!("{}{}{}", all[0], shown.join(", "), if all[0] == "[" { ']' } else { '}' });
        Self { main: values.join(", "), fields, short, values }
    }
}

/// Divides JSON without spaces into strings, signs, and the words between them.
fn tokens(mut json: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let length = if json.chars().next()? == '"' {
            let mut is_escaped = true;
            let ends = |it| {
                let was_escaped = is_escaped;
                is_escaped = !was_escaped && it == '\\';
                !was_escaped && it == '"'
            };
            json.find(ends).map(|at| at + 1)
        } else {
            json.find(SIGNS).map(|at| at.max(1))
        };
        let token;
        (token, json) = json.split_at(length.unwrap_or(json.len()));
        Some(token)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_lists_and_ids_are_folded() {
        let json = r#"{"seen":[1,[2,3],4,5,[6,7],8],"id":"9b1deb4d-3b7d-4bad-9bdd-2b0d7b3dcb6d"}"#;
        assert_eq!(value(Some(json)), r#"{seen: [1, [2, 3], 4, 5, … 2 more], id: "9b1deb…"}"#);
        assert!(
            whole(Some(json)).starts_with(r#"{seen: [1, [2, 3], 4, 5, [6, 7], 8], id: "9b1deb4d-"#)
        );
    }

    #[test]
    fn strings_keep_their_signs_and_digits() {
        let json = r#"{"a b":"x\":,0.123456789","id":[0.123456789,1.5,1.234567891e-7]}"#;
        assert_eq!(
            value(Some(json)),
            r#"{"a b": "x\":,0.123456789", id: [0.123…, 1.5, 1.234567891e-7]}"#
        );
        let args = vec![None, Some("null".to_owned()), None];
        assert_eq!(call(&Call { name: "f".to_owned(), args }), "f(undefined, null)");
    }
}
