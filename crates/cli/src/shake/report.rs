//! The progress and the result: as text, as JSON, and in files.

use std::collections::BTreeMap;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use console::{Color, strip_ansi_codes, style};
use indicatif::{ProgressBar, ProgressStyle};

use super::Options;
use super::accepted::{AND, Accepted};
use super::ending::{Ending, advice, saved};
use super::failure::Failure;
use super::junit::{self, TestCase};
use super::pages::Pages;
use super::plan::Candidate;
use super::scope::Scope;
use super::signature::Signature;
use super::trial::Trial;
use crate::output::cannot;
use ringscope_engine::base::{Result, counted};

/// Time between two lines of progress, where there is no terminal for a bar.
const PROGRESS_EVERY: Duration = Duration::from_secs(15);

pub struct Report<'a> {
    options: &'a Options,
    pub accepted: Accepted,
    pub pages: Pages,
    bar: ProgressBar,
    last_progress: Instant,
    runs: usize,
    tests: usize,
    requests: usize,
    /// Faults: all, those still to be tried, and those whose request did not come again.
    planned: usize,
    left: usize,
    missed: usize,
    /// The signatures of all faults, and whether one fault of each has been tried.
    kinds: BTreeMap<Signature, bool>,
    failures: Vec<Failure>,
}

impl<'a> Report<'a> {
    pub fn new(options: &'a Options, accepted: Accepted) -> Self {
        let style = ProgressStyle::with_template("{bar:30} {msg}").expect("the template is right");
        Self {
            options,
            accepted,
            pages: Pages::default(),
            bar: ProgressBar::new(1).with_style(style),
            last_progress: Instant::now(),
            runs: 0,
            tests: 0,
            requests: 0,
            planned: 0,
            left: 0,
            missed: 0,
            kinds: BTreeMap::new(),
            failures: Vec::new(),
        }
    }

    /// Takes the run without faults, and the faults for it.
    pub fn begin(&mut self, trial: &Trial, all: &[Candidate]) {
        (self.tests, self.requests) = (trial.tests.len(), trial.journal.entries.len());
        self.kinds = all.iter().map(|it| (it.signature.clone(), false)).collect();
        self.planned = all.iter().filter(|it| !self.accepted.has(&it.signature)).count();
        self.bar.set_length(self.planned as u64);
        let mut line = counted(self.requests, "request");
        if self.tests > 0 {
            line = format!("{}, {line}", counted(self.tests, "test"));
        }
        let senders = || trial.journal.entries.iter().map(|it| &it.sender);
        for (count, what) in [
            (senders().filter(|it| it.is_test).count(), "by the tests themselves"),
            (senders().filter(|it| it.has_fake_timers).count(), "with fake timers"),
        ] {
            line.extend((count > 0).then(|| format!(" ({count} {what})")));
        }
        let faults = counted(self.planned, "fault");
        self.bar
            .suspend(|| eprintln!("The command passes without faults: {line}, {faults} to try\n"));
    }

    pub fn note(&mut self, left: &[Candidate]) {
        self.left = left.len();
    }

    /// Counts a fault that a test has survived, unless its request did not come.
    pub fn count(&mut self, candidate: &Candidate, has_acted: bool) {
        match has_acted {
            true => drop(self.kinds.insert(candidate.signature.clone(), true)),
            false => self.missed += 1,
        }
    }

    pub fn begin_run(&mut self, purpose: &str) {
        self.runs += 1;
        let (run, done, all) = (self.runs, self.planned - self.left, self.planned);
        let progress = match all {
            0 => format!("Run {run}, {purpose}"),
            _ => format!("Run {run}, {purpose} ({done} of {all} faults done)"),
        };
        if self.bar.is_hidden() && self.last_progress.elapsed() >= PROGRESS_EVERY {
            eprintln!("{progress}");
            self.last_progress = Instant::now();
        }
        self.bar.set_position(done as u64);
        self.bar.set_message(progress);
    }

    /// Writes the files of a scope's failure, and prints it if it is confirmed.
    pub fn add(&mut self, trial: &Trial, scope: &Scope, confirmed: bool) -> Result<()> {
        let number = self.failures.len() + 1;
        let stem = self.options.out.join(number.to_string());
        let failure = Failure::new(trial, scope, confirmed, &stem)?;
        if confirmed && !self.options.json {
            self.bar.suspend(|| outln!("{}", failure.text(number)));
        }
        self.failures.push(failure);
        Ok(())
    }

    pub fn confirmed(&self) -> usize {
        self.failures.iter().filter(|failure| failure.confirmed).count()
    }

