//! Writes a run that was found as a script that a person can read.

use super::evidence::{Evidence, text_of};
use super::trial::{TABLE, Trial};
use super::{Anomaly, Move};
use crate::adversary::Run;
use ringscope_engine::base::ClientId;
use ringscope_engine::sim::Command;
use ringscope_scenario::{command_line, log_head};

/// Returns the script of a run, up to the point at which its anomaly is complete.
pub fn script(trial: &Trial, run: &Run, evidence: &Evidence) -> String {
    let first = format!("{} w={}", line(trial, &trial.first_write()), trial.config.n);
    let mut lines = vec![log_head(&run.world), format!("table {} id", *TABLE), first];
    let shown = run.requests.iter().filter(|request| {
        let mut shown = evidence.requests.iter();
        trial.anomaly.shows_at_rest() || shown.any(|it| it.request == request.id && !it.is_open)
    });
    let end = shown.filter_map(|it| it.ended).max().unwrap_or(0);
    let mut step = run.log.first().map_or(end, |it| it.step);
    let steps = |from: u64, to: u64| (from < to).then(|| format!("step {}", to - from));
    for (at, entry) in run.log.iter().enumerate().take_while(|(_, it)| it.step <= end) {
        lines.extend(steps(step, entry.step));
        let response = run.awaited(at).and_then(|it| it.ended).filter(|ended| *ended <= end);
        step = response.unwrap_or(entry.step);
        let line = line(trial, &entry.command);
        lines.push(match entry.made {
            Some(Move::Delay(hop) | Move::Drop(hop)) => format!("{line} # {hop}"),
            None if response.is_none() => line + " wait=false",
            _ => line,
        });
    }
    lines.extend(steps(step, end));
    if trial.anomaly.shows_at_rest() {
        lines.push(format!("run {}", Anomaly::REST));
    }
    lines.join("\n") + "\n"
}

fn line(trial: &Trial, command: &Command) -> String {
    let Command::Request(request) = command else { return command_line(command) };
    let item = format!("{} {}", *TABLE, trial.id);
    let line = match request.action.item().and_then(|it| text_of(it)) {
        Some(text) => format!(r#"put {item} '{{"text":"{text}"}}'"#),
        None => format!("get {item}"),
    };
    match request.client {
        ClientId(0) => line,
        client => format!("{client}: {line}"),
    }
}
