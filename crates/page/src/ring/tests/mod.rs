//! The ring of whole runs.

mod agreement;
mod geometry;

use super::boxes::{self, Form};
use super::cargo::{Cargo, cargo};
use super::counts::Load;
use super::headline::Headline;
use super::items::{Items, State, density};
use super::messages::flights;
use super::rows::{self, Kind};
use super::scene::Scene;
use super::shift::{Shift, boundaries, is_leftover};
use super::suggestions::{Suggestion, suggestions};
use crate::files::recording::Recording;
use crate::item::stored_items;
use crate::session::pace::Speed;
use crate::session::{Action, FollowedCluster, PageSession, opening};
use crate::story::Tone;
use crate::views::log;
use ringscope_engine::base::ClientId;
use ringscope_engine::protocol::MessageKind;
use ringscope_engine::ring::{Ring, Token};
use ringscope_engine::sim::World;
use ringscope_engine::travel::feed::{Message, RECORDING};

const AIRPORTS: &str = "cluster vnodes=8 seed=7 data=airports";

/// The replicas of SEA are C, D and A.
pub const STALE_READ: &str = r#"cluster nodes=5 vnodes=4 r=1 w=1 seed=7 routing=token-aware handoff=off
    table Airports iata
    put Airports SEA '{"runways":3}'
    crash A
    put Airports SEA '{"runways":4}'
    restart A
    crash C D
    get Airports SEA"#;

/// Plays until nothing moves, as the page does. Calls `look` after each frame, and returns the seconds.
fn watch(session: &mut PageSession, mut look: impl FnMut(&PageSession)) -> f64 {
    let mut frames = 0;
    while session.is_animating() {
        for line in session.take_due_lines().iter() {
            session.run(line, ClientId(0)).unwrap();
        }
        session.frame(16.0, &mut || true);
        look(session);
        frames += 1;
        assert!(frames < 10_000, "the stage never comes to rest");
    }
    f64::from(frames) * 0.016
}

fn play(session: &mut PageSession, script: &str) {
    for line in script.lines().filter(|line| !line.trim().is_empty()) {
        session.act(line.trim()).unwrap_or_else(|error| panic!("{line}: {error}"));
        session.set_playing(true);
        watch(session, |_| {});
    }
}

pub fn played(script: &str) -> PageSession {
    let mut session = opening::session();
    play(&mut session, script);
    session
}

fn title(session: &PageSession) -> String {
    Headline::of(session, &Scene::of(session)).status.title
}

/// The rows of each replica's card, as text.
fn cards(session: &PageSession) -> Vec<Vec<(String, Kind, Tone)>> {
    let Scene { focus: Some(focus), item: Some(item), .. } = Scene::of(session) else {
        return Vec::new();
    };
    let text = |row: rows::Row| {
        (format!("{} {}", row.tag, row.texts[0]).trim().to_owned(), row.kind, row.tone)
    };
    focus.replicas.iter().map(|it| rows::card(&item, it).into_iter().map(text).collect()).collect()
}

fn row(text: &str, kind: Kind, tone: Tone) -> (String, Kind, Tone) {
    (text.to_owned(), kind, tone)
}

#[test]
fn a_stale_read_shows_in_cards_client_and_status() {
    let session = played(STALE_READ);
    let new = vec![row("v2 runways 4", Kind::Version, Tone::Good)];
    assert_eq!(
        cards(&session),
        [new.clone(), new, vec![row("v1 runways 3", Kind::Version, Tone::Warn)]]
    );
    let scene = Scene::of(&session);
    let notes = rows::notes(&scene, scene.item.as_ref().unwrap(), ClientId(0));
    let notes: Vec<_> = notes.iter().map(|it| (it.tag.as_str(), it.texts[0].as_str())).collect();
    assert_eq!(notes, [("wrote", "4"), ("stale read:", "3")]);
    assert_eq!(title(&session), "Stale read: runways 3");
    assert_eq!(scene.items.dots()[0].state, State::Differs);
}

#[test]
fn sample_data_is_version_one() {
    let mut session = opening::session();
    assert_eq!(cards(&session)[0], [row("v1 no runways", Kind::Version, Tone::Good)]);
    watch(&mut session, |_| {});
    assert_eq!(cards(&session)[0], [row("v2 runways 6", Kind::Version, Tone::Good)]);
}

