//! A lesson as the page shows it: divided into steps, with parsed prose.

use std::ops::Range;

use super::prose::{Document, Passage, Span};
use ringscope_scenario::lesson::{Block, Expected, ExpectedEvent, Lesson, Question};

/// The content of a lesson for display. It does not change while the lesson is open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonView {
    pub title: String,
    /// Where to read more.
    pub source: Vec<Span>,
    pub parts: Vec<Part>,
    /// The parts that are shown together. A step has at most one question, and the parts after it are
    /// its experiment.
    pub steps: Vec<Range<usize>>,
    pub questions: Vec<Prediction>,
    pub goals: Vec<GoalView>,
    /// The events that prose can name: the index of the goal, and of the event in that goal.
    pub events: Vec<(usize, usize)>,
}

/// A part of a lesson. Numbers are indexes among parts of the same kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Part {
    Heading(Vec<Span>),
    Prose(Vec<Passage>),
    Question(usize),
    /// Commands to try.
    Lines(usize),
    Goal(usize),
    /// The line of an exercise.
    Exercise(String),
}

/// A question that asks for a prediction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prediction {
    pub words: Vec<Span>,
    pub expected: Expected,
    /// Each answer, and whether it is correct.
    pub answers: Vec<(Vec<Span>, bool)>,
    /// For each answer, the reply to a reader who chose it.
    pub replies: Vec<Vec<Span>>,
    pub why: Vec<Span>,
}

/// A goal, and the explanations of its outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalView {
    pub words: Vec<Span>,
    /// Shown when the goal is reached. Its events are those of the goal's sights, in their order.
    pub because: Vec<Span>,
    /// Shown when the goal is spoiled. Its events are the goal's spoils.
    pub instead: Vec<Span>,
}

impl LessonView {
    pub fn of(lesson: &Lesson) -> Self {
        Self::at(lesson, "")
    }

    /// `address` is that of the lesson's file.
    pub fn at(lesson: &Lesson, address: &str) -> Self {
        let prose = lesson.blocks.iter().flat_map(|block| match block {
            Block::Prose(prose) => [prose, "\n\n"],
            _ => ["", ""],
        });
        let prose: String = prose.collect();
        let document = &Document::new(&prose, address);
        let (mut questions, mut groups) = (Vec::new(), 0);
        // Of events with the same name, prose refers to the first.
        let names: Vec<&str> = lesson.goals.iter().flat_map(|it| names_of(&it.sights)).collect();
        let events = lesson.goals.iter().enumerate();
        let events = events.flat_map(|(goal, it)| (0..it.sights.len()).map(move |at| (goal, at)));
        let part = |block: &Block| match block {
            Block::Heading(words) => Part::Heading(document.spans(words, &[])),
            Block::Prose(prose) => Part::Prose(document.passages(prose, &names)),
            Block::Predict(question) => {
                questions.push(prediction(question, document));
                Part::Question(questions.len() - 1)
            }
            Block::Try(_) => {
                groups += 1;
                Part::Lines(groups - 1)
            }
            Block::Goal(goal) => Part::Goal(*goal),
            Block::Exercise(line, _) => Part::Exercise(line.clone()),
        };
        let parts: Vec<Part> = lesson.blocks.iter().map(part).collect();
        let goals = lesson.goals.iter().map(|goal| GoalView {
            words: document.spans(&goal.words, &[]),
            because: document.spans(&goal.because, &names_of(&goal.sights)),
            instead: document.spans(&goal.instead, &names_of(&goal.spoilers)),
        });
        Self {
            title: lesson.title.clone(),
            source: document.spans(&lesson.source, &[]),
            goals: goals.collect(),
            events: events.collect(),
            steps: steps(&parts),
            parts,
            questions,
        }
    }
}

fn names_of(events: &[ExpectedEvent]) -> Vec<&str> {
    events.iter().map(|event| &*event.name).collect()
}

/// A step ends with the goal of its commands, before a heading, with an exercise, or with a question that no commands follow.
fn steps(parts: &[Part]) -> Vec<Range<usize>> {
    let mut steps = Vec::new();
    let mut start = 0;
    for (at, part) in parts.iter().enumerate() {
        let ends = match (part, parts.get(at + 1)) {
            (_, None | Some(Part::Heading(_))) | (Part::Exercise(_), _) => true,
            (Part::Question(_), _) => {
                let next = parts[at + 1..].iter().find(|it| !matches!(it, Part::Prose(_)));
                !matches!(next, Some(Part::Lines(_)))
            }
            (Part::Lines(_), next) => !matches!(next, Some(Part::Lines(_) | Part::Goal(_))),
            (Part::Goal(_), next) => !matches!(next, Some(Part::Goal(_))),
            _ => false,
        };
        if ends {
            steps.push(start..at + 1);
            start = at + 1;
        }
    }
    steps
}

fn prediction(question: &Question, document: &Document<'_>) -> Prediction {
    let answers =
        question.answers.iter().map(|(words, is_right)| (document.spans(words, &[]), *is_right));
    Prediction {
        words: document.spans(&question.words, &[]),
        expected: question.expected.clone(),
        answers: answers.collect(),
        replies: question.replies.iter().map(|reply| document.spans(reply, &[])).collect(),
        why: document.spans(&question.why, &[]),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_has_a_question_and_its_experiment() {
        let (prose, question) = (|| Part::Prose(Vec::new()), Part::Question);
        let parts = [
            prose(),
            question(0),
            Part::Lines(0),
            Part::Goal(0),
            prose(),
            Part::Lines(1),
            prose(),
            Part::Heading(Vec::new()),
            question(1),
            prose(),
        ];
        assert_eq!(steps(&parts), [0..4, 4..6, 6..7, 7..9, 9..10]);
        assert!(steps(&[]).is_empty());
    }
}
