//! The envelope of a snapshot: header, checksum and compression. It tells a snapshot from other
//! files, and reveals damage.
//!
//! The parent module describes its bytes.

use super::damaged;
use crate::base::{Error, Result};
use crc32c::{crc32c, crc32c_append};

/// The version of the snapshot format that this engine writes.
pub const SNAPSHOT_VERSION: u32 = 4;

const MAGIC: &[u8; 8] = b"RINGSCOP";
/// Position of the length in the file.
const LENGTH: usize = 12;
const SUM_BYTES: usize = 4;
/// A body is at most this many times larger than its file, plus `LITTLE`: so a small file cannot
/// claim much memory.
const MOST_RATIO: usize = 16;
const LITTLE: usize = 64 << 10;
/// Compression level. Higher ones take several times as long, and save a tenth.
const LEVEL: u8 = 1;

/// Returns the size of the largest body that a file of this size may have.
fn most_body(file: usize) -> usize {
    file.saturating_mul(MOST_RATIO).saturating_add(LITTLE)
}

/// Returns the number of bytes of the length field; `None` if the format version is unknown.
fn length_bytes(version: u32) -> Option<usize> {
    match version {
        1 => Some(4),
        2..=SNAPSHOT_VERSION => Some(8),
        _ => None,
    }
}

/// Compresses a body, and puts the header before it.
pub fn seal(body: &[u8]) -> Vec<u8> {
    let claimed = (body.len() as u64).to_le_bytes();
    let header = LENGTH + claimed.len() + SUM_BYTES;
    let mut bytes = vec![0; header];
    bytes.extend_from_slice(&miniz_oxide::deflate::compress_to_vec(body, LEVEL));
    // Zeros at the end keep a body that compresses very well within the allowed ratio.
    let least = body.len().saturating_sub(LITTLE).div_ceil(MOST_RATIO);
    bytes.resize(bytes.len().max(least), 0);
    bytes[..8].copy_from_slice(MAGIC);
    bytes[8..LENGTH].copy_from_slice(&SNAPSHOT_VERSION.to_le_bytes());
    bytes[LENGTH..header - SUM_BYTES].copy_from_slice(&claimed);
    let sum = crc32c_append(crc32c(&bytes[..header - SUM_BYTES]), &bytes[header..]);
    bytes[header - SUM_BYTES..header].copy_from_slice(&sum.to_le_bytes());
    bytes
}

/// Checks the header, and decompresses the body.
///
/// # Errors
/// If the bytes are no snapshot, are damaged, or come from another version of the format.
pub fn unseal(bytes: &[u8]) -> Result<Vec<u8>> {
    unseal_up_to(bytes, usize::MAX)
}

/// Like [`unseal`], but refuses a body of more than `most` bytes before it allocates memory for it.
///
/// # Errors
/// As [`unseal`].
pub fn unseal_up_to(bytes: &[u8], most: usize) -> Result<Vec<u8>> {
    let is_one = bytes.len() >= LENGTH + 4 + SUM_BYTES && bytes.starts_with(MAGIC);
    if !is_one {
        return Err(Error::damaged(
            "this is not a Ringscope snapshot: choose a file that Ringscope exported",
        ));
    }
    let number = |bytes: &[u8]| u32::from_le_bytes(bytes.try_into().expect("four bytes"));
    let version = number(&bytes[8..LENGTH]);
    let Some(length) = length_bytes(version) else {
        return Err(Error::damaged(format!(
            "this snapshot has format version {version}, but this Ringscope reads versions up to \
             {SNAPSHOT_VERSION}: open it with a newer one"
        )));
    };
    let header = LENGTH + length + SUM_BYTES;
    let Some((head, deflated)) = bytes.split_at_checked(header) else {
        return Err(damaged("it is incomplete"));
    };
    let (head, sum) = head.split_at(header - SUM_BYTES);
    if crc32c_append(crc32c(head), deflated) != number(sum) {
        return Err(damaged(
            "its checksum does not match, so some bytes were changed or are missing",
        ));
    }
    let mut claimed = [0; 8];
    claimed[..length].copy_from_slice(&head[LENGTH..]);
    let length = usize::try_from(u64::from_le_bytes(claimed)).unwrap_or(usize::MAX);
    if length > most_body(bytes.len()) {
        return Err(damaged("the size in its header is too large"));
    }
    if length > most {
        return Err(Error::refused(format!(
            "this snapshot has {} MB of data, but at most {} MB can be opened here",
            length >> 20,
            most >> 20
        )));
    }
    let mut body = vec![0; length];
    let inflated = miniz_oxide::inflate::decompress_slice_iter_to_slice(
        &mut body,
        std::iter::once(deflated),
        false,
        true,
    );
    match inflated {
        Ok(written) if written == length => Ok(body),
        _ => Err(damaged("its compressed data are invalid")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bodies_come_out_as_they_went_in() {
        let text = "a text that is said again and again, ".repeat(100);
        for body in [&b""[..], b"x", text.as_bytes(), &vec![0; 3 << 20]] {
            let sealed = seal(body);
            assert!(body.len() <= most_body(sealed.len()));
            assert_eq!(unseal(&sealed).as_deref(), Ok(body));
        }
    }

    #[test]
    fn large_bodies_come_out_unless_the_reader_has_a_limit() {
        // More than a browser opens, and than version 0.1 could read.
        let body = vec![7; 300 << 20];
        let sealed = seal(&body);
        assert!(unseal(&sealed).is_ok_and(|read| read == body));
        let error = unseal_up_to(&sealed, 256 << 20).expect_err("it has a limit");
        assert!(error.message.contains("300 MB of data, but at most 256 MB"), "{error}");
    }

    #[test]
    fn version_2_is_read() {
        let mut sealed = seal(b"as if it were larger");
        sealed[8] = 2;
        let sum = crc32c_append(crc32c(&sealed[..20]), &sealed[24..]);
        sealed[20..24].copy_from_slice(&sum.to_le_bytes());
        assert_eq!(unseal(&sealed).as_deref(), Ok(&b"as if it were larger"[..]));
        assert!((0..sealed.len()).all(|end| unseal(&sealed[..end]).is_err()));
    }
}
