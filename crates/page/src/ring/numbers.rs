//! The numbers of a numbered ring: its scale, and those of its tokens.

use std::f64::consts::TAU;

use super::layout::Layout;
use super::names::{Name, Subject, name};
use super::scene::Scene;
use crate::drawing::geometry::{CENTRE, Rect, at_turn};
use crate::drawing::picture::{Ink, LINE, width_of};
use crate::text;
use ringscope_engine::base::NodeId;
use ringscope_engine::ring::{Positions, Ring, Token};

/// The most marks of a scale.
const MOST_MARKS: u32 = 16;
/// Number of tokens up to which they get their numbers.
const MOST_NUMBERS: usize = 40;

/// Returns the marks of the scale, from 0 on. Their distance is round, and divides the ring if possible.
pub fn scale(positions: Positions) -> impl Iterator<Item = Token> {
    let count = positions.count();
    let round = (0..6).flat_map(|zeros| [1, 2, 3, 5].map(|it| it * 10_u32.pow(zeros)));
    let mut steps = round.filter(|step| count.div_ceil(*step) <= MOST_MARKS);
    let step = match steps.clone().find(|step| count.is_multiple_of(*step) && count / step >= 6) {
        _ if count.is_power_of_two() && count > MOST_MARKS => count / 8,
        Some(step) => step,
        None => steps.find(|step| !step.is_multiple_of(3)).unwrap_or(count),
    };
    // A mark just before 0 would collide with it.
    let marks = (0..count - step / 2).step_by(step as usize);
    marks.map(move |it| positions.wrapping_token(it))
}

/// Returns the angle at which an item is drawn. On a numbered ring, that is the angle of its position,
/// and 1 for position 0.
pub fn turn_of_item(place: Token, positions: Option<Positions>) -> f64 {
    place.turn() + positions.map_or(0.0, |it| Token(place.distance_to(it.snapped(place))).turn())
}

/// Returns the token of a node that has just one, on a numbered ring. Its box has that number.
pub(super) fn only_token(ring: &Ring, node: NodeId) -> Option<Token> {
    ring.positions()?;
    let mut own = ring.vnodes().iter().filter(|it| it.node == node);
    own.next().filter(|_| own.next().is_none()).map(|it| it.token)
}

/// Adds the numbers of the tokens that no box has.
pub(super) fn place_tokens(layout: &mut Layout, scene: &Scene) {
    let ring = scene.lists.ring();
    let is_numbered = layout.positions.is_some() && ring.vnodes().len() <= MOST_NUMBERS;
    for vnode in ring.vnodes().iter().filter(|_| is_numbered) {
        let has_box = layout.node(vnode.node).is_some_and(|it| it.form.is_some());
        let (node, position) = (text::name(vnode.node), vnode.token.to_string());
        let text = if node == position { node } else { format!("{node} {position}") };
        let (ink, turn) = (Ink::Node(vnode.node), vnode.token.turn());
        if has_box && only_token(ring, vnode.node).is_some() {
            continue;
        }
        // A box's stem leaves the band at its token.
        let stem = layout.node(vnode.node).and_then(|it| it.stem);
        let has_stem = stem.is_some_and(|it| it.distance_to(at_turn(turn, layout.band.0)) < 1.0);
        let slides: &[f64] = if has_stem { &[-22.0, 22.0] } else { &[0.0, -8.0, 8.0] };
        if !slides.iter().any(|it| outside(layout, &text, ink, turn + it / (TAU * layout.band.0))) {
            name(layout, Subject::Number, [&text, ""], ink, turn);
        }
    }
}

/// Adds the numbers of the scale that have room.
pub(super) fn place_scale(layout: &mut Layout, scene: &Scene) {
    let tokens = scene.lists.ring().vnodes();
    for mark in layout.positions.into_iter().flat_map(scale) {
        let at = at_turn(mark.turn(), layout.band.0);
        let is_near = |it: Token| at_turn(it.turn(), layout.band.0).distance_to(at) < 16.0;
        if tokens.len() > MOST_NUMBERS || !tokens.iter().any(|it| is_near(it.token)) {
            outside(layout, &mark.to_string(), Ink::Plain, mark.turn());
        }
    }
}

/// Places a number just outside the band. Returns false if it has no room there.
fn outside(layout: &mut Layout, text: &str, ink: Ink, turn: f64) -> bool {
    let size = [width_of(text, ink) + 2.0, LINE];
    let rect = Rect::outside(layout.band.0 + 5.0, at_turn(turn, 1.0).minus(CENTRE), size);
    let fits = rect.within(layout.room) == rect && layout.taken.claim(rect);
    layout.names.extend(fits.then(|| Name {
        subject: Subject::Number,
        text: text.into(),
        ink,
        rect,
    }));
    fits
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_scale_has_round_steps() {
        let of = |count: u32| {
            let marks = Vec::from_iter(scale(count.try_into().unwrap()).map(|it| it.to_string()));
            format!("{} × {}", marks.len(), marks[1])
        };
        assert_eq!(
            [8, 16, 64, 100, 101, 360, 1024, 1_000_000].map(of),
            ["8 × 1", "16 × 1", "8 × 8", "10 × 10", "10 × 10", "12 × 30", "8 × 128", "10 × 100000"]
        );
    }
}
