//! `cargo xtask bench`: measures speed, memory and sizes, and prints each figure beside its goal.
//!
//! This file lists the rows and prints the figures. The measurements are beside the code that they
//! measure, in programs that print one JSON line per row, `{"row", "value", "unit"}`, optionally
//! with `"spread": [low, high]`:
//!
//! - [`Source::Engine`]: `cargo bench --bench engine -- ROW…` (`benches/engine.rs`, native);
//! - [`Source::Work`]: `cargo bench --bench work -- ROW…` (`benches/work`, needs Valgrind);
//! - [`Source::Serve`]: `cargo bench --bench serve -- ROW…` (`benches/serve.rs`, on Linux);
//! - [`Source::Browser`]: `tests/e2e/bench.mjs ROW…` on the engine alone (`benches/browser.rs`);
//! - [`Source::Api`]: the same script on the JavaScript API alone;
//! - [`Source::Page`]: the same script on the built page, in headless Chromium.
//!
//! A new row is one line in [`ROWS`] and its measurement in one of these programs. Figures are
//! reported beside their goals and never fail a test: they depend on the machine.

use crate::page::Build;
use crate::project::{Project, output};
use crate::{e2e, page, setup, table};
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

const ROWS: [Row; 77] = [
    Row { name: "work.put.script", goal: "≤ 35,000", source: Source::Work, peer: None },
    Row { name: "work.put.page", goal: "none", source: Source::Work, peer: None },
    Row { name: "work.put.engine", goal: "≤ 15,000", source: Source::Work, peer: None },
    Row { name: "work.put.api", goal: "none", source: Source::Work, peer: None },
    Row { name: "work.put.leader", goal: "none", source: Source::Work, peer: None },
    Row { name: "work.update.api", goal: "none", source: Source::Work, peer: None },
    Row { name: "work.update.leader", goal: "none", source: Source::Work, peer: None },
    Row { name: "growth.cluster", goal: "≤ 12", source: Source::Work, peer: None },
    Row { name: "growth.restore", goal: "≤ 12", source: Source::Work, peer: None },
    Row { name: "growth.tables.create", goal: "≤ 12", source: Source::Work, peer: None },
    Row { name: "growth.tables.run", goal: "≤ 12", source: Source::Work, peer: None },
    Row { name: "growth.tables.snapshot", goal: "≤ 12", source: Source::Work, peer: None },
    Row { name: "growth.tables.delete", goal: "≤ 12", source: Source::Work, peer: None },
    Row { name: "growth.stream", goal: "≤ 12", source: Source::Work, peer: None },
    Row { name: "growth.stream.one-item", goal: "≤ 12", source: Source::Work, peer: None },
    Row { name: "engine.put.native", goal: "≥ 500,000", source: Source::Engine, peer: None },
    Row {
        name: "engine.put.native.token-aware",
        goal: "≥ 500,000",
        source: Source::Engine,
        peer: None,
    },
    Row {
        name: "engine.put.wasm",
        goal: "≥ 0.7 of native",
        source: Source::Browser,
        peer: Some("engine.put.native"),
    },
    Row { name: "engine.bytes_per_item", goal: "none", source: Source::Engine, peer: None },
    Row { name: "ring.preference_list", goal: "≤ 10", source: Source::Engine, peer: None },
    Row { name: "ring.equal_share", goal: "90 to 110", source: Source::Engine, peer: None },
    Row { name: "ring.equal_moved", goal: "0", source: Source::Engine, peer: None },
    Row { name: "balance.hottest", goal: "≤ 1.15", source: Source::Engine, peer: None },
    Row { name: "balance.moved", goal: "≤ 1.5", source: Source::Engine, peer: None },
    Row { name: "campaign.rate", goal: "none", source: Source::Engine, peer: None },
    Row { name: "workload.rate.native", goal: "≥ 200,000", source: Source::Engine, peer: None },
    Row { name: "page.put.rate", goal: "≥ 150,000", source: Source::Api, peer: None },
    Row {
        name: "page.put.rate.recorded",
        goal: "none",
        source: Source::Api,
        peer: Some("page.put.rate"),
    },
    Row { name: "snapshot.save_ms", goal: "≤ 250", source: Source::Api, peer: None },
    Row { name: "snapshot.load_ms", goal: "≤ 250", source: Source::Api, peer: None },
    Row { name: "snapshot.units", goal: "≤ 3,500,000", source: Source::Api, peer: None },
    Row { name: "expression.parse", goal: "≤ 5,000", source: Source::Engine, peer: None },
    Row { name: "expression.evaluate", goal: "≤ 500", source: Source::Engine, peer: None },
    Row { name: "query.100_items", goal: "≤ 200", source: Source::Engine, peer: None },
    Row { name: "index.put.none", goal: "≥ 400,000", source: Source::Engine, peer: None },
    Row {
        name: "index.put.two",
        goal: "none",
        source: Source::Engine,
        peer: Some("index.put.none"),
    },
    Row { name: "serve.put.cpu", goal: "≤ 0.2 of dynoxide", source: Source::Serve, peer: None },
    Row {
        name: "serve.put.cpu.dynalite",
        goal: "none",
        source: Source::Serve,
        peer: Some("serve.put.cpu"),
    },
    Row {
        name: "serve.put.cpu.dynoxide",
        goal: "≥ 5 of ours",
        source: Source::Serve,
        peer: Some("serve.put.cpu"),
    },
    Row {
        name: "serve.put.rate",
        goal: "≥ 0.8 of a constant",
        source: Source::Serve,
        peer: Some("serve.put.rate.constant"),
    },
    Row { name: "serve.put.rate.constant", goal: "none", source: Source::Serve, peer: None },
    Row {
        name: "serve.put.rate.watched",
        goal: "≥ 0.95 of unwatched",
        source: Source::Serve,
        peer: Some("serve.put.rate"),
    },
    Row { name: "serve.get.cpu", goal: "≤ 0.3 of dynoxide", source: Source::Serve, peer: None },
    Row {
        name: "serve.get.cpu.dynalite",
        goal: "none",
        source: Source::Serve,
        peer: Some("serve.get.cpu"),
    },
    Row {
        name: "serve.get.cpu.dynoxide",
        goal: "≥ 3.3 of ours",
        source: Source::Serve,
        peer: Some("serve.get.cpu"),
    },
    Row {
        name: "serve.get.rate",
        goal: "≥ 0.8 of a constant",
        source: Source::Serve,
        peer: Some("serve.get.rate.constant"),
    },
    Row { name: "serve.get.rate.constant", goal: "none", source: Source::Serve, peer: None },
    Row { name: "entrance.bare.bytes", goal: "≤ 880", source: Source::Page, peer: None },
    Row { name: "entrance.bare.usable_ms", goal: "≤ 7,000", source: Source::Page, peer: None },
    Row { name: "entrance.bare.first_ms", goal: "≤ 1,500", source: Source::Page, peer: None },
    Row { name: "entrance.scenario.bytes", goal: "≤ 1,200", source: Source::Page, peer: None },
    Row {
        name: "entrance.scenario.usable_ms", goal: "≤ 7,000", source: Source::Page, peer: None
    },
    Row { name: "entrance.scenario.first_ms", goal: "≤ 1,500", source: Source::Page, peer: None },
    Row { name: "entrance.run.bytes", goal: "≤ 1,200", source: Source::Page, peer: None },
    Row { name: "entrance.run.usable_ms", goal: "≤ 7,000", source: Source::Page, peer: None },
    Row { name: "entrance.run.first_ms", goal: "≤ 1,500", source: Source::Page, peer: None },
    Row { name: "entrance.lesson.bytes", goal: "≤ 1,200", source: Source::Page, peer: None },
    Row { name: "entrance.lesson.usable_ms", goal: "≤ 7,000", source: Source::Page, peer: None },
    Row { name: "entrance.lesson.first_ms", goal: "≤ 1,500", source: Source::Page, peer: None },
    Row { name: "entrance.challenge.bytes", goal: "none", source: Source::Page, peer: None },
    Row {
        name: "entrance.challenge.usable_ms",
        goal: "≤ 10,000",
        source: Source::Page,
        peer: None,
    },
    Row { name: "page.bytes", goal: "≤ 60", source: Source::Page, peer: None },
    Row { name: "page.total", goal: "none", source: Source::Page, peer: None },
    Row { name: "page.usable_ms", goal: "≤ 400", source: Source::Page, peer: None },
    Row { name: "page.memory_mb", goal: "≤ 200, level", source: Source::Page, peer: None },
    Row { name: "page.stall_ms", goal: "≤ 50", source: Source::Page, peer: None },
    Row { name: "page.stall_cpu_ms", goal: "≤ 50", source: Source::Page, peer: None },
    Row {
        name: "figures.bytes",
        goal: "≤ a link to a run",
        source: Source::Page,
        peer: Some("entrance.run.bytes"),
    },
    Row { name: "figures.memory_mb", goal: "≤ 60", source: Source::Page, peer: None },
    Row { name: "figures.memory_mb.all", goal: "none", source: Source::Page, peer: None },
    Row { name: "homework.grade_ms", goal: "≤ 10,000", source: Source::Page, peer: None },
    Row { name: "page.frames", goal: "60", source: Source::Page, peer: None },
    Row { name: "page.frames.import", goal: "60", source: Source::Page, peer: None },
    Row { name: "page.import_ms", goal: "≤ 10,000", source: Source::Page, peer: None },
    Row { name: "page.airports_ms", goal: "≤ 2,000", source: Source::Page, peer: None },
    Row { name: "draw.frame_ms", goal: "≤ 8", source: Source::Page, peer: None },
    Row { name: "travel.jump_ms", goal: "≤ 50", source: Source::Page, peer: None },
];

