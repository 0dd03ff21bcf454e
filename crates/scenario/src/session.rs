//! Runs lines and scripts on a simulated cluster.

use std::error::Error as StdError;

use super::pages::results;
use super::schedule::{ActiveSchedule, Scheduling, scheduled_name};
use super::{Line, call, cluster_config, commands, mistakes, parse, pasted, report, travel};
use ringscope_engine::base::{
    ClientId, Duration, Error, EventSeq, RequestId, Result, SortedMap, VirtualTime,
};
use ringscope_engine::node::Answer;
use ringscope_engine::sim::{EventKind, Limits, World};
use ringscope_engine::travel::{Events, History, Keep};

/// A cluster's history, and the snapshots and settings of the script that runs on it.
#[derive(Default)]
pub struct Session {
    history: Option<History>,
    snapshots: SortedMap<String, Kept>,
    schedule: Option<ActiveSchedule>,
    /// The snapshots that the schedule took, oldest first.
    scheduled: Vec<String>,
    /// Events before this one have been shown.
    shown: EventSeq,
    shows: Shows,
    keep: Option<Keep>,
    /// Whether the events of each line are kept until they are shown, whatever `keep` says.
    prints: bool,
}

/// A snapshot, with the facts that its listing shows.
struct Kept {
    at: VirtualTime,
    items: usize,
    bytes: Vec<u8>,
}

impl Kept {
    fn of(world: &World) -> Self {
        Self { at: world.now(), items: world.summary().items, bytes: world.snapshot() }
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

    /// Saves the copies of the cluster that lines need to return to the past, for a script without
    /// such lines.
    pub(super) fn never_returns(&mut self) {
        if let Some(keep) = &mut self.keep {
            keep.checkpoint_bytes = 0;
        }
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
        goldenscript::generate(self, &pasted::marked(script))
            .map(pasted::without_marks)
            .map_err(|error| mistakes::unreadable_script(script, &error))
    }

    /// Runs one line for a client, and returns its output.
    ///
    /// # Errors
    /// If the line is impossible now. Then nothing has changed.
    pub fn execute(&mut self, line: &Line, client: ClientId) -> Result<String> {
        if let Some(config) = cluster_config(line) {
            self.begin(World::new(config)?);
            self.shown = EventSeq(0);
            return Ok(self.show_new_events());
        }
        match line {
            Line::Trace(mode) => return self.set_trace(mode),
            Line::Restore { name, table: None, at: None, .. } => return self.restore(name),
            _ => {}
        }
        let history = self.history.as_mut().ok_or_else(|| {
            Error::refused("there is no cluster yet: begin with a command such as: cluster nodes=5")
        })?;
        if self.prints {
            history.keep_since(self.shown);
        }
        if let Some(output) = travel(history, line)? {
            self.shown = history.moment().events;
            return Ok(output);
        }
        if let Some(scheduling) = Scheduling::of(line)? {
            return Ok(self.scheduling(scheduling));
        }
        let mut found = String::new();
        match line {
            Line::Run { .. } | Line::Step(_) => self.pass_time(line)?,
            Line::Snapshot(name) => {
                self.snapshots.insert(name.clone(), Kept::of(history.world()));
                self.scheduled.retain(|scheduled| scheduled != name);
                return Ok(String::new());
            }
            Line::Call { operation, input } => {
                found = call::carry_out(history, (operation, input.as_deref()), client)?;
            }
            line => {
                if let Some(report) = report::report(history, line)? {
                    return Ok(report);
                }
                let commands = commands(history, line, client)?;
                history.begin_line();
                for command in commands {
                    let began = history.apply(command)?;
                    if let Some(request) = began.filter(|_| waits(line)) {
                        history.run_while(|world| world.awaits(request) || world.archives(request));
                        found = found_by(history, line, request)?;
                    }
                }
            }
        }
        self.take_if_due();
        Ok(self.show_new_events() + &found)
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
        let kept = self.snapshots.get(&name.to_owned()).ok_or_else(|| {
            Error::not_found(format!("there is no snapshot {name:?} in this scenario"))
        })?;
        self.begin(World::restore(&kept.bytes)?);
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
                let items = report::counted(items, "item", "items");
                output += &format!("{name}: at {at}, {items}\n");
            }
        }
        output
    }

    /// Runs a `run` or `step` line, and takes the snapshots that become due on the way.
    fn pass_time(&mut self, line: &Line) -> Result<()> {
        let Some(history) = &mut self.history else { return Ok(()) };
        let end = match *line {
            Line::Run { span: Some(span), until: None, after: None } => {
                history.world().now() + span
            }
            Line::Run { span: None, until: Some(until), after: None } => VirtualTime(until.0),
            _ => return let_time_pass(history, line),
        };
        let Some(passing) = self.schedule else { return let_time_pass(history, line) };
        // The whole span is checked first, so that a refused line changes nothing.
        check_time(history, line)?;
        let ahead: Vec<VirtualTime> = passing.ahead(history, end).collect();
        for due in ahead {
            if let Some(history) = &mut self.history {
                history.run_until(due);
            }
            self.take_if_due();
        }
        let rest = Line::Run { span: None, until: Some(Duration(end.0)), after: None };
        self.history.as_mut().map_or(Ok(()), |history| let_time_pass(history, &rest))
    }

    /// Takes a snapshot if one is due, and deletes the oldest scheduled ones that are too many.
    fn take_if_due(&mut self) {
        let (Some(history), Some(passing)) = (&self.history, &mut self.schedule) else { return };
        let Some(due) = passing.due(history) else { return };
        let name =
            scheduled_name(due, history, |name| self.snapshots.contains_key(&name.to_owned()));
        self.snapshots.insert(name.clone(), Kept::of(history.world()));
        self.scheduled.push(name);
        let too_many = self.scheduled.len().saturating_sub(passing.schedule.keep.into());
        for name in self.scheduled.drain(..too_many) {
            self.snapshots.remove(&name);
        }
    }

    fn show_new_events(&mut self) -> String {
        let Some(history) = &self.history else { return String::new() };
        let end = history.moment().events;
        let from = std::mem::replace(&mut self.shown, end);
        let events = history.events_since(from);
        let new = events.since(from).take_while(|event| event.seq < end);
        match self.shows {
            Shows::News => report::lines(new.filter(|event| !event.kind.is_routine())),
            Shows::All => report::lines(new),
            // Answers to workloads would be too many. The line `workloads` sums them up.
            Shows::Answers => report::lines(new.filter(|event| match event.kind {
                EventKind::Answered { client, .. } => {
                    client.workload().is_none() && !client.is_service()
                }
                EventKind::Archived { .. } | EventKind::Replicated(_) => true,
                _ => false,
            })),
        }
    }
}

