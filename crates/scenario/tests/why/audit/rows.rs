//! Each row of What if equals the run of the edited script.
//!
//! From the first edit on, each line keeps the virtual time that it had, as the manual says.

use super::facts::{Said, found};
use super::record::{Record, Request};
use super::{Case, Line, blamed};
use crate::run;
use ringscope_engine::base::RequestId;
use ringscope_engine::protocol::Answer;
use ringscope_engine::sim::{Command, EventKind};
use ringscope_scenario::Session;
use ringscope_scenario::why::{Phrase, WhatIf};

/// Words of a title, and the beginning of the command that its row leaves out.
const LEFT_OUT: [(&str, &str); 11] = [
    ("not crashed", "crash"),
    ("kept its disk", "wipe"),
    ("not been paused", "pause"),
    ("not been slow", "slow"),
    ("had been right", "clock"),
    ("not been isolated", "split"),
    ("The partition of", "split"),
    ("been sound", "link"),
    ("had had no fault", ""),
    ("no such rule", ""),
    ("None of these faults", ""),
];
const SETTINGS: [(&str, &str); 7] = [
    ("were strict", "set quorum=strict"),
    ("were sloppy", "set quorum=sloppy"),
    ("handoff were on", "set handoff=on"),
    ("Tombstones waited", "set collection=on"),
    ("had leases", "set lease=2s"),
    ("hybrid clocks", "set timestamps=hlc"),
    ("from a quorum", "set timestamps=quorum"),
];

/// Returns a request's line with another value of one option.
fn with_option(line: &str, name: &str, value: impl std::fmt::Display) -> String {
    let others = line.split(' ').filter(|it| !it.starts_with(&format!("{name}=")));
    format!("{} {name}={value}", Vec::from_iter(others).join(" "))
}

/// Returns the line that stands for a fault which is left out: the end of the fault that it has replaced.
fn instead_of(command: &Command) -> String {
    match *command {
        Command::Slow { node, .. } => format!("slow {node} 0ms"),
        Command::SetClock { node, .. } => format!("clock {node} skew=0s drift=0"),
        Command::SetLink { between: Some((one, other)), .. } => format!("link {one} {other}"),
        Command::SetLink { .. } => "link".to_owned(),
        _ => String::new(),
    }
}

