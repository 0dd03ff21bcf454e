//! Charts of latency, stale reads, work per node and messages, from the start to the cursor. Each
//! picture is next to, or part of, a table with the same data.

use std::sync::Arc;

use yew::prelude::*;

use super::bar;
use crate::base::{Duration, NodeId, tenths};
use crate::protocol::MessageKind;
use crate::sim::Count;
use crate::travel::{Metrics, NodeWork, Outcomes};
use crate::ui::driver::Handle;
use crate::ui::widgets::drawing::Chart;
use crate::ui::widgets::fields::edit;
use crate::ui::widgets::links::node_link;
use crate::ui::widgets::{PanelProps, use_panel};
use ringscope_page::drawing::chart::distributions;
use ringscope_page::drawing::picture::{Ink, Offer, Sheet};
use ringscope_page::load::traffic::{self, controls};
use ringscope_page::session::PageSession;
use ringscope_page::shell::view::View;
use ringscope_page::text;
use ringscope_page::text::counts::{self, grouped};
use ringscope_page::text::number;

/// At most this many nodes are listed.
const MAX_NODES: usize = 40;

#[component]
pub fn ChartsPanel(props: &PanelProps) -> Html {
    let panel = &use_panel(props);
    let base = use_state(|| None::<Arc<Metrics>>);
    if panel.is_hidden {
        return Html::default();
    }
    let total = &panel.view.metrics;
    let _names = panel.view.scene.names.apply();
    let (earlier, since) = match (base.as_deref(), total.before_traffic()) {
        (Some(reset), _) => (Some(reset), text!("From the last reset to the current time.")),
        (None, None) => (None, text!("From the start to the current time.")),
        // The writes that have set up a table would distort the results of its traffic.
        (None, before) => (before, text!("From the start of the traffic to the current time.")),
    };
    let metrics = earlier.map_or_else(|| Arc::clone(total), |it| Arc::new(total.since(it)));
    let total = Arc::clone(total);
    let toggle = edit(&base, move |base, _| *base = base.is_none().then(|| Arc::clone(&total)));
    html! {
        <>
            <div class="row">
                <p class="hint">{ since }</p>
                <button id="count-anew" onclick={toggle}>
                    { if base.is_some() { text!("Undo reset") } else { text!("Reset charts") } }
                </button>
            </div>
            { latencies(&metrics, &panel.driver) }
            { staleness(&metrics) }
            { lost_writes(&metrics) }
            { work(&metrics, &panel.driver) }
            { traffic(&panel.view) }
        </>
    }
}

fn latencies(metrics: &Arc<Metrics>, driver: &Handle) -> Html {
    let (reads, writes) = (&metrics.reads, &metrics.writes);
    let figure = |name: &'static str, value: &dyn Fn(&Outcomes) -> String| {
        html! {
            <tr>
                <th scope="row">{ name }</th>
                { for [reads, writes].map(|outcomes| html! { <td class="number">{ value(outcomes) }</td> }) }
            </tr>
        }
    };
    let failed = |outcomes: &Outcomes| {
        let class = classes!("number", (outcomes.failed > 0).then_some("failed"));
        html! { <td {class}>{ number(grouped(outcomes.failed as usize)) }</td> }
    };
    let latency = |span: Option<Duration>| span.map_or_else(|| "–".to_owned(), counts::span);
    let metrics = Arc::clone(metrics);
    let draw = Callback::from(move |width| {
        let (mut sheet, Metrics { reads, writes, .. }) = (Sheet::new([width, 0.0], &[]), &*metrics);
        let rows = [
            (text!("Reads"), Ink::Accent, &reads.latency),
            (text!("Writes"), Ink::Good, &writes.latency),
        ];
        distributions(&mut sheet, &rows);
        sheet.finish(text!("Latency distribution"), "")
    });
    html! {
        <section class="details" aria-label={text!("Latency")}>
            <h3>{ text!("Latency") }</h3>
            <p class="hint">
                { text!("Time from a client\u{2019}s request to the response. p99: 99% of requests \
                   were at least this fast.") }
            </p>
            { without_capacity(driver) }
            <table id="latency">
                <thead><tr><td></td>{ for [text!("Reads"), text!("Writes")].map(number_head) }</tr></thead>
                <tbody>
                    { figure(text!("Completed"), &|it| number(grouped(it.latency.total() as usize))) }
                    <tr><th scope="row">{ text!("Failed") }</th>{ for [reads, writes].map(failed) }</tr>
                    { figure("p50", &|it| latency(it.latency.permille(500))) }
                    { figure("p90", &|it| latency(it.latency.permille(900))) }
                    { figure("p99", &|it| latency(it.latency.permille(990))) }
                    { figure(text!("max"), &|it| latency((it.latency.total() > 0).then(|| it.latency.max()))) }
                </tbody>
            </table>
            <Chart name="distribution" {draw} />
        </section>
    }
}

/// Says that load does not affect latency, with the button that changes this, unless nodes have a capacity.
pub(super) fn without_capacity(driver: &Handle) -> Html {
    let offer = driver.ask(|session: &PageSession| controls::give_capacity(session.world()));
    let Some(Offer { title, commands }) = offer else { return Html::default() };
    let onclick = driver.on_click(move |driver| bar::run(driver, &commands));
    html! {
        <p class="hint without-capacity">
            { traffic::without_capacity() }{ " " }<button type="button" class="small" {onclick}>{ title }</button>
        </p>
    }
}

