//! Builds everything that is published: the page, and the JavaScript API in `api/`.
//!
//! ```text
//!   cargo ──▶ parts, wasm-bindgen, wasm-opt ──▶ engine   ┐
//!   index.html, www ──▶ esbuild ──▶ assets               ├──▶ dist
//!   AWS's SDK, code editor ──▶ esbuild ──▶ sdk, editor   │
//!   service worker, the page in one file ──▶ hosts       ┘
//! ```

mod assets;
mod editor;
mod groups;
mod imports;
mod optimise;
mod parts;
mod sdk;

use crate::compress::{gzip, small_gzip};
use crate::hosts;
use crate::project::{Project, copy, output, prepare};
use anyhow::{Context, Result, anyhow};
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, thread};

/// Base name of the files that wasm-bindgen writes.
const ENGINE: &str = "engine";

/// Names each instance of a generic function after its types, which [`optimise::SMALL`] sorts by.
const NAMES: &str =
    "--config=target.wasm32-unknown-unknown.rustflags=['-Csymbol-mangling-version=v0']";

/// How the page is built.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Build {
    /// As small as possible; takes minutes.
    Release,
    /// Not optimised: built in seconds, but slow to load. For development.
    Quick,
}

/// Builds everything that is published, the JavaScript API included, and returns its folder.
pub fn build_all(project: &Project) -> Result<PathBuf> {
    let dist = empty_dist(project)?;
    build_all_into(project, &dist)?;
    Ok(dist)
}

/// Builds the page and returns its folder.
pub fn build(project: &Project, how: Build) -> Result<PathBuf> {
    let dist = empty_dist(project)?;
    build_into(project, how, &dist)?;
    Ok(dist)
}

/// Builds everything that is published, for tests. The page is built as for publishing. The
/// JavaScript API has the page's build profile, whose engine is compiled already.
pub fn build_for_tests(project: &Project) -> Result<()> {
    build_with_api(project, &empty_dist(project)?, Build::Quick)
}

/// Builds everything that is published into a folder that holds no older build.
pub fn build_all_into(project: &Project, folder: &Path) -> Result<()> {
    build_with_api(project, folder, Build::Release)
}

fn build_with_api(project: &Project, folder: &Path, api: Build) -> Result<()> {
    let apart = project.at("target/api");
    // At the same time, because each of the two keeps only one core busy most of the time.
    let (page, api) = thread::scope(|scope| {
        let api = scope.spawn(|| build_api(project, api, &apart));
        (build_into(project, Build::Release, folder), api.join())
    });
    api.map_err(|_| anyhow!("building the JavaScript API panicked"))??;
    page?;
    copy(&apart, &folder.join("api"))
}

/// Builds the page into a folder that holds no older build.
pub fn build_into(project: &Project, how: Build, folder: &Path) -> Result<()> {
    match how {
        Build::Release => {
            let pieces = parts::build_engine(project, folder)?;
            optimise::engine(project, folder, optimise::SMALL)?;
            groups::join(folder, &pieces)?;
        }
        Build::Quick => build_module(
            project,
            ["--profile=dev", "--package=ringscope", "--bin=ringscope"],
            folder,
        )?,
    }
    write_around(project, how, folder)
}

/// Writes everything around the engine.
fn write_around(project: &Project, how: Build, folder: &Path) -> Result<()> {
    let pack = if how == Build::Release { small_gzip } else { gzip };
    assets::write_page(project, folder, pack, |source| assets::bundled(project, how, source))?;
    editor::write_into(project, folder)?;
    sdk::write_into(project, &folder.join("sdk"))?;
    hosts::finish(project, folder)
}

/// Builds the page for programs that contain it, with no tool but cargo. Only the page in one file
/// is complete: the other files have neither the code editor nor the AWS SDK beside them.
pub fn build_included(project: &Project, folder: &Path) -> Result<()> {
    let engine = ["--profile=page", "--package=ringscope", "--bin=ringscope"];
    let compiled = compile(project, engine, &[])?;
    #[cfg(feature = "bindgen")]
    bind_by_library(&compiled, folder)?;
    #[cfg(not(feature = "bindgen"))]
    bind(project, &compiled, folder, &[])?;
    assets::write_page(project, folder, gzip, |source| assets::joined(&project.at(source)))?;
    hosts::finish(project, folder)
}

/// Removes the previous build from `dist`, and returns that folder.
pub fn empty_dist(project: &Project) -> Result<PathBuf> {
    let dist = project.at("dist");
    if dist.exists() {
        fs::remove_dir_all(&dist).with_context(|| format!("removing {dist:?}"))?;
    }
    Ok(dist)
}

/// Builds the engine alone with the page's profile, for benchmarks, and a page that offers it as
/// `window.engine`. Returns the folder of both.
pub fn build_engine_alone(project: &Project) -> Result<PathBuf> {
    let folder = project.at("target/bench-page");
    build_module(project, ["--profile=page", "--package=ringscope", "--bench=browser"], &folder)?;
    fs::write(folder.join("index.html"), ENGINE_PAGE)?;
    Ok(folder)
}

