//! The CSV of AWS's console. It writes lists and maps in DynamoDB JSON, and earlier versions of it have the
//! type in each heading: `length (N)`.

use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::AttributeValue;

const TYPES: [&str; 10] = ["S", "N", "B", "BOOL", "NULL", "L", "M", "SS", "NS", "BS"];

/// Returns the name and the type in a heading.
pub fn heading(text: &str) -> Option<(&str, &'static str)> {
    let (name, kind) = text.trim().strip_suffix(')')?.rsplit_once(" (")?;
    Some((name, type_named(kind)?))
}

pub fn type_named(name: &str) -> Option<&'static str> {
    TYPES.into_iter().find(|it| *it == name)
}

/// Reads a cell of a type that no key can have.
pub fn value(kind: &str, text: &str) -> Result<AttributeValue> {
    let members = text.trim().trim_start_matches(['{', '[']).trim_end_matches(['}', ']']);
    let json = match kind {
        "NULL" => "true".to_owned(),
        "BOOL" => text.to_lowercase(),
        "SS" | "NS" | "BS" if members.contains('"') => format!("[{members}]"),
        "SS" | "NS" | "BS" => {
            format!("[\"{}\"]", members.split(',').map(str::trim).collect::<Vec<_>>().join("\",\""))
        }
        _ => text.to_owned(),
    };
    let value = AttributeValue::from_dynamodb_json(&format!("{{\"{kind}\":{json}}}"));
    let plain = || AttributeValue::from_json(text).ok().filter(|it| it.type_descriptor() == kind);
    value
        .ok()
        .or_else(plain)
        .ok_or_else(|| Error::invalid(format!("this is not a value of the type {kind}")))
}

/// Reads a cell of an unknown type, if it is a list or a map.
pub fn document(text: &str) -> Option<AttributeValue> {
    let kind = match text.trim_start().chars().next()? {
        '[' => "L",
        '{' => "M",
        _ => return None,
    };
    AttributeValue::from_dynamodb_json(&format!("{{\"{kind}\":{text}}}")).ok()
}
