//! The alternatives of a condition, and the range of a table or an index in which each can hold.
//!
//! ```text
//! pk = 'a' AND sk > 3 AND x = 1              one range of one partition key
//! pk IN ['a', 'b'] AND (sk = 1 OR sk = 2)    four items
//! pk = 'a' OR x = 1                          the whole table: any item may match
//! ```
//!
//! As in DynamoDB, an IN on a key attribute splits a condition, and so does an OR with a key
//! attribute outside of NOT. An alternative is *exact* if it is a key condition of a Query and a
//! filter. DynamoDB checks key values, overlaps and filters only in exact ones.
//!
//! The ranges only limit what is read. Every item in them is checked against the whole condition.

use super::keys::conjuncts;
use super::parser::refuse;
use crate::error::Result;
use ringscope_engine::data::{AttributeValue, KeyAttribute};
use ringscope_engine::expression::{Comparator, Comparison, Condition, Function, Step};

/// Maximum number of key ranges that DynamoDB reads for one statement.
const MAX_RANGES: usize = 50;

/// The key of a table, or of an index that statements can read.
#[derive(Clone, Copy)]
pub(super) struct Keys<'a> {
    pub partition: &'a KeyAttribute,
    pub sort: Option<&'a KeyAttribute>,
}

/// One of the key attributes. Of two in an error, DynamoDB names the greater.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum KeyPart {
    Partition,
    Sort,
}

/// The conditions of one alternative on key attributes.
#[derive(Clone, Default)]
pub(super) struct Alternative {
    /// Each comparison once.
    comparisons: Vec<(KeyPart, Comparison)>,
    /// Whether it has a condition on a key that limits no range, such as `sk <> 1`.
    has_other_conditions: bool,
    /// A key attribute in its filter: compared with a path, or in a compound that is not split.
    filtered: Option<KeyPart>,
}

/// A part of a condition.
struct Subcondition {
    /// A key attribute in it.
    key: Option<KeyPart>,
    /// Whether it has a key attribute outside of NOT.
    splits: bool,
    /// Whether it has a path into a key attribute, outside of negated compounds.
    reads_into_key: bool,
    alternatives: Vec<Alternative>,
}

/// The alternatives of a whole condition, in its order.
pub(super) struct Alternatives {
    pub all: Vec<Alternative>,
    pub are_exact: bool,
    /// Whether a path into a key attribute is an error of its own, and not one of the filter.
    pub refuses_paths: bool,
}

impl<'a> Keys<'a> {
    /// Returns the attributes in the order in which DynamoDB checks them.
    pub fn sort_first(self) -> impl Iterator<Item = &'a KeyAttribute> {
        self.sort.into_iter().chain([self.partition])
    }

    fn part_named(self, name: &str) -> Option<KeyPart> {
        let is_sort = self.sort.is_some_and(|sort| *sort.name == *name);
        (*self.partition.name == *name)
            .then_some(KeyPart::Partition)
            .or(is_sort.then_some(KeyPart::Sort))
    }
}

impl Alternatives {
    pub fn of(condition: &Condition, keys: Keys<'_>) -> Self {
        let Subcondition { alternatives: all, reads_into_key, .. } = split(condition.steps(), keys);
        let are_exact = all.iter().all(Alternative::is_exact);
        Self { all, are_exact, refuses_paths: reads_into_key || !are_exact }
    }

    /// Returns at most `MAX_RANGES` alternatives, with wider ranges if that is necessary.
    ///
    /// # Errors
    /// If there are too many, and all are exact.
    pub fn limited(self, condition: &Condition, keys: Keys<'_>) -> Result<Vec<Alternative>> {
        if self.all.len() <= MAX_RANGES {
            return Ok(self.all);
        }
        if self.are_exact {
            return refuse("Too many decomposed read operations for a given query.");
        }
        // Without the parts that have an OR, the ranges are fewer and wider.
        let plain = conjuncts(condition).into_iter().filter(|part| !part.contains(&Step::Or));
        let plain =
            plain.map(<[Step]>::to_vec).reduce(|all, part| [all, part, vec![Step::And]].concat());
        let wider = plain.map(|steps| split(&steps, keys).alternatives);
        let wider = wider.filter(|wider| wider.len() <= MAX_RANGES);
        Ok(wider.unwrap_or_else(|| vec![Alternative::default()]))
    }
}

impl Alternative {
    pub fn is_exact(&self) -> bool {
        self.partition().is_some()
            && !self.has_other_conditions
            && self.of(KeyPart::Partition).count() == 1
            && self.of(KeyPart::Sort).count() <= 1
    }

    /// Returns the value of its partition key. `None`: its items may be anywhere.
    pub fn partition(&self) -> Option<&AttributeValue> {
        self.of(KeyPart::Partition).find_map(Comparison::equality)
    }

    /// Combines its comparisons of the sort key into one, which may match more items than they do.
    pub fn sort(&self) -> Option<Comparison> {
        use Comparator::{Equal, Greater, GreaterOrEqual, Less, LessOrEqual};
        let value_of = |comparators: &[Comparator]| {
            self.of(KeyPart::Sort).find_map(|comparison| match comparison {
                Comparison::Is(own, value) if comparators.contains(own) => Some(value.clone()),
                _ => None,
            })
        };
        let bounds = value_of(&[Greater, GreaterOrEqual]).zip(value_of(&[Less, LessOrEqual]));
        match (value_of(&[Equal]), bounds) {
            (Some(value), _) => Some(Comparison::Is(Equal, value)),
            (None, Some((lower, upper))) => Some(Comparison::Between(lower, upper)),
            (None, None) => self.of(KeyPart::Sort).next().cloned(),
        }
    }

