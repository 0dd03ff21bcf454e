//! The place Cluster: the nodes, their faults, and changes of ownership.

pub mod faults;
pub mod node_state;
pub mod own_ring;
pub mod ownership;
pub mod stored;

use crate::address::{Panel, Place, Tab};
use crate::later;
use ringscope_engine::sim::NetworkPreset;

pub const NODES: Tab = Tab::new("nodes", later!("Nodes"), &[Panel::Cluster]);
pub const FAULTS: Tab = Tab::new("faults", later!("Faults"), &[Panel::Faults]);
pub const OWN_RING: Tab = Tab::new("own-ring", later!("Own ring"), &[Panel::Cluster]);
pub const SETTINGS: Tab = Tab::new("settings", later!("Settings"), &[Panel::Cluster]);

pub const PLACE: Place =
    Place { id: "cluster", label: later!("Cluster"), tabs: &[NODES, FAULTS, SETTINGS, OWN_RING] };

/// The name of a network preset in capitals, as in `LAN`.
pub fn network_name(network: NetworkPreset) -> String {
    network.to_string().to_uppercase()
}

#[cfg(test)]
mod tests;
