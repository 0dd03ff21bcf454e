//! Applies updates to items.
//!
//! An update reads all its operands from the item before the update (Developer Guide, "Using update
//! expressions in DynamoDB"). So `SET a = b, b = a` exchanges two attributes, and both indexes of
//! `REMOVE list[0] SET list[2] = :v` are those of the original list.

use std::borrow::Cow;
use std::fmt::Debug;

use serde::{Deserialize, Serialize};

use super::path::{Part, Path, find, find_mut};
use super::program::{Function, Step};
use super::update::{Change, SetValue, Update};
use crate::data::{AttributeValue, Item, MAX_ITEM_SIZE, NumberFault, Set};

/// The reason why an update cannot be applied to an item.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Rejection {
    /// An operand does not exist in the item.
    MissingAttribute,
    /// An operand has a type that does not allow this operation.
    WrongType,
    /// Likewise, for `AttributeUpdates`.
    TypeMismatch,
    /// The parent of a path does not exist, or is not a map or a list.
    InvalidPath,
    /// A number would have more than 38 digits, or be too large.
    NumberOverflow,
    /// A number would be too close to zero.
    NumberUnderflow,
    /// The item would be larger than 400 KB.
    ItemTooLarge,
    /// The item would have more than 32 levels.
    TooDeep,
    /// The key of an index would have the wrong type. This rejection and the following ones come
    /// from callers that know the table's indexes.
    WrongTypeInIndex,
    /// The key of an index would be too long.
    TooLongInIndex,
    /// The key of an index would be an empty string.
    EmptyStringInIndex,
    /// The key of an index would be an empty binary.
    EmptyBinaryInIndex,
}

impl Rejection {
    /// The message of DynamoDB's `ValidationException`.
    pub fn message(self) -> &'static str {
        match self {
            Self::MissingAttribute => {
                "The provided expression refers to an attribute that does not exist in the item"
            }
            Self::WrongType => "An operand in the update expression has an incorrect data type",
            Self::TypeMismatch => "Type mismatch for attribute to update",
            Self::InvalidPath => {
                "The document path provided in the update expression is invalid for update"
            }
            // DynamoDB gives this message for a sum too close to zero, too.
            Self::NumberOverflow | Self::NumberUnderflow => {
                "Number overflow. Attempting to store a number with magnitude larger than \
                 supported range"
            }
            Self::ItemTooLarge => "Item size to update has exceeded the maximum allowed size",
            Self::TooDeep => "Nesting Levels have exceeded supported limits",
            Self::WrongTypeInIndex => {
                "The update expression attempted to update the secondary index key to unsupported type"
            }
            Self::TooLongInIndex => {
                "The update expression attempted to update the secondary index key beyond allowed \
                 size limits"
            }
            Self::EmptyStringInIndex => {
                "One or more parameter values are not valid. The update expression attempted to update \
                 a secondary index key to a value that is not supported. The AttributeValue for a key \
                 attribute cannot contain an empty string value."
            }
            Self::EmptyBinaryInIndex => {
                "One or more parameter values are not valid. The update expression attempted to update \
                 a secondary index key to a value that is not supported. The AttributeValue for a key \
                 attribute cannot contain an empty binary value."
            }
        }
    }
}

type Result<T> = std::result::Result<T, Rejection>;

enum PathEffect {
    Set(AttributeValue),
    Remove,
    Keep,
}

impl Update {
    /// Applies this update to the item that was found. If there was none, it starts with an item of
    /// the attributes `key`, or returns `None` if the update creates no item.
    pub fn apply(&self, found: Option<&Item>, key: &Item) -> Result<Option<Item>> {
        if found.is_none() && !self.creates() {
            return Ok(None);
        }
        let before = found.unwrap_or(key);
        let mut after = before.clone();
        self.write(self.outcomes(before)?, &mut after);
        if after.size() > MAX_ITEM_SIZE {
            return Err(Rejection::ItemTooLarge);
        }
        match after.check_limits() {
            Ok(()) => Ok(Some(after)),
            Err(_) => Err(Rejection::TooDeep),
        }
    }

