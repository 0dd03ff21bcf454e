//! Key conditions: the key range that a query reads from a table or an index.

use super::condition::Condition;
use super::path::Path;
use super::placeholders::Placeholders;
use super::program::{Comparator, Function, Step};
use super::value::{begins_with, compare, is_between};
use crate::base::{Error, Result};
use crate::data::{AttributeValue, KeyAttribute, KeyKind};

/// Conditions on attributes, before they are matched with a key schema.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyCondition {
    conditions: Vec<(Box<str>, Comparison)>,
    /// Whether they come from the legacy parameter `KeyConditions`.
    is_legacy: bool,
}

/// A key condition matched with a key schema.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyRange {
    /// The value of each partition key attribute.
    pub partition: Vec<AttributeValue>,
    /// Conditions on the leading sort key attributes. All but the last one are equalities.
    pub sort: Vec<Comparison>,
}

/// A condition on one key attribute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Comparison {
    /// `=`, `<`, `<=`, `>` or `>=`.
    Is(Comparator, AttributeValue),
    Between(AttributeValue, AttributeValue),
    BeginsWith(AttributeValue),
}

impl Comparison {
    /// Whether a value fulfils this condition.
    pub fn holds(&self, value: &AttributeValue) -> bool {
        match self {
            Self::Is(comparator, other) => compare(*comparator, Some(value), Some(other)),
            Self::Between(lower, upper) => is_between(value, lower, upper),
            Self::BeginsWith(prefix) => begins_with(value, prefix),
        }
    }

    /// Whether no value after `value` can fulfil this condition, in ascending order or, if
    /// `reverse`, in descending order. `value` itself fulfils it.
    pub fn ends_at(&self, value: &AttributeValue, reverse: bool) -> bool {
        match self {
            Self::Is(Comparator::Equal, _) => true,
            Self::Is(Comparator::LessOrEqual, most) | Self::Between(_, most) if !reverse => {
                most == value
            }
            Self::Is(Comparator::GreaterOrEqual, least)
            | Self::Between(least, _)
            | Self::BeginsWith(least)
                if reverse =>
            {
                least == value
            }
            _ => false,
        }
    }

    /// The only value that fulfils this condition, if it is an equality.
    pub fn equality(&self) -> Option<&AttributeValue> {
        match self {
            Self::Is(Comparator::Equal, value) => Some(value),
            _ => None,
        }
    }

    pub fn values(&self) -> impl Iterator<Item = &AttributeValue> {
        let (first, second) = match self {
            Self::Is(_, value) | Self::BeginsWith(value) => (value, None),
            Self::Between(lower, upper) => (lower, Some(upper)),
        };
        std::iter::once(first).chain(second)
    }
}

impl KeyCondition {
    /// Parses a key condition expression.
    pub fn parse(text: &str, placeholders: &mut Placeholders) -> Result<Self> {
        Self::of(&Condition::parse(text, placeholders)?)
    }

    /// Converts a condition to conditions on key attributes.
    ///
    /// # Errors
    /// If it contains anything else.
    pub fn of(condition: &Condition) -> Result<Self> {
        Ok(Self { conditions: conditions(condition.steps())?, is_legacy: false })
    }

    /// Takes conditions on distinct attributes.
    pub fn new(conditions: Vec<(Box<str>, Comparison)>) -> Self {
        Self { conditions, is_legacy: false }
    }

    /// Likewise, from the legacy parameter `KeyConditions`.
    pub(super) fn legacy_of(conditions: Vec<(Box<str>, Comparison)>) -> Self {
        Self { conditions, is_legacy: true }
    }

