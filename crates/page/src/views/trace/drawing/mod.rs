//! Draws a window of the trace as a [`Picture`].

use super::hits::Hits;
use super::labels::{self, Column, Sign, Tone, brief};
use super::lanes::{HEAD, Lanes, lane_name};
use super::layout::{LABEL, Layout, NO_LABEL, Row, STACK};
use super::messages;
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Anchor, Ink, Picture, Shape, Sheet, around, band, width_of};
use crate::drawing::strokes::{Dash, Pen, Strokes, veil};
use crate::session::selection::node_of;
use crate::text;
use crate::text::protocol::message_name;
use ringscope_engine::base::{EventSeq, MessageId, NodeId, RequestId, VirtualTime};
use ringscope_engine::protocol::Address;
use ringscope_engine::sim::{Command, Event, EventKind};
use ringscope_engine::travel::Events;

/// Approximate distance between two ticks of the axis, in pixels.
const TICK: f64 = 64.0;
/// Opacity of events that do not belong to the selected request.
const FAINT: f64 = 0.22;
/// Number of messages up to which they have names.
const MAX_NAMED: usize = 48;

/// The selection, and the event under the pointer.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Looks {
    pub request: Option<RequestId>,
    pub message: Option<MessageId>,
    pub node: Option<NodeId>,
    pub hovered: Option<EventSeq>,
}

/// The visible part of the trace.
pub struct Window<'a> {
    pub layout: &'a Layout,
    pub events: &'a Events<'a>,
    pub lanes: &'a Lanes,
    pub looks: &'a Looks,
    /// How far the window is scrolled, in pixels.
    pub left: f64,
    pub top: f64,
    pub width: f64,
    pub height: f64,
    /// Virtual time at the cursor, in microseconds.
    pub now_us: f64,
}

impl Window<'_> {
    /// Converts a height in the trace into one on the sheet.
    pub fn y(&self, height: f64) -> f64 {
        height - self.top + HEAD
    }

    pub fn y_at(&self, at: VirtualTime) -> f64 {
        self.y(self.layout.height_at(at.0 as f64))
    }

    pub fn x(&self, who: Address) -> f64 {
        self.lanes.of(who) - self.left
    }

    /// The range of heights that the window shows.
    pub fn heights(&self) -> (f64, f64) {
        (self.top - LABEL, self.top + self.height)
    }

    /// The range of times that the window shows.
    pub fn times(&self) -> (VirtualTime, VirtualTime) {
        let (top, bottom) = self.heights();
        let time = |height: f64| VirtualTime(self.layout.time_at(height) as u64);
        let to = time(bottom).0.max(self.now_us as u64);
        (time(top), VirtualTime(to))
    }

    fn shows(&self, who: Address) -> bool {
        (self.lanes.axis..self.width).contains(&self.x(who))
    }

    fn rows(&self) -> &[Row] {
        let (top, bottom) = self.heights();
        self.layout.rows_between(top, bottom)
    }

    pub fn event(&self, row: &Row) -> Option<&Event> {
        self.events.get(self.layout.seq(row))
    }

    /// The opacity for events of a request.
    pub fn alpha(&self, request: Option<RequestId>) -> f64 {
        let is_faint = self.looks.request.is_some() && request != self.looks.request;
        if is_faint { FAINT } else { 1.0 }
    }
}

/// Draws everything in the window but the heads of the lanes.
pub fn draw(window: &Window) -> (Picture, Hits) {
    let (axis, bottom) = (window.lanes.axis, window.height + HEAD);
    let mut sheet = Sheet::new([window.width, bottom], &[]);
    let (mut strokes, mut hits) = (Strokes::default(), Hits::default());
    sheet.y = bottom;
    lanes(window, &mut strokes);
    let arrows = messages::draw(window, &mut strokes, &mut hits);
    signs(window, &mut strokes, &mut hits);
    strokes.shapes().for_each(|it| sheet.add(it));
    sheet.add(veil([Point::new(0.0, 0.0), Point::new(axis, bottom)], 1.0));
    let now = window.y(window.layout.height_at(window.now_us));
    sheet.add(Pen::new(Ink::Accent, 1.5).line(&band(axis, window.width, now, 0.0)));
    event_labels(window, &mut sheet, &mut hits);
    ticks(window, &mut sheet);
    silences(window, &mut sheet);
    if arrows.len() <= MAX_NAMED {
        for (ends, kind) in arrows.into_iter().filter(|(ends, _)| ends[0].x.min(ends[1].x) > axis) {
            messages::name_arrow(&mut sheet, ends, message_name(kind));
        }
    }
    let mut picture = sheet.finish(text!("Trace of all events, time running downwards"), "");
    if now < bottom && window.layout.rows().last().is_some_and(|it| it.at.0 as f64 > window.now_us)
    {
        let future = [Point::new(axis, now.max(0.0) + 1.0), Point::new(window.width, bottom)];
        picture.shapes.push(veil(future, 0.6));
    }
    (picture, hits)
}

