//! A history of operations: a lane for each client, and a bar from each request to its response.

use super::geometry::Point;
use super::picture::{Anchor, Area, Ink, LINE, Shape, Sheet, band, width_of};
use super::sheet::wrapped;
use super::strokes::Pen;

/// The height of a bar, and the least and the greatest height of a lane with one line of text.
const BAR: f64 = 24.0;
const LANE: [f64; 2] = [48.0, 92.0];
/// The room for the last number of the axis, beyond the last bar.
const MARGIN: f64 = 10.0;

pub struct Bars {
    pub lanes: Vec<String>,
    pub bars: Vec<Bar>,
    /// The time at the right edge.
    pub end: u32,
    /// The name of a row below the axis. Without one, there is no axis: only the order of times matters.
    pub foot: Option<&'static str>,
}

pub struct Bar {
    pub lane: usize,
    pub began: u32,
    /// None if no response has come.
    pub ended: Option<u32>,
    pub label: String,
    pub ink: Ink,
}

impl Bars {
    fn left(&self) -> f64 {
        let names = self.lanes.iter().map(String::as_str).chain(self.foot);
        names.map(|it| width_of(it, Ink::Strong)).fold(0.0, f64::max) + 10.0
    }

    /// The place of a time in a picture of some width.
    pub fn x(&self, time: f64, width: f64) -> f64 {
        self.left() + (width - self.left() - MARGIN) * time / f64::from(self.end)
    }

    /// Draws the lanes and the axis, and returns the area of each bar. `kept` pixels of the sheet stay free.
    pub fn draw(&self, sheet: &mut Sheet, kept: f64) -> Vec<Area> {
        let (top, width) = (sheet.y, sheet.width);
        let x = |time: u32| self.x(time.into(), width);
        let lines = |bar| lines_of(bar, width - self.left());
        let height = sheet.share(self.lanes.len(), kept + 2.0 * LINE, LANE);
        let middle = |(lane, name): (usize, &String)| {
            let own = self.bars.iter().filter(|it| it.lane == lane);
            sheet.y += LINE * own.map(|it| lines(it).len() - 1).max().unwrap_or(0) as f64;
            let y = sheet.row(height) + LINE / 2.0;
            sheet.left(0.0, y, name, Ink::Strong);
            y
        };
        let middles = Vec::from_iter(self.lanes.iter().enumerate().map(middle));
        if self.foot.is_some() {
            self.axis(sheet, top);
        }
        let draw = |bar| {
            let &Bar { lane, began, ended, ink, .. } = bar;
            let (y, lines) = (middles[lane], lines(bar));
            let area = band(x(began), x(ended.unwrap_or(self.end)), y, BAR);
            sheet.add(Shape::Card { area, ink, is_solid: ended.is_some() });
            for (line, above) in lines.iter().rev().zip(0..) {
                // Between close bars, a label goes to where there is room.
                let mut heights =
                    [y - BAR / 2.0 - 8.0 - LINE * f64::from(above), y, y + BAR / 2.0 + 7.0]
                        .into_iter();
                heights
                    .any(|y| sheet.text(Point::new(area[0].x, y), Anchor::Start, line, ink, width));
            }
            area
        };
        self.bars.iter().map(draw).collect()
    }

    fn axis(&self, sheet: &mut Sheet, top: f64) {
        let (bottom, y) = (sheet.y + 4.0, sheet.row(2.0 * LINE));
        let unit = self.x(1.0, sheet.width) - self.left();
        let widest = width_of(&self.end.to_string(), Ink::Plain) + 3.0;
        let step =
            [1, 2, 5, 10, 20].into_iter().find(|it| unit * f64::from(*it) >= widest).unwrap_or(50);
        for time in (0..=self.end).filter(|it| unit >= 8.0 || it % step == 0) {
            let x = self.x(time.into(), sheet.width);
            sheet.add(Pen::GRID.line(&[Point::new(x, top), Point::new(x, bottom)]));
            if time % step == 0 {
                sheet.centred(x, y, &time.to_string(), Ink::Plain);
            }
        }
    }
}

fn lines_of(bar: &Bar, width: f64) -> Vec<&str> {
    wrapped(&bar.label, Ink::Strong, width, usize::MAX)
}
