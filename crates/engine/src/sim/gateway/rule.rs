//! The rules of `fail`: which requests get which fault.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::base::{Error, Result, quoted, words};
use crate::data::TableName;
use crate::protocol::{Action, ClientRequest, Span, Write};
use crate::storage::ItemKey;

words!(
    /// An operation of DynamoDB's API that reads or writes items.
    Operation, "operation":
    #[default]
    Any = "any",
    GetItem = "GetItem",
    PutItem = "PutItem",
    UpdateItem = "UpdateItem",
    DeleteItem = "DeleteItem",
    Query = "Query",
    Scan = "Scan",
    BatchGetItem = "BatchGetItem",
    BatchWriteItem = "BatchWriteItem",
    TransactGetItems = "TransactGetItems",
    TransactWriteItems = "TransactWriteItems",
    ExecuteStatement = "ExecuteStatement",
    BatchExecuteStatement = "BatchExecuteStatement",
    ExecuteTransaction = "ExecuteTransaction"
);

words!(
    /// A rule's effect on a request.
    RequestFault, "fault":
    /// It is refused for lack of capacity.
    #[default]
    Throttle = "throttle",
    /// It fails with an internal error, and has no effect.
    Error = "error",
    /// It gets no response, and has no effect.
    Timeout = "timeout",
    /// It is refused as if a transaction had locked its item.
    Conflict = "conflict",
    /// It is applied, and fails with an internal error.
    ErrorAfterWrite = "error-after-write",
    /// It is applied, and its connection is closed.
    LostResponse = "lost-response",
    /// Some items of the batch are returned unprocessed.
    Unprocessed = "unprocessed",
    /// The page ends after its first item.
    ShortPage = "short-page",
    /// It is applied, but one eventually consistent read of the table misses it.
    StaleRead = "stale-read",
    /// It is applied, but one read of a global index misses it.
    StaleIndex = "stale-index"
);

impl Operation {
    /// Returns the operation that sends this action alone; `None` for a vector search.
    pub fn of(action: &Action) -> Option<Self> {
        Some(match action {
            Action::Get | Action::GetConsistent => Self::GetItem,
            Action::Write(Write::Put(_), _) => Self::PutItem,
            Action::Write(Write::Delete, _) => Self::DeleteItem,
            Action::Write(..) => Self::UpdateItem,
            Action::Page(page) => match page.span {
                Span::Collection { .. } => Self::Query,
                Span::Segment { .. } => Self::Scan,
                Span::Nearest(_) => return None,
            },
            Action::Transact(transaction) if transaction.is_write() => Self::TransactWriteItems,
            Action::Transact(_) => Self::TransactGetItems,
        })
    }

    fn only_reads(self) -> bool {
        use Operation::{BatchGetItem, GetItem, Query, Scan, TransactGetItems};
        matches!(self, GetItem | Query | Scan | BatchGetItem | TransactGetItems)
    }
}

impl RequestFault {
    /// Whether DynamoDB can answer an operation like this (API Reference, the errors of each one).
    pub fn fits(self, operation: Operation) -> bool {
        use Operation::{BatchGetItem, BatchWriteItem, ExecuteStatement, Query, Scan};
        match self {
            _ if operation == Operation::Any => true,
            Self::Throttle | Self::Error | Self::Timeout | Self::LostResponse => true,
            Self::Conflict if operation == Operation::TransactGetItems => true,
            Self::Conflict => !operation.only_reads() && operation != BatchWriteItem,
            Self::ErrorAfterWrite | Self::StaleRead | Self::StaleIndex => !operation.only_reads(),
            Self::Unprocessed => matches!(operation, BatchGetItem | BatchWriteItem),
            Self::ShortPage => matches!(operation, Query | Scan | ExecuteStatement),
        }
    }

    /// The same for what an operation does: a PartiQL statement may read or write.
    pub fn fits_action(self, action: &Action) -> bool {
        self == Self::Unprocessed || Operation::of(action).is_some_and(|it| self.fits(it))
    }

