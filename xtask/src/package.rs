//! `cargo xtask package`: builds the packages of a release into `target/package`.
//!
//! ```text
//!   ringscope.html, ringscope-site-VERSION.zip         for lecturers
//!   ringscope-VERSION.tgz                              for npm: the files that package.json lists
//!   registry/ringscope-VERSION.tgz                     the same, with the platforms' packages as optional dependencies
//!
//!   for the system that builds them, each with the same program:
//!   ringscope-VERSION-py3-none-PLATFORM.whl            for pip: pyproject.toml
//!   ringscope-linux-x64-VERSION.tgz                    for npm: the program alone
//!   ringscope-VERSION-x86_64-unknown-linux-gnu.tar.gz
//!     bin/ringscope          the program, which contains the page
//!     share/                 man pages and shell completions, laid out as in /usr/local
//!     site/                  `dist`: the page, the page in one file, course sample, lessons
//!     docs/, README.md, LICENSE-*
//! ```
//!
//! maturin builds the program. npm itself packs its packages, so that the first has the same files
//! as an installation from a git URL (`xtask/prepare.mjs`).

use crate::dist::with_thousands;
use crate::page::Build;
use crate::project::{Project, copy, empty, output, prepare};
use crate::{hosts, page, setup, table};
use anyhow::{Context, Result};
use flate2::Compression;
use flate2::write::GzEncoder;
use serde_json::json;
use std::env;
use std::env::consts::EXE_SUFFIX;
use std::fs::File;
use std::path::{Path, PathBuf};
use tar::HeaderMode;

/// Files of the repository that are in npm's packages and in the archive.
const TEXTS: [&str; 3] = ["README.md", "LICENSE-APACHE", "LICENSE-MIT"];

/// The systems for which a release has a program, as Node names them.
const PLATFORMS: [&str; 5] =
    ["linux-x64", "linux-arm64", "darwin-x64", "darwin-arm64", "win32-x64"];

/// The file in which each shell looks for the program's completions, below `share`.
const COMPLETIONS: [(&str, &str); 3] = [
    ("bash", "bash-completion/completions/ringscope"),
    ("fish", "fish/vendor_completions.d/ringscope.fish"),
    ("zsh", "zsh/site-functions/_ringscope"),
];

/// The paths of the packages, whether they are built or not.
pub struct Packages {
    pub folder: PathBuf,
    /// The target triple of this machine.
    host: String,
    /// The name of the one folder in the release archive.
    pub name: String,
    pub archive: PathBuf,
    pub npm: PathBuf,
}

impl Packages {
    pub fn of(project: &Project) -> Result<Packages> {
        let (folder, version) = (project.at("target/package"), project.version()?);
        let host = output(project.command("rustc").args(["--print", "host-tuple"]))?;
        let host = host.trim().to_owned();
        let name = format!("ringscope-{version}-{host}");
        let archive = folder.join(format!("{name}.tar.gz"));
        let npm = folder.join(format!("ringscope-{version}.tgz"));
        Ok(Packages { folder, host, name, archive, npm })
    }
}

/// Builds the packages. `is_built`: `dist` has the published page already.
pub fn run(project: &Project, is_built: bool) -> Result<()> {
    let (packages, version) = (Packages::of(project)?, project.version()?);
    let (folder, dist) = (&packages.folder, project.at("dist"));
    let python = setup::maturin(project)?;
    if !is_built {
        setup::for_page(project, Build::Release)?;
        page::build_all(project)?;
    }
    empty(folder)?;
    let page = dist.join(hosts::SINGLE_FILE);
    copy(&page, &folder.join(hosts::SINGLE_FILE))?;

    let scratch = project.at("target/packing");
    empty(&scratch)?;
    copy(&dist, &scratch.join("ringscope"))?;
    let mut zip = project.command(&python);
    zip.args(["-m", "zipfile", "--create"])
        .arg(folder.join(format!("ringscope-site-{version}.zip")));
    prepare(zip.arg(scratch.join("ringscope")))?;

    let program = build_wheel(project, &python, &packages, &page, &scratch.join("wheel"))?;
    pack_for_npm(project, folder, &program, &scratch.join("npm"))?;
    lay_out(project, &program, &dist, &scratch.join("archive"))?;
    archive(&scratch.join("archive"), &packages.name, &packages.archive)?;

    let mut rows = vec![vec!["in target/package".to_owned(), "bytes".to_owned()]];
    for file in hosts::files(folder)? {
        let bytes = hosts::read(&folder.join(&file))?.len();
        rows.push(vec![file.display().to_string(), with_thousands(bytes)]);
    }
    print!("\n{}", table::render(&rows));
    Ok(())
}

