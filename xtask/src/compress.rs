//! Compresses with gzip, at three speeds.

use anyhow::{Context, Result};
use flate2::Compression;
use flate2::write::GzEncoder;
use std::io::Write;
use std::num::NonZeroU64;
use zopfli::{Format, Options};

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

/// Like [`gzip`], but saves another 5% and takes seconds. For files that are stored compressed.
pub fn small_gzip(bytes: &[u8]) -> Result<Vec<u8>> {
    let iterations = NonZeroU64::new(5).context("no iterations")?;
    let options = Options { iteration_count: iterations, ..Options::default() };
    let mut compressed = Vec::new();
    zopfli::compress(options, Format::Gzip, bytes, &mut compressed)?;
    Ok(compressed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_gets_smaller() {
        let bytes = "the quick brown fox ".repeat(100).into_bytes();
        for compress in [fast_gzip, gzip, small_gzip] {
            assert!(compress(&bytes).unwrap().len() < 100);
        }
    }
}
