//! Finds places for boxes along a closed line, each as near to its own angle as the others allow.

use super::boxes::Form;
use crate::drawing::geometry::{CENTRE, Point, Rect, at_turn, turn_of};
use crate::drawing::labels::Placer;

/// The space between two boxes, and between a box and the band.
pub const GAP: f64 = 7.0;
/// The angle between two places that a box tries, in turns.
const STEP: f64 = 1.0 / 240.0;
/// The largest angle between boxes that stand side by side, in turns.
const NEIGHBOURS: f64 = 0.25;

/// The angle that a box would like to have, and its size.
type Wish = (f64, [f64; 2]);

/// The line along which boxes stand in a room.
#[derive(Clone, Copy)]
pub enum Track {
    /// Outside a circle, and by the length of a stem further out where the room allows it.
    Around {
        room: Rect,
        radius: f64,
        stem: f64,
    },
    Edge(Rect),
}

impl Track {
    /// The place at an angle, moved inside the room. `aside` is its distance from the track.
    fn at(self, (turn, size): Wish, aside: f64) -> Rect {
        let outward = at_turn(turn, 1.0).minus(CENTRE);
        match self {
            Self::Around { room, radius, stem } => {
                Rect::outside(radius + stem + aside, outward, size).within(room)
            }
            Self::Edge(room) => {
                let [x, y] = room.size.map(|side| side / 2.0 - aside);
                let centre = CENTRE.plus(Point::new(outward.x * x, outward.y * y), 1.0);
                Rect { centre, size }.within(room)
            }
        }
    }

    /// Whether a place is not too high for the room, and clear of the band.
    fn has_room(self, rect: Rect) -> bool {
        match self {
            Self::Around { room, radius, .. } => {
                rect.size[1] <= room.size[1] && rect.nearest(CENTRE) > radius - 2.0
            }
            Self::Edge(room) => rect.size[1] <= room.size[1],
        }
    }

    /// The free place that is nearest to a wish. A full box would rather shrink than move far.
    pub fn free(self, (turn, size): Wish, form: Form, taken: &Placer) -> Option<Rect> {
        let (steps, asides): (u8, &[f64]) = match form {
            Form::Full => (32, &[0.0, 30.0]),
            Form::Short => (44, &[0.0, 36.0]),
            Form::Least => (120, &[0.0, 36.0, 72.0]),
        };
        for aside in asides {
            for step in 1..2 * steps {
                let way = f64::from(step / 2) * if step % 2 == 0 { STEP } else { -STEP };
                let rect = self.at((turn + way, size), *aside);
                if self.has_room(rect) && taken.is_free(rect.grown(GAP - 0.5)) {
                    return Some(rect);
                }
            }
        }
        None
    }

    /// Places boxes that are given clockwise. Neighbours first push each other apart, which keeps their
    /// order. Then the largest ones choose first. If a box has passed a neighbour, they swap.
    pub fn place_all(self, mut wishes: Vec<Wish>, form: Form) -> Option<Vec<Rect>> {
        let (count, mut taken) = (wishes.len(), Placer::default());
        let mut rects: Vec<Rect> = wishes.iter().map(|wish| self.at(*wish, 0.0)).collect();
        for one in (0..count).cycle().take(24 * count) {
            let next = (one + 1) % count;
            let is_ahead = is_ahead(wishes[next].0, wishes[one].0);
            if one != next && is_ahead && rects[one].grown(GAP).overlaps(rects[next]) {
                for (at, way) in [(one, -STEP), (next, STEP)] {
                    let (turn, size) = wishes[at];
                    let pushed = self.at((turn + way, size), 0.0);
                    // At the end of its room a box stays, and its neighbour has to give way.
                    if self.has_room(pushed) || !self.has_room(rects[at]) {
                        (wishes[at].0, rects[at]) = (turn + way, pushed);
                    }
                }
            }
        }
        let mut order: Vec<usize> = (0..count).collect();
        let key = |at: &usize| (-(wishes[*at].1[0] * wishes[*at].1[1]) as i32, *at);
        order.sort_by_key(key);
        for at in order {
            rects[at] = self.free(wishes[at], form, &taken)?;
            taken.add(rects[at]);
        }
        for (one, next) in (0..count).map(|one| (one, (one + 1) % count)) {
            let [first, second] = [one, next].map(|at| turn_of(rects[at].centre));
            let has_passed = is_ahead(wishes[next].0, wishes[one].0)
                && (first - second + 1.0).fract() < NEIGHBOURS;
            if has_passed && rects[one].size == rects[next].size {
                rects.swap(one, next);
            } else if has_passed && let Some(swapped) = self.swapped([one, next], &rects, form) {
                [rects[one], rects[next]] = swapped;
            }
        }
        Some(rects)
    }

    /// Returns places for two boxes of different sizes, each near that of the other. None unless that changes their order.
    fn swapped(
        self,
        pair @ [one, next]: [usize; 2],
        rects: &[Rect],
        form: Form,
    ) -> Option<[Rect; 2]> {
        let mut taken = Placer::default();
        (0..rects.len()).filter(|at| !pair.contains(at)).for_each(|at| taken.add(rects[at]));
        let mut place = |own: usize, other: usize| {
            let rect = self.free((turn_of(rects[other].centre), rects[own].size), form, &taken)?;
            taken.add(rect);
            Some(rect)
        };
        let [first, second] = [place(one, next)?, place(next, one)?];
        is_ahead(turn_of(second.centre), turn_of(first.centre)).then_some([first, second])
    }
}

/// Whether an angle is less than half a turn clockwise from another one, or about the same.
fn is_ahead(turn: f64, other: f64) -> bool {
    (turn - other + 2.01).fract() < 0.5
}
