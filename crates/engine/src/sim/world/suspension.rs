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

use super::{ScheduledStep, World};
use crate::base::{Duration, VirtualTime};
use crate::global::Wake;
use crate::node::Address;
use crate::sim::Command;
use crate::sim::queue::EventQueue;

/// The span over which the postponed timers are spread, so that the nodes do not all send at once.
const SPREAD: Duration = Duration::from_ms(1_000);

impl ScheduledStep {
    /// Whether it repeats an attempt that has failed.
    fn is_retry(&self) -> bool {
        match self {
            ScheduledStep::Continue(_) | ScheduledStep::Replicate(Wake::Retry) => true,
            ScheduledStep::ScanLedger { of, .. } => *of > 1,
            _ => false,
        }
    }

    fn ends_suspension(&self) -> bool {
        matches!(self, ScheduledStep::Scheduled(command) if **command == Command::Suspend(None))
    }
}

/// Returns when the suspension in a queue ends, if there is one.
pub(super) fn end_in(queue: &EventQueue<ScheduledStep>) -> Option<VirtualTime> {
    queue.iter().find(|(_, happening)| happening.ends_suspension()).map(|(at, _)| at)
}

impl World {
    /// Whether background work is suspended.
    pub(crate) fn is_suspended(&self) -> bool {
        self.suspended_until.is_some()
    }

    pub(super) fn suspend(&mut self, until: VirtualTime) {
        self.suspended_until = Some(until);
        self.schedule(until, ScheduledStep::Scheduled(Box::new(Command::Suspend(None))));
    }

    /// Performs a happening that is due, unless it has to wait for the end of the suspension.
    #[inline]
    pub(super) fn happen_or_postpone(&mut self, happening: ScheduledStep) {
        match self.suspended_until {
            Some(until) if happening.is_retry() => self.schedule(until, happening),
            _ => self.happen(happening),
        }
    }

    /// Does the same with a node's timer.
    #[inline]
    pub(super) fn tick_or_postpone(&mut self, who: Address) {
        match self.suspended_until {
            Some(until) => self.timers.set(who, Some(until)),
            None => self.tick(who),
        }
    }

    /// Ends the suspension, if there is one.
    #[inline]
    pub(super) fn end_suspension(&mut self) {
        if let Some(until) = self.suspended_until.take() {
            self.bring_forward(until);
        }
    }

    /// Makes everything due that was postponed to this time.
    fn bring_forward(&mut self, until: VirtualTime) {
        if self.queue.take_out(ScheduledStep::ends_suspension).is_some() {
            self.foreground -= 1;
        }
        let now = self.now;
        self.queue.reschedule(until, now, ScheduledStep::is_retry);
        let postponed = self.timers.iter().filter(|(at, _)| *at == until);
        let postponed: Vec<Address> = postponed.map(|(_, who)| who).collect();
        for (number, who) in (0..).zip(&postponed) {
            let delay = Duration(SPREAD.0 * number / postponed.len() as u64);
            self.timers.set(*who, Some(now + delay));
        }
    }
}
