//! The place Cluster, and the popover of the cluster in the header.

mod faults;
mod menu;
mod modes;
mod node_tables;
mod nodes;
pub mod ownership;
mod result;
mod settings;

use yew::prelude::*;

use super::platform::parts::part;
use super::widgets::{Draw, PlacePanels, TabPanel};
use ringscope_page::cluster;

pub static PANELS: PlacePanels = PlacePanels {
    tabs: &[
        TabPanel::new(cluster::NODES, &NODES),
        TabPanel::new(cluster::FAULTS, &FAULTS),
        TabPanel::new(cluster::SETTINGS, &SETTINGS),
    ],
    result: result::result,
};

part!(
    NODES: Draw = |props| html! { if !props.is_hidden { <nodes::NodesPanel ..props.clone() /> } },
    in cluster
);
part!(FAULTS: Draw = |props| html! { <faults::FaultsPanel ..props.clone() /> }, in cluster);
part!(
    SETTINGS: Draw = |props| html! { if !props.is_hidden { { settings::settings(props) } } },
    in cluster
);
part!(pub MENU: Draw = |props| html! { <menu::ClusterMenu ..props.clone() /> }, in cluster);
