//! The shards of a stream. Each has the changes of one arc of the ring in one span of time.
//!
//! ```text
//!   ring   ┌───────────┬─────┬───────────┬──
//!     │    │           │     ├───────────┼──
//!     ▼    └───────────┴─────┴───────────┴──▶ time
//!             4 hours        ▲  4 hours
//!                            shard TABLE divide
//! ```
//!
//! Only the dates of the command `shard` are stored. All else follows from the present date.

use super::iterator::horizon;
use super::{Readable, stream_arn};
use crate::dates::unix_ms;
use crate::partitions::partition_at;
use ringscope_engine::base::{Date, Digest, Duration};
use ringscope_engine::data::Stream;
use ringscope_engine::storage::ItemKey;

pub(super) struct Shard {
    pub id: String,
    pub parent: Option<String>,
    /// The times of its first changes, and of its last ones if it is closed.
    pub since: Date,
    pub until: Option<Date>,
    /// Its number among so many equal arcs.
    arc: (u32, u32),
}

impl Shard {
    pub fn has(&self, key: &ItemKey) -> bool {
        partition_at(key.position, self.arc.1) == self.arc.0
    }
}

/// The shards that are open at the same time.
#[derive(Clone, Copy)]
struct Generation {
    opened: Date,
    since: Date,
    count: u32,
    /// The number in its first id: milliseconds since 1970, or more, so that ids always ascend.
    first: u64,
}

/// Returns the shards that can still be read, parents first.
pub(super) fn shards(Readable { schema, stream, .. }: &Readable<'_>, now: Date) -> Vec<Shard> {
    let digest = Digest::of(stream_arn(&schema.name, stream).as_bytes()).short();
    let id = |of: Generation, at: u32| format!("shardId-{:020}-{digest}", of.first + u64::from(at));
    let by_command = schema.settings.reshardings.iter();
    let mut by_command = by_command.filter(|(at, _)| *at >= stream.created).peekable();
    let (opened, since) = (stream.created, stream.since);
    let mut this = Generation { opened, since, count: 1, first: unix_ms(opened) };
    let (mut all, mut parents) = (Vec::new(), None::<Generation>);
    loop {
        let expires = this.opened + Stream::SHARD_LIFETIME;
        let end = match by_command.next_if(|(at, _)| *at <= expires) {
            Some((at, count)) => Some((*at, u32::from(*count).max(1))),
            None => {
                (expires < stream.until.unwrap_or(now).min(now)).then_some((expires, this.count))
            }
        };
        let until = end.map(|(at, _)| at).or(stream.until);
        if until.is_none_or(|until| until >= horizon(now)) {
            all.extend((0..this.count).map(|at| Shard {
                id: id(this, at),
                parent: parents.map(|parents| id(parents, at * parents.count / this.count)),
                since: this.since,
                until,
                arc: (at, this.count),
            }));
        }
        let Some((opened, count)) = end else { return all };
        let first = unix_ms(opened).max(this.first + u64::from(this.count));
        let since = this.since.max(opened + Duration(1));
        (parents, this) = (Some(this), Generation { opened, since, count, first });
    }
}
