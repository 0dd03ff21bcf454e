//! The views about where data is: movement, load, index, history and regions.

use super::*;
use crate::cluster::ownership::PlanOf;
use crate::item::{count_on, newest};
use crate::session::Action;
use crate::views::{Frame, history};
use ringscope_engine::base::{Date, NodeId};
use ringscope_scenario::{item_key, parse};

fn counts(session: &PageSession) -> Vec<usize> {
    let nodes = 0..session.world().standings().count() as u16;
    nodes.map(|node| count_on(session.world(), NodeId(node))).collect()
}

#[test]
fn movement_predicts_the_counts_that_the_stores_end_with() {
    for (offer, node) in [("Add node", 5), ("Remove E", 4)] {
        let mut session = staged("cluster data=airports vnodes=8 seed=7");
        let mut before = counts(&session);
        before.push(0);
        take(&mut session, Kind::Movement, offer);
        let pictures = watch(&mut session, Kind::Movement);
        let copying =
            pictures.iter().find(|it| inks(it, "Copy the token ranges") == [Ink::Accent]).unwrap();
        run(&mut session, "run 1m\ngoto start");
        assert_eq!(drawn(Kind::Movement, &session).title, "Data on 5 nodes");
        run(&mut session, "goto end");
        let (after, done) = (counts(&session), drawn(Kind::Movement, &session));
        for picture in [copying, &done] {
            for (at, after) in after.iter().enumerate() {
                let row = facts(picture, NodeId(at as u16));
                assert_eq!([&row[0], &row[2]], [&before[at].to_string(), &after.to_string()]);
            }
            assert_shows(
                picture,
                &format!("Consistent hashing {} of 120", before[node] + after[node]),
            );
        }
        assert_eq!(facts(&done, "Stage"), ["complete"]);
    }
}

#[test]
fn load_has_the_rates_of_the_ring_and_the_moves_of_the_balancer() {
    let mut session = staged("cluster nodes=6 vnodes=4 n=2 r=1 w=1 seed=1 gossip=500ms");
    take(&mut session, Kind::Load, "Turn balancer on");
    run(
        &mut session,
        "workload 80s rate=300 reads=90 items=2000 keys=zipf exponent=0.8 size=100\nrun 22s",
    );
    let picture = drawn(Kind::Load, &session);
    for (node, rate) in Scene::of(&session).served.into_iter().enumerate() {
        assert!(facts(&picture, NodeId(node as u16))[0].ends_with(&format!(" → {rate}/s")));
    }
    let is_marker = |it: &&Shape| matches!(it, Shape::Line { ink: Ink::Accent, .. });
    let moves = session.world().balancing().unwrap().done;
    assert_eq!(picture.shapes.iter().filter(is_marker).count(), moves.len());
    let (to, from) = moves[0].1.rsplit_once(" to ").unwrap().1.split_once(": ").unwrap();
    assert_shows(&picture, &format!("moved to {to}, to relieve {}", &from[..1]));
    assert_shows(&picture, &session.history().metrics().activity().hottest()[0].0.in_table());
}

#[test]
fn a_finished_change_of_the_ring_gives_way_to_the_item_that_is_chosen_next() {
    let mut session = staged("cluster nodes=5 vnodes=1 data=airports");
    let fitting = |session: &PageSession| Fitting(&Scene::of(session)).view(session);
    run(&mut session, "add\nrun");
    assert_eq!(fitting(&session), Kind::Movement);
    let key = item_key(session.world(), "Airports", "SEA").unwrap();
    session.perform(Action::Focus(key));
    assert_eq!(fitting(&session), Kind::Item);
}

#[test]
fn index_marks_the_entries_that_the_world_finds_wrong() {
    let mut session = staged(
        r#"cluster nodes=5 vnodes=4 n=1 r=1 w=1 seed=7 network=ideal gossip=off routing=token-aware
        table Airports iata
        index Airports by-state state
        put Airports SEA '{"state":"WA"}'
        put Airports DEN '{"state":"CO"}'
        run 1s
        link latency=40ms
        put Airports SEA '{"state":"OR"}'"#,
    );
    let (picture, status) =
        (drawn(Kind::Index, &session), session.world().index_statuses().remove(0));
    assert_eq!(picture.facts.rows.iter().filter(|it| it[2] != "Up to date").count(), status.behind);
    assert_shows(&picture, &format!("Queued updates: {}", status.queued));
    assert_eq!(picture.sentence, "A query for WA can still return SEA.");
    assert_eq!([inks(&picture, "add"), inks(&picture, "remove")], [[Ink::Accent], [Ink::Warn]]);
    take(&mut session, Kind::Index, "Play");
    let picture = watch(&mut session, Kind::Index).pop().unwrap();
    assert_eq!(picture.facts.rows, [["CO", "DEN", "Up to date"], ["OR", "SEA", "Up to date"]]);
}

