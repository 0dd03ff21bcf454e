//! The ring of a textbook, whose positions are the whole numbers from 0 to 99, for example.
//!
//! It is the same ring of 128 bits underneath. Position `p` of `P` is the arc that ends at the fraction
//! `p / P` of the ring, and its token stands at that end. So an item's position is its hash, scaled to
//! `P` and rounded up, and the item belongs to the first token at or after its position.
//!
//! ```text
//!   token of a position   |  p / P of the ring  |  all ones  |    P    |    p    |
//!                                64 bits           24 bits     20 bits   20 bits
//! ```
//!
//! As such a token contains its numbers, it prints as `p`, and a ring knows its positions from any of its
//! tokens.

use super::{Positions, Ring, Token, Vnode};
use crate::base::{Error, Result};

const BITS: u32 = 20;
const ONES: u128 = 0xFF_FFFF << (2 * BITS);

impl Positions {
    /// Returns the token of a position.
    ///
    /// # Errors
    /// If the ring has no such position.
    pub fn token(self, position: u32) -> Result<Token> {
        self.check(position).map(|()| self.wrapping_token(position))
    }

    /// Returns the token of a position, of which the last one is followed by 0 again.
    pub fn wrapping_token(self, position: u32) -> Token {
        let (position, count) = (u128::from(position % self.count()), u128::from(self.count()));
        Token(((position << 64) / count) << 64 | ONES | count << BITS | position)
    }

    /// Returns the position whose arc contains a place.
    pub fn of(self, place: Token) -> u32 {
        let below = (((place.0 >> 64) * u128::from(self.count())) >> 64) as u32;
        // A token's leading bits are rounded down, so a place just after it needs two steps.
        let is_at_or_after = |position: &u32| self.wrapping_token(*position) >= place;
        (below..self.count()).find(is_at_or_after).unwrap_or(0)
    }

    /// Returns the token of the position whose arc contains a place.
    pub fn snapped(self, place: Token) -> Token {
        self.wrapping_token(self.of(place))
    }

    /// Returns the place of a hash within the arc of a position.
    pub(crate) fn place_in(self, position: u32, hash: Token) -> Token {
        let end = self.wrapping_token(position);
        let length = self.wrapping_token(position + self.count() - 1).distance_to(end);
        Token(end.0.wrapping_sub(hash.0 % length))
    }

    /// Moves each token that is no position to the first free position at or after it.
    ///
    /// # Panics
    /// If there are more tokens than positions.
    pub(super) fn settle(self, vnodes: &mut [Vnode]) {
        let mut is_taken = vec![false; self.count() as usize];
        let is_loose = |vnode: &Vnode| self.snapped(vnode.token) != vnode.token;
        vnodes.sort_by_key(|it| (is_loose(it), *it));
        for vnode in vnodes {
            let wanted = self.of(vnode.token);
            let free = (wanted..self.count()).chain(0..wanted).find(|it| !is_taken[*it as usize]);
            let position = free.expect("there is a position for each token");
            is_taken[position as usize] = true;
            vnode.token = self.wrapping_token(position);
        }
    }

    /// Refuses more tokens than there are positions.
    pub(crate) fn check_room(self, tokens: usize) -> Result<()> {
        match tokens <= self.count() as usize {
            true => Ok(()),
            false => Err(Error::refused(format!(
                "{tokens} tokens do not fit on a ring with {self} positions"
            ))),
        }
    }
}

impl Token {
    /// Returns the position that this is the token of, with the number of positions of its ring.
    pub fn numbered(self) -> Option<(u32, Positions)> {
        let (position, count) = self.numbers()?;
        let positions = Positions::new(count)?;
        (positions.wrapping_token(position) == self).then_some((position, positions))
    }

    /// A position as a command gives it, before its ring is known: see [`Ring::token_for`].
    pub(super) fn bare(position: u32) -> Option<Self> {
        (position < 1 << BITS).then(|| Self(ONES | u128::from(position)))
    }

    fn bare_position(self) -> Option<u32> {
        self.numbers().map(|it| it.0).filter(|it| Self::bare(*it) == Some(self))
    }

    /// Returns the number as which this token is written, if it has one.
    pub(crate) fn position(self) -> Option<u32> {
        self.numbered().map(|it| it.0).or(self.bare_position())
    }

    fn numbers(self) -> Option<(u32, u32)> {
        let field = |at: u32| (self.0 >> (at * BITS)) as u32 % (1 << BITS);
        (self.0 & ONES == ONES).then(|| (field(0), field(1)))
    }
}

impl Ring {
    /// The number of positions, if the ring is numbered.
    pub fn positions(&self) -> Option<Positions> {
        Some(self.vnodes()[0].token.numbered()?.1)
    }

    /// Returns the token that a command means. On a numbered ring, that is the token of a position.
    ///
    /// # Errors
    /// If the command gives a position that the ring does not have.
    pub fn token_for(&self, given: Token) -> Result<Token> {
        match (self.positions(), given.bare_position()) {
            (Some(positions), Some(position)) => positions.token(position),
            (Some(positions), None) => Ok(positions.snapped(given)),
            (None, None) => Ok(given),
            (None, Some(position)) => Err(Error::invalid(format!(
                "{position} is a position, but this ring has no numbers: give a token of 32 digits as \
                 locate shows it, or begin with: cluster positions=100"
            ))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const COUNTS: [u32; 7] = [8, 9, 100, 360, 1024, 999_983, 1_000_000];

    fn some_of(count: u32) -> impl Iterator<Item = u32> {
        (0..count).step_by(count as usize / 200 + 1).chain([1, count - 1])
    }

    #[test]
    fn a_position_is_the_arc_from_the_token_before_it_to_its_own() {
        for positions in COUNTS.into_iter().filter_map(Positions::new) {
            for position in some_of(positions.count()) {
                let token = positions.token(position).unwrap();
                assert_eq!(token.numbered(), Some((position, positions)));
                assert_eq!(token.to_string(), position.to_string());
                assert_eq!(positions.of(token), position);
                assert_eq!(positions.of(token.previous()), position);
                assert_eq!(positions.of(Token(token.0 + 1)), (position + 1) % positions.count());
                assert_eq!(positions.of(Token::after_arcs(position, positions.count())), position);
                for hash in [0, 1, u128::MAX / 3, u128::MAX].map(Token) {
                    assert_eq!(positions.of(positions.place_in(position, hash)), position);
                }
            }
        }
    }

    #[test]
    fn a_hash_is_scaled_and_rounded_up() {
        for number in 0..500 {
            let hash = Token::of_item("T", format!("k{number}").as_bytes());
            assert_eq!(
                Positions::new(100).unwrap().of(hash),
                (hash.turn() * 100.0).ceil() as u32 % 100
            );
            assert_eq!((hash.position(), hash.to_string().parse()), (None, Ok(hash)));
        }
    }
}
