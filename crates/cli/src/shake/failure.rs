//! The report of one failure.

use std::collections::BTreeSet;
use std::path::Path;

use console::style;
use serde::Serialize;

use super::accepted::AND;
use super::journal::{Hit, Journal};
use super::scope::Scope;
use super::signature::{Signature, plain};
use super::trial::{Outcome, Trial};
use super::words;
use crate::output::cannot;
use ringscope_engine::base::{Result, joined};
use ringscope_engine::sim::RequestFault;

/// Limit on the characters of an assertion. The output has the rest.
const MAX_ASSERTION: usize = 240;

#[derive(Serialize)]
pub struct Failure {
    pub confirmed: bool,
    hangs: bool,
    /// Its line in the file of accepted reports.
    pub signature: String,
    pub test: Option<String>,
    /// The further tests that fail by a fault with this signature.
    pub other_tests: BTreeSet<String>,
    assertion: Option<String>,
    /// The file or command that repeats the failure, if the test alone does not.
    needs: Option<String>,
    pub faults: Vec<Cause>,
    recording: Option<String>,
    pub output: String,
}

#[derive(Serialize)]
pub struct Cause {
    kind: String,
    pub summary: String,
    request: String,
    /// The write that a stale read has missed.
    missed: Option<String>,
    /// Whether the request is a read whose caller is unknown.
    may_be_test: bool,
    advice: &'static str,
    command: String,
    /// The number of resets and restores after which the command belongs.
    resets: u32,
}

impl Cause {
    fn new(hit: &Hit, journal: &Journal) -> Self {
        let victim = journal.victim(hit);
        let missed = words::missed(hit, journal).map(|(write, key)| (write, key.key().to_string()));
        let key_in_batch = missed.as_ref().filter(|_| victim.parts.len() > 1).map(|it| &*it.1);
        let is_answer_changed = hit.fault.is_stale()
            || matches!(hit.fault.kind, RequestFault::ShortPage | RequestFault::Unprocessed);
        Self {
            kind: hit.rule.fault.to_string(),
            summary: words::sentence(hit, journal),
            request: words::details(victim, hit.rule.key.as_deref().or(key_in_batch)),
            missed: missed.map(|(write, key)| words::details(write, Some(&key))),
            may_be_test: !victim.is_write()
                && is_answer_changed
                && victim.sender.callers().is_empty(),
            advice: words::advice(hit),
            command: journal.rule_of(hit).to_string(),
            resets: journal.entries[hit.entry].period.1,
        }
    }
}

impl Failure {
    /// Describes the failure of a scope, and writes its files, whose names begin with `stem`.
    ///
    /// # Errors
    /// If a file cannot be written.
    pub fn new(trial: &Trial, scope: &Scope, confirmed: bool, stem: &Path) -> Result<Self> {
        let write = |extension: &str, bytes: &[u8]| {
            let path = stem.with_extension(extension);
            let folder = stem.parent().map_or(Ok(()), std::fs::create_dir_all);
            let written = folder.and_then(|()| std::fs::write(&path, bytes));
            written.map_err(|error| cannot("write", &path, error))?;
            Result::Ok(path.display().to_string())
        };
        let Trial { journal, outcome, output, .. } = trial;
        let hits = || journal.hits.iter().filter(|hit| scope.runs(hit.fault.scope()));
        let mut signatures: Vec<_> = hits().map(|hit| Signature::of_hit(hit, journal)).collect();
        signatures.sort();
        let failed = trial.failure_in(scope).filter(|(failed, _)| !failed.is_whole());
        let assertion = failed.and_then(|(_, assertion)| assertion.as_deref());
        Ok(Self {
            confirmed,
            hangs: *outcome == Outcome::Hung,
            signature: joined(signatures.iter().map(|it| &it.text), AND),
            other_tests: BTreeSet::new(),
            test: failed.map(|(test, _)| test.to_string()),
            assertion: assertion.map(shortened),
            needs: failed.filter(|(test, _)| test != scope).map(|_| scope.to_string()),
            faults: hits().map(|hit| Cause::new(hit, journal)).collect(),
            recording: journal.recording.as_ref().map(|it| write("ringscope", it)).transpose()?,
            output: write("log", output.as_bytes())?,
        })
    }

    /// Returns the report as lines of text, in colour if the output is a terminal.
    pub fn text(&self, number: usize) -> String {
        let row = |label: &str, value: &str| format!("   {:<11}{value}\n", style(label).bold());
        let mut text = String::new();
        for (at, cause) in self.faults.iter().enumerate() {
            let start = if at == 0 { format!("{number}.") } else { "   And:".to_owned() };
            text += &format!("{}\n", style(format!("{start} {}.", cause.summary)).red().bold());
            text += &row("Request:", &cause.request);
            if cause.may_be_test {
                text += &row("", "This read may be the test's own, and not the application's.");
            }
            text.extend(cause.missed.iter().map(|write| row("Missed:", write)));
            text += &row("Fix:", cause.advice);
            text += &row("Repeat:", &cause.command);
            if cause.resets > 0 {
                text += &row(
                    "",
                    "Send this before the test's first request, and after any reset or restore.",
                );
            }
        }
        text.extend(self.test.iter().map(|test| row("Test:", test)));
        text.extend(self.assertion.iter().map(|assertion| row("", assertion)));
        let alone = |scope| row("", &format!("The test alone does not show it: run {scope}."));
        text.extend(self.needs.iter().map(alone));
        if self.hangs {
            text += &row("", "The command did not end, and was stopped.");
        }
        text.extend(self.other_tests.iter().map(|test| row("Test:", test)));
        text += &row("Signature:", &self.signature);
        text.extend(self.recording.iter().map(|path| row("Recording:", path)));
        text + &row("Output:", &self.output)
    }
}

fn shortened(assertion: &str) -> String {
    let mut text = plain(assertion);
    if let Some((end, _)) = text.char_indices().nth(MAX_ASSERTION) {
        text.replace_range(end.., "…");
    }
    text
}
