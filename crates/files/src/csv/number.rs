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
    let mark = decimal.mark();
    let (whole, fraction) = match text.split_once(mark) {
        Some((whole, fraction)) => (whole, Some(fraction)),
        None => (text, None),
    };
    let mut groups = whole.split(|c| divides_thousands(c, decimal));
    let mut digits = groups.next()?.replace('\u{2212}', "-");
    let first = digits.trim_start_matches(['-', '+']);
    let may_go_on = (1..=3).contains(&first.len()) && first != "0";
    for group in groups {
        let is_thousand = group.len() == 3 && group.bytes().all(|byte| byte.is_ascii_digit());
        if !is_thousand || !may_go_on {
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

fn divides_thousands(sign: char, decimal: Decimal) -> bool {
    sign != decimal.mark() && matches!(sign, '.' | ',' | ' ' | '\u{A0}' | '\u{202F}' | '\'' | '’')
}

/// Whether a number is written as [`Number`] prints it, but with this decimal sign.
pub fn is_plain(number: &str, decimal: Decimal) -> bool {
    let is_digits = |text: &str| !text.is_empty() && text.bytes().all(|it| it.is_ascii_digit());
    let unsigned = number.strip_prefix('-').unwrap_or(number);
    let (whole, fraction) = unsigned.split_once(decimal.mark()).unzip();
    let whole = whole.unwrap_or(unsigned);
    is_digits(whole)
        && (whole == "0" || !whole.starts_with('0'))
        && fraction.is_none_or(|it| is_digits(it) && !it.ends_with('0'))
        && number != "-0"
}

/// The way in which a number is written.
#[derive(Clone, Copy)]
pub struct Notation<'a> {
    pub text: &'a str,
    /// The decimal sign with which [`number`] reads it.
    decimal: Decimal,
}

impl<'a> Notation<'a> {
    pub fn of(text: &'a str, decimal: Option<Decimal>) -> Self {
        let own = || text.contains(['.', ',']).then(|| decimal_of(text)).flatten();
        Self { text, decimal: decimal.or_else(own).unwrap_or(Decimal::Point) }
    }

    pub fn has_exponent(self) -> bool {
        self.text.contains(['e', 'E'])
    }

    /// Whether it has only digits around an E, like a code. Programs write `1e-05` or `1.2E13`, also
    /// among numbers without an exponent.
    pub fn has_bare_exponent(self) -> bool {
        self.has_exponent() && self.text.bytes().all(|it| it.is_ascii_alphanumeric())
    }

    pub fn has_plus(self) -> bool {
        self.text.starts_with('+')
    }

    /// Whether it is greater than zero, and has no plus sign.
    pub fn is_unsigned(self) -> bool {
        !self.text.starts_with(['+', '-', '\u{2212}'])
            && self.text.contains(|it| matches!(it, '1'..='9'))
    }

    pub fn has_decimal(self, decimal: Decimal) -> bool {
        self.decimal == decimal && self.text.contains(decimal.mark())
    }

    /// Whether it has signs between its thousands.
    pub fn has_groups(self) -> bool {
        self.text.contains(|sign| divides_thousands(sign, self.decimal))
    }

    /// Returns the number of digits before the decimal sign.
    pub fn whole_digits(self) -> usize {
        let whole =
            self.text.chars().take_while(|it| ![self.decimal.mark(), 'e', 'E'].contains(it));
        whole.filter(char::is_ascii_digit).count()
    }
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
            ("0,125", Some("0.125"), None, Some("0.125")),
            ("1234.567", Some("1234.567"), Some("1234.567"), None),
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
