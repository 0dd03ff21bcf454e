//! Recognises files that are not text by their first bytes, so that an error can say what they are.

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
