//! Queries and scans: where they can continue, and what they can request from an index.

use super::*;

const LOCAL: &str = r#""IndexName":"by-year","KeyConditionExpression":"artist = :a""#;
const TABLE: &str = r#""KeyConditionExpression":"artist = :a""#;
const VALUES: &str = r#""ExpressionAttributeValues":{":a":{"S":"a"}"#;

/// Invalid requests for pages of a table with indexes, without their values, and the messages.
const REFUSED: &[(&str, &str, &str)] = &[
    (
        "Query",
        r#"TABLE,"Limit":0"#,
        "1 validation error detected: Value at 'Limit' failed to satisfy constraint: Member must \
         have value greater than or equal to 1",
    ),
    (
        "Query",
        r#"TABLE,"ExclusiveStartKey":{"artist":{"S":"a"},"song":{"N":"1"}}"#,
        "The provided starting key is invalid",
    ),
    (
        "Query",
        r#"TABLE,"ExclusiveStartKey":{"artist":{"S":"a"},"song":{"S":"s"},"x":{"N":"1"}}"#,
        "The provided starting key is invalid",
    ),
    (
        "Query",
        r#"LOCAL,"ExclusiveStartKey":{"artist":{"S":"a"},"year":{"N":"1"},"song":{"N":"1"}}"#,
        "The provided starting key is invalid",
    ),
    (
        "Scan",
        r#""ExclusiveStartKey":{"artist":{"S":"a"},"song":{"S":"s"},"x":{"N":"1"}}"#,
        "The provided starting key is invalid",
    ),
    (
        "Scan",
        r#""IndexName":"years","ExclusiveStartKey":{"artist":{"S":"a"},"song":{"S":"s"}}"#,
        "The provided starting key is invalid",
    ),
    (
        "Query",
        r#"LOCAL,"FilterExpression":"label = :a OR label < :a","Select":"ALL_ATTRIBUTES""#,
        "One or more parameter values were invalid: Secondary index by-year does not project one or \
         more filter attributes: [label, label]",
    ),
    (
        "Query",
        r#""KeyConditionExpression":"artist = :a AND song > :a AND song < :a""#,
        "Invalid KeyConditionExpression: KeyConditionExpressions must only contain one condition \
         per key",
    ),
    (
        "Query",
        r#""KeyConditionExpression":"artist = :a AND song > :a AND extra = :a""#,
        "The number of query conditions (3) exceeds the number of key attributes defined in the \
         schema (2)",
    ),
];

#[test]
fn invalid_requests_for_pages_have_dynamodbs_messages() {
    let world = world_with(&[MUSIC]);
    for (operation, rest, message) in REFUSED {
        let rest = rest.replace("TABLE", TABLE).replace("LOCAL", LOCAL);
        let values = if rest.contains(":a") { format!(",{VALUES}}}") } else { String::new() };
        let body = format!(r#"{{"TableName":"Music",{rest}{values}}}"#);
        assert_eq!(refused(&world, operation, &body).message, *message, "{body}");
    }
}

#[test]
fn a_query_for_one_item_has_no_second_page() {
    let world = world_with(&[PLAIN]);
    let body = r#"{"TableName":"Plain","KeyConditionExpression":"id = :a",
        "ExpressionAttributeValues":{":a":{"S":"x"}},"ExclusiveStartKey":{"id":{"S":"x"}}}"#;
    assert_eq!(
        refused(&world, "Query", body).message,
        "The provided exclusive start key is invalid"
    );
}

