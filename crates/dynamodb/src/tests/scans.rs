//! The broken constraints of scans: their wording, and which of them are reported.

use super::*;

/// Returns the values and places that the error of a scan names.
fn places(members: &str) -> Vec<String> {
    let message = refused(&world(), "Scan", &format!("{{{members}}}")).message;
    let (_, errors) = message.split_once(" detected: ").expect("it lists constraints");
    let place = |error: &str| error.split(" failed to").next().unwrap_or_default().to_owned();
    errors.split("; ").map(place).collect()
}

#[test]
fn numbers_out_of_range_are_reported_first_and_without_their_values() {
    assert_eq!(
        refused(&world(), "Scan", r#"{"TableName":"Gone","Segment":-3,"TotalSegments":2}"#).message,
        "1 validation error detected: Value at 'Segment' failed to satisfy constraint: Member must \
         have value greater than or equal to 0"
    );
    assert_eq!(places(r#""TableName":"?","Select":"x","Limit":-2"#), ["Value at 'Limit'"]);
    assert_eq!(
        places(r#""TableName":"","TotalSegments":2000000,"Limit":0"#),
        ["Value at 'Limit'", "Value at 'TotalSegments'", "Value at 'TableName'"]
    );
}

#[test]
fn an_invalid_select_is_reported_last() {
    assert_eq!(
        places(r#""TableName":"?","Select":"x","ReturnConsumedCapacity":"y""#),
        ["Value '?' at 'tableName'", "Value 'y' at 'returnConsumedCapacity'"]
    );
    let body = r#"{"TableName":"Gone","Select":"x","ConditionalOperator":"OR"}"#;
    assert!(refused(&world(), "Scan", body).message.starts_with("ConditionalOperator cannot"));
    assert_eq!(places(r#""TableName":"Gone","Select":"x""#), ["Value 'x' at 'select'"]);
}

#[test]
fn a_scan_that_the_newer_checks_cannot_read_gets_the_older_errors() {
    assert_eq!(
        places(r#""Limit":0,"Select":"x""#),
        ["Value 'x' at 'select'", "Value null at 'tableName'", "Value '0' at 'limit'"]
    );
    assert_eq!(places(r#""TableName":"Gone","Limit":0.25"#), ["Value '0' at 'limit'"]);
    assert_eq!(
        places(r#""TableName":"Gone","Limit":0,"ScanFilter":{"v":{}}"#),
        ["Value null at 'scanFilter.v.member.comparisonOperator'", "Value '0' at 'limit'"]
    );
}
