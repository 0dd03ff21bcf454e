//! The view Replicated log: entries, and failovers while they are played.

use super::*;
use crate::ring::headline::Headline;
use crate::ring::suggestions::suggestions;
use ringscope_engine::base::ClientId;

const SEATS: &str = r#"cluster replication=leader network=ideal
    put Seats 12A '{"name":"Ann"}'
    run 600ms"#;

/// The number of the first frame with a text, and how many frames have it.
#[track_caller]
fn frames_with(pictures: &[Picture], wanted: &str) -> (usize, usize) {
    let has = |picture: &Picture| picture.texts().any(|it| it == wanted);
    let first = pictures.iter().position(has).unwrap_or_else(|| panic!("{wanted} is never drawn"));
    (first, pictures.iter().filter(|it| has(it)).count())
}

#[test]
fn each_frame_of_a_failover_differs_from_the_one_before() {
    for fault in ["crash B", "pause B", "split B"] {
        let mut session = staged(&format!("{SEATS}\n{fault}"));
        session.shows_waiting = true;
        session.begin_line("run 1800ms").unwrap();
        let pictures = watch(&mut session, Kind::Log);
        assert!((80..250).contains(&pictures.len()), "{fault}: {} frames", pictures.len());
        assert!(pictures.windows(2).all(|it| it[0].shapes != it[1].shapes), "{fault}");
        assert_eq!(frames_with(&pictures, "stopped"), (0, pictures.len()), "{fault}");
        assert_shows(&pictures[0], "heartbeat");
        let rests = pictures.iter().map(|picture| {
            picture
                .shapes
                .iter()
                .find_map(|shape| match shape {
                    Shape::Bar { area, ink: Ink::Warn, is_solid: true } => {
                        Some(area[1].y - area[0].y)
                    }
                    _ => None,
                })
                .expect("the old lease is drawn")
        });
        assert!(rests.is_sorted_by(|a, b| a + 1.0 > *b), "{fault}: the old lease grows");
        assert_eq!(inks(&pictures[0], "timer").len(), 2, "{fault}");
    }
}

#[test]
fn a_write_starts_the_timers_of_an_idle_partition() {
    let mut session = staged(&format!("{SEATS}\nrun 30s\ncrash B"));
    assert_shows(&drawn(Kind::Log, &session), "The partition is idle.");
    session.act("put Seats 12A '{}' via=C").unwrap();
    let pictures = watch(&mut session, Kind::Log);
    assert!(pictures.iter().filter(|it| inks(it, "timer").len() == 2).count() >= 20);
}

#[test]
fn a_follower_acts_when_its_drawn_timer_has_run_out() {
    let mut session = staged(&format!("{SEATS}\ncrash B"));
    let picture = drawn(Kind::Log, &session);
    let rests = picture.texts().filter_map(|it| it.strip_suffix("ms")?.trim().parse::<u64>().ok());
    for (span, has_asked) in [(rests.min().unwrap() - 1, false), (2, true)] {
        run(&mut session, &format!("run {span}ms"));
        assert_eq!(drawn(Kind::Log, &session).texts().any(|it| it == "leader up?"), has_asked);
    }
}

#[test]
fn the_suggested_crash_plays_each_cause_before_its_effect() {
    for seed in 1..5 {
        let mut session =
            staged(&format!("cluster replication=leader seed={seed}\nput Seats 12A '{{}}'"));
        session.begin_demo(suggestions(&Scene::of(&session)).swap_remove(1).acts);
        let (mut pictures, mut details) = (Vec::new(), String::new());
        while session.is_animating() {
            for line in session.take_due_lines().iter() {
                session.run(line, ClientId(0)).unwrap();
            }
            session.frame(100.0, &mut || true);
            pictures.push(drawn(Kind::Log, &session));
            details += &Headline::of(&session, &Scene::of(&session)).status.detail;
            assert!(pictures.len() < 600, "it takes more than a minute");
        }
        let story = ["timer", "vote for me?", "yes", "elected", "1 waiting", "goes on", "✓ served"];
        let frames = story.map(|it| frames_with(&pictures, it));
        assert!(frames.is_sorted_by(|a, b| a.0 + 3 <= b.0), "{seed}: {frames:?}");
        assert!(frames[4].1 >= 20, "the write waits for {} frames", frames[4].1);
        for words in ["No heartbeats arrive", "asks for votes", "is elected. Writes wait"] {
            assert!(details.contains(words), "{words}");
        }
        run(&mut session, "get Seats 12A");
        assert_shows(&drawn(Kind::Log, &session), "new term");
    }
}

#[test]
fn an_entry_keeps_its_label_after_later_writes() {
    let mut session = staged("cluster replication=leader");
    let mut labels: Vec<String> = Vec::new();
    for (city, gate) in [("Rome", "A"), ("Oslo", "A"), ("Oslo", "B")] {
        run(&mut session, &format!(r#"put T k '{{"city":"{city}","gate":"{gate}"}}'"#));
        run(&mut session, "run");
        let spots = drawn(Kind::Log, &session).spots.into_iter().map(|it| it.words);
        let now: Vec<_> =
            spots.filter(|it| it.starts_with("Entry")).take(labels.len() + 1).collect();
        assert!(now.starts_with(&labels), "{labels:?} became {now:?}");
        labels = now;
    }
    assert_eq!(labels[1..], ["Entry 3, term 1: k Oslo", "Entry 4, term 1: k B"]);
}

#[test]
fn a_comparison_names_the_protocols_as_side_by_side_does() {
    let both = crate::load::comparison::Draft::of_protocols().configurations().unwrap();
    assert_eq!([&both[0].name, &both[1].name], ["Dynamo", "DynamoDB"]);
}
