//! The parts of an answer, and a student's reply to each.

use serde::{Deserialize, Serialize};

use super::clock;
use ringscope_engine::base::{joined, tenths};
use ringscope_page::text;
use ringscope_syntax::ascii_digits;

/// A part of an answer, which is right or wrong as a whole.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    pub label: String,
    /// Tells apart the parts that have the same label, and share a row.
    pub detail: &'static str,
    pub input: Input,
    pub key: Reply,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Input {
    Choice(Choice),
    Number,
    /// A vector clock, with the names of its entries.
    Clock(Vec<String>),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    pub options: Vec<String>,
    /// How many are chosen, in order. None for a set of any size.
    pub count: Option<usize>,
    /// The label of the reply that chooses nothing, if that is one.
    pub none: Option<&'static str>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reply {
    #[default]
    Missing,
    /// The places of options. Those of a set are in ascending order.
    Chosen(Vec<usize>),
    Typed(String),
}

impl Part {
    fn new(label: impl Into<String>, input: Input, key: Reply) -> Self {
        Self { label: label.into(), detail: "", input, key }
    }

    pub(super) fn of_choice(
        label: impl Into<String>,
        choice: Choice,
        mut right: Vec<usize>,
    ) -> Self {
        if choice.count.is_none() {
            right.sort();
        }
        Self::new(label, Input::Choice(choice), Reply::Chosen(right))
    }

    /// Asks for as many options as `right` has, in order.
    pub(super) fn list(label: impl Into<String>, options: Vec<String>, right: Vec<usize>) -> Self {
        Self::of_choice(label, Choice { options, count: Some(right.len()), none: None }, right)
    }

    pub(super) fn set(label: impl Into<String>, options: Vec<String>, right: Vec<usize>) -> Self {
        Self::of_choice(label, Choice { options, count: None, none: Some(text!("none")) }, right)
    }

    pub(super) fn yes_or_no(label: impl Into<String>, is_yes: bool) -> Self {
        Self::list(label, vec![text!("Yes").into(), text!("No").into()], vec![(!is_yes).into()])
    }

    /// The key has at most one decimal.
    pub(super) fn number(label: impl Into<String>, right: f64) -> Self {
        Self::new(label, Input::Number, Reply::Typed(decimal(right)))
    }

    pub(super) fn clock(label: impl Into<String>, names: &[String], right: &[u32]) -> Self {
        Self::new(label, Input::Clock(names.to_vec()), Reply::Typed(clock::written(right)))
    }

    /// The label with its detail.
    pub fn name(&self) -> String {
        if self.detail.is_empty() {
            self.label.clone()
        } else {
            format!("{}, {}", self.label, self.detail)
        }
    }

    /// Whether a reply is whole, and can be read.
    pub fn is_answered_by(&self, reply: &Reply) -> bool {
        match (&self.input, reply) {
            (Input::Choice(choice), Reply::Chosen(chosen)) if chosen.is_empty() => {
                choice.none.is_some()
            }
            (Input::Choice(choice), Reply::Chosen(chosen)) => {
                choice.count.is_none_or(|it| it == chosen.len()) && self.can_show(reply)
            }
            (Input::Number, _) => reply.numbers().next().is_some(),
            (Input::Clock(names), _) => reply.clock(names).is_some(),
            (Input::Choice(_), _) => false,
        }
    }

    /// Whether its field or its options can show a reply, which may be unfinished.
    pub(crate) fn can_show(&self, reply: &Reply) -> bool {
        match (&self.input, reply) {
            (Input::Choice(choice), Reply::Chosen(chosen)) => {
                choice.count.is_none_or(|it| chosen.len() <= it)
                    && chosen.iter().all(|it| *it < choice.options.len())
            }
            (Input::Number | Input::Clock(_), Reply::Typed(_)) => true,
            _ => false,
        }
    }

    /// Whether a reply means the same as the key.
    pub(super) fn is_key(&self, reply: &Reply) -> bool {
        match &self.input {
            Input::Choice(_) => *reply == self.key,
            Input::Number => self.key.numbers().next().is_some_and(|it| reply.is(it)),
            Input::Clock(names) => reply.clock(names) == self.key.clock(names),
        }
    }

    /// Writes the key as a value for `text!`, which gives a number the reader's separators itself.
    pub fn key_for_text(&self) -> String {
        match self.input {
            Input::Number => self.key.typed().to_owned(),
            Input::Choice(_) | Input::Clock(_) => self.written(&self.key),
        }
    }

    /// Writes a reply for a reader.
    pub fn written(&self, reply: &Reply) -> String {
        match (&self.input, reply) {
            (Input::Choice(choice), Reply::Chosen(chosen)) if chosen.is_empty() => {
                choice.none.unwrap_or_default().into()
            }
            (Input::Choice(choice), Reply::Chosen(chosen)) => {
                joined(chosen.iter().filter_map(|it| choice.options.get(*it)), ", ")
            }
            (Input::Number, Reply::Typed(typed)) if *reply == self.key => text::number(typed),
            (_, Reply::Typed(typed)) => typed.trim().to_owned(),
            _ => String::new(),
        }
    }
}

impl Choice {
    /// Returns the reply after a click on an option. A full list begins again.
    pub(super) fn after(&self, reply: &Reply, option: usize) -> Reply {
        let mut chosen = reply.chosen().to_vec();
        match self.count {
            Some(count) if chosen.len() >= count => chosen = vec![option],
            None if chosen.contains(&option) => chosen.retain(|it| *it != option),
            _ => chosen.push(option),
        }
        if self.count.is_none() {
            chosen.sort();
        }
        if chosen.is_empty() { Reply::Missing } else { Reply::Chosen(chosen) }
    }
}

impl Reply {
    pub fn chosen(&self) -> &[usize] {
        if let Self::Chosen(chosen) = self { chosen } else { &[] }
    }

    pub fn typed(&self) -> &str {
        if let Self::Typed(typed) = self { typed } else { "" }
    }

    pub(super) fn is_yes(&self) -> bool {
        self.chosen() == [0]
    }

    /// Returns the readings of a typed number. In `1,250`, the comma may or may not separate thousands.
    pub(super) fn numbers(&self) -> impl Iterator<Item = f64> {
        let text =
            String::from_iter(ascii_digits(self.typed()).split_whitespace()).replace(',', ".");
        let grouped = text
            .split_once('.')
            .filter(|(_, rest)| rest.split('.').next().is_some_and(|it| it.len() == 3));
        let grouped = grouped.map(|_| text.replacen('.', "", 1));
        [Some(text), grouped]
            .into_iter()
            .filter_map(|it| it?.parse().ok().filter(|it: &f64| it.is_finite()))
    }

    /// Whether it is this number, if both are rounded to one decimal.
    pub(super) fn is(&self, number: f64) -> bool {
        self.numbers().any(|it| tenths(it) == tenths(number))
    }

    pub(crate) fn clock(&self, names: &[String]) -> Option<Vec<u32>> {
        // A name may have such digits too.
        let names = Vec::from_iter(names.iter().map(|name| ascii_digits(name)));
        clock::read(&ascii_digits(self.typed()), &names)
    }
}

/// Writes a number with one decimal, or else as a whole one.
pub(super) fn decimal(number: f64) -> String {
    tenths(number).trim_end_matches(".0").to_owned()
}