    pub(super) fn fails_whole_batch(self) -> bool {
        matches!(self, Self::Error | Self::Timeout | Self::ErrorAfterWrite | Self::LostResponse)
    }
}

/// A fault of the requests with some operation, table and key.
///
/// Its `serde` encoding is a stored format, which every later version reads.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rule {
    pub operation: Operation,
    /// `None`: any table.
    pub table: Option<TableName>,
    /// A whole key or a partition key. It is text, because the table may not exist yet.
    pub key: Option<String>,
    pub fault: RequestFault,
    /// The number of items, for [`RequestFault::Unprocessed`].
    pub unprocessed: u8,
    /// The number of matching requests that pass first.
    pub after: u32,
    /// How often it acts; `None`: until it is healed.
    pub times: Option<u32>,
    /// The chance that it acts on a request; `None`: it always does.
    pub percent: Option<u8>,
}

impl Rule {
    /// Returns the rule for the next such request.
    pub fn once(operation: Operation, table: Option<TableName>, fault: RequestFault) -> Self {
        let (unprocessed, after, times) = (1, 0, Some(1));
        Self { operation, table, key: None, fault, unprocessed, after, times, percent: None }
    }

    /// Refuses a rule that could never act.
    pub(in crate::sim) fn check(&self) -> Result<()> {
        let Self { operation, fault, .. } = self;
        Err(Error::invalid(match self {
            Self { fault: RequestFault::StaleRead | RequestFault::StaleIndex, .. }
                if operation.only_reads() =>
            {
                "name the write that a read is to miss, such as PutItem, or use the command stale"
                    .into()
            }
            _ if !fault.fits(*operation) => {
                format!("DynamoDB has no fault {fault} for {operation}: change one of them")
            }
            Self { times: Some(0), .. } | Self { unprocessed: 0, .. } => {
                "times= and unprocessed= must be at least 1".into()
            }
            Self { percent: Some(0 | 101..), .. } => "percent= takes 1 to 100".into(),
            Self { operation: Operation::Scan, key: Some(_), .. } => {
                "a scan has no key: leave key= out".into()
            }
            _ => return Ok(()),
        }))
    }

    /// Whether it counts this request of an operation.
    pub fn matches(&self, operation: Operation, request: &ClientRequest) -> bool {
        [Operation::Any, operation].contains(&self.operation)
            && self.fault.fits(operation)
            && self.fault.fits_action(&request.action)
            && self.names_item_of(request)
    }

    pub(super) fn names_item_of(&self, request: &ClientRequest) -> bool {
        (self.key.is_none() || request.item().is_some()) && request.keys().any(|it| self.names(it))
    }

    pub(in crate::sim) fn names(&self, item: &ItemKey) -> bool {
        let key = item.key();
        let is_key = |text: &String| [key.to_string(), key.partition().to_string()].contains(text);
        self.table.iter().all(|table| table.as_str() == item.table().home())
            && self.key.iter().all(is_key)
    }
}

impl fmt::Display for Rule {
    /// The command that creates it.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let table = self.table.as_ref().map_or("any", TableName::as_str);
        write!(f, "fail {} {}", self.operation, quoted(table))?;
        match self.fault {
            RequestFault::Unprocessed => write!(f, " unprocessed={}", self.unprocessed)?,
            fault => write!(f, " as={fault}")?,
        }
        if let Some(key) = &self.key {
            write!(f, " key={}", quoted(key))?;
        }
        let counts = [
            ("after", Some(self.after).filter(|after| *after > 0)),
            ("times", self.times.filter(|times| *times > 1 || self.percent.is_some())),
            ("percent", self.percent.map(u32::from)),
        ];
        counts.iter().try_for_each(|(name, it)| it.map_or(Ok(()), |it| write!(f, " {name}={it}")))
    }
}
