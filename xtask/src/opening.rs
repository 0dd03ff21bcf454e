//! `cargo xtask opening`: regenerates the messages and pictures that the page shows until the
//! engine has loaded. The tests that compare them with the real engine also write them; see
//! `crates/page/src/session/opening.rs`.

use crate::page::Build;
use crate::project::{Project, run as run_command};
use crate::{e2e, page, setup};
use anyhow::Result;

pub fn run(project: &Project) -> Result<()> {
    setup::for_chromium(project, Build::Release)?;
    let mut messages = project.cargo(["test", "--quiet", "--test", "native", "opening"]);
    run_command(messages.env("UPDATE_GOLDENFILES", "1"))?;
    let dist = page::build(project, Build::Release)?;
    let mut pictures = e2e::node(project, &dist)?;
    pictures.args(["--test", "--test-name-pattern=stored picture", "tests/e2e/opening.test.mjs"]);
    run_command(pictures.env("UPDATE_GOLDENFILES", "1"))?;
    println!("www/opening is up to date: check the page, then commit it");
    Ok(())
}
