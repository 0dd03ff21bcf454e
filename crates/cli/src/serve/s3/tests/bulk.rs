//! Bulk operations.

use super::*;
use ringscope_dynamodb::ErrorName;
use ringscope_engine::base::Digest;
use ringscope_files::gzip;

fn started(name: &str, lifecycle: Lifecycle) -> (PathBuf, Server) {
    let folder = folder(name);
    let server = Server::start(&folder, lifecycle);
    server.call("CreateTable", created("Music"));
    server.tell("run 3s");
    (folder, server)
}

fn request(more: &Value) -> Value {
    let mut body = json!({
        "TableName": "Music",
        "InputS3Configuration": {"S3Bucket": "music", "S3KeyPrefix": "in-", "InputFormat": "DYNAMODB_JSON"},
        "OutputS3Configuration": {"S3Bucket": "music", "S3KeyPrefix": "out/",
            "OutputType": ["ERROR", "CONDITION_CHECK_FAILURE"]},
    });
    for (path, value) in more.as_object().expect("an object") {
        *path.split('.').fold(&mut body, |inside, name| &mut inside[name]) = value.clone();
    }
    body
}

/// Starts an operation, and returns the request that names it.
fn start(server: &Server, more: &Value) -> Value {
    let begun = server.call("StartBulkPutItems", request(more));
    json!({"BulkOperationArn": begun["BulkOperationDescription"]["BulkOperationArn"]})
}

fn described(server: &Server, named: &Value) -> Value {
    server.call("DescribeBulkOperation", named.clone())["BulkOperationDescription"].clone()
}

fn ended(server: &Server, named: &Value) -> Value {
    loop {
        let found = described(server, named);
        if found.get("EndTime").is_some() {
            return found;
        }
    }
}

/// Returns the lines of an output file, by the end of its name; none if there is no such file.
fn output(folder: &Path, operation: &Value, file: &str) -> Vec<Value> {
    let arn = operation["BulkOperationArn"].as_str().expect("a text");
    let (_, id) = arn.split_once(":bulk-operation/").expect("the ARN of a bulk operation");
    let colon = if cfg!(windows) { '_' } else { ':' };
    let path = format!("music/out/AWSDynamoDB/BulkOperation/000000000000{colon}{id}{file}");
    let Ok(bytes) = fs::File::open(folder.join(path)) else { return Vec::new() };
    let text = match file.ends_with(".gz") {
        true => std::io::read_to_string(flate2::read::GzDecoder::new(bytes)),
        false => std::io::read_to_string(bytes),
    };
    let text = text.expect("the file is whole");
    text.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect()
}

const MANIFEST: &str = "/manifest-files.json";
const ERRORS: &str = "-0/output/errors/output-00000.json.gz";
const SKIPPED: &str = "-0/output/condition-check-failures/output-00000.json.gz";

fn songs(numbers: std::ops::Range<u32>) -> String {
    numbers
        .map(|song| format!("{}\n", json!({"Item": {"song": {"S": song.to_string()}}})))
        .collect()
}

fn outcome(found: &Value) -> Value {
    json!([found["BulkOperationStatus"], found["ProcessedItemCount"], found["FailedItemCount"]])
}

