//! Character encodings, recognised from the content of a file: UTF-8, UTF-16 and Windows-1252. Of a
//! file that is not text, an error says what it is.
//!
//! Spreadsheets save the same table in any of them. In Excel, "CSV UTF-8" begins with a byte order
//! mark, "CSV (Comma delimited)" has the encoding of Windows, and "Unicode Text" is UTF-16.
//!
//! | first bytes | encoding |
//! |---|---|
//! | `EF BB BF` | UTF-8 |
//! | `FF FE`, or every second byte is 0 | UTF-16, little-endian |
//! | `FE FF`, or the bytes between are 0 | UTF-16, big-endian |
//! | others | UTF-8 if the first characters beyond ASCII are valid in it, otherwise Windows-1252 |
//!
//! Caveat: other encodings of single bytes, such as Windows-1250, look like Windows-1252. Their
//! letters beyond ASCII come out wrong, and so callers show which encoding was recognised.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use ringscope_engine::base::{Error, Result};

/// The encoding of a text file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Encoding {
    #[default]
    Utf8,
    Utf16Le,
    Utf16Be,
    Windows1252,
}

impl fmt::Display for Encoding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            Self::Utf8 => "UTF-8",
            Self::Utf16Le | Self::Utf16Be => "UTF-16",
            Self::Windows1252 => "Windows-1252",
        })
    }
}

impl FromStr for Encoding {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        match text.to_ascii_lowercase().as_str() {
            "utf-8" | "utf8" => Ok(Self::Utf8),
            "utf-16" | "utf16" | "utf-16le" => Ok(Self::Utf16Le),
            "utf-16be" => Ok(Self::Utf16Be),
            "windows-1252" | "cp1252" | "latin1" | "iso-8859-1" => Ok(Self::Windows1252),
            _ => Err(Error::invalid(format!(
                "unknown encoding {text:?}: choose utf-8, utf-16 or windows-1252"
            ))),
        }
    }
}

/// The characters of Windows-1252 from 0x80 to 0x9F. Unused codes stand for control characters. All
/// others are those of Unicode.
const WINDOWS_1252: [char; 32] = [
    '€', '\u{81}', '‚', 'ƒ', '„', '…', '†', '‡', 'ˆ', '‰', 'Š', '‹', 'Œ', '\u{8D}', 'Ž', '\u{8F}',
    '\u{90}', '‘', '’', '“', '”', '•', '–', '—', '˜', '™', 'š', '›', 'œ', '\u{9D}', 'ž', 'Ÿ',
];

/// Converts a text that arrives in pieces to UTF-8.
pub struct Decoder {
    encoding: Encoding,
    /// Whether the encoding is certain. As long as a text without a mark has only ASCII, it could
    /// still be Windows-1252.
    is_certain: bool,
    /// The first bytes of a character whose others are missing.
    held: Vec<u8>,
}

impl Decoder {
    /// Recognises the encoding from the beginning of a text, unless `known` names it. Returns the
    /// length of the byte order mark too.
    pub fn of(head: &[u8], known: Option<Encoding>) -> (Self, usize) {
        let (found, mark) = match head {
            [0xEF, 0xBB, 0xBF, ..] => (Some(Encoding::Utf8), 3),
            [0xFF, 0xFE, ..] => (Some(Encoding::Utf16Le), 2),
            [0xFE, 0xFF, ..] => (Some(Encoding::Utf16Be), 2),
            [1..=255, 0, 1..=255, 0, ..] => (Some(Encoding::Utf16Le), 0),
            [0, 1..=255, 0, 1..=255, ..] => (Some(Encoding::Utf16Be), 0),
            _ => (single_bytes(head), 0),
        };
        // The name UTF-16 leaves the order of the bytes open.
        let known = match (known, found) {
            (Some(Encoding::Utf16Le), Some(Encoding::Utf16Be)) => found,
            _ => known,
        };
        let is_certain = known.or(found).is_some();
        let mark = if known.is_none() || known == found { mark } else { 0 };
        let encoding = known.or(found).unwrap_or_default();
        (Self { encoding, is_certain, held: Vec::new() }, mark)
    }

    pub fn encoding(&self) -> Encoding {
        self.encoding
    }

