use super::*;
use ringscope_engine::protocol::Coordinators;
use ringscope_engine::sim::NetworkPreset;

fn run(text: &str) -> Vec<Compared> {
    let run = |configuration: &Configuration| {
        let mut trial = Trial::new(configuration).expect("a valid configuration");
        while trial.advance(10_000).expect("each line is possible") {
            assert!((0.0..=1.0).contains(&trial.progress()));
        }
        let (name, results) = (configuration.name.clone(), trial.finish());
        Compared { name, results, ..Compared::default() }
    };
    configurations(text).expect("a valid text").iter().map(run).collect()
}

#[test]
fn settings_that_differ_name_the_configurations() {
    for (text, names) in [
        ("cluster r=1 w=1\ncluster r=2 w=2", ["r=1 w=1", "r=2 w=2"]),
        ("r=1 w=2\nr=1 w=2 repair=off", ["repair=async", "repair=off"]),
        (
            "\u{feff}cluster n=3\r\ncluster n=3 coordinator=any\r\n",
            ["coordinator=replica", "coordinator=any"],
        ),
        ("cluster\ncluster\n  at 1s 'crash B' # only here", ["unchanged", "at 1s 'crash B'"]),
        ("cluster\n---\n# the same again\ncluster", ["unchanged (1)", "unchanged (2)"]),
    ] {
        let found = configurations(text).expect(text);
        assert_eq!(found.iter().map(|it| &it.name).collect::<Vec<_>>(), names, "{text}");
        assert_eq!(found[0].shared[0], usual_workload());
    }
}

#[test]
fn mistakes_name_their_line() {
    for (text, words) in [
        ("", "2 to 4 configurations, and this one has 0"),
        ("cluster r=1", "has 1"),
        ("n=1 r=1 w=1\nr=1\nr=2\nr=3\nr=1 w=1", "has 5"),
        ("cluster r=1\n\ncluster r=4", "line 3: R = 4 needs 4 replicas"),
        ("cluster r=1\ncluster rr=1", "line 2: cluster: unexpected argument"),
        ("cluster\ncluster\nfly B", "line 3: there is no command \"fly\""),
        ("cluster\ncluster\ngoto 3s", "line 3: leave goto 3s out"),
    ] {
        let error = configurations(text).expect_err(text);
        assert!(error.message.contains(words), "{text}: {error}");
    }
}

#[test]
fn a_smaller_quorum_is_faster_and_sometimes_stale() {
    let compared = run("workload 4s rate=1000 reads=70 items=5\n\
        network=lnkd-disk coordinator=any r=1 w=1\n\
        network=lnkd-disk coordinator=any r=2 w=2");
    let [one, two] = [0, 1].map(|at| &compared[at].results);
    assert_eq!(one.requests(), two.requests(), "both have the same workload");
    assert!(one.stale_share() > 0.02, "{}", one.stale_share());
    assert_eq!((two.stale, one.failed(), two.failed()), (0, 0, 0));
    assert_eq!((one.still_differing, two.still_differing), (0, 0));
    assert!(one.differing.total() > 0);
    let found: Vec<String> =
        remarks(&compared).iter().map(|remark| remark.sentence(&compared)).collect();
    let [speed, price] = &found[..] else { panic!("{found:?}") };
    assert!(
        speed.starts_with("Reads are ")
            && speed.contains("with r=1 w=1 as with r=2 w=2, and writes"),
        "{speed}"
    );
    assert!(price.starts_with("1 read in ") && price.ends_with("none with r=2 w=2."), "{price}");
}

#[test]
fn requests_fail_while_too_few_replicas_are_up() {
    let compared =
        run("workload 4s rate=200\nat 1s 'crash B'\nat 1s 'crash C'\nat 3s 'restart B C'\n\
        nodes=3 r=1 w=1\nnodes=3 r=2 w=2");
    let [one, two] = [0, 1].map(|at| &compared[at].results);
    assert!(two.outage.failed > 100, "{:?}", two.outage);
    assert!(one.outage.failed * 2 < two.outage.failed, "{:?}", one.outage);
    assert!(one.outage.requests > 300 && one.outage.requests < 600, "{:?}", one.outage);
    let last = remarks(&compared).pop().expect("there are some").sentence(&compared);
    assert!(last.contains("% of the requests fail with r=2 w=2"), "{last}");
}

