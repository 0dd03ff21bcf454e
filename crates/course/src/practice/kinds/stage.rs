//! The stage of an exercise: the replicas of one item in a row, below their coordinator. If they are too many
//! for one row, the first half stands above the coordinator.

use ringscope_page::drawing::geometry::Point;
use ringscope_page::drawing::picture::{Anchor, Area, End, Ink, Sheet, around, width_of};
use ringscope_page::drawing::strokes::{Dash, Pen};
use ringscope_page::text;

pub const MOST_REPLICAS: usize = 16;
/// The least width of a replica with the gap beside it.
const NARROWEST: f64 = 36.0;
/// The least and the greatest height of the picture.
const HEIGHT: [f64; 2] = [190.0, 280.0];
const BOX: [f64; 2] = [96.0, 56.0];
const COORDINATOR: f64 = 42.0;

/// The settings of a cluster in which only a read repairs a replica.
pub const WITHOUT_REPAIR: &str =
    "vnodes=1 placement=even network=ideal gossip=off anti_entropy=off handoff=off";

pub struct Replica {
    pub name: String,
    /// What it stores, and what has happened to it. Both can be empty.
    pub lines: [String; 2],
    pub ink: Ink,
    /// Whether it takes part, and has a solid outline.
    pub is_up: bool,
    pub message: Option<Message>,
}

#[derive(Clone, Copy)]
pub enum Message {
    Write,
    Response,
    LostResponse,
}

/// Draws the stage, and returns the area of each replica. `note` is what the coordinator does.
pub fn draw(sheet: &mut Sheet, (note, ink): (&str, Ink), replicas: &[Replica]) -> Vec<Area> {
    let has_one_row = sheet.width / replicas.len() as f64 >= NARROWEST;
    let (above, top) = match has_one_row {
        true => (0, 0.0),
        false => (replicas.len() / 2, HEIGHT[0] - COORDINATOR - 2.0),
    };
    let height =
        if has_one_row { sheet.height.clamp(HEIGHT[0], HEIGHT[1]) } else { top + HEIGHT[0] };
    let middle = sheet.width / 2.0;
    let lines = [(text!("Coordinator"), Ink::Strong), (note, ink)];
    let width = lines.iter().map(|(text, ink)| width_of(text, *ink) + 20.0).fold(150.0, f64::max);
    let coordinator = around(Point::new(middle, top + COORDINATOR / 2.0 + 1.0), width, COORDINATOR);
    sheet.card_of(coordinator, &lines[..if note.is_empty() { 1 } else { 2 }], Ink::Plain, true);
    sheet.y = height;
    let column = (sheet.width / (replicas.len() - above) as f64).min(BOX[0] + 16.0);
    let draw = |(at, replica): (usize, &Replica)| {
        let (row, y) = match at < above {
            true => (0..above, BOX[1] / 2.0 + 1.0),
            false => (above..replicas.len(), height - BOX[1] / 2.0 - 1.0),
        };
        let offset = (at - row.start) as f64 - (row.len() - 1) as f64 / 2.0;
        let centre = Point::new(middle + column * offset, y);
        let area = around(centre, column - column / 10.0, BOX[1]);
        let [value, state] = &replica.lines;
        let lines = [(&*replica.name, Ink::Strong), (value, replica.ink), (state, Ink::Plain)];
        sheet.card_of(
            area,
            &Vec::from_iter(lines.into_iter().filter(|(text, _)| !text.is_empty())),
            replica.ink,
            replica.is_up,
        );
        let [own, other] = match at < above {
            true => [area[1].y + 2.0, coordinator[0].y - 2.0],
            false => [area[0].y - 2.0, coordinator[1].y + 2.0],
        };
        let pitch = (width / row.len() as f64).min(14.0);
        let [own, other] = [Point::new(centre.x, own), Point::new(middle + pitch * offset, other)];
        match replica.message {
            Some(Message::Write) => sheet.arrow([other, own], Ink::Good, End::Arrived),
            Some(Message::Response) => sheet.arrow([own, other], Ink::Accent, End::Replied),
            // It is given, and so has no colour.
            Some(Message::LostResponse) => {
                sheet.add(
                    Pen { dash: Dash::Dashed, ..Pen::new(Ink::Plain, 1.4) }
                        .line(&[own, own.toward(other, 0.3)]),
                );
                sheet.text(own.toward(other, 0.38), Anchor::Middle, "✕", Ink::Plain, BOX[0]);
            }
            None => {}
        }
        area
    };
    replicas.iter().enumerate().map(draw).collect()
}
