//! Writes of one item.
//!
//! A put or delete without a [`Guard`] is a *plain write*: the last writer wins. All other writes
//! depend on the item's current version, so a round of consensus decides them. The coordinator of
//! the round makes the new item. So it is the first node that can check the item against the table's
//! indexes. As in DynamoDB, nothing is written if the update gives a key attribute of an index the
//! wrong type, an empty value or one that is too long, or if the item and its local index entries
//! get too large.

use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::Guard;
use crate::base::{Mutation, RequestId, VirtualTime, mutated};
use crate::causality::Stamp;
use crate::data::{Item, KeyFault, MAX_ITEM_SIZE, TableSchema};
use crate::expression::{self, Rejection};
use crate::storage::{Lock, TransactionMark, Version};

/// The effect of a write on its item.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Write {
    /// Replaces the whole item.
    Put(Arc<Item>),
    /// Replaces the item by a tombstone.
    Delete,
    /// Changes attributes. If there is no such item, the update starts from one that has only its
    /// `key`; but if it adds nothing to that, no item is created.
    Update { update: expression::Update, key: Arc<Item> },
    /// Leaves the item unchanged, as only the condition matters.
    Keep,
    /// Begins one part of a transaction, which is named by its request: locks the item, and stores
    /// the write that follows if the transaction is committed. Refused after `until`, because the
    /// coordinator may have given up by then, and nothing would remove the lock.
    Lock { by: RequestId, until: VirtualTime, then: Box<Write> },
    /// Ends that part, and removes the lock. `committed`: the stamp of the commit; `None` if the
    /// transaction was aborted, and the item stays unchanged.
    Unlock { by: RequestId, committed: Option<Stamp> },
    /// Writes the lock of this transaction again. Refused if a plain write has replaced it.
    Confirm { by: RequestId },
}

/// The write of an item in a transaction.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Change {
    /// The condition on the current item. If it does not hold, nothing is written.
    pub condition: Option<expression::Condition>,
    pub write: Write,
}

/// The outcome of a write, given the version that was found.
pub(crate) enum WriteOutcome {
    /// Write this item, or a tombstone if it is `None`.
    Write(Option<Arc<Item>>, Option<TransactionMark>),
    /// Write nothing, and return the item that was found.
    Seen,
    ConditionFalse,
    /// A transaction has locked the item.
    Locked,
    /// The write cannot be applied to this item.
    Rejected(Rejection),
}

impl Write {
    /// Returns the outcome, given the version that was found, in a table with this schema.
    pub(crate) fn outcome(
        &self,
        guard: Option<&Guard>,
        found: Option<&Version>,
        schema: Option<&TableSchema>,
        now: VirtualTime,
    ) -> WriteOutcome {
        // The end of a transaction comes first, because it has to get past the lock.
        if let Write::Unlock { by, committed } = self {
            return unlocked(found, *by, *committed);
        }
        if let Write::Confirm { by } = self {
            let locked = found.filter(|found| found.lock().is_some_and(|lock| lock.by == *by));
            let again =
                |it: &Version| WriteOutcome::Write(it.item.clone(), it.transaction().cloned());
            return locked.map_or(WriteOutcome::Locked, again);
        }
        // No other write may change the item before the transaction ends.
        if found.is_some_and(|found| found.lock().is_some()) && !mutated(Mutation::LocksIgnored) {
            return WriteOutcome::Locked;
        }
        if guard.is_some_and(|guard| !guard.holds_for(found)) {
            return WriteOutcome::ConditionFalse;
        }
        let item = found.and_then(|found| found.item.as_ref());
        match self {
            Write::Keep => WriteOutcome::Seen,
            Write::Lock { until, .. } if *until <= now => WriteOutcome::Locked,
            // The item is made now, and kept in the lock. So nothing can be rejected after the
            // commit.
            Write::Lock { by, then, .. } => match then.done_to(item, schema) {
                Ok(after) => {
                    let lock = TransactionMark::Locked(Lock { by: *by, after });
                    WriteOutcome::Write(item.cloned(), Some(lock))
                }
                Err(rejection) => WriteOutcome::Rejected(rejection),
            },
            write => match write.done_to(item, schema) {
                Ok(item) => WriteOutcome::Write(item, None),
                Err(rejection) => WriteOutcome::Rejected(rejection),
            },
        }
    }

