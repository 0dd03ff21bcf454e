//! Runs lines and scripts on a simulated cluster.

mod call;
mod printout;
mod snapshots;
mod time;
mod travel;

pub use printout::Printout;
pub use snapshots::{ActiveSchedule, Schedule, Scheduling, scheduled_name};
pub use time::{let_time_pass, pass_time};
pub use travel::{comparison, travel};

use std::collections::BTreeMap;
use std::error::Error as StdError;

use crate::interpret::{NO_INPUT, cluster_config, commands};
use crate::report::{report, results};
use crate::why::explain;
use ringscope_engine::base::{ClientId, Error, EventSeq, RequestId, Result, VirtualTime, counted};
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::{Event, EventKind, World};
use ringscope_engine::travel::{Budget, Events, Goal, History, Keep, Wait};
use ringscope_syntax::{
    Line, marked, script_line, unreadable_script, wait_argument, without_marks,
};
use time::goal_of;

/// A cluster's history, and the snapshots and settings of the script that runs on it.
#[derive(Default)]
pub struct Session {
    history: Option<History>,
    snapshots: BTreeMap<String, Kept>,
    schedule: Option<ActiveSchedule>,
    /// The snapshots that the schedule took, oldest first.
    scheduled: Vec<String>,
    /// Events before this one have been shown.
    shown: EventSeq,
    shows: Shows,
    keep: Option<Keep>,
    /// Whether the events of each line are kept until they are shown, whatever `keep` says.
    prints: bool,
    /// The work that each line may do.
    budget: Budget,
}

/// A snapshot, with the facts that its listing shows.
struct Kept {
    at: VirtualTime,
    items: usize,
    world: World,
}

impl Kept {
    fn of(world: &World) -> Self {
        let (world, summary) = world.snapshot_in_memory();
        Self { at: summary.at, items: summary.items, world }
    }
}

/// Which events are shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Shows {
    Answers,
    /// All except routine events.
    #[default]
    News,
    All,
}

impl Session {
    /// Creates a session that keeps at most this much of its run. Other sessions keep every event.
    pub fn keeping(keep: Keep) -> Self {
        Self { keep: Some(keep), ..Self::default() }
    }

    /// Creates a session for a script that is printed. It shows every event, and then keeps it only
    /// for a while, so that a long script needs little memory.
    pub fn printing() -> Self {
        Self { keep: Some(Keep::SCRIPT), prints: true, ..Self::default() }
    }

    /// Changes the work that each line may do.
    pub fn with_budget(self, budget: Budget) -> Self {
        Self { budget, ..self }
    }

    /// Returns the world at the cursor, if there is a cluster.
    pub fn world(&self) -> Option<&World> {
        self.history.as_ref().map(History::world)
    }

    /// Returns the run with its branches, if there is a cluster.
    pub fn history(&self) -> Option<&History> {
        self.history.as_ref()
    }

    /// Returns the same for changes, such as moving the cursor.
    pub fn history_mut(&mut self) -> Option<&mut History> {
        self.history.as_mut()
    }

