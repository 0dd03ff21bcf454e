//! Conditions of writes.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use crate::base::{Error, Result};
use crate::causality::Stamp;
use crate::expression;
use crate::storage::Version;

/// What a write depends on besides its effect: the item's current version, on which the owners then
/// have to agree first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Guard {
    /// A condition on the version. The answer has no items.
    Version(Condition),
    /// A condition on the attributes. The answer has the item before and after the write.
    Attributes(expression::Condition),
    /// No condition, but the answer has the item before and after the write.
    ReturnItems,
}

/// A condition on the current version of an item.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Condition {
    /// The item does not exist: it was never written, or it was deleted.
    Absent,
    /// The newest version, which may be a tombstone, has this stamp.
    VersionIs(Stamp),
    /// There is not even a tombstone. It is shown like `Absent`.
    NoVersion,
}

impl Guard {
    pub(super) fn holds_for(&self, found: Option<&Version>) -> bool {
        match self {
            Guard::Version(condition) => condition.holds_for(found),
            Guard::Attributes(condition) => {
                condition.holds(found.and_then(|found| found.item.as_deref()))
            }
            Guard::ReturnItems => true,
        }
    }
}

impl Condition {
    pub fn holds_for(self, newest: Option<&Version>) -> bool {
        match self {
            Condition::Absent => newest.is_none_or(Version::is_tombstone),
            Condition::NoVersion => newest.is_none(),
            Condition::VersionIs(stamp) => newest.is_some_and(|newest| newest.stamp == stamp),
        }
    }
}

impl fmt::Display for Guard {
    /// Writes the condition, after a space.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Guard::Version(condition) => write!(f, " if={condition}"),
            Guard::Attributes(condition) => write!(f, " if='{condition}'"),
            Guard::ReturnItems => Ok(()),
        }
    }
}

impl fmt::Display for Condition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Condition::Absent | Condition::NoVersion => f.write_str("absent"),
            Condition::VersionIs(stamp) => stamp.fmt(f),
        }
    }
}

impl FromStr for Condition {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        match text {
            "absent" => Ok(Condition::Absent),
            stamp => stamp.parse().map(Condition::VersionIs).map_err(|_: Error| {
                Error::invalid(format!(
                    "{text:?} is not a condition: use if=absent, if=last, or a version that a get \
                     returned, such as if='A1.1@288µs'"
                ))
            }),
        }
    }
}
