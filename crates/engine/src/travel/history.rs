//! The cursor in a run, and how the run is continued.

use std::sync::Arc;

use super::branches::{Beginning, Branch, BranchId};
use super::checkpoints::{Checkpoint, Checkpoints, weight};
use super::follow::Feed;
use super::stretch::Stretches;
use super::{Events, Keep, Metrics};
use crate::base::{EventSeq, RequestId, Result, VirtualTime};
use crate::sim::{Command, RunLog, World};

/// A position in a run.
///
/// Virtual time may pass and commands may be given between two simulation steps, so it takes all
/// three to identify a state of the world.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Moment {
    pub at: VirtualTime,
    /// Simulation steps since the run's origin, such as delivered messages.
    pub happenings: u64,
    /// Commands carried out, without those that a schedule gives.
    pub commands: usize,
    /// Events in the trace, which is also the number of the next one.
    pub events: EventSeq,
}

impl Moment {
    pub fn of(world: &World) -> Self {
        Self {
            at: world.now(),
            happenings: world.happenings(),
            commands: world.run().len(),
            events: world.trace().end(),
        }
    }
}

/// The state at the end of a branch, while the cursor is elsewhere.
pub(super) struct BranchEnd {
    pub branch: BranchId,
    pub checkpoint: Checkpoint,
    pub bytes: usize,
}

/// Runs with their branches, and a world at some position in one of them.
pub struct History {
    /// The world at the cursor.
    pub(super) world: World,
    /// Totals of the run up to the cursor. Shared with the caller that displays them.
    pub(super) metrics: Arc<Metrics>,
    /// Events before this one are included in `metrics`.
    pub(super) observed: EventSeq,
    /// In the order in which they were started; never empty.
    pub(super) branches: Vec<Branch>,
    /// Index of the branch that the cursor is on.
    pub(super) current: usize,
    /// The branch that `world` belongs to. Differs from `current` only while the cursor switches
    /// branches.
    pub(super) standing_on: BranchId,
    pub(super) stretches: Stretches,
    pub(super) checkpoints: Checkpoints,
    /// Dropped first if memory is short.
    pub(super) ends: Vec<BranchEnd>,
    pub(super) keep: Keep,
    next_branch: u32,
    /// Whether the last stretch of the current branch is still growing. Its events are in the trace
    /// of the world, which is at the end of the branch.
    pub(super) is_growing: bool,
    /// The world's work at which the growing stretch ends.
    grows_until: u64,
    /// The future of a branch that follows another cluster.
    pub(super) feed: Option<Feed>,
    /// Whether the next command is the first one of a line.
    line_begins: bool,
    /// Events from this one on are kept, whatever the limits are.
    pub(super) unread: Option<EventSeq>,
}

impl History {
    /// Starts a history at the current state of a world.
    ///
    /// # Panics
    /// If the world has no full trace.
    pub fn new(mut world: World, keep: Keep) -> Self {
        assert!(world.run().is_empty(), "a history begins where a run begins");
        let (moment, beginning) = (Moment::of(&world), Beginning::Run(world.origin()));
        let mut branch = Branch::new(BranchId(0), "main".to_owned(), beginning, moment);
        let (mut stretches, mut checkpoints) = (Stretches::default(), Checkpoints::default());
        // Events from before the first command: the start of the nodes. No checkpoint precedes them,
        // so they cannot be computed again.
        let events = world.take_events(Vec::new());
        let mut metrics = Metrics::default();
        metrics.observe_all(&events);
        let metrics = Arc::new(metrics);
        let first = events.first().map_or(moment.events, |event| event.seq);
        let begun = stretches.add(&mut branch.stretches, Moment { events: first, ..moment });
        stretches.set_events(begun, Some(events));
        let rest = stretches.add(&mut branch.stretches, moment);
        checkpoints.add(rest, Arc::new(Checkpoint::of(&mut world, &metrics)), None, false);
        Self {
            observed: world.trace().end(),
            grows_until: world.work().saturating_add(keep.stretch),
            world,
            metrics,
            branches: vec![branch],
            current: 0,
            standing_on: BranchId(0),
            stretches,
            checkpoints,
            ends: Vec::new(),
            keep,
            next_branch: 1,
            is_growing: true,
            feed: None,
            line_begins: false,
            unread: None,
        }
    }