    /// Appends the text of these bytes to `out`. Bytes that are invalid in UTF-8 stay as they are,
    /// so that only their row is refused.
    pub fn decode(&mut self, bytes: &[u8], out: &mut Vec<u8>) {
        let joined: Vec<u8>;
        let bytes = match self.held.is_empty() {
            true => bytes,
            false => {
                let held = std::mem::take(&mut self.held);
                joined = [&held, bytes].concat();
                &joined
            }
        };
        match self.encoding {
            Encoding::Utf8 if self.is_certain => out.extend_from_slice(bytes),
            Encoding::Utf8 => self.decode_uncertain(bytes, out),
            Encoding::Windows1252 => bytes.iter().for_each(|byte| {
                let c = match byte {
                    0x80..=0x9F => WINDOWS_1252[usize::from(byte - 0x80)],
                    byte => char::from(*byte),
                };
                push(c, out);
            }),
            Encoding::Utf16Le => self.decode_utf16(bytes, u16::from_le_bytes, out),
            Encoding::Utf16Be => self.decode_utf16(bytes, u16::from_be_bytes, out),
        }
    }

    /// Appends the bytes of a character that is not complete at the end of the text. Returns
    /// whether there were any.
    pub fn end(&mut self, out: &mut Vec<u8>) -> bool {
        let held = std::mem::take(&mut self.held);
        // In a text without a mark, they are the last character in Windows-1252.
        match self.encoding {
            Encoding::Utf8 if !self.is_certain && !held.is_empty() => {
                (self.encoding, self.is_certain) = (Encoding::Windows1252, true);
                self.decode(&held, out);
                false
            }
            _ => {
                out.extend_from_slice(&held);
                !held.is_empty()
            }
        }
    }

    /// Decodes a text that has been ASCII so far. Its first character beyond ASCII decides.
    fn decode_uncertain(&mut self, bytes: &[u8], out: &mut Vec<u8>) {
        let ascii = bytes.iter().position(|byte| !byte.is_ascii()).unwrap_or(bytes.len());
        let (plain, rest) = bytes.split_at(ascii);
        out.extend_from_slice(plain);
        let first = &rest[..rest.len().min(4)];
        match std::str::from_utf8(first).map_err(|error| (error.valid_up_to(), error.error_len())) {
            Ok(_) if rest.is_empty() => {}
            Err((0, None)) => self.held.extend_from_slice(rest),
            Err((0, Some(_))) => {
                (self.encoding, self.is_certain) = (Encoding::Windows1252, true);
                self.decode(rest, out);
            }
            _ => {
                self.is_certain = true;
                out.extend_from_slice(rest);
            }
        }
    }

    fn decode_utf16(&mut self, bytes: &[u8], unit: fn([u8; 2]) -> u16, out: &mut Vec<u8>) {
        let mut units: Vec<u16> =
            bytes.chunks_exact(2).map(|pair| unit([pair[0], pair[1]])).collect();
        let is_half = |unit: &u16| (0xD800..0xDC00).contains(unit);
        let whole = units.len() - usize::from(units.last().is_some_and(is_half));
        units.truncate(whole);
        self.held.extend_from_slice(&bytes[2 * whole..]);
        for c in char::decode_utf16(units) {
            push(c.unwrap_or(char::REPLACEMENT_CHARACTER), out);
        }
    }
}

fn push(c: char, out: &mut Vec<u8>) {
    out.extend_from_slice(c.encode_utf8(&mut [0; 4]).as_bytes());
}

/// Returns the encoding of a text without a mark: the one in which more of its characters beyond
/// ASCII are valid. Returns `None` if it has none.
fn single_bytes(head: &[u8]) -> Option<Encoding> {
    let (mut valid, mut invalid) = (0, 0);
    for chunk in head.utf8_chunks() {
        valid += chunk.valid().chars().filter(|c| !c.is_ascii()).count();
        invalid += usize::from(!chunk.invalid().is_empty());
    }
    // The last character may be cut off where the beginning ends.
    let is_cut = std::str::from_utf8(head).is_err_and(|error| error.error_len().is_none());
    match (valid, invalid - usize::from(is_cut)) {
        (0, 0) => None,
        (valid, invalid) if valid >= invalid => Some(Encoding::Utf8),
        _ => Some(Encoding::Windows1252),
    }
}

