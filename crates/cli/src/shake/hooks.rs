//! The connection to pytest, Jest, Mocha and Vitest.
//!
//! The scripts in `hooks` are copied into a folder, from which the variables `PYTHONPATH` and
//! `NODE_OPTIONS` load them into the command. So a suite needs no change, and scripts and program are
//! always of one version. They use these files of that folder:
//!
//! | file | contents |
//! |---|---|
//! | `run.json` | the scopes to run, and all known tests |
//! | `senders` | a [`Sender`] on each line, written before its request is sent |
//! | `results` | the [`State`] of a test on each line |
//! | `options` | from the fixtures in `packages`: the options of one server on each line |

use std::collections::{BTreeMap, BTreeSet};
use std::env;
use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{self, BufRead, BufReader};
use std::path::{Path, PathBuf};

use serde::Deserialize;
use serde::de::DeserializeOwned;

use super::scope::Scope;

const FILES: [(&str, &str); 9] = [
    ("ringscope_shake.py", include_str!("hooks/ringscope_shake.py")),
    // With `PYTEST_PLUGINS`, pytest would fail if the command sets its own `PYTHONPATH`.
    ("ringscope_shake-1.dist-info/METADATA", "Name: ringscope-shake\nVersion: 1\n"),
    (
        "ringscope_shake-1.dist-info/entry_points.txt",
        "[pytest11]\nringscope_shake = ringscope_shake\n",
    ),
    ("preload.cjs", include_str!("hooks/preload.cjs")),
    ("shared.cjs", include_str!("hooks/shared.cjs")),
    ("callers.cjs", include_str!("hooks/callers.cjs")),
    ("mocha.cjs", include_str!("hooks/mocha.cjs")),
    ("jest.cjs", include_str!("hooks/jest.cjs")),
    ("vitest.mjs", include_str!("hooks/vitest.mjs")),
];

/// Where a request comes from.
#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub struct Sender {
    pub scope: Scope,
    /// Whether the test itself sends it, or its teardown, and not the application.
    pub is_test: bool,
    pub is_teardown: bool,
    /// The functions of the application that lead to it, the innermost first, if the hook can see them.
    pub stack: Option<Vec<Caller>>,
    /// The innermost one, as version 0.4 named it.
    pub former_caller: Option<String>,
    /// Whether its test has stopped the timers, so that an SDK would wait for ever before a retry.
    pub has_fake_timers: bool,
    /// The value of the header of its one request.
    label: Option<String>,
    /// Or the process for which it holds until that names another sender.
    worker: Option<u32>,
}

impl Sender {
    pub fn callers(&self) -> &[Caller] {
        self.stack.as_deref().unwrap_or_default()
    }
}

#[derive(Clone, Deserialize)]
pub struct Caller {
    pub function: String,
    /// With its file: `shop.py:16`.
    pub line: String,
}

#[derive(Clone, PartialEq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum State {
    Running,
    Passed,
    /// With the assertion or the error.
    Failed(String),
}

#[derive(Deserialize)]
pub struct TestResult {
    pub scope: Scope,
    pub state: State,
}

/// The options of `ringscope serve` that a fixture was given, and the folder in which it runs.
#[derive(PartialEq, Eq, PartialOrd, Ord, Deserialize)]
pub struct FixtureOptions {
    pub words: Vec<String>,
    pub folder: PathBuf,
}

/// The scripts and files of one run. No later run uses this folder, because workers can outlive
/// their command, as with Jest's `--bail`, and go on to report results.
pub struct Hooks {
    folder: PathBuf,
}

impl Hooks {
    pub fn install(scratch: &Path) -> io::Result<Self> {
        let folder = tempfile::tempdir_in(scratch)?.keep();
        for (name, text) in FILES {
            let path = folder.join(name);
            fs::create_dir_all(path.parent().unwrap_or(&folder))?;
            fs::write(path, text)?;
        }
        Ok(Self { folder })
    }

    /// Returns the variables that load the scripts.
    pub fn variables(&self) -> [(&'static str, OsString); 3] {
        let own = env::var_os("PYTHONPATH").filter(|it| !it.is_empty());
        let folders = own.iter().flat_map(env::split_paths).chain([self.folder.clone()]);
        let preload = serde_json::json!(self.folder.join("preload.cjs").to_string_lossy());
        let mut options = env::var_os("NODE_OPTIONS").unwrap_or_default();
        options.push(format!(" --require {preload}"));
        [
            ("PYTHONPATH", env::join_paths(folders).ok().or(own.clone()).unwrap_or_default()),
            ("NODE_OPTIONS", options),
            // For the plugin in `packages`, which loads the script if `PYTHONPATH` was replaced.
            ("RINGSCOPE_SHAKE_HOOKS", self.folder.clone().into()),
        ]
    }

    /// Prepares a run of these scopes.
    pub fn begin(&self, scopes: &BTreeSet<Scope>, tests: &BTreeSet<Scope>) -> io::Result<Senders> {
        let root = env::current_dir()?;
        let run =
            serde_json::json!({ "root": root.to_string_lossy(), "scopes": scopes, "tests": tests });
        fs::write(self.folder.join("run.json"), run.to_string())?;
        fs::write(self.folder.join("results"), "")?;
        fs::write(self.folder.join("senders"), "")?;
        let file = BufReader::new(File::open(self.folder.join("senders"))?);
        Ok(Senders { file: Some(file), ..Senders::default() })
    }

    /// Returns a number that grows whenever a test begins or ends.
    pub fn progress(&self) -> u64 {
        fs::metadata(self.folder.join("results")).map_or(0, |it| it.len())
    }

    pub fn results(&self) -> io::Result<Vec<TestResult>> {
        self.lines_of("results")
    }

    /// Returns the options with which fixtures would have started their own servers.
    pub fn fixture_options(&self) -> BTreeSet<FixtureOptions> {
        self.lines_of("options").into_iter().flatten().collect()
    }

    fn lines_of<T: DeserializeOwned>(&self, file: &str) -> io::Result<Vec<T>> {
        let lines = BufReader::new(File::open(self.folder.join(file))?).split(b'\n');
        Ok(lines.filter_map(|line| serde_json::from_slice(&line.ok()?).ok()).collect())
    }
}

/// Follows the file `senders` during a run.
#[derive(Default)]
pub struct Senders {
    file: Option<BufReader<File>>,
    /// The beginning of a line that is still being written.
    line: Vec<u8>,
    labelled: BTreeMap<String, Sender>,
    workers: BTreeMap<u32, Sender>,
}

impl Senders {
    /// Returns the sender of a request that has just arrived. Without a label, it is only known if
    /// there is one worker.
    pub fn of(&mut self, label: Option<&str>) -> Sender {
        while let Some(file) = &mut self.file
            && file.read_until(b'\n', &mut self.line).is_ok()
            && self.line.ends_with(b"\n")
        {
            let sender: Sender = serde_json::from_slice(&self.line).unwrap_or_default();
            match (sender.label.clone(), sender.worker) {
                (Some(label), _) => self.labelled.insert(label, sender),
                (None, worker) => worker.and_then(|worker| self.workers.insert(worker, sender)),
            };
            self.line.clear();
        }
        let mut busy = self.workers.values().filter(|it| !it.scope.is_whole());
        let only = busy.next().filter(|_| busy.next().is_none());
        label.and_then(|it| self.labelled.remove(it)).or(only.cloned()).unwrap_or_default()
    }
}
