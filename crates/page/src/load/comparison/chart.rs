//! Charts of a comparison, as SVG: in the page, and in a file of their own.
//!
//! Colours are the page's variables, such as `var(--text)`. A file has their values instead
//! ([`with_colours`]).

use crate::share::escaped;
use crate::text;
use crate::text::number;
use ringscope_engine::base::{Duration, tenths};
use ringscope_engine::travel::{Histogram, LogScale};
use ringscope_lab::compare::{Compared, Freshness, Results};

/// The colours of the configurations, in their order.
pub const SERIES: [&str; 4] = ["--series-1", "--series-2", "--series-3", "--series-4"];
/// All variables that charts use.
pub const COLOURS: [&str; 8] =
    [SERIES[0], SERIES[1], SERIES[2], SERIES[3], "--text", "--muted", "--line", "--surface"];

/// A chart: its size, and the elements in it.
#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    pub title: String,
    width: f64,
    height: f64,
    elements: String,
}

const WIDTH: f64 = 400.0;
/// Height of the labels below the axis.
const BELOW: f64 = 18.0;
/// Height of one distribution, with its title.
const ROW: f64 = 58.0;
const TITLE: f64 = 16.0;

impl Chart {
    /// The chart as an SVG element. Screen readers announce `label`.
    pub fn svg(&self, label: &str) -> String {
        let [width, height] = [self.width, self.height].map(tenths);
        format!(
            "<svg viewBox=\"0 0 {width} {height}\" role=\"img\" aria-label=\"{}\">{}</svg>",
            escaped(label),
            self.elements
        )
    }
}

/// Draws the distribution of latencies: one row for each configuration, on a common scale. `None`
/// without any requests.
pub fn latencies(
    compared: &[Compared],
    title: &str,
    of: fn(&Results) -> &Histogram,
) -> Option<Chart> {
    let all: Vec<&Histogram> = compared.iter().map(|it| of(&it.results)).collect();
    let scale = LogScale::of(&all)?;
    let step = WIDTH / f64::from(scale.columns());
    let height = ROW * all.len() as f64;
    let mut elements = String::new();
    for (column, at) in scale.ticks() {
        let middle = f64::from(column) * step;
        let x = tenths(middle);
        // Near the edge, half of a centred label would be cut off.
        let anchor = if middle < 20.0 { "start" } else { "middle" };
        elements += &format!(
            "<path d=\"M{x} {TITLE}V{}\" stroke=\"var(--line)\"/>{}",
            tenths(height + 4.0),
            label(middle, height + BELOW - 3.0, anchor, "--muted", &at.readable()),
        );
    }
    for (at, (one, histogram)) in compared.iter().zip(all).enumerate() {
        let (top, floor) = (ROW * at as f64, ROW * (at + 1) as f64);
        let counts = scale.counts(histogram);
        let most = counts.iter().copied().max().unwrap_or(0).max(1) as f64;
        for (column, count) in counts.iter().enumerate().filter(|(_, count)| **count > 0) {
            let bar = (*count as f64 / most * (ROW - TITLE - 6.0)).max(1.5);
            let [x, y, width, bar] =
                [column as f64 * step + 0.5, floor - bar, step - 1.0, bar].map(tenths);
            elements += &format!(
                "<rect x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{bar}\" fill=\"var({})\"/>",
                SERIES[at]
            );
        }
        elements += &format!(
            "<path d=\"M0 {floor}H{WIDTH}\" stroke=\"var(--line)\"/>",
            floor = tenths(floor),
        );
        let percentiles = histogram.permille(500).zip(histogram.permille(990));
        let percentiles = percentiles.map_or_else(String::new, |(half, most)| {
            let [half, most] = [half, most].map(|it| number(it.readable()));
            format!("p50 {half} · p99 {most}")
        });
        elements += &label(0.0, top + 12.0, "start", SERIES[at], &shortened(&one.name, 34));
        elements += &label(WIDTH, top + 12.0, "end", "--muted", &percentiles);
    }
    Some(Chart { title: title.to_owned(), width: WIDTH, height: height + BELOW, elements })
}

