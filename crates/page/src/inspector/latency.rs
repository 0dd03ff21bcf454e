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
    let at_note = |is_match: fn(&Note) -> bool| {
        events.iter().find_map(|event| match &event.kind {
            EventKind::Noted { note, .. } if is_match(note) => Some(event.at),
            _ => None,
        })
    };
    let mut breakdown = Breakdown { at: story.began, legs: Vec::new() };
    let Some(coordinated_at) = at_note(|note| matches!(note, Note::Coordinates { .. })) else {
        breakdown.until(end, Part::Client, text!("total time; no breakdown available"));
        return breakdown.legs;
    };
    let coordinator = story.coordinator.map_or_else(String::new, |node| node.to_string());
    breakdown.until(
        coordinated_at,
        Part::Client,
        text!("request from the client to coordinator {coordinator}", coordinator),
    );
    if let Some(at) = at_note(|note| matches!(note, Note::Surpasses { .. })) {
        breakdown.until(at, Part::Replica, text!("reading the latest timestamp from the replicas"));
    }
    if story.round.is_some() {
        let promised_at = events.iter().rev().find_map(|event| match &event.kind {
            EventKind::Noted { note: Note::Proposes { .. }, .. } => Some(event.at),
            _ => None,
        });
        if let Some(at) = promised_at {
            breakdown.until(at, Part::Replica, text!("consensus prepare phase"));
        }
    }
    let quorum_at = match story.standing {
        QuorumState::Reached { at } => Some(at),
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
    if let (QuorumState::Reached { at }, Some(slowest)) = (&story.standing, slowest(story)) {
        replica_legs(story, slowest, *at, &mut breakdown);
    }
    let replied = story
        .arrows
        .iter()
        .find(|arrow| arrow.kind == MessageKind::Reply && Some(arrow.sent_at) >= quorum_at);
    if let (Some(reply), Some(_)) = (replied, quorum_at) {
        breakdown.until(reply.sent_at, Part::Coordinator, text!("waiting for read repair"));
    }
    breakdown.until(end, Part::Client, text!("response to the client"));
    breakdown.legs
}

/// The last vote that counted: the quorum was complete when it arrived.
fn slowest(story: &Story) -> Option<&ReplicaVote> {
    story.ballots.iter().filter(|b| b.vote == Some(Vote::Counted)).max_by_key(|b| b.at)
}

/// Adds the parts of the slowest counted vote: message to the replica, work there, message back.
fn replica_legs(
    story: &Story,
    slowest: &ReplicaVote,
    reached: VirtualTime,
    breakdown: &mut Breakdown,
) {
    let name = slowest.name();
    let replica = Address::Node(slowest.replica);
    let is_request = |arrow: &&Arrow| {
        use MessageKind::{Accept, Query, Read, Write};
        arrow.to == replica && matches!(arrow.kind, Write | Read | Query | Accept)
    };
    let is_vote = |arrow: &&Arrow| {
        arrow.from == replica
            && matches!(
                arrow.kind,
                MessageKind::WriteAck
                    | MessageKind::ReadResult
                    | MessageKind::Page
                    | MessageKind::Accepted
            )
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
