//! The place Cluster, and the popover of the cluster in the header.

mod faults;
mod menu;
mod modes;
pub mod node_tables;
mod nodes;
mod own_ring;
pub mod ownership;
mod settings;

use yew::prelude::*;

use super::platform::parts::part;
use super::widgets::{Draw, PlacePanels, TabPanel};
use crate::ui::widgets::PanelContext;
use crate::ui::widgets::result_strip::strip;
use ringscope_page::session::forecast::title;
use ringscope_page::shell::view::View;
use ringscope_page::story::{Status, Tone};
use ringscope_page::{cluster, text};

pub static PANELS: PlacePanels = PlacePanels {
    tabs: &[
        TabPanel::new(cluster::NODES, &NODES),
        TabPanel::new(cluster::FAULTS, &FAULTS),
        TabPanel::new(cluster::SETTINGS, &SETTINGS),
        TabPanel::new(cluster::OWN_RING, &OWN_RING),
    ],
    result,
};

part!(
    NODES: Draw = |panel| html! { if !panel.is_hidden { <nodes::NodesPanel ..panel.props() /> } }, in cluster
);
part!(FAULTS: Draw = |panel| html! { <faults::FaultsPanel ..panel.props() /> }, in cluster);
part!(
    SETTINGS: Draw = |panel| html! { if !panel.is_hidden { { settings::settings(panel) } } }, in cluster
);
part!(OWN_RING: Draw = |panel| html! { <own_ring::OwnRingPanel ..panel.props() /> }, in own_ring);
part!(pub MENU: Draw = menu::of_running_cluster, in cluster);

/// Number of faults that are named. The Faults tab lists all of them.
const MAX_NAMED: usize = 3;

fn result(panel: &PanelContext) -> Html {
    strip(&cluster(&panel.view), None, Html::default())
}

/// Describes a change of the ring in progress, or else the active faults, or else the latest change.
fn cluster(view: &View) -> Status {
    let scene = &view.scene;
    let _names = scene.names.apply();
    if let Some(elastic) = &scene.elastic {
        let change = elastic.moving.as_ref().map(|moving| title(&moving.change));
        let change = change.unwrap_or_else(|| text!("The ring is changing").to_owned());
        return Status::new(Tone::Plain, format!("{change}:"), elastic.words());
    }
    let faults = scene.trouble.in_force(&scene.nodes);
    if faults.is_empty() {
        return match &view.outcome {
            Some(outcome) => Status::new(Tone::Plain, text!("Latest change:"), outcome.clone()),
            None => Status::new(Tone::Good, text!("Active faults:"), text!("none")),
        };
    }
    let names: Vec<&str> =
        faults.iter().take(MAX_NAMED).map(|fault| fault.words.as_str()).collect();
    let names = names.join(" · ");
    let text = match faults.len().saturating_sub(MAX_NAMED) {
        0 => names,
        more => text!("{names} and {more} more", names, more),
    };
    Status::new(Tone::Warn, text!("Active faults:"), text)
}