    /// Computes the effect on each path. If there are several reasons to reject the update,
    /// DynamoDB reports them in this order: a parent of the wrong type; an operand of the wrong
    /// type; a missing parent, then a missing operand, in the last section that misses any; a
    /// number out of range.
    fn outcomes(&self, item: &Item) -> Result<Vec<PathEffect>> {
        let mut outcomes = Vec::with_capacity(self.actions().len());
        let (mut first_wrong, mut first_range) = (None, None);
        // The last section that misses anything, with its first missing parent and missing operand.
        let mut missing: (&str, Option<Rejection>, Option<Rejection>) = ("", None, None);
        for action in self.actions() {
            let section = action.change.section();
            let place = place(&action.path, item);
            if place == ParentFit::Wrong {
                return Err(Rejection::InvalidPath);
            }
            let absent = place == ParentFit::Missing;
            let outcome = self.outcome(&action.change, &action.path, item);
            let lacks = matches!(outcome, Err(Rejection::MissingAttribute));
            if absent || lacks {
                if missing.0 != section {
                    missing = (section, None, None);
                }
                let rejection = |is: bool, rejection| is.then_some(rejection);
                missing.1 = missing.1.or(rejection(absent, Rejection::InvalidPath));
                missing.2 = missing.2.or(rejection(lacks, Rejection::MissingAttribute));
            }
            match outcome {
                Ok(outcome) => outcomes.push(outcome),
                Err(Rejection::MissingAttribute) => {}
                Err(wrong @ (Rejection::WrongType | Rejection::TypeMismatch)) => {
                    first_wrong = first_wrong.or(Some(wrong));
                }
                Err(range) => first_range = first_range.or(Some(range)),
            }
        }
        match first_wrong.or(missing.1).or(missing.2).or(first_range) {
            Some(rejection) => Err(rejection),
            None => Ok(outcomes),
        }
    }

    fn outcome(&self, change: &Change, path: &Path, item: &Item) -> Result<PathEffect> {
        let mismatch =
            if self.is_legacy() { Rejection::TypeMismatch } else { Rejection::WrongType };
        let present = path.find(item);
        match (change, present) {
            (Change::Set(value), _) => value.of(item).map(PathEffect::Set),
            (Change::Remove, _) => Ok(PathEffect::Remove),
            (Change::Add(value), None) => Ok(PathEffect::Set(value.clone())),
            (Change::Add(value), Some(present)) => {
                added(present, value, mismatch).map(PathEffect::Set)
            }
            (Change::Delete(_), None) => Ok(PathEffect::Keep),
            (Change::Delete(value), Some(present)) => match deleted(present, value, mismatch)? {
                Some(rest) => Ok(PathEffect::Set(rest)),
                None => Ok(PathEffect::Remove),
            },
        }
    }

    /// Writes the new values to the item.
    fn write(&self, outcomes: Vec<PathEffect>, item: &mut Item) {
        // Elements are appended and removed last, as paths use the list's original indexes.
        let (mut appended, mut removed) = (Vec::new(), Vec::new());
        for (path, outcome) in self.paths().zip(outcomes) {
            let value = match outcome {
                PathEffect::Set(value) => Some(value),
                PathEffect::Remove => None,
                PathEffect::Keep => continue,
            };
            let Some((last, parents)) = path.parts().split_last() else { continue };
            let container = if parents.is_empty() { None } else { find_mut(parents, item) };
            match (last, container, value) {
                (Part::Name(name), None, Some(value)) => drop(item.insert(name.clone(), value)),
                (Part::Name(name), None, None) => drop(item.remove(name)),
                (Part::Name(name), Some(AttributeValue::M(map)), Some(value)) => {
                    map.insert(name.clone(), value);
                }
                (Part::Name(name), Some(AttributeValue::M(map)), None) => drop(map.remove(name)),
                (Part::Index(index), Some(AttributeValue::L(list)), value) => {
                    match (list.get_mut(*index as usize), value) {
                        (Some(element), Some(value)) => *element = value,
                        (Some(_), None) => removed.push(path),
                        (None, Some(value)) => appended.push((path, value)),
                        (None, None) => {}
                    }
                }
                _ => unreachable!("the paths have been checked"),
            }
        }
        appended.sort_by_key(|(path, _)| *path);
        for (path, value) in appended {
            change_list(path, item, |list, _| list.push(value));
        }
        // From the end, so that the remaining indexes stay valid.
        removed.sort_by(|a, b| b.cmp(a));
        for path in removed {
            change_list(path, item, |list, index| drop(list.remove(index)));
        }
    }
}

/// Changes the list that contains the end of a path.
fn change_list(path: &Path, item: &mut Item, change: impl FnOnce(&mut Vec<AttributeValue>, usize)) {
    if let Some((Part::Index(index), parents)) = path.parts().split_last()
        && let Some(AttributeValue::L(list)) = find_mut(parents, item)
    {
        let mut elements = std::mem::take(list).into_vec();
        change(&mut elements, *index as usize);
        *list = elements.into_boxed_slice();
    }
}

/// Whether the parent of a path can contain its last part.
#[derive(PartialEq, Eq)]
enum ParentFit {
    Fit,
    Missing,
    Wrong,
}

