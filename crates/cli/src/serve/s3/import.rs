//! An import: the objects of a bucket are read in pieces, and their items written like those of any
//! client.

use std::collections::VecDeque;
use std::fs::File;
use std::io::Read;

use tokio::sync::oneshot::Receiver;
use tokio::sync::oneshot::error::TryRecvError;

use super::super::engine::Response;
use super::buckets::Object;
use ringscope_dynamodb::{ApiError, Compression, Counts, ImportTask, SourceFormat, Trouble};
use ringscope_engine::base::{Date, Duration};
use ringscope_files::{Format, Header, ReadOptions, Reader, typed_attributes};

/// Bytes of an object that are read at a time.
const PIECE: usize = 64 << 10;
/// Number of refused items that are printed. The others are only counted.
const PRINTED: u64 = 20;
/// How often in a row writes can fail without a single success.
pub(super) const MAX_FAILURES: u32 = 30;
/// The wait before writes are repeated that were throttled, or met a transaction.
pub(super) const PAUSE: Duration = Duration::from_ms(100);

pub struct Import {
    pub task: ImportTask,
    pub counts: Counts,
    options: ReadOptions,
    objects: VecDeque<Object>,
    open: Option<OpenObject>,
    /// Items that were read, and not written yet.
    items: VecDeque<SourceItem>,
    under_way: Vec<(SourceItem, Receiver<Response>)>,
    failures: u32,
    paused_until: Date,
}

/// An object that is being read.
struct OpenObject {
    key: String,
    file: File,
    reader: Reader,
    /// Bytes of the objects before it.
    before: u64,
}

/// An item, with its place for messages.
pub struct SourceItem {
    place: String,
    /// The PutItem request.
    pub request: String,
}

impl Import {
    pub fn new(task: ImportTask, objects: Vec<Object>) -> Self {
        let typed = typed_attributes(&task.schema);
        let options = match &task.format {
            SourceFormat::DynamoDbJson => ReadOptions {
                format: Some(Format::Json),
                needs_dynamodb_json: true,
                ..ReadOptions::default()
            },
            SourceFormat::Csv { separator, columns } => ReadOptions {
                format: Some(Format::Csv),
                separator: Some(*separator),
                header: match columns.is_empty() {
                    true => Header::First,
                    false => Header::Absent(columns.clone()),
                },
                typed,
                ..ReadOptions::default()
            },
        };
        Self {
            task,
            counts: Counts::default(),
            options,
            objects: objects.into(),
            open: None,
            items: VecDeque::new(),
            under_way: Vec::new(),
            failures: 0,
            paused_until: Date(0),
        }
    }

    /// Whether it waits neither for a response nor for throughput.
    pub fn is_ready(&self, now: Date) -> bool {
        self.under_way.is_empty() && now >= self.paused_until
    }

    /// Whether everything was read and written.
    pub fn is_over(&self) -> bool {
        let is_read = self.objects.is_empty() && self.open.is_none();
        is_read && self.items.is_empty() && self.under_way.is_empty()
    }

    /// Takes the responses to the writes under way.
    ///
    /// # Errors
    /// If the cluster has not taken any write for too long.
    pub fn collect(&mut self, now: Date) -> Result<(), Trouble> {
        let (mut waiting, mut last) = (Vec::new(), None);
        let before = self.counts.imported;
        for (item, mut response) in std::mem::take(&mut self.under_way) {
            match response.try_recv() {
                Ok(Ok(_)) => self.counts.imported += 1,
                // The table has no limit yet, but its partitions can have one.
                Ok(Err(error)) if error.name.is_throttling() => {
                    self.paused_until = now + PAUSE;
                    self.items.push_back(item);
                }
                Ok(Err(error)) if is_temporary(&error) => {
                    self.items.push_back(item);
                    last = Some(error.message);
                }
                Ok(Err(error)) => self.refuse(&item.place, &error.message),
                Err(TryRecvError::Empty) => waiting.push((item, response)),
                Err(TryRecvError::Closed) => last = Some("the cluster was replaced".to_owned()),
            }
        }
        self.under_way = waiting;
        self.failures = match &last {
            Some(_) if self.counts.imported == before => self.failures + 1,
            Some(_) => 0,
            None => self.failures,
        };
        match last.filter(|_| self.failures >= MAX_FAILURES) {
            Some(why) => Err(Trouble::new("InternalServerError", why)),
            None => Ok(()),
        }
    }

