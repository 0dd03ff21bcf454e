//! Snapshots of the whole world. The engine that wrote a snapshot continues the run from it bit for
//! bit, and every later engine can read its data.
//!
//! # The format
//!
//! ```text
//!   file    "RINGSCOP" · version u32 · length of the body u64 · CRC32C u32 · body, deflated · zeros
//!   body    engine: text · exact tag: number · length of part 1 u32 · part 1: data · part 2: exact
//! ```
//!
//! This is version 4. Versions 1 to 3 are only read: `envelope`, `format` and `streams` have their
//! differences. If part 1 has 4 GiB or more, its length is `u32::MAX`, followed by a `u64`.
//!
//! Integers of fixed size (`u32`, `u64`) are little-endian. The CRC covers all bytes before and after it.
//! Deflate is that of RFC 1951, without a wrapper. A body is at most 64 KiB larger than 16 times
//! its file, so that a small file cannot claim much memory: if it compresses better, zeros follow
//! it.
//!
//! **Part 1, the data**, never changes its meaning. Its encodings (number, text, flag, list, maybe)
//! are those of [`wire::bytes`](super::wire::bytes); items, keys and versions those of [`values`].
//! Tables and streams are records of [`wire`](super::wire), which also says how to add a setting:
//!
//! ```text
//!   data      0, version: numbers
//!             digest of the state: 16 bytes
//!             settings: text                       all arguments of the line `cluster …`, and the
//!                                                  present values: network_now=, vnodes_now=
//!             now: instant                         the date, by which everything here is dated
//!             nodes: as many as in the settings    member: flag, zone, weight in tenths,
//!                                                  incarnation: numbers
//!             floor: clock, logical counter        tombstones up to here may have been collected
//!             tables: list                         ready: flag (0 during a restore), table
//!             names: list of texts                 tables, and indexes: TABLE/INDEX
//!             items: list                          number of the name, key, list of versions
//!             begun: number                        number of backups begun so far
//!             backups: list                        number, name: text, created: instant, table,
//!                                                  complete: flag, rows: ascending
//!             closed streams, logs: lists          see `streams`
//!             global tables: list                  see `global`
//!   ascending list of numbers, each as its distance from the one before; the first as itself + 1
//! ```
//!
//! Items are in ring order, which is the order of the MD5 of `table/partition-key`, and the
//! versions of an item begin with the newest. Versions are numbered from 0 across all items, and a
//! backup's rows are such numbers. Part 1 has each version once, even if several replicas, hints,
//! logs, change logs or backups have it. A version with an empty stamp (all zeros) is an item that
//! only backups still have.
//!
//! **Part 2, exact**, is everything else, in the live types of the engine that wrote it, in
//! `postcard`'s encoding: which versions each node has, the nodes' state, messages in flight,
//! faults, random streams. Only engines with the same *exact tag* ([`EXACT_TAG`]) read it. An
//! engine with another tag, or one that cannot decode part 2, restores the data alone ([`fresh`]).
//!
//! | file | content |
//! |---|---|
//! | `envelope` | header, checksum, compression; refuses damaged and oversized files |
//! | `state` | gathers the state of a world, and computes its digest |
//! | `format` | the version of part 1, and how earlier ones differ |
//! | `data`, `settings`, `streams`, `global`, `values` | part 1 |
//! | `pool` | the list in which each version is stored once |
//! | `exact` | part 2 |
//! | `fresh` | builds a cluster from part 1 alone |
//! | `acknowledged` | writes since a snapshot, for a log beside it |
//! | `sweeps` | the deletions by TTL that earlier versions did not record |
//!
//! Caveats: the trace itself is not saved, only its digest. A restore of the data alone loses what
//! was in progress: messages, requests, workloads, faults, backups being made, and tables being
//! restored. It completes ownership changes at once.

mod acknowledged;
mod data;
mod envelope;
mod exact;
mod format;
mod fresh;
mod global;
mod pool;
mod settings;
mod state;
mod streams;
mod sweeps;
mod validation;
pub(super) mod values;

use serde::{Deserialize, Serialize};

use self::data::Data;
use self::format::Format;
use self::pool::Pool;
use self::state::{GatheredState, held};
use super::wire::bytes::{Reader, Writer, read_length, write_length};
use super::{Origin, TraceMode, World};
use crate::base::{Digest, Error, Result, VirtualTime};
use crate::protocol::Effects;
use crate::storage::{Held, ItemKey, Version};

pub(super) use acknowledged::Results;
pub use acknowledged::{Acknowledged, read_acknowledged, write_acknowledged};
pub use envelope::{SNAPSHOT_VERSION, seal, unseal, unseal_up_to};
pub use exact::EXACT_TAG;
pub(super) use exact::{Exact, ExactMachine, ExactRecord};
pub(super) use pool::empty_stamp;