    /// Matches the conditions with the attributes of a key. Every partition key attribute needs an
    /// equality. Sort key attributes can have conditions from the first one on, without gaps, and
    /// all but the last condition must be equalities.
    pub fn on(self, partition: &[KeyAttribute], sort: &[KeyAttribute]) -> Result<KeyRange> {
        self.check_number(partition.len(), sort.len())?;
        let mut conditions = self.conditions;
        let missed = |attribute: &KeyAttribute| {
            let name = &attribute.name;
            Error::invalid(format!("Query condition missed key schema element: {name}"))
        };
        let mut take = |attribute: &KeyAttribute| {
            let at = conditions.iter().position(|(name, _)| *name == attribute.name)?;
            Some(conditions.swap_remove(at).1)
        };
        let mut range = KeyRange { partition: Vec::new(), sort: Vec::new() };
        let of_partition: Vec<Option<Comparison>> = partition.iter().map(&mut take).collect();
        if partition.len() > 1 || sort.len() > 1 {
            check_partition(partition, &of_partition)?;
        }
        for (attribute, comparison) in partition.iter().zip(of_partition) {
            let comparison = comparison.ok_or_else(|| missed(attribute))?;
            comparison.values().try_for_each(|value| check_value(attribute, value))?;
            let Comparison::Is(Comparator::Equal, value) = comparison else {
                return Err(unsupported());
            };
            range.partition.push(value);
        }
        let mut taken: Vec<Option<Comparison>> = sort.iter().map(take).collect();
        let count = taken.iter().rposition(Option::is_some).map_or(0, |last| last + 1);
        taken.truncate(count);
        check_gaps(sort, &taken)?;
        for (attribute, comparison) in sort.iter().zip(taken.into_iter().flatten()) {
            comparison.values().try_for_each(|value| check_value(attribute, value))?;
            range.sort.push(comparison);
        }
        match (conditions.is_empty(), sort.get(count)) {
            (true, _) => Ok(range),
            (false, Some(attribute)) => Err(missed(attribute)),
            (false, None) => Err(unsupported()),
        }
    }

    /// Refuses more conditions than the key has attributes.
    fn check_number(&self, partition: usize, sort: usize) -> Result<()> {
        let (count, most) = (self.conditions.len(), partition + sort);
        match self.is_legacy {
            true if count > 2 && most <= 2 => invalid("Conditions can be of length 1 or 2 only"),
            true if count > most => Err(unsupported()),
            false if count > most => invalid(&format!(
                "The number of query conditions ({count}) exceeds the number of key attributes defined \
                 in the schema ({most})"
            )),
            _ => Ok(()),
        }
    }
}

fn unsupported() -> Error {
    Error::invalid("Query key condition not supported")
}

/// Refuses a query on a multi-attribute key if a partition key attribute has no equality.
fn check_partition(partition: &[KeyAttribute], taken: &[Option<Comparison>]) -> Result<()> {
    let open = open_keys(partition, taken);
    match open.is_empty() {
        true => Ok(()),
        false => invalid(&format!(
            "HASH key attributes {} must have equality conditions specified in the query",
            open.join(", ")
        )),
    }
}

/// The attributes without an equality.
fn open_keys<'a>(keys: &'a [KeyAttribute], taken: &[Option<Comparison>]) -> Vec<&'a str> {
    let is_open = |it: &Option<Comparison>| it.as_ref().and_then(Comparison::equality).is_none();
    let open = keys.iter().zip(taken).filter(|(_, it)| is_open(it));
    open.map(|(attribute, _)| &*attribute.name).collect()
}

/// Refuses a condition on a sort key attribute if an earlier attribute has no equality.
fn check_gaps(sort: &[KeyAttribute], taken: &[Option<Comparison>]) -> Result<()> {
    let Some(last) = taken.len().checked_sub(1) else { return Ok(()) };
    let open = open_keys(sort, &taken[..last]);
    match open.is_empty() {
        true => Ok(()),
        false => invalid(&format!(
            "RANGE key attributes {} must have equality conditions specified in the query because a \
             condition is present on key attribute {}",
            open.join(", "),
            sort[last].name
        )),
    }
}