    /// Returns the next item to write, if the next piece has one.
    pub fn next(&mut self) -> Option<SourceItem> {
        if self.items.is_empty() {
            self.read();
        }
        self.items.pop_front()
    }

    /// Notes that an item is being written, or why it is not.
    pub fn wait_for(&mut self, item: SourceItem, response: Result<Receiver<Response>, ApiError>) {
        match response {
            Ok(response) => self.under_way.push((item, response)),
            Err(error) => self.refuse(&item.place, &error.message),
        }
    }

    /// Counts an item or an object that was refused. There is no log but the server's own output.
    fn refuse(&mut self, place: &str, why: &str) {
        self.counts.errors += 1;
        let table = &self.task.schema.name;
        match self.counts.errors {
            0..=PRINTED => notice!("import into {table}: {place}: {why}"),
            errors if errors == PRINTED + 1 => {
                notice!("import into {table}: more items were refused");
            }
            _ => {}
        }
    }

    /// Opens the next object, or reads the next piece of the open one.
    fn read(&mut self) {
        let Some(mut object) = self.open.take() else {
            let Some(object) = self.objects.pop_front() else { return };
            match open(&object, self.task.compression) {
                Ok(file) => {
                    let (key, before) = (object.key, self.counts.bytes);
                    let reader = Reader::with(self.options.clone());
                    self.open = Some(OpenObject { key, file, reader, before });
                }
                Err(why) => self.refuse(&object.key, &why),
            }
            return;
        };
        if object.reader.needs_input() {
            let mut piece = vec![0; PIECE];
            match object.file.read(&mut piece) {
                Ok(0) => object.reader.end(),
                Ok(length) => object.reader.feed(&piece[..length]),
                Err(error) => {
                    return self.refuse(&object.key, &error.to_string());
                }
            }
        }
        let batch = object.reader.batch();
        self.counts.bytes = object.before + batch.read;
        for row in batch.rows {
            let place = format!("{}, line {}", object.key, row.line);
            match row.item {
                Ok(item) => {
                    let (table, item) = (&self.task.schema.name, item.to_dynamodb_json());
                    let request = format!(r#"{{"TableName":"{table}","Item":{item}}}"#);
                    self.items.push_back(SourceItem { place, request });
                }
                Err(why) => self.refuse(&place, &why),
            }
        }
        if let Some(why) = batch.fault {
            self.refuse(&object.key, &why);
        } else if !batch.is_last {
            self.open = Some(object);
        }
    }
}

/// Whether a write can succeed later.
pub(super) fn is_temporary(error: &ApiError) -> bool {
    error.name.status() >= 500
}

/// Opens an object, if it has the compression that the request names.
pub(super) fn open(object: &Object, compression: Compression) -> Result<File, String> {
    let file = || File::open(&object.path);
    let mut head = Vec::new();
    let read = file().and_then(|file| file.take(4).read_to_end(&mut head));
    read.map_err(|error| error.to_string())?;
    let found = match &head[..] {
        [0x1F, 0x8B, ..] => Compression::Gzip,
        [0x28, 0xB5, 0x2F, 0xFD] => Compression::Zstd,
        _ => Compression::None,
    };
    match found == compression || head.is_empty() {
        true => file().map_err(|error| error.to_string()),
        false => Err(format!(
            "the compression of this object is {found:?}, and InputCompressionType is {compression:?}"
        )),
    }
}
