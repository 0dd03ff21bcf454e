//! DynamoDB's partitions, into which it divides a table by the hashes of its partition keys.
//!
//! ```text
//!   ring   0 ├────────┼────────┼────────┼────────┤ 2^128      four partitions
//! ```
//!
//! This cluster has none: its nodes own ranges of a ring. But some responses depend on their number:
//! a scan costs at least one read of each, and a batch gets at most 1 MB from each. For these,
//! partitions are equal arcs of the ring.

use ringscope_engine::data::{HalfUnits, IndexSchema, TableSchema, read_units};
use ringscope_engine::protocol::Span;
use ringscope_engine::ring::Token;

/// The read and write units per second that one partition serves.
const SERVED: (u64, u64) = (3_000, 1_000);
/// The read and write units per second that a new table with on-demand capacity serves.
pub(super) const ON_DEMAND: (u64, u64) = (12_000, 4_000);

/// Maximum number of partitions of a table. Tables stored by an earlier version may have more
/// throughput than DynamoDB allows.
const MAX_PARTITIONS: u64 = 1_000;

/// Returns the number of partitions of a table, or of one of its global indexes.
pub(super) fn count(schema: &TableSchema, index: Option<&IndexSchema>) -> u32 {
    let units = match index {
        Some(index) => index.throughput,
        None => schema.settings.throughput,
    };
    let (read, write) = units.unwrap_or(ON_DEMAND);
    read.div_ceil(SERVED.0).max(write.div_ceil(SERVED.1)).clamp(1, MAX_PARTITIONS) as u32
}

/// Returns the partition with this position, of `count`.
pub(super) fn partition_at(position: Token, count: u32) -> u32 {
    let near = position.0 / (u128::MAX / u128::from(count)).max(1);
    let near = u32::try_from(near).unwrap_or(u32::MAX).min(count - 1);
    // The arcs are not all equally long, so that the estimate may be one too high.
    if Span::arc(near, count).0 > position { near - 1 } else { near }
}

/// Returns the cost of a scan from one position to another. Each partition on the way is a read of
/// its own. `sizes`: the position and the size of each item, in the order of the ring.
pub(super) fn scan_units(
    (from, to): (Token, Token),
    sizes: impl Iterator<Item = (Token, usize)>,
    count: u32,
    consistent: bool,
) -> HalfUnits {
    let (first, last) = (partition_at(from, count), partition_at(to, count));
    let mut bytes = vec![0; (last.saturating_sub(first) + 1) as usize];
    for (position, size) in sizes {
        let at = partition_at(position, count).saturating_sub(first) as usize;
        if let Some(sum) = bytes.get_mut(at) {
            *sum += size;
        }
    }
    bytes.into_iter().map(|bytes| read_units(bytes, consistent)).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn partitions_are_the_arcs_of_the_ring() {
        for count in [1, 2, 3, 4, 7, 40] {
            for number in 0..count {
                let (first, last) = Span::arc(number, count);
                let found = [first, last].map(|position| partition_at(position, count));
                assert_eq!(found, [number; 2], "{number} of {count}");
            }
        }
    }

    #[test]
    fn a_scan_reads_each_partition_on_its_way() {
        let at = |number| Span::arc(number, 4).0;
        let whole = (at(0), Span::arc(3, 4).1);
        let units = |range, sizes: &[(u32, usize)], consistent| {
            let sizes = sizes.iter().map(|(number, size)| (at(*number), *size));
            scan_units(range, sizes, 4, consistent)
        };
        assert_eq!(units(whole, &[], true), 8);
        assert_eq!(units(whole, &[(1, 10), (1, 10)], false), 4);
        assert_eq!(units(whole, &[(1, 4_000), (1, 4_000), (2, 10)], true), 10);
        assert_eq!(units((at(1), at(2)), &[(1, 10)], true), 4);
    }
}
