//! Finishes the built page, so that it works on any host, in any frame, and as a single file.
//!
//! | module | what it does |
//! |---|---|
//! | [`version`] | names the build's version in the page, and in the files that it fetches later |
//! | [`offline`] | writes the service worker, which needs the build's version and files |
//! | [`single`] | writes the page in one file, `ringscope.html` |
//! | [`markup`] | finds and replaces HTML elements |

pub mod markup;
mod offline;
mod single;
mod version;

use crate::project::Project;
use anyhow::{Context, Result};
use std::hash::{DefaultHasher, Hasher};
use std::path::{Path, PathBuf};
use std::{env, fs};

pub use offline::remove_worker;
pub use single::NAME as SINGLE_FILE;

/// The picture that chats show with a link to the page.
pub const PREVIEW: &str = "preview.png";
/// The typeface, beside the page. Style sheets name it so, wherever their sources are.
pub const TYPEFACE: &str = "figtree.woff2";

/// Adds the service worker and the page in one file to a folder with the built page.
pub fn finish(project: &Project, folder: &Path) -> Result<()> {
    if let Ok(site) = env::var("RINGSCOPE_SITE") {
        name_preview(folder, site.trim_end_matches('/'))?;
    }
    offline::write_worker(&project.at("www"), folder)?;
    single::write_page(&project.at("www"), folder)
}

/// Gives the picture for links in chats its whole address: Open Graph allows no relative one.
fn name_preview(folder: &Path, site: &str) -> Result<()> {
    for (page, root) in [("index.html", "."), ("essay/index.html", "..")] {
        let (relative, page) = (format!("\"{root}/{PREVIEW}\""), folder.join(page));
        write(&page, &read_text(&page)?.replace(&relative, &format!("\"{site}/{PREVIEW}\"")))?;
    }
    Ok(())
}

/// Returns all files below a folder, relative to it and sorted, except those of macOS's Finder.
pub fn files(folder: &Path) -> Result<Vec<PathBuf>> {
    fn walk(root: &Path, folder: &Path, found: &mut Vec<PathBuf>) -> Result<()> {
        for entry in fs::read_dir(folder).with_context(|| format!("reading {folder:?}"))? {
            let path = entry?.path();
            if path.is_dir() {
                walk(root, &path, found)?;
            } else if !path.ends_with(".DS_Store") {
                found.push(path.strip_prefix(root)?.to_owned());
            }
        }
        Ok(())
    }
    let mut found = Vec::new();
    walk(folder, folder, &mut found)?;
    found.sort();
    Ok(found)
}

/// Returns the page's files, with their names relative to the page and their contents. The
/// JavaScript API and the preview are not part of the page.
fn files_of_page(folder: &Path) -> Result<Vec<(String, Vec<u8>)>> {
    let mut contents = Vec::new();
    for file in files(folder)? {
        let parts: Vec<_> = file.iter().map(|part| part.to_string_lossy()).collect();
        if parts[0] != "api" && parts[0] != PREVIEW {
            contents.push((parts.join("/"), read(&folder.join(&file))?));
        }
    }
    Ok(contents)
}

pub fn read(file: &Path) -> Result<Vec<u8>> {
    fs::read(file).with_context(|| format!("reading {file:?}"))
}

pub fn read_text(file: &Path) -> Result<String> {
    fs::read_to_string(file).with_context(|| format!("reading {file:?}"))
}

pub fn write(file: &Path, text: &str) -> Result<()> {
    fs::write(file, text).with_context(|| format!("writing {file:?}"))
}

/// Returns a hash of some bytes, for use in names: other contents get another name.
pub fn digest<'a>(pieces: impl IntoIterator<Item = &'a [u8]>) -> String {
    let mut hasher = DefaultHasher::new();
    for piece in pieces {
        hasher.write_usize(piece.len());
        hasher.write(piece);
    }
    format!("{:016x}", hasher.finish())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_and_the_essay_get_the_whole_address_of_their_preview() {
        let folder = env::temp_dir().join(format!("ringscope-preview-{}", std::process::id()));
        fs::create_dir_all(folder.join("essay")).unwrap();
        let pages = [
            ("index.html", include_str!("../../../index.html")),
            ("essay/index.html", include_str!("../../../www/essay/index.html")),
        ];
        pages.iter().for_each(|(name, text)| write(&folder.join(name), text).unwrap());
        name_preview(&folder, "https://example.org/a").unwrap();
        for (name, _) in pages {
            let page = read_text(&folder.join(name)).unwrap();
            assert!(page.contains(r#"og:image" content="https://example.org/a/preview.png""#));
        }
        fs::remove_dir_all(folder).unwrap();
    }
}
