//! Parses the attribute values of requests, with DynamoDB's messages for invalid ones.
//!
//! Their JSON types have been checked: `S` and `N` hold text, `M` holds an object.

use std::borrow::Cow;

use super::error::{ApiError, Result};
use crate::scalars::{base64, binary, present, truth};
use ringscope_engine::data::{
    AttributeValue, Item, Json, MAX_ATTRIBUTE_NAME_BYTES, MAX_DIGITS, MAX_NESTING, Number,
    NumberFault, Set,
};

/// The generation of DynamoDB's error messages. The newer messages come with checks of their own,
/// and DynamoDB's operations adopted them one by one. In every operation, a request that contains
/// an attribute value without a type, with several types, or with very deep nesting still gets the
/// older ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MessageStyle {
    Old,
    New,
    /// The older ones, except for numbers whose exponents do not fit into 32 bits. PartiQL
    /// statements have these.
    Statements,
}

impl MessageStyle {
    /// Returns the messages that an operation uses. BatchWriteItem still has the older ones.
    pub fn of(operation: &str) -> Self {
        match operation {
            "BatchGetItem" | "DeleteItem" | "GetItem" | "PutItem" | "Query" | "Scan"
            | "TransactGetItems" | "TransactWriteItems" | "UpdateItem" => Self::New,
            "BatchExecuteStatement" | "ExecuteStatement" | "ExecuteTransaction" => Self::Statements,
            _ => Self::Old,
        }
    }
}

pub(super) fn too_deep() -> ApiError {
    ApiError::validation(
        "Nesting Levels have exceeded supported limits: Attributes in the item have nested levels \
         beyond supported limit",
    )
}

/// Returns the bytes of a binary value, which has been checked: it is Base64 text or bytes.
fn bytes_of(json: &Json<'_>) -> Box<[u8]> {
    match json {
        Json::Bytes(bytes) => bytes.clone(),
        Json::String(text) => binary(text).unwrap_or_default(),
        _ => Box::default(),
    }
}

/// Reads an attribute value.
pub(super) fn read(json: &Json<'_>, style: MessageStyle) -> Result<AttributeValue> {
    Reader { style, shortens: false }.value(json, 0)
}

/// Reads a value that is only compared with stored ones. It can nest twice as deep as an item.
///
/// No value in the cluster can nest so deep, so each list or map beyond the limit is replaced by
/// the bytes of its JSON. The result has the same type and length, and like the original it differs
/// from stored values, unless one has exactly these bytes at its deepest level.
pub(super) fn read_compared(json: &Json<'_>, style: MessageStyle) -> Result<AttributeValue> {
    Reader { style, shortens: true }.value(json, 0)
}

/// Reads an item, a key, or the content of a map.
pub(super) fn read_item(json: &Json<'_>, style: MessageStyle) -> Result<Item> {
    Reader { style, shortens: false }.attributes(json, 0).or_else(|error| {
        // An invalid name is reported before a value that nests too deep, wherever it stands.
        if let (Json::Object(members), true) = (json, error == too_deep()) {
            members.iter().try_for_each(|(name, _)| check_name(name))?;
        }
        Err(error)
    })
}

const TYPES: [&str; 10] = ["S", "N", "B", "SS", "NS", "BS", "M", "L", "NULL", "BOOL"];

/// Returns the depth inside one more list or map, if that is allowed.
fn deeper(depth: usize) -> Result<usize> {
    if depth < MAX_NESTING { Ok(depth + 1) } else { Err(too_deep()) }
}

/// Refuses an attribute's name that is empty or too long.
pub(super) fn check_name(name: &str) -> Result<()> {
    match name.is_empty() {
        true => Err(ApiError::validation("Empty attribute name")),
        false => check_length_of_name(name),
    }
}

/// Refuses an attribute's name that is too long. A legacy filter may have an empty one.
pub(super) fn check_length_of_name(name: &str) -> Result<()> {
    match name.len() > MAX_ATTRIBUTE_NAME_BYTES {
        true => {
            Err(ApiError::validation("Attribute name is too large, must be less than 65536 bytes"))
        }
        false => Ok(()),
    }
}

/// Parses values, and reports errors with these messages.
#[derive(Clone, Copy)]
struct Reader {
    style: MessageStyle,
    /// Whether lists and maps that nest too deep are replaced, as [`read_compared`] describes.
    shortens: bool,
}

