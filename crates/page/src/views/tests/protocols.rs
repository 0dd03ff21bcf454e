//! The views about how nodes agree: Merkle trees, versions, consensus, transactions and gossip.

use super::*;
use crate::item::newest;
use ringscope_engine::protocol::{Body, Sync};
use ringscope_scenario::item_key;

#[test]
fn merkle_has_the_hashes_and_the_items_of_the_messages() {
    let mut session = staged(
        r#"cluster nodes=2 vnodes=1 n=2 r=1 w=1 data=airports anti_entropy=100ms
        put Airports SEA '{"gates":9}' n=1
        run 5ms"#,
    );
    let before = drawn(Kind::Merkle, &session);
    assert_shows(&before, "Items that differ: 1 of 40.");
    let (mut hashes, mut sent) = (Vec::new(), Vec::new());
    while sent.is_empty() {
        run(&mut session, "run 100us");
        for message in
            session.world().flights().filter_map(|it| session.world().message(it.message))
        {
            match &message.body {
                Body::Sync(Sync::Roots { roots, .. }) => hashes.extend(roots.clone()),
                Body::Sync(Sync::Leaves { trees, .. }) => {
                    hashes.extend(trees.iter().flat_map(|it| it.1.clone()))
                }
                Body::Sync(Sync::Entries { entries, .. }) => {
                    sent.extend(entries.iter().map(|it| it.0.in_table()))
                }
                _ => {}
            }
        }
    }
    assert_shows(&drawn(Kind::Merkle, &session), "sending: SEA");
    run(&mut session, "run 1m");
    let after = drawn(Kind::Merkle, &session);
    let hashes: Vec<_> = hashes.iter().map(|hash| format!("{hash:016x}")[..3].to_owned()).collect();
    // The initiator sends its root, and the peer its leaves.
    for (level, side) in [("root", 0), ("leaf", 1)] {
        let hash = &facts(&after, level)[side];
        assert!(hashes.contains(hash), "{level} {hash} was not sent: {:?}", after.facts);
        assert!(facts(&before, level).contains(hash), "{:?}, {:?}", before.facts, after.facts);
        assert_eq!(inks(&after, hash), [Ink::Warn]);
    }
    assert!(sent.contains(&"SEA".to_owned()) && session.world().replicas_agree());
    assert_shows(&after, "sent: SEA");
}

#[test]
fn versions_branch_for_siblings_and_join_at_a_merge() {
    let arrows =
        |it: &Picture| it.shapes.iter().filter(|it| matches!(it, Shape::Arrow { .. })).count();
    let mut session = staged("cluster");
    take(&mut session, Kind::Versions, "Show two");
    let picture = watch(&mut session, Kind::Versions).pop().unwrap();
    assert_eq!((&*picture.title, arrows(&picture)), ("cart: 2 siblings", 2));
    take(&mut session, Kind::Versions, "Merge");
    let picture = watch(&mut session, Kind::Versions).pop().unwrap();
    assert_eq!((&*facts(&picture, "v4")[0], arrows(&picture)), ("eggs, milk, tea", 4));
    let key = item_key(session.world(), "Carts", "cart").unwrap();
    let context = session.world().replicas(&key)[0].held.as_ref().unwrap().context().to_string();
    assert_eq!(inks(&picture, &context.replace("1:", " ").replace(',', " · ")), [Ink::Good]);
}

#[test]
fn versions_show_a_write_that_a_wrong_clock_loses() {
    let session = staged(
        r#"cluster nodes=2 n=2 r=1 w=1 timestamps=wall
        clock A skew=5s
        put T k '{"n":1}' w=2 via=A
        put T k '{"n":2}' w=2 via=B"#,
    );
    let picture = drawn(Kind::Versions, &session);
    assert_eq!(picture.sentence, "v2 was written after v1, but has a lower timestamp.");
    assert_eq!(facts(&picture, "v2")[2], "");
}

#[test]
fn consensus_names_the_value_that_the_replicas_store() {
    let mut refusals = 0;
    for seed in 0..8 {
        let mut session = staged(&format!("cluster seed={seed}"));
        take(&mut session, Kind::Consensus, "Let clients race");
        run(&mut session, "run");
        let (picture, key) =
            (drawn(Kind::Consensus, &session), item_key(session.world(), "Seats", "12A").unwrap());
        let name = newest(session.world(), &key)
            .unwrap()
            .item
            .as_ref()
            .unwrap()
            .get("name")
            .unwrap()
            .to_json();
        assert!(
            picture.title.ends_with(&format!("chose {}", name.trim_matches('"'))),
            "{}",
            picture.title
        );
        assert_eq!(inks(&picture, "condition failed").len(), 1);
        refusals += inks(&picture, "refused").len();
    }
    assert!(refusals > 0, "no ballots have competed");
}

