//! Questions of lessons, and the verdict on an answer.
//!
//! An answer is a text without spaces: `1` for the second of the offered answers, `0,2` for several,
//! `A,C` for nodes, or a number.

use super::pieces::{Numbered, after, join};
use crate::item_key;
use ringscope_engine::base::{NodeId, Result};
use ringscope_engine::sim::World;

/// A question that the reader answers before running anything.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Question {
    pub words: String,
    pub expected: Expected,
    /// Each offered answer, and whether it is right.
    pub answers: Vec<(String, bool)>,
    /// For each answer, the reply to a reader who chooses it; empty if there is none.
    pub replies: Vec<String>,
    pub why: String,
}

/// The kind of answer that a question asks for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Expected {
    #[default]
    One,
    Several,
    /// As the lesson writes it: `3`, or `1/3 ± 0.01`.
    Number(String),
    Nodes(Vec<NodeId>),
    Replicas {
        table: String,
        key: String,
    },
}

impl Question {
    /// Reads a block `predict`, and returns it with its mistakes.
    pub(super) fn read(body: &[Numbered<'_>]) -> (Self, Vec<&'static str>) {
        let mut question = Self::default();
        // Beside ( ) and (x), the marks of the other kinds are text.
        let is_choice = body.iter().any(|(_, line)| offered(line.trim(), ['(', ')']).is_some());
        let brackets = if is_choice { ['(', ')'] } else { ['[', ']'] };
        if !is_choice {
            question.expected = Expected::Several;
        }
        for line in body.iter().map(|(_, line)| line.trim()) {
            if let Some((answer, is_right)) = offered(line, brackets) {
                question.answers.push((answer.to_owned(), is_right));
                question.replies.push(String::new());
            } else if let Some(expected) = Expected::read(line).filter(|_| !is_choice) {
                question.expected = expected;
            } else if let (Some(reply), Some(last)) =
                (after(line, "reply:"), question.replies.last_mut())
            {
                *last = reply.to_owned();
            } else if let Some(why) = after(line, "why:") {
                question.why = why.to_owned();
            } else {
                join(question.last_text(), line);
            }
        }
        let mistakes = question.mistakes();
        (question, mistakes)
    }

    /// The text that a line without a mark continues.
    fn last_text(&mut self) -> &mut String {
        let reply = self.replies.last_mut().filter(|reply| !reply.is_empty());
        match (self.why.is_empty(), reply, self.answers.last_mut()) {
            (false, ..) => &mut self.why,
            (true, Some(reply), _) => reply,
            (true, None, Some((answer, _))) => answer,
            (true, None, None) => &mut self.words,
        }
    }

    fn mistakes(&self) -> Vec<&'static str> {
        let (count, right) = (self.answers.len(), self.right_answers().count());
        let nodes = "a question needs a text and its nodes, as in nodes: A C, or nodes: replicas Cities rome";
        let (has_answers, advice) = match &self.expected {
            Expected::Several if count > 0 => (
                count >= 2 && right > 0,
                "a question needs a text and at least two answers: correct ones begin with [x], the others with [ ]",
            ),
            Expected::One | Expected::Several => (
                count >= 2 && right == 1,
                "a question needs a text and at least two answers: the correct one begins with (x), the others with ( )",
            ),
            Expected::Number(text) => (
                count == 0 && interval(text).is_some(),
                "a question needs a text and its number, as in number: 3, or number: 0.33 ± 0.01",
            ),
            Expected::Nodes(all) => (count == 0 && !all.is_empty(), nodes),
            Expected::Replicas { .. } => (count == 0, nodes),
        };
        let why =
            "the explanation of the correct answer is missing: add a line that begins with why:";
        let lacks = [(self.words.is_empty() || !has_answers, advice), (self.why.is_empty(), why)];
        lacks.into_iter().filter_map(|(lacks, what)| lacks.then_some(what)).collect()
    }

    fn right_answers(&self) -> impl Iterator<Item = usize> {
        (0..self.answers.len()).filter(|at| self.answers[*at].1)
    }

    /// Returns the right answer. `world` is the cluster in which the question is asked.
    ///
    /// # Errors
    /// If the question names an item that cannot be in this cluster.
    pub fn solution(&self, world: &World) -> Result<String> {
        let names = |nodes: &[NodeId]| nodes.iter().map(NodeId::to_string).collect();
        Ok(listed(match &self.expected {
            Expected::One | Expected::Several => {
                self.right_answers().map(|at| at.to_string()).collect()
            }
            Expected::Number(text) => vec![text.clone()],
            Expected::Nodes(nodes) => names(nodes),
            Expected::Replicas { table, key } => {
                let replicas = world.replicas(&item_key(world, table, key)?);
                replicas
                    .iter()
                    .filter(|it| it.place.is_some())
                    .map(|it| it.node.to_string())
                    .collect()
            }
        }))
    }
}

