//! Which error a request gets, and its message.

use super::*;

/// Invalid requests about items, and their messages. If several things are wrong, the first is
/// reported.
const OF_ITEMS: &[(&str, &str, &str)] = &[
    ("PutItem", r#"{"TableName":"abc","Item":{}}"#, "Requested resource not found"),
    (
        "PutItem",
        r#"{"TableName":"Plain","Item":{"a":{"S":"x"}}}"#,
        "One or more parameter values were invalid: Missing the key id in the item",
    ),
    (
        "PutItem",
        r#"{"TableName":"Plain","Item":{"id":{"N":"1"}}}"#,
        "One or more parameter values were invalid: Type mismatch for key id expected: S \
             actual: N",
    ),
    (
        "PutItem",
        r#"{"TableName":"Plain","Item":{"id":{"S":""}}}"#,
        "One or more parameter values are not valid. The AttributeValue for a key attribute \
             cannot contain an empty string value. Key: id",
    ),
    (
        "PutItem",
        r#"{"TableName":"Music","Item":{"artist":{"S":"a"},"song":{"S":"b"},"year":{"S":"c"}}}"#,
        "One or more parameter values were invalid: Type mismatch for Index Key year Expected: \
             N Actual: S IndexName: by-year",
    ),
    (
        "PutItem",
        r#"{"TableName":"Plain","Item":{"id":{"S":"1"}},"ReturnValues":"ALL_NEW"}"#,
        "ReturnValues can only be ALL_OLD or NONE",
    ),
    (
        "PutItem",
        r#"{"TableName":"Plain","Item":{"id":{"S":"1"}},"ConditionExpression":"a = :a",
                "Expected":{"a":{"Exists":false}}}"#,
        "Can not use both expression and non-expression parameters in the same request: \
             Non-expression parameters: {Expected} Expression parameters: {ConditionExpression}",
    ),
    (
        "PutItem",
        r#"{"TableName":"Plain","Item":{"id":{"S":"1"}},"ExpressionAttributeNames":{"a":"b"}}"#,
        "ExpressionAttributeNames can only be specified when using expressions",
    ),
    (
        "PutItem",
        r#"{"TableName":"Plain","Item":{"id":{"S":"1"}},"ExpressionAttributeValues":{}}"#,
        "ExpressionAttributeValues can only be specified when using expressions",
    ),
    (
        "PutItem",
        r#"{"TableName":"Plain","Item":{"id":{"S":"1"}},"ConditionExpression":"a = :a",
                "ExpressionAttributeValues":{":a":{"N":"x"}}}"#,
        "The parameter cannot be converted to a numeric value: x",
    ),
    (
        "PutItem",
        r#"{"TableName":"Plain","Item":{"id":{"S":"1"}},"ConditionExpression":"a = :a",
                "ExpressionAttributeValues":{":a":{"N":"1"},":b":{"N":"2"}}}"#,
        "Value provided in ExpressionAttributeValues unused in expressions: keys: {:b}",
    ),
    (
        "Query",
        r##"{"TableName":"Plain","KeyConditionExpression":"id = x",
                "ExpressionAttributeNames":{"#n":"n"}}"##,
        "Value provided in ExpressionAttributeNames unused in expressions: keys: {#n}",
    ),
    (
        "GetItem",
        r#"{"TableName":"Music","Key":{"artist":{"S":"a"}}}"#,
        "The provided key element does not match the schema",
    ),
    (
        "GetItem",
        r#"{"TableName":"Plain","Key":{"id":{"N":"1"}}}"#,
        "The provided key element does not match the schema",
    ),
    (
        "GetItem",
        r#"{"TableName":"Plain","Key":{"id":{"S":"1"}},"AttributesToGet":["a","a"]}"#,
        "One or more parameter values were invalid: Duplicate value in attribute name: a",
    ),
    (
        "UpdateItem",
        r#"{"TableName":"Plain","Key":{"id":{"S":"1"}},"UpdateExpression":"SET id = :a",
                "ExpressionAttributeValues":{":a":{"S":"2"}}}"#,
        "One or more parameter values were invalid: Cannot update attribute id. This \
             attribute is part of the key",
    ),
    (
        "UpdateItem",
        r#"{"TableName":"Plain","Key":{"id":{"S":"1"}},"UpdateExpression":""}"#,
        "Invalid UpdateExpression: The expression can not be empty;",
    ),
    (
        "BatchGetItem",
        r#"{"RequestItems":{"Plain":{"Keys":[{"id":{"S":"1"}},{"id":{"S":"1"}}]}}}"#,
        "Provided list of item keys contains duplicates",
    ),
    (
        "BatchWriteItem",
        r#"{"RequestItems":{"Plain":[{"PutRequest":{"Item":{"a":{"S":"1"}}}}]}}"#,
        "The provided key element does not match the schema",
    ),
    (
        "BatchWriteItem",
        r#"{"RequestItems":{}}"#,
        "The requestItems parameter is required for BatchWriteItem",
    ),
    (
        "BatchWriteItem",
        r#"{"RequestItems":{"Plain":[{}]}}"#,
        "Supplied AttributeValue has more than one datatypes set, must contain exactly one of \
             the supported datatypes",
    ),
];

