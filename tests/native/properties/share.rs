//! Whole runs as links: opening a link gives the run that was shared.

use proptest::prelude::*;
use ringscope::scenario::{cluster_config, parse};
use ringscope::sim::World;
use ringscope_page::session::Stage;
use ringscope_page::share::{Replay, Run, record};

proptest! {
    #![proptest_config(ProptestConfig::with_cases(96))]

    #[test]
    fn a_run_from_a_link_has_the_same_digests((cluster, lines) in super::runs::run(), back in 0..3) {
        let (line, _) = parse(&cluster).unwrap();
        let config = cluster_config(&line).expect("it is a cluster");
        let mut stage = Stage::new(World::new(config).unwrap());
        for line in &lines {
            // Lines that are impossible at that point change nothing.
            let _ = stage.act(line);
        }
        for _ in 0..back {
            // At the beginning there is nothing to undo.
            let _ = stage.act("undo");
        }
        let text = record(&stage).unwrap().to_text().unwrap();
        let mut replay = Replay::new(Run::parse(&text).unwrap(), None).unwrap();
        while !replay.go_on(&mut || true).unwrap() {}
        let shown = replay.end();
        prop_assert_eq!(shown.difference, None);
        let (there, here) = (stage.world(), shown.stage.world());
        prop_assert_eq!(here.now(), there.now());
        prop_assert_eq!(here.trace().digest(), there.trace().digest());
        prop_assert_eq!(here.state_digest(), there.state_digest());
        let ends = [&stage, &shown.stage].map(|stage| stage.history().branch().end);
        prop_assert_eq!(ends[0], ends[1]);
    }
}
