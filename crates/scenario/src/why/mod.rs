//! Why? The explanation of a result, from the trace and from the faults that were in force.
//!
//! ```text
//!   events ─▶ Past ─▶ Finding ─▶ Inquiry ─▶ steps, each ending at a command, a setting, or chance
//!                                        └▶ What if: replays with one change
//! ```
//!
//! Replays do not find the causes: where two faults hide each other, leaving out either one changes
//! nothing. So each message is followed, and every fault that stood in its way is named.
//!
//! | module | contents |
//! |---|---|
//! | `interventions`, `past`, `course` | the facts: commands, writes, and the messages and votes of a request |
//! | `finding` | what is remarkable about a result |
//! | `delivery` | what kept a message from arriving |
//! | `missed`, `repair`, `lag` | the steps of a stale read |
//! | `failure`, `votes`, `refusals`, `leadership` | those of a failure |
//! | `conflicts`, `success`, `latency` | those of all other results |
//! | `what_if`, `replay` | the rows of What if |
//! | `phrase`, `text` | sentences for any language, and the output of the command `why` |

mod cause;
mod conflicts;
mod course;
mod delivery;
mod failure;
mod finding;
mod inquiry;
mod interventions;
mod lag;
mod latency;
mod leadership;
mod missed;
mod past;
mod phrase;
mod refusals;
mod repair;
mod replay;
mod success;
mod text;
mod votes;
mod what_if;

pub use cause::Cause;
pub use finding::Verdict;
pub use inquiry::{Rule, Step};
pub use interventions::{Instant, Intervention, Interventions};
pub use latency::{Leg, legs};
pub use phrase::{Content, Phrase, Word};
pub use replay::{Effect, Outcome, Replay};
pub use what_if::{WhatIf, without};

use std::sync::Arc;

use course::{Course, found};
use finding::Finding;
use inquiry::Inquiry;
use past::Past;
use phrase::phrase;
use ringscope_engine::base::{Duration, Error, RequestId, Result};
use ringscope_engine::protocol::{Answer, ClientRequest};
use ringscope_engine::sim::EventKind;
use ringscope_engine::storage::ItemKey;
use ringscope_engine::travel::History;

/// The time before the latest response of a workload in which its failed or slowest request is chosen.
const RECENT: Duration = Duration::from_ms(1_000);

/// The answer to Why? about one finished request.
#[derive(Clone, Debug, PartialEq)]
pub struct Explanation {
    pub request: RequestId,
    pub sent: Arc<ClientRequest>,
    /// The item that the steps are about. A query has that of the write which it lacks.
    pub item: Option<ItemKey>,
    /// The instant of its response.
    pub ended: Instant,
    pub verdict: Verdict,
    pub question: Phrase,
    /// From the result back to its causes.
    pub steps: Vec<Step>,
    pub rule: Option<Rule>,
    /// The requests that the steps are about, its own included.
    pub requests: Vec<RequestId>,
    pub what_ifs: Vec<WhatIf>,
}