#[test]
fn invalid_requests_about_items_have_dynamodbs_messages() {
    let world = world_with(&[MUSIC, PLAIN]);
    for (operation, body, message) in OF_ITEMS {
        assert_eq!(error_message(&world, operation, body), *message, "{operation} {body}");
    }
}

/// Invalid requests of other kinds, and their messages.
const OTHERS: &[(&str, &str, &str)] = &[
    ("BatchGetItem", "{}", "The requestItems parameter is required for BatchGetItem"),
    (
        "BatchGetItem",
        r#"{"RequestItems":{"T":null}}"#,
        "The list of keys in RequestItems for BatchGetItem is required: T has empty list",
    ),
    (
        "BatchGetItem",
        r#"{"RequestItems":{"Plain":{"Keys":[null]}}}"#,
        "The list of keys in RequestItems for BatchGetItem may not contain null or empty values: \
         Plain has one or more empty keys",
    ),
    (
        "BatchWriteItem",
        r#"{"RequestItems":{"a":[{"DeleteRequest":{"Key":{"id":{"S":"1"}}}}]},
            "ReturnConsumedCapacity":"x"}"#,
        "1 validation error detected: Value 'x' at 'returnConsumedCapacity' failed to satisfy \
         constraint: Member must satisfy enum value set: [INDEXES, TOTAL, NONE]",
    ),
    (
        "Query",
        r#"{"TableName":"Plain","Limit":0.5}"#,
        "1 validation error detected: Value '0' at 'limit' failed to satisfy constraint: Member \
         must have value greater than or equal to 1",
    ),
    (
        "DescribeTable",
        r#"{"TableName":""}"#,
        "2 validation errors detected: Value '' at 'tableName' failed to satisfy constraint: \
         Member must have length greater than or equal to 3; Value '' at 'tableName' failed to \
         satisfy constraint: Member must satisfy regular expression pattern: [a-zA-Z0-9_.-]+",
    ),
    (
        "UpdateItem",
        r#"{"TableName":"Plain","Key":{"id":{"S":"1"}},"AttributeUpdates":{"":{"Action":"DELETE"}}}"#,
        "1 validation error detected: Empty attribute name",
    ),
    (
        "GetItem",
        r#"{"TableName":"Plain","Key":{"id":{"S":"1"}},"AttributesToGet":[""]}"#,
        "Empty attribute name",
    ),
    (
        "CreateTable",
        r#"{"TableName":"Replica","AttributeDefinitions":[],"GlobalTableSourceArn":"arn",
            "KeySchema":[{"AttributeName":"id","KeyType":"HASH"}]}"#,
        "A global table cannot span accounts, because this cluster has only one. Add a replica with \
         ReplicaUpdates in UpdateTable.",
    ),
    (
        "DescribeTableReplicaAutoScaling",
        r#"{"TableName":"Plain"}"#,
        "Global table with name: 'Plain' does not exist.",
    ),
];

#[test]
fn other_invalid_requests_have_dynamodbs_messages() {
    let world = world_with(&[PLAIN]);
    for (operation, body, message) in OTHERS {
        assert_eq!(refused(&world, operation, body).message, *message, "{operation} {body}");
    }
    let nameless = refused(&world, "CreateTable", &PLAIN.replace("Plain", "")).message;
    assert!(nameless.starts_with("2 validation errors detected: Value '' at 'tableName'"));
}

