//! The Workload tab: the charts of traffic, its choices, and the form for any other workload.

mod knobs;
#[cfg(test)]
mod tests;
mod traffic;

use yew::prelude::*;

use crate::base::Duration;
use crate::scenario::Term;
use crate::sim::{Running, Workload};
use crate::ui::driver::Handle;
use crate::ui::widgets::{PanelContext, PanelProps, use_panel};
use knobs::Knobs;
use ringscope_page::session::lines;
use ringscope_page::text;
use ringscope_page::text::counts::{grouped, span};
use traffic::Traffic;

#[component]
pub fn WorkloadPanel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let PanelContext { view, driver, is_hidden } = panel;
    html! {
        <>
            if !is_hidden { <Traffic ..panel.props() /> }
            <Knobs speed={view.pace.speed.label()}>
                { running_workloads(&view.workloads, driver) }
            </Knobs>
        </>
    }
}

/// Lists the running workloads, each with a button if there are several. The result strip stops all.
fn running_workloads(workloads: &[Running], driver: &Handle) -> Html {
    let row = |running: &Running| {
        let Running { id, workload: Workload { rate, table, .. }, asked, .. } = running;
        let [rate, asked] = [*rate as usize, *asked as usize].map(grouped);
        let until = match running.ends() {
            Some(ends) => text!("until {ends}", ends = span(Duration(ends.0))),
            None => text!("until stopped").to_owned(),
        };
        let onclick = driver.begins(lines::workload(Term::Stop, Some(*id)));
        html! {
            <li key={id.to_string()}>
                <span>{ text!("{rate} requests/s to table {table}, {until}. Requests sent: {asked}", rate, table, until, asked) }</span>
                if workloads.len() > 1 {
                    <button type="button" class="small" id={format!("stop-{id}")} {onclick}>{ text!("Stop") }</button>
                }
            </li>
        }
    };
    if workloads.is_empty() {
        return Html::default();
    }
    html! {
        <section class="in-force going-on stack" aria-label={text!("Running workloads")}>
            <ul class="stack unmarked" id="workloads">{ for workloads.iter().map(row) }</ul>
        </section>
    }
}
