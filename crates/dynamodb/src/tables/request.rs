//! Requests that create the same tables in another DynamoDB-compatible cluster.

use super::super::Output;
use super::super::output::{nonempty_list, object};
use super::super::streams::stream_specification;
use super::super::vectors;
use super::tags::describe_tags;
use crate::description::index_lists;
use crate::schema::{
    Subject, billing, class_of, definitions, describe_limits_of, key_schema, key_schema_of,
    projection, request_encryption, request_warmth,
};
use ringscope_engine::data::{IndexSchema, Stream, TableSchema};

/// Returns the input of CreateTable for a table like this one. Its TTL attribute and its
/// point-in-time recovery are not part of it.
pub fn create_request(schema: &TableSchema) -> Output {
    let [local, global] = index_lists(schema, |index| index_request(schema, index));
    let stream = schema.recording.and_then(|recording| recording.stream);
    let view = stream.filter(Stream::is_on).map(|stream| stream.view);
    let settings = &schema.settings;
    object([
        ("TableName", Some(Output::text(schema.name.as_str()))),
        ("AttributeDefinitions", Some(definitions(schema))),
        ("KeySchema", Some(key_schema_of(schema))),
        ("BillingMode", Some(billing(schema).into())),
        ("ProvisionedThroughput", settings.throughput.map(units)),
        ("LocalSecondaryIndexes", local),
        ("GlobalSecondaryIndexes", global),
        ("VectorIndexes", vectors::details(settings)),
        ("OnDemandThroughput", describe_limits_of(settings, Subject::Table)),
        ("WarmThroughput", request_warmth(settings, Subject::Table)),
        ("SSESpecification", request_encryption(settings)),
        ("TableClass", settings.is_infrequent.then(|| class_of(settings).into())),
        ("StreamSpecification", view.map(|view| stream_specification(Some(view)))),
        ("DeletionProtectionEnabled", settings.is_protected.then_some(Output::Bool(true))),
        ("Tags", nonempty_list(describe_tags(settings))),
    ])
}

/// Returns the input of UpdateTable that adds a global index. `schema` has this index already.
pub fn add_index_request(schema: &TableSchema, index: &IndexSchema) -> Output {
    let create = object([("Create", Some(index_request(schema, index)))]);
    object([
        ("TableName", Some(Output::text(schema.name.as_str()))),
        ("AttributeDefinitions", Some(definitions(schema))),
        ("GlobalSecondaryIndexUpdates", Some(Output::List(vec![create]))),
    ])
}

/// Returns the input of UpdateTable for the settings that changed between two schemas, without
/// tags. Returns `None` if none changed.
pub fn settings_request(before: &TableSchema, after: &TableSchema) -> Option<Output> {
    let (was, is) = (&before.settings, &after.settings);
    let is_paid_otherwise = was.throughput != is.throughput;
    let pays = |index: &&IndexSchema| {
        let other = before.index(&index.name).map(|other| other.throughput);
        index.throughput.is_some() && other != Some(index.throughput)
    };
    let update = |index: &IndexSchema| {
        let name = Some(Output::text(index.name.as_str()));
        let paid = index.throughput.map(units);
        let update = object([("IndexName", name), ("ProvisionedThroughput", paid)]);
        object([("Update", Some(update))])
    };
    let differs =
        |one: Option<Output>, other: Option<Output>| if one == other { None } else { one };
    let of = Subject::Table;
    let updates = nonempty_list(after.indexes.iter().filter(pays).map(update));
    let vector_updates = vectors::update_request(was, is);
    let changes = [
        ("AttributeDefinitions", vector_updates.as_ref().map(|_| definitions(after))),
        ("VectorIndexUpdates", vector_updates),
        ("BillingMode", is_paid_otherwise.then(|| billing(after).into())),
        ("ProvisionedThroughput", is.throughput.filter(|_| is_paid_otherwise).map(units)),
        ("GlobalSecondaryIndexUpdates", updates),
        ("OnDemandThroughput", differs(describe_limits_of(is, of), describe_limits_of(was, of))),
        ("WarmThroughput", differs(request_warmth(is, of), request_warmth(was, of))),
        ("SSESpecification", differs(request_encryption(is), request_encryption(was))),
        ("TableClass", (was.is_infrequent != is.is_infrequent).then(|| class_of(is).into())),
        (
            "DeletionProtectionEnabled",
            (was.is_protected != is.is_protected).then_some(Output::Bool(is.is_protected)),
        ),
    ];
    let name = ("TableName", Some(Output::text(after.name.as_str())));
    let is_change = changes.iter().any(|(_, change)| change.is_some());
    is_change.then(|| object([name].into_iter().chain(changes)))
}

fn index_request(schema: &TableSchema, index: &IndexSchema) -> Output {
    let throughput = index.throughput.or(schema.settings.throughput);
    let is_paid = index.is_global() && schema.settings.throughput.is_some();
    let (settings, of) = (&schema.settings, Subject::Index(index.name.as_str()));
    object([
        ("IndexName", Some(Output::text(index.name.as_str()))),
        ("KeySchema", Some(key_schema(index.partition.iter(), index.sort.iter()))),
        ("Projection", Some(projection(&index.projection))),
        ("ProvisionedThroughput", throughput.filter(|_| is_paid).map(units)),
        ("OnDemandThroughput", describe_limits_of(settings, of)),
        ("WarmThroughput", request_warmth(settings, of)),
    ])
}

fn units((read, write): (u64, u64)) -> Output {
    object([
        ("ReadCapacityUnits", Some(Output::Integer(read))),
        ("WriteCapacityUnits", Some(Output::Integer(write))),
    ])
}
