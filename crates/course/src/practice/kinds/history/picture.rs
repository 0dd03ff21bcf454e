//! The bars of a history, with the points at which its operations take effect, or with its contradiction.

use super::{Contradiction, History, end, values};
use crate::practice::exercise::Shown;
use ringscope_linearizability::Reason;
use ringscope_page::drawing::bars::{Bar, Bars};
use ringscope_page::drawing::geometry::Point;
use ringscope_page::drawing::picture::{Anchor, Area, Ink, Shape, Sheet, band};
use ringscope_page::text;

/// The height of the row with the item's value.
const VALUE: f64 = 28.0;

/// Returns the area of each operation.
pub(super) fn draw(history: &History, sheet: &mut Sheet, shown: &Shown) -> Vec<Area> {
    let stage = shown.step.map(|it| it.stage);
    let bar = |at: usize| Bar {
        lane: history.lanes[at],
        began: history.operations[at].began as u32,
        ended: Some(end(&history.operations[at]) as u32),
        label: history.action(at),
        ink: stage.map_or(Ink::Strong, |stage| ink(history, at, stage)),
    };
    let last = history.operations.iter().map(end).max().unwrap_or_default() as u32;
    let bars = Bars {
        lanes: history.clients.clone(),
        bars: history.all().map(bar).collect(),
        end: last,
        foot: Some(text!("value")),
    };
    let (areas, y) = (bars.draw(sheet, VALUE), sheet.row(VALUE));
    let middle = |at: usize| areas[at][0].toward(areas[at][1], 0.5);
    let number = |sheet: &mut Sheet, place: usize, at| {
        sheet.add_on_top(Shape::Pill { at, text: (place + 1).to_string(), ink: Ink::Accent })
    };
    match (stage, history.verdict.as_ref().map_err(|it| &it.reason)) {
        // In the middle of their bars, the numbers do not tell whether their order is possible.
        (None, _) => {
            let chosen = shown.replies[0].chosen();
            let firsts =
                history.all().filter_map(|at| Some((chosen.iter().position(|it| *it == at)?, at)));
            firsts.for_each(|(place, at)| number(sheet, place, middle(at)));
        }
        (Some(stage), Ok(order)) => {
            let times = points(history, order).into_iter().take(stage + 1);
            let points = Vec::from_iter(
                times
                    .zip(order)
                    .map(|(time, at)| Point::new(bars.x(time, sheet.width), middle(*at).y)),
            );
            points.windows(2).for_each(|it| sheet.line([it[0], it[1]], Ink::Accent, true));
            points.iter().enumerate().for_each(|(place, at)| number(sheet, place, *at));
            let right = if stage + 1 == order.len() {
                bars.x(last.into(), sheet.width)
            } else {
                points[stage].x + 12.0
            };
            let mut changes = vec![(bars.x(0.0, sheet.width), history.start.0)];
            changes.extend(
                points
                    .iter()
                    .zip(order)
                    .map(|(point, at)| (point.x, values(history.operations[*at].kind).leaves)),
            );
            changes.dedup_by_key(|(_, value)| *value);
            sheet.text(Point::new(0.0, y), Anchor::Start, text!("value"), Ink::Plain, sheet.width);
            for ((from, value), to) in
                changes.iter().zip(changes[1..].iter().map(|(x, _)| *x).chain([right]))
            {
                sheet.card(
                    band(*from, to - 1.0, y, VALUE - 6.0),
                    &value.to_string(),
                    Ink::Good,
                    true,
                );
            }
        }
        (
            Some(_),
            Err(Reason::Stale { after: first, .. } | Reason::TooEarly { operation: first, .. }),
        ) => {
            sheet.marker(areas[*first][1].x, [0.0, y - VALUE - 8.0], Ink::Accent);
        }
        (Some(_), Err(_)) => {}
    }
    areas
}

fn ink(history: &History, at: usize, stage: usize) -> Ink {
    let Contradiction { involved, reason } = match &history.verdict {
        Ok(order) => return if order[stage] == at { Ink::Accent } else { Ink::Strong },
        Err(contradiction) => contradiction,
    };
    match *reason {
        Reason::Stale { after: other, .. } | Reason::TooEarly { maker: other, .. }
            if other == at =>
        {
            Ink::Accent
        }
        Reason::Stale { operation, .. } if operation == at && stage == 1 => Ink::Bad,
        Reason::Stale { .. } => Ink::Strong,
        _ if involved.contains(&at) => Ink::Bad,
        _ => Ink::Strong,
    }
}

/// Returns a time within its bar for each operation of an order. They ascend, and are spread out.
fn points(history: &History, order: &[usize]) -> Vec<f64> {
    let time = |place: usize| {
        let earliest = order[..=place]
            .iter()
            .map(|it| history.operations[*it].began)
            .max()
            .unwrap_or_default();
        let latest =
            order[place..].iter().map(|it| end(&history.operations[*it])).min().unwrap_or_default();
        earliest as f64 + (latest - earliest) as f64 * (place + 2) as f64 / (order.len() + 3) as f64
    };
    (0..order.len()).map(time).collect()
}
