//! Writes `FILE.xz` beside each file that its arguments name. Many hosts do not compress wasm, or not
//! well, so the published page decompresses these copies itself.
//!
//! This is a program of its own because it has to be optimised, and `cargo xtask play` does not need it.

use lzma_rust2::{CheckType, XzOptions, XzWriter};
use std::io::{self, Write};
use std::{env, fs, thread};

fn main() -> io::Result<()> {
    let pack = |file: String| fs::write(format!("{file}.xz"), xz(&fs::read(&file)?)?);
    let threads: Vec<_> = env::args().skip(1).map(|it| thread::spawn(move || pack(it))).collect();
    threads.into_iter().try_for_each(|it| it.join().expect("compressing does not panic"))
}

fn xz(bytes: &[u8]) -> io::Result<Vec<u8>> {
    let mut options = XzOptions::with_preset(6);
    options.check_type = CheckType::Crc32;
    // The browser allocates the whole dictionary, so it is no larger than the file needs.
    let length = u32::try_from(bytes.len()).map_err(io::Error::other)?;
    options.lzma_options.dict_size = length.max(4_096);
    // Instructions of wasm are not aligned, so the position of a byte predicts nothing.
    (options.lzma_options.pb, options.lzma_options.lc) = (0, 4);
    let mut encoder = XzWriter::new(Vec::new(), options)?;
    encoder.write_all(bytes)?;
    encoder.finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn repetitions_are_found_that_are_too_far_apart_for_gzip() {
        let once = (0..20_000).map(|number| number.to_string()).collect::<String>();
        let size = |times| xz(once.repeat(times).as_bytes()).unwrap().len();
        assert!(size(4) * 3 < size(1) * 4);
    }
}
