//! The results as numbers, for spreadsheets and programs.

use super::{Compared, Results};
use ringscope_engine::base::{Duration, hundredths};
use ringscope_engine::protocol::FailureCause;
use ringscope_engine::travel::{Histogram, Outcomes};

/// The figures of the reads or of the writes, named after that operation.
macro_rules! latencies {
    ($operation:literal, $outcomes:expr) => {{
        let Outcomes { latency, failed } = $outcomes;
        [
            (concat!($operation, "s"), latency.total().to_string()),
            (concat!($operation, "_p10_us"), span(latency.permille(100))),
            (concat!($operation, "_p50_us"), span(latency.permille(500))),
            (concat!($operation, "_p90_us"), span(latency.permille(900))),
            (concat!($operation, "_p99_us"), span(latency.permille(990))),
            (concat!($operation, "_p999_us"), span(latency.permille(999))),
            (concat!($operation, "_max_us"), span(most(latency))),
            (concat!($operation, "s_failed"), failed.to_string()),
        ]
    }};
}

/// Returns all figures of a configuration with their names, which end in the unit. A value is a
/// decimal number, or empty if there is none.
pub fn figures(compared: &Compared) -> Vec<(&'static str, String)> {
    let Compared { results, freshness, .. } = compared;
    let Results { reads, writes, outage, differing, still_differing, .. } = results;
    let [messages, bytes] = results.traffic_per_request().map(hundredths);
    let failed_by = |cause| results.failed_attempts.of(cause).to_string();
    let mut all = Vec::from(latencies!("read", reads));
    all.extend(latencies!("write", writes));
    all.extend([
        ("reads_stale", results.stale.to_string()),
        ("reads_stale_percent", hundredths(results.stale_share() * 100.0)),
        ("requests_while_nodes_down", outage.requests.to_string()),
        ("failed_while_nodes_down", outage.failed.to_string()),
        ("messages_per_request", messages),
        ("bytes_per_request", bytes),
        ("replicas_differ_p50_us", span(differing.permille(500))),
        ("replicas_differ_p99_us", span(differing.permille(990))),
        ("replicas_differ_max_us", span(most(differing))),
        ("items_still_differing", still_differing.to_string()),
        ("fresh_at_once_percent", hundredths(freshness.at_once() * 100.0)),
        ("fresh_999_permille_us", freshness.predicted.visibility(0.999).0.to_string()),
        ("attempts", results.attempts().to_string()),
        ("attempts_timeout", failed_by(FailureCause::Timeout)),
        ("attempts_overloaded", failed_by(FailureCause::Overloaded)),
        ("attempts_throttled", failed_by(FailureCause::Throttled)),
        ("attempts_unavailable", failed_by(FailureCause::Unavailable)),
        ("attempts_other", failed_by(FailureCause::Other)),
        (
            "busiest_node_percent",
            results.busiest().map(|it| hundredths(it * 100.0)).unwrap_or_default(),
        ),
        ("longest_queue", results.longest_queue().map(|it| it.to_string()).unwrap_or_default()),
        ("writes_lost", results.lost_writes.to_string()),
        ("writes_lost_percent", hundredths(results.lost_share() * 100.0)),
        ("reads_of_earlier_write", results.reads_of_earlier.to_string()),
    ]);
    all
}

fn most(histogram: &Histogram) -> Option<Duration> {
    (histogram.total() > 0).then(|| histogram.max())
}

fn span(span: Option<Duration>) -> String {
    span.map_or_else(String::new, |span| span.0.to_string())
}

/// Writes the figures as CSV, with one row for each configuration.
pub fn csv(compared: &[Compared]) -> String {
    let mut text = "configuration".to_owned();
    for (name, _) in compared.first().map(figures).unwrap_or_default() {
        text = text + "," + name;
    }
    text.push('\n');
    for one in compared {
        text += &format!("\"{}\"", one.name.replace('"', "\"\""));
        for (_, value) in figures(one) {
            text = text + "," + &value;
        }
        text.push('\n');
    }
    text
}
