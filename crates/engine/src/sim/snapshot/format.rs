//! The beginning of part 1, which names its format, and the differences between the formats.
//!
//! The number in the envelope is not enough: [`super::seal`] takes a body of any format.

use super::SNAPSHOT_VERSION;
use crate::base::Digest;
use crate::data::{IndexSchema, Stream, TableName, TableSchema};
use crate::sim::wire::Stored;
use crate::sim::wire::bytes::{Reader, Writer};
use crate::sim::wire::legacy::snapshot_1;

/// The first byte of part 1 since format 3. Formats 1 and 2 begin with the length of their settings,
/// which is never 0.
const NUMBERED: u8 = 0;

/// The format of part 1.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Format {
    /// Formats 1 and 2, which differ only in their envelope.
    Legacy,
    /// Format 3, which has no changes of streams.
    Third,
    Present,
}

impl Format {
    /// Writes the present format, and the digest of the state.
    pub fn write(digest: Digest, w: &mut Writer) {
        w.number(NUMBERED);
        w.number(SNAPSHOT_VERSION);
        w.bytes.extend_from_slice(&digest.0);
    }

    /// Reads the format, and the digest of the state. In formats 1 and 2 that is the MD5 of `parts`:
    /// parts 1 and 2.
    pub fn read(r: &mut Reader<'_>, parts: &[u8]) -> Option<(Self, Digest)> {
        if r.rest().first() != Some(&NUMBERED) {
            return Some((Self::Legacy, Digest::of(parts)));
        }
        r.raw(1)?;
        let format = match r.number()? {
            3 => Self::Third,
            SNAPSHOT_VERSION => Self::Present,
            _ => return None,
        };
        Some((format, Digest(r.raw(size_of::<Digest>())?.try_into().ok()?)))
    }

    /// Reads a table, if a user could have declared it.
    pub fn table(self, r: &mut Reader<'_>) -> Option<TableSchema> {
        let schema = match self {
            Self::Legacy => snapshot_1::read_table(r),
            Self::Third | Self::Present => Stored::read(r),
        };
        schema.filter(can_be_declared)
    }

    /// Reads a closed stream and its table.
    pub fn closed_stream(self, r: &mut Reader<'_>) -> Option<(TableSchema, Stream)> {
        let closed = match self {
            Self::Legacy => snapshot_1::read_closed_stream(r),
            Self::Third | Self::Present => Stored::read(r),
        };
        closed.filter(|(schema, stream)| can_be_declared(schema) && !stream.is_on())
    }

    /// Reads one of the lists at the end, which formats 1 and 2 leave out if they are empty.
    pub fn last_list<T: Default>(
        self,
        r: &mut Reader<'_>,
        read: impl FnOnce(&mut Reader<'_>) -> Option<T>,
    ) -> Option<T> {
        if self == Self::Legacy && r.is_at_end() { Some(T::default()) } else { read(r) }
    }
}

fn can_be_declared(schema: &TableSchema) -> bool {
    const MOST: usize = IndexSchema::MAX_KEY_ATTRIBUTES;
    let fits = |(at, index): (usize, &IndexSchema)| {
        (1..=MOST).contains(&index.partition.len())
            && index.sort.len() <= MOST
            && schema.indexes[..at].iter().all(|other| other.name != index.name)
    };
    TableName::of_any_region(schema.name.as_str()).is_ok()
        && schema.indexes.iter().enumerate().all(fits)
}
