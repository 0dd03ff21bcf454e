//! Translates lines into commands of the engine.

use super::backup::archiving;
use super::expressions::{guard_of, update_item};
use super::faults::faults;
use super::index::alterations;
use super::keys::key_attribute;
use super::logged::table_as_logged;
use super::modes::modes_in;
use super::pages::pages;
use super::parse::parse;
use super::regions::region_commands;
use super::requests::{by_owners, read, request, write};
use super::scheduled::with_scheduling;
use super::search;
use super::time::suspension;
use super::topology::changes;
use super::workload::workload;
use super::{Line, call};
use ringscope_engine::base::{ClientId, Error, Result};
use ringscope_engine::data::{Resolution, TableName, TableSchema};
use ringscope_engine::node::{Action, ModeChanges, Overrides};
use ringscope_engine::sim::{ClusterConfig, Command, World};
use ringscope_engine::travel::History;

/// Partition key of a table that is used without having been declared.
const DEFAULT_PARTITION_KEY: &str = "id";

/// Returns the configuration of a `cluster` line, or `None` for any other line.
pub fn cluster_config(line: &Line) -> Option<ClusterConfig> {
    let Line::Cluster {
        nodes,
        vnodes,
        placement,
        n,
        r,
        w,
        seed,
        network,
        routing,
        coordinator,
        timeout,
        data,
        ..
    } = line
    else {
        return None;
    };
    let default = ClusterConfig::default();
    Some(ClusterConfig {
        nodes: nodes.unwrap_or(default.nodes),
        vnodes: vnodes.unwrap_or(default.vnodes),
        placement: placement.unwrap_or(default.placement),
        n: n.unwrap_or(default.n),
        r: r.unwrap_or(default.r),
        w: w.unwrap_or(default.w),
        seed: seed.unwrap_or(default.seed),
        network: network.unwrap_or(default.network),
        routing: routing.unwrap_or(default.routing),
        coordinator: coordinator.unwrap_or(default.coordinator),
        timeout: timeout.unwrap_or(default.timeout),
        modes: default.modes.with(modes_in(line)),
        data: data.unwrap_or_default(),
    })
}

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
    checked(history, with_scheduling(history, line, client, unchecked)?)
}

/// Like [`commands`], without DynamoDB's API and without the parser of lines.
///
/// # Errors
/// As [`commands`], for `call`, and for `at` and `in`, whose argument is the text of a line.
pub fn cluster_commands(history: &History, line: &Line, client: ClientId) -> Result<Vec<Command>> {
    checked(history, unchecked(history, line, client)?)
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

fn with_api(history: &History, line: &Line, client: ClientId) -> Result<Vec<Command>> {
    match line {
        Line::Call { operation, input } => {
            call::commands(history.world(), (operation, input.as_deref()), client)
        }
        line => unchecked(history, line, client),
    }
}

/// Returns the commands of a line without checking them against the cluster.
fn unchecked(history: &History, line: &Line, client: ClientId) -> Result<Vec<Command>> {
    match line {
        Line::Get { table, key, n, r, consistent, .. } => {
            let overrides = Overrides { n: *n, r: *r, w: None };
            read(history, client, (table, key), overrides, *consistent == Some(true))
        }
        Line::Table { name, partition_key, sort_key, resolve } => {
            let partition_key = partition_key.as_deref().unwrap_or(DEFAULT_PARTITION_KEY);
            let keys = (partition_key, sort_key.as_deref());
            Ok(vec![Command::DefineTable(schema(name, keys, resolve.unwrap_or_default())?)])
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
        Line::Query { .. } | Line::Scan { .. } | Line::Ask { .. } => {
            pages(history.world(), line, client)
        }
        Line::Search { .. } => search::commands(history.world(), line, client),
        Line::Schema(text) => table_as_logged(text),
        Line::Call { .. } => Err(Error::refused("call needs DynamoDB's API, which is not loaded")),
        Line::At { .. } | Line::In { .. } => {
            Err(Error::refused("at and in need the parser of commands, which is not loaded"))
        }
        Line::Replicate { .. } | Line::Isolate(_) | Line::Lag { .. } => region_commands(line),
        Line::Suspend { switch, until } => Ok(vec![suspension(switch.as_deref(), *until)?]),
        Line::Set { .. } => settings(history.world(), line),
        Line::Workload { .. } => workload(history.world(), line),
        line => match table_commands(history.world(), line, client)? {
            Some(commands) => Ok(commands),
            None => faults(line),
        },
    }
}

fn table_commands(world: &World, line: &Line, client: ClientId) -> Result<Option<Vec<Command>>> {
    match alterations(world, line)?.or(changes(world, line)?) {
        None => archiving(world, line, client),
        commands => Ok(commands),
    }
}

fn settings(world: &World, line: &Line) -> Result<Vec<Command>> {
    let Line::Set { r, w, network, routing, coordinator, .. } = *line else {
        return Ok(Vec::new());
    };
    let mut commands = Vec::new();
    let config = world.config();
    if r.is_some() || w.is_some() {
        commands.push(Command::SetQuorum { r: r.unwrap_or(config.r), w: w.unwrap_or(config.w) });
    }
    commands.extend(network.map(Command::SetNetwork));
    commands.extend(routing.map(Command::SetRouting));
    commands.extend(coordinator.map(Command::SetCoordinator));
    let modes = modes_in(line);
    // Even if these are the present ones.
    if modes != ModeChanges::default() {
        commands.push(Command::SetModes(config.modes.with(modes)));
    }
    match commands.is_empty() {
        true => Err(Error::invalid(
            "give a setting to change: r=, w=, network=, routing=, coordinator=, quorum=, \
             handoff=, repair=, timestamps=, gossip=, anti_entropy=, collection=, balancer= or \
             throttling=",
        )),
        false => Ok(commands),
    }
}

/// Returns the schema of a table that is used without having been declared.
pub(super) fn undeclared(name: &str) -> Result<TableSchema> {
    schema(name, (DEFAULT_PARTITION_KEY, None), Resolution::default())
}

fn schema(
    name: &str,
    (partition_key, sort_key): (&str, Option<&str>),
    resolution: Resolution,
) -> Result<TableSchema> {
    let partition_key = key_attribute(partition_key)?;
    let sort_key = sort_key.map(key_attribute).transpose()?;
    if sort_key.as_ref().is_some_and(|sort_key| sort_key.name == partition_key.name) {
        return Err(Error::invalid(
            "the partition key and the sort key must be different attributes",
        ));
    }
    Ok(TableSchema::new(TableName::new(name)?, partition_key, sort_key, resolution))
}

#[cfg(test)]
mod tests {
    use super::*;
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
        ] {
            assert_eq!(parse(text)?.0.waits(), waits, "{text}");
        }
        Ok(())
    }
}
