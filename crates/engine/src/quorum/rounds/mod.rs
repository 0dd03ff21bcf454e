//! Rounds of consensus about one item: conditional writes, updates and consistent reads.
//!
//! [`crate::consensus`] explains a round. A version is *chosen* once a majority has accepted it. A *plain
//! write* is a put or a delete without a round.
//!
//! | file | contents |
//! |---|---|
//! | `attempt` | what rounds are for, and a request's present attempt |
//! | `round` | the proposer: the steps of a round |
//! | `fate` | whether an earlier attempt has taken effect, so that no write does so twice |
//! | `queue` | rounds of one coordinator about the same item: one after the other |
//! | `acceptor` | the owners: promises and votes |
//! | `learner` | the owners: a proposal is stored once it is chosen |
//! | `waiting` | reads that wait for that |
//! | `background` | rounds without a request: for a proposal that stays undecided, and for an expired item |
//! | `ancestors` | the versions that a proposal carries, so that an item's history has no gap |

mod acceptor;
mod ancestors;
mod attempt;
mod background;
mod fate;
mod learner;
mod queue;
mod round;
mod waiting;

pub(super) use acceptor::{LastVote, Refusal, VoteRequest};
pub(super) use attempt::Attempt;
pub(super) use background::BackgroundRounds;
pub(super) use waiting::{Question, WaitingRead};
