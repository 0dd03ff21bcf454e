//! `cargo xtask dist`: builds the static files, and prints their sizes as they are sent.
//!
//! Hosts compress with gzip or brotli. The sizes are those of gzip's strongest level, and of
//! brotli's level 5 of 11: its strongest level would take minutes.

use crate::compress::gzip;
use crate::page::Build;
use crate::project::{Project, output};
use crate::{hosts, page, setup, table};
use anyhow::Result;
use std::path::{Path, PathBuf};

/// Builds the files and prints their sizes. With `single_file`, only the page in one file is
/// needed, and the JavaScript API is not built.
pub fn run(project: &Project, single_file: bool) -> Result<()> {
    setup::for_page(project, Build::Release)?;
    let (folder, files) = if single_file {
        (page::build(project, Build::Release)?, vec![hosts::SINGLE_FILE.into()])
    } else {
        let folder = page::build_all(project)?;
        let files = hosts::files(&folder)?;
        (folder, files)
    };
    print!("\n{}", sizes(project, &folder, &files)?);
    Ok(())
}

/// Builds the page of `cargo xtask play`.
pub fn quick(project: &Project) -> Result<()> {
    setup::for_page(project, Build::Quick)?;
    println!("The page is in {}", page::build(project, Build::Quick)?.display());
    Ok(())
}

/// Prints the size of each file after brotli, which Node has built in.
const BROTLI: &str = "const params = { [zlib.constants.BROTLI_PARAM_QUALITY]: 5 }; \
                      for (const file of process.argv.slice(1)) \
                      console.log(zlib.brotliCompressSync(fs.readFileSync(file), { params }).length)";

fn sizes(project: &Project, folder: &Path, files: &[PathBuf]) -> Result<String> {
    let row = |name: &str, size: [usize; 3]| {
        std::iter::once(name.to_owned()).chain(size.map(with_thousands)).collect::<Vec<_>>()
    };
    let mut rows = vec![["file", "raw", "gzip", "brotli"].map(str::to_owned).to_vec()];
    let mut total = [0; 3];
    let brotli =
        output(project.command("node").current_dir(folder).args(["-e", BROTLI]).args(files))?;
    for (file, brotli) in files.iter().zip(brotli.lines()) {
        let bytes = hosts::read(&folder.join(file))?;
        let size = [bytes.len(), gzip(&bytes)?.len(), brotli.parse()?];
        // Files that repeat the contents of others: a browser never loads both.
        let is_packed_too = files.contains(&PathBuf::from(format!("{}.xz", file.display())));
        if file != Path::new(hosts::SINGLE_FILE) && !is_packed_too {
            total.iter_mut().zip(size).for_each(|(sum, bytes)| *sum += bytes);
        }
        rows.push(row(&file.to_string_lossy(), size));
    }
    if files.len() > 1 {
        rows.push(row("total of the others", total));
    }
    Ok(table::render(&rows))
}

/// Formats `1234567` as `1,234,567`.
pub fn with_thousands(number: usize) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn thousands_are_set_apart() {
        let cases = [(0, "0"), (999, "999"), (1000, "1,000"), (1234567, "1,234,567")];
        for (number, text) in cases {
            assert_eq!(with_thousands(number), text);
        }
    }
}
