//! The table that gets the traffic, and what the requests do to it.

use crate::session::{PageSession, opening};
use crate::text;
use ringscope_engine::data::{Resolution, TableSchema};
use ringscope_engine::sim::{Keys, LATEST, Workload, World};

/// The table of a cluster that has no other.
const DEFAULT: &str = "Load";
/// A sample table with more items than this counts as the reader's own.
const LARGEST_SAMPLE: u64 = 100;

pub(super) fn is_stored(workload: &Workload) -> bool {
    workload.keys == Keys::Stored
}

/// Whether traffic uses a table's own items. The few items of a sample would load the nodes unevenly.
pub(super) fn has_own_items(world: &World, schema: &TableSchema) -> bool {
    let stores = world.preference_lists().members().iter().filter_map(|it| world.store(*it));
    let copies: u64 = stores.map(|store| store.extent(&schema.name).0).sum();
    let is_sample = match schema.name.as_str() {
        _ if schema.sort_key.is_some() => false,
        opening::FLIGHTS | "Airports" => copies <= LARGEST_SAMPLE * u64::from(world.config().n),
        name => name == DEFAULT,
    };
    copies > 0 && !is_sample
}

/// Whether a workload can write the table's items.
pub(super) fn takes_writes(schema: &TableSchema) -> bool {
    schema.resolution != Resolution::Siblings
}

/// Returns a workload that reads the current table.
pub(super) fn reads(session: &PageSession) -> Workload {
    let schema = session.current_table();
    let default = || DEFAULT.parse().expect("a table can have this name");
    let usual = Workload::of(schema.map_or_else(default, |it| it.name.clone()));
    let is_own = schema.is_some_and(|it| has_own_items(session.world(), it));
    Workload { reads: 100, keys: if is_own { Keys::Stored } else { usual.keys }, ..usual }
}

/// Says what the running traffic does to one of the reader's tables.
pub fn words(session: &PageSession) -> Option<String> {
    let world = session.world();
    let workload = &super::controls::main_workload(world)?.workload;
    let schema = world.table(&workload.table)?;
    if !is_stored(workload) {
        let is_empty = workload.reads == 100 && !has_items(world, schema);
        return (is_empty && schema.name.as_str() != DEFAULT).then(|| {
            let table = &schema.name;
            text!(
                "{table} has no items, so reads find nothing. In Data, you can make up items.",
                table
            )
        });
    }
    let reads = (workload.reads > 0).then(|| read_words(schema));
    let writes = (workload.reads < 100).then(|| write_words(schema));
    Some(Vec::from_iter(reads.into_iter().chain(writes)).join(" "))
}

/// Says what the buttons that start traffic would do to one of the reader's tables.
pub fn offer_words(session: &PageSession) -> Option<String> {
    let schema = session.current_table().filter(|it| has_own_items(session.world(), it))?;
    let writes = takes_writes(schema).then(|| write_words(schema));
    Some(Vec::from_iter([read_words(schema)].into_iter().chain(writes)).join(" "))
}

fn has_items(world: &World, schema: &TableSchema) -> bool {
    crate::data::table::stored(world, schema).next().is_some()
}

fn read_words(schema: &TableSchema) -> String {
    let (table, key) = (&schema.name, &schema.partition_key.name);
    match schema.sort_key {
        Some(_) => {
            text!(
                "A read queries the last {count} items of one {key} in {table}.",
                count = LATEST,
                key,
                table
            )
        }
        None => text!("A read gets one item of {table}.", table),
    }
}

fn write_words(schema: &TableSchema) -> String {
    let table = &schema.name;
    match schema.indexes.is_empty() {
        true => text!("A write puts an item of {table} again, unchanged.", table),
        false => text!(
            "A write puts an item of {table} again, unchanged, and updates the indexes.",
            table
        ),
    }
}
