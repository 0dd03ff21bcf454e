//! The files that a bulk operation writes (Developer Guide, "Bulk put items output and
//! reconciliation").
//!
//! ```text
//! PREFIX/AWSDynamoDB/BulkOperation/
//!   ACCOUNT:ID/manifest-files.json                                      a line for each object
//!   ACCOUNT:ID-0/output/errors/output-00000.json.gz                     invalid records
//!   ACCOUNT:ID-0/output/condition-check-failures/output-00000.json.gz   skipped records
//! ```

use flate2::Compression;
use flate2::write::GzEncoder;
use std::fs::File;
use std::io::Write;
use std::io::{self, BufRead, BufReader};

use md5::{Digest, Md5};

use super::super::buckets::{Bucket, Buckets, Object};
use ringscope_dynamodb::{BulkTask, Trouble, manifest_line};

/// The size at which a report continues in a new file.
const MAX_FILE: usize = 200 << 20;

/// The records of one kind that were not written.
pub struct Report {
    /// The name of its folder; `None` if the request does not want this report.
    folder: Option<&'static str>,
    open: Option<GzEncoder<Vec<u8>>>,
    /// Number of files that were written.
    files: u32,
}

impl Report {
    pub fn new(folder: &'static str, is_wanted: bool) -> Self {
        Self { folder: is_wanted.then_some(folder), open: None, files: 0 }
    }

    pub fn add(&mut self, line: impl FnOnce() -> String) {
        if self.folder.is_some() {
            let begin = || GzEncoder::new(Vec::new(), Compression::default());
            let gzip = self.open.get_or_insert_with(begin);
            gzip.write_all(line().as_bytes()).expect("memory suffices");
        }
    }

    /// Writes the lines so far, if they fill a file or are the last ones.
    ///
    /// # Errors
    /// If there is no such bucket, or the file cannot be written.
    pub fn write(&mut self, task: &BulkTask, to: &Buckets, is_last: bool) -> Result<(), Trouble> {
        let file = self.open.take_if(|gzip| is_last || gzip.get_ref().len() >= MAX_FILE);
        let Some((folder, gzip)) = self.folder.zip(file) else { return Ok(()) };
        let bytes = gzip.finish().expect("memory suffices");
        let key =
            format!("{}-0/output/{folder}/output-{:05}.json.gz", task.output_key(), self.files);
        self.files += 1;
        to.find(&task.output_bucket)?.write(&key, &bytes)
    }
}

/// An object of the input, and how far it was processed.
pub struct Source {
    pub object: Object,
    pub bytes: u64,
    pub is_opened: bool,
    /// Number of records that were read, and whether these are all.
    pub records: u64,
    pub is_read: bool,
}

impl Source {
    pub fn new(object: Object) -> Self {
        let bytes = object.path.metadata().map_or(0, |about| about.len());
        Self { object, bytes, is_opened: false, records: 0, is_read: false }
    }

    /// Returns its line of the manifest. `left`: the indexes of the records that were read but not
    /// processed, in order.
    pub fn manifest_line(&self, task: &BulkTask, left: &[u64]) -> String {
        let (mut ranges, mut begin) = (Vec::new(), 0);
        for end in left.iter().copied().chain([self.records]) {
            if begin < end {
                ranges.push([begin, end - 1]);
            }
            begin = end + 1;
        }
        let status = match self.is_opened {
            true if self.is_read && left.is_empty() => "FULLY_PROCESSED",
            true => "PARTIALLY_PROCESSED",
            false => "NOT_PROCESSED",
        };
        let etag = self.etag().unwrap_or_default();
        manifest_line((&task.bucket, &self.object.key), status, &ranges, &etag)
    }

    /// Returns S3's tag of an object that was put in one request: its MD5.
    fn etag(&self) -> io::Result<String> {
        let (mut file, mut md5) = (BufReader::new(File::open(&self.object.path)?), Md5::new());
        loop {
            let piece = file.fill_buf()?;
            let length = piece.len();
            if length == 0 {
                return Ok(ringscope_engine::base::Digest(md5.finalize().into()).to_string());
            }
            md5.update(piece);
            file.consume(length);
        }
    }
}

/// Writes the manifest.
///
/// # Errors
/// If the file cannot be written.
pub fn write_manifest(task: &BulkTask, bucket: &Bucket, lines: &str) -> Result<(), Trouble> {
    bucket.write(&format!("{}/manifest-files.json", task.output_key()), lines.as_bytes())
}
