//! Converts text to UTF-8, by the crates `encoding_rs` and `chardetng`.
//!
//! A byte order mark names the encoding. Without one, a text that is not UTF-8 gets a [`Guess`], which
//! callers must show: a short text is ambiguous, and `£5` can be guessed as `Ł5`.
//!
//! The tables of both crates are larger than a lesson's code. A caller that must not load them tries
//! [`text_of_utf8`] first.

use std::fmt;
use std::str::FromStr;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::DecoderResult;
use serde::{Deserialize, Serialize};

use crate::line_count::LineCount;
use crate::signature::{HEAD, no_text};
use ringscope_engine::base::{Error, Result};

/// An encoding of the WHATWG's Encoding Standard. It is parsed from any of its labels.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Encoding(&'static encoding_rs::Encoding);

impl Encoding {
    pub const UTF_8: Self = Self(encoding_rs::UTF_8);
}

impl Default for Encoding {
    fn default() -> Self {
        Self::UTF_8
    }
}

impl fmt::Display for Encoding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.0.name())
    }
}

impl FromStr for Encoding {
    type Err = Error;

    fn from_str(label: &str) -> Result<Self> {
        encoding_rs::Encoding::for_label_no_replacement(label.as_bytes()).map(Self).ok_or_else(|| {
            Error::invalid(format!(
                "unknown encoding {label:?}: choose one such as utf-8, utf-16, windows-1252 or shift_jis"
            ))
        })
    }
}

/// An encoding that a text does not name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guess {
    pub encoding: Encoding,
    /// The first value that another encoding may change.
    pub value: String,
    /// The first line that is not UTF-8. One stray byte is enough to cause a guess.
    pub line: u64,
}

impl fmt::Display for Guess {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { encoding, value, line } = self;
        write!(
            f,
            "line {line} is not UTF-8, so the encoding {encoding} is a guess, which gives “{value}”"
        )
    }
}

/// Stands for bytes that are invalid in their encoding. It is invalid in UTF-8, so its row is refused.
const INVALID: u8 = 0xFF;
/// Number of bytes before the first one beyond ASCII that a guess and its value include.
const CONTEXT: usize = 24;

/// Converts a text that arrives in pieces. The sizes of the pieces do not change the result.
#[derive(Default)]
pub struct Decoder {
    /// `None` until the encoding is chosen. ASCII needs none.
    chosen: Option<encoding_rs::Decoder>,
    /// The bytes that wait for that choice, and how many of the first of them are known to be ASCII.
    waiting: (Vec<u8>, usize),
    /// The line on which these bytes begin.
    lines: LineCount,
    pub guess: Option<Guess>,
}

impl Decoder {
    pub fn new(known: Option<Encoding>) -> Self {
        Self { chosen: known.map(|it| it.0.new_decoder()), ..Self::default() }
    }

    pub fn encoding(&self) -> Encoding {
        self.chosen.as_ref().map_or(Encoding::UTF_8, |it| Encoding(it.encoding()))
    }

    /// Appends the text of these bytes to `out`, or keeps some of them for the next call.
    pub fn decode(&mut self, bytes: &[u8], is_last: bool, out: &mut Vec<u8>) {
        if let Some(decoder) = &mut self.chosen {
            return convert(decoder, bytes, is_last, out);
        }
        let (waiting, ascii) = &mut self.waiting;
        waiting.extend_from_slice(bytes);
        *ascii += encoding_rs::Encoding::ascii_valid_up_to(&waiting[*ascii..]);
        let passed = ascii.saturating_sub(CONTEXT);
        self.lines.pass(&waiting[..passed]);
        out.extend(waiting.drain(..passed));
        *ascii -= passed;
        if is_last || waiting.len() > HEAD {
            let (waiting, _) = std::mem::take(&mut self.waiting);
            let sample = &waiting[..waiting.len().min(HEAD)];
            let encoding = self.choose(sample, waiting.len() <= HEAD);
            convert(self.chosen.insert(encoding.new_decoder()), &waiting, is_last, out);
        }
    }

    fn choose(&mut self, sample: &[u8], is_last: bool) -> &'static encoding_rs::Encoding {
        if let Some((marked, _)) = encoding_rs::Encoding::for_bom(sample) {
            return marked;
        }
        let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
        detector.feed(sample, is_last);
        let encoding = detector.guess(None, Utf8Detection::Allow);
        self.lines.pass(&sample[..encoding_rs::Encoding::utf8_valid_up_to(sample)]);
        self.guess = (encoding != encoding_rs::UTF_8).then(|| Guess {
            encoding: Encoding(encoding),
            value: first_beyond_ascii(&encoding.decode_without_bom_handling(sample).0),
            line: self.lines.line,
        });
        encoding
    }
}

fn convert(decoder: &mut encoding_rs::Decoder, mut bytes: &[u8], is_last: bool, out: &mut Vec<u8>) {
    let mut text = [0; 4096];
    loop {
        let (result, read, written) =
            decoder.decode_to_utf8_without_replacement(bytes, &mut text, is_last);
        out.extend_from_slice(&text[..written]);
        bytes = &bytes[read..];
        match result {
            DecoderResult::InputEmpty => return,
            DecoderResult::OutputFull => {}
            DecoderResult::Malformed(..) => out.push(INVALID),
        }
    }
}

/// Returns the start of the first cell, string or line that has a character beyond ASCII.
fn first_beyond_ascii(text: &str) -> String {
    let mut values = text.split(|it: char| it.is_control() || ",;|\"".contains(it));
    let value = values.find(|it| !it.is_ascii()).unwrap_or_default();
    value.trim().chars().take(2 * CONTEXT).collect()
}

