//! What a table keeps of its past: old versions for point-in-time recovery, and a stream.

use serde::{Deserialize, Serialize};

use super::TableSchema;
use crate::base::{Date, Duration, Mutation, mutated, named};

/// What a table keeps of its past: old versions, for point-in-time recovery and while a backup is
/// made, and its stream.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct VersionRetention {
    /// The date from which on the replicas keep old versions, if they do.
    pub since: Date,
    /// The days that point-in-time recovery goes back; `None` if it is off.
    pub days: Option<u8>,
    /// The latest stream. It can be read for a day after it was switched off.
    pub stream: Option<Stream>,
    /// Whether a backup is being made.
    pub is_backed_up: bool,
}

/// A table's change stream (Developer Guide, "Change data capture for DynamoDB Streams").
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stream {
    /// The time when it was switched on.
    pub created: Date,
    /// The time in its name. It is later if an earlier stream of the table has that millisecond.
    pub label: Date,
    /// The time of the first changes in the stream.
    pub since: Date,
    /// The time of the last changes, if it was switched off.
    pub until: Option<Date>,
    pub view: StreamView,
}

/// The dates that a new change can have, so that it is in no closed shard.
#[derive(Clone, Copy, Debug)]
pub struct OpenShard {
    pub since: Date,
    pub now: Date,
}

named! {
    /// The content of a change record, beyond the item's key.
    StreamView:
    KeysOnly = "KEYS_ONLY",
    /// The item after the change.
    NewImage = "NEW_IMAGE",
    /// The item before the change.
    OldImage = "OLD_IMAGE",
    NewAndOldImages = "NEW_AND_OLD_IMAGES"
}

impl VersionRetention {
    /// Drops a stream that can no longer be read; `None` if nothing is left to keep.
    pub fn needed(self, now: Date) -> Option<Self> {
        let stream = self.stream.filter(|stream| stream.is_readable(now));
        (self.keeps_versions() || stream.is_some()).then_some(Self { stream, ..self })
    }

    pub(crate) fn keeps_versions(&self) -> bool {
        self.days.is_some() || self.is_backed_up
    }
}

impl Stream {
    /// The time for which a change can be read.
    pub const RETENTION: Duration = Duration::from_ms(86_400_000);

    /// AWS closes a shard after about this time.
    pub const SHARD_LIFETIME: Duration = Duration::from_ms(4 * 3_600_000);

    /// Limit on the shards that are open at a time.
    pub const MAX_SHARDS: u8 = 16;

    pub fn is_on(&self) -> bool {
        self.until.is_none()
    }

    /// Whether the stream can still contain changes.
    pub fn is_readable(&self, now: Date) -> bool {
        self.until.is_none_or(|until| now.since(until) <= Self::RETENTION)
    }
}

impl StreamView {
    /// The view with this name in DynamoDB.
    pub fn from_name(word: &str) -> Option<Self> {
        Self::named(word)
    }

    pub fn shows_new(self) -> bool {
        matches!(self, Self::NewImage | Self::NewAndOldImages)
    }

    pub fn shows_old(self) -> bool {
        matches!(self, Self::OldImage | Self::NewAndOldImages)
    }
}

impl TableSchema {
    /// The table's stream, if it can still be read.
    pub fn stream(&self, now: Date) -> Option<Stream> {
        self.recording?.stream.filter(|stream| stream.is_readable(now))
    }

    /// Returns the date from which on the replicas keep old versions; `None` if they keep none.
    pub(crate) fn versions_since(&self) -> Option<Date> {
        self.recording.filter(VersionRetention::keeps_versions).map(|recording| recording.since)
    }

    /// Whether new changes are kept, for the stream or for a Kinesis destination.
    pub(crate) fn is_captured(&self) -> bool {
        let stream = self.recording.and_then(|recording| recording.stream);
        self.settings.is_captured || stream.is_some_and(|stream| stream.is_on())
    }

    /// Whether no reader of new changes sees their items.
    pub(crate) fn captures_only_keys(&self) -> bool {
        let stream = self.recording.and_then(|recording| recording.stream);
        !self.settings.is_captured && stream.is_some_and(|it| it.view == StreamView::KeysOnly)
    }

    /// Returns the span of the shards that get a change which is decided now.
    pub(crate) fn open_shard(&self, now: Date) -> OpenShard {
        let Some(stream) = self.recording.and_then(|it| it.stream) else {
            return OpenShard { since: Date::ZERO, now };
        };
        let by_command =
            self.settings.reshardings.last().map(|(at, _)| *at).filter(|at| *at >= stream.created);
        let opened = by_command.unwrap_or(stream.created);
        let lifetimes = now.since(opened + Duration(1)).0 / Stream::SHARD_LIFETIME.0;
        let by_age =
            (lifetimes > 0).then(|| opened + Duration(lifetimes * Stream::SHARD_LIFETIME.0));
        let closed = by_command
            .max(by_age)
            .max(stream.until)
            .filter(|_| !mutated(Mutation::ChangeInClosedShard));
        OpenShard {
            since: closed.map_or(stream.since, |at| stream.since.max(at + Duration(1))),
            now,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stream_is_kept_for_a_day_after_its_end() {
        let (begin, end) = (Date(5), Date(9));
        let view = StreamView::KeysOnly;
        let open = Stream { created: begin, label: begin, since: begin, until: None, view };
        let closed = Stream { until: Some(end), ..open };
        let recording =
            |stream| VersionRetention { since: begin, stream: Some(stream), ..Default::default() };
        let later = end + Stream::RETENTION;
        for (stream, now, is_kept) in [
            (open, later + Duration(1), true),
            (closed, later, true),
            (closed, later + Duration(1), false),
        ] {
            assert_eq!(recording(stream).needed(now).is_some(), is_kept, "{stream:?} at {now}");
        }
        let restorable = VersionRetention { days: Some(7), ..recording(closed) };
        let left = VersionRetention { stream: None, ..restorable };
        assert_eq!(restorable.needed(later + Duration(1)), Some(left));
    }
}