/// A request that contains a value without a type, or with several, gets the messages of older
/// checks.
#[test]
fn a_value_without_a_type_gets_older_messages() {
    let world = world_with(&[PLAIN]);
    let put = |rest: &str| {
        let body = format!(r#"{{"TableName":"Plain","Item":{{"id":{{"S":"1"}},"a":{rest}}}"#);
        refused(&world, "PutItem", &body).message
    };
    let empty =
        "Supplied AttributeValue is empty, must contain exactly one of the supported datatypes";
    assert_eq!(put("{}}"), empty);
    assert_eq!(put(r#"{"L":[{}]}}"#), empty);
    assert_eq!(
        put(r#"{"N":""}}"#),
        "1 validation error detected: The parameter cannot be converted to a numeric value: "
    );
    assert_eq!(
        put(r#"{"N":"1"}},"ReturnValues":"x""#),
        "1 validation error detected: Failed to satisfy constraint: Member must satisfy enum value set: \
         [ALL_OLD, UPDATED_OLD, ALL_NEW, UPDATED_NEW, NONE]"
    );
    assert_eq!(
        put(r#"{}},"ReturnValues":"x""#),
        "1 validation error detected: Value 'x' at 'returnValues' failed to satisfy constraint: Member must \
         satisfy enum value set: [ALL_NEW, UPDATED_OLD, ALL_OLD, NONE, UPDATED_NEW]"
    );
}

/// A token stands for one request. The same text with another type is another request.
#[test]
fn a_token_covers_the_types_of_values() {
    let mut world = world_with(&[PLAIN]);
    let mut write = |value: &str| {
        let put = format!(r#"{{"TableName":"Plain","Item":{{"id":{{"S":"1"}},"a":{value}}}}}"#);
        let body = format!(r#"{{"ClientRequestToken":"t","TransactItems":[{{"Put":{put}}}]}}"#);
        done(&mut world, "TransactWriteItems", &body)
    };
    assert_eq!(write(r#"{"SS":["x"]}"#), "{}");
    assert_eq!(write(r#"{"SS":["x"]}"#), "{}");
    assert!(write(r#"{"L":[{"S":"x"}]}"#).contains("IdempotentParameterMismatchException"));
}

/// Features that this cluster does not have.
#[test]
fn lists_of_unsupported_features_are_empty() {
    let mut world = world_with(&[PLAIN]);
    for (operation, answer) in [
        ("ListGlobalTables", r#"{"GlobalTables":[]}"#),
        ("ListExports", r#"{"ExportSummaries":[]}"#),
        ("ListImports", r#"{"ImportSummaryList":[]}"#),
    ] {
        assert_eq!(done(&mut world, operation, "{}"), answer);
    }
}

/// An error in a single-item write that does not depend on the table has the prefix of violated
/// constraints. In batches and transactions it has not, and batches have the older messages for
/// values.
#[test]
fn errors_of_single_writes_have_a_prefix() {
    const DETECTED: &str = "1 validation error detected: ";
    let world = world_with(&[PLAIN]);
    let twice = r#"{"id":{"S":"1"},"s":{"SS":["b","a","b"]}}"#;
    let nan = r#"{"id":{"S":"1"},"n":{"N":""}}"#;
    for (item, new, old) in [
        (
            twice,
            r#"One or more parameter values were invalid: Input collection ["a", "b", "b"] contains duplicates."#,
            "One or more parameter values were invalid: Input collection [b, a, b] contains duplicates.",
        ),
        (
            nan,
            "The parameter cannot be converted to a numeric value: ",
            "The parameter cannot be converted to a numeric value",
        ),
    ] {
        let put = format!(r#"{{"TableName":"Plain","Item":{item}}}"#);
        assert_eq!(refused(&world, "PutItem", &put).message, format!("{DETECTED}{new}"));
        let batch =
            format!(r#"{{"RequestItems":{{"Plain":[{{"PutRequest":{{"Item":{item}}}}}]}}}}"#);
        assert_eq!(refused(&world, "BatchWriteItem", &batch).message, old);
        let transaction = format!(r#"{{"TransactItems":[{{"Put":{put}}}]}}"#);
        assert_eq!(refused(&world, "TransactWriteItems", &transaction).message, new);
    }
    let key = r#"{"TableName":"Plain","Item":{"id":{"N":"1"}}}"#;
    let of_table = refused(&world, "PutItem", key).message;
    assert!(!of_table.starts_with(DETECTED), "{of_table}");
}

/// Invalid queries and scans of a table, and their messages. Some contain a valid key condition.
const OF_PAGES: &[(&str, &str, &str)] = &[
    (
        "Query",
        r#""Limit":1"#,
        "Either the KeyConditions or KeyConditionExpression parameter must be specified in the \
             request.",
    ),
    ("Query", r#""IndexName":"none",ARTIST"#, "The table does not have the specified index: none"),
    (
        "Query",
        r#"YEAR,"ConsistentRead":true"#,
        "Consistent reads are not supported on global secondary indexes",
    ),
    (
        "Query",
        r#"YEAR,"Select":"ALL_ATTRIBUTES""#,
        "One or more parameter values were invalid: Select type ALL_ATTRIBUTES is not \
             supported for global secondary index years because its projection type is not ALL",
    ),
    (
        "Query",
        r#"ARTIST,"Select":"ALL_PROJECTED_ATTRIBUTES""#,
        "1 validation error detected: ALL_PROJECTED_ATTRIBUTES can be used only \
             when Querying using an IndexName",
    ),
    (
        "Query",
        r#"ARTIST,"ExclusiveStartKey":{"artist":{"S":"a"}}"#,
        "The provided starting key is invalid",
    ),
    (
        "Query",
        r#"ARTIST,"ExclusiveStartKey":{"artist":{"S":"b"},"song":{"S":"b"}}"#,
        "The provided starting key is outside query boundaries based on provided conditions",
    ),
    (
        "Query",
        r#""KeyConditions":{"song":{"ComparisonOperator":"EQ","AttributeValueList":[{"S":"a"}]}}"#,
        "Query condition missed key schema element: artist",
    ),
    (
        "Query",
        r#""KeyConditions":{"artist":{"ComparisonOperator":"GT","AttributeValueList":[{"S":"a"}]}}"#,
        "Query key condition not supported",
    ),
    (
        "Query",
        r#"ARTIST,"QueryFilter":{"song":{"ComparisonOperator":"NULL"}}"#,
        "QueryFilter can only contain non-primary key attributes: Primary key attribute: song",
    ),
    (
        "Query",
        r#"ARTIST,"QueryFilter":{"x":{"ComparisonOperator":"BETWEEN"}}"#,
        "One or more parameter values were invalid: Invalid number of argument(s) for the \
             BETWEEN ComparisonOperator",
    ),
    (
        "Scan",
        r#""Segment":1"#,
        "The TotalSegments parameter is required but was not present in the request when \
             Segment parameter is present",
    ),
    (
        "Scan",
        r#""Segment":4,"TotalSegments":4"#,
        "The Segment parameter is zero-based and must be less than parameter TotalSegments",
    ),
];

#[test]
fn invalid_queries_and_scans_have_dynamodbs_messages() {
    let world = world_with(&[MUSIC]);
    let artist = r#""KeyConditions":{"artist":{"ComparisonOperator":"EQ","AttributeValueList":[{"S":"a"}]}}"#;
    let year = r#""IndexName":"years","KeyConditions":{"year":{"ComparisonOperator":"EQ","AttributeValueList":[{"N":"1"}]}}"#;
    for (operation, rest, message) in OF_PAGES {
        let rest = rest.replace("ARTIST", artist).replace("YEAR", year);
        let body = format!(r#"{{"TableName":"Music",{rest}}}"#);
        assert_eq!(refused(&world, operation, &body).message, *message, "{operation} {body}");
    }
}

/// Invalid tables, and their messages: defined attributes, the table's keys, its billing mode, and
/// the keys and the projection of a local index.
const OF_TABLES: &[([&str; 4], &str)] = &[
    (
        ["", "a", "", ""],
        "One or more parameter values were invalid: ReadCapacityUnits and WriteCapacityUnits must \
         both be specified when BillingMode is PROVISIONED",
    ),
    (["", "a", ON_DEMAND, ""], "Invalid KeySchema: Some index key attribute have no definition"),
    (
        ["b", "a", ON_DEMAND, ""],
        "One or more parameter values were invalid: Some index key attributes are not defined in \
         AttributeDefinitions. Keys: [a], AttributeDefinitions: [b]",
    ),
    (
        ["ab", "aa", ON_DEMAND, ""],
        "Both the Hash Key and the Range Key element in the KeySchema have the same name",
    ),
    (
        ["acb", "ab", ON_DEMAND, ""],
        "One or more parameter values were invalid: Number of attributes in KeySchema does not \
         exactly match number of attributes defined in AttributeDefinitions",
    ),
    (
        ["ab", "a", ON_DEMAND, "ab ALL"],
        "One or more parameter values were invalid: Table KeySchema does not have a range key, \
         which is required when specifying a LocalSecondaryIndex",
    ),
    (
        ["abc", "ab", ON_DEMAND, "cb ALL"],
        "One or more parameter values were invalid: Index KeySchema does not have the same leading \
         hash key as table KeySchema for index: local. index hash key: c, table hash key: a",
    ),
    (
        ["abc", "ab", ON_DEMAND, "ab ALL"],
        "One or more parameter values were invalid: Some AttributeDefinitions are not used. \
         AttributeDefinitions: [a, b, c], keys used: [a, b]",
    ),
    (
        ["abc", "ab", ON_DEMAND, "ac INCLUDE"],
        "One or more parameter values were invalid: ProjectionType is INCLUDE, but \
         NonKeyAttributes is not specified",
    ),
];

const ON_DEMAND: &str = r#","BillingMode":"PAY_PER_REQUEST""#;

/// `[{"AttributeName":"a","KeyType":"HASH"},…]`. The first attribute has the first role, all others
/// the second.
fn attributes(names: &str, member: &str, roles: [&str; 2]) -> String {
    let one = |(at, name): (usize, char)| {
        format!(r#"{{"AttributeName":"{name}","{member}":"{}"}}"#, roles[at.min(1)])
    };
    format!("[{}]", names.chars().enumerate().map(one).collect::<Vec<_>>().join(","))
}

fn create_table([definitions, keys, billing, local]: [&str; 4]) -> String {
    let definitions = attributes(definitions, "AttributeType", ["S", "S"]);
    let keys = attributes(keys, "KeyType", ["HASH", "RANGE"]);
    let index = local.split_once(' ').map_or(String::new(), |(keys, projection)| {
        let keys = attributes(keys, "KeyType", ["HASH", "RANGE"]);
        format!(
            r#","LocalSecondaryIndexes":[{{"IndexName":"local","KeySchema":{keys},
                "Projection":{{"ProjectionType":"{projection}"}}}}]"#
        )
    });
    format!(
        r#"{{"TableName":"abc","AttributeDefinitions":{definitions},"KeySchema":{keys}{billing}{index}}}"#
    )
}

#[test]
fn invalid_tables_have_dynamodbs_messages() {
    let world = world_with(&[PLAIN]);
    for (table, message) in OF_TABLES {
        let body = create_table(*table);
        assert_eq!(refused(&world, "CreateTable", &body).message, *message, "{body}");
    }
    let taken = refused(&world, "CreateTable", PLAIN);
    assert_eq!(
        taken.to_json(),
        r#"{"__type":"com.amazonaws.dynamodb.v20120810#ResourceInUseException","message":"Table already exists: Plain"}"#
    );
    for operation in ["DescribeTable", "DeleteTable", "DescribeTimeToLive"] {
        let error = refused(&world, operation, r#"{"TableName":"none"}"#);
        assert_eq!(error.name, ErrorName::ResourceNotFound);
        assert_eq!(error.message, "Requested resource not found: Table: none not found");
    }
}

#[test]
fn an_unknown_operation_has_its_own_error() {
    let error = refused(&world(), "MakeTea", "{}").to_json();
    assert_eq!(error, r#"{"__type":"com.amazon.coral.service#UnknownOperationException"}"#);
}

#[test]
fn a_query_reports_an_unknown_operator_before_an_unknown_select() {
    let body = r#"{"TableName":"Missing","Select":"SOME","ConditionalOperator":"NAND",
        "KeyConditions":{"id":{"ComparisonOperator":"EQ","AttributeValueList":[{"S":"1"}]}},
        "QueryFilter":{"a":{"ComparisonOperator":"NULL"},"b":{"ComparisonOperator":"NULL"}}}"#;
    assert_eq!(
        refused(&world(), "Query", body).message,
        "Failed to satisfy constraint: Member must satisfy enum value set: [ALL, OR]"
    );
    assert!(refused(&world(), "Query", &body.replace("NAND", "OR")).message.contains("'select'"));
}
