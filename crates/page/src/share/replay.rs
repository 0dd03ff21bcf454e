//! Replays the steps of a link in slices, and compares the result with the link's digests.

use std::collections::VecDeque;

use super::{Action, Digests, Gap, Origin, Run, Step};
use crate::item_loader::Loader;
use crate::session::{PageSession, Until};
use crate::text;
use ringscope_engine::base::{Error, ErrorKind, Result, VirtualTime};
use ringscope_engine::sim::{Limits, World};
use ringscope_scenario as scenario;

/// Largest number of simulation steps in a linked run, including sample data. They take a page a
/// few seconds.
const MAX_HAPPENINGS: u64 = 4 * Limits::BACKGROUND;

/// Largest size of a link's snapshot, in bytes after decompression.
const LARGEST_SNAPSHOT: usize = 16 << 20;

/// Number of simulation steps in which version 0.1 loaded a row of the sample data.
const FORMER_TURNS_PER_ROW: u64 = 38;

/// A part of a link's step.
enum Task {
    Pass(Gap),
    PassUntil(Until),
    /// Advances virtual time to this instant, unless it is there already.
    Wait(VirtualTime),
    Command(String),
    Load {
        keeps: bool,
    },
    TakeTurns(u64),
    /// Lets the loader begin to write so many rows in total.
    LoadRows(u64),
    StopLoading,
    AtCursor,
}

/// The replay of a linked run.
pub struct Replay {
    session: PageSession,
    pub(super) player: Player,
}

/// A replayed run.
pub struct Shown {
    pub stage: PageSession,
    /// A warning that the results differ from those on the page where the link was made.
    pub difference: Option<String>,
    /// A remark that the link is from an earlier version, whose results it does not contain.
    pub remark: Option<String>,
}

impl Replay {
    /// Starts a replay. `sample` is the sample data, if the run uses any.
    ///
    /// # Errors
    /// If the link does not begin with a valid cluster command.
    pub fn new(run: Run, sample: Option<String>) -> Result<Self> {
        let names = run.names.clone();
        let (world, player) = Player::new(run, sample)?;
        let mut session = PageSession::new(world);
        session.give_names(names);
        session.set_playback(false);
        Ok(Self { session, player })
    }

    /// The finished part, from 0 to 1.
    pub fn progress(&self) -> f64 {
        1.0 - self.player.tasks.len() as f64 / self.player.count.max(1) as f64
    }

    /// Continues while there is time left. Returns true once the replay is complete.
    ///
    /// # Errors
    /// If the run contains a command that no link may contain, or is too long to replay.
    pub fn go_on(&mut self, time_left: &mut dyn FnMut() -> bool) -> Result<bool> {
        self.player.go_on(&mut self.session, time_left)
    }

    /// Returns the session at the shared position, with the whole run around it.
    pub fn end(self) -> Shown {
        let Self { mut session, player } = self;
        go_to_cursor(&mut session);
        let is_old = player.differs && matches!(player.expected, Digests::Exact { .. });
        let difference = player.difference(session.world().now());
        let remark = (is_old && difference.is_none()).then(|| {
            text!("This link was created with an earlier version of Ringscope.").to_owned()
        });
        Shown { stage: session, difference, remark }
    }
}

/// Replays a run at once, in a new cluster of a session. The previous cluster stays as a branch.
///
/// # Errors
/// As [`Replay::new`] and [`Replay::go_on`]. The session then shows the previous cluster.
pub fn replay_on(session: &mut PageSession, run: Run, sample: Option<String>) -> Result<()> {
    let names = run.names.clone();
    let (world, mut player) = Player::new(run, sample)?;
    session.replace(world);
    session.give_names(names);
    player.go_on(session, &mut || true).inspect_err(|_| session.bring_back())?;
    go_to_cursor(session);
    session.mark_as_given();
    Ok(())
}

/// Replays the steps of a run in the cluster that is in the session. `look` is called at the end, and often enough
/// before that to see each event.
pub fn continue_on(
    session: &mut PageSession,
    run: Run,
    look: &mut dyn FnMut(&PageSession),
) -> Result<()> {
    let (mut player, mut calls) = (Player::of_steps(run, None), 0_u32);
    let mut time_left = || {
        calls += 1;
        !calls.is_multiple_of(8)
    };
    while !player.go_on(session, &mut time_left)? {
        look(session);
    }
    look(session);
    session.set_playback(false);
    Ok(())
}

