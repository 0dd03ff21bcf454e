//! The course of the latest transactions that write, built from the responses to their steps.

use std::sync::Arc;

use crate::item::keep_last;
use crate::session::Journal;
use ringscope_engine::base::{ClientId, RequestId};
use ringscope_engine::data::Item;
use ringscope_engine::protocol::{Action, Answer, ClientRequest, Failure, Transacted};
use ringscope_engine::sim::{Command, Event, EventKind};
use ringscope_engine::storage::ItemKey;
use ringscope_scenario::account::Step;

const KEPT: usize = 8;

/// Why an item could not be locked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    Condition,
    Conflict,
    Failure,
}

/// One item of a transaction.
pub struct Part {
    pub key: ItemKey,
    /// Its content before and after, once it is locked.
    pub lock: Option<[Option<Arc<Item>>; 2]>,
    pub refusal: Option<Refusal>,
    pub is_confirmed: bool,
    pub is_unlocked: bool,
    /// The last client whose write failed because of the lock.
    pub blocked: Option<ClientId>,
}

pub struct Course {
    pub id: RequestId,
    request: Arc<ClientRequest>,
    pub parts: Vec<Part>,
    /// Whether the ledger has its record.
    pub is_open: bool,
    /// Whether it is committed; none until that is decided.
    pub decision: Option<bool>,
    /// If its coordinator has crashed: whether that was after the decision.
    pub crash: Option<bool>,
    /// Whether another coordinator has sent a request since.
    pub has_successor: bool,
    /// Requests without a response: each with its step, unless it is another client's, and its item.
    waiting: Vec<(RequestId, Option<Step>, Option<usize>)>,
}

impl Course {
    pub fn is_over(&self) -> bool {
        self.decision.is_some() && self.parts.iter().all(|it| it.is_unlocked || it.lock.is_none())
    }

    fn add_request(&mut self, id: RequestId, request: &ClientRequest) {
        let step = Step::of(request, self.id, &self.request);
        let part =
            self.parts.iter().position(|it| it.key.in_region(None) == request.key.in_region(None));
        self.has_successor |= self.crash.is_some() && step.is_some();
        if let Some(Step::Unlock { is_committed }) = step {
            self.decision = Some(is_committed);
        }
        if step.is_some() || (part.is_some() && !self.is_over()) {
            self.waiting.push((id, step, part));
        }
    }

    fn add_response(&mut self, id: RequestId, client: ClientId, answer: &Answer) {
        match answer {
            Answer::Transacted(outcome) if id == self.id => {
                self.decision = Some(matches!(**outcome, Transacted::Written { .. }));
            }
            Answer::Failed(_) if id == self.id && !self.is_open => self.decision = Some(false),
            _ => {}
        }
        let Some(at) = self.waiting.iter().position(|it| it.0 == id) else { return };
        let (_, step, part) = self.waiting.swap_remove(at);
        match (step, part.map(|at| &mut self.parts[at]), answer) {
            (Some(Step::Open), _, Answer::Written { .. }) => self.is_open = true,
            (Some(Step::Commit), _, Answer::Written { .. }) => self.decision = Some(true),
            (Some(Step::Abort), _, Answer::Written { .. }) => self.decision = Some(false),
            (Some(Step::Lock), Some(part), Answer::Changed { before, after, .. }) => {
                (part.lock, self.is_open) = (Some([before.clone(), after.clone()]), true);
            }
            (Some(Step::Confirm), Some(part), Answer::Changed { .. }) => part.is_confirmed = true,
            (Some(Step::Lock | Step::Confirm), Some(part), _) => {
                part.refusal = Some(match answer {
                    Answer::ConditionFailed { .. } => Refusal::Condition,
                    Answer::Failed(Failure::Locked) => Refusal::Conflict,
                    _ => Refusal::Failure,
                });
                // The coordinator does not remove a lock that is certainly gone.
                part.lock.take_if(|_| part.refusal != Some(Refusal::Failure));
            }
            (Some(Step::Unlock { .. }), Some(part), _) => {
                part.is_unlocked |= !matches!(answer, Answer::Failed(_))
            }
            (None, Some(part), Answer::Failed(Failure::Locked)) => part.blocked = Some(client),
            _ => {}
        }
    }
}

/// Oldest first.
#[derive(Default)]
pub struct Courses(pub Vec<Course>);

impl Journal for Courses {
    fn add(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Asked { request: id, client_request: request } => match &request.action {
                Action::Transact(transaction) if transaction.is_write() => {
                    let parts = transaction.parts.iter().map(|part| Part {
                        key: part.key.clone(),
                        lock: None,
                        refusal: None,
                        is_confirmed: false,
                        is_unlocked: false,
                        blocked: None,
                    });
                    self.0.push(Course {
                        id: *id,
                        request: Arc::clone(request),
                        parts: parts.collect(),
                        is_open: false,
                        decision: None,
                        crash: None,
                        has_successor: false,
                        waiting: Vec::new(),
                    });
                    keep_last(&mut self.0, KEPT);
                }
                Action::Write(..) => self.0.iter_mut().for_each(|it| it.add_request(*id, request)),
                _ => {}
            },
            // A request with the token of an earlier transaction is none of its own.
            EventKind::Answered { request, answer: Answer::Transacted(outcome), .. }
                if !matches!(**outcome, Transacted::Written { .. } | Transacted::Cancelled(_)) =>
            {
                self.0.retain(|it| it.id != *request);
            }
            EventKind::Answered { request, client, answer, .. } => {
                self.0.iter_mut().for_each(|it| it.add_response(*request, *client, answer));
            }
            EventKind::Commanded(command) if matches!(**command, Command::CrashCoordinators) => {
                for course in self.0.iter_mut().filter(|it| !it.is_over()) {
                    (course.crash, course.has_successor) = (Some(course.decision.is_some()), false);
                }
            }
            _ => {}
        }
    }
}
