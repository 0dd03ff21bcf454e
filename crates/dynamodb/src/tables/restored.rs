//! The schema of a restored table: that of its source, with the overrides of the request.
//!
//! As in DynamoDB, a restored table keeps the indexes, the billing mode, the encryption and the
//! on-demand limits of its source, but none of its other settings (Developer Guide, "Restoring a
//! DynamoDB table").

use super::super::error::{ApiError, Result};
use super::super::input::Input;
use super::super::vectors;
use super::create::add;
use super::update::check_all_paid;
use crate::schema::{
    Subject, check_units, encrypt, keep_key, keep_limits, limit, no_match, projected, sorted,
    units_in,
};
use ringscope_engine::data::{IndexName, IndexSchema, TableSchema, TableSettings};
use ringscope_engine::sim::World;

/// Returns the schema of the new table. `restored`: the engine's default for it.
pub(in super::super) fn restored_schema(
    input: Input<'_>,
    source: &TableSchema,
    restored: TableSchema,
    world: &World,
) -> Result<TableSchema> {
    let throughput = new_throughput(input, source.settings.throughput)?;
    let settings = TableSettings { throughput, is_infrequent: false, ..restored.settings.clone() };
    let mut schema = TableSchema { settings, ..restored };
    keep_key(&source.settings, &mut schema.settings);
    if throughput.is_none() {
        keep_limits((&source.settings, Subject::Table), (&mut schema.settings, Subject::Table));
    }
    change_indexes(input, source, &mut schema)?;
    vectors::restore(input, source, &mut schema)?;
    limit(input.inside("OnDemandThroughputOverride"), &mut schema.settings, Subject::Table)?;
    encrypt(input.inside("SSESpecificationOverride"), &mut schema.settings)?;
    check_units(None, &schema, world)?;
    Ok(schema)
}

/// Returns the provisioned throughput of the new table; `None`: its capacity is on demand.
fn new_throughput(input: Input<'_>, before: Option<(u64, u64)>) -> Result<Option<(u64, u64)>> {
    let requested = units_in(input.inside("ProvisionedThroughputOverride"), "")?;
    let refuse = |why: &str| Err(ApiError::invalid_request(why));
    match (input.text("BillingModeOverride"), requested) {
        (Some("PROVISIONED"), None) => refuse(
            "Must override ProvisionedThroughput if BillingMode is overridden to PROVISIONED",
        ),
        (Some("PAY_PER_REQUEST"), None) => Ok(None),
        (mode, Some(_)) if mode != Some("PROVISIONED") && (mode.is_some() || before.is_none()) => {
            refuse("Cannot override ProvisionedThroughput unless BillingMode is PROVISIONED")
        }
        _ => Ok(requested.or(before)),
    }
}

/// Gives the new table the indexes in the request, if it has a list of them. Each must be an index of
/// the source, but can have another name.
fn change_indexes(input: Input<'_>, source: &TableSchema, schema: &mut TableSchema) -> Result<()> {
    let is_on_demand = schema.settings.throughput.is_none();
    let existing = std::mem::take(&mut schema.indexes);
    for (list, is_global) in
        [("LocalSecondaryIndexOverride", false), ("GlobalSecondaryIndexOverride", true)]
    {
        let of_kind = existing.iter().filter(|index| index.is_global() == is_global);
        let of_kind: Vec<&IndexSchema> = of_kind.collect();
        let chosen: Vec<(Option<Input<'_>>, &IndexSchema)> = match input.has(list) {
            false => of_kind.into_iter().map(|index| (None, index)).collect(),
            true => {
                let entry = input.structures(list);
                let entry = entry.map(|entry| Ok((Some(entry), matching(entry, &of_kind)?)));
                entry.collect::<Result<_>>()?
            }
        };
        for (entry, matched) in chosen {
            let mut index = matched.clone();
            if let Some(entry) = entry {
                index.name = IndexName::new(entry.required("IndexName"))?;
            }
            let units = entry.map(|entry| units_in(entry.inside("ProvisionedThroughput"), ""));
            let units = units.transpose()?.flatten();
            if is_on_demand && units.is_some() {
                return Err(ApiError::invalid(format!(
                    "ProvisionedThroughput should not be specified for index: {} when BillingMode is \
                     PAY_PER_REQUEST",
                    index.name
                )));
            }
            index.throughput = units.or(matched.throughput).filter(|_| !is_on_demand);
            let name = index.name.clone();
            add(index, &mut schema.indexes)?;
            let (from, to) = (Subject::Index(matched.name.as_str()), Subject::Index(name.as_str()));
            if is_on_demand && is_global {
                keep_limits((&source.settings, from), (&mut schema.settings, to));
            }
            limit(entry.and_then(|it| it.inside("OnDemandThroughput")), &mut schema.settings, to)?;
        }
    }
    if is_on_demand { Ok(()) } else { check_all_paid(schema) }
}

/// Returns the index with the keys and the projection that a request describes.
fn matching<'a>(entry: Input<'_>, existing: &[&'a IndexSchema]) -> Result<&'a IndexSchema> {
    let projection = sorted(projected(entry)?);
    let keys = |role: &'static str| {
        let of_role =
            entry.structures("KeySchema").filter(move |it| it.required("KeyType") == role);
        of_role.map(|it| it.required("AttributeName"))
    };
    let matched = existing.iter().find(|index| {
        keys("HASH").eq(index.partition.iter().map(|key| &*key.name))
            && keys("RANGE").eq(index.sort.iter().map(|key| &*key.name))
            && sorted(index.projection.clone()) == projection
    });
    matched.copied().ok_or_else(|| no_match(entry.required("IndexName")))
}
