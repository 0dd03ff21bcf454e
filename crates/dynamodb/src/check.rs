//! Checks requests against their description: first all types, then all constraints.
//!
//! The first wrong type ends the check, with a SerializationException. Broken constraints are
//! collected, up to ten, into one ValidationException that gives the place of each:
//!
//! ```text
//! 2 validation errors detected: Value null at 'keySchema' failed to satisfy constraint: Member must
//! not be null; Value 'abc;' at 'tableName' failed to satisfy constraint: Member must satisfy …
//! ```
//!
//! A request that fails and contains a malformed attribute value ([`has_malformed_value`]) is checked
//! once more as DynamoDB's older checks do it, which have other messages and another order.

mod required;
mod scans;
mod types;
mod writes;

use std::fmt;

use super::Output;
use super::error::{ApiError, Result};
use super::expressions::check_operator_name;
use super::input::Input;
use super::shape::{Field, Rule, Shape, Structure};
use super::value::MessageStyle;
use crate::scalars::present;
use ringscope_engine::data::Json;
use types::check_type;

/// Maximum number of broken constraints in one error.
const MAX_ERRORS: usize = 10;

/// Refuses a request that does not match this structure.
pub(super) fn check(
    request: &Json<'_>,
    structure: &'static Structure,
    words: MessageStyle,
) -> Result<()> {
    check_type(request, &Shape::Struct(structure), false)?;
    if structure.name == Structure::OF_SEARCH {
        required::check(request, structure)?;
    }
    for field in structure.fields {
        check_first(field, member(request, field.name))?;
    }
    let by_newer = words == MessageStyle::New && is_whole(request, structure);
    if by_newer && structure.name == "ScanInput" && scans::is_readable(request) {
        return scans::check(request, structure);
    }
    let is_write = writes::is_one(structure);
    if (by_newer || !is_write) && lacks_only_name(request, structure) && is_about_items(structure) {
        return Err(ApiError::validation(
            "1 validation error detected: Value at 'TableName' failed to satisfy constraint: Member \
             must have length greater than or equal to 1",
        ));
    }
    if is_write {
        return writes::check(request, structure, by_newer);
    }
    if by_newer && structure.name == "QueryInput" {
        // The newer checks report the operator between filters before any constraint, and alone.
        let input = Input::of(request, words);
        if input.map("QueryFilter").len() > 1 {
            check_operator_name(input)?;
        }
    }
    let hides_values = structure.hides_values();
    let mut found = Found { errors: Vec::new(), by_newer, hides_values };
    check_fields(request, structure, &Path::Root, &mut found);
    found.result()
}

/// Whether a request has all its required fields.
fn is_whole(request: &Json<'_>, structure: &Structure) -> bool {
    structure.fields.iter().all(|field| {
        let is_needed = field.rules.iter().any(|rule| matches!(rule, Rule::NotNull));
        !is_needed || member(request, field.name).is_some()
    })
}

/// Whether this is a request for items of one table, and not about the table itself.
fn is_about_items(structure: &Structure) -> bool {
    let names_table = |field: &Field| {
        field.name == "TableName" && field.rules.iter().any(|rule| matches!(rule, Rule::First(_)))
    };
    writes::is_one(structure) || structure.fields.iter().any(names_table)
}

/// The broken constraints that were found.
struct Found {
    errors: Vec<String>,
    /// Whether DynamoDB's newer checks apply.
    by_newer: bool,
    hides_values: bool,
}

impl Found {
    /// Returns the broken constraints as one error, if there are any.
    fn result(&self) -> Result<()> {
        let count = self.errors.len();
        let plural = if count == 1 { "" } else { "s" };
        match count {
            0 => Ok(()),
            _ => Err(ApiError::validation(format!(
                "{count} validation error{plural} detected: {}",
                self.errors.join("; ")
            ))),
        }
    }
}

/// The deepest nesting of attribute values that the newer checks accept.
const MAX_LEVELS: usize = 62;

