//! Finds browsers and other programs of the system, and installs missing ones with `apt-get`.

use crate::project::{Project, prepare, probe, say};
use anyhow::{Context, Result, bail};
use std::collections::BTreeMap;
use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};
use std::process::Command;
use which::{which, which_all};

/// A program that the tests need.
struct Wanted {
    /// Environment variable that can name its path.
    variable: &'static str,
    programs: &'static [&'static str],
    /// Debian's package that contains it, and after a space any other that it needs.
    package: &'static str,
}

const CHROMIUM: [Wanted; 2] = [
    Wanted {
        variable: "CHROMIUM",
        programs: &[
            "chromium",
            "chromium-browser",
            "google-chrome",
            "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
        ],
        package: "chromium",
    },
    Wanted { variable: "CHROMEDRIVER", programs: &["chromedriver"], package: "chromium-driver" },
];

const OTHER_BROWSERS: [Wanted; 3] = [
    // It needs no driver: Firefox and Playwright both speak WebDriver BiDi.
    Wanted { variable: "FIREFOX", programs: &["firefox-esr", "firefox"], package: "firefox-esr" },
    Wanted {
        variable: "WEBKIT_DRIVER",
        programs: &["WebKitWebDriver"],
        package: "webkit2gtk-driver",
    },
    // WebKitGTK needs a display. `xvfb-run` fails without xauth, which xvfb only recommends.
    Wanted { variable: "XVFB_RUN", programs: &["xvfb-run"], package: "xvfb xauth" },
];

const WINE: [Wanted; 2] = [
    Wanted { variable: "WINE", programs: &["wine"], package: "wine wine64" },
    Wanted {
        variable: "CARGO_TARGET_X86_64_PC_WINDOWS_GNU_LINKER",
        programs: &["x86_64-w64-mingw32-gcc"],
        package: "gcc-mingw-w64-x86-64",
    },
];

/// Chromium's headless shell, with which a test takes half of the time. It is optional, because not
/// every system with apt-get has this package.
const SHELL: Wanted = Wanted {
    variable: "CHROMIUM_SHELL",
    programs: &["chromium-headless-shell", "chrome-headless-shell"],
    package: "chromium-headless-shell",
};

impl Wanted {
    fn installed(&self) -> impl Iterator<Item = PathBuf> {
        self.programs.iter().flat_map(which_all).flatten()
    }

    fn find(&self) -> Option<PathBuf> {
        let named = std::env::var_os(self.variable).map(PathBuf::from);
        named.or_else(|| self.installed().find(|program| !is_snap(program)))
    }

    /// Fails if the program is installed only as a snap.
    fn refuse_snap(&self) -> Result<()> {
        let (None, Some(snap)) = (self.find(), self.installed().next()) else { return Ok(()) };
        bail!(
            "{} is a snap, which cannot read the tests' temporary files: install a build from its \
             makers, and put that on PATH or name it in {}",
            snap.display(),
            self.variable
        )
    }
}

/// Whether a program is a snap, or a script that starts one, as Ubuntu's Chromium and Firefox are.
fn is_snap(program: &Path) -> bool {
    let mut start = Vec::new();
    let is_read =
        File::open(program).and_then(|it| it.take(16_384).read_to_end(&mut start)).is_ok();
    let is_script = is_read && start.starts_with(b"#!");
    program.parent().is_some_and(|folder| folder.ends_with("snap/bin"))
        || is_script && String::from_utf8_lossy(&start).contains("/snap/bin/")
}

/// Returns the installed browsers and drivers, each with the variable that names it to a test.
pub fn browsers() -> BTreeMap<&'static str, PathBuf> {
    let all = CHROMIUM.iter().chain(&OTHER_BROWSERS).chain([&SHELL]);
    all.filter_map(|wanted| Some((wanted.variable, wanted.find()?))).collect()
}

pub fn chromium(project: &Project) -> Result<()> {
    install_missing(project, &CHROMIUM)?;
    if let Err(error) = install_missing(project, &[SHELL]) {
        say(&format!("The tests take longer without {}: {error:#}", SHELL.package));
    }
    Ok(())
}

pub fn other_browsers(project: &Project) -> Result<()> {
    install_missing(project, &OTHER_BROWSERS)
}

/// Installs what builds and runs programs for Windows.
pub fn wine(project: &Project) -> Result<()> {
    install_missing(project, &WINE)
}

/// Installs Debian's packages for the programs that are missing.
fn install_missing(project: &Project, wanted: &[Wanted]) -> Result<()> {
    wanted.iter().try_for_each(Wanted::refuse_snap)?;
    let missing = wanted.iter().filter(|wanted| wanted.find().is_none());
    let (packages, variables): (Vec<_>, Vec<_>) =
        missing.map(|wanted| (wanted.package, wanted.variable)).unzip();
    if packages.is_empty() {
        return Ok(());
    }
    apt_install(project, &packages.join(" ")).with_context(|| {
        format!("a program is missing (if it is not on PATH, set {})", variables.join(" and "))
    })?;
    // Ubuntu's packages of browsers install snaps.
    wanted.iter().try_for_each(Wanted::refuse_snap)
}

/// Installs Debian's packages, after saying so. Without the right to do that, the error names them.
pub fn apt_install(project: &Project, packages: &str) -> Result<()> {
    if which("apt-get").is_err() {
        bail!("install what Debian calls {packages}");
    }
    let is_root = probe(Command::new("id").arg("-u")).as_deref() == Some("0");
    // `-n`: a password prompt would block a run without a terminal.
    let start: &[&str] = if is_root { &["env"] } else { &["sudo", "-n"] };
    let apt_get = |arguments: &str| {
        let mut command = project.command(start[0]);
        command.args(&start[1..]).args(["DEBIAN_FRONTEND=noninteractive", "apt-get", "-q"]);
        prepare(command.args(arguments.split(' ')))
    };
    say(&format!("Installing Debian's {packages} on this system, with apt-get as root"));
    apt_get("update")
        .and_then(|()| apt_get(&format!("install --yes --no-install-recommends {packages}")))
        .with_context(|| format!("run `sudo apt-get install {packages}`, then try again"))
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use std::fs::{self, Permissions};
    use std::os::unix::fs::PermissionsExt;

    #[test]
    fn a_snap_is_passed_over_or_named() {
        let folder = std::env::temp_dir().join(format!("ringscope-snap-{}", std::process::id()));
        fs::create_dir_all(folder.join("snap/bin")).unwrap();
        let programs = [
            ("snap/bin/chromium", ""),
            ("chromium-browser", "#!/bin/sh\n/snap/bin/chromium"),
            ("google-chrome", "#!/bin/sh\nchrome"),
        ];
        let programs = programs.map(|(name, text)| {
            let file = folder.join(name);
            fs::write(&file, text).unwrap();
            fs::set_permissions(&file, Permissions::from_mode(0o755)).unwrap();
            &*file.display().to_string().leak()
        });
        let first = |count: usize| Wanted {
            variable: "NOT_SET",
            programs: programs[..count].to_vec().leak(),
            package: "",
        };
        assert_eq!(first(3).find(), Some(folder.join("google-chrome")));
        assert!(first(3).refuse_snap().is_ok() && first(0).refuse_snap().is_ok());
        assert!(first(2).refuse_snap().unwrap_err().to_string().contains("chromium is a snap"));
        fs::remove_dir_all(folder).unwrap();
    }
}
