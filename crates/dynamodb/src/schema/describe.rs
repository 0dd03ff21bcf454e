//! Keys, indexes and billing, as responses show them.

use crate::Output;
use crate::output::object;
use ringscope_engine::data::{IndexSchema, KeyAttribute, Projected, TableSchema};

pub(crate) fn definition(attribute: &KeyAttribute) -> Output {
    object([
        ("AttributeName", Some(Output::text(&*attribute.name))),
        ("AttributeType", Some(attribute.kind.descriptor().into())),
    ])
}

pub(crate) fn key_schema<'a>(
    partition: impl Iterator<Item = &'a KeyAttribute>,
    sort: impl Iterator<Item = &'a KeyAttribute>,
) -> Output {
    let element = |attribute: &KeyAttribute, role: &'static str| {
        object([
            ("AttributeName", Some(Output::text(&*attribute.name))),
            ("KeyType", Some(role.into())),
        ])
    };
    let partition = partition.map(|attribute| element(attribute, "HASH"));
    Output::List(partition.chain(sort.map(|attribute| element(attribute, "RANGE"))).collect())
}

/// Describes the keys of the table itself.
pub(crate) fn key_schema_of(schema: &TableSchema) -> Output {
    key_schema([&schema.partition_key].into_iter(), schema.sort_key.iter())
}

/// Describes an index without its status and its size.
pub(crate) fn index_details(index: &IndexSchema) -> Output {
    object([
        ("IndexName", Some(Output::text(index.name.as_str()))),
        ("KeySchema", Some(key_schema(index.partition.iter(), index.sort.iter()))),
        ("Projection", Some(projection(&index.projection))),
        ("ProvisionedThroughput", index.is_global().then(|| throughput(index.throughput))),
    ])
}

/// Returns the billing mode of a table.
pub(crate) fn billing(schema: &TableSchema) -> &'static str {
    if schema.settings.throughput.is_some() { "PROVISIONED" } else { "PAY_PER_REQUEST" }
}

pub(crate) fn projection(projected: &Projected) -> Output {
    let (kind, names) = match projected {
        Projected::All => ("ALL", None),
        Projected::KeysOnly => ("KEYS_ONLY", None),
        Projected::Include(names) => ("INCLUDE", Some(names)),
    };
    let names = names.map(|names| names.iter().map(|name| Output::text(&**name)).collect());
    object([("ProjectionType", Some(kind.into())), ("NonKeyAttributes", names.map(Output::List))])
}

pub(crate) fn throughput(units: Option<(u64, u64)>) -> Output {
    let (read, write) = units.unwrap_or_default();
    object([
        ("NumberOfDecreasesToday", Some(Output::Integer(0))),
        ("ReadCapacityUnits", Some(Output::Integer(read))),
        ("WriteCapacityUnits", Some(Output::Integer(write))),
    ])
}
