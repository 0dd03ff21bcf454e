//! `ringscope compare`: the same workload on several configurations, and what each costs.

use std::path::Path;

use clap::Args;
use serde_json::{Map, Number, Value, json};

use super::output::cannot;
use super::{parallel, reading};
use ringscope_engine::base::{Duration, Error, Result, joined, tenths};
use ringscope_engine::protocol::FailureCause;
use ringscope_engine::travel::{Histogram, LogScale, Outcomes};
use ringscope_lab::compare::{
    Compared, Comparing, Configuration, configurations, csv, figures, percent, remarks,
};

/// Run the same workload, seed and faults on up to four configurations, and compare latency, stale
/// reads, failures and traffic.
///
/// Give a file, or each configuration as in a scenario: ringscope compare 'r=1 w=1' 'r=2 w=2'
#[derive(Args)]
pub struct Options {
    /// A file, or 2 to 4 configurations
    #[arg(required = true, value_name = "FILE|SETTINGS")]
    what: Vec<String>,
    /// A line of the scenario language for all configurations, such as 'workload 20s rate=500' or
    /// "at 2s 'crash B'". May be repeated
    #[arg(long = "line", value_name = "LINE")]
    lines: Vec<String>,
    /// Print JSON, with the distribution of latencies
    #[arg(long, conflicts_with = "csv")]
    json: bool,
    /// Print CSV, with one row for each configuration
    #[arg(long)]
    csv: bool,
}

/// Number of simulation steps after which it is checked whether a run is over.
const STEPS: u64 = 1 << 20;

/// Runs all configurations, and prints the comparison.
pub fn run(options: &Options) -> Result<()> {
    let configurations = configurations(&text(options)?)?;
    let compared = parallel::map(&configurations, compare);
    let compared = compared.into_iter().collect::<Result<Vec<Compared>>>()?;
    if options.json {
        outln!("{:#}", as_json(&configurations, &compared));
    } else if options.csv {
        out!("{}", csv(&compared));
    } else {
        out!("{}", as_text(&configurations, &compared));
    }
    Ok(())
}

/// Returns the text of the comparison: that of a file, or one made of the arguments.
fn text(options: &Options) -> Result<String> {
    let lines = options.lines.join("\n");
    if let [file] = &options.what[..]
        && (!file.contains('=') || Path::new(file).exists())
    {
        let file = Path::new(file);
        let text = reading::read_text(file).map_err(|error| cannot("read", file, error))?;
        return Ok(format!("{lines}\n{text}").trim_start().to_owned());
    }
    let clusters = options.what.iter().map(|settings| format!("cluster {settings}\n"));
    Ok(format!("{}{lines}", clusters.collect::<String>()))
}

fn compare(configuration: &Configuration) -> Result<Compared> {
    let named = |error: Error| error.about(&configuration.name);
    let mut comparing = Comparing::new(configuration).map_err(named)?;
    while comparing.advance(STEPS).map_err(named)? {}
    Ok(comparing.finish())
}