    /// Whether the new item does not depend on the old one.
    pub fn replaces_whole_item(&self) -> bool {
        matches!(self, Write::Put(_) | Write::Delete)
    }

    /// Whether it can change the item.
    pub fn changes_item(&self) -> bool {
        !matches!(self, Write::Keep)
    }

    /// Whether only the coordinator of a transaction sends it.
    pub(crate) fn is_about_lock(&self) -> bool {
        matches!(self, Write::Lock { .. } | Write::Confirm { .. } | Write::Unlock { .. })
    }

    /// The item that a put writes.
    pub fn item(&self) -> Option<&Arc<Item>> {
        match self {
            Write::Put(item) => Some(item),
            _ => None,
        }
    }

    /// The operation's name in the scenario language and on the page.
    pub fn verb(&self) -> &'static str {
        match self {
            Write::Put(_) => "put",
            Write::Delete => "delete",
            Write::Update { .. } => "update",
            Write::Keep => "check",
            Write::Lock { .. } => "lock",
            Write::Unlock { .. } => "unlock",
            Write::Confirm { .. } => "confirm lock",
        }
    }

    /// Returns the item that this makes of the one found; `None` for a tombstone.
    fn done_to(
        &self,
        found: Option<&Arc<Item>>,
        schema: Option<&TableSchema>,
    ) -> Result<Option<Arc<Item>>, Rejection> {
        match self {
            Write::Put(item) => Ok(Some(Arc::clone(item))),
            Write::Delete => Ok(None),
            Write::Update { update, key } => {
                let made = update.apply(found.map(|found| &**found), key)?;
                if let Some(after) = &made {
                    check_indexes(schema, update, after)?;
                }
                Ok(made.map(Arc::new))
            }
            Write::Keep | Write::Lock { .. } | Write::Unlock { .. } | Write::Confirm { .. } => {
                Ok(found.cloned())
            }
        }
    }
}

/// Returns the outcome of a transaction's end. If the item does not have the transaction's lock,
/// the version that was found is written again. After that, a lock that only a few owners have
/// stored can never come back.
fn unlocked(found: Option<&Version>, by: RequestId, committed: Option<Stamp>) -> WriteOutcome {
    let item = found.and_then(|found| found.item.clone());
    match found.and_then(Version::lock).filter(|lock| lock.by == by) {
        Some(lock) => match committed {
            Some(stamp) => {
                let mark = TransactionMark::Committed(stamp.time);
                WriteOutcome::Write(lock.after.clone(), Some(mark))
            }
            None => WriteOutcome::Write(item, None),
        },
        None => WriteOutcome::Write(item, found.and_then(Version::transaction).cloned()),
    }
}

/// Rejects an update that sets an attribute to a value which cannot be a key in an index. Other
/// attributes are not checked: the index may be younger than the item.
fn check_indexes(
    schema: Option<&TableSchema>,
    update: &expression::Update,
    after: &Item,
) -> Result<(), Rejection> {
    let Some(schema) = schema.filter(|schema| !schema.indexes.is_empty()) else { return Ok(()) };
    let given = update.paths().filter_map(|path| Some((path.top(), after.get(path.top())?)));
    let mut faults = given.filter_map(|(name, value)| schema.index_key_fault(name, value));
    match faults.next().map(|fault| fault.why) {
        None if schema.bytes_of(after) > MAX_ITEM_SIZE => Err(Rejection::ItemTooLarge),
        None => Ok(()),
        Some(KeyFault::Type) => Err(Rejection::WrongTypeInIndex),
        Some(KeyFault::TooLong(_)) => Err(Rejection::TooLongInIndex),
        Some(KeyFault::EmptyString) => Err(Rejection::EmptyStringInIndex),
        Some(KeyFault::EmptyBinary) => Err(Rejection::EmptyBinaryInIndex),
    }
}

impl fmt::Display for Write {
    /// Writes what follows the verb and the key, but not the item of a put.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Write::Update { update, .. } => write!(f, " '{update}'"),
            _ => Ok(()),
        }
    }
}

impl Change {
    /// Whether it can change the item.
    pub fn is_write(&self) -> bool {
        self.write.changes_item()
    }

    /// The operation's name in the scenario language and on the page.
    pub fn verb(&self) -> &'static str {
        self.write.verb()
    }
}

impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.write.fmt(f)?;
        match &self.condition {
            Some(condition) => write!(f, " if='{condition}'"),
            None => Ok(()),
        }
    }
}