/// Refuses a value that this key attribute cannot have.
fn check_value(attribute: &KeyAttribute, value: &AttributeValue) -> Result<()> {
    let empty = match (attribute.kind, value) {
        (KeyKind::S, AttributeValue::S(text)) => text.is_empty().then_some("string"),
        (KeyKind::B, AttributeValue::B(bytes)) => bytes.is_empty().then_some("binary"),
        (KeyKind::N, AttributeValue::N(_)) => None,
        _ => {
            return Err(Error::invalid(
                "One or more parameter values were invalid: Condition parameter type does not \
                 match schema type",
            ));
        }
    };
    empty.map_or(Ok(()), |kind| {
        Err(Error::invalid(format!(
            "One or more parameter values are not valid. The AttributeValue for a key attribute \
             cannot contain an empty {kind} value. Key: {}",
            attribute.name
        )))
    })
}

/// Splits a condition into its comparisons, which must be joined by AND.
fn conditions(steps: &[Step]) -> Result<Vec<(Box<str>, Comparison)>> {
    let is_foreign = |step: &Step| match step {
        Step::Or | Step::Not | Step::In(_) | Step::Compare(Comparator::NotEqual) => true,
        Step::Call(function) => !matches!(function, Function::BeginsWith | Function::Size),
        _ => false,
    };
    if steps.iter().any(is_foreign) {
        return invalid("Invalid operator used in KeyConditionExpression");
    }
    if steps.contains(&Step::Call(Function::Size)) {
        return invalid("KeyConditionExpressions cannot contain nested operations");
    }
    let mut conditions: Vec<(Box<str>, Comparison)> = Vec::new();
    for (at, step) in steps.iter().enumerate() {
        let operands = |count: usize| &steps[at - count..at];
        let (path, comparison) = match step {
            Step::Compare(comparator) => compared(*comparator, operands(2))?,
            Step::Between => path_first("BETWEEN", operands(3))?,
            Step::Call(_) => path_first("begins_with", operands(2))?,
            _ => continue,
        };
        if path.is_nested() {
            return invalid("KeyConditionExpressions cannot have conditions on nested attributes");
        }
        if conditions.iter().any(|(name, _)| **name == *path.top()) {
            return invalid("KeyConditionExpressions must only contain one condition per key");
        }
        conditions.push((path.top().into(), comparison));
    }
    Ok(conditions)
}

fn invalid<T>(message: &str) -> Result<T> {
    Err(Error::invalid(message))
}

fn faulty<T>(what: &str) -> Result<T> {
    invalid(&format!("Invalid condition in KeyConditionExpression: {what}"))
}

/// A comparison of a path and a value, in either order.
fn compared(comparator: Comparator, operands: &[Step]) -> Result<(&Path, Comparison)> {
    match operands {
        [Step::Path(path), Step::Value(value)] => {
            Ok((path, Comparison::Is(comparator, value.clone())))
        }
        [Step::Value(value), Step::Path(path)] => {
            Ok((path, Comparison::Is(comparator.mirrored(), value.clone())))
        }
        [Step::Path(_), _] => faulty("Multiple attribute names used in one condition"),
        _ => faulty("No key attribute specified"),
    }
}

/// A BETWEEN or a begins_with. The path must come first.
fn path_first<'a>(operator: &str, operands: &'a [Step]) -> Result<(&'a Path, Comparison)> {
    match operands {
        [Step::Path(path), Step::Value(prefix)] => {
            Ok((path, Comparison::BeginsWith(prefix.clone())))
        }
        [Step::Path(path), Step::Value(lower), Step::Value(upper)] => {
            Ok((path, Comparison::Between(lower.clone(), upper.clone())))
        }
        [Step::Path(_), ..] => faulty("Multiple attribute names used in one condition"),
        [_, rest @ ..] if rest.iter().any(|step| matches!(step, Step::Path(_))) => {
            faulty(&format!("{operator} operator must have the key attribute as its first operand"))
        }
        _ => faulty("No key attribute specified"),
    }
}
