//! Runs the command once, against a new server.

use std::collections::BTreeSet;
use std::fs::File;
use std::future::poll_fn;
use std::io::{self, Read, Seek, SeekFrom};
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex, PoisonError};
use std::task::Poll;
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use clap::Parser;
use tempfile::TempDir;

use super::Options;
use super::credentials::{DUMMY, Replacement};
use super::ending::{Ending, saved};
use super::hooks::{FixtureOptions, Hooks};
use super::journal::{Baseline, Fault, Journal};
use super::scope::Scope;
use super::trial::{Outcome, Trial};
use crate::serve::{Serve, Watched, end_signal};
use ringscope_engine::base::{Error, Result};
use ringscope_engine::sim::RequestFault;

/// Of a longer output, only the end is kept.
const MAX_OUTPUT_BYTES: u64 = 64 << 20;
/// A run hangs if no test begins or ends for this much longer than five times the longest such pause
/// of the first run.
const MARGIN: Duration = Duration::from_secs(15);
/// Further time for each fault, in which an SDK waits before its retry.
const PER_FAULT: Duration = Duration::from_secs(2);
/// The same for a missing response, for which boto3 waits a minute.
const PER_TIMEOUT: Duration = Duration::from_secs(75);
/// The time in which a command can clean up before it is killed.
#[cfg(unix)]
const TEARDOWN: Duration = Duration::from_secs(10);

/// Why there will be no further run.
pub enum Stop {
    Ended(Ending),
    Error(Error),
}

impl From<Error> for Stop {
    fn from(error: Error) -> Self {
        Self::Error(error)
    }
}

#[derive(Parser)]
#[command(name = "ringscope serve", no_binary_name = true)]
struct ServeOptions {
    #[command(flatten)]
    serve: Serve,
}

pub struct Runner<'a> {
    options: &'a Options,
    serve: Serve,
    scratch: TempDir,
    deadline: Instant,
    credentials: Replacement,
    /// Ends at Ctrl-C, SIGTERM or SIGHUP.
    signal: JoinHandle<()>,
    pub baseline: Baseline,
    longest_pause: Option<Duration>,
    /// The options that fixtures have asked for in the last run.
    of_fixtures: BTreeSet<FixtureOptions>,
}

impl<'a> Runner<'a> {
    pub fn new(options: &'a Options) -> Result<Self> {
        let words = options.serve.as_deref().unwrap_or_default().split_whitespace();
        if words.clone().any(|word| word.starts_with("--port")) {
            return Err(Error::invalid("give --port to shake itself, not inside --serve"));
        }
        let mut serve = ServeOptions::parse_from(words).serve;
        if !options.tables.is_empty() {
            serve.tables = options.tables.clone();
        }
        serve.tables.read()?;
        let failed = |error: io::Error| Error::refused(format!("cannot start: {error}"));
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        let runtime = runtime.map_err(failed)?;
        // The first poll installs the handlers. Without them, the first run would inherit that a
        // shell's background job ignores Ctrl-C.
        let mut interrupted = Box::pin(interruption());
        let _ = runtime.block_on(poll_fn(|cx| Poll::Ready(interrupted.as_mut().poll(cx))));
        let scratch = TempDir::new().map_err(failed)?;
        let credentials = match options.keep_credentials {
            true => Replacement::default(),
            false => Replacement::new(scratch.path()).map_err(failed)?,
        };
        if !credentials.replaced.is_empty() {
            notice!(
                "the command gets dummy keys instead of {}, so that it cannot reach AWS. \
                 --keep-credentials keeps them",
                credentials.replaced.join(", ")
            );
        }
        Ok(Self {
            options,
            credentials,
            serve,
            scratch,
            deadline: Instant::now() + Duration::from_micros(options.limit.0),
            signal: thread::spawn(move || runtime.block_on(interrupted)),
            baseline: Baseline::default(),
            longest_pause: None,
            of_fixtures: BTreeSet::new(),
        })
    }

    /// Gives later servers the options of the last run's fixtures, unless `shake` has its own.
    /// Returns whether it has done so.
    pub fn adopt_fixture_options(&mut self) -> Result<bool> {
        let has_own = self.options.serve.is_some() || !self.options.tables.is_empty();
        let given = self.of_fixtures.iter().find(|it| !it.words.is_empty());
        let Some(FixtureOptions { words, folder }) = given.filter(|_| !has_own) else {
            return Ok(false);
        };
        if self.of_fixtures.iter().any(|it| it.words != *words) {
            notice!("the fixtures have different options, so none apply: choose some by --serve");
            return Ok(false);
        }
        let parsed = ServeOptions::try_parse_from(words).map_err(|error| {
            let text = error.to_string();
            let cause = text.lines().next().unwrap_or_default().trim_start_matches("error: ");
            Error::invalid(format!("in the options of the fixture: {cause}"))
        })?;
        (self.serve, self.longest_pause) = (parsed.serve.for_repeated_runs(folder), None);
        self.serve.tables.read()?;
        Ok(true)
    }

