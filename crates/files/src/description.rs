//! The definition of a table, from a request for CreateTable or from the response of DescribeTable.
//! dynamodump saves that response as `schema.json`.

use crate::json::{elements, member, text, text_of};
use ringscope_engine::base::{Date, Error, Result};
use ringscope_engine::data::{
    IndexKind, IndexName, IndexSchema, Json, KeyAttribute, KeyKind, Projected, Resolution, Stream,
    StreamView, TableName, TableSchema, VersionRetention,
};

/// The attributes of a partition key, and those of a sort key.
pub(crate) type Keys = [Vec<KeyAttribute>; 2];

/// The settings of a table that are not read.
const LEFT_OUT: [&str; 8] = [
    "OnDemandThroughput",
    "Replicas",
    "ResourcePolicy",
    "SSEDescription",
    "SSESpecification",
    "Tags",
    "TimeToLiveSpecification",
    "VectorIndexes",
];

/// A table with its keys, indexes, capacity, stream, class and deletion protection.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Description {
    pub schema: TableSchema,
    /// Whether the text names the table. If not, the schema has a placeholder.
    pub is_named: bool,
    /// The other settings in the text.
    pub left_out: Vec<&'static str>,
}

impl Description {
    /// # Errors
    /// If the text defines no table.
    pub fn read(text: &str) -> Result<Self> {
        let json = Json::read(text)?;
        let table = member(&json, "Table").or(member(&json, "TableDescription")).unwrap_or(&json);
        let definitions = elements(member(table, "AttributeDefinitions"));
        let defined = |key: &Json<'_>| {
            let mut all = definitions.iter().filter_map(|it| key_attribute(it));
            all.find(|it| Some(&*it.name) == text_of(key, "AttributeName"))
        };
        let name = text_of(table, "TableName");
        let mut schema = schema(name.unwrap_or("Imported"), table, &|of| {
            ["HASH", "RANGE"].map(|role| {
                let all = elements(member(of, "KeySchema")).into_iter();
                all.filter(|it| text_of(it, "KeyType") == Some(role)).filter_map(defined).collect()
            })
        })?;
        add_settings(table, &mut schema);
        let left_out = LEFT_OUT.into_iter().filter(|it| member(table, it).is_some()).collect();
        Ok(Self { schema, is_named: name.is_some(), left_out })
    }
}

fn add_settings(table: &Json<'_>, schema: &mut TableSchema) {
    // A response has in a summary what a request has at its top.
    let setting = |name| text_of(member(table, &format!("{name}Summary")).unwrap_or(table), name);
    if setting("BillingMode") != Some("PAY_PER_REQUEST") {
        schema.settings.throughput = units(table);
        let described = elements(member(table, "GlobalSecondaryIndexes"));
        // The global indexes come first, in the same order.
        schema.indexes.iter_mut().zip(described).for_each(|(it, of)| it.throughput = units(of));
    }
    schema.settings.is_infrequent = setting("TableClass") == Some("STANDARD_INFREQUENT_ACCESS");
    schema.settings.is_protected =
        matches!(member(table, "DeletionProtectionEnabled"), Some(Json::Bool(true)));
    let is_on = |it: &&Json<'_>| !matches!(member(it, "StreamEnabled"), Some(Json::Bool(false)));
    let stream = member(table, "StreamSpecification").filter(is_on);
    let view = stream.and_then(|it| StreamView::from_name(text_of(it, "StreamViewType")?));
    schema.recording = view.map(|view| VersionRetention {
        stream: Some(Stream {
            created: Date::ZERO,
            label: Date::ZERO,
            since: Date::ZERO,
            until: None,
            view,
        }),
        ..VersionRetention::default()
    });
}

/// Returns the provisioned read and write units of a table or an index. On demand, they are 0.
fn units(of: &Json<'_>) -> Option<(u64, u64)> {
    let units = |name| match member(member(of, "ProvisionedThroughput")?, name)? {
        Json::Number(digits) => digits.parse().ok().filter(|units| *units > 0),
        _ => None,
    };
    units("ReadCapacityUnits").zip(units("WriteCapacityUnits"))
}

/// Reads a table with its indexes. `keys_of` finds the keys of either.
pub(crate) fn schema(
    name: &str,
    table: &Json<'_>,
    keys_of: &dyn Fn(&Json<'_>) -> Keys,
) -> Result<TableSchema> {
    let keys = |of| match keys_of(of) {
        [partition, _] if partition.is_empty() => Err(Error::invalid("it has no partition key")),
        keys => Ok(keys),
    };
    let [mut partition, mut sort] = keys(table)?;
    let name = TableName::new(name)?;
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
