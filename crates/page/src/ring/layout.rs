//! The measures of the ring at its size on the screen.

use crate::drawing::geometry::{self, Point, SCENE};
use crate::drawing::seats::Seats;
use ringscope_engine::base::NodeId;

/// Width of the ring in CSS pixels below which it has fewer and larger details.
const COMPACT_BELOW_PX: f64 = 400.0;
/// The width that is assumed until it is known.
const USUAL_PX: u32 = 560;
/// The smallest text, in CSS pixels and in scene units.
const FONT_PX: f64 = 11.0;
const FONT: f64 = 21.0;
/// How far names may reach out of the square, in scene units. The style sheet leaves the first of these free.
const NARROWEST_MARGIN: f64 = 44.0;
pub const WIDEST_MARGIN: f64 = 88.0;

/// Number of nodes on the ring, and the space for details.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Layout {
    pub seats: Seats,
    pub count: usize,
    pub compact: bool,
    /// The size of text, in scene units. Text keeps its size on the screen when the ring shrinks.
    pub font: f64,
    /// The free space to the left and to the right of the square, in scene units.
    pub margin: f64,
}

impl Layout {
    /// Takes the widths of the ring and of its card in CSS pixels, or 0 if they are not known.
    pub fn of(seats: Seats, ring_px: u32, room_px: u32) -> Self {
        let px = f64::from(if ring_px == 0 { USUAL_PX } else { ring_px });
        // Both widths are rounded down to a multiple of 20.
        let spare_px = f64::from(room_px) - px - 20.0;
        Self {
            seats,
            count: seats.count(),
            compact: px < COMPACT_BELOW_PX,
            font: (FONT_PX * SCENE / px).max(FONT),
            margin: (spare_px / 2.0 * SCENE / (px + 20.0)).clamp(NARROWEST_MARGIN, WIDEST_MARGIN),
        }
    }

    pub fn disc(self) -> f64 {
        geometry::disc_radius(self.count, self.compact)
    }

    /// The position of a node around the ring. Nodes that have left are not drawn, so any value does
    /// for them.
    pub fn seat(self, node: NodeId) -> usize {
        self.seats.seat(node).unwrap_or(0)
    }

    pub fn centre_of(self, node: NodeId) -> Point {
        geometry::node_point(self.seat(node), self.count)
    }

    pub fn is_detailed(self) -> bool {
        self.count <= geometry::DETAILED_NODES
    }

    /// The font size of a node's name inside its disc. None if it would be too small to read.
    pub fn letter(self, node: NodeId) -> Option<f64> {
        let largest = match node.to_string().len() {
            // A small ring has no room for a name beside the disc, so one letter may fill it.
            1 if self.is_detailed() => self.disc() * 1.7,
            letters => self.disc() * 1.9 / (letters as f64 + 0.6),
        };
        let size = (self.disc() * 0.8).max(self.font);
        (largest >= self.font).then_some(size.min(largest))
    }

    /// The centre of a node's vote, seen from the node, and the vote's radius.
    pub fn vote(self) -> (Point, f64) {
        let disc = self.disc();
        (Point::new(disc * 0.78, -disc * 0.72), (disc * 0.35).max(8.0))
    }
}
