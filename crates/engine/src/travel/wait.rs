//! Lets time pass for a command, so that the command always ends.
//!
//! A wait ends at its goal, when its [`Budget`] is spent, or when the cluster will not become idle
//! because it makes no progress. On the way it skips long spans in which nothing is due:
//!
//! ```text
//!   run 30d   ├─ nothing changes ─┤ background work is suspended ├─ it runs again ─┤
//!                 settling time                                     settling time
//! ```
//!
//! So everything is repaired before the suspension, and swept after it. The suspension is a command
//! of the run: a replay needs none of the decisions that are made here.

use super::{Budget, Timeline};
use crate::base::{Duration, EventSeq, RequestId, VirtualTime, earliest};
use crate::sim::{Limits, World};

/// Time between two looks at the cluster: at first, and then as a part of its settling time.
const FIRST_LOOK: Duration = Duration::from_ms(15_000);
const LOOKS_PER_SETTLING: u64 = 4;
/// Request timeouts without progress after which a wait gives up. The longest pause between two
/// attempts of a transaction lasts 24 timeouts.
const TIMEOUTS_WITHOUT_PROGRESS: u64 = 64;
/// The work, as a [`Budget`] counts it, that anti-entropy gets for differences that it may never
/// repair, because a node is down.
const WORK_FOR_REPAIRS: u64 = 500_000;
/// Up to this work, a suspension ends when the next item expires. After that, items are swept
/// together at its end: there may be thousands of such times.
const WORK_FOR_EXPIRY: u64 = 100_000;
/// The work from which a wait in a hurry suspends background work.
const WORK_IN_A_HURRY: u64 = 50_000;

/// The end of a wait.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Goal {
    /// Only background work is left, and the ring has no change left.
    Idle,
    /// The same, or the trace has this many events.
    Events(EventSeq),
    /// Everything up to and including this time has happened.
    Time(VirtualTime),
    Steps(u64),
    /// This request has its response and, if it is a backup or a restore, is complete.
    Completed(RequestId),
    /// These requests have their responses.
    Answered(Vec<RequestId>),
    /// At most this many requests have no response.
    Outstanding(usize),
    /// No `fill` is in progress.
    Filled,
}

/// The result of a part of a wait.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Waited {
    Done,
    /// The caller has no time left. The wait can be continued.
    Paused,
    /// The goal was not reached. The lines say why, and what still waits.
    Stopped(String),
}

/// A wait in progress.
#[derive(Clone, Debug)]
pub struct Wait {
    goal: Goal,
    budget: Budget,
    /// Background work is suspended only if the wait would otherwise take more work than this.
    work_in_full: u64,
    has_suspended: bool,
    /// Whether other clients have used the cluster during the wait.
    is_shared: bool,
    next_look: VirtualTime,
    /// The time of the last look, and the work until then.
    looked: (VirtualTime, u64),
    quiet: Option<Quiet>,
}

/// A span without progress, up to the last look.
#[derive(Clone, Copy, Debug)]
struct Quiet {
    progress_mark: u64,
    since: VirtualTime,
    work_before: u64,
    /// `None` until it is needed.
    repair_time: Option<Duration>,
}

impl Wait {
    /// Number of steps after which a wait can be paused.
    pub const STEPS_AT_ONCE: u32 = Budget::MEASURE_EVERY;

    /// Begins a wait at the present time of a world.
    pub fn new(goal: Goal, world: &World) -> Self {
        let may_be_long = matches!(goal, Goal::Idle | Goal::Events(_) | Goal::Time(_));
        Self {
            goal,
            budget: Budget::default(),
            work_in_full: Limits::BACKGROUND,
            has_suspended: false,
            is_shared: false,
            next_look: if may_be_long { world.now() + FIRST_LOOK } else { VirtualTime(u64::MAX) },
            looked: (world.now(), 0),
            quiet: None,
        }
    }

    pub fn with_budget(self, budget: Budget) -> Self {
        Self { budget, ..self }
    }

    /// Suspends background work in shorter spans too, for callers that show none of it.
    pub fn in_a_hurry(self) -> Self {
        Self { work_in_full: WORK_IN_A_HURRY, ..self }
    }

    pub fn goal(&self) -> &Goal {
        &self.goal
    }

    /// Changes the goal. The work so far still counts.
    pub fn set_goal(&mut self, goal: Goal) {
        self.goal = goal;
    }

    /// Whether it has suspended background work.
    pub fn has_suspended(&self) -> bool {
        self.has_suspended
    }

    /// Takes into account that other clients have used the cluster since the wait was paused. Their
    /// work does not count, and their writes do not prevent a suspension.
    pub fn share(&mut self) {
        self.is_shared = true;
        self.budget.skip_unmeasured();
    }

    /// Waits to the end. Returns the lines of [`Waited::Stopped`], if it does not reach its goal.
    pub fn finish(&mut self, timeline: &mut dyn Timeline) -> Option<String> {
        match self.go_on(timeline, &mut || true) {
            Waited::Stopped(report) => Some(report),
            Waited::Done | Waited::Paused => None,
        }
    }

