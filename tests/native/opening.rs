//! The stored messages of the page's opening must be those of the engine: see `crates/page/src/shell/door.rs`.
//!
//! `UPDATE_GOLDENFILES=1 cargo test --test native opening` writes them again.

use std::collections::BTreeMap;
use std::fs;

use ringscope_engine::base::{hundredths, tenths};
use ringscope_engine::sim::Flight;
use ringscope_page::drawing::geometry::{FlightPath, Point};
use ringscope_page::ring::cargo::cargo;
use ringscope_page::ring::draw;
use ringscope_page::ring::layout::Layout;
use ringscope_page::ring::messages::flights;
use ringscope_page::ring::scene::Scene;
use ringscope_page::ring::sprites::{Look, Traffic};
use ringscope_page::session::PageSession;
use ringscope_page::session::motion::Motion;
use ringscope_page::shell::door::Door;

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
    let (_, mut session) = Door::open();
    let per_second = session.pace.virtual_us(1_000.0);
    let mut messages = BTreeMap::new();
    let mut instants = vec![session.cursor_us() as u64];
    loop {
        for flight in requests(&session) {
            messages
                .entry((flight.sent_at, flight.message))
                .or_insert_with(|| line(&session, flight));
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

/// Returns a message's label around the origin, and its way in the two pictures of tests/e2e/opening.test.mjs.
fn line(session: &PageSession, flight: Flight) -> String {
    let traffic = Traffic { cargo: cargo(session), is_moving: true, ..Traffic::default() };
    let mut sprites = [[1060, 717], [380, 420]].map(|room| {
        let layout = Layout::of(&Scene::of(session), room, &[]);
        let motions = &mut [Motion::straight(flight)].into_iter();
        traffic.sprites(motions, &Look::of(session, &layout), &layout).remove(0)
    });
    let [wide, narrow] = sprites.each_ref().map(|sprite| {
        let FlightPath { start, control, end } = sprite.path;
        let points = [start, control, end].map(|it| format!("[{},{}]", tenths(it.x), tenths(it.y)));
        format!("[{},{}]", sprite.stretch().map(hundredths).join(","), points.join(","))
    });
    sprites[0].rect.centre = Point::new(0.0, 0.0);
    let mut label = String::new();
    draw::label(&sprites[0])
        .expect("it is in focus")
        .write(&mut label, &|name| format!("var(--{name})"));
    let label = label.replace('\n', "").replace('"', "'").replace('<', "\\u003c");
    let [colour, ..] = sprites[0].ink.variables();
    let (sent, arrives) = (flight.sent_at.0, flight.arrives_at.0);
    format!(
        r#"{{"sent":{sent},"arrives":{arrives},"wide":{wide},"narrow":{narrow},"colour":"{colour}","label":"{label}"}}"#
    )
}