/// A row of the table: its title, and a cell for each configuration.
type Row = (&'static str, fn(&Compared) -> String);

const ROWS: [Row; 24] = [
    ("Reads", |it| it.results.reads.latency.total().to_string()),
    ("  p50", |it| latency(&it.results.reads, 500)),
    ("  p90", |it| latency(&it.results.reads, 900)),
    ("  p99", |it| latency(&it.results.reads, 990)),
    ("  p99.9", |it| latency(&it.results.reads, 999)),
    ("  stale", |it| share(it.results.stale, it.results.reads.latency.total())),
    ("  of an earlier write", |it| {
        share(it.results.reads_of_earlier, it.results.reads.latency.total())
    }),
    ("  failed", |it| share(it.results.reads.failed, it.results.reads.total())),
    ("Writes", |it| it.results.writes.latency.total().to_string()),
    ("  p50", |it| latency(&it.results.writes, 500)),
    ("  p90", |it| latency(&it.results.writes, 900)),
    ("  p99", |it| latency(&it.results.writes, 990)),
    ("  p99.9", |it| latency(&it.results.writes, 999)),
    ("  lost", |it| share(it.results.lost_writes, it.results.writes.latency.total())),
    ("  failed", |it| share(it.results.writes.failed, it.results.writes.total())),
    ("Failed while nodes are down", |it| {
        share(it.results.outage.failed, it.results.outage.requests)
    }),
    ("Messages per request", |it| tenths(it.results.traffic_per_request()[0])),
    ("Bytes per request", |it| format!("{:.0}", it.results.traffic_per_request()[1])),
    ("Replicas differ after a write", |_| String::new()),
    ("  p50", |it| span(it.results.differing.permille(500))),
    ("  p99", |it| span(it.results.differing.permille(990))),
    ("  items at the end", |it| it.results.still_differing.to_string()),
    ("Read right after a write is new", |it| {
        format!("{}%", tenths(it.freshness.at_once() * 100.0))
    }),
    ("  99.9% of reads after", |it| span(Some(it.freshness.predicted.visibility(0.999)))),
];

/// More rows, if any configuration has capacities or retries.
const ROWS_OF_LOAD: [Row; 7] = [
    ("Attempts", |it| it.results.attempts().to_string()),
    ("  timed out", |it| failed_by(it, FailureCause::Timeout)),
    ("  refused by a full queue", |it| failed_by(it, FailureCause::Overloaded)),
    ("  throttled", |it| failed_by(it, FailureCause::Throttled)),
    ("  too few nodes reached", |it| failed_by(it, FailureCause::Unavailable)),
    ("Busiest node", |it| it.results.busiest().map_or_else(none, |it| format!("{}%", percent(it)))),
    ("Longest queue", |it| it.results.longest_queue().map_or_else(none, |it| it.to_string())),
];

fn none() -> String {
    "–".to_owned()
}

fn failed_by(compared: &Compared, cause: FailureCause) -> String {
    share(compared.results.failed_attempts.of(cause), compared.results.attempts())
}

fn latency(outcomes: &Outcomes, permille: u64) -> String {
    span(outcomes.latency.permille(permille))
}

fn span(span: Option<Duration>) -> String {
    span.map_or_else(none, Duration::readable)
}

fn share(count: u64, all: u64) -> String {
    match (count, all) {
        (_, 0) => none(),
        (0, _) => "0".to_owned(),
        _ => format!("{count} ({}%)", percent(count as f64 / all as f64)),
    }
}

fn as_text(configurations: &[Configuration], compared: &[Compared]) -> String {
    let mut text = String::new();
    for line in &configurations[0].shared {
        text += &format!("{line}\n");
    }
    let has_load =
        compared.iter().any(|it| it.results.retries > 0 || !it.results.queues.is_empty());
    let rows = || ROWS.into_iter().chain(ROWS_OF_LOAD.into_iter().filter(move |_| has_load));
    let width = |one: &Compared| {
        let cells = rows().map(|(_, cell)| cell(one).chars().count());
        cells.chain([one.name.chars().count(), COLUMNS]).max().unwrap_or(0)
    };
    let widths: Vec<usize> = compared.iter().map(width).collect();
    let mut row = |title: &str, cells: Vec<String>| {
        let mut line = format!("{title:<32}");
        for (cell, width) in cells.iter().zip(&widths) {
            line += &format!("  {cell:>width$}");
        }
        text += line.trim_end();
        text.push('\n');
    };
    row("", Vec::new());
    row("", compared.iter().map(|one| one.name.clone()).collect());
    let pictures = |of: fn(&Compared) -> &Outcomes| {
        let all: Vec<&Histogram> = compared.iter().map(|one| &of(one).latency).collect();
        LogScale::of(&all).map(|scale| {
            let ends = [edge(scale, 0), edge(scale, scale.columns())];
            let title = format!("  {} to {}", ends[0].readable(), ends[1].readable());
            (title, all.iter().map(|histogram| picture(histogram, scale)).collect())
        })
    };
    let mut pictures =
        [pictures(|it| &it.results.reads), pictures(|it| &it.results.writes)].into_iter();
    for (title, cell) in rows() {
        row(title, compared.iter().map(cell).collect());
        if title == "  p99.9"
            && let Some((title, cells)) = pictures.next().flatten()
        {
            row(&title, cells);
        }
    }
    let remarks = remarks(compared);
    text + "\n" + &joined(remarks.iter().map(|remark| remark.sentence(compared)), "\n") + "\n"
}

/// Width of the picture of a distribution, in characters.
const COLUMNS: usize = 20;

/// Draws a distribution over this scale with blocks.
fn picture(histogram: &Histogram, scale: LogScale) -> String {
    const BLOCKS: [char; 9] = [' ', '▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'];
    let counts = scale.counts(histogram);
    let mut columns = [0; COLUMNS];
    for (at, count) in counts.iter().enumerate() {
        columns[at * COLUMNS / counts.len()] += count;
    }
    let most = columns.iter().copied().max().unwrap_or(0).max(1);
    columns.iter().map(|count| BLOCKS[(count * 8).div_ceil(most) as usize]).collect()
}

/// The latency at the left edge of a column.
fn edge(scale: LogScale, column: u32) -> Duration {
    Duration(10f64.powf(f64::from(scale.first + column) / 10.0).round() as u64)
}

fn as_json(configurations: &[Configuration], compared: &[Compared]) -> Value {
    let distribution = |histogram: &Histogram| -> Value {
        let scale = LogScale::of(&[histogram]);
        let columns = scale.map(|scale| {
            let counts = scale.counts(histogram).into_iter().zip(0..);
            let filled = counts.filter(|(count, _)| *count > 0);
            filled.map(|(count, at)| json!([edge(scale, at).0, count])).collect::<Vec<_>>()
        });
        json!(columns.unwrap_or_default())
    };
    let one = |(configuration, compared): (&Configuration, &Compared)| {
        let mut all = Map::new();
        all.insert("name".to_owned(), json!(compared.name));
        all.insert("scenario".to_owned(), json!(configuration.scenario() + "run\n"));
        for (name, value) in figures(compared) {
            all.insert(name.to_owned(), json!(value.parse::<Number>().ok()));
        }
        all.insert("read_latency_us".to_owned(), distribution(&compared.results.reads.latency));
        all.insert("write_latency_us".to_owned(), distribution(&compared.results.writes.latency));
        let fresh = compared.freshness.observed.iter().map(|(delay, reads)| {
            let predicted = compared.freshness.predicted.fresh_after(*delay);
            json!({ "after_us": delay.0, "observed": reads.share(), "predicted": predicted })
        });
        all.insert("fresh".to_owned(), fresh.collect());
        let queues = compared.results.queues.iter().map(|(node, queue)| {
            let busy = compared.results.busy_share(queue);
            json!({ "node": node.to_string(), "busy": busy, "longest_queue": queue.most_waiting })
        });
        all.insert("queues".to_owned(), queues.collect());
        Value::Object(all)
    };
    let all = configurations.iter().zip(compared).map(one);
    let summary = remarks(compared);
    let summary = summary.iter().map(|remark| remark.sentence(compared)).collect::<Vec<_>>();
    json!({ "configurations": all.collect::<Vec<_>>(), "summary": summary.join(" ") })
}
