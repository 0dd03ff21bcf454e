//! The files of an import.

use std::cell::Cell;
use std::io::Read;
use std::path::{Path, PathBuf};

use crate::output::cannot;
use crate::reading::decode;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::{AttributeValue, Item};
use ringscope_files::{About, Batch, Content, HEAD, ReadOptions, Reader, is_aside};

/// Bytes of a file that are read at a time.
const PIECE: usize = 256 << 10;

/// A file that is read more than once.
pub struct Source {
    pub name: String,
    pub path: PathBuf,
    pub content: Content,
    pub is_empty: bool,
    /// The table that the user or a template has chosen for its items.
    pub table: Option<String>,
    /// Whether an attribute such as `{"type":"Buffer","data":[1,2]}` is a binary value.
    has_buffers: bool,
    /// The content of a pipe, which can be read only once.
    piped: Option<Vec<u8>>,
    /// A file is read several times, and its guessed encoding is reported once.
    is_guess_told: Cell<bool>,
}

impl Source {
    /// Opens a file, or the files in a folder and in the folders inside, sorted. `TABLE=PATH` names their table.
    pub fn all_in(path: &Path) -> Result<Vec<Self>> {
        if let Some((table, path)) = path
            .to_str()
            .and_then(|it| it.split_once('='))
            .filter(|it| !it.0.contains('/') && !path.exists())
        {
            return Ok(Self::all_in(path.as_ref())?
                .into_iter()
                .map(|it| it.of_table(table))
                .collect());
        }
        if !path.is_dir() {
            return Ok(vec![Self::open(path)?]);
        }
        let why = |error| cannot("read", path, error);
        let entries = std::fs::read_dir(path).map_err(why)?.map(|entry| Ok(entry?.path()));
        let mut entries: Vec<PathBuf> = entries.collect::<std::io::Result<_>>().map_err(why)?;
        entries.retain(|entry| !is_aside(&entry.display().to_string()));
        // The other files of a cloud assembly of CDK have no items. Its stages are folders.
        if path.join("cdk.out").is_file() {
            let is_template = |it: &Path| it.to_string_lossy().ends_with(".template.json");
            entries.retain(|it| is_template(it) || it.join("cdk.out").is_file());
        }
        entries.sort();
        let inside: Result<Vec<_>> = entries.iter().map(|entry| Self::all_in(entry)).collect();
        Ok(inside?.into_iter().flatten().collect())
    }

    pub fn of_table(self, table: &str) -> Self {
        Self { table: Some(table.to_owned()), ..self }
    }

    pub fn with_buffers(self, has_buffers: bool) -> Self {
        Self { has_buffers, ..self }
    }

    /// Returns the same path for all names of a file.
    pub fn identity(&self) -> PathBuf {
        self.path.canonicalize().unwrap_or_else(|_| self.path.clone())
    }

    pub fn open(path: &Path) -> Result<Self> {
        let name = path.display().to_string();
        let why = |error| cannot("read", path, error);
        let is_file = std::fs::metadata(path).map_err(why)?.is_file();
        let piped = if is_file { None } else { Some(std::fs::read(path).map_err(why)?) };
        let (path, content, mut head) = (path.to_owned(), Content::Items, Vec::new());
        let source = Self {
            name,
            path,
            content,
            is_empty: false,
            table: None,
            has_buffers: false,
            piped,
            is_guess_told: Cell::default(),
        };
        source.pieces(|piece| {
            head.extend_from_slice(piece);
            Ok(head.len() < HEAD)
        })?;
        Ok(Self { content: Content::of(&source.name, &head), is_empty: head.is_empty(), ..source })
    }

    /// Passes the file to `take` in pieces.
    fn pieces(&self, mut take: impl FnMut(&[u8]) -> Result<bool>) -> Result<()> {
        if let Some(bytes) = &self.piped {
            return bytes.chunks(PIECE).try_for_each(|piece| take(piece).map(drop));
        }
        let why = |error| cannot("read", &self.path, error);
        let mut file = std::fs::File::open(&self.path).map_err(why)?;
        let mut piece = vec![0; PIECE];
        loop {
            let read = file.read(&mut piece).map_err(why)?;
            if read == 0 || !take(&piece[..read])? {
                return Ok(());
            }
        }
    }

    /// Reads the whole file, which may have this many bytes.
    pub fn text(&self, limit: usize) -> Result<String> {
        let mut bytes = Vec::new();
        self.pieces(|piece| {
            bytes.extend_from_slice(piece);
            match bytes.len() > limit {
                true => {
                    Err(Error::refused(format!("{} has more than {} MB", self.name, limit >> 20)))
                }
                false => Ok(true),
            }
        })?;
        decode(&self.name, &bytes).map_err(|error| error.about(&self.name))
    }

    /// Reads the rows of the file. Also returns why the rest of it cannot be read, if that is so.
    pub fn rows(
        &self,
        options: &ReadOptions,
        mut take: impl FnMut(&About, Batch) -> Result<()>,
    ) -> Result<(About, Option<Error>)> {
        let (mut reader, mut fault) = (Reader::with(options.clone()), None);
        // Returns whether more of the file is needed.
        let mut read = |reader: &mut Reader| -> Result<bool> {
            while fault.is_none() && !reader.needs_input() {
                let mut batch = reader.batch();
                let is_last = batch.is_last;
                fault = batch.fault.take();
                if self.has_buffers {
                    batch.rows.iter_mut().flat_map(|row| &mut row.item).for_each(decode_buffers);
                }
                take(reader.about(), batch)?;
                if is_last {
                    break;
                }
            }
            Ok(fault.is_none())
        };
        self.pieces(|piece| {
            reader.feed(piece);
            read(&mut reader)
        })?;
        reader.end();
        read(&mut reader)?;
        if let Some(guess) = &reader.about().guess
            && !self.is_guess_told.replace(true)
        {
            notice!(
                "{}: {guess}. If that is wrong, pass --encoding. For example, --encoding utf-8 reads \
                 the other lines if they are valid",
                self.name
            );
        }
        Ok((reader.about().clone(), fault.map(|why| Error::invalid(why).about(&self.name))))
    }
}

/// Turns each attribute that `JSON.stringify` has made of a `Buffer` into a binary value.
fn decode_buffers(item: &mut Item) {
    let byte = |value: &AttributeValue| match value {
        AttributeValue::N(number) => number.to_string().parse::<u8>().ok(),
        _ => None,
    };
    let decoded = |value: &AttributeValue| {
        let AttributeValue::M(map) = value else { return None };
        let AttributeValue::L(data) = map.get("data")? else { return None };
        (map.len() == 2 && *map.get("type")? == "Buffer".into()).then_some(())?;
        data.iter().map(byte).collect::<Option<_>>().map(AttributeValue::B)
    };
    let attributes = std::mem::take(item).into_attributes().into_iter();
    *item = attributes.map(|(name, value)| (name, decoded(&value).unwrap_or(value))).collect();
}
