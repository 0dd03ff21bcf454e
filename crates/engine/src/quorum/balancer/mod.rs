//! The load balancer: finds overloaded nodes, and the token ranges that should move elsewhere.
//!
//! With consistent hashing all nodes get about the same share of the *keys*, the more vnodes the
//! closer (Dynamo paper, section 6.2). They do not get the same share of the *load*: items differ
//! in size, and even more in how often they are requested. So each node measures what it serves and
//! reports it to the node that conducts ownership changes, which decides:
//!
//! ```text
//!   requests ─▶ Meter ─▶ Report ─┐                  by range and part of a range:
//!   requests ─▶ Meter ─▶ Report ─┼▶ Reports ──┐     bytes, read units, write units
//!   requests ─▶ Meter ─▶ Report ─┘            ▼
//!                                  Balancer::decide ── is a node overloaded, for long enough?
//!                                             ▼
//!                                           plan ───── which changes, at the least bytes moved
//!                                             ▼
//!                      [ move 3f0a12bc… from C to F: C at 1.9 × mean, … ]
//! ```
//!
//! | module | contents |
//! |---|---|
//! | `meter`, `heavy` | decaying rates; the keys with the most requests |
//! | `reports` | the load of all nodes, as far as one node knows it |
//! | `trial` | a copy of the ring to try changes on |
//! | `plan` | the changes that relieve the hottest nodes |
//! | `rule` | which nodes may give load away, and which may take it |
//! | `decide` | when to start and when to stop |
//!
//! The units of load and the decisions are in [`protocol::load`](crate::protocol::load).
//!
//! All N owners of a token range carry its load, since a coordinator asks all of them. Moving one
//! token changes the owners of its range and of some ranges before it, one owner each. So it is not
//! enough to look at the first owner: every change is tried on a copy of the ring, where all
//! affected preference lists are computed again.
//!
//! A single hot key cannot be spread: all its requests go to its N owners, on whichever nodes these
//! are. The balancer reports such a key ([`HotKey`](crate::protocol::load::HotKey)) and does not try to relieve its owners.
//!
//! In a cluster with capacities, the load is the operations that reach a node, whether or not it manages
//! to do them: the same [costs](crate::protocol::Cost) that fill its queue. Hints and batches count for
//! the node, but for no token range. Each node's fair share is in proportion to its capacity.
//!
//! Must not depend on: messages, how a change of ownership is carried out, which node decides.
//!
//! Caveats: the work of coordinating is not counted. The owners of a range may measure different
//! loads, because some requests ask fewer than N replicas, and fallbacks may replace owners. The
//! highest measurement counts for all of them. The load within a range is known to an eighth of its
//! length. Hot keys are found by their requests, not by their bytes.

mod decide;
mod heavy;
mod meter;
mod plan;
mod reports;
mod rule;
#[cfg(test)]
mod tests;
mod trial;

pub use decide::{BEGIN, Balancer, Decision, Picture, REST};
pub use meter::{Meter, Place};
pub use plan::{Aim, hottest, plan};
pub use reports::{Reports, by_node};
pub use trial::{Outcome, Trial};
