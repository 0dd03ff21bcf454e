//! Converts the properties of a table in a template into requests (CloudFormation Template Reference,
//! `AWS::DynamoDB::Table` and `AWS::DynamoDB::GlobalTable`; SAM's `AWS::Serverless::SimpleTable`).

use serde_json::{Map, Value, json};

use super::super::table::{Cluster, Request, Table};
use super::resolve::Resolver;
use ringscope_engine::base::{Error, Region, Result};
use ringscope_engine::data::TableSchema;

const SIMPLE: &str = "AWS::Serverless::SimpleTable";
pub const TABLES: [&str; 3] = ["AWS::DynamoDB::Table", "AWS::DynamoDB::GlobalTable", SIMPLE];
/// The resource by which CDK adds a replica to an `AWS::DynamoDB::Table`.
pub const REPLICA: &str = "Custom::DynamoDBReplica";

/// Properties that need other services of AWS, in tables, indexes and replicas.
pub const LEFT_OUT: [&str; 4] = [
    "ContributorInsightsSpecification",
    "ImportSourceSpecification",
    "KinesisStreamSpecification",
    "ResourcePolicy",
];
/// Properties that are left out if they cannot be resolved, as reads and writes do not depend on them.
pub const OPTIONAL: [&str; 5] = [
    "DeletionProtectionEnabled",
    "PointInTimeRecoverySpecification",
    "SSESpecification",
    "TableClass",
    "Tags",
];
/// Properties that CreateTable has too.
const OF_CREATION: &str = "AttributeDefinitions BillingMode DeletionProtectionEnabled \
    GlobalSecondaryIndexes KeySchema LocalSecondaryIndexes OnDemandThroughput ProvisionedThroughput \
    SSESpecification StreamSpecification TableClass TableName Tags VectorIndexes WarmThroughput";
const INDEXES: &str = "GlobalSecondaryIndexes";

type Properties = Map<String, Value>;

/// Converts a scalar to the type that the API has for a property of this name.
pub fn typed(name: &str, value: Value) -> Value {
    let text = match &value {
        Value::String(text) => text.clone(),
        Value::Bool(_) | Value::Number(_) => value.to_string(),
        _ => return value,
    };
    let ends = |endings: &[&str]| endings.iter().any(|it| name.ends_with(it));
    match (text.trim_end_matches(".0").parse::<i64>(), &*text.to_lowercase()) {
        (Ok(number), _) if ends(&["Units", "Capacity", "PerSecond", "InDays", "Dimensions"]) => {
            number.into()
        }
        (_, "true" | "yes" | "on") if ends(&["Enabled"]) => true.into(),
        (_, "false" | "no" | "off") if ends(&["Enabled"]) => false.into(),
        _ => text.into(),
    }
}

/// Reads the table with this logical ID. Returns `None` if its condition is false.
pub fn table(id: &str, resolver: &mut Resolver<'_>) -> Result<Option<Table>> {
    let resource = &resolver.template["Resources"][id];
    if !resolver.exists(resource)? {
        return Ok(None);
    }
    let mut written = object(resource["Properties"].clone());
    written.insert("TableName".into(), json!({ "Ref": id }));
    if resource["Type"] == SIMPLE {
        let mut globals = object(resolver.template["Globals"]["SimpleTable"].clone());
        merge(&mut globals, written);
        written = globals;
    }
    let mut table = object(resolver.value(&written.into())?);
    if resource["Type"] == SIMPLE {
        expand_simple(&mut table);
    }
    let name = table.get("TableName").cloned().unwrap_or_default();
    let replications = replicate(id, &name, &mut table, resolver)?;
    let mut settings = Vec::new();
    for (operation, property, switch) in [
        ("UpdateTimeToLive", "TimeToLiveSpecification", "Enabled"),
        (
            "UpdateContinuousBackups",
            "PointInTimeRecoverySpecification",
            "PointInTimeRecoveryEnabled",
        ),
    ] {
        if let Some(setting) = table.remove(property).filter(|it| it[switch] != false) {
            settings.push(Request::new(operation, json!({ "TableName": name, property: setting })));
        }
    }
    settings.extend(replications);
    let mut cluster = Cluster::for_checks()?;
    cluster.send(&Request::new("CreateTable", creation(table, resolver)))?;
    let schema = cluster.0.tables().next().expect("it was created").clone();
    settings.iter().try_for_each(|request| cluster.send(request))?;
    let expiry = cluster.0.table(&schema.name).and_then(|it| it.expiry.clone());
    Ok(Some(Table { schema: TableSchema { expiry, ..schema }, settings }))
}

