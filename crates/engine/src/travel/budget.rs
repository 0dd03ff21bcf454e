//! The work that one command may do.
//!
//! Work is counted in simulation steps, so a command stops at the same step on every computer.
//! Steps that send many bytes or examine many items count more. That bounds memory too: a command
//! can only keep what it has sent.

use crate::sim::{Limits, World};

/// Bytes of messages, and examined items, that count as one step.
const BYTES_PER_STEP: u64 = 1_024;
const ITEMS_PER_STEP: u64 = 8;
/// Additional steps for each stored item, and the number of times that each stored byte may be
/// sent. So a restore or a transfer of much data ends within one command.
const STEPS_PER_STORED: u64 = 32;
const SENDS_PER_STORED: u64 = 4;

/// The work that a command has done, and its limit.
#[derive(Clone, Debug)]
pub struct Budget {
    limit: u64,
    /// The addition to the limit for the cluster's data; `None` before the first measurement.
    for_data: Option<u64>,
    steps: u64,
    /// The work beyond the steps themselves.
    extra: u64,
    /// The world's total of such work at the last measurement.
    measured: Option<u64>,
}

impl Default for Budget {
    fn default() -> Self {
        Self::of(Limits::WORK)
    }
}

impl Budget {
    /// Steps between two measurements of the bytes and items.
    pub(super) const MEASURE_EVERY: u32 = 64;

    /// Returns a budget of this many steps, in a cluster without data.
    pub fn of(limit: u64) -> Self {
        Self { limit, for_data: None, steps: 0, extra: 0, measured: None }
    }

    /// Returns how many steps may follow before the next measurement, and within the limit.
    pub(super) fn unmeasured_steps(&self) -> u64 {
        let every = u64::from(Self::MEASURE_EVERY);
        (every - self.steps % every).min(self.left())
    }

    /// Counts steps that the world has taken. Returns whether it has measured.
    pub(super) fn count_steps(&mut self, steps: u64, world: &World) -> bool {
        self.steps += steps;
        let is_due = self.steps.is_multiple_of(Self::MEASURE_EVERY.into());
        if is_due {
            self.measure(world);
        }
        is_due
    }

    /// Counts the work of reading all items of the world once.
    pub(super) fn count_reading(&mut self, world: &World) {
        self.extra += world.stored_size().0 / (2 * ITEMS_PER_STEP);
    }

    /// Adds the bytes and items since the last measurement, and returns all work so far.
    pub(super) fn measure(&mut self, world: &World) -> u64 {
        self.for_data.get_or_insert_with(|| {
            let (items, bytes) = world.stored_size();
            items * STEPS_PER_STORED + bytes * SENDS_PER_STORED / BYTES_PER_STEP
        });
        let total = world.traffic().bytes() / BYTES_PER_STEP + world.examined() / ITEMS_PER_STEP;
        self.extra += total.saturating_sub(self.measured.replace(total).unwrap_or(total));
        self.spent()
    }

    /// Leaves out what the world has done since the last measurement.
    pub(super) fn skip_unmeasured(&mut self) {
        self.measured = None;
    }

    pub(super) fn steps(&self) -> u64 {
        self.steps
    }

    pub(super) fn spent(&self) -> u64 {
        self.steps + self.extra
    }

    pub(super) fn is_spent(&self) -> bool {
        self.left() == 0
    }

    fn left(&self) -> u64 {
        (self.limit + self.for_data.unwrap_or_default()).saturating_sub(self.spent())
    }

    /// Describes the end of a command that has spent this budget.
    pub(super) fn report(&self, world: &World) -> String {
        let (now, limit, unfinished) = (world.now(), self.limit, world.unfinished());
        format!(
            "stopped at {now}: a command may do the work of {limit} simulation steps; continue \
             with run\n{unfinished}"
        )
    }
}