pub fn run(project: &Project, options: &Options) -> Result<()> {
    let rows = chosen(&ROWS, &options.rows)?;
    let mut lines = Vec::new();
    for source in
        [Source::Work, Source::Engine, Source::Serve, Source::Browser, Source::Api, Source::Page]
    {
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
    match source {
        Source::Engine => {
            output(project.cargo(["bench", "--quiet", "--bench", "engine", "--"]).args(rows))
        }
        Source::Work => {
            output(project.cargo(["bench", "--quiet", "--bench", "work", "--"]).args(rows))
        }
        Source::Serve => {
            let mut bench = project.cargo(["bench", "--quiet", "--bench", "serve", "--"]);
            bench.args(rows);
            if rows.iter().any(|row| row.ends_with("dynoxide")) {
                bench.env("DYNOXIDE", setup::dynoxide(project)?);
            }
            output(&mut bench)
        }
        Source::Browser | Source::Api | Source::Page => {
            setup::for_chromium(project, Build::Release)?;
            let folder = match source {
                Source::Browser => page::build_engine_alone(project)?,
                Source::Api => page::build_api_alone(project)?,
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

    const SAMPLE: [Row; 2] = [
        Row { name: "put.native", goal: "≥ 9", source: Source::Engine, peer: None },
        Row { name: "put.wasm", goal: "≥ 6", source: Source::Page, peer: Some("put.native") },
    ];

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
