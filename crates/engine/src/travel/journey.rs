//! Jumps to another position in a run.

use std::sync::Arc;

use super::history::{next_at, repeat};
use super::{Budget, History, MarkKind, Moment};
use crate::base::{Error, EventSeq, Result, VirtualTime};
use crate::sim::{RunLog, World};

/// The target of a jump on the current branch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// After everything up to and including this time.
    At(VirtualTime),
    /// Right after this event.
    After(EventSeq),
    /// Right before this event.
    Before(EventSeq),
    /// Right before the command with this number.
    BeforeCommand(usize),
    /// Before the last line that the user entered before the cursor.
    BeforeLine,
    /// The bookmark of this name.
    Mark(String),
    Start,
    End,
}

impl History {
    /// Moves the cursor to the target.
    ///
    /// # Errors
    /// If the branch has no such position. Then the cursor stays where it is.
    pub fn go(&mut self, target: &Target) -> Result<()> {
        let (start, end) = (self.start(), self.branch().end);
        match target {
            Target::At(instant) => {
                if *instant < start.at {
                    return Err(Error::refused(format!("this branch begins at {}", start.at)));
                }
                if *instant > end.at {
                    return Err(Error::refused(format!(
                        "this branch ends at {}: continue it with run until={instant}",
                        end.at
                    )));
                }
                let instant = *instant;
                self.replay_until(
                    |moment| moment.at <= instant,
                    |world, run| next_at(world, run).is_none_or(|at| at > instant),
                );
                self.wait(instant);
            }
            Target::After(event) => {
                self.check_event(*event)?;
                let event = *event;
                self.replay_until(
                    |moment| moment.events <= event,
                    |world, _| world.trace().end() > event,
                );
            }
            Target::Before(event) => {
                self.check_event(*event)?;
                self.go_before(*event);
            }
            Target::BeforeCommand(number) => self.go_before_command(*number)?,
            Target::BeforeLine => {
                let at = self.world.run().len();
                let line = self.branch().lines.iter().rev().find(|line| **line < at).copied();
                let line =
                    line.ok_or_else(|| Error::refused("no earlier command on this branch"))?;
                self.go_before_command(line)?;
            }
            Target::Mark(name) => {
                let named = |mark: &&super::Bookmark| {
                    mark.kind == MarkKind::Named && mark.words == name.as_str()
                };
                let found = self.branch().marks().iter().find(named);
                let moment = found.and_then(|mark| mark.moment).ok_or_else(|| {
                    Error::not_found(format!("there is no bookmark {name:?} on this branch"))
                })?;
                self.stand_at(moment);
            }
            Target::Start => self.stand_at(start),
            Target::End => self.stand_at(end),
        }
        self.compute_events_here();
        Ok(())
    }

    /// The position at which the run of the current branch starts.
    pub fn start(&self) -> Moment {
        self.stretches.get(self.branch().stretches[1]).start
    }

    /// The world at the start of the current branch's run.
    pub fn origin(&self) -> &World {
        self.last_checkpoint(&self.branch().stretches[..=1]).2.bare()
    }

    /// Starts a new branch right before a command, and moves the cursor there.
    ///
    /// # Errors
    /// If the branch has no such command.
    pub fn branch_before(&mut self, command: usize) -> Result<()> {
        self.go(&Target::BeforeCommand(command))?;
        self.fork();
        Ok(())
    }

    /// A snapshot of the world at the start of the current branch's run.
    pub fn origin_snapshot(&self) -> Vec<u8> {
        self.world_before(1).snapshot()
    }

    fn check_event(&self, event: EventSeq) -> Result<()> {
        let (start, end) = (self.start().events, self.branch().end.events);
        match start <= event && event < end {
            true => Ok(()),
            false => Err(Error::not_found(format!(
                "there is no event {} here: this branch has events {} to {}",
                event.0,
                start.0,
                end.0.saturating_sub(1)
            ))),
        }
    }

    /// Moves the cursor to the last position before an event. The branch must have the event.
    fn go_before(&mut self, event: EventSeq) {
        let ids = &self.branch().stretches;
        let begun = ids.partition_point(|id| self.stretches.get(*id).start.events <= event);
        let near = self.stretches.get(ids[begun - 1]).start.events;
        self.replay_until(|moment| moment.events <= event, |world, _| world.trace().end() >= near);
        // One step may cause several events, and it is not known in advance which step causes this
        // one. So a copy of the world goes ahead to find that step, and then the cursor stops right
        // before it.
        let mut scout = self.world.bare_copy();
        scout.recall(self.world.run().clone());
        let mut steps = 0;
        while scout.trace().end() <= event {
            scout.drop_events_before(event);
            repeat(&mut scout, &self.branch().run);
            steps += 1;
        }
        (1..steps).for_each(|_| self.replay_step());
        self.observe();
    }

    /// Lets virtual time pass up to `instant`. No steps may be left until then.
    fn wait(&mut self, instant: VirtualTime) {
        if self.world.now() < instant {
            let before = self.world.happenings();
            self.world.run_until(instant);
            assert_eq!(self.world.happenings(), before, "something new has happened");
        }
    }

    fn go_before_command(&mut self, number: usize) -> Result<()> {
        let Some(step) = self.branch().run.logged().get(number) else {
            return Err(Error::not_found(format!("there is no command {number} on this branch")));
        };
        let (at, happenings) = (step.at, step.happenings);
        self.replay_until(
            |moment| moment.commands <= number && moment.happenings <= happenings,
            |world, _| (world.run().len(), world.happenings()) == (number, happenings),
        );
        self.wait(at);
        Ok(())
    }

