//! The results of a comparison: findings, figures, charts, and copies to take along.

use crate::ui::files::script;
use std::rc::Rc;

use yew::prelude::*;
use yew_autoprops::autoprops;

use super::running::Finished;
use crate::base::{Duration, tenths};
use crate::lab::compare::{Compared, csv, percent, remarks};
use crate::protocol::Capability;
use crate::travel::Outcomes;
use crate::ui::driver::{Handle, use_driver};
use crate::ui::platform;
use crate::ui::side_by_side::CopyLink;
use crate::ui::widgets::drawing::{Chart, on_save};
use ringscope_page::address::fragment_of_comparison;
use ringscope_page::drawing::picture::Sheet;
use ringscope_page::load::comparison::chart;
use ringscope_page::load::comparison::sentence;
use ringscope_page::load::traffic::without_capacity;
use ringscope_page::session::Action;
use ringscope_page::session::selection::Selection;
use ringscope_page::text::counts::grouped;
use ringscope_page::text::number;
use ringscope_page::{later, text};

#[autoprops]
#[component]
pub fn Results(
    finished: &Rc<Finished>,
    /// Whether the form still describes this comparison.
    is_current: bool,
) -> Html {
    let driver = &use_driver();
    let compared = &finished.compared;
    use_effect_with(Rc::clone(finished), |_| scroll_to_results());
    let sentences: Vec<String> =
        remarks(compared).iter().map(|remark| sentence(remark, compared)).collect();
    let figure = |(name, draw): (&'static str, chart::Draw)| {
        let finished = Rc::clone(finished);
        let draw = Callback::from(move |width| draw(&finished.compared, width));
        html! { <Chart {name} {draw} /> }
    };
    let saved = Rc::clone(finished);
    let save_csv = driver.on_click(move |driver| {
        let saved = platform::save_file("comparison.csv", csv(&saved.compared).as_bytes());
        saved.unwrap_or_else(|error| driver.refuse_field(&error));
    });
    let everything = {
        let (finished, findings) = (Rc::clone(finished), sentences.join(" "));
        Callback::from(move |()| {
            let mut all = vec![Sheet::default().finish(&findings, "")];
            let charts = chart::ALL.map(|(_, draw)| draw(&finished.compared, chart::WIDTH));
            all.extend(charts.into_iter().filter(|it| !it.is_empty()));
            (all, chart::WIDTH)
        })
    };
    html! {
        <section aria-label={text!("Results of the comparison")} id="compare-results">
            if !is_current {
                <p class="hint">{ text!("The settings have changed since this comparison.") }</p>
            }
            <p class="findings" id="compare-summary" role="status">{ sentences.join(" ") }</p>
            <div class="comparison-charts">
                { for chart::ALL.map(figure) }
                <p class="hint">
                    { text!("Points are reads in a running cluster. Lines are what the model of Bailis et al. \
                       (VLDB 2012) predicts. Both are without faults and repair.") }
                    if finished.configurations.iter().any(|it| !it.cluster.modes.has(Capability::Quorums)) {
                        { " " }{ text!("The model has no leaders: there, the line only joins the points.") }
                    }
                </p>
            </div>
            { figures(finished, driver) }
            if !finished.draft.text().contains("capacity") {
                <p class="hint">
                    { without_capacity() }{ " " }
                    { text!("To give them one, add {command} to the commands for all configurations.", command = "set capacity=1000") }
                </p>
            }
            <div class="row">
                <button type="button" id="compare-csv" onclick={save_csv}>{ "CSV" }</button>
                <button type="button" id="compare-svg" onclick={on_save("comparison", driver, everything)}>{ "SVG" }</button>
                <CopyLink id="compare-link" fragment={fragment_of_comparison(&finished.draft.text(), None)} />
            </div>
        </section>
    }
}

/// Brings the findings into view, below the form.
fn scroll_to_results() {
    let element = |id| platform::document().get_element_by_id(id);
    if let (Some(panel), Some(results)) = (element("panel-compare"), element("compare-results")) {
        let [from, to] = [&results, &panel].map(|it| it.get_bounding_client_rect().top());
        let margin = 8.0;
        panel.set_scroll_top(panel.scroll_top() + (from - to - margin) as i32);
    }
}

