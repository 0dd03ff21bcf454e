//! The clusters that the playground opens with, and their first writes. Explore has a few flights, and
//! every other address the airports.

use super::{PageSession, lines};
use ringscope_engine::base::ClientId;
use ringscope_engine::ring::Placement;
use ringscope_engine::sim::{ClusterConfig, Routing, SampleData, World};
use ringscope_scenario::Line;

/// The item of the first write. The search for its replicas skips a vnode, and the node that
/// receives the request is not a replica. So the first picture shows both skipping and forwarding.
const ITEM: &str = r#"{"name":"Denver Intl","city":"Denver","state":"CO","latitude":39.85841,"longitude":-104.667,"runways":6}"#;

pub(crate) const FLIGHTS: &str = "Flights";
/// The flight that the door and Explore write first. Its replicas are B, C and D.
pub(crate) const FIRST_FLIGHT: &str = "Flight 47";
/// The number, the destination and the gate of each flight. Every node is replica 1 for some of them.
const TIMETABLE: [(u8, &str, u8); 12] = [
    (12, "Oslo", 3),
    (15, "Lima", 8),
    (22, "Lima", 10),
    (28, "Pune", 4),
    (33, "Oslo", 21),
    (36, "Kobe", 16),
    (47, "Lyon", 7),
    (48, "Pune", 9),
    (55, "Oslo", 5),
    (60, "Lyon", 15),
    (69, "Kobe", 20),
    (77, "Lyon", 2),
];

/// The cluster that the page opens with.
pub fn cluster() -> ClusterConfig {
    ClusterConfig { vnodes: 8, seed: 7, data: SampleData::Airports, ..ClusterConfig::default() }
}

/// The session that the page opens with, at the start of a quorum write.
pub fn session() -> PageSession {
    session_of(cluster())
}

/// As [`session`], with another cluster. Its configuration must be valid.
pub fn session_of(config: ClusterConfig) -> PageSession {
    let mut session =
        PageSession::new(World::new(config).expect("the opening cluster makes sense"));
    write_first(&mut session);
    session
}

/// The session of Explore. It has the ring and the first write of the door, and all mechanisms.
pub fn flights() -> PageSession {
    let mut session = PageSession::new(world_of_flights());
    write_flights(&mut session);
    session
}

/// Whether the session shows a cluster that began as that of Explore.
pub fn has_flights(session: &PageSession) -> bool {
    session.world().config().placement == Placement::EvenTokens
}

/// Whether the session shows Explore as it opens, before the reader's first command.
pub fn is_untouched(session: &PageSession) -> bool {
    // The table, its flights, and the first write.
    has_flights(session) && session.history().branch().run().len() == TIMETABLE.len() + 2
}

/// Replaces the cluster in the session with the one that the page opens with.
pub fn begin_again(session: &mut PageSession) {
    replace(session, World::new(cluster()).expect("the opening cluster makes sense"), write_first);
}

pub(super) fn begin_flights_again(session: &mut PageSession) {
    replace(session, world_of_flights(), write_flights);
}

fn replace(session: &mut PageSession, world: World, write: fn(&mut PageSession)) {
    let is_guest = session.is_guest();
    session.replace(world);
    write(session);
    if is_guest {
        session.mark_as_given()
    } else {
        session.mark_as_own()
    }
    session.set_playing(true);
}

fn write_first(session: &mut PageSession) {
    let put = lines::put("Airports", "DEN", ITEM, None);
    session.run(&put, ClientId(0)).expect("the first write makes sense");
}

fn world_of_flights() -> World {
    let (placement, routing) = (Placement::EvenTokens, Routing::TokenAware);
    let config =
        ClusterConfig { vnodes: 1, placement, routing, data: SampleData::None, ..cluster() };
    World::new(config).expect("the opening cluster makes sense")
}

/// The flights are written by commands, so a link or a script of the cluster has them too.
fn write_flights(session: &mut PageSession) {
    let put = |(number, to, gate): (u8, &str, u8)| {
        let item = format!(r#"{{"to":"{to}","gate":{gate}}}"#);
        lines::put(FLIGHTS, &format!("Flight {number}"), &item, None)
    };
    let (name, partition_key) = (FLIGHTS.to_owned(), Some("flight".to_owned()));
    let table =
        Line::Table { name, partition_key, sort_key: None, resolve: None, hash: None, at: None };
    let last = [lines::run(), put((47, "Lyon", 12))];
    for line in [table].into_iter().chain(TIMETABLE.map(put)).chain(last) {
        session.run(&line, ClientId(0)).expect("the first writes make sense");
    }
}
