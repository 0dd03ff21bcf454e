//! Steps from which the replay of a link or a saved cluster is made. Each works in slices.

use super::PageSession;
use crate::item_loader::Loader;
use ringscope_engine::base::{Result, VirtualTime};
use ringscope_engine::sim::Command;
use ringscope_engine::travel::Target;

/// The point at which a replay stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Until {
    /// After everything up to and including this time.
    Instant(VirtualTime),
    /// After this many simulation steps since the run's origin.
    Happenings(u64),
    /// When nothing is left to play but a workload.
    Rest,
}

impl PageSession {
    /// Number of simulation steps between two checks of the time left.
    pub const AT_ONCE: u64 = 64;

    /// Advances the simulation while there is time left. Returns true once it has reached `until`
    /// or nothing is left to happen.
    pub fn pass(&mut self, until: Until, time_left: &mut dyn FnMut() -> bool) -> bool {
        let mut is_reached = false;
        while !is_reached && time_left() {
            is_reached = (0..Self::AT_ONCE).any(|_| match until {
                Until::Instant(at) => !(self.history.next_at() <= Some(at) && self.history.step()),
                Until::Rest => {
                    self.world().has_workload() || self.is_at_rest() || !self.history.step()
                }
                Until::Happenings(count) => {
                    self.world().happenings() >= count || !self.history.step()
                }
            });
        }
        if let (true, Until::Instant(at)) = (is_reached, until) {
            self.history.run_until(at);
        }
        self.catch_up_with_world();
        is_reached
    }

    /// Carries out a recorded command. One that the reader has entered joins the command history as `line`.
    pub(crate) fn repeat(&mut self, command: Command, line: Option<String>) -> Result<()> {
        let Some(line) = line else { return self.history.apply(command).map(drop) };
        let (_, output, request) = self.apply_or_send(vec![command])?;
        self.transcript.enter(&line, output, request, self.history.branch().id);
        self.catch_up_with_events();
        Ok(())
    }

    /// Replays `turns` turns of the loader while there is time left. Returns how many are still to
    /// do.
    pub fn load_again(&mut self, turns: u64, time_left: &mut dyn FnMut() -> bool) -> u64 {
        let mut left = turns;
        self.pump(&mut || {
            let has_time = left > 0 && time_left();
            left -= u64::from(has_time);
            has_time
        });
        self.catch_up_with_events();
        if self.loading.loader.as_ref().is_none_or(Loader::is_over) { 0 } else { left }
    }

    /// Lets the loader work until it has begun to write `rows` rows, while there is time left.
    /// Returns whether it has, or has nothing more to write.
    pub fn load_rows(&mut self, rows: u64, time_left: &mut dyn FnMut() -> bool) -> bool {
        loop {
            let loader = self.loading.loader.as_ref().filter(|loader| !loader.is_over());
            if loader.is_none_or(|loader| loader.begun() as u64 >= rows) {
                return true;
            }
            if !time_left() {
                return false;
            }
            self.load_again(1, &mut || true);
        }
    }

    /// Sets a bookmark at the cursor, unless one with this name exists.
    pub fn mark(&mut self, name: &str) {
        let _ = self.history.mark(name);
    }

    /// Goes to the bookmark with this name, if it exists.
    pub fn return_to_mark(&mut self, name: &str) {
        if self.history.go(&Target::Mark(name.to_owned())).is_ok() {
            self.arrive();
        }
    }
}
