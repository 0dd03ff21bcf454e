//! Restores the acknowledged state of a cluster from a snapshot and a log.
//!
//! | the file was written by | the restored cluster |
//! |---|---|
//! | this version of the engine | continues bit for bit |
//! | another version, with results in the log (since format 2) | has the results, and is at rest |
//! | another version, without results (format 1) | has the effects of running the commands again, and is at rest |
//!
//! A replay shows which version wrote a file: if it differs from the log, it is discarded. It is
//! the same if each entry comes between the same steps of the simulation, with the same results.
//!
//! Caveats: a cluster at rest has no faults, workloads, messages in flight or scheduled commands.
//! Without results, the commands run one after the other on a healthy cluster. Then every write
//! succeeds that has succeeded before, but of two concurrent writes, the other one may win.

use std::mem::take;

use super::super::pace;
use super::damaged;
use super::log::{Content, LoggedCommand};
use crate::serve::pace::without_gossip;
use ringscope_dynamodb::awaits_any;
use ringscope_engine::base::{Date, Duration, RequestId, Result, VirtualTime};
use ringscope_engine::protocol::{Modes, Switch, Timestamps};
use ringscope_engine::ring::{Change, OperatorRequest};
use ringscope_engine::sim::{
    Archiving, Calendar, ClusterConfig, Command, Routing, Source, TraceMode, World,
    read_acknowledged, write_acknowledged,
};

/// Time in which a cluster repeats the background work that a log has no results of.
const SETTLING: Duration = Duration::from_ms(60_000);

/// The world of a state file, and a notice for the user if the world is not complete.
pub struct Replayed {
    pub world: World,
    pub notice: Option<String>,
}

