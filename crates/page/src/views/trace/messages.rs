//! Messages as arrows, from departure to arrival. They look the same in the request timeline.

use super::drawing::Window;
use super::filter::ends;
use super::hits::Hits;
use super::lanes::HEAD;
use crate::drawing::geometry::Point;
use crate::drawing::picture::{End, Ink, Sheet, width_of};
use crate::drawing::strokes::{Dash, Pen, Strokes};
use ringscope_engine::base::VirtualTime;
use ringscope_engine::protocol::MessageKind;
use ringscope_engine::sim::{Event, EventKind, Loss};

/// The share of its path at which a lost message ends.
pub const LOST_AT: f64 = 0.55;

pub fn pen_of(kind: MessageKind) -> Pen {
    let dash = match kind {
        MessageKind::Gossip | MessageKind::Repair | MessageKind::RepairAck => Dash::Dotted,
        _ if kind.is_background() => Dash::Dashed,
        _ => Dash::Solid,
    };
    let (ink, width) = if kind.is_background() { (Ink::Plain, 1.3) } else { (Ink::Strong, 1.5) };
    Pen { dash, ..Pen::new(ink, width) }
}

/// The pen for the error that returns to the sender when a connection is refused.
pub fn refusal(opacity: f64) -> Pen {
    Pen { dash: Dash::Dotted, opacity, ..Pen::new(Ink::Bad, 1.5) }
}

/// Writes a name on its arrow, or above it if it would hide a short arrow.
pub fn name_arrow(sheet: &mut Sheet, [from, to]: [Point; 2], name: &str) {
    let width = width_of(name, Ink::Plain);
    let lift = if from.distance_to(to) < width + 30.0 { 10.0 } else { 0.0 };
    let inside = width / 2.0..sheet.width - width / 2.0;
    let places = [0.5, 0.36, 0.64, 0.27, 0.73].map(|share| from.toward(to, share));
    for at in places.iter().filter(|at| inside.contains(&at.x)) {
        if (to.x - from.x).abs() <= width || sheet.centred(at.x, at.y - lift, name, Ink::Plain) {
            return;
        }
    }
}

/// Draws the messages in the window. Returns the arrows to name, from the top down: so a name does not
/// flicker while the window scrolls down.
pub(super) fn draw(
    window: &Window,
    strokes: &mut Strokes,
    hits: &mut Hits,
) -> Vec<([Point; 2], MessageKind)> {
    let ((from, to), event) = (window.times(), |row| window.event(window.layout.row(row)?));
    let arrows = window.layout.arrows.between(from, to);
    arrows
        .filter_map(|it| arrow(window, event(it.sent)?, it.end().and_then(event), strokes, hits))
        .collect()
}

fn arrow(
    window: &Window,
    sent: &Event,
    ended: Option<&Event>,
    strokes: &mut Strokes,
    hits: &mut Hits,
) -> Option<([Point; 2], MessageKind)> {
    let (message, arrives_at) = match &sent.kind {
        EventKind::Sent { message, arrives_at, .. } => (*message, *arrives_at),
        EventKind::Duplicated { copy, arrives_at, .. } => (*copy, *arrives_at),
        _ => return None,
    };
    let ((from, to), kind) = (ends(&sent.kind)?, sent.kind.message_kind()?);
    let under_way = |until| (End::UnderWay, until, share_of(sent.at, window.now_us, until));
    let (end, until, share) = match ended.map(|event| (event.at, &event.kind)) {
        None => under_way(arrives_at),
        Some((_, EventKind::Delayed { arrives_at, .. })) => under_way(*arrives_at),
        Some((at, EventKind::Delivered { .. })) if kind.is_reply() => (End::Replied, at, 1.0),
        Some((at, EventKind::Delivered { .. })) => (End::Arrived, at, 1.0),
        Some((at, EventKind::Refused { .. })) => (End::Lost, at, 1.0),
        Some((_, EventKind::Lost { until, why: Loss::Split | Loss::Link, .. })) => {
            (End::Lost, *until, LOST_AT)
        }
        Some((at, EventKind::Lost { until, why: Loss::ByHand, .. })) => {
            (End::Lost, *until, share_of(sent.at, at.0 as f64, *until))
        }
        Some((at, _)) => (End::Waiting, at, 1.0),
    };
    let start = Point::new(window.x(from), window.y_at(sent.at));
    let reached = sent.at.0 as f64 + until.since(sent.at).0 as f64 * share;
    let x = start.x + (window.x(to) - start.x) * share;
    let tip = Point::new(x, window.y(window.layout.height_at(reached)));
    if tip.y < 0.0 || start.y > window.height + HEAD {
        return None;
    }
    let pen = match window.looks.hovered == Some(sent.seq) || window.looks.message == Some(message)
    {
        true => Pen { width: 3.5, ..pen_of(kind) },
        false => Pen { opacity: window.alpha(sent.kind.request()), ..pen_of(kind) },
    };
    strokes.arrow([start, tip], pen, end);
    hits.add(sent.seq, start, tip, 0.0);
    if let Some(EventKind::Refused { heard_at, .. }) = ended.map(|event| &event.kind) {
        strokes.line(&[tip, Point::new(start.x, window.y_at(*heard_at))], refusal(pen.opacity));
    }
    (end != End::UnderWay && pen.opacity == 1.0).then_some(([start, tip], kind))
}

/// The share of its path that a message has covered at a time.
fn share_of(from: VirtualTime, at_us: f64, to: VirtualTime) -> f64 {
    ((at_us - from.0 as f64) / (to.since(from).0 as f64).max(1.0)).clamp(0.0, 1.0)
}
