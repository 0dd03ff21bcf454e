//! The class of a table, its encryption, and the dates of changes to its billing.

use super::stored_settings::{Subject, store_setting, stored_setting};
use crate::Output;
use crate::arn::{ACCOUNT, REGION};
use crate::dates::unix_ms;
use crate::error::{ApiError, Result};
use crate::input::Input;
use crate::output::object;
use ringscope_engine::base::Date;
use ringscope_engine::data::TableSettings;

const CLASS: &str = "class";
const KEY: &str = "key";
const ON_DEMAND_SINCE: &str = "on-demand-since";
const RAISED: &str = "raised";
const LOWERED: &str = "lowered";

const DAY_MS: u64 = 86_400_000;

const STANDARD: &str = "STANDARD";
const INFREQUENT: &str = "STANDARD_INFREQUENT_ACCESS";

/// Stores `TableClass`. `now`: the date of the change, if the table exists already.
pub(crate) fn classify(
    input: Input<'_>,
    settings: &mut TableSettings,
    now: Option<Date>,
) -> Result<()> {
    let Some(class) = input.text("TableClass") else { return Ok(()) };
    if class != STANDARD && class != INFREQUENT {
        return Err(ApiError::validation(format!(
            "Invalid table-class parameter provided. Please try again with a valid table-class value: \
             [{STANDARD}, {INFREQUENT}]."
        )));
    }
    settings.is_infrequent = class == INFREQUENT;
    let value = match now {
        Some(now) => format!("{class} {}", unix_ms(now)),
        None => class.to_owned(),
    };
    store_setting(settings, CLASS, Subject::Table, Some(value));
    Ok(())
}

/// Describes `TableClassSummary`, if a request has set the class.
pub(crate) fn describe_class(settings: &TableSettings) -> Option<Output> {
    let stored = stored_setting(settings, CLASS, Subject::Table);
    let since = stored.and_then(|stored| stored.split(' ').nth(1)?.parse().ok());
    (stored.is_some() || settings.is_infrequent).then(|| {
        object([
            ("TableClass", Some(class_of(settings).into())),
            ("LastUpdateDateTime", since.map(Output::Thousandths)),
        ])
    })
}

pub(crate) fn class_of(settings: &TableSettings) -> &'static str {
    if settings.is_infrequent { INFREQUENT } else { STANDARD }
}

/// Stores `SSESpecification`. Nothing is encrypted here. DynamoDB's own keys, the default, are not
/// stored: descriptions do not show them.
pub(crate) fn encrypt(
    specification: Option<Input<'_>>,
    settings: &mut TableSettings,
) -> Result<()> {
    let Some(specification) = specification else { return Ok(()) };
    let (kind, id) = (specification.text("SSEType"), specification.text("KMSMasterKeyId"));
    let refuse = |message: &str| Err(ApiError::invalid(message));
    let key = match (specification.flag("Enabled").unwrap_or_default(), kind, id) {
        (_, Some("AES256"), _) => return refuse("SSEType AES256 is not supported"),
        (false, Some(_), _) => return refuse("SSEType can not be specified if Enabled is false"),
        (false, _, Some(_)) => {
            return refuse("KMSMasterKeyId can not be specified if Enabled is false");
        }
        (false, None, None) => None,
        (true, None, Some(_)) => {
            return refuse("SSEType KMS is required if KMSMasterKeyId is specified");
        }
        (true, _, Some(arn)) if arn.starts_with("arn:") => Some(arn.to_owned()),
        (true, _, id) => {
            let id = id.unwrap_or("00000000-0000-0000-0000-000000000000");
            Some(format!("arn:aws:kms:{REGION}:{ACCOUNT}:key/{id}"))
        }
    };
    store_setting(settings, KEY, Subject::Table, key);
    Ok(())
}

/// Takes over the key of another table.
pub(crate) fn keep_key(from: &TableSettings, to: &mut TableSettings) {
    store_setting(
        to,
        KEY,
        Subject::Table,
        stored_setting(from, KEY, Subject::Table).map(str::to_owned),
    );
}

