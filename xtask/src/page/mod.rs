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
mod parts;
mod sdk;

use crate::compress::{gzip, small_gzip};
use crate::hosts::{self, read};
use crate::project::{Project, copy, output, prepare, prepare_without};
use anyhow::{Context, Result, anyhow};
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;
use std::{fs, iter, thread};
use walrus::{ModuleConfig, passes};

/// Base name of the files that wasm-bindgen writes.
const ENGINE: &str = "engine";

/// Exactly the features that Rust's wasm32-unknown-unknown uses. With all features enabled,
/// `wasm-opt` writes imports that browsers reject.
const FEATURES: [&str; 8] = [
    "--enable-bulk-memory",
    "--enable-bulk-memory-opt",
    "--enable-nontrapping-float-to-int",
    "--enable-reference-types",
    "--enable-multivalue",
    "--enable-mutable-globals",
    "--enable-sign-ext",
    "--enable-call-indirect-overlong",
];

/// These options save 37 kB of gzip in the page. The lowest memory is the far end of the stack,
/// where no address is ever used, so `wasm-opt` may fold offsets into instructions. Functions that
/// are sorted by name stand beside similar ones, which compresses better.
const SMALL: [&str; 3] = ["-Oz", "--low-memory-unused", "--reorder-functions-by-name"];

/// Size of the files for which `wasm-opt` takes longer to start than it is worth: most of those that
/// parts share.
const TINY: usize = 16 << 10;

/// Names each instance of a generic function after its types, which [`SMALL`] sorts by.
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
            optimise(project, folder, &SMALL)?;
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
        optimise(project, folder, &["-O3"])?;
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

/// Runs `wasm-opt` on all of the engine's wasm files, as many at the same time as there are
/// processors. The largest are first, because the last one to end keeps only one of them busy.
fn optimise(project: &Project, folder: &Path, how: &[&str]) -> Result<()> {
    let files = engine_files(folder)?;
    let optimise = |file: &str| {
        let wasm = folder.join(file);
        let bytes = read(&wasm)?;
        if bytes.len() < TINY {
            return fs::write(&wasm, stripped(&bytes)?)
                .with_context(|| format!("writing {wasm:?}"));
        }
        let mut optimise = project.command("wasm-opt");
        optimise.args(how).args(FEATURES).arg("-o").arg(&wasm).arg(&wasm);
        // It warns about the names of labels in each part, even with `--quiet`, and drops them.
        prepare_without("unknown name subsection", &mut optimise)
            .with_context(|| format!("wasm-opt failed on {file}"))
    };
    let mut files: Vec<_> = files.iter().filter(|file| file.ends_with(".wasm")).collect();
    files.sort_by_key(|file| fs::metadata(folder.join(file)).map_or(0, |it| it.len()));
    let left = Mutex::new(files);
    let next = || left.lock().ok()?.pop();
    let some = || iter::from_fn(next).try_for_each(|file| optimise(file));
    thread::scope(|scope| {
        let processors = thread::available_parallelism().map_or(1, usize::from);
        let runs: Vec<_> = (0..processors).map(|_| scope.spawn(some)).collect();
        runs.into_iter().try_for_each(|run| run.join().map_err(|_| anyhow!("wasm-opt panicked"))?)
    })
}

/// Returns a wasm file without names and unused items.
fn stripped(wasm: &[u8]) -> Result<Vec<u8>> {
    let mut how = ModuleConfig::new();
    let mut module =
        how.generate_name_section(false).generate_producers_section(false).parse(wasm)?;
    passes::gc::run(&mut module);
    Ok(module.emit_wasm())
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
