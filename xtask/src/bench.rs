//! `cargo xtask bench`: measures speed, memory and sizes, and prints each figure beside its goal.
//!
//! This file lists the rows and prints the figures. The measurements are beside the code that they
//! measure, in programs that print one JSON line per row, `{"row", "value", "unit"}`, optionally
//! with `"spread": [low, high]`:
//!
//! - [`Source::Engine`]: `cargo bench -p ringscope --bench engine -- ROW…` (`benches/engine.rs`, native);
//! - [`Source::Work`]: `cargo bench -p ringscope --bench work -- ROW…` (`benches/work`, needs Valgrind);
//! - [`Source::Serve`]: `cargo bench -p ringscope --bench serve -- ROW…` (`benches/serve.rs`, on Linux);
//! - [`Source::Browser`]: `tests/e2e/bench.mjs ROW…` on the engine alone (`benches/browser.rs`);
//! - [`Source::Api`]: the same script on the JavaScript API alone;
//! - [`Source::Page`]: the same script on the built page, in headless Chromium.
//!
//! A new row is one line in [`ROWS`] and its measurement in one of these programs. Figures are
//! reported beside their goals and never fail a test: they depend on the machine.

use crate::page::Build;
use crate::project::{Project, output};
use crate::{e2e, page, setup, table};
use Source::{Api, Browser, Engine, Page, Serve, Work};
use anyhow::{Context, Result, bail};
use clap::Args;
use serde_json::{Map, Value, json};

