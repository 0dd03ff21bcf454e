//! The names above the marks of the time axis, such as "B crashes".

use std::collections::BTreeSet;
use std::mem::discriminant;

use super::bar::Tick;
use crate::drawing::labels::shortened;
use crate::drawing::picture::{Ink, width_of};
use crate::text;
use crate::text::counts;
use ringscope_engine::base::NodeId;
use ringscope_engine::protocol::{Action, Write};
use ringscope_engine::sim::{Command, RunLog, RunStep};

/// Number of different things at one time that are named: the last ones.
const MOST_AT_ONCE: usize = 2;
/// The least space between two names, in pixels.
const BETWEEN: f64 = 10.0;

/// What a mark stands for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Subject {
    Crash(Vec<NodeId>),
    Restart(Vec<NodeId>),
    Other(String),
}

impl Subject {
    /// `line`: the first command of a line in a run. None if it only sets the cluster up.
    pub(super) fn of(line: &RunStep, run: &RunLog) -> Option<Self> {
        let command = &line.command;
        let words = match *command {
            Command::Crash(_) => return Some(Self::Crash(nodes_of(line, run))),
            Command::Restart(_) => return Some(Self::Restart(nodes_of(line, run))),
            Command::Pause(node) => text!("{node} pauses", node),
            Command::Resume(node) => text!("{node} resumes", node),
            Command::Slow { node, .. } => text!("speed of {node}", node),
            Command::SetClock { node, .. } => text!("clock of {node}", node),
            Command::Wipe(node) => text!("{node} is wiped", node),
            Command::Split(_) => text!("network partition").into(),
            Command::Heal => text!("network heals").into(),
            Command::SetLink { .. } => text!("link changes").into(),
            Command::ChangeTopology(_) => text!("ring changes").into(),
            Command::SetQuorum { r, w } => format!("R = {r}, W = {w}"),
            Command::StartWorkload(_) | Command::StartRetrying(..) => text!("traffic").into(),
            Command::StopWorkload(_) => text!("traffic stops").into(),
            Command::SetRate(_, rate) => {
                format!("{}/s", text::number(counts::grouped(rate as usize)))
            }
            _ => verb(&command.request()?.action).into(),
        };
        Some(Self::Other(words))
    }

    pub(super) fn of_bookmark(name: &str) -> Self {
        Self::Other(shortened(name, 20))
    }

    /// Whether one name serves both.
    fn is_like(&self, other: &Self) -> bool {
        matches!(
            (self, other),
            (Self::Crash(_), Self::Crash(_)) | (Self::Restart(_), Self::Restart(_))
        ) || self == other
    }

    fn nodes(&self) -> &[NodeId] {
        match self {
            Self::Crash(nodes) | Self::Restart(nodes) => nodes,
            Self::Other(_) => &[],
        }
    }
}

/// A line that crashes or restarts several nodes has a command for each of them.
fn nodes_of(line: &RunStep, run: &RunLog) -> Vec<NodeId> {
    let first = run.logged().partition_point(|it| it.after < line.after);
    let is_alike = |it: &RunStep| discriminant(&it.command) == discriminant(&line.command);
    let steps = run.since(first).skip_while(|it| it != line);
    let nodes =
        steps.take_while(|it| it.at == line.at && is_alike(it)).filter_map(|it| match it.command {
            Command::Crash(node) | Command::Restart(node) => Some(node),
            _ => None,
        });
    nodes.collect()
}

fn verb(action: &Action) -> &'static str {
    match action {
        Action::Get | Action::GetConsistent | Action::Page(_) => text!("read"),
        Action::Write(Write::Delete, _) => text!("delete"),
        Action::Write(..) => text!("write"),
        Action::Transact(_) => text!("transaction"),
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct TickName {
    pub text: String,
    /// The distance of its centre from the left end of the axis, in pixels.
    pub centre: f64,
}

/// Returns the names that have room above an axis of this width, from the latest to the earliest.
pub fn names(ticks: &[Tick], width: f64) -> Vec<TickName> {
    let (mut names, mut free_until) = (Vec::new(), width);
    for at_once in ticks.chunk_by(|one, next| one.at == next.at).rev() {
        let subjects = Vec::from_iter(at_once.iter().filter_map(|it| it.subject.as_ref()));
        let words = Vec::from_iter(subjects.chunk_by(|one, next| one.is_like(next)).map(words));
        let text = words[words.len().saturating_sub(MOST_AT_ONCE)..].join(" · ");
        let half = width_of(&text, Ink::Plain) / 2.0;
        let centre = (at_once[0].share * width).min(width - half).max(half);
        if !text.is_empty() && centre + half <= free_until {
            free_until = centre - half - BETWEEN;
            names.push(TickName { text, centre });
        }
    }
    names
}

/// One name for subjects that are alike.
fn words(alike: &[&Subject]) -> String {
    let all = Vec::from_iter(BTreeSet::from_iter(alike.iter().flat_map(|it| it.nodes()).copied()));
    let nodes = if all.len() > 3 { counts::nodes(all.len()) } else { counts::names(&all) };
    match (alike[0], &all[..]) {
        (Subject::Other(words), _) => words.clone(),
        (Subject::Crash(_), [node]) => text!("{node} crashes", node),
        (Subject::Crash(_), _) => text!("{nodes} crash", nodes),
        (Subject::Restart(_), [node]) => text!("{node} restarts", node),
        (Subject::Restart(_), _) => text!("{nodes} restart", nodes),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::bar::HistoryBar;

    fn named(lines: &[&str], width: f64) -> Vec<TickName> {
        let mut session = crate::session::tests::session();
        for line in lines {
            session.act(line).unwrap();
        }
        names(&HistoryBar::of(&session).ticks, width)
    }

    #[test]
    fn what_happens_at_one_time_shares_a_name() {
        let lines = ["put T k '{}'", "run", "crash B C", "run 5s", "restart B", "get T k", "run"];
        let texts = Vec::from_iter(named(&lines, 900.0).into_iter().map(|it| it.text));
        assert_eq!(texts, ["B restarts · read", "B, C crash", "write"]);
    }

    #[test]
    fn names_stay_on_the_axis_and_apart_and_the_latest_comes_first() {
        let lines = [["put T k '{}'", "run"]; 30].concat();
        let lines = [&lines[..], &["crash A", "run 1s"]].concat();
        for width in [70.0, 200.0, 640.0] {
            let names = named(&lines, width);
            assert_eq!(names[0].text, "A crashes");
            let edges = |it: &TickName| {
                [0.5, -0.5].map(|side| it.centre + side * width_of(&it.text, Ink::Plain))
            };
            let edges = Vec::from_iter(
                [width].into_iter().chain(names.iter().flat_map(edges)).chain([0.0]),
            );
            assert!(edges.is_sorted_by(|right, left| right + 1e-9 >= *left), "{edges:?}");
        }
        assert!(named(&lines, 10.0).is_empty());
    }
}
