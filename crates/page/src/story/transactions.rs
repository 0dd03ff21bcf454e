//! The story of a transaction. Its coordinator stands beside the client, and sends a request for each step.

use super::{Arrow, Status, Story, Tone, sentence};
use crate::text;
use crate::text::counts;
use ringscope_engine::base::{ClientId, MessageId, RequestId};
use ringscope_engine::data::AttributeValue;
use ringscope_engine::protocol::{Action, Address, ClientRequest, Transacted, Write};
use ringscope_engine::sim::{Event, EventKind};
use ringscope_engine::transaction::ledger;

/// The purpose of a request that a transaction's coordinator sends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Step {
    Open,
    Lock,
    Confirm,
    Commit,
    Abort,
    Unlock { is_committed: bool },
    Read,
}

impl Step {
    /// Returns the step that a request is of the transaction `own`, which has the number `id`.
    pub fn of(request: &ClientRequest, id: RequestId, own: &ClientRequest) -> Option<Self> {
        let (ClientId::TRANSACTIONS, Action::Write(write, _), Action::Transact(transaction)) =
            (request.client, &request.action, &own.action)
        else {
            return None;
        };
        let (by, step) = match write {
            Write::Lock { by, .. } => (*by, Self::Lock),
            Write::Confirm { by } => (*by, Self::Confirm),
            Write::Unlock { by, committed } => {
                (*by, Self::Unlock { is_committed: committed.is_some() })
            }
            Write::Put(record) => match record.get("state")? {
                AttributeValue::S(state) if &**state == "open" => {
                    (ledger::named(record)?, Self::Open)
                }
                AttributeValue::S(state) if &**state == "aborted" => {
                    (ledger::named(record)?, Self::Abort)
                }
                _ => (ledger::named(record)?, Self::Commit),
            },
            // A read does not name its transaction.
            Write::Keep if !transaction.is_write() => {
                return transaction
                    .parts
                    .iter()
                    .any(|it| it.key == request.key)
                    .then_some(Self::Read);
            }
            _ => return None,
        };
        (by == id).then_some(step)
    }

    fn name(self) -> &'static str {
        match self {
            Self::Open => text!("begin"),
            Self::Lock => text!("lock"),
            Self::Confirm => text!("confirm"),
            Self::Commit => text!("commit"),
            Self::Abort => text!("abort"),
            Self::Unlock { .. } => text!("unlock"),
            Self::Read => text!("read"),
        }
    }
}

/// The requests of a transaction's steps, and the messages that carry them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Steps {
    requests: Vec<(RequestId, Step)>,
    messages: Vec<(MessageId, Step)>,
}

impl Story {
    pub fn is_transaction(&self) -> bool {
        matches!(self.client_request.action, Action::Transact(_))
    }

    /// Adds an event of another request, if that is a step of this transaction. The consensus round
    /// behind each step is left out.
    pub(super) fn add_to_steps(&mut self, event: &Event) {
        if let (EventKind::Asked { request, client_request }, None) = (&event.kind, &self.answer) {
            let step = Step::of(client_request, self.request, &self.client_request);
            return self.steps.requests.extend(step.map(|step| (*request, step)));
        }
        let mut requests = self.steps.requests.iter();
        let Some(&(_, step)) = requests.rfind(|it| Some(it.0) == event.kind.request()) else {
            return;
        };
        let count = self.arrows.len();
        self.add_to_arrows(event);
        self.last = event.seq;
        let [coordinator, client] =
            [ClientId::TRANSACTIONS, self.client_request.client].map(Address::Client);
        match self.arrows.get_mut(count) {
            Some(arrow) if arrow.from == coordinator => {
                arrow.from = client;
                self.steps.messages.push((arrow.message, step));
            }
            Some(arrow) if arrow.to == coordinator => arrow.to = client,
            _ => self.arrows.truncate(count),
        }
    }

    /// The status of a transaction without a response.
    pub(super) fn step_status(&self) -> Status {
        let step = self.steps.requests.last().map_or(Step::Open, |(_, step)| *step).name();
        let detail = text!("Its coordinator, beside the client, is at the step “{step}”.", step);
        Status::new(Tone::Plain, text!("Transaction in progress"), detail)
    }

    /// The label of one of the arrows. In a transaction, a request has the name of its step, and a
    /// response has none.
    pub fn label(&self, arrow: &Arrow) -> Option<String> {
        if !self.is_transaction() {
            return Some(arrow.name());
        }
        let (_, step) =
            self.steps.messages.iter().find(|(message, _)| *message == arrow.message)?;
        Some(step.name().to_owned())
    }
}

pub(super) fn status_of(outcome: &Transacted, took: &str) -> Status {
    match outcome {
        Transacted::Written { items, .. } => Status::new(
            Tone::Good,
            text!("Transaction committed in {took}", took),
            counts::items(items.len()),
        ),
        Transacted::Cancelled(_) => Status::new(
            Tone::Warn,
            text!("Transaction cancelled after {took}", took),
            text!("No item has changed."),
        ),
        _ => Status::new(
            Tone::Good,
            text!("Transaction finished in {took}", took),
            sentence(outcome),
        ),
    }
}
