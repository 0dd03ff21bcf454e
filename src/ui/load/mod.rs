//! The place Load.

pub mod bar;
mod charts;
mod compare;
mod find;
mod workload;

use std::cell::Cell;

use yew::prelude::*;

use super::platform::parts::part;
use super::widgets::{Draw, PlacePanels, TabPanel};
use crate::lab::Anomaly;
use crate::protocol::Capability;
use crate::scenario::Term;
use crate::ui::driver::{Access, Feature, Handle};
use crate::ui::widgets::PanelProps;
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

part!(WORKLOAD: Draw = |props| html! { <workload::WorkloadPanel ..props.clone() /> }, in load);
part!(pub BAR: Draw = bar::bar, in load);
part!(pub SEND: fn(&Handle) = bar::send, in load);
part!(pub OVERLOAD: fn(&Handle) = bar::overload, in load);
part!(RESULTS: Draw = |props| html! { <charts::ChartsPanel ..props.clone() /> }, in load);
part!(COMPARE: Draw = |props| html! { <compare::ComparePanel ..props.clone() /> }, in compare);
part!(
    FIND: Draw = |props| match props.view.config.modes.has(Capability::Quorums) {
        false => html! { <p class="hint">{ text!("Find searches for the anomalies of quorums. Create a cluster without leaders to use it.") }</p> },
        true => html! { <find::FindPanel ..props.clone() /> },
    },
    in compare
);

fn result(props: &PanelProps) -> Html {
    // The status and the bar of the ring say the same.
    if props.view.scene.queues.is_some() {
        return Html::default();
    }
    strip(&load(&props.view), None, stop(props))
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

fn stop(props: &PanelProps) -> Html {
    if props.view.workloads.is_empty() {
        return Html::default();
    }
    let onclick = props.driver.begins(lines::workload(Term::Stop, None));
    let label = if props.view.workloads.len() > 1 { text!("Stop all") } else { text!("Stop") };
    html! { <button type="button" id="stop-load" {onclick}>{ label }</button> }
}

pub struct WantedAnomaly {
    driver: Access,
    anomaly: Cell<Option<Anomaly>>,
}

impl Feature for WantedAnomaly {
    fn new(driver: Access) -> Self {
        Self { driver, anomaly: Cell::new(None) }
    }
}

impl WantedAnomaly {
    pub fn set(&self, anomaly: Anomaly) {
        self.anomaly.set(Some(anomaly));
        self.driver.redraw();
    }

    pub fn take(&self) -> Option<Anomaly> {
        self.anomaly.take()
    }
}
