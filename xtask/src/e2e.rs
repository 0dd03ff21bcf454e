//! Runs Node scripts of `tests/e2e` against the built page in a real browser. This process serves
//! the page. The scripts get its address in `RINGSCOPE_URL`, the folder in `RINGSCOPE_DIST` and the
//! browsers in the variables of [`setup::browsers`].

use crate::hosts::read_text;
use crate::page::Build;
use crate::project::{Project, run as run_command};
use crate::server::Server;
use crate::{page, program, setup};
use anyhow::{Result, bail};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Path of the page on the server. Not the root, so that the tests find addresses that are not
/// relative.
const PREFIX: &str = "/some/course/ringscope/";

/// Serves the built page until this process ends. Returns a Node command that has the page's
/// address and the browsers in its environment.
pub fn node(project: &Project, dist: &Path) -> Result<Command> {
    if !dist.join("index.html").is_file() {
        bail!("no page in {}: build it first by `cargo xtask dist`", dist.display());
    }
    let server = Server::bind(dist, PREFIX, 0)?;
    let mut command = project.command("node");
    command.env("RINGSCOPE_URL", server.address()).env("RINGSCOPE_DIST", dist);
    command.envs(setup::browsers());
    server.serve_beside();
    Ok(command)
}

/// Whether one of these scripts, or one that they import, has a word such as the name of a variable.
pub fn any_mentions(scripts: &[PathBuf], word: &str) -> Result<bool> {
    let (mut left, mut seen) = (scripts.to_vec(), BTreeSet::new());
    while let Some(script) = left.pop() {
        let text = read_text(&script)?;
        if text.split(|it: char| !it.is_alphanumeric() && it != '_').any(|it| it == word) {
            return Ok(true);
        }
        let imports = text.lines().filter_map(|it| it.strip_suffix("\";")?.split_once(" from \""));
        for (_, name) in imports.filter(|(_, name)| name.starts_with('.')) {
            let imported = script.with_file_name(name).canonicalize()?;
            left.extend(seen.insert(imported.clone()).then_some(imported));
        }
    }
    Ok(false)
}

/// `cargo xtask opening`: regenerates the messages and pictures that the page shows until the
/// engine has loaded. The tests that compare them with the real engine also write them; see
/// `crates/page/src/shell/door.rs`.
pub fn opening(project: &Project) -> Result<()> {
    setup::for_chromium(project, Build::Release)?;
    let mut messages = project.cargo(["test", "--quiet", "--test", "native", "opening"]);
    run_command(messages.env("UPDATE_GOLDENFILES", "1"))?;
    let dist = page::build(project, Build::Release)?;
    let mut pictures = node(project, &dist)?;
    pictures.args(["--test", "--test-name-pattern=stored picture", "tests/e2e/opening.test.mjs"]);
    run_command(pictures.env("UPDATE_GOLDENFILES", "1"))?;
    println!("www/opening is up to date: check the page, then commit it");
    Ok(())
}

/// `cargo xtask shots`: pictures of named states of the page, to look at before calling a screen
/// done. The states and how to reach them are in `tests/e2e/shots.mjs`. `shots manual` replaces the
/// pictures in `docs`, by `tests/e2e/pictures.mjs`.
pub fn shots(project: &Project, states: &[String]) -> Result<()> {
    setup::for_chromium(project, Build::Release)?;
    let mut script = node(project, &page::build(project, Build::Release)?)?;
    if let Some((_, names)) = states.split_first().filter(|(first, _)| *first == "manual") {
        script.env("RINGSCOPE", program::built(project)?).env("PYTHON", setup::python(project)?);
        script.arg("tests/e2e/pictures.mjs").arg(project.at("docs")).args(names);
    } else {
        let folder = project.at("target/shots");
        fs::create_dir_all(&folder)?;
        script.arg("tests/e2e/shots.mjs").arg(&folder).args(states);
    }
    run_command(&mut script)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_some_tests_need_the_native_program() {
        let needs_it = |name| {
            let file = format!("{}/../tests/e2e/{name}.test.mjs", env!("CARGO_MANIFEST_DIR"));
            any_mentions(&[file.into()], "RINGSCOPE").unwrap()
        };
        assert_eq!(
            ["homework", "attack", "live", "items"].map(needs_it),
            [true, true, true, false]
        );
    }
}
