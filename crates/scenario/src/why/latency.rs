//! Where the time of a request went.
//!
//! From the response, each message leads back to the last one that had reached its sender. The legs
//! of that chain add up to the latency.

use super::cause::{Cause, blamed, named_by, setting};
use super::course::Course;
use super::delivery::{Mishap, slow_disk};
use super::inquiry::Inquiry;
use super::past::stored;
use super::phrase::{Phrase, phrase};
use crate::account::{Arrow, Fate, Instant};
use ringscope_engine::base::{Duration, NodeId};
use ringscope_engine::partition::News;
use ringscope_engine::protocol::{Address, Note, Vote};
use ringscope_engine::sim::{Event, EventKind};

/// The most legs that get a step, and the least share of the latency for that, in percent.
const MOST_LEGS: usize = 3;
const LEAST_SHARE: u64 = 15;

/// A part of a request's latency.
#[derive(Clone, Debug, PartialEq)]
pub struct Leg {
    pub sentence: Phrase,
    pub took: Duration,
    /// The ends of its message. Both are the same while the request stays somewhere.
    pub ends: [Address; 2],
}

#[derive(Clone, Copy)]
enum Activity<'a> {
    Message(&'a Arrow),
    /// A message went to a node that is down, and its refusal came back.
    Refusal(&'a Arrow),
    Stay(Address, Wait),
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Wait {
    Pause,
    Queue,
    Disk,
    Leader,
    Votes,
    /// For another request about the item.
    Rival,
    Other,
}

#[derive(Clone, Copy)]
struct Part<'a> {
    activity: Activity<'a>,
    span: [Instant; 2],
}

/// Returns the legs of the request of these events, in order. None unless it has ended.
pub fn legs(events: &[&Event]) -> Vec<Leg> {
    let course = Course::of(events.iter().copied(), false);
    course.iter().flat_map(parts).map(|it| it.leg()).collect()
}

fn parts<'a>(course: &'a Course) -> Vec<Part<'a>> {
    let (mut place, mut now, mut parts) = (course.client(), course.ended, Vec::new());
    let mut is_voting = false;
    loop {
        let reached = |hop: &'a Arrow| match (hop.fate, hop.ended.filter(|it| *it <= now)?) {
            (Fate::Delivered, at) if hop.to == place => Some((at, hop)),
            (Fate::Refused { heard_at }, _) if hop.from == place && heard_at <= now.at => {
                Some((Instant::at(heard_at).max(hop.sent), hop))
            }
            _ => None,
        };
        let last = course.arrows().filter_map(reached).max_by_key(|(at, _)| *at);
        let span = [last.map_or(course.began, |(at, _)| at), now];
        parts.push(Part {
            activity: Activity::Stay(place, wait_in(course, place, span, is_voting)),
            span,
        });
        let Some((arrived, hop)) = last else { break };
        if hop.to == place {
            parts.push(Part {
                activity: Activity::Stay(place, Wait::Pause),
                span: [hop.arrival(), arrived],
            });
            parts.push(Part { activity: Activity::Message(hop), span: [hop.sent, hop.arrival()] });
        } else {
            parts.push(Part { activity: Activity::Refusal(hop), span: [hop.sent, arrived] });
        }
        (place, now, is_voting) = (hop.from, hop.sent, hop.kind.is_vote());
    }
    parts.into_iter().rev().filter(|it| it.took().0 > 0).collect()
}

/// Returns what a request waited for at one place. `is_voting`: whether a vote left there next.
fn wait_in(course: &Course, place: Address, [from, to]: [Instant; 2], is_voting: bool) -> Wait {
    let is_here = |node: NodeId| Address::Node(node) == place;
    let events = course.events.iter().filter(|it| (from..=to).contains(&Instant::of(it)));
    let waits: Vec<Wait> = events
        .filter_map(|event| match &event.kind {
            EventKind::Served { node, .. } | EventKind::Unserved { node, .. } if is_here(*node) => {
                Some(Wait::Queue)
            }
            EventKind::Noted { node, note } if is_here(*node) => match note {
                Note::Partition { news: News::Holds { .. }, .. } => Some(Wait::Leader),
                Note::Voted { vote: Vote::TimedOut, .. } | Note::Missed { .. } => Some(Wait::Votes),
                Note::Queued { .. } | Note::TriesAgain { .. } | Note::AwaitsDecision { .. } => {
                    Some(Wait::Rival)
                }
                Note::Promised { .. } | Note::Applied { .. } | Note::Reached { .. } => {
                    Some(Wait::Disk)
                }
                note => stored(note).map(|_| Wait::Disk),
            },
            _ => None,
        })
        .collect();
    let mut order = [Wait::Leader, Wait::Votes, Wait::Rival, Wait::Queue, Wait::Disk].into_iter();
    order.find(|it| waits.contains(it)).unwrap_or(if is_voting { Wait::Disk } else { Wait::Other })
}

