//! One node's storage: the versions of every item that it holds, its hints for other nodes, its
//! ballots and proposals, and the commit log behind all of them.
//!
//! A write is first appended to the [`CommitLog`]. Once its record is durable, it is applied to the
//! [`Store`] and may be acknowledged, never before. So the store always equals a replay of the
//! durable part of the log, and a crash loses only records that were never acknowledged:
//!
//! ```text
//!   append ──▶ [ r1 r2 r3 | r4 r5 ]        crash:   r4 and r5 are lost; no vote was sent for them
//!                 durable   pending        restart: the store is a replay of r1 r2 r3
//! ```
//!
//! The disk may hold more than was acknowledged: r4 and half of r5 may have reached it before the
//! crash. A whole record is kept, so a failed write may survive. A torn record is cut off at the
//! next start.
//!
//! For tables with point-in-time recovery, the store also keeps replaced versions: the
//! [`ChangeLog`]. `ancestry` says which of them are an item's history.
//!
//! Items are ordered by ring position, so that a token range is one contiguous range of the store.
//!
//! Must not depend on: which node it belongs to, how long a disk takes, what a quorum is.
//!
//! Caveats: this module does not decide when a tombstone may be collected. In memory, the durable
//! part of the log exists only as the store that results from it, as if the log were compacted at
//! every sync, at no cost in virtual time.

mod ancestry;
mod ballots;
mod changes;
mod cluster_state;
mod hints;
mod items;
mod key;
mod log;
mod order;
mod proposals;
mod range;
mod ring_map;
mod store;
mod version;

pub(crate) use ancestry::drop_ineffective;
pub use ancestry::{Ancestor, Origin, retain_history};
pub use ballots::{BallotBook, Ballots};
pub use changes::ChangeLog;
pub use cluster_state::{ClusterState, EpochAcceptor};
pub use hints::Hints;
pub use key::ItemKey;
pub use log::{CommitLog, DiskState, Lsn, Record};
pub use proposals::Proposals;
pub(crate) use ring_map::RingMap;
pub use store::{IndexBook, Store};
pub use version::{Applied, Held, Lock, RoundMark, TransactionMark, Version};
