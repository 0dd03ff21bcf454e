//! Requests and their responses, without a server in between.

mod backfill;
mod backups;
mod bulk;
mod capacity;
mod errors;
mod features;
mod global;
mod index_keys;
mod items;
mod limits;
mod pages;
mod partiql;
mod s3;
mod scans;
mod shapes;
mod streams;
mod tables;
mod transactions;
mod vectors;

use super::*;
use ringscope_engine::base::{Duration, RequestId};
use ringscope_engine::sim::ClusterConfig;

fn world() -> World {
    World::new(ClusterConfig::default()).expect("it works")
}

/// Returns a world with tables, each created by its CreateTable request.
fn world_with(tables: &[&str]) -> World {
    let mut world = world();
    for table in tables {
        done(&mut world, "CreateTable", table);
    }
    world
}

/// Sets the date to some days later.
fn pass_days(world: &mut World, days: u64) {
    let date = world.date() + Duration::from_ms(days * 86_400_000);
    world.apply(Command::SetDate { date, stands: false }).expect("it is in the future");
}

/// Carries out a request, and returns its response or its error as JSON.
fn done(world: &mut World, operation: &str, body: &str) -> String {
    match begin(world, operation, body) {
        Ok(begun) => end(world, begun),
        Err(error) => error.to_json(),
    }
}

/// A request, and the ids of what it waits for.
type Begun = (Call, Vec<RequestId>);

/// Carries out the commands of a request, without waiting for its response.
fn begin(world: &mut World, operation: &str, body: &str) -> Result<Begun> {
    let call = Call::parse(operation, body, world)?;
    Ok(enter(world, call))
}

fn enter(world: &mut World, call: Call) -> Begun {
    let commands = call.commands(ClientId(0));
    for command in &commands {
        world.check(command).expect("all of it is possible before any of it is done");
    }
    let mut begun = Vec::new();
    for command in commands {
        begun.extend(world.apply(command).expect("a call asks for what is possible"));
    }
    (call, begun)
}

/// Waits for the response to a request, and returns it or its error.
fn end(world: &mut World, begun: Begun) -> String {
    answered(world, begun).map_or_else(|error| error.to_json(), |output| output.to_json())
}

fn answered(world: &mut World, (call, begun): Begun) -> Result<Output> {
    while begun.iter().any(|request| world.awaits(*request)) && world.step() {}
    let answers = begun.iter().map(|request| {
        let mut events = world.trace().events().iter().rev();
        events.find_map(|event| match &event.kind {
            ringscope_engine::sim::EventKind::Answered { request: of, answer, .. }
                if of == request =>
            {
                Some(answer.clone())
            }
            _ => None,
        })
    });
    let answers: Option<Vec<Answer>> = answers.collect();
    call.finish(&answers.expect("every request is answered"), world)
}

fn refused(world: &World, operation: &str, body: &str) -> ApiError {
    match Call::parse(operation, body, world) {
        Ok(_) => panic!("{operation} {body} was taken"),
        Err(error) => error,
    }
}

/// Returns the message of an error, without the prefix that it has for single-item writes.
fn error_message(world: &World, operation: &str, body: &str) -> String {
    let message = refused(world, operation, body).message;
    match message.strip_prefix("1 validation error detected: ") {
        Some(rest) => rest.to_owned(),
        None => message,
    }
}

const MUSIC: &str = r#"{"TableName":"Music","BillingMode":"PAY_PER_REQUEST",
    "AttributeDefinitions":[{"AttributeName":"artist","AttributeType":"S"},
        {"AttributeName":"song","AttributeType":"S"},{"AttributeName":"year","AttributeType":"N"}],
    "KeySchema":[{"AttributeName":"artist","KeyType":"HASH"},{"AttributeName":"song","KeyType":"RANGE"}],
    "LocalSecondaryIndexes":[{"IndexName":"by-year","KeySchema":[
        {"AttributeName":"artist","KeyType":"HASH"},{"AttributeName":"year","KeyType":"RANGE"}],
        "Projection":{"ProjectionType":"KEYS_ONLY"}}],
    "GlobalSecondaryIndexes":[{"IndexName":"years","KeySchema":[
        {"AttributeName":"year","KeyType":"HASH"}],
        "Projection":{"ProjectionType":"INCLUDE","NonKeyAttributes":["label"]}}]}"#;

const PLAIN: &str = r#"{"TableName":"Plain","BillingMode":"PAY_PER_REQUEST",
    "AttributeDefinitions":[{"AttributeName":"id","AttributeType":"S"}],
    "KeySchema":[{"AttributeName":"id","KeyType":"HASH"}]}"#;
