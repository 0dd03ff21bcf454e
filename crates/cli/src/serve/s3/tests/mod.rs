//! Exports and imports through the engine of `ringscope serve`, with real files.

mod bulk;

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{Sender, channel};
use std::thread::JoinHandle;

use serde_json::{Value, json};
use tokio::sync::oneshot;

use super::super::engine::{Ask, Engine};
use super::super::lifecycle::{Lifecycle, Stages};
use super::super::pace::{self, Time};
use super::S3Jobs;
use ringscope_dynamodb::{ApiError, Output};
use ringscope_engine::sim::ClusterConfig;
use ringscope_files::{Manifest, data_files};

const ARN: &str = "arn:aws:dynamodb:us-east-1:000000000000:table/Music";

/// A folder of its own, with an empty bucket `music`.
fn folder(name: &str) -> PathBuf {
    let folder = std::env::temp_dir().join(format!("ringscope-{}-s3-{name}", std::process::id()));
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(folder.join("music")).expect("it can be made");
    folder
}

struct Server {
    asks: Sender<Ask>,
    thread: JoinHandle<ringscope_engine::base::Result<()>>,
}

type Response = Result<Output, ApiError>;

/// Sends a request. The receiver gets its response.
fn send(asks: &Sender<Ask>, operation: &str, body: &Value) -> oneshot::Receiver<Response> {
    let (reply, response) = oneshot::channel();
    let (operation, body) = (operation.to_owned(), body.to_string());
    asks.send(Ask::Request {
        operation,
        body,
        region: Default::default(),
        title: None,
        label: None,
        reply,
    })
    .expect("it runs");
    response
}

impl Server {
    /// Serves a new cluster, whose state file would be `state`.
    fn start(folder: &Path, lifecycle: Lifecycle) -> Self {
        Self::start_with(folder, lifecycle, &[]).0
    }

    /// Serves a new cluster, in which these requests arrive together.
    fn start_with(
        folder: &Path,
        lifecycle: Lifecycle,
        first: &[(&str, &Value)],
    ) -> (Self, Vec<Response>) {
        let (asks, asked) = channel();
        let responses: Vec<_> =
            first.iter().map(|(operation, body)| send(&asks, operation, body)).collect();
        let folder = folder.to_owned();
        let thread = std::thread::spawn(move || {
            let world = pace::begin(ClusterConfig::default())?;
            let state = folder.join("state");
            let s3_jobs = S3Jobs::new(&folder, Some(&state), lifecycle.span(), world.date())?;
            let mut engine = Engine::new(world, None, Time::Fast);
            (engine.stages, engine.s3_jobs) = (Stages::new(lifecycle), Some(s3_jobs));
            Engine::run(&engine.into(), &asked)
        });
        let responses = responses.into_iter().map(|it| it.blocking_recv().expect("answered"));
        let responses = responses.collect();
        (Self { asks, thread }, responses)
    }

    fn end(self) {
        drop(self.asks);
        self.thread.join().expect("no panic").expect("it ends well");
    }

    fn answer(&self, operation: &str, body: &Value) -> Response {
        send(&self.asks, operation, body).blocking_recv().expect("every request is answered")
    }

    fn call(&self, operation: &str, body: Value) -> Value {
        let output = self.answer(operation, &body);
        let output = output.unwrap_or_else(|error| panic!("{operation} {body}: {error}"));
        serde_json::from_str(&output.to_json()).expect("a response is JSON")
    }

    fn tell(&self, text: &str) {
        let (reply, result) = oneshot::channel();
        self.asks.send(Ask::Lines { text: text.to_owned(), reply }).expect("it runs");
        result.blocking_recv().expect("it is answered").expect("it makes sense");
    }

    fn export(&self, body: Value) -> Value {
        let begun = self.call("ExportTableToPointInTime", body);
        let begun = &begun["ExportDescription"];
        assert_eq!(begun["ExportStatus"], "IN_PROGRESS");
        self.call("DescribeExport", json!({"ExportArn": begun["ExportArn"]}))["ExportDescription"]
            .clone()
    }