#[derive(Args)]
pub struct Options {
    /// Print one JSON array instead of a table
    #[arg(long)]
    json: bool,
    /// Measure the page that is in dist/, and do not build it again
    #[arg(long)]
    no_build: bool,
    /// Rows to measure; a name that ends in a full stop stands for all rows that begin with it
    #[arg(value_name = "ROW")]
    rows: Vec<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Source {
    /// A native release build of the engine.
    Engine,
    /// The same, counted in instructions.
    Work,
    /// `ringscope serve`, compared with other DynamoDB endpoints.
    Serve,
    /// The engine alone in a browser, built as the page is.
    Browser,
    /// The JavaScript API in a browser.
    Api,
    /// The built page in a browser.
    Page,
}

#[derive(Debug)]
struct Row {
    name: &'static str,
    goal: &'static str,
    source: Source,
    /// Another row to compare with, which is measured in the same run.
    peer: Option<&'static str>,
}

const fn row(name: &'static str, goal: &'static str, source: Source) -> Row {
    Row { name, goal, source, peer: None }
}

impl Row {
    const fn beside(self, peer: &'static str) -> Self {
        Self { peer: Some(peer), ..self }
    }
}

/// The goal of a figure that depends on the machine: measure that version beside this one.
const NO_WORSE: &str = "no worse than 0.6.0";

/// Instructions and sizes without a round goal of their own may exceed those of version 0.6.0 by 3%.
const ROWS: &[Row] = &[
    row("work.put.script", "≤ 36,800", Work),
    row("work.put.capacity", "≤ 46,100", Work),
    row("work.put.page", "≤ 47,500", Work),
    row("work.put.engine", "≤ 28,600", Work),
    row("work.put.api", "≤ 49,400", Work),
    row("work.put.leader", "≤ 63,900", Work),
    row("work.update.api", "≤ 147,300", Work),
    row("work.update.leader", "≤ 103,000", Work),
    row("growth.cluster", "≤ 12", Work),
    row("growth.restore", "≤ 12", Work),
    row("growth.tables.create", "≤ 12", Work),
    row("growth.tables.run", "≤ 12", Work),
    row("growth.tables.snapshot", "≤ 12", Work),
    row("growth.tables.delete", "≤ 12", Work),
    row("growth.stream", "≤ 12", Work),
    row("growth.stream.one-item", "≤ 12", Work),
    row("growth.tombstones", "≤ 12", Work),
    row("growth.age.transactions", "≤ 2", Work),
    row("growth.age.ttl", "≤ 2", Work),
    row("growth.age.queue", "≤ 2", Work),
    row("growth.age.keys-only", "≤ 2", Work),
    row("growth.age.tell", "≤ 2", Work),
    row("growth.age.restore", "≤ 2", Work),
    row("engine.put.native", NO_WORSE, Engine),
    row("engine.put.native.token-aware", NO_WORSE, Engine),
    row("engine.put.wasm", NO_WORSE, Browser).beside("engine.put.native"),
    row("engine.bytes_per_item", "≤ 253", Engine),
    row("ring.preference_list", NO_WORSE, Engine),
    row("ring.equal_share", "90 to 110", Engine),
    row("ring.equal_moved", "0", Engine),
    row("balance.hottest", "≤ 1.15", Engine),
    row("balance.moved", "≤ 1.5", Engine),
    row("campaign.rate", NO_WORSE, Engine),
    row("workload.rate.native", NO_WORSE, Engine),
    row("page.put.rate", NO_WORSE, Api),
    row("page.put.rate.recorded", NO_WORSE, Api).beside("page.put.rate"),
    row("snapshot.save_ms", NO_WORSE, Api),
    row("snapshot.load_ms", NO_WORSE, Api),
    row("snapshot.units", "≤ 3,435,200", Api),
    row("expression.parse", NO_WORSE, Engine),
    row("expression.evaluate", NO_WORSE, Engine),
    row("query.100_items", NO_WORSE, Engine),
    row("index.put.none", NO_WORSE, Engine),
    row("index.put.two", NO_WORSE, Engine).beside("index.put.none"),
    row("serve.put.cpu", NO_WORSE, Serve),
    row("serve.put.cpu.dynalite", "none", Serve).beside("serve.put.cpu"),
    row("serve.put.cpu.dynoxide", "none", Serve).beside("serve.put.cpu"),
    row("serve.put.rate", NO_WORSE, Serve).beside("serve.put.rate.constant"),
    row("serve.put.rate.constant", "none", Serve),
    row("serve.put.rate.watched", NO_WORSE, Serve).beside("serve.put.rate"),
    row("serve.get.cpu", NO_WORSE, Serve),
    row("serve.get.cpu.dynalite", "none", Serve).beside("serve.get.cpu"),
    row("serve.get.cpu.dynoxide", "none", Serve).beside("serve.get.cpu"),
    row("serve.get.rate", NO_WORSE, Serve).beside("serve.get.rate.constant"),
    row("serve.get.rate.constant", "none", Serve),
    row("entrance.bare.bytes", "≤ 900", Page),
    row("entrance.bare.usable_ms", NO_WORSE, Page),
    row("entrance.bare.first_ms", NO_WORSE, Page),
    row("entrance.scenario.bytes", "≤ 1,205", Page),
    row("entrance.scenario.usable_ms", NO_WORSE, Page),
    row("entrance.scenario.first_ms", NO_WORSE, Page),
    row("entrance.run.bytes", "≤ 1,205", Page),
    row("entrance.run.usable_ms", NO_WORSE, Page),
    row("entrance.run.first_ms", NO_WORSE, Page),
    row("entrance.lesson.bytes", "≤ 1,300", Page),
    row("entrance.lesson.usable_ms", NO_WORSE, Page),
    row("entrance.lesson.first_ms", NO_WORSE, Page),
    row("entrance.challenge.bytes", "≤ 1,300", Page),
    row("entrance.challenge.usable_ms", NO_WORSE, Page),
    row("entrance.exercise.bytes", "≤ 1,300", Page),
    row("entrance.exercise.usable_ms", NO_WORSE, Page),
    row("page.bytes", "≤ 45", Page),
    row("page.total", "≤ 2,199", Page),
    row("page.modules", "< 150", Page),
    row("page.modules.bytes", "< 2,773", Page),
    row("page.usable_ms", NO_WORSE, Page),
    row("page.memory_mb", NO_WORSE, Page),
    row("page.stall_ms", NO_WORSE, Page),
    row("page.stall_cpu_ms", NO_WORSE, Page),
    row("figures.bytes", "≤ 1,233", Page).beside("entrance.run.bytes"),
    row("figures.memory_mb", NO_WORSE, Page),
    row("figures.memory_mb.all", NO_WORSE, Page),
    row("build.bytes", "≤ 2,483", Page),
    row("build.counterexample_ms", "≤ 1,000", Page),
    row("build.pass_ms", "≤ 20,000", Page),
    row("build.memory_mb", "≤ 150", Page),
    row("homework.grade_ms", NO_WORSE, Page),
    row("page.frames", NO_WORSE, Page),
    row("page.frames.import", NO_WORSE, Page),
    row("page.frames.traffic", "≥ 50", Page),
    row("page.traffic_pace", "≥ 99", Page),
    row("page.import_ms", NO_WORSE, Page),
    row("page.airports_ms", NO_WORSE, Page),
    row("table.make_up_ms", "≤ 1,000", Page),
    row("table.make_up_stall_ms", "≤ 100", Page),
    row("table.traffic_frames", "≥ 50", Page),
    row("table.traffic_pace", "≥ 99", Page),
    row("draw.frame_ms", "≤ 16", Page),
    row("travel.jump_ms", NO_WORSE, Page),
    row("why.explain_ms", "≤ 100", Page),
    row("why.replays_ms", "≤ 1,000", Page),
    row("practice.another_ms", "≤ 50", Page),
    row("practice.variants_ms", "≤ 5,000", Engine),
];

pub fn run(project: &Project, options: &Options) -> Result<()> {
    let rows = chosen(ROWS, &options.rows)?;
    let mut lines = Vec::new();
    for source in [Work, Engine, Serve, Browser, Api, Page] {
        let names: Vec<&str> =
            rows.iter().filter(|row| row.source == source).map(|row| row.name).collect();
        if !names.is_empty() {
            lines.extend(parse(&measure(project, options, source, &names)?)?);
        }
    }
    let figures = rows.iter().map(|row| figure(row, &lines)).collect::<Result<Vec<_>>>()?;
    if options.json {
        println!("{}", serde_json::to_string_pretty(&for_programs(&figures))?);
    } else {
        print!("{}", for_people(&figures));
    }
    Ok(())
}

fn measure(project: &Project, options: &Options, source: Source, rows: &[&str]) -> Result<String> {
    let bench =
        |name| project.cargo(["bench", "--quiet", "--package=ringscope", "--bench", name, "--"]);
    match source {
        Engine => output(bench("engine").args(rows)),
        Work => output(bench("work").args(rows)),
        Serve => {
            let mut bench = bench("serve");
            bench.args(rows);
            if rows.iter().any(|row| row.ends_with("dynoxide")) {
                bench.env("DYNOXIDE", setup::dynoxide(project)?);
            }
            output(&mut bench)
        }
        Browser | Api | Page => {
            setup::for_chromium(project, Build::Release)?;
            let folder = match source {
                Browser => page::build_engine_alone(project)?,
                Api => page::build_api_alone(project)?,
                _ if options.no_build => project.at("dist"),
                _ => page::build(project, Build::Release)?,
            };
            let mut node = e2e::node(project, &folder)?;
            // In the full browser, which people use, not in its headless shell.
            node.env_remove("CHROMIUM_SHELL");
            output(node.arg("tests/e2e/bench.mjs").args(rows))
        }
    }
}

/// Returns the named rows, or all, and the peers that they are compared with.
fn chosen<'a>(rows: &'a [Row], names: &[String]) -> Result<Vec<&'a Row>> {
    let matches = |row: &Row, name: &str| {
        row.name == name || (name.ends_with('.') && row.name.starts_with(name))
    };
    for name in names {
        if !rows.iter().any(|row| matches(row, name)) {
            let known: Vec<_> = rows.iter().map(|row| row.name).collect();
            bail!("there is no row {name:?}: the rows are {}", known.join(", "));
        }
    }
    let is_named = |row: &Row| names.is_empty() || names.iter().any(|name| matches(row, name));
    let is_peer = |row: &Row| rows.iter().any(|it| is_named(it) && it.peer == Some(row.name));
    Ok(rows.iter().filter(|row| is_named(row) || is_peer(row)).collect())
}

