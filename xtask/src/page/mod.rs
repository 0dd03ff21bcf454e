//! Builds everything that is published: the page, and the JavaScript API in `api/`.
//!
//! ```text
//!   cargo ──▶ parts, wasm-bindgen, Binaryen ──▶ engine   ┐
//!   index.html, www ──▶ esbuild ──▶ assets               ├──▶ dist
//!   AWS's SDK, code editor ──▶ esbuild ──▶ sdk, editor   │
//!   crates/judge, QuickJS ──▶ judge                      │
//!   docs ──▶ manual                                      │
//!   service worker, the page in one file ──▶ hosts       ┘
//! ```
//!
//! [`Build::Quick`] leaves out what only saves bytes: parts, Binaryen and compression.

mod assets;
mod groups;
mod judge;
mod lesson_starts;
mod parts;
mod sdk;
mod translation;

use crate::compress::xz;
use crate::hosts::read_text;
use crate::project::{Project, WASM_TARGET, copy, output, prepare, prepare_without, say};
use crate::{hosts, manual};
use anyhow::{Context, Result, anyhow};
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{fs, thread};
use wasm_bindgen_cli_support::Bindgen;

/// Base name of the files that wasm-bindgen writes.
const ENGINE: &str = "engine";

/// Lets cargo name the files that it has built, and print the compiler's errors as usual.
const MESSAGES: &str = "--message-format=json-render-diagnostics";

/// Cargo's options for code in wasm32. The packages decide the features of the dependencies, so page,
/// JavaScript API and test all name them, and share one build of those.
pub const IN_WASM: [&str; 4] = [
    "--target=wasm32-unknown-unknown",
    "--package=ringscope",
    "--package=ringscope-js",
    "--package=ringscope-scenario",
];

/// esbuild's options for a bundle of a library, which the page loads as a classic script.
const STANDALONE: [&str; 6] = [
    "--bundle",
    "--minify",
    "--format=iife",
    "--charset=utf8",
    "--legal-comments=none",
    "--log-level=warning",
];

/// How the page is built.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Build {
    /// As small as possible, for publishing.
    Release,
    /// As soon as possible, for this machine, where bytes cost nothing.
    Quick,
}

/// Builds everything that is published, the JavaScript API included, and returns its folder.
pub fn build_all(project: &Project) -> Result<PathBuf> {
    let dist = empty_dist(project)?;
    build_all_into(project, Build::Release, &dist)?;
    Ok(dist)
}

/// Builds the page and returns its folder.
pub fn build(project: &Project, how: Build) -> Result<PathBuf> {
    let dist = empty_dist(project)?;
    build_into(project, how, &dist)?;
    Ok(dist)
}

/// Builds the page and the JavaScript API into a folder that holds no older build.
pub fn build_all_into(project: &Project, how: Build, folder: &Path) -> Result<()> {
    let apart = project.at(&format!("target/api/{how:?}"));
    both(|| build_into(project, how, folder), || build_api(project, how, &apart))?;
    copy(&apart, &folder.join("api"))
}

/// Builds the page into a folder that holds no older build.
pub fn build_into(project: &Project, how: Build, folder: &Path) -> Result<()> {
    say("Compiling the engine and the page (the longest step)");
    match how {
        Build::Release => {
            parts::build_engine(project, folder)?;
            let apart = project.at("target/judge");
            say("Making the page smaller");
            both(|| optimise(project, folder), || judge::compile_small(project, &apart))?;
            copy(&apart, &folder.join(judge::COMPILED))?;
        }
        Build::Quick => {
            let [page, judge] = compile_quickly(project, ["ringscope", judge::PROGRAM])?;
            say("Binding the page to JavaScript");
            both(
                || bind(&mut without_names(), &page, folder),
                || bind(&mut without_names(), &judge, &folder.join(judge::COMPILED)),
            )?;
        }
    }
    write_around(project, how, folder)
}

/// The names of functions would be half of a file. Cargo's `strip` would also remove the list of features that
/// wasm-bindgen reads. To demangle them first would take a third of its time.
fn without_names() -> Bindgen {
    let mut bindgen = Bindgen::new();
    bindgen.remove_name_section(true).demangle(false);
    bindgen
}

/// Runs two jobs at the same time, each of which keeps only one core busy most of the time.
fn both(one: impl FnOnce() -> Result<()>, other: impl FnOnce() -> Result<()> + Send) -> Result<()> {
    thread::scope(|scope| {
        let other = scope.spawn(other);
        one().and(other.join().map_err(|_| anyhow!("a part of the build panicked"))?)
    })
}

/// Writes everything around the engine.
fn write_around(project: &Project, how: Build, folder: &Path) -> Result<()> {
    say("Writing the page's files");
    let pack: assets::Pack = &|names| xz(project, folder, names);
    let pack = (how == Build::Release).then_some(pack);
    assets::write_page(project, folder, pack, |source| assets::bundled(project, how, source))?;
    write_from_packages(project, how, folder)?;
    hosts::finish(project, folder)
}

/// Writes the files that contain npm's packages.
fn write_from_packages(project: &Project, how: Build, folder: &Path) -> Result<()> {
    write_editor(project, folder)?;
    manual::write_into(project, &folder.join("manual"), &manual_script(project)?)?;
    sdk::write_into(project, &folder.join("sdk"))?;
    judge::write_into(project, how == Build::Release, folder)
}