/// Returns the input of CreateTable.
fn creation(mut table: Properties, resolver: &mut Resolver<'_>) -> Value {
    let is_on_demand = table.get("BillingMode").is_some_and(|it| it == "PAY_PER_REQUEST");
    let mut convert = |it: &mut Properties| {
        if convert_capacity(it) {
            resolver.left_out.insert("auto scaling (the capacity is its minimum)".into());
        }
        if is_on_demand && it.remove("ProvisionedThroughput").is_some() {
            resolver.left_out.insert("ProvisionedThroughput (the table is on demand)".into());
        }
    };
    convert(&mut table);
    indexes(&mut table).for_each(convert);
    if let Some(stream) = table.get_mut("StreamSpecification") {
        *stream = json!({ "StreamEnabled": true, "StreamViewType": stream["StreamViewType"] });
    }
    if let Some(it) = table.remove("SSESpecification").filter(|it| it["SSEEnabled"] == true) {
        let encryption =
            json!({ "Enabled": true, "SSEType": "KMS", "KMSMasterKeyId": it["KMSMasterKeyId"] });
        table.insert("SSESpecification".into(), encryption);
    }
    let is_known = |name: &String| OF_CREATION.split(' ').any(|it| it == name);
    resolver.left_out.extend(table.keys().filter(|it| !is_known(it)).cloned());
    table.retain(|name, _| is_known(name));
    table.into()
}

/// Gives a simple table the properties of the table that SAM makes of it.
fn expand_simple(table: &mut Properties) {
    let key = table.remove("PrimaryKey").unwrap_or(json!({ "Name": "id", "Type": "String" }));
    let kinds = [("String", "S"), ("Number", "N"), ("Binary", "B")];
    let kind = kinds.into_iter().find(|(word, _)| key["Type"] == *word);
    let kind = kind.map_or(key["Type"].clone(), |(_, letter)| letter.into());
    let tags = table.remove("Tags").map(|tags| {
        let tag = |(key, value)| json!({ "Key": key, "Value": typed("Value", value) });
        object(tags).into_iter().map(tag).collect::<Value>()
    });
    let is_provisioned = table.contains_key("ProvisionedThroughput");
    table.extend(object(json!({
        "AttributeDefinitions": [{ "AttributeName": key["Name"], "AttributeType": kind }],
        "KeySchema": [{ "AttributeName": key["Name"], "KeyType": "HASH" }],
        "BillingMode": if is_provisioned { "PROVISIONED" } else { "PAY_PER_REQUEST" },
        "Tags": tags,
    })));
}

/// Returns the requests that add the replicas of a table. The replica in the stack's region, or else
/// the first one, is the home: `table` gets its settings.
fn replicate(
    id: &str,
    name: &Value,
    table: &mut Properties,
    resolver: &mut Resolver<'_>,
) -> Result<Vec<Request>> {
    let mut replicas =
        table.remove("Replicas").and_then(|it| it.as_array().cloned()).unwrap_or_default();
    let own = resolver.reference("AWS::Region")?;
    for (_, other) in resolver.resources().filter(|(_, it)| it["Type"] == REPLICA) {
        if other["Properties"]["TableName"]["Ref"] == id && resolver.exists(other)? {
            let regions = [own.clone(), resolver.value(&other["Properties"]["Region"])?];
            if regions[0] == regions[1] {
                resolver
                    .left_out
                    .insert(format!("the replica in {own} (that is the region of the stack)"));
            }
            for region in regions {
                if replicas.iter().all(|it| it["Region"] != region) {
                    replicas.push(json!({ "Region": region }));
                }
            }
        }
    }
    let (consistency, witnesses) =
        (table.remove("MultiRegionConsistency"), table.remove("GlobalTableWitnesses"));
    if replicas.is_empty() {
        return Ok(Vec::new());
    }
    let mut first =
        object(replicas.remove(replicas.iter().position(|it| it["Region"] == own).unwrap_or(0)));
    let region = first.remove("Region").unwrap_or_default();
    let mut create = |replica| json!({ "Create": overrides(object(replica), &first, resolver) });
    let updates: Vec<Value> = replicas.into_iter().map(&mut create).collect();
    merge(table, first);
    let witness = |it: &Value| json!([{ "Create": { "RegionName": it[0]["Region"] } }]);
    // A strongly consistent table gets all its regions at once, and any other one by one.
    let bodies = match consistency.is_some_and(|it| it == "STRONG") {
        true => vec![json!({
            "TableName": name,
            "ReplicaUpdates": updates,
            "MultiRegionConsistency": "STRONG",
            "GlobalTableWitnessUpdates": witnesses.as_ref().map(witness),
        })],
        false => {
            updates.iter().map(|it| json!({ "TableName": name, "ReplicaUpdates": [it] })).collect()
        }
    };
    let home = region.as_str().and_then(Region::named);
    if home.is_none() && !bodies.is_empty() {
        return Err(Error::invalid(format!("global tables have no region {region}")));
    }
    Ok(bodies.iter().map(|body| Request { home, ..Request::new("UpdateTable", body) }).collect())
}

