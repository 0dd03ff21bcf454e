//! Expressions of the scenario language, which contain names and values.
//!
//! ```text
//!   state = "WA" AND size(tags) > 2   ─▶   #0 = :1 AND size(#2) > :3
//! ```
//!
//! DynamoDB's own expressions need placeholders for all values, and for the many names that are
//! reserved words. Here every name and every literal is replaced by a placeholder before the
//! expression is parsed. Literals are written in JSON, and types that JSON lacks in DynamoDB's
//! notation: `{"SS": ["a", "b"]}`.
//!
//! Caveat: an attribute with the name of a keyword (`set`, `in`, …) cannot be used.

use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::{AttributeValue, Item};
use ringscope_engine::expression::{Condition, Placeholders, Projection, Update};

/// Names in key conditions for the key attributes of any table, unless one of its attributes has
/// that name.
pub const PARTITION: &str = "pk";
pub const SORT: &str = "sk";

/// Words that cannot be names.
const KEYWORDS: [&str; 9] = ["and", "or", "not", "between", "in", "set", "remove", "add", "delete"];

/// Parses an update expression that contains literals.
pub fn update(text: &str) -> Result<Update> {
    let (text, mut placeholders) = with_placeholders(text)?;
    Update::parse(&text, &mut placeholders)
}

/// Parses a condition expression that contains literals.
pub fn condition(text: &str) -> Result<Condition> {
    let (text, mut placeholders) = with_placeholders(text)?;
    Condition::parse(&text, &mut placeholders)
}

/// Reads the argument `project=`.
pub fn projection(text: &str) -> Result<Projection> {
    let (text, mut placeholders) = with_placeholders(text)?;
    Projection::parse(&text, &mut placeholders)
}

/// Replaces names and literals by placeholders. Returns the expression, and what the placeholders
/// stand for.
pub fn with_placeholders(text: &str) -> Result<(String, Placeholders)> {
    let mut reader = Reader {
        rest: text,
        written: String::new(),
        names: Vec::new(),
        values: Vec::new(),
        adds: false,
    };
    let mut before = Before::Operator;
    while let Some(first) = reader.rest.chars().next() {
        before = reader.next(first, before)?;
    }
    let Reader { written, names, values, .. } = reader;
    let names = (!names.is_empty()).then_some(names);
    let values = (!values.is_empty()).then_some(values);
    Ok((written, Placeholders::new(names, values)?))
}

/// The kind of the last token before the rest of the text.
#[derive(Clone, Copy, PartialEq)]
enum Before {
    /// A name or a value. After it, `-` is a subtraction and `[` an index; elsewhere, both begin a
    /// literal.
    Operand,
    Operator,
}

struct Reader<'a> {
    rest: &'a str,
    written: String,
    names: Vec<(Box<str>, Box<str>)>,
    values: Vec<(Box<str>, AttributeValue)>,
    /// Whether the text is in an `ADD` clause, where `-2` after a name is a value and not a
    /// subtraction.
    adds: bool,
}

impl Reader<'_> {
    /// Removes this many bytes from the front of the rest.
    fn take(&mut self, bytes: usize) -> &str {
        let (taken, rest) = self.rest.split_at(bytes);
        self.rest = rest;
        taken
    }

    fn next(&mut self, first: char, before: Before) -> Result<Before> {
        let second = self.rest[first.len_utf8()..].chars().next().unwrap_or(' ');
        match first {
            _ if is_of_word(first) && !first.is_ascii_digit() => Ok(self.word(before)),
            '-' if (before == Before::Operator || self.adds) && second.is_ascii_digit() => {
                self.literal()
            }
            '0'..='9' | '"' | '{' => self.literal(),
            '[' if before == Before::Operator => self.literal(),
            '[' => {
                let end = self.rest.find(']').map_or(self.rest.len(), |end| end + 1);
                let index = self.take(end).to_owned();
                self.written += &index;
                Ok(Before::Operand)
            }
            ')' => {
                self.keep(first);
                Ok(Before::Operand)
            }
            first if first.is_whitespace() => {
                self.keep(first);
                Ok(before)
            }
            first => {
                self.keep(first);
                Ok(Before::Operator)
            }
        }
    }

    fn keep(&mut self, first: char) {
        self.take(first.len_utf8());
        self.written.push(first);
    }

    /// Handles a word, which may be a keyword, a function, a literal or a name.
    fn word(&mut self, before: Before) -> Before {
        let end = self.rest.find(|c| !is_of_word(c)).unwrap_or(self.rest.len());
        let word = self.take(end).to_owned();
        let is_function = self.rest.trim_start().starts_with('(');
        let lower = word.to_ascii_lowercase();
        if KEYWORDS.contains(&lower.as_str()) {
            self.adds = lower == "add";
            self.written += &word;
            return Before::Operator;
        }
        match word.as_str() {
            "true" => self.value(true.into()),
            "false" => self.value(false.into()),
            "null" => self.value(AttributeValue::NULL),
            // `IN (` does not get here, because keywords are handled above.
            _ if is_function && before == Before::Operator => self.written += &word,
            _ => {
                let place = format!("#{}", self.names.len());
                self.written += &place;
                self.names.push((place.into(), word.into()));
            }
        }
        Before::Operand
    }

    fn value(&mut self, value: AttributeValue) {
        let place = format!(":{}", self.values.len());
        self.written += &place;
        self.values.push((place.into(), value));
    }

    /// Replaces a literal in JSON by a placeholder.
    fn literal(&mut self) -> Result<Before> {
        let end = literal_end(self.rest)
            .ok_or_else(|| Error::invalid(format!("this value has no end: {}", self.rest)))?;
        let literal = self.take(end);
        // Parsed as an attribute of an item, because items accept both notations.
        let mut item = Item::parse(&format!("{{\"v\":{literal}}}"))?;
        let value = item.remove("v").ok_or_else(|| Error::invalid("a value is missing"))?;
        self.value(value);
        Ok(Before::Operand)
    }
}

