//! Decompresses files as DynamoDB's import takes them: plain, gzip or Zstandard.

use std::io::Write;

use flate2::Compression;
use flate2::write::{GzEncoder, MultiGzDecoder};

use crate::zstd::{self, Unzstd};
use ringscope_engine::base::{Error, Result};

/// Number of bytes from which the compression is recognised.
const LONGEST_MAGIC: usize = 4;
/// Bytes that are decompressed at a time.
pub const PIECE: usize = 64 << 10;

/// The compression of a file.
pub enum Packing {
    Plain,
    /// `None` once the file has ended.
    Gzip(Option<Box<MultiGzDecoder<Vec<u8>>>>),
    Zstd(Box<Unzstd>),
}

impl Packing {
    /// Recognises the compression from the first bytes; returns `None` if there are too few.
    pub fn of(first: &[u8], has_ended: bool) -> Option<Self> {
        if first.len() < LONGEST_MAGIC && !has_ended {
            return None;
        }
        Some(match () {
            () if first.starts_with(b"\x1F\x8B") => {
                Self::Gzip(Some(MultiGzDecoder::new(Vec::new()).into()))
            }
            () if zstd::begins(first) => Self::Zstd(Box::default()),
            () => Self::Plain,
        })
    }

    /// Decompresses a piece of `packed`, and appends it to `out`. Returns the number of bytes read,
    /// and of bytes written. Both are 0 if more of the file is needed.
    ///
    /// # Errors
    /// If the file is damaged, or ends too early. `out` has the bytes before the damage.
    pub fn unpack(
        &mut self,
        packed: &[u8],
        has_ended: bool,
        out: &mut Vec<u8>,
    ) -> Result<(usize, usize)> {
        let from = out.len();
        let took = match self {
            Self::Plain => {
                out.extend_from_slice(&packed[..packed.len().min(PIECE)]);
                out.len() - from
            }
            Self::Gzip(None) => 0,
            Self::Gzip(open) if packed.is_empty() => {
                if let Some(decoder) = open.take_if(|_| has_ended) {
                    out.extend(decoder.finish().map_err(|_| cut_off())?);
                }
                0
            }
            Self::Gzip(Some(decoder)) => {
                // One call decompresses at most a window of 32 KB.
                let (took, flushed) = (decoder.write(packed), decoder.flush());
                out.append(decoder.get_mut());
                took.and_then(|took| flushed.map(|()| took)).map_err(|error| {
                    Error::damaged(format!("this is not a gzip file, or it is damaged: {error}"))
                })?
            }
            Self::Zstd(unzstd) => {
                out.resize(from + PIECE, 0);
                let done = unzstd.unpack(packed, has_ended, &mut out[from..]);
                out.truncate(from + done.as_ref().map_or(0, |(_, made)| *made));
                done?.0
            }
        };
        match (took, out.len() - from) {
            (0, 0) if has_ended && !self.is_complete() => Err(cut_off()),
            done => Ok(done),
        }
    }

    /// Whether the file may end at this point.
    pub fn is_complete(&self) -> bool {
        match self {
            Self::Plain => true,
            Self::Gzip(decoder) => decoder.is_none(),
            Self::Zstd(unzstd) => unzstd.is_complete(),
        }
    }
}

fn cut_off() -> Error {
    Error::damaged("the file ends before its packed data do, or its checksum is wrong")
}

/// Compresses a whole file. Its header has no time, so the same bytes give the same file.
pub fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(bytes).and_then(|()| encoder.finish()).expect("memory suffices")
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