    /// Runs these scopes, which must not overlap.
    pub fn run(
        &mut self,
        faults: &[Fault],
        scopes: &BTreeSet<Scope>,
    ) -> std::result::Result<Trial, Stop> {
        let failed =
            |error: io::Error| Error::refused(format!("cannot use a temporary file: {error}"));
        let shared = Arc::new(Mutex::new(Journal::default()));
        let journal = || shared.lock().unwrap_or_else(PoisonError::into_inner);
        let (port, scratch) = (self.options.port.unwrap_or(0), self.scratch.path().to_owned());
        let hooks = Hooks::install(&scratch).map_err(failed)?;
        let server = Watched::start(&self.serve, port, scratch, shared.clone())?;
        let url = format!("http://{}", server.address);
        let senders = hooks.begin(scopes, &self.baseline.tests).map_err(failed)?;
        let ran = self.set_up(&url, &hooks).and_then(|()| {
            *journal() = Journal::new(faults, self.baseline.clone(), senders);
            let program = &self.options.command[0];
            // `Command` looks only for `npm.exe`, not for `npm.cmd`.
            #[cfg(windows)]
            let program = which::which(program).unwrap_or_else(|_| program.into());
            let mut command = Command::new(program);
            command.args(&self.options.command[1..]).envs(hooks.variables());
            self.execute(command, &url, &hooks, self.patience(faults))
        });
        // Before the server ends, which fails the tests of any worker that is left.
        let results = hooks.results();
        self.of_fixtures = hooks.fixture_options();
        server.end()?;
        let (outcome, output, pause) = ran?;
        self.longest_pause.get_or_insert(pause);
        let journal = std::mem::take(&mut *journal());
        Ok(Trial::new(outcome, output, journal, results.map_err(failed)?, scopes))
    }

    fn set_up(&self, url: &str, hooks: &Hooks) -> std::result::Result<(), Stop> {
        let Some(line) = &self.options.setup else { return Ok(()) };
        let mut command = Command::new(if cfg!(windows) { "cmd" } else { "sh" });
        #[cfg(windows)]
        std::os::windows::process::CommandExt::raw_arg(command.arg("/C"), line);
        #[cfg(not(windows))]
        command.args(["-c", line]);
        match self.execute(command, url, hooks, Duration::MAX)? {
            (Outcome::Passed, ..) => Ok(()),
            (_, output, _) => {
                let what =
                    format!("the command of --setup has failed\n{}", saved(&output, self.options)?);
                Err(Error::refused(what).into())
            }
        }
    }

    /// Returns how a command has ended, its output, and its longest pause between two tests' events.
    fn execute(
        &self,
        mut command: Command,
        url: &str,
        hooks: &Hooks,
        patience: Duration,
    ) -> std::result::Result<(Outcome, String, Duration), Stop> {
        let program = command.get_program().to_string_lossy().into_owned();
        let failed = |error: io::Error| {
            let advice =
                if program.contains(' ') { ". Give the command without quotes" } else { "" };
            Error::refused(format!("cannot run {program}: {error}{advice}"))
        };
        // Not a pipe, which a daemon of the command would keep open.
        let mut output = tempfile::tempfile().map_err(failed)?;
        let mut child = self.spawn(&mut command, url, &output).map_err(failed)?;
        let (outcome, pause) = self.wait(&mut child, hooks, patience)?;
        Ok((outcome, end_of(&mut output).map_err(failed)?, pause))
    }

