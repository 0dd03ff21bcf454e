//! Builds the page's engine in several files. `wasm-split-cli` cuts it into a main file, one piece for each
//! name that a `part!` in `src/ui` is `in`, and one for each set of parts that share code.
//!
//! ```text
//!   cargo ──▶ wasm-split-cli ──▶ main file ──▶ wasm-bindgen ─────────▶ engine_bg.wasm, engine.js
//!                           └──▶ pieces ──▶ groups.rs ──▶ wasm-merge ─▶ engine_lessons.wasm, …
//!   www/part.js ──▶ esbuild ─────────────────────────────────────────▶ in engine.js
//! ```
//!
//! Each file is one module. All of them share one memory, and work only with the other files of the same build.

use super::groups::{self, ENTRANCES, Piece};
use super::{ENGINE, bind, compile};
use crate::hosts::{files, read, read_text, write};
use crate::project::{Project, copy, empty, output, prepare, prepare_without};
use anyhow::{Context, Result, ensure};
use serde_json::{Map, json};
use std::fs;
use std::path::Path;
use walrus::{ExportItem, ImportKind, Module, ModuleConfig};
use wasm_bindgen_cli_support::Bindgen;

/// Name of the loader that `wasm-split-cli` writes, under which the compiled main file imports it.
const LOADER: &str = "__wasm_split.js";

/// Writes the engine with its parts into a folder, not yet optimised, and lists the files of each entrance in
/// `engine_parts.json`.
pub fn build_engine(project: &Project, folder: &Path) -> Result<()> {
    // The relocations tell `wasm-split-cli` which functions use which.
    let options = ["--features=parts", "--", "-Clink-args=--emit-relocs"];
    let compiled =
        compile(project, ["--profile=page", "--package=ringscope", "--bin=ringscope"], &options)?;
    let pieces = project.at("target/parts");
    empty(&pieces)?;
    let mut cut = project.command("wasm-split-cli");
    cut.args(["--target=web", "--out-name", ENGINE]).arg(compiled).arg(&pieces);
    let log = output(&mut cut).context("wasm-split-cli failed on the engine")?;
    eprint!("{log}");
    // The quick build has all parts from the start, and so hides this mistake.
    ensure!(
        !log.contains("No corresponding imports"),
        "nothing loads a `part!` of the file named above"
    );
    let main = pieces.join(format!("{ENGINE}.wasm"));
    bind(Bindgen::new().keep_lld_exports(true), &main, &pieces)?;
    let main = format!("{ENGINE}_bg.wasm");
    fs::create_dir_all(folder).with_context(|| format!("making {folder:?}"))?;
    copy(&pieces.join(&main), &folder.join(main))?;

    let found = pieces_in(&pieces)?;
    for (name, group) in groups::files(&found) {
        link(project, &pieces, &group, &folder.join(name))?;
    }
    let needs = groups::needs(&found);
    let entrances = ENTRANCES.iter().map(|(name, part)| ((*name).to_owned(), json!(needs[part])));
    let entrances = json!(entrances.collect::<Map<_, _>>());
    write(&folder.join(format!("{ENGINE}_parts.json")), &entrances.to_string())?;

    let mut loader = read_text(&project.at("www/part.js"))?;
    for (part, files) in needs {
        let files: Vec<_> = files.iter().map(|file| format!("./{file}")).collect();
        loader += &format!("export const __wasm_split_load_{part} = loaderOf({});\n", json!(files));
    }
    write(&pieces.join(LOADER), &loader)?;
    // `www/part.js` needs the decoder, so other scripts take it from here too.
    let script = pieces.join(format!("{ENGINE}.js"));
    write(
        &script,
        &(read_text(&script)? + "\nexport { XzReadableStream } from \"xz-decompress\";"),
    )?;
    let mut join = project.esbuild();
    join.arg(script).args(["--bundle", "--format=esm", "--minify"]);
    join.args(["--charset=utf8", "--log-level=warning"]);
    // wasm-bindgen lists the loader once for each function that it imports from there.
    join.arg("--log-override:duplicate-object-key=silent");
    join.arg(format!("--outfile={}", folder.join(format!("{ENGINE}.js")).display()));
    prepare(&mut join).context("esbuild failed on the engine's JavaScript")
}

