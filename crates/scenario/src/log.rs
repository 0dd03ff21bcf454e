//! The session log: writes a run as a script that replays it.

use std::fmt::Write as _;

use ringscope_engine::base::{Duration, VirtualTime};
use ringscope_engine::sim::{Command, Limits, Origin, RunLog, RunStep, World};
use ringscope_syntax::command_line;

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

/// Writes a session log from its first line and the commands alone, each as `line` writes it. The log
/// ends with the last command.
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Line, parse};
    use ringscope_dynamodb::Call;
    use ringscope_engine::base::ClientId;
    use ringscope_engine::sim::{ClusterConfig, World};
    use ringscope_syntax::table_as_logged;

    #[test]
    fn commands_about_tables_are_read_back_from_the_log() {
        let mut world = World::new(ClusterConfig::default()).expect("it works");
        world.run_for(ringscope_engine::base::Duration(5));
        for (operation, body) in [
            (
                "CreateTable",
                r#"{"TableName":"Music","ProvisionedThroughput":{"ReadCapacityUnits":1,"WriteCapacityUnits":2},"AttributeDefinitions":[{"AttributeName":"id","AttributeType":"S"},{"AttributeName":"n","AttributeType":"N"}],"KeySchema":[{"AttributeName":"id","KeyType":"HASH"}],"GlobalSecondaryIndexes":[{"IndexName":"by-n","KeySchema":[{"AttributeName":"n","KeyType":"HASH"}],"Projection":{"ProjectionType":"ALL"},"ProvisionedThroughput":{"ReadCapacityUnits":1,"WriteCapacityUnits":2}}]}"#,
            ),
            ("UpdateTable", r#"{"TableName":"Music","BillingMode":"PAY_PER_REQUEST"}"#),
            (
                "UpdateTable",
                r#"{"TableName":"Music","GlobalSecondaryIndexUpdates":[{"Delete":{"IndexName":"by-n"}}]}"#,
            ),
            (
                "UpdateTimeToLive",
                r#"{"TableName":"Music","TimeToLiveSpecification":{"Enabled":true,"AttributeName":"until"}}"#,
            ),
            ("DeleteTable", r#"{"TableName":"Music"}"#),
        ] {
            let call = Call::parse(operation, body, &world).unwrap_or_else(|it| panic!("{it}"));
            for command in call.commands(ClientId(0)) {
                let text = command_line(&command);
                let (line, _) = parse(&text).unwrap_or_else(|error| panic!("{text}: {error}"));
                let again = match &line {
                    Line::Schema(text) => table_as_logged(text),
                    Line::Call { operation, input, .. } => {
                        let call = Call::parse(operation, input.as_deref().unwrap_or("{}"), &world);
                        Ok(call.unwrap_or_else(|it| panic!("{it}")).commands(ClientId(0)))
                    }
                    _ => Ok(vec![command.clone()]),
                };
                assert_eq!(again, Ok(vec![command.clone()]), "{text}");
                world.apply(command).expect("it is possible");
            }
        }
        assert!(table_as_logged("AAAA").is_err());
    }
}
