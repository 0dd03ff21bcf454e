//! `import --to URL`: writes tables and items to a running server, by DynamoDB's API.

use std::time::Duration;

use indicatif::{ProgressBar, ProgressStyle};
use serde_json::Value;

use super::region;
use super::table::Table;
use super::target::{Change, Target};
use crate::remote::Remote;
use ringscope_engine::base::{Error, Region, Result, counted};
use ringscope_engine::data::{Expiry, Item, Key, TableSchema};
use ringscope_files::{Description, StoredTypes};

/// Limits of a batch. In JSON, an item can take several times its size.
const BATCH_ITEMS: usize = 25;
const BATCH_BYTES: usize = 8 << 20;
/// Attempts in a row that write nothing. The pauses between them add up to about 13 seconds.
const ATTEMPTS: u32 = 9;
/// Items between two lines of progress, where there is no terminal for a bar.
const PROGRESS_EVERY: u64 = 50_000;

pub struct Upload {
    remote: Remote,
    key: String,
    /// Each write with its key, its place in the files, and its JSON.
    batch: Vec<(Key, String, String)>,
    refused: Vec<String>,
    bar: ProgressBar,
}

/// The body of a response, or the type and the message of an error.
type Outcome = std::result::Result<Value, (String, String)>;

impl Upload {
    /// The access key and the region are those of the environment, as for the AWS CLI.
    pub fn new(url: &str) -> Result<Self> {
        if !url.starts_with("http://") {
            return Err(Error::invalid(
                "--to takes the address of a server, such as http://localhost:8000",
            ));
        }
        let key = std::env::var("AWS_ACCESS_KEY_ID").unwrap_or("any".into());
        let (remote, bar) =
            (Remote::new(url, Some(Duration::from_secs(60))), ProgressBar::hidden());
        Ok(Self { remote, key, batch: Vec::new(), refused: Vec::new(), bar })
    }

    fn call(&self, home: Option<Region>, operation: &str, body: &str) -> Result<Outcome> {
        let (key, region) = (&self.key, home.map_or_else(region, |it| it.name().to_owned()));
        let authorization = format!(
            "AWS4-HMAC-SHA256 Credential={key}/20260101/{region}/dynamodb/aws4_request, \
             SignedHeaders=host, Signature=0"
        );
        let headers = [
            ("content-type", "application/x-amz-json-1.0"),
            ("x-amz-target", &format!("DynamoDB_20120810.{operation}")),
            ("x-amz-date", "20260101T000000Z"),
            ("authorization", &authorization),
        ];
        let (status, text) = self.remote.post("/", &headers, body)?;
        let json: Value = serde_json::from_str(&text).map_err(|_| {
            Error::refused(format!("--to names no endpoint of DynamoDB: its status is {status}"))
        })?;
        let member = |name: &str| json[name].as_str().unwrap_or_default();
        let name = member("__type").rsplit('#').next().unwrap_or_default().to_owned();
        let message = [member("message"), member("Message")].concat();
        Ok(if status == 200 { Ok(json) } else { Err((name, message)) })
    }

    fn describe(&self, table: &str) -> Result<Option<Value>> {
        let body = serde_json::json!({ "TableName": table }).to_string();
        match self.call(None, "DescribeTable", &body)? {
            Ok(description) => Ok(Some(description)),
            Err((name, _)) if name == "ResourceNotFoundException" => Ok(None),
            Err((_, message)) => Err(Error::refused(format!("table {table}: {message}"))),
        }
    }