#[test]
fn consensus_without_a_majority_fails() {
    let picture =
        drawn(Kind::Consensus, &staged("cluster nodes=3\ncrash B C\nput T k '{}' if=absent"));
    assert_eq!((&*picture.title, inks(&picture, "down").len()), ("k: ballot 1 failed", 2));
}

/// Begins a transfer, and steps until the view shows a text.
fn transfer_until(text: &str) -> PageSession {
    let mut session = staged("cluster");
    take(&mut session, Kind::Transaction, "Transfer");
    while !drawn(Kind::Transaction, &session).texts().any(|it| it == text) {
        assert!(!session.world().is_idle(), "{text} is never shown");
        session.step();
    }
    session
}

fn balance(session: &PageSession, name: &str) -> (String, bool) {
    let version =
        newest(session.world(), &item_key(session.world(), "Accounts", name).unwrap()).unwrap();
    (version.item.as_ref().unwrap().get("balance").unwrap().to_json(), version.lock().is_some())
}

#[test]
fn transaction_shows_locks_and_conflicts_and_has_its_steps_in_the_timeline() {
    let mut session = transfer_until("locked: 100 → 70");
    assert_eq!(Fitting(&Scene::of(&session)).view(&session), Kind::Transaction);
    assert_eq!(balance(&session, "Ann"), ("100".to_owned(), true));
    run(&mut session, "client2: put Accounts Ann '{}'\nrun");
    assert_shows(&drawn(Kind::Transaction, &session), "client2: conflict");
    for script in ["nodes", "goto start\ngoto end"] {
        run(&mut session, script);
        let story = session.stories().find(|it| it.is_transaction()).unwrap();
        let labels: Vec<_> = story.arrows.iter().filter_map(|it| story.label(it)).collect();
        assert_eq!(labels.join(" "), "begin lock lock confirm confirm commit unlock unlock");
        assert!(story.is_over() && story.arrows.len() == 16);
    }
}

#[test]
fn transaction_ends_as_the_items_do_after_a_crash_on_either_side_of_the_commit() {
    for (moment, state, ann) in
        [("locked: 100 → 70", "cancelled", "100"), ("committed", "committed", "70")]
    {
        let mut session = transfer_until(moment);
        take(&mut session, Kind::Transaction, "Crash its coordinator");
        assert_eq!(facts(&drawn(Kind::Transaction, &session), "Coordinator"), ["✗ crashed", ""]);
        run(&mut session, "run");
        let picture = drawn(Kind::Transaction, &session);
        assert_eq!([&facts(&picture, "Ledger")[0], &facts(&picture, "Ann")[2]], [state, ann]);
        assert_shows(&picture, "Coordinator ✗ crashed successor");
        for name in ["Ann", "Bob"] {
            assert_eq!(balance(&session, name), (facts(&picture, name)[2].clone(), false));
        }
    }
}

#[test]
fn transaction_draws_all_its_items() {
    let put =
        |key| format!(r#"{{"Put":{{"TableName":"Seats","Item":{{"id":{{"S":"seat{key}"}}}}}}}}"#);
    let puts = (0..9).map(put).collect::<Vec<_>>().join(",");
    let session = staged(&format!(
        "table Seats id\ncall TransactWriteItems '{{\"TransactItems\":[{puts}]}}'"
    ));
    let picture = drawn(Kind::Transaction, &session);
    (0..9).for_each(|key| assert_shows(&picture, &format!("seat{key}")));
}

#[test]
fn transaction_is_not_left_open_when_the_events_of_its_end_are_dropped() {
    let mut session = transfer_until("locked: 100 → 70");
    run(&mut session, "run");
    assert!(session.story().unwrap().status().title.starts_with("Transaction committed in"));
    run(&mut session, "workload 3s rate=4000\nrun");
    assert!(session.events().first().unwrap().0 > 1_000);
    assert!(drawn(Kind::Transaction, &session).is_empty());
}

#[test]
fn gossip_has_the_suspicions_of_each_node_while_they_rise() {
    let mut session = staged("cluster\nrun 10s");
    take(&mut session, Kind::Gossip, "Pause E");
    let mut silent_frames = 0;
    while session.is_animating() {
        session.frame(100.0, &mut || true);
        let picture = drawn(Kind::Gossip, &session);
        for judge in &session.world().node_statuses()[..4] {
            let down = facts(&picture, judge.node).iter().enumerate().filter(|it| it.1 == "down");
            assert!(down.map(|it| it.0).eq(judge.suspects.iter().map(|it| it.index())));
        }
        silent_frames += usize::from(!inks(&picture, "silent").is_empty());
    }
    assert!(silent_frames >= 10, "the suspicion rises in {silent_frames} frames");
    assert_eq!(drawn(Kind::Gossip, &session).title, "E is suspected by 4 of 4");
}