    /// Imports objects into a new table, and returns the description once that is over.
    fn import(&self, table: &str, more: &Value) -> Value {
        let mut body = json!({
            "S3BucketSource": {"S3Bucket": "music"}, "InputFormat": "DYNAMODB_JSON",
            "TableCreationParameters": created(table),
        });
        body.as_object_mut().expect("an object").extend(more.as_object().expect("one").clone());
        let begun = self.call("ImportTable", body);
        let arn = json!({"ImportArn": begun["ImportTableDescription"]["ImportArn"]});
        loop {
            let found = self.call("DescribeImport", arn.clone())["ImportTableDescription"].clone();
            if found["ImportStatus"] != "IN_PROGRESS" {
                return found;
            }
        }
    }

    fn scan(&self, table: &str) -> Value {
        self.call("Scan", json!({"TableName": table, "ConsistentRead": true}))["Items"].clone()
    }
}

fn created(table: &str) -> Value {
    json!({"TableName": table, "BillingMode": "PAY_PER_REQUEST",
        "AttributeDefinitions": [{"AttributeName": "song", "AttributeType": "S"},
            {"AttributeName": "year", "AttributeType": "N"}],
        "KeySchema": [{"AttributeName": "song", "KeyType": "HASH"}],
        "GlobalSecondaryIndexes": [{"IndexName": "by-year", "Projection": {"ProjectionType": "ALL"},
            "KeySchema": [{"AttributeName": "year", "KeyType": "HASH"}]}]})
}

fn counts(import: &Value) -> [u64; 3] {
    ["ProcessedItemCount", "ImportedItemCount", "ErrorCount"]
        .map(|name| import[name].as_u64().unwrap_or_else(|| panic!("{import}")))
}

#[test]
fn a_table_goes_into_a_bucket_and_back() {
    let folder = folder("back");
    let server = Server::start(&folder, Lifecycle::Instant);
    server.call("CreateTable", created("Music"));
    let recovery = json!({"PointInTimeRecoveryEnabled": true});
    server.call(
        "UpdateContinuousBackups",
        json!({"TableName": "Music", "PointInTimeRecoverySpecification": recovery}),
    );
    for (song, year) in [("One", "1999"), ("Two", "2001"), ("Three", "2001")] {
        let item = json!({"song": {"S": song}, "year": {"N": year}, "tags": {"SS": ["a", "b"]}});
        server.call("PutItem", json!({"TableName": "Music", "Item": item}));
    }
    let export = server.export(json!({"TableArn": ARN, "S3Bucket": "music", "S3Prefix": "all"}));
    assert_eq!((&export["ExportStatus"], &export["ItemCount"]), (&json!("COMPLETED"), &json!(3)));
    let summary = export["ExportManifest"].as_str().expect("it is complete");
    let own = summary.strip_suffix("/manifest-summary.json").expect("it is in a folder");

    // This project's reader finds the data files by the manifests.
    let files = super::buckets::Buckets(folder.clone()).find("music").expect("it is there");
    let files = files.objects(own).expect("they can be read");
    let names: Vec<&str> = files.iter().map(|file| &*file.key).collect();
    let manifests = files.iter().enumerate().filter(|(_, file)| file.key.ends_with(".json"));
    let manifests = manifests.map(|(at, file)| {
        (at, Manifest::read(&fs::read_to_string(&file.path).expect("it is text")))
    });
    let found = data_files(&names, &manifests.collect::<Vec<_>>());
    assert_eq!((found.files.len(), found.missing, found.foreign), (4, 0, 0), "{names:?}");
    assert_eq!(found.table.as_deref(), Some("Music"));

    let from = |prefix: String, packing: &str| {
        let source = json!({"S3Bucket": "music", "S3KeyPrefix": prefix});
        json!({"S3BucketSource": source, "InputCompressionType": packing})
    };
    let import = server.import("Again", &from(format!("{own}/data/"), "GZIP"));
    assert_eq!((&import["ImportStatus"], counts(&import)), (&json!("COMPLETED"), [3, 3, 0]));
    assert_eq!(server.scan("Again").as_array().map(Vec::len), Some(3));
    let sort = |items: Value| {
        let mut items: Vec<String> =
            items.as_array().expect("a list").iter().map(Value::to_string).collect();
        items.sort();
        items
    };
    assert_eq!(sort(server.scan("Again")), sort(server.scan("Music")));
    let found = server.call(
        "Query",
        json!({"TableName": "Again", "IndexName": "by-year", "KeyConditionExpression": "#y = :y",
            "ExpressionAttributeNames": {"#y": "year"}, "ExpressionAttributeValues": {":y": {"N": "2001"}}}),
    );
    assert_eq!(found["Count"], 2);
    // As in AWS, the whole folder has four objects that are not items, and compressed files are not text.
    let root = server.import("Root", &from(format!("{own}/"), "GZIP"));
    assert_eq!((&root["FailureCode"], counts(&root)), (&json!("ItemValidationError"), [7, 3, 4]));
    let plain = server.import("Plain", &from(format!("{own}/data/"), "NONE"));
    assert_eq!((&plain["ImportStatus"], counts(&plain)), (&json!("FAILED"), [4, 0, 4]));

    let arn = json!({"ExportArn": export["ExportArn"]});
    server.end();
    let server = Server::start(&folder, Lifecycle::Instant);
    assert_eq!(server.call("DescribeExport", arn)["ExportDescription"], export);
    let imports = server.call("ListImports", json!({}));
    assert_eq!(imports["ImportSummaryList"].as_array().map(Vec::len), Some(3));
    server.tell("reset");
    assert_eq!(server.call("ListImports", json!({})), json!({"ImportSummaryList": []}));
    server.end();
    fs::remove_dir_all(folder).expect("it is there");
}

