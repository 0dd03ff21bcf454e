//! Two charts on one time axis: requests per second, and latency. Marks show what was done, and when.

use super::marks::{self, Mark};
use crate::drawing::chart::{Plot, round_up, titled_legend};
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Anchor, Ink, LINE, Shape, Sheet, width_of};
use crate::drawing::strokes::{Dash, Fill, Pen};
use crate::load::activity::per_second;
use crate::session::PageSession;
use crate::text;
use crate::text::counts::{self, grouped};
use ringscope_engine::base::{Duration, VirtualTime};
use ringscope_engine::protocol::FailureCause;
use ringscope_engine::travel::{Activity, Measured, Percentile};

const SECOND: u64 = 1_000_000;
/// The axis has this length at first, and then grows to a minute.
const SHORTEST_AXIS: u64 = 20 * SECOND;
/// While a workload runs, the scales fit this much of the recent past, so that they recover after a storm.
const SCALED: Duration = Duration(20 * SECOND);
/// The height of the labels between and below the plots, and the limits of that of both plots.
const LABELS: f64 = 66.0;
const PLOTS: [f64; 2] = [70.0, 340.0];
/// The free room at each side of a mark's label.
const LABEL_GAP: f64 = 4.0;
const SCALE_STEPS: [f64; 7] = [1.0, 1.5, 2.0, 3.0, 4.0, 6.0, 8.0];

const NEW: Pen = Pen::new(Ink::Accent, 1.6);
const ATTEMPTS: Pen = Pen { dash: Dash::Dashed, ..Pen::new(Ink::Strong, 1.8) };
const SUCCEEDED: Pen = Pen { opacity: 0.75, ..Pen::new(Ink::Good, 3.6) };
const P50: Pen = Pen { dash: Dash::Dotted, ..Pen::new(Ink::Strong, 1.8) };
const P99: Pen = Pen::new(Ink::Strong, 1.6);
const FAILURES: Pen = Pen::new(Ink::Bad, 4.0);

/// The figures of the second before a time. Rates are per second.
struct Sample {
    at: VirtualTime,
    new: f64,
    attempts: f64,
    succeeded: f64,
    p50: Option<Percentile>,
    p99: Option<Percentile>,
    has_failures: bool,
    has_timeouts: bool,
}

impl Sample {
    fn of(at: VirtualTime, Measured { counts: slot, span }: &Measured) -> Self {
        let [p50, p99] = [500, 990].map(|it| slot.permille(it));
        Self {
            at,
            new: per_second(slot.asked, *span),
            attempts: per_second(slot.asked + slot.retries, *span),
            succeeded: per_second(slot.latency.total() as u32, *span),
            p50,
            p99,
            // While clients back off, no request has failed for good yet.
            has_failures: slot.failed > 0
                || slot.latency.total() == 0 && slot.failed_attempts.iter().next().is_some(),
            has_timeouts: slot.failed_attempts.of(FailureCause::Timeout) > 0,
        }
    }
}

/// The last minute since the traffic began.
pub struct Charts {
    samples: Vec<Sample>,
    marks: Vec<Mark>,
    timeout: Duration,
    /// The first sample that the scales fit. Earlier ones are cut off at the top.
    scaled_from: usize,
}

impl Charts {
    /// None if no workload has sent a request in the last minute.
    pub fn of(session: &PageSession) -> Option<Self> {
        let (world, activity) = (session.world(), session.history().metrics().activity());
        let (now, slot) = (world.now(), Activity::SLOT.0);
        let points = activity.minute(now);
        let was_busy = activity.has_begun() && points.iter().any(|it| it.counts.asked > 0);
        let first = (now.0 / slot + 1).saturating_sub(points.len() as u64);
        let end = |number: u64| VirtualTime((number + 1) * slot).min(now);
        let samples =
            Vec::from_iter((first..).zip(&points).map(|(at, it)| Sample::of(end(at), it)));
        let marks = marks::since(session, samples.first()?.at);
        let is_old = |it: &Sample| world.has_workload() && now.since(it.at) > SCALED;
        (was_busy || world.has_workload()).then(|| Self {
            scaled_from: samples.partition_point(is_old),
            samples,
            marks,
            timeout: world.config().timeout,
        })
    }

    /// The columns of the facts that [`Charts::draw`] adds.
    pub fn columns() -> [&'static str; 6] {
        [text!("Time"), text!("new"), text!("with retries"), text!("succeeded"), "p50", "p99"]
    }

