//! A lesson in the editor: its mistakes, the result of its solution, and events for its goals.

use ringscope_lab::challenge::File;
use ringscope_page::text;
use ringscope_scenario::lesson::{Lesson, Mistake, Standing, rehearse};

/// The text of a new lesson: the example in `docs/lessons.md`.
pub const EXAMPLE: &str = include_str!("example.md");

/// Maximum number of events that the editor lists.
const MAX_LISTED: usize = 400;

/// A lesson that is being written.
#[derive(Clone, Debug, Default)]
pub struct Draft {
    /// None while it has mistakes.
    pub lesson: Option<Lesson>,
    /// The title, if the text is a challenge without mistakes.
    pub challenge: Option<String>,
    pub mistakes: Vec<Mistake>,
    pub warnings: Vec<Mistake>,
}

impl Draft {
    pub fn read(text: &str) -> Self {
        let read = match File::is_in(text) {
            true => File::parse(text)
                .map(|it| Self { challenge: Some(it.texts().title.clone()), ..Self::default() }),
            false => Lesson::parse(text).map(|it| Self { lesson: Some(it), ..Self::default() }),
        };
        let draft = read.unwrap_or_else(|mut mistakes| {
            mistakes.sort_by_key(|it| it.line);
            Self { mistakes, ..Self::default() }
        });
        Self { warnings: super::slips(text), ..draft }
    }

    /// None while it has mistakes.
    pub fn title(&self) -> Option<&str> {
        self.challenge.as_deref().or(self.lesson.as_ref().map(|it| &*it.title))
    }
}

/// The result of running a lesson's solution.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Check {
    /// The command that could not be carried out, and why.
    pub fault: Option<String>,
    /// For each goal, whether the solution reaches it.
    pub reached: Vec<bool>,
    /// Why it does not reach the others.
    pub misses: Vec<Mistake>,
    /// The events of the solution, as patterns for goals.
    pub events: Vec<String>,
}

impl Check {
    /// Carries out the solution in a cluster of its own.
    pub fn of(lesson: &Lesson) -> Self {
        match rehearse(lesson, lesson.solution.iter().map(String::as_str)) {
            Ok(rehearsal) => {
                let reached = |standing: &Standing| matches!(standing, Standing::Reached(_));
                let reached = rehearsal.watch.standings().map(|(_, standing)| reached(standing));
                let mut events: Vec<String> = Vec::new();
                for pattern in &rehearsal.patterns {
                    if events.len() < MAX_LISTED && !events.contains(pattern) {
                        events.push(pattern.clone());
                    }
                }
                Self { fault: None, reached: reached.collect(), misses: rehearsal.misses, events }
            }
            Err(error) => Self { fault: Some(error.message), ..Self::default() },
        }
    }

    /// Describes why the solution fails, with the first line at fault; none if it reaches every goal.
    pub fn problem(&self) -> Option<String> {
        let why = self.misses.first().map(|miss| format!(" ({miss})"));
        Some(self.summary()? + &why.unwrap_or_default())
    }

    /// The same without that line.
    pub fn summary(&self) -> Option<String> {
        if let Some(fault) = &self.fault {
            return Some(text!("A command of the solution failed. {fault}.", fault));
        }
        let missed = self.reached.iter().enumerate().filter(|(_, is_reached)| !**is_reached);
        let missed: Vec<String> = missed.map(|(at, _)| (at + 1).to_string()).collect();
        match &missed[..] {
            [] => None,
            [goal] => Some(text!("The solution does not reach goal {goal}.", goal)),
            _ => {
                let goals = missed.join(", ");
                Some(text!("The solution does not reach these goals: {goals}.", goals))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringscope_scenario::lesson::Pattern;

    #[test]
    fn the_documented_example_is_valid_and_its_solution_reaches_both_goals() {
        assert!(
            include_str!("../../../../docs/lessons.md")
                .contains(&format!("````markdown\n{EXAMPLE}````"))
        );
        let lesson = Draft::read(EXAMPLE).lesson.expect("it has no mistakes");
        let check = Check::of(&lesson);
        assert_eq!((check.problem(), check.reached.len()), (None, lesson.goals.len()));
    }

    #[test]
    fn an_offered_pattern_can_decide_a_goal() {
        let lesson = Draft::read(EXAMPLE).lesson.expect("it has no mistakes");
        let offered = Check::of(&lesson).events;
        assert!(
            offered.iter().all(|it| it.starts_with("type=") && Pattern::parse(it).is_ok()),
            "{offered:#?}"
        );
        let answer = offered.iter().find(|it| it.contains("answer=failed")).expect("a write fails");
        let edited = EXAMPLE.replace("type=answered request={a} answer=failed", answer);
        assert_ne!(edited, EXAMPLE);
        assert!(Check::of(&Draft::read(&edited).lesson.expect("it has no mistakes")).reached[0]);
    }

    #[test]
    fn a_solution_that_misses_a_goal_is_reported() {
        let spoiled = EXAMPLE.replace(
            "see failed => type=answered request={a} answer=failed",
            "see failed => never *",
        );
        let check = Check::of(&Draft::read(&spoiled).lesson.expect("it has no mistakes"));
        assert_eq!(check.summary().as_deref(), Some("The solution does not reach goal 1."));
        let line = 1 + spoiled.lines().position(|it| it.contains("never")).expect("it is there");
        assert!(check.problem().is_some_and(|it| it.contains(&format!("(line {line}: goal 1"))));
        let refused = EXAMPLE.replace("```solution\n", "```solution\ncrash C\n");
        let check = Check::of(&Draft::read(&refused).lesson.expect("it has no mistakes"));
        assert!(check.problem().is_some_and(|problem| problem.contains("crash C")), "{check:?}");
        assert_eq!(Draft::read("# Title\n").mistakes.len(), 4);
    }
}