fn go_to_cursor(session: &mut PageSession) {
    session.return_to_mark(text!("shared link"));
    session.set_playback(false);
}

/// The remaining work of a replay, and what it has found.
pub(super) struct Player {
    version: String,
    /// The digests in the link.
    expected: Digests,
    tasks: VecDeque<Task>,
    count: usize,
    /// Whether the run begins with only the data of a snapshot, without its faults and workloads.
    begins_at_rest: bool,
    sample: Option<String>,
    /// Number of simulation steps that may still run.
    pub budget: u64,
    /// Whether the replay had other digests at the cursor's position.
    differs: bool,
    /// Why the replay stopped early, if another version made the link.
    stopped_by: Option<String>,
}

impl Player {
    /// Returns the world in which a run begins, and the work that follows.
    fn new(run: Run, sample: Option<String>) -> Result<(World, Self)> {
        let (world, begins_at_rest) = match &run.origin {
            Origin::Cluster(line) => {
                let (line, _) = scenario::parse(line)?;
                let config = scenario::cluster_config(&line).ok_or_else(|| {
                    Error::invalid(text!("the link does not begin with a cluster command"))
                })?;
                (World::new(config)?, false)
            }
            Origin::Snapshot(snapshot) => {
                let opened = World::open_up_to(snapshot, LARGEST_SNAPSHOT)?;
                (opened.world, !opened.is_exact)
            }
        };
        Ok((world, Self { begins_at_rest, ..Self::of_steps(run, sample) }))
    }

    fn of_steps(run: Run, sample: Option<String>) -> Self {
        let tasks: VecDeque<Task> = match run.version == env!("CARGO_PKG_VERSION") {
            true => run.steps.into_iter().flat_map(tasks).collect(),
            false => tasks_of_other_version(&run),
        };
        Self {
            version: run.version,
            expected: run.digests,
            count: tasks.len(),
            tasks,
            begins_at_rest: false,
            sample,
            budget: MAX_HAPPENINGS,
            differs: false,
            stopped_by: None,
        }
    }

    fn go_on(
        &mut self,
        session: &mut PageSession,
        time_left: &mut dyn FnMut() -> bool,
    ) -> Result<bool> {
        while let Some(task) = self.tasks.pop_front() {
            match self.carry_out(session, task, time_left) {
                Ok(None) => {}
                Ok(Some(_)) if self.budget == 0 => {
                    return Err(Error::refused(text!(
                        "the linked history is too long to replay in a browser; ask for a snapshot \
                         file instead"
                    )));
                }
                Ok(Some(rest)) => {
                    self.tasks.push_front(rest);
                    if !time_left() {
                        return Ok(false);
                    }
                }
                // Such as `heal`, if the network partition was left out with the snapshot's faults.
                Err(error) if self.begins_at_rest && error.kind != ErrorKind::Invalid => {}
                // Another version may accept other commands. Show its run up to this point.
                Err(error) if self.version != env!("CARGO_PKG_VERSION") => {
                    self.stopped_by = Some(error.message);
                    self.tasks.clear();
                }
                Err(error) => return Err(error),
            }
        }
        Ok(true)
    }

    /// Runs one task. Returns its remaining part if the time was up.
    fn carry_out(
        &mut self,
        session: &mut PageSession,
        task: Task,
        time_left: &mut dyn FnMut() -> bool,
    ) -> Result<Option<Task>> {
        let budget = &mut self.budget;
        let mut may_continue = |cost: u64| {
            let has_time = *budget > 0 && time_left();
            *budget = budget.saturating_sub(if has_time { cost } else { 0 });
            has_time
        };
        let now = session.world().now();
        match task {
            Task::Pass(Gap::Us(us)) => {
                let until = VirtualTime(now.0.saturating_add(us).min(Limits::END.0));
                return Ok(Some(Task::PassUntil(Until::Instant(until))));
            }
            Task::Pass(Gap::Happenings(count)) => {
                let until = session.world().happenings().saturating_add(count);
                return Ok(Some(Task::PassUntil(Until::Happenings(until))));
            }
            Task::PassUntil(until) => {
                let is_reached = session.pass(until, &mut || may_continue(PageSession::AT_ONCE));
                return Ok((!is_reached).then_some(Task::PassUntil(until)));
            }
            Task::Wait(instant) if now < instant => {
                let until = Until::Instant(instant.min(Limits::END));
                return Ok(Some(Task::PassUntil(until)));
            }
            Task::Wait(_) => {}
            Task::Command(line) => run_command(session, &line)?,
            Task::Load { keeps } => {
                let loader = Loader::parse(self.sample.as_deref().unwrap_or_default())?;
                session.load(if keeps { loader.keeping_existing_items() } else { loader });
            }
            Task::TakeTurns(turns) => {
                let left = session.load_again(turns, &mut || may_continue(1));
                return Ok((left > 0).then_some(Task::TakeTurns(left)));
            }
            Task::LoadRows(rows) => {
                let is_done = session.load_rows(rows, &mut || may_continue(1));
                return Ok((!is_done).then_some(Task::LoadRows(rows)));
            }
            Task::StopLoading => session.stop_loading(),
            Task::AtCursor => {
                self.differs = !self.expected.matches(session.history());
                if !self.tasks.is_empty() {
                    session.mark(text!("shared link"));
                }
            }
        }
        Ok(None)
    }

