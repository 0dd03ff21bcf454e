//! Transactions: requests about several items, all or none, and their outcomes.

use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::write::Change;
#[cfg(doc)]
use super::write::Write;
use crate::base::{Digest, Error, Result, counted};
use crate::causality::Stamp;
use crate::data::Item;
use crate::expression::Rejection;
use crate::protocol::Failure;
use crate::storage::ItemKey;

/// Several items that are read or written at the same moment, or not at all.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Transaction {
    /// One part for each item. If no part writes or has a condition, all items are read.
    pub parts: Vec<Part>,
    pub token: Option<Token>,
}

/// The operation of a transaction on one item.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Part {
    pub key: ItemKey,
    /// Its condition, and its write; [`Write::Keep`] writes nothing.
    pub change: Change,
}

/// Identifies a transaction, so that it is not done twice if it is sent twice. (DynamoDB calls it
/// `ClientRequestToken`.)
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Token {
    pub name: Box<str>,
    /// A digest of the request, for which alone the token may be used again.
    pub digest: [u8; 16],
}

impl Token {
    pub fn new(name: &str, request: &[u8]) -> Self {
        let Digest(digest) = Digest::of(request);
        Self { name: name.into(), digest }
    }
}

impl Transaction {
    /// The most items that it can have, as in DynamoDB.
    pub const MOST: usize = 100;
    /// The most bytes that a token can have. DynamoDB allows 36.
    const LONGEST_TOKEN: usize = 256;

    /// Whether it writes or checks items, rather than reading them.
    pub fn is_write(&self) -> bool {
        self.parts.iter().any(|part| part.change.is_write() || part.change.condition.is_some())
    }

    /// Its name on the page.
    pub fn verb(&self) -> &'static str {
        if self.is_write() { "transact" } else { "transact-get" }
    }

    /// Rejects a transaction that cannot be valid in any table.
    pub fn check(&self) -> Result<()> {
        let parts = &self.parts;
        let is_twice = |at: usize| parts[..at].iter().any(|part| part.key == parts[at].key);
        // Only coordinators of transactions set locks and remove them, never clients.
        let is_plain = |part: &Part| !part.change.write.is_about_lock();
        if parts.is_empty() || parts.len() > Self::MOST {
            return Err(Error::invalid(format!(
                "a transaction can contain 1 to {} items",
                Self::MOST
            )));
        }
        if self.token.as_ref().is_some_and(|token| token.name.len() > Self::LONGEST_TOKEN) {
            return Err(Error::invalid(format!(
                "the token of a transaction can have at most {} bytes",
                Self::LONGEST_TOKEN
            )));
        }
        match (0..parts.len()).any(is_twice) || !parts.iter().all(is_plain) {
            true => Err(Error::invalid("a transaction can contain each item only once")),
            false => Ok(()),
        }
    }
}

impl fmt::Display for Transaction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.verb())?;
        for (at, Part { key, change }) in self.parts.iter().enumerate() {
            let comma = if at > 0 { "," } else { "" };
            match self.is_write() {
                true => write!(f, "{comma} {} {key}{change}", change.verb())?,
                false => write!(f, "{comma} {key}")?,
            }
        }
        Ok(())
    }
}

/// An item before and after a transaction; `None` where it does not exist.
pub type BeforeAndAfter = (Option<Arc<Item>>, Option<Arc<Item>>);

/// The outcome of a transaction.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Transacted {
    /// Everything was written. With each item before and after.
    Written { stamp: Stamp, items: Vec<BeforeAndAfter> },
    /// The items as they were at one moment; `None` where there is none.
    Read(Vec<Option<Arc<Item>>>),
    /// Nothing was written, because a part could not be done.
    Cancelled(Vec<Verdict>),
    /// The same transaction was sent before, and is done.
    Repeated,
    /// The same transaction was sent before, and is still running.
    UnderWay,
    /// Another transaction was sent before with the same token.
    OtherRequest,
}

/// The reason, for one part, why a transaction was cancelled.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// This part could have been done.
    Nothing,
    /// The condition does not hold for this item.
    ConditionFalse(Option<Arc<Item>>),
    Rejected(Rejection),
    /// Another transaction has locked the item.
    Locked,
    Failed(Failure),
}

impl fmt::Display for Transacted {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Transacted::Written { stamp, items } => {
                write!(f, "committed as {stamp}: {}", counted(items.len(), "item"))
            }
            Transacted::Read(items) => {
                f.write_str("read in one transaction:")?;
                items.iter().try_for_each(|item| match item {
                    Some(item) => write!(f, " {}", item.to_json()),
                    None => f.write_str(" item not found"),
                })
            }
            Transacted::Cancelled(verdicts) => {
                f.write_str("nothing was written:")?;
                let mut comma = "";
                for (number, verdict) in (1..).zip(verdicts) {
                    let why = match verdict {
                        Verdict::Nothing => continue,
                        Verdict::ConditionFalse(_) => "condition failed".to_owned(),
                        Verdict::Rejected(rejection) => rejection.message().to_string(),
                        Verdict::Locked => "another transaction has locked the item".to_owned(),
                        Verdict::Failed(failure) => failure.to_string(),
                    };
                    write!(f, "{comma} {number}. {why}")?;
                    comma = ",";
                }
                Ok(())
            }
            Transacted::Repeated => {
                f.write_str("already committed by an earlier request with this token")
            }
            Transacted::UnderWay => {
                f.write_str("an earlier request with this token is still running")
            }
            Transacted::OtherRequest => {
                f.write_str("nothing was written: the token belongs to a different request")
            }
        }
    }
}
