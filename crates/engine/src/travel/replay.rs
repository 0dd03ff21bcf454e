//! Computing again what a history has dropped: earlier states of the world, and their events.

use std::borrow::Cow;

use super::checkpoints::Checkpoint;
use super::history::repeat;
use super::stretch::StretchId;
use super::{History, Moment};
use crate::base::EventSeq;
use crate::sim::{Event, World};

impl History {
    /// Returns the last of these stretches that has a checkpoint, its start, and the checkpoint.
    pub(super) fn last_checkpoint(&self, ids: &[StretchId]) -> (StretchId, Moment, &Checkpoint) {
        let found = ids.iter().rev().find_map(|id| Some((*id, self.checkpoints.get(*id)?)));
        let (id, checkpoint) = found.expect("a run's first checkpoint is never dropped");
        (id, self.stretches.get(id).start, checkpoint)
    }

    /// Returns the world at the last checkpoint up to a stretch of the current branch.
    pub(super) fn world_before(&self, place: usize) -> World {
        let (_, start, checkpoint) = self.last_checkpoint(&self.branch().stretches[..=place]);
        checkpoint.world(self.branch().run.up_to(start.commands))
    }

    /// Returns where a stretch of the current branch begins; after the last one, the branch's end.
    fn start_of(&self, place: usize) -> Moment {
        let branch = self.branch();
        branch.stretches.get(place).map_or(branch.end, |id| self.stretches.get(*id).start)
    }

    /// Moves the cursor by one recorded step. Its trace keeps the events since the start of the
    /// previous stretch, which [`History::compute_events_here`] may need.
    pub(super) fn replay_step(&mut self) {
        repeat(&mut self.world, &self.branches[self.current].run);
        if self.world.happenings().is_multiple_of(self.keep.stretch) {
            self.observe();
            let needed = self.start_of(self.stretch_at_cursor() - 1).events;
            self.world.drop_events_before(needed);
        }
    }

    /// Computes the events around the cursor if they are not known: those of its stretch and of
    /// both neighbours.
    pub(super) fn compute_events_here(&mut self) {
        let here = self.stretch_at_cursor();
        let around = here.saturating_sub(1)..(here + 2).min(self.branch().stretches.len());
        let mut unknown = around.filter(|place| !self.knows_events(*place));
        let Some(first) = unknown.next() else { return };
        let last = unknown.next_back().unwrap_or(first);
        let mut events = self.computed_events(first, last);
        for place in (first..=last).rev() {
            let start = self.start_of(place).events;
            let events = events.split_off(events.partition_point(|event| event.seq < start));
            self.stretches.set_events(self.branch().stretches[place], Some(events));
        }
        self.bound();
    }

    fn knows_events(&self, place: usize) -> bool {
        let ids = &self.branch().stretches;
        self.stretches.get(ids[place]).events().is_some()
            || self.is_growing && place + 1 == ids.len()
    }

    /// Returns the events of a stretch of the current branch, unless they were dropped.
    pub(super) fn known_events(&self, place: usize) -> Option<&[Event]> {
        let stored = self.stretches.get(self.branch().stretches[place]).events();
        self.knows_events(place).then(|| stored.map_or(self.world.trace().events(), |it| it.all()))
    }

    /// Returns the events of a stretch of the current branch, and computes them if they are not
    /// known.
    pub(super) fn stretch_events(&self, place: usize) -> Cow<'_, [Event]> {
        self.known_events(place)
            .map_or_else(|| self.computed_events(place, place).into(), Cow::from)
    }

    /// Returns the events of some stretches. They are replayed from the cursor if it has just
    /// passed their start, or will soon.
    fn computed_events(&self, first: usize, last: usize) -> Vec<Event> {
        let (from, to) = (self.start_of(first).events, self.start_of(last + 1).events);
        let trace = self.world.trace();
        let known = trace.events().first().map_or(trace.end(), |event| event.seq);
        let is_near = known <= from && first <= self.stretch_at_cursor() + 1;
        let mut world = if is_near { self.world.clone() } else { self.world_before(first) };
        self.replay_events(&mut world, from, to);
        let mut events = world.take_events(Vec::new());
        events.truncate((to.0 - from.0) as usize);
        events
    }

    /// Replays a copy of the world until its trace begins at `from`, and reaches `to`.
    fn replay_events(&self, world: &mut World, from: EventSeq, to: EventSeq) {
        world.drop_events_before(from);
        while world.trace().end() < to {
            repeat(world, &self.branch().run);
            world.drop_events_before(from);
        }
    }

    /// Visits all events from the start of the branch to the cursor. Those that were dropped are
    /// computed again.
    pub fn visit_events(&self, mut visit: impl FnMut(&Event)) {
        let (end, mut replayed) = (self.moment().events, None);
        for place in 0..=self.stretch_at_cursor() {
            let events = if let Some(events) = self.known_events(place) {
                events
            } else {
                // One copy passes all stretches, as most have no checkpoint.
                let world = replayed.get_or_insert_with(|| self.world_before(place));
                let [from, to] = [place, place + 1].map(|place| self.start_of(place).events);
                self.replay_events(world, from, to);
                world.trace().events()
            };
            events.iter().take_while(|event| event.seq < end).for_each(&mut visit);
        }
    }

    /// Replays a copy of the world up to right before a command of the current branch.
    pub fn world_before_command(&self, number: usize) -> Option<World> {
        let (branch, step) = (self.branch(), self.branch().run.logged().get(number)?);
        let is_early = |id: &StretchId| {
            let start = self.stretches.get(*id).start;
            start.commands <= number && start.happenings <= step.happenings
        };
        let mut world = self.world_before(branch.stretches.partition_point(is_early) - 1);
        while (world.run().len(), world.happenings()) != (number, step.happenings) {
            repeat(&mut world, &branch.run);
            world.drop_events_before(step.after);
        }
        if world.now() < step.at {
            world.run_until(step.at);
        }
        Some(world)
    }

    /// Replays a copy of the world up to the step of an event. None unless that is between the start
    /// of the run and the cursor.
    pub fn world_after(&self, event: EventSeq) -> Option<World> {
        (self.start().events..self.moment().events).contains(&event).then(|| {
            let has_begun = |id: &StretchId| self.stretches.get(*id).start.events <= event;
            let mut world =
                self.world_before(self.branch().stretches.partition_point(has_begun) - 1);
            self.replay_events(&mut world, event, EventSeq(event.0 + 1));
            world
        })
    }
}
