//! The line of an exercise: its kind, and what is given.

use std::fmt;
use std::ops::RangeInclusive;

use super::Kind;
use ringscope_engine::base::{Error, Result, joined, quoted};
use ringscope_page::text;
use ringscope_syntax::{Argument, ascii_digits};

pub const LEVELS: RangeInclusive<u8> = 1..=3;
/// In bytes. The largest exercise of any kind is shorter.
const LONGEST: usize = 2_000;
/// In characters. A longer name would have no room in a picture.
const LONGEST_NAME: usize = 12;

/// A value that a line can give, and its field in the form Own numbers.
pub struct Field {
    pub name: &'static str,
    /// In English.
    pub label: &'static str,
    pub example: &'static str,
}

impl Field {
    pub const fn new(name: &'static str, label: &'static str, example: &'static str) -> Self {
        Self { name, label, example }
    }
}

/// A named part of a value, such as `P:>a,.`.
pub(super) struct Entry {
    pub name: String,
    pub text: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    pub kind: Kind,
    /// A text for each field of the kind. An empty one is not given.
    values: Vec<String>,
    pub level: Option<u8>,
    pub seed: Option<u64>,
}

impl Line {
    /// A line that gives nothing.
    pub fn new(kind: Kind) -> Self {
        Self { kind, values: vec![String::new(); kind.fields().len()], level: None, seed: None }
    }

    /// Reads a line, but does not check its values.
    ///
    /// # Errors
    /// If there is no such kind, or the kind has no such value.
    pub fn parse(text: &str) -> Result<Self> {
        check_length(text)?;
        let text = joined(text.split_whitespace(), " ");
        let name = text.split(' ').next().unwrap_or_default();
        let mut line = Self::new(Kind::named(&name.to_lowercase()).ok_or_else(|| {
            let kinds = Kind::ALL.map(Kind::name).join(", ");
            Error::not_found(text!(
                "There is no kind of exercise “{name}”: choose among {kinds}",
                name,
                kinds
            ))
        })?);
        let unreadable = || {
            let example = Self::example(line.kind);
            Error::invalid(text!(
                "Write each value with its name, and between single quotes, as in: {example}",
                example
            ))
        };
        let named = |it: &Argument| match it {
            Argument::KeyValue(name, value) => Some((name.to_lowercase(), value.clone())),
            _ => None,
        };
        let arguments = ringscope_syntax::arguments(&text).map_err(|_| unreadable())?;
        let given: Vec<(String, String)> =
            arguments.iter().map(named).collect::<Option<_>>().ok_or_else(unreadable)?;
        for (at, (name, value)) in given.iter().enumerate() {
            if given[..at].iter().any(|(earlier, _)| earlier == name) {
                return Err(Error::invalid(text!("{name} is given twice", name)));
            }
            line.read(name, value)?;
        }
        Ok(line)
    }

    fn read(&mut self, name: &str, value: &str) -> Result<()> {
        match name {
            "level" => self.level = Some(whole(name, value, 1..=u32::from(*LEVELS.end()))? as u8),
            "seed" => self.seed = Some(whole(name, value, 0..=u32::MAX)?.into()),
            _ if self.place(name).is_some() => self.set(name, value),
            _ => {
                let names = joined(
                    self.kind.fields().iter().map(|it| it.name).chain(["level", "seed"]),
                    ", ",
                );
                return Err(Error::invalid(text!(
                    "This kind has no value “{name}”: choose among {names}",
                    name,
                    names
                )));
            }
        }
        Ok(())
    }

    /// The line with the example of each field.
    pub fn example(kind: Kind) -> Self {
        Self {
            values: kind.fields().iter().map(|it| it.example.to_owned()).collect(),
            ..Self::new(kind)
        }
    }

    fn place(&self, name: &str) -> Option<usize> {
        self.kind.fields().iter().position(|it| it.name == name)
    }

    /// Returns a value. It is empty if it is not given.
    pub fn get(&self, name: &str) -> &str {
        self.place(name).map_or("", |at| &self.values[at])
    }

    pub fn set(&mut self, name: &str, value: &str) {
        if let Some(at) = self.place(name) {
            self.values[at] = joined(value.split_whitespace(), " ");
        }
    }

    /// Sets a value that was typed into a form, perhaps with the digits of another script.
    pub fn set_typed(&mut self, name: &str, value: &str) {
        self.set(name, &ascii_digits(value));
    }

    pub fn gives_nothing(&self) -> bool {
        self.values.iter().all(String::is_empty)
    }

    pub(super) fn lacks(&self, name: &str) -> bool {
        self.get(name).is_empty()
    }

    /// Sets a value, unless it is given.
    pub(super) fn fill(&mut self, name: &str, value: impl fmt::Display) {
        if self.lacks(name) {
            self.set(name, &value.to_string());
        }
    }

    pub(super) fn number(&self, name: &str, range: RangeInclusive<u32>) -> Result<u32> {
        let label = self.place(name).map_or(name, |at| text::of(self.kind.fields()[at].label));
        whole(label, self.get(name), range)
    }

