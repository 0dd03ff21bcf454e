//! The requests of clients, and their outcomes. This is data only: each protocol says what a
//! node does with it.
//!
//! | file | contents |
//! |---|---|
//! | `request` | a request: its item, its action, and its own N, R and W |
//! | `write`, `guard` | puts, deletes and updates, and their conditions |
//! | `transaction` | requests about several items, all or none |
//! | `page`, `sort_range` | queries and scans |
//! | `answer` | the outcome of each of them |
//! | `wire` | actions as files store them |

mod answer;
mod guard;
mod outcome;
mod page;
mod request;
mod sort_range;
mod transaction;
mod wire;
mod write;

pub use answer::{Answer, Failure, FailureCause, Shortfall};
pub use guard::{Condition, Guard};
pub use page::{LocalOrder, Page, PageRequest, Span};
pub use request::{Action, ClientRequest, Overrides};
pub use sort_range::SortRange;
pub use transaction::{BeforeAndAfter, Part, Token, Transacted, Transaction, Verdict};
pub(crate) use write::WriteOutcome;
pub use write::{Change, Write};

use crate::causality::HybridTime;
use serde::{Deserialize, Serialize};
use std::ops::RangeInclusive;

/// Which versions a query or scan returns. (The first two are serialised like a `bool`, which this
/// once was.)
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Freshness {
    /// Eventually consistent: those that one replica has.
    #[default]
    Eventual,
    /// Strongly consistent: every write that was acknowledged before is included.
    Consistent,
    /// The newest ones up to a time, from a table whose change log is kept.
    AsOf(HybridTime),
    /// All versions that were stamped from a time on, and the one that the first of them replaced,
    /// from a table whose change log is kept. A delete appears as an item without attributes, which
    /// no real item can be, as it has its key.
    Since(HybridTime),
    /// The same for the items that changed up to and including a second time. Most of their later
    /// versions are left out.
    Between(HybridTime, HybridTime),
}

impl Freshness {
    /// The freshness for DynamoDB's parameter `ConsistentRead`.
    pub fn of(consistent: bool) -> Self {
        if consistent { Self::Consistent } else { Self::Eventual }
    }

    /// The time from which on the change log has to be complete; `None` if it is not needed.
    pub fn reaches_back_to(self) -> Option<HybridTime> {
        match self {
            Self::Eventual | Self::Consistent => None,
            Self::AsOf(at) | Self::Since(at) | Self::Between(at, _) => Some(at),
        }
    }

    /// Whether the result is a list of changes, instead of one version of each item.
    pub fn is_history(self) -> bool {
        self.span().is_some()
    }

    /// The times of those changes.
    pub(crate) fn span(self) -> Option<RangeInclusive<HybridTime>> {
        match self {
            Self::Since(since) => Some(since..=HybridTime::MAX),
            Self::Between(since, until) => Some(since..=until),
            Self::Eventual | Self::Consistent | Self::AsOf(_) => None,
        }
    }
}
