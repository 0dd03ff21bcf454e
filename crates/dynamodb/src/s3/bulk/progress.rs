//! The counts of a bulk operation, and the bytes that it is billed for (Developer Guide, "Bulk put
//! items output and reconciliation").

use std::collections::BTreeMap;

use super::super::super::Output;
use super::super::super::output::object;
use ringscope_engine::data::{Item, TableName, write_units};
use serde::{Deserialize, Serialize};

/// The bytes that are billed for one write unit.
const UNIT_BYTES: u64 = 1_024;

/// The progress of a bulk operation.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct BulkProgress {
    /// Records that were written, skipped by their condition, or invalid.
    pub processed: u64,
    /// Invalid records.
    pub failed: u64,
    pub input_bytes: u64,
    /// The size of all objects, once they are listed.
    pub total_bytes: Option<u64>,
    /// Write units of the table, and of each index.
    table: u64,
    local: BTreeMap<String, u64>,
    global: BTreeMap<String, u64>,
    /// Bytes of each vector index.
    vectors: BTreeMap<String, u64>,
}

impl BulkProgress {
    /// Counts a record that was written, given the response to its request.
    pub fn written(&mut self, response: &Output) {
        self.processed += 1;
        let Some(consumed) = response.get("ConsumedCapacity") else { return };
        let figure = |of: Option<&Output>, name| match of.and_then(|of| of.get(name)) {
            Some(Output::Thousandths(figure)) => figure / 1_000,
            _ => 0,
        };
        self.table += figure(consumed.get("Table"), "CapacityUnits");
        for (kind, name, sums) in [
            ("LocalSecondaryIndexes", "CapacityUnits", &mut self.local),
            ("GlobalSecondaryIndexes", "CapacityUnits", &mut self.global),
            ("VectorIndexes", "VectorWriteRequestBytes", &mut self.vectors),
        ] {
            let Some(Output::Object(indexes)) = consumed.get(kind) else { continue };
            for (index, used) in indexes {
                *sums.entry(index.to_string()).or_default() += figure(Some(used), name);
            }
        }
    }

    /// Counts a record whose condition did not hold for the stored item. It is billed too.
    pub fn skipped(&mut self, stored: Option<&Item>) {
        self.processed += 1;
        self.table += write_units(stored.map_or(0, Item::size)) / 2;
    }

    /// Counts an invalid record.
    pub fn refused(&mut self) {
        self.processed += 1;
        self.failed += 1;
    }

    /// Returns the write units of the table and its secondary indexes.
    pub fn units(&self) -> u64 {
        self.table + self.local.values().chain(self.global.values()).sum::<u64>()
    }

    /// Returns the members of the operation's description.
    pub(super) fn members(&self, table: &TableName) -> [(&'static str, Option<Output>); 5] {
        let each = |indexes: &BTreeMap<String, u64>, name: &'static str, factor: u64| {
            let entries = indexes.iter().map(|(index, figure)| {
                (index.clone().into(), object([(name, Some(Output::Integer(figure * factor)))]))
            });
            (!indexes.is_empty()).then(|| Output::Object(entries.collect()))
        };
        let bytes = |units: u64| ("BulkPutBytes", Some(Output::Integer(units * UNIT_BYTES)));
        let usage = object([
            ("TableName", Some(Output::text(table.as_str()))),
            bytes(self.units()),
            ("Table", Some(object([bytes(self.table)]))),
            ("LocalSecondaryIndexes", each(&self.local, "BulkPutBytes", UNIT_BYTES)),
            ("GlobalSecondaryIndexes", each(&self.global, "BulkPutBytes", UNIT_BYTES)),
            ("VectorIndexes", each(&self.vectors, "BulkPutVectorBytes", 1)),
        ]);
        [
            ("ProcessedItemCount", Some(Output::Integer(self.processed))),
            ("FailedItemCount", Some(Output::Integer(self.failed))),
            ("ProcessedInputBytes", self.total_bytes.map(|_| Output::Integer(self.input_bytes))),
            ("TotalInputBytes", self.total_bytes.map(Output::Integer)),
            ("BulkOperationUsage", self.total_bytes.map(|_| Output::List(vec![usage]))),
        ]
    }
}
