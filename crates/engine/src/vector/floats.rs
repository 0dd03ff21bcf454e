//! Conversions between DynamoDB's decimal numbers and binary floating point.
//!
//! They use only operations that IEEE 754 defines to the bit, so all platforms agree.

use crate::data::{AttributeValue, Number};

/// The greatest power of ten that a double has exactly.
const MAX_EXACT_POWER: u32 = 22;
/// Numbers with up to this many significant digits are all different as doubles.
const DOUBLE_DIGITS: u32 = 15;

/// Converts to a double. It is the nearest one for integers of up to 38 digits, and for numbers with
/// up to 15 significant digits and 22 decimals. Otherwise its last bits may differ.
///
/// A search converts every number of every vector, so this does not go through text.
fn to_double(number: Number) -> f64 {
    let (coefficient, exponent) = (number.coefficient(), number.exponent());
    let power = u32::try_from(exponent).ok().and_then(|exponent| 10u128.checked_pow(exponent));
    let double = match power.and_then(|power| coefficient.checked_mul(power)) {
        Some(integer) => integer as f64,
        None => scaled(coefficient as f64, exponent),
    };
    if number.is_negative() { -double } else { double }
}

/// Multiplies by a power of ten.
fn scaled(mut value: f64, exponent: i32) -> f64 {
    let mut left = exponent.unsigned_abs();
    while left > 0 {
        let step = left.min(MAX_EXACT_POWER);
        let power = 10u128.pow(step) as f64;
        value = if exponent < 0 { value / power } else { value * power };
        left -= step;
    }
    value
}

/// Returns an element of a vector in the precision of an index; `None` if it is no number, or too
/// large.
pub fn component(value: &AttributeValue) -> Option<f32> {
    let AttributeValue::N(number) = value else { return None };
    Some(to_double(*number) as f32).filter(|float| float.is_finite())
}

/// Returns a vector as an attribute, with the shortest decimal for each element.
pub fn to_list(vector: &[f32]) -> AttributeValue {
    let number = |float: &f32| float.to_string().parse::<Number>().expect("a float is in range");
    AttributeValue::L(vector.iter().map(|float| number(float).into()).collect())
}

/// Rounds a number to the precision of a double. Other values stay as they are.
pub fn rounded(value: &AttributeValue) -> AttributeValue {
    match value {
        AttributeValue::N(number) if number.significant_digits() > DOUBLE_DIGITS => {
            // The greatest numbers round to one that is out of range.
            to_double(*number).to_string().parse().unwrap_or(*number).into()
        }
        _ => value.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn number(text: &str) -> Number {
        text.parse().expect("a number")
    }

    #[test]
    fn short_numbers_and_integers_become_the_nearest_double() {
        for text in
            ["0", "1", "-0.1", "123.456e-10", "9007199254740993", "1234567890123456640", "7e37"]
        {
            assert_eq!(Ok(to_double(number(text))), text.parse(), "{text}");
        }
    }

    #[test]
    fn every_float_survives_its_shortest_decimal() {
        let floats = (0..=u32::MAX).step_by(65_521).map(f32::from_bits);
        let edges = [f32::MAX, f32::MIN, f32::MIN_POSITIVE, f32::from_bits(1), -0.0];
        let floats: Vec<f32> = floats.chain(edges).filter(|float| float.is_finite()).collect();
        let AttributeValue::L(list) = to_list(&floats) else { panic!("a list") };
        assert_eq!(list.iter().map(component).collect::<Option<Vec<f32>>>(), Some(floats));
    }

    #[test]
    fn components_are_rounded_and_have_a_range() {
        let of = |text| component(&number(text).into());
        assert_eq!(of("16777217"), Some(16_777_216.0));
        assert_eq!(of("1e-130"), Some(0.0));
        assert_eq!(of("-3.5e38"), None);
        assert_eq!(of("9.9e125"), None);
        assert_eq!(component(&"1".into()), None);
    }

    #[test]
    fn long_numbers_are_equal_if_their_doubles_are() {
        let of = |text: &str| rounded(&number(text).into());
        assert_eq!(of("19.999999999999999"), of("20"));
        assert_eq!(of("1234567890123456641"), of("1234567890123456895"));
        assert_ne!(of("1234567890123456640"), of("1234567890123456641"));
        let greatest = format!("9.{}e125", "9".repeat(37));
        assert!(matches!(of(&greatest), AttributeValue::N(it) if it > number("9.9e125")));
    }
}