#[test]
fn the_example_of_an_index_lags_until_its_replica_resumes() {
    for nodes in [3, 5, 12] {
        let mut session = staged(&format!("cluster nodes={nodes}"));
        for (offer, state) in [("Show an index", "is out of date"), ("Resume", "is up to date")] {
            take(&mut session, Kind::Index, offer);
            assert_shows(&watch(&mut session, Kind::Index).pop().unwrap(), state);
        }
    }
}

#[test]
fn an_index_whose_reads_a_rule_makes_stale_is_not_called_up_to_date() {
    let mut session = staged("cluster data=airports");
    session.act_and_wait("stale Airports").expect("there is such a table");
    assert_shows(&watch(&mut session, Kind::Index).pop().unwrap(), "a rule makes reads stale");
}

#[test]
fn history_shows_at_its_cursor_what_a_restore_from_there_gives() {
    let mut session = staged("cluster");
    take(&mut session, Kind::History, "Show a bad deploy");
    let now = watch(&mut session, Kind::History).pop().unwrap();
    assert_shows(&now, "backup daily");
    assert_eq!(facts(&now, "jam"), ["deleted"; 2]);
    for (instant, table, tea) in [(2_500_000, "Prices2", "3"), (3_500_000, "Prices3", "0")] {
        let frame =
            Frame { scene: &Scene::of(&session), size: SIZES[0], instant: Some(Date(instant)) };
        let then = history::draw(&session, &frame);
        assert_eq!(facts(&then, "jam"), ["price 5", "deleted"]);
        assert_eq!(facts(&then, "tea")[0], format!("price {tea}"));
        let wide = history::draw(&session, &Frame { size: [800.0, 500.0], ..frame });
        assert_shows(&wide, "Backup as of 2 s price 5 price 1 price 3 A restore as of");
        assert_shows(&wide, "Prices now missing missing price 0");
        then.offers[0].take(&mut session).unwrap();
        run(&mut session, "run");
        for (key, price) in [("tea", tea), ("jam", "5")] {
            let restored =
                newest(session.world(), &item_key(session.world(), table, key).unwrap()).unwrap();
            assert_eq!(restored.item.as_ref().unwrap().get("price").unwrap().to_json(), price);
        }
        assert_shows(&drawn(Kind::History, &session), &format!("{table} as of"));
    }
}

#[test]
fn history_tells_an_expired_item_from_a_deleted_one() {
    for recovery in ["pitr Logins on", "nodes"] {
        let mut session = staged(&format!(
            r#"cluster nodes=3
            table Logins id
            expire Logins ends
            {recovery}
            put Logins ann '{{"n":1,"ends":1767225605}}'
            run 1s"#
        ));
        let state = |session: &PageSession| facts(&drawn(Kind::History, session), "ann")[1].clone();
        assert!(state(&session).starts_with("n 1 · TTL"), "{}", state(&session));
        run(&mut session, "pause A B C\nrun 10s");
        assert_eq!(state(&session), "expired, still stored");
        run(&mut session, "resume A B C\nrun 2m");
        assert_eq!(state(&session), "deleted by TTL");
    }
}

#[test]
fn regions_differ_during_an_isolation_and_end_with_the_announced_winner() {
    let mut session = staged("cluster");
    take(&mut session, Kind::Regions, "Write in two regions");
    take(&mut session, Kind::Regions, "Isolate eu-west-1");
    let picture = watch(&mut session, Kind::Regions).pop().unwrap();
    assert_eq!([inks(&picture, "Ann"), inks(&picture, "Bob")], [[Ink::Warn], [Ink::Good]]);
    assert_eq!(facts(&picture, "eu-west-1 → us-east-1"), ["Bob", "waiting"]);
    assert_shows(&picture, "Ann → ← Bob");
    take(&mut session, Kind::Regions, "Heal");
    let pictures = watch(&mut session, Kind::Regions);
    assert!((20..200).contains(&pictures.len()), "{} frames", pictures.len());
    assert_eq!(inks(pictures.last().unwrap(), "Bob"), [Ink::Good; 2]);
    let home =
        newest(session.world(), &item_key(session.world(), "Flights", "12A").unwrap()).unwrap();
    assert!(home.item.as_ref().unwrap().to_json().contains("Bob"));
}