/// Describes `SSEDescription`, if the table has a key of its own.
pub(crate) fn describe_encryption(settings: &TableSettings) -> Option<Output> {
    stored_setting(settings, KEY, Subject::Table).map(|key| {
        object([
            ("Status", Some("ENABLED".into())),
            ("SSEType", Some("KMS".into())),
            ("KMSMasterKeyArn", Some(Output::text(key))),
        ])
    })
}

/// Returns `SSESpecification` as a request sets it.
pub(crate) fn request_encryption(settings: &TableSettings) -> Option<Output> {
    stored_setting(settings, KEY, Subject::Table).map(|key| {
        object([
            ("Enabled", Some(Output::Bool(true))),
            ("SSEType", Some("KMS".into())),
            ("KMSMasterKeyId", Some(Output::text(key))),
        ])
    })
}

/// Provisioned read and write units per second, before and after a change; `None`: billed per
/// request.
type Payments = (Option<(u64, u64)>, Option<(u64, u64)>);

/// Records when the throughput or the billing mode of a table or an index changes.
pub(crate) fn note_payment(
    settings: &mut TableSettings,
    subject: Subject<'_>,
    (before, after): Payments,
    now: Date,
) {
    let ms = unix_ms(now);
    // A table that has been billed per request since its creation has no date for this mode yet.
    if before.is_none() && after.is_some() && matches!(subject, Subject::Table) {
        let since = stored_setting(settings, ON_DEMAND_SINCE, subject).map(str::to_owned);
        let since = since.unwrap_or_else(|| unix_ms(settings.created).to_string());
        store_setting(settings, ON_DEMAND_SINCE, subject, Some(since));
    }
    let ((read, write), new_units) = (before.unwrap_or_default(), after.unwrap_or_default());
    if before.is_some() && after.is_none() && matches!(subject, Subject::Table) {
        store_setting(settings, ON_DEMAND_SINCE, subject, Some(ms.to_string()));
    }
    if new_units.0 > read || new_units.1 > write {
        store_setting(settings, RAISED, subject, Some(ms.to_string()));
    }
    if new_units.0 < read || new_units.1 < write {
        let today = lowered(settings, subject, ms) + 1;
        store_setting(settings, LOWERED, subject, Some(format!("{ms} {today}")));
    }
}

/// Returns how often the throughput was lowered on the day of `ms`, in UTC.
fn lowered(settings: &TableSettings, subject: Subject<'_>, ms: u64) -> u64 {
    let mut numbers =
        stored_setting(settings, LOWERED, subject).unwrap_or_default().split(' ').map(str::parse);
    match (numbers.next(), numbers.next()) {
        (Some(Ok(last)), Some(Ok(times))) if last / DAY_MS == ms / DAY_MS => times,
        _ => 0,
    }
}

/// Describes `ProvisionedThroughput`, with the dates of its changes.
pub(crate) fn describe_payment(
    settings: &TableSettings,
    subject: Subject<'_>,
    paid: Option<(u64, u64)>,
    now: Date,
) -> Output {
    let (read, write) = paid.unwrap_or_default();
    let instant = |name| {
        let text = stored_setting(settings, name, subject)?.split(' ').next()?;
        text.parse().ok().map(Output::Thousandths)
    };
    object([
        ("LastIncreaseDateTime", instant(RAISED)),
        ("LastDecreaseDateTime", instant(LOWERED)),
        ("NumberOfDecreasesToday", Some(Output::Integer(lowered(settings, subject, unix_ms(now))))),
        ("ReadCapacityUnits", Some(Output::Integer(read))),
        ("WriteCapacityUnits", Some(Output::Integer(write))),
    ])
}

/// Describes `BillingModeSummary` of a table that is or was billed per request. `is_new`: it is
/// being created.
pub(crate) fn describe_billing(settings: &TableSettings, is_new: bool) -> Option<Output> {
    let since = stored_setting(settings, ON_DEMAND_SINCE, Subject::Table)
        .and_then(|since| since.parse().ok());
    let is_on_demand = settings.throughput.is_none();
    let since = since.or_else(|| is_on_demand.then(|| unix_ms(settings.created)));
    since.map(|since| {
        let mode = if is_on_demand { "PAY_PER_REQUEST" } else { "PROVISIONED" };
        let since = (!is_new).then_some(Output::Thousandths(since));
        object([("BillingMode", Some(mode.into())), ("LastUpdateToPayPerRequestDateTime", since)])
    })
}
