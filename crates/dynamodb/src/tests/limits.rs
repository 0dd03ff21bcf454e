//! The sizes and the throughput that requests and tables can have.

use super::*;
use ringscope_engine::protocol::{Failure, Transacted, Verdict};

#[test]
fn the_length_of_an_expression_is_shown_where_dynamodb_shows_it() {
    let world = world_with(&[PLAIN]);
    let long = format!("attribute_exists({})", "a".repeat(4_100));
    let delete = format!(
        r#"{{"TableName":"Plain","Key":{{"id":{{"S":"1"}}}},"ConditionExpression":"{long}"}}"#
    );
    let scan = format!(r#"{{"TableName":"Plain","FilterExpression":"{long}"}}"#);
    let transaction = format!(r#"{{"TransactItems":[{{"Delete":{delete}}}]}}"#);
    let exceeded = "Expression size has exceeded the maximum allowed size;";
    for (operation, body, wanted) in [
        (
            "DeleteItem",
            delete,
            format!("1 validation error detected: Invalid ConditionExpression: {exceeded}"),
        ),
        ("Scan", scan, format!("Invalid FilterExpression: {exceeded} expression size: 4118")),
        (
            "TransactWriteItems",
            transaction,
            format!("Invalid ConditionExpression: {exceeded} expression size: 4118"),
        ),
    ] {
        assert_eq!(refused(&world, operation, &body).message, wanted, "{operation}");
    }
}

/// The size of a given item is checked before the table is looked up.
#[test]
fn an_oversized_item_is_refused_before_its_table() {
    let world = world_with(&[PLAIN]);
    let text = "x".repeat(409_600);
    let item = format!(r#""Item":{{"id":{{"S":"1"}},"text":{{"S":"{text}"}}}}"#);
    let update = format!(
        r#""Key":{{"id":{{"S":"1"}}}},"UpdateExpression":"SET b = :b",
            "ExpressionAttributeValues":{{":b":{{"S":"{text}"}}}}"#
    );
    for table in ["Plain", "Gone"] {
        let body = |rest: &str| format!(r#"{{"TableName":"{table}",{rest}}}"#);
        let error = refused(&world, "PutItem", &body(&item));
        assert!(
            error.message.ends_with("Item size has exceeded the maximum allowed size"),
            "{error:?}"
        );
        let error = refused(&world, "UpdateItem", &body(&update));
        let exceeded = "Item size to update has exceeded the maximum allowed size";
        assert!(error.message.ends_with(exceeded), "{error:?}");
        let transaction = format!(r#"{{"TransactItems":[{{"Update":{}}}]}}"#, body(&update));
        let error = refused(&world, "TransactWriteItems", &transaction);
        assert_eq!((error.name, &*error.message), (ErrorName::Validation, exceeded));
    }
}

#[test]
fn other_errors_in_a_part_of_a_transaction_come_before_its_depth() {
    let world = world();
    let deep = format!(r#"{}{{"S":"x"}}{}"#, r#"{"M":{"n":"#.repeat(100), "}}".repeat(100));
    for (action, members, beginning) in [
        ("Put", format!(r#""Item":{{"a":{deep},"":{{"S":"x"}}}}"#), "Empty attribute name"),
        (
            "Delete",
            format!(r#""Key":{{"id":{deep}}},"ConditionExpression":"a = = b""#),
            "Invalid ConditionExpression: Syntax error",
        ),
        ("Delete", format!(r#""Key":{{"id":{deep}}}"#), "Nesting Levels"),
    ] {
        let body =
            format!(r#"{{"TransactItems":[{{"{action}":{{"TableName":"Gone",{members}}}}}]}}"#);
        let message = refused(&world, "TransactWriteItems", &body).message;
        assert!(message.starts_with(beginning), "{action}: {message}");
    }
}

#[test]
fn the_condition_of_an_update_can_have_a_value_deeper_than_any_item() {
    let mut world = world_with(&[PLAIN]);
    let lists = |n: usize| format!(r#"{}{{"S":"x"}}{}"#, r#"{"L":["#.repeat(n), "]}".repeat(n));
    let put = format!(r#"{{"TableName":"Plain","Item":{{"id":{{"S":"1"}},"a":{}}}}}"#, lists(31));
    assert_eq!(done(&mut world, "PutItem", &put), "{}");
    for (update, condition, depth, expected) in [
        ("SET b = :deeper", "a = :deep", 31, "{}"),
        ("SET b = :deeper", "a = :deep", 32, "ConditionalCheckFailed"),
        ("SET b = :deeper", "a <> :deep", 62, "{}"),
        ("SET b = :deeper", "a <> :deep", 63, "Nesting Levels"),
        ("SET b = :deep", "a <> :deeper", 32, "Nesting Levels"),
    ] {
        let body = format!(
            r#"{{"TableName":"Plain","Key":{{"id":{{"S":"1"}}}},"UpdateExpression":"{update}",
            "ConditionExpression":"{condition}",
            "ExpressionAttributeValues":{{":deep":{},":deeper":{{"N":"1"}}}}}}"#,
            lists(depth)
        );
        // A state file must be able to hold the request.
        for command in Call::parse("UpdateItem", &body, &world)
            .iter()
            .flat_map(|call| call.commands(ClientId(0)))
        {
            let bytes = postcard::to_vec(&command).expect("memory suffices");
            assert!(postcard::from_bytes::<Command>(&bytes).is_ok(), "{depth}");
        }
        let response = done(&mut world, "UpdateItem", &body);
        assert!(response.contains(expected), "{update}, {condition}, {depth}: {response}");
    }
}

#[test]
fn a_transaction_needs_a_part() {
    for operation in ["TransactGetItems", "TransactWriteItems"] {
        assert_eq!(
            error_message(&world(), operation, r#"{"TransactItems":[]}"#),
            "Value at 'TransactItems' failed to satisfy constraint: Member must have length greater \
             than or equal to 1"
        );
    }
}

#[test]
fn a_batch_that_is_too_long_is_shown_with_dynamodbs_internal_types() {
    let deletes = [r#"{"DeleteRequest":{"Key":{"id":{"N":"7"}}}}"#; 26].join(",");
    let body = format!(r#"{{"RequestItems":{{"Plain":[{deletes}]}}}}"#);
    let message = error_message(&world(), "BatchWriteItem", &body);
    let value = "AttributeValue(s=null, n=7, b=null, iNT=null, dECIMAL=null, dOUBLE=null, sS=null, \
        nS=null, bS=null, iNTSET=null, dECIMALSET=null, dOUBLESET=null, m=null, l=null, nULL=null, \
        bOOL=null)";
    assert_eq!(message.matches(value).count(), 26, "{message}");
}

#[test]
fn a_value_in_a_statement_can_nest_32_levels() {
    let mut world = world_with(&[PLAIN]);
    let mut insert = |depth: usize| {
        let value = format!("{}1{}", "[".repeat(depth), "]".repeat(depth));
        let insert = format!("INSERT INTO Plain VALUE {{'id': '1', 'deep': {value}}}");
        done(&mut world, "ExecuteStatement", &format!(r#"{{"Statement":"{insert}"}}"#))
    };
    let message = r#""message":"Nesting Levels have exceeded supported limits"}"#;
    assert!(insert(33).ends_with(message));
    assert_eq!(insert(31), r#"{"Items":[]}"#);
}

/// A table with on-demand capacity has four partitions, each of which costs at least one read.
#[test]
fn a_scan_reads_all_partitions() {
    let mut world = world_with(&[PLAIN]);
    done(&mut world, "PutItem", r#"{"TableName":"Plain","Item":{"id":{"S":"1"}}}"#);
    for (consistent, units) in [(true, "4.0"), (false, "2.0")] {
        let scan = format!(
            r#"{{"TableName":"Plain","ConsistentRead":{consistent},"ReturnConsumedCapacity":"TOTAL"}}"#
        );
        let answer = done(&mut world, "Scan", &scan);
        assert!(answer.contains(&format!(r#""CapacityUnits":{units}"#)), "{answer}");
    }
}

/// A batch gets at most 1 MB from each partition. This table has one.
#[test]
fn keys_beyond_1_mb_of_a_partition_are_left_unprocessed() {
    let paid = PLAIN.replace(ON_DEMAND, &units(100, 100));
    let mut world = world_with(&[&paid]);
    let text = "x".repeat(350_000);
    for id in 1..=4 {
        let item = format!(r#"{{"id":{{"S":"{id}"}},"text":{{"S":"{text}"}}}}"#);
        done(&mut world, "PutItem", &format!(r#"{{"TableName":"Plain","Item":{item}}}"#));
    }
    let keys = [1, 2, 3, 4].map(|id| format!(r#"{{"id":{{"S":"{id}"}}}}"#)).join(",");
    let batch =
        format!(r#"{{"RequestItems":{{"Plain":{{"Keys":[{keys}],"ConsistentRead":true}}}}}}"#);
    let answer = done(&mut world, "BatchGetItem", &batch);
    assert_eq!(answer.matches(&text).count(), 2);
    let left = r#""UnprocessedKeys":{"Plain":{"Keys":[{"id":{"S":"3"}},{"id":{"S":"4"}}],"ConsistentRead":true}}}"#;
    assert!(answer.ends_with(left), "{}", &answer[answer.len() - 200..]);
}

const ON_DEMAND: &str = r#""BillingMode":"PAY_PER_REQUEST""#;

fn units(read: u64, write: u64) -> String {
    format!(
        r#""ProvisionedThroughput":{{"ReadCapacityUnits":{read},"WriteCapacityUnits":{write}}}"#
    )
}

#[test]
fn a_table_can_have_40_000_units() {
    let mut world = world_with(&[&PLAIN.replace(ON_DEMAND, &units(40_000, 40_000))]);
    let create =
        |read, write| PLAIN.replace("Plain", "More").replace(ON_DEMAND, &units(read, write));
    let error = refused(&world, "CreateTable", &create(40_001, 1));
    assert_eq!(error.name, ErrorName::LimitExceeded);
    assert!(
        error.message.starts_with(
            "This request would have caused the ReadCapacityUnits limit to be exceeded for the account \
             in us-east-1. Current ReadCapacityUnits reserved by the account: 40000. Limit: 80000. \
             Requested: 40001. Refer to the Amazon DynamoDB Developer Guide"
        ),
        "{}",
        error.message
    );
    let update = format!(r#"{{"TableName":"Plain",{}}}"#, units(1, 40_001));
    let error = refused(&world, "UpdateTable", &update).in_region("eu-west-1");
    assert_eq!(error.name, ErrorName::LimitExceeded);
    assert!(
        error.message.starts_with(
            "The requested WriteCapacityUnits, 40001, is above the per table maximum for the account in \
             eu-west-1. Per table maximum: 40000."
        ),
        "{}",
        error.message
    );
    assert!(done(&mut world, "CreateTable", &create(40_000, 40_000)).contains("CREATING"));
}

/// A part that was refused for its table's capacity has the reason of the table's billing mode.
#[test]
fn a_throttled_transaction_names_the_billing_mode() {
    let paid = PLAIN.replace("Plain", "Paid").replace(ON_DEMAND, &units(1, 1));
    let world = world_with(&[PLAIN, &paid]);
    for (table, code) in [("Plain", "ThrottlingError"), ("Paid", "ProvisionedThroughputExceeded")] {
        let body = format!(
            r#"{{"TransactItems":[{{"Get":{{"TableName":"{table}","Key":{{"id":{{"S":"1"}}}}}}}}]}}"#
        );
        let call = Call::parse("TransactGetItems", &body, &world).expect("it is valid");
        let verdicts = vec![Verdict::Failed(Failure::Throttled)];
        let answer = Answer::Transacted(Transacted::Cancelled(verdicts).into());
        let error = call.finish(&[answer], &world).expect_err("it was cancelled");
        assert_eq!(error.name, ErrorName::TransactionCanceled);
        let reasons = error.reasons.expect("it has reasons").to_json();
        assert!(reasons.starts_with(&format!(r#"[{{"Code":"{code}","#)), "{reasons}");
    }
}

/// Names of key attributes are limited in bytes, not in characters.
#[test]
fn the_name_of_an_index_key_has_at_most_255_bytes() {
    let mut world = world();
    for (letters, is_possible) in [(127, true), (128, false)] {
        let table = MUSIC.replace(r#""year""#, &format!(r#""{}""#, "я".repeat(letters)));
        let answer = done(&mut world, "CreateTable", &table);
        assert_eq!(answer.contains("CREATING"), is_possible, "{answer}");
        let rule = "Member must have length less than or equal to 255";
        assert_eq!(answer.contains(rule), !is_possible, "{answer}");
    }
}

/// A transaction beyond the capacity of a table is cancelled. Its reasons name the parts.
#[test]
fn a_transaction_can_be_throttled() {
    let paid = PLAIN.replace(ON_DEMAND, &units(1, 1));
    let mut world = world_with(&[&paid, &PLAIN.replace("Plain", "Free")]);
    let text = "x".repeat(100_000);
    let put = |table: &str, id: u32| {
        let item = format!(r#"{{"id":{{"S":"{id}"}},"text":{{"S":"{text}"}}}}"#);
        format!(r#"{{"Put":{{"TableName":"{table}","Item":{item}}}}}"#)
    };
    let answers = (0..40).map(|id| {
        let body = format!(r#"{{"TransactItems":[{},{}]}}"#, put("Free", id), put("Plain", id));
        done(&mut world, "TransactWriteItems", &body)
    });
    let answers: Vec<String> = answers.collect();
    let refused = answers.iter().find(|answer| *answer != "{}").expect("the capacity is small");
    for part in [
        "#TransactionCanceledException",
        "specific reasons [None, ProvisionedThroughputExceeded]",
        r#"{"Code":"ProvisionedThroughputExceeded","Message":"The level of configured provisioned throughput for the table was exceeded."#,
    ] {
        assert!(refused.contains(part), "{part} is not in {refused}");
    }
    let locked = world.stored().filter(|(_, _, held)| held.newest().lock().is_some());
    assert_eq!(locked.count(), 0, "no lock is left");
}
