//! The keys and indexes of a table, from the response of DescribeTable. dynamodump saves that as
//! `schema.json`.

use crate::json::{elements, member, text, text_of};
use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::{
    IndexKind, IndexName, IndexSchema, Json, KeyAttribute, KeyKind, Projected, Resolution,
    TableName, TableSchema,
};

/// The attributes of a partition key, and those of a sort key.
pub(crate) type Keys = [Vec<KeyAttribute>; 2];

/// Reads the response of DescribeTable.
///
/// # Errors
/// If the text describes no table.
pub fn described_table(text: &str) -> Result<TableSchema> {
    let json = Json::read(text)?;
    let table = member(&json, "Table").unwrap_or(&json);
    let definitions = elements(member(table, "AttributeDefinitions"));
    let defined = |key: &Json<'_>| {
        let mut all = definitions.iter().filter_map(|it| key_attribute(it));
        all.find(|it| Some(&*it.name) == text_of(key, "AttributeName"))
    };
    schema(table, &|of| {
        ["HASH", "RANGE"].map(|role| {
            let all = elements(member(of, "KeySchema")).into_iter();
            all.filter(|it| text_of(it, "KeyType") == Some(role)).filter_map(defined).collect()
        })
    })
}

/// Reads a table with its indexes. `keys_of` finds the keys of either.
pub(crate) fn schema(table: &Json<'_>, keys_of: &dyn Fn(&Json<'_>) -> Keys) -> Result<TableSchema> {
    let keys = |of| match keys_of(of) {
        [partition, _] if partition.is_empty() => Err(Error::invalid("it has no partition key")),
        keys => Ok(keys),
    };
    let [mut partition, mut sort] = keys(table)?;
    let name = TableName::new(text_of(table, "TableName").unwrap_or_default())?;
    let mut schema = TableSchema::new(name, partition.remove(0), sort.pop(), Resolution::default());
    for (list, kind) in
        [("GlobalSecondaryIndexes", IndexKind::Global), ("LocalSecondaryIndexes", IndexKind::Local)]
    {
        for index in elements(member(table, list)) {
            let [partition, sort] = keys(index)?;
            let name = IndexName::new(text_of(index, "IndexName").unwrap_or_default())?;
            let projection = member(index, "Projection").map_or(Projected::All, projected);
            let throughput = None;
            schema.indexes.push(IndexSchema {
                name,
                kind,
                partition,
                sort,
                projection,
                throughput,
            });
        }
    }
    Ok(schema)
}

pub(crate) fn key_attribute(definition: &Json<'_>) -> Option<KeyAttribute> {
    let kind = match text_of(definition, "AttributeType") {
        Some("N") => KeyKind::N,
        Some("B") => KeyKind::B,
        _ => KeyKind::S,
    };
    Some(KeyAttribute::new(text_of(definition, "AttributeName")?, kind))
}

fn projected(projection: &Json<'_>) -> Projected {
    let names = elements(member(projection, "NonKeyAttributes")).into_iter().filter_map(text);
    match text_of(projection, "ProjectionType") {
        Some("KEYS_ONLY") => Projected::KeysOnly,
        Some("INCLUDE") => Projected::Include(names.map(Box::from).collect()),
        _ => Projected::All,
    }
}
