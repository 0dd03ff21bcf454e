//! Goals of lessons.

use super::Pattern;
use super::former::texts_of_line;
use crate::report::report;
use ringscope_engine::travel::History;
use ringscope_syntax::Line;

/// A goal that the reader is to reach.
#[derive(Clone, Debug)]
pub struct Goal {
    /// Number of the line at which it begins.
    pub line: usize,
    /// The goal in words.
    pub words: String,
    /// Events that must happen, in this order.
    pub sights: Vec<ExpectedEvent>,
    /// Conditions that must hold after them.
    pub conditions: Vec<Condition>,
    /// Events that make the goal unreachable.
    pub spoilers: Vec<ExpectedEvent>,
    /// Explanation that is shown when the goal is reached. `{name}` refers to an event.
    pub because: String,
    /// Explanation that is shown when the goal has been spoiled.
    pub instead: String,
}

/// An event, recognised by its fields or by its text in the trace.
#[derive(Clone, Debug)]
pub struct ExpectedEvent {
    /// Name of the event in the explanations.
    pub name: String,
    pub pattern: Pattern,
}

/// A condition on a report about the cluster.
#[derive(Clone, Debug)]
pub struct Condition {
    pub look: Line,
    pub pattern: Pattern,
    /// Whether the report must contain a line that matches, or must not.
    pub wanted: bool,
}

impl Condition {
    /// Whether the condition holds at the cursor. It does not if the report is impossible.
    pub fn holds(&self, history: &History, bound: &super::gaps::Bound) -> bool {
        let Ok(Some(printed)) = report(history, &self.look) else { return false };
        let mut texts = printed.lines().flat_map(texts_of_line);
        texts.any(|text| self.pattern.matches(&text, bound).is_some()) == self.wanted
    }
}
