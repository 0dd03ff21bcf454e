//! Decides whether a history of concurrent operations is linearizable (Herlihy and Wing 1990):
//! whether the operations have an order that follows real time and explains the result of each.
//!
//! ```
//! use ringscope_linearizability::{Budget, Kind, Operation, Plain, State, Verdict, find_order};
//!
//! let (empty, new) = (State(0), State(1));
//! let write = Operation { began: 0, ended: Some(9), kind: Kind::Write(new) };
//! let read = |state, began| Operation { began, ended: Some(began + 1), kind: Kind::Read(state) };
//! let mut order = |history: &[Operation]| {
//!     find_order(history, empty, &mut Plain, &mut Budget::steps(1_000))
//! };
//! assert_eq!(order(&[write, read(empty, 1), read(new, 3)]), Verdict::Order(vec![1, 0, 2]));
//! assert_eq!(order(&[write, read(new, 1), read(empty, 3)]), Verdict::NoOrder);
//! ```
//!
//! | module | contents |
//! |---|---|
//! | `operation` | operations in terms of states, and models of other operations |
//! | `search`, `seen` | the search for an order, and its cache |
//! | `conflict`, `reason` | the few operations that contradict each other, and a sentence about them |
//! | `diagram` | a picture of operations in time, as text or SVG |
//! | `call` | operations of clients on registers and texts |
//! | [`history`] | the check of such operations, key by key |
//! | `object` | the states of one key |
//! | [`files`] | histories of Jepsen, Knossos and Porcupine, and JSON |
//!
//! Must not depend on: clocks, the cluster, the page.

mod call;
mod conflict;
mod diagram;
pub mod files;
pub mod history;
mod object;
mod operation;
mod reason;
mod search;
mod seen;
#[cfg(test)]
mod tests;

pub use conflict::{Conflict, find_conflict};
pub use diagram::{Row, diagram};
pub use operation::{Budget, Kind, Model, Operation, Plain, State};
pub use reason::Reason;
pub use search::{Verdict, find_order};
