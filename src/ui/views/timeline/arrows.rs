//! Messages as arrows between the lanes.

use yew::prelude::*;

use super::Frame;
use crate::base::{hundredths, tenths};
use crate::protocol::MessageKind;
use crate::sim::Loss;
use ringscope_page::drawing::geometry::Point;
use ringscope_page::drawing::palette;
use ringscope_page::drawing::paths::translate;
use ringscope_page::story::{Arrow, Fate};
use ringscope_page::text;
use ringscope_page::views::timeline::{Placer, node_of};

/// The share of its path at which a lost message ends.
const LOST_AT: f64 = 0.55;

/// Draws a message from its departure to its arrival. A refused one also has a line back to the
/// sender.
pub(super) fn arrow(arrow: &Arrow, frame: &Frame) -> Html {
    let (x1, y1) = (frame.x(arrow.from), frame.y(arrow.sent_at));
    let (mut x2, mut y2) = (frame.x(arrow.to), frame.y(arrow.arrives_at));
    let is_lost = matches!(arrow.fate, Fate::Lost { why: Loss::Split | Loss::Link | Loss::ByHand });
    if is_lost {
        (x2, y2) = (x1 + (x2 - x1) * LOST_AT, y1 + (y2 - y1) * LOST_AT);
    }
    let style = node_of(arrow.from).map(palette::style);
    let class = classes!(
        "timeline-arrow",
        arrow.kind.is_reply().then_some("is-reply"),
        purpose(arrow),
        matches!(arrow.fate, Fate::UnderWay | Fate::Lost { .. }).then_some("is-under-way"),
    );
    let [start, end] = [Point::new(x1, y1), Point::new(x2, y2)];
    let direction = end.minus(start).unit();
    // The arrowhead's path points to the right, so it is rotated into the message's direction.
    let turned = [direction.x, direction.y, -direction.y, direction.x].map(hundredths).join(" ");
    let head = format!("matrix({turned} {})", end.plus(direction, -2.0));
    let neck = end.plus(direction, -8.0);
    let (name, from, to) = (arrow.name(), arrow.from, arrow.to);
    let title = match arrow.hint {
        Some(owner) => text!("{name} for {owner} from {from} to {to}", name, owner, from, to),
        None => text!("{name} from {from} to {to}", name, from, to),
    } + &fate(arrow.fate);
    html! {
        <g {class} {style}>
            <title>{ title }</title>
            <path class="timeline-reach" d={format!("M{start}L{end}")} />
            <path class="timeline-way" d={format!("M{start}L{neck}")} />
            if let Fate::Refused { heard_at } = arrow.fate {
                <path class="timeline-back" d={format!("M{end}L{}", Point::new(x1, frame.y(heard_at)))} />
                <path class="timeline-refused" d="M-6 -6L6 6M6 -6L-6 6"
                    transform={translate(x2, y2)} />
            } else if let Fate::Lost { .. } = arrow.fate {
                <path class="timeline-refused" d="M-6 -6L6 6M6 -6L-6 6"
                    transform={translate(x2, y2)} />
            } else if arrow.fate == Fate::Waiting {
                <path class="timeline-waits" d="M-4 -6V6M4 -6V6" transform={translate(x2, y2)} />
            } else {
                <path class="timeline-tip" d="M0 0L-10 -5V5Z" transform={head} />
            }
        </g>
    }
}

/// The class for the message's purpose, if it is not a plain read or write.
fn purpose(arrow: &Arrow) -> Option<&'static str> {
    match arrow.kind {
        _ if arrow.hint.is_some() => Some("is-hint"),
        MessageKind::Repair | MessageKind::RepairAck => Some("is-repair"),
        _ => None,
    }
}

fn fate(fate: Fate) -> String {
    match fate {
        Fate::UnderWay | Fate::Delivered => String::new(),
        Fate::Refused { .. } => format!(": {}", text!("connection refused (node is down)")),
        Fate::Lost { why } => format!(": {why}"),
        Fate::Waiting => format!(": {}", text!("waiting (node is paused)")),
    }
}

/// Draws the message's name beside its arrow, if there is room.
pub(super) fn arrow_label(arrow: &Arrow, name: String, frame: &Frame, placer: &mut Placer) -> Html {
    let (x1, y1) = (frame.x(arrow.from), frame.y(arrow.sent_at));
    let (x2, y2) = (frame.x(arrow.to), frame.y(arrow.arrives_at));
    let label = match arrow.fate {
        Fate::Lost { .. } => text!("{name}, lost", name),
        _ => name,
    };
    let width = label.chars().count() as f64 * 6.8 + 4.0;
    let room = if purpose(arrow).is_some() { 2.0 } else { 22.0 };
    if (x2 - x1).abs() < width + room && !frame.is_transaction {
        return Html::default();
    }
    let is_off_lanes =
        |x: f64| frame.lanes.iter().all(|lane| (frame.x(lane.who) - x).abs() > width / 2.0 + 2.0);
    let shares: [f64; 5] = [0.5, 0.36, 0.64, 0.27, 0.73];
    let positions = shares.map(|share| match (x2 - x1).abs() < width + room {
        true => (x2 + width / 2.0 + 15.0, y2 + 40.0 * (share - 0.5).abs()),
        false => (x1 + (x2 - x1) * share, y1 + (y2 - y1) * share),
    });
    let (clear, others): (Vec<_>, Vec<_>) =
        positions.into_iter().partition(|(x, _)| is_off_lanes(*x));
    let position =
        clear.into_iter().chain(others).find(|(x, y)| placer.take(*x, *y, width + 12.0, 15.0));
    let Some((x, y)) = position else { return Html::default() };
    html! {
        <text class="timeline-kind" x={tenths(x)} y={tenths(y)} dy=".32em" aria-hidden="true">{ label }</text>
    }
}