#[test]
fn siblings_are_stacked_and_their_clients_drawn() {
    let session = played(
        "cluster\ntable T k resolve=siblings\nput T k '{\"n\":1}'\nclient2: put T k '{\"n\":2}'",
    );
    let versions = ["v1 n 1", "v2 n 2"].map(|it| row(it, Kind::Version, Tone::Good));
    assert_eq!(
        cards(&session)[0],
        [&[row("2 siblings", Kind::Note, Tone::Warn)], &versions[..]].concat()
    );
    assert_eq!(Scene::of(&session).clients.all(), [ClientId(0), ClientId(1)]);
}

#[test]
fn a_ttl_counts_down_and_ends_in_a_tombstone() {
    let mut session = played("cluster\ntable T k\nexpire T until");
    let until = ringscope_engine::expiry::unix_s(session.world().date()) + 30;
    play(&mut session, &format!("put T k '{{\"n\":1,\"until\":{until}}}'\nrun 10s"));
    assert_eq!(cards(&session)[0][1], row("20\u{a0}s", Kind::TimeToLive, Tone::Plain));
    let skip = suggestions(&Scene::of(&session)).remove(2);
    session.run(&skip.lines[0], ClientId(0)).unwrap();
    assert_eq!(title(&session), "k has expired");
    assert_eq!(cards(&session)[0], [row("v2 deleted k", Kind::Tombstone, Tone::Good)]);
    assert_eq!(Scene::of(&session).items.dots()[0].state, State::Deleted);
}

#[test]
fn news_replaces_the_request_also_after_travel() {
    for (line, expected, keeps_item) in [
        ("crash B", "Crashed: B", true),
        ("split A", "Network partitioned", true),
        ("table New k", "Table New created", false),
        ("add", "Adding node F: complete", false),
        ("backup Airports as=old\nrestore old as=Copy", "Restored into table Copy", false),
    ] {
        let mut session = played(&format!("{AIRPORTS}\nput Airports DEN '{{}}'\n{line}"));
        for _ in 0..2 {
            let scene = Scene::of(&session);
            assert_eq!((title(&session).as_str(), scene.focus.is_some()), (expected, keeps_item));
            assert!(scene.story.is_none(), "{line}: the votes of the put are still drawn");
            session.act("goto start").unwrap();
            session.act("goto end").unwrap();
        }
    }
}

#[test]
fn the_status_of_a_restore_does_not_praise_its_time() {
    let session = played(&format!("{AIRPORTS}\nbackup Airports as=old\nrestore old as=Copy"));
    let status = Headline::of(&session, &Scene::of(&session)).status;
    assert_eq!((status.title.as_str(), status.tone), ("Restored into table Copy", Tone::Plain));
}

#[test]
fn a_restarted_replica_waits_for_its_hint_until_time_passes() {
    let mut session = opening::flights();
    play(&mut session, "run\ncrash D\nput Flights 'Flight 47' '{\"gate\":1}'\nrestart D");
    let detail = |session: &PageSession| Headline::of(session, &Scene::of(session)).status.detail;
    assert_eq!(detail(&session), "D is stale. Let time pass, and E delivers its hint.");
    let second = |session: &PageSession| suggestions(&Scene::of(session)).remove(1);
    let Suggestion { title, lines, .. } = second(&session);
    assert_eq!(title, "Let time pass");
    play(&mut session, &lines[0].to_string());
    assert!(Scene::of(&session).focus.unwrap().replicas.iter().all(|it| !it.stale));
    assert_eq!(second(&session).title, "Crash replica D");
}

#[test]
fn without_a_request_the_suggestions_are_about_the_first_flight() {
    let mut first = opening::flights();
    play(&mut first, "run");
    let session = PageSession::new(World::restore(&first.world().snapshot()).unwrap());
    assert_eq!(Scene::of(&session).subject.0.in_table(), "Flight 47");
}

#[test]
fn the_status_of_a_recording_leaves_its_fault_at_the_end() {
    let (mut cluster, _) = FollowedCluster::begin();
    let mut bytes = RECORDING.to_vec();
    let (happenings, snapshot) = (cluster.0.happenings(), cluster.0.snapshot());
    Message::Origin { happenings, snapshot }.write(&mut bytes);
    for line in ["table T id", "fail PutItem T as=lost-response times=1", "put T k", "put T k"] {
        cluster.run(line).into_iter().for_each(|entry| Message::Entry(entry).write(&mut bytes));
    }
    let (mut recording, mut session) = (Recording::read(&bytes).unwrap(), opening::session());
    assert!(recording.go_on(&mut || true));
    recording.show(&mut session);
    assert!(title(&session).starts_with("Response lost"), "{}", title(&session));
    session.act("goto end").unwrap();
    assert!(title(&session).starts_with("Write succeeded"), "{}", title(&session));
}