/// Returns the text of a whole file, such as a scenario or a lesson. Lines that end with a lone carriage
/// return, as on old Macs, end with a line feed then.
///
/// # Errors
/// If the file is not text. The message names its format, if that is known.
pub fn text_of(bytes: &[u8]) -> Result<(String, Option<Guess>)> {
    if let Some(why) = no_text(bytes) {
        return Err(Error::invalid(why));
    }
    let (mut decoder, mut text) = (Decoder::default(), Vec::new());
    decoder.decode(bytes, true, &mut text);
    let encoding = decoder.encoding();
    let invalid =
        format!("it is not text, or damaged: it has bytes that are invalid in {encoding}");
    Ok((text_of_utf8(&text).ok_or_else(|| Error::invalid(invalid))??, decoder.guess))
}

/// As [`text_of`], but returns `None` unless the file is in UTF-8.
pub fn text_of_utf8(bytes: &[u8]) -> Option<Result<String>> {
    let text = str::from_utf8(bytes).ok()?.trim_start_matches('\u{FEFF}');
    let has_lone = text.contains('\r') && !text.contains('\n');
    let text = if has_lone { text.replace('\r', "\n") } else { text.to_owned() };
    let damage = text.find('\0').map(|at| {
        let line = text[..at].matches('\n').count() + 1;
        format!(
            "it is not text, or UTF-16 without a byte order mark: line {line} has a NUL character"
        )
    });
    Some(no_text(bytes).or(damage).map_or(Ok(text), |why| Err(Error::invalid(why))))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Decodes a text in pieces of several sizes, which must all give the same.
    fn decoded(bytes: &[u8], known: Option<&str>) -> (Vec<u8>, Option<String>) {
        let in_pieces = |size: usize| {
            let mut decoder = Decoder::new(known.map(|it| it.parse().unwrap()));
            let mut text = Vec::new();
            bytes.chunks(size).for_each(|piece| decoder.decode(piece, false, &mut text));
            decoder.decode(&[], true, &mut text);
            (text, decoder.guess.map(|it| format!("{} {} {}", it.encoding, it.value, it.line)))
        };
        let whole = in_pieces(usize::MAX);
        [1, 2, 3, 5, 1000].iter().for_each(|size| assert!(in_pieces(*size) == whole, "{size}"));
        whole
    }

    #[test]
    fn a_guess_names_the_first_value_that_depends_on_it() {
        let late = "id,name\n".to_owned() + &"1,plain\n".repeat(20_000) + "2,Orléans\n3,Zürich\n";
        for (text, guess) in [
            ("id;town\n1;Łódź\n2;Kraków\n3;Wrocław\n4;Gdańsk\n", "windows-1250 Łódź 2"),
            ("id,city\n1,Москва\n2,Новосибирск\n", "windows-1251 Москва 2"),
            ("id,city\n1,東京\n2,さいたま\n3,つくば\n", "Shift_JIS 東京 2"),
            ("{\"city\":\"北京\",\"note\":\"中国的首都\"}", "GBK 北京 1"),
            (&late, "windows-1252 Orléans 20002"),
        ] {
            let encoding: Encoding = guess.split(' ').next().unwrap().parse().unwrap();
            let found = decoded(&encoding.0.encode(text).0, None);
            assert!(found == (text.into(), Some(guess.to_owned())), "{guess}: {:?}", found.1);
        }
    }

    #[test]
    fn a_guess_names_the_line_of_the_first_invalid_byte() {
        for end in ["\n", "\r\n", "\r"] {
            let valid =
                ["id,city", "1,Zürich", "2,Köln", "3,Málaga", "4,Orléans", "5,Land"].join(end);
            let (_, guess) = decoded(&[valid.as_bytes(), b"\x92s End"].concat(), None);
            assert_eq!(guess.as_deref(), Some("windows-1252 ZÃ¼rich 6"), "{end:?}");
        }
    }

    #[test]
    fn utf_8_a_mark_and_a_label_need_no_guess() {
        const TEXT: &str = "Orléans;5 €;😀";
        let utf16 = |unit: fn(u16) -> [u8; 2], mark: &str| -> Vec<u8> {
            format!("{mark}{TEXT}").encode_utf16().flat_map(unit).collect()
        };
        for (bytes, label, text) in [
            (TEXT.into(), None, TEXT),
            (format!("\u{FEFF}{TEXT}").into(), None, TEXT),
            (utf16(u16::to_le_bytes, "\u{FEFF}"), None, TEXT),
            (utf16(u16::to_be_bytes, "\u{FEFF}"), None, TEXT),
            (utf16(u16::to_be_bytes, "\u{FEFF}"), Some("utf-16"), TEXT),
            (utf16(u16::to_le_bytes, ""), Some("UTF-16"), TEXT),
            (b"\xA35".into(), Some("latin1"), "£5"),
            (b"\xA35".into(), Some("cp1250"), "Ł5"),
            (b"".into(), None, ""),
        ] {
            assert_eq!(decoded(&bytes, label), (text.into(), None));
        }
    }

    #[test]
    fn invalid_bytes_stay_invalid() {
        assert_eq!(decoded(b"a\xE9b\n\xC3", Some("utf-8")).0, b"a\xFFb\n\xFF");
    }

    #[test]
    fn scenarios_and_lessons_are_read_from_any_encoding() {
        for (file, text) in [
            (&b"cluster\r\nput T k\r\n"[..], "cluster\r\nput T k\r\n"),
            (b"cluster\rput T k\r", "cluster\nput T k\n"),
            (b"\xEF\xBB\xBFcluster", "cluster"),
            (b"# Z\xFCrich", "# Zürich"),
        ] {
            let (found, guess) = text_of(file).expect(text);
            assert_eq!(found, text);
            assert_eq!(text_of_utf8(file), guess.is_none().then_some(Ok(found)));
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
