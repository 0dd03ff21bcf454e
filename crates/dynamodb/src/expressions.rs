//! Expressions in requests, and the legacy parameters that they replaced.

use super::error::{ApiError, Result};
use super::input::{Input, first_duplicate};
use super::value::{self, MessageStyle};
use ringscope_engine::base::Error;
use ringscope_engine::data::{AttributeValue, Json};
use ringscope_engine::expression::{
    Condition, LegacyAction, LegacyCondition, LegacyOperator, Placeholders, Projection, Update,
};

impl From<Error> for ApiError {
    /// Errors of expressions have DynamoDB's messages already.
    fn from(error: Error) -> Self {
        Self::validation(error.message)
    }
}

/// Refuses a request that has both expressions and legacy parameters, or placeholders without an
/// expression.
pub(super) fn check_mixture(input: Input<'_>, expressions: &[&str], legacy: &[&str]) -> Result<()> {
    let used = present(input, expressions);
    let placeholders = ["ExpressionAttributeNames", "ExpressionAttributeValues"];
    if used.is_empty() && !placeholders.iter().any(|name| input.has(name)) {
        return Ok(());
    }
    // The legacy `KeyConditions` may be combined with other expressions.
    let may_be_combined = !input.has("KeyConditionExpression");
    let replaced =
        legacy.iter().copied().filter(|name| !(may_be_combined && *name == "KeyConditions"));
    let replaced = present(input, &replaced.collect::<Vec<_>>());
    if !used.is_empty() && !replaced.is_empty() {
        return Err(mixed(&replaced, &used));
    }
    if used.is_empty() && input.has("ExpressionAttributeNames") {
        return Err(ApiError::validation(
            "ExpressionAttributeNames can only be specified when using expressions",
        ));
    }
    let with_values = expressions.iter().filter(|name| **name != "ProjectionExpression");
    let with_values: Vec<&str> = with_values.copied().collect();
    let has_none = with_values.iter().all(|name| !input.has(name));
    if input.has("ExpressionAttributeValues") && has_none {
        let message = "ExpressionAttributeValues can only be specified when using expressions";
        let are = if with_values.len() > 1 { "are" } else { "is" };
        return Err(ApiError::validation(match input.words {
            MessageStyle::New => message.to_owned(),
            _ => format!("{message}: {} {are} null", with_values.join(" and ")),
        }));
    }
    Ok(())
}

/// Returns the error for a request that has both legacy parameters (`replaced`) and expressions
/// (`used`).
pub(super) fn mixed(replaced: &[&str], used: &[&str]) -> ApiError {
    ApiError::validation(format!(
        "Can not use both expression and non-expression parameters in the same request: \
         Non-expression parameters: {{{}}} Expression parameters: {{{}}}",
        replaced.join(", "),
        used.join(", ")
    ))
}