impl Expected {
    fn read(line: &str) -> Option<Self> {
        if let Some(number) = after(line, "number:") {
            return Some(Self::Number(number.replace("+-", "±")));
        }
        let words = after(line, "nodes:")?.split([' ', ',']).filter(|it| !it.is_empty());
        Some(match &words.collect::<Vec<_>>()[..] {
            ["replicas", table, key] => {
                Self::Replicas { table: (*table).into(), key: (*key).into() }
            }
            names => Self::Nodes(
                names.iter().map(|it| it.parse().ok()).collect::<Option<_>>().unwrap_or_default(),
            ),
        })
    }

    pub fn has_nodes(&self) -> bool {
        matches!(self, Self::Nodes(_) | Self::Replicas { .. })
    }

    /// Whether a text is an answer at all, right or wrong.
    pub fn takes(&self, answer: &str) -> bool {
        match self {
            Self::Number(_) => number(answer).is_some(),
            _ => !answer.is_empty(),
        }
    }

    /// `solution` is that of [`Question::solution`].
    pub fn is_right(&self, answer: &str, solution: &str) -> bool {
        let Self::Number(text) = self else { return answer == solution };
        // The ends of the interval are in it, whichever way they were rounded.
        let is_near = |(given, [value, within]): (f64, [f64; 2])| {
            (given - value).abs() <= within + value.abs() * 1e-12
        };
        number(answer).zip(interval(text)).is_some_and(is_near)
    }

    /// Returns an answer after a click on one of its choices.
    pub fn after_click(&self, answer: &str, choice: &str) -> String {
        let chosen = || answer.split(',').filter(|it| !it.is_empty() && *self != Self::One);
        let new = chosen().all(|it| it != choice).then_some(choice);
        listed(chosen().filter(|it| *it != choice).chain(new).map(str::to_owned).collect())
    }
}

fn listed(mut choices: Vec<String>) -> String {
    choices.sort();
    choices.dedup();
    choices.join(",")
}

/// Returns an offered answer, and whether it is marked as right.
fn offered(line: &str, [open, close]: [char; 2]) -> Option<(&str, bool)> {
    let (mark, answer) = line.strip_prefix(open)?.split_once(close)?;
    matches!(mark.trim(), "" | "x" | "X").then(|| (answer.trim(), !mark.trim().is_empty()))
}

/// Reads a number and its tolerance.
fn interval(text: &str) -> Option<[f64; 2]> {
    let (value, within) = text.split_once('±').unwrap_or((text, "0"));
    Some([number(value)?, number(within)?.abs()])
}

/// Reads a decimal number with a point or a comma, or a fraction.
fn number(text: &str) -> Option<f64> {
    let decimal = |text: &str| text.trim().replace(',', ".").parse::<f64>().ok();
    let text = ringscope_syntax::ascii_digits(text);
    let (above, below) = text.split_once('/').unwrap_or((&text, "1"));
    Some(decimal(above)? / decimal(below)?).filter(|it| it.is_finite())
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringscope_engine::sim::ClusterConfig;

    fn read(answers: &str) -> (Question, Vec<&'static str>) {
        Question::read(
            &(1..).zip(format!("Which?\n{answers}\nwhy: So.").lines()).collect::<Vec<_>>(),
        )
    }

    #[test]
    fn each_kind_tells_right_from_wrong() {
        let world = World::new(ClusterConfig { nodes: 3, ..ClusterConfig::default() }).unwrap();
        for (answers, right, wrong) in [
            ("( ) a\nnumber: 3\n(x) b", "1", "0 3 0,1"),
            ("[x] a\n[ ] b\n[X] c", "0,2", "0 0,1,2"),
            ("Number: 3", "3 3.0 6/2", "3.001 three NaN 3/0"),
            ("number: 0.33 +- 0.01", "0.32 0,34 1/3", "0.35 -0.33"),
            ("nodes: C, A", "A,C", "A A,B,C"),
            ("nodes: replicas Cities rome", "A,B,C", "A,B"),
        ] {
            let (question, mistakes) = read(answers);
            let solution = question.solution(&world).unwrap();
            let is_right = |answer| question.expected.is_right(answer, &solution);
            assert!(mistakes.is_empty() && right.split(' ').all(is_right), "{answers}");
            assert!(!wrong.split(' ').any(is_right), "{answers}");
        }
    }

    #[test]
    fn a_question_without_a_right_answer_is_a_mistake() {
        for answers in ["", "[ ] a\n[ ] b", "number: many", "nodes: A 7!", "number: 1\n[x] a"] {
            assert_eq!(read(answers).1.len(), 1, "{answers}");
        }
    }

    #[test]
    fn the_order_of_clicks_does_not_matter() {
        let clicked = |kind: Expected| {
            ["2", "1", "0", "1"].iter().fold(String::new(), |all, it| kind.after_click(&all, it))
        };
        assert_eq!([Expected::One, Expected::Several].map(clicked), ["1", "0,2"]);
    }
}