fn number_head(name: &'static str) -> Html {
    html! { <th class="number">{ name }</th> }
}

fn staleness(metrics: &Metrics) -> Html {
    let reads = metrics.reads.latency.total();
    let share = metrics.stale as f64 * 100.0 / reads.max(1) as f64;
    let summary = match (reads, metrics.stale) {
        (0, _) => text!("No reads completed yet.").to_owned(),
        (_, 0) => {
            text!("0 of {reads} reads were stale.", reads = grouped(reads as usize))
        }
        (_, stale) => text!(
            "{stale} of {reads} reads were stale ({share}%).",
            stale = grouped(stale as usize),
            reads = grouped(reads as usize),
            share = tenths(share)
        ),
    };
    html! {
        <section class="details" aria-label={text!("Stale reads")}>
            <h3>{ text!("Stale reads") }</h3>
            <p class="hint">
                { text!("A read is stale if it misses a write that was acknowledged before the read was sent.") }
            </p>
            <div class="share" aria-hidden="true"><i style={part(share)}></i></div>
            <p id="stale-rate">{ summary }</p>
        </section>
    }
}

fn lost_writes(metrics: &Metrics) -> Html {
    let (lost, writes) = (metrics.lost_writes, metrics.writes.latency.total());
    let [lost, writes] = [lost, writes.max(lost)].map(|it| grouped(it as usize));
    html! {
        <section class="details" aria-label={text!("Lost writes")}>
            <h3>{ text!("Lost writes") }</h3>
            <p class="hint">
                { text!("An acknowledged write is lost if an earlier write has a higher timestamp, or if all its copies are gone.") }
            </p>
            <p id="lost-writes">{ text!("{lost} of {writes} writes were lost.", lost, writes) }</p>
        </section>
    }
}

/// Returns the style that fills this part of a cell or a bar, in percent.
fn part(percent: f64) -> String {
    format!("--part:{}", tenths(percent))
}

/// Shows the work of each node.
fn work(metrics: &Metrics, driver: &Handle) -> Html {
    let nodes = metrics.nodes();
    if nodes.is_empty() {
        return Html::default();
    }
    let most =
        |counter: fn(&NodeWork) -> u64| nodes.iter().map(counter).max().unwrap_or(0).max(1) as f64;
    let counters: [fn(&NodeWork) -> u64; 3] = [
        |node_work| node_work.coordinated,
        |node_work| node_work.writes,
        |node_work| node_work.reads,
    ];
    let most = counters.map(most);
    let row = |(node, node_work): (usize, &NodeWork)| {
        let cells = counters.iter().zip(most).map(|(counter, most)| {
            let value = counter(node_work);
            html! {
                <td class="number filled" style={part(value as f64 * 100.0 / most)}>
                    { number(grouped(value as usize)) }
                </td>
            }
        });
        html! {
            <tr>
                <th scope="row">{ node_link(driver, NodeId(node as u16)) }</th>{ for cells }
            </tr>
        }
    };
    html! {
        <section class="details" aria-label={text!("Operations per node")}>
            <h3>{ text!("Operations per node") }</h3>
            <p class="hint">
                { text!("Requests that the node coordinated, and writes and reads that it served \
                   as a replica. Large differences between nodes point to uneven token ranges or \
                   hot keys.") }
            </p>
            <table id="work">
                <thead><tr>
                    <th>{ text!("Node") }</th>
                    { for [text!("Coordinated"), text!("Writes"), text!("Reads")].map(number_head) }
                </tr></thead>
                <tbody>{ for nodes.iter().take(MAX_NODES).enumerate().map(row) }</tbody>
            </table>
            if nodes.len() > MAX_NODES {
                <p class="hint">{ text!("Nodes not shown: {more}", more = nodes.len() - MAX_NODES) }</p>
            }
        </section>
    }
}

/// Shows the messages sent so far, by type.
fn traffic(view: &View) -> Html {
    let most = view.traffic.iter().map(|(_, count)| count.bytes).max().unwrap_or(0).max(1) as f64;
    let row = |(kind, count): &(MessageKind, Count)| {
        let purpose = if kind.is_background() { text!("background") } else { "" };
        html! {
            <tr>
                <th scope="row">{ kind.to_string() }{ " " }<small class="hint">{ purpose }</small></th>
                <td class="number">{ number(grouped(count.messages as usize)) }</td>
                <td class="number filled" style={part(count.bytes as f64 * 100.0 / most)}>
                    { number(grouped(count.bytes as usize)) }
                </td>
            </tr>
        }
    };
    html! {
        <section class="details" aria-label={text!("Messages")}>
            <h3>{ text!("Messages sent") }</h3>
            <p class="hint">
                { text!("From the start, by type. Background messages detect failures and keep replicas in sync.") }
            </p>
            <table id="traffic">
                <thead>
                    <tr><th>{ text!("Type") }</th>{ for [text!("Messages"), text!("Bytes")].map(number_head) }</tr>
                </thead>
                <tbody>{ for view.traffic.iter().map(row) }</tbody>
            </table>
        </section>
    }
}