    /// Returns every event of the present branch.
    pub fn events(&self) -> Events<'_> {
        self.history.as_ref().map(History::events).unwrap_or_default()
    }

    /// Continues with another world. Only its events from now on are shown.
    pub fn begin(&mut self, world: World) {
        self.shown = world.trace().end();
        match &mut self.history {
            Some(history) => history.begin(world),
            None => {
                let keep = self.keep.unwrap_or(Keep::ALL_EVENTS);
                self.history = Some(History::new(world, keep));
            }
        }
    }

    /// Returns the world at the cursor, and deletes the run. Snapshots are kept.
    pub fn end(&mut self) -> Option<World> {
        self.history.take().map(History::into_world)
    }

    /// Runs a whole script, with or without expected output in it, and returns it with its actual
    /// output.
    ///
    /// # Errors
    /// If a line cannot be read, or fails without a `!` before it.
    pub fn run_script(&mut self, script: &str) -> Result<String> {
        run_whole(self, script)
    }

    /// Runs one line for a client, and returns its output. If the line stops before its end, the
    /// output says why, and what still waits.
    ///
    /// # Errors
    /// If the line is impossible now. Then nothing has changed.
    pub fn execute(&mut self, line: &Line, client: ClientId) -> Result<String> {
        if let Some(config) = cluster_config(line) {
            config.layout.check_commas()?;
            self.begin(World::new(config)?);
            self.shown = EventSeq(0);
            return Ok(self.show_new_events());
        }
        match line {
            Line::Trace(mode) => return self.set_trace(mode),
            Line::Help(command) if self.history.is_none() => {
                return ringscope_syntax::help(command.as_deref());
            }
            Line::Restore { name, table: None, at: None, .. } => return self.restore(name),
            _ => {}
        }
        let history = self.history.as_mut().ok_or_else(|| {
            Error::refused("there is no cluster yet: begin with a command such as: cluster nodes=5")
        })?;
        if self.prints {
            history.keep_since(self.shown);
        }
        let output = match line {
            Line::Compare { one, other } => Some(comparison(&history.compare([one, other])?)),
            _ => travel(history, line)?,
        };
        if let Some(output) = output {
            self.shown = history.moment().events;
            return Ok(output);
        }
        if let Some(scheduling) = Scheduling::of(line)? {
            return Ok(self.scheduling(scheduling));
        }
        let found = match line {
            Line::Snapshot(name) => {
                self.snapshots.insert(name.clone(), Kept::of(history.world()));
                self.scheduled.retain(|scheduled| scheduled != name);
                return Ok(String::new());
            }
            Line::Why(request) => {
                return Ok(explain(history, request.map(RequestId))?.report(history));
            }
            Line::Call { operation, input, .. } if line.waits() => {
                let input = input.as_deref().unwrap_or(NO_INPUT);
                call::carry_out(history, operation, input, client, self.budget.clone())?
            }
            line => {
                if let Some(report) = report(history, line)? {
                    return Ok(report);
                }
                match self.begin_wait(line, client)? {
                    Some(wait) => self.finish_wait(wait, line)?,
                    None => String::new(),
                }
            }
        };
        self.take_if_due();
        Ok(self.show_new_events() + &found)
    }

    /// Carries out the engine's commands of a line, and returns its wait, if it has one. For callers
    /// that wait in parts.
    ///
    /// # Errors
    /// If the line is impossible now. Then nothing has changed.
    pub fn begin_wait(&mut self, line: &Line, client: ClientId) -> Result<Option<Wait>> {
        let Some(history) = &mut self.history else { return Ok(None) };
        let mut goal = goal_of(history.world(), line)?;
        if goal.is_none() {
            let commands = commands(history, line, client)?;
            history.begin_line();
            for command in commands {
                let began = history.apply(command)?;
                goal = began
                    .filter(|_| wait_argument(line) == Some(true))
                    .map(Goal::Completed)
                    .or(goal);
            }
            if matches!(line, Line::Fill { .. }) && line.waits() {
                goal = Some(Goal::Filled);
            }
        }
        Ok(goal.map(|goal| Wait::new(goal, history.world()).with_budget(self.budget.clone())))
    }

    fn set_trace(&mut self, mode: &str) -> Result<String> {
        self.shows = match mode {
            "on" => Shows::News,
            "off" => Shows::Answers,
            "all" => Shows::All,
            _ => return Err(Error::invalid("the trace is on, off or all")),
        };
        Ok(String::new())
    }

    fn restore(&mut self, name: &str) -> Result<String> {
        let missing = || Error::not_found(format!("there is no snapshot {name:?}"));
        let kept = self.snapshots.get(name).ok_or_else(missing)?;
        self.begin(kept.world.clone());
        Ok(String::new())
    }

    /// Sets or ends the schedule, or lists it with all snapshots.
    fn scheduling(&mut self, scheduling: Scheduling) -> String {
        let Some(history) = &self.history else { return String::new() };
        if let Scheduling::Set(schedule) = scheduling {
            if schedule.is_none() {
                // Snapshots of an ended schedule are kept, and a new schedule does not delete them.
                self.scheduled.clear();
            }
            self.schedule = schedule.map(|schedule| ActiveSchedule::begin(schedule, history));
        }
        let mut output = match &self.schedule {
            Some(passing) => passing.schedule.words() + "\n",
            None => "no schedule\n".to_owned(),
        };
        if scheduling == Scheduling::Ask {
            for (name, Kept { at, items, .. }) in self.snapshots.iter() {
                let items = counted(items, "item");
                output += &format!("{name}: at {at}, {items}\n");
            }
        }
        output
    }

    /// Waits for a line, and takes the snapshots that become due on the way. Returns the items that
    /// the line has found, or why it has stopped early.
    fn finish_wait(&mut self, mut wait: Wait, line: &Line) -> Result<String> {
        let goal = wait.goal().clone();
        let snapshots: Vec<VirtualTime> = match (&goal, self.schedule.zip(self.history.as_ref())) {
            (Goal::Time(end), Some((schedule, history))) => schedule.ahead(history, *end).collect(),
            _ => Vec::new(),
        };
        for stage in snapshots.into_iter().map(Goal::Time).chain([goal]) {
            wait.set_goal(stage);
            if let Some(report) = self.history.as_mut().and_then(|history| wait.finish(history)) {
                return Ok(report);
            }
            self.take_if_due();
        }
        match (wait.goal(), &self.history) {
            (Goal::Completed(request), Some(history)) => found_by(history, line, *request),
            (Goal::Filled, Some(history)) => history.world().fill_result().map(|()| String::new()),
            _ => Ok(String::new()),
        }
    }

    /// Takes a snapshot if one is due, and deletes the oldest scheduled ones that are too many.
    fn take_if_due(&mut self) {
        let (Some(history), Some(passing)) = (&self.history, &mut self.schedule) else { return };
        let Some(due) = passing.due(history) else { return };
        let name = scheduled_name(due, history, |name| self.snapshots.contains_key(name));
        self.snapshots.insert(name.clone(), Kept::of(history.world()));
        self.scheduled.push(name);
        let too_many = self.scheduled.len().saturating_sub(passing.schedule.keep.into());
        for name in self.scheduled.drain(..too_many) {
            self.snapshots.remove(&name);
        }
    }

    /// Returns the events since the last call or line, as far as `trace` shows them.
    pub fn show_new_events(&mut self) -> String {
        let Some(history) = &self.history else { return String::new() };
        let end = history.moment().events;
        let from = std::mem::replace(&mut self.shown, end);
        let events = history.events_since(from);
        let new = events.since(from).take_while(|event| event.seq < end);
        match self.shows {
            Shows::News => event_lines(new.filter(|event| !event.kind.is_routine())),
            Shows::All => event_lines(new),
            // Answers to workloads would be too many. The line `workloads` sums them up.
            Shows::Answers => event_lines(new.filter(|event| match event.kind {
                EventKind::Answered { client, .. } => {
                    client.workload().is_none() && !client.is_service()
                }
                EventKind::Archived { .. } | EventKind::Replicated(_) => true,
                _ => false,
            })),
        }
    }
}

