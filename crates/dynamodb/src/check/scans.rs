//! Checks the constraints of a Scan as DynamoDB's newer checks do: in stages, of which the first
//! one with an error ends the check.

use super::{
    Found, Input, Json, MessageStyle, Path, Result, Rule, Structure, check_field, describe_rule,
    holds, lacks_only_name, member,
};
use crate::expressions::check_operator;

/// The members of the first stage. Their errors keep the name's letter case, and omit the value.
const NUMBERS: [&str; 3] = ["Limit", "Segment", "TotalSegments"];

/// The members of the second stage, in the order of their errors.
const MEMBERS: [&str; 5] =
    ["TableName", "IndexName", "AttributesToGet", "ScanFilter", "ReturnConsumedCapacity"];

/// Whether the newer checks can read this scan. They cannot read a number with decimals, or a
/// filter without an operator.
pub(super) fn is_readable(request: &Json<'_>) -> bool {
    let input = Input::of(request, MessageStyle::New);
    let has_decimals = |name: &&str| input.digits(name).is_some_and(|it| it.contains('.'));
    !NUMBERS.iter().any(has_decimals)
        && input.structures_by_name("ScanFilter").all(|(_, it)| it.has("ComparisonOperator"))
}

pub(super) fn check(request: &Json<'_>, structure: &Structure) -> Result<()> {
    let numbers = NUMBERS.into_iter().flat_map(|name| {
        let rules = structure.field(name).rules.iter();
        rules.filter(move |rule| !holds(rule, member(request, name))).map(move |rule| (name, rule))
    });
    let name = lacks_only_name(request, structure).then_some(("TableName", &Rule::MinLength(1)));
    let errors = numbers.chain(name).map(|(name, rule)| {
        format!("Value at '{name}' failed to satisfy constraint: {}", describe_rule(rule))
    });
    let mut found = Found { errors: errors.collect(), by_newer: true, hides_values: false };
    found.result()?;
    for name in MEMBERS {
        check_field(request, structure.field(name), &Path::Root, &mut found);
    }
    found.result()?;
    check_field(request, structure.field("Select"), &Path::Root, &mut found);
    if !found.errors.is_empty() {
        // An invalid operator between filters is reported before an invalid Select.
        let input = Input::of(request, MessageStyle::New);
        check_operator(input, input.map("ScanFilter").len())?;
    }
    found.result()
}