    /// Returns the entries of a list, which spaces, commas or semicolons separate.
    pub(super) fn list(&self, name: &str) -> Vec<&str> {
        self.get(name).split([' ', ',', ';']).filter(|it| !it.is_empty()).collect()
    }

    /// Returns the entries of a value such as `P:>a,. Q: <a, .`.
    pub(super) fn entries(&self, name: &str) -> Result<Vec<Entry>> {
        let mut entries: Vec<String> = Vec::new();
        for word in self.get(name).replace(" :", ":").split([' ', ';']) {
            match entries.last_mut() {
                Some(entry) if continues(entry, word) => entry.extend([" ", word]),
                _ => entries.push(word.to_owned()),
            }
        }
        let split = |entry: &str| match entry.split_once(':') {
            Some((first, rest)) => Ok(Entry {
                name: checked_name(first.trim())?.to_owned(),
                text: rest.trim().to_owned(),
            }),
            None => Err(self.unreadable(name, entry)),
        };
        entries
            .iter()
            .map(|it| it.trim_matches([' ', ',']))
            .filter(|it| !it.is_empty())
            .map(split)
            .collect()
    }

    /// The error for an entry of a value.
    pub(super) fn unreadable(&self, name: &str, entry: &str) -> Error {
        let example = self.place(name).map_or("", |at| self.kind.fields()[at].example);
        Error::invalid(text!(
            "“{entry}” cannot be read. An example of this value is: {example}",
            entry,
            example
        ))
    }

    /// # Errors
    /// If the line is too long for any exercise.
    pub(super) fn check_length(&self) -> Result<()> {
        check_length(&self.values.concat())
    }
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.kind.name())?;
        for (field, value) in
            self.kind.fields().iter().zip(&self.values).filter(|(_, value)| !value.is_empty())
        {
            write!(f, " {}={}", field.name, quoted(value))?;
        }
        self.level.iter().try_for_each(|it| write!(f, " level={it}"))?;
        self.seed.iter().try_for_each(|it| write!(f, " seed={it}"))
    }
}

/// Whether a word belongs to the entry before it. A word with a colon begins a new one, except within
/// brackets, and in a clock with names, such as `a: Sx:1, Sy:2`.
fn continues(entry: &str, word: &str) -> bool {
    let count = |signs: &str| entry.chars().filter(|it| signs.contains(*it)).count();
    let is_counter = word
        .split_once(':')
        .is_some_and(|(_, count)| count.trim_end_matches(',').parse::<u32>().is_ok());
    !word.contains(':')
        || entry.ends_with(':')
        || count("[({") > count("])}")
        || count(":") > 1 && is_counter
}

fn check_length(text: &str) -> Result<()> {
    match text.len() <= LONGEST {
        true => Ok(()),
        false => Err(Error::refused(text!(
            "An exercise can have up to {most} characters",
            most = LONGEST
        ))),
    }
}

/// Reads the value of this name.
pub(super) fn whole(name: &str, value: &str, range: RangeInclusive<u32>) -> Result<u32> {
    ascii_digits(value).trim().parse().ok().filter(|it| range.contains(it)).ok_or_else(|| {
        let (least, most) = range.into_inner();
        Error::invalid(text!(
            "{name}: enter a whole number from {least} to {most}, not “{value}”",
            name,
            least,
            most,
            value
        ))
    })
}

/// Refuses a text that cannot be the name of a node, a client or a version.
pub(super) fn checked_name(name: &str) -> Result<&str> {
    let is_plain = name.chars().all(|it| it.is_alphanumeric() || "_-".contains(it));
    match is_plain && (1..=LONGEST_NAME).contains(&name.chars().count()) {
        true => Ok(name),
        false => Err(Error::invalid(text!(
            "“{name}” cannot be a name: a name has 1 to {most} letters or digits",
            name,
            most = LONGEST_NAME
        ))),
    }
}

/// Refuses a name that comes twice, in any letter case.
pub(super) fn check_distinct<'a>(names: impl Iterator<Item = &'a str>) -> Result<()> {
    let names = Vec::from_iter(names);
    match (0..names.len()).find(|at| place_of(&names[..*at], names[*at]).is_some()) {
        Some(at) => Err(Error::invalid(text!("{name} is given twice", name = names[at]))),
        None => Ok(()),
    }
}

/// Finds a name in any letter case.
pub(super) fn place_of(names: &[impl AsRef<str>], name: &str) -> Option<usize> {
    names.iter().position(|it| it.as_ref().eq_ignore_ascii_case(name))
}

/// Refuses too few or too many of something. `things` is its plural.
pub(super) fn check_count(count: usize, range: RangeInclusive<usize>, things: &str) -> Result<()> {
    if range.contains(&count) {
        return Ok(());
    }
    let (least, most) = range.into_inner();
    Err(Error::refused(text!(
        "This exercise can have {least} to {most} {things}, not {count}",
        least,
        most,
        things,
        count
    )))
}
