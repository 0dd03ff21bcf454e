//! The lines of an object, which is read and decompressed in pieces.

use std::fs::File;
use std::io::Read;

use crate::files::Packing;

/// Bytes of an object that are read at a time.
const PIECE: u64 = 64 << 10;
/// Limit on the length of a line: that of a request.
const MAX_LINE: usize = 16 << 20;

pub struct Lines {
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
