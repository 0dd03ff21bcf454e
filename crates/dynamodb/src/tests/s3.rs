//! Exports and imports, without the files.

use super::*;
use ringscope_engine::base::{Date, Digest};
use ringscope_engine::sim::UNIX_EPOCH_S;
use serde_json::{Value, json};

const ARN: &str = "arn:aws:dynamodb:us-east-1:000000000000:table/Plain";
const HOUR_US: u64 = 3_600_000_000;

fn put(world: &mut World, id: &str, value: u32) {
    let body =
        json!({"TableName": "Plain", "Item": {"id": {"S": id}, "v": {"N": value.to_string()}}});
    assert_eq!(done(world, "PutItem", &body.to_string()), "{}");
}

/// Returns a table with point-in-time recovery, in which `a` and `b` were changed, an hour each.
fn recorded() -> World {
    let mut world = world_with(&[PLAIN]);
    let recovery = r#"{"TableName":"Plain","PointInTimeRecoverySpecification":{"PointInTimeRecoveryEnabled":true}}"#;
    done(&mut world, "UpdateContinuousBackups", recovery);
    put(&mut world, "a", 1);
    put(&mut world, "c", 1);
    pass_hour(&mut world);
    put(&mut world, "a", 2);
    put(&mut world, "b", 1);
    done(&mut world, "DeleteItem", r#"{"TableName":"Plain","Key":{"id":{"S":"c"}}}"#);
    pass_hour(&mut world);
    world
}

fn pass_hour(world: &mut World) {
    let date = Date((world.date().0 / HOUR_US + 1) * HOUR_US);
    world.apply(Command::SetDate { date, stands: false }).expect("it is in the future");
}

/// Converts hours of virtual time to seconds since 1970.
fn unix(hours: u64) -> u64 {
    UNIX_EPOCH_S + hours * 3_600
}

fn asked(tasks: &mut S3Tasks, operation: &str, body: &Value, world: &World) -> Value {
    let answer = tasks.answer(operation, &body.to_string(), world);
    let text = answer.map_or_else(|error| error.to_json(), |(output, _)| output.to_json());
    serde_json::from_str(&text).expect("a response is JSON")
}

/// Begins an export, and reads its table.
fn exported(tasks: &mut S3Tasks, world: &mut World, more: &Value) -> (ExportFiles, Vec<String>) {
    let mut body = json!({"TableArn": ARN, "S3Bucket": "exports"});
    body.as_object_mut().expect("an object").extend(more.as_object().expect("an object").clone());
    let (_, task) = tasks
        .answer("ExportTableToPointInTime", &body.to_string(), world)
        .unwrap_or_else(|error| panic!("{body}: {error}"));
    let Some(Task::Export(task)) = task else { panic!("it is a new one") };
    let begun = enter(world, task.call);
    let content = answered(world, begun).expect("the table can be read");
    let mut files = task.files;
    let content = files.take(content);
    assert_eq!(content.len(), 4, "a file for each partition of a table with on-demand capacity");
    let mut lines: Vec<String> = content.iter().flatten().map(Output::to_json).collect();
    lines.sort();
    (files, lines)
}

#[test]
fn a_full_export_has_the_items_as_of_its_time() {
    let (mut world, mut tasks) = (recorded(), S3Tasks::default());
    let item =
        |id: &str, v: u32| format!(r#"{{"Item":{{"id":{{"S":"{id}"}},"v":{{"N":"{v}"}}}}}}"#);
    let (_, now) = exported(&mut tasks, &mut world, &json!({}));
    assert_eq!(now, [item("a", 2), item("b", 1)]);
    let (_, then) = exported(&mut tasks, &mut world, &json!({"ExportTime": unix(1) - 1}));
    assert_eq!(then, [item("a", 1), item("c", 1)]);
}

#[test]
fn a_filtered_export_has_only_the_items_and_attributes_that_match() {
    let (mut world, mut tasks) = (recorded(), S3Tasks::default());
    let mut lines = |more: Value| exported(&mut tasks, &mut world, &more).1;
    let is_one =
        json!({"FilterExpression": "v = :v", "ExpressionAttributeValues": {":v": {"N": "1"}}});
    let found = lines(json!({"FilterSpecification": is_one}));
    assert_eq!(found, [r#"{"Item":{"id":{"S":"b"},"v":{"N":"1"}}}"#]);
    let mut of_a = json!({"KeyConditionExpression": "id = :a", "ProjectionExpression": "#v",
        "ExpressionAttributeNames": {"#v": "v"}, "ExpressionAttributeValues": {":a": {"S": "a"}}});
    assert_eq!(lines(json!({"FilterSpecification": of_a})), [r#"{"Item":{"v":{"N":"2"}}}"#]);
    // The latest image counts: `a` was 1 and is 2, `b` is new, and `c` was 1 when it was deleted.
    let changed = lines(json!({"FilterSpecification": is_one, "ExportType": "INCREMENTAL_EXPORT",
        "IncrementalExportSpecification": {"ExportFromTime": unix(1), "ExportToTime": unix(2)}}));
    let has = |id: &str| changed.iter().any(|line| line.contains(&format!(r#"{{"S":"{id}"}}"#)));
    assert_eq!(["a", "b", "c"].map(has), [false, true, true]);

    let mut answer = |filter: &Value| {
        let body = json!({"TableArn": ARN, "S3Bucket": "exports", "FilterSpecification": filter});
        asked(&mut tasks, "ExportTableToPointInTime", &body, &world)
    };
    assert_eq!(answer(&of_a)["ExportDescription"]["FilterSpecification"], of_a);
    of_a["FilterExpression"] = "id <> :a".into();
    assert!(answer(&of_a).to_string().contains("can only contain non-primary key attributes"));
    of_a["KeyConditionExpression"] = "v = :a".into();
    assert!(answer(&of_a).to_string().contains("Query condition missed key schema element"));
}

#[test]
fn an_incremental_export_has_what_changed_in_its_period() {
    let (mut world, mut tasks) = (recorded(), S3Tasks::default());
    let mut lines = |view: Value| {
        let period =
            json!({"ExportFromTime": unix(1), "ExportToTime": unix(2), "ExportViewType": view});
        let more =
            json!({"ExportType": "INCREMENTAL_EXPORT", "IncrementalExportSpecification": period});
        let (files, lines) = exported(&mut tasks, &mut world, &more);
        assert!(files.data_key(0).starts_with("AWSDynamoDB/data/"));
        let lines = lines.iter().map(|line| serde_json::from_str(line).expect("a line is JSON"));
        let mut lines: Vec<Value> = lines.collect();
        for line in &mut lines {
            let metadata = line.as_object_mut().and_then(|line| line.remove("Metadata"));
            let written = metadata.expect("it has one")["WriteTimestampMicros"]["N"].clone();
            let written: u64 = written.as_str().expect("a text").parse().expect("a number");
            assert!((unix(1)..unix(1) + 60).contains(&(written / 1_000_000)), "{written}");
        }
        lines.sort_by_key(|line| line["Keys"].to_string());
        lines
    };
    let key = |id: &str| json!({"id": {"S": id}});
    let item = |id: &str, v: &str| json!({"id": {"S": id}, "v": {"N": v}});
    assert_eq!(
        lines("NEW_AND_OLD_IMAGES".into()),
        [
            json!({"Keys": key("a"), "OldImage": item("a", "1"), "NewImage": item("a", "2")}),
            json!({"Keys": key("b"), "NewImage": item("b", "1")}),
            json!({"Keys": key("c"), "OldImage": item("c", "1")}),
        ]
    );
    assert_eq!(
        lines("NEW_IMAGE".into()),
        [
            json!({"Keys": key("a"), "NewImage": item("a", "2")}),
            json!({"Keys": key("b"), "NewImage": item("b", "1")}),
            json!({"Keys": key("c")}),
        ]
    );
}

#[test]
fn the_manifests_name_the_table_and_the_files() {
    let (mut world, mut tasks) = (recorded(), S3Tasks::default());
    let arn = ARN.replace("us-east-1", "eu-west-1");
    let more = json!({"TableArn": arn, "S3Prefix": "daily/", "ExportType": "FULL_EXPORT"});
    let (mut files, lines) = exported(&mut tasks, &mut world, &more);
    let key = files.data_key(3);
    let (id, name) = key
        .strip_prefix("daily/AWSDynamoDB/")
        .and_then(|rest| rest.split_once("/data/"))
        .expect("it is in the export's own folder");
    let id = id.to_owned();
    assert!(name.ends_with(".json.gz") && name.len() == 26 + 8, "{name}");
    let data = [DataFile::new(key, 2, b"packed")];
    let manifests = files.manifests(&data, world.date());
    let folder = format!("daily/AWSDynamoDB/{id}");
    let names = ["files.md5", "files.json", "summary.md5", "summary.json"];
    assert_eq!(
        manifests.each_ref().map(|(key, _)| &**key),
        names.map(|name| format!("{folder}/manifest-{name}"))
    );
    let [sum, list, _, summary] = manifests.map(|(_, text)| text);
    assert_eq!(sum, crate::scalars::base64(&Digest::of(list.as_bytes()).0));
    let list: Value = serde_json::from_str(&list).expect("a single line");
    assert_eq!(
        (&list["itemCount"], &list["md5Checksum"]),
        (&json!(2), &json!("9Z3NMG7DKTDx54odgigLSA=="))
    );
    let summary: Value = serde_json::from_str(&summary).expect("it is JSON");
    assert_eq!(summary["exportArn"], format!("{arn}/export/{id}"));
    assert_eq!(summary["manifestFilesS3Key"], format!("{folder}/manifest-files.json"));
    assert_eq!((&summary["itemCount"], lines.len()), (&json!(2), 2));
    assert_eq!((&summary["s3Prefix"], &summary["s3SseKmsKeyId"]), (&json!("daily/"), &json!(null)));
    assert_eq!(
        (&summary["exportType"], &summary["version"]),
        (&json!("FULL_EXPORT"), &json!("2020-06-30"))
    );

    let described = json!({"ExportArn": format!("{ARN}/export/{id}")});
    let running = asked(&mut tasks, "DescribeExport", &described, &world);
    assert_eq!(running["ExportDescription"]["ExportStatus"], "IN_PROGRESS");
    assert_eq!(running["ExportDescription"].get("ItemCount"), None);
    tasks.end_export(&files, None, world.date());
    let export = asked(&mut tasks, "DescribeExport", &described, &world);
    let export = &export["ExportDescription"];
    assert_eq!((&export["ExportStatus"], &export["ItemCount"]), (&json!("COMPLETED"), &json!(2)));
    assert_eq!(export["ExportManifest"], format!("{folder}/manifest-summary.json"));
    assert_eq!(export["S3SseAlgorithm"], "AES256");
}

#[test]
fn invalid_exports_have_the_errors_of_aws() {
    let (world, mut tasks) = (recorded(), S3Tasks::default());
    let period = |from: Value, to: Value| {
        json!({"ExportType": "INCREMENTAL_EXPORT",
            "IncrementalExportSpecification": {"ExportFromTime": from, "ExportToTime": to}})
    };
    for (more, name, message) in [
        (json!({"TableArn": "Plain"}), "Validation", "tableArn is not a valid ARN"),
        (json!({"TableArn": format!("{ARN}/index/x")}), "Validation", "Table ARN is invalid."),
        (json!({"TableArn": format!("{ARN}s")}), "TableNotFound", "Table not found: arn:aws:"),
        (json!({"S3Bucket": "../x"}), "Validation", "at 's3Bucket' failed to satisfy constraint"),
        (json!({"ExportFormat": "CSV"}), "Validation", "enum value set: [ION, DYNAMODB_JSON]"),
        (json!({"ExportFormat": "ION"}), "Validation", "does not write Amazon Ion"),
        (json!({"S3SseKmsKeyId": "x"}), "Validation", "KMS Key Id is not supported"),
        (json!({"S3Prefix": "a/../../b"}), "Validation", "cannot have the parts . and .."),
        (json!({"ExportTime": unix(3)}), "InvalidExportTime", "Export Time is invalid"),
        (json!({"ExportTime": 7}), "InvalidExportTime", "Export Time is invalid"),
        (json!({"ExportType": "INCREMENTAL_EXPORT"}), "Validation", "Specification expected"),
        (json!({"IncrementalExportSpecification": {}}), "Validation", "expected to be Incremental"),
        (period(json!(null), json!(null)), "Validation", "ExportFromTime must be provided"),
        (
            period(unix(1).into(), (unix(1) + 60).into()),
            "InvalidExportTime",
            "less than 15 minutes",
        ),
        (
            period(unix(1).into(), unix(3).into()),
            "InvalidExportTime",
            "the current time : 2026-01-01T03:00:00Z",
        ),
        (period(7.into(), unix(1).into()), "InvalidExportTime", "table creation time : 1970"),
    ] {
        let mut body = json!({"TableArn": ARN, "S3Bucket": "exports"});
        body.as_object_mut()
            .expect("an object")
            .extend(more.as_object().expect("an object").clone());
        let error = asked(&mut tasks, "ExportTableToPointInTime", &body, &world);
        let (kind, text) = (error["__type"].as_str(), error["message"].as_str());
        assert!(kind.is_some_and(|kind| kind.ends_with(&format!("#{name}Exception"))), "{error}");
        assert!(text.is_some_and(|text| text.contains(message)), "{error}");
    }
    let without = json!({"TableArn": ARN, "S3Bucket": "exports"});
    let error = asked(&mut tasks, "ExportTableToPointInTime", &without, &world_with(&[PLAIN]));
    assert_eq!(error["message"], "Point in time recovery is not enabled for table 'Plain'");
    for (operation, body, message) in [
        ("DescribeExport", json!({"ExportArn": ARN}), "Invalid Export ARN"),
        (
            "DescribeExport",
            json!({"ExportArn": format!("{ARN}/export/0")}),
            "Export not found: Export",
        ),
        (
            "DescribeImport",
            json!({"ImportArn": format!("{ARN}/import/0")}),
            "Import not found: Import",
        ),
        (
            "ListExports",
            json!({"NextToken": "x"}),
            "Invalid Request: Provided nextToken is invalid: x",
        ),
    ] {
        let error = asked(&mut tasks, operation, &body, &world);
        assert!(error["message"].as_str().is_some_and(|text| text.starts_with(message)), "{error}");
    }
}

#[test]
fn a_client_token_stands_for_one_export() {
    let (world, mut tasks) = (recorded(), S3Tasks::default());
    let mut export = |token: &str, prefix: &str| {
        let body = json!({"TableArn": ARN, "S3Bucket": "exports", "S3Prefix": prefix, "ClientToken": token});
        asked(&mut tasks, "ExportTableToPointInTime", &body, &world)
    };
    let first = export("t", "a")["ExportDescription"]["ExportArn"].clone();
    assert!(first.is_string());
    assert_eq!(export("t", "a")["ExportDescription"]["ExportArn"], first);
    assert_ne!(export("u", "a")["ExportDescription"]["ExportArn"], first);
    let conflict = export("t", "b");
    assert!(conflict["__type"].as_str().is_some_and(|it| it.ends_with("#ExportConflictException")));
    let why = "Export conflict: Duplicate request detected with conflicting parameters";
    assert_eq!(conflict["message"], why);
}

#[test]
fn exports_are_listed_in_pages_the_newest_first() {
    let (mut world, mut tasks) = (recorded(), S3Tasks::default());
    for _ in 0..12 {
        exported(&mut tasks, &mut world, &json!({}));
        pass_hour(&mut world);
    }
    let (mut body, mut found, mut pages) = (json!({"TableArn": ARN}), Vec::new(), 0);
    loop {
        let page = asked(&mut tasks, "ListExports", &body, &world);
        let arns = page["ExportSummaries"].as_array().expect("a list").iter();
        found.extend(arns.map(|it| it["ExportArn"].as_str().expect("a text").to_owned()));
        pages += 1;
        match page.get("NextToken") {
            Some(next) => body["NextToken"] = next.clone(),
            None => break,
        }
    }
    assert_eq!((found.len(), pages), (12, 2));
    assert!(found.is_sorted_by(|one, other| one > other));
    done(&mut world, "DeleteTable", r#"{"TableName":"Plain"}"#);
    done(&mut world, "CreateTable", PLAIN);
    let none = asked(&mut tasks, "ListExports", &json!({"TableArn": ARN}), &world);
    assert_eq!(none, json!({"ExportSummaries": []}), "this is another table");
    let all = asked(&mut tasks, "ListExports", &json!({"MaxResults": 25}), &world);
    assert_eq!(all["ExportSummaries"].as_array().map(Vec::len), Some(12));
    pass_days(&mut world, 91);
    let none = asked(&mut tasks, "ListExports", &json!({}), &world);
    assert_eq!(none, json!({"ExportSummaries": []}), "they are kept for 90 days");
}

#[test]
fn an_import_describes_its_source_and_its_table() {
    let (world, mut tasks) = (recorded(), S3Tasks::default());
    let table = |name: &str| {
        json!({"TableName": name, "BillingMode": "PAY_PER_REQUEST",
            "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
            "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}]})
    };
    let request = |name: &str| {
        json!({"S3BucketSource": {"S3Bucket": "imports", "S3KeyPrefix": "a/"}, "InputFormat": "CSV",
            "InputFormatOptions": {"Csv": {"Delimiter": ";", "HeaderList": ["id", "v"]}},
            "InputCompressionType": "GZIP", "TableCreationParameters": table(name), "ClientToken": "t"})
    };
    let (begun, task) =
        tasks.answer("ImportTable", &request("New").to_string(), &world).expect("it is valid");
    let Some(Task::Import(task)) = task else { panic!("it is a new one") };
    assert_eq!(
        (&*task.bucket, &*task.prefix, task.compression),
        ("imports", "a/", Compression::Gzip)
    );
    let columns = vec!["id".into(), "v".into()];
    assert_eq!(task.format, SourceFormat::Csv { separator: ';', columns });
    let begun: Value = serde_json::from_str(&begun.to_json()).expect("a response is JSON");
    let begun = &begun["ImportTableDescription"];
    let source =
        json!({"S3BucketOwner": "000000000000", "S3Bucket": "imports", "S3KeyPrefix": "a/"});
    assert_eq!(
        (&begun["S3BucketSource"], &begun["TableCreationParameters"]),
        (&source, &table("New"))
    );
    assert_eq!(
        (&begun["ImportStatus"], &begun["ProcessedItemCount"]),
        (&json!("IN_PROGRESS"), &json!(0))
    );
    tasks.count(&task, Counts { imported: 9, errors: 1, bytes: 70 });
    tasks.end_import(&task, None, world.date());
    let described = json!({"ImportArn": begun["ImportArn"]});
    let import = asked(&mut tasks, "DescribeImport", &described, &world);
    let import = &import["ImportTableDescription"];
    assert_eq!(
        (&import["ImportStatus"], &import["FailureCode"]),
        (&json!("FAILED"), &json!("ItemValidationError"))
    );
    let counts = ["ProcessedItemCount", "ImportedItemCount", "ErrorCount", "ProcessedSizeBytes"];
    assert_eq!(counts.map(|name| &import[name]), [10, 9, 1, 70].map(|it| json!(it)).each_ref());
    let listed = asked(&mut tasks, "ListImports", &json!({"PageSize": 1}), &world);
    assert_eq!(listed["ImportSummaryList"][0]["ImportArn"], begun["ImportArn"]);

    let mut refused = |change: &dyn Fn(&mut Value)| {
        let mut body = request("Other");
        body["ClientToken"] = json!("u");
        change(&mut body);
        let error = asked(&mut tasks, "ImportTable", &body, &world);
        error["message"].as_str().unwrap_or_else(|| panic!("{error}")).to_owned()
    };
    let taken = refused(&|body| body["TableCreationParameters"] = table("Plain"));
    assert_eq!(taken, "Table already exists: Plain");
    let again = refused(&|body| body["ClientToken"] = json!("t"));
    assert_eq!(again, "Import conflict: Duplicate request detected with conflicting parameters");
    let options = refused(&|body| body["InputFormat"] = json!("DYNAMODB_JSON"));
    assert_eq!(
        options,
        "Invalid Request: Unsupported InputFormatOptions for the given input format: DYNAMODB_JSON."
    );
    let separator = refused(&|body| body["InputFormatOptions"]["Csv"]["Delimiter"] = json!(";;"));
    assert!(
        separator.starts_with(
            "2 validation errors detected: Value ';;' at 'inputFormatOptions.csv.delimiter'"
        ),
        "{separator}"
    );
    let name = refused(&|body| body["TableCreationParameters"]["TableName"] = json!(null));
    assert!(name.contains("at 'tableCreationParameters.tableName'"), "{name}");
}
