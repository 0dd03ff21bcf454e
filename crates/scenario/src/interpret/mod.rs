//! Translates lines into commands of the engine, with one file for each subject.
//!
//! A page loads only the code that it can reach. So there are three functions, each with more lines
//! than the one before: [`cluster_commands`], [`script_commands`] and [`commands`].

mod backups;
mod conditions;
mod faults;
mod indexes;
mod pages;
mod requests;
mod settings;
mod topology;
mod workloads;

pub use pages::filter_and_projection;
pub use settings::cluster_config;
pub(crate) use topology::change_of;

use crate::schema::{DEFAULT_PARTITION_KEY, key_positions, schema};
use backups::archiving;
use conditions::{guard_of, update_item};
use faults::{faults, zone_faults};
use indexes::alterations;
use pages::pages;
use requests::{by_owners, read, request, write};
use ringscope_dynamodb::Call;
use ringscope_engine::base::{ClientId, Error, Result, VirtualTime};
use ringscope_engine::data::TableSchema;
use ringscope_engine::global::Regions;
use ringscope_engine::protocol::{Action, Overrides};
use ringscope_engine::sim::Command;
use ringscope_engine::travel::History;
use ringscope_syntax::{Line, asked_as_logged, parse, table_as_logged};
use settings::{settings, suspension, votes};
use workloads::{fill, workload};

/// Returns the engine's commands for a line at the cursor, in order; none for a line that only
/// reads or waits.
///
/// # Errors
/// If any part of the line is impossible in this cluster. A line is carried out in whole or not at
/// all.
pub fn commands(history: &History, line: &Line, client: ClientId) -> Result<Vec<Command>> {
    checked(history, with_scheduling(history, line, client, with_api)?)
}

/// Like [`commands`], without DynamoDB's API, so that a page can load that when it is first used.
///
/// # Errors
/// As [`commands`], and for each line for which [`calls_api`] is true.
pub fn script_commands(history: &History, line: &Line, client: ClientId) -> Result<Vec<Command>> {
    checked(history, with_scheduling(history, line, client, with_logged)?)
}

/// Like [`commands`], without DynamoDB's API and without the parser of lines.
///
/// # Errors
/// As [`commands`], for `call`, and for each line for which [`needs_parser`] is true.
pub fn cluster_commands(history: &History, line: &Line, client: ClientId) -> Result<Vec<Command>> {
    checked(history, unchecked(history, line, client)?)
}

/// Whether the argument of a line is another line, or an encoded request or table.
pub fn needs_parser(line: &Line) -> bool {
    matches!(line, Line::At { .. } | Line::In { .. } | Line::Ask { .. } | Line::Schema(_))
}

/// Whether a line is a `call`, or schedules one.
pub fn calls_api(line: &Line) -> bool {
    match line {
        Line::Call { .. } => true,
        Line::At { line, .. } | Line::In { line, .. } => {
            parse(line).is_ok_and(|(line, _)| calls_api(&line))
        }
        _ => false,
    }
}

fn checked(history: &History, commands: Vec<Command>) -> Result<Vec<Command>> {
    commands.iter().try_for_each(|command| history.world().check(command))?;
    Ok(commands)
}

/// Also translates `call`, for a caller that does not need the response.
fn with_api(history: &History, line: &Line, client: ClientId) -> Result<Vec<Command>> {
    let Line::Call { operation, input, .. } = line else {
        return with_logged(history, line, client);
    };
    let input = input.as_deref().unwrap_or(NO_INPUT);
    let call = Call::parse_for(client, operation, input, history.world());
    Ok(call.map_err(|error| Error::invalid(error.to_json()))?.commands(client))
}

/// Also decodes the lines in which a session log has requests and tables that no other line expresses.
fn with_logged(history: &History, line: &Line, client: ClientId) -> Result<Vec<Command>> {
    match line {
        Line::Ask { request, .. } => Ok(with_via(line, asked_as_logged(request, client)?)),
        Line::Schema(text) => table_as_logged(text),
        line => unchecked(history, line, client),
    }
}

/// Returns the commands of a line without checking them against the cluster.
fn unchecked(history: &History, line: &Line, client: ClientId) -> Result<Vec<Command>> {
    translate(history, line, client).map(|commands| with_via(line, commands))
}

/// Sends the request of a line to the node that its `via=` names.
fn with_via(line: &Line, mut commands: Vec<Command>) -> Vec<Command> {
    if let (Some(node), Some(last)) = (line.via(), commands.last_mut())
        && let Command::Request(request) = last
    {
        *last = Command::RequestVia(node, request.clone());
    }
    commands
}