/// Adds the heads of the lanes, for a file. In the page they are buttons.
pub fn with_heads(mut picture: Picture, lanes: &Lanes, left: f64, width: f64) -> Picture {
    let mut sheet = Sheet::new([width, HEAD], &[]);
    sheet.add(veil(band(0.0, width, 0.0, 2.0 * HEAD), 1.0));
    for (who, x) in lanes.all().filter(|(_, x)| (lanes.axis..width).contains(&(x - left))) {
        let at = Point::new(x - left, HEAD / 2.0);
        match who {
            Address::Node(node) => sheet.node_within(lanes.gap(), at, 11.0, node, true),
            _ => drop(sheet.text(at, Anchor::Middle, &lane_name(who), Ink::Plain, 38.0)),
        }
    }
    picture.shapes.extend(sheet.finish("", "").shapes);
    picture
}

/// Bands for long periods without visible events, with their length.
fn silences(window: &Window, sheet: &mut Sheet) {
    for pair in window.rows().windows(2).filter(|it| window.layout.is_cut(&it[0], &it[1])) {
        let y = window.y(pair[0].y.midpoint(pair[1].y)) + 18.0;
        let label = text!("{span} later", span = brief(pair[1].at.since(pair[0].at).0));
        sheet.card(band(window.lanes.axis, window.width - 1.0, y, 22.0), &label, Ink::Plain, true);
    }
}

/// Draws one line per participant: dashed and red while a node is down, doubled while it is paused.
fn lanes(window: &Window, strokes: &mut Strokes) {
    let (from, to) = window.times();
    let top = window.y(window.layout.height_at(0.0)).max(HEAD - LABEL);
    let bottom = window.y(window.layout.height().max(window.layout.height_at(window.now_us)));
    let bottom = (bottom + LABEL).min(window.height + HEAD);
    for (who, x) in window.lanes.all().filter(|(who, _)| window.shows(*who)) {
        let at = |y: f64| Point::new(x - window.left, y.max(top).min(bottom));
        let width = if window.looks.node.map(Address::Node) == Some(who) { 4.0 } else { 2.0 };
        let (mut last, pen) = (at(top), Pen { opacity: 0.4, ..Pen::new(Ink::Plain, width) });
        for absence in
            window.layout.lives.between(from, to).filter(|it| who == Address::Node(it.node))
        {
            let start = at(window.y_at(absence.from));
            strokes.line(&[last, start], pen);
            last = at(absence.until.map_or(bottom, |until| window.y_at(until)));
            match absence.is_down {
                true => {
                    strokes.line(&[start, last], Pen { ink: Ink::Bad, dash: Dash::Dashed, ..pen })
                }
                false => strokes.pause(start.toward(last, 0.5), (last.y - start.y) / 2.0, 0.7),
            }
        }
        strokes.line(&[last, at(bottom)], pen);
    }
}

/// Draws the signs on the lanes, and a line across them where the network was partitioned or healed.
fn signs(window: &Window, strokes: &mut Strokes, hits: &mut Hits) {
    for row in window.rows() {
        let (Some(event), y) = (window.event(row), window.y(row.y)) else { continue };
        if let EventKind::Commanded(command) = &event.kind {
            let ink = match **command {
                Command::Split(_) | Command::SetLink { .. } => Ink::Bad,
                Command::Heal => Ink::Good,
                _ => continue,
            };
            let pen = Pen { dash: Dash::Dashed, ..Pen::new(ink, 1.5) };
            strokes.line(&band(window.lanes.axis, window.width, y, 0.0), pen);
        }
        let who = node_of(&event.kind).map(Address::Node).filter(|it| window.shows(*it));
        let (Some(who), Some(sign)) = (who, labels::sign(&event.kind)) else { continue };
        let at = Point::new(window.x(who), y);
        let pen = match window.looks.hovered == Some(event.seq) {
            true => Pen::new(Ink::Accent, 3.0),
            false => {
                Pen { opacity: window.alpha(event.kind.request()), ..Pen::new(Ink::Strong, 1.5) }
            }
        };
        hits.add(event.seq, at, at, 3.0);
        match sign {
            Sign::Durable => strokes.dot(at, 2.5 + pen.width, pen),
            Sign::Spare => strokes.polygon(at, 3.5, 12, pen),
            Sign::Synced => strokes.through(at, [4.0, 0.0], pen),
            Sign::Stop => strokes.cross(at, 1.0),
            Sign::Start => strokes.polygon(at, 4.5, 12, Pen::new(Ink::Good, 2.0)),
            Sign::Decision => strokes.polygon(at, 3.5, 4, pen),
        }
    }
}