/// Returns the text of a whole file in UTF-8, such as a scenario or a lesson. Lines that end with a
/// lone carriage return, as on old Macs, end with a line feed then.
///
/// # Errors
/// If the file is not text. The message names its format, if that is known.
pub fn text_of(bytes: &[u8]) -> Result<String> {
    if let Some(why) = crate::encoding::no_text(bytes) {
        return Err(Error::invalid(why));
    }
    let (mut decoder, mark) = Decoder::of(bytes, None);
    let mut text = Vec::with_capacity(bytes.len());
    decoder.decode(&bytes[mark..], &mut text);
    let is_cut = decoder.end(&mut text);
    let text = String::from_utf8(text).ok().filter(|_| !is_cut).ok_or_else(|| {
        let encoding = decoder.encoding();
        Error::invalid(format!(
            "it is not text, or damaged: it has bytes that are invalid in {encoding}"
        ))
    })?;
    let has_lone = text.contains('\r') && !text.contains('\n');
    let text = if has_lone { text.replace('\r', "\n") } else { text };
    match text.find('\0') {
        None => Ok(text),
        Some(at) => Err(Error::invalid(format!(
            "it is not text, or damaged: line {} has a NUL character",
            text[..at].matches('\n').count() + 1
        ))),
    }
}

/// Number of bytes from which a file is recognised. Callers pass at least as many, or the whole
/// file.
pub const HEAD: usize = 64 << 10;

/// First bytes of files that are not text, and their formats.
const FORMATS: [(&[u8], &str); 21] = [
    (
        b"RINGRUN",
        "the recording of a run: open it by ringscope play FILE, or drop it onto the page",
    ),
    (
        b"RINGSCOP",
        "a snapshot of a cluster: open it by ringscope play FILE, or drop it onto the page",
    ),
    (b"PK\x03\x04", "a zip archive: unpack it, and open the files in it"),
    (b"PK\x05\x06", "an empty zip archive"),
    (b"\xD0\xCF\x11\xE0", "an old Excel workbook (.xls): save it as CSV UTF-8"),
    (b"%PDF", "a PDF document: export the table as CSV"),
    (b"\x89PNG", "a picture"),
    (b"GIF8", "a picture"),
    (b"\xFF\xD8\xFF", "a picture"),
    (b"PAR1", "a Parquet file: export the table as CSV or JSON"),
    (b"ORC", "an ORC file: export the table as CSV or JSON"),
    (b"Obj\x01", "an Avro file: export the table as CSV or JSON"),
    (b"SQLite format 3\0", "a SQLite database: export the table as CSV"),
    // Files of items are unpacked before this list is used.
    (b"\x1F\x8B", "compressed with gzip: unpack it first"),
    (b"\x28\xB5\x2F\xFD", "compressed with Zstandard: unpack it first"),
    (b"BZh", "compressed with bzip2: unpack it first"),
    (b"\xFD7zXZ\0", "compressed with xz: unpack it first"),
    (b"7z\xBC\xAF\x27\x1C", "a 7-Zip archive: unpack it first"),
    (b"Rar!", "a RAR archive: unpack it first"),
    (b"$ion_1_0", "Amazon Ion, which is not read here: export the table as DynamoDB JSON"),
    (b"\xE0\x01\x00\xEA", "Amazon Ion, which is not read here: export the table as DynamoDB JSON"),
];

/// Names in a zip archive by which documents of office programs are recognised.
const ARCHIVES: [(&[u8], &str); 4] = [
    (b"xl/", "an Excel workbook (.xlsx): save it as CSV UTF-8"),
    (b"word/", "a Word document: save it as plain text"),
    (b"opendocument.spreadsheet", "an OpenDocument spreadsheet: save it as CSV"),
    (b"Index/Document.iwa", "a document of Numbers: export it as CSV"),
];