/// Height of the area with the lines.
const PLOT: f64 = 150.0;
/// The width for the values beside the axis.
const BESIDE: f64 = 44.0;
/// The shortest and the longest time on the axis, as powers of ten of a microsecond. Reads at once
/// have a place of their own before them.
const POWERS: [f64; 2] = [2.0, 6.0];
const FIRST: f64 = 24.0;

/// Draws the probability that a read returns the newest write, against the time since that write
/// was acknowledged: observed as points, predicted as a line.
pub fn freshness(compared: &[Compared]) -> Chart {
    let x = |delay: Duration| match delay.0 {
        0 => BESIDE,
        us => {
            let share = (libm::log10(us as f64) - POWERS[0]) / (POWERS[1] - POWERS[0]);
            BESIDE + FIRST + share * (WIDTH - BESIDE - FIRST - 8.0)
        }
    };
    let least = compared.iter().map(|it| it.freshness.at_once()).fold(1.0, f64::min);
    // A scale that begins at zero would hide small probabilities of a stale read.
    let from = [0.99, 0.9, 0.5].into_iter().find(|from| least >= *from).unwrap_or(0.0);
    let y = |share: f64| 6.0 + (1.0 - (share.max(from) - from) / (1.0 - from)) * PLOT;
    let mut elements = String::new();
    for part in 0..=2 {
        let share = from + (1.0 - from) * f64::from(part) / 2.0;
        let at = tenths(y(share));
        elements += &format!("<path d=\"M{BESIDE} {at}H{WIDTH}\" stroke=\"var(--line)\"/>");
        let percent = tenths(share * 100.0);
        let percent = format!("{}%", percent.trim_end_matches(".0"));
        elements += &label(BESIDE - 4.0, y(share) + 4.0, "end", "--muted", &number(percent));
    }
    let ticks = [0, 1_000, 10_000, 100_000, 1_000_000].map(Duration);
    for tick in ticks {
        let name = if tick.0 == 0 { "0".to_owned() } else { tick.readable() };
        let anchor = if tick == ticks[4] { "end" } else { "middle" };
        elements += &label(x(tick), PLOT + 6.0 + BELOW - 3.0, anchor, "--muted", &name);
    }
    for (at, Compared { name, freshness, .. }) in compared.iter().enumerate() {
        elements += &series(at, freshness, &x, &y);
        let row = y(from) - 8.0 - 15.0 * (compared.len() - 1 - at) as f64;
        elements += &label(WIDTH - 6.0, row, "end", SERIES[at], &shortened(name, 34));
    }
    let title = text!("Reads that return the newest write, by the time since it was acknowledged");
    let height = PLOT + 6.0 + BELOW;
    Chart { title: title.to_owned(), width: WIDTH, height, elements }
}

fn series(
    at: usize,
    freshness: &Freshness,
    x: &impl Fn(Duration) -> f64,
    y: &impl Fn(f64) -> f64,
) -> String {
    let colour = SERIES[at];
    let powers = (0..=48).map(|step| POWERS[0] + f64::from(step) / 12.0);
    let delays = powers.map(|power| Duration(libm::pow(10.0, power) as u64));
    let mut path = String::new();
    for delay in [Duration(0)].into_iter().chain(delays) {
        let letter = if path.is_empty() { 'M' } else { 'L' };
        let share = freshness.predicted.fresh_after(delay);
        path += &format!("{letter}{} {}", tenths(x(delay)), tenths(y(share)));
    }
    let mut elements =
        format!("<path d=\"{path}\" fill=\"none\" stroke=\"var({colour})\" stroke-width=\"1.8\"/>");
    for (delay, reads) in &freshness.observed {
        elements += &format!(
            "<circle cx=\"{}\" cy=\"{}\" r=\"3.2\" fill=\"var({colour})\" stroke=\"var(--surface)\"/>",
            tenths(x(*delay)),
            tenths(y(reads.share()))
        );
    }
    elements
}

