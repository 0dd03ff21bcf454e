//! One node's view of which nodes are alive: heartbeats spread by gossip, and phi-accrual failure
//! detection (Dynamo paper, section 4.8; Hayashibara et al. 2004, "The φ Accrual Failure
//! Detector").
//!
//! Once per gossip interval, every node increments its own heartbeat and sends all heartbeats that
//! it knows to one random peer, which replies with its own. So heartbeats reach a node through
//! other nodes, and no node polls another. A failed node is detected because its heartbeat stops
//! advancing:
//!
//! ```text
//!   new heartbeats of B   │  │ │   │  │ ···············      now
//!                                            silence, compared with the gaps before
//!   phi                    0.3              1       3      8  B is suspected, until a newer
//!                                                             heartbeat arrives
//! ```
//!
//! Phi measures suspicion. At phi 8, a living node would be silent for that long about once in 10^8
//! gaps, if the gaps followed a normal distribution with the mean and deviation so far. The view
//! suspects a node from [`THRESHOLD`](crate::protocol::THRESHOLD) on.
//!
//! A refused connection is stronger evidence than silence: the process is down. The peer is
//! suspected at once. It is trusted again only with a newer incarnation, or with a heartbeat so far
//! ahead that it cannot have been in circulation when the process died: gossip spreads a dead
//! node's last heartbeats for some more intervals.
//!
//! The owner of a [`View`] calls `beat` and `judge` once per interval, and sends `digest` to one
//! random peer. It calls `merge` for every digest that it receives.
//!
//! Must not depend on: messages, the choice of peers, the consequences of a suspicion.
//!
//! Caveats: two nodes may disagree about a third, and each be right by the heartbeats that it
//! received. A suspicion removes no node: the ring does not change. Intervals longer than one hour
//! count as one hour.

mod detector;
#[cfg(test)]
mod tests;
mod view;

pub use view::View;