    /// Starts another run at the current state of a world, and moves the cursor there. Earlier runs
    /// are kept.
    pub fn begin(&mut self, world: World) {
        self.adopt(Self::new(world, self.keep));
    }

    /// Adds the run of another history as a branch, and moves the cursor to where it was there.
    /// Earlier runs are kept.
    ///
    /// # Panics
    /// If the other history has several branches.
    pub fn adopt(&mut self, mut other: Self) {
        assert_eq!(other.branches.len(), 1, "one run becomes one branch");
        self.leave();
        let (id, name) = self.new_name();
        let mut branch = other.branches.remove(0);
        let mut before = None;
        for old in std::mem::take(&mut branch.stretches) {
            let new = self.stretches.add(&mut branch.stretches, other.stretches.get(old).start);
            self.stretches.replace_events(new, other.stretches.replace_events(old, None));
            if let Some(checkpoint) = other.checkpoints.get(old).cloned() {
                let is_marked = other.checkpoints.is_marked(old);
                self.checkpoints.add(new, checkpoint, before.replace(new), is_marked);
            }
        }
        self.ends.extend(other.ends.pop().map(|end| BranchEnd { branch: id, ..end }));
        self.branches.push(Branch { id, name, root: id, ..branch });
        (self.world, self.metrics, self.observed) = (other.world, other.metrics, other.observed);
        self.current = self.branches.len() - 1;
        self.standing_on = id;
        (self.is_growing, self.grows_until) = (other.is_growing, other.grows_until);
        self.bound();
    }

    pub(super) fn new_name(&mut self) -> (BranchId, String) {
        loop {
            self.next_branch += 1;
            let name = format!("b{}", self.next_branch);
            if self.branches.iter().all(|branch| branch.name != name) {
                return (BranchId(self.next_branch), name);
            }
        }
    }

    /// Returns the world at the cursor, without its history.
    pub fn into_world(self) -> World {
        self.world
    }

    /// The world at the cursor.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Totals of the run up to the cursor.
    pub fn metrics(&self) -> &Arc<Metrics> {
        &self.metrics
    }

    /// Adds the new events of the world's trace to the metrics.
    pub(super) fn observe(&mut self) {
        let news = self.world.trace().since(self.observed);
        if news.is_empty() {
            return;
        }
        Arc::make_mut(&mut self.metrics).observe_all(news);
        self.observed = self.world.trace().end();
    }

    /// The position of the cursor.
    pub fn moment(&self) -> Moment {
        Moment::of(&self.world)
    }

    /// The branch that the cursor is on.
    pub fn branch(&self) -> &Branch {
        &self.branches[self.current]
    }

    pub(super) fn branch_mut(&mut self) -> &mut Branch {
        &mut self.branches[self.current]
    }

    /// Whether the cursor is at the end of its branch, so that whatever happens next is new.
    pub fn is_at_end(&self) -> bool {
        self.is_after_all() && self.world.now() >= self.branch().end.at
    }

    /// Whether no steps or commands follow the cursor on its branch, but at most some idle time.
    pub(super) fn is_after_all(&self) -> bool {
        let branch = self.branch();
        self.world.run().len() == branch.run.len()
            && self.world.happenings() >= branch.end.happenings
    }

    /// Carries out a command at the cursor. Returns the id of the request, if the command is one.
    /// If the cursor is not at the end of its branch, this starts a new branch.
    ///
    /// # Errors
    /// If the command is not possible now. Then nothing has changed.
    pub fn apply(&mut self, command: Command) -> Result<Option<RequestId>> {
        let line_begins = std::mem::take(&mut self.line_begins);
        self.world.check(&command)?;
        if !self.is_at_end() {
            self.fork();
        } else if self.is_live() {
            // The future of this branch belongs to the cluster that it follows.
            self.leave();
            self.fork();
        }
        self.grow();
        let at = self.world.run().len();
        if line_begins {
            self.branch_mut().lines.push(at);
        }
        // At the end of a branch, the world has the same commands, so both share them. The branch
        // gives them back first, or each new one would copy all others.
        self.branch_mut().run = Arc::default();
        let began = self.world.apply(command);
        self.branch_mut().run = self.world.shared_run();
        self.has_grown();
        began
    }

