//! Changes of a table that AWS allows only now and then.
//!
//! | change | allowed | source |
//! |---|---|---|
//! | TTL on or off | once an hour | API Reference, "UpdateTimeToLive" |
//! | from provisioned to on-demand | four times in 24 hours | Developer Guide, "Considerations when switching capacity modes" |

use std::collections::BTreeMap;

use super::TableRequest;
use ringscope_dynamodb::{ApiError, ErrorName};
use ringscope_engine::base::{Date, Duration};

const HOUR_MS: u64 = 3_600_000;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Change {
    Ttl,
    ToOnDemand,
}

impl Change {
    fn of(request: &TableRequest) -> Option<Self> {
        let billing = request.before.as_ref().and_then(|table| table.get("BillingModeSummary"));
        let billing = billing.and_then(|summary| summary.get("BillingMode"));
        let is_switch = request.body["BillingMode"] == "PAY_PER_REQUEST"
            && billing != Some(&"PAY_PER_REQUEST".into());
        match &*request.operation {
            "UpdateTimeToLive" => Some(Self::Ttl),
            "UpdateTable" if is_switch => Some(Self::ToOnDemand),
            _ => None,
        }
    }

    /// Returns how many such changes a table can have, and in which span of time.
    fn limit(self) -> (usize, Duration) {
        match self {
            Self::Ttl => (1, Duration::from_ms(HOUR_MS)),
            Self::ToOnDemand => (4, Duration::from_ms(24 * HOUR_MS)),
        }
    }

    fn refusal(self) -> ApiError {
        match self {
            Self::Ttl => ApiError::validation(
                "Time to live has been modified multiple times within a fixed interval",
            ),
            // AWS's wording is known only from the time when it allowed one switch a day.
            Self::ToOnDemand => ApiError::new(
                ErrorName::LimitExceeded,
                "Subscriber limit exceeded: Update to PayPerRequest mode are limited to 4 times in \
                 1 day(s).",
            ),
        }
    }
}

/// The dates of recent changes, by table.
#[derive(Default)]
pub struct WaitingTimes(BTreeMap<(String, Change), Vec<Date>>);

impl WaitingTimes {
    /// Refuses a change that comes too early.
    pub fn admit(&mut self, request: &TableRequest, date: Date) -> Result<(), ApiError> {
        let Some((table, change)) = request.tables.first().zip(Change::of(request)) else {
            return Ok(());
        };
        let Some(dates) = self.0.get_mut(&(table.clone(), change)) else { return Ok(()) };
        let (count, span) = change.limit();
        dates.retain(|changed| *changed + span > date);
        if dates.len() < count { Ok(()) } else { Err(change.refusal()) }
    }

    /// Notes a request about this table that has succeeded.
    pub fn note(&mut self, table: &str, request: &TableRequest, date: Date) {
        if let Some(change) = Change::of(request) {
            self.0.entry((table.to_owned(), change)).or_default().push(date);
        } else if request.operation == "DeleteTable" {
            self.0.retain(|(other, _), _| other != table);
        }
    }
}
