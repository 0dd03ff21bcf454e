//! An export: the table is read like any other request, and then written file by file.

use flate2::Compression;
use flate2::write::GzEncoder;
use std::io::Write;
use std::vec::IntoIter;

use tokio::sync::oneshot::Receiver;
use tokio::sync::oneshot::error::TryRecvError;

use super::super::engine::Response;
use super::buckets::{Bucket, Buckets};
use ringscope_dynamodb::{DataFile, ExportFiles, Output, Trouble};
use ringscope_engine::base::Date;

/// Lines that are written before other requests are answered.
const SLICE: usize = 2_000;

pub struct Export {
    pub files: ExportFiles,
    /// The response with the table's content; `None` once it is there.
    reading: Option<Receiver<Response>>,
    /// The lines of the data files that were not begun yet.
    rest: IntoIter<Vec<Output>>,
    open: Option<OpenFile>,
    written: Vec<DataFile>,
}

/// A data file that is being written.
struct OpenFile {
    lines: IntoIter<Output>,
    items: u64,
    gzip: GzEncoder<Vec<u8>>,
}

impl OpenFile {
    fn new(lines: Vec<Output>) -> Self {
        let gzip = GzEncoder::new(Vec::new(), Compression::default());
        Self { items: lines.len() as u64, lines: lines.into_iter(), gzip }
    }
}

impl Export {
    pub fn new(files: ExportFiles, reading: Receiver<Response>) -> Self {
        let (rest, written) = (Vec::new().into_iter(), Vec::new());
        Self { files, reading: Some(reading), rest, open: None, written }
    }

    /// Whether there is something to write.
    pub fn is_ready(&self) -> bool {
        self.reading.is_none()
    }

    /// Writes the next part. Returns whether the export is complete.
    ///
    /// # Errors
    /// If the table cannot be read, or a file cannot be written.
    pub fn go_on(&mut self, buckets: &Buckets, now: Date) -> Result<bool, Trouble> {
        if let Some(reading) = &mut self.reading {
            let response = match reading.try_recv() {
                Ok(response) => response,
                Err(TryRecvError::Empty) => return Ok(false),
                Err(TryRecvError::Closed) => return Err(unread("the cluster was replaced")),
            };
            let content = response.map_err(|error| unread(&error.message))?;
            self.reading = None;
            self.rest = self.files.take(content).into_iter();
            buckets.find(self.files.bucket())?.write(&self.files.started_key(), b"")?;
        }
        let bucket = buckets.find(self.files.bucket())?;
        let mut left = SLICE;
        while left > 0 {
            let Some(mut file) = self.open.take().or_else(|| self.rest.next().map(OpenFile::new))
            else {
                return self.finish(&bucket, now).map(|()| true);
            };
            for line in file.lines.by_ref().take(left) {
                writeln!(file.gzip, "{}", line.to_json()).expect("memory suffices");
                left -= 1;
            }
            match file.lines.len() {
                0 => self.write(&bucket, file)?,
                _ => self.open = Some(file),
            }
        }
        Ok(false)
    }

    fn write(&mut self, bucket: &Bucket, file: OpenFile) -> Result<(), Trouble> {
        let bytes = file.gzip.finish().expect("memory suffices");
        let key = self.files.data_key(self.written.len());
        bucket.write(&key, &bytes)?;
        self.written.push(DataFile::new(key, file.items, &bytes));
        Ok(())
    }

    fn finish(&mut self, bucket: &Bucket, now: Date) -> Result<(), Trouble> {
        let manifests = self.files.manifests(&self.written, now);
        manifests.iter().try_for_each(|(key, text)| bucket.write(key, text.as_bytes()))
    }
}

fn unread(why: &str) -> Trouble {
    Trouble::new("InternalServerError", format!("The table could not be read: {why}"))
}