    /// Returns a key attribute in its filter, which a Query cannot have.
    pub fn filtered<'a>(&self, keys: Keys<'a>) -> Option<&'a KeyAttribute> {
        match self.filtered? {
            KeyPart::Partition => Some(keys.partition),
            KeyPart::Sort => keys.sort,
        }
    }

    fn of(&self, key: KeyPart) -> impl Iterator<Item = &Comparison> {
        self.comparisons.iter().filter(move |(own, _)| *own == key).map(|(_, it)| it)
    }

    /// Returns the conjunction of two alternatives.
    fn and(&self, other: &Self) -> Self {
        let added = other.comparisons.iter().filter(|it| !self.comparisons.contains(it));
        Self {
            comparisons: self.comparisons.iter().chain(added).cloned().collect(),
            has_other_conditions: self.has_other_conditions || other.has_other_conditions,
            filtered: self.filtered.max(other.filtered),
        }
    }
}

fn split(steps: &[Step], keys: Keys<'_>) -> Subcondition {
    let mut parts: Vec<Subcondition> = Vec::new();
    for (at, step) in steps.iter().enumerate() {
        let operands = parts.split_off(parts.len() - step.takes());
        parts.push(part(step, &steps[..at], operands, keys));
    }
    parts.pop().expect("a condition has a result")
}

/// Returns the part that a step makes of its operands. `before`: all steps before it.
fn part(step: &Step, before: &[Step], operands: Vec<Subcondition>, keys: Keys<'_>) -> Subcondition {
    if let Step::Path(path) = step {
        let key = keys.part_named(path.top());
        let reads_into_key = key.is_some() && path.is_nested();
        return Subcondition { key, splits: key.is_some(), reads_into_key, alternatives: vec![] };
    }
    let key = operands.iter().filter_map(|part| part.key).max();
    let splits = *step != Step::Not && operands.iter().any(|part| part.splits);
    let negates_compound = matches!((before.last(), step), (Some(Step::And | Step::Or), Step::Not));
    let reads_into_key = !negates_compound && operands.iter().any(|part| part.reads_into_key);
    let in_filter = || vec![Alternative { filtered: key, ..Alternative::default() }];
    let alternatives = match (step, before) {
        _ if key.is_none() => vec![Alternative::default()],
        (Step::Or, _) if splits => operands.into_iter().flat_map(|it| it.alternatives).collect(),
        (Step::And, _) => joined(&operands[0].alternatives, &operands[1].alternatives),
        (Step::Or, _) | (Step::Compare(_), [.., Step::Path(_), Step::Path(_)]) => in_filter(),
        _ if negates_compound => in_filter(),
        _ => compared(step, before, keys).unwrap_or_else(|| {
            vec![Alternative { has_other_conditions: true, ..Alternative::default() }]
        }),
    };
    Subcondition { key, splits, reads_into_key, alternatives }
}

/// Returns the conjunction of each pair. Stops after twice the limit, which is enough to know that
/// there are too many.
fn joined(first: &[Alternative], second: &[Alternative]) -> Vec<Alternative> {
    let pairs = first.iter().flat_map(|first| second.iter().map(|second| first.and(second)));
    pairs.take(2 * MAX_RANGES).collect()
}

/// Returns the alternatives of a step that compares a key attribute with values.
fn compared(step: &Step, before: &[Step], keys: Keys<'_>) -> Option<Vec<Alternative>> {
    let equal = |step: &Step| match step {
        Step::Value(value) => Some(Comparison::Is(Comparator::Equal, value.clone())),
        _ => None,
    };
    let (path, comparisons) = match (step, &before[before.len() - step.takes()..]) {
        (Step::Compare(Comparator::NotEqual), _) => return None,
        (Step::Compare(comparator), [Step::Path(path), Step::Value(value)]) => {
            (path, vec![Comparison::Is(*comparator, value.clone())])
        }
        (Step::Compare(comparator), [Step::Value(value), Step::Path(path)]) => {
            (path, vec![Comparison::Is(comparator.mirrored(), value.clone())])
        }
        (Step::Between, [Step::Path(path), Step::Value(lower), Step::Value(upper)]) => {
            (path, vec![Comparison::Between(lower.clone(), upper.clone())])
        }
        (Step::Call(Function::BeginsWith), [Step::Path(path), Step::Value(prefix)]) => {
            (path, vec![Comparison::BeginsWith(prefix.clone())])
        }
        (Step::In(_), [Step::Path(path), others @ ..]) => {
            (path, others.iter().map(equal).collect::<Option<_>>()?)
        }
        _ => return None,
    };
    let key = keys.part_named(path.top()).filter(|_| !path.is_nested())?;
    let alternative =
        |comparison| Alternative { comparisons: vec![(key, comparison)], ..Alternative::default() };
    Some(comparisons.into_iter().map(alternative).collect())
}
