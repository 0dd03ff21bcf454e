//! Bundles the AWS SDK for JavaScript for the Code panel: one file, `sdk/code.js`, which the page
//! fetches when code is run for the first time. The licences of all packages in it are beside it.
//!
//! `sdk/handler.js` is for pages that bring their own SDK.

use crate::hosts::{read_text, write};
use crate::project::{Project, copy, prepare};
use anyhow::{Context, Result};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

/// Names of licence files in packages.
const LICENCES: [&str; 3] = ["LICENSE", "LICENSE.txt", "LICENSE.md"];

pub fn write_into(project: &Project, folder: &Path) -> Result<()> {
    fs::create_dir_all(folder).with_context(|| format!("making {folder:?}"))?;
    // esbuild's list of the files in the bundle; not published.
    let contents = folder.join("contents.json");
    let option = |name: &str, file: &Path| format!("--{name}={}", file.display());
    let mut esbuild = project.esbuild();
    esbuild.arg("www/sdk/code.js").args(super::STANDALONE);
    esbuild.arg(option("outfile", &folder.join("code.js"))).arg(option("metafile", &contents));
    prepare(&mut esbuild).context("esbuild failed on the AWS SDK")?;
    let packages = packages(&read_text(&contents)?)?;
    fs::remove_file(&contents).with_context(|| format!("removing {contents:?}"))?;
    write(&folder.join("LICENCES.txt"), &licences(project, &packages)?)?;
    copy(&project.at("www/sdk/handler.js"), &folder.join("handler.js"))
}

/// Returns the folders of all packages in a bundle, from esbuild's list of its files.
fn packages(contents: &str) -> Result<BTreeSet<String>> {
    let contents: Value = serde_json::from_str(contents)?;
    let files = contents["inputs"].as_object().context("esbuild names no files")?;
    Ok(files.keys().filter_map(|file| package(file)).collect())
}

fn package(file: &str) -> Option<String> {
    let name = file.rfind("node_modules/")? + "node_modules/".len();
    let parts = if file[name..].starts_with('@') { 2 } else { 1 };
    let (end, _) = file[name..].match_indices('/').nth(parts - 1)?;
    Some(file[..name + end].to_owned())
}

/// Returns the text of each licence once, below the names of the packages that have it.
fn licences(project: &Project, packages: &BTreeSet<String>) -> Result<String> {
    let mut holders: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for package in packages {
        let folder = project.at(package);
        let file = LICENCES.map(|name| folder.join(name)).into_iter().find(|file| file.is_file());
        let file = file.with_context(|| format!("{package} has no licence file"))?;
        let about: Value = serde_json::from_str(&read_text(&folder.join("package.json"))?)?;
        let word = |name: &str| about[name].as_str().unwrap_or_default().to_owned();
        let name = format!("{} {} ({})", word("name"), word("version"), word("license"));
        holders.entry(read_text(&file)?.trim().to_owned()).or_default().push(name);
    }
    let texts = holders.iter().map(|(text, names)| format!("{}\n\n{text}\n", names.join("\n")));
    let line = format!("\n{}\n\n", "=".repeat(78));
    Ok(format!("Packages in code.js, and their licences.\n{line}")
        + &texts.collect::<Vec<_>>().join(&line))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn packages_are_found_by_the_paths_of_their_files() {
        let contents = r#"{"inputs": {
            "www/sdk/code.js": {},
            "node_modules/@aws-sdk/core/dist-es/index.js": {},
            "node_modules/@aws-sdk/core/dist-es/other.js": {},
            "node_modules/a/node_modules/b/c/d.js": {}
        }}"#;
        let expected = ["node_modules/@aws-sdk/core", "node_modules/a/node_modules/b"];
        assert!(packages(contents).unwrap().iter().eq(expected));
    }
}
