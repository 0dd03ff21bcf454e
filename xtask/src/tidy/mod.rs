//! `cargo xtask tidy`: rules of this repository that no other tool checks.
//!
//! - [`cycles`]: no import cycles between modules.
//! - [`imports`]: the layers of the engine; a module imports only from its left.
//! - [`browser`]: no browser crate in the native dependency tree, or in those of the page's logic.
//! - [`features`]: the tests enable no further feature of a dependency, so they share its build.
//! - [`lengths`]: long files and functions. These are reported, not refused.
//! - [`scale`]: font sizes and spaces in the style sheets are steps of one scale.
//! - [`text`]: the page's texts and their translations in `www/text`, which `cargo xtask text`
//!   updates.
//!
//! The rules read tokens ([`source`]). Those about imports collect the [`paths`] in them and
//! [`resolve`] these. Caveat: code that a macro generates is not seen.

mod browser;
mod cycles;
mod features;
mod imports;
mod lengths;
mod paths;
mod resolve;
mod scale;
mod source;
mod text;

use crate::hosts::{files, read_text};
use crate::project::Project;
use anyhow::{Result, bail};
use source::File;

pub fn run(project: &Project) -> Result<()> {
    let files = read_files(project, &["src", "crates", "xtask", "tests", "benches"])?;
    let mut complaints = Vec::new();
    for of in paths::crates(&files) {
        complaints.extend([cycles::check(&of), imports::check(&of)].concat());
    }
    complaints.extend(browser::check(project, &files));
    complaints.extend(features::check(project)?);
    complaints.extend(text::check(project, &files)?);
    complaints.extend(scale::check(project)?);
    for long in lengths::report(&files) {
        println!("long: {long}");
    }
    for complaint in &complaints {
        eprintln!("{complaint}");
    }
    match complaints.len() {
        0 => {
            println!("tidy: no problems in {} files", files.len());
            Ok(())
        }
        number => bail!("tidy has {number} complaint(s), listed above"),
    }
}

/// `cargo xtask text`: brings the catalogues up to date with the page.
pub fn write_texts(project: &Project) -> Result<()> {
    text::write(project, &read_files(project, &["src", "crates"])?)
}

/// Returns the Rust files below some folders, sorted by path.
fn read_files(project: &Project, folders: &[&str]) -> Result<Vec<File>> {
    let mut sources = Vec::new();
    for folder in folders {
        for file in files(&project.at(folder))? {
            let path = format!("{folder}/{}", file.to_string_lossy().replace('\\', "/"));
            if path.ends_with(".rs") {
                let text = read_text(&project.at(&path))?;
                sources.push((path, text));
            }
        }
    }
    sources.sort();
    source::parse(&sources)
}