fn waits(line: &Line) -> bool {
    match line {
        Line::Put { wait, .. }
        | Line::Get { wait, .. }
        | Line::Delete { wait, .. }
        | Line::Update { wait, .. }
        | Line::Query { wait, .. }
        | Line::Scan { wait, .. }
        | Line::Search { wait, .. }
        | Line::Backup { wait, .. }
        | Line::Restore { wait, .. }
        | Line::Ask { wait, .. } => wait.unwrap_or(true),
        _ => false,
    }
}

/// Writes the items that a `query`, `scan` or `search` returned; nothing for other lines.
fn found_by(history: &History, line: &Line, request: RequestId) -> Result<String> {
    if !matches!(line, Line::Query { .. } | Line::Scan { .. } | Line::Search { .. }) {
        return Ok(String::new());
    }
    let (events, now) = (history.events(), history.moment().events);
    let mut happened = events.iter().rev().filter(|event| event.seq < now);
    let page = happened.find_map(|event| match &event.kind {
        EventKind::Answered { request: of, answer: Answer::Page(page), .. } if *of == request => {
            Some(page)
        }
        _ => None,
    });
    page.map_or(Ok(String::new()), |page| results(line, page))
}

/// Runs a `run` or `step` line. Other lines take no time.
///
/// # Errors
/// If the line names more than one end, a time in the past, or too long a span.
pub fn let_time_pass(history: &mut History, line: &Line) -> Result<()> {
    check_time(history, line)?;
    let now = history.world().now();
    match *line {
        Line::Run { span: None, until: None, after: None } => {
            history.run_while(|world| !world.is_idle());
        }
        Line::Run { span: Some(span), until: None, after: None } => history.run_until(now + span),
        Line::Run { span: None, until: None, after: Some(end) } => {
            history.run_while(|world| world.trace().end() < EventSeq(end) && !world.is_idle());
        }
        Line::Run { span: None, until: Some(until), after: None } => {
            if until.0 < now.0 {
                return Err(Error::refused(format!(
                    "{until} is in the past, the time is {now}: use goto {until} to go back"
                )));
            }
            history.run_until(VirtualTime(until.0));
        }
        Line::Run { .. } => {
            return Err(Error::invalid("give only one of a duration, until= and after="));
        }
        Line::Step(count) => {
            let _ = (0..count.unwrap_or(1)).all(|_| history.step());
        }
        _ => {}
    }
    Ok(())
}

/// Refuses a line that would exceed the end of virtual time or the number of steps that one line
/// may take.
fn check_time(history: &History, line: &Line) -> Result<()> {
    let now = history.world().now();
    if let Line::Run { span, until, .. } = line {
        let span_end = span.map(|span| now + span);
        let end = span_end.max(until.map(|until| VirtualTime(until.0)));
        if end > Some(Limits::END) {
            return Err(Error::refused(format!("virtual time ends at {}", Limits::END)));
        }
        // Without a given end, the run lasts until the last workload ends, if there is one.
        let end = end.or(history.world().workloads_end());
        let most = Limits::BACKGROUND;
        let background = |end: VirtualTime| history.world().background_in(end.since(now));
        if end.is_some_and(|end| background(end) > most) {
            return Err(Error::refused(format!(
                "gossip, anti-entropy and workloads would take more than {most} simulation steps \
                 until then: run for a shorter time, or reduce them"
            )));
        }
    }
    if let Line::Step(Some(count)) = line
        && *count > Limits::BACKGROUND
    {
        let most = Limits::BACKGROUND;
        return Err(Error::refused(format!(
            "step {count} is too many: at most {most} steps at a time"
        )));
    }
    Ok(())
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
        let client = parse::client_of(context.prefix.as_deref())?;
        Ok(self.execute(&parse::understand(&pasted::command(command))?, client)?)
    }
}
