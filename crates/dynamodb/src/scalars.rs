//! Null, flags, numbers and bytes in JSON, as DynamoDB reads and writes them.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;

use ringscope_engine::data::Json;

/// Returns the last member of this name, unless it is null.
pub(crate) fn present<'a, 'j>(
    members: &'a [(Box<str>, Json<'j>)],
    name: &str,
) -> Option<&'a Json<'j>> {
    let (_, value) = members.iter().rev().find(|(member, _)| **member == *name)?;
    (!matches!(value, Json::Null)).then_some(value)
}

/// The texts that a flag may be sent as, in upper or lower case.
const TRUE: [&str; 5] = ["true", "t", "yes", "y", "1"];
const FALSE: [&str; 5] = ["false", "f", "no", "n", "0"];

/// Returns the value of a flag, if it is one. DynamoDB accepts some texts as well.
pub(crate) fn truth(value: &Json<'_>) -> Option<bool> {
    match value {
        Json::Bool(value) => Some(*value),
        Json::String(text) => {
            let is_one = |words: [&str; 5]| words.iter().any(|it| it.eq_ignore_ascii_case(text));
            is_one(TRUE).then_some(true).or(is_one(FALSE).then_some(false))
        }
        _ => None,
    }
}

/// Rounds a number down, and limits it to the range of `i64`.
pub(crate) fn integer(digits: &str) -> i64 {
    let number = digits.parse::<ringscope_engine::data::Number>();
    let (negative, far) =
        (digits.starts_with('-'), if digits.starts_with('-') { i64::MIN } else { i64::MAX });
    let Ok(number) = number else {
        // A number that cannot be represented is too long, too large, or too close to zero. Only
        // the last has a negative exponent.
        let tiny = digits.contains("e-") || digits.contains("E-");
        return if tiny { 0 } else { far };
    };
    let text = number.to_string();
    let (whole, fraction) = text.split_once('.').unwrap_or((&text, ""));
    let whole = whole.parse::<i64>().unwrap_or(far);
    if negative && !fraction.is_empty() { whole.saturating_sub(1) } else { whole }
}

/// Converts seconds with decimals to microseconds. Smaller fractions are dropped.
pub(crate) fn microseconds(digits: &str) -> u64 {
    let text = digits.parse::<ringscope_engine::data::Number>().map(|number| number.to_string());
    let text = text.as_deref().unwrap_or(digits);
    let seconds = integer(digits);
    let Ok(whole) = u64::try_from(seconds) else { return 0 };
    let fraction = text.split_once('.').map_or("", |(_, fraction)| fraction);
    let micros = fraction.bytes().chain(std::iter::repeat(b'0')).take(6);
    let micros = micros.fold(0, |all, digit| 10 * all + u64::from(digit.saturating_sub(b'0')));
    whole.saturating_mul(1_000_000).saturating_add(micros)
}

/// Decodes Base64.
pub(crate) fn binary(text: &str) -> Option<Box<[u8]>> {
    BASE64.decode(text).ok().map(Vec::into_boxed_slice)
}

pub(crate) fn base64(bytes: &[u8]) -> String {
    BASE64.encode(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_floored_and_stay_in_range() {
        for (digits, whole) in [
            ("7", 7),
            ("-3", -3),
            ("1.9", 1),
            ("-1.5", -2),
            ("1e3", 1000),
            ("1e400", i64::MAX),
            ("-1e400", i64::MIN),
            ("1e-400", 0),
            ("99999999999999999999", i64::MAX),
        ] {
            assert_eq!(integer(digits), whole, "{digits}");
        }
    }

    #[test]
    fn times_are_read_in_microseconds() {
        for (digits, us) in [
            ("946684800", 946_684_800_000_000),
            ("9.466848005e8", 946_684_800_500_000),
            ("946684800.0000019", 946_684_800_000_001),
            ("0.25", 250_000),
            ("-1", 0),
            ("1e400", 9_223_372_036_854_775_807_000_000_u128.min(u64::MAX.into()) as u64),
        ] {
            assert_eq!(microseconds(digits), us, "{digits}");
        }
    }
}