#[test]
fn an_import_waits_for_a_partition_that_throttles() {
    let folder = folder("throttled");
    let rows: String = (0..12).map(|at| format!("s{at}\n")).collect();
    fs::write(folder.join("music/songs.csv"), format!("song\n{rows}")).expect("it can be written");
    let server = Server::start(&folder, Lifecycle::Instant);
    server.tell("cluster replication=leader partitions=1 partition_writes=5 throttling=on");
    let import = server.import("Songs", &json!({"InputFormat": "CSV"}));
    assert_eq!((&import["ImportStatus"], counts(&import)), (&json!("COMPLETED"), [12, 12, 0]));
    server.end();
    fs::remove_dir_all(folder).expect("it is there");
}

#[test]
fn a_large_csv_file_is_imported_between_requests() {
    let folder = folder("large");
    let rows: String = (0..5_000).map(|at| format!("s{at};{};\"x; {at}\"\n", at % 7)).collect();
    fs::write(folder.join("music/songs.csv"), &rows).expect("it can be written");
    let zstd = ruzstd::encoding::compress_to_vec(
        format!("song,year\n{}", "a,1\n,2\nb,x\n").as_bytes(),
        ruzstd::encoding::CompressionLevel::Fastest,
    );
    fs::write(folder.join("music/few.zst"), zstd).expect("it can be written");
    let mut table = created("Songs");
    table["BillingMode"] = json!("PROVISIONED");
    let units = json!({"ReadCapacityUnits": 1, "WriteCapacityUnits": 1});
    table["ProvisionedThroughput"] = units.clone();
    table["GlobalSecondaryIndexes"][0]["ProvisionedThroughput"] = units;
    let csv = json!({"Csv": {"Delimiter": ";", "HeaderList": ["song", "year", "text"]}});
    let body = json!({
        "S3BucketSource": {"S3Bucket": "music", "S3KeyPrefix": "songs"}, "InputFormat": "CSV",
        "InputFormatOptions": csv, "TableCreationParameters": table,
    });
    let get =
        json!({"TableName": "Songs", "Key": {"song": {"S": "s4999"}}, "ConsistentRead": true});
    let describe = json!({"TableName": "Songs"});
    let (server, first) = Server::start_with(
        &folder,
        Lifecycle::Instant,
        &[("ImportTable", &body), ("DescribeTable", &describe), ("GetItem", &get)],
    );
    let [Ok(begun), Ok(described), Err(refused)] = &first[..] else { panic!("{first:?}") };
    assert!(described.to_json().contains(r#""TableStatus":"CREATING""#));
    assert_eq!(refused.name.to_string(), "ResourceNotFoundException");
    let begun: Value = serde_json::from_str(&begun.to_json()).expect("a response is JSON");
    let arn = json!({"ImportArn": begun["ImportTableDescription"]["ImportArn"]});
    let over = |import: &Value| import["ImportTableDescription"]["ImportStatus"] != "IN_PROGRESS";
    let mut import = server.call("DescribeImport", arn.clone());
    while !over(&import) {
        import = server.call("DescribeImport", arn.clone());
    }
    let import = &import["ImportTableDescription"];
    assert_eq!((&import["ImportStatus"], counts(import)), (&json!("COMPLETED"), [5_000, 5_000, 0]));
    assert_eq!(import["ProcessedSizeBytes"], rows.len());
    let item = json!({"song": {"S": "s4999"}, "year": {"N": "1"}, "text": {"S": "x; 4999"}});
    assert_eq!(server.call("GetItem", get)["Item"], item);
    let table = server.call("DescribeTable", json!({"TableName": "Songs"}));
    assert_eq!(table["Table"]["TableStatus"], "ACTIVE");
    assert_eq!(table["Table"]["ProvisionedThroughput"]["WriteCapacityUnits"], 1);

    let few = server.import(
        "Few",
        &json!({"S3BucketSource": {"S3Bucket": "music", "S3KeyPrefix": "few"},
            "InputFormat": "CSV", "InputCompressionType": "ZSTD"}),
    );
    assert_eq!((&few["ImportStatus"], counts(&few)), (&json!("FAILED"), [3, 1, 2]));
    assert_eq!(server.scan("Few"), json!([{"song": {"S": "a"}, "year": {"N": "1"}}]));
    server.end();
    fs::remove_dir_all(folder).expect("it is there");
}

#[test]
fn missing_sources_fail_after_the_response() {
    let folder = folder("missing");
    let server = Server::start(&folder, Lifecycle::Aws);
    let bucket = json!({"S3BucketSource": {"S3Bucket": "films"}, "InputFormat": "DYNAMODB_JSON",
        "TableCreationParameters": created("Films")});
    let begun = server.call("ImportTable", bucket);
    let arn = json!({"ImportArn": begun["ImportTableDescription"]["ImportArn"]});
    let import = || server.call("DescribeImport", arn.clone())["ImportTableDescription"].clone();
    assert_eq!(import()["ImportStatus"], "IN_PROGRESS", "it takes two seconds");
    server.tell("run 3s");
    assert_eq!(import()["FailureCode"], "S3NoSuchBucket");
    let why = import()["FailureMessage"].as_str().expect("a text").to_owned();
    assert!(
        why.starts_with("The specified bucket does not exist") && why.ends_with("films"),
        "{why}"
    );
    let error = server.answer("DescribeTable", &json!({"TableName": "Films"}));
    assert_eq!(error.expect_err("no table was made").name.to_string(), "ResourceNotFoundException");

    fs::write(folder.join("music/one.json"), "{\"Item\":{\"song\":{\"S\":\"a\"}}}\n")
        .expect("it can be");
    server.tell("crash B\ncrash C\ncrash D\ncrash E");
    let begun = server.call(
        "ImportTable",
        json!({"S3BucketSource": {"S3Bucket": "music"},
        "InputFormat": "DYNAMODB_JSON", "TableCreationParameters": created("Lost")}),
    );
    let arn = json!({"ImportArn": begun["ImportTableDescription"]["ImportArn"]});
    let import = || server.call("DescribeImport", arn.clone())["ImportTableDescription"].clone();
    while import()["ImportStatus"] == "IN_PROGRESS" {
        server.tell("run 1s");
    }
    assert_eq!(import()["FailureCode"], "InternalServerError", "{}", import());
    server.end();
    fs::remove_dir_all(folder).expect("it is there");
}
