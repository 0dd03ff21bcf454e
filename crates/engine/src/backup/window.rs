//! The period that a table can be restored to.

use crate::base::{Date, Duration};
use crate::data::VersionRetention;

/// A day of virtual time, in microseconds.
const DAY_US: u64 = 86_400_000_000;

/// The longest time that replaced versions are kept (DynamoDB, "Point-in-time recovery").
pub const MOST_DAYS: u8 = 35;

/// How often versions from before the window are dropped.
const EACH: Duration = Duration(3_600_000_000);

/// Versions that were replaced before this time are no longer needed. It moves in steps of whole
/// hours, and is none in the first 35 days.
pub fn horizon(now: Date) -> Option<Date> {
    let begins = now.0.checked_sub(u64::from(MOST_DAYS) * DAY_US)?;
    let whole = begins / EACH.0 * EACH.0;
    (whole > 0).then_some(Date(whole))
}

/// The earliest time that a table can be restored to; none if point-in-time recovery is off.
pub fn earliest(recording: Option<VersionRetention>, now: Date) -> Option<Date> {
    let VersionRetention { since, days, .. } = recording?;
    let reach = u64::from(days?) * DAY_US;
    Some(since.max(Date(now.0.saturating_sub(reach))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_window_begins_when_recovery_is_switched_on_and_moves_after_its_length() {
        let day = |days: u64| Date(days * DAY_US);
        let recording = |days| Some(VersionRetention { since: day(1), days, ..Default::default() });
        assert_eq!(earliest(None, day(9)), None);
        assert_eq!(earliest(recording(None), day(9)), None);
        assert_eq!(earliest(recording(Some(7)), day(3)), Some(day(1)));
        assert_eq!(earliest(recording(Some(7)), day(9)), Some(day(2)));
        assert_eq!((horizon(day(35)), horizon(day(36))), (None, Some(day(1))));
    }
}