/// Puts charts and the findings below each other into one picture.
pub fn picture(charts: &[Chart], sentences: &[String]) -> String {
    const MARGIN: f64 = 20.0;
    let (mut elements, mut y) = (String::new(), MARGIN);
    let mut lines: Vec<String> = Vec::new();
    for sentence in sentences {
        let mut line = String::new();
        for word in sentence.split(' ') {
            if line.chars().count() + word.chars().count() > 62 {
                lines.push(std::mem::take(&mut line));
            }
            line = if line.is_empty() { word.to_owned() } else { format!("{line} {word}") };
        }
        lines.push(line);
    }
    for line in &lines {
        elements += &label(MARGIN, y + 10.0, "start", "--text", line);
        y += 17.0;
    }
    for chart in charts {
        y += 14.0;
        elements += &label(MARGIN, y + 10.0, "start", "--text", &shortened(&chart.title, 76));
        y += 22.0;
        elements +=
            &format!("<g transform=\"translate({MARGIN} {})\">{}</g>", tenths(y), chart.elements);
        y += chart.height;
    }
    let [width, height] = [WIDTH + 2.0 * MARGIN, y + MARGIN].map(tenths);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" width=\"{width}\" \
         height=\"{height}\" font-family=\"system-ui, sans-serif\" font-size=\"11\">\
         <rect width=\"100%\" height=\"100%\" fill=\"var(--surface)\"/>{elements}</svg>\n"
    )
}

/// Replaces the page's variables by their values.
pub fn with_colours(svg: &str, value: impl Fn(&str) -> String) -> String {
    COLOURS.iter().fold(svg.to_owned(), |svg, name| {
        svg.replace(&format!("var({name})"), &escaped(&value(name)))
    })
}

fn label(x: f64, y: f64, anchor: &str, colour: &str, text: &str) -> String {
    let [x, y] = [x, y].map(tenths);
    format!(
        "<text x=\"{x}\" y=\"{y}\" text-anchor=\"{anchor}\" fill=\"var({colour})\">{}</text>",
        escaped(text)
    )
}

fn shortened(text: &str, most: usize) -> String {
    match text.char_indices().nth(most) {
        Some((end, _)) => format!("{}…", text[..end].trim_end()),
        None => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn compared(name: &str, latencies: &[u64]) -> Compared {
        let mut one = Compared { name: name.to_owned(), ..Compared::default() };
        for us in latencies {
            one.results.reads.latency.record(Duration(*us));
        }
        one
    }

    #[test]
    fn distributions_share_a_scale_and_names_stay_text() {
        let both = [compared("r=1 & <b>", &[200, 210, 400]), compared("r=2", &[900])];
        let svg = latencies(&both, "Reads", |it| &it.reads.latency)
            .expect("there are reads")
            .svg("\"Reads\"");
        assert!(
            svg.contains("r=1 &amp; &lt;b>") && svg.contains("aria-label=\"&quot;Reads&quot;\"")
        );
        assert_eq!(svg.matches("<rect").count(), 3, "{svg}");
        assert!(svg.contains("p50 900 µs · p99 900 µs"), "{svg}");
        assert_eq!(latencies(&both, "Writes", |it| &it.writes.latency), None);
    }

    #[test]
    fn a_file_has_no_variables_of_the_page() {
        let both = [compared("r=1", &[200]), compared("r=2", &[900])];
        let sentence = "Reads are 4.5 times as fast with r=1 as with r=2, and writes are not.";
        let svg = picture(&[freshness(&both)], &[sentence.to_owned()]);
        let svg = with_colours(&svg, |_| "#123456".to_owned());
        assert!(svg.starts_with("<svg xmlns=") && !svg.contains("var(--"), "{svg}");
        assert!(svg.contains("Reads are 4.5") && svg.contains(">100%<"), "{svg}");
    }
}
