//! `cargo xtask package`: builds the two packages of a release into `target/package`.
//!
//! ```text
//!   ringscope-VERSION.tgz                              for npm: `dist`, as package.json lists it
//!   ringscope-VERSION-x86_64-unknown-linux-gnu.tar.gz  for the system that builds it:
//!     bin/ringscope          the program, which contains the page
//!     share/                 man pages and shell completions, laid out as in /usr/local
//!     site/                  `dist`: the page, the page in one file, course sample, lessons
//!     docs/, README.md, LICENSE-*
//! ```
//!
//! npm itself packs the first, so that it has the same files as an installation from a git URL
//! (`xtask/prepare.mjs`).

use crate::dist::with_thousands;
use crate::page::Build;
use crate::project::{Project, copy, empty, output, prepare};
use crate::{hosts, page, setup, table};
use anyhow::{Context, Result};
use flate2::Compression;
use flate2::write::GzEncoder;
use std::env::consts::EXE_SUFFIX;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use tar::HeaderMode;

/// Files of the repository that are in both packages.
const TEXTS: [&str; 3] = ["README.md", "LICENSE-APACHE", "LICENSE-MIT"];

/// The file in which each shell looks for the program's completions, below `share`.
const COMPLETIONS: [(&str, &str); 3] = [
    ("bash", "bash-completion/completions/ringscope"),
    ("fish", "fish/vendor_completions.d/ringscope.fish"),
    ("zsh", "zsh/site-functions/_ringscope"),
];

/// The paths of the packages, whether they are built or not.
pub struct Packages {
    folder: PathBuf,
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

pub fn run(project: &Project) -> Result<()> {
    let packages = Packages::of(project)?;
    setup::for_page(project, Build::Release)?;
    empty(&packages.folder)?;
    let dist = page::build_all(project)?;
    pack_for_npm(project, &packages.folder)?;

    let contents = packages.folder.join(&packages.name);
    let program = build_program(project, &packages.host, &dist.join(hosts::SINGLE_FILE))?;
    lay_out(project, &program, &dist, &contents)?;
    archive(&contents, &packages.name, &packages.archive)?;
    fs::remove_dir_all(&contents).with_context(|| format!("removing {contents:?}"))?;

    let mut rows = vec![vec!["package".to_owned(), "bytes".to_owned()]];
    for file in [&packages.npm, &packages.archive] {
        let name = file.strip_prefix(&project.root)?.display().to_string();
        rows.push(vec![name, with_thousands(hosts::read(file)?.len())]);
    }
    print!("\n{}", table::render(&rows));
    Ok(())
}

fn pack_for_npm(project: &Project, folder: &Path) -> Result<()> {
    let contents = folder.join("npm");
    empty(&contents)?;
    for file in ["package.json", "dist"].into_iter().chain(TEXTS) {
        copy(&project.at(file), &contents.join(file))?;
    }
    let npm = |arguments: &[&str]| {
        prepare(
            project.command("npm").args(arguments).arg("--loglevel=error").current_dir(&contents),
        )
    };
    // The package is built already. With a script, npm would ask its users whether to trust it.
    npm(&["pkg", "delete", "scripts", "devDependencies"])?;
    npm(&["pack", "--pack-destination=.."])?;
    fs::remove_dir_all(&contents).with_context(|| format!("removing {contents:?}"))
}

/// Builds the program with this page in it, and returns its path.
fn build_program(project: &Project, host: &str, page: &Path) -> Result<PathBuf> {
    // With `--target` it has a folder of its own, and does not replace the program without a page.
    let build = ["build", "--locked", "--release", "--package=ringscope", "--target", host];
    prepare(project.cargo(build).env("RINGSCOPE_PAGE", page))?;
    Ok(project.target()?.join(host).join(format!("release/ringscope{EXE_SUFFIX}")))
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
