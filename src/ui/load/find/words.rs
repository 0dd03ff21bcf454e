//! The texts of the Find tab.

use crate::lab::{Alternative, Anomaly, Finding, Incident, MoveKind, RequestInIncident};
use crate::protocol::QuorumMode;
use crate::sim::ClusterConfig;
use ringscope_page::cluster::network_name;
use ringscope_page::text;
use ringscope_page::text::counts;

/// The field's name for an anomaly.
pub fn name(anomaly: Anomaly) -> &'static str {
    match anomaly {
        Anomaly::StaleRead => text!("Stale read"),
        Anomaly::OlderRead => text!("Non-monotonic reads"),
        Anomaly::LostWrite => text!("Lost write"),
        Anomaly::LostUpdate => text!("Lost update"),
        Anomaly::Divergence => text!("Diverged replicas"),
    }
}

/// Continues “Show me a run in which …”.
pub fn clause(anomaly: Anomaly) -> &'static str {
    match anomaly {
        Anomaly::StaleRead => text!("a read misses an acknowledged write"),
        Anomaly::OlderRead => text!("a client reads an older version than before"),
        Anomaly::LostWrite => text!("an acknowledged write disappears"),
        Anomaly::LostUpdate => text!("two clients overwrite each other’s change"),
        Anomaly::Divergence => text!("replicas stay different after all faults have ended"),
    }
}

/// The settings with which runs are searched.
pub fn settings(config: &ClusterConfig) -> String {
    let ClusterConfig { n, r, w, .. } = config;
    let nodes = counts::nodes(config.nodes.into());
    let network = network_name(config.network);
    let modes = config.modes.to_string().replace(' ', ", ");
    text!(
        "With the settings of your cluster: {nodes}, N = {n}, R = {r}, W = {w}, {network}{modes}",
        nodes,
        n,
        r,
        w,
        network,
        modes
    )
    .replace(" = ", "\u{a0}=\u{a0}")
}

/// Writes changed settings as `R = 1, W = 1, timestamps=quorum`.
pub fn changes(alternative: &Alternative) -> String {
    let setting = |(name, value): &(String, String)| match &**name {
        "n" | "r" | "w" => format!("{} = {value}", name.to_uppercase()),
        _ => format!("{name}={value}"),
    };
    alternative.changes.iter().map(setting).collect::<Vec<_>>().join(", ")
}

/// Says in a sentence what happened.
pub fn incident(finding: &Finding) -> String {
    let content = |wanted: fn(&RequestInIncident) -> bool| {
        let request = finding.requests.iter().rfind(|request| wanted(request));
        let content = request.and_then(|request| request.text.clone());
        content.map_or_else(|| text!("no item").to_owned(), |content| format!("“{content}”"))
    };
    let (read, written) = (content(|it| !it.is_write), content(|it| it.is_write));
    match finding.incident {
        Incident::StaleRead { after, .. } if after.0 == 0 => text!(
            "The read returned {read}, although {written} had been acknowledged just before the read began.",
            read,
            written
        ),
        Incident::StaleRead { after, .. } => text!(
            "The read returned {read}, although {written} had been acknowledged {span} before the \
             read began.",
            read,
            written,
            span = counts::span(after)
        ),
        Incident::OlderRead { .. } => {
            text!("The client first read {written}, and then the older {read}.", written, read)
        }
        Incident::LostWrite { is_gone: false, .. } => text!(
            "{written} was acknowledged, and no other write followed. In the end, the item still has \
             older content.",
            written
        ),
        Incident::LostWrite { is_gone: true, .. } => text!(
            "{written} was acknowledged, and no other write followed. In the end, the item is gone.",
            written
        ),
        Incident::LostUpdate { .. } => text!(
            "Both clients read {read} and replaced it. Both writes were acknowledged, but only one of \
             them is left.",
            read
        ),
        Incident::Divergence { node } => text!(
            "All nodes have been up and connected for a minute, but {node} still has an old version.",
            node
        ),
    }
}

/// Says why the settings allow it, and what prevents it.
pub fn remedy(anomaly: Anomaly, config: &ClusterConfig, finding: &Finding) -> String {
    let is_sloppy = config.modes.quorum == QuorumMode::Sloppy;
    let overlaps = config.r + config.w > config.n;
    let has = |kind| finding.moves.iter().any(|made| made.kind() == kind);
    let remedy = match anomaly {
        Anomaly::StaleRead | Anomaly::OlderRead if is_sloppy => text!(
            "With a sloppy quorum, other nodes can acknowledge a write instead of its replicas, and \
             reads do not ask them. A strict quorum prevents it."
        ),
        Anomaly::StaleRead | Anomaly::OlderRead if !overlaps => text!(
            "R + W is not greater than N, so a read may ask only replicas that do not have the write \
             yet. Larger quorums prevent it, and so do strongly consistent reads."
        ),
        Anomaly::StaleRead => text!(
            "More replicas lost their disks than the write quorum tolerates. A larger W prevents it."
        ),
        Anomaly::OlderRead => text!(
            "The first read returned a write that was not yet on enough replicas. Blocking read \
             repair prevents it."
        ),
        Anomaly::LostWrite if !has(MoveKind::Clock) && !has(MoveKind::Wipe) => text!(
            "The write took its timestamp from replicas that had missed an earlier write, which then \
             won. A strict quorum with R + W > N prevents it."
        ),
        Anomaly::LostWrite if has(MoveKind::Clock) => text!(
            "A node’s clock was wrong, so an earlier write had the higher timestamp and won. \
             Timestamps from a quorum do not depend on clocks."
        ),
        Anomaly::LostWrite => text!(
            "The replicas that had acknowledged the write lost it with their disks. A larger W \
             prevents it."
        ),
        Anomaly::LostUpdate => text!(
            "No setting prevents it. Write on the condition that the item has not changed since it \
             was read (optimistic locking)."
        ),
        Anomaly::Divergence => text!(
            "Hints can be lost, and read repair needs a read. Only anti-entropy finds every replica \
             that missed a write."
        ),
    };
    remedy.to_owned()
}
