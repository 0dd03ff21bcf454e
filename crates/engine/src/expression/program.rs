//! Programs: the compiled form of expressions.
//!
//! A program is a list of steps in postfix order. A step takes results of earlier steps, and gives
//! an operand or a boolean. So `size(tags) > :two AND NOT attribute_exists(closed)` (with `:two` 2)
//! becomes
//!
//! ```text
//! tags · size · 2 · > · closed · attribute_exists · NOT · AND
//! ```

use serde::{Deserialize, Serialize};

use super::path::Path;
use crate::base::{Error, Result, named};
use crate::data::AttributeValue;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Comparator {
    Equal,
    NotEqual,
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
}

impl Comparator {
    pub fn text(self) -> &'static str {
        match self {
            Self::Equal => "=",
            Self::NotEqual => "<>",
            Self::Less => "<",
            Self::LessOrEqual => "<=",
            Self::Greater => ">",
            Self::GreaterOrEqual => ">=",
        }
    }

    /// The comparator with the same meaning after exchanging the operands.
    pub fn mirrored(self) -> Self {
        match self {
            Self::Less => Self::Greater,
            Self::LessOrEqual => Self::GreaterOrEqual,
            Self::Greater => Self::Less,
            Self::GreaterOrEqual => Self::LessOrEqual,
            equality => equality,
        }
    }
}

named! {
    Function:
    AttributeExists = "attribute_exists",
    AttributeNotExists = "attribute_not_exists",
    AttributeType = "attribute_type",
    BeginsWith = "begins_with",
    Contains = "contains",
    Size = "size",
    IfNotExists = "if_not_exists",
    ListAppend = "list_append"
}

impl Function {
    pub fn operands(self) -> usize {
        match self {
            Self::AttributeExists | Self::AttributeNotExists | Self::Size => 1,
            _ => 2,
        }
    }

    /// Whether the function is only allowed in updates.
    pub fn updates(self) -> bool {
        matches!(self, Self::IfNotExists | Self::ListAppend)
    }

    /// Whether the result is an operand, not a condition.
    pub fn is_operand(self) -> bool {
        matches!(self, Self::Size | Self::IfNotExists | Self::ListAppend)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Step {
    Path(Path),
    Value(AttributeValue),
    Call(Function),
    Compare(Comparator),
    Between,
    /// Whether the first operand equals one of this many others.
    In(u32),
    And,
    Or,
    Not,
    Plus,
    Minus,
}

/// The inputs and the output of a step.
pub(super) struct Shape {
    pub operands: usize,
    pub truths: usize,
    pub gives_truth: bool,
    /// `true` for a step of an update's values, `false` for one of a condition; `None` for both.
    pub updates: Option<bool>,
}

impl Step {
    /// The number of earlier results that this step takes.
    pub fn takes(&self) -> usize {
        let shape = self.shape();
        shape.operands.saturating_add(shape.truths)
    }

    pub(super) fn shape(&self) -> Shape {
        let shape = |operands, truths, gives_truth, updates| Shape {
            operands,
            truths,
            gives_truth,
            updates,
        };
        match self {
            Self::Path(_) | Self::Value(_) => shape(0, 0, false, None),
            Self::Call(function) => {
                shape(function.operands(), 0, !function.is_operand(), Some(function.updates()))
            }
            Self::Compare(_) => shape(2, 0, true, Some(false)),
            Self::Between => shape(3, 0, true, Some(false)),
            Self::In(others) => shape((*others as usize).saturating_add(1), 0, true, Some(false)),
            Self::And | Self::Or => shape(0, 2, true, Some(false)),
            Self::Not => shape(0, 1, true, Some(false)),
            Self::Plus | Self::Minus => shape(2, 0, false, Some(true)),
        }
    }
}

/// For each step, the index at which the subexpression begins that the step completes. Refuses
/// stored steps that are no valid program: a step lacks an input or has one of the wrong kind, or
/// the program does not leave exactly one result.
pub(super) fn beginnings(steps: &[Step], updates: bool) -> Result<Vec<u32>> {
    let damaged = || Error::damaged("the stored steps are no program");
    let mut beginnings: Vec<u32> = Vec::with_capacity(steps.len());
    // For each result not taken yet: whether it is a boolean, and where its subexpression begins.
    let mut waiting: Vec<(bool, u32)> = Vec::new();
    for (at, step) in steps.iter().enumerate() {
        let Shape { operands, truths, gives_truth, updates: belongs } = step.shape();
        if belongs.is_some_and(|belongs| belongs != updates) || *step == Step::In(0) {
            return Err(damaged());
        }
        let taken = operands.saturating_add(truths);
        let left = waiting.len().checked_sub(taken).ok_or_else(damaged)?;
        if waiting[left..].iter().any(|(truth, _)| *truth != (truths > 0)) {
            return Err(damaged());
        }
        let begins = waiting.get(left).map_or(at as u32, |(_, begins)| *begins);
        waiting.truncate(left);
        waiting.push((gives_truth, begins));
        beginnings.push(begins);
    }
    match waiting[..] {
        [(truth, _)] if truth != updates => Ok(beginnings),
        _ => Err(damaged()),
    }
}
