//! The requests that make a run not linearizable, as the bars of a history.

use crate::drawing::bars::{Bar, Bars};
use crate::drawing::picture::{Area, Ink, Picture, Sheet};
use ringscope_scenario::RequestInConflict;

pub fn label(request: &RequestInConflict) -> String {
    format!("{} {}", request.request, request.words)
}

/// Draws a lane for each request, and returns the area of each bar. Only the order of the times is to scale.
pub fn draw(requests: &[RequestInConflict], width: f64) -> (Picture, Vec<Area>) {
    let times = || requests.iter().flat_map(|it| [Some(it.began), it.ended]).flatten();
    let rank = |time| times().filter(|it| *it < time).count() as u32;
    let bar = |(lane, it): (usize, &RequestInConflict)| Bar {
        lane,
        began: rank(it.began),
        ended: it.ended.map(rank),
        label: label(it),
        ink: if it.is_read { Ink::Accent } else { Ink::Strong },
    };
    let (lanes, bars) = (
        requests.iter().map(|it| it.client.to_string()).collect(),
        requests.iter().enumerate().map(bar).collect(),
    );
    let mut sheet = Sheet::new([width, 0.0], &[]);
    let areas = Bars { lanes, bars, end: times().count() as u32, foot: None }.draw(&mut sheet, 0.0);
    sheet.y += 4.0;
    (sheet.finish("", ""), areas)
}
