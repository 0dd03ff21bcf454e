//! Virtual environments of Python in the cache folder, each with its packages in fixed versions.

use super::system::apt_install;
use crate::project::{Project, prepare, probe, say};
use anyhow::{Context, Result, bail};
use std::path::PathBuf;

/// boto3, mypy and pytest-xdist need Python 3.10. The `python3` of macOS is 3.9.
const OLDEST_MINOR: u32 = 10;
/// The last `python3.N` that is looked for.
const NEWEST_MINOR: u32 = 20;

/// Packages from PyPI, with their versions. boto3 is AWS's SDK for Python. Tests put a figure into
/// MkDocs, and validate a SCORM manifest with xmlschema.
const PYTHON_PACKAGES: [(&str, &str); 7] = [
    ("boto3", "1.45.14"),
    ("mkdocs", "1.6.1"),
    ("xmlschema", "4.3.2"),
    ("pytest", "9.2.0"),
    ("pytest-xdist", "3.9.0"),
    ("mypy", "2.5.0"),
    ("ruff", "0.17.8"),
];
/// Zig links the program for an old glibc.
const WHEEL_PACKAGES: [(&str, &str); 2] = [("maturin", "1.17.3"), ("ziglang", "0.17.1")];
/// The workbench imports `lazy`, but does not require it.
const OPENEDX_PACKAGES: [(&str, &str); 3] =
    [("openedx-scorm-xblock", "19.1.0"), ("xblock-sdk", "0.14.0"), ("lazy", "2.0")];

/// Returns a Python that has [`PYTHON_PACKAGES`], installed in the cache folder: the system's Python
/// stays unchanged.
pub fn python(project: &Project) -> Result<PathBuf> {
    python_with(project, "python", &PYTHON_PACKAGES)
}

/// Returns another one with Open edX's SCORM player, and the workbench in which it runs.
pub fn openedx(project: &Project) -> Result<PathBuf> {
    python_with(project, "openedx", &OPENEDX_PACKAGES)
}

/// Returns another one that builds wheels.
pub fn maturin(project: &Project) -> Result<PathBuf> {
    python_with(project, "maturin", &WHEEL_PACKAGES[..1 + usize::from(cfg!(target_os = "linux"))])
}

fn python_with(project: &Project, folder: &str, packages: &[(&str, &str)]) -> Result<PathBuf> {
    let folder = project.tools().join(folder);
    let python = folder.join(if cfg!(windows) { "Scripts/python.exe" } else { "bin/python" });
    let pinned: Vec<_> =
        packages.iter().map(|(name, version)| format!("{name}=={version}")).collect();
    let wanted = pinned.join(" ");
    let list = "import sys, importlib.metadata as m; \
                print(*(f'{name}=={m.version(name)}' for name in sys.argv[1:]))";
    let names = packages.iter().map(|(name, _)| name);
    if probe(project.command(&python).args(["-c", list]).args(names)).as_ref() == Some(&wanted) {
        return Ok(python);
    }
    let system = interpreter(|name| probe(project.command(name).arg("--version")))?;
    let system = system.as_deref().unwrap_or("python3");
    say(&format!("Installing {wanted} into {} (seconds)", folder.display()));
    let create = || prepare(project.command(system).args(["-m", "venv", "--clear"]).arg(&folder));
    if create().is_err() {
        // Debian has the module venv in a package of its own.
        apt_install(project, "python3-venv").with_context(|| {
            format!("Python 3.{OLDEST_MINOR} or later is needed, with its module venv")
        })?;
        create()?;
    }
    let mut install = project.command(&python);
    install.args(["-m", "pip", "install", "--quiet", "--disable-pip-version-check"]);
    prepare(install.args(pinned))
        .with_context(|| format!("pip could not install {wanted}; its message is above"))?;
    Ok(python)
}

/// Returns the name of a Python that is new enough, or `None` if there is no Python 3 at all.
/// `version_of` returns what a program prints for `--version`.
fn interpreter(version_of: impl Fn(&str) -> Option<String>) -> Result<Option<String>> {
    let numbered = (OLDEST_MINOR..=NEWEST_MINOR).map(|minor| format!("python3.{minor}"));
    let minor_of = |name: &str| -> Option<u32> {
        version_of(name)?.strip_prefix("Python 3.")?.split('.').next()?.parse().ok()
    };
    let mut too_old = None;
    for name in ["python3", "python"].map(str::to_owned).into_iter().chain(numbered) {
        match minor_of(&name) {
            Some(OLDEST_MINOR..) => return Ok(Some(name)),
            minor => too_old = too_old.max(minor),
        }
    }
    let Some(minor) = too_old else { return Ok(None) };
    bail!("Python 3.{OLDEST_MINOR} or later is needed (https://www.python.org); found: 3.{minor}")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn among(installed: &[(&str, &str)]) -> Result<Option<String>> {
        interpreter(|name| Some(format!("Python {}", installed.iter().find(|it| it.0 == name)?.1)))
    }

    #[test]
    fn a_python_that_is_too_old_is_passed_over_or_named() {
        let installed = [("python3", "3.9.6"), ("python", "2.7.18"), ("python3.13", "3.13.0")];
        assert_eq!(among(&installed).unwrap().unwrap(), "python3.13");
        assert!(among(&installed[..2]).unwrap_err().to_string().ends_with("found: 3.9"));
        assert_eq!(among(&[("python", "3.10.1")]).unwrap().unwrap(), "python");
        assert_eq!(among(&[]).unwrap(), None);
    }
}
