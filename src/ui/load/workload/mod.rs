//! The Workload tab: the form for a new workload, the running ones, and live charts of all requests.

mod knobs;
mod live;

use yew::prelude::*;

use crate::base::Duration;
use crate::browser::driver::Handle;
use crate::browser::views::picture::offer;
use crate::browser::widgets::PanelProps;
use crate::browser::widgets::hooks::{use_flag, use_message};
use crate::protocol::Capability;
use crate::scenario::Term;
use crate::sim::{Running, Workload};
use knobs::Knobs;
use live::Live;
use ringscope_page::load::balancer::latest_verdict;
use ringscope_page::session::lines;
use ringscope_page::text;
use ringscope_page::text::counts::{grouped, span};
use ringscope_page::views::{Kind, load::next_step};

#[component]
pub fn WorkloadPanel(props: &PanelProps) -> Html {
    let PanelProps { view, driver, is_hidden } = props;
    let newest = view.workloads.last().map(|running| running.id);
    let (is_busy, problem) = (use_flag(false), use_message());
    html! {
        <>
            if !is_hidden && view.scene.has(Capability::Tokens) {
                <div id="verdict">
                    { driver.ask(next_step).map(|it| offer(&it, Kind::Load, driver, &is_busy, &problem)) }
                    <p><b>{ text!("Balancer") }</b>{ " · " }{ (*problem).clone().unwrap_or_else(|| driver.ask(latest_verdict).words) }</p>
                </div>
            }
            <Knobs speed={props.view.pace.speed.label()} driver={driver.clone()} {newest} has_results={live::has_started(view)} />
            { running_workloads(&view.workloads, driver) }
            if !is_hidden { { live::tiles(view) } }
            if !is_hidden { <Live view={view.clone()} driver={driver.clone()} /> }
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
