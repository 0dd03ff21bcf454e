//! The words for a transaction. Its coordinator stands beside the client, and sends a request for each step.

use super::{Arrow, Status, Story, Tone, arrow_name, sentence};
use crate::text;
use crate::text::counts;
use ringscope_engine::protocol::Transacted;
use ringscope_scenario::account::Step;

fn name(step: Step) -> &'static str {
    match step {
        Step::Open => text!("begin"),
        Step::Lock => text!("lock"),
        Step::Confirm => text!("confirm"),
        Step::Commit => text!("commit"),
        Step::Abort => text!("abort"),
        Step::Unlock { .. } => text!("unlock"),
        Step::Read => text!("read"),
    }
}

impl Story {
    /// The status of a transaction without a response.
    pub(super) fn step_status(&self) -> Status {
        let step = name(self.steps().last().map_or(Step::Open, |(_, step)| *step));
        let detail = text!("Its coordinator, beside the client, is at the step “{step}”.", step);
        Status::new(Tone::Plain, text!("Transaction in progress"), detail)
    }

    /// The label of one of the arrows. In a transaction, a request has the name of its step, and a
    /// response has none.
    pub fn label(&self, arrow: &Arrow) -> Option<String> {
        if !self.is_transaction() {
            return Some(arrow_name(arrow));
        }
        Some(name(self.step_of(arrow.message)?).to_owned())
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