fn is_of_word(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '_' | '#' | ':')
}

/// Returns the end of the JSON literal at the beginning of the text, or `None` if it does not end.
fn literal_end(text: &str) -> Option<usize> {
    let (mut depth, mut in_string, mut is_escaped) = (0u32, false, false);
    for (at, c) in text.char_indices() {
        if in_string {
            in_string = is_escaped || c != '"';
            is_escaped = !is_escaped && c == '\\';
        } else {
            match c {
                '"' => in_string = true,
                '[' | '{' => depth += 1,
                ']' | '}' => depth = depth.checked_sub(1)?,
                _ if depth > 0 => continue,
                c if c.is_ascii_alphanumeric() || matches!(c, '-' | '+' | '.') => {
                    let ends = |c: char| !(c.is_ascii_alphanumeric() || matches!(c, '.'));
                    let mut rest = text[at + 1..].char_indices();
                    let mut last = c;
                    let end = rest.find(|(_, c)| {
                        let is_sign = matches!(c, '+' | '-') && matches!(last, 'e' | 'E');
                        last = *c;
                        ends(*c) && !is_sign
                    });
                    return Some(end.map_or(text.len(), |(more, _)| at + 1 + more));
                }
                _ => return None,
            }
            is_escaped = false;
        }
        if depth == 0 && !in_string {
            return Some(at + c.len_utf8());
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    fn condition(text: &str) -> String {
        let (written, mut placeholders) = with_placeholders(text).expect(text);
        let condition = Condition::parse(&written, &mut placeholders).expect(text);
        placeholders.unused().expect(text);
        condition.to_string()
    }

    #[test]
    fn names_and_values_become_placeholders() {
        for text in [
            r#"state = "WA""#,
            r#"size(name) > 3 AND begins_with(name, "Sea")"#,
            r#"a.b[0].c IN (1, -2.5, "x") OR NOT attribute_exists(status)"#,
            "a BETWEEN -5 AND 10",
            r#"contains(tags, "a \" b") AND hidden = false"#,
        ] {
            assert_eq!(condition(text), text);
        }
        let (written, _) = with_placeholders("SET n = n - 1, l[2] = [1,{\"a\":2}]").expect("fine");
        assert_eq!(written, "SET #0 = #1 - :0, #2[2] = :1");
    }

    #[test]
    fn updates_have_sets_too() {
        let text = r#"SET n = if_not_exists(n, 0) + 1 ADD tags {"SS":["a"]}, m -2 REMOVE x.y"#;
        let (written, mut placeholders) = with_placeholders(text).expect("fine");
        let update = Update::parse(&written, &mut placeholders).expect("fine");
        let item = Item::parse(r#"{"id":"a","x":{"y":1}}"#).expect("fine");
        let after = update.apply(Some(&item), &item).expect("fits").expect("is there");
        assert_eq!(
            after.to_dynamodb_json(),
            r#"{"id":{"S":"a"},"m":{"N":"-2"},"n":{"N":"1"},"tags":{"SS":["a"]},"x":{"M":{}}}"#
        );
    }

    #[test]
    fn literals_without_an_end_are_refused() {
        for text in ["a = \"x", "a = [1, 2", "a = {"] {
            assert!(with_placeholders(text).is_err(), "{text}");
        }
    }
}