/// A row of figures: its label, its explanation, and its value with its class.
type Figure = (&'static str, &'static str, fn(&Compared) -> (String, &'static str));

/// The classes of values that readers should notice.
const STALE: &str = "warning";
const FAILED: &str = "failed";

const FIGURES: [Figure; 13] = [
    (later!("Read latency p50"), "", |it| (latency(&it.results.reads, 500), "")),
    (later!("Read latency p99"), "", |it| (latency(&it.results.reads, 990), "")),
    (later!("Write latency p50"), "", |it| (latency(&it.results.writes, 500), "")),
    (later!("Write latency p99"), "", |it| (latency(&it.results.writes, 990), "")),
    (
        later!("Stale reads"),
        later!("Reads that miss a write which was acknowledged before"),
        |it| share(it.results.stale, it.results.reads.latency.total(), STALE),
    ),
    (
        later!("Lost writes"),
        later!("Acknowledged writes that an earlier write has beaten, or whose copies are gone"),
        |it| share(it.results.lost_writes, it.results.writes.latency.total(), FAILED),
    ),
    (
        later!("Reads of an earlier write"),
        later!("Reads that return the earlier write, because the later one is lost"),
        |it| share(it.results.reads_of_earlier, it.results.reads.latency.total(), STALE),
    ),
    (
        later!("Failed requests"),
        later!("Requests that got an error or no response in time"),
        |it| share(it.results.failed(), it.results.requests(), FAILED),
    ),
    (
        later!("Failed during faults"),
        later!("Failed requests while a node was down, paused or partitioned off"),
        |it| share(it.results.outage.failed, it.results.outage.requests, FAILED),
    ),
    (
        later!("Messages per request"),
        later!("Messages between clients and nodes, background work included"),
        |it| (number(tenths(it.results.traffic_per_request()[0])), ""),
    ),
    (later!("Bytes per request"), later!("Content of these messages"), |it| {
        (number(grouped(it.results.traffic_per_request()[1] as usize)), "")
    }),
    (
        later!("Replicas differ for (p99)"),
        later!("Time from the first replica that stores a write to the last one"),
        |it| (span(it.results.differing.permille(990)), ""),
    ),
    (
        later!("99.9% of reads are new after"),
        later!(
            "Time after a write until 99.9% of reads return it, without faults and repair, as the \
             model predicts"
        ),
        |it| (span(Some(it.freshness.predicted.visibility(0.999))), ""),
    ),
];

fn latency(outcomes: &Outcomes, permille: u64) -> String {
    span(outcomes.latency.permille(permille))
}

fn span(span: Option<Duration>) -> String {
    span.map_or_else(|| "–".to_owned(), |span| number(span.readable()))
}

fn share(count: u64, all: u64, class: &'static str) -> (String, &'static str) {
    match (count, all) {
        (_, 0) => ("–".to_owned(), ""),
        (0, _) => ("0".to_owned(), ""),
        _ => (number(format!("{}%", percent(count as f64 / all as f64))), class),
    }
}

fn figures(finished: &Rc<Finished>, driver: &Handle) -> Html {
    let compared = &finished.compared;
    let head = |(at, one): (usize, &Compared)| {
        html! { <th scope="col"><i class={format!("series is-{}", at + 1)} />{ &one.name }</th> }
    };
    let row = |(label, title, value): Figure| {
        let cell = |one: &Compared| {
            let (value, class) = value(one);
            html! { <td class={classes!("number", class)}>{ value }</td> }
        };
        let title = (!title.is_empty()).then(|| text::of(title));
        html! { <tr><th scope="row" {title}>{ text::of(label) }</th>{ for compared.iter().map(cell) }</tr> }
    };
    let opens = (0..compared.len())
        .map(|at| html! { <td class="number">{ open(at, finished, driver) }</td> });
    html! {
        <div class="sideways" tabindex="0" role="group" aria-label={text!("Figures")}>
            <table id="compare-figures">
                <thead><tr><td></td>{ for compared.iter().enumerate().map(head) }</tr></thead>
                <tbody>
                    { for FIGURES.map(row) }
                    <tr><th scope="row">{ text!("Open on the ring") }</th>{ for opens }</tr>
                </tbody>
            </table>
        </div>
    }
}

/// A button that opens the run of a configuration in the page: at its first stale read, if it has
/// one.
fn open(at: usize, finished: &Rc<Finished>, driver: &Handle) -> Html {
    let stale = finished.compared[at].results.first_stale;
    let label = if stale.is_some() { text!("First stale read") } else { text!("Start") };
    let finished = Rc::clone(finished);
    let onclick = driver.on_click(move |driver| {
        let configuration = &finished.configurations[at];
        let mut scenario = configuration.scenario();
        if let Some((_, time)) = stale {
            scenario += &format!("run until={}us\n", time.0);
        }
        let name = configuration.name.clone();
        driver.spawn(async move |driver| {
            script::show_example(driver, &name, &scenario).await?;
            driver.perform(Action::SetPlaying(stale.is_none()));
            if let Some((request, _)) = stale {
                driver.select(Some(Selection::Request(request)));
            }
            Ok(())
        });
    });
    html! { <button type="button" class="small" id={format!("compare-open-{}", at + 1)} {onclick}>{ label }</button> }
}
