//! Messages as arrows, from departure to arrival.

use std::ops::Range;

use super::drawing::Window;
use super::filter::ends;
use super::sheet::{Anchor, Dash, Ink, Look, Shape, Sheet, width_of};
use crate::drawing::geometry::Point;
use crate::text::protocol::message_name;
use ringscope_engine::base::{EventSeq, MessageId, RequestId, VirtualTime, heap_sort};
use ringscope_engine::protocol::{Address, MessageKind};
use ringscope_engine::sim::{Event, EventKind, Loss};

/// The share of its path at which a lost message ends.
const LOST_AT: f64 = 0.55;
/// Number of messages up to which they have names.
const MAX_NAMED: usize = 48;

/// The outcome of a message.
#[derive(Clone, Copy, PartialEq)]
enum End {
    UnderWay,
    Arrived,
    /// The connection was refused. The sender receives the error at this time.
    Refused(VirtualTime),
    /// Lost at this share of its path.
    Lost(f64),
    /// Arrived at a paused node, where it waits or was dropped.
    Waits,
}

struct Stroke {
    seq: EventSeq,
    message: MessageId,
    request: Option<RequestId>,
    kind: MessageKind,
    from: Address,
    start: Point,
    tip: Point,
    end: End,
    /// The share of its path that the message has covered.
    share: f64,
}

/// Draws the messages that are in flight at some time in the window. Their names avoid the boxes
/// among the items `labels`.
pub fn arrows(window: &Window, sheet: &mut Sheet, labels: Range<usize>) {
    let (from, to) = window.times();
    let arrows = window.layout.arrows.between(from, to);
    let mut strokes: Vec<Stroke> = arrows
        .filter_map(|arrow| {
            let sent = window.layout.row(arrow.sent)?;
            let end = arrow.end().and_then(|row| window.event(window.layout.row(row)?));
            stroke(window, window.event(sent)?, end)
        })
        .collect();
    let (top, bottom) = (0.0, window.height + super::sheet::HEAD);
    strokes.retain(|stroke| stroke.tip.y >= top && stroke.start.y <= bottom);
    // Messages with the same look are painted together, to change colours rarely. Highlighted ones
    // come last, on top of the others.
    let order = |stroke: &Stroke| {
        (
            is_strong(window, stroke),
            stroke.kind.is_reply(),
            Ink::of(stroke.from).index(),
            stroke.message,
        )
    };
    heap_sort(&mut strokes, |a, b| order(a).cmp(&order(b)));
    for stroke in &strokes {
        draw_way(window, sheet, stroke);
    }
    for stroke in &strokes {
        draw_end(window, sheet, stroke);
    }
    names(window, sheet, &strokes, labels);
}

fn is_strong(window: &Window, stroke: &Stroke) -> bool {
    window.looks.message == Some(stroke.message)
        || window.looks.hovered == Some(stroke.seq)
        || (window.looks.request.is_some() && window.looks.request == stroke.request)
}

fn stroke(window: &Window, sent: &Event, ended: Option<&Event>) -> Option<Stroke> {
    let (message, arrives_at) = match &sent.kind {
        EventKind::Sent { message, arrives_at, .. } => (*message, *arrives_at),
        EventKind::Duplicated { copy, arrives_at, .. } => (*copy, *arrives_at),
        _ => return None,
    };
    let (from, to) = ends(&sent.kind)?;
    let (end, until) = match ended.map(|event| (event.at, &event.kind)) {
        None => (End::UnderWay, arrives_at),
        Some((at, EventKind::Delivered { .. })) => (End::Arrived, at),
        Some((at, EventKind::Refused { heard_at, .. })) => (End::Refused(*heard_at), at),
        Some((_, EventKind::Delayed { arrives_at, .. })) => (End::UnderWay, *arrives_at),
        Some((_, EventKind::Lost { until, why: Loss::Split | Loss::Link, .. })) => {
            (End::Lost(LOST_AT), *until)
        }
        Some((at, EventKind::Lost { until, why: Loss::ByHand, .. })) => {
            (End::Lost(share_of(sent.at, at.0 as f64, *until)), *until)
        }
        Some((at, _)) => (End::Waits, at),
    };
    let share = match end {
        End::Lost(share) => share,
        End::UnderWay => share_of(sent.at, window.now_us, until),
        _ => 1.0,
    };
    let start = Point::new(window.x(from), window.y_at(sent.at));
    let reached = sent.at.0 as f64 + until.since(sent.at).0 as f64 * share;
    let across = Point::new(window.x(to), 0.0);
    let tip = Point::new(start.toward(across, share).x, window.y(window.layout.height_at(reached)));
    let request = sent.kind.request();
    let kind = sent.kind.message_kind()?;
    Some(Stroke { seq: sent.seq, message, request, kind, from, start, tip, end, share })
}

/// The share of its path that a message has covered at a time.
fn share_of(from: VirtualTime, at_us: f64, to: VirtualTime) -> f64 {
    ((at_us - from.0 as f64) / (to.since(from).0 as f64).max(1.0)).clamp(0.0, 1.0)
}

