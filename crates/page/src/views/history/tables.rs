//! The tables below the axis of the view Table history: the content of a backup, the result of a restore, and
//! the present table. An arrow joins each to its time.

use super::{Axis, Lane, time};
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Anchor, End, Ink, Shape, Sheet, band, width_of};
use crate::item::newest;
use crate::text;
use ringscope_engine::backup::Backup;
use ringscope_engine::base::Date;
use ringscope_engine::data::{Item, TableName, TableSchema};
use ringscope_engine::sim::World;

/// The height of an item's row, and that of the arrows and the headings.
pub(super) const ROW: f64 = 27.0;
pub(super) const ABOVE: f64 = ARROWS + HEAD;
const ARROWS: f64 = 16.0;
const HEAD: f64 = 40.0;
const GAP: f64 = 6.0;
const WIDEST: f64 = 220.0;

pub(super) struct Column {
    /// Its name, and the time of its content in words.
    head: [String; 2],
    at: Date,
    ink: Ink,
    /// The long and the short text of each lane's item. None if the table lacks it.
    cells: Vec<Option<[String; 2]>>,
}

pub(super) fn height(lanes: usize) -> f64 {
    ABOVE + ROW * lanes as f64
}

/// Returns the tables in the order of their times. A restore to the `cursor` takes the place of the one that
/// is `done`.
pub(super) fn columns(
    world: &World,
    schema: &TableSchema,
    lanes: &[Lane],
    backup: Option<&Backup>,
    cursor: Option<Date>,
    done: Option<(&TableName, Date)>,
) -> Vec<Column> {
    let cell = |lane: &Lane, item: Option<&Item>| {
        item.map(|it| lane.values.of_item(Some(it))).map(|it| [it.long, it.short])
    };
    let stored = |table: &TableSchema| {
        let item =
            |lane: &Lane| newest(world, &table.item_key(lane.key.key().clone()))?.item.as_deref();
        lanes.iter().map(|lane| cell(lane, item(lane))).collect()
    };
    let as_of = |at| text!("as of {time}", time = time(at));
    let backup = backup.and_then(|it| Some((it, &it.content.as_ref()?.rows))).map(|(it, rows)| {
        let item = |lane: &Lane| {
            let place = rows.partition_point(|row| it.schema.item_key(row.0.clone()) < lane.key);
            rows.get(place).filter(|row| row.0 == *lane.key.key()).map(|row| &*row.1)
        };
        let cells = lanes.iter().map(|lane| cell(lane, item(lane))).collect();
        Column {
            head: [text!("Backup").into(), as_of(it.created)],
            at: it.created,
            ink: Ink::Plain,
            cells,
        }
    });
    let done =
        done.filter(|it| cursor.is_none_or(|at| at == it.1) && world.restore_into(it.0).is_none());
    // A restored table is not green, because its time may be the wrong one.
    let restore = match (done.and_then(|(name, at)| Some((world.table(name)?, at))), cursor) {
        (Some((table, at)), _) => Some((table.name.to_string(), at, Ink::Accent, stored(table))),
        (None, Some(at)) => {
            let cell = |lane: &Lane| {
                let period = lane.at(at).filter(|it| it.is_stored)?;
                Some([period.long.clone(), period.short.clone()])
            };
            Some((text!("A restore").into(), at, Ink::Accent, lanes.iter().map(cell).collect()))
        }
        (None, None) => None,
    };
    let restore =
        restore.map(|(name, at, ink, cells)| Column { head: [name, as_of(at)], at, ink, cells });
    let head = [schema.name.to_string(), text!("now").into()];
    let now = Column { head, at: world.date(), ink: Ink::Plain, cells: stored(schema) };
    let mut all = Vec::from_iter(backup.into_iter().chain(restore).chain([now]));
    if all.len() == 3 && all[0].at > all[1].at {
        all.swap(0, 1);
    }
    all
}

pub(super) fn draw(
    sheet: &mut Sheet,
    lanes: &[Lane],
    columns: &[Column],
    axis: &Axis,
    axis_y: f64,
) {
    let names =
        lanes.iter().map(|it| width_of(&it.key.in_table(), Ink::Strong)).fold(0.0, f64::max);
    let left = (axis.left + names + 10.0).min(sheet.width / 3.0);
    let step = (sheet.width - left) / columns.len() as f64;
    let spare = (sheet.height - sheet.y - height(lanes.len()) - 20.0).max(0.0);
    sheet.row(ARROWS + (spare / 2.0).min(44.0));
    let top = sheet.y;
    let row = (ROW + spare / 2.0 / lanes.len() as f64).min(36.0);
    let middle = |number: usize| top + HEAD + row * (number as f64 + 0.5);
    sheet.row(HEAD + row * lanes.len() as f64 + 2.0 * GAP);
    for (number, lane) in lanes.iter().enumerate() {
        let at = Point::new(axis.left, middle(number));
        sheet.text(at, Anchor::Start, &lane.key.in_table(), Ink::Strong, left - axis.left - 4.0);
    }
    for (number, Column { head, at, ink, cells }) in (0..).zip(columns) {
        let (x, width) = (left + step * (f64::from(number) + 0.5), (step - GAP).min(WIDEST));
        let area = [Point::new(x - width / 2.0, top), Point::new(x + width / 2.0, sheet.y - GAP)];
        let from = if number as usize + 1 == columns.len() { axis.right } else { axis.x(*at) };
        // The labels of the axis stand directly below it.
        sheet.arrow(
            [Point::new(from, axis_y + 42.0), Point::new(x, top - 1.0)],
            ink.or_strong(),
            End::Arrived,
        );
        sheet.add(Shape::Card { area, ink: *ink, is_solid: true });
        for (text, ink, y) in [(&head[0], ink.or_strong(), 13.0), (&head[1], Ink::Plain, 29.0)] {
            sheet.on_card(Point::new(x, top + y), Anchor::Middle, text, ink, width - 4.0);
        }
        for (number, cell) in cells.iter().enumerate() {
            let area = band(area[0].x + 4.0, area[1].x - 4.0, middle(number), row - 4.0);
            let fits = |text: &&String| width_of(text, Ink::Strong) <= width - 12.0;
            match cell {
                Some(texts) => {
                    let text = texts.iter().find(fits).filter(|it| !it.ends_with('…'));
                    sheet.card(area, text.map_or("✓", String::as_str), Ink::Strong, true);
                }
                None => sheet.card(area, text!("missing"), Ink::Bad, true),
            }
        }
    }
}
