//! The hash ring: the position of an item, and the nodes that own it (Dynamo paper, sections 4.2
//! and 6.2).
//!
//! Tokens are 128-bit MD5 digests read as big-endian integers, so that anyone can check a position
//! with `md5sum`. Every node owns several *vnodes*. The token of vnode `i` of node `B` is the MD5
//! of `B#i`, or, with the other *placement*, the end of one of many ranges of equal size. An item's
//! *position* is the MD5 of `table/partition-key`. The first N distinct nodes clockwise from there
//! are its *preference list*:
//!
//! ```text
//!   position ──▶ A#3 ──▶ A#7 ──▶ C#0 ──▶ B#5        N = 3
//!               owner   skipped  owner   owner      preference list: A, C, B
//!                       (A is in the list)
//! ```
//!
//! If the nodes are in several zones, the first owners are in distinct zones, as far as there are
//! enough zones.
//!
//! | module | contents |
//! |---|---|
//! | `topology` | vnodes, and the ring built from them |
//! | `walk`, `preference` | an item's owners: the clockwise search, and a table of its results |
//! | `placement` | the vnodes of a new cluster; weights |
//! | `positions`, `numbered`, `layout` | a ring with whole numbers, and its changes; given tokens and zones |
//! | `plan`, `equal`, `steps`, `refusals` | changes of ownership, and the rings in between |
//! | `epoch`, `stage` | numbered topologies, and the stages of a change |
//! | `facts`, [`figure8`] | how evenly load is shared, and how much data a change moves |
//!
//! Caveats: with random tokens (strategy 1 of section 6.2) nodes own unequal shares of the ring,
//! and the fewer the vnodes, the more unequal. The command `ring` shows the shares.

mod epoch;
mod equal;
mod facts;
pub mod figure8;
mod layout;
mod numbered;
mod placement;
mod plan;
mod positions;
mod preference;
mod refusals;
mod stage;
mod steps;
mod topology;
mod walk;

pub use crate::base::positions::Positions;
pub use epoch::Topology;
pub use facts::{Bound, Forecast, Shares};
pub use layout::{Layout, MOST_ZONES, NodeTokens, Zones};
pub use placement::{Placement, Weight};
pub use plan::{Basis, Change, MOST_NODES, MOST_TOKENS, MOST_VNODES, targets};
pub use preference::PreferenceLists;
pub use stage::{
    ActiveChange, ChangeId, ChangeStage, Epoch, OperatorRequest, Swap, TopologyChange,
};
pub use topology::{Ring, Vnode, Zone};
pub(crate) use walk::find_owners;
pub use walk::{SearchStep, Verdict};

#[cfg(test)]
mod tests;

use crate::base::{Digest, Error, NodeId, Result};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// A position on the ring: an integer modulo 2^128, clockwise upwards.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub struct Token(pub u128);

impl Token {
    /// The MD5 of `bytes`, read as a big-endian integer.
    pub fn of_bytes(bytes: &[u8]) -> Self {
        Self(u128::from_be_bytes(Digest::of(bytes).0))
    }

    /// The position of an item: the MD5 of `table/partition-key`.
    pub fn of_item(table: &str, partition_key: &[u8]) -> Self {
        let digest = Digest::of_parts(&[table.as_bytes(), b"/", partition_key]);
        Self(u128::from_be_bytes(digest.0))
    }

    /// The token of a node's vnode: the MD5 of `node#index`.
    pub fn of_vnode(node: NodeId, index: u32) -> Self {
        Self::of_bytes(format!("{node}#{index}").as_bytes())
    }

    /// The position at which the first `number` of so many equal arcs of the ring end.
    pub(crate) fn after_arcs(number: u32, of: u32) -> Self {
        // The ring has 2^128 positions, one more than an integer can count. So the remainder has
        // one added, and the last arc ends at 0 again.
        let (number, of) = (u128::from(number), u128::from(of));
        let (each, rest) = (u128::MAX / of, u128::MAX % of + 1);
        Self((each * number).wrapping_add(rest * number / of))
    }

    pub(crate) fn previous(self) -> Self {
        Self(self.0.wrapping_sub(1))
    }

    /// The clockwise distance from here to `other`.
    pub fn distance_to(self, other: Token) -> u128 {
        other.0.wrapping_sub(self.0)
    }

    /// Whether this position is in the range (`from`, `to`]. Equal ends mean the whole ring.
    pub fn lies_in(self, from: Token, to: Token) -> bool {
        from == to || from != self && from.distance_to(self) <= from.distance_to(to)
    }

    /// The position as a fraction of the ring, in 0..1; for drawing only.
    pub fn turn(self) -> f64 {
        (self.0 >> 75) as f64 / (1u64 << 53) as f64
    }
}

impl FromStr for Token {
    type Err = Error;

    /// Parses 32 hexadecimal digits, or a position for [`Ring::token_for`].
    fn from_str(text: &str) -> Result<Self> {
        let token = match text.len() {
            32 => u128::from_str_radix(text, 16).ok().map(Self),
            _ => text.parse().ok().and_then(Self::bare),
        };
        token.ok_or_else(|| {
            Error::invalid(format!(
                "{text:?} is not a token: give 32 hexadecimal digits, or a position of a numbered ring"
            ))
        })
    }
}

impl fmt::Display for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.position() {
            Some(position) => position.fmt(f),
            None => write!(f, "{:032x}", self.0),
        }
    }
}