#[test]
fn a_workload_takes_the_focus_off_the_last_item_and_its_hot_key_glows() {
    let mut session = opening::session();
    session.act("workload 5s rate=500 items=100 keys=zipf").unwrap();
    session.act("run 2s").unwrap();
    let scene = Scene::of(&session);
    assert!(scene.focus.is_none() && scene.story.is_none());
    assert!((1..8).contains(&scene.hot.len()), "{:?}", scene.hot);
}

#[test]
fn index_entries_are_no_items() {
    let scene = Scene::of(&played(AIRPORTS));
    assert_eq!(scene.item_counts.iter().sum::<usize>(), 3 * 40);
    assert_eq!(scene.items.dots().len(), 40);
}

#[test]
fn many_items_are_drawn_as_density() {
    let mut session = played("cluster");
    session.act("workload 1s rate=2000 reads=0 items=1000").unwrap();
    session.act("run 2s").unwrap();
    assert!(matches!(Scene::of(&session).items, Items::Many(_)));
    assert_eq!(
        density(&session).iter().sum::<u32>() as usize,
        stored_items(session.world()).count()
    );
}

/// Follows a suggestion, and returns the titles of the status one after the other.
fn follow(session: &mut PageSession, step: Suggestion) -> Vec<String> {
    match step.acts.is_empty() {
        true => drop(session.run(&step.lines[0], ClientId(0)).unwrap()),
        false => session.begin_demo(step.acts),
    }
    let mut titles = Vec::new();
    watch(session, |session| titles.push(title(session)));
    titles.dedup();
    titles
}

#[test]
fn a_stale_read_is_played_in_captioned_steps_after_any_fault() {
    for before in ["crash B", "split A B", "crash A B C D E\nrestart A B"] {
        let mut session = played(&format!("put Airports SEA '{{}}'\nrun\n{before}"));
        watch(&mut session, |_| {});
        let step = suggestions(&Scene::of(&session)).remove(2);
        let titles = follow(&mut session, step);
        let [.., crash, write, read, result] = &titles[..] else { panic!("{titles:?}") };
        assert_eq!(
            [crash, write, read],
            ["2/4 Crash replica A", "3/4 Write with W = 2", "4/4 Read with R = 1"]
        );
        assert!(result.starts_with("Stale read: "), "after {before:?}: {result}");
        let tones = |session: &PageSession| {
            cards(session)[..3].iter().map(|it| it[0].2).collect::<Vec<_>>()
        };
        assert_eq!(tones(&session), [Tone::Warn, Tone::Good, Tone::Good]);
        let next = suggestions(&Scene::of(&session)).remove(2);
        assert_eq!(next.title, "Read with R = 2");
        assert!(follow(&mut session, next).pop().unwrap().starts_with("Read succeeded"));
        assert_eq!(tones(&session), [Tone::Good; 3]);
    }
}

#[test]
fn another_command_ends_a_demonstration() {
    let mut session = played(AIRPORTS);
    session.begin_demo(suggestions(&Scene::of(&session)).remove(2).acts);
    let first = session.take_due_lines();
    session.run(&first[0], ClientId(0)).unwrap();
    assert!(session.act_shown().is_some());
    session.act("get Airports JFK").unwrap();
    assert!(session.act_shown().is_none());
}

#[test]
fn a_join_is_played_in_some_ten_seconds_with_items_on_their_way() {
    let mut session = played(AIRPORTS);
    session.act("add").unwrap();
    let (mut travelling, mut arrived) = (0.0, Vec::new());
    let seconds = watch(&mut session, |session| {
        let has_items = cargo(session).iter().any(|(_, it)| matches!(it, Cargo::Items(_)));
        travelling += if has_items { 0.016 } else { 0.0 };
        let scene = Scene::of(session);
        if scene.moving().is_some() {
            let load = Load::of(&scene)(&scene.nodes[5]);
            arrived.push([load.items, load.after]);
        }
    });
    assert!((6.0..15.0).contains(&seconds) && travelling > 4.0, "{travelling} of {seconds} s");
    arrived.dedup();
    let all = Scene::of(&session).item_counts[5];
    assert!(arrived.len() > 3 && arrived.iter().all(|[_, after]| *after == all), "{arrived:?}");
    session.act("run 10s").unwrap();
    assert_eq!(
        Scene::of(&session).item_counts.iter().sum::<usize>(),
        3 * 40,
        "old copies are left"
    );
}

