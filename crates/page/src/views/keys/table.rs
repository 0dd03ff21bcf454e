//! The table of an exercise: a row for each key. Where it is too long, it continues in further blocks.

use super::{Content, Row};
use crate::drawing::element::Element;
use crate::drawing::geometry::{Point, Rect};
use crate::drawing::labels::shortened;
use crate::drawing::picture::{Anchor, Ink, Shape, Sheet, around, badge_width, band, width_of};
use crate::text;
use ringscope_engine::base::NodeId;

/// The least and the greatest height of a row.
const ROW: [f64; 2] = [22.0, 33.0];
/// The radius of a node's disc, and the least distance between two.
const DISC: f64 = 9.0;
const STEP: f64 = 20.0;
const PADDING: f64 = 7.0;
const BETWEEN_BLOCKS: f64 = 14.0;
const LONGEST_NAME: usize = 18;

#[derive(Clone, Copy, PartialEq)]
enum Column {
    Key,
    Position,
    Before,
    Now,
}

impl Column {
    fn all(content: &Content) -> Vec<Self> {
        let has_names = content.rows.iter().any(|it| it.name != it.position.to_string());
        let all = [
            (Self::Key, true),
            (Self::Position, has_names),
            (Self::Before, content.has_changed()),
            (Self::Now, true),
        ];
        all.into_iter().filter(|it| it.1).map(|it| it.0).collect()
    }

    fn title(self, content: &Content) -> &'static str {
        match self {
            Self::Key => text!("key"),
            Self::Position => text!("position"),
            Self::Before => text!("before"),
            Self::Now if content.has_changed() => text!("now"),
            Self::Now if content.scene.lists.n() == 1 => text!("node"),
            Self::Now => text!("replicas"),
        }
    }

    fn nodes<'a>(self, row: &'a Row) -> &'a [NodeId] {
        match self {
            Self::Key | Self::Position => &[],
            Self::Before => &row.before,
            Self::Now => &row.now,
        }
    }

    fn text(self, row: &Row) -> String {
        match self {
            Self::Key => shortened(&row.name, LONGEST_NAME),
            Self::Position => row.position.to_string(),
            Self::Before | Self::Now => String::new(),
        }
    }

    fn width(self, content: &Content) -> f64 {
        let own = |row| {
            width_of(&self.text(row), Ink::Strong) + step(content) * self.nodes(row).len() as f64
        };
        let title = width_of(self.title(content), Ink::Plain).max(STEP + PADDING);
        content.shown().iter().map(own).fold(title, f64::max) + 2.0 * PADDING
    }
}

pub(super) fn columns(content: &Content) -> Vec<&'static str> {
    Column::all(content).into_iter().map(|it| it.title(content)).collect()
}

fn block_width(content: &Content) -> f64 {
    Column::all(content).into_iter().map(|it| it.width(content)).sum()
}

/// The width that the table needs in a room of this height.
pub(super) fn width(content: &Content, height: f64) -> f64 {
    let rows = ((height / ROW[0]) as usize).max(2) - 1;
    let blocks = content.shown().len().div_ceil(rows) as f64;
    (blocks * (block_width(content) + BETWEEN_BLOCKS) - BETWEEN_BLOCKS).max(0.0)
}

/// Number of rows in each block, in a room of this width.
fn rows_in_block(content: &Content, width: f64) -> usize {
    let blocks =
        ((width + BETWEEN_BLOCKS + 0.5) / (block_width(content) + BETWEEN_BLOCKS)) as usize;
    // A short table stays in one piece.
    content.shown().len().div_ceil(blocks.max(1)).max(content.shown().len().min(5))
}

/// The height that the table needs in a room of this width.
pub(super) fn height(content: &Content, width: f64) -> f64 {
    (rows_in_block(content, width) + 1) as f64 * ROW[0]
}

/// Draws the table in the middle of a room, and returns its lower edge.
pub(super) fn draw(sheet: &mut Sheet, content: &Content, room: Rect) -> f64 {
    let (count, [from, _]) = (rows_in_block(content, room.size[0]), room.corners());
    if count == 0 {
        return from.y;
    }
    let height = (room.size[1] / (count + 1) as f64).clamp(ROW[0], ROW[1]).floor();
    let top = from.y + ((room.size[1] - height * (count + 1) as f64) / 2.0).max(0.0);
    let pitch = block_width(content) + BETWEEN_BLOCKS;
    let width = pitch * content.shown().len().div_ceil(count) as f64 - BETWEEN_BLOCKS;
    let left = from.x + ((room.size[0] - width) / 2.0).max(0.0);
    for (number, rows) in (0..).zip(content.shown().chunks(count)) {
        block(sheet, content, rows, Point::new(left + pitch * f64::from(number), top), height);
    }
    for row in &content.rows {
        let cell = |column: Column| match column.nodes(row) {
            [] => column.text(row),
            _ if !content.shows_answer => "?".to_owned(),
            nodes => content.names.nodes(nodes).join(", "),
        };
        sheet.facts.rows.push(Column::all(content).into_iter().map(cell).collect());
    }
    top + height * (count + 1) as f64
}

fn block(sheet: &mut Sheet, content: &Content, rows: &[Row], corner: Point, height: f64) {
    let right = corner.x + block_width(content);
    let middle = |number: usize| corner.y + height * (number as f64 + 0.5);
    for number in 0..=rows.len() {
        let [from, to] = band(corner.x, right, middle(number), height);
        if let Some(row) = number.checked_sub(1).map(|it| &rows[it]) {
            if content.shows_answer && row.has_moved() {
                sheet.add(Shape::Element(Element::rect([from, to], 0.0).fill("accent-soft")));
            }
            let words =
                text!("{key} at position {position}", key = row.name, position = row.position);
            sheet.spot([from, to], words, Some(row.key));
        }
        let rule = format!("M{}L{to}", Point::new(from.x, to.y));
        sheet.add(Shape::Element(Element::line(&rule, "line", 1.0)));
    }
    let mut left = corner.x + PADDING;
    for column in Column::all(content) {
        let (at, width) = (|number| Point::new(left, middle(number)), column.width(content));
        sheet.on_card(at(0), Anchor::Start, column.title(content), Ink::Plain, width);
        for (row, number) in rows.iter().zip(1..) {
            let ink = if column == Column::Key { Ink::Strong } else { Ink::Plain };
            if column.nodes(row).is_empty() {
                sheet.on_card(at(number), Anchor::Start, &column.text(row), ink, width);
            }
            for (place, node) in (0..).zip(column.nodes(row)) {
                let centre = Point::new(
                    left - 1.0 + step(content) * (f64::from(place) + 0.5),
                    middle(number),
                );
                match content.shows_answer {
                    true => sheet.named_node(
                        centre,
                        DISC,
                        *node,
                        &content.names.node(*node),
                        content.is_up(*node),
                    ),
                    false => sheet.add(Shape::Element(blank(centre, step(content) - 2.0))),
                }
            }
        }
        left += width;
    }
}

/// The distance between two nodes in a row. It is the same for all, so that a blank gives no name away.
fn step(content: &Content) -> f64 {
    content.names.renamed().map(|it| badge_width(it.1, DISC) + 2.0).fold(STEP, f64::max)
}

/// The place for a node's name.
fn blank(centre: Point, width: f64) -> Element {
    Element::rect(around(centre, width, 2.0 * DISC), DISC).set("fill", "none").stroke("edge", 1.0)
}
