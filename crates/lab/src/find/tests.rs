//! Each anomaly is found where the configuration allows it, and only there. Deliberate mistakes in
//! the engine are found where the configuration does not allow it.

use super::*;
use crate::adversary::MoveKind;
use ringscope_engine::base::{Mutation, with_mutation};
use ringscope_engine::protocol::{ReadRepair, Timestamps};
use ringscope_scenario::{Session, cluster_config, parse};

/// Searches this many seeds, with and without faults.
fn search(anomaly: Anomaly, config: &ClusterConfig, seeds: u64) -> Search {
    Search { anomaly, config: *config, seeds: 0..seeds, has_faults: true }
}

fn config(settings: &str) -> ClusterConfig {
    cluster_config(&parse(&format!("cluster {settings}")).unwrap().0).unwrap()
}

fn finding(anomaly: Anomaly, settings: &str, rules: Rules) -> Option<Finding> {
    let mut found = Runs::new(search(anomaly, &config(settings), 3_000), rules).flatten().next()?;
    while found.step() {}
    Some(found.finding())
}

/// Whether the theory allows a stale read, an older read, a lost write, a lost update and
/// divergence, if one disk may be lost.
const THEORY: [(&str, [u8; 5]); 11] = [
    ("r=2 w=2", [0, 1, 1, 1, 0]),
    ("r=1 w=1", [1, 1, 1, 1, 0]),
    ("r=1 w=2 anti_entropy=off", [1, 1, 1, 1, 1]),
    ("r=1 w=3 timestamps=arrival", [0, 1, 0, 1, 0]),
    ("r=2 w=1 timestamps=quorum", [1, 1, 1, 1, 0]),
    ("quorum=sloppy", [1, 1, 1, 1, 0]),
    ("repair=blocking", [0, 0, 1, 1, 0]),
    ("repair=blocking timestamps=quorum", [0, 0, 0, 1, 0]),
    ("timestamps=hlc coordinator=any", [0, 1, 1, 1, 0]),
    ("routing=token-aware", [0, 1, 1, 1, 0]),
    ("n=5 r=3 w=3 network=wan", [0, 1, 1, 1, 0]),
];

#[test]
#[ignore = "in the step native-long"]
fn an_anomaly_is_found_exactly_where_the_theory_allows_it() {
    for (settings, row) in THEORY {
        for (anomaly, is_possible) in Anomaly::ALL.into_iter().zip(row.map(|it| it == 1)) {
            let (config, rules) = (config(settings), Rules::default());
            assert_eq!(
                anomaly.is_ruled_out(&config, &rules),
                !is_possible,
                "{anomaly}: {settings}"
            );
            let search = search(anomaly, &config, if is_possible { 10_000 } else { 1_000 });
            let is_found = Runs::new(search, rules).flatten().next().is_some();
            assert_eq!(is_found, is_possible, "{anomaly}: {settings}");
        }
    }
}

#[test]
#[ignore = "in the step native-long"]
fn a_finding_is_short_replays_as_a_script_and_has_checked_advice() {
    for (anomaly, settings, moves, advice) in [
        (Anomaly::StaleRead, "r=1 w=1", 0, Some("r=2 w=2")),
        (Anomaly::StaleRead, "quorum=sloppy", 4, Some("quorum=strict")),
        (Anomaly::StaleRead, "r=3 w=1", 3, Some("w=2")),
        (Anomaly::OlderRead, "r=2 w=2", 3, Some("repair=blocking")),
        (Anomaly::LostWrite, "quorum=sloppy", 1, Some("quorum=strict timestamps=quorum")),
        (Anomaly::LostWrite, "w=1 timestamps=arrival", 2, Some("w=2")),
        (Anomaly::LostUpdate, "", 0, None),
        (Anomaly::Divergence, "anti_entropy=off", 1, Some("anti_entropy=10s")),
    ] {
        let found = finding(anomaly, settings, Rules::default()).expect(settings);
        let script = &found.scenario;
        assert!(found.moves.len() <= moves && script.lines().count() <= 14, "{script}");
        let checked = found.advice.as_ref().filter(|advice| advice.runs > 1_000);
        assert_eq!(checked.map(|it| it.settings.to_string()).as_deref(), advice, "{script}");

        let mut session = Session::default();
        session.run_script(&format!("{script}---\n")).expect(script);
        let world = session.world().unwrap();
        let key = world.stored().next().unwrap().1;
        let again = evidence::Evidence::of(anomaly, world, key).expect(script);
        assert_eq!(again.incident, found.incident, "{script}");
        if !anomaly.shows_at_rest() {
            assert_eq!(Some(world.now()), found.requests.iter().map(|it| it.ended).max());
        }
    }
}

