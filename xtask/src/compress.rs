//! Compresses with gzip, at two speeds, and with xz.

use crate::project::{Project, prepare};
use anyhow::Result;
use flate2::Compression;
use flate2::write::GzEncoder;
use std::io::Write;
use std::path::Path;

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

/// Writes `NAME.xz` beside each of these files of a folder, by the program in `xtask/xz`.
pub fn xz(project: &Project, folder: &Path, names: &[String]) -> Result<()> {
    let mut cargo = project.cargo(["run", "--quiet", "--profile=quick", "--package=xtask-xz"]);
    prepare(cargo.args(names.iter().map(|name| folder.join(name))))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_gets_smaller() {
        let bytes = "the quick brown fox ".repeat(100).into_bytes();
        for compress in [fast_gzip, gzip] {
            assert!(compress(&bytes).unwrap().len() < 100);
        }
    }
}
