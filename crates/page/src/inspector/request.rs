//! One request, from its start to the last late vote.

use super::latency::{Leg, legs};
use crate::session::PageSession;
use crate::story::Story;
use crate::text::requests::decoded_event;
use ringscope_engine::base::{EventSeq, NodeId, RequestId, VirtualTime};
use ringscope_engine::sim::{Event, EventKind};

#[derive(Clone, Debug, PartialEq)]
pub struct RequestFacts {
    /// The request's state at the cursor.
    pub story: Story,
    /// The node that the client contacted.
    pub entry: Option<NodeId>,
    /// The events of the request, without plain sends and deliveries.
    pub life: Vec<Moment>,
    /// The breakdown of its latency, once it is answered.
    pub legs: Vec<Leg>,
    /// Whether it begins only after the cursor.
    pub is_to_come: bool,
}

/// An event of a request, for the inspector's list.
#[derive(Clone, Debug, PartialEq)]
pub struct Moment {
    pub seq: EventSeq,
    pub at: VirtualTime,
    pub words: String,
    /// Whether it happens after the cursor.
    pub is_to_come: bool,
}

impl RequestFacts {
    /// Searches for a request near the cursor.
    pub fn find(session: &PageSession, request: RequestId) -> Option<Self> {
        let is_relevant = |event: &&Event| {
            event.kind.request() == Some(request) || matches!(event.kind, EventKind::Crashed { .. })
        };
        let events: Vec<&Event> = session.events().iter().filter(is_relevant).collect();
        let end = session.world().trace().end();
        Self::of(&events, request, end).or_else(|| {
            let story = session.stories().find(|story| story.request == request)?.clone();
            let (entry, life, legs) = (story.entry(), Vec::new(), Vec::new());
            Some(Self { story, entry, life, legs, is_to_come: false })
        })
    }

    /// Assembles a request from the events that concern it. Events from `end` on are in the future.
    pub fn of(events: &[&Event], request: RequestId, end: EventSeq) -> Option<Self> {
        let start = events.iter().position(
            |event| matches!(&event.kind, EventKind::Asked { request: id, .. } if *id == request),
        )?;
        let (first, rest) = events[start..].split_first()?;
        let is_to_come = first.seq >= end;
        let mut story = Story::begin(first)?;
        story.keeps_siblings = story.client_request.context.is_some();
        let has_happened = |event: &&&Event| is_to_come || event.seq < end;
        let so_far: Vec<&Event> = rest.iter().filter(has_happened).copied().collect();
        so_far.iter().for_each(|event| story.add_event(event));
        let life = events[start..].iter().filter_map(|event| moment(event, request, end)).collect();
        let legs = legs(&[&[*first], &so_far[..]].concat());
        Some(Self { entry: story.entry(), story, life, legs, is_to_come })
    }
}

fn moment(event: &Event, request: RequestId, end: EventSeq) -> Option<Moment> {
    let is_listed = match &event.kind {
        EventKind::Sent { .. } | EventKind::Delivered { .. } => false,
        kind => kind.request() == Some(request),
    };
    let text = decoded_event(event).kind.to_string();
    let prefix = format!("{request} ");
    let words = text.strip_prefix(&prefix).unwrap_or(&text).to_owned();
    is_listed.then_some(Moment {
        seq: event.seq,
        at: event.at,
        words,
        is_to_come: event.seq >= end,
    })
}
