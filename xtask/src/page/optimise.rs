//! Runs `wasm-opt` on the engine's files.
//!
//! That takes minutes, so the results of the last build are kept in `target/optimised`. The next
//! build optimises only the files that have changed.

use super::engine_files;
use crate::hosts::{self, digest, read};
use crate::project::{Project, prepare_without};
use anyhow::{Context, Result, anyhow};
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::{fs, iter, thread};
use walrus::{ModuleConfig, passes};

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
pub const SMALL: &[&str] = &["-Oz", "--low-memory-unused", "--reorder-functions-by-name"];

/// Options for the JavaScript API, whose speed matters more than its size.
pub const FAST: &[&str] = &["-O3"];

/// Size of the files for which `wasm-opt` takes longer to start than it is worth: most of those that
/// parts share.
const TINY: usize = 16 << 10;

/// Optimises all of the engine's wasm files, as many at the same time as there are processors. The
/// largest are first, because the last one to end keeps only one of them busy.
pub fn engine(project: &Project, folder: &Path, how: &[&str]) -> Result<()> {
    let options = [how, &FEATURES].concat();
    // The lock file stands for the version of `wasm-opt`.
    let version = read(&project.at("package-lock.json"))?;
    let kept = Kept::open(&project.at("target/optimised"), &options, version)?;
    let optimise = |wasm: PathBuf| {
        let input = read(&wasm)?;
        let output = if input.len() < TINY {
            stripped(&input)?
        } else {
            kept.result(&input, || wasm_opt(project, &wasm, &options))?
        };
        fs::write(&wasm, output).with_context(|| format!("writing {wasm:?}"))
    };
    let files = engine_files(folder)?.into_iter().filter(|file| file.ends_with(".wasm"));
    let mut files: Vec<_> = files.map(|file| folder.join(file)).collect();
    files.sort_by_key(|file| fs::metadata(file).map_or(0, |it| it.len()));
    let left = Mutex::new(files);
    let next = || left.lock().ok()?.pop();
    let some = || iter::from_fn(next).try_for_each(optimise);
    thread::scope(|scope| {
        let processors = thread::available_parallelism().map_or(1, usize::from);
        let runs: Vec<_> = (0..processors).map(|_| scope.spawn(some)).collect();
        runs.into_iter().try_for_each(|run| run.join().map_err(|_| anyhow!("wasm-opt panicked"))?)
    })?;
    kept.remove_unused()
}

/// Optimises a file in place, and returns its new contents.
fn wasm_opt(project: &Project, wasm: &Path, options: &[&str]) -> Result<Vec<u8>> {
    let mut command = project.command("wasm-opt");
    command.args(options).arg("-o").arg(wasm).arg(wasm);
    // It warns about the names of labels in each part, even with `--quiet`, and drops them.
    prepare_without("unknown name subsection", &mut command)
        .with_context(|| format!("wasm-opt failed on {wasm:?}"))?;
    read(wasm)
}

/// Returns a wasm file without names and unused items.
fn stripped(wasm: &[u8]) -> Result<Vec<u8>> {
    let mut how = ModuleConfig::new();
    let mut module =
        how.generate_name_section(false).generate_producers_section(false).parse(wasm)?;
    passes::gc::run(&mut module);
    Ok(module.emit_wasm())
}

/// The results of `wasm-opt` for one set of options, each named by a hash of its input.
struct Kept {
    folder: PathBuf,
    version: Vec<u8>,
    used: Mutex<Vec<PathBuf>>,
}

impl Kept {
    fn open(root: &Path, options: &[&str], version: Vec<u8>) -> Result<Kept> {
        let folder = root.join(digest(options.iter().map(|option| option.as_bytes())));
        fs::create_dir_all(&folder).with_context(|| format!("making {folder:?}"))?;
        Ok(Kept { folder, version, used: Mutex::default() })
    }

    /// Returns the result for an input. Calls `make` only if none is kept.
    fn result(&self, input: &[u8], make: impl FnOnce() -> Result<Vec<u8>>) -> Result<Vec<u8>> {
        let file = self.folder.join(digest([&self.version, input]));
        self.used.lock().expect("a push does not panic").push(file.clone());
        if let Ok(result) = fs::read(&file) {
            return Ok(result);
        }
        // Under another name first, so that an interrupted build keeps no half of a file.
        let (result, unfinished) = (make()?, file.with_extension("unfinished"));
        fs::write(&unfinished, &result)
            .and_then(|()| fs::rename(&unfinished, &file))
            .with_context(|| format!("writing {file:?}"))?;
        Ok(result)
    }

    /// Removes the results that this build did not ask for, so that the folder does not grow.
    fn remove_unused(self) -> Result<()> {
        let used = self.used.into_inner().expect("a push does not panic");
        let files = hosts::files(&self.folder)?.into_iter().map(|name| self.folder.join(name));
        files.filter(|file| !used.contains(file)).try_for_each(|file| {
            fs::remove_file(&file).with_context(|| format!("removing {file:?}"))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_result_is_kept_for_the_same_input_options_and_version_until_a_build_does_not_need_it() {
        let root = std::env::temp_dir().join(format!("xtask-optimised-{}", std::process::id()));
        let build = |options, version: &str, input: &str, made: &str| {
            let kept = Kept::open(&root, options, version.into()).unwrap();
            let result = kept.result(input.as_bytes(), || Ok(made.into())).unwrap();
            kept.remove_unused().unwrap();
            String::from_utf8(result).unwrap()
        };
        assert_eq!(build(SMALL, "1", "a", "first"), "first");
        assert_eq!(build(FAST, "1", "a", "other options"), "other options");
        assert_eq!(build(SMALL, "1", "a", "again"), "first");
        assert_eq!(build(SMALL, "2", "a", "other version"), "other version");
        assert_eq!(build(SMALL, "2", "b", "other input"), "other input");
        assert_eq!(build(SMALL, "2", "a", "removed before"), "removed before");
        fs::remove_dir_all(root).unwrap();
    }
}