/// Says what a file is instead of text, if that is known.
pub fn no_text(head: &[u8]) -> Option<String> {
    let (magic, what) = FORMATS.into_iter().find(|(magic, _)| head.starts_with(magic))?;
    let head = &head[..head.len().min(HEAD)];
    // The first column of a table may be called ORCID. Only a binary file has zero bytes.
    if matches!(magic, b"ORC" | b"PAR1" | b"RINGSCOP") && !head.contains(&0) {
        return None;
    }
    let has = |name: &[u8]| head.windows(name.len()).any(|part| part == name);
    let archive = ARCHIVES.into_iter().find(|(name, _)| head.starts_with(b"PK") && has(name));
    Some(format!("this is {}", archive.map_or(what, |(_, what)| what)))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Decodes a text in pieces of several sizes, which must all give the same.
    fn decoded(bytes: &[u8]) -> (Encoding, String) {
        let in_pieces = |size: usize| {
            let (mut decoder, mark) = Decoder::of(bytes, None);
            let mut text = Vec::new();
            bytes[mark..].chunks(size).for_each(|piece| decoder.decode(piece, &mut text));
            decoder.end(&mut text);
            (decoder.encoding(), String::from_utf8(text).expect("it is UTF-8 now"))
        };
        let whole = in_pieces(usize::MAX);
        (1..6).for_each(|size| assert_eq!(in_pieces(size), whole, "in pieces of {size}"));
        whole
    }

    #[test]
    fn encodings_are_recognised() {
        const TEXT: &str = "Orléans;5 €;😀";
        let utf16 = |unit: fn(u16) -> [u8; 2], mark: &[u8], text: &str| -> Vec<u8> {
            mark.iter().copied().chain(text.encode_utf16().flat_map(unit)).collect()
        };
        let (little, big) = (u16::to_le_bytes, u16::to_be_bytes);
        for (bytes, encoding, text) in [
            (TEXT.as_bytes().to_vec(), Encoding::Utf8, TEXT),
            ([b"\xEF\xBB\xBF", TEXT.as_bytes()].concat(), Encoding::Utf8, TEXT),
            (utf16(little, b"\xFF\xFE", TEXT), Encoding::Utf16Le, TEXT),
            (utf16(big, b"\xFE\xFF", TEXT), Encoding::Utf16Be, TEXT),
            (utf16(little, b"", TEXT), Encoding::Utf16Le, TEXT),
            (utf16(big, b"", TEXT), Encoding::Utf16Be, TEXT),
            (b"Orl\xE9ans;5 \x80".to_vec(), Encoding::Windows1252, "Orléans;5 €"),
            (b"caf\xE9".to_vec(), Encoding::Windows1252, "café"),
            (b"plain".to_vec(), Encoding::Utf8, "plain"),
            (b"".to_vec(), Encoding::Utf8, ""),
        ] {
            assert_eq!(decoded(&bytes), (encoding, text.to_owned()));
        }
        // A user who chooses UTF-16 need not know the order of the bytes.
        let (decoder, mark) = Decoder::of(b"\xFE\xFF\0a", Some(Encoding::Utf16Le));
        assert_eq!((decoder.encoding(), mark), (Encoding::Utf16Be, 2));
    }

    #[test]
    fn one_damaged_character_does_not_change_the_encoding() {
        let (decoder, _) = Decoder::of(b"\xFF Z\xC3\xBCrich, Orl\xC3\xA9ans", None);
        assert_eq!(decoder.encoding(), Encoding::Utf8);
    }

    #[test]
    fn scenarios_and_lessons_are_read_from_any_encoding() {
        for (file, text) in [
            (&b"cluster\r\nput T k\r\n"[..], "cluster\r\nput T k\r\n"),
            (b"cluster\rput T k\r", "cluster\nput T k\n"),
            (b"\xEF\xBB\xBFcluster", "cluster"),
            (b"# Z\xFCrich", "# Zürich"),
        ] {
            assert_eq!(text_of(file).expect(text), text);
        }
        for (file, complaint) in [
            (&b"\xFF\xFE\0"[..], "invalid in UTF-16"),
            (b"PK\x03\x04 and more", "a zip archive"),
            (b"\x1F\x8B\x08\0", "compressed with gzip"),
            (b"a\nb\0c", "line 2 has a NUL character"),
        ] {
            let error = text_of(file).expect_err(complaint);
            assert!(error.message.contains(complaint), "{error}");
        }
    }
}