fn place(path: &Path, item: &Item) -> ParentFit {
    let Some((last, parents)) = path.parts().split_last() else { return ParentFit::Wrong };
    if parents.is_empty() {
        return ParentFit::Fit;
    }
    match (last, find(parents, item)) {
        (_, None) => ParentFit::Missing,
        (Part::Name(_), Some(AttributeValue::M(_))) => ParentFit::Fit,
        (Part::Index(_), Some(AttributeValue::L(_))) => ParentFit::Fit,
        _ => ParentFit::Wrong,
    }
}

impl SetValue {
    /// Computes the value for this item.
    fn of(&self, item: &Item) -> Result<AttributeValue> {
        let mut operands: Vec<Option<Cow<'_, AttributeValue>>> = Vec::new();
        for step in self.steps() {
            let operand = match step {
                Step::Path(path) => path.find(item).map(Cow::Borrowed),
                Step::Value(value) => Some(Cow::Borrowed(value)),
                _ => {
                    let second = operands.pop().flatten();
                    let first = operands.pop().flatten();
                    match step {
                        Step::Call(Function::IfNotExists) => first.or(second),
                        _ => Some(Cow::Owned(combined(step, first.as_deref(), second.as_deref())?)),
                    }
                }
            };
            operands.push(operand);
        }
        let value = operands.pop().flatten().ok_or(Rejection::MissingAttribute)?;
        Ok(value.into_owned())
    }
}

/// Computes a sum, a difference, or a concatenation of lists.
fn combined(
    step: &Step,
    first: Option<&AttributeValue>,
    second: Option<&AttributeValue>,
) -> Result<AttributeValue> {
    use AttributeValue::{L, N};
    let fits = |operand: Option<&AttributeValue>| match step {
        Step::Plus | Step::Minus => matches!(operand, None | Some(N(_))),
        _ => matches!(operand, None | Some(L(_))),
    };
    if !fits(first) || !fits(second) {
        return Err(Rejection::WrongType);
    }
    match (step, first, second) {
        (Step::Plus, Some(N(a)), Some(N(b))) => a.checked_add(*b).map(N).map_err(out_of_range),
        (Step::Minus, Some(N(a)), Some(N(b))) => a.checked_sub(*b).map(N).map_err(out_of_range),
        (_, Some(L(a)), Some(L(b))) => Ok(L(a.iter().chain(b).cloned().collect())),
        _ => Err(Rejection::MissingAttribute),
    }
}

/// DynamoDB reports too many digits as an overflow, too.
fn out_of_range(fault: NumberFault) -> Rejection {
    match fault {
        NumberFault::Underflow => Rejection::NumberUnderflow,
        _ => Rejection::NumberOverflow,
    }
}

/// The value after an ADD.
fn added(
    present: &AttributeValue,
    value: &AttributeValue,
    mismatch: Rejection,
) -> Result<AttributeValue> {
    use AttributeValue::{BS, L, N, NS, SS};
    match (present, value) {
        (N(a), N(b)) => a.checked_add(*b).map(N).map_err(out_of_range),
        (SS(a), SS(b)) => Ok(SS(union(a, b))),
        (NS(a), NS(b)) => Ok(NS(union(a, b))),
        (BS(a), BS(b)) => Ok(BS(union(a, b))),
        (L(a), L(b)) => Ok(L(a.iter().chain(b).cloned().collect())),
        _ => Err(mismatch),
    }
}

/// The value after a DELETE; `None` if no member is left.
fn deleted(
    present: &AttributeValue,
    value: &AttributeValue,
    mismatch: Rejection,
) -> Result<Option<AttributeValue>> {
    use AttributeValue::{BS, NS, SS};
    match (present, value) {
        (SS(a), SS(b)) => Ok(difference(a, b).map(SS)),
        (NS(a), NS(b)) => Ok(difference(a, b).map(NS)),
        (BS(a), BS(b)) => Ok(difference(a, b).map(BS)),
        _ => Err(mismatch),
    }
}

fn union<T: Ord + Clone + Debug>(a: &Set<T>, b: &Set<T>) -> Set<T> {
    let new = b.iter().filter(|member| !a.contains(member));
    Set::new(a.iter().chain(new).cloned().collect::<Vec<_>>()).expect("each member once")
}

/// The members of `a` that are not in `b`; `None` if there are none.
fn difference<T: Ord + Clone + Debug>(a: &Set<T>, b: &Set<T>) -> Option<Set<T>> {
    Set::new(a.iter().filter(|member| !b.contains(member)).cloned().collect::<Vec<_>>()).ok()
}
