//! The requests of clients, and their outcomes. This is data only: each protocol says what a
//! node does with it.
//!
//! | file | contents |
//! |---|---|
//! | `request` | a request: its item, its action, and its own N, R and W |
//! | `write`, `guard` | puts, deletes and updates, and their conditions |
//! | `transaction` | requests about several items, all or none |
//! | `page`, `sort_range`, `freshness` | queries and scans |
//! | `answer` | the outcome of each of them |
//! | `wire` | actions as files store them |

mod answer;
mod freshness;
mod guard;
mod outcome;
mod page;
mod request;
mod sort_range;
mod transaction;
mod wire;
mod write;

pub use answer::{Answer, Failure, Shortfall};
pub use freshness::Freshness;
pub use guard::{Condition, Guard};
pub use page::{LocalOrder, Page, PageRequest, Span};
pub use request::{Action, ClientRequest, Overrides};
pub use sort_range::SortRange;
pub use transaction::{BeforeAndAfter, Part, Token, Transacted, Transaction, Verdict};
pub(crate) use write::WriteOutcome;
pub use write::{Change, Write};
