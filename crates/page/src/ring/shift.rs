//! A token that is dragged along the ring, and the commands that move it.
//!
//! ```text
//!   before    │ A     A │ B       B │
//!   clockwise │ A     A   A │ B   B │     the part that the token has passed goes to A
//!   backwards │ A │ B   B   B     B │     or to B
//! ```
//!
//! A token stays between the neighbouring tokens at which the node changes. On a numbered ring, it goes to
//! a whole position. Any other ring gets one more token, as earlier versions can replay that. The old one
//! remains as a *leftover* inside an arc, which is not drawn.

use super::touch::{Span, token_at};
use ringscope_engine::base::NodeId;
use ringscope_engine::ring::{PreferenceLists, Ring, SearchStep, Token, Vnode};
use ringscope_scenario::Line;

/// Number of vnodes up to which tokens are drawn, and can be dragged.
pub const DRAWN_TOKENS: usize = 420;

/// How far from a token the pointer can take hold of it, in turns.
pub fn reach(ring: &Ring) -> f64 {
    (0.2 / ring.vnodes().len() as f64).min(0.012)
}

/// Returns the tokens between the ranges of two nodes, and all those of a numbered ring.
pub fn boundaries(ring: &Ring) -> impl Iterator<Item = Token> {
    let vnodes = ring.vnodes();
    let pairs = vnodes.iter().zip(vnodes.iter().cycle().skip(1));
    let is_numbered = ring.positions().is_some();
    let drawn = pairs.filter(move |(one, next)| {
        (is_numbered || one.node != next.node) && vnodes.len() <= DRAWN_TOKENS
    });
    drawn.map(|(vnode, _)| vnode.token)
}

/// The bits that are zero in a token that was placed by hand, and practically never in a hash.
const FINE_BITS: u128 = u64::MAX as u128;

/// Whether a token was placed by hand.
pub(super) fn is_placed(token: Token) -> bool {
    token.0 & FINE_BITS == 0
}

/// Whether a vnode lies inside an arc of its node that has a token placed by hand, at an end or within.
pub fn is_leftover(ring: &Ring, at: usize) -> bool {
    let (vnodes, count) = (ring.vnodes(), ring.vnodes().len());
    let at_step = |step: usize| vnodes[(at + step) % count];
    let is_own = |step: &usize| at_step(*step).node == at_step(0).node;
    let Some(start) = (0..count).rev().find(|it| !is_own(it)) else { return false };
    let mut arc = (start..count).chain((0..count).take_while(is_own));
    is_own(&1) && arc.any(|step| is_placed(at_step(step).token))
}

/// Lets the search for replicas stop at the tokens that are drawn.
pub fn without_leftovers(mut walk: Vec<SearchStep>, ring: &Ring) -> Vec<SearchStep> {
    let count = ring.vnodes().len();
    for step in &mut walk {
        let mut onward = (ring.successor(step.vnode.token)..).take(count).map(|at| at % count);
        step.vnode =
            onward.find(|at| !is_leftover(ring, *at)).map_or(step.vnode, |at| ring.vnodes()[at]);
    }
    walk.dedup_by_key(|step| step.vnode.token);
    walk
}

/// The token that the pointer takes hold of at a position.
pub fn boundary_near(ring: &Ring, position: Token) -> Option<Token> {
    let distance = |it: &Token| it.distance_to(position).min(position.distance_to(*it));
    boundaries(ring).min_by_key(distance).filter(|it| Token(distance(it)).turn() <= reach(ring))
}

/// A token and its new position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shift {
    pub token: Token,
    pub to: Token,
    is_clockwise: bool,
}

impl Shift {
    /// Moves a token towards a position, as far as it can go.
    pub fn towards(ring: &Ring, token: Token, position: Token) -> Self {
        let is_clockwise = token.distance_to(position) <= position.distance_to(token);
        let distance =
            |it: Token| if is_clockwise { token.distance_to(it) } else { it.distance_to(token) };
        let room = boundaries(ring).map(distance).filter(|it| *it > 0).min().unwrap_or(0);
        if let Some(positions) = ring.positions() {
            let count = positions.count();
            let steps = |way: u128| (Token(way).turn() * f64::from(count)).round() as u32;
            let way = steps(distance(position)).min(steps(room).checked_sub(1).unwrap_or(count));
            let to = positions.of(token) + if is_clockwise { way } else { count - way };
            return Self { token, to: positions.wrapping_token(to), is_clockwise };
        }
        let way = distance(position).min(room - room / 16);
        let to = if is_clockwise { token.0.wrapping_add(way) } else { token.0.wrapping_sub(way) };
        Self {
            token,
            to: if way > FINE_BITS { Token(to & !FINE_BITS) } else { token },
            is_clockwise,
        }
    }

    /// Moves the token on by an angle in turns, and on a numbered ring by one position at least.
    pub fn nudged(&self, ring: &Ring, turn: f64) -> Self {
        let least = ring.positions().map_or(0.0, |it| 1.0 / f64::from(it.count()));
        Self::towards(
            ring,
            self.token,
            token_at(self.to.turn() + turn.abs().max(least).copysign(turn)),
        )
    }

    /// Returns the start and end of the range that changes hands, and its new owner.
    fn part(&self, ring: &Ring) -> (Token, Token, NodeId) {
        let at = ring.successor(self.token);
        match self.is_clockwise {
            true => (self.token, self.to, ring.vnodes()[at].node),
            false => (self.to, self.token, ring.vnodes()[(at + 1) % ring.vnodes().len()].node),
        }
    }

    /// The part that the token has passed, in the colour of the node that gets it.
    pub fn passed(&self, ring: &Ring) -> Span {
        let (from, to, node) = self.part(ring);
        Span { from: to.turn() - Token(from.distance_to(to)).turn(), to: to.turn(), node }
    }

    /// Returns the commands: one for a token at the new position, and one for each range that the token
    /// has passed.
    pub fn lines(&self, ring: &Ring) -> Vec<Line> {
        if self.to == self.token {
            return Vec::new();
        } else if ring.positions().is_some() {
            return vec![Line::Shift { token: self.token, to: self.to }];
        }
        let (from, end, taker) = self.part(ring);
        let owner = ring.vnodes()[ring.successor(self.token)].node;
        let divided = ring.vnodes()[ring.successor(self.to)].token;
        let cut =
            (divided != self.to).then_some(Line::Cut { token: divided, at: self.to, to: owner });
        let passed = ring.vnodes().iter().filter(|vnode| vnode.token.lies_in(from, end));
        cut.into_iter()
            .chain(passed.map(|vnode| Line::Move { token: vnode.token, to: taker }))
            .collect()
    }

    /// The parts of the ring that get another replica, in the colour of that node.
    pub fn moved(&self, lists: &PreferenceLists) -> Vec<Span> {
        let mut vnodes = lists.ring().vnodes().to_vec();
        for line in self.lines(lists.ring()) {
            match line {
                Line::Cut { at, to, .. } => vnodes.push(Vnode { token: at, node: to }),
                Line::Move { token, to } => vnodes[lists.ring().successor(token)].node = to,
                Line::Shift { token, to } => vnodes[lists.ring().successor(token)].token = to,
                _ => {}
            }
        }
        let after =
            PreferenceLists::new(Ring::new(vnodes, lists.ring().zones().to_vec()), lists.n());
        Span::of_new_replicas(lists, &after)
    }
}
