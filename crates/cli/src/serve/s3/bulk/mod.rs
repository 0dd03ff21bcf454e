//! A bulk operation: the records of a bucket's objects are written in slices, each with its own
//! condition, like the puts of any client.
//!
//! An invalid record is reported and skipped. A line that is no record ends its object, as in AWS.
//! A write that the cluster cannot serve is repeated.
//!
//! Caveat: with `--throttle`, these writes use the table's provisioned capacity. In AWS they do not.

mod output;

use std::collections::VecDeque;

use tokio::sync::oneshot::Receiver;
use tokio::sync::oneshot::error::TryRecvError;

use super::super::engine::{Engine, Response};
use super::SLICE;
use super::buckets::Buckets;
use super::import::{MAX_FAILURES, PAUSE, is_temporary, open};
use output::{Report, Source, write_manifest};
use ringscope_dynamodb::{
    ApiError, BulkProgress, BulkRecord, BulkTask, ErrorName, ItemLocation, Trouble, WorldAccess,
};
use ringscope_engine::base::{Date, Duration};
use ringscope_files::Packing;
use std::fs::File;
use std::io::Read;

pub struct Bulk {
    pub task: BulkTask,
    pub progress: BulkProgress,
    sources: Vec<Source>,
    /// The source that is read next, and its lines once it is open.
    current: usize,
    lines: Option<Lines>,
    /// Records whose write has to be repeated.
    again: VecDeque<Numbered>,
    under_way: Vec<(Numbered, Receiver<Response>)>,
    errors: Report,
    conditions: Report,
    /// Number of slices in a row in which the cluster served no write.
    failures: u32,
    /// The date and the write units with which the latest slice began.
    slice_began: (Date, u64),
    paused_until: Date,
    /// Whether an error has left bytes of an object unread.
    has_unread_bytes: bool,
}

/// A record, with the number of its source and its index there.
struct Numbered {
    source: usize,
    index: u64,
    record: BulkRecord,
}

impl Bulk {
    pub fn new(task: BulkTask) -> Self {
        Self {
            errors: Report::new("errors", task.reports_errors),
            conditions: Report::new("condition-check-failures", task.reports_conditions),
            task,
            progress: BulkProgress::default(),
            sources: Vec::new(),
            current: 0,
            lines: None,
            again: VecDeque::new(),
            under_way: Vec::new(),
            failures: 0,
            slice_began: (Date::ZERO, 0),
            paused_until: Date::ZERO,
            has_unread_bytes: false,
        }
    }

    /// Finds the objects.
    ///
    /// # Errors
    /// If there is no such bucket, or it cannot be read.
    pub fn list(&mut self, buckets: &Buckets) -> Result<(), Trouble> {
        let objects = buckets.find(&self.task.bucket)?.objects(&self.task.prefix)?;
        self.sources = objects.into_iter().map(Source::new).collect();
        self.progress.total_bytes = Some(self.sources.iter().map(|source| source.bytes).sum());
        Ok(())
    }

    /// Whether the next slice can begin: no response is awaited, and the limit on the rate allows it.
    pub fn is_ready(&self, now: Date) -> bool {
        let (began, units) = self.slice_began;
        let used = self.progress.units() - units;
        let span_us = self.task.max_units.map_or(0, |rate| used * 1_000_000 / rate);
        self.under_way.is_empty() && now >= self.paused_until.max(began + Duration(span_us))
    }

    /// Returns the number of records in a slice: with a limit on the rate, those of about 100 ms.
    fn slice(&self) -> usize {
        self.task.max_units.map_or(SLICE, |rate| (rate / 10).min(SLICE as u64) as usize)
    }

