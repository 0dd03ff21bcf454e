//! The settings of replication, with their choices.

use yew::prelude::*;

use super::settings::{Setting, setting};
use crate::protocol::load::Policy;
use crate::protocol::{Capability, Modes, QuorumMode, ReadRepair, Switch, Timestamps};
use crate::ui::driver::Handle;
use crate::ui::widgets::fields::unlabelled;
use ringscope_page::load::balancer::latest_verdict;
use ringscope_page::{later, text};

const QUORUM: Setting = (
    later!("Quorum"),
    "quorum",
    later!(
        "Strict: only the replicas of an item count towards the quorum. Sloppy: fallback nodes \
         count too."
    ),
);
const HANDOFF: Setting = (
    later!("Hinted handoff"),
    "handoff",
    later!("A fallback node stores writes for an unavailable replica and delivers them later"),
);
const REPAIR: Setting = (
    later!("Read repair"),
    "repair",
    later!(
        "Updates stale replicas found by a read. Async: after the response. Blocking: before the \
         response."
    ),
);
const TIMESTAMPS: Setting = (
    later!("Timestamps"),
    "timestamps",
    later!(
        "Source of write timestamps. Wall: clock of the coordinator. HLC: hybrid logical clock. \
         Quorum: highest timestamp in a read quorum, plus one. Arrival: one clock for all nodes."
    ),
);
const GOSSIP: Setting = (
    later!("Gossip"),
    "gossip",
    later!("How often each node exchanges heartbeats with another node"),
);
const ANTI_ENTROPY: Setting = (
    later!("Anti-entropy"),
    "anti_entropy",
    later!("How often replicas compare Merkle trees and exchange versions that differ"),
);
const BALANCER: Setting = (
    later!("Load balancer"),
    "balancer",
    later!(
        "Moves token ranges between nodes to balance storage (bytes) or throughput (reads and \
         writes per second)"
    ),
);
const COLLECTION: Setting = (
    later!("Tombstone collection"),
    "collection",
    later!(
        "On: removes a tombstone once all replicas have it. Grace: after a fixed time, even if a replica has missed it."
    ),
);

const LEASE: Setting = (
    later!("Lease"),
    "lease",
    later!(
        "How long a leader may read without hearing from its followers. A new leader waits as long."
    ),
);
const MARGIN: Setting = (
    later!("Margin for drift (%)"),
    "margin",
    later!("How much too fast or too slow a clock may run without breaking a lease"),
);
const ASK_PEERS: Setting = (
    later!("Ask peers first"),
    "ask_peers",
    later!("Before an election, a follower asks whether its peer still hears the leader."),
);
const PARTITION_WRITES: Setting = (
    later!("Write units per partition"),
    "partition_writes",
    later!("The limit of a partition in each second. It serves three times as many read units."),
);
const SPLIT_AFTER: Setting = (
    later!("Split if hot for"),
    "split_after",
    later!("How long a partition stays near its limit before it is split"),
);

/// Shows the settings of replication. A choice takes effect at once.
pub fn modes(modes: &Modes, driver: &Handle) -> Html {
    let row = |(label, name, title): Setting, now: &dyn ToString, choices| {
        let words = (text::of(label), name, text::of(title));
        modes.uses(name).then(|| setting("set", words, now, choices, driver))
    };
    // A command can set a value that is not among the usual ones.
    let open_row = |setting: Setting, now: &dyn ToString, usual: [&str; 4]| {
        let now = now.to_string();
        let other = (!usual.contains(&&*now)).then_some(&*now);
        row(setting, &now, unlabelled(other.into_iter().chain(usual)))
    };
    let collection = modes.grace.0.map_or(modes.collection.to_string(), |_| "grace".to_owned());
    let rows = [
        row(QUORUM, &modes.quorum, unlabelled(QuorumMode::ALL)),
        row(HANDOFF, &modes.handoff, unlabelled(Switch::ALL)),
        row(REPAIR, &modes.repair, unlabelled(ReadRepair::ALL)),
        row(TIMESTAMPS, &modes.timestamps, unlabelled(Timestamps::ALL)),
        open_row(GOSSIP, &modes.gossip, ["off", "200ms", "1s", "5s"]),
        open_row(ANTI_ENTROPY, &modes.anti_entropy, ["off", "1s", "10s", "60s"]),
        row(COLLECTION, &collection, unlabelled(["on", "grace", "off"])),
        row(BALANCER, &modes.balancer, unlabelled(Policy::ALL)),
        open_row(LEASE, &modes.lease, ["off", "500ms", "2s", "10s"]),
        open_row(MARGIN, &modes.margin, ["0", "1", "10", "50"]),
        row(ASK_PEERS, &modes.ask_peers, unlabelled(Switch::ALL)),
        open_row(PARTITION_WRITES, &modes.partition_writes, ["20", "100", "1000", "10000"]),
        open_row(SPLIT_AFTER, &modes.split_after, ["off", "2s", "5s", "60s"]),
    ];
    html! {
        <>
            <fieldset class="modes">
                <legend>{ text!("Replication") }</legend>
                { for rows.into_iter().flatten() }
                <p class="hint">{ modes_words(modes) }</p>
            </fieldset>
            if modes.balancer != Policy::Off {
                <p id="balancer-news" class="pinned hint">{ text!("Balancer") }{ " · " }{ driver.ask(latest_verdict).words }</p>
            }
        </>
    }
}

fn modes_words(modes: &Modes) -> &'static str {
    match (modes.quorum, modes.handoff) {
        _ if modes.has(Capability::Log) => {
            text!("Only the leader of a partition takes writes and strongly consistent reads.")
        }
        (QuorumMode::Sloppy, _) => {
            text!(
                "Sloppy quorum: fallback nodes accept writes for unavailable replicas. Reads can \
                 miss these writes until the hints are delivered."
            )
        }
        (QuorumMode::Strict, Switch::On) => {
            text!(
                "Strict quorum: only the replicas of an item count. Hints are stored but do not \
                 count."
            )
        }
        (QuorumMode::Strict, Switch::Off) => {
            text!("Strict quorum: only the replicas of an item count. No hints are stored.")
        }
    }
}
