//! The text of a file that arrives in pieces, decompressed and decoded.

use crate::encoding::{Decoder, Encoding};
use crate::line_count::LineCount;
use crate::signature::{HEAD, no_text};
use crate::unpack::Packing;
use ringscope_engine::base::{Error, Result};

/// Limit on the decompressed size of a file.
pub const LARGEST: u64 = 1 << 30;

/// The text of a file, as far as it has arrived.
pub struct Input {
    /// `None` until the first bytes of the file show it.
    packing: Option<Packing>,
    /// Bytes of the file. From `taken` on, they are not decompressed yet.
    packed: Vec<u8>,
    taken: usize,
    pub has_ended: bool,
    /// Whether nothing can be decompressed without more of the file.
    is_hungry: bool,
    /// Number of bytes that were read, and that they became.
    pub read: u64,
    pub unpacked: u64,
    /// Decompressed bytes that are not decoded yet.
    raw: Vec<u8>,
    /// `None` until the beginning of the file has been recognised as text.
    pub decoder: Option<Decoder>,
    /// Damage that is reported after the text before it.
    fault: Option<Error>,
    text: Vec<u8>,
    /// Text before this position was taken.
    begun: usize,
    /// Whether the text has the end of the file.
    pub is_over: bool,
    /// The number of the line at the beginning of the text.
    pub lines: LineCount,
}

impl Default for Input {
    fn default() -> Self {
        Self {
            packing: None,
            packed: Vec::new(),
            taken: 0,
            has_ended: false,
            is_hungry: true,
            read: 0,
            unpacked: 0,
            raw: Vec::new(),
            decoder: None,
            fault: None,
            text: Vec::new(),
            begun: 0,
            is_over: false,
            lines: LineCount::default(),
        }
    }
}

impl Input {
    /// Adds the next piece of the file.
    pub fn feed(&mut self, piece: &[u8]) {
        self.packed.drain(..std::mem::take(&mut self.taken));
        self.packed.extend_from_slice(piece);
        self.is_hungry = false;
    }

    /// Marks the end of the file.
    pub fn end(&mut self) {
        (self.has_ended, self.is_hungry) = (true, false);
    }

    /// Whether another piece is needed to continue.
    pub fn needs_more(&self) -> bool {
        !self.has_ended && self.is_hungry
    }

    /// The text that was not taken yet.
    pub fn text(&self) -> &[u8] {
        &self.text[self.begun..]
    }

    /// Takes text from the beginning.
    pub fn take(&mut self, length: usize) {
        let end = self.begun + length;
        self.lines.pass(&self.text[self.begun..end]);
        self.begun = end;
    }

    /// Whether the whole file has been decompressed.
    fn is_unpacked(&self) -> bool {
        let is_whole = self.packing.as_ref().is_none_or(Packing::is_complete);
        self.has_ended && self.taken == self.packed.len() && is_whole && self.fault.is_none()
    }

    /// Decompresses another piece, and decodes it if the encoding is known. Returns false if there is
    /// nothing to decompress.
    ///
    /// # Errors
    /// If the file is damaged or too large.
    pub fn unpack(&mut self) -> Result<bool> {
        if let Some(fault) = &self.fault {
            return Err(fault.clone());
        }
        let waiting = &self.packed[self.taken..];
        if self.packing.is_none() {
            self.packing = Packing::of(waiting, self.has_ended);
        }
        let Some(packing) = &mut self.packing else {
            self.is_hungry = true;
            return Ok(false);
        };
        let done = packing.unpack(waiting, self.has_ended, &mut self.raw);
        self.fault = done.as_ref().err().cloned();
        let (took, made) = done.unwrap_or_default();
        self.taken += took;
        self.read += took as u64;
        self.unpacked += made as u64;
        if self.unpacked > LARGEST {
            return Err(Error::refused("unpacked, this file is larger than 1 GB"));
        }
        self.decode();
        self.is_hungry = took + made == 0 && self.fault.is_none();
        Ok(!self.is_hungry)
    }

    /// Decodes the bytes that were decompressed.
    fn decode(&mut self) {
        let is_unpacked = self.is_unpacked();
        let Some(decoder) = self.decoder.as_mut().filter(|_| !self.is_over) else { return };
        self.text.drain(..std::mem::take(&mut self.begun));
        decoder.decode(&self.raw, is_unpacked || self.fault.is_some(), &mut self.text);
        self.raw.clear();
        self.is_over = is_unpacked;
    }

    /// Returns the beginning of the text, and whether it is the whole text. Returns `None` if too little
    /// of the file has arrived. However it arrives, the same bytes decide.
    ///
    /// # Errors
    /// If the file is not text.
    pub fn recognise(&mut self, known: Option<Encoding>) -> Result<Option<(Vec<u8>, bool)>> {
        if self.decoder.is_none() {
            if !self.unpack_until(|input| input.raw.len() > HEAD)? {
                return Ok(None);
            }
            if let Some(what) = no_text(&self.raw) {
                return Err(Error::invalid(what));
            }
            self.decoder = Some(Decoder::new(known));
            self.decode();
        }
        let has_head = self.unpack_until(|input| input.text.len() > HEAD)?;
        let head = &self.text[..self.text.len().min(HEAD)];
        if head.iter().take(2).any(|byte| *byte == 0) {
            return Err(Error::invalid(
                "it begins with a NUL character: if it is UTF-16 without a byte order mark, save it as \
                 UTF-8, or import it with --encoding utf-16le",
            ));
        }
        Ok(has_head.then(|| (head.to_vec(), self.is_over && self.text.len() <= HEAD)))
    }

    /// Decompresses until there is enough, or no more will come. Returns false if it needs another piece.
    fn unpack_until(&mut self, is_enough: fn(&Self) -> bool) -> Result<bool> {
        while !is_enough(self) && !self.is_unpacked() && self.fault.is_none() {
            if !self.unpack()? && !self.is_unpacked() {
                return Ok(false);
            }
        }
        Ok(true)
    }
}