    /// Takes the responses to the writes under way.
    ///
    /// # Errors
    /// If the cluster has not taken any write for too long.
    fn collect(&mut self, now: Date) -> Result<(), Trouble> {
        let (before, mut failure) = (self.progress.processed, None);
        for (numbered, mut response) in std::mem::take(&mut self.under_way) {
            match response.try_recv() {
                Ok(Ok(response)) => self.progress.written(&response),
                Ok(Err(error)) if is_contention(&error) => {
                    self.paused_until = now + PAUSE;
                    self.again.push_back(numbered);
                }
                Ok(Err(error)) if is_temporary(&error) => {
                    failure = Some(error.message);
                    self.again.push_back(numbered);
                }
                Ok(Err(error)) => self.report(&numbered, &error),
                Err(TryRecvError::Empty) => self.under_way.push((numbered, response)),
                Err(TryRecvError::Closed) => self.again.push_back(numbered),
            }
        }
        if self.progress.processed > before {
            self.failures = 0;
        } else if failure.is_some() && self.under_way.is_empty() {
            self.failures += 1;
        }
        match failure.filter(|_| self.failures >= MAX_FAILURES) {
            Some(why) => Err(Trouble::new("InternalServerError", why)),
            None => Ok(()),
        }
    }

    /// Counts and reports a record that was not written.
    fn report(&mut self, numbered: &Numbered, error: &ApiError) {
        let report = if error.name == ErrorName::ConditionalCheckFailed {
            self.progress.skipped(error.item.as_deref());
            &mut self.conditions
        } else {
            self.progress.refused();
            &mut self.errors
        };
        let key = &self.sources[numbered.source].object.key;
        let location = ItemLocation { bucket: &self.task.bucket, key, index: Some(numbered.index) };
        report.add(|| numbered.record.report_line(location, error));
    }

    /// Returns the next record to write; `None` after the last one.
    fn next(&mut self) -> Option<Numbered> {
        if let Some(again) = self.again.pop_front() {
            return Some(again);
        }
        while self.current < self.sources.len() {
            let read = self.read();
            let source = &mut self.sources[self.current];
            match read {
                Ok(Some(record)) => {
                    source.records += 1;
                    return Some(Numbered {
                        source: self.current,
                        index: source.records - 1,
                        record,
                    });
                }
                Ok(None) => source.is_read = true,
                Err(why) => {
                    let (bucket, key) = (&self.task.bucket, &source.object.key);
                    let location = ItemLocation { bucket, key, index: None };
                    self.errors.add(|| location.unreadable_line(&why));
                    self.progress.refused();
                    let read = self.lines.as_ref().map_or(0, |lines| lines.read);
                    self.has_unread_bytes |= read < source.bytes;
                }
            }
            (self.current, self.lines) = (self.current + 1, None);
        }
        None
    }

    /// Reads the next record of the current source; `None` at its end.
    fn read(&mut self) -> Result<Option<BulkRecord>, String> {
        let source = &mut self.sources[self.current];
        source.is_opened = true;
        let lines = match &mut self.lines {
            Some(lines) => lines,
            none => none.insert(Lines::new(open(&source.object, self.task.compression)?)),
        };
        let before = lines.read;
        let record = loop {
            match lines.next() {
                Ok(Some(line)) if line.trim_ascii().is_empty() => {}
                Ok(line) => break line.map(|line| BulkRecord::parse(line, &self.task)).transpose(),
                Err(why) => break Err(why),
            }
        };
        self.progress.input_bytes += lines.read - before;
        record
    }

    /// Writes the reports and the manifest. Returns why the operation has failed, if it has.
    pub fn finish(&mut self, buckets: &Buckets, trouble: Option<Trouble>) -> Option<Trouble> {
        let unread = self.has_unread_bytes.then(|| {
            let why = "Some of the items failed validation checks and were not ingested";
            Trouble::new("ValidationException", why)
        });
        let written = self.write_reports(buckets, true).and_then(|()| {
            write_manifest(&self.task, &buckets.find(&self.task.output_bucket)?, &self.manifest())
        });
        let unwritten = written.err().map(|trouble| trouble.after("Manifest is not available."));
        trouble.or(unwritten).or(unread)
    }

    fn write_reports(&mut self, buckets: &Buckets, is_last: bool) -> Result<(), Trouble> {
        self.errors.write(&self.task, buckets, is_last)?;
        self.conditions.write(&self.task, buckets, is_last)
    }

