//! The files of an export: their names in the bucket, and the manifests.
//!
//! ```text
//! PREFIX/AWSDynamoDB/
//!   01693685827463-00000001/
//!     _started                     empty
//!     manifest-summary.json        one object: the table, the times, the number of items
//!     manifest-summary.md5         its MD5 in Base64
//!     manifest-files.json          a line for each data file
//!     manifest-files.md5
//!     data/7npw2c….json.gz         the items of a full export
//!   data/sgc2i3….json.gz           the changes of all incremental exports
//! ```
//!
//! (Developer Guide, "DynamoDB table export output format", which calls the checksums `.checksum`.
//! AWS writes `.md5`.)

use super::super::Output;
use super::super::arn::{REGION, arn as table_arn};
use super::record::{Export, Period};
use crate::dates::label;
use crate::scalars::base64;
use ringscope_engine::base::{Date, Digest};
use serde::Serialize;

/// The letters of the names of data files (RFC 4648, "Base 32 Encoding").
const LETTERS: &[u8; 32] = b"abcdefghijklmnopqrstuvwxyz234567";

/// A line of `manifest-files.json`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct DataFile {
    item_count: u64,
    md5_checksum: String,
    etag: String,
    data_file_s3_key: String,
}

impl DataFile {
    /// Describes a data file with this name and content.
    pub fn new(key: String, items: u64, bytes: &[u8]) -> Self {
        let digest = Digest::of(bytes);
        Self {
            item_count: items,
            md5_checksum: base64(&digest.0),
            // S3's tag of an object that was uploaded in one part.
            etag: format!("{}-1", Digest::of(&digest.0)),
            data_file_s3_key: key,
        }
    }
}

/// The content of `manifest-summary.json`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Summary {
    version: &'static str,
    export_arn: String,
    start_time: String,
    end_time: String,
    table_arn: String,
    table_id: Box<str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    export_time: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    export_from_time: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    export_to_time: Option<String>,
    s3_bucket: String,
    s3_prefix: Option<String>,
    s3_sse_algorithm: String,
    s3_sse_kms_key_id: Option<String>,
    manifest_files_s3_key: String,
    billed_size_bytes: u64,
    item_count: u64,
    output_format: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    output_view: Option<&'static str>,
    export_type: &'static str,
}

/// The names and the content of an export's files.
pub struct ExportFiles {
    pub(super) id: Box<str>,
    /// The folder of all exports with the same prefix.
    folder: String,
    summary: Summary,
}

impl ExportFiles {
    pub(super) fn of(export: &Export) -> Self {
        let job = &export.job;
        let text = |name: &str| match job.requested(name) {
            Some(Output::Text(text)) => Some(text.into_owned()),
            _ => None,
        };
        let time = |at: Date| label(at) + "Z";
        let (at, period) = match export.period {
            Period::Full(at) => (Some(time(at)), None),
            Period::Incremental(from, to) => (None, Some((time(from), time(to)))),
        };
        let is_incremental = period.is_some();
        let (from, to) = period.unzip();
        // The request names the table in the client's region.
        let region = text("TableArn").and_then(|arn| arn.split(':').nth(3).map(str::to_owned));
        let region = region.as_deref().unwrap_or(REGION);
        let prefix = text("S3Prefix");
        let folder = prefix.as_deref().map(|prefix| prefix.trim_end_matches('/'));
        let folder = folder.filter(|folder| !folder.is_empty()).map(|folder| format!("{folder}/"));
        let summary = Summary {
            version: if is_incremental { "2023-08-01" } else { "2020-06-30" },
            export_arn: export.arn().replacen(REGION, region, 1),
            start_time: time(job.began()),
            end_time: String::new(),
            table_arn: table_arn(&job.table).replacen(REGION, region, 1),
            table_id: job.table_id.clone(),
            export_time: at,
            export_from_time: from,
            export_to_time: to,
            s3_bucket: text("S3Bucket").unwrap_or_default(),
            s3_prefix: prefix.clone(),
            s3_sse_algorithm: text("S3SseAlgorithm").unwrap_or("AES256".to_owned()),
            s3_sse_kms_key_id: text("S3SseKmsKeyId"),
            manifest_files_s3_key: String::new(),
            billed_size_bytes: 0,
            item_count: 0,
            output_format: "DYNAMODB_JSON",
            output_view: is_incremental.then(|| export.view()),
            export_type: export.kind(),
        };
        Self { id: job.id.clone(), folder: folder.unwrap_or_default() + "AWSDynamoDB", summary }
    }

    pub fn bucket(&self) -> &str {
        &self.summary.s3_bucket
    }

    /// Returns the name of one of the export's own files.
    fn key(&self, name: &str) -> String {
        format!("{}/{}/{name}", self.folder, self.id)
    }

    /// Returns the name of the empty file that shows that the export has begun.
    pub fn started_key(&self) -> String {
        self.key("_started")
    }

    pub(super) fn summary_key(&self) -> String {
        self.key("manifest-summary.json")
    }

    /// Returns the name of a data file.
    pub fn data_key(&self, number: usize) -> String {
        let Digest(bytes) = Digest::of(format!("{}/{number}", self.id).as_bytes());
        let bits = u128::from_be_bytes(bytes);
        // 26 letters have 130 bits: the last one has two of the first bits again.
        let letter = |at: u32| LETTERS[(bits.rotate_left(5 * (at + 1)) & 31) as usize] as char;
        let name: String = (0..26).map(letter).collect();
        match self.summary.output_view {
            Some(_) => format!("{}/data/{name}.json.gz", self.folder),
            None => self.key(&format!("data/{name}.json.gz")),
        }
    }

    /// Number and size of the exported items.
    pub(super) fn figures(&self) -> (u64, u64) {
        (self.summary.item_count, self.summary.billed_size_bytes)
    }

    /// Takes the content from the response of the export's call. Returns the lines of each data file.
    pub fn take(&mut self, response: Output) -> Vec<Vec<Output>> {
        if let Some(Output::Integer(bytes)) = response.get("Bytes") {
            self.summary.billed_size_bytes = *bytes;
        }
        let Output::Object(members) = response else { return Vec::new() };
        let files = members.into_iter().find(|(name, _)| name == "Files");
        let Some((_, Output::List(files))) = files else { return Vec::new() };
        let lines = |file: Output| if let Output::List(lines) = file { lines } else { Vec::new() };
        let files: Vec<Vec<Output>> = files.into_iter().map(lines).collect();
        self.summary.item_count = files.iter().map(|lines| lines.len() as u64).sum();
        files
    }

    /// Returns the manifests and their checksums, each with its name. The summary comes last,
    /// because programs wait for it.
    pub fn manifests(&mut self, data: &[DataFile], now: Date) -> [(String, String); 4] {
        let line = |file: &DataFile| json(file) + "\n";
        let list: String = data.iter().map(line).collect();
        self.summary.end_time = label(now) + "Z";
        self.summary.manifest_files_s3_key = self.key("manifest-files.json");
        let summary = json(&self.summary);
        let checksum = |text: &str| base64(&Digest::of(text.as_bytes()).0);
        [
            (self.key("manifest-files.md5"), checksum(&list)),
            (self.key("manifest-files.json"), list),
            (self.key("manifest-summary.md5"), checksum(&summary)),
            (self.summary_key(), summary),
        ]
    }
}

fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("names are strings, and memory can be written to")
}
