//! `cargo xtask publish FOLDER`: copies the page into a folder that a web server serves, as the
//! latest version. The first time that a version is published, it also gets a folder of its own
//! name, which never changes afterwards.
//!
//! ```text
//!   FOLDER/index.html …            the newest
//!   FOLDER/v0.1.0/index.html …     for course pages, which must not change in the middle of a term
//! ```

use crate::page::Build;
use crate::project::{Project, copy, empty};
use crate::{page, setup};
use anyhow::{Context, Result};
use std::fs;
use std::path::Path;

pub fn run(project: &Project, site: &Path) -> Result<()> {
    let version = project.version()?;
    setup::for_page(project, Build::Release)?;
    let dist = page::build_all(project)?;
    let kept = site.join(format!("v{version}"));
    match put(&dist, site, &kept)? {
        true => println!("Latest version: {}. Permanent copy: {}", site.display(), kept.display()),
        false => println!(
            "Latest version: {}. The permanent copy {} already existed and was not changed: to \
             publish another one, change the version in Cargo.toml.",
            site.display(),
            kept.display()
        ),
    }
    Ok(())
}

/// Copies the build into `site`, and into `kept` unless that exists already. Returns whether it was
/// new.
fn put(dist: &Path, site: &Path, kept: &Path) -> Result<bool> {
    let is_new = !kept.exists();
    if is_new {
        // First under another name, so that an interrupted copy does not remain as a published
        // version.
        let unfinished = site.join("unfinished");
        empty(&unfinished)?;
        copy(dist, &unfinished)?;
        fs::rename(&unfinished, kept).with_context(|| format!("making {kept:?}"))?;
    }
    copy(dist, site)?;
    Ok(is_new)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_version_stays_as_it_was_published_first() {
        let root = std::env::temp_dir().join(format!("ringscope-publish-{}", std::process::id()));
        let (dist, site) = (root.join("dist"), root.join("site"));
        fs::create_dir_all(dist.join("data")).unwrap();
        let write = |text: &str| fs::write(dist.join("data/page"), text).unwrap();
        let read = |file: &str| fs::read_to_string(site.join(file)).unwrap();
        write("one");
        assert!(put(&dist, &site, &site.join("v0.1.0")).unwrap());
        write("two");
        assert!(!put(&dist, &site, &site.join("v0.1.0")).unwrap());
        assert!(put(&dist, &site, &site.join("v0.2.0")).unwrap());
        let pages = ["data/page", "v0.1.0/data/page", "v0.2.0/data/page"].map(read);
        assert_eq!(pages, ["two", "one", "two"]);
        fs::remove_dir_all(root).unwrap();
    }
}