/// Builds the page for programs that contain it. Without npm's packages, this needs no tool but cargo.
pub fn build_included(project: &Project, has_packages: bool, folder: &Path) -> Result<()> {
    build_module(project, ["--profile=quick", "--package=ringscope", "--bin=ringscope"], folder)?;
    assets::write_page(project, folder, None, |source| assets::joined(&project.at(source)))?;
    if has_packages {
        judge::compile(project, &["--profile=quick"], &folder.join(judge::COMPILED))?;
        write_from_packages(project, Build::Quick, folder)?;
    } else {
        manual::write_into(project, &folder.join("manual"), "")?;
    }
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
pub fn build_api(project: &Project, how: Build, folder: &Path) -> Result<()> {
    if how == Build::Release {
        let what = ["--profile=dist", "--package=ringscope-js", "--bin=ringscope-js"];
        // Only the judge needs the default features.
        let api = compile(project, what, &["--no-default-features"])?;
        bind(&mut without_names(), &api, folder)?;
    } else {
        let [api] = compile_quickly(project, ["ringscope-js"])?;
        bind(&mut without_names(), &api, folder)?;
    }
    copy(&project.at("www/api"), folder)
}

/// Compiles one target for wasm32 and writes it with wasm-bindgen's glue: `engine.js` and
/// `engine_bg.wasm`.
fn build_module(project: &Project, what: [&str; 3], folder: &Path) -> Result<()> {
    bind(&mut without_names(), &compile(project, what, &[])?, folder)
}

/// Compiles programs of [`Build::Quick`], and returns the paths of their files.
fn compile_quickly<const N: usize>(project: &Project, programs: [&str; N]) -> Result<[PathBuf; N]> {
    let mut cargo = project.cargo(["build", "--profile=quick", MESSAGES]);
    run_cargo(cargo.args(programs.map(|it| format!("--bin={it}"))).args(IN_WASM), programs)
}

/// Compiles one target for wasm32 and returns the path of its file. `options` are passed to `cargo
/// rustc`.
fn compile(project: &Project, what: [&str; 3], options: &[&str]) -> Result<PathBuf> {
    let mut cargo = project.cargo(["rustc", MESSAGES, "--target", WASM_TARGET]);
    let (_, target) = what[2].split_once('=').context("the last option names no target")?;
    run_cargo(cargo.args(what).args(options), [target]).map(|[file]| file)
}

fn run_cargo<const N: usize>(cargo: &mut Command, targets: [&str; N]) -> Result<[PathBuf; N]> {
    let messages = output(cargo)
        .context("the engine did not build for wasm32; the compiler's message is above")?;
    let built: Vec<_> =
        targets.iter().filter_map(|it| built_wasm(&messages, it)).map(PathBuf::from).collect();
    built.try_into().map_err(|_| anyhow!("cargo did not report the paths of {targets:?}"))
}

/// Writes wasm-bindgen's `engine.js` and `engine_bg.wasm` into a folder.
fn bind(glue: &mut Bindgen, compiled: &Path, folder: &Path) -> Result<()> {
    glue.input_path(compiled).out_name(ENGINE).omit_default_module_path(false).web(true)?;
    glue.generate(folder).context("wasm-bindgen failed")
}

/// Returns the path of a target's wasm file, from cargo's JSON messages.
fn built_wasm(messages: &str, target: &str) -> Option<String> {
    let messages = messages.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    let messages = messages.filter(|message| message["target"]["name"] == target);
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

/// Bundles the script and the style sheet of the code editor.
fn write_editor(project: &Project, folder: &Path) -> Result<()> {
    let licence = read_text(&project.packages.join("prism-code-editor/LICENSE"))?;
    let mut esbuild = project.esbuild();
    esbuild.args(["www/editor/editor.js", "www/editor/editor.css"]).args(STANDALONE);
    esbuild.arg(format!("--outdir={}", folder.display()));
    prepare(&mut esbuild).context("esbuild failed on the code editor")?;
    // Not by `--banner`: on Windows esbuild is a batch file, whose arguments can have only one line.
    let script = folder.join("editor.js");
    hosts::write(&script, &format!("/* prism-code-editor\n{licence}*/\n{}", read_text(&script)?))
}

fn manual_script(project: &Project) -> Result<String> {
    let mut script = String::new();
    for licence in ["minisearch/LICENSE.txt", "prism-code-editor/LICENSE"] {
        script += &format!("/* {licence}\n{}*/\n", read_text(&project.packages.join(licence))?);
    }
    let bundle = output(project.esbuild().arg("www/manual/manual.js").args(STANDALONE));
    Ok(script + &bundle.context("esbuild failed on the manual's script")?)
}

/// Makes all of the engine's wasm files smaller, in place. The JavaScript API and the judge do without
/// this: it would take minutes, and save at most 2% of their compressed bytes.
fn optimise(project: &Project, folder: &Path) -> Result<()> {
    let files = engine_files(folder)?.into_iter().filter(|file| file.ends_with(".wasm"));
    let mut node = project.command("node");
    node.arg(project.at("xtask/optimise.mjs")).args(files).current_dir(folder);
    // Binaryen warns about the names of labels in each part, and drops them.
    prepare_without("unknown name subsection", &mut node).context("Binaryen failed on the engine")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_module_is_found_in_cargos_messages() {
        let messages = r#"{"target":{"name":"ringscope"},"filenames":["/a/libringscope.rlib"]}
            a line that is none
            {"target":{"name":"browser"},"filenames":["/a/browser.wasm"]}
            {"target":{"name":"ringscope"},"filenames":["/a/ringscope.wasm"]}"#;
        assert_eq!(built_wasm(messages, "ringscope").unwrap(), "/a/ringscope.wasm");
        assert_eq!(built_wasm("{}", "ringscope"), None);
    }
}