#[test]
fn records_are_written_skipped_or_reported() {
    let (folder, server) = started("bulk", Lifecycle::Instant);
    let old = json!({"song": {"S": "old"}, "v": {"N": "5"}});
    server.call("PutItem", json!({"TableName": "Music", "Item": old}));
    let lines = [
        json!({"Item": {"song": {"S": "new"}, "year": {"N": "1999"}, "text": {"S": "x".repeat(1_500)}}}),
        json!({"Item": {"song": {"S": "old"}}, "ConditionExpression": "#v < :v",
            "ExpressionAttributeNames": {"#v": "v"}, "ExpressionAttributeValues": {":v": {"N": "3"}}}),
        json!({"Item": {"year": {"N": "1"}}}),
        json!({"Item": {"song": {"S": "last"}}}),
    ];
    let text = lines.each_ref().map(Value::to_string).join("\r\n\n");
    fs::write(folder.join("music/in-1"), &text).expect("it can be written");
    let found = ended(&server, &start(&server, &json!({})));

    assert_eq!(outcome(&found), json!(["COMPLETED_WITH_ERRORS", 4, 1]));
    assert_eq!([&found["ProcessedInputBytes"], &found["TotalInputBytes"]], [text.len(); 2]);
    let usage = json!([{"TableName": "Music", "BulkPutBytes": 6_144, "Table": {"BulkPutBytes": 4_096},
        "GlobalSecondaryIndexes": {"by-year": {"BulkPutBytes": 2_048}}}]);
    assert_eq!(found["BulkOperationUsage"], usage);
    assert_eq!(found["InputS3Configuration"]["InputCompressionType"], "NONE");
    let items = server.scan("Music");
    assert!(items.as_array().is_some_and(|items| items.len() == 3 && items.contains(&old)));

    let source = "arn:aws:s3:::music/in-1";
    let manifest = json!({"inputSourceArn": source, "fileProcessingStatus": "FULLY_PROCESSED",
        "processedRanges": [[0, 3]], "etag": Digest::of(text.as_bytes()).to_string()});
    assert_eq!(output(&folder, &found, MANIFEST), [manifest]);
    let skipped = json!({"itemLocation": {"inputSourceArn": source, "itemIndex": 1},
        "errorMessages": ["The conditional request failed"],
        "newImage": {"Item": lines[1]["Item"]}, "oldImage": {"Item": old}});
    assert_eq!(output(&folder, &found, SKIPPED), [skipped]);
    let invalid = json!({"itemLocation": {"inputSourceArn": source, "itemIndex": 2},
        "errorMessages": ["Missing the key song in the item"], "newImage": lines[2]});
    assert_eq!(output(&folder, &found, ERRORS), [invalid]);

    let found =
        ended(&server, &start(&server, &json!({"OutputS3Configuration.OutputType": ["ERROR"]})));
    assert_eq!([ERRORS, SKIPPED].map(|file| output(&folder, &found, file).len()), [1, 0]);
    server.end();
}

#[test]
fn a_line_that_is_no_record_ends_its_object() {
    let (folder, server) = started("bulk-broken", Lifecycle::Instant);
    fs::write(folder.join("music/in-2"), songs(10..12)).expect("it can be written");
    for broken in [
        r#"{"Item":{"song":"#,
        r#"{"Item":{"song":"a"}}"#,
        r#"{"Item":{"song":{"S":"a"}},"TableName":"Other"}"#,
        r#"{"Item":{"song":{"S":"a"}},"Item":{}}"#,
        "{}",
    ] {
        let text = format!("{}{broken}\n{}", songs(0..2), songs(2..4));
        fs::write(folder.join("music/in-1"), text).expect("it can be written");
        let found = ended(&server, &start(&server, &json!({})));
        assert_eq!(outcome(&found), json!(["COMPLETED_WITH_ERRORS", 5, 1]), "{broken}");
        let manifest = output(&folder, &found, MANIFEST);
        assert_eq!(manifest[0]["fileProcessingStatus"], "PARTIALLY_PROCESSED");
        assert_eq!(manifest[0]["processedRanges"], json!([[0, 1]]));
        assert_eq!(manifest[1]["fileProcessingStatus"], "FULLY_PROCESSED");
        assert_eq!(output(&folder, &found, ERRORS)[0]["itemLocation"].get("itemIndex"), None);
    }
    fs::write(folder.join("music/in-1"), format!("?\n{}", songs(0..9_000))).expect("written");
    let found = ended(&server, &start(&server, &json!({})));
    assert_eq!(outcome(&found), json!(["FAILED", 3, 1]), "most bytes were not read");
    assert_eq!(found["FailureCode"], "ValidationException");
    server.end();
}

#[test]
fn compressed_objects_are_loaded_while_a_node_is_down() {
    let (folder, server) = started("bulk-gzip", Lifecycle::Instant);
    let bytes = gzip(songs(0..3_000).as_bytes());
    fs::write(folder.join("music/in-1"), bytes).expect("it can be written");
    let found = ended(&server, &start(&server, &json!({})));
    assert_eq!(outcome(&found), json!(["FAILED", 1, 1]), "the request names no compression");
    server.tell("crash B");
    let gzipped = json!({"InputS3Configuration.InputCompressionType": "GZIP"});
    assert_eq!(outcome(&ended(&server, &start(&server, &gzipped))), json!(["COMPLETED", 3_000, 0]));
    assert_eq!(server.scan("Music").as_array().map(Vec::len), Some(3_000));
    server.end();
}