    fn spawn(&self, command: &mut Command, url: &str, output: &File) -> io::Result<Child> {
        command.stdin(Stdio::null());
        command.stdout(output.try_clone()?).stderr(output.try_clone()?);
        command.env("AWS_ENDPOINT_URL_DYNAMODB", url).env("AWS_ENDPOINT_URL_DYNAMODB_STREAMS", url);
        // For the fixtures in `packages`, which then start no server of their own.
        command.env("RINGSCOPE_SHAKE", url);
        let region =
            ["AWS_REGION", "AWS_DEFAULT_REGION"].iter().find_map(|it| std::env::var(it).ok());
        let region = region.as_deref().unwrap_or(ringscope_dynamodb::REGION);
        let defaults = [
            ("AWS_ENDPOINT_URL", url),
            ("AWS_ACCESS_KEY_ID", DUMMY),
            ("AWS_SECRET_ACCESS_KEY", DUMMY),
            ("AWS_REGION", region),
            ("AWS_DEFAULT_REGION", region),
        ];
        command.envs(defaults.into_iter().filter(|(name, _)| std::env::var_os(name).is_none()));
        let variable = |name: &str| std::env::var(name).or(std::env::var(name.to_uppercase())).ok();
        if variable("http_proxy").is_some() && variable("no_proxy").is_none_or(|it| it != "*") {
            let hosts =
                variable("no_proxy").map(|it| it + ",").unwrap_or_default() + "127.0.0.1,localhost";
            command.env("no_proxy", &hosts).env("NO_PROXY", hosts);
        }
        for (name, value) in &self.credentials.variables {
            match value {
                Some(value) => command.env(name, value),
                None => command.env_remove(name),
            };
        }
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(command, 0);
        command.spawn()
    }

    fn patience(&self, faults: &[Fault]) -> Duration {
        let has_timeout = faults.iter().any(|fault| fault.kind == RequestFault::Timeout);
        let each = if has_timeout { PER_TIMEOUT } else { PER_FAULT };
        let waits = each * faults.len().min(self.options.faults.into()) as u32;
        self.longest_pause.map_or(Duration::MAX, |pause| 5 * pause + MARGIN + waits)
    }

    fn wait(
        &self,
        child: &mut Child,
        hooks: &Hooks,
        patience: Duration,
    ) -> std::result::Result<(Outcome, Duration), Stop> {
        let (mut progress, mut since, mut longest) = (0, Instant::now(), Duration::ZERO);
        let cut_short = loop {
            longest = longest.max(since.elapsed());
            if hooks.progress() != progress {
                (progress, since) = (hooks.progress(), Instant::now());
            }
            match child.try_wait() {
                Ok(Some(status)) if status.success() => return Ok((Outcome::Passed, longest)),
                Ok(Some(_)) | Err(_) => return Ok((Outcome::Failed, longest)),
                Ok(None) if self.signal.is_finished() => {
                    break Err(Stop::Ended(Ending::Interrupted));
                }
                Ok(None) if Instant::now() >= self.deadline => {
                    break Err(Stop::Ended(Ending::TimeLimit));
                }
                Ok(None) if since.elapsed() > patience => break Ok((Outcome::Hung, longest)),
                Ok(None) => thread::sleep(Duration::from_millis(5)),
            }
        };
        kill(child);
        cut_short
    }
}

/// Waits for Ctrl-C, SIGTERM or the end of the terminal.
async fn interruption() {
    #[cfg(unix)]
    {
        use tokio::signal::unix::{SignalKind, signal};
        // A handler would undo `nohup`, under which this shell survives.
        let probe = Command::new("sh").args(["-c", "kill -HUP $$"]).stderr(Stdio::null()).status();
        if !probe.is_ok_and(|status| status.success())
            && let Ok(mut hangup) = signal(SignalKind::hangup())
        {
            return tokio::select! {
                _ = hangup.recv() => {}
                () = end_signal() => {}
            };
        }
    }
    end_signal().await;
}

/// Ends the command and its workers: first as Ctrl-C does, so that the tests can clean up.
fn kill(child: &mut Child) {
    #[cfg(unix)]
    {
        use rustix::process::{Pid, Signal, kill_process_group};
        let (group, began) = (Pid::from_child(child), Instant::now());
        let _ = kill_process_group(group, Signal::INT);
        while began.elapsed() < TEARDOWN && matches!(child.try_wait(), Ok(None)) {
            thread::sleep(Duration::from_millis(5));
        }
        let _ = kill_process_group(group, Signal::KILL);
    }
    #[cfg(windows)]
    let _ = Command::new("taskkill").args(["/T", "/F", "/PID", &child.id().to_string()]).output();
    let _ = child.kill().and_then(|()| child.wait());
}

fn end_of(output: &mut File) -> io::Result<String> {
    let (length, mut bytes) = (output.metadata()?.len(), Vec::new());
    output.seek(SeekFrom::Start(length.saturating_sub(MAX_OUTPUT_BYTES)))?;
    output.take(MAX_OUTPUT_BYTES).read_to_end(&mut bytes)?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}
