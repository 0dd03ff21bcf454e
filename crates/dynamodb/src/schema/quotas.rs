//! The provisioned throughput that a table and an account can have (Developer Guide, "Quotas"). The
//! units of a table include those of its global indexes.

use crate::arn::REGION;
use crate::error::{ApiError, ErrorName, Result};
use ringscope_engine::data::TableSchema;
use ringscope_engine::sim::World;

/// Maximum number of read units, and of write units, of one table and of all tables together.
pub(crate) const MAX_OF_TABLE: u64 = 40_000;
pub(crate) const MAX_OF_ACCOUNT: u64 = 80_000;

const REFER: &str = "Refer to the Amazon DynamoDB Developer Guide for current limits and how to request higher limits.";

/// Read and write units per second.
type Units = [u64; 2];

const NAMES: [&str; 2] = ["ReadCapacityUnits", "WriteCapacityUnits"];

fn units_of(schema: &TableSchema) -> Units {
    let of_indexes = schema.indexes.iter().map(|index| index.throughput);
    let all = of_indexes.chain([schema.settings.throughput]).flatten();
    all.fold([0, 0], |[reads, writes], (read, write)| {
        [reads.saturating_add(read), writes.saturating_add(write)]
    })
}

/// Refuses a table with more units than it or the account can have. `before`: the present table, if
/// this one replaces it. It may have too many units already, and keep or lower them.
pub(crate) fn check_units(
    before: Option<&TableSchema>,
    after: &TableSchema,
    world: &World,
) -> Result<()> {
    let (current, requested) = (before.map_or([0, 0], units_of), units_of(after));
    if requested == [0, 0] {
        return Ok(());
    }
    let reserved = world.tables().map(units_of);
    let reserved: Units = reserved
        .fold([0, 0], |sum, units| [0, 1].map(|at: usize| sum[at].saturating_add(units[at])));
    for at in [0, 1].into_iter().filter(|at| requested[*at] > current[*at]) {
        let (of_table, of_account) = (
            check_table(NAMES[at], before, after, at, requested[at]),
            check_account(NAMES[at], reserved[at], before.map(|_| current[at]), requested[at]),
        );
        // DynamoDB reports the quota of the account first for a new table, and last for a change.
        match before {
            None => of_account.and(of_table)?,
            Some(_) => of_table.and(of_account)?,
        }
    }
    Ok(())
}

fn exceeded(message: String) -> ApiError {
    ApiError::new(ErrorName::LimitExceeded, message)
}

fn check_table(
    name: &str,
    before: Option<&TableSchema>,
    after: &TableSchema,
    at: usize,
    requested: u64,
) -> Result<()> {
    let unit = |(read, write): (u64, u64)| [read, write][at];
    for index in &after.indexes {
        let existing = before.and_then(|schema| schema.index(&index.name));
        let (units, current) =
            (index.throughput.map_or(0, unit), existing.and_then(|it| it.throughput));
        if units > MAX_OF_TABLE.max(current.map_or(0, unit)) {
            return Err(exceeded(format!(
                "The requested {name} for index {}, {units}, is above the per index maximum for the \
                 account in {REGION}. Per index maximum: {MAX_OF_TABLE}. {REFER}",
                index.name
            )));
        }
    }
    match requested > MAX_OF_TABLE {
        true => Err(exceeded(format!(
            "The requested {name}, {requested}, is above the per table maximum for the account in \
             {REGION}. Per table maximum: {MAX_OF_TABLE}. {REFER}"
        ))),
        false => Ok(()),
    }
}

/// `current`: the units that the table has now, if it exists.
fn check_account(name: &str, reserved: u64, current: Option<u64>, requested: u64) -> Result<()> {
    let others = reserved.saturating_sub(current.unwrap_or(0));
    if others.saturating_add(requested) <= MAX_OF_ACCOUNT {
        return Ok(());
    }
    let current = current.map_or(String::new(), |current| {
        format!("Current {name} provisioned for the table and indexes: {current}. ")
    });
    Err(exceeded(format!(
        "This request would have caused the {name} limit to be exceeded for the account in {REGION}. \
         Current {name} reserved by the account: {reserved}. Limit: {MAX_OF_ACCOUNT}. {current}Requested: \
         {requested}. {REFER}"
    )))
}