impl Reader {
    /// Reads a value that lies inside `depth` lists and maps.
    fn value(self, json: &Json<'_>, depth: usize) -> Result<AttributeValue> {
        let members = match json {
            Json::Object(members) => &members[..],
            _ => &[],
        };
        let mut types = TYPES.into_iter().filter_map(|name| Some((name, present(members, name)?)));
        let Some((name, content)) = types.next() else {
            return Err(ApiError::validation(
                "Supplied AttributeValue is empty, must contain exactly one of the supported datatypes",
            ));
        };
        let value = self.typed(name, content, depth)?;
        match types.next() {
            None => Ok(value),
            Some((name, content)) => {
                self.typed(name, content, depth)?;
                Err(ApiError::validation(
                    "Supplied AttributeValue has more than one datatypes set, must contain exactly one \
                 of the supported datatypes",
                ))
            }
        }
    }

    fn typed(self, name: &str, content: &Json<'_>, depth: usize) -> Result<AttributeValue> {
        Ok(match (name, content) {
            ("S", Json::String(text)) => AttributeValue::S(text.clone()),
            ("N", Json::String(digits)) => AttributeValue::N(self.number(digits)?),
            ("B", Json::String(_) | Json::Bytes(_)) => AttributeValue::B(bytes_of(content)),
            ("BOOL", content) => AttributeValue::BOOL(truth(content).unwrap_or_default()),
            ("NULL", content) if truth(content) == Some(true) => AttributeValue::NULL,
            ("NULL", _) => {
                return Err(ApiError::invalid(
                    "Null attribute value types must have the value of true",
                ));
            }
            ("M" | "L", _) if self.shortens && depth == MAX_NESTING => {
                let rest = Self { shortens: false, ..self }.typed(name, content, 0)?;
                AttributeValue::B(rest.to_dynamodb_json().into_bytes().into())
            }
            ("M", content) => AttributeValue::M(self.attributes(content, deeper(depth)?)?),
            ("L", Json::Array(values)) => {
                let depth = deeper(depth)?;
                AttributeValue::L(
                    values.iter().map(|value| self.value(value, depth)).collect::<Result<_>>()?,
                )
            }
            (name, Json::Array(members)) => self.set(name, members)?,
            _ => {
                return Err(ApiError::validation(
                    "Supplied AttributeValue is empty, must contain exactly one of the supported datatypes",
                ));
            }
        })
    }

    fn attributes(self, json: &Json<'_>, depth: usize) -> Result<Item> {
        let Json::Object(members) = json else { return Ok(Item::new()) };
        let mut attributes = Vec::with_capacity(members.len());
        for (name, value) in members {
            check_name(name)?;
            attributes.push((name.clone(), self.value(value, depth)?));
        }
        // If two members have the same name, the later one counts, as in every object.
        match Item::from_attributes(attributes) {
            Ok(item) => Ok(item),
            Err(_) => members
                .iter()
                .map(|(name, value)| Ok((name.clone(), self.value(value, depth)?)))
                .collect(),
        }
    }

