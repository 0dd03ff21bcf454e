//! Draws a window of the trace as a [`Sheet`].

use super::labels::{self, Column, Sign, Tone, brief};
use super::layout::{LABEL, Layout, NO_LABEL, Row, STACK};
use super::sheet::{Anchor, Dash, HEAD, Ink, Lanes, Look, Shape, Sheet, width_of};
use super::strokes;
use crate::drawing::geometry::Point;
use crate::session::selection::node_of;
use crate::text;
use ringscope_engine::base::{EventSeq, MessageId, NodeId, RequestId, VirtualTime};
use ringscope_engine::protocol::Address;
use ringscope_engine::sim::{Command, Event, EventKind};
use ringscope_engine::travel::Events;

/// Approximate distance between two ticks of the axis, in pixels.
const TICK: f64 = 64.0;
/// Opacity of events that do not belong to the selected request.
const FAINT: f64 = 0.22;

/// The selection, and the event under the pointer.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Looks {
    pub request: Option<RequestId>,
    pub message: Option<MessageId>,
    pub node: Option<NodeId>,
    /// The event under the pointer.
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

/// Draws everything in the window.
pub fn draw(window: &Window, sheet: &mut Sheet) {
    sheet.clear();
    lanes(window, sheet);
    silences(window, sheet);
    splits(window, sheet);
    // Labels are placed first, so that the names of arrows avoid them. They are then moved behind
    // the arrows in the list, to be painted on top.
    let below = sheet.items.len();
    lane_labels(window, sheet);
    let labels = sheet.items.len() - below;
    strokes::arrows(window, sheet, below..below + labels);
    signs(window, sheet);
    sheet.items[below..].rotate_left(labels);
    cursor(window, sheet);
    axis(window, sheet);
}

/// Bands for long periods without visible events, with their length.
fn silences(window: &Window, sheet: &mut Sheet) {
    let rows = window.rows();
    for pair in rows.windows(2) {
        let [before, after] = pair else { continue };
        if !window.layout.is_cut(before, after) {
            continue;
        }
        let (from, to) = (window.y(before.y), window.y(after.y));
        let (band, middle) = ((from + to) / 2.0 + 14.0, (window.lanes.axis + window.width) / 2.0);
        let box_ = Shape::Box(window.lanes.axis, band - 13.0, window.width, 26.0);
        sheet.add(box_, Look::fill(Ink::Ground));
        let label = text!("{span} later", span = brief(after.at.since(before.at).0));
        sheet.text(Point::new(middle, band), label, Anchor::Middle, Ink::Muted);
    }
}

/// Draws one line per participant, interrupted while a node is down or paused.
fn lanes(window: &Window, sheet: &mut Sheet) {
    let (from, to) = window.times();
    let top = window.y(window.layout.height_at(0.0)).max(HEAD - LABEL);
    let bottom =
        window.y(window.layout.height()).max(window.y(window.layout.height_at(window.now_us)));
    let bottom = (bottom + LABEL).min(window.height + HEAD);
    for (who, x) in window.lanes.all() {
        let x = x - window.left;
        if x < window.lanes.axis || x > window.width + 60.0 {
            continue;
        }
        let is_chosen = matches!(who, Address::Node(node) if window.looks.node == Some(node));
        let width = if is_chosen { 4.0 } else { 2.0 };
        let (mut y, look) = (top, Look::stroke(Ink::of(who), width).alpha(0.5));
        let is_on_lane = |node: NodeId| who == Address::Node(node);
        for absence in
            window.layout.lives.between(from, to).filter(|absence| is_on_lane(absence.node))
        {
            let start = window.y_at(absence.from).max(top).min(bottom);
            let end = absence.until.map_or(bottom, |until| window.y_at(until).min(bottom));
            sheet.line(Point::new(x, y), Point::new(x, start), look);
            absent(sheet, x, start, end, absence.is_down);
            y = end;
        }
        sheet.line(Point::new(x, y), Point::new(x, bottom), look);
    }
}

/// Draws the lane of an unavailable node: hatched if the node is down, doubled if it is paused.
fn absent(sheet: &mut Sheet, x: f64, from: f64, to: f64, is_down: bool) {
    if !is_down {
        let look = Look::stroke(Ink::Warn, 1.5);
        for x in [x - 2.5, x + 2.5] {
            sheet.line(Point::new(x, from), Point::new(x, to), look);
        }
        return;
    }
    let look = Look::stroke(Ink::Bad, 1.2).alpha(0.55);
    let mut y = from;
    while y < to {
        sheet.line(Point::new(x - 4.0, y + 7.0), Point::new(x + 4.0, y), look);
        y += 7.0;
    }
}