/// Builds the JavaScript API beside an empty page, for benchmarks. Returns the folder of both.
pub fn build_api_alone(project: &Project) -> Result<PathBuf> {
    let folder = project.at("target/bench-api");
    build_api(project, Build::Release, &folder.join("api"))?;
    fs::write(folder.join("index.html"), "<!doctype html>\n<title>Ringscope's API</title>\n")?;
    Ok(folder)
}

/// Builds the JavaScript API: the files of `www/api`, and the engine that they import.
fn build_api(project: &Project, how: Build, folder: &Path) -> Result<()> {
    if how == Build::Release {
        build_module(
            project,
            ["--profile=release", "--package=ringscope-js", "--bin=ringscope-js"],
            folder,
        )?;
        optimise::engine(project, folder, optimise::FAST)?;
    } else {
        // With the page's package and features, cargo reuses the page's dependencies.
        let mut cargo = project.cargo(["build", "--profile=page", "--bin=ringscope-js"]);
        cargo.args(["--package=ringscope-js", "--package=ringscope", "--features=ringscope/parts"]);
        bind(project, &run_cargo(&mut cargo, &[])?, folder, &[])?;
    }
    copy(&project.at("www/api"), folder)
}

/// Compiles one target for wasm32 and writes it with wasm-bindgen's glue: `engine.js` and
/// `engine_bg.wasm`.
fn build_module(project: &Project, what: [&str; 3], folder: &Path) -> Result<()> {
    let compiled = compile(project, what, &[])?;
    bind(project, &compiled, folder, &[])
}

/// Compiles one target for wasm32 and returns the path of its file. `options` are passed to `cargo
/// rustc`.
fn compile(project: &Project, what: [&str; 3], options: &[&str]) -> Result<PathBuf> {
    run_cargo(project.cargo(["rustc"]).args(what), options)
}

fn run_cargo(cargo: &mut Command, options: &[&str]) -> Result<PathBuf> {
    cargo.args(["--target=wasm32-unknown-unknown", "--message-format=json", NAMES]);
    let messages = output(cargo.args(options))
        .context("the engine did not build for wasm32; the compiler's message is above")?;
    let built = built_wasm(&messages).context("cargo did not report the path of the engine")?;
    Ok(PathBuf::from(built))
}

/// Writes wasm-bindgen's `engine.js` and `engine_bg.wasm` into a folder.
fn bind(project: &Project, compiled: &Path, folder: &Path, options: &[&str]) -> Result<()> {
    fs::create_dir_all(folder).with_context(|| format!("making {folder:?}"))?;
    let mut glue = project.command("wasm-bindgen");
    glue.args(["--target=web", "--no-typescript", "--out-name", ENGINE, "--out-dir"]);
    prepare(glue.arg(folder).args(options).arg(compiled)).context("wasm-bindgen failed")
}

/// Does the same as [`bind`], without an installed tool.
#[cfg(feature = "bindgen")]
fn bind_by_library(compiled: &Path, folder: &Path) -> Result<()> {
    let mut glue = wasm_bindgen_cli_support::Bindgen::new();
    glue.input_path(compiled).out_name(ENGINE).typescript(false).web(true)?;
    glue.generate(folder).context("wasm-bindgen failed")
}

/// Returns the path of the wasm file that cargo's JSON messages name.
fn built_wasm(messages: &str) -> Option<String> {
    let messages = messages.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    let files = messages.filter_map(|message| message["filenames"].as_array().cloned()).flatten();
    let mut names = files.filter_map(|name| name.as_str().map(str::to_owned));
    names.find(|name| name.ends_with(".wasm"))
}

/// Returns the names of the engine's files in a folder: `engine.js`, `engine_bg.wasm`, and its
/// parts.
fn engine_files(folder: &Path) -> Result<Vec<String>> {
    let names = hosts::files(folder)?.into_iter().map(|file| file.to_string_lossy().into_owned());
    Ok(names.filter(|name| name.starts_with(ENGINE)).collect())
}

const ENGINE_PAGE: &str = r#"<!doctype html>
<title>Ringscope's engine</title>
<script type="module">
  import init, { prepare, run } from "./engine.js";
  await init();
  window.engine = { prepare, run };
</script>
"#;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_module_is_found_in_cargos_messages() {
        let messages = r#"{"reason":"compiler-artifact","filenames":["/a/libringscope.rlib"]}
            a line that is none
            {"reason":"compiler-artifact","filenames":["/a/ringscope.wasm"]}"#;
        assert_eq!(built_wasm(messages).unwrap(), "/a/ringscope.wasm");
        assert_eq!(built_wasm("{}"), None);
    }
}