    /// Sends writes until all are processed. Returns the reason if the server finds one invalid.
    fn send(&self, table: &str, writes: &[&str]) -> Result<Option<String>> {
        let mut left = format!(r#"{{"{table}":[{}]}}"#, writes.join(","));
        let mut failures = 0;
        loop {
            match self.call(None, "BatchWriteItem", &format!(r#"{{"RequestItems":{left}}}"#)) {
                Ok(Ok(response)) if response["UnprocessedItems"][table].is_null() => {
                    return Ok(None);
                }
                Ok(Ok(response)) => {
                    (left, failures) = (response["UnprocessedItems"].to_string(), 0)
                }
                Ok(Err((name, message))) if name == "ValidationException" => {
                    return Ok(Some(message));
                }
                Ok(Err((_, message))) | Err(Error { message, .. }) if failures + 1 == ATTEMPTS => {
                    let done = self.bar.position();
                    return Err(Error::refused(format!(
                        "table {table}: stopped after {done} items: {message}"
                    )));
                }
                _ => failures += 1,
            }
            std::thread::sleep(Duration::from_millis(25 << failures));
        }
    }

    fn flush(&mut self, table: &str) -> Result<()> {
        let batch = std::mem::take(&mut self.batch);
        let writes: Vec<&str> = batch.iter().map(|(.., write)| write.as_str()).collect();
        if !batch.is_empty() && self.send(table, &writes)?.is_some() {
            // One invalid item refuses the whole batch.
            for (_, place, write) in &batch {
                let why = self.send(table, &[write])?;
                self.refused.extend(why.map(|why| format!("{place}: {why}")));
            }
        }
        self.bar.inc(batch.len() as u64);
        let (done, all) = (self.bar.position(), self.bar.length().unwrap_or(0));
        if self.bar.is_hidden() && done % PROGRESS_EVERY < batch.len() as u64 {
            notice!("table {table}: {done} of {all} items");
        }
        Ok(())
    }
}

impl Target for Upload {
    fn existing(&mut self, table: &str) -> Result<Option<TableSchema>> {
        let Some(described) = self.describe(table)? else { return Ok(None) };
        let ttl = self
            .call(
                None,
                "DescribeTimeToLive",
                &serde_json::json!({ "TableName": table }).to_string(),
            )?
            .unwrap_or_default();
        let expiry = ttl["TimeToLiveDescription"]["AttributeName"]
            .as_str()
            .map(|it| Expiry { attribute: it.into(), hides: false });
        Ok(Some(TableSchema { expiry, ..Description::read(&described.to_string())?.schema }))
    }

    fn stored_types(&mut self, table: &str) -> Result<StoredTypes> {
        let scan =
            serde_json::json!({ "TableName": table, "Limit": StoredTypes::SAMPLE }).to_string();
        let mut failures = 0;
        let page = loop {
            match self.call(None, "Scan", &scan)? {
                Ok(page) => break page,
                Err((_, message)) if failures + 1 == ATTEMPTS => {
                    return Err(Error::refused(format!("table {table} cannot be read: {message}")));
                }
                Err(_) => failures += 1,
            }
            std::thread::sleep(Duration::from_millis(25 << failures));
        };
        let items = page["Items"].as_array().into_iter().flatten();
        let items = items
            .map(|it| Item::from_dynamodb_json(&it.to_string()))
            .collect::<Result<Vec<_>>>()?;
        Ok(StoredTypes::of(&items))
    }

    fn create(&mut self, table: &Table) -> Result<()> {
        let name = table.schema.name.as_str();
        for request in [table.creation()].iter().chain(&table.settings) {
            let operation = request.operation;
            match self.call(request.home, operation, &request.body)? {
                Ok(_) => {}
                // Another import has created it meanwhile.
                Err((it, _)) if it == "ResourceInUseException" && operation == "CreateTable" => {
                    return Ok(());
                }
                Err((_, why)) => {
                    return Err(Error::refused(format!("table {name}: {operation} failed: {why}")));
                }
            }
            // With `--lifecycle aws`, a table refuses changes until it is active.
            for attempt in 0..ATTEMPTS {
                if self.describe(name)?.is_some_and(|it| it["Table"]["TableStatus"] == "ACTIVE") {
                    break;
                }
                std::thread::sleep(Duration::from_millis(50 << attempt));
            }
        }
        notice!("created table {name}");
        Ok(())
    }

    fn begin(&mut self, items: usize) {
        let style = ProgressStyle::with_template("{bar:40} {pos}/{len} items, {eta} left");
        self.bar = ProgressBar::new(items as u64).with_style(style.expect("the template is right"));
    }

    fn write(&mut self, schema: &TableSchema, change: Change) -> Result<()> {
        let (key, json) = (schema.key_of(&change.item)?, change.item.to_dynamodb_json());
        let bytes: usize = self.batch.iter().map(|(.., write)| write.len()).sum();
        let is_full = self.batch.len() == BATCH_ITEMS || bytes > BATCH_BYTES;
        if is_full || self.batch.iter().any(|(other, ..)| *other == key) {
            self.flush(schema.name.as_str())?;
        }
        let write = match change.is_deleted {
            true => format!(r#"{{"DeleteRequest":{{"Key":{json}}}}}"#),
            false => format!(r#"{{"PutRequest":{{"Item":{json}}}}}"#),
        };
        self.batch.push((key, change.place, write));
        Ok(())
    }

    fn end(&mut self, schema: &TableSchema) -> Result<Vec<String>> {
        self.flush(schema.name.as_str())?;
        let written = self.bar.position() - self.refused.len() as u64;
        self.bar.finish_and_clear();
        outln!("{}: {} written", schema.name, counted(written, "item"));
        Ok(std::mem::take(&mut self.refused))
    }
}
