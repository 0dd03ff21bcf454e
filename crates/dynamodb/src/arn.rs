//! Amazon Resource Names (ARNs) of tables. A request may use one wherever it names a table.
//!
//! ```text
//!  "TableName": "arn:aws:dynamodb:us-east-1:000000000000:table/Airports"   request
//!  "TableName": "Airports"                                                 as it is parsed
//!  {"ConsumedCapacity": {"TableName": "arn:…"}}                            response
//! ```
//!
//! A response names a table as its request did (API Reference, "ConsumedCapacity" and
//! "BatchGetItem").
//!
//! Every region and account has the same tables. Internally, all names belong to one region;
//! [`Output::in_region`] converts those in a response to the client's region.

use super::{ApiError, Output};
use ringscope_engine::data::{IndexName, Json, TableName, TableSchema};

/// The region of all names, unless the client uses another one.
pub const REGION: &str = "us-east-1";
pub(super) const ACCOUNT: &str = "000000000000";

pub(super) fn arn(table: &TableName) -> String {
    format!("arn:aws:dynamodb:{REGION}:{ACCOUNT}:table/{table}")
}

pub(super) fn index_arn(schema: &TableSchema, index: &IndexName) -> String {
    format!("{}/index/{index}", arn(&schema.name))
}

/// Returns the table in an ARN: that of a table, or of something that belongs to one, such as a
/// stream.
pub(super) fn table_of_arn(resource: &str) -> Option<TableName> {
    let parts = resource.strip_prefix("arn:aws:dynamodb:")?.strip_prefix(REGION)?;
    let name = parts.strip_prefix(':')?.strip_prefix(ACCOUNT)?.strip_prefix(":table/")?;
    TableName::new(name.split('/').next()?).ok()
}

/// Replaces the region and the account in an ARN by the internal ones. Returns `None` if it is not
/// an ARN of DynamoDB.
fn in_one_region(name: &str) -> Option<String> {
    let parts: Vec<&str> = name.strip_prefix("arn:")?.splitn(5, ':').collect();
    let [partition, "dynamodb", region, account, resource] = parts[..] else { return None };
    let is_known = partition.starts_with("aws")
        && is_region(region)
        && account.len() == ACCOUNT.len()
        && account.bytes().all(|digit| digit.is_ascii_digit());
    is_known.then(|| format!("arn:aws:dynamodb:{REGION}:{ACCOUNT}:{resource}"))
}

/// Whether a text can be the name of a region, such as `eu-central-1`.
pub fn is_region(text: &str) -> bool {
    let is_part = |c: u8| c.is_ascii_lowercase() || c.is_ascii_digit() || c == b'-';
    (1..=32).contains(&text.len()) && text.bytes().all(is_part)
}

/// Refuses a request that names a table by an ARN of another region than the client's.
///
/// # Errors
/// If it does.
pub fn check_region(body: &str, region: &str) -> Result<(), ApiError> {
    if !body.contains("arn:") || !is_region(region) {
        return Ok(());
    }
    let Ok(mut request) = crate::input::read(body) else { return Ok(()) };
    let mut foreign = None;
    visit_names(&mut request, &mut |member, text| {
        // A restore may read from another region.
        let is_local = ["TableName", "TableArn", "ResourceArn", "StreamArn"].contains(&member);
        if is_local && in_one_region(text).is_some() && text.split(':').nth(3) != Some(region) {
            foreign.get_or_insert_with(|| format!("Invalid AWS region in '{text}'"));
        }
    });
    foreign.map_or(Ok(()), |message| Err(ApiError::validation(message).with_constraint_prefix()))
}

/// Visits each ARN and each name of a table in a request, with the name of its member: at its top, in
/// the map of a batch, and in the parts of a transaction.
fn visit_names(request: &mut Json<'_>, visit: &mut impl FnMut(&str, &mut Box<str>)) {
    let Json::Object(members) = request else { return };
    for (name, value) in members {
        match (&**name, value) {
            ("RequestItems", Json::Object(tables)) => {
                tables.iter_mut().for_each(|(table, _)| visit("TableName", table));
            }
            ("TransactItems", Json::Array(parts)) => {
                parts.iter_mut().for_each(|part| visit_names(part, visit));
            }
            ("ConditionCheck" | "Delete" | "Get" | "Put" | "Update", part) => {
                visit_names(part, visit)
            }
            (name, Json::String(text)) if name == "TableName" || name.ends_with("Arn") => {
                visit(name, text)
            }
            _ => {}
        }
    }
}

impl Output {
    /// Returns the response with its ARNs in this region. If `region` cannot be a region, nothing
    /// changes.
    pub fn in_region(mut self, region: &str) -> Self {
        if region != REGION && is_region(region) {
            self.move_to(region);
        }
        self
    }

