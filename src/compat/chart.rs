//! The former charts, which were texts of SVG.

use crate::base::tenths;
use crate::lab::compare::{Compared, Results};
use crate::travel::Histogram;
use ringscope_page::drawing::element::Element;
use ringscope_page::drawing::picture::{Picture, Sheet};
use ringscope_page::drawing::svg;
use ringscope_page::load::comparison::chart::{self, WIDTH};
use ringscope_page::share::escaped;

/// The colours of the configurations, in their order.
pub const SERIES: [&str; 4] = ["--series-1", "--series-2", "--series-3", "--series-4"];
/// All variables that charts use.
pub const COLOURS: [&str; 8] =
    [SERIES[0], SERIES[1], SERIES[2], SERIES[3], "--text", "--muted", "--line", "--surface"];

#[derive(Clone, Debug, PartialEq)]
pub struct Chart {
    pub title: String,
    picture: Picture,
}

impl Chart {
    fn of(picture: Picture) -> Self {
        Self { title: picture.title.clone(), picture }
    }

    /// The chart as an SVG element. Screen readers announce `label`.
    pub fn svg(&self, label: &str) -> String {
        let (mut xml, size) = (String::new(), [0.0, 0.0, WIDTH, self.picture.height].map(tenths));
        let root = Element::new("svg").set("viewBox", &size.join(" ")).set("role", "img");
        let shapes = svg::elements(&self.picture.shapes);
        root.set("aria-label", label).child(shapes).write(&mut xml, &variable);
        xml
    }
}

/// Returns the one of [`COLOURS`] that stands for a colour of the kit.
fn variable(name: &str) -> String {
    let series = (0..).zip(SERIES).find(|(at, _)| name == format!("node-{at}")).map(|it| it.1);
    let same = COLOURS.into_iter().find(|it| it[2..] == *name);
    format!("var({})", series.or(same).unwrap_or("--line"))
}

pub fn latencies(all: &[Compared], title: &str, of: fn(&Results) -> &Histogram) -> Option<Chart> {
    Some(Chart::of(chart::latencies(all, title, of, WIDTH))).filter(|it| !it.picture.is_empty())
}

pub fn freshness(compared: &[Compared]) -> Chart {
    Chart::of(chart::freshness(compared, WIDTH))
}

/// Puts the findings and the charts below each other into one picture.
pub fn picture(charts: &[Chart], sentences: &[String]) -> String {
    let mut all = vec![Sheet::default().finish(sentences.join(" "), "")];
    all.extend(charts.iter().map(|it| Picture { title: it.title.clone(), ..it.picture.clone() }));
    svg::stacked(&all, WIDTH, &variable)
}

/// Replaces the page's variables by their values.
pub fn with_colours(svg: &str, value: impl Fn(&str) -> String) -> String {
    COLOURS.iter().fold(svg.to_owned(), |svg, name| {
        svg.replace(&format!("var({name})"), &escaped(&value(name)))
    })
}

/// Returns a line chart as an SVG path, in a box of this size. `end` is the value at its top. The
/// line is interrupted where a value is missing.
pub fn path(values: &[Option<f64>], end: f64, [width, height]: [f64; 2]) -> String {
    let step = width / values.len().saturating_sub(1).max(1) as f64;
    let (mut path, mut is_down) = (String::new(), false);
    for (at, value) in values.iter().enumerate() {
        if let Some(value) = value {
            path.push(if is_down { 'L' } else { 'M' });
            path += &tenths(at as f64 * step);
            path.push(' ');
            path += &tenths(height * (1.0 - (value / end).min(1.0)));
        }
        is_down = value.is_some();
    }
    path
}