/// A summary of a snapshot, to tell it from others.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Summary {
    pub at: VirtualTime,
    pub nodes: u16,
    /// Number of distinct items on all replicas, without index entries.
    pub items: usize,
    pub state_digest: Digest,
    pub trace_digest: Digest,
}

/// The result of opening a snapshot.
#[derive(Debug)]
pub struct Opened {
    pub world: World,
    /// The version of the engine that wrote it.
    pub engine: Box<str>,
    /// Whether the run continues bit for bit. If not, only the data was restored, to a cluster at
    /// rest.
    pub is_exact: bool,
    /// The digest of the saved state.
    pub digest: Digest,
    /// The backups and restores that were in progress, and are left out.
    pub unfinished: Vec<String>,
}

impl Opened {
    /// Returns the summary of the snapshot.
    pub fn summary(&self) -> Summary {
        self.world.summary_with(self.digest)
    }

    /// Returns a message for the user, if only the data was restored.
    pub fn notice(&self) -> Option<String> {
        let unfinished = match self.unfinished.is_empty() {
            true => String::new(),
            false => format!(" Start again what was in progress: {}.", self.unfinished.join(", ")),
        };
        (!self.is_exact).then(|| {
            format!(
                "This snapshot was made by another version of the engine ({}): only its data was \
                 restored, without messages in flight.{unfinished}",
                self.engine
            )
        })
    }
}

impl World {
    /// Returns a snapshot of the whole world.
    pub fn snapshot(&self) -> Vec<u8> {
        seal(&self.body().0)
    }

    /// Returns the digest of the state. Equal worlds have equal digests, and so has a restored
    /// world.
    pub fn state_digest(&self) -> Digest {
        GatheredState::with(self, |world, state| state.digest(world))
    }

    /// Returns the summary of a snapshot taken now.
    pub fn summary(&self) -> Summary {
        self.summary_with(self.state_digest())
    }

    /// Returns a snapshot and its summary, in little more time than either takes.
    pub fn snapshot_and_summary(&self) -> (Vec<u8>, Summary) {
        let (body, digest) = self.body();
        (seal(&body), self.summary_with(digest))
    }

    /// Returns the world that a snapshot taken now would restore, and the summary of that snapshot. Both
    /// worlds share their data until it changes.
    pub fn snapshot_in_memory(&self) -> (World, Summary) {
        let summary = self.summary();
        debug_assert!(
            self.custom.is_some()
                || World::restore(&self.snapshot()).is_ok_and(|it| it.summary() == summary),
            "a file would restore another world"
        );
        let mut copy = World { results: None, effects: Effects::default(), ..self.clone() };
        copy.trace_from_here(TraceMode::Full);
        copy.origin = Origin::Snapshot(summary.state_digest);
        (copy, summary)
    }

    fn summary_with(&self, state_digest: Digest) -> Summary {
        Summary {
            at: self.now(),
            nodes: self.config().nodes,
            items: self.distinct_items(),
            state_digest,
            trace_digest: self.trace().digest(),
        }
    }

    fn distinct_items(&self) -> usize {
        let mut pool = Pool::default();
        self.machines.iter().for_each(|machine| pool.add(held(machine)));
        let (versions, _) = pool.settle();
        let is_live = |item: &&[(&ItemKey, &Version)]| match item {
            [(_, only)] => only.item.is_some(),
            all => Held::of(all.iter().map(|(_, version)| (*version).clone()))
                .is_some_and(|held| held.live().next().is_some()),
        };
        let is_item = |of_one: &&[(&ItemKey, &Version)]| !of_one[0].0.is_entry();
        let all = versions.chunk_by(|(one, _), (next, _)| one == next);
        all.filter(is_item).filter(is_live).count()
    }

    /// Restores a world at the time of its snapshot. If another version of the engine wrote that,
    /// only the data is restored, to a cluster at rest: [`World::open`] says which.
    ///
    /// # Errors
    /// If the bytes are no snapshot, are damaged, or come from another version of the format.
    pub fn restore(bytes: &[u8]) -> Result<World> {
        Self::open(bytes).map(|opened| opened.world)
    }

    /// Restores a world, with details about the result.
    ///
    /// # Errors
    /// As for [`World::restore`].
    pub fn open(bytes: &[u8]) -> Result<Opened> {
        Self::open_up_to(bytes, usize::MAX)
    }

    /// Like [`World::open`], but refuses more than `most` bytes of data before it allocates them.
    ///
    /// # Errors
    /// As for [`World::restore`].
    pub fn open_up_to(bytes: &[u8], most: usize) -> Result<Opened> {
        let body = unseal_up_to(bytes, most)?;
        open(Contents::usable(&body)?, body.len()).ok_or_else(contradiction)
    }