/// Reads the JSON lines that a measuring program printed, and ignores all others.
fn parse(text: &str) -> Result<Vec<Value>> {
    let lines = text.lines().filter(|line| line.starts_with('{'));
    lines.map(|line| serde_json::from_str(line).with_context(|| format!("line {line}"))).collect()
}

/// Returns a measured line with its goal and, if there is a peer, the ratio to it.
fn figure(row: &Row, lines: &[Value]) -> Result<Map<String, Value>> {
    let line = |name: &str| lines.iter().find(|line| line["row"] == name);
    let value = |name: &str| line(name).and_then(|line| line["value"].as_f64());
    let mut figure = line(row.name)
        .and_then(Value::as_object)
        .cloned()
        .with_context(|| format!("{} was not measured: its program printed no line", row.name))?;
    figure.insert("goal".to_owned(), row.goal.into());
    if let Some((peer, (ours, theirs))) =
        row.peer.zip(value(row.name).zip(row.peer.and_then(value)))
    {
        figure.insert("peer".to_owned(), peer.into());
        figure.insert("ratio".to_owned(), json!(ours / theirs));
    }
    Ok(figure)
}

/// Returns the figures with the fields that `--json` promises, and no others.
fn for_programs(figures: &[Map<String, Value>]) -> Value {
    let fields = ["row", "value", "unit", "goal", "peer", "ratio"];
    let only = |figure: &Map<String, Value>| -> Map<String, Value> {
        let present = fields.iter().filter_map(|name| figure.get_key_value(*name));
        present.map(|(name, value)| (name.clone(), value.clone())).collect()
    };
    figures.iter().map(only).collect()
}

