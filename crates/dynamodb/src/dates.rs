//! Dates as responses show them: since 1970, or in the calendar of UTC.

use time::UtcDateTime;

use ringscope_engine::base::{Date, UNIX_EPOCH_S};

/// Converts to milliseconds since 1970.
pub(crate) fn unix_ms(instant: Date) -> u64 {
    UNIX_EPOCH_S * 1000 + instant.0 / 1000
}

/// Converts to microseconds since 1970.
pub(crate) fn unix_us(instant: Date) -> u64 {
    UNIX_EPOCH_S * 1_000_000 + instant.0
}

/// Returns the label of a stream: the time at which it was enabled, in UTC.
pub(crate) fn label(created: Date) -> String {
    let ms = unix_ms(created);
    format!("{}.{:03}", to_second(ms), ms % 1_000)
}

/// Returns a date as errors show it. Milliseconds are only there if they are not 0.
pub(crate) fn iso_date(unix_ms: u64) -> String {
    let ms = unix_ms % 1_000;
    let ms = if ms == 0 { String::new() } else { format!(".{ms:03}") };
    format!("{}{ms}Z", to_second(unix_ms))
}

fn to_second(unix_ms: u64) -> String {
    // The library ends with the year 9999, but a request can name any year. The calendar repeats
    // after 400 years.
    const CYCLE_S: u64 = {
        let Ok(end) = time::Date::from_ordinal_date(1970 + 400, 1) else { unreachable!() };
        end.midnight().as_utc().unix_timestamp().unsigned_abs()
    };
    let (cycles, seconds) = (unix_ms / 1_000 / CYCLE_S, unix_ms / 1_000 % CYCLE_S);
    // Without `expect`, which would add the library's error messages to the page.
    let Ok(time) = UtcDateTime::from_unix_timestamp(seconds.cast_signed()) else {
        unreachable!("it is before the year 2370")
    };
    let ((year, month, day), (hour, minute, second)) = (time.to_calendar_date(), time.as_hms());
    let (year, month) = (u64::from(year.unsigned_abs()) + 400 * cycles, u8::from(month));
    format!("{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn labels_are_dates() {
        const DAY_US: u64 = 86_400_000_000;
        for (us, expected) in [
            (0, "2026-01-01T00:00:00.000"),
            (1_234_567, "2026-01-01T00:00:01.234"),
            (59 * DAY_US - 1, "2026-02-28T23:59:59.999"),
            (59 * DAY_US, "2026-03-01T00:00:00.000"),
            ((365 + 365 + 59) * DAY_US, "2028-02-29T00:00:00.000"),
            ((365 + 365 + 366) * DAY_US, "2029-01-01T00:00:00.000"),
        ] {
            assert_eq!(label(Date(us)), expected);
        }
    }

    #[test]
    fn errors_show_dates_of_any_year() {
        assert_eq!(iso_date(0), "1970-01-01T00:00:00Z");
        assert_eq!(iso_date(253_402_300_799_999), "9999-12-31T23:59:59.999Z");
        assert_eq!(iso_date(253_402_300_800_000), "10000-01-01T00:00:00Z");
    }
}
