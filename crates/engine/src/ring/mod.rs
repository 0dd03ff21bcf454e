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
//! | `token`, `topology` | positions, vnodes, and the ring built from them |
//! | `walk`, `preference` | an item's owners: the clockwise search, and a table of its results |
//! | `placement` | the vnodes of a new cluster; weights |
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
mod placement;
mod plan;
mod preference;
mod refusals;
mod stage;
mod steps;
mod token;
mod topology;
mod walk;

pub use epoch::Topology;
pub use facts::{Bound, Forecast, Shares};
pub use placement::{Placement, Weight};
pub use plan::{Basis, Change, MOST_NODES, MOST_TOKENS, MOST_VNODES, targets};
pub use preference::PreferenceLists;
pub use stage::{
    ActiveChange, ChangeId, ChangeStage, Epoch, OperatorRequest, Swap, TopologyChange,
};
pub use token::Token;
pub use topology::{Ring, Vnode, Zone};
pub use walk::{SearchStep, Verdict};

#[doc(hidden)]
pub use crate::compat::ring::*;

#[cfg(test)]
mod tests;