/// Replays the log of a file with this format on its snapshot.
///
/// # Errors
/// If either is damaged.
pub fn replay(snapshot: &[u8], log: &[LoggedCommand<'_>], format: usize) -> Result<Replayed> {
    let opened = World::open(snapshot)?;
    if opened.is_exact
        && let Some(world) = exactly(opened.world, log)
    {
        return Ok(Replayed { world, notice: None });
    }
    let opened = World::open_at_rest(snapshot)?;
    let (notice, engine) = (opened.notice(), opened.engine.clone());
    let mut world = match format {
        1 => in_order(opened.world, log)?,
        _ => by_results(opened.world, log, format > 2)?,
    };
    if ["0.1.", "0.2."].iter().any(|version| engine.starts_with(version)) {
        replace_former_defaults(&mut world)?;
    }
    world.trace_from_here(TraceMode::Answers);
    Ok(Replayed { world, notice })
}

/// Gives a cluster of the versions before 0.3 the server's timestamps and routing, unless others than
/// their defaults were chosen.
fn replace_former_defaults(world: &mut World) -> Result<()> {
    let ClusterConfig { modes, routing, .. } = *world.config();
    let served = world.config().for_endpoint();
    if modes.timestamps == Timestamps::Wall {
        world.apply(Command::SetModes(Modes { timestamps: served.modes.timestamps, ..modes }))?;
    }
    if routing == Routing::RoundRobin {
        world.apply(Command::SetRouting(served.routing))?;
    }
    Ok(())
}

/// Repeats the run. Returns `None` if it differs from the log.
fn exactly(mut world: World, log: &[LoggedCommand<'_>]) -> Option<World> {
    world.trace_from_here(TraceMode::Answers);
    world.collect_acknowledged();
    let (mut begun, mut taken) = (Vec::new(), Vec::new());
    for LoggedCommand { happenings, at, content } in log {
        world.run_steps(*happenings);
        if world.now() > *at || world.next_at().is_some_and(|next| next < *at) {
            return None;
        }
        if world.now() < *at {
            world.run_until(*at);
        }
        match content {
            Content::Reached => {}
            // A command that was refused is refused again.
            Content::Command(command) => {
                begun.extend(world.apply(command.decode().ok()?).ok().flatten());
            }
            Content::Writes(writes) => {
                if write_acknowledged(&world.take_acknowledged()) != *writes {
                    return None;
                }
            }
            Content::Background(results) => {
                if write_acknowledged(&world.take_background()) != *results {
                    return None;
                }
            }
        }
        taken = world.take_events(taken);
    }
    finish(&mut world, &begun);
    Some(world)
}

/// Lets time pass until these requests have their answers.
fn finish(world: &mut World, requests: &[RequestId]) {
    let mut done = 0;
    while awaits_any(world, requests, &mut done) && world.step() {}
    world.take_events(Vec::new());
}

/// Runs the commands that define the cluster and its tables, and takes the tables' contents from
/// the results. `has_background`: whether these include replicated writes and deletions by TTL.
fn by_results(mut world: World, log: &[LoggedCommand<'_>], has_background: bool) -> Result<World> {
    let read = |bytes| {
        read_acknowledged(bytes).ok_or_else(|| damaged("a result in its log cannot be read"))
    };
    let mut background = has_background.then(Vec::new);
    let (mut writes, mut now) = (Vec::new(), world.date());
    let mut dates = Dates::of(log);
    // The servers that log background work keep a date of their own, also where they do not log it.
    if let Some(first) = log.first().filter(|_| has_background && !dates.will_be_set) {
        dates.set(first.at, now, false);
    }
    let mut scheduled: Vec<(VirtualTime, Command)> = Vec::new();
    for LoggedCommand { at, content, .. } in log {
        let due = scheduled.extract_if(.., |(due, _)| *due <= *at);
        let mut commands: Vec<_> =
            due.map(|(due, command)| (dates.date(due, now), command)).collect();
        now = now.max(dates.date(*at, now));
        match content {
            Content::Reached => {}
            Content::Writes(bytes) => writes.extend(read(bytes)?),
            Content::Background(bytes) => background.get_or_insert_default().extend(read(bytes)?),
            Content::Command(command) if command.is_request() => {}
            Content::Command(command) => match command.decode()? {
                Command::Schedule { at, command } => scheduled.push((at, *command)),
                Command::SetDate { date, stands } => dates.set(*at, date, stands),
                Command::DefineTable(schema) => {
                    now = now.max(schema.settings.created);
                    commands.push((now, Command::DefineTable(schema)));
                }
                command => commands.push((now, command)),
            },
        }
        for (at, command) in commands.into_iter().filter(|(_, command)| shapes(command)) {
            world = world.amended_with(at, take(&mut writes), background.as_mut().map(take))?;
            reshape(&mut world, command);
        }
    }
    settled(world.amended_with(now, writes, background)?)
}

/// Runs a command that defines the cluster or its tables, to its end.
fn reshape(world: &mut World, command: Command) {
    let command = without_items(world, command);
    // Later commands and results must not find the date ahead of their own.
    let finish = |world: &mut World| {
        if !world.is_idle() {
            carry_out(world, Command::SetDate { date: world.date(), stands: true });
            world.run_until_idle();
        }
    };
    // A backup, and the regions that stay, need the writes of all regions.
    let copies = matches!(command, Command::Archive(_) | Command::Replicate(..));
    if copies && world.replication().is_some() {
        finish(world);
    }
    let takes_time = matches!(command, Command::Archive(_) | Command::ChangeTopology(_));
    carry_out(world, command);
    if takes_time {
        finish(world);
    }
}

/// Finishes the replication between regions, and deletes the items that have just expired. A
/// cluster that has been stopped for a while does so in [`pace::wake_up`], at today's date.
fn settled(mut world: World) -> Result<World> {
    if pace::date().since(world.date()) < SETTLING {
        world.apply(Command::SetDate { date: world.date(), stands: true })?;
        pace::sleep(SETTLING, &mut world)?;
    }
    Ok(world)
}

/// The dates at the virtual times of a log.
#[derive(Default)]
struct Dates {
    /// Its times count from `first_set`. A calendar cannot go back, and virtual time may be far
    /// ahead of the date.
    calendar: Calendar,
    /// The time at which the log has set the date for the first time, if it has so far.
    first_set: Option<VirtualTime>,
    /// Whether it does at any point.
    will_be_set: bool,
}

impl Dates {
    fn of(log: &[LoggedCommand<'_>]) -> Self {
        let sets = |entry: &LoggedCommand<'_>| match &entry.content {
            Content::Command(command) if !command.is_request() => {
                matches!(command.decode(), Ok(Command::SetDate { .. }))
            }
            _ => false,
        };
        Self { will_be_set: log.iter().any(sets), ..Self::default() }
    }

    fn set(&mut self, at: VirtualTime, date: Date, stands: bool) {
        let Duration(passed) = at.since(*self.first_set.get_or_insert(at));
        self.calendar.set(VirtualTime(passed), date, stands, Duration::default());
    }

    /// Returns the date at a virtual time, where `known` is an earlier date. In a log that never
    /// sets the date, virtual times are dates.
    fn date(&self, at: VirtualTime, known: Date) -> Date {
        match (self.first_set, self.will_be_set) {
            (Some(first), _) => self.calendar.date(VirtualTime(at.since(first).0)),
            (None, true) => known,
            (None, false) => Date(at.0),
        }
    }
}

/// Turns a restore to a point in time into the creation of an empty table. The log's results
/// contain the items that the restore wrote.
fn without_items(world: &World, command: Command) -> Command {
    if let Command::Archive(Archiving::Restore { from, name, schema, .. }) = &command
        && let Source::Instant(table, _) = from
        && let Some(source) = world.tables().find(|source| source.name == *table)
    {
        let schema = schema.as_deref().cloned();
        return Command::DefineTable(
            schema.unwrap_or_else(|| world.restored(source, name.clone())),
        );
    }
    command
}

/// Runs one command after the other on a healthy cluster.
fn in_order(mut world: World, log: &[LoggedCommand<'_>]) -> Result<World> {
    let mut modes = world.config().modes;
    world.apply(Command::SetModes(quiet(modes)))?;
    // Lets transactions finish that were in progress.
    world.run_until_idle();
    for LoggedCommand { at, content, .. } in log {
        if world.now() < *at {
            world.run_until(*at);
        }
        let Content::Command(command) = content else { continue };
        let mut command = command.decode()?;
        if let Command::SetModes(new) = &mut command {
            modes = std::mem::replace(new, quiet(*new));
        }
        let is_wanted = match &command {
            Command::Schedule { command, .. } => is_for_data(command),
            command => is_for_data(command),
        };
        if is_wanted {
            let begun = carry_out(&mut world, command);
            finish(&mut world, begun.as_slice());
        }
    }
    world.apply(Command::SetModes(modes))?;
    Ok(world)
}

/// Runs a command. One that was refused is refused again.
fn carry_out(world: &mut World, command: Command) -> Option<RequestId> {
    if let Command::ChangeTopology(OperatorRequest::Change(Change::Replace { node, .. })) = command
    {
        // Only a node that is down can be replaced, and here all are up.
        let _ = world.apply(Command::Crash(node));
    }
    world.apply(command).ok().flatten()
}

/// Returns these modes without background work, and without throttling, so that every write is
/// accepted.
fn quiet(modes: Modes) -> Modes {
    Modes { throttling: Switch::Off, ..without_gossip(modes) }
}

/// Whether a command defines the cluster or its tables, and is not a fault, request or workload.
fn shapes(command: &Command) -> bool {
    matches!(
        command,
        Command::DefineTable(_)
            | Command::Alter(..)
            | Command::DropTable(_)
            | Command::Replicate(..)
            | Command::Archive(_)
            | Command::SetQuorum { .. }
            | Command::SetNetwork(_)
            | Command::SetRouting(_)
            | Command::SetCoordinator(_)
            | Command::SetModes(_)
            | Command::SetCapacity(_)
            | Command::SetNodeCapacity(..)
            | Command::ChangeTopology(_)
    )
}

/// Whether a command may change the contents of tables.
fn is_for_data(command: &Command) -> bool {
    match command {
        Command::Request(wanted) | Command::RequestVia(_, wanted) => wanted.action.is_write(),
        Command::StartWorkload(_)
        | Command::StartRetrying(..)
        | Command::SetRate(..)
        | Command::StopWorkload(_) => true,
        command => shapes(command),
    }
}
