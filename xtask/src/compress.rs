//! Compresses with gzip, at two speeds, and with xz.

use anyhow::Result;
use flate2::Compression;
use flate2::write::GzEncoder;
use lzma_rust2::{CheckType, XzOptions, XzWriter};
use std::io::Write;

/// For files that stay on this machine.
pub fn fast_gzip(bytes: &[u8]) -> Result<Vec<u8>> {
    at_level(bytes, Compression::fast())
}

/// At the strongest level that web hosts use.
pub fn gzip(bytes: &[u8]) -> Result<Vec<u8>> {
    at_level(bytes, Compression::best())
}

fn at_level(bytes: &[u8], level: Compression) -> Result<Vec<u8>> {
    let mut encoder = GzEncoder::new(Vec::new(), level);
    encoder.write_all(bytes)?;
    Ok(encoder.finish()?)
}

/// For the engine's files, which the page decompresses itself.
pub fn xz(bytes: &[u8]) -> Result<Vec<u8>> {
    let mut options = XzOptions::with_preset(6);
    options.check_type = CheckType::Crc32;
    // The browser allocates the whole dictionary, so it is no larger than the file needs.
    options.lzma_options.dict_size = u32::try_from(bytes.len())?.max(4_096);
    // Instructions of wasm are not aligned, so the position of a byte predicts nothing.
    (options.lzma_options.pb, options.lzma_options.lc) = (0, 4);
    let mut encoder = XzWriter::new(Vec::new(), options)?;
    encoder.write_all(bytes)?;
    Ok(encoder.finish()?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn xz_finds_repetitions_that_are_too_far_apart_for_gzip() {
        let bytes =
            (0..20_000).map(|number| number.to_string()).collect::<String>().repeat(4).into_bytes();
        assert!(xz(&bytes).unwrap().len() * 3 < gzip(&bytes).unwrap().len());
    }

    #[test]
    fn text_gets_smaller() {
        let bytes = "the quick brown fox ".repeat(100).into_bytes();
        for compress in [fast_gzip, gzip] {
            assert!(compress(&bytes).unwrap().len() < 100);
        }
    }
}
