//! Compresses as web hosts do, at the strongest level of each format.

use anyhow::{Context, Result};
use flate2::Compression;
use flate2::write::GzEncoder;
use std::io::Write;
use std::num::NonZeroU64;
use zopfli::{Format, Options};

pub fn gzip(bytes: &[u8]) -> Result<Vec<u8>> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(bytes)?;
    Ok(encoder.finish()?)
}

/// Like [`gzip`], but saves another 5% and takes seconds. For files that are stored compressed.
pub fn small_gzip(bytes: &[u8]) -> Result<Vec<u8>> {
    let iterations = NonZeroU64::new(5).context("no iterations")?;
    let options = Options { iteration_count: iterations, ..Options::default() };
    let mut compressed = Vec::new();
    zopfli::compress(options, Format::Gzip, bytes, &mut compressed)?;
    Ok(compressed)
}

pub fn brotli(bytes: &[u8]) -> Result<Vec<u8>> {
    let parameters = brotli::enc::BrotliEncoderParams::default();
    let mut compressed = Vec::new();
    brotli::BrotliCompress(&mut &bytes[..], &mut compressed, &parameters)?;
    Ok(compressed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_gets_smaller() {
        let bytes = "the quick brown fox ".repeat(100).into_bytes();
        for compress in [gzip, small_gzip, brotli] {
            assert!(compress(&bytes).unwrap().len() < 100);
        }
    }
}