    /// Continues as long as the caller has time left.
    pub fn go_on(
        &mut self,
        timeline: &mut dyn Timeline,
        time_left: &mut dyn FnMut() -> bool,
    ) -> Waited {
        while !self.is_reached(timeline) {
            if self.budget.is_spent() {
                return Waited::Stopped(self.budget.report(timeline.world()));
            }
            let steps = self.take_steps(timeline);
            if steps == 0 {
                break;
            }
            let may_pause = self.budget.count_steps(steps, timeline.world());
            if timeline.world().now() >= self.next_look
                && !self.is_reached(timeline)
                && let Some(report) = self.look(timeline)
            {
                return Waited::Stopped(report);
            }
            if may_pause && !time_left() {
                return Waited::Paused;
            }
        }
        if let Goal::Time(end) = self.goal {
            timeline.run_until(end);
        }
        Waited::Done
    }

    /// Takes a step, or several if nothing has to be decided between them. Returns their number.
    fn take_steps(&self, timeline: &mut dyn Timeline) -> u64 {
        let before = |at: VirtualTime| VirtualTime(at.0.saturating_sub(1));
        let end = match self.goal {
            _ if !timeline.is_open() => None,
            Goal::Time(end) => Some(end.min(before(self.next_look))),
            _ => None,
        };
        match end.map_or(0, |end| timeline.steps_until(end, self.budget.unmeasured_steps())) {
            0 => timeline.step().into(),
            steps => steps,
        }
    }

    fn is_reached(&self, timeline: &dyn Timeline) -> bool {
        let world = timeline.world();
        match &self.goal {
            Goal::Idle => world.is_settled(),
            Goal::Events(end) => world.trace().end() >= *end || world.is_settled(),
            Goal::Time(end) => timeline.next_at().is_none_or(|at| at > *end),
            Goal::Steps(count) => self.budget.steps() >= *count,
            Goal::Completed(request) => !world.awaits(*request) && !world.archives(*request),
            Goal::Answered(requests) => !requests.iter().any(|request| world.awaits(*request)),
            Goal::Filled => world.fill_in_progress().is_none(),
            Goal::Outstanding(count) => world.outstanding_count() <= *count,
        }
    }

    /// Suspends background work if the cluster is at rest and the next thing is due much later.
    /// Returns a report if nothing is due at all, and the cluster makes no progress.
    fn look(&mut self, timeline: &mut dyn Timeline) -> Option<String> {
        let world = timeline.world();
        let (now, settling, work) =
            (world.now(), world.settling_time(), self.budget.measure(world));
        let (before, work_before) = std::mem::replace(&mut self.looked, (now, work));
        self.next_look = now + Duration(settling.0 / LOOKS_PER_SETTLING);
        if !timeline.is_open() || world.has_workload() || world.is_suspended() {
            self.quiet = None;
            return None;
        }
        let end = if let Goal::Time(end) = self.goal { Some(end) } else { None };
        let Some(due) = earliest([world.next_due(), end]) else {
            return self.give_up_if_stuck(world, settling);
        };
        let until = VirtualTime(due.0.saturating_sub(settling.0)).min(Limits::END);
        let looks_ahead = until.since(now).0 / now.since(before).0.max(1);
        let expected = work.saturating_add((work - work_before).saturating_mul(looks_ahead));
        let is_long =
            until > self.next_look && (self.has_suspended || expected > self.work_in_full);
        if is_long && self.is_at_rest(world, settling) {
            let sweep = world.next_sweep(work < WORK_FOR_EXPIRY);
            let until = sweep.map_or(until, |sweep| sweep.min(until));
            if until > self.next_look {
                timeline.suspend(until);
                (self.has_suspended, self.quiet) = (true, None);
            }
        }
        self.looked.1 = self.budget.spent();
        None
    }

    fn give_up_if_stuck(&mut self, world: &World, settling: Duration) -> Option<String> {
        let patience = (2 * settling.0).max(TIMEOUTS_WITHOUT_PROGRESS * world.config().timeout.0);
        let quiet = world.now().since(self.watch(world).since);
        (quiet.0 >= patience).then(|| {
            let (now, quiet, unfinished) = (world.now(), quiet.readable(), world.unfinished());
            format!("stopped at {now}: no progress for {quiet}\n{unfinished}")
        })
    }

    /// Whether background work has had the time to do all that it can.
    fn is_at_rest(&mut self, world: &World, settling: Duration) -> bool {
        let mut quiet = self.watch(world);
        let span = world.now().since(quiet.since);
        if span < settling || world.is_archiving() {
            return false;
        }
        let repair_time = *quiet.repair_time.get_or_insert_with(|| world.repair_time());
        self.quiet = Some(quiet);
        span >= repair_time || self.budget.spent() - quiet.work_before >= WORK_FOR_REPAIRS
    }

    /// Returns the span without progress that ends now.
    fn watch(&mut self, world: &World) -> Quiet {
        self.budget.count_reading(world);
        let progress_mark = world.progress_mark();
        let ignores_writes = self.is_shared && !world.is_changing();
        let quiet = self.quiet.filter(|it| it.progress_mark == progress_mark || ignores_writes);
        let (since, work_before) = (world.now(), self.budget.spent());
        *self.quiet.insert(quiet.unwrap_or(Quiet {
            progress_mark,
            since,
            work_before,
            repair_time: None,
        }))
    }
}
