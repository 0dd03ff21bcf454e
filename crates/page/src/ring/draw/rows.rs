//! The rows inside boxes and labels.

use super::queues;
use crate::drawing::element::Element;
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Anchor, Area, FONT, Ink, band};
use crate::drawing::svg;
use crate::ring::boxes::{Form, PADDING, ROW_GAP};
use crate::ring::marks::icon;
use crate::ring::rows::{Kind, Row};
use crate::story::{Tone, tone_class};

/// A person, around the origin.
const FIGURE: &str = "m-12 13a12 12 0 0 1 24 0Zm12 -14a6 6 0 1 1 .01 0Z";

/// What the rows of one box have in common.
#[derive(Clone, Copy)]
pub(super) struct RowLook {
    pub form: Form,
    /// Whether their node is down.
    pub is_grey: bool,
}

impl RowLook {
    /// Rows from a corner down, and up to a right edge.
    pub fn rows(self, rows: &[Row], mut corner: Point, right: f64) -> Element {
        let elements = rows.iter().map(|it| {
            let area = [corner, Point::new(right, corner.y + it.height(self.form))];
            corner.y = area[1].y + ROW_GAP;
            self.row(it, area)
        });
        elements.fold(Element::new("g"), Element::child)
    }

    pub fn row(self, row: &Row, area @ [from, to]: Area) -> Element {
        match row.kind {
            Kind::Figure => {
                let outline = format!("M{}{FIGURE}", from.toward(to, 0.5));
                Element::area(&outline, "surface").stroke("text", 1.8).rounded()
            }
            Kind::Queue(blocks) => queues::row(row, &blocks, self.form, area),
            Kind::Key(waiting) => queues::key(row, waiting, area),
            _ => self.words(row, area),
        }
    }

    fn ink(self, row: &Row) -> Ink {
        match (row.kind, Ink::from(row.tone)) {
            _ if self.is_grey => Ink::Plain,
            // Green would say that the replica is up to date.
            (Kind::Votes, Ink::Good) => Ink::Strong,
            (Kind::Client | Kind::Work | Kind::Version, ink) => ink.or_strong(),
            (kind, ink) if kind.icon().is_some() => ink.or_strong(),
            (_, ink) => ink,
        }
    }

    fn words(self, row: &Row, area @ [from, to]: Area) -> Element {
        let (form, font, mut centre) = (self.form, row.font(self.form), from.toward(to, 0.5));
        let ([colour, outline, tint], [icon_width, tag, words]) =
            (self.ink(row).variables(), row.widths(form));
        let mut all = Element::group(&[class(row.kind), tone_class(row.tone)].join(" "));
        if row.has_frame() {
            let frame = Element::rect(area, 6.0).fill(&tint).stroke(&outline, 1.0);
            all.children.push(frame.dashed(row.tone == Tone::Warn));
        }
        if let Some(share) = row.bar {
            centre.y -= 2.5;
            let [left, right] = [from.x + PADDING, to.x - PADDING];
            all.children.extend([(1.0, "line"), (share, "text")].map(|(share, colour)| {
                Element::rect(band(left, left + (right - left) * share, to.y - 2.0, 3.0), 1.5)
                    .fill(colour)
            }));
        }
        let at = |x: f64| Point::new(centre.x - (icon_width + tag + words) / 2.0 + x, centre.y);
        all.children.extend(row.kind.icon().map(|it| icon(it, at(5.5), 5.0, &colour)));
        // Tag and text meet at one point, so a narrower font leaves no gap between them.
        let (x, anchor) = if row.tag.is_empty() {
            (icon_width + words / 2.0, Anchor::Middle)
        } else {
            // Both stand on one baseline.
            let end = at(icon_width + tag - PADDING).plus(Point::new(0.0, 0.35), font - FONT);
            all.children.push(svg::text(
                end,
                &format!("{} ", row.tag(form)),
                Anchor::End,
                &colour,
                false,
            ));
            (icon_width + tag, Anchor::Start)
        };
        let words = svg::text_in(at(x), row.text(form), anchor, font, row.weight()).fill(&colour);
        all.child(match row.kind {
            Kind::Tombstone => words.set("text-decoration", "line-through"),
            _ => words,
        })
    }
}

fn class(kind: Kind) -> &'static str {
    match kind {
        Kind::Version => "value-card",
        Kind::Tombstone => "value-card is-tombstone",
        Kind::Missing => "value-card is-missing",
        Kind::Note | Kind::Queue(_) | Kind::Key(_) => "row-note",
        Kind::Votes => "row-note votes",
        Kind::Load | Kind::Work => "row-note load-count",
        Kind::Client | Kind::Figure => "ring-client",
        Kind::TimeToLive => "chip is-ttl",
        Kind::Lock => "chip is-lock",
        Kind::Hints => "chip is-hints",
        Kind::Suspected => "chip is-suspected",
        Kind::Paused | Kind::Clock | Kind::Slow | Kind::Disk => "chip",
    }
}
