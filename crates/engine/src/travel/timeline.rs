//! A world whose time can pass, with or without a history.

use super::History;
use crate::base::{RequestId, Result, VirtualTime};
use crate::sim::{Command, World};

/// The operations that a [`super::Wait`] and a [`super::Rerun`] need.
pub trait Timeline {
    fn world(&self) -> &World;
    fn next_at(&self) -> Option<VirtualTime>;
    fn step(&mut self) -> bool;
    /// Takes at most so many steps up to and including a time, and returns their number.
    fn steps_until(&mut self, instant: VirtualTime, most: u64) -> u64;
    fn run_until(&mut self, instant: VirtualTime);
    /// Whether the next step is new: it is neither replayed nor taken from another cluster.
    fn is_open(&self) -> bool;
    /// Carries out a command, and returns its request.
    ///
    /// # Errors
    /// If the command is not possible now.
    fn carry_out(&mut self, command: Command, begins_line: bool) -> Result<Option<RequestId>>;

    /// Suspends background work until a later time.
    fn suspend(&mut self, until: VirtualTime) {
        self.carry_out(Command::Suspend(Some(until)), false).expect("the time is in the future");
    }
}

impl Timeline for World {
    fn world(&self) -> &World {
        self
    }

    fn next_at(&self) -> Option<VirtualTime> {
        World::next_at(self)
    }

    fn step(&mut self) -> bool {
        World::step(self)
    }

    fn steps_until(&mut self, instant: VirtualTime, most: u64) -> u64 {
        (0..most).take_while(|_| self.step_until(instant)).count() as u64
    }

    fn run_until(&mut self, instant: VirtualTime) {
        World::run_until(self, instant);
    }

    fn is_open(&self) -> bool {
        true
    }

    fn carry_out(&mut self, command: Command, _: bool) -> Result<Option<RequestId>> {
        self.apply(command)
    }
}

impl Timeline for History {
    fn world(&self) -> &World {
        History::world(self)
    }

    fn next_at(&self) -> Option<VirtualTime> {
        History::next_at(self)
    }

    fn step(&mut self) -> bool {
        History::step(self)
    }

    fn steps_until(&mut self, instant: VirtualTime, most: u64) -> u64 {
        History::steps_until(self, instant, most)
    }

    fn run_until(&mut self, instant: VirtualTime) {
        History::run_until(self, instant);
    }

    fn is_open(&self) -> bool {
        self.is_at_end() && !self.is_live()
    }

    fn carry_out(&mut self, command: Command, begins_line: bool) -> Result<Option<RequestId>> {
        if begins_line {
            self.begin_line();
        }
        self.apply(command)
    }
}