    /// Returns the warning for a replay that ended at this time, if it needs one.
    fn difference(&self, at: VirtualTime) -> Option<String> {
        let (there, here) = (&self.version, env!("CARGO_PKG_VERSION"));
        if let Some(why) = &self.stopped_by {
            return Some(text!(
                "This link was created with Ringscope {there}. In this version ({here}), it can be \
                 replayed only up to {at}: {why}",
                there,
                here,
                at,
                why
            ));
        }
        (self.differs && matches!(self.expected, Digests::Results(_))).then(|| {
            text!(
                "This link was created with Ringscope {there}. In this version ({here}), at least \
                 one request has a different result.",
                there,
                here
            )
        })
    }
}

/// Returns the tasks of a link from another version. It has the progress of a load in turns, which
/// are simulation steps, and this version may need more or fewer of them for the same rows.
///
/// A load that was not interrupted writes all rows. Of an interrupted one, the turns of version 0.1
/// are converted to rows, in whole windows of the loader: once the rows of one window are written,
/// those of the next one are under way. Later versions need about as many turns as this one.
fn tasks_of_other_version(Run { version, steps, .. }: &Run) -> VecDeque<Task> {
    let (mut all, mut turns) = (VecDeque::new(), 0_u64);
    for (at, step) in steps.iter().enumerate() {
        match step.action {
            Action::Load(more) | Action::Fill(more) => turns = more,
            Action::GoOn(more) => turns = turns.saturating_add(more),
            _ => {}
        }
        let next = steps[at + 1..].iter().map(|step| &step.action).find(|next| {
            let is_load = matches!(next, Action::Load(_) | Action::Fill(_));
            is_load || matches!(next, Action::GoOn(_) | Action::Stop)
        });
        let rows = match next {
            Some(Action::GoOn(_) | Action::Stop) => version.starts_with("0.1.").then(|| {
                let window = Loader::WINDOW as u64;
                (turns / FORMER_TURNS_PER_ROW).next_multiple_of(window) + window
            }),
            _ => Some(u64::MAX),
        };
        all.extend(tasks(step.clone()).into_iter().map(|task| match task {
            Task::TakeTurns(turns) => rows.map_or(Task::TakeTurns(turns), Task::LoadRows),
            other => other,
        }));
    }
    all
}

fn tasks(step: Step) -> Vec<Task> {
    let gap = Task::Pass(step.gap);
    match step.action {
        Action::Line(line) => vec![gap, Task::Command(line)],
        Action::Load(turns) => vec![gap, Task::Load { keeps: false }, Task::TakeTurns(turns)],
        Action::Fill(turns) => vec![gap, Task::Load { keeps: true }, Task::TakeTurns(turns)],
        Action::GoOn(turns) => vec![gap, Task::TakeTurns(turns)],
        Action::Stop => vec![gap, Task::StopLoading],
        Action::Here => vec![gap, Task::AtCursor],
        Action::End(us) => vec![gap, Task::Wait(VirtualTime(us))],
    }
}

/// Runs a command of a link. Only commands that act on the cluster are allowed.
fn run_command(session: &mut PageSession, line: &str) -> Result<()> {
    let (read, client) = scenario::parse(line)?;
    let is_command = scenario::calls_api(&read)
        || (scenario::cluster_config(&read).is_none()
            && !scenario::script_commands(session.history(), &read, client)?.is_empty());
    if !is_command {
        return Err(Error::invalid(text!(
            "the link contains an unsupported command: “{line}”",
            line
        )));
    }
    session.act(line).map(drop)
}
