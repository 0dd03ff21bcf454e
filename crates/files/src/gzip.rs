//! gzip (RFC 1952), by the crate `flate2`. A file may contain several members, one after the other.
//!
//! The crate reads from a source that waits for more bytes. Files arrive here in pieces, so the
//! source answers `WouldBlock` after each piece, and the crate continues with the next one.
//!
//! Decompression never writes more than the caller has room for. It is the caller that must limit
//! how large a small file may become.

use std::collections::VecDeque;
use std::io::{self, BufRead, Read, Write as _};

use flate2::Compression;
use flate2::bufread::GzDecoder;
use flate2::write::GzEncoder;

use ringscope_engine::base::{Error, Result};

/// The first bytes of every gzip file.
pub const MAGIC: [u8; 2] = [0x1F, 0x8B];
/// Limits on the bytes that are read, and written, in one step.
const STEP_IN: usize = 16 << 10;
const STEP_OUT: usize = 64 << 10;
/// Fills the output before each step, because an error of the crate does not say how many good bytes
/// came before it. No text in UTF-8 has this byte.
const UNWRITTEN: u8 = 0xFF;

/// Decompresses a file that arrives in pieces.
pub struct Gunzip {
    /// `None` between members: the file may end here.
    member: Option<Box<GzDecoder<Piece>>>,
    /// The bytes of [`MAGIC`] that the member has yet to begin with.
    magic: &'static [u8],
    /// An error that was found after good bytes. They are returned first, and the error by the next
    /// call.
    fault: Option<Error>,
}

impl Default for Gunzip {
    fn default() -> Self {
        let member = Some(Box::new(GzDecoder::new(Piece::default())));
        Self { member, magic: &MAGIC, fault: None }
    }
}

impl Gunzip {
    /// Decompresses as much as `out` has room for. Returns the number of bytes read, and of bytes
    /// written.
    ///
    /// # Errors
    /// If this is not a gzip file, or it is damaged.
    pub fn unpack(&mut self, packed: &[u8], out: &mut [u8]) -> Result<(usize, usize)> {
        let (mut taken, mut made) = (0, 0);
        while taken < packed.len() && made < out.len() && self.fault.is_none() {
            let (piece, room) = (&packed[taken..], &mut out[made..]);
            let (end, room_end) = (piece.len().min(STEP_IN), room.len().min(STEP_OUT));
            let (took, gave) = self.step(&piece[..end], &mut room[..room_end]);
            taken += took;
            made += gave;
        }
        match &self.fault {
            Some(fault) if made == 0 => Err(fault.clone()),
            _ => Ok((taken, made)),
        }
    }

    /// Whether the file may end at this point.
    pub fn is_complete(&self) -> bool {
        self.member.is_none()
    }

    /// Returns the number of bytes read, and of bytes written. Neither slice may be empty.
    fn step(&mut self, piece: &[u8], room: &mut [u8]) -> (usize, usize) {
        let Some(member) = &mut self.member else {
            // Some writers fill up the last block of a tape with zeros.
            let zeros = piece.iter().take_while(|byte| **byte == 0).count();
            if zeros == 0 {
                *self = Self::default();
            }
            return (zeros, 0);
        };
        // The crate waits for ten bytes before it looks at the first.
        let first = &piece[..piece.len().min(self.magic.len())];
        let Some(magic) = self.magic.strip_prefix(first) else {
            self.fault = Some(damaged("it has no gzip header"));
            return (first.len(), 0);
        };
        self.magic = magic;
        room.fill(UNWRITTEN);
        member.get_mut().0.extend(piece);
        let result = member.read(room);
        let unread = &mut member.get_mut().0;
        let took = piece.len() - unread.len();
        unread.clear();
        match result {
            Ok(0) => self.member = None,
            Ok(gave) => return (took, gave),
            Err(error) if error.kind() == io::ErrorKind::WouldBlock => {}
            Err(error) => {
                self.fault = Some(damaged(reason(&error)));
                let last = room.iter().rposition(|byte| *byte != UNWRITTEN);
                return (took, last.map_or(0, |last| last + 1));
            }
        }
        (took, 0)
    }
}

/// The bytes of a piece that have not been read yet.
#[derive(Default)]
struct Piece(VecDeque<u8>);

impl Read for Piece {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        self.fill_buf()?;
        self.0.read(into)
    }
}

impl BufRead for Piece {
    fn fill_buf(&mut self) -> io::Result<&[u8]> {
        match self.0.is_empty() {
            true => Err(io::ErrorKind::WouldBlock.into()),
            false => self.0.fill_buf(),
        }
    }

    fn consume(&mut self, bytes: usize) {
        self.0.consume(bytes);
    }
}

/// Explains an error of the crate. Its errors differ only in their texts.
fn reason(error: &io::Error) -> &'static str {
    match error.to_string() {
        text if text.contains("checksum") => "its checksum is wrong",
        text if text.contains("too long") => "its header is too long",
        text if text.contains("header") => "it uses an unknown compression method",
        _ => "its compressed data is invalid",
    }
}

fn damaged(why: &str) -> Error {
    Error::damaged(format!("this is not a gzip file, or it is damaged: {why}"))
}

