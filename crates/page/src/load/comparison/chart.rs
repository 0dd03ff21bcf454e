//! Charts of a comparison.

use crate::drawing::chart::{Plot, distributions, legend};
use crate::drawing::picture::{Ink, Picture, Sheet};
use crate::drawing::strokes::{Pen, Strokes};
use crate::text;
use crate::text::counts::span;
use crate::text::number;
use ringscope_engine::base::{Duration, NodeId, tenths};
use ringscope_engine::travel::Histogram;
use ringscope_lab::compare::{Compared, Results};

/// The width of the charts in a file with all of them.
pub const WIDTH: f64 = 400.0;

/// Draws a chart in a width.
pub type Draw = fn(&[Compared], f64) -> Picture;

/// The charts, with the names of their files.
pub const ALL: [(&str, Draw); 3] = [
    ("reads", |all, width| {
        latencies(all, text!("Latency of reads"), |it| &it.reads.latency, width)
    }),
    ("writes", |all, width| {
        latencies(all, text!("Latency of writes"), |it| &it.writes.latency, width)
    }),
    ("freshness", freshness),
];

/// Configurations have the colours of the first nodes.
fn inks() -> impl Iterator<Item = Ink> {
    (0..).map(NodeId).map(Ink::Node)
}

/// Draws the distribution of latencies for each configuration. Empty without any requests.
pub fn latencies(
    compared: &[Compared],
    title: &str,
    of: fn(&Results) -> &Histogram,
    width: f64,
) -> Picture {
    let mut sheet = Sheet::new([width, 0.0], &[]);
    let rows = compared.iter().zip(inks()).map(|(it, ink)| (&*it.name, ink, of(&it.results)));
    distributions(&mut sheet, &Vec::from_iter(rows));
    sheet.finish(title, "")
}

/// Draws the probability that a read returns the newest write, against the time since that write
/// was acknowledged: observed as points, predicted as a line.
pub fn freshness(compared: &[Compared], width: f64) -> Picture {
    // The axis is logarithmic from 100 µs to 1 s. Reads at once have the place of 50 µs.
    let x = |delay: Duration| libm::log10(delay.0.max(50) as f64 / 50.0) / libm::log10(1e6 / 50.0);
    let least = compared.iter().map(|it| it.freshness.at_once()).fold(1.0, f64::min);
    // A scale that begins at zero would hide small probabilities of a stale read.
    let from = [0.99, 0.9, 0.5].into_iter().find(|from| least >= *from).unwrap_or(0.0);
    let position = |delay, share: f64| [x(delay), (share - from).max(0.0) / (1.0 - from)];
    let percent = |it: f64| number(format!("{}%", tenths(it * 100.0).trim_end_matches(".0")));
    let series = || compared.iter().zip(inks().map(|ink| Pen::new(ink, 1.8)));
    let (mut sheet, mut dots) = (Sheet::new([width, 0.0], &[]), Strokes::default());
    legend(&mut sheet, series().map(|(it, pen)| (&*it.name, pen)));
    let plot = Plot::new(&mut sheet, 96.0, &[from, (from + 1.0) / 2.0, 1.0].map(percent));
    let ticks = [0, 1_000, 10_000, 100_000, 1_000_000].map(Duration);
    plot.ticks(&mut sheet, &ticks.map(|it| (x(it), if it.0 == 0 { "0".into() } else { span(it) })));
    for (Compared { freshness, .. }, pen) in series() {
        let delays = (24..=72).map(|step| libm::pow(10.0, f64::from(step) / 12.0) as u64);
        let delays = [0].into_iter().chain(delays).map(Duration);
        let line = delays.map(|it| Some(position(it, freshness.predicted.fresh_after(it))));
        plot.line(&mut sheet, &Vec::from_iter(line), pen);
        for (delay, reads) in &freshness.observed {
            dots.dot(plot.at(position(*delay, reads.share())), 3.0, pen);
        }
    }
    dots.shapes().for_each(|it| sheet.add(it));
    let title = text!("Reads that return the newest write, by the time since it was acknowledged");
    sheet.finish(title, "")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::drawing::picture::Shape;
    use crate::drawing::svg;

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
        let [reads, writes, freshness] = ALL.map(|(_, draw)| draw(&both, 240.0));
        assert_eq!(reads.shapes.iter().filter(|it| matches!(it, Shape::Bar { .. })).count(), 3);
        assert!(writes.is_empty());
        let file = svg::stacked(&[reads, freshness], 240.0, &|_| "#123456".into());
        for wanted in ["r=1 &amp; &lt;b&gt;", "p50 900\u{a0}µs · p99 900\u{a0}µs", ">100%<"] {
            assert!(file.contains(wanted) && !file.contains("var(--"), "{wanted} in {file}");
        }
    }
}
