//! The balancer in the view Load, at the pace of the page.

use super::*;
use crate::load::balancer::{latest_verdict, times};
use ringscope_engine::protocol::load::OfMean;
use ringscope_engine::quorum::balancer::{BEGIN, REST};

/// The busiest node's rate on the ring, relative to the mean.
fn imbalance(session: &PageSession) -> f64 {
    let served = Scene::of(session).served;
    f64::from(served.iter().max().unwrap() * served.len() as u32)
        / f64::from(served.iter().sum::<u32>())
}

/// The opening cluster under a preset's workload, after the balancer's first check.
fn checked(keys: &str) -> PageSession {
    staged(&format!(
        "set balancer=throughput\nworkload rate=500 reads=90 items=1000 size=100 table=Load {keys}\nrun 23s"
    ))
}

#[test]
fn the_title_has_the_figure_of_the_rows_and_the_verdict_that_of_the_balancer() {
    let session = checked("keys=zipf");
    let load = latest_verdict(&session).busiest.unwrap();
    assert!((imbalance(&session) - load.0 as f64 / 1_000.0).abs() < 0.1);
    let picture = drawn(Kind::Load, &session);
    let now = times(OfMean((1_000.0 * imbalance(&session)) as u64));
    assert_eq!(picture.title, format!("Busiest node: {now} × the mean"));
    let verdict = format!("is {} × the mean. Up to 1.15, no move is needed.", times(load));
    assert_shows(&picture, &verdict);
}

#[test]
fn the_preset_skewed_gets_balanced() {
    let workload = "workload rate=500 reads=90 items=1000 size=100 table=Products keys=zipf";
    let mut session = staged(&format!("set balancer=throughput\n{workload}"));
    let said = [(); 7].map(|()| {
        run(&mut session, "run 10s");
        latest_verdict(&session).words
    });
    assert!(said[4].contains("has moved") && said[6].contains("Balanced, down from"), "{said:?}");
}

#[test]
fn a_hot_key_leads_to_more_keys_which_relieve_its_replicas() {
    let mut session = checked("keys=hot-set hot=80/0");
    assert_shows(&drawn(Kind::Load, &session), "the load would follow the key");
    assert!(imbalance(&session) > 1.5);
    take(&mut session, Kind::Load, "Use more keys");
    session.finish_line();
    assert!(imbalance(&session) < 1.35);
    assert_ne!(latest_verdict(&session).ink, Ink::Bad);
}

#[test]
fn each_verdict_agrees_with_the_figures_while_one_preset_follows_another() {
    let mut session = staged("set balancer=throughput");
    for (preset, seconds, expected) in [
        ("rate=500 keys=zipf", 25, "no move is needed"),
        ("rate=500 keys=hot-set hot=80/0", 30, "No move helps"),
        ("rate=200 keys=uniform", 80, "Balanced"),
    ] {
        run(&mut session, &format!("workload reads=90 items=1000 size=100 table=Load {preset}"));
        let mut said = String::new();
        for _ in 0..seconds {
            run(&mut session, "run 1s");
            let (verdict, rates) = (latest_verdict(&session), imbalance(&session));
            said += &format!("{rates:.2}: {}\n", verdict.words);
            let figure = |load| format!(" {} × the mean", times(load));
            assert!(
                drawn(Kind::Load, &session)
                    .title
                    .ends_with(&figure(OfMean((1_000.0 * rates) as u64))),
                "{said}"
            );
            let Some(load) = verdict.busiest else { continue };
            assert!(
                match verdict.ink {
                    Ink::Bad => preset.contains("hot"),
                    _ => verdict.words.contains(&figure(load)),
                },
                "{said}"
            );
            assert!((rates - load.0 as f64 / 1_000.0).abs() < 0.25, "{said}");
            assert!(if verdict.ink == Ink::Good { load <= BEGIN } else { load > REST }, "{said}");
        }
        assert!(said.contains(expected), "{said}");
        run(&mut session, "workload stop");
    }
}

#[test]
fn the_load_has_the_decimal_comma_of_a_translation() {
    let session = checked("keys=zipf");
    let english = drawn(Kind::Load, &session).title;
    crate::text::speak("de", Some(r#"[["1,234.5", "1.234,5"]]"#));
    let german = drawn(Kind::Load, &session).title;
    crate::text::speak("en", None);
    assert!(english.contains('.') && german == english.replace('.', ","), "{german}");
}
