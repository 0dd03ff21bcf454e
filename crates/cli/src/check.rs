//! `ringscope check`: whether recorded histories are linearizable.

#![expect(clippy::disallowed_types, reason = "the user sets a time limit")]

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use ringscope_engine::base::counted;
use ringscope_linearizability::history::{Action, Call, KeyConflict, Report, check};
use ringscope_linearizability::{Budget, files};

/// Check whether histories are linearizable: logs of Jepsen, EDN as Knossos and Porcupine read it,
/// or JSON.
///
/// The exit status is 0 if they are, 1 if one is not, and 2 if one cannot be read or decided.
#[derive(clap::Args)]
pub struct Options {
    /// Files with one history each.
    #[arg(required = true, value_name = "HISTORY")]
    files: Vec<PathBuf>,
    /// Print one line of JSON for each file.
    #[arg(long)]
    json: bool,
    /// Draw the first contradiction of a history into this file.
    #[arg(long, value_name = "FILE")]
    svg: Option<PathBuf>,
    /// Give up on a file after this many seconds.
    #[arg(long, value_name = "SECONDS", default_value_t = 60)]
    timeout: u64,
}

/// Maximum size of a history in bytes: about ten million operations.
const MAX_BYTES: u64 = 1 << 30;

/// Checks each file, and prints the verdicts.
pub fn run(options: &Options) -> ExitCode {
    if options.svg.is_some() && options.files.len() > 1 {
        notice!("--svg draws one history, but {} were given", options.files.len());
        return ExitCode::from(2);
    }
    let codes = options.files.iter().map(|file| check_file(file, options));
    ExitCode::from(codes.fold(0, u8::max))
}

fn check_file(file: &Path, options: &Options) -> u8 {
    let name = file.display().to_string();
    let calls = match read(file) {
        Ok(calls) => calls,
        Err(why) => {
            if options.json {
                outln!("{}", json!({ "file": name, "linearizable": null, "error": why }));
            }
            notice!("{name}: {why}");
            return 2;
        }
    };
    let end = Instant::now() + Duration::from_secs(options.timeout);
    let is_over = || Instant::now() >= end;
    let report = check(&calls, &mut Budget::until(&is_over));
    match options.json {
        true => outln!("{}", as_json(&name, &calls, &report)),
        false => out!("{}", as_text(&name, &calls, &report, options.timeout)),
    }
    if let Some((path, conflict)) = options.svg.as_ref().zip(report.conflicts.first())
        && let Err(error) = std::fs::write(path, conflict.picture(&calls))
    {
        notice!("cannot write {}: {error}", path.display());
        return 2;
    }
    match report.is_linearizable() {
        Some(true) => 0,
        Some(false) => 1,
        None => 2,
    }
}

fn read(file: &Path) -> Result<Vec<Call>, String> {
    let cannot = |error: std::io::Error| format!("it cannot be read: {error}");
    let size = std::fs::metadata(file).map_err(cannot)?.len();
    if size > MAX_BYTES {
        return Err(format!(
            "it has {} MB, and a history may have {} MB",
            size >> 20,
            MAX_BYTES >> 20
        ));
    }
    let text = super::reading::decode(file.display(), &std::fs::read(file).map_err(cannot)?)
        .map_err(|error| error.message)?;
    files::read(&text).map_err(|mistake| mistake.to_string())
}

fn as_text(name: &str, calls: &[Call], report: &Report, timeout: u64) -> String {
    let verdict = match report.is_linearizable() {
        Some(true) => "linearizable",
        Some(false) => "not linearizable",
        None => "undecided",
    };
    let keys = counted(report.keys, "key");
    let mut text = format!("{name}: {verdict} ({} operations, {keys})\n", calls.len());
    for found in &report.conflicts {
        text += "\n";
        if let Some(key) = &found.key {
            text += &format!("key {key}\n");
        }
        text += &found.explain(calls);
        text += &format!(
            "Operations that ended earlier can be put in order: {}\n",
            earlier(found, calls)
        );
    }
    if !report.undecided.is_empty() {
        text += &format!(
            "After {timeout} s there was no verdict on {} of {keys}. --timeout sets the limit.\n",
            report.undecided.len()
        );
    }
    text
}

/// The number of operations on the key that ended before the first one without an explanation.
fn earlier(found: &KeyConflict, calls: &[Call]) -> usize {
    let end = calls[found.conflict.culprit].ended;
    calls
        .iter()
        .filter(|call| call.key == found.key && call.ended.is_some() && call.ended < end)
        .count()
}

fn as_json(name: &str, calls: &[Call], report: &Report) -> Value {
    let operation = |at: &usize| {
        let Call { process, action, line, .. } = &calls[*at];
        let value = match action {
            Action::Read(value) | Action::Write(value) => json!(value),
            Action::Append(value) => json!(value),
            Action::CompareAndSet { from, to } | Action::Mismatch { from, to } => json!([from, to]),
        };
        json!({ "line": line, "process": process, "f": action.noun(), "value": value })
    };
    let conflict = |found: &KeyConflict| {
        let text = found.explain(calls);
        json!({
            "key": found.key,
            "operations": found.conflict.operations.iter().map(operation).collect::<Vec<_>>(),
            "explanation": text.lines().next_back(),
            "earlier_operations": earlier(found, calls),
        })
    };
    json!({
        "file": name,
        "linearizable": report.is_linearizable(),
        "operations": calls.len(),
        "keys": report.keys,
        "conflicts": report.conflicts.iter().map(conflict).collect::<Vec<_>>(),
        "undecided_keys": report.undecided,
    })
}