fn for_people(figures: &[Map<String, Value>]) -> String {
    let number = |value: &Value| value.as_f64().map_or_else(|| value.to_string(), rounded);
    let cell = |figure: &Map<String, Value>, name: &str| match figure.get(name) {
        None | Some(Value::Null) => String::new(),
        Some(Value::String(text)) => text.clone(),
        Some(Value::Array(range)) => range.iter().map(number).collect::<Vec<_>>().join("–"),
        Some(value) => number(value),
    };
    let columns = ["row", "value", "unit", "spread", "goal", "peer", "ratio"];
    let mut rows = vec![columns.map(str::to_owned).to_vec()];
    rows.extend(figures.iter().map(|figure| columns.map(|name| cell(figure, name)).to_vec()));
    table::render(&rows)
}

/// Rounds a figure for people: whole numbers from 100 on, else two decimals.
fn rounded(value: f64) -> String {
    if value.abs() >= 100.0 || value.fract() == 0.0 {
        format!("{value:.0}")
    } else {
        format!("{value:.2}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SAMPLE: [Row; 2] =
        [row("put.native", "≥ 9", Engine), row("put.wasm", "≥ 6", Page).beside("put.native")];

    fn names(rows: Vec<&Row>) -> Vec<&str> {
        rows.into_iter().map(|row| row.name).collect()
    }

    #[test]
    fn a_peer_is_measured_in_the_same_run() {
        assert_eq!(names(chosen(&SAMPLE, &["put.wasm".into()]).unwrap()).len(), 2);
        assert_eq!(names(chosen(&SAMPLE, &["put.native".into()]).unwrap()), ["put.native"]);
        assert!(chosen(&SAMPLE, &["put".into()]).unwrap_err().to_string().contains("put.wasm"));
    }

    #[test]
    fn a_name_with_a_full_stop_at_its_end_chooses_a_group() {
        assert_eq!(names(chosen(&SAMPLE, &["put.".into()]).unwrap()), ["put.native", "put.wasm"]);
        assert!(chosen(&SAMPLE, &["get.".into()]).is_err());
    }

    #[test]
    fn programs_get_the_promised_fields_and_people_the_spread() {
        let lines = parse(
            "warming up\n\
             {\"row\": \"put.native\", \"value\": 10, \"unit\": \"/s\", \"spread\": [9, 12.29999]}\n\
             {\"row\": \"put.wasm\", \"value\": 7.5, \"unit\": \"/s\"}\n",
        )
        .unwrap();
        let figures: Vec<_> = SAMPLE.iter().map(|row| figure(row, &lines).unwrap()).collect();
        let wanted = json!([
            {"row": "put.native", "value": 10, "unit": "/s", "goal": "≥ 9"},
            {"row": "put.wasm", "value": 7.5, "unit": "/s", "goal": "≥ 6",
             "peer": "put.native", "ratio": 0.75},
        ]);
        assert_eq!(for_programs(&figures), wanted);
        let table = for_people(&figures);
        assert!(table.contains("9–12.30") && table.contains("0.75"), "{table}");
    }

    #[test]
    fn a_silent_program_is_an_error() {
        assert!(figure(&SAMPLE[0], &[]).unwrap_err().to_string().contains("put.native"));
    }
}
