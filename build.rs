//! Puts the page into the program, for `ringscope serve` and `ringscope play`.
//!
//! | build | page |
//! |---|---|
//! | `cargo install --git URL ringscope` | built; if that fails, a warning says why, and the program has none |
//! | with the feature `page`, as in `pip install git+URL` | built, or the build fails |
//! | with a path in `RINGSCOPE_PAGE` | that file, which is the page in one file: for `cargo xtask package` |
//! | any other | none, so that development builds stay quick |
//!
//! The page is this same package, compiled for wasm32. Cargo builds a package for one target at a
//! time, so this script runs it again, with a target folder of its own: `xtask/src/include.rs`.

use std::path::Path;
use std::process::Command;
use std::{env, fs};

const TARGET: &str = "wasm32-unknown-unknown";
/// Everything that the page is made of.
const SOURCES: [&str; 10] = [
    "src",
    "crates",
    "www",
    "lessons",
    "docs",
    "xtask",
    "index.html",
    "Cargo.toml",
    "Cargo.lock",
    "package-lock.json",
];
/// Settings of this build that are not meant for the page's.
const OWN: [&str; 5] = [
    "CARGO_BUILD_RUSTFLAGS",
    "CARGO_BUILD_TARGET",
    "CARGO_ENCODED_RUSTFLAGS",
    "RUSTC_WORKSPACE_WRAPPER",
    "RUSTFLAGS",
];

fn main() {
    println!("cargo::rustc-check-cfg=cfg(has_page)");
    println!("cargo::rerun-if-changed=build.rs");
    let variable = |name| env::var(name).expect("cargo sets it");
    if variable("TARGET") == TARGET {
        return;
    }
    // Windows gives the main thread 1 MiB of stack. The limits on nested input assume that of Linux.
    match variable("TARGET").split_once("-windows-") {
        Some((_, "msvc")) => println!("cargo::rustc-link-arg-bins=/STACK:8388608"),
        Some(_) => println!("cargo::rustc-link-arg-bins=-Wl,--stack,8388608"),
        None => {}
    }
    println!("cargo::rerun-if-env-changed=RINGSCOPE_PAGE");
    let (root, out) = (variable("CARGO_MANIFEST_DIR"), variable("OUT_DIR"));
    let built = env::var_os("RINGSCOPE_PAGE");
    let is_wanted = built.is_some() || env::var_os("CARGO_FEATURE_PAGE").is_some();
    if !is_wanted && !is_installed_from(Path::new(&root)) {
        return advise(
            "run `cargo xtask play`, which builds the page and serves it. To put the page into this \
             program, run `cargo build --features page`, or pass a release's `--page ringscope.html`",
        );
    }
    let page = match &built {
        Some(file) => copy_page(Path::new(file), Path::new(&out)),
        None => build_page(Path::new(&root), Path::new(&out)),
    };
    let site = built.as_ref().and_then(|it| Some(Path::new(&root).join(Path::new(it).parent()?)));
    let site = site.unwrap_or_else(|| Path::new(&out).join("page"));
    match page.and_then(|()| list_others(&site, Path::new(&out))) {
        Ok(()) => {
            println!("cargo::rustc-cfg=has_page");
            advise("");
        }
        Err(advice) if is_wanted => println!("cargo::error=the page is missing: {advice}"),
        Err(advice) => {
            println!("cargo::warning=`ringscope serve` will have no page: {advice}");
            advise(&advice);
        }
    }
}

/// Whether cargo has fetched this package in order to install it. It marks the folders that it
/// fetches by a file.
fn is_installed_from(root: &Path) -> bool {
    option_env!("CARGO_PRIMARY_PACKAGE").is_some() && root.join(".cargo-ok").is_file()
}

/// Lets a program without the page say how to get it.
fn advise(advice: &str) {
    println!("cargo::rustc-env=RINGSCOPE_GET_PAGE={advice}");
}

/// Copies a page that is built already to `page/ringscope.html` in `out`.
fn copy_page(file: &Path, out: &Path) -> Result<(), String> {
    println!("cargo::rerun-if-changed={}", file.display());
    let folder = out.join("page");
    fs::create_dir_all(&folder)
        .and_then(|()| fs::copy(file, folder.join("ringscope.html")).map(drop))
        .map_err(|error| format!("cannot copy RINGSCOPE_PAGE, {}: {error}", file.display()))
}

/// Writes `others.rs` in `out`, with those files of the site that its page in one file does not contain.
fn list_others(site: &Path, out: &Path) -> Result<(), String> {
    let api = site.join("api").read_dir().into_iter().flatten().flatten();
    let mut names: Vec<_> = api.map(|it| format!("api/{}", it.file_name().display())).collect();
    names.push("preview.png".to_owned());
    names.retain(|name| site.join(name).is_file());
    names.sort();
    let entries: String = names
        .iter()
        .map(|name| format!("({name:?}, include_bytes!({:?})),", site.join(name)))
        .collect();
    fs::write(out.join("others.rs"), format!("&[{entries}]")).map_err(|error| error.to_string())
}

/// Writes the page to `page/ringscope.html` in `out`. An error says what the user can do.
fn build_page(root: &Path, out: &Path) -> Result<(), String> {
    for source in SOURCES {
        println!("cargo::rerun-if-changed={source}");
    }
    if !root.join("xtask").is_dir() {
        return Err("install it from its repository, by `cargo install --git`".to_owned());
    }
    if !has_target() {
        return Err(format!(
            "run `rustup target add {TARGET}`, then install it again with --force"
        ));
    }
    let target = out.join("target");
    let mut build = Command::new(env::var_os("CARGO").expect("cargo sets it"));
    build.args(["run", "--locked", "--profile=quick", "--package=xtask", "--", "include"]);
    build.arg(out.join("page")).current_dir(root);
    // This build holds the locks of its own folders until it has ended.
    build.env("CARGO_TARGET_DIR", &target).env("CARGO_BUILD_BUILD_DIR", &target);
    for name in OWN {
        build.env_remove(name);
    }
    let output = build.output().map_err(|error| format!("cannot start cargo: {error}"))?;
    if output.status.success() {
        return Ok(());
    }
    let messages = String::from_utf8_lossy(&output.stderr);
    eprint!("{messages}");
    let error = messages.lines().find(|line| line.starts_with("error")).unwrap_or("error");
    Err(format!("install it again with --force -vv to see why it did not build ({error})"))
}

/// Whether Rust's standard library is installed for the page's target.
fn has_target() -> bool {
    let mut rustc = Command::new(env::var_os("RUSTC").expect("cargo sets it"));
    let found = rustc.args(["--print", "target-libdir", "--target", TARGET]).output();
    found.is_ok_and(|it| Path::new(String::from_utf8_lossy(&it.stdout).trim()).is_dir())
}
