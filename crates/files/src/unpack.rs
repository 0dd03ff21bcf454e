//! Decompresses files as DynamoDB's import takes them: plain, gzip or Zstandard.

use crate::gzip::{self, Gunzip};
use crate::zstd::{self, Unzstd};
use ringscope_engine::base::{Error, Result};

/// Number of bytes from which the compression is recognised.
const LONGEST_MAGIC: usize = 4;
/// Bytes that are decompressed at a time.
pub const PIECE: usize = 64 << 10;

/// The compression of a file.
pub enum Packing {
    Plain,
    Gzip(Box<Gunzip>),
    Zstd(Box<Unzstd>),
}

impl Packing {
    /// Recognises the compression from the first bytes; returns `None` if there are too few.
    pub fn of(first: &[u8], has_ended: bool) -> Option<Self> {
        if first.len() < LONGEST_MAGIC && !has_ended {
            return None;
        }
        Some(match () {
            () if first.starts_with(&gzip::MAGIC) => Self::Gzip(Box::default()),
            () if zstd::begins(first) => Self::Zstd(Box::default()),
            () => Self::Plain,
        })
    }

    /// Decompresses a piece of `packed`, and appends it to `out`. Returns the number of bytes read,
    /// and of bytes written. Both are 0 if more of the file is needed.
    ///
    /// # Errors
    /// If the file is damaged, or ends too early.
    pub fn unpack(
        &mut self,
        packed: &[u8],
        has_ended: bool,
        out: &mut Vec<u8>,
    ) -> Result<(usize, usize)> {
        let from = out.len();
        if let Self::Plain = self {
            let piece = &packed[..packed.len().min(PIECE)];
            out.extend_from_slice(piece);
            return Ok((piece.len(), piece.len()));
        }
        out.resize(from + PIECE, 0);
        let done = match self {
            Self::Zstd(unzstd) => unzstd.unpack(packed, has_ended, &mut out[from..]),
            Self::Gzip(gunzip) => gunzip.unpack(packed, &mut out[from..]),
            Self::Plain => Ok((0, 0)),
        };
        out.truncate(from + done.as_ref().map_or(0, |(_, made)| *made));
        let done = done?;
        if done == (0, 0) && has_ended && !self.is_complete() {
            return Err(Error::damaged("the file ends before its packed data do"));
        }
        Ok(done)
    }

    /// Whether the file may end at this point.
    pub fn is_complete(&self) -> bool {
        match self {
            Self::Plain => true,
            Self::Gzip(gunzip) => gunzip.is_complete(),
            Self::Zstd(unzstd) => unzstd.is_complete(),
        }
    }
}

/// Decompresses at most `most` bytes from the beginning of a file. `file` is the whole file, or at
/// least this many bytes of it.
pub fn beginning(file: &[u8], most: usize) -> Vec<u8> {
    let (mut out, mut taken, is_whole) = (Vec::new(), 0, file.len() < most);
    let Some(mut packing) = Packing::of(file, true) else { return out };
    while out.len() < most {
        match packing.unpack(&file[taken..], is_whole, &mut out) {
            Ok((took, made)) if took + made > 0 => taken += took,
            _ => break,
        }
    }
    out.truncate(most);
    out
}
