//! Builds the program `ringscope` for the tasks that start it.

use crate::project::{Project, run};
use anyhow::Result;
use std::env::consts::EXE_EXTENSION;
use std::path::PathBuf;

/// Returns the path of the program in the folder of a profile, such as `debug`.
fn path(project: &Project, profile: &str) -> Result<PathBuf> {
    Ok(project.target()?.join(profile).join("ringscope").with_extension(EXE_EXTENSION))
}

/// Builds the program as `cargo test` does, and returns its path.
pub fn built(project: &Project) -> Result<PathBuf> {
    run(&mut project.cargo(["build", "--bin=ringscope"]))?;
    path(project, "debug")
}

pub fn optimised(project: &Project, profile: &str) -> Result<PathBuf> {
    run(&mut project.cargo(["build", "--package=ringscope", "--profile", profile]))?;
    path(project, profile)
}