/// Explains a request that has ended before the cursor. Without one, that is the latest; of a workload,
/// a recent one that failed, or else the slowest.
///
/// # Errors
/// If there is no such request, or its events are no longer kept.
pub fn explain(history: &History, request: Option<RequestId>) -> Result<Explanation> {
    let request = request.or_else(|| notable(history));
    let request = request.ok_or_else(|| Error::refused("no request has ended yet"))?;
    let past = Past::of(history);
    let course = past.course(request).ok_or_else(|| {
        Error::not_found(match history.world().awaits(request) {
            true => format!("request {request} has not ended yet: let time pass with run"),
            false if past.is_whole => format!("there is no request {request}"),
            false => format!(
                "request {request} is not among the events that are kept: go to its time first"
            ),
        })
    })?;
    // A later command may have given the item other replicas.
    let is_changed = past.interventions.iter().any(|it| it.began > course.ended);
    let then = is_changed.then(|| history.world_after(course.ended.event)).flatten();
    let past = past.seen_in(then.as_ref());
    let (mut inquiry, finding) = (Inquiry::new(&past), past.judge(&course));
    let is_forgotten = history.metrics().is_stale(request) && !past.is_whole;
    let verdict = match &finding {
        Finding::Fine(_) | Finding::Nothing(_) if is_forgotten => {
            inquiry.responses(&course);
            let sentence = phrase!("A newer write had already been acknowledged.");
            inquiry.steps[0].and(sentence).because([Cause::Forgotten]);
            Verdict::Stale
        }
        finding => inquiry.explain(&course, finding),
    };
    let write = match &finding {
        Finding::Missed(it) | Finding::NotReplicated(it) | Finding::Unacknowledged(it) => Some(it),
        Finding::Lost { write, .. } if !course.is_write() => Some(write),
        Finding::NotIndexed(update) => Some(&update.write),
        _ => None,
    };
    let what_ifs = match verdict {
        Verdict::Success | Verdict::Siblings | Verdict::Refused | Verdict::NotFound => Vec::new(),
        _ => inquiry.what_ifs(history.branch(), &course, verdict, write),
    };
    Ok(Explanation {
        request,
        sent: Arc::clone(course.sent),
        item: course.sent.item().or(write.map(|it| &it.sent.key)).cloned(),
        ended: course.ended,
        verdict,
        question: question(&course, verdict),
        steps: inquiry.joined_steps(),
        rule: inquiry.rule,
        requests: inquiry.requests.into_iter().chain([request]).collect(),
        what_ifs,
    })
}

impl Inquiry<'_, '_> {
    fn explain(&mut self, course: &Course, finding: &Finding) -> Verdict {
        match finding {
            Finding::Missed(write) if self.missed(course, write) => return Verdict::Resurrected,
            Finding::Fine(write) if self.succeeded(course, write.as_ref()) => return Verdict::Slow,
            Finding::Missed(_) | Finding::Fine(_) => {}
            Finding::Failed => self.failed(course),
            Finding::ByRule => self.by_rule(course),
            Finding::NotReplicated(write) => self.not_replicated(course, write),
            Finding::NotIndexed(update) => self.not_indexed(course, update),
            Finding::Lost { write, stamp, winner } => {
                self.lost(course, write, *stamp, winner.as_ref())
            }
            Finding::Unacknowledged(write) => self.unacknowledged(course, write),
            Finding::Siblings(writes) => self.siblings(course, writes),
            Finding::Refused(writer) => self.refused(course, writer.as_ref()),
            Finding::Nothing(last) => self.nothing(course, last.as_ref()),
        }
        finding.verdict()
    }
}

fn question(course: &Course, verdict: Verdict) -> Phrase {
    let value = found(course.answer);
    match (verdict, course.answer) {
        (Verdict::Failed, _) if course.is_write() => phrase!("Why did the write fail?"),
        (Verdict::Failed, _) => phrase!("Why did the read fail?"),
        (Verdict::Slow, _) => phrase!("Why did it take {took}?", took = course.took()),
        (Verdict::Refused, _) => phrase!("Why was nothing written?"),
        (Verdict::LostWrite, Answer::Written { .. }) => phrase!("Why was the write lost?"),
        (Verdict::Siblings, _) => phrase!("Why {count} siblings?", count = value.len()),
        _ if course.is_write() => phrase!("Why did the write succeed?"),
        (_, Answer::Page(_) | Answer::Transacted(_)) => phrase!("Why these items?"),
        _ if value.is_empty() => phrase!("Why was the item not found?"),
        _ => phrase!("Why {value}?", value),
    }
}

fn notable(history: &History) -> Option<RequestId> {
    let end = history.moment().events;
    let events = history.events().iter().rev().skip_while(|it| it.seq >= end);
    let mut answers = events
        .filter_map(|event| match &event.kind {
            EventKind::Answered { request, client, answer, took, .. } if !client.is_service() => {
                Some((
                    event.at,
                    *request,
                    client.workload().is_some(),
                    answer.failure().is_some(),
                    *took,
                ))
            }
            _ => None,
        })
        .peekable();
    let &(last, request, is_traffic, ..) = answers.peek()?;
    let recent =
        answers.take_while(|it| is_traffic && last.since(it.0) <= RECENT).filter(|it| it.2);
    let worst = recent.max_by_key(|&(at, _, _, has_failed, took)| (has_failed.then_some(at), took));
    Some(worst.map_or(request, |it| it.1))
}