#[test]
fn the_adversary_keeps_to_its_rules() {
    let only = |kind, moves| Rules { kinds: vec![kind], moves, ..Rules::default() };
    let found = finding(Anomaly::StaleRead, "r=1 network=ideal", only(MoveKind::Drop, 1)).unwrap();
    assert!(matches!(found.moves[..], [Move::Drop(_)]), "{}", found.scenario);
    let slow = Rules { delay: Some(Duration::from_ms(70)), ..only(MoveKind::Delay, 1) };
    let found = finding(Anomaly::StaleRead, "r=1 network=ideal", slow).unwrap();
    assert!(found.scenario.contains(" 70ms # write from "), "{}", found.scenario);
    assert_eq!(finding(Anomaly::LostWrite, "", only(MoveKind::Wipe, 3)), None);
    let found = finding(Anomaly::LostWrite, "", Rules { wipes: 3, ..only(MoveKind::Wipe, 3) });
    assert_eq!(found.unwrap().advice.unwrap().settings.to_string(), "n=4 w=4");
}

#[test]
fn the_systematic_search_tries_each_attack_once() {
    // One replica: a request and a reply, each of which can be delayed, also again.
    let rules = Rules { kinds: vec![MoveKind::Delay], moves: 3, ..Rules::default() };
    for (budget, runs, moves) in [(100, 1 + 2 + 3 + 4, 3), (9, 1 + 2 + 3, 2), (2, 1, 0)] {
        let search = search(Anomaly::LostWrite, &config("nodes=1 n=1 r=1 w=1"), budget);
        let mut all = Runs::new(search, rules.clone());
        assert!(all.by_ref().flatten().next().is_none());
        assert_eq!(all.systematic(), Systematic { runs, moves });
    }
}

#[test]
fn advice_that_fails_its_search_is_not_given() {
    let found = with_mutation(Mutation::OneVoteLess, || {
        finding(Anomaly::StaleRead, "n=5 r=2 w=3", Rules::default())
    });
    assert_eq!(found.unwrap().advice, None);
}

#[test]
fn alternatives_name_what_they_change() {
    let config = ClusterConfig { r: 1, ..ClusterConfig::default() };
    let changes = |other: Option<Alternative>| other.map(|other| other.to_string());
    assert_eq!(changes(Anomaly::StaleRead.preventing(&config)).as_deref(), Some("r=2"));
    assert_eq!(changes(Anomaly::StaleRead.allowing(&config)).as_deref(), Some("w=1"));
    assert_eq!(changes(Anomaly::LostUpdate.preventing(&config)), None);
    let single = ClusterConfig { n: 1, r: 1, w: 1, ..config };
    assert_eq!(changes(Anomaly::StaleRead.allowing(&single)).as_deref(), Some("n=3"));
    let alone = ClusterConfig { nodes: 1, ..single };
    assert_eq!(changes(Anomaly::StaleRead.allowing(&alone)), None, "one node has no other replica");
}

/// The settings alone say what cannot happen: no plan is made for the mistake.
#[test]
#[ignore = "in the step native-long"]
fn mistakes_in_the_engine_are_found() {
    let usual = ClusterConfig::default();
    let mut linearizable = usual;
    linearizable.modes.repair = ReadRepair::Blocking;
    linearizable.modes.timestamps = Timestamps::Quorum;
    let mistakes = [
        (Anomaly::StaleRead, usual, Mutation::OneVoteLess),
        (Anomaly::StaleRead, usual, Mutation::HintCountsInStrict),
        (Anomaly::StaleRead, usual, Mutation::VotesBeforeRebuild),
        (Anomaly::OlderRead, linearizable, Mutation::OneVoteLess),
        (Anomaly::LostWrite, linearizable, Mutation::StampsNotSurpassed),
    ];
    for (anomaly, config, mistake) in mistakes {
        let search = search(anomaly, &config, 5_000);
        // The first run that shows the mistake must pass without it, and so must those before.
        let found = with_mutation(mistake, || {
            (0..search.runs()).find(|number| search.run(*number).is_some())
        });
        let found = found.unwrap_or_else(|| panic!("{mistake:?} causes no {anomaly:?}"));
        for number in 0..=found {
            assert!(search.run(number).is_none(), "{anomaly:?} without {mistake:?}, run {number}");
        }
    }
}
