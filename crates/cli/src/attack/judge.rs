//! Runs the page's judge in Node: see `www/judge/terminal.js`.

use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use indicatif::ProgressBar;

use crate::output::cannot;
use crate::serve::page;
use ringscope_engine::base::{Error, Result};
use ringscope_judge::{Job, LONGEST_RUN_S, Report, Verdict};
use ringscope_page::address::versioned;
use ringscope_page::data::code::without_packages;

const OLDEST_NODE: u32 = 26;

/// The page in one file, which has the levels and the judge.
pub struct Page {
    html: String,
    files: page::Bundled,
}

impl Page {
    /// # Errors
    /// If the program has no page, or one without Build.
    pub fn open(chosen: Option<&Path>) -> Result<Self> {
        let html = page::find(chosen)?.ok_or_else(|| Error::refused(page::missing()))?;
        let page = Self { files: page::files_in(&html).unwrap_or_default(), html };
        if page.levels().next().is_none() {
            return Err(Error::invalid(
                "this page has no Build: pass the ringscope.html of version 0.5 or later",
            ));
        }
        Ok(page)
    }

    /// Returns the names and the texts of its English levels.
    pub fn levels(&self) -> impl Iterator<Item = (&str, &str)> {
        self.files.iter().filter_map(|(path, text)| {
            let name = path.strip_prefix("lessons/levels/build-")?.strip_suffix(".txt")?;
            Some((name, text.as_str()))
        })
    }

    fn version(&self) -> Option<&str> {
        let (_, rest) = self.html.split_once(r#"<meta name="ringscope-version" content=""#)?;
        rest.split('"').next()
    }

    /// # Errors
    /// If the page was built without npm.
    pub fn of_judge(&self, name: &str) -> Result<&str> {
        let text = self.files.get(&format!("judge/{name}")).map(String::as_str);
        text.or_else(|| page::element_in(&self.html, &versioned(name, self.version())))
            .ok_or_else(|| Error::refused(without_packages()))
    }
}

pub struct Judge {
    script: tempfile::TempPath,
    /// The first two lines of the script's input.
    modules: String,
}

impl Judge {
    /// # Errors
    /// If Node or a part of the page is missing.
    pub fn new(page: &Page) -> Result<Self> {
        let modules =
            format!("{}\n{}\n", page.of_judge("judge.wasm")?, page.of_judge("quickjs.wasm")?);
        let text = page.of_judge("terminal.js")?;
        check_node()?;
        let script = tempfile::NamedTempFile::with_suffix(".cjs")
            .and_then(|mut file| file.write_all(text.as_bytes()).map(|()| file.into_temp_path()))
            .map_err(|error| cannot("write to", &std::env::temp_dir(), error))?;
        Ok(Self { script, modules })
    }

    /// Carries out a job, and shows its progress on a terminal.
    ///
    /// # Errors
    /// If the job is not valid, or Node fails.
    pub fn run(&self, job: &Job, timeout_s: u32) -> Result<Verdict> {
        let mut node = Command::new("node");
        node.arg(&self.script).stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut node = node.spawn().map_err(|error| cannot("start", Path::new("node"), error))?;
        let job = serde_json::to_string(job).expect("a job is JSON");
        // If Node has ended, the missing verdict says so.
        let _ = writeln!(node.stdin.take().expect("it is piped"), "{}{job}", self.modules);
        let bar = ProgressBar::no_length();
        let verdict = await_verdict(&mut node, &bar, Duration::from_secs(timeout_s.into()));
        bar.finish_and_clear();
        let _ = (node.kill(), node.wait());
        verdict
    }
}

fn await_verdict(node: &mut Child, bar: &ProgressBar, timeout: Duration) -> Result<Verdict> {
    let (sender, lines) = mpsc::channel();
    let output = BufReader::new(node.stdout.take().expect("it is piped"));
    thread::spawn(move || {
        output.lines().map_while(|it| it.ok()).try_for_each(|it| sender.send(it))
    });
    while let Some(left) = timeout.checked_sub(bar.elapsed()) {
        let line = match lines.recv_timeout(left.min(Duration::from_secs(LONGEST_RUN_S.into()))) {
            Ok(line) => line,
            Err(RecvTimeoutError::Timeout) => break,
            Err(RecvTimeoutError::Disconnected) => {
                return Err(Error::refused("Node has ended without a verdict"));
            }
        };
        match serde_json::from_str(&line) {
            Ok(Report::Progress { done, all }) => {
                bar.set_length(all.into());
                bar.set_position(done.into());
            }
            Ok(Report::Verdict(verdict)) => return Ok(verdict),
            Ok(Report::Error(why)) => return Err(Error::refused(why).about("the judge has failed")),
            Err(_) => {
                return Err(Error::refused("the page is from another version than this program"));
            }
        }
    }
    Ok(Verdict::Undecided)
}

fn check_node() -> Result<()> {
    let output = Command::new("node").arg("--version").output();
    let found =
        output.map_or("none".into(), |it| String::from_utf8_lossy(&it.stdout).trim().to_owned());
    match found.trim_start_matches('v').split('.').next().and_then(|it| it.parse().ok()) {
        Some(OLDEST_NODE..) => Ok(()),
        _ => Err(Error::refused(format!(
            "levels need Node {OLDEST_NODE} or later on the PATH (https://nodejs.org); found: {found}"
        ))),
    }
}