    /// Returns the confirmed failure with a fault of this signature, and its number.
    fn failure_of(&self, signature: &Signature) -> Option<(usize, &Failure)> {
        let has =
            |it: &Failure| it.confirmed && it.signature.split(AND).any(|it| it == signature.text);
        (1..).zip(&self.failures).find(|(_, failure)| has(failure))
    }

    /// Whether a signature is reported or accepted.
    pub fn has(&self, signature: &Signature) -> bool {
        self.failure_of(signature).is_some() || self.accepted.has(signature)
    }

    /// Whether a fault has the signature of a report that does not list the fault's test yet.
    pub fn lacks_test(&self, Candidate { fault, signature }: &Candidate) -> bool {
        let test = fault.scope().to_string();
        let lacks =
            |(_, it): (_, &Failure)| it.test.iter().chain(&it.other_tests).all(|it| *it != test);
        fault.scope().is_test() && self.failure_of(signature).is_some_and(lacks)
    }

    /// Notes that a fault with a reported or accepted signature has failed a test.
    pub fn see(&mut self, signature: Signature, test: &Scope) {
        if let Some((number, failure)) = self.failure_of(&signature)
            && failure.test != Some(test.to_string())
        {
            self.failures[number - 1].other_tests.insert(test.to_string());
        }
        self.accepted.see(signature);
    }

    /// Returns the number of signatures of which no fault was tried.
    fn untried_kinds(&self) -> usize {
        self.kinds
            .iter()
            .filter(|(signature, is_tried)| !**is_tried && !self.has(signature))
            .count()
    }

    /// Prints the result, writes its files, and returns the exit code.
    ///
    /// # Errors
    /// If a file cannot be written.
    pub fn finish(mut self, ending: &Ending) -> Result<ExitCode> {
        self.bar.finish_and_clear();
        if let Ending::FailsByItself { output, .. } | Ending::Flaky(output) = ending {
            eprintln!("{}", saved(output, self.options)?);
            self.failures.clear();
        }
        if self.options.accept && self.confirmed() > 0 {
            self.accepted.add(self.failures.iter().filter(|it| it.confirmed))?;
        }
        self.pages.unread().for_each(|(it, _)| self.accepted.see(it.clone()));
        let unread = self.pages.unread().filter(|it| !self.has(it.0));
        let notes: BTreeMap<_, _> = unread.map(|(it, note)| (&it.text, note)).collect();
        let signatures: Vec<_> = self.kinds.keys().collect();
        let covered = self.accepted.covered(&signatures);
        let obsolete = match ending {
            Ending::Complete => self.accepted.obsolete(&signatures),
            _ => Vec::new(),
        };
        let (result, status, summary) = self.verdict(ending);
        if let Some(file) = &self.options.junit {
            junit::write(file, &self.test_cases(status, &summary), self.bar.elapsed().as_secs())
                .map_err(|error| cannot("write", file, error))?;
        }
        if self.options.json {
            let Self { runs, tests, requests, planned, left, missed, failures, .. } = &self;
            let json = serde_json::json!({
                "result": result, "summary": summary, "seed": self.options.seed, "runs": runs,
                "tests": tests, "requests": requests, "faults": planned, "untried": left + missed,
                "failures": failures, "obsolete": obsolete, "notes": notes, "covered": covered,
            });
            outln!("{json:#}");
            return Ok(ExitCode::from(status));
        }
        for (number, failure) in (1..).zip(&self.failures).filter(|it| !it.1.other_tests.is_empty())
        {
            print_list(&format!("The fault of report {number} also fails:"), &failure.other_tests);
        }
        for (signature, note) in notes {
            print_list(&format!("Note: {note}"), [format!("Signature: {signature}")]);
        }
        for (line, signatures) in covered {
            print_list(&format!("The accepted line \"{line}\" covers:"), signatures);
        }
        for line in obsolete {
            outln!("No longer occurs, but is in {}: {line}", self.accepted.file.display());
        }
        let mut unconfirmed = self.failures.iter().filter(|it| !it.confirmed);
        if let Some(first) = unconfirmed.next() {
            let test = first.test.as_deref().unwrap_or("the command");
            let (faults, output) = (counted(first.faults.len(), "fault"), &first.output);
            let others = match unconfirmed.count() {
                0 => String::new(),
                count => format!(", and {}", counted(count, "further failure")),
            };
            outln!("Not confirmed: {test} failed with {faults} ({output}){others}.");
        }
        let colour = [Color::Green, Color::Red, Color::Yellow][usize::from(status)];
        outln!("{}", style(summary).fg(colour).bold());
        Ok(ExitCode::from(status))
    }