    fn set(self, name: &str, members: &[Json<'_>]) -> Result<AttributeValue> {
        let texts = members.iter().filter_map(|member| match member {
            Json::String(text) => Some(Cow::Borrowed(&**text)),
            Json::Bytes(bytes) => Some(Cow::Owned(base64(bytes))),
            _ => None,
        });
        let texts: Vec<Cow<'_, str>> = texts.collect();
        match name {
            "SS" if texts.is_empty() => Err(ApiError::invalid("An string set  may not be empty")),
            "NS" if texts.is_empty() => Err(ApiError::invalid("An number set  may not be empty")),
            _ if texts.is_empty() => Err(ApiError::invalid("Binary sets should not be empty")),
            "SS" => match Set::new(texts.iter().map(|text| (**text).into()).collect::<Vec<_>>()) {
                Ok(set) => Ok(AttributeValue::SS(set)),
                Err(_) => Err(ApiError::invalid(format!(
                    "Input collection [{}] contains duplicates.",
                    self.collection(&texts, ", ", |text| text.as_bytes().into())
                ))),
            },
            "NS" => {
                let numbers = texts.iter().map(|digits| self.number(digits));
                let set = Set::new(numbers.collect::<Result<Vec<_>>>()?);
                set.map(AttributeValue::NS).map_err(|_| match self.style {
                    MessageStyle::New => ApiError::invalid("Input collection contains duplicates."),
                    _ => ApiError::validation("Input collection contains duplicates"),
                })
            }
            _ => {
                let binaries = texts.iter().map(|text| binary(text).unwrap_or_default());
                let set = Set::new(binaries.collect::<Vec<_>>());
                set.map(AttributeValue::BS).map_err(|_| {
                    ApiError::invalid(format!(
                        "Input collection [{}]of type BS contains duplicates.",
                        self.collection(&texts, ",", |text| binary(text).unwrap_or_default())
                    ))
                })
            }
        }
    }

    /// Lists the members of a set with duplicates, for the error. The newer message quotes them,
    /// and sorts those before the first duplicate.
    fn collection(self, texts: &[Cow<'_, str>], comma: &str, key: fn(&str) -> Box<[u8]>) -> String {
        if self.style != MessageStyle::New {
            return texts.join(", ");
        }
        let is_duplicate = |at: &usize| texts[..*at].contains(&texts[*at]);
        let duplicate = (0..texts.len()).find(is_duplicate).unwrap_or(texts.len());
        let mut first = texts[..duplicate].to_vec();
        first.sort_by_key(|text| key(text));
        let all = first.iter().chain(&texts[duplicate..]);
        all.map(|text| format!("{text:?}")).collect::<Vec<_>>().join(comma)
    }

    fn number(self, digits: &str) -> Result<Number> {
        match self.style {
            MessageStyle::New if digits.is_empty() => {
                Err(ApiError::validation("The parameter cannot be converted to a numeric value: "))
            }
            MessageStyle::New => number(digits),
            style => match (exponent(digits), i64::from(i32::MAX)) {
                (Some(exponent), most) if exponent == most && !digits.starts_with('0') => {
                    // DynamoDB adds the digits to the exponent in 32 bits. The sum wraps to a
                    // negative exponent, so this is an underflow.
                    Err(fault_of(digits, &NumberFault::Underflow))
                }
                (Some(exponent), most)
                    if exponent.unsigned_abs() > most.unsigned_abs()
                        && style == MessageStyle::Statements =>
                {
                    Err(unconvertible(digits))
                }
                _ => number(digits),
            },
        }
    }
}

/// Returns the exponent after the `E` of a number, if it has one.
fn exponent(digits: &str) -> Option<i64> {
    digits.split_once(['e', 'E'])?.1.parse().ok()
}

fn unconvertible(digits: &str) -> ApiError {
    ApiError::validation(format!("The parameter cannot be converted to a numeric value: {digits}"))
}

pub(super) fn number(digits: &str) -> Result<Number> {
    digits.parse::<Number>().map_err(|fault| fault_of(digits, &fault))
}

fn fault_of(digits: &str, fault: &NumberFault) -> ApiError {
    let beyond = |what, than| {
        format!(
            "Number {what}. Attempting to store a number with magnitude {than} than supported range"
        )
    };
    ApiError::validation(match fault {
        NumberFault::Overflow => beyond("overflow", "larger"),
        NumberFault::Underflow => beyond("underflow", "smaller"),
        NumberFault::TooLong => {
            format!("Attempting to store more than {MAX_DIGITS} significant digits in a Number")
        }
        NumberFault::NotNumeric(_) if digits.is_empty() => {
            "The parameter cannot be converted to a numeric value".to_owned()
        }
        NumberFault::NotNumeric(_) => return unconvertible(digits),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn refused(text: &str) -> String {
        read(&Json::read(text).expect(text), MessageStyle::Old).expect_err(text).message
    }

    const NO_NULL: &str = "One or more parameter values were invalid: Null attribute value types \
        must have the value of true";

    /// Invalid values, and the message for each.
    const REFUSED: &[(&str, &str)] = &[
        (
            "{}",
            "Supplied AttributeValue is empty, must contain exactly one of the supported datatypes",
        ),
        (
            "{\"Q\": 1}",
            "Supplied AttributeValue is empty, must contain exactly one of the supported datatypes",
        ),
        (
            r#"{"S":"a","N":"1"}"#,
            "Supplied AttributeValue has more than one datatypes set, must contain exactly one of the supported datatypes",
        ),
        (r#"{"S":"a","NULL":"no"}"#, NO_NULL),
        (r#"{"S":"a","N":"x"}"#, "The parameter cannot be converted to a numeric value: x"),
        (r#"{"N":""}"#, "The parameter cannot be converted to a numeric value"),
        (
            r#"{"N":"1e126"}"#,
            "Number overflow. Attempting to store a number with magnitude larger than supported range",
        ),
        (
            r#"{"N":"1e2147483647"}"#,
            "Number underflow. Attempting to store a number with magnitude smaller than supported range",
        ),
        (
            r#"{"N":"-1e-131"}"#,
            "Number underflow. Attempting to store a number with magnitude smaller than supported range",
        ),
        (
            r#"{"N":"123456789012345678901234567890123456789"}"#,
            "Attempting to store more than 38 significant digits in a Number",
        ),
        (r#"{"NULL":false}"#, NO_NULL),
        (
            r#"{"SS":[]}"#,
            "One or more parameter values were invalid: An string set  may not be empty",
        ),
        (
            r#"{"NS":[]}"#,
            "One or more parameter values were invalid: An number set  may not be empty",
        ),
        (
            r#"{"BS":[]}"#,
            "One or more parameter values were invalid: Binary sets should not be empty",
        ),
        (
            r#"{"SS":["b","a","b"]}"#,
            "One or more parameter values were invalid: Input collection [b, a, b] contains duplicates.",
        ),
        (r#"{"NS":["1","1.0"]}"#, "Input collection contains duplicates"),
        (
            r#"{"BS":["YQ==","YQ=="]}"#,
            "One or more parameter values were invalid: Input collection [YQ==, YQ==]of type BS contains duplicates.",
        ),
        (
            r#"{"L":[{"M":{"a":{}}}]}"#,
            "Supplied AttributeValue is empty, must contain exactly one of the supported datatypes",
        ),
    ];

    #[test]
    fn exponents_in_parameters_of_statements_have_32_bits() {
        let refused = |number: &str| {
            let json = format!(r#"{{"L":[{{"N":"{number}"}}]}}"#);
            let value = read(&Json::read(&json).expect("valid"), MessageStyle::Statements);
            value.expect_err(number).message
        };
        let cannot = "The parameter cannot be converted to a numeric value: ";
        for number in ["1e99999999999", "-1e-99999999999", "1e2147483648"] {
            assert_eq!(refused(number), format!("{cannot}{number}"));
        }
        assert!(refused("1e2147483647").starts_with("Number underflow."));
        assert!(refused("1e126").starts_with("Number overflow."));
    }

    #[test]
    fn invalid_values_have_dynamodbs_messages() {
        let map = r#"{"M": {"n": {"N": "-1.50"}, "l": {"L": [{"NULL": true}, {"BOOL": false}]}}}"#;
        let value = read(&Json::read(map).expect("valid"), MessageStyle::Old).expect("a map");
        assert_eq!(
            value.to_dynamodb_json(),
            r#"{"M":{"l":{"L":[{"NULL":true},{"BOOL":false}]},"n":{"N":"-1.5"}}}"#
        );
        for (text, flag) in [("T", true), ("yes", true), ("1", true), ("0", false), ("No", false)] {
            let json = format!(r#"{{"BOOL":"{text}"}}"#);
            let value = read(&Json::read(&json).expect("valid"), MessageStyle::New);
            assert_eq!(value, Ok(AttributeValue::BOOL(flag)), "{text}");
        }
        for (text, message) in REFUSED {
            assert_eq!(refused(text), *message, "{text}");
        }
    }

    #[test]
    fn lists_and_maps_nest_up_to_the_limit() {
        let nested = |levels: usize| {
            format!("{}{{\"S\":\"x\"}}{}", r#"{"L":["#.repeat(levels), "]}".repeat(levels))
        };
        let text = nested(MAX_NESTING);
        assert!(read(&Json::read_within(&text, 200).expect("valid"), MessageStyle::Old).is_ok());
        let text = nested(MAX_NESTING + 1);
        let error = read(&Json::read_within(&text, 200).expect("valid"), MessageStyle::Old)
            .expect_err("deep");
        assert!(error.message.starts_with("Nesting Levels have exceeded supported limits"));
    }
}
