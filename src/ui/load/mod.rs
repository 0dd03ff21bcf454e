//! The place Load.

mod charts;
mod compare;
mod find;
mod result;
pub mod wanted;
mod workload;

use yew::prelude::*;

use super::platform::parts::part;
use super::widgets::{Draw, PlacePanels, TabPanel};
use crate::protocol::Capability;
use ringscope_page::{load, text};

pub static PANELS: PlacePanels = PlacePanels {
    tabs: &[
        TabPanel::new(load::WORKLOAD, &WORKLOAD),
        TabPanel::new(load::RESULTS, &RESULTS),
        TabPanel::new(load::COMPARE, &COMPARE).on_demand(),
        TabPanel::new(load::FIND, &FIND).on_demand(),
    ],
    result: result::result,
};

part!(WORKLOAD: Draw = |props| html! { <workload::WorkloadPanel ..props.clone() /> }, in load);
part!(RESULTS: Draw = |props| html! { <charts::ChartsPanel ..props.clone() /> }, in load);
part!(COMPARE: Draw = |props| html! { <compare::ComparePanel ..props.clone() /> }, in compare);
part!(
    FIND: Draw = |props| match props.view.config.modes.has(Capability::Quorums) {
        false => html! { <p class="hint">{ text!("Find searches for the anomalies of quorums. Create a cluster without leaders to use it.") }</p> },
        true => html! { <find::FindPanel ..props.clone() /> },
    },
    in find
);
