//! Optimises the engine's files with Binaryen, the library of `wasm-opt`: `xtask/optimise.mjs`.

use super::engine_files;
use crate::project::{Project, prepare_without};
use anyhow::{Context, Result};
use std::path::Path;

#[derive(Clone, Copy, Debug)]
pub enum Goal {
    /// For the page, whose bytes a reader waits for.
    Small,
    /// For the JavaScript API, whose speed matters more than its size.
    Fast,
}

/// Optimises all of the engine's wasm files in place.
pub fn engine(project: &Project, folder: &Path, goal: Goal) -> Result<()> {
    let files = engine_files(folder)?.into_iter().filter(|file| file.ends_with(".wasm"));
    let mut node = project.command("node");
    node.arg(project.at("xtask/optimise.mjs")).arg(format!("{goal:?}"));
    node.arg(project.at(&format!("target/optimised/{goal:?}"))).args(files).current_dir(folder);
    // Binaryen warns about the names of labels in each part, and drops them.
    prepare_without("unknown name subsection", &mut node).context("Binaryen failed on the engine")
}