/// Draws a line across the lanes where the network was partitioned or healed.
fn splits(window: &Window, sheet: &mut Sheet) {
    for row in window.rows() {
        let Some(event) = window.event(row) else { continue };
        let EventKind::Commanded(command) = &event.kind else { continue };
        let ink = match **command {
            Command::Split(_) | Command::SetLink { .. } => Ink::Bad,
            Command::Heal => Ink::Good,
            _ => continue,
        };
        let (left, y) = (window.lanes.axis, window.y(row.y));
        let look = Look::stroke(ink, 1.5).dashed(Dash::Dashed);
        sheet.line(Point::new(left, y), Point::new(window.width, y), look);
    }
}

/// Draws the signs on the lanes.
fn signs(window: &Window, sheet: &mut Sheet) {
    for row in window.rows() {
        let Some(event) = window.event(row) else { continue };
        let Some(node) = node_of(&event.kind) else { continue };
        let Some(sign) = labels::sign(&event.kind) else { continue };
        let who = Address::Node(node);
        let at = Point::new(window.x(who), window.y(row.y));
        let alpha = window.alpha(event.kind.request());
        sheet.hit(event.seq, at, at, 3.0);
        if window.looks.hovered == Some(event.seq) {
            sheet.add(Shape::Disc(at, 9.0), Look::stroke(Ink::Accent, 2.0));
        }
        draw_sign(sheet, sign, at, Ink::of(who), alpha);
    }
}

fn draw_sign(sheet: &mut Sheet, sign: Sign, at: Point, ink: Ink, alpha: f64) {
    let Point { x, y } = at;
    match sign {
        Sign::Durable => {
            sheet.add(Shape::Disc(at, 4.5), Look::fill(ink).rim(Ink::Surface, 1.5).alpha(alpha));
        }
        Sign::Spare => {
            sheet.add(Shape::Disc(at, 3.5), Look::fill(Ink::Surface).rim(ink, 1.5).alpha(alpha));
        }
        Sign::Synced => {
            let look = Look::stroke(ink, 2.0).alpha(alpha);
            sheet.line(Point::new(x - 4.0, y), Point::new(x + 4.0, y), look);
        }
        Sign::Stop => {
            for tilt in [5.0, -5.0] {
                let ends = [Point::new(x - 5.0, y - tilt), Point::new(x + 5.0, y + tilt)];
                sheet.line(ends[0], ends[1], Look::stroke(Ink::Bad, 2.5));
            }
        }
        Sign::Start => {
            let look = Look::fill(Ink::Surface).rim(Ink::Good, 2.0);
            sheet.add(Shape::Disc(at, 4.5), look);
        }
        Sign::Decision => {
            let far = 3.5;
            let outline = Shape::Outline([
                Point::new(x, y - far),
                Point::new(x + far, y),
                Point::new(x, y + far),
                Point::new(x - far, y),
            ]);
            sheet.add(outline, Look::fill(Ink::Surface).rim(ink, 1.5).alpha(alpha));
        }
    }
}