/// Translates a line by its subject. It only reads or waits if no subject knows it.
fn translate(history: &History, line: &Line, client: ClientId) -> Result<Vec<Command>> {
    match line {
        Line::Get { table, key, n, r, r_level, consistent, .. } => {
            let r = votes(*r, *r_level, n.unwrap_or(history.world().config().n));
            let overrides = Overrides { n: *n, r, w: None };
            read(history, client, (table, key), overrides, *consistent == Some(true))
        }
        Line::Table { name, partition_key, sort_key, resolve, hash, at } => {
            let partition_key = partition_key.as_deref().unwrap_or(DEFAULT_PARTITION_KEY);
            let keys = (partition_key, sort_key.as_deref());
            let schema = schema(name, keys, resolve.unwrap_or_default())?;
            let key_positions = key_positions(history.world(), &schema, *hash, at.as_deref())?;
            Ok(vec![Command::DefineTable(TableSchema { key_positions, ..schema })])
        }
        Line::Put { table, key, condition, old, .. }
        | Line::Delete { table, key, condition, old, .. } => {
            let guard = guard_of(history, client, (table, key), condition.as_ref(), *old)?;
            write(history, line, client, guard)
        }
        Line::Update { table, key, update, condition, .. } => {
            let guard = guard_of(history, client, (table, key), condition.as_ref(), None)?;
            request(history, client, (table, key), Overrides::default(), None, |schema, key| {
                by_owners(schema, Overrides::default())?;
                Ok(Action::Write(update_item(schema, key, update, guard.as_ref())?, guard))
            })
        }
        Line::Query { .. } | Line::Scan { .. } => pages(history.world(), line, client),
        Line::Search { .. } => pages::search(history.world(), line, client),
        Line::Call { .. } => Err(Error::refused("call needs DynamoDB's API, which is not loaded")),
        _ if needs_parser(line) => {
            Err(Error::refused("this command needs the parser of commands, which is not loaded"))
        }
        Line::Replicate { table, regions, consistency, witness } => {
            let (replicas, consistency) = (regions.clone(), consistency.unwrap_or_default());
            let regions = Regions { replicas, consistency, witness: *witness };
            Ok(vec![Command::Replicate(table.parse()?, regions)])
        }
        Line::Suspend { switch, until } => Ok(vec![suspension(switch.as_deref(), *until)?]),
        Line::Zone { number, action } => zone_faults(history.world(), *number, action),
        Line::Set { .. } => settings(history.world(), line),
        Line::Capacity { node, operations } => {
            Ok(vec![Command::SetNodeCapacity(*node, *operations)])
        }
        Line::Fill { .. } => fill(line),
        Line::Workload { .. } => workload(history.world(), line),
        Line::Expire { .. } | Line::Index { .. } => alterations(history.world(), line),
        Line::Pitr { .. } | Line::Backup { .. } | Line::Restore { .. } => {
            archiving(history.world(), line, client)
        }
        line => change_of(history.world(), line)?.map_or_else(|| faults(line), |it| Ok(vec![it])),
    }
}

/// Translates every line but `at` and `in`.
type Interpreter = fn(&History, &Line, ClientId) -> Result<Vec<Command>>;

/// Returns the commands of any line, without checking them against the cluster. A client named
/// inside a scheduled line takes precedence over the one outside.
///
/// If a scheduled request needs a table that is not declared yet, that is done at once. If it were
/// scheduled as well, replaying the session log would declare the table twice.
fn with_scheduling(
    history: &History,
    line: &Line,
    client: ClientId,
    interpret: Interpreter,
) -> Result<Vec<Command>> {
    let (at, line) = match line {
        Line::At { instant, line } => (VirtualTime::ZERO + *instant, line),
        Line::In { span, line } => (history.world().now() + *span, line),
        line => return interpret(history, line, client),
    };
    let (line, inside) = parse(line)?;
    let client = if inside == ClientId(0) { client } else { inside };
    let commands = with_scheduling(history, &line, client, interpret)?;
    if commands.is_empty() {
        return Err(Error::invalid(
            "only commands that change the cluster can be scheduled, such as: at 2s 'crash B'",
        ));
    }
    let asks = commands.last().is_some_and(|it| it.request().is_some() || it.workload().is_some());
    let when = |command| match command {
        Command::DefineTable(_) if asks => command,
        command => Command::Schedule { at, command: Box::new(command) },
    };
    Ok(commands.into_iter().map(when).collect())
}

/// The input of a request for which none is given.
pub(crate) const NO_INPUT: &str = "{}";

#[cfg(test)]
mod tests {
    use super::*;
    use ringscope_engine::sim::{ClusterConfig, World};
    use ringscope_engine::travel::Keep;

    #[test]
    fn smaller_interpreters_give_the_same_commands_or_refuse() -> Result<()> {
        let history = History::new(World::new(ClusterConfig::default())?, Keep::ALL_EVENTS);
        let create = r#"call CreateTable '{"TableName":"Music","BillingMode":"PAY_PER_REQUEST","AttributeDefinitions":[{"AttributeName":"id","AttributeType":"S"}],"KeySchema":[{"AttributeName":"id","KeyType":"HASH"}]}'"#;
        let scheduled = format!("in 1s {}", crate::quoted(create));
        for (text, needs_parser, needs_api) in [
            ("put T k w=1", false, false),
            ("put T k if=absent", false, false),
            ("query T 'pk = \"a\"'", false, false),
            ("crash A B", false, false),
            ("at 2s 'crash B'", true, false),
            (create, false, true),
            (&scheduled, true, true),
        ] {
            let (line, client) = parse(text)?;
            let all = commands(&history, &line, client)?;
            let unless = |is_refused: bool| (!is_refused).then(|| all.clone());
            assert_eq!(calls_api(&line), needs_api, "{text}");
            assert_eq!(script_commands(&history, &line, client).ok(), unless(needs_api), "{text}");
            let smallest = cluster_commands(&history, &line, client).ok();
            assert_eq!(smallest, unless(needs_api || needs_parser), "{text}");
        }
        Ok(())
    }

    #[test]
    fn only_the_argument_wait_turns_waiting_off() -> Result<()> {
        for (text, waits) in [
            ("get T k", true),
            ("get T k wait=false", false),
            ("get T 'wait=false'", true),
            ("call ListTables", true),
            ("call ListTables wait=false", false),
        ] {
            assert_eq!(parse(text)?.0.waits(), waits, "{text}");
        }
        Ok(())
    }
}
