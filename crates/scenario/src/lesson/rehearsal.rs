//! Runs a lesson automatically, as its test: its solution must reach every goal, and a run without
//! the solution none that needs the reader.

use std::collections::BTreeMap;

use super::diagnosis::misses;
use super::{Lesson, Mistake, Standing, Watch, event_pattern};
use crate::session::Session;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::travel::History;
use ringscope_syntax::parse;

/// The result of running a lesson.
#[derive(Debug)]
pub struct Rehearsal {
    /// The output of the lines.
    pub output: String,
    /// The texts of the events after the setup: each once, in order.
    pub events: Vec<String>,
    /// For each of these events, a pattern of fields that matches it: see [`event_pattern`].
    pub patterns: Vec<String>,
    pub watch: Watch,
    /// For each goal that is not reached, the line that fails, and why.
    pub misses: Vec<Mistake>,
}

impl Rehearsal {
    /// Lists each goal with its state, and explains how it was reached or spoiled.
    pub fn told(&self) -> String {
        let line = |(goal, standing): (&super::Goal, &Standing)| match standing {
            Standing::Open => format!("☐ {}\n", goal.words),
            Standing::Reached(events) => {
                let seen = goal.sights.iter().map(|sight| &sight.name).zip(events);
                let because = seen.fold(goal.because.clone(), |words, (name, event)| {
                    words.replace(&format!("{{{name}}}"), &format!("event {}", event.0))
                });
                format!("☑ {}\n  {because}\n", goal.words)
            }
            Standing::Spoiled(spoil, event) => {
                let name = format!("{{{}}}", goal.spoilers[*spoil].name);
                let instead = goal.instead.replace(&name, &format!("event {}", event.0));
                format!("☒ {}\n  {instead}\n", goal.words)
            }
        };
        self.watch.standings().map(line).collect()
    }
}

/// Runs the setup of a lesson and then these lines, and checks the goals after each line.
///
/// # Errors
/// If a line fails: which one, and why.
pub fn rehearse<'a>(
    lesson: &Lesson,
    lines: impl IntoIterator<Item = &'a str>,
) -> Result<Rehearsal> {
    let mut session = Session::default();
    let mut output = String::new();
    for line in &lesson.setup {
        say(&mut session, line)?;
    }
    for question in lesson.questions() {
        question.solution(history(&session)?.world())?;
    }
    let mut watch = Watch::new(lesson.goals.clone(), history(&session)?);
    watch.look(history(&session)?);
    let from = history(&session)?.moment().events;
    for line in lines {
        output += &format!("> {line}\n{}", say(&mut session, line)?);
        watch.look(history(&session)?);
    }
    let (mut events, mut patterns) = (Vec::new(), Vec::new());
    let mut listed = BTreeMap::new();
    let all = history(&session)?.events();
    let happened: Vec<_> = all.since(from).filter(|event| !event.kind.is_routine()).collect();
    for event in &happened {
        let words = event.kind.to_string();
        if listed.insert(words.clone(), ()).is_none() {
            events.push(words);
            patterns.push(event_pattern(&event.kind));
        }
    }
    let misses = misses(&watch, &happened, history(&session)?);
    Ok(Rehearsal { output, events, patterns, watch, misses })
}

fn say(session: &mut Session, line: &str) -> Result<String> {
    let result = parse(line).and_then(|(line, client)| session.execute(&line, client));
    result.map_err(|error| Error { message: format!("{line}: {}", error.message), ..error })
}

fn history(session: &Session) -> Result<&History> {
    session.history().ok_or_else(|| Error::invalid("the setup does not create a cluster"))
}
