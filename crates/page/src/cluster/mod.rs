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

pub const PLACE: Place = Place {
    id: "cluster",
    label: later!("Cluster"),
    icon: "M10 7.5V3M7.8 11.6L4 16M12.2 11.6L16 16M10 7.5a2.6 2.6 0 1 0 0 5.2 2.6 2.6 0 0 0 0-5.2",
    tabs: &[NODES, FAULTS, SETTINGS, OWN_RING],
};

/// The name of a network preset in capitals, as in `LAN`.
pub fn network_name(network: NetworkPreset) -> String {
    network.to_string().to_uppercase()
}

#[cfg(test)]
mod tests;
