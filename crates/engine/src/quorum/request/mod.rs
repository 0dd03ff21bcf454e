//! Plain reads and writes: the way of a request from its client to its last vote.
//!
//! ```text
//!   enter ─▶ coordinate ─▶ ask_all ─┬▶ count_write, count_read ─▶ answer ─▶ … the last vote …
//!                                   └▶ lose_vote                            ─▶ forget_if_settled
//! ```
//!
//! | file | contents |
//! |---|---|
//! | `relay` | the entry node: finding a coordinator, and passing its answer on |
//! | `coordinate` | the coordinator: the part that all requests have in common |
//! | `electorate` | the nodes that vote on a request, and how many votes it needs |
//! | `write`, `read` | counting acknowledgements and responses; read repair |
//! | `fallbacks` | nodes that replace owners which are down, and hints |
//!
//! The coordinator of a conditional write continues in [`super::rounds`], that of a query or scan
//! in [`super::pages`].

mod coordinate;
mod electorate;
mod fallbacks;
mod read;
mod relay;
mod write;

pub(super) use coordinate::{Operation, VotingStage};
pub(super) use relay::Relay;
