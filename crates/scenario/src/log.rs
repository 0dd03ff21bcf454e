//! The session log: writes a run as a script that replays it.

use std::fmt::Write as _;

use super::backup::archiving_line;
use super::expressions::expressions_text;
use super::logged::table_line;
use super::pages::{logged, page_line};
use super::quoted;
use ringscope_engine::base::{Duration, VirtualTime};
use ringscope_engine::data::Resolution;
use ringscope_engine::node::{Action, ClientRequest, Guard, Overrides};
use ringscope_engine::sim::{Command, Limits, Origin, RunLog, RunStep, World};

/// Writes a run as a script. Replaying it in a new session gives the same trace and the same state.
/// If the run continues a snapshot, the session must have restored that snapshot.
///
/// Requests are written with `wait=false`, and the time between commands as `run until=`. A command
/// may also come between two steps of the simulation at the same virtual time. Then `step` and
/// their number are written, because neither the time nor the events say how far the run had come.
pub fn session_log(world: &World) -> String {
    let mut text = format!("{}\n", log_head(world));
    let mut position = write_run(&mut text, world.run(), command_line);
    let (at, happenings, mid_instant) = (world.now(), world.happenings(), world.is_mid_instant());
    position.move_to(Position { at, happenings, mid_instant }, &mut text);
    text
}

/// Returns the first line of a session log: how the run began.
pub fn log_head(world: &World) -> String {
    match world.origin() {
        Origin::Fresh => world.initial_config().to_string().replace('µ', "u"),
        Origin::Snapshot(digest) => {
            format!("# continues the snapshot with state digest {digest}")
        }
        Origin::Unrecorded => "# continues a cluster without recorded commands".to_owned(),
    }
}

/// Writes a session log from its first line and the commands alone. It ends with the last command.
pub fn log_of(head: &str, run: &RunLog) -> String {
    log_by(head, run, command_line)
}

/// Like [`log_of`], with another function that writes a command as a line.
pub fn log_by(head: &str, run: &RunLog, line: fn(&Command) -> String) -> String {
    let mut text = format!("{head}\n");
    write_run(&mut text, run, line);
    text
}

fn write_run(text: &mut String, run: &RunLog, line: fn(&Command) -> String) -> Position {
    let mut position = Position { at: VirtualTime::ZERO, happenings: 0, mid_instant: false };
    for step in run {
        let RunStep { at, happenings, mid_instant, command, .. } = step;
        position.move_to(Position { at, happenings, mid_instant }, text);
        let _ = writeln!(text, "{}", line(&command));
    }
    position
}

/// Steps that a single `run` can surely replay. A `run` is refused by an estimate of its steps,
/// which may be many times too high.
const SURE: u64 = Limits::BACKGROUND / 16;

/// A span in which a `run` surely does not suspend background work.
const SHORT: Duration = Duration::from_ms(120_000);

/// Writes `step` lines for this many steps, each with at most [`SURE`], so that none reaches the
/// limit on the work of a line.
fn step(mut more: u64, text: &mut String) {
    while more > 0 {
        let now = more.min(SURE);
        let _ = writeln!(text, "step {now}");
        more -= now;
    }
}

/// A position in a run.
struct Position {
    at: VirtualTime,
    happenings: u64,
    mid_instant: bool,
}

impl Position {
    /// Moves to another position, and writes the lines that do so in a replay, if any are needed.
    fn move_to(&mut self, next: Position, text: &mut String) {
        let more = next.happenings - self.happenings;
        if next.mid_instant {
            step(more, text);
        } else if more > 0 || next.at != self.at {
            if more > SURE || next.at.since(self.at) > SHORT {
                step(more, text);
            }
            let _ = writeln!(text, "run until={}us", next.at.0);
        }
        *self = next;
    }
}

/// Writes one command of a run as a line.
pub fn command_line(command: &Command) -> String {
    if let Some(line) = table_line(command) {
        return line;
    }
    match command {
        Command::Request(client_request) => request(client_request),
        Command::DefineTable(schema) => {
            let keys: String = schema
                .key_attributes()
                .map(|attribute| format!(" {}", quoted(&attribute.to_string())))
                .collect();
            let resolve = match schema.resolution {
                Resolution::LastWriterWins => "",
                Resolution::Siblings => " resolve=siblings",
            };
            format!("table {}{keys}{resolve}", quoted(schema.name.as_str()))
        }
        Command::Schedule { at, command } => {
            format!("at {}us {}", at.0, quoted(&command_line(command)))
        }
        Command::Archive(archiving) => {
            archiving_line(archiving).expect("what no line says is logged in bytes")
        }
        Command::Replicate(table, regions) => {
            format!("replicate {}{regions}", quoted(table.as_str()))
        }
        Command::StartWorkload(workload) => {
            format!("workload {workload} table={}", quoted(workload.table.as_str()))
        }
        command => command.to_string(),
    }
}

fn request(client_request: &ClientRequest) -> String {
    let is_usual = client_request.overrides == Overrides::default();
    let with =
        |expressions: &str| verb_and_item(client_request) + expressions + &options(client_request);
    let line = match &client_request.action {
        Action::Get | Action::GetConsistent => Some(with("")),
        Action::Write(write, None | Some(Guard::Version(_))) if write.replaces_whole_item() => {
            Some(with(""))
        }
        Action::Write(write, guard) if is_usual => {
            expressions_text(write, guard.as_ref()).map(|text| with(&text))
        }
        Action::Page(page) if is_usual => page_line(page),
        _ => None,
    };
    client(client_request) + &line.unwrap_or_else(|| logged(client_request)) + " wait=false"
}

/// Returns the prefix that names the client; empty for the first one.
fn client(client_request: &ClientRequest) -> String {
    match client_request.client.0 {
        0 => String::new(),
        _ => format!("{}: ", client_request.client),
    }
}

fn verb_and_item(client_request: &ClientRequest) -> String {
    let (table, key) = (client_request.key.table().as_str(), client_request.key.key().to_string());
    let mut text = format!("{} {} {}", client_request.action.verb(), quoted(table), quoted(&key));
    if let Some(item) = client_request.action.item() {
        let _ = write!(text, " {}", quoted(&item.to_dynamodb_json()));
    }
    text
}

fn options(client_request: &ClientRequest) -> String {
    let mut text = String::new();
    if let Some(condition) = client_request.action.condition() {
        let _ = write!(text, " if={}", quoted(&condition.to_string()));
    }
    if client_request.action == Action::GetConsistent {
        text += " consistent=true";
    }
    if let Some(context) = client_request.context.as_ref().filter(|context| !context.is_empty()) {
        let _ = write!(text, " context='{context}'");
    }
    let overrides = &client_request.overrides;
    for (name, value) in [("n", overrides.n), ("r", overrides.r), ("w", overrides.w)] {
        if let Some(value) = value {
            let _ = write!(text, " {name}={value}");
        }
    }
    text
}