#[test]
fn replicas_stay_different_without_repair() {
    let compared =
        run("workload 3s rate=200 reads=50 items=50\nat 1s 'crash B'\nat 2s 'restart B'\n\
        handoff=off repair=off anti_entropy=off w=1 r=1\n\
        handoff=off repair=off anti_entropy=1s w=1 r=1");
    assert!(compared[0].results.still_differing > 0);
    assert_eq!(compared[1].results.still_differing, 0);
    assert!(compared[1].results.differing.max() > Duration::from_ms(500));
}

#[test]
fn the_scenario_of_a_configuration_repeats_its_run() {
    let text = "workload 1s rate=300 reads=50 items=3\nput Load k0001 '{}'\nrun 100ms\ncrash B\n\
        w=1 r=1 network=lnkd-disk\nw=2 r=1 network=lnkd-disk";
    for (configuration, Compared { results, .. }) in
        configurations(text).expect("a valid text").iter().zip(run(text))
    {
        let mut session = ringscope_scenario::Session::default();
        session.run_script(&format!("{}run\n---\n", configuration.scenario())).expect("it runs");
        let metrics = session.history().expect("there is a cluster").metrics();
        assert_eq!((&metrics.reads, &metrics.writes), (&results.reads, &results.writes));
        assert_eq!(metrics.stale, results.stale);
    }
}

#[test]
fn freshness_is_observed_and_predicted() {
    let config = ringscope_engine::sim::ClusterConfig {
        network: NetworkPreset::LnkdDisk,
        coordinator: Coordinators::Any,
        r: 1,
        w: 1,
        ..Default::default()
    };
    let mut test = FreshnessTest::new(&config);
    while test.advance(300) {
        assert!((0.0..1.0).contains(&test.progress()));
    }
    let freshness = test.finish();
    for (delay, reads) in &freshness.observed {
        let apart = (reads.share() - freshness.predicted.fresh_after(*delay)).abs();
        assert!(reads.total == 2_000 && apart < 0.04, "{delay}: {apart}");
    }
    assert!((0.4..0.48).contains(&freshness.at_once()));
}

#[test]
fn figures_have_a_column_each_in_csv() {
    let compared = run("workload 1s rate=300\nr=1\nr=2\n  at 1ms 'crash B'");
    let text = csv(&compared);
    let rows: Vec<&str> = text.lines().collect();
    assert!(rows[0].starts_with("configuration,reads,read_p10_us,"), "{}", rows[0]);
    assert!(rows[2].starts_with("\"r=2 at 1ms 'crash B'\","), "{}", rows[2]);
    let count = |row: &&str| row.split(',').count();
    assert!(rows.len() == 3 && rows.iter().all(|row| count(row) == count(&rows[0])));
    let numbers = figures(&compared[0]).into_iter().filter(|(_, value)| !value.is_empty());
    assert!(numbers.map(|(_, value)| value.parse::<f64>()).all(|number| number.is_ok()));
}

#[test]
fn lost_writes_lead_the_summary() {
    let compared = run("clock D skew='-30s'\nworkload 5s rate=100 reads=70 items=10\n\
         cluster nodes=6 timestamps=wall\ncluster nodes=6 timestamps=quorum");
    assert!(compared[0].results.lost_writes > 0 && compared[1].results.lost_writes == 0);
    assert!(compared[0].results.reads_of_earlier > 0 && compared[0].results.stale == 0);
    let remarks = remarks(&compared);
    assert!(matches!(remarks[0], Remark::Lost { which: 0, without: Some(1), .. }), "{remarks:?}");
    assert!(!remarks.contains(&Remark::NeverStale), "{remarks:?}");
}