    /// Draws both charts into the rest of a sheet.
    pub fn draw(&self, sheet: &mut Sheet) {
        let rates =
            round_up(self.most(|it| Some(it.attempts.max(it.succeeded))).max(2.0), &SCALE_STEPS);
        let has_timeouts = self.samples[self.scaled_from..].iter().any(|it| it.has_timeouts);
        let timeout = self.timeout.0 as f64;
        let least = if has_timeouts { timeout } else { 0.0 };
        let latencies = round_up(self.most(|it| took(it.p99?)).max(least), &SCALE_STEPS);
        let sign = |is_cut: &dyn Fn(&Sample) -> bool| {
            if self.samples.iter().any(is_cut) { "≥ " } else { "" }
        };
        let levels = [
            sign(&|it| it.attempts.max(it.succeeded) > rates).to_owned() + &grouped(rates as usize),
            sign(&|it| it.p99.is_some_and(|p99| took(p99).unwrap_or(timeout) > latencies))
                .to_owned()
                + &counts::span(Duration(latencies as u64)),
        ];
        let [rate_levels, latency_levels] = levels.clone().map(|it| ["0".to_owned(), it]);
        let left = Plot::margin(&levels).max(44.0);

        let has_retries = self.samples.iter().any(|it| it.attempts > it.new);
        let attempts = has_retries.then(|| (text!("with retries"), ATTEMPTS));
        let lines = [Some((text!("new"), NEW)), attempts, Some((text!("succeeded"), SUCCEEDED))];
        titled_legend(sheet, text!("Requests/s"), lines.into_iter().flatten());
        sheet.row(3.0);
        let label_rows = [sheet.row(LINE), sheet.row(LINE)];
        let height = sheet.share(1, LABELS, PLOTS);
        let upper = Plot::indented(sheet, left, 0.56 * height, &rate_levels);
        self.line(sheet, &upper, SUCCEEDED, |it| Some(it.succeeded / rates));
        self.line(sheet, &upper, ATTEMPTS, |it| has_retries.then_some(it.attempts / rates));
        self.line(sheet, &upper, NEW, |it| Some(it.new / rates));

        sheet.row(12.0);
        let has_failures = self.samples.iter().any(|it| it.has_failures);
        let failures = has_failures.then(|| (text!("requests fail"), FAILURES));
        titled_legend(
            sheet,
            text!("Latency"),
            [("p50", P50), ("p99", P99)].into_iter().chain(failures),
        );
        let lower = Plot::indented(sheet, left, 0.44 * height, &latency_levels);
        // A timeout is slower than any success, so it is at the top.
        let height = |percentile| took(percentile).map_or(1.0, |it| it / latencies);
        self.line(sheet, &lower, P50, |it| it.p50.map(height));
        self.line(sheet, &lower, P99, |it| it.p99.map(height));
        self.line(sheet, &lower, FAILURES, |it| it.has_failures.then_some(1.0));
        lower.ticks(sheet, &self.ticks());

        self.marks.iter().for_each(|it| self.mark(sheet, it, [&upper, &lower], label_rows));
        self.add_facts(sheet);
    }

    fn most(&self, value: fn(&Sample) -> Option<f64>) -> f64 {
        self.samples[self.scaled_from..].iter().filter_map(value).fold(1.0, f64::max)
    }

    /// Returns the start and the length of the time axis.
    fn axis(&self) -> (VirtualTime, u64) {
        let (first, last) = (self.samples[0].at, self.samples[self.samples.len() - 1].at);
        (first, last.since(first).0.max(SHORTEST_AXIS))
    }

    fn x(&self, at: VirtualTime) -> f64 {
        let (start, length) = self.axis();
        (at.since(start).0 as f64 / length as f64).min(1.0)
    }

    fn line(&self, sheet: &mut Sheet, plot: &Plot, pen: Pen, y: impl Fn(&Sample) -> Option<f64>) {
        let positions = self.samples.iter().map(|it| Some([self.x(it.at), y(it)?.min(1.0)]));
        plot.line(sheet, &Vec::from_iter(positions), pen);
    }

    fn ticks(&self) -> Vec<(f64, String)> {
        let ((start, length), step) = (self.axis(), 10 * SECOND);
        let times =
            (start.0.div_ceil(step)..=(start.0 + length) / step).map(|it| VirtualTime(it * step));
        times.map(|at| (self.x(at), seconds(at))).collect()
    }

    /// Draws a line or a band through both plots, and its label in one of two rows: above it, or else
    /// beginning or ending at it.
    fn mark(&self, sheet: &mut Sheet, mark: &Mark, plots: [&Plot; 2], [top, bottom]: [f64; 2]) {
        let [from, to] = [mark.at, mark.at + mark.span.unwrap_or_default()].map(|it| self.x(it));
        for plot in plots {
            let corners = [[from, 0.0], [from, 1.0], [to, 1.0], [to, 0.0]].map(|it| plot.at(it));
            sheet.add(match mark.span {
                Some(_) => Pen { fill: Fill::Ink, opacity: 0.14, ..Pen::new(Ink::Plain, 0.0) }
                    .line(&corners),
                None => Pen { opacity: 0.55, ..Pen::new(Ink::Plain, 1.0) }.line(&corners[..2]),
            });
        }
        let Point { x, .. } = plots[0].at([from.midpoint(to), 1.0]);
        let width = width_of(&mark.words, Ink::Plain) + 2.0 * LABEL_GAP;
        let aside = width / 2.0 - LABEL_GAP;
        let places = [x, x - aside, x + aside].map(|x| [bottom, top].map(|y| Point::new(x, y)));
        let place = places.into_iter().flatten().find_map(|at| sheet.take(at, width, LINE - 1.0));
        if let Some(at) = place {
            let text = mark.words.clone();
            sheet.add(Shape::Text {
                at,
                text,
                ink: Ink::Plain,
                anchor: Anchor::Middle,
                has_halo: false,
            });
        }
    }

    /// Adds a row for every fifth second, up to the present.
    fn add_facts(&self, sheet: &mut Sheet) {
        let every = (5 * SECOND / Activity::SLOT.0) as usize;
        for it in self.samples.iter().rev().step_by(every).rev() {
            let [new, attempts, succeeded] =
                [it.new, it.attempts, it.succeeded].map(|it| grouped(it.round() as usize));
            let [p50, p99] = [it.p50, it.p99].map(|it| match it {
                Some(Percentile::Took(latency)) => counts::span(latency),
                Some(Percentile::TimedOut) => text!("timed out").into(),
                None => "–".into(),
            });
            sheet.facts.add(&[&seconds(it.at), &new, &attempts, &succeeded, &p50, &p99]);
        }
    }
}

/// Returns a latency in microseconds; `None` for a timeout.
fn took(percentile: Percentile) -> Option<f64> {
    match percentile {
        Percentile::Took(latency) => Some(latency.0 as f64),
        Percentile::TimedOut => None,
    }
}

fn seconds(at: VirtualTime) -> String {
    format!("{} s", (at.0 + SECOND / 2) / SECOND)
}