#[test]
fn a_limited_operation_keeps_its_rate_and_can_be_cancelled() {
    let (folder, server) = started("bulk-cancelled", Lifecycle::Instant);
    fs::write(folder.join("music/in-1"), songs(0..400)).expect("it can be written");
    let limited = json!({"MaxWriteRequestUnits": 1_024});
    let found = ended(&server, &start(&server, &limited));
    let [begun, end] = ["StartTime", "EndTime"].map(|name| found[name].as_f64().expect("a time"));
    assert!(end - begun > 0.29, "three slices of 102 units are paid for before the last: {found}");

    fs::write(folder.join("music/in-1"), songs(0..100_000)).expect("it can be written");
    fs::write(folder.join("music/in-2"), songs(0..1)).expect("it can be written");
    let named = start(&server, &limited);
    let second =
        server.answer("StartBulkPutItems", &request(&json!({}))).expect_err("one at a time");
    assert_eq!(second.name, ErrorName::ResourceInUse);
    let cancelled = server.call("CancelBulkOperation", named.clone());
    assert_eq!(cancelled["BulkOperationStatus"], "CANCELLING");
    let found = ended(&server, &named);
    assert_eq!(
        [&found["BulkOperationStatus"], &found["FailureCode"]],
        ["CANCELLED", "RequestCancelled"]
    );
    let manifest = output(&folder, &found, MANIFEST);
    let processed = found["ProcessedItemCount"].as_u64().expect("a count");
    assert_eq!(manifest[0]["processedRanges"], json!([[0, processed - 1]]));
    assert_eq!(manifest[1]["fileProcessingStatus"], "NOT_PROCESSED");
    let again = server.answer("CancelBulkOperation", &named).expect_err("it is over");
    assert!(again.message.ends_with("terminal state: CANCELLED"), "{again}");

    let named = start(&server, &limited);
    server.call("DeleteTable", json!({"TableName": "Music"}));
    assert_eq!(ended(&server, &named)["FailureCode"], "DynamoDBResourceNotFoundException");
    server.end();
}

#[test]
fn a_token_repeats_an_operation_and_the_records_outlive_the_server() {
    let (folder, server) = started("bulk-token", Lifecycle::Aws);
    let first = start(&server, &json!({"ClientToken": "t"}));
    assert_eq!(start(&server, &json!({"ClientToken": "t"})), first);
    let other = request(&json!({"ClientToken": "t", "PerformanceTier": "ACCELERATED"}));
    let error = server.answer("StartBulkPutItems", &other).expect_err("another request");
    assert_eq!(error.name, ErrorName::IdempotentParameterMismatch);
    assert_eq!(described(&server, &first)["BulkOperationStatus"], "IN_PROGRESS");
    server.call("CancelBulkOperation", first.clone());
    server.tell("run 3s");
    let mut names = vec![first];
    for missing in ["InputS3Configuration.S3Bucket", "OutputS3Configuration.S3Bucket"] {
        names.insert(0, start(&server, &json!({missing: "films"})));
        server.tell("run 3s");
        assert_eq!(ended(&server, &names[0])["FailureCode"], "S3NoSuchBucket");
    }
    server.end();

    let server = Server::start(&folder, Lifecycle::Instant);
    server.tell("run 20s");
    let page = server.call("ListBulkOperations", json!({"MaxResults": 2}));
    assert_eq!(
        page["BulkOperationsSummaryList"][0]["BulkOperationArn"],
        names[0]["BulkOperationArn"]
    );
    let rest = server.call("ListBulkOperations", json!({"NextToken": page["NextToken"]}));
    assert_eq!(rest["BulkOperationsSummaryList"][0]["BulkOperationStatus"], "CANCELLED");
    assert_eq!(rest.get("NextToken"), None);
    server.end();
}

#[test]
fn invalid_requests_start_nothing() {
    let (_, server) = started("bulk-invalid", Lifecycle::Aws);
    server.call("CreateTable", created("Creating"));
    for (more, message) in [
        (json!({"TableName": "Films"}), "Table: Films not found"),
        (json!({"TableName": "Creating"}), "Table is being created"),
        (json!({"MaxWriteRequestUnits": 1_023}), "greater than or equal to 1024"),
        (json!({"InputS3Configuration": null}), "Value null at 'inputS3Configuration'"),
        (json!({"InputS3Configuration.InputFormat": "CSV"}), "enum value set"),
        (json!({"OutputS3Configuration.OutputType": []}), "OutputType cannot be empty"),
        (json!({"OutputS3Configuration.S3Bucket": null}), "S3Bucket is invalid"),
        (json!({"OutputS3Configuration.S3SseAlgorithm": "KMS"}), "S3SseKmsKeyId must be"),
        (json!({"OutputS3Configuration.S3KeyPrefix": "../x"}), "cannot have the parts . and .."),
    ] {
        let error = server.answer("StartBulkPutItems", &request(&more)).expect_err(message);
        assert!(error.message.contains(message), "{more}: {error}");
    }
    assert_eq!(
        server.call("ListBulkOperations", json!({})),
        json!({"BulkOperationsSummaryList": []})
    );
    server.end();
}