    fn manifest(&self) -> String {
        let line = |(number, source): (usize, &Source)| {
            let left = self.again.iter().chain(self.under_way.iter().map(|(left, _)| left));
            let mut left: Vec<u64> =
                left.filter(|left| left.source == number).map(|left| left.index).collect();
            left.sort();
            source.manifest_line(&self.task, &left)
        };
        self.sources.iter().enumerate().map(line).collect()
    }
}

/// Whether a write has failed only because of other requests.
fn is_contention(error: &ApiError) -> bool {
    error.name.is_throttling() || error.name == ErrorName::TransactionConflict
}

impl Engine {
    /// Writes the next records of a bulk operation. Returns whether it is over.
    pub(super) fn go_on_with_bulk(
        &mut self,
        bulk: &mut Bulk,
        buckets: &Buckets,
        is_cancelled: bool,
    ) -> Result<bool, Trouble> {
        let now = self.world().date();
        bulk.collect(now)?;
        bulk.task.check_table(self.world())?;
        bulk.write_reports(buckets, false)?;
        if !is_cancelled && bulk.is_ready(now) {
            bulk.slice_began = (now, bulk.progress.units());
            for _ in 0..bulk.slice() {
                let Some(numbered) = bulk.next() else { break };
                match self.ask(numbered.record.call(self.world())) {
                    Ok(response) => bulk.under_way.push((numbered, response)),
                    Err(error) => bulk.report(&numbered, &error),
                }
            }
        }
        let is_done = bulk.current == bulk.sources.len() && bulk.again.is_empty();
        Ok(bulk.under_way.is_empty() && (is_cancelled || is_done))
    }
}

/// Bytes of an object that are read at a time.
const PIECE: u64 = 64 << 10;
/// Limit on the length of a line: that of a request.
const MAX_LINE: usize = 16 << 20;

struct Lines {
    file: File,
    /// `None` until the first piece shows it.
    packing: Option<Packing>,
    /// Bytes that are not decompressed yet.
    packed: Vec<u8>,
    has_ended: bool,
    text: Vec<u8>,
    /// Text before this position was returned.
    taken: usize,
    /// Number of bytes that were read from the file.
    pub read: u64,
}

impl Lines {
    pub fn new(file: File) -> Self {
        let (packed, text) = (Vec::new(), Vec::new());
        Self { file, packing: None, packed, has_ended: false, text, taken: 0, read: 0 }
    }

    /// Returns the next line, or `None` at the end.
    ///
    /// # Errors
    /// If the file cannot be read, is damaged, or has a line that is too long.
    pub fn next(&mut self) -> Result<Option<&[u8]>, String> {
        let mut searched = self.taken;
        let end = loop {
            if let Some(at) = self.text[searched..].iter().position(|byte| *byte == b'\n') {
                break searched + at + 1;
            }
            self.text.drain(..std::mem::take(&mut self.taken));
            searched = self.text.len();
            if searched > MAX_LINE {
                return Err(format!("A record is longer than {} MB", MAX_LINE >> 20));
            }
            if !self.unpack()? {
                break searched;
            }
        };
        let begin = std::mem::replace(&mut self.taken, end);
        Ok((begin < end).then(|| &self.text[begin..end]))
    }

    /// Decompresses more text. Returns false at the end of the file.
    fn unpack(&mut self) -> Result<bool, String> {
        loop {
            if let Some(packing) = &mut self.packing {
                let done = packing.unpack(&self.packed, self.has_ended, &mut self.text);
                let (took, made) = done.map_err(|error| error.message)?;
                self.packed.drain(..took);
                if took + made > 0 || self.has_ended {
                    return Ok(took + made > 0);
                }
            }
            let read = self.file.by_ref().take(PIECE).read_to_end(&mut self.packed);
            let length = read.map_err(|error| error.to_string())? as u64;
            self.read += length;
            self.has_ended = length < PIECE;
            if self.packing.is_none() {
                self.packing = Packing::of(&self.packed, self.has_ended);
            }
        }
    }
}
