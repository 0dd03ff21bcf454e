//! Conditions: the compiled form of condition expressions, filter expressions and `Expected`.

use std::borrow::Cow;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::check::{check_words, checked, program};
use super::parse::Parser;
use super::path::Path;
use super::placeholders::Placeholders;
use super::program::{Function, Step, beginnings};
use super::value::{begins_with, compare, contains, is_between, size};
use crate::base::{Error, Result};
use crate::data::{AttributeValue, Item, Number};

/// A condition on an item.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Box<[Step]>")]
pub struct Condition(Arc<[Step]>);

impl TryFrom<Box<[Step]>> for Condition {
    type Error = Error;

    fn try_from(steps: Box<[Step]>) -> Result<Self> {
        beginnings(&steps, false)?;
        Ok(Self(steps.into()))
    }
}

/// The value of an operand; `None` if it is missing.
type Operand<'a> = Option<Cow<'a, AttributeValue>>;

impl Condition {
    /// Parses a condition expression or a filter expression.
    pub fn parse(text: &str, placeholders: &mut Placeholders) -> Result<Self> {
        let mut parser = Parser::new(text)?;
        parser.condition()?;
        check_words(&parser, false)?;
        Ok(Self(program(&parser, &parser.nodes, placeholders)?.into()))
    }

    /// Checks steps that were not parsed from text like those of an expression.
    ///
    /// # Errors
    /// If the steps are not a condition, or DynamoDB refuses an operand.
    pub fn new(steps: Vec<Step>) -> Result<Self> {
        Ok(Self(checked(steps, false)?.into()))
    }

    /// Takes steps that are known to be a valid condition.
    pub(super) fn from_steps(steps: Vec<Step>) -> Self {
        debug_assert!(beginnings(&steps, false).is_ok());
        Self(steps.into())
    }

    pub fn steps(&self) -> &[Step] {
        &self.0
    }

    /// The paths in this condition, in the order of the text, with repetitions.
    pub fn paths(&self) -> impl Iterator<Item = &Path> {
        self.0.iter().filter_map(|step| match step {
            Step::Path(path) => Some(path),
            _ => None,
        })
    }

    /// Whether this condition is true for the item that was found. A missing item has no
    /// attributes.
    pub fn holds(&self, found: Option<&Item>) -> bool {
        // Evaluates the postfix steps with two stacks, one for operands and one for booleans.
        let (mut operands, mut truths) = (Vec::<Operand<'_>>::new(), Vec::new());
        for step in self.steps() {
            let mut take = || operands.pop().flatten();
            let truth = match step {
                Step::Path(path) => {
                    operands.push(found.and_then(|item| path.find(item)).map(Cow::Borrowed));
                    continue;
                }
                Step::Value(value) => {
                    operands.push(Some(Cow::Borrowed(value)));
                    continue;
                }
                Step::Call(Function::Size) => {
                    let length = take().as_deref().and_then(size);
                    let length = length.map(|length| Number::from(length as i64));
                    operands.push(length.map(|length| Cow::Owned(AttributeValue::N(length))));
                    continue;
                }
                Step::Call(Function::AttributeExists) => take().is_some(),
                Step::Call(Function::AttributeNotExists) => take().is_none(),
                Step::Call(function) => {
                    let (second, first) = (take(), take());
                    first
                        .zip(second)
                        .is_some_and(|(first, second)| asks(*function, &first, &second))
                }
                Step::Compare(comparator) => {
                    let (second, first) = (take(), take());
                    compare(*comparator, first.as_deref(), second.as_deref())
                }
                Step::Between => {
                    let (upper, lower, value) = (take(), take(), take());
                    match (value, lower, upper) {
                        (Some(value), Some(lower), Some(upper)) => {
                            is_between(&value, &lower, &upper)
                        }
                        _ => false,
                    }
                }
                Step::In(others) => {
                    let at = operands.len() - *others as usize - 1;
                    let (value, others) = (&operands[at], &operands[at + 1..]);
                    let found = value.is_some() && others.contains(value);
                    operands.truncate(at);
                    found
                }
                Step::And | Step::Or => {
                    let (second, first) = (truths.pop() == Some(true), truths.pop() == Some(true));
                    if *step == Step::And { first && second } else { first || second }
                }
                Step::Not => truths.pop() == Some(false),
                Step::Plus | Step::Minus => unreachable!("no step of a condition"),
            };
            truths.push(truth);
        }
        truths.pop() == Some(true)
    }
}

/// Evaluates a function of two operands.
fn asks(function: Function, first: &AttributeValue, second: &AttributeValue) -> bool {
    match (function, second) {
        (Function::BeginsWith, _) => begins_with(first, second),
        (Function::Contains, _) => contains(first, second),
        (Function::AttributeType, AttributeValue::S(name)) => first.type_descriptor() == &**name,
        _ => false,
    }
}
