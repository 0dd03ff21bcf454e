//! The place Load.

pub mod bar;
mod charts;
mod compare;
mod find;
mod workload;

use yew::prelude::*;
use yewdux::Store;

use super::platform::parts::part;
use super::widgets::{Draw, PlacePanels, TabPanel};
use crate::lab::Anomaly;
use crate::protocol::Capability;
use crate::scenario::Term;
use crate::ui::driver::Handle;
use crate::ui::widgets::PanelContext;
use crate::ui::widgets::result_strip::strip;
use ringscope_page::load::activity;
use ringscope_page::session::lines;
use ringscope_page::shell::view::View;
use ringscope_page::story::{Status, Tone};
use ringscope_page::{load, text};

pub static PANELS: PlacePanels = PlacePanels {
    tabs: &[
        TabPanel::new(load::WORKLOAD, &WORKLOAD),
        TabPanel::new(load::RESULTS, &RESULTS),
        TabPanel::new(load::COMPARE, &COMPARE).on_demand(),
        TabPanel::new(load::FIND, &FIND).on_demand(),
    ],
    result,
};

part!(WORKLOAD: Draw = |panel| html! { <workload::WorkloadPanel ..panel.props() /> }, in load);
part!(pub BAR: Draw = bar::bar, in load);
part!(pub SEND: fn(&Handle) = bar::send, in load);
part!(pub OVERLOAD: fn(&Handle) = bar::overload, in load);
part!(RESULTS: Draw = |panel| html! { <charts::ChartsPanel ..panel.props() /> }, in load);
part!(COMPARE: Draw = |panel| html! { <compare::ComparePanel ..panel.props() /> }, in compare);
part!(
    FIND: Draw = |panel| match panel.view.config.modes.has(Capability::Quorums) {
        false => html! { <p class="hint">{ text!("Find searches for the anomalies of quorums. Create a cluster without leaders to use it.") }</p> },
        true => html! { <find::FindPanel ..panel.props() /> },
    }, in compare
);

fn result(panel: &PanelContext) -> Html {
    // The status and the bar of the ring say the same.
    if panel.view.scene.queues.is_some() {
        return Html::default();
    }
    strip(&load(&panel.view), None, stop(panel))
}

fn load(view: &View) -> Status {
    if view.workloads.is_empty() {
        return Status::new(Tone::Plain, text!("No workload is running."), "");
    }
    let summary = activity::words(view.metrics.activity(), view.now);
    match view.playing {
        true => Status::new(Tone::Good, text!("Running:"), summary),
        false => Status::new(Tone::Plain, text!("Paused:"), summary),
    }
}

fn stop(panel: &PanelContext) -> Html {
    if panel.view.workloads.is_empty() {
        return Html::default();
    }
    let onclick = panel.driver.begins(lines::workload(Term::Stop, None));
    let label = if panel.view.workloads.len() > 1 { text!("Stop all") } else { text!("Stop") };
    html! { <button type="button" id="stop-load" {onclick}>{ label }</button> }
}

/// The anomaly that a lesson or a link wants the tab Find to choose.
#[derive(Default, PartialEq, Store)]
pub struct WantedAnomaly(pub Option<Anomaly>);
