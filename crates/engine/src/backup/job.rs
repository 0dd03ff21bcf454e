//! A backup or a restore under way, as a state machine: it names the next requests, and takes their
//! responses.
//!
//! ```text
//!   Reading  page after page, as of t ──▶ rows ─┬─ backup: stored in the archive, done
//!                                               └─ restore: Loading, up to 16 puts at a time ──▶
//!   Indexing waits for the indexes of the new table ──▶ done
//! ```

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::{BackupId, Row};
use crate::base::{ClientId, Duration, RequestId, VirtualTime};
use crate::causality::HybridTime;
use crate::data::{TableName, TableSchema};
use crate::storage::ItemKey;

/// Writes of a restore that are under way at once.
const MOST_PUTS: usize = 16;
/// Attempts to read a page. A node that was silent or suspected may answer a second later.
const MOST_READS: u32 = 3;
/// A restore fails if no write succeeds for this long. It waits no longer than this for indexes
/// either.
const PATIENCE: Duration = Duration::from_ms(30_000);

/// The purpose of a job.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Task {
    Backup(BackupId),
    /// Restores into this new table.
    Restore(Box<TableSchema>),
}

/// A backup or a restore.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Job {
    /// The client's request, which the job answers.
    pub request: RequestId,
    pub client: ClientId,
    pub begun: VirtualTime,
    pub task: Task,
    phase: Phase,
    /// Failed requests in a row.
    failures: u32,
    /// The time since which all requests have failed, or the indexes have been incomplete.
    stuck: Option<VirtualTime>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum Phase {
    Reading {
        table: TableName,
        at: HybridTime,
        rows: Vec<Row>,
        after: Option<ItemKey>,
        asked: Option<RequestId>,
    },
    Loading {
        rows: Arc<Vec<Row>>,
        /// The first row that was not yet tried.
        next: u32,
        again: Vec<u32>,
        under_way: Vec<(RequestId, u32)>,
    },
    Indexing {
        items: u32,
    },
}

/// A request that a job needs to send.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum JobRequest {
    Page { table: TableName, at: HybridTime, after: Option<ItemKey> },
    Put { number: u32, row: Row },
}

/// The response to such a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Response {
    /// Some rows, and the last item read if more rows follow.
    Page(Vec<Row>, Option<ItemKey>),
    Stored,
    Failed,
}

/// The caller's next step after a response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NextStep {
    /// Call [`Job::wants`]: there may be requests to send.
    GoOn,
    /// Try again after a pause.
    Wait,
    /// All rows were read.
    Read(Vec<Row>),
    /// All rows were written: this many items.
    Written(u32),
    GiveUp,
}

impl Job {
    /// A job that first reads a table as of a time.
    pub fn reading(
        (request, client): (RequestId, ClientId),
        begun: VirtualTime,
        task: Task,
        (table, at): (TableName, HybridTime),
    ) -> Self {
        let phase = Phase::Reading { table, at, rows: Vec::new(), after: None, asked: None };
        Self { request, client, begun, task, phase, failures: 0, stuck: None }
    }

    /// A restore from a backup: its rows are known already.
    pub fn loading(
        (request, client): (RequestId, ClientId),
        begun: VirtualTime,
        schema: Box<TableSchema>,
        rows: Arc<Vec<Row>>,
    ) -> Self {
        let phase = Phase::Loading { rows, next: 0, again: Vec::new(), under_way: Vec::new() };
        Self {
            request,
            client,
            begun,
            task: Task::Restore(schema),
            phase,
            failures: 0,
            stuck: None,
        }
    }

    /// The table that the job is reading, if it is.
    pub fn reads(&self) -> Option<&TableName> {
        match &self.phase {
            Phase::Reading { table, .. } => Some(table),
            _ => None,
        }
    }

    /// Whether the client has its response. It is sent once all rows are read.
    pub fn is_answered(&self) -> bool {
        self.reads().is_none()
    }

    /// The schema of the new table, if this is a restore.
    pub fn target(&self) -> Option<&TableSchema> {
        match &self.task {
            Task::Backup(_) => None,
            Task::Restore(schema) => Some(schema),
        }
    }

    /// Items written and items in all, while a restore writes.
    pub fn progress(&self) -> Option<(u32, u32)> {
        match &self.phase {
            Phase::Loading { rows, next, again, under_way } => {
                let left = again.len() + under_way.len();
                Some((next - left as u32, rows.len() as u32))
            }
            _ => None,
        }
    }

    /// Number of items that a restore writes, once it is known.
    pub fn size(&self) -> Option<u32> {
        match &self.phase {
            Phase::Reading { .. } => None,
            Phase::Loading { rows, .. } => Some(rows.len() as u32),
            Phase::Indexing { items } => Some(*items),
        }
    }

    /// Returns the next request to send, if any. Call this until it returns none, and
    /// [`Job::asked`] for each request. `at_once` is the number of writes that the nodes can do in time.
    pub fn wants(&self, at_once: usize) -> Option<JobRequest> {
        match &self.phase {
            Phase::Reading { table, at, after, asked: None, .. } => {
                Some(JobRequest::Page { table: table.clone(), at: *at, after: after.clone() })
            }
            Phase::Loading { rows, next, again, under_way }
                if under_way.len() < MOST_PUTS.min(at_once) =>
            {
                let number = again.last().copied().unwrap_or(*next);
                let row = rows.get(number as usize)?.clone();
                Some(JobRequest::Put { number, row })
            }
            _ => None,
        }
    }