fn look(window: &Window, stroke: &Stroke) -> Look {
    let hovered =
        window.looks.hovered == Some(stroke.seq) || window.looks.message == Some(stroke.message);
    let width = match (hovered, stroke.kind.is_background()) {
        (true, _) => 3.5,
        (_, true) => 1.2,
        _ => 1.8,
    };
    let dash = match stroke.kind {
        MessageKind::Gossip => Dash::Dotted,
        MessageKind::Repair | MessageKind::RepairAck => Dash::Dashed,
        kind if kind.is_background() => Dash::Dashed,
        _ => Dash::Solid,
    };
    let alpha = if hovered { 1.0 } else { window.alpha(stroke.request) };
    Look::stroke(Ink::of(stroke.from), width).dashed(dash).alpha(alpha)
}

fn draw_way(window: &Window, sheet: &mut Sheet, stroke: &Stroke) {
    let direction = stroke.tip.minus(stroke.start).unit();
    let neck =
        if stroke.end == End::Arrived { stroke.tip.plus(direction, -6.0) } else { stroke.tip };
    sheet.line(stroke.start, neck, look(window, stroke));
    sheet.hit(stroke.seq, stroke.start, stroke.tip, 0.0);
    if let End::Refused(heard_at) = stroke.end {
        let back = Point::new(stroke.start.x, window.y_at(heard_at));
        let look = Look::stroke(Ink::Bad, 1.2).dashed(Dash::Dotted);
        sheet.line(stroke.tip, back, look.alpha(window.alpha(stroke.request)));
    }
}

fn draw_end(window: &Window, sheet: &mut Sheet, stroke: &Stroke) {
    let Stroke { tip, .. } = *stroke;
    let alpha = look(window, stroke).alpha;
    let ink = Ink::of(stroke.from);
    match stroke.end {
        End::Arrived => {
            let direction = tip.minus(stroke.start).unit();
            let aside = Point::new(-direction.y, direction.x);
            let (back, notch) = (tip.plus(direction, -9.0), tip.plus(direction, -6.5));
            let outline = [tip, back.plus(aside, 4.0), notch, back.plus(aside, -4.0)];
            let fill = if stroke.kind.is_reply() { Ink::Surface } else { ink };
            let look = Look::fill(fill).rim(ink, 1.2).alpha(alpha);
            sheet.add(Shape::Outline(outline), look);
        }
        End::UnderWay if stroke.share < 1.0 => {
            sheet.add(Shape::Disc(tip, 3.0), Look::fill(ink).alpha(alpha));
        }
        End::UnderWay => {}
        End::Refused(_) | End::Lost(_) => {
            for tilt in [4.0, -4.0] {
                let ends =
                    [Point::new(tip.x - 4.0, tip.y - tilt), Point::new(tip.x + 4.0, tip.y + tilt)];
                sheet.line(ends[0], ends[1], Look::stroke(Ink::Bad, 2.2).alpha(alpha));
            }
        }
        End::Waits => {
            for x in [tip.x - 2.5, tip.x + 2.5] {
                let look = Look::stroke(Ink::Warn, 2.0).alpha(alpha);
                sheet.line(Point::new(x, tip.y - 5.0), Point::new(x, tip.y + 5.0), look);
            }
        }
    }
}

/// Draws names beside the arrows, where there is room. Only names above it can displace a name, so
/// it does not flicker while the window scrolls down.
fn names(window: &Window, sheet: &mut Sheet, strokes: &[Stroke], labels: Range<usize>) {
    if strokes.len() > MAX_NAMED {
        return;
    }
    let mut order: Vec<&Stroke> =
        strokes.iter().filter(|stroke| stroke.end != End::UnderWay).collect();
    heap_sort(&mut order, |a, b| a.message.cmp(&b.message));
    // The centres and half widths of the boxes already taken.
    let boxes = sheet.items[labels].iter().filter_map(|(shape, _)| match shape {
        Shape::Box(x, y, width, height) => {
            Some((Point::new(x + width / 2.0, y + height / 2.0), width / 2.0))
        }
        _ => None,
    });
    let mut taken: Vec<(Point, f64)> = boxes.collect();
    for stroke in order {
        let name = message_name(stroke.kind).to_owned();
        let half = width_of(&name) / 2.0;
        let reach = (stroke.tip.x - stroke.start.x).abs();
        if reach < 2.0 * half + 26.0 {
            continue;
        }
        // Try the middle first, then two other places. A name must not cover any lane.
        let at = [0.5, 0.36, 0.64].into_iter().map(|share| stroke.start.toward(stroke.tip, share));
        let apart = |(other, width): &(Point, f64), at: &Point| {
            (other.x - at.x).abs() > width + half + 4.0 || (other.y - at.y).abs() > 14.0
        };
        let free = |at: &Point| {
            taken.iter().all(|other| apart(other, at))
                && window.lanes.all().all(|(_, x)| (x - window.left - at.x).abs() > half)
        };
        let Some(at) = at.into_iter().find(free) else { continue };
        taken.push((at, half));
        let alpha = window.alpha(stroke.request);
        let back = Shape::Box(at.x - half - 2.0, at.y - 6.5, 2.0 * half + 4.0, 13.0);
        sheet.add(back, Look::fill(Ink::Surface).alpha(alpha * 0.85));
        let text = Shape::Text(at, name, Anchor::Middle);
        sheet.add(text, Look::fill(Ink::Muted).alpha(alpha));
    }
}
