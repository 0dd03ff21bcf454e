//! Runs Node scripts of `tests/e2e` against the built page in a real browser. This process serves
//! the page. The scripts get its address in `RINGSCOPE_URL`, the folder in `RINGSCOPE_DIST` and the
//! browsers in the variables of [`setup::browsers`].

use crate::project::Project;
use crate::server::Server;
use crate::setup;
use anyhow::{Result, bail};
use std::path::Path;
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