    /// Restores only the data, to a cluster at rest, whichever version of the engine wrote it.
    ///
    /// # Errors
    /// As for [`World::restore`].
    pub fn open_at_rest(bytes: &[u8]) -> Result<Opened> {
        let body = unseal(bytes)?;
        Contents::usable(&body)?.at_rest().ok_or_else(contradiction)
    }

    /// Returns the body of a snapshot, and the digest of the state.
    fn body(&self) -> (Vec<u8>, Digest) {
        GatheredState::with(self, |world, state| {
            let digest = state.digest(world);
            let mut writer = Writer::default();
            writer.text(env!("CARGO_PKG_VERSION"));
            writer.number(EXACT_TAG);
            writer.bytes.extend_from_slice(&[0; 4]);
            let begin = writer.bytes.len();
            Format::write(digest, &mut writer);
            data::write(world, state.versions, state.backups, &mut writer);
            let mut body = writer.bytes;
            write_length(&mut body, begin);
            body.extend_from_slice(state.exact);
            (body, digest)
        })
    }
}

/// The parts of a snapshot's body.
struct Contents<'a> {
    engine: Box<str>,
    /// The exact tag, and part 2.
    exact: (u32, &'a [u8]),
    data: Data,
    digest: Digest,
}

impl<'a> Contents<'a> {
    /// Returns `None` if the body is damaged.
    fn read(body: &'a [u8]) -> Option<Self> {
        let mut reader = Reader::new(body);
        let engine = reader.text()?.into();
        let tag: u32 = reader.number()?;
        let length = read_length(&mut reader)?;
        let parts = reader.rest();
        let data = reader.raw(length)?;
        let exact = (tag, reader.rest());
        let mut reader = Reader::new(data);
        let (format, digest) = Format::read(&mut reader, parts)?;
        let data = Data::read(&mut reader, format).filter(|_| reader.is_at_end())?;
        Some(Self { engine, exact, data, digest })
    }

    fn usable(body: &'a [u8]) -> Result<Self> {
        let contents = Self::read(body).ok_or_else(contradiction)?;
        super::protocols::require_code(&contents.data.config.modes)?;
        Ok(contents)
    }

    /// Restores the data alone.
    fn at_rest(self) -> Option<Opened> {
        let Self { engine, data, digest, .. } = self;
        let backups = data.backups.iter().filter(|backup| backup.content.is_none());
        let backups = backups.map(|it| format!("the backup {} of {}", it.name, it.schema.name));
        let restores = data.tables.iter().filter(|(is_ready, _)| !is_ready);
        let restores = restores.map(|(_, table)| format!("the restore into {}", table.name));
        let unfinished = backups.chain(restores).collect();
        let world = fresh::world(data, digest)?;
        Some(Opened { world, engine, is_exact: false, digest, unfinished })
    }
}

/// Restores a world. Returns `None` if the body is damaged.
fn open(contents: Contents<'_>, bytes: usize) -> Option<Opened> {
    let (tag, exact) = contents.exact;
    let exact = (tag == EXACT_TAG).then(|| Exact::read(exact, &contents.data)).flatten();
    let world = exact.and_then(|exact| exact.into_world(&contents.data, bytes, contents.digest));
    let Some(mut world) = world else { return contents.at_rest() };
    world.begin_findings();
    let Contents { engine, digest, .. } = contents;
    Some(Opened { world, engine, is_exact: true, digest, unfinished: Vec::new() })
}

fn contradiction() -> Error {
    damaged("its contents contradict each other")
}

fn damaged(why: &str) -> Error {
    Error::damaged(format!("this snapshot is damaged: {why}. Nothing was changed"))
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::super::ClusterConfig;
    use super::super::time::ScheduledStep;
    use super::data::Numbers;
    use super::*;
    use crate::base::{MessageId, NodeId, RequestId};
    use crate::causality::HybridTime;
    use crate::protocol::{Address, Body, Message};

    #[test]
    fn a_refusal_to_vote_that_belongs_to_no_request_is_damage() {
        let world = World::new(ClusterConfig::default()).expect("it works");
        for request in [Some(RequestId(0)), None] {
            let mut exact = world.exact(std::iter::repeat_with(Numbers::new));
            assert!(exact.is_sound());
            let [from, to] = [0, 1].map(|node| Address::Node(NodeId(node)));
            let body = Body::Ahead { lists: Arc::clone(&world.lists) };
            let message =
                Message { request, clock: HybridTime::default(), epoch: world.lists.epoch(), body };
            let (id, sent_at) = (MessageId(0), VirtualTime::ZERO);
            let arrival = ScheduledStep::Arrival { id, from, to, sent_at, message };
            exact.queue.push((sent_at, arrival));
            assert_eq!(exact.is_sound(), request.is_some());
        }
    }
}
