//! Traffic on a table that the reader has made.

use super::*;
use crate::drawing::picture::Shape;
use crate::load::hottest;
use crate::load::traffic::target;

const FILL: &str = "2000 'room=choice 20 60%, sent=time'";

/// Has both designs of a chat. The current table is the one with an index.
fn chat(cluster: &str) -> PageSession {
    let mut session = opening::session();
    let script = format!(
        "{cluster}\ntable Rooms room sent\nfill Rooms {FILL}
        table Ids id\nfill Ids {FILL}\nindex Ids by-room room sent\nrun 20s"
    );
    script.lines().for_each(|line| session.act_and_wait(line).unwrap());
    session
}

fn hot_words(session: &PageSession) -> String {
    hottest::of(session).iter().map(|it| it.words()).collect()
}

#[test]
fn both_designs_show_their_hot_room() {
    for cluster in ["cluster", "cluster replication=leader"] {
        let mut session = chat(cluster);
        let writes = controls::send_writes(&session).unwrap();
        assert!(
            target::offer_words(&session).unwrap().contains("A write puts an item of Ids again")
        );
        take(&mut session, &writes);
        play(&mut session, 6);
        assert!(hot_words(&session).contains("of the index by-room: room-1, with"), "{cluster}");
        assert_eq!(misdrawn_views(&session), [""; 0]);
        session.act("workload set rate=75").unwrap();
        let is_named = |_| {
            play(&mut session, 1);
            status(&session).detail.ends_with("for the hot key room-1 of the index by-room.")
        };
        assert!((0..10).any(is_named), "{cluster}: {:?}", status(&session));

        choose(&mut session, "Rooms");
        assert!(target::words(&session).unwrap().contains("of Rooms"));
        play(&mut session, 6);
        assert!(hot_words(&session).starts_with("Hottest partition key of Rooms: room-1, with"));
        assert!(!hot_words(&session).contains("index"));
        let hot = Scene::of(&session).hot;
        assert_eq!(Vec::from_iter(hot.iter().map(|it| hottest::label(&it.0))), ["room-1"]);
        assert!(session.partition().is_none_or(|it| it.table.as_str() == "Rooms"));
        assert_eq!(misdrawn(&session, &Scene::of(&session)), [""; 0]);
    }
}

/// A query costs three operations, so the replicas of the hot room get more than they can do.
#[test]
fn a_hot_room_is_named_for_as_long_as_its_queues_grow() {
    let mut session = sending(figures::session_of(
        "cluster\ntable Chat room sent\nfill Chat 600 'room=choice 20 60%, sent=time'",
    ));
    for _ in 0..4 {
        session.act("run 10s").unwrap();
        assert_status(&session, Tone::Bad, "The hot key room-1 overloads");
    }
    let view = picture_of(Kind::Load, &session, [420.0, 400.0]).unwrap();
    let figures = view.texts().filter_map(|it| it.strip_suffix('%')?.parse::<u32>().ok());
    assert_eq!(figures.filter(|percent| *percent > 100).count(), overloaded(&session));
    let is_full = |it: &&Shape| matches!(it, Shape::Heat { share: 1.0, .. });
    assert!(view.shapes.iter().filter(is_full).count() >= 12 * overloaded(&session));
}

#[test]
fn traffic_only_reads_the_chosen_table_whatever_its_keys() {
    let mut session = chat("cluster replication=leader");
    session.perform(Action::ChooseTable("Rooms".parse().unwrap()));
    assert_eq!(session.partition().unwrap().table.as_str(), "Rooms");
    let writes = session.history().metrics().writes.total();
    let session = sending(session);
    assert!(target::words(&session).unwrap().starts_with("A read queries the last 20 items"));
    assert_eq!(
        (session.world().tables().count(), session.history().metrics().writes.total()),
        (2, writes)
    );
}

#[test]
fn an_empty_table_gets_reads_and_a_hint() {
    let mut session = opening::session();
    session.act("table Empty 'a:N' 'b:B'").unwrap();
    assert_eq!(controls::send_writes(&session), None);
    let session = sending(session);
    assert!(target::words(&session).unwrap().starts_with("Empty has no items"));
    assert_status(&session, Tone::Good, "All requests succeed");
}

#[test]
fn made_up_items_are_written_at_once_and_the_status_says_so() {
    let mut session = opening::flights();
    session.act("table Chat id").unwrap();
    session.act("fill Chat 500").unwrap();
    assert_status(&session, Tone::Plain, "Loading Chat");
    session.frame(16.0, &mut || true);
    assert_status(&session, Tone::Good, "Added to Chat: 500 items");
}

#[test]
fn the_status_reports_made_up_items_whose_command_has_left_the_history() {
    let mut session = opening::flights();
    session.act("table Chat id").unwrap();
    session.act("fill Chat 10000").unwrap();
    session.frame(16.0, &mut || true);
    assert_status(&session, Tone::Good, "Added to Chat: 10,000 items");
}