impl Case<'_> {
    fn line_of(&self, request: RequestId) -> Option<usize> {
        let began = self.record.requests[&request].began;
        self.lines.iter().rposition(|it| it.first <= began)
    }

    /// The write that the result is about.
    fn write(&self) -> Option<&Request> {
        let others = self.explanation.requests.iter().map(|it| &self.record.requests[it]);
        others.filter(|it| it.id != self.request.id).find(|it| it.writes(&it.sent.key))
    }

    /// Returns the new texts of the lines that a title changes. `None` if the script cannot say that.
    fn edits(&self, title: &Phrase) -> Option<Vec<(usize, String)>> {
        let (said, english) = (Said(title), title.english());
        let own = self.line_of(self.request.id)?;
        let edit =
            |at: usize, name, value: u8| (at, with_option(&self.lines[at].text, name, value));
        if let Some((_, setting)) = SETTINGS.iter().find(|(words, _)| english.contains(words)) {
            let first = self.line_of(*self.explanation.requests.iter().min()?)?;
            return Some(vec![(first, format!("{setting};{}", self.lines[first].text))]);
        }
        if english.contains("strongly consistent") {
            return Some(vec![(own, with_option(&self.lines[own].text, "consistent", true))]);
        }
        if english.contains(" = ") {
            let writer =
                if self.request.sent.action.is_write() { Some(self.request) } else { self.write() };
            let r = english.contains("R =").then(|| edit(own, "r", said.number("r")));
            let w = writer.filter(|_| english.contains("W =")).and_then(|it| self.line_of(it.id));
            return Some(
                w.map(|at| edit(at, "w", said.number("w"))).into_iter().chain(r).collect(),
            );
        }
        let (_, verb) = LEFT_OUT.iter().find(|(words, _)| english.contains(words))?;
        let nodes = ["node", "side", "one", "other"].map(|it| said.nodes(it)).concat();
        let is_it = |command: &Command| {
            let text = command.to_string();
            let named = text.split(' ').skip(1).filter(|it| it.len() == 1);
            let kind = match command {
                _ if english.contains("None of") => {
                    return !matches!(
                        command,
                        Command::ChangeTopology(_)
                            | Command::HandOver(_)
                            | Command::CrashCoordinators
                    );
                }
                Command::SetRegionFault(region, _) => {
                    return format!("{title:?}").contains(&region.to_string());
                }
                Command::Fail(_) | Command::Stale(..) => return english.contains("rule"),
                Command::Split(split) => {
                    (split.nodes.len() == 1 && !split.oneway) == english.contains("isolated")
                }
                _ => true,
            };
            kind && !verb.is_empty()
                && text.starts_with(verb)
                && named.eq(nodes.iter().map(|it| it.to_string()))
        };
        let faults =
            self.explanation.steps.iter().flat_map(blamed).filter(|(command, _)| is_it(command));
        let edit = |(command, event)| {
            let at = self
                .lines
                .iter()
                .position(|it| Some(it.first) == event && !it.text.starts_with("run"))?;
            Some((at, instead_of(command)))
        };
        faults.map(edit).collect::<Option<Vec<_>>>().filter(|it| !it.is_empty())
    }

    /// Returns whether a row says what the edited script gives. `None` if there is no such script.
    pub fn agrees(&self, row: &WhatIf, outcome: &Phrase) -> Option<bool> {
        let edits = self.edits(&row.title)?;
        let first = edits.iter().map(|(line, _)| *line).min()?;
        // These lines depend on earlier responses, or wait for more than one request.
        let is_fixed = |it: &Line| {
            !["call", "context=", "restore", "in ", "snapshot"]
                .iter()
                .any(|word| it.text.contains(word))
        };
        self.lines[first..].iter().all(is_fixed).then_some(())?;
        let (own, write) = (self.line_of(self.request.id)?, self.write());
        let writer = write.and_then(|it| self.line_of(it.id)).filter(|it| *it >= first);
        let (mut session, mut record) = (Session::default(), Record::default());
        for line in &self.lines[..first] {
            run(&mut session, &line.text).unwrap();
        }
        let (mut written, mut asked) = (write.map(|it| it.id).filter(|_| writer.is_none()), None);
        let mut before = self.lines[first].moment;
        for (at, line) in self.lines.iter().enumerate().take(own + 1).skip(first) {
            if line.text.starts_with("run") {
                continue;
            }
            let history = session.history_mut().unwrap();
            if std::mem::replace(&mut before, line.moment) != line.moment {
                let (time, _) = line.moment;
                history.run_until(time);
            }
            let has_ended =
                write.is_some_and(|it| it.ended.is_some_and(|it| it < self.request.began));
            if at == own && has_ended {
                history.run_while(|world| written.is_some_and(|it| world.awaits(it)));
            }
            let text =
                edits.iter().find(|(number, _)| *number == at).map_or(&line.text, |(_, text)| text);
            let is_request = ["put", "get", "delete", "update", "query", "scan"]
                .iter()
                .any(|it| text.contains(&format!("{it} T")));
            let text = if is_request { with_option(text, "wait", false) } else { text.clone() };
            let next = history.moment().events;
            // A line that is refused now is skipped.
            drop(run(&mut session, &text));
            let request =
                session.history().unwrap().events().since(next).find_map(|it| match it.kind {
                    EventKind::Asked { request, .. } if is_request => Some(request),
                    _ => None,
                });
            (written, asked) = (if Some(at) == writer { request } else { written }, request);
        }
        let history = session.history_mut().unwrap();
        history.run_while(|world| asked.is_some_and(|it| world.awaits(it)));
        record.follow(history);
        let Some(asked) = asked else { return Some(outcome.english() == "the request is refused") };
        let written = written.and_then(|it| record.requests.get(&it));
        Some(describes(outcome, &record, &record.requests[&asked], written))
    }
}

fn describes(outcome: &Phrase, record: &Record, own: &Request, write: Option<&Request>) -> bool {
    let (said, answer) = (Said(outcome), own.answer.as_ref().unwrap());
    let is_refused = matches!(answer, Answer::ConditionFailed { .. } | Answer::Rejected { .. });
    let took = record.entries.iter().find_map(|it| match it.event.kind {
        EventKind::Answered { request, took, .. } if request == own.id => Some(took.0),
        _ => None,
    });
    let is_outranked = || {
        let beats = |it: &Request| {
            it.is_acknowledged_before(own.began) && it.acknowledged() > own.acknowledged()
        };
        record.writes(&own.sent.key).any(beats)
    };
    match outcome.english() {
        "it fails too" | "the request fails" => own.has_failed(),
        "the condition fails" => is_refused,
        "it succeeds in {took}" | "it takes {took}" => {
            !own.has_failed() && !is_refused && took == Some(said.span_us("took"))
        }
        "the write succeeds" => write.is_some_and(|it| it.acknowledged().is_some()),
        "the write fails too" | "the write fails, and says so" => {
            write.is_some_and(Request::has_failed)
        }
        "the write has no response yet" => write.is_some_and(|it| it.answer.is_none()),
        "the write is refused" => {
            write.is_none_or(|it| !it.has_failed() && it.acknowledged().is_none())
        }
        "the write wins" => own.acknowledged().is_some() && !is_outranked(),
        "the write succeeds, but is lost" => own.acknowledged().is_some(),
        "it finds no item" => !own.has_failed() && found(answer).is_empty(),
        "it reads {value}" | "it succeeds, but with an old version ({value})" => {
            said.values("value") == found(answer)
        }
        _ => false,
    }
}