#[test]
fn items_are_seen_to_travel_when_the_balancer_acts_under_load() {
    let mut session =
        played("cluster nodes=6 vnodes=1 seed=7 data=airports\nset balancer=throughput");
    session.act("workload 44s rate=500 items=200").unwrap();
    session.act("run 39s").unwrap();
    session.perform(Action::SetSpeed(Speed::Real));
    let mut frames = 0;
    watch(&mut session, |session| {
        frames += usize::from(cargo(session).iter().any(|(_, it)| matches!(it, Cargo::Items(_))));
    });
    assert!(frames > 30, "{frames} frames");
}

#[test]
fn a_partition_is_offered_its_healing() {
    assert_eq!(suggestions(&Scene::of(&played("split A")))[1].title, "Heal the network");
}

#[test]
fn a_long_run_in_a_lesson_plays_the_repair_and_ends_as_without_it() {
    let script = "cluster nodes=3 handoff=off anti_entropy=1s\ncrash C\nput T k '{}'\nrestart C";
    let [mut watched, mut skipped] = [script; 2].map(played);
    watched.begin_line("run 3s").unwrap();
    let mut frames = 0;
    let seconds = watch(&mut watched, |session| {
        frames +=
            usize::from(flights(session).any(|it| it.flight.kind == MessageKind::SyncEntries));
    });
    assert!(frames > 30 && seconds < 8.0, "{frames} frames in {seconds} s");
    assert_eq!(title(&watched), "Anti-entropy repaired C");
    skipped.act("run 3s").unwrap();
    assert_eq!(watched.world().state_digest(), skipped.world().state_digest());
}

#[test]
fn a_dragged_token_moves_exactly_the_items_that_lit_up() {
    let tokens: Vec<Token> =
        boundaries(opening::session().world().preference_lists().ring()).collect();
    let mut moved = 0;
    for (token, way) in
        tokens.into_iter().step_by(3).zip([1 << 123, u128::MAX << 123].into_iter().cycle())
    {
        let mut session = played(AIRPORTS);
        let before = session.world().shared_preference_lists();
        let shift = Shift::towards(before.ring(), token, Token(token.0.wrapping_add(way)));
        for line in shift.lines(before.ring()) {
            session.run(&line, ClientId(0)).unwrap();
        }
        session.perform(Action::SetSpeed(Speed::Max));
        watch(&mut session, |_| {});
        let (after, lit) = (session.world().preference_lists(), shift.moved(&before));
        assert!(boundaries(after.ring()).any(|it| it == shift.to));
        assert!(boundaries(after.ring()).all(|it| it != token));
        let ticks =
            |ring: &Ring| (0..ring.vnodes().len()).filter(|at| !is_leftover(ring, *at)).count();
        let old = after.ring().successor(token);
        assert!(is_leftover(after.ring(), old), "the old tick stays");
        assert!(ticks(after.ring()) <= ticks(before.ring()));
        for (_, key, _) in stored_items(session.world()) {
            let has_moved =
                after.at(key.position).iter().any(|it| !before.at(key.position).contains(it));
            assert_eq!(lit.iter().any(|span| span.contains(key.position)), has_moved, "{key}");
            moved += usize::from(has_moved);
        }
    }
    assert!(moved > 0);
}

#[test]
fn the_buttons_tell_one_story_about_the_selected_item() {
    for (mut session, write, key) in [
        (opening::flights(), "Change the gate", "Flight 47"),
        (opening::session(), "Update DEN", "DEN"),
    ] {
        watch(&mut session, |_| {});
        for (place, result) in
            [(1, "Crashed"), (0, "Write succeeded"), (1, "Restarted"), (2, "Read")]
        {
            let steps = suggestions(&Scene::of(&session));
            assert_eq!(steps[0].title, write);
            follow(&mut session, steps[place].clone());
            assert!(title(&session).starts_with(result), "{key}: {}", title(&session));
            assert_eq!(session.focused_item().unwrap().in_table(), key);
        }
        play(&mut session, "add");
        assert_eq!(Scene::of(&session).subject.0.in_table(), key);
    }
}

