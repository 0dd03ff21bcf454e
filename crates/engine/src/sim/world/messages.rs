//! Commands on one message in flight.
//!
//! ```text
//!   drop m17         A ────✗       B      never arrives, and no node is notified
//!   delay m17 50ms   A ──────────▶ B      arrives later than it would have
//!   duplicate m17    A ═════▶▶     B      a copy of it arrives as well
//! ```
//!
//! Nodes and clients react as to any other fault: through deadlines and missing votes.
//!
//! Caveats: a command cannot do what never happens by itself. No message lives longer than
//! [`MESSAGE_LIFETIME`] after it was sent, and the collection of tombstones relies on that.
//! Requests, forwards and replies travel on connections, where nothing is duplicated.

use super::super::network::has_connection;
use super::super::{Command, EventKind, Flight, Loss};
use super::{ScheduledStep, World};
use crate::base::{Duration, Error, MessageId, Result};
use crate::node::{Address, MESSAGE_LIFETIME};

impl World {
    /// Refuses a command on a message that is not in flight, or to which this cannot happen.
    pub(super) fn check_message(&self, command: &Command) -> Result<()> {
        match command {
            Command::Drop(id) if self.is_waiting(*id) => Ok(()),
            Command::Drop(id) => self.under_way(*id).map(drop),
            Command::Delay { message, by } => check_delay(&self.under_way(*message)?, *by),
            Command::Duplicate(id) => check_duplicate(&self.under_way(*id)?),
            other => unreachable!("{other} is not about a message"),
        }
    }

    fn under_way(&self, id: MessageId) -> Result<Flight> {
        if let Some(flight) = self.flight(id) {
            return Ok(flight);
        }
        Err(match id < self.next_message {
            true if self.is_waiting(id) => Error::refused(format!(
                "{id} has reached a paused node and waits there: it can only be dropped"
            )),
            true => Error::refused(format!("{id} is not in flight: it has arrived or was lost")),
            false => Error::not_found(format!("there is no message {id} yet")),
        })
    }

    /// Whether a message waits for a paused node.
    fn is_waiting(&self, id: MessageId) -> bool {
        self.waiting_flights().any(|flight| flight.message == id)
    }

    pub(super) fn carry_out_on_message(&mut self, command: Command) {
        match command {
            Command::Drop(id) => self.drop_message(id),
            Command::Delay { message, by } => self.delay(message, by),
            Command::Duplicate(id) => self.duplicate(id),
            other => unreachable!("{other} is not about a message"),
        }
    }

    /// Removes a message from the queue, or from the inputs that wait for a paused node.
    fn take_message(&mut self, id: MessageId) -> (Flight, ScheduledStep) {
        let is_it = |happening: &ScheduledStep| happening.message() == Some(id);
        let (at, happening) = match self.queue.take_out(is_it) {
            Some((at, happening)) => {
                self.foreground -= usize::from(!happening.is_background());
                (at, happening)
            }
            None => {
                let waiting = self.faults.take_waiting(is_it);
                (self.now, waiting.expect("a message that was found before is there"))
            }
        };
        (happening.flight(at).expect("it is a message"), happening)
    }

    fn drop_message(&mut self, id: MessageId) {
        let (flight, _) = self.take_message(id);
        let Flight { message, request, kind, arrives_at: until, .. } = flight;
        let [from, to] = ends(&flight);
        let why = if flight.refusal { Loss::NoWord } else { Loss::ByHand };
        self.record(|| EventKind::Lost { message, request, kind, from, to, until, why });
    }

    fn delay(&mut self, id: MessageId, by: Duration) {
        let (flight, happening) = self.take_message(id);
        let Flight { message, request, kind, .. } = flight;
        let ([from, to], arrives_at) = (ends(&flight), flight.arrives_at + by);
        self.record(|| EventKind::Delayed { message, request, kind, from, to, arrives_at });
        self.schedule(arrives_at, happening);
    }

    /// Sends a copy of a message. It counts as sent when the message was, so it lives no longer.
    fn duplicate(&mut self, id: MessageId) {
        let found = self.queue.iter().find(|(_, happening)| happening.message() == Some(id));
        let Some((_, ScheduledStep::Arrival { from, to, sent_at, message, .. })) = found else {
            unreachable!("a message that was found before is there")
        };
        let (from, to, sent_at, message) = (*from, *to, *sent_at, message.clone());
        self.send_copy(id, [from, to], sent_at, message, Duration::default());
    }
}

fn check_delay(flight: &Flight, by: Duration) -> Result<()> {
    let latest = flight.sent_at + MESSAGE_LIFETIME;
    match flight.arrives_at + by <= latest {
        true => Ok(()),
        false => Err(Error::refused(format!(
            "{} was sent at {}, and messages expire after {MESSAGE_LIFETIME}: delay it by at most \
             {}",
            flight.message,
            flight.sent_at,
            latest.since(flight.arrives_at)
        ))),
    }
}

fn check_duplicate(Flight { message, kind, refusal, .. }: &Flight) -> Result<()> {
    let why = match (*refusal, has_connection(*kind)) {
        (true, _) => "cannot be duplicated: the notice of a refusal arrives only once".to_owned(),
        (_, true) => {
            format!("cannot be duplicated: a {kind} uses a connection, which delivers it only once")
        }
        (_, false) => return Ok(()),
    };
    Err(Error::refused(format!("{message} {why}")))
}

/// Returns the sender and the receiver of a message, even if the notice of its refusal is in
/// flight.
fn ends(flight: &Flight) -> [Address; 2] {
    match flight.refusal {
        true => [flight.to, flight.from],
        false => [flight.from, flight.to],
    }
}