#[test]
fn a_scan_of_an_index_filters_what_the_index_has() {
    let mut world = world_with(&[MUSIC]);
    let put = r#"{"TableName":"Music","Item":{"artist":{"S":"a"},"song":{"S":"s"},
        "year":{"N":"1"},"mood":{"S":"blue"}}}"#;
    assert_eq!(done(&mut world, "PutItem", put), "{}");
    for (index, filter, count) in [
        ("", "mood", 1),
        (r#""IndexName":"by-year","#, "mood", 0),
        (r#""IndexName":"by-year","#, "song", 1),
    ] {
        let scan = format!(
            r#"{{"TableName":"Music",{index}"ConsistentRead":true,
                "FilterExpression":"attribute_exists({filter})"}}"#
        );
        let answer = done(&mut world, "Scan", &scan);
        assert!(answer.contains(&format!(r#""Count":{count},"ScannedCount":1"#)), "{answer}");
    }
}

#[test]
fn legacy_conditions_support_keys_with_several_attributes() {
    let table = MUSIC.replace(
        r#"[
        {"AttributeName":"year","KeyType":"HASH"}]"#,
        r#"[{"AttributeName":"year","KeyType":"HASH"},{"AttributeName":"song","KeyType":"HASH"}]"#,
    );
    let mut world = world_with(&[&table]);
    let is = |name: &str, value: &str| {
        format!(r#""{name}":{{"ComparisonOperator":"EQ","AttributeValueList":[{value}]}}"#)
    };
    let body = |conditions: &str| {
        format!(r#"{{"TableName":"Music","IndexName":"years","KeyConditions":{{{conditions}}}}}"#)
    };
    let (year, song) = (is("year", r#"{"N":"1"}"#), is("song", r#"{"S":"s"}"#));
    let answer = done(&mut world, "Query", &body(&format!("{year},{song}")));
    assert_eq!(answer, r#"{"Items":[],"Count":0,"ScannedCount":0}"#);
    assert_eq!(
        refused(&world, "Query", &body(&year)).message,
        "HASH key attributes song must have equality conditions specified in the query"
    );
}

/// A sort key condition, the song after which a page should begin, and the result: songs, or an
/// error.
const STARTS: &[(&str, &str, &str)] = &[
    ("song >= :m", "m", "z"),
    ("song >= :m", "a", "PREDICATE"),
    ("song > :m", "m", "PREDICATE"),
    // Nothing after the end of a range can be in it.
    ("song <= :m", "m", "PREDICATE"),
    ("song BETWEEN :ab AND :m", "ab", "abz m"),
    ("song BETWEEN :ab AND :m", "m", "PREDICATE"),
    ("song = :m", "m", "INVALID"),
    ("song = :m", "a", "PREDICATE"),
    ("begins_with(song, :ab)", "ab", "abz"),
    ("begins_with(song, :ab)", "m", "PREDICATE"),
    // The same in descending order.
    ("song <= :m DOWN", "m", "abz ab a"),
    ("song >= :m DOWN", "m", "PREDICATE"),
    ("song BETWEEN :ab AND :m DOWN", "ab", "PREDICATE"),
    ("begins_with(song, :ab) DOWN", "ab", "OUTSIDE"),
    // A key of another artist.
    ("song >= :a", "b/m", "ALONE"),
    ("song = :m", "b/m", "ALONE"),
    ("song <= :m", "b/m", "PREDICATE"),
    ("", "b/m", "OUTSIDE"),
];

#[test]
fn a_starting_key_must_leave_something_to_find() {
    let mut world = world_with(&[MUSIC]);
    for song in ["a", "ab", "abz", "m", "z"] {
        let put = format!(
            r#"{{"TableName":"Music","Item":{{"artist":{{"S":"a"}},"song":{{"S":"{song}"}}}}}}"#
        );
        done(&mut world, "PutItem", &put);
    }
    for (condition, start, expected) in STARTS {
        let (artist, song) = start.split_once('/').unwrap_or(("a", start));
        let start = format!(
            r#""ExclusiveStartKey":{{"artist":{{"S":"{artist}"}},"song":{{"S":"{song}"}}}}"#
        );
        let body = query_of_songs(condition, &start);
        let message = match *expected {
            "PREDICATE" => "The provided starting key does not match the range key predicate",
            "INVALID" => "The provided exclusive start key is invalid",
            "OUTSIDE" => {
                "The provided starting key is outside query boundaries based on provided conditions"
            }
            "ALONE" => "The query can return at most one row and cannot be restarted",
            songs => {
                let answer = done(&mut world, "Query", &body);
                let found = answer
                    .split(r#""song":{"S":""#)
                    .skip(1)
                    .map(|it| it.split('"').next().unwrap());
                assert_eq!(found.collect::<Vec<_>>().join(" "), songs, "{body}");
                continue;
            }
        };
        assert_eq!(refused(&world, "Query", &body).message, message, "{body}");
    }
    for (condition, limit) in
        [("song = :m", 1), ("song BETWEEN :a AND :ab", 2), ("song >= :m DOWN", 2)]
    {
        let answer =
            done(&mut world, "Query", &query_of_songs(condition, &format!(r#""Limit":{limit}"#)));
        assert!(answer.contains(&format!(r#""Count":{limit}"#)), "{answer}");
        assert!(!answer.contains("LastEvaluatedKey"), "nothing can follow: {answer}");
    }
}

/// Returns a query for songs of the artist "a". Each value in the condition is named after itself:
/// `:m` is "m".
fn query_of_songs(condition: &str, more: &str) -> String {
    let (condition, is_forward) = match condition.strip_suffix(" DOWN") {
        Some(condition) => (condition, false),
        None => (condition, true),
    };
    let and = if condition.is_empty() { "" } else { " AND " };
    let key = format!("artist = :a{and}{condition}");
    let mut values: Vec<&str> =
        key.split([' ', ')']).filter_map(|it| it.strip_prefix(':')).collect();
    values.sort();
    values.dedup();
    let values: Vec<String> =
        values.iter().map(|value| format!(r#"":{value}":{{"S":"{value}"}}"#)).collect();
    format!(
        r#"{{"TableName":"Music","KeyConditionExpression":"{key}","ExpressionAttributeValues":{{{}}},
            "ScanIndexForward":{is_forward},{more}}}"#,
        values.join(",")
    )
}

#[test]
fn a_local_index_consumes_capacity_for_entries_and_fetched_items() {
    let mut world = world_with(&[MUSIC]);
    let text = "x".repeat(5000);
    for song in ["s", "t"] {
        let put = format!(
            r#"{{"TableName":"Music","Item":{{"artist":{{"S":"a"}},"song":{{"S":"{song}"}},
                "year":{{"N":"1"}},"text":{{"S":"{text}"}}}}}}"#
        );
        assert_eq!(done(&mut world, "PutItem", &put), "{}");
    }
    for (select, table, index) in [
        ("ALL_PROJECTED_ATTRIBUTES", "0.0", "0.5"),
        ("COUNT", "0.0", "0.5"),
        ("ALL_ATTRIBUTES", "2.0", "0.5"),
    ] {
        let query = format!(
            r#"{{"TableName":"Music","IndexName":"by-year","KeyConditionExpression":"artist = :a",
                {VALUES}}},"Select":"{select}","ReturnConsumedCapacity":"INDEXES"}}"#
        );
        let expected = format!(
            r#""Table":{{"CapacityUnits":{table}}},"LocalSecondaryIndexes":{{"by-year":{{"CapacityUnits":{index}}}}}"#
        );
        let answer = done(&mut world, "Query", &query);
        assert!(answer.ends_with(&format!("{expected}}}}}")), "{answer}");
    }
}

/// For all kinds of ranges, in both directions: a page continues after the last item of the
/// previous one.
#[test]
fn pages_of_one_item_each_are_the_whole_range() {
    let mut world = world_with(&[MUSIC]);
    for song in ["a", "b", "ba", "c", "d"] {
        let item = format!(r#"{{"artist":{{"S":"x"}},"song":{{"S":"{song}"}}}}"#);
        let put = format!(r#"{{"TableName":"Music","Item":{item}}}"#);
        assert_eq!(done(&mut world, "PutItem", &put), "{}");
    }
    for (range, songs) in [
        ("song >= :b", "b ba c d"),
        ("song <= :c", "a b ba c"),
        ("song BETWEEN :b AND :c", "b ba c"),
        ("begins_with(song, :b)", "b ba"),
        ("song = :b", "b"),
    ] {
        for forward in [true, false] {
            let (mut found, mut start) = (Vec::new(), String::new());
            loop {
                let values = [(":x", "x"), (":b", "b"), (":c", "c")].into_iter();
                let values = values.filter(|(name, _)| *name == ":x" || range.contains(name));
                let values = values.map(|(name, value)| format!(r#""{name}":{{"S":"{value}"}}"#));
                let values = values.collect::<Vec<_>>().join(",");
                let query = format!(
                    r#"{{"TableName":"Music","Limit":1,"ScanIndexForward":{forward},{start}
                        "KeyConditionExpression":"artist = :x AND {range}",
                        "ExpressionAttributeValues":{{{values}}}}}"#
                );
                let answer = done(&mut world, "Query", &query);
                let answer: serde_json::Value = serde_json::from_str(&answer).expect("JSON");
                let items = answer["Items"].as_array().expect("a list").iter();
                found.extend(items.map(|item| item["song"]["S"].as_str().expect("S").to_owned()));
                assert!(found.len() < 9, "{range} never ends: {found:?}");
                let Some(last) = answer.get("LastEvaluatedKey") else { break };
                start = format!(r#""ExclusiveStartKey":{last},"#);
            }
            if !forward {
                found.reverse();
            }
            assert_eq!(found.join(" "), songs, "{range}, forward: {forward}");
        }
    }
}
