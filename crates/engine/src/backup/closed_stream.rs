//! The stream of a table that was dropped, or that has another stream since.

use std::sync::Arc;

use crate::base::{Date, heap_sort};
use crate::data::{Stream, TableSchema};
use crate::storage::{ItemKey, Version};
use crate::stream::{Change, Log, changes_between};

/// A closed stream, with its changes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClosedStream {
    /// The table's schema when the stream was closed.
    pub schema: TableSchema,
    pub stream: Stream,
    /// The new version of each change: in the order of the ring, and those of an item oldest first.
    pub versions: Arc<Vec<(ItemKey, Version)>>,
    #[doc(hidden)]
    pub log: Arc<Log>,
}

impl ClosedStream {
    /// Closes the stream of a table. `versions`: all of its items' histories, in the order above.
    pub fn new(
        schema: TableSchema,
        stream: Stream,
        now: Date,
        versions: Vec<(ItemKey, Version)>,
    ) -> Self {
        let changes = changes_between(&versions, schema.expiry.as_ref());
        Self::of_changes(schema, stream, now, changes)
    }

    /// Closes the stream of a table that has had these changes.
    pub(crate) fn of_changes(
        schema: TableSchema,
        stream: Stream,
        now: Date,
        mut changes: Vec<Change>,
    ) -> Self {
        let until = stream.until.unwrap_or(now);
        changes.retain(|change| (stream.since..=until).contains(&change.position.date));
        let mut versions: Vec<_> =
            changes.iter().map(|it| (it.key.clone(), it.version())).collect();
        heap_sort(&mut versions, |(a, one), (b, other)| (a, one.stamp).cmp(&(b, other.stamp)));
        let (stream, log) = (Stream { until: Some(until), ..stream }, Log::new(changes, None));
        Self { schema, stream, versions: versions.into(), log: log.into() }
    }
}
