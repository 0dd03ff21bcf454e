//! The stored messages of the page's opening must be those of the engine: see `crates/page/src/session/opening.rs`.
//!
//! `UPDATE_GOLDENFILES=1 cargo test --test native opening` writes them again.

use std::collections::BTreeMap;
use std::fs;

use ringscope::base::tenths;
use ringscope::protocol::{Address, MessageKind};
use ringscope::sim::Flight;
use ringscope_page::drawing::geometry::{FlightPath, Stop};
use ringscope_page::drawing::labels::text_width;
use ringscope_page::ring::cargo::{Cargo, cargo};
use ringscope_page::ring::messages::flights;
use ringscope_page::session::{PageSession, opening};

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/www/opening/messages.html");

#[test]
fn the_kept_messages_are_those_of_the_engine() {
    let computed = document();
    if std::env::var_os("UPDATE_GOLDENFILES").is_some() {
        fs::write(FILE, &computed).expect("the file can be written");
    }
    let kept = fs::read_to_string(FILE).expect("www/opening/messages.html is there");
    assert_eq!(kept, computed, "the opening has changed: see the head of this file");
}

/// Returns a script element with data: the speed of time, the times at which the picture changes,
/// and the messages in the order in which they are sent.
fn document() -> String {
    let mut session = opening::session();
    let per_second = session.pace.virtual_us(1_000.0);
    let mut messages = BTreeMap::new();
    let mut instants = vec![0];
    loop {
        let cargo = cargo(&session);
        for flight in requests(&session) {
            let cargo = cargo.iter().find(|(message, _)| *message == flight.message);
            messages.insert((flight.sent_at, flight.message), line(&flight, cargo.map(|it| &it.1)));
        }
        if session.story().expect("the put is in focus").is_over() && requests(&session).is_empty()
        {
            break;
        }
        let before = session.story().cloned();
        session.step();
        if session.story() != before.as_ref() {
            instants.push(session.cursor_us() as u64);
        }
    }
    instants.dedup();
    let messages: Vec<String> = messages.into_values().collect();
    format!(
        "<script type=\"application/json\" id=\"opening-messages\">\n\
         {{\"per_second\":{},\"instants\":{instants:?},\"messages\":[\n{}\n]}}\n</script>\n",
        tenths(per_second),
        messages.join(",\n")
    )
}

/// Returns the messages that are drawn: those of the put.
fn requests(session: &PageSession) -> Vec<Flight> {
    let drawn = flights(session).map(|motion| motion.flight);
    drawn.inspect(|flight| assert!(flight.request.is_some(), "{flight:?} is for nobody")).collect()
}

fn line(flight: &Flight, cargo: Option<&Cargo>) -> String {
    let Flight { from, to, kind, sent_at, arrives_at, .. } = flight;
    let nodes = usize::from(opening::session().world().config().nodes);
    let stop = |address: &Address| match address {
        Address::Client(_) => Stop::Client,
        Address::Node(node) => Stop::Node(node.index()),
    };
    let FlightPath { start, control, end } = FlightPath::between(stop(from), stop(to), nodes);
    let colour = match from {
        Address::Client(_) => "null".to_owned(),
        Address::Node(node) => node.index().to_string(),
    };
    let shape = match kind {
        MessageKind::Request | MessageKind::Forward | MessageKind::Reply => "diamond",
        MessageKind::Write | MessageKind::WriteAck => "square",
        other => panic!("the opening has no shape for {other}"),
    };
    let value = match cargo {
        Some(Cargo::Value(text, _)) => {
            format!(",\"value\":[{text:?},{}]", tenths(text_width(text, 1.0)))
        }
        _ => String::new(),
    };
    let path = [start.x, start.y, control.x, control.y, end.x, end.y].map(tenths).join(",");
    format!(
        "{{\"sent\":{},\"arrives\":{},\"shape\":\"{shape}\",\"reply\":{},\"node\":{colour},\"path\":[{path}]{value}}}",
        sent_at.0,
        arrives_at.0,
        kind.is_reply()
    )
}
