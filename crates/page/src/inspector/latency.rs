//! Breakdown of a request's latency.
//!
//! ```text
//!   asked ──── client leg ────▶ coordinator ──── waits for the slowest vote that counts ────▶ quorum
//!                                     there │ work and disk │ back
//!   quorum ── repair, if the answer waits for it ──▶ answer leaves ──── client leg ────▶ answered
//! ```

use crate::story::{Arrow, QuorumState, ReplicaVote, Story};
use crate::text;
use ringscope_engine::base::{Duration, VirtualTime};
use ringscope_engine::protocol::{Address, MessageKind, Note, Vote};
use ringscope_engine::sim::{Event, EventKind};

/// One part of a request's latency.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leg {
    pub words: String,
    pub took: Duration,
    pub part: Part,
}

/// The participant that causes a part of the latency.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Client,
    Coordinator,
    Replica,
}

/// Splits the latency of an answered request into parts. Their sum is the latency.
pub fn legs(story: &Story, events: &[&Event]) -> Vec<Leg> {
    let Some((_, took)) = &story.answer else { return Vec::new() };
    let end = story.began + *took;
    let noted = |is_match: fn(&Note) -> bool| {
        events.iter().filter_map(move |event| match &event.kind {
            EventKind::Noted { note, .. } if is_match(note) => Some(event.at),
            _ => None,
        })
    };
    let mut breakdown = Breakdown { at: story.began, legs: Vec::new() };
    let Some(coordinated_at) = noted(|it| matches!(it, Note::Coordinates { .. })).next() else {
        breakdown.until(end, Part::Client, text!("total time; no breakdown available"));
        return breakdown.legs;
    };
    let coordinator = story.coordinator.map_or_else(String::new, |node| node.to_string());
    breakdown.until(
        coordinated_at,
        Part::Client,
        text!("request from the client to coordinator {coordinator}", coordinator),
    );
    if let Some(at) = noted(|it| matches!(it, Note::Surpasses { .. })).next() {
        breakdown.until(at, Part::Replica, text!("reading the latest timestamp from the replicas"));
    }
    if let Some(at) = noted(|it| matches!(it, Note::Proposes { .. })).next_back() {
        breakdown.until(at, Part::Replica, text!("consensus prepare phase"));
    }
    let quorum_at = match story.standing {
        QuorumState::Reached { at } => {
            // The quorum was complete when the last vote that counted arrived.
            if let Some(slowest) = story.ballots_with(Vote::Counted).max_by_key(|it| it.at) {
                replica_legs(story, slowest, at, &mut breakdown);
            }
            Some(at)
        }
        QuorumState::Missed { at, .. } => {
            breakdown.until(
                at,
                Part::Coordinator,
                text!("waiting for a quorum that was not reached"),
            );
            Some(at)
        }
        QuorumState::Open => None,
    };
    let mut replies = story.arrows.iter().filter(|arrow| arrow.kind == MessageKind::Reply);
    if let Some(reply) = quorum_at.and_then(|at| replies.find(|arrow| arrow.sent_at >= at)) {
        breakdown.until(reply.sent_at, Part::Coordinator, text!("waiting for read repair"));
    }
    breakdown.until(end, Part::Client, text!("response to the client"));
    breakdown.legs
}

/// Adds the parts of the slowest counted vote: message to the replica, work there, message back.
fn replica_legs(
    story: &Story,
    slowest: &ReplicaVote,
    reached: VirtualTime,
    breakdown: &mut Breakdown,
) {
    use MessageKind::{Accept, Accepted, Page, Query, Read, ReadResult, Write, WriteAck};
    let name = slowest.name();
    let replica = Address::Node(slowest.replica);
    let is_request =
        |it: &&Arrow| it.to == replica && matches!(it.kind, Write | Read | Query | Accept);
    let is_vote = |it: &&Arrow| {
        it.from == replica && matches!(it.kind, WriteAck | ReadResult | Page | Accepted)
    };
    let work = match story.is_write() {
        true => text!("writing to disk on {name}", name),
        false => text!("reading on {name}", name),
    };
    match (story.arrows.iter().find(is_request), story.arrows.iter().find(is_vote)) {
        (Some(request), Some(response)) => {
            breakdown.until(
                request.arrives_at,
                Part::Replica,
                text!("request to {name}, the slowest replica in the quorum", name),
            );
            breakdown.until(response.sent_at, Part::Replica, work);
            breakdown.until(reached, Part::Replica, text!("response from {name}", name));
        }
        // Without messages, the coordinator itself is the replica.
        _ => breakdown.until(reached, Part::Replica, work),
    }
}

/// Splits time into consecutive parts, and omits empty ones.
struct Breakdown {
    at: VirtualTime,
    legs: Vec<Leg>,
}

impl Breakdown {
    fn until(&mut self, end: VirtualTime, part: Part, description: impl Into<String>) {
        let took = end.since(self.at);
        if took > Duration::default() {
            self.legs.push(Leg { words: description.into(), took, part });
            self.at = end;
        }
    }
}
