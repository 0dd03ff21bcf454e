//! Builds the page for Trunk, an alternative to `play` and `dist`: `trunk serve` and `trunk build
//! --release`.
//!
//! Trunk watches the files, serves the page and reloads it, but builds nothing itself: its hook
//! (`Trunk.toml`) starts `cargo xtask trunk`, which writes the same page as `play` and `dist` into
//! the folder that Trunk names.

use crate::hosts::{self, files, read, read_text, write};
use crate::page::{self, Build};
use crate::project::{Project, prepare};
use crate::setup;
use anyhow::{Context, Result, bail};
use std::collections::BTreeMap;
use std::env;
use std::path::{Path, PathBuf};

/// Builds the page for Trunk.
pub fn build(project: &Project) -> Result<()> {
    let variable = |name| {
        env::var_os(name)
            .with_context(|| format!("{name} is not set: start this with `trunk serve`"))
    };
    let folder = PathBuf::from(variable("TRUNK_STAGING_DIR")?);
    let how = match variable("TRUNK_PROFILE")?.to_str() {
        Some("release") => Build::Release,
        _ => Build::Quick,
    };
    setup::for_page(project, how)?;
    // Trunk's own page is needed only for its reload script; the build replaces the file.
    let page = folder.join("index.html");
    let reload = read_text(&page)?;
    let reload = reload_script(&reload);
    match how {
        Build::Release => page::build_all_into(project, how, &folder)?,
        Build::Quick => page::build_into(project, how, &folder)?,
    }
    if let Some(script) = reload {
        hosts::remove_worker(&project.at("www"), &folder)?;
        write(&page, &read_text(&page)?.replace("</body>", &format!("{script}</body>")))?;
    }
    Ok(())
}

/// Returns the script with which `trunk serve` reloads the page. `trunk build` writes none.
fn reload_script(html: &str) -> Option<&str> {
    let (before, after) = html.split_at(html.find("{{__TRUNK_WS_BASE__}}")?);
    let end = after.find("</script>")? + "</script>".len();
    Some(&html[before.rfind("<script")?..before.len() + end])
}

/// Builds the page by `cargo xtask dist` and by Trunk, and fails if any file differs.
pub fn compare(project: &Project) -> Result<()> {
    setup::for_page(project, Build::Release)?;
    setup::trunk(project)?;
    for how in [Build::Quick, Build::Release] {
        let (dist, option): (_, &[&str]) = match how {
            Build::Quick => (page::build(project, how)?, &[]),
            Build::Release => (page::build_all(project)?, &["--release"]),
        };
        let ours = contents(&dist)?;
        prepare(project.command("trunk").arg("build").args(option))?;
        // Trunk leaves its lock file behind, which is no part of the page.
        std::fs::remove_file(dist.join(".trunk-lock"))?;
        let differing = differences(&ours, &contents(&dist)?);
        if !differing.is_empty() {
            bail!("`trunk build` and `cargo xtask dist` differ in {}", differing.join(", "));
        }
        println!("{how:?}: `trunk build` wrote the same {} files", ours.len());
    }
    Ok(())
}

type Contents = BTreeMap<PathBuf, Vec<u8>>;

fn contents(folder: &Path) -> Result<Contents> {
    files(folder)?.into_iter().map(|file| Ok((file.clone(), read(&folder.join(file))?))).collect()
}

/// Returns the names of files that only one side has, or whose contents differ.
fn differences(left: &Contents, right: &Contents) -> Vec<String> {
    let names = left.keys().chain(right.keys().filter(|name| !left.contains_key(*name)));
    let differing = names.filter(|name| left.get(*name) != right.get(*name));
    differing.map(|name| name.to_string_lossy().into_owned()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_reload_script_is_found_among_others() {
        let script = "<script>connect('{{__TRUNK_WS_BASE__}}')</script>";
        let html = format!("<script src=a></script>{script}<script>b</script></body>");
        assert_eq!(reload_script(&html), Some(script));
        assert_eq!(reload_script("<script>b</script></body>"), None);
    }

    #[test]
    fn files_differ_by_name_and_by_contents() {
        let contents = |files: &[(&str, &str)]| -> Contents {
            files.iter().map(|(name, text)| (name.into(), text.as_bytes().to_vec())).collect()
        };
        let left = contents(&[("a", "1"), ("b", "2"), ("c", "3")]);
        let right = contents(&[("a", "1"), ("b", "4"), ("d", "5")]);
        assert_eq!(differences(&left, &right), ["b", "c", "d"]);
        assert!(differences(&left, &left).is_empty());
    }

    /// Changes in an unlisted folder would trigger no build, and Trunk fails if a listed folder
    /// does not exist.
    #[test]
    fn trunk_watches_what_the_page_is_made_of() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap();
        let settings = read_text(&root.join("Trunk.toml")).unwrap();
        for folder in ["src", "crates", "www", "lessons"] {
            let is_watched = settings.contains(&format!("\"{folder}\""));
            assert_eq!(is_watched, root.join(folder).exists(), "{folder} in Trunk.toml");
        }
    }
}
