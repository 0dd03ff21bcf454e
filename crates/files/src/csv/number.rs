//! Numbers as spreadsheets write them: `1,234.5`, `1.234,5` or `1 234,5`.
//!
//! The meaning of a text such as `1,234` depends on the country. [`Decimal`] sets it for a whole
//! file: the user has chosen it, or other numbers of the file show it. Otherwise such a text is
//! refused.

use crate::options::Decimal;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::Number;

/// Parses a number.
///
/// # Errors
/// If the text is not a number, or its meaning depends on the country.
pub fn number(text: &str, decimal: Option<Decimal>) -> Result<Number> {
    let text = text.trim();
    let plain = || Ok(text.parse::<Number>()?);
    match (decimal, as_written(text, Decimal::Point), as_written(text, Decimal::Comma)) {
        (Some(Decimal::Point), Some(number), _) | (Some(Decimal::Comma), _, Some(number)) => {
            Ok(number)
        }
        (Some(Decimal::Comma), Some(_), None) => Err(Error::invalid(format!(
            "{text:?} has a decimal point, but other numbers of the file have decimal commas"
        ))),
        (Some(_), ..) => plain(),
        (None, Some(point), Some(comma)) if point != comma && text.contains(',') => {
            Err(Error::invalid(format!(
                "{text:?} is {point} with a decimal point, and {comma} with a decimal comma: say which \
                 of them the file has"
            )))
        }
        (None, Some(number), _) | (None, None, Some(number)) => Ok(number),
        (None, None, None) => plain(),
    }
}

/// Returns the decimal sign of a number that has a meaning with one sign only.
pub fn decimal_of(text: &str) -> Option<Decimal> {
    let text = text.trim();
    match (as_written(text, Decimal::Point), as_written(text, Decimal::Comma)) {
        (Some(_), None) => Some(Decimal::Point),
        (None, Some(_)) => Some(Decimal::Comma),
        _ => None,
    }
}

/// Whether a text is a number, but its meaning depends on the decimal sign.
pub fn is_ambiguous(text: &str) -> bool {
    let text = text.trim();
    as_written(text, Decimal::Point).is_some() && as_written(text, Decimal::Comma).is_some()
}

/// Parses a number with this decimal sign, and maybe with signs between its thousands.
fn as_written(text: &str, decimal: Decimal) -> Option<Number> {
    let (mark, group) = match decimal {
        Decimal::Point => ('.', ','),
        Decimal::Comma => (',', '.'),
    };
    let (whole, fraction) = match text.split_once(mark) {
        Some((whole, fraction)) => (whole, Some(fraction)),
        None => (text, None),
    };
    let divides = |c: char| c == group || matches!(c, ' ' | '\u{A0}' | '\u{202F}' | '\'' | '’');
    let mut groups = whole.split(divides);
    let mut digits = groups.next()?.replace('\u{2212}', "-");
    for group in groups {
        let is_thousand = group.len() == 3 && group.bytes().all(|byte| byte.is_ascii_digit());
        if !is_thousand || digits.trim_start_matches(['-', '+']).is_empty() {
            return None;
        }
        digits += group;
    }
    if let Some(fraction) = fraction {
        digits.push('.');
        digits += fraction;
    }
    digits.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_read_as_spreadsheets_write_them() {
        let read =
            |text: &str, decimal| number(text, decimal).map(|number| number.to_string()).ok();
        for (text, unknown, point, comma) in [
            ("1.5", Some("1.5"), Some("1.5"), None),
            ("1,5", Some("1.5"), None, Some("1.5")),
            ("1.234", Some("1.234"), Some("1.234"), Some("1234")),
            ("1,234", None, Some("1234"), Some("1.234")),
            ("1.234,5", Some("1234.5"), None, Some("1234.5")),
            ("-1,234,567.5", Some("-1234567.5"), Some("-1234567.5"), None),
            (" 12\u{A0}345 ", Some("12345"), Some("12345"), Some("12345")),
            ("\u{2212}7", Some("-7"), Some("-7"), Some("-7")),
            ("1E3", Some("1000"), Some("1000"), Some("1000")),
            ("007", Some("7"), Some("7"), Some("7")),
            ("ten", None, None, None),
            ("1,23,4", None, None, None),
        ] {
            let found = [None, Some(Decimal::Point), Some(Decimal::Comma)].map(|it| read(text, it));
            let wanted = [unknown, point, comma].map(|it| it.map(str::to_owned));
            assert_eq!(found, wanted, "{text}");
        }
        assert_eq!(decimal_of("1.5"), Some(Decimal::Point));
        assert_eq!(decimal_of("12,5"), Some(Decimal::Comma));
        assert_eq!([decimal_of("7"), decimal_of("1.234"), decimal_of("x")], [None; 3]);
    }
}
