//! A few bytes about each kept event. After a jump, the log of an item is built again from all of them,
//! and reading the events themselves would take most of a frame.

use std::collections::VecDeque;
use std::ops::Range;
use std::rc::Rc;

use super::ItemLog;
use ringscope_engine::base::{EventSeq, RequestId};
use ringscope_engine::node::{Cause, Note};
use ringscope_engine::sim::{Event, EventKind};
use ringscope_engine::travel::Events;

/// In the place of a request: the event may concern any log, or none.
const ANY: RequestId = RequestId(u64::MAX);
const NONE: RequestId = RequestId(u64::MAX - 1);

/// For consecutive events of one branch, the request by which each can concern a log.
#[derive(Default)]
pub(crate) struct Sieve {
    first: u64,
    requests: VecDeque<RequestId>,
}

impl Sieve {
    /// Adds the events of a span to a log, if they concern it.
    pub fn pass(&mut self, events: &Events<'_>, span: Range<EventSeq>, log: &mut Rc<ItemLog>) {
        self.cover(events);
        let skipped = span.start.0.saturating_sub(self.first).min(self.requests.len() as u64);
        let requests = self.requests.range(skipped as usize..);
        for (seq, request) in (self.first + skipped..span.end.0).zip(requests) {
            if (*request == ANY || *request != NONE && log.place_of(*request).is_some())
                && let Some(event) = events.get(EventSeq(seq)).filter(|it| log.concerns(it))
            {
                Rc::make_mut(log).add_event(event);
            }
        }
    }

    fn cover(&mut self, events: &Events<'_>) {
        let first = events.first().unwrap_or_default().0;
        let dropped = first.checked_sub(self.first).unwrap_or(u64::MAX);
        self.requests.drain(..dropped.min(self.requests.len() as u64) as usize);
        self.first = first;
        let next = EventSeq(first + self.requests.len() as u64);
        events.since(next).for_each(|event| self.requests.push_back(request_of(event)));
    }
}

/// Has the same cases as [`ItemLog::concerns`].
fn request_of(event: &Event) -> RequestId {
    match &event.kind {
        EventKind::Noted { note: Note::Applied { cause: Cause::Index, .. }, .. } => NONE,
        EventKind::Asked { .. }
        | EventKind::Crashed { .. }
        | EventKind::Restarted { .. }
        | EventKind::Wiped { .. }
        | EventKind::Noted {
            note: Note::Sweeps { .. } | Note::Collected { .. } | Note::Applied { .. },
            ..
        } => ANY,
        kind => kind.request().unwrap_or(NONE),
    }
}
