//! Table backups and point-in-time recovery: reading a table as of an earlier time, and writing the
//! result into a new table.
//!
//! ```text
//!            versions of one item, by stamp ──▶
//!                             t
//!   A   change log  v1   v2   ┊      held  v4       newest up to t: v2 ┐
//!   B   change log  v1        ┊      held  v4       newest up to t: v1 ├─▶ v2, the newest of these
//!   C   (down)                                                         ┘
//!
//!   backup    read as of now ──▶ the archive, outside of the cluster
//!   restore   the archive, or read as of t ──▶ ordinary writes into a new table ──▶ ACTIVE
//! ```
//!
//! **Recording.** Once point-in-time recovery of a table is on, each node keeps the versions that
//! others replace, tombstones included, in its *change log* ([`crate::storage::ChangeLog`]). A
//! version goes there when the record of its successor is durable, so a crash loses neither. A
//! pending owner, and a node that has lost its disk, fetch the change log along with the current items.
//! Versions that were replaced more than 35 days of virtual time ago are dropped, except for those
//! that were current when that window begins. The bytes of the change log are counted apart from
//! those of items.
//!
//! **Reading.** A restore reads the table like a scan, as of t. It asks max(R, N − W + 1) owners of
//! each token range, so that every acknowledged write is on at least one of them. (Writes of
//! consensus rounds are too: they have W votes at least. So are the versions that these were made
//! from, even if their own writes had failed.) Each owner returns the versions of every item
//! around t. Of these, the one with the greatest stamp up to t wins, unless it was never chosen. An
//! expired item counts as deleted from the date in its tombstone on ([`crate::expiry`]). If
//! owners cannot be reached, others are asked; if too few can be reached, the restore is refused
//! and nothing has changed.
//!
//! **The time t.** A virtual time, but compared with stamps, which come from the clocks of nodes:
//! writes stamped up to t are included, later ones are not. If the clocks are right, that is every
//! write acknowledged before t, and none that began after t. A write that was under way at t, or
//! was never acknowledged, may be included or not. With `timestamps=wall` and wrong clocks,
//! restores are wrong too: a write from a node whose clock is ahead appears later than it happened.
//! With `timestamps=quorum` stamps are counters, not times, so point-in-time recovery is refused.
//!
//! **The archive.** Backups are not stored on the nodes but in an archive beside them, as DynamoDB
//! keeps them apart from its tables. So a backup survives table deletion and disk loss, and
//! restoring it needs no read quorum. Its content is read from the cluster through ordinary
//! messages. While a table without point-in-time recovery is backed up, nodes record its changes
//! for that long, so that all pages of the backup show the same time.
//!
//! **Dropped tables.** Before a table is dropped, commands can store its items in the archive for 35
//! days, and its stream for as long as that can be read ([`crate::sim::Archiving`]). The items are
//! copied from the nodes' stores at once, because these are deleted next.
//!
//! **The new table.** It is filled by ordinary writes, which get new stamps and are replicated and
//! indexed like all others. It has the keys and the indexes of the source but, as in DynamoDB,
//! neither its TTL attribute, nor its tags, nor its point-in-time recovery. Expired items are
//! included, as there. The table is CREATING, and refuses all other requests, until the last item
//! is acknowledged and its indexes are up to date. If no write succeeds for half a minute, the
//! restore fails and the table is deleted.
//!
//! Must not depend on: messages, which nodes own an item, requests in JSON.
//!
//! Caveats:
//!
//! - In a sloppy quorum a write may be stored on fallbacks alone. These pass on only the newest
//!   version, so a version that was replaced before the handoff is in no change log.
//! - After more than W − 1 disks were lost at a time, their nodes are not asked about the time before
//!   their rebuild. With N=3 and W=2, a restore to that time is then refused.
//! - Where stamps do not follow virtual time, a backup has everything that was there when it began,
//!   and maybe some writes that came while it was made.
//! - Tables that keep siblings have no backups.

mod archive;
mod job;
pub mod window;

pub use archive::{Archive, Backup, BackupId, ClosedStream, Content, Row, restored};
pub use job::{Job, JobRequest, NextStep, Response, Task};
