//! The account of a transaction. Its coordinator stands beside the client, and sends a request for each step.

use super::Account;
use ringscope_engine::base::{ClientId, MessageId, RequestId};
use ringscope_engine::data::AttributeValue;
use ringscope_engine::protocol::{Action, Address, ClientRequest, Write};
use ringscope_engine::sim::{Event, EventKind};
use ringscope_engine::transaction::ledger;

/// The purpose of a request that a transaction's coordinator sends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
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
}

/// The requests of a transaction's steps, and the messages that carry them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Steps {
    requests: Vec<(RequestId, Step)>,
    messages: Vec<(MessageId, Step)>,
}

impl Account {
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
        let Some(&(_, step)) = requests.rfind(|(id, _)| Some(*id) == event.kind.request()) else {
            return;
        };
        let count = self.arrows.len();
        self.add_to_arrows(event);
        self.last = event.seq;
        let [coordinator, client] =
            [ClientId::TRANSACTIONS, self.client_request.client].map(Address::Client);
        match self.arrows.0.get_mut(count) {
            Some(arrow) if arrow.from == coordinator => {
                arrow.from = client;
                self.steps.messages.push((arrow.message, step));
            }
            Some(arrow) if arrow.to == coordinator => arrow.to = client,
            _ => self.arrows.0.truncate(count),
        }
    }

    /// The steps of a transaction so far, each with its request.
    pub fn steps(&self) -> &[(RequestId, Step)] {
        &self.steps.requests
    }

    /// The step of a transaction whose request this message carries.
    pub fn step_of(&self, message: MessageId) -> Option<Step> {
        self.steps.messages.iter().find(|(it, _)| *it == message).map(|(_, step)| *step)
    }
}