    /// Moves the cursor to a position that the branch has reached.
    pub(super) fn stand_at(&mut self, moment: Moment) {
        self.replay_until(
            |start| {
                (start.happenings, start.commands) <= (moment.happenings, moment.commands)
                    && start.at <= moment.at
            },
            |world, _| {
                (world.happenings(), world.run().len()) == (moment.happenings, moment.commands)
            },
        );
        self.wait(moment.at);
        self.compute_events_here();
    }

    /// Moves the cursor: restores the last checkpoint whose position is `early` enough, then
    /// replays until the cursor has `arrived`, or to the end of the branch.
    fn replay_until(
        &mut self,
        early: impl Fn(&Moment) -> bool,
        arrived: impl Fn(&World, &RunLog) -> bool,
    ) {
        self.leave();
        let (branch, here) = (self.branch(), self.moment());
        let (id, end) = (branch.id, branch.end);
        let begun = branch.stretches.partition_point(|id| early(&self.stretches.get(*id).start));
        let (_, start, copy) = self.last_checkpoint(&branch.stretches[..begun]);
        // The stored state at the end is the closest start for a target there. Otherwise the cursor
        // moves on from where it is, unless a checkpoint is closer or the target is in its past.
        let taken = match self.ends.iter().find(|it| it.branch == id && early(&end)) {
            Some(at_end) => Some((&at_end.checkpoint, branch.run.len())),
            None if self.standing_on == id && early(&here) && here >= start => None,
            None => Some((copy, start.commands)),
        };
        if let Some((checkpoint, commands)) = taken {
            let metrics = Arc::clone(&checkpoint.metrics);
            (self.world, self.metrics) = (checkpoint.world(branch.run.up_to(commands)), metrics);
            self.observed = self.world.trace().end();
        }
        self.standing_on = id;
        while !self.is_after_all() && !arrived(&self.world, &self.branch().run) {
            self.replay_step();
        }
        self.observe();
    }

    /// Moves forward to the next notable event, through at most `most` steps. If only background
    /// work is left, which never ends, moves by a single step. Returns false if nothing is left to
    /// happen.
    pub fn forward(&mut self, most: u32) -> bool {
        self.forward_within(most, &mut Budget::of(u64::MAX / 2))
    }

    /// Moves forward `count` times. If that takes more work than one command may do, it stops and
    /// returns lines that say so.
    pub fn forward_times(&mut self, count: u64, most: u32) -> Option<String> {
        let mut budget = Budget::default();
        let _ = (0..count).all(|_| self.forward_within(most, &mut budget));
        budget.is_spent().then(|| budget.report(&self.world))
    }

    fn forward_within(&mut self, most: u32, budget: &mut Budget) -> bool {
        for _ in 0..most {
            let seen = self.world.trace().end();
            let is_idle = self.is_at_end() && self.world.is_idle();
            if budget.is_spent() || !self.step() {
                return false;
            }
            budget.count_steps(1, &self.world);
            let now = self.world.trace().end();
            let events = self.events_since(seen);
            let mut new = events.since(seen).take_while(|event| event.seq < now);
            if is_idle || new.any(|event| !event.kind.is_routine()) {
                return true;
            }
        }
        true
    }

    /// Moves back to right before the last notable event. Other events of the same step are undone
    /// too.
    ///
    /// # Errors
    /// If no such event precedes the cursor.
    pub fn back(&mut self) -> Result<()> {
        let end = self.moment().events;
        let event = self.branch().notes.quiet_since(end).or_else(|| {
            let mut places = (1..=self.stretch_at_cursor()).rev();
            places.find_map(|place| {
                let events = self.stretch_events(place);
                let mut before = events.iter().rev().filter(|event| event.seq < end);
                before.find(|event| !event.kind.is_routine()).map(|event| event.seq)
            })
        });
        let event = event.filter(|event| *event >= self.start().events);
        let event = event.ok_or_else(|| Error::refused("already at the start of the history"))?;
        self.go(&Target::Before(event))
    }

    /// Moves back `count` times. Each part of the run is replayed a few times, and not once for
    /// each of its events.
    ///
    /// # Errors
    /// If fewer notable events precede the cursor. It is before the first one then.
    pub fn back_times(&mut self, mut count: u64) -> Result<()> {
        while count > 0 {
            self.back()?;
            count -= 1;
            if count > 1 {
                let events = self.notable_since_checkpoint();
                let passed = count.min(events.len() as u64);
                if let Some(event) = events.get(events.len() - passed as usize) {
                    self.go(&Target::Before(*event))?;
                    count -= passed;
                }
            }
        }
        Ok(())
    }

    /// Returns one notable event of each step that has any, from the last checkpoint to the cursor.
    fn notable_since_checkpoint(&self) -> Vec<EventSeq> {
        let (branch, here) = (self.branch(), self.moment());
        let mut scout = self.world_before(self.stretch_at_cursor());
        let (mut notable, mut events) = (Vec::new(), Vec::new());
        while (scout.happenings(), scout.run().len()) != (here.happenings, here.commands) {
            repeat(&mut scout, &branch.run);
            events = scout.take_events(events);
            notable.extend(events.iter().rfind(|event| !event.kind.is_routine()).map(|it| it.seq));
        }
        notable
    }
}
