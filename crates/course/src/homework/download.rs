//! The zip file with all submissions of a class. Nothing of it is written to a disk.

use std::io::Read;

use flate2::bufread::DeflateDecoder;
use rawzip::{CompressionMethod, ZipArchive, ZipSliceEntry};

use super::{LARGEST, Sender, damaged, too_large};
use ringscope_engine::base::{Error, Result};
use ringscope_page::text;

/// In bytes, both before and after unpacking.
const LARGEST_ZIP: u64 = 500 << 20;
const MOST_ENTRIES: usize = 10_000;
/// The place of the first entry's name.
const FIRST_NAME: usize = 30;

/// Goes by the name, because documents and workbooks have the format of zip too.
pub fn is_zip(name: &str) -> bool {
    name.to_ascii_lowercase().ends_with(".zip")
}

/// Whether an operating system has added this file to a folder.
pub fn is_hidden(path: &str) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path);
    name.starts_with('.') || ["Thumbs.db", "desktop.ini"].contains(&name)
}

/// Whether a file is Moodle's page for a text field that the student has left empty.
pub fn is_empty_text(path: &str, text: &str) -> bool {
    let is_shown = |piece: &str| {
        let after_tag = piece.split_once('>').map_or(piece, |(_, rest)| rest);
        piece.contains("href") || !after_tag.replace("&nbsp;", "").trim().is_empty()
    };
    path.ends_with("onlinetext.html") && !text.split('<').any(is_shown)
}

/// Whether a file begins as the download of a course system does.
pub fn is_from_course_system(head: &[u8]) -> bool {
    let Some(([b'P', b'K', .., low, high, _, _], rest)) = head.split_first_chunk::<FIRST_NAME>()
    else {
        return false;
    };
    let name = rest.get(..u16::from_le_bytes([*low, *high]).into()).unwrap_or_default();
    Sender::of_path(&String::from_utf8_lossy(name)).is_some()
}

/// # Errors
/// If a zip file of so many bytes should not even be read.
pub fn check_size(bytes: u64) -> Result<()> {
    (bytes <= LARGEST_ZIP).then_some(()).ok_or_else(over_limits)
}

fn over_limits() -> Error {
    Error::refused(text!(
        "a zip file can have up to 10,000 files and 500 MB: unpack it, and open the folder"
    ))
}

/// Passes on the path and the bytes of each file in turn. A damaged one costs only itself.
///
/// # Errors
/// If the list of files is damaged or beyond the limits. No file is passed on then.
pub fn unpack(name: &str, zip: &[u8], take: &mut dyn FnMut(&str, Result<Vec<u8>>)) -> Result<()> {
    let archive = ZipArchive::from_slice(zip).map_err(|_| damaged())?;
    let (mut entries, mut files, mut bytes) = (archive.entries(), Vec::new(), 0_u64);
    while let Some(entry) = entries.next_entry().map_err(|_| damaged())? {
        let path = String::from_utf8_lossy(entry.file_path().as_bytes()).replace('\\', "/");
        if path.ends_with('/') || is_hidden(&path) {
            continue;
        }
        bytes =
            bytes.saturating_add(entry.uncompressed_size_hint().max(entry.compressed_size_hint()));
        if bytes > LARGEST_ZIP || files.len() == MOST_ENTRIES {
            return Err(over_limits());
        }
        files.push((format!("{name}/{path}"), entry));
    }
    if files.is_empty() {
        return Err(Error::invalid(text!("this zip file is empty")));
    }
    for (path, file) in files {
        let (size, method) = (file.uncompressed_size_hint(), file.compression_method());
        let bytes = match archive.get_entry(file.wayfinder()) {
            _ if size > LARGEST => Err(too_large()),
            Err(_) => Err(damaged()),
            Ok(entry) => match (method, file.flags().is_encrypted()) {
                (CompressionMethod::STORE, false) => read(&entry, &mut entry.data(), size),
                (CompressionMethod::DEFLATE, false) => {
                    read(&entry, &mut DeflateDecoder::new(entry.data()), size)
                }
                _ => Err(Error::refused(text!(
                    "this has a password or an unusual compression: unpack the zip file, and open the folder"
                ))),
            },
        };
        take(&path, bytes);
    }
    Ok(())
}

/// Reads no more than the stated size, and compares the checksum.
fn read(entry: &ZipSliceEntry<'_>, content: &mut dyn Read, size: u64) -> Result<Vec<u8>> {
    let mut bytes = Vec::new();
    entry.verifying_reader(content.take(size)).read_to_end(&mut bytes).map_err(|_| damaged())?;
    Ok(bytes)
}