/// Compresses a file that arrives in pieces.
pub struct Gzip(Box<GzEncoder<Vec<u8>>>);

impl Gzip {
    /// Begins a file by writing its header to `out`. The header has no time, so that the same items
    /// give the same bytes.
    pub fn begin(out: &mut Vec<u8>) -> Self {
        let mut encoder = Box::new(GzEncoder::new(Vec::new(), Compression::new(6)));
        // The first write brings the header, even if it is empty.
        let _empty = encoder.write(&[]).expect("memory suffices");
        out.append(encoder.get_mut());
        Self(encoder)
    }

    pub fn pack(&mut self, bytes: &[u8], out: &mut Vec<u8>) {
        self.0.write_all(bytes).expect("memory suffices");
        out.append(self.0.get_mut());
    }

    pub fn end(self, out: &mut Vec<u8>) {
        out.extend(self.0.finish().expect("memory suffices"));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn packed(text: &[u8]) -> Vec<u8> {
        let mut out = Vec::new();
        let mut gzip = Gzip::begin(&mut out);
        text.chunks(7).for_each(|part| gzip.pack(part, &mut out));
        gzip.end(&mut out);
        out
    }

    /// Decompresses a file in pieces of `step` bytes, into a buffer of `room` bytes.
    fn unpacked(file: &[u8], step: usize, room: usize) -> Result<Vec<u8>> {
        let (mut gunzip, mut text, mut out) = (Gunzip::default(), Vec::new(), vec![0; room]);
        for mut piece in file.chunks(step) {
            loop {
                let (took, made) = gunzip.unpack(piece, &mut out)?;
                text.extend_from_slice(&out[..made]);
                piece = &piece[took..];
                if piece.is_empty() && made < room {
                    break;
                }
                assert!(took + made > 0 || !piece.is_empty());
            }
        }
        match gunzip.is_complete() {
            true => Ok(text),
            false => Err(damaged("it ends early")),
        }
    }

    #[test]
    fn compressed_bytes_are_decompressed_in_pieces_of_any_size() {
        let text: Vec<u8> = (0..30_000_u32).flat_map(|n| n.to_string().into_bytes()).collect();
        for text in [&text[..], b"", b"x"] {
            let file = packed(text);
            for (step, room) in [(1, 1000), (file.len(), 100), (1000, 65_536), (13, 1)] {
                assert_eq!(unpacked(&file, step, room).as_deref(), Ok(text));
            }
        }
    }

    #[test]
    fn files_of_other_writers_are_read() {
        // `printf hi | gzip -n`, with a name, an extra field, a comment and a checksum put in.
        let plain =
            [31, 139, 8, 0, 0, 0, 0, 0, 0, 3, 203, 200, 4, 0, 172, 42, 147, 216, 2, 0, 0, 0];
        assert_eq!(unpacked(&plain, 3, 9).as_deref(), Ok(&b"hi"[..]));
        let mut full = plain.to_vec();
        full[3] = 0b1_1110;
        full.splice(10..10, *b"\x03\x00abcname\0comment\0\x79\x71");
        assert_eq!(unpacked(&full, 1, 9).as_deref(), Ok(&b"hi"[..]));
        let twice = [&plain[..], &full, &[0, 0, 0]].concat();
        assert_eq!(unpacked(&twice, 5, 9).as_deref(), Ok(&b"hihi"[..]));
    }

    #[test]
    fn damage_is_found() {
        let file = packed(b"some text that is longer than nothing, longer than nothing");
        for at in 0..file.len() {
            let mut damaged = file.clone();
            damaged[at] ^= 0x5A;
            // The time, the level and the system in the header do not matter.
            let matters = !(4..10).contains(&at);
            assert_eq!(unpacked(&damaged, 9, 50).is_err(), matters, "byte {at}");
            assert!(unpacked(&file[..at], 9, 50).is_err(), "cut off at {at}");
        }
    }

    #[test]
    fn each_kind_of_damage_has_its_message() {
        let file = packed(b"some text");
        let with = |at: usize, byte: u8| [&file[..at], &[byte], &file[at + 1..]].concat();
        let endless = [&with(3, 8)[..10], &[b'n'; 70_000]].concat();
        for (file, why) in [
            (with(1, 0), "it has no gzip header"),
            ([&file[..], b"x"].concat(), "it has no gzip header"),
            (with(2, 7), "it uses an unknown compression method"),
            (endless, "its header is too long"),
            (with(10, 0b111), "its compressed data is invalid"),
            (with(file.len() - 1, 1), "its checksum is wrong"),
        ] {
            assert_eq!(unpacked(&file, 9, 50), Err(damaged(why)));
        }
    }

    #[test]
    fn the_bytes_before_damage_are_returned_first() {
        // A block with two bytes as they are, then one of a type that does not exist.
        let file = [&packed(b"")[..10], b"\0\x02\0\xFD\xFFhi\x07 and more"].concat();
        let (mut gunzip, mut out) = (Gunzip::default(), [0; 50]);
        let (took, made) = gunzip.unpack(&file, &mut out).expect("the error comes later");
        assert_eq!(&out[..made], b"hi");
        let error = damaged("its compressed data is invalid");
        assert_eq!(gunzip.unpack(&file[took..], &mut out), Err(error));
    }
}
