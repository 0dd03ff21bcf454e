//! Whole runs as links: opening a link gives the run that was shared.

use crate::sweep::Sweep;
use proptest::prelude::*;
use ringscope::scenario::{cluster_config, parse};
use ringscope::sim::World;
use ringscope_page::session::PageSession;
use ringscope_page::share::{Replay, Run, record};

proptest! {
    #![proptest_config(ProptestConfig::with_cases(Sweep::Small.count(96)))]

    #[test]
    fn a_run_from_a_link_has_the_same_digests((cluster, lines) in super::runs::run(), back in 0..3) {
        let (line, _) = parse(&cluster).unwrap();
        let config = cluster_config(&line).expect("it is a cluster");
        let mut session = PageSession::new(World::new(config).unwrap());
        for line in &lines {
            // Lines that are impossible at that point change nothing.
            let _ = session.act(line);
        }
        for _ in 0..back {
            // At the beginning there is nothing to undo.
            let _ = session.act("undo");
        }
        let text = record(&session).unwrap().to_text().unwrap();
        let mut replay = Replay::new(Run::parse(&text).unwrap(), None).unwrap();
        while !replay.go_on(&mut || true).unwrap() {}
        let shown = replay.end();
        prop_assert_eq!(shown.difference, None);
        let (there, here) = (session.world(), shown.stage.world());
        prop_assert_eq!(here.now(), there.now());
        prop_assert_eq!(here.trace().digest(), there.trace().digest());
        prop_assert_eq!(here.state_digest(), there.state_digest());
        let ends = [&session, &shown.stage].map(|session| session.history().branch().end);
        prop_assert_eq!(ends[0], ends[1]);
    }
}