/// Whether a request contains an attribute value without a type, with several types, or with very
/// deep nesting. Only DynamoDB's older checks report these. `levels`: how many values surround this
/// one.
pub(super) fn has_malformed_value(value: &Json<'_>, shape: &Shape, levels: usize) -> bool {
    match (shape, value) {
        (Shape::Struct(structure), Json::Object(members)) => {
            let fields = structure.fields.iter();
            let known = fields.filter_map(|field| Some((field, present(members, field.name)?)));
            let is_value = structure.is_value();
            let is_ill = is_value && (known.clone().count() != 1 || levels > MAX_LEVELS);
            let levels = levels + usize::from(is_value);
            is_ill
                || known
                    .clone()
                    .any(|(field, value)| has_malformed_value(value, &field.shape, levels))
        }
        (Shape::List(inner), Json::Array(values)) => {
            values.iter().any(|value| has_malformed_value(value, inner, levels))
        }
        (Shape::Map(inner), Json::Object(members)) => {
            members.iter().any(|(_, value)| has_malformed_value(value, inner, levels))
        }
        _ => false,
    }
}

/// Returns the member of an object, unless it is missing or null.
fn member<'a, 'j>(object: &'a Json<'j>, name: &str) -> Option<&'a Json<'j>> {
    match object {
        Json::Object(members) => present(members, name),
        _ => None,
    }
}

/// Whether the name of the table is empty and no required field is missing. Then this is the only
/// error reported.
fn lacks_only_name(request: &Json<'_>, structure: &Structure) -> bool {
    let is_empty =
        matches!(member(request, "TableName"), Some(Json::String(name)) if name.is_empty());
    is_empty && is_whole(request, structure)
}

// Constraints.

/// Checks the rules that come before all others, whose errors are reported alone.
fn check_first(field: &Field, value: Option<&Json<'_>>) -> Result<()> {
    if value.is_none() && field.rules.iter().any(|rule| matches!(rule, Rule::Present)) {
        return Err(ApiError::validation(format!(
            "The parameter '{}' is required but was not present in the request",
            field.name
        )));
    }
    if value.is_none()
        && let Some(Rule::PresentFor(operation)) = field.rules.first()
    {
        let name = lower_first(field.name);
        let message = format!("The {name} parameter is required for {operation}");
        return Err(ApiError::validation(message));
    }
    let is_first = |rule: &&Rule| matches!(rule, Rule::FirstAtMost(_)) && !holds(rule, value);
    match field.rules.iter().find(is_first) {
        Some(Rule::FirstAtMost(most)) => {
            let rule = describe_rule(&Rule::AtMost(*most));
            let message = format!("Value at '{}' failed to satisfy constraint: {rule}", field.name);
            Err(ApiError::validation(message).with_constraint_prefix())
        }
        _ => Ok(()),
    }
}

/// The path to a value in a request. It is only formatted for an error, which most requests do not
/// have.
enum Path<'a> {
    Root,
    Field(&'a Path<'a>, &'static str),
    /// In a list, counted from 1.
    Element(&'a Path<'a>, usize),
    /// In a map.
    Member(&'a Path<'a>, &'a str),
}

impl Path<'_> {
    /// Formats the path. `convert` converts the names of fields.
    fn written(&self, convert: fn(&str) -> String) -> String {
        match self {
            Path::Root => String::new(),
            Path::Field(Path::Root, name) => convert(name),
            Path::Field(parent, name) => format!("{}.{}", parent.written(convert), convert(name)),
            Path::Element(parent, number) => format!("{}.{number}.member", parent.written(convert)),
            Path::Member(parent, name) => format!("{}.{name}.member", parent.written(convert)),
        }
    }
}

impl fmt::Display for Path<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.written(lower_first))
    }
}

/// Collects the broken constraints in the fields of an object, which stands at `path`.
fn check_fields(object: &Json<'_>, structure: &Structure, path: &Path<'_>, found: &mut Found) {
    for field in structure.fields {
        check_field(object, field, path, found);
    }
}