    /// Returns a case for each signature, and one for the search itself.
    fn test_cases<'s>(&'s self, status: u8, summary: &'s str) -> Vec<TestCase<'s>> {
        let skipped = |message| Some(("skipped", message, String::new()));
        let confirmed = (1..).zip(&self.failures).filter(|(_, it)| it.confirmed);
        let failures = confirmed.map(|(number, failure)| {
            let element = if self.options.accept { "skipped" } else { "failure" };
            let problem = Some((
                element,
                &*failure.faults[0].summary,
                strip_ansi_codes(&failure.text(number)).into_owned(),
            ));
            TestCase { name: &failure.signature, problem }
        });
        let others = self.kinds.iter().filter(|(name, _)| self.failure_of(name).is_none());
        let others: BTreeMap<_, _> =
            others.map(|(it, is_tried)| (&it.text, (self.accepted.has(it), is_tried))).collect();
        let others = others.into_iter().map(|(name, state)| match state {
            (true, _) => TestCase { name, problem: skipped("accepted") },
            (false, false) => TestCase { name, problem: skipped("not tried") },
            (false, true) => TestCase { name, problem: None },
        });
        let problem = (status == 2).then(|| ("error", summary, String::new()));
        failures
            .chain(others)
            .chain([TestCase { name: "the search has a result", problem }])
            .collect()
    }

    fn verdict(&self, ending: &Ending) -> (&'static str, u8, String) {
        let (confirmed, accepted) = (self.confirmed(), self.accepted.count());
        let unconfirmed = self.failures.len() - confirmed;
        let is_all_accepted = self.planned == 0 && !self.kinds.is_empty();
        let (result, status, what) = match ending {
            Ending::FailsByItself { is_idle, output } => {
                let advice = advice(output, *is_idle, self.options);
                return (
                    "fails-by-itself",
                    2,
                    format!("The command fails without faults. {advice}"),
                );
            }
            Ending::Flaky(_) => {
                let what = "The command sometimes fails without faults, so no failure can be traced to one.";
                return ("fails-by-itself", 2, what.into());
            }
            Ending::NoRequests => {
                return (
                    "no-requests",
                    2,
                    format!("The command has passed. {}", advice("", true, self.options)),
                );
            }
            _ if confirmed > 0 && !self.options.accept => {
                ("failed", 1, counted(confirmed, "confirmed failure"))
            }
            _ if unconfirmed > 0 => {
                ("inconclusive", 2, counted(unconfirmed, "unconfirmed failure"))
            }
            Ending::Interrupted => ("inconclusive", 2, "No result".into()),
            _ if confirmed > 0 => ("passed", 0, counted(confirmed, "confirmed failure")),
            _ if self.left + self.missed == self.planned && !is_all_accepted => {
                ("inconclusive", 2, "No fault was tried".into())
            }
            _ => ("passed", 0, if accepted > 0 { "No new failure" } else { "No failure" }.into()),
        };
        let (runs, seconds) = (counted(self.runs, "run"), self.bar.elapsed().as_secs());
        let mut summary = format!("{what} in {runs} ({seconds} s).");
        let Self { left, missed, planned, .. } = self;
        let file = self.accepted.file.display();
        summary += &match (confirmed, self.options.accept) {
            (0, _) if accepted == 0 => String::new(),
            (0, _) => format!(" {file} accepts {}.", counted(accepted, "report")),
            (_, true) => {
                format!(" {file} now accepts {}.", counted(accepted + confirmed, "report"))
            }
            (_, false) => format!(
                " To accept a report, copy its signature into {file}; --accept does that for all."
            ),
        };
        if *left > 0 {
            let (tried, kinds) = (self.kinds.len() - self.untried_kinds(), self.kinds.len());
            summary += &format!(
                " {left} of {planned} faults are left; {tried} of {kinds} kinds have a result."
            );
        }
        summary += match ending {
            Ending::TimeLimit => " The time limit was reached: raise --limit.",
            Ending::Interrupted => " The search was interrupted.",
            _ => "",
        };
        if *missed > 0 {
            summary += &format!(
                " {missed} of {planned} faults were not tried, because the requests differ between runs."
            );
        }
        (result, status, summary)
    }
}

fn print_list(heading: &str, lines: impl IntoIterator<Item = impl std::fmt::Display>) {
    outln!("{}", style(heading).bold());
    lines.into_iter().for_each(|line| outln!("   {line}"));
    outln!("");
}