#[test]
fn the_cluster_of_explore_has_a_stale_read_and_can_be_changed_in_every_way() {
    let mut session = opening::flights();
    let step = suggestions(&Scene::of(&session)).remove(2);
    assert_eq!(follow(&mut session, step).pop().unwrap(), "Stale read: gate 12");
    for (line, tokens) in [("add", 6), ("remove A", 5), ("vnodes 4", 20)] {
        play(&mut session, line);
        assert_eq!(session.world().preference_lists().ring().vnodes().len(), tokens, "{line}");
    }
    let mut session = opening::flights();
    for line in
        ["set balancer=throughput", "workload 60s rate=500 keys=hot-set items=30", "run 45s"]
    {
        session.act_and_wait(line).unwrap();
    }
    assert!(Scene::of(&session).is_elastic(), "{:?}", session.world().balancing());
}

#[test]
fn a_deleted_flight_is_read_or_written_again_with_a_gate() {
    let mut session = opening::flights();
    play(&mut session, "run 10ms\ndelete Flights 'Flight 47'");
    let steps = suggestions(&Scene::of(&session));
    assert_eq!([&steps[0].title, &steps[2].title], ["Write Flight 47", "Read the item"]);
    follow(&mut session, steps[0].clone());
    assert_eq!(Scene::of(&session).subject.1.unwrap().to_json(), r#"{"gate":1}"#);
}

#[test]
fn a_suggested_write_counts_runways_only_in_an_airport() {
    let session = played("cluster replication=leader\ntable Seats seat\nput Seats 12A '{}'");
    let write = suggestions(&Scene::of(&session))[1].acts[0].lines[0].to_string();
    assert_eq!(write, r#"put Seats 12A '{"edits":1}'"#);
}

#[test]
fn a_suggested_write_stays_in_the_current_table_and_loses_no_attribute() {
    let write = |script| suggestions(&Scene::of(&played(script)))[0].lines[0].to_string();
    assert_eq!(write("table Books author 'year:N'"), r#"put Books 1/1 '{"edits":1}'"#);
    let script = r#"table Books id
        put Books b '{"tags":{"SS":["a"]}}'
        get Airports SEA
        scan Books"#;
    assert_eq!(write(script), r#"put Books b '{"edits":{"N":"1"},"tags":{"SS":["a"]}}'"#);
}

#[test]
fn a_suggested_write_to_an_item_of_numbers_shows_its_value() {
    for (item, shown) in [(r#"{"boxes":3}"#, "boxes 4"), (r#"{"price":4.5}"#, "price 5.5")] {
        let mut session = played(&format!("table Stock id\nput Stock tea '{item}'"));
        let write = suggestions(&Scene::of(&session))[0].lines[0].to_string();
        session.act_and_wait(&write).unwrap();
        let item = Scene::of(&session).item.expect("it is in focus");
        assert_eq!(item.values.of_item(item.content()).long, shown);
    }
}

#[test]
fn no_crash_is_suggested_before_the_item_has_a_leader() {
    let session = played("cluster replication=leader");
    assert!(suggestions(&Scene::of(&session)).iter().all(|it| it.key != "c"));
}

#[test]
fn a_stale_read_does_not_break_the_write_that_is_under_way() {
    let mut session = opening::session();
    session.begin_demo(suggestions(&Scene::of(&session)).remove(2).acts);
    watch(&mut session, |_| {});
    let metrics = session.history().metrics();
    assert_eq!((metrics.stale, metrics.writes.failed), (1, 0));
}

#[test]
fn ring_and_view_name_the_same_leader_in_each_millisecond_of_a_failover() {
    let mut session = played("cluster replication=leader\nput Seats 12A '{}'");
    let old = Scene::of(&session).item.and_then(|it| it.leader).unwrap();
    session.act(&format!("crash {old}")).unwrap();
    let mut said = Vec::new();
    for _ in 0..2_000 {
        let (scene, partition) = (Scene::of(&session), session.partition().unwrap());
        let ring = match boxes::nodes(&scene).iter().find(|it| it.role == "leader") {
            Some(it) => format!("{} leads {}", it.node, partition.id),
            None => boxes::caption(&scene, Form::Full).unwrap().rows[0].texts[0].clone(),
        };
        let view = log::of_partition(session.world(), partition, None, [400.0, 400.0]).title;
        assert_eq!(ring, view.replace("is elected leader of", "leads"));
        said.push(ring.ends_with("has no leader"));
        session.act("run 1ms").unwrap();
    }
    said.dedup();
    assert_eq!(said, [true, false]);
}
