//! Consensus on one register with several writers: CASPaxos (Rystsov 2018). It runs single-decree
//! Paxos (Lamport 2001) repeatedly on the same acceptors. Each round starts from the value that the
//! last one left.
//! ```text
//!   proposer                        acceptors A B C, of which a majority is needed
//!   prepare(ballot)       ─────▶  promise to refuse every lower ballot
//!                         ◀─────  promise, with the value last accepted here
//!   value := change(the one with the highest ballot)
//!   accept(ballot, value) ─────▶  accept, unless a higher ballot was promised meanwhile
//!                         ◀─────  accepted; with a majority of these the value is *chosen*
//! ```
//!
//! **Why two conflicting writes cannot both succeed.** Say `v` was chosen at ballot `b`: a majority
//! accepted it. A proposer with a higher ballot `b'` needs the promises of a majority as well, and
//! two majorities share an acceptor. That acceptor accepted `v` before it promised `b'` (afterwards
//! it would have refused), so its promise reports `v`, or a later value that was made from `v`. So
//! `b'` starts from `v`: a condition that `v` has made false is found false.
//!
//! **Ballots are stamps.** For items a ballot is a [`Stamp`](crate::causality::Stamp), and the
//! version that a round writes has the ballot as its stamp. (Cassandra does the same: the timestamp
//! of a lightweight transaction's write is its ballot.) So ballots and versions have one order,
//! that of *last writer wins*. Anti-entropy, hints and read repair copy versions without a round,
//! but they only ever replace a chosen value by one with a higher ballot.
//!
//! An acceptor that received a version in this way reports it in its promises, although it never
//! voted for it. That is safe: the version was proposed, and every value proposed above a chosen
//! ballot was made from the chosen value. But it must not count as a *vote*. Therefore a promise
//! also says for which ballot the acceptor last voted.
//!
//! **Reading.** A promise may report a value that only one acceptor accepted, because its proposer
//! died. Returning that value would be wrong: the next reader may get its promises from the other
//! acceptors, and find the older value again. So a reader proposes the value that it found once
//! more, at its own ballot, and returns it when it is chosen. It can skip this if a majority voted
//! for the value already: then the value is chosen ([`Proposal::votes_for_found`]).
//!
//! | type | role |
//! |---|---|
//! | [`Acceptor`] | what one replica promised and accepted, and which ballots it may still take |
//! | [`Proposal`] | the value that the promises for one ballot report |
//! | [`Lineage`] | the writes that a value includes |
//! | [`Round`] | a proposal with its votes counted, for callers without a vote tally |
//!
//! Must not depend on: messages, clocks, disks, which nodes are alive, what the value means.
//!
//! Caveats: nothing here keeps two proposers from preempting each other forever; a proposer waits
//! for a random time before its next attempt. An acceptor that forgets a promise breaks the
//! argument above: promises must be durable before they are given.

mod acceptor;
mod lineage;
mod round;

#[cfg(test)]
mod tests;

pub use acceptor::Acceptor;
pub use lineage::Lineage;
pub(crate) use lineage::LineageParts;
pub use round::{Ballot, Outcome, Proposal, Round};