    fn move_to(&mut self, region: &str) {
        match self {
            Self::List(all) => all.iter_mut().for_each(|one| one.move_to(region)),
            Self::Object(members) => {
                for (name, value) in members {
                    match value {
                        Self::Text(text) if name == "awsRegion" => *text = region.to_owned().into(),
                        Self::Text(text)
                            if name.ends_with("Arn") && name != "ReplicaArn"
                                || name == "resource" =>
                        {
                            *text = moved(text, region).into();
                        }
                        value => value.move_to(region),
                    }
                }
            }
            _ => {}
        }
    }
}

impl ApiError {
    /// Returns the error with its ARNs, and the account that it names, in this region.
    pub fn in_region(mut self, region: &str) -> Self {
        if region != REGION && is_region(region) {
            self.reasons.iter_mut().for_each(|reasons| reasons.move_to(region));
            self.message = moved(&self.message, region);
            for before in ["the account in ", "the account in region "] {
                let (own, other) = (format!("{before}{REGION}"), format!("{before}{region}"));
                self.message = self.message.replace(&own, &other);
            }
        }
        self
    }
}

/// Returns the second part of the ARNs in a region, as botocore's `partitions.json` has it.
fn partition_of(region: &str) -> &'static str {
    const BY_PREFIX: [(&str, &str); 7] = [
        ("cn-", "aws-cn"),
        ("eu-isoe-", "aws-iso-e"),
        ("eusc-", "aws-eusc"),
        ("us-gov-", "aws-us-gov"),
        ("us-iso-", "aws-iso"),
        ("us-isob-", "aws-iso-b"),
        ("us-isof-", "aws-iso-f"),
    ];
    let found = BY_PREFIX.iter().find(|(prefix, _)| region.starts_with(prefix));
    found.map_or("aws", |(_, partition)| partition)
}

/// Moves the cluster's own ARNs to a region. Those of Kinesis data streams stay as they were sent.
fn moved(text: &str, region: &str) -> String {
    let partition = partition_of(region);
    let regional = ["dynamodb", "kms", "logs"].map(|service| (service, REGION, region));
    regional.into_iter().chain([("iam", "", "")]).fold(
        text.to_owned(),
        |text, (service, from, to)| {
            let own = format!("arn:aws:{service}:{from}:{ACCOUNT}:");
            text.replace(&own, &format!("arn:{partition}:{service}:{to}:{ACCOUNT}:"))
        },
    )
}

/// The tables that a request names by their ARNs, and these ARNs.
#[derive(Default)]
pub(super) struct TableArns(Vec<(TableName, Box<str>)>);

impl TableArns {
    /// Replaces the ARNs of tables in a request by plain names, and other ARNs by the internal ones.
    pub fn take_from(request: &mut Json<'_>) -> Self {
        let mut called = Self::default();
        visit_names(request, &mut |member, text| {
            if member == "TableName" {
                called.simplify(text);
            } else if let Some(known) = in_one_region(text) {
                *text = known.into();
            }
        });
        called
    }

    fn simplify(&mut self, text: &mut Box<str>) {
        let Some(known) = in_one_region(text) else { return };
        // Only the ARN of a table itself can stand for its name, not that of an index or a stream.
        let Some(table) = table_of_arn(&known).filter(|table| arn(table) == known) else { return };
        let called = std::mem::replace(text, table.as_str().into());
        self.0.push((table, called));
    }

    /// Returns the ARN by which the request named this table.
    fn name(&self, name: &str) -> Option<String> {
        let (_, called) = self.0.iter().find(|(table, _)| table.as_str() == name)?;
        Some(called.to_string())
    }

    /// Puts the ARNs back into the response.
    pub fn restore(&self, mut response: Output) -> Output {
        let Output::Object(members) = &mut response else { return response };
        if self.0.is_empty() {
            return response;
        }
        for (part, value) in members {
            match (&**part, value) {
                ("ConsumedCapacity", Output::List(all)) => {
                    all.iter_mut().for_each(|one| self.restore_name(one));
                }
                ("ConsumedCapacity", one) => self.restore_name(one),
                (
                    "Responses" | "UnprocessedKeys" | "UnprocessedItems" | "ItemCollectionMetrics",
                    Output::Object(tables),
                ) => {
                    for (name, _) in tables {
                        if let Some(arn) = self.name(name) {
                            *name = arn.into();
                        }
                    }
                }
                _ => {}
            }
        }
        response
    }

    fn restore_name(&self, consumed: &mut Output) {
        let Output::Object(members) = consumed else { return };
        for (name, value) in members {
            if let ("TableName", Output::Text(text)) = (&**name, value)
                && let Some(arn) = self.name(text)
            {
                *text = arn.into();
            }
        }
    }
}