fn check_field(object: &Json<'_>, field: &Field, path: &Path<'_>, found: &mut Found) {
    let value = member(object, field.name);
    if value.is_some() || !field.rules.is_empty() {
        let path = Path::Field(path, field.name);
        for rule in field.rules {
            let is_late = matches!(rule, Rule::Keys(_)) && !found.errors.is_empty();
            if !is_late && found.errors.len() < MAX_ERRORS && !holds(rule, value) {
                let rule = match rule {
                    Rule::First(rules) => rules.iter().find(|rule| !holds(rule, value)),
                    Rule::OlderOneOf(_, newer) if found.by_newer => {
                        found.errors.extend(newer.map(|newer| {
                            format!(
                                "Failed to satisfy constraint: Member must satisfy enum value set: [{newer}]"
                            )
                        }));
                        None
                    }
                    rule => Some(rule),
                };
                let Some(rule) = rule else { continue };
                let place = match (rule, value) {
                    (Rule::Positive, Some(Json::Number(digits))) if !digits.contains('.') => {
                        format!("at '{}'", field.name)
                    }
                    (Rule::Fewest(_) | Rule::AtMost(_), _) => {
                        format!("at '{}'", path.written(str::to_owned))
                    }
                    _ if found.hides_values => format!("at '{path}'"),
                    (_, None) => format!("null at '{path}'"),
                    (_, Some(value)) => format!("'{}' at '{path}'", shown(value, &field.shape)),
                };
                let rule = describe_rule(rule);
                found.errors.push(format!("Value {place} failed to satisfy constraint: {rule}"));
            }
        }
        if let Some(value) = value {
            check_inside(value, &field.shape, &path, found);
        }
    }
}

fn check_inside(value: &Json<'_>, shape: &Shape, path: &Path<'_>, found: &mut Found) {
    if found.errors.len() >= MAX_ERRORS {
        return;
    }
    match (shape, value) {
        // The members of an attribute value have no constraints. They are checked when the value is
        // parsed.
        (Shape::Struct(structure), _) if structure.is_value() => {}
        (Shape::Struct(structure), _) => {
            check_fields(value, structure, path, found);
        }
        (Shape::List(inner), Json::Array(values)) => {
            for (value, number) in values.iter().zip(1..) {
                check_inside(value, inner, &Path::Element(path, number), found);
            }
        }
        (Shape::Map(inner), Json::Object(members)) => {
            // As for the names in [`holds`].
            let members = members.iter().filter(|(_, value)| !matches!(value, Json::Null));
            for (name, value) in members {
                check_inside(value, inner, &Path::Member(path, name), found);
            }
        }
        _ => {}
    }
}

/// Whether a value satisfies a rule. A missing value breaks no rule but [`Rule::NotNull`].
fn holds(rule: &Rule, value: Option<&Json<'_>>) -> bool {
    let Some(value) = value else { return !matches!(rule, Rule::NotNull) };
    match (rule, value) {
        (Rule::MinValue(least), Json::Number(digits)) => crate::scalars::integer(digits) >= *least,
        (Rule::Positive, Json::Number(digits)) => crate::scalars::integer(digits) >= 1,
        (Rule::MaxValue(most), Json::Number(digits)) => crate::scalars::integer(digits) <= *most,
        (Rule::MinLength(least) | Rule::Fewest(least), value) => length(value) >= *least,
        (Rule::MaxLength(most) | Rule::AtMost(most) | Rule::FirstAtMost(most), value) => {
            length(value) <= *most
        }
        (Rule::MaxBytes(most), Json::String(text)) => text.len() <= *most,
        (Rule::First(rules), value) => rules.iter().all(|rule| holds(rule, Some(value))),
        (Rule::ShortestUnits(least), Json::String(text)) => text.encode_utf16().count() >= *least,
        (Rule::LongestUnits(most), Json::String(text)) => text.encode_utf16().count() <= *most,
        (Rule::Pattern, Json::String(text)) => is_name(text),
        (Rule::Matches(_, fits), Json::String(text)) => fits(text),
        (Rule::OneOf(words) | Rule::OlderOneOf(words, _), Json::String(text)) => {
            words.contains(&&**text)
        }
        (Rule::Elements(rules), Json::Array(values)) => {
            values.iter().all(|value| rules.iter().all(|rule| holds(rule, Some(value))))
        }
        (Rule::Keys(rules), Json::Object(members)) => members.iter().all(|(name, value)| {
            let name = Json::String(name.clone());
            // Operations have errors of their own for a member without a value.
            matches!(value, Json::Null) || rules.iter().all(|rule| holds(rule, Some(&name)))
        }),
        (Rule::Values(rules), Json::Object(members)) => {
            members.iter().all(|(_, value)| rules.iter().all(|rule| holds(rule, Some(value))))
        }
        _ => true,
    }
}

fn is_name(text: &str) -> bool {
    let allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.');
    !text.is_empty() && text.chars().all(allowed)
}

fn length(value: &Json<'_>) -> usize {
    match value {
        Json::String(text) => text.chars().count(),
        Json::Array(values) => values.len(),
        Json::Object(members) => members.len(),
        _ => 0,
    }
}