    /// Marks the next command as the first one of a line, to which [`super::Target::BeforeLine`]
    /// returns.
    pub fn begin_line(&mut self) {
        self.line_begins = true;
    }

    /// Carries out the next simulation step, for the first time or again. If none is left before
    /// the end of the branch, lets the time pass until there. Returns false if nothing is left to
    /// happen.
    pub fn step(&mut self) -> bool {
        if self.is_live() {
            return self.step_of_feed();
        }
        if self.is_at_end() {
            if self.world.next_at().is_none() {
                return false;
            }
            self.grow();
            self.world.step();
            self.has_grown();
        } else if self.is_after_all() {
            self.world.run_until(self.branches[self.current].end.at);
        } else {
            self.replay_step();
            self.observe();
            self.compute_events_here();
        }
        true
    }

    /// Carries out at most so many steps up to and including a time, and returns their number. New
    /// steps are recorded together, which takes less time than one by one.
    pub fn steps_until(&mut self, instant: VirtualTime, most: u64) -> u64 {
        let mut count = 0;
        while count < most && self.next_at().is_some_and(|at| at <= instant) {
            if !self.is_at_end() || self.is_live() {
                self.step();
                count += 1;
                continue;
            }
            self.grow();
            while count < most && self.world.step_until(instant) {
                count += 1;
                if self.world.work() >= self.grows_until {
                    break;
                }
            }
            self.has_grown();
        }
        count
    }

    /// The time of the next step, recorded commands and the end of the branch included.
    pub fn next_at(&self) -> Option<VirtualTime> {
        if self.is_live() {
            return self.next_of_feed();
        }
        match self.is_after_all() && !self.is_at_end() {
            true => Some(self.branch().end.at),
            false => next_at(&self.world, &self.branch().run),
        }
    }

    /// Carries out all steps up to and including a time, and moves virtual time there.
    pub fn run_until(&mut self, instant: VirtualTime) {
        self.steps_until(instant, u64::MAX);
        if instant <= self.world.now() || (self.is_live() && !self.has_feed()) {
            return;
        }
        if self.is_at_end() {
            self.grow();
            self.world.run_until(instant);
            self.has_grown();
        } else {
            self.world.run_until(instant);
        }
    }

    /// Carries out steps as long as a condition holds and any are left.
    pub fn run_while(&mut self, mut condition: impl FnMut(&World) -> bool) {
        while condition(&self.world) && self.step() {}
    }

    /// Prepares for new steps at the end of the branch: starts a stretch if none is growing.
    #[inline]
    pub(super) fn grow(&mut self) {
        if !self.is_growing {
            self.begin_stretch();
        }
    }

    fn begin_stretch(&mut self) {
        self.is_growing = true;
        self.grows_until = self.world.work().saturating_add(self.keep.stretch);
        // The trace holds events of the growing stretch only. Earlier ones are stored with their
        // stretches.
        let start = self.moment();
        self.world.drop_events_before(start.events);
        let branch = &mut self.branches[self.current];
        self.ends.retain(|end| end.branch != branch.id);
        if self.stretches.get(branch.last_stretch()).start == start {
            return self.stretches.set_events(branch.last_stretch(), None);
        }
        let id = self.stretches.add(&mut branch.stretches, start);
        self.add_checkpoint_if_due(id);
        self.bound();
    }

    /// Records new steps at the end of the branch.
    pub(super) fn has_grown(&mut self) {
        self.observe();
        let branch = &mut self.branches[self.current];
        branch.end = Moment::of(&self.world);
        branch.notes.note(self.world.trace().since(branch.notes.seen));
        if self.world.work() >= self.grows_until {
            self.stop_growing();
        }
    }

