//! Reports on the messages that were sent, and those in flight.

use std::fmt::Write as _;

use crate::text::counted;
use ringscope_engine::base::heap_sort;
use ringscope_engine::protocol::MessageKind;
use ringscope_engine::sim::{Count, Flight, World};

/// Reports the messages and bytes sent so far, with one line per kind of message.
pub fn traffic(world: &World) -> String {
    let mut text = String::new();
    for kind in MessageKind::all() {
        let Count { messages, bytes } = world.traffic().of(kind);
        if messages > 0 {
            let messages = counted(messages, "message", "messages");
            let _ = writeln!(text, "{kind}: {messages}, {}", counted(bytes, "byte", "bytes"));
        }
    }
    text
}

/// Reports every message in flight, one per line, in order of arrival. Messages that wait for a
/// paused node come last.
pub fn messages(world: &World) -> String {
    let mut under_way: Vec<Flight> = world.flights().collect();
    heap_sort(&mut under_way, |a, b| (a.arrives_at, a.message).cmp(&(b.arrives_at, b.message)));
    let mut text = String::new();
    for flight in under_way {
        let Flight { arrives_at, .. } = flight;
        let _ = writeln!(text, "{}, due at {arrives_at}", message(&flight));
    }
    for flight in world.waiting_flights() {
        let _ = writeln!(text, "{} waits, {} is paused", message(&flight), flight.to);
    }
    match text.is_empty() {
        true => "no messages\n".to_owned(),
        false => text,
    }
}

fn message(Flight { message, request, kind, from, to, refusal, .. }: &Flight) -> String {
    let request = request.map_or(String::new(), |request| format!("{request} "));
    let refused = if *refusal { " refused" } else { "" };
    format!("{message} {request}{from} → {to}: {kind}{refused}")
}
