//! Builds the judge of Build, which a worker of the page and Node both run.
//!
//! | file | contents |
//! |---|---|
//! | `judge.wasm` | `crates/judge`, with its own copy of the engine: it needs none of the page's parts |
//! | `quickjs.wasm` | the interpreter, from npm |
//! | `judge/worker.js`, `judge/terminal.js` | the scripts of `www/judge` |

use super::{ENGINE, MESSAGES, STANDALONE, bind, run_cargo};
use crate::compress::xz;
use crate::hosts::{read_text, write};
use crate::project::{Project, WASM_TARGET, copy, prepare};
use anyhow::{Context, Result};
use std::fs;
use std::path::Path;

pub const PROGRAM: &str = "ringscope-judge";
/// Holds the compiled module until [`write_into`] has taken it.
pub const COMPILED: &str = "compiled-judge";
const MODULES: [&str; 2] = ["judge.wasm", "quickjs.wasm"];

/// Compiles the module. With the page's package and `options`, it reuses the page's build of the engine.
pub fn compile(project: &Project, options: &[&str], folder: &Path) -> Result<()> {
    let mut cargo = project.cargo(["build", MESSAGES, "--target", WASM_TARGET]);
    cargo.args(["--package=ringscope", "--package=ringscope-js", "--bin", PROGRAM]).args(options);
    let [compiled] = run_cargo(&mut cargo, [PROGRAM])?;
    bind(&mut super::without_names(), &compiled, folder)
}

pub fn compile_small(project: &Project, folder: &Path) -> Result<()> {
    compile(project, &["--profile=page", "--features=ringscope/parts"], folder)
}

pub fn write_into(project: &Project, is_packed: bool, folder: &Path) -> Result<()> {
    let (compiled, scripts) = (folder.join(COMPILED), folder.join("judge"));
    let quickjs = project.packages.join("quickjs-wasi");
    let modules = [compiled.join(format!("{ENGINE}_bg.wasm")), quickjs.join("quickjs.wasm")];
    for (from, name) in modules.iter().zip(MODULES) {
        copy(from, &folder.join(name))?;
    }
    if is_packed {
        xz(project, folder, &MODULES.map(str::to_owned))?;
    }
    let mut esbuild = project.esbuild();
    esbuild.args(["www/judge/worker.js", "www/judge/terminal.js"]).args(STANDALONE);
    let bindings = compiled.join(format!("{ENGINE}.js"));
    esbuild.arg(format!("--alias:judge-bindings={}", bindings.display()));
    esbuild.args(["--external:node:*", "--log-override:empty-import-meta=silent"]);
    prepare(esbuild.arg(format!("--outdir={}", scripts.display())))
        .context("esbuild failed on the judge")?;
    copy(&project.at("www/judge/build.d.ts"), &scripts.join("build.d.ts"))?;
    let licence = read_text(&quickjs.join("LICENSE"))?;
    let credit = "quickjs.wasm is from the package quickjs-wasi. It contains QuickJS-NG, under the \
                  same licence:\n© 2017-2026 Fabrice Bellard, © 2017-2024 Charlie Gordon, \
                  © 2023-2026 Ben Noordhuis and Saúl Ibarra Corretgé.\nIts tables of characters are \
                  © 1991-2026 Unicode, Inc., under the Unicode License v3.";
    write(&scripts.join("LICENCES.txt"), &format!("{credit}\n\n{licence}"))?;
    fs::remove_dir_all(&compiled).with_context(|| format!("removing {compiled:?}"))
}
