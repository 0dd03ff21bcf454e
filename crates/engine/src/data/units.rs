//! Read and write units, the price of requests (Developer Guide, "Read and write operations").

use super::{IndexSchema, Item, TableSchema};

/// Request units, counted in halves: an eventually consistent read can cost half a unit.
pub type HalfUnits = u64;

/// Read units for this many bytes: one per 4 KB, rounded up, and half of that unless consistent.
pub fn read_units(bytes: usize, consistent: bool) -> HalfUnits {
    let units = bytes.div_ceil(4096).max(1) as u64;
    if consistent { 2 * units } else { units }
}

/// Write units for this many bytes: one per KB, rounded up.
pub fn write_units(bytes: usize) -> HalfUnits {
    2 * bytes.div_ceil(1024).max(1) as u64
}

impl IndexSchema {
    /// Returns its write units for a change of an item: none if the entry stays the same, and those
    /// of a delete and a put if the key of the entry changes.
    pub fn write_units(
        &self,
        table: &TableSchema,
        before: Option<&Item>,
        after: Option<&Item>,
    ) -> HalfUnits {
        let units = |item: &Item| write_units(item.size());
        match &[before, after].map(|item| self.entry(table, item?)) {
            [Some(before), Some(after)] if before == after => 0,
            [Some(before), Some(after)] => {
                let mut keys = self.key_attributes();
                match keys.all(|key| before.get(&key.name) == after.get(&key.name)) {
                    true => units(before).max(units(after)),
                    false => units(before) + units(after),
                }
            }
            [one, other] => one.as_ref().or(other.as_ref()).map_or(0, |item| units(item)),
        }
    }
}

impl TableSchema {
    /// Returns the limit of the table or of a global index: its provisioned throughput, or its
    /// maximum on demand. DynamoDB's API stores that as a tag, such as `aws:on-demand/INDEX` = `- 50`.
    pub(crate) fn units_per_second(
        &self,
        index: Option<&IndexSchema>,
        writes: bool,
    ) -> Option<u64> {
        if let Some((read, write)) = index.map_or(self.settings.throughput, |it| it.throughput) {
            return Some(if writes { write } else { read });
        }
        let name = index.map(|index| index.name.as_str());
        let (_, limits) = self.settings.tags.iter().find(|(key, _)| {
            key.strip_prefix("aws:on-demand").is_some_and(|rest| rest.get(1..) == name)
        })?;
        let (read, write) = limits.split_once(' ')?;
        if writes { write } else { read }.parse().ok()
    }
}
