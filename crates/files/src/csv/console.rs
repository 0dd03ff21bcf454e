//! The CSV of AWS's console. It writes lists and maps in DynamoDB JSON, and earlier versions of it have the
//! type in each heading: `length (N)`.

use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::AttributeValue;

const TYPES: [&str; 10] = ["S", "N", "B", "BOOL", "NULL", "L", "M", "SS", "NS", "BS"];

/// Returns the name and the type in a heading.
pub fn heading(text: &str) -> Option<(&str, &'static str)> {
    let (name, kind) = text.trim().strip_suffix(')')?.rsplit_once(" (")?;
    Some((name, TYPES.into_iter().find(|it| *it == kind)?))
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
    value.map_err(|_| Error::invalid(format!("this is not a value of the type {kind}")))
}

/// Reads a cell of an unknown type, if it is a list or a map.
pub fn document(text: &str) -> Option<AttributeValue> {
    match text.trim_start().chars().next()? {
        '[' => value("L", text).ok(),
        '{' => value("M", text).ok(),
        _ => None,
    }
}
