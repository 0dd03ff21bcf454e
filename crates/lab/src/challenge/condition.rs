//! Conditions on what clients saw and replicas hold: `save is ok and Carts/c1.items is not *eggs*`.

use std::sync::Arc;

use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::{AttributeValue, Item};
use ringscope_engine::node::Answer;
use ringscope_engine::sim::World;
use ringscope_scenario::item_key;
use ringscope_scenario::lesson::Pattern;

/// Tests that must all hold. Without any, it holds.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Condition(Vec<Test>);

#[derive(Clone, Debug, PartialEq, Eq)]
struct Test {
    /// A step or an item, with or without an attribute.
    term: String,
    pattern: Pattern,
    is_negated: bool,
}

/// How a request has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Ok,
    /// Its condition was false.
    Refused,
    Failed,
}

impl Condition {
    pub(super) fn parse(text: &str) -> Result<Self> {
        let test = |text: &str| {
            let (term, rest) = text.split_once(" is ").ok_or_else(|| {
                Error::invalid(format!("{text:?} is not a condition, such as: save is ok"))
            })?;
            let negated = rest.trim().strip_prefix("not ");
            let pattern = Pattern::parse(negated.unwrap_or(rest).trim())?;
            Ok(Test { term: term.trim().to_owned(), pattern, is_negated: negated.is_some() })
        };
        text.split(" and ").map(test).collect::<Result<_>>().map(Self)
    }

    /// Returns the names of the steps and items that it is about.
    pub(super) fn subjects(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|test| parts(&test.term).0)
    }

    /// A test fails while its term has no value.
    pub(super) fn holds(&self, value: &dyn Fn(&str) -> Option<String>) -> bool {
        self.0.iter().all(|test| {
            let matches = |value: String| test.pattern.matches(&value, &Vec::new()).is_some();
            value(&test.term).is_some_and(|value| matches(value) != test.is_negated)
        })
    }
}

impl Outcome {
    pub(super) fn of(answer: &Answer) -> Self {
        match answer {
            Answer::Failed(_) => Self::Failed,
            Answer::ConditionFailed { .. } | Answer::Rejected { .. } => Self::Refused,
            _ => Self::Ok,
        }
    }
}

/// Divides a term into its subject and its attribute.
pub fn parts(term: &str) -> (&str, Option<&str>) {
    term.rsplit_once('.').map_or((term, None), |(subject, name)| (subject, Some(name)))
}

/// Returns the items that a read has returned; none for any other response.
pub fn items_in(answer: &Answer) -> Option<Vec<&Arc<Item>>> {
    match answer {
        Answer::Read { item, .. } => Some(item.iter().collect()),
        Answer::Siblings { items, .. } => Some(items.iter().map(|(_, item)| item).collect()),
        Answer::Page(page) => Some(page.items.iter().map(|(_, item)| item).collect()),
        _ => None,
    }
}

/// Returns an attribute of what a client read, or else how its request has ended.
pub fn value_in(answer: &Answer, attribute: Option<&str>) -> Option<String> {
    Some(match (attribute, Outcome::of(answer)) {
        (Some(name), _) => values(items_in(answer)?, name),
        (None, Outcome::Ok) => "ok".to_owned(),
        (None, Outcome::Refused) => "refused".to_owned(),
        (None, Outcome::Failed) => "failed".to_owned(),
    })
}

/// Returns an attribute of an item's newest version, or else whether its replicas agree.
pub fn stored_value(world: &World, term: &str) -> Option<String> {
    let (item, attribute) = parts(term);
    let (table, key) = item.split_once('/')?;
    let replicas = world.replicas(&item_key(world, table, key).ok()?);
    let newest = replicas.iter().filter_map(|it| it.held.as_ref()).max_by_key(|it| it.stamp());
    Some(match attribute {
        Some(name) => values(newest.iter().flat_map(|it| it.live()).map(|it| it.1).collect(), name),
        None if replicas.iter().any(|it| it.stale) => "diverged".to_owned(),
        None => "converged".to_owned(),
    })
}

fn values(items: Vec<&Arc<Item>>, name: &str) -> String {
    let values: Vec<String> = items.iter().filter_map(|item| text_of(item.get(name)?)).collect();
    if values.is_empty() { "nothing".to_owned() } else { values.join(", ") }
}

pub fn text_of(value: &AttributeValue) -> Option<String> {
    match value {
        AttributeValue::S(text) => Some(text.to_string()),
        AttributeValue::N(number) => Some(number.to_string()),
        AttributeValue::BOOL(truth) => Some(truth.to_string()),
        _ => None,
    }
}
