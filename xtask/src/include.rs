//! `cargo xtask include FOLDER`: builds the page that the program contains, `ringscope.html`.
//!
//! `build.rs` runs this, also on machines that only install the program. So it needs no tool but cargo,
//! and writes only to `FOLDER` and beside it. If npm is there, the page also gets what comes from its
//! packages: Build, the code editor, the AWS SDK and the manual's search.
//! The page is compiled as for `cargo xtask play`, and
//! is not made small: it is served on the machine that built it.

use crate::hosts::{read_text, write};
use crate::page;
use crate::project::{Project, copy, empty, prepare};
use anyhow::{Context, Result};
use serde_json::{Value, json};
use std::path::Path;

/// The packages that go into the page, and the bundler. The others are for tests and releases.
const PACKAGES: [&str; 7] = [
    "@aws-sdk/client-dynamodb",
    "@aws-sdk/lib-dynamodb",
    "esbuild",
    "minisearch",
    "prism-code-editor",
    "quickjs-wasi",
    "xz-decompress",
];

pub fn run(project: &Project, folder: &Path) -> Result<()> {
    let folder = &std::path::absolute(folder)?;
    empty(folder)?;
    match with_packages(project, &folder.with_extension("npm")) {
        Ok(project) => page::build_included(&project, true, folder),
        Err(error) => {
            eprintln!("Build and Code will not run, because they need npm's packages: {error:#}");
            page::build_included(project, false, folder)
        }
    }
}

/// Installs the packages into a folder, in the versions of the lock file.
fn with_packages(project: &Project, folder: &Path) -> Result<Project> {
    let mut manifest: Value = serde_json::from_str(&read_text(&project.at("package.json"))?)?;
    let wanted =
        manifest["devDependencies"].as_object_mut().context("package.json has no packages")?;
    wanted.retain(|name, _| PACKAGES.contains(&name.as_str()));
    empty(folder)?;
    write(&folder.join("package.json"), &json!({ "dependencies": wanted }).to_string())?;
    copy(&project.at("package-lock.json"), &folder.join("package-lock.json"))?;
    let mut npm = project.command("npm");
    npm.args(["install", "--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error"]);
    prepare(npm.current_dir(folder))?;
    Ok(Project { packages: folder.join("node_modules"), ..project.clone() })
}
