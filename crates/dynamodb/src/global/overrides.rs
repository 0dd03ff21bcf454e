//! The settings in which one region of a global table differs from the others. They are stored and
//! described, as settings of the table whose names begin with the region:
//!
//! ```text
//!  aws:eu-west-1.class          STANDARD_INFREQUENT_ACCESS
//!  aws:eu-west-1.key            arn:aws:kms:…
//!  aws:eu-west-1.reads/by-year  10 -      provisioned read units, and the on-demand limit
//! ```

use super::super::Output;
use super::super::error::{ApiError, Result};
use super::super::input::Input;
use super::super::output::object;
use crate::schema::{Subject, pair, store_pair, store_setting, stored_setting};
use ringscope_engine::base::Region;
use ringscope_engine::data::{TableSchema, TableSettings};

const PROTECTION: &str = "disassociation-protection";
const MEMBERS: [&str; 5] = [
    "KMSMasterKeyId",
    "ProvisionedThroughputOverride",
    "OnDemandThroughputOverride",
    "GlobalSecondaryIndexes",
    "TableClassOverride",
];

/// Returns the name of a region's setting.
pub(super) fn setting(region: Region, name: &str) -> String {
    format!("{region}.{name}")
}

pub(super) fn has_any(action: Input<'_>) -> bool {
    MEMBERS.iter().any(|name| action.has(name))
}

/// Stores the settings in a `Create` or `Update` action. Those of unknown indexes are ignored.
pub(super) fn store(action: Input<'_>, region: Region, schema: &mut TableSchema) -> Result<()> {
    let settings = &mut schema.settings;
    for (member, name) in [("KMSMasterKeyId", "key"), ("TableClassOverride", "class")] {
        if let Some(value) = action.text(member) {
            store_setting(settings, &setting(region, name), Subject::Table, Some(value.to_owned()));
        }
    }
    store_reads(action, region, Subject::Table, settings)?;
    for index in action.structures("GlobalSecondaryIndexes") {
        let name = index.required("IndexName");
        if schema.indexes.iter().any(|it| it.is_global() && it.name.as_str() == name) {
            store_reads(index, region, Subject::Index(name), settings)?;
        }
    }
    Ok(())
}

fn store_reads(
    input: Input<'_>,
    region: Region,
    subject: Subject<'_>,
    settings: &mut TableSettings,
) -> Result<()> {
    let (name, is_provisioned) = (setting(region, "reads"), settings.throughput.is_some());
    let read = |member: &str, field: &str, fits: bool, before: Option<u64>| {
        let units = input.inside(member).and_then(|it| it.integer(field));
        match units {
            None => Ok(before),
            Some(_) if !fits => Err(ApiError::invalid(format!(
                "{member} cannot be specified with the BillingMode of this table"
            ))),
            // -1 removes an on-demand limit.
            Some(units) => Ok(u64::try_from(units).ok()),
        }
    };
    let before = pair(settings, &name, subject);
    let units = (
        read("ProvisionedThroughputOverride", "ReadCapacityUnits", is_provisioned, before.0)?,
        read("OnDemandThroughputOverride", "MaxReadRequestUnits", !is_provisioned, before.1)?,
    );
    store_pair(settings, &name, subject, units);
    Ok(())
}

/// Stores `DisassociationProtectionEnabled`, which is true by default.
pub(super) fn protect(region: Region, is_protected: bool, settings: &mut TableSettings) {
    let value = (!is_protected).then(|| "off".to_owned());
    store_setting(settings, &setting(region, PROTECTION), Subject::Table, value);
}

pub(super) fn is_protected(region: Region, settings: &TableSettings) -> bool {
    stored_setting(settings, &setting(region, PROTECTION), Subject::Table).is_none()
}

/// Removes all settings of a region.
pub(super) fn remove(region: Region, settings: &mut TableSettings) {
    let prefix = format!("aws:{}", setting(region, ""));
    settings.tags.retain(|(key, _)| !key.starts_with(&prefix));
}

/// Returns the members of a replica's description.
pub(super) fn describe(
    region: Region,
    schema: &TableSchema,
) -> impl Iterator<Item = (&'static str, Option<Output>)> {
    let text = |name| {
        stored_setting(&schema.settings, &setting(region, name), Subject::Table).map(Output::text)
    };
    let reads = |subject: Subject<'_>| {
        let (provisioned, most) = pair(&schema.settings, &setting(region, "reads"), subject);
        let is_provisioned = schema.settings.throughput.is_some();
        let units =
            |name, units: Option<u64>| Some(object([(name, Some(Output::Integer(units?)))]));
        [
            (
                "ProvisionedThroughputOverride",
                units("ReadCapacityUnits", provisioned.filter(|_| is_provisioned)),
            ),
            (
                "OnDemandThroughputOverride",
                units("MaxReadRequestUnits", most.filter(|_| !is_provisioned)),
            ),
        ]
    };
    let indexes = schema.indexes.iter().filter(|index| index.is_global()).map(|index| {
        let name = index.name.as_str();
        let own = [("IndexName", Some(Output::text(name)))];
        object(own.into_iter().chain(reads(Subject::Index(name))))
    });
    let indexes: Vec<Output> = indexes.collect();
    let class = text("class").map(|class| object([("TableClass", Some(class))]));
    [("KMSMasterKeyId", text("key"))].into_iter().chain(reads(Subject::Table)).chain([
        ("GlobalSecondaryIndexes", (!indexes.is_empty()).then_some(Output::List(indexes))),
        ("ReplicaTableClassSummary", class),
    ])
}
