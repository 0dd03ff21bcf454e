use super::*;
use crate::sweep::Sweep;
use ringscope_engine::base::Duration;
use ringscope_engine::protocol::Coordinators;
use ringscope_engine::sim::NetworkPreset::{self, Lan, LnkdDisk, LnkdSsd, Wan, Ymmr};

/// The pairs of R and W in table 4 of the paper.
const QUORUMS: [(u8, u8); 6] = [(1, 1), (1, 2), (2, 1), (2, 2), (3, 1), (1, 3)];

fn paper(network: NetworkPreset, [n, r, w]: [u8; 3]) -> ClusterConfig {
    let (nodes, coordinator) = (u16::from(n) + 2, Coordinators::Any);
    ClusterConfig { nodes, n, r, w, network, coordinator, ..ClusterConfig::default() }
}

fn delays() -> [Duration; 5] {
    [0, 1, 5, 10, 50].map(Duration::from_ms)
}

#[test]
fn the_model_has_the_probabilities_that_the_paper_reports() {
    for (network, n, after, percent) in [
        (LnkdSsd, 3, 0, 97.4),
        (LnkdDisk, 3, 0, 43.9),
        (LnkdDisk, 3, 10, 92.5),
        (Ymmr, 3, 0, 89.3),
        (LnkdDisk, 2, 0, 57.5),
        (LnkdDisk, 10, 0, 21.1),
    ] {
        let prediction = predict(&paper(network, [n, 1, 1]), 100_000);
        let found = prediction.fresh_after(Duration::from_ms(after)) * 100.0;
        assert!((found - percent).abs() < 1.0, "{network} N={n} {after} ms: {found}%");
    }
}

#[test]
fn the_model_has_the_visibility_that_the_paper_reports() {
    // Milliseconds after which 99.9% of reads are fresh, in the order of QUORUMS.
    for (network, table) in [
        (LnkdSsd, [1.85, 1.79, 0.0, 0.0, 0.0, 0.0]),
        (LnkdDisk, [45.5, 43.3, 13.6, 0.0, 0.0, 0.0]),
        (Ymmr, [1_364.0, 1_352.0, 202.0, 0.0, 0.0, 0.0]),
    ] {
        for ((r, w), ms) in Sweep::Small.sample(QUORUMS.into_iter().zip(table)) {
            let prediction = predict(&paper(network, [3, r, w]), 200_000);
            let found = prediction.visibility(0.999).0 as f64 / 1_000.0;
            // The paper's own values come from 50,000 reads, of which 50 are later than that: with
            // this long a tail, they have a standard error of up to 10%.
            assert!((found - ms).abs() <= ms * 0.25 + 0.05, "{network} R={r} W={w}: {found} ms");
        }
    }
}

#[test]
#[ignore = "in the step native-long"]
fn the_cluster_agrees_with_the_model_within_one_percentage_point() {
    for network in [LnkdSsd, LnkdDisk, Ymmr] {
        for (r, w) in QUORUMS {
            // Where quorums overlap, every read is fresh.
            let writes = if r + w > 3 { 500 } else { 20_000 };
            agrees(&paper(network, [3, r, w]), writes, 1.0);
        }
    }
}

#[test]
fn the_cluster_agrees_with_the_model_where_replicas_coordinate() {
    for network in Sweep::Small.sample([Lan, Wan, LnkdDisk]) {
        for coordinator in [Coordinators::Replica, Coordinators::Any] {
            let config = ClusterConfig { coordinator, ..paper(network, [3, 1, 1]) };
            agrees(&config, 5_000, 2.5);
        }
    }
}

/// Asserts that observation and prediction differ by at most this many percentage points.
fn agrees(config: &ClusterConfig, writes: u32, points: f64) {
    let prediction = predict(config, 200_000);
    for (delay, seen) in delays().into_iter().zip(observe(config, &delays(), writes)) {
        let (observed, predicted) = (seen.share() * 100.0, prediction.fresh_after(delay) * 100.0);
        assert_eq!(seen.total, u64::from(writes), "{config}: no request fails");
        let apart = (observed - predicted).abs();
        assert!(apart <= points, "{config} after {delay}: {observed}%, not {predicted}%");
    }
}
