//! Charts of latency, stale reads, work per node and messages, from the start to the cursor. Each
//! picture is next to, or part of, a table with the same data.

use std::sync::Arc;

use yew::prelude::*;

use crate::base::{Duration, NodeId, tenths};
use crate::browser::driver::Handle;
use crate::browser::widgets::PanelProps;
use crate::browser::widgets::links::node_link;
use crate::protocol::MessageKind;
use crate::sim::Count;
use crate::travel::{Histogram, LogScale, Metrics, NodeWork, Outcomes};
use ringscope_page::shell::view::View;
use ringscope_page::text;
use ringscope_page::text::counts::grouped;
use ringscope_page::text::number;

/// The size of a histogram's picture, in its own units.
const WIDTH: f64 = 360.0;
const HEIGHT: f64 = 96.0;
/// Height of the labels on the axis.
const BELOW: f64 = 16.0;
/// At most this many nodes are listed.
const MAX_NODES: usize = 40;

#[component]
pub fn ChartsPanel(props: &PanelProps) -> Html {
    let base = use_state(|| None::<Arc<Metrics>>);
    if props.is_hidden {
        return Html::default();
    }
    let total = &props.view.metrics;
    let metrics = match &*base {
        Some(base) => Arc::new(total.since(base)),
        None => Arc::clone(total),
    };
    let toggle = {
        let (base, total) = (base.clone(), Arc::clone(total));
        move |_: MouseEvent| base.set(base.is_none().then(|| Arc::clone(&total)))
    };
    let since = if base.is_some() {
        text!("From the last reset to the current time.")
    } else {
        text!("From the start to the current time.")
    };
    html! {
        <>
            <div class="row">
                <p class="hint">{ since }</p>
                <button id="count-anew" onclick={toggle}>
                    { if base.is_some() { text!("Undo reset") } else { text!("Reset charts") } }
                </button>
            </div>
            { latencies(&metrics) }
            { staleness(&metrics) }
            { work(&metrics, &props.driver) }
            { traffic(&props.view) }
        </>
    }
}

fn latencies(metrics: &Metrics) -> Html {
    let (reads, writes) = (&metrics.reads, &metrics.writes);
    let scale = LogScale::of(&[&reads.latency, &writes.latency]);
    let figure = |name: &'static str, value: &dyn Fn(&Outcomes) -> String| {
        html! {
            <tr>
                <th scope="row">{ name }</th>
                { for [reads, writes].map(|outcomes| html! { <td class="number">{ number(value(outcomes)) }</td> }) }
            </tr>
        }
    };
    let failed = |outcomes: &Outcomes| {
        let class = classes!("number", (outcomes.failed > 0).then_some("failed"));
        html! { <td {class}>{ number(grouped(outcomes.failed as usize)) }</td> }
    };
    let latency = |span: Option<Duration>| span.map_or_else(|| "–".to_owned(), brief);
    let pictures = scale.map(|scale| {
        html! {
            <div class="histograms">
                { histogram(text!("Reads"), "is-reads", &reads.latency, scale) }
                { histogram(text!("Writes"), "is-writes", &writes.latency, scale) }
            </div>
        }
    });
    html! {
        <section class="details" aria-label={text!("Latency")}>
            <h3>{ text!("Latency") }</h3>
            <p class="hint">
                { text!("Time from a client\u{2019}s request to the response. p99: 99% of requests \
                   were at least this fast.") }
            </p>
            <table id="latency">
                <thead><tr><td></td>{ for [text!("Reads"), text!("Writes")].map(number_head) }</tr></thead>
                <tbody>
                    { figure(text!("Completed"), &|it| grouped(it.latency.total() as usize)) }
                    <tr><th scope="row">{ text!("Failed") }</th>{ for [reads, writes].map(failed) }</tr>
                    { figure("p50", &|it| latency(it.latency.permille(500))) }
                    { figure("p90", &|it| latency(it.latency.permille(900))) }
                    { figure("p99", &|it| latency(it.latency.permille(990))) }
                    { figure(text!("max"), &|it| latency((it.latency.total() > 0).then(|| it.latency.max()))) }
                </tbody>
            </table>
            { pictures }
        </section>
    }
}

pub(super) fn number_head(name: &'static str) -> Html {
    html! { <th class="number">{ name }</th> }
}

/// Formats a duration with few digits: `640 µs`, `1.3 ms`, `75 ms`.
pub(super) fn brief(span: Duration) -> String {
    let (unit, name) = match span.0 {
        0..1_000 => return format!("{span:#}"),
        1_000..1_000_000 => (1_000.0, "ms"),
        _ => (1_000_000.0, "s"),
    };
    let value = span.0 as f64 / unit;
    match value >= 10.0 {
        true => format!("{}\u{a0}{name}", value.round() as u64),
        false => number(format!("{}\u{a0}{name}", tenths(value))),
    }
}

fn histogram(
    name: &'static str,
    class: &'static str,
    latency: &Histogram,
    scale: LogScale,
) -> Html {
    let counts = scale.counts(latency);
    let most = counts.iter().copied().max().unwrap_or(0).max(1) as f64;
    let width = tenths(WIDTH);
    let step = WIDTH / f64::from(scale.columns());
    let floor = HEIGHT - BELOW;
    let bar = |(at, count): (usize, &u64)| {
        if *count == 0 {
            return Html::default();
        }
        let height = (*count as f64 / most * (floor - 14.0)).max(1.5);
        html! {
            <rect class="bar" x={tenths(at as f64 * step + 0.5)} y={tenths(floor - height)}
                width={tenths(step - 1.0)} height={tenths(height)} />
        }
    };
    let tick = |(column, at): (u32, Duration)| {
        let x = tenths(f64::from(column) * step);
        html! {
            <>
                <path class="tick" d={format!("M{x} 12V{}", tenths(floor + 3.0))} />
                <text x={x} y={tenths(HEIGHT - 3.0)}>{ format!("{at:#}") }</text>
            </>
        }
    };
    // The two labels are on opposite sides of their marks, which may be close to each other.
    let mark = |(permille, label, class, dx): (u64, &'static str, &'static str, &'static str)| {
        let Some(value) = latency.permille(permille) else { return Html::default() };
        let x = tenths(scale.place(value) * step);
        html! {
            <>
                <path class="mark" d={format!("M{x} 11V{}", tenths(floor))} />
                <text {class} x={x} y="9" {dx}>{ label }</text>
            </>
        }
    };
    let summary = match latency.permille(500) {
        Some(half) => {
            text!("{name}: median {half}, count {count}", name, count = latency.total(), half)
        }
        None => text!("{name}: no data yet", name),
    };
    html! {
        <figure class={classes!("histogram", class)}>
            <figcaption>{ name }</figcaption>
            <svg viewBox={format!("0 0 {width} {}", tenths(HEIGHT))} role="img" aria-label={summary}>
                { for scale.ticks().map(tick) }
                <path class="floor" d={format!("M0 {}H{width}", tenths(floor))} />
                { for counts.iter().enumerate().map(bar) }
                { for [(500, "p50", "mark-name is-left", "-3"), (990, "p99", "mark-name", "3")].into_iter().map(mark) }
            </svg>
        </figure>
    }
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

/// Returns the style that fills this part of a cell or a bar, in percent.
pub(super) fn part(percent: f64) -> String {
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
