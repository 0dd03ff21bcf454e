//! The pictures beside the ring. Both are space-time diagrams: the messages of one request, spaced for
//! reading, and the trace of all events.
//!
//! Each participant has a lane, time runs downwards, and an arrow leads from the departure of a
//! message to its arrival. Beside the arrows are their effects: durable versions, votes, the
//! quorum, the answer.

pub mod timeline;
pub mod trace;
