//! The verdict on a response: whether it lacks a write that was acknowledged, to any client, before its
//! request was sent. Each response has one: [`Event::verdict`](super::Event::verdict).
//!
//! ```text
//!   client   put x=1 ── ✓                    get x ──▶ ?    stale unless it returns x=1 or newer
//!   client2             put x=2 ─────────── ✓               x=2 was acknowledged after the get was
//!                                                           sent: the read may return it or not
//! ```
//!
//! Where the last writer wins, "newer" is by stamp. Where siblings are kept, the context of the response
//! must contain the write. A failed write was never acknowledged, so a read may miss it or return it.
//! A condition or an update counts as a read of the version that it has found.
//!
//! A write is *lost* if its stamp is below that of a write that was acknowledged before it was sent, or if
//! no node has it or a newer version any more.
//!
//! | file | contents |
//! |---|---|
//! | `writes` | the acknowledged writes of each item, and which of them are lost |
//! | `reads` | the verdict on what a request has found of one item |
//! | `pages` | the verdict on a query or scan |
//!
//! Caveats: no snapshot has any of this, so a run knows nothing of the writes before its origin. Of the
//! writes of an item that a disk takes with it, only the last one counts as lost.

mod pages;
mod reads;
mod writes;

use std::sync::Arc;

pub(super) use writes::Writes;

use crate::base::{EventSeq, RequestId};
use crate::causality::Stamp;
use crate::storage::{ItemKey, Version};

/// What a response lacks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Verdict {
    /// Nothing. This is also the verdict on a failure, and on a write that is not lost.
    #[default]
    Fresh,
    /// This write, which some node has: in the table, an index or another region.
    Stale(Arc<KnownWrite>),
    /// This write, which no node has any more.
    Erased(Arc<KnownWrite>),
    /// This delete, whose tombstone was dropped: the item is back.
    Resurrected(Arc<KnownWrite>),
    /// A write with a lower stamp than an earlier one. The response is that write's, or has the earlier one.
    Outranked { lost: Arc<KnownWrite>, winner: Arc<KnownWrite> },
    /// A page lacks this write rightly: a delete that was not acknowledged has replaced it.
    Deleted { write: Arc<KnownWrite>, tombstone: Stamp },
    /// A version that some node had when the run began. It may never have been acknowledged.
    BehindOrigin(Arc<KnownWrite>),
    /// It is not known, as for a scan whose items are being written.
    Unknown,
}

/// An acknowledged write, or the newest version of an item from before the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnownWrite {
    /// `None` for a version from before the run.
    pub request: Option<RequestId>,
    /// The item, in the region of the write.
    pub key: ItemKey,
    pub version: Version,
    /// The event after its response.
    known_from: EventSeq,
    /// Whether another write of the item had no response, or had failed, while it was under way.
    has_rival: bool,
}

impl Verdict {
    /// The acknowledged write that the response lacks, unless that write has lost against an earlier one.
    pub fn missed(&self) -> Option<&Arc<KnownWrite>> {
        match self {
            Self::Stale(write) | Self::Erased(write) | Self::Resurrected(write) => Some(write),
            _ => None,
        }
    }

    /// The write that the verdict is about.
    pub fn write(&self) -> Option<&Arc<KnownWrite>> {
        match self {
            Self::Outranked { lost: write, .. }
            | Self::Deleted { write, .. }
            | Self::BehindOrigin(write) => Some(write),
            _ => self.missed(),
        }
    }

    /// Whether the response is older than a client may expect, or belongs to a lost write.
    pub fn is_anomaly(&self) -> bool {
        !matches!(self, Self::Fresh | Self::Deleted { .. } | Self::Unknown)
    }
}