impl Part<'_> {
    fn took(&self) -> Duration {
        self.span[1].at.since(self.span[0].at)
    }

    fn leg(&self) -> Leg {
        let took = self.took();
        let (ends, sentence) = match self.activity {
            Activity::Message(&Arrow { from, to, .. }) => (
                [from, to],
                phrase!("The message from {from} to {to} took {took}.", from, to, took),
            ),
            Activity::Refusal(&Arrow { from, to, .. }) => (
                [from, to],
                phrase!("It took {took} to learn that {node} is down.", took, node = to),
            ),
            Activity::Stay(node, wait) => (
                [node; 2],
                match wait {
                    Wait::Pause => {
                        phrase!("The request waited {took} until {node} resumed.", took, node)
                    }
                    Wait::Queue => {
                        phrase!("The request spent {took} in the queue of {node}.", took, node)
                    }
                    Wait::Disk => phrase!("{node} needed {took} to write to its disk.", node, took),
                    Wait::Leader => {
                        phrase!(
                            "The request waited {took} until the leader {node} could serve.",
                            took,
                            node
                        )
                    }
                    Wait::Votes => {
                        phrase!("{node} waited {took} for votes that did not come.", node, took)
                    }
                    Wait::Rival => phrase!(
                        "The request waited {took} on {node} for another request about the item.",
                        took,
                        node
                    ),
                    Wait::Other => phrase!("The request waited {took} on {node}.", took, node),
                },
            ),
        };
        Leg { sentence, took, ends }
    }
}

impl Inquiry<'_, '_> {
    fn causes_of(&self, course: &Course, part: &Part) -> Vec<Cause> {
        let past = self.past;
        let (node, wait) = match part.activity {
            Activity::Message(arrow) => return blamed(&arrow.delayed_by),
            Activity::Refusal(arrow) => return blamed(&arrow.stopped_by),
            Activity::Stay(Address::Node(node), wait) => (node, wait),
            Activity::Stay(Address::Client(_), _) => return Vec::new(),
        };
        let mut causes = named_by(past.stops(node, part.span));
        // A node that waits for others names the messages that have not come.
        let awaited = course.arrows().filter(|it| {
            it.sent >= part.span[0] && it.sent < part.span[1] && it.from == node.into()
        });
        let mishaps =
            awaited.filter_map(|it| Mishap::of(it, part.span[1])).flat_map(|it| it.causes);
        match wait {
            Wait::Pause => {
                let held = course.arrows().filter(|it| it.ended == Some(part.span[1]));
                causes.extend(blamed(held.flat_map(|it| &it.stopped_by)));
            }
            Wait::Queue => causes.extend(past.load(node, part.span[1])),
            Wait::Disk => causes.extend(slow_disk(course, node, part.span)),
            Wait::Leader => {
                causes.extend(past.disturbances(course, part.span[1]));
                causes.push(setting("lease", past.config_at(course.began).modes.lease));
            }
            Wait::Votes | Wait::Other => causes.extend(mishaps.filter(|it| *it != Cause::NotFound)),
            Wait::Rival => {}
        }
        causes
    }

    /// Adds the longest legs as steps, if faults, queues or leaders have caused most of the latency.
    /// Returns whether they have.
    pub fn slowest_legs(&mut self, course: &Course) -> bool {
        let mut all = parts(course);
        let is_usual = |part: &&Part| {
            matches!(part.activity, Activity::Refusal(_)) || self.causes_of(course, part).is_empty()
        };
        let usual: u64 = all.iter().filter(is_usual).map(|it| it.took().0).sum();
        let is_slow = 2 * usual < course.took().0;
        all.sort_by(|one, other| other.took().cmp(&one.took()).then(one.span.cmp(&other.span)));
        let long = all.iter().filter(|it| 100 * it.took().0 >= LEAST_SHARE * course.took().0);
        let count = if is_slow { long.count().clamp(1, MOST_LEGS) } else { 0 };
        for part in all.iter().take(count) {
            let causes = self.causes_of(course, part);
            let leg = part.leg();
            let place =
                if matches!(leg.ends[0], Address::Node(_)) { leg.ends[0] } else { leg.ends[1] };
            self.step(part.span[0], place, leg.sentence).because(causes);
        }
        self.note_queues(course);
        is_slow
    }
}
