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

#[cfg(test)]
mod tests {
    use super::*;
    use std::{env, fs, process};

    /// The package has only our settings and our build script, which warns when it should build the page and cannot.
    #[test]
    fn an_installation_does_not_reuse_the_result_of_a_build_without_the_page() {
        let folder = env::temp_dir().join(format!("ringscope-install-{}", process::id()));
        let root = folder.join("clone");
        let project = Project { cache: folder.clone(), packages: folder.clone(), root };
        ["src", ".cargo"].iter().for_each(|it| empty(&project.at(it)).unwrap());
        for (name, text) in [
            ("Cargo.toml", "[package]\nname = \"program\"\nedition = \"2024\""),
            ("build.rs", include_str!("../../build.rs")),
            (".cargo/config.toml", include_str!("../../.cargo/config.toml")),
            ("src/main.rs", "fn main() {}"),
        ] {
            write(&project.at(name), text).unwrap();
        }
        for git in ["init -q", "add .", "-c user.name=a -c user.email=a@example.org commit -qm a"] {
            prepare(project.command("git").args(git.split(' '))).unwrap();
        }
        let has_warned = |arguments: &[&str]| {
            let mut cargo = project.cargo(arguments);
            cargo.env("CARGO_TARGET_DIR", folder.join("target"));
            let output = cargo.env("CARGO_HOME", folder.join("home")).output().unwrap();
            assert!(output.status.success(), "{output:?}");
            String::from_utf8_lossy(&output.stderr).contains("will have no page")
        };
        assert!(!has_warned(&["build", "--release"]));
        assert!(has_warned(&["install", "--git", &format!("file://{}", project.root.display())]));
        fs::remove_dir_all(folder).unwrap();
    }
}