/// Converts the settings of a replica, or of one of its indexes, to those of `ReplicaUpdates`.
fn overrides(mut replica: Properties, home: &Properties, resolver: &mut Resolver<'_>) -> Value {
    convert_capacity(&mut replica);
    let mut converted = Map::new();
    for (name, value) in replica {
        let (name, value) = match (&*name, value) {
            ("Region", region) => ("RegionName".into(), region),
            ("IndexName", index) => (name, index),
            ("ProvisionedThroughput" | "OnDemandThroughput" | "TableClass", it) => {
                (name + "Override", it)
            }
            ("SSESpecification", it) => ("KMSMasterKeyId".into(), it["KMSMasterKeyId"].clone()),
            (INDEXES, Value::Array(all)) => {
                (name, all.into_iter().map(|it| overrides(object(it), home, resolver)).collect())
            }
            // The other settings are the same in all regions.
            (_, value) => {
                if home.get(&name) != Some(&value) {
                    resolver.left_out.insert(format!("{name} of single replicas"));
                }
                continue;
            }
        };
        converted.insert(name, value);
    }
    converted.into()
}

/// Converts the capacity of a global table, of a replica or of an index to that of an ordinary one.
/// Returns whether it has auto scaling.
fn convert_capacity(it: &mut Properties) -> bool {
    let mut is_scaled = false;
    for kind in ["Read", "Write"] {
        if let Some(settings) = it.remove(&format!("{kind}ProvisionedThroughputSettings")) {
            let (units, scaling) =
                (format!("{kind}CapacityUnits"), format!("{kind}CapacityAutoScalingSettings"));
            is_scaled |= settings.get(&scaling).is_some();
            let value = settings.get(&units).unwrap_or(&settings[&scaling]["MinCapacity"]);
            merge(it, object(json!({ "ProvisionedThroughput": { units: value } })));
        }
        if let Some(limit) = it.remove(&format!("{kind}OnDemandThroughputSettings")) {
            merge(it, object(json!({ "OnDemandThroughput": limit })));
        }
    }
    is_scaled
}

/// Adds properties to others, at all levels. Global indexes with the same name are merged too.
fn merge(into: &mut Properties, from: Properties) {
    for (name, value) in from {
        match (into.get_mut(&name), value) {
            (Some(Value::Object(into)), Value::Object(from)) => merge(into, from),
            (Some(_), Value::Array(all)) if name == INDEXES => {
                for from in all {
                    let same =
                        indexes(into).find(|it| it.get("IndexName") == from.get("IndexName"));
                    same.into_iter().for_each(|into| merge(into, object(from.clone())));
                }
            }
            (_, value) => drop(into.insert(name, value)),
        }
    }
}

fn indexes(table: &mut Properties) -> impl Iterator<Item = &mut Properties> {
    let all = table.get_mut(INDEXES).and_then(Value::as_array_mut);
    all.into_iter().flatten().filter_map(Value::as_object_mut)
}

fn object(value: Value) -> Properties {
    if let Value::Object(members) = value { members } else { Map::new() }
}