/// Builds the wheel with this page in its program. Installs it into `into`, and returns that program.
fn build_wheel(
    project: &Project,
    python: &Path,
    Packages { folder, host, .. }: &Packages,
    page: &Path,
    into: &Path,
) -> Result<PathBuf> {
    let mut maturin = project.command(python.with_file_name("maturin"));
    // With `--target` the program has a folder of its own, and does not replace the one without a page.
    maturin.args(["build", "--profile=dist", "--target", host, "--out"]).arg(folder);
    if cfg!(target_os = "linux") {
        maturin.args(["--zig", "--compatibility=manylinux2014"]);
    }
    prepare(maturin.env("RINGSCOPE_PAGE", page).env("CARGO_ZIGBUILD_PYTHON_PATH", python))?;
    let mut pip = project.command(python);
    pip.args(["-m", "pip", "install", "--quiet", "--no-index", "--pre", "ringscope", "--target"]);
    prepare(pip.arg(into).arg("--find-links").arg(folder))?;
    Ok(into.join(format!("bin/ringscope{EXE_SUFFIX}")))
}

/// Packs the packages of all systems, and the one with this system's program.
fn pack_for_npm(project: &Project, folder: &Path, program: &Path, contents: &Path) -> Result<()> {
    let version = project.version()?;
    let npm = |arguments: &[&str]| {
        prepare(
            project.command("npm").args(arguments).arg("--loglevel=error").current_dir(contents),
        )
    };
    let pack = |folder: &Path| {
        // Trusted publishing accepts only packages that name the repository of the workflow.
        if let Ok(repository) = env::var("GITHUB_REPOSITORY") {
            let url = format!("repository.url=git+https://github.com/{repository}.git");
            npm(&["pkg", "set", "repository.type=git", &url])?;
        }
        npm(&["pack", "--pack-destination", &folder.to_string_lossy()])
    };
    let begin = |files: &[&str]| {
        empty(contents)?;
        files.iter().chain(&TEXTS).try_for_each(|it| copy(&project.at(it), &contents.join(it)))
    };
    begin(&["package.json", "dist", "packages/npm"])?;
    // The package is built already. With a script, npm would ask its users whether to trust it.
    npm(&["pkg", "delete", "scripts", "devDependencies"])?;
    pack(folder)?;
    // Only for a registry that has all of them: otherwise `npm ci` refuses the users' lock files.
    for platform in PLATFORMS {
        npm(&["pkg", "set", &format!("optionalDependencies.@ringscope/{platform}={version}")])?;
    }
    empty(&folder.join("registry"))?;
    pack(&folder.join("registry"))?;

    let platform =
        output(project.command("node").args(["-p", "process.platform + '-' + process.arch"]))?;
    let (os, cpu) = platform.trim().split_once('-').context("Node names no platform")?;
    begin(&[])?;
    copy(program, &contents.join(format!("ringscope{EXE_SUFFIX}")))?;
    let manifest = json!({
        "name": format!("@ringscope/{os}-{cpu}"),
        "version": version,
        "description": "The program of the package ringscope for one platform",
        "license": "MIT OR Apache-2.0",
        "os": [os],
        "cpu": [cpu],
        // Yarn cannot start a program that it keeps in a zip file.
        "preferUnplugged": true,
    });
    hosts::write(&contents.join("package.json"), &format!("{manifest:#}\n"))?;
    pack(folder)
}

/// Writes the contents of the release archive into a folder.
fn lay_out(project: &Project, program: &Path, dist: &Path, folder: &Path) -> Result<()> {
    empty(&folder.join("bin"))?;
    copy(program, &folder.join(format!("bin/ringscope{EXE_SUFFIX}")))?;
    copy(dist, &folder.join("site"))?;
    for file in ["docs"].into_iter().chain(TEXTS) {
        copy(&project.at(file), &folder.join(file))?;
    }
    let share = folder.join("share");
    prepare(project.command(program).arg("man").arg(share.join("man/man1")))?;
    for (shell, file) in COMPLETIONS {
        let file = share.join(file);
        empty(file.parent().context("a completion script has no folder")?)?;
        hosts::write(&file, &output(project.command(program).args(["completions", shell]))?)?;
    }
    Ok(())
}

/// Writes the files of a folder into a tar.gz file, below `name`. The same files give the same
/// bytes: they are sorted, and have neither their times nor their owner.
fn archive(folder: &Path, name: &str, file: &Path) -> Result<()> {
    let created = File::create(file).with_context(|| format!("creating {file:?}"))?;
    let mut tar = tar::Builder::new(GzEncoder::new(created, Compression::best()));
    tar.mode(HeaderMode::Deterministic);
    for member in hosts::files(folder)? {
        tar.append_path_with_name(folder.join(&member), Path::new(name).join(&member))
            .with_context(|| format!("adding {member:?} to {file:?}"))?;
    }
    tar.into_inner().and_then(GzEncoder::finish).with_context(|| format!("writing {file:?}"))?;
    Ok(())
}