    /// Records that a request was sent, under this id.
    pub fn asked(&mut self, ask: &JobRequest, by: RequestId) {
        match (&mut self.phase, ask) {
            (Phase::Reading { asked, .. }, JobRequest::Page { .. }) => *asked = Some(by),
            (Phase::Loading { next, again, under_way, .. }, JobRequest::Put { number, .. }) => {
                under_way.push((by, *number));
                if again.pop().is_none() {
                    *next += 1;
                }
            }
            _ => {}
        }
    }

    pub fn waits_for(&self, request: RequestId) -> bool {
        match &self.phase {
            Phase::Reading { asked, .. } => *asked == Some(request),
            Phase::Loading { under_way, .. } => under_way.iter().any(|(it, _)| *it == request),
            Phase::Indexing { .. } => false,
        }
    }

    pub fn take_response(
        &mut self,
        request: RequestId,
        heard: Response,
        now: VirtualTime,
    ) -> NextStep {
        let is_failure = heard == Response::Failed;
        self.failures = if is_failure { self.failures + 1 } else { 0 };
        let is_over = self.is_over(is_failure, now);
        match &mut self.phase {
            Phase::Reading { rows, after, asked, .. } => {
                *asked = None;
                match heard {
                    Response::Page(more, last) => {
                        rows.extend(more);
                        *after = last;
                        match after {
                            Some(_) => NextStep::GoOn,
                            None => NextStep::Read(std::mem::take(rows)),
                        }
                    }
                    Response::Failed if self.failures < MOST_READS => NextStep::Wait,
                    _ => NextStep::GiveUp,
                }
            }
            Phase::Loading { again, under_way, .. } => {
                let place = under_way.iter().position(|(it, _)| *it == request);
                let Some((_, number)) = place.map(|place| under_way.remove(place)) else {
                    return NextStep::GoOn;
                };
                match heard {
                    Response::Failed => {
                        again.push(number);
                        if is_over { NextStep::GiveUp } else { NextStep::Wait }
                    }
                    _ => self.written(),
                }
            }
            Phase::Indexing { .. } => NextStep::GoOn,
        }
    }

    /// Whether the job has made no progress for too long.
    fn is_over(&mut self, is_stuck: bool, now: VirtualTime) -> bool {
        self.stuck = self.stuck.filter(|_| is_stuck).or(is_stuck.then_some(now));
        self.stuck.is_some_and(|since| now.since(since) >= PATIENCE)
    }

    /// Returns [`NextStep::Written`] if all rows are written.
    pub fn written(&self) -> NextStep {
        match &self.phase {
            Phase::Loading { rows, next, again, under_way }
                if under_way.is_empty() && again.is_empty() && *next as usize == rows.len() =>
            {
                NextStep::Written(*next)
            }
            _ => NextStep::GoOn,
        }
    }

    /// Starts to write the rows that were read.
    pub fn begin_loading(&mut self, rows: Vec<Row>) {
        let (rows, again, under_way) = (Arc::new(rows), Vec::new(), Vec::new());
        self.phase = Phase::Loading { rows, next: 0, again, under_way };
    }

    /// Starts to wait for the indexes, after all rows were written.
    pub fn begin_indexing(&mut self, items: u32) {
        self.stuck = None;
        self.phase = Phase::Indexing { items };
    }

    /// Takes the result of a check of the indexes. Returns the number of restored items if the
    /// indexes are complete, or if that took too long; none if they are to be checked again.
    pub fn indexes_checked(&mut self, are_there: bool, now: VirtualTime) -> Option<u32> {
        let Phase::Indexing { items } = self.phase else { return None };
        (self.is_over(!are_there, now) || are_there).then_some(items)
    }

    pub fn is_indexing(&self) -> bool {
        matches!(self.phase, Phase::Indexing { .. })
    }

    /// The rows, and the table that they come from or go to.
    pub fn rows(&self) -> Option<(&TableName, &[Row])> {
        match &self.phase {
            Phase::Reading { table, rows, .. } => Some((table, rows)),
            Phase::Loading { rows, .. } => Some((&self.target()?.name, rows)),
            Phase::Indexing { .. } => None,
        }
    }

    /// The same job with other rows, if it has any.
    pub fn with_rows(mut self, all: Vec<Row>) -> Self {
        match &mut self.phase {
            Phase::Reading { rows, .. } => *rows = all,
            Phase::Loading { rows, .. } => *rows = Arc::new(all),
            Phase::Indexing { .. } => {}
        }
        self
    }

    /// Whether this state is possible. It comes from a snapshot, which may be damaged.
    pub fn is_sound(&self) -> bool {
        let keys_fit = |rows: &[Row]| {
            let target = self.target();
            let fits = |(key, _): &Row| target.is_none_or(|it| it.check_key(key).is_ok());
            rows.iter().all(fits)
        };
        self.failures < u32::MAX
            && match &self.phase {
                Phase::Reading { rows, .. } => keys_fit(rows),
                Phase::Loading { rows, next, again, under_way } => {
                    let mut open: Vec<u32> = again.clone();
                    open.extend(under_way.iter().map(|(_, number)| number));
                    let count = open.len();
                    open.sort();
                    open.dedup();
                    keys_fit(rows)
                        && matches!(self.task, Task::Restore(_))
                        && open.len() == count
                        && open.last().is_none_or(|last| last < next)
                        && *next as usize <= rows.len()
                }
                Phase::Indexing { .. } => matches!(self.task, Task::Restore(_)),
            }
    }
}