/// Returns the pieces that `wasm-split-cli` has written into a folder, without the main file.
fn pieces_in(folder: &Path) -> Result<Vec<Piece>> {
    let loader = read_text(&folder.join(LOADER))?;
    let names = files(folder)?.into_iter().map(|file| file.to_string_lossy().into_owned());
    let piece = |file: String| {
        let (bytes, parts) = (code_bytes(&read(&folder.join(&file))?)?, users(&loader, &file)?);
        Ok(Piece { file, bytes, parts })
    };
    names.filter(|file| file.ends_with(".wasm") && !file.starts_with(ENGINE)).map(piece).collect()
}

/// Returns the size of a module without the names of its functions.
fn code_bytes(wasm: &[u8]) -> Result<u64> {
    Ok(ModuleConfig::new().generate_name_section(false).parse(wasm)?.emit_wasm().len() as u64)
}

/// Links pieces into one module. Each piece imports the memory, the table and the stack pointer of the main
/// file, and `wasm-merge` would keep all these imports. So the largest piece exports them to the others.
fn link(project: &Project, folder: &Path, pieces: &[&Piece], module: &Path) -> Result<()> {
    let largest = pieces.iter().max_by_key(|it| it.bytes).context("a file has no piece")?;
    if pieces.len() == 1 {
        return copy(&folder.join(&largest.file), module);
    }
    let mut first = Module::from_file(folder.join(&largest.file))?;
    for import in first.imports.iter_mut() {
        import.module = "main".to_owned();
        let item = match import.kind {
            ImportKind::Memory(id) => ExportItem::Memory(id),
            ImportKind::Table(id) => ExportItem::Table(id),
            ImportKind::Global(id) => ExportItem::Global(id),
            _ => continue,
        };
        first.exports.add(&import.name, item);
    }
    first.emit_wasm_file(folder.join("first.wasm"))?;
    let mut merge = project.command("node");
    merge.arg(project.packages.join("binaryen/bin/wasm-merge")).current_dir(folder);
    merge.args(["--debuginfo", "--no-validation", "--output"]).arg(module);
    merge.args(["first.wasm", "__wasm_split"]);
    // The name of each other piece does not matter, since nothing imports from it.
    merge.args(pieces.iter().filter(|it| it.file != largest.file).flat_map(|it| [&it.file; 2]));
    prepare_without("unknown name subsection", &mut merge).context("wasm-merge failed")
}

/// Returns the parts that need a file. The loader lists them in a comment above each shared one.
fn users(loader: &str, file: &str) -> Result<Vec<String>> {
    let stem = file.trim_end_matches(".wasm");
    if let Some(part) = stem.strip_prefix("split_") {
        return Ok(vec![part.to_owned()]);
    }
    let before = loader.split_once(&format!(" */\nconst __{stem} ")).map(|(before, _)| before);
    let (_, parts) = before
        .and_then(|before| before.rsplit_once("/* "))
        .with_context(|| format!("wasm-split-cli's loader does not say which parts need {file}"))?;
    Ok(parts.split(", ").map(str::to_owned).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_loader_says_which_parts_need_a_file() {
        let loader = "/* a, b */\nconst __chunk_1 = f();\n/* b, c */\nconst __chunk_12 = f();";
        assert_eq!(users(loader, "chunk_1.wasm").unwrap(), ["a", "b"]);
        assert_eq!(users(loader, "chunk_12.wasm").unwrap(), ["b", "c"]);
        assert_eq!(users(loader, "split_a.wasm").unwrap(), ["a"]);
        assert!(users(loader, "chunk_2.wasm").is_err());
    }
}
