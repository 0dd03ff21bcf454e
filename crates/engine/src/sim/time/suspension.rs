//! Suspension of background work, so that a long span in which nothing is due takes a few steps.
//!
//! ```text
//!   gossip, sweeps, retries   ┃┃┃┃┃┃┃┃┃┃                          ┃┃┃┃┃┃┃┃
//!                                       ▲ suspend until=30d      ▲ suspend off
//! ```
//!
//! A timer or a retry that becomes due meanwhile is postponed to the end. Messages, disk syncs and
//! deadlines are not. For a node this is like a pause, so its failure detector suspects no peer
//! because of it.
//!
//! The end is a scheduled command, which a snapshot contains like any other. Every other command
//! ends the suspension too: a cluster that is used does its background work.

use super::{Agenda, ScheduledStep};
use crate::base::{Duration, VirtualTime};
use crate::global::Wake;
use crate::protocol::Address;
use crate::sim::Command;

/// The span over which the postponed timers are spread, so that the nodes do not all send at once.
const SPREAD: Duration = Duration::from_ms(1_000);

impl ScheduledStep {
    /// Whether it repeats an attempt that has failed.
    pub(super) fn is_retry(&self) -> bool {
        match self {
            ScheduledStep::Continue(_) | ScheduledStep::Replicate(Wake::Retry) => true,
            ScheduledStep::ScanLedger { of, .. } => *of > 1,
            _ => false,
        }
    }

    pub(super) fn ends_suspension(&self) -> bool {
        matches!(self, ScheduledStep::Scheduled(command) if **command == Command::Suspend(None))
    }
}

impl Agenda {
    pub fn suspend(&mut self, until: VirtualTime) {
        self.suspended_until = Some(until);
        self.schedule(until, ScheduledStep::Scheduled(Box::new(Command::Suspend(None))));
    }

    /// Ends the suspension, if there is one.
    #[inline]
    pub fn end_suspension(&mut self, now: VirtualTime) {
        if let Some(until) = self.suspended_until.take() {
            self.bring_forward(until, now);
        }
    }

    /// Makes everything due that was postponed to this time.
    fn bring_forward(&mut self, until: VirtualTime, now: VirtualTime) {
        self.take_out(ScheduledStep::ends_suspension);
        self.queue.reschedule(until, now, ScheduledStep::is_retry);
        let postponed = self.timers.iter().filter(|(at, _)| *at == until);
        let postponed: Vec<Address> = postponed.map(|(_, who)| who).collect();
        for (number, who) in (0..).zip(&postponed) {
            let delay = Duration(SPREAD.0 * number / postponed.len() as u64);
            self.timers.set(*who, Some(now + delay));
        }
    }
}
