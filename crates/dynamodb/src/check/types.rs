//! Checks the types in a request. The first wrong one ends the check, with an error that uses
//! Java's names.

use super::{ApiError, Json, Result, Shape};

/// Refuses a value of another type. With `inside`, the value is in a list or a map, where the error
/// differs from that of a field.
pub(super) fn check_type(value: &Json<'_>, shape: &Shape, inside: bool) -> Result<()> {
    match (shape, value) {
        (_, Json::Null) => Ok(()),
        (Shape::Text, Json::String(_)) => Ok(()),
        (Shape::Flag, value) if crate::scalars::truth(value).is_some() => Ok(()),
        (Shape::Integer | Shape::Long | Shape::Double | Shape::Timestamp, Json::Number(_)) => {
            Ok(())
        }
        (Shape::Blob, Json::String(text)) => check_base64(text),
        (Shape::Blob, Json::Bytes(_)) => Ok(()),
        (Shape::List(inner), Json::Array(values)) => {
            values.iter().try_for_each(|value| check_type(value, inner, true))
        }
        (Shape::Map(inner), Json::Object(members)) => {
            members.iter().try_for_each(|(_, value)| check_type(value, inner, true))
        }
        (Shape::Struct(structure), Json::Object(members)) => {
            members.iter().try_for_each(|(name, value)| {
                let field = structure.fields.iter().find(|field| *field.name == **name);
                field.map_or(Ok(()), |field| check_type(value, &field.shape, false))
            })
        }
        _ => Err(ApiError::serialization(wrong_type(value, shape, inside))),
    }
}

/// DynamoDB's message for a value of another type where a list or a map should be inside another
/// one: a failed cast in its Java code.
pub(super) const NO_CLASS: &str = "class sun.reflect.generics.reflectiveObjects.ParameterizedTypeImpl cannot \
    be cast to class java.lang.Class (sun.reflect.generics.reflectiveObjects.ParameterizedTypeImpl \
    and java.lang.Class are in module java.base of loader 'bootstrap')";

fn wrong_type(value: &Json<'_>, shape: &Shape, inside: bool) -> String {
    let token = match value {
        Json::Object(_) | Json::Bytes(_) => {
            return "Start of structure or map found where not expected".to_owned();
        }
        Json::Array(_) => {
            return format!("Unrecognized collection type {}{}", shape.class_word(), shape.class());
        }
        Json::Null => "NULL_VALUE",
        Json::Bool(true) => "TRUE_VALUE",
        Json::Bool(false) => "FALSE_VALUE",
        Json::String(_) => "STRING_VALUE",
        Json::Number(digits) if digits.contains(['.', 'e', 'E']) => "DECIMAL_VALUE",
        Json::Number(_) => "NUMBER_VALUE",
    };
    let wanted = match shape {
        Shape::Text => "String",
        Shape::Flag if token == "STRING_VALUE" => {
            return "Unexpected token received from parser".to_owned();
        }
        Shape::Flag => "Boolean",
        Shape::Integer => "Integer",
        Shape::Long => "Long",
        Shape::Double => "Double",
        Shape::Timestamp => "Date",
        Shape::Blob => return "only base-64-encoded strings are convertible to bytes".to_owned(),
        Shape::Struct(_) if inside => return "Unexpected value type in payload".to_owned(),
        Shape::List(_) | Shape::Map(_) if inside => return NO_CLASS.to_owned(),
        _ => return "Unexpected field type".to_owned(),
    };
    format!("{token} cannot be converted to {wanted}")
}

fn check_base64(text: &str) -> Result<()> {
    let wrong = |message: String| Err(ApiError::serialization(message));
    if !text.len().is_multiple_of(4) {
        return wrong(format!(
            "Base64 encoded length is expected a multiple of 4 bytes but found: {}",
            text.len()
        ));
    }
    let allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '+' | '/' | '=');
    match text.chars().find(|c| !allowed(*c)) {
        Some(c) => wrong(format!("Invalid Base64 character: '{c}'")),
        None if crate::scalars::binary(text).is_none() => {
            wrong("Invalid last non-pad Base64 character dectected".to_owned())
        }
        None => Ok(()),
    }
}