fn run_whole(runner: &mut impl goldenscript::Runner, script: &str) -> Result<String> {
    let output = goldenscript::generate(runner, &marked(script));
    output.map(without_marks).map_err(|error| unreadable_script(script, &error))
}

/// Writes events, one per line. A message is shown when it arrives, with the time that it took, not
/// when it is sent.
fn event_lines<'a>(events: impl Iterator<Item = &'a Event>) -> String {
    let shown = events.filter(|event| !matches!(event.kind, EventKind::Sent { .. }));
    shown.map(|event| format!("{event}\n")).collect()
}

/// Writes the items that a `query`, `scan` or `search` returned; nothing for other lines.
fn found_by(history: &History, line: &Line, request: RequestId) -> Result<String> {
    if !matches!(line, Line::Query { .. } | Line::Scan { .. } | Line::Search { .. }) {
        return Ok(String::new());
    }
    match answer_to(history, request) {
        Some(Answer::Page(page)) => results(line, page),
        _ => Ok(String::new()),
    }
}

/// Returns the response to a request, if it is in the trace before the cursor.
fn answer_to(history: &History, request: RequestId) -> Option<&Answer> {
    let now = history.moment().events;
    let mut happened = history.events().iter().rev().filter(|event| event.seq < now);
    happened.find_map(|event| match &event.kind {
        EventKind::Answered { request: of, answer, .. } if *of == request => Some(answer),
        _ => None,
    })
}

/// Runs the lines of a script. They are parsed here and not by `goldenscript`, so that a `!` line
/// shows the same error messages as the page.
impl goldenscript::Runner for Session {
    type Command = goldenscript::Command;

    fn run(
        &mut self,
        command: &goldenscript::Command,
        context: &goldenscript::Context,
    ) -> std::result::Result<String, Box<dyn StdError>> {
        let (line, client) = script_line(command, context)?;
        // A script that begins with a table, as those of `ringscope import` do, gets the default cluster.
        if self.history.is_none()
            && !context.fail
            && matches!(line, Line::Table { .. } | Line::Call { .. })
        {
            let (cluster, _) = crate::parse("cluster")?;
            self.execute(&cluster, client)?;
        }
        Ok(self.execute(&line, client)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_that_begins_with_a_table_needs_no_line_for_its_cluster() {
        let script = "table T id\nput T k\n---\n";
        let output = |script: &str| Session::default().run_script(script).expect(script);
        assert!(output(&format!("(cluster)\n{script}")).ends_with(&output(script)));
    }

    #[test]
    fn a_script_with_escapes_of_json_and_a_hash_in_a_key_is_printed_as_it_was_written() {
        let script = "cluster\nput T k#1 '{\"a\":\"\\u00e9\\/\\\\n\"}' # \\b\nget T 'k#1'\n---\n";
        let output = Session::default().run_script(script).expect("the lines are valid");
        assert!(output.starts_with(script), "{output}");
        assert!(output.contains(r#""a":"é/\n""#), "{output}");
        let error = Session::default().run_script("put T k '\\u00e9\n").expect_err("no end");
        assert!(error.message.contains(r"'\u00e9"), "{error}");
    }
}