fn ink_of(tone: Tone) -> Ink {
    match tone {
        Tone::Plain => Ink::Text,
        Tone::Quiet => Ink::Muted,
        Tone::Good => Ink::Good,
        Tone::Warn => Ink::Warn,
        Tone::Bad => Ink::Bad,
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

/// Draws the labels beside the nodes' lanes.
fn lane_labels(window: &Window, sheet: &mut Sheet) {
    let rows = window.rows();
    for (at, row) in rows.iter().enumerate().filter(|(_, row)| row.slot < STACK) {
        let Some(event) = window.event(row) else { continue };
        let Some(Column::Lane(node)) = labels::column(&event.kind) else { continue };
        let (label, tone) = label_of(window, rows, at, event);
        let left = window.x(Address::Node(node)) + 7.0;
        let y = window.y(row.y) + f64::from(row.slot) * LABEL;
        let width = width_of(&label) + 7.0;
        let alpha = window.alpha(event.kind.request());
        let rim = if tone == Tone::Plain { Ink::Line } else { ink_of(tone) };
        let hovered = window.looks.hovered == Some(event.seq);
        let look = Look::fill(Ink::Surface)
            .rim(if hovered { Ink::Accent } else { rim }, if hovered { 2.0 } else { 1.0 });
        sheet.add(Shape::Box(left, y - 7.5, width, 15.0), look.alpha(alpha));
        let text = Shape::Text(Point::new(left + 3.5, y), label, Anchor::Start);
        sheet.add(text, Look::fill(ink_of(tone)).alpha(alpha));
        sheet.hit(event.seq, Point::new(left + 4.0, y), Point::new(left + width - 4.0, y), 7.0);
    }
}

/// Draws the time cursor, and fades everything after it.
fn cursor(window: &Window, sheet: &mut Sheet) {
    let y = window.y(window.layout.height_at(window.now_us));
    let bottom = window.height + HEAD;
    if y < bottom && window.layout.rows().last().is_some_and(|row| row.at.0 as f64 > window.now_us)
    {
        let top = y.max(0.0);
        let later = Shape::Box(0.0, top, window.width, bottom - top);
        sheet.add(later, Look::fill(Ink::Surface).alpha(0.6));
    }
    if (HEAD..bottom).contains(&y) {
        let look = Look::stroke(Ink::Accent, 1.5);
        sheet.line(Point::new(window.lanes.axis - 6.0, y), Point::new(window.width, y), look);
    }
}

/// Draws the axis with times, commands and answers.
fn axis(window: &Window, sheet: &mut Sheet) {
    let (right, bottom) = (window.lanes.axis, window.height + HEAD);
    sheet.add(Shape::Box(-9.0, 0.0, right - 1.0, bottom + 9.0), Look::fill(Ink::Surface));
    let mut taken: Vec<f64> = Vec::new();
    let rows = window.rows();
    for (at, row) in rows.iter().enumerate().filter(|(_, row)| row.slot < STACK) {
        let Some(event) = window.event(row) else { continue };
        if labels::column(&event.kind) != Some(Column::Axis) {
            continue;
        }
        let (label, tone) = label_of(window, rows, at, event);
        let y = window.y(row.y) + f64::from(row.slot) * LABEL;
        let label = clipped(&label, right - 13.0);
        let hovered = window.looks.hovered == Some(event.seq);
        let ink = if hovered { Ink::Accent } else { ink_of(tone) };
        let alpha = window.alpha(event.kind.request());
        let text = Shape::Text(Point::new(right - 10.0, y), label, Anchor::End);
        sheet.add(text, Look::fill(ink).alpha(alpha));
        sheet.hit(event.seq, Point::new(14.0, y), Point::new(right - 14.0, y), 7.0);
        taken.push(y);
    }
    ticks(window, sheet, &taken);
}

/// Cuts the end of a text that is wider than `width`.
fn clipped(text: &str, width: f64) -> String {
    if width_of(text) <= width {
        return text.to_owned();
    }
    let mut short = String::new();
    for letter in text.chars() {
        if width_of(&short) + width_of("m…") > width {
            break;
        }
        short.push(letter);
    }
    short + "…"
}

/// Cuts the start of a number that is wider than `width`.
fn clipped_at_start(text: &str, width: f64) -> String {
    let mut skip = 0;
    while width_of(&text[skip..]) > width - if skip > 0 { width_of("…") } else { 0.0 } {
        skip += 1;
    }
    if skip > 0 { format!("…{}", &text[skip..]) } else { text.to_owned() }
}

/// Draws ticks at roughly even distances, where the axis has room. Their positions depend on the
/// trace, not on the window, so that they scroll with it.
fn ticks(window: &Window, sheet: &mut Sheet, taken: &[f64]) {
    let (top, bottom) = window.heights();
    let (mut tick, last) =
        ((top / TICK).floor().max(0.0) * TICK, bottom.min(window.layout.height()));
    while tick <= last {
        let us =
            round_within(window.layout.time_at(tick), window.layout.time_at(tick + TICK / 2.0));
        let y = window.y(window.layout.height_at(us as f64));
        tick += TICK;
        if taken.iter().any(|other| (other - y).abs() < LABEL - 2.0) {
            continue;
        }
        let right = window.lanes.axis;
        let look = Look::stroke(Ink::Line, 1.0);
        sheet.line(Point::new(right - 8.0, y), Point::new(right - 2.0, y), look);
        let label = clipped_at_start(&format!("{:#}", VirtualTime(us)), right - 13.0);
        sheet.text(Point::new(right - 10.0, y), label, Anchor::End, Ink::Muted);
    }
}

/// Returns the roundest number of microseconds in a range.
fn round_within(from: f64, to: f64) -> u64 {
    let (from, to) = (from.max(0.0).ceil() as u64, to.max(0.0) as u64);
    let mut unit = 1u64;
    while from.next_multiple_of(unit * 10) <= to {
        unit *= 10;
        if unit > to.max(1) {
            break;
        }
    }
    from.next_multiple_of(unit)
}

#[cfg(test)]
mod tests;