/// Returns a rule as DynamoDB's errors describe it.
fn describe_rule(rule: &Rule) -> String {
    let all = |rules: &[Rule]| rules.iter().map(describe_rule).collect::<Vec<_>>().join(", ");
    match rule {
        Rule::Present | Rule::PresentFor(_) | Rule::NotNull => "Member must not be null".to_owned(),
        Rule::MinValue(least) => {
            format!("Member must have value greater than or equal to {least}")
        }
        Rule::Positive => describe_rule(&Rule::MinValue(1)),
        Rule::MaxValue(most) => format!("Member must have value less than or equal to {most}"),
        Rule::MinLength(least) | Rule::ShortestUnits(least) | Rule::Fewest(least) => {
            format!("Member must have length greater than or equal to {least}")
        }
        Rule::MaxLength(most)
        | Rule::MaxBytes(most)
        | Rule::LongestUnits(most)
        | Rule::AtMost(most)
        | Rule::FirstAtMost(most) => {
            format!("Member must have length less than or equal to {most}")
        }
        Rule::Pattern => {
            "Member must satisfy regular expression pattern: [a-zA-Z0-9_.-]+".to_owned()
        }
        Rule::Matches(pattern, _) => {
            format!("Member must satisfy regular expression pattern: {pattern}")
        }
        Rule::OneOf(words) | Rule::OlderOneOf(words, _) => {
            format!("Member must satisfy enum value set: [{}]", words.join(", "))
        }
        Rule::First(rules) => all(rules),
        Rule::Elements(rules) => format!("Member must satisfy constraint: [{}]", all(rules)),
        Rule::Keys(rules) => format!("Map keys must satisfy constraint: [{}]", all(rules)),
        Rule::Values(rules) => format!("Map value must satisfy constraint: [{}]", all(rules)),
    }
}

/// Errors quote this structure in the request's JSON, and all others in Java's notation.
const SHOWN_AS_SENT: &str = "KeysAndAttributes";

/// Formats a value in Java's notation: `[KeySchemaElement(attributeName=a, keyType=HASH)]`.
fn shown(value: &Json<'_>, shape: &Shape) -> String {
    match (shape, value) {
        (Shape::Map(Shape::Struct(inside)), _) if inside.name == SHOWN_AS_SENT => {
            Output::of(value).to_json()
        }
        (_, Json::String(text)) => text.to_string(),
        // A fraction was dropped before the value was checked.
        (Shape::Integer | Shape::Long, Json::Number(digits)) if digits.contains('.') => {
            crate::scalars::integer(digits).to_string()
        }
        (_, Json::Number(digits)) => (*digits).to_owned(),
        (_, Json::Bool(value)) => value.to_string(),
        (Shape::List(inner), Json::Array(values)) => {
            let values = values.iter().map(|value| shown(value, inner));
            format!("[{}]", values.collect::<Vec<_>>().join(", "))
        }
        (Shape::Map(inner), Json::Object(members)) => {
            let each =
                |(name, value): &(Box<str>, Json<'_>)| format!("{name}={}", shown(value, inner));
            format!("{{{}}}", members.iter().map(each).collect::<Vec<_>>().join(", "))
        }
        (Shape::Struct(structure), Json::Object(_)) => {
            let each = structure.fields.iter().map(|field| {
                let value = member(value, field.name);
                let value = value.map_or("null".to_owned(), |value| shown(value, &field.shape));
                let internal = if structure.is_value() { types_after(field.name) } else { "" };
                format!("{}={value}{internal}", lower_first(field.name))
            });
            format!("{}({})", structure.name, each.collect::<Vec<_>>().join(", "))
        }
        _ => "null".to_owned(),
    }
}

/// Returns the internal types of DynamoDB that follow this type when an attribute value is shown.
fn types_after(name: &str) -> &'static str {
    match name {
        "B" => ", iNT=null, dECIMAL=null, dOUBLE=null",
        "BS" => ", iNTSET=null, dECIMALSET=null, dOUBLESET=null",
        _ => "",
    }
}

fn lower_first(name: &str) -> String {
    let mut name = name.to_owned();
    if let Some(first) = name.get_mut(..1) {
        first.make_ascii_lowercase();
    }
    name
}

#[cfg(test)]
mod tests;