#[test]
fn history_tells_seconds_apart_on_a_late_date() {
    let session = staged("cluster\ndate 30d\nput T k '{}'\nrun 65s");
    assert_shows(&drawn(Kind::History, &session), "◂ 30 d 00:01:05 ▸");
}

#[test]
fn a_join_has_one_figure_and_a_node_one_count() {
    let mut session = staged("run");
    let plan = PlanOf(&parse("add").unwrap().0).view(&session).unwrap().unwrap();
    take(&mut session, Kind::Movement, "Add node");
    let picture = watch(&mut session, Kind::Movement).pop().unwrap();
    let counts = counts(&session);
    let figure = format!("{} of 120", counts[5]);
    for words in [&plan.words(), session.outcome().unwrap(), &picture.sentence] {
        assert!(words.contains(&figure) && !words.contains('%'), "{words}");
    }
    assert_shows(&picture, "Even share 20 of 120");
    assert!(plan.words().ends_with("an even share would be 20."));
    assert!(counts.iter().sum::<usize>() > 120, "the old copies are still stored");
    for (node, count) in (0..5).map(NodeId).zip(counts) {
        let bar = picture.spots.iter().find_map(|it| it.words.strip_prefix(&format!("{node}: ")));
        let shown = bar.unwrap().rsplit("→ ").next().unwrap();
        assert_eq!(shown.split(' ').next().unwrap(), count.to_string());
    }
}

#[test]
fn index_cuts_no_label_while_there_is_room() {
    let session = staged(
        r#"cluster
        table CustomerOrdersOfEurope id
        index CustomerOrdersOfEurope by-status-of-the-delivery status
        put CustomerOrdersOfEurope customer-1042-2026-01-17 '{"status":"waiting for the carrier"}'
        run 1s"#,
    );
    let picture = drawn(Kind::Index, &session);
    assert_eq!(cut(&picture), [""; 0]);
    assert_shows(&picture, "waiting for the carrier");
}

#[test]
fn index_shows_all_items_that_have_room_and_says_if_there_are_more() {
    let mut session =
        staged("cluster nodes=1 n=1 r=1 w=1\ntable Orders id\nindex Orders by-state state");
    let mut fill = |ids: std::ops::Range<u32>| {
        // Beside such a key, "no entry" would need a second line.
        ids.for_each(|id| {
            run(&mut session, &format!(r#"put Orders order-{id} '{{"state":"x"}}'"#))
        });
        run(&mut session, "run 1s");
        drawn(Kind::Index, &session)
    };
    let picture = fill(10..18);
    assert_eq!(picture.facts.rows.len(), 8);
    assert!(picture.texts().any(|it| it == "Orders"));
    assert_shows(&fill(18..28), "Orders (some items)");
}

/// A price is overwritten by mistake at 35 s, while point-in-time recovery is on.
const WRONG_PRICE: &str = r#"cluster
    put Shop tea '{"price":4}'
    pitr Shop on
    run until=35s
    put Shop tea '{"price":0}'
    run until=45s"#;

#[test]
fn history_has_round_times_and_does_not_mark_the_newest_value_as_good() {
    let session = staged(WRONG_PRICE);
    let picture = drawn(Kind::History, &session);
    assert_shows(&picture, " 35 s ");
    assert!(!picture.shapes.iter().any(|it| matches!(it, Shape::Card { ink: Ink::Good, .. })));
    assert!(!picture.sentence.contains("restore"));
}

#[test]
fn history_offers_no_restore_into_a_table_that_is_being_restored() {
    let script = "cluster\nput Shop tea\nrun 1s\nbackup Shop as=first\nrun 1s\ncrash A B C D\nrestore first as=Shop2";
    let offers = drawn(Kind::History, &staged(script)).offers;
    let restores = offers.iter().flat_map(|it| &it.commands).filter(|it| it.starts_with("restore"));
    assert_eq!(Vec::from_iter(restores.map(|it| it.rsplit('=').next())), [Some("Shop3")]);
}

#[test]
fn history_does_not_mark_a_restore_of_the_mistake_as_good() {
    let session = staged(&format!("{WRONG_PRICE}\nrestore Shop at=40s as=Saved\nrun"));
    let picture = drawn(Kind::History, &session);
    assert_shows(&picture, "Saved");
    assert!(!picture.shapes.iter().any(|it| matches!(it, Shape::Card { ink: Ink::Good, .. })));
}
