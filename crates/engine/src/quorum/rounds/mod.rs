//! Rounds of consensus about one item: conditional writes, updates and consistent reads.
//!
//! | file | contents |
//! |---|---|
//! | `attempt` | what rounds are for, and a request's present attempt |
//! | `round` | the proposer: the steps of a round |
//! | `fate` | whether an earlier attempt has taken effect, so that no write does so twice |
//! | `queue` | rounds of one coordinator about the same item: one after the other |
//! | `acceptor` | the owners: promises and votes |
//! | `ancestors` | the versions that a proposal carries, so that an item's history has no gap |

mod acceptor;
mod ancestors;
mod attempt;
mod fate;
mod queue;
mod round;

pub(super) use acceptor::{LastVote, Refusal, VoteRequest};
pub(super) use attempt::Attempt;