fn present<'n>(input: Input<'_>, names: &[&'n str]) -> Vec<&'n str> {
    names.iter().copied().filter(|name| input.has(name)).collect()
}

/// The largest total size of a request's expression values, in bytes.
const MAX_BYTES: usize = 2 << 20;

/// Reads what the placeholders `#name` and `:value` stand for.
pub(super) fn placeholders(input: Input<'_>) -> Result<Placeholders> {
    read_placeholders(input, |_| false)
}

/// As [`placeholders`], for UpdateItem. Its newer checks accept a value that nests deeper than an
/// item can, if only the condition uses it.
pub(super) fn placeholders_of_update(input: Input<'_>) -> Result<Placeholders> {
    let update = input.text("UpdateExpression").unwrap_or_default();
    let is_in_word = |c: char| c.is_ascii_alphanumeric() || c == '_';
    let is_written = |key: &str| {
        update.match_indices(key).any(|(at, _)| !update[at + key.len()..].starts_with(is_in_word))
    };
    let has_condition = input.words == MessageStyle::New && input.has("ConditionExpression");
    read_placeholders(input, |key| has_condition && !is_written(key))
}

/// `may_be_deep`: whether the value of a placeholder can nest deeper than an item.
fn read_placeholders(input: Input<'_>, may_be_deep: impl Fn(&str) -> bool) -> Result<Placeholders> {
    let names = input.has("ExpressionAttributeNames").then(|| {
        let names = input.map("ExpressionAttributeNames").into_iter();
        names.map(|(name, meaning)| (name.into(), text_of(meaning))).collect()
    });
    if !input.has("ExpressionAttributeValues") {
        return Ok(Placeholders::new(names, None)?);
    }
    let entries = input.map("ExpressionAttributeValues");
    let mut values: Vec<(Box<str>, AttributeValue)> = Vec::with_capacity(entries.len());
    let mut first_error = None;
    for (key, json) in entries {
        let value = value::read(json, input.words).or_else(|error| match may_be_deep(key) {
            true => value::read_compared(json, input.words),
            false => Err(error),
        });
        let value = value.unwrap_or_else(|error| {
            first_error.get_or_insert_with(|| match input.words {
                MessageStyle::Old | MessageStyle::Statements => ApiError::validation(format!(
                    "ExpressionAttributeValues contains invalid value: {} for key {key}",
                    error.message
                )),
                MessageStyle::New => error,
            });
            AttributeValue::NULL
        });
        values.push((key.into(), value));
    }
    if values.iter().map(|(_, value)| value.size()).sum::<usize>() > MAX_BYTES {
        return Err(ApiError::validation("ExpressionAttributeValues exceeds max size"));
    }
    // Errors in names are reported before errors in values.
    let placeholders = Placeholders::new(names, Some(values))?;
    first_error.map_or(Ok(placeholders), Err)
}

fn text_of(json: &Json<'_>) -> Box<str> {
    match json {
        Json::String(text) => text.clone(),
        _ => "".into(),
    }
}

/// Parses the expression in this parameter, if there is one.
pub(super) fn parsed<T>(
    input: Input<'_>,
    name: &str,
    placeholders: &mut Placeholders,
    parse: fn(&str, &mut Placeholders) -> std::result::Result<T, Error>,
) -> Result<Option<T>> {
    let Some(text) = input.text(name) else { return Ok(None) };
    parse(text, placeholders).map(Some).map_err(|error| invalid(name, &error))
}

/// As [`parsed`], but the error for an expression that is too long includes its length. Only the
/// filter of a Scan and the conditions of a transaction have this error.
pub(super) fn parsed_with_length<T>(
    input: Input<'_>,
    name: &str,
    placeholders: &mut Placeholders,
    parse: fn(&str, &mut Placeholders) -> std::result::Result<T, Error>,
) -> Result<Option<T>> {
    parsed(input, name, placeholders, parse).map_err(|mut error| {
        if error.message.ends_with("exceeded the maximum allowed size;") {
            error.message += &format!(" expression size: {}", input.required(name).len());
        }
        error
    })
}

/// Returns the error for an invalid expression in this parameter.
pub(super) fn invalid(name: &str, error: &Error) -> ApiError {
    ApiError::validation(format!("Invalid {name}: {}", error.message))
}

/// Reads `AttributesToGet` as a projection.
pub(super) fn attributes_to_get(input: Input<'_>) -> Result<Option<Projection>> {
    if !input.has("AttributesToGet") {
        return Ok(None);
    }
    let names: Vec<&str> = input.texts("AttributesToGet").collect();
    names.iter().try_for_each(|name| value::check_name(name))?;
    if let Some(name) = first_duplicate(&names) {
        return Err(ApiError::invalid(format!("Duplicate value in attribute name: {name}")));
    }
    Ok(Some(Projection::of_attributes(names)))
}

/// Reads the conditions of `QueryFilter`, `ScanFilter` or `KeyConditions`.
pub(super) fn comparisons(input: Input<'_>, name: &str) -> Result<Vec<LegacyCondition>> {
    let conditions = input.structures_by_name(name).map(|(attribute, condition)| {
        value::check_length_of_name(attribute)?;
        let values = condition.values("AttributeValueList")?;
        let operator: LegacyOperator = condition.required("ComparisonOperator").parse()?;
        Ok(LegacyCondition::new(attribute, operator, values)?)
    });
    let conditions: Vec<LegacyCondition> = conditions.collect::<Result<_>>()?;
    if name != "KeyConditions" {
        check_operator(input, conditions.len())?;
    }
    Ok(conditions)
}

/// Refuses a `ConditionalOperator` that is invalid or has fewer than two conditions to join.
pub(super) fn check_operator(input: Input<'_>, conditions: usize) -> Result<()> {
    match conditions {
        0 | 1 if !input.has("ConditionalOperator") => Ok(()),
        0 => Err(ApiError::validation(
            "ConditionalOperator cannot be used without Filter or Expected",
        )),
        1 => Err(ApiError::validation(
            "ConditionalOperator can only be used when Filter or Expected has two or more elements",
        )),
        _ => check_operator_name(input),
    }
}

/// Refuses an unknown `ConditionalOperator`. DynamoDB's message has `ALL` for `AND`.
pub(super) fn check_operator_name(input: Input<'_>) -> Result<()> {
    match input.text("ConditionalOperator") {
        None | Some("AND" | "OR") => Ok(()),
        _ => Err(ApiError::validation(
            "Failed to satisfy constraint: Member must satisfy enum value set: [ALL, OR]",
        )),
    }
}

/// Reads the condition of `Expected`.
pub(super) fn expected(input: Input<'_>) -> Result<Option<Condition>> {
    let conditions = input.structures_by_name("Expected");
    let conditions = conditions.map(|(attribute, condition)| expectation(attribute, condition));
    let conditions: Vec<LegacyCondition> = conditions.collect::<Result<_>>()?;
    check_operator(input, conditions.len())?;
    Ok(joined(input, conditions))
}

/// Joins conditions as `ConditionalOperator` says: all must hold, unless it is `OR`.
pub(super) fn joined(input: Input<'_>, conditions: Vec<LegacyCondition>) -> Option<Condition> {
    Condition::legacy(conditions, input.text("ConditionalOperator") == Some("OR"))
}

fn expectation(attribute: &str, condition: Input<'_>) -> Result<LegacyCondition> {
    value::check_name(attribute)?;
    let (has_value, has_list) = (condition.has("Value"), condition.has("AttributeValueList"));
    if has_value && has_list {
        return Err(ApiError::invalid(format!(
            "Value and AttributeValueList cannot be used together for Attribute: {attribute}"
        )));
    }
    let value = condition.value("Value")?;
    let Some(name) = condition.text("ComparisonOperator") else {
        if has_list {
            return Err(ApiError::invalid(format!(
                "AttributeValueList can only be used with a ComparisonOperator for Attribute: \
                 {attribute}"
            )));
        }
        return Ok(LegacyCondition::expected(attribute, value, condition.flag("Exists"))?);
    };
    if condition.has("Exists") {
        return Err(ApiError::invalid(format!(
            "Exists and ComparisonOperator cannot be used together for Attribute: {attribute}"
        )));
    }
    let operator: LegacyOperator = name.parse()?;
    let needs_none = matches!(operator, LegacyOperator::Null | LegacyOperator::NotNull);
    if !needs_none && !has_value && !has_list {
        return Err(ApiError::invalid(format!(
            "Value or AttributeValueList must be used with ComparisonOperator: {name} for \
             Attribute: {attribute}"
        )));
    }
    let mut values = condition.values("AttributeValueList")?;
    values.extend(value);
    Ok(LegacyCondition::new(attribute, operator, values)?)
}

/// Reads the update of `AttributeUpdates`.
pub(super) fn attribute_updates(input: Input<'_>) -> Result<Option<Update>> {
    if !input.has("AttributeUpdates") {
        return Ok(None);
    }
    let updates = input.structures_by_name("AttributeUpdates").map(|(attribute, update)| {
        value::check_name(attribute)?;
        let action = match update.text("Action") {
            Some("ADD") => LegacyAction::Add,
            Some("DELETE") => LegacyAction::Delete,
            _ => LegacyAction::Put,
        };
        Ok((attribute.into(), action, update.value("Value")?))
    });
    Ok(Some(Update::legacy(updates.collect::<Result<_>>()?)?))
}