/// The text of a row's label. The last label of a stack gives the number of hidden ones instead.
fn label_of(window: &Window, rows: &[Row], at: usize, event: &Event) -> (String, Tone) {
    let row = &rows[at];
    let is_last = row.slot + 1 == STACK;
    let more = if is_last { more_below(window, &rows[at..]) } else { 0 };
    if more > 0 {
        return (format!("+{}", more + 1), Tone::Quiet);
    }
    let request = event.kind.request();
    labels::label(&event.kind, request.is_none_or(|request| window.layout.is_write(request)))
}

/// Returns how many further rows of the same time and column have no room for their labels.
fn more_below(window: &Window, rows: &[Row]) -> usize {
    let column = |row: &Row| window.event(row).and_then(|event| labels::column(&event.kind));
    let first_column = column(&rows[0]);
    rows[1..]
        .iter()
        .take_while(|row| row.at == rows[0].at)
        .filter(|row| row.slot != NO_LABEL && column(row) == first_column)
        .count()
}

/// Draws commands and responses on the axis, and the other labels beside their lanes.
fn event_labels(window: &Window, sheet: &mut Sheet, hits: &mut Hits) {
    let (rows, right) = (window.rows(), window.lanes.axis - 4.0);
    for (at, row) in rows.iter().enumerate().filter(|(_, row)| row.slot < STACK) {
        let Some(event) = window.event(row) else { continue };
        let (text, tone) = label_of(window, rows, at, event);
        let y = window.y(row.y) + f64::from(row.slot) * LABEL;
        let ink = match tone {
            _ if window.looks.hovered == Some(event.seq) => Ink::Accent,
            _ if window.alpha(event.kind.request()) < 1.0 => Ink::Plain,
            Tone::Plain => Ink::Strong,
            Tone::Quiet => Ink::Plain,
            Tone::Good => Ink::Good,
            Tone::Warn => Ink::Warn,
            Tone::Bad => Ink::Bad,
        };
        let [from, to] = match labels::column(&event.kind) {
            Some(Column::Axis) => {
                sheet.on_card(Point::new(right, y), Anchor::End, &text, ink, right);
                band(14.0, right - 10.0, y, 0.0)
            }
            Some(Column::Lane(node)) if window.shows(Address::Node(node)) => {
                let (x, width) =
                    (window.x(Address::Node(node)), width_of(&text, Ink::Strong) + 4.0);
                let first = if x + width + 4.0 < window.width { 1.0 } else { -1.0 };
                let sides = [first, -1.0].map(|it| Point::new(x + it * (width / 2.0 + 7.0), y));
                let Some(at) = sides.iter().find_map(|at| sheet.take(*at, width, 15.0)) else {
                    continue;
                };
                sheet.add(Shape::Card { area: around(at, width, 15.0), ink, is_solid: true });
                sheet.add(Shape::Text { at, text, ink, anchor: Anchor::Middle, has_halo: false });
                around(at, width - 8.0, 0.0)
            }
            _ => continue,
        };
        hits.add(event.seq, from, to, 7.0);
    }
}

/// Cuts the start of a number that is wider than `width`.
fn clipped_at_start(text: &str, width: f64) -> String {
    let mut ends =
        text.char_indices().map(|(at, _)| [if at > 0 { "…" } else { "" }, &text[at..]].concat());
    ends.find(|it| width_of(it, Ink::Plain) <= width).unwrap_or_default()
}

/// Draws ticks at roughly even distances, where the axis has room. Their positions depend on the
/// trace, not on the window, so that they scroll with it.
fn ticks(window: &Window, sheet: &mut Sheet) {
    let (top, bottom) = window.heights();
    let (mut tick, last) =
        ((top / TICK).floor().max(0.0) * TICK, bottom.min(window.layout.height()));
    while tick <= last {
        let us =
            round_within(window.layout.time_at(tick), window.layout.time_at(tick + TICK / 2.0));
        let y = window.y(window.layout.height_at(us as f64));
        tick += TICK;
        let right = window.lanes.axis - 4.0;
        let label = clipped_at_start(&format!("{:#}", VirtualTime(us)), right);
        sheet.on_card(Point::new(right, y), Anchor::End, &label, Ink::Plain, right);
    }
}

/// Returns the roundest number of microseconds in a range.
fn round_within(from: f64, to: f64) -> u64 {
    let (from, to) = (from.max(0.0).ceil() as u64, to.max(0.0) as u64);
    let mut unit = 1u64;
    while unit <= to.max(1) && from.next_multiple_of(unit * 10) <= to {
        unit *= 10;
    }
    from.next_multiple_of(unit)
}

#[cfg(test)]
mod tests;