    /// Ends the growing stretch, and stores its events.
    pub(super) fn stop_growing(&mut self) {
        if std::mem::take(&mut self.is_growing) {
            // The next stretch is likely to have about as many.
            let room = Vec::with_capacity(self.world.trace().events().len() * 9 / 8);
            let events = self.world.take_events(room);
            self.stretches.set_events(self.branch().last_stretch(), Some(events));
            self.bound();
        }
    }

    /// Keeps all events from this one on, even beyond the limits of [`Keep`], until the next call.
    /// For callers that print a run, and read its events line by line.
    pub fn keep_since(&mut self, unread: EventSeq) {
        self.unread = Some(unread);
        // Those before will hardly be read again.
        for id in self.branches[self.current].stretches.iter().rev() {
            let Some(events) = self.stretches.events_mut(*id) else { continue };
            if events.is_packed() {
                break;
            }
            if events.last().is_none_or(|last| last < unread) {
                events.pack();
            }
        }
    }

    /// The known events around the cursor, including those after it.
    pub fn events(&self) -> Events<'_> {
        self.events_since(EventSeq(0))
    }

    /// The known events around the cursor from number `from` on, and maybe some before it. Takes no
    /// longer than these need, however long the run is.
    pub fn events_since(&self, from: EventSeq) -> Events<'_> {
        let ids = &self.branch().stretches;
        let at = self.stretch_at_cursor();
        let known = |at: usize| self.known_events(at);
        let (mut first, mut end) = (at, at);
        while first > 0
            && self.stretches.get(ids[first]).start.events > from
            && known(first - 1).is_some()
        {
            first -= 1;
        }
        while end < ids.len() && known(end).is_some() {
            end += 1;
        }
        Events::of((first..end).filter_map(known))
    }

    /// Returns which stretch of the branch the cursor is in.
    pub(super) fn stretch_at_cursor(&self) -> usize {
        let moment = self.moment();
        let starts_before = |id: &super::stretch::StretchId| {
            let start = self.stretches.get(*id).start;
            (start.happenings, start.commands) <= (moment.happenings, moment.commands)
        };
        self.branch().stretches.partition_point(starts_before).saturating_sub(1)
    }

    /// Saves what is needed to return to the cursor, before it moves away. At the end of a branch,
    /// that includes a checkpoint.
    pub(super) fn leave(&mut self) {
        if self.standing_on != self.branch().id {
            return;
        }
        if self.is_at_end() {
            self.stop_growing();
            let branch = self.branch().id;
            if self.keep.checkpoint_bytes > 0 && self.ends.iter().all(|end| end.branch != branch) {
                let (.., last) = self.last_checkpoint(&self.branch().stretches);
                let bytes = weight(&self.world, &self.metrics, Some(last));
                let checkpoint = Checkpoint::of(&mut self.world, &self.metrics);
                self.ends.push(BranchEnd { branch, checkpoint, bytes });
                self.bound();
            }
        }
        let moment = self.moment();
        self.branch_mut().cursor = moment;
    }
}

/// Replays the next recorded step of a run: a command if its turn has come, else a simulation step.
pub(super) fn repeat(world: &mut World, run: &RunLog) {
    match run.logged().get(world.run().len()) {
        Some(next) if next.happenings == world.happenings() => {
            if world.now() < next.at {
                world.run_until(next.at);
                assert_eq!(world.happenings(), next.happenings, "something new has happened");
            }
            let again = world.apply(next.command());
            assert!(again.is_ok(), "a recorded command was refused: {}", next.command());
        }
        _ => assert!(world.step(), "a run ends before its end"),
    }
}

/// The time of the next recorded step.
pub(super) fn next_at(world: &World, run: &RunLog) -> Option<VirtualTime> {
    match run.logged().get(world.run().len()) {
        Some(next) if next.happenings == world.happenings() => Some(next.at),
        _ => world.next_at(),
    }
}
