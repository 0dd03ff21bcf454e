//! Zstandard (RFC 8878), by the crate `ruzstd`: frames, one after the other. Each has a header, blocks
//! of at most 128 KB, and maybe a checksum.
//!
//! The crate reads from a source that waits for more bytes. Files arrive here in pieces, so only
//! whole headers and blocks are passed on, one at a time: a small file cannot become a large one in
//! a single step. The crate's own `decode_from_to` has no such limit, so it could not refuse a file
//! of more than 1 GB before that is in memory.

use std::io::Read as _;

use ruzstd::decoding::errors::{FrameDecoderError, ReadFrameHeaderError};
use ruzstd::decoding::{BlockDecodingStrategy, FrameDecoder};

use ringscope_engine::base::{Error, Result};

/// Whether a file has this format. It then begins with a frame of data, or with one to skip.
pub fn begins(first: &[u8]) -> bool {
    matches!(first, [0x28, 0xB5, 0x2F, 0xFD, ..] | [0x50..=0x5F, 0x2A, 0x4D, 0x18, ..])
}

/// Maximum length of a frame's header with its magic number, in bytes.
const MAX_HEADER_BYTES: usize = 18;
const BLOCK_HEADER: usize = 3;
const CHECKSUM: usize = 4;

/// Decompresses a file that arrives in pieces.
#[derive(Default)]
pub struct Unzstd {
    decoder: FrameDecoder,
    part: FrameSection,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum FrameSection {
    /// The file may end here, or another frame may begin.
    #[default]
    Between,
    /// Bytes of a frame without data that are still to be skipped.
    Skipped(usize),
    Blocks,
    /// All blocks are decoded, but not all of their bytes have been returned.
    Rest,
}

impl Unzstd {
    /// Decompresses at most a block, or as much as `out` has room for. Returns the number of bytes
    /// read, and of bytes written. Both are 0 if more of the file is needed.
    ///
    /// # Errors
    /// If the file is damaged.
    pub fn unpack(
        &mut self,
        packed: &[u8],
        has_ended: bool,
        out: &mut [u8],
    ) -> Result<(usize, usize)> {
        let made = self.decoder.read(out).map_err(|_| damaged())?;
        if made > 0 {
            return Ok((0, made));
        }
        let mut rest = packed;
        match self.part {
            FrameSection::Rest => {
                let sums =
                    (self.decoder.get_checksum_from_data(), self.decoder.get_calculated_checksum());
                if matches!(sums, (Some(written), Some(found)) if written != found) {
                    return Err(damaged());
                }
                self.part = FrameSection::Between;
                return self.unpack(packed, has_ended, out);
            }
            FrameSection::Skipped(0) => {
                self.part = FrameSection::Between;
                return self.unpack(packed, has_ended, out);
            }
            FrameSection::Skipped(more) => {
                let skipped = more.min(packed.len());
                self.part = FrameSection::Skipped(more - skipped);
                return Ok((skipped, 0));
            }
            FrameSection::Between
                if packed.is_empty() || lacks(packed, MAX_HEADER_BYTES, has_ended) =>
            {
                return Ok((0, 0));
            }
            FrameSection::Between => {
                self.part = match self.decoder.reset(&mut rest) {
                    Ok(()) => FrameSection::Blocks,
                    Err(FrameDecoderError::ReadFrameHeaderError(
                        ReadFrameHeaderError::SkipFrame { length, .. },
                    )) => FrameSection::Skipped(length as usize),
                    Err(_) => return Err(damaged()),
                }
            }
            FrameSection::Blocks => {
                let needed = packed.get(..BLOCK_HEADER).map(block_length);
                if needed.is_none_or(|needed| lacks(packed, needed, has_ended)) {
                    return Ok((0, 0));
                }
                let one = BlockDecodingStrategy::UptoBlocks(1);
                if self.decoder.decode_blocks(&mut rest, one).map_err(|_| damaged())? {
                    self.part = FrameSection::Rest;
                }
            }
        }
        let made = self.decoder.read(out).map_err(|_| damaged())?;
        Ok((packed.len() - rest.len(), made))
    }

    /// Whether the file may end at this point.
    pub fn is_complete(&self) -> bool {
        matches!(self.part, FrameSection::Between | FrameSection::Skipped(0))
    }
}

/// Whether these bytes may be incomplete, and more of the file is to come.
fn lacks(packed: &[u8], needed: usize, has_ended: bool) -> bool {
    packed.len() < needed && !has_ended
}

/// Returns the length of a block from its header, with room for a checksum after it.
fn block_length(header: &[u8]) -> usize {
    let header = u32::from_le_bytes([header[0], header[1], header[2], 0]);
    let is_one_byte_repeated = header >> 1 & 3 == 1;
    let content = if is_one_byte_repeated { 1 } else { (header >> 3) as usize };
    BLOCK_HEADER + content + CHECKSUM
}

fn damaged() -> Error {
    Error::damaged("this is not a Zstandard file, or it is damaged")
}

#[cfg(test)]
mod tests {
    use ruzstd::encoding::{CompressionLevel, compress_to_vec};

    use super::*;

    fn unpacked(file: &[u8], piece: usize, room: usize) -> Result<Vec<u8>> {
        let (mut unzstd, mut out, mut from, mut end) = (Unzstd::default(), Vec::new(), 0, 0);
        let mut buffer = vec![0; room];
        loop {
            let has_ended = end == file.len();
            let (took, made) = unzstd.unpack(&file[from..end], has_ended, &mut buffer)?;
            out.extend_from_slice(&buffer[..made]);
            from += took;
            if (took, made) == (0, 0) {
                match has_ended {
                    true if unzstd.is_complete() && from == end => return Ok(out),
                    true => return Err(damaged()),
                    false => end = file.len().min(end + piece),
                }
            }
        }
    }

    #[test]
    fn files_are_unpacked_in_pieces_of_any_size() {
        let text = "some text, and the same text again: some text. ".repeat(9_000);
        let packed = |text: &str| compress_to_vec(text.as_bytes(), CompressionLevel::Fastest);
        let skipped = [&[0x50, 0x2A, 0x4D, 0x18, 3, 0, 0, 0][..], b"abc"].concat();
        let file = [packed(&text), skipped, packed("the end")].concat();
        for (piece, room) in [(1, 1 << 20), (1000, 70), (usize::MAX >> 1, 1 << 16)] {
            let found = unpacked(&file, piece, room).expect("it is whole");
            assert!(found == (text.clone() + "the end").into_bytes(), "{piece} {room}");
        }
        assert_eq!(unpacked(b"", 1, 9).expect("nothing is missing"), b"");
        for end in [5, 300, file.len() - 1] {
            assert!(unpacked(&file[..end], 100, 1000).is_err(), "cut off at {end}");
        }
        assert!(unpacked(b"no Zstandard", 100, 1000).is_err());
    }
}
