//! Stored progress in a lesson: its reached goals and the reader's answers. Each lesson has a key
//! of its own with a few short lines of text. A goal that is missing there counts as not reached.
//!
//! Goals and answers are stored by position, so each revision of a lesson has another key.

use ringscope_engine::base::Result;
use ringscope_page::storage::TextStorage;
use ringscope_scenario::lesson::Lesson;

const PREFIX: &str = "ringscope/lesson/";

/// Returns the name under which a revision of a lesson is stored.
pub(crate) fn revised(name: &str, revision: u16) -> String {
    if revision == 1 { name.to_owned() } else { format!("{name}#{revision}") }
}

/// Returns the name, the revision and the progress of all that is stored.
pub(crate) fn all(storage: &dyn TextStorage) -> Vec<(String, u16, StoredProgress)> {
    let read = |key: String| {
        let stored = key.strip_prefix(PREFIX)?;
        let parts = stored.rsplit_once('#').and_then(|(name, it)| Some((name, it.parse().ok()?)));
        let (name, revision) = parts.filter(|it| it.1 > 1).unwrap_or((stored, 1));
        Some((name.to_owned(), revision, StoredProgress::read(storage, stored)))
    };
    storage.keys().into_iter().filter_map(read).collect()
}

/// Stored progress in a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoredProgress {
    /// For each goal, whether it was ever reached.
    pub goals: Vec<bool>,
    /// The answer to each question, if it is an index or another whole number.
    pub answers: Vec<Option<usize>>,
    /// The other answers, such as nodes. Empty where there is none.
    pub texts: Vec<String>,
}

impl StoredProgress {
    /// Reads the progress in the lesson with this name.
    pub fn read(storage: &dyn TextStorage, name: &str) -> Self {
        let mut progress = Self::default();
        let text = storage.read(&format!("{PREFIX}{name}")).unwrap_or_default();
        for line in text.lines() {
            let Some((field, rest)) = line.split_once(' ') else { continue };
            // A damaged text may be long: no lesson has this many goals or questions.
            let values = rest.split(' ').take(200);
            match field {
                "goals" => progress.goals = values.map(|word| word == "yes").collect(),
                "answers" => values
                    .enumerate()
                    .for_each(|(at, it)| progress.set_answer(at, if it == "-" { "" } else { it })),
                _ => {}
            }
        }
        progress
    }

    /// Reads the progress in this revision of a lesson.
    pub fn of(storage: &dyn TextStorage, name: &str, lesson: &Lesson) -> Self {
        Self::read(storage, &revised(name, lesson.options.revision))
    }

    /// Stores the progress.
    ///
    /// # Errors
    /// If there is no room.
    pub fn write(&self, storage: &mut dyn TextStorage, name: &str) -> Result<()> {
        let goals = self.goals.iter().map(|is_reached| if *is_reached { " yes" } else { " no" });
        let answers = (0..self.answers.len()).map(|at| match self.answer(at) {
            Some(answer) => format!(" {answer}"),
            None => " -".to_owned(),
        });
        let text =
            format!("goals{}\nanswers{}\n", goals.collect::<String>(), answers.collect::<String>());
        storage.write(&format!("{PREFIX}{name}"), &text)
    }

    /// Adds the progress to what is stored, which another tab may have changed. Only the answer to the
    /// question `answered` replaces a stored one.
    ///
    /// # Errors
    /// If there is no room.
    pub fn add_to(
        &self,
        storage: &mut dyn TextStorage,
        name: &str,
        answered: Option<usize>,
    ) -> Result<()> {
        let mut stored = Self::read(storage, name);
        stored.goals.resize(self.goals.len(), false);
        stored.goals.iter_mut().zip(&self.goals).for_each(|(stored, own)| *stored |= own);
        for at in 0..self.answers.len() {
            if stored.answer(at).is_none() || answered == Some(at) {
                stored.set_answer(at, &self.answer(at).unwrap_or_default());
            }
        }
        stored.write(storage, name)
    }

    pub fn answer(&self, question: usize) -> Option<String> {
        let text = || self.texts.get(question).filter(|text| !text.is_empty()).cloned();
        self.answers.get(question)?.map(|number| number.to_string()).or_else(text)
    }

    /// An empty text removes the answer.
    pub fn set_answer(&mut self, question: usize, answer: &str) {
        let count = self.answers.len().max(question + 1);
        self.answers.resize(count, None);
        self.answers[question] = answer.parse().ok();
        if self.answers[question].is_none() && self.answer(question).unwrap_or_default() != answer {
            self.texts.resize(count, String::new());
            answer.clone_into(&mut self.texts[question]);
        }
    }

    /// How many goals were reached.
    pub fn reached(&self) -> usize {
        self.goals.iter().filter(|is_reached| **is_reached).count()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringscope_page::storage::MemoryTexts;

    #[test]
    fn two_tabs_keep_each_others_answers_and_goals() {
        let mut storage = MemoryTexts::default();
        let tab = |goals: [bool; 2], answers: [Option<usize>; 2]| StoredProgress {
            goals: goals.into(),
            answers: answers.into(),
            texts: Vec::new(),
        };
        let (first, second) =
            (tab([true, false], [Some(1), None]), tab([false, true], [Some(0), Some(2)]));
        first.add_to(&mut storage, "a", Some(0)).unwrap();
        second.add_to(&mut storage, "a", Some(1)).unwrap();
        first.add_to(&mut storage, "a", None).unwrap();
        assert_eq!(StoredProgress::read(&storage, "a"), tab([true, true], [Some(1), Some(2)]));
        second.add_to(&mut storage, "a", Some(0)).unwrap();
        assert_eq!(StoredProgress::read(&storage, "a").answers, [Some(0), Some(2)]);
    }

    #[test]
    fn progress_is_read_back_and_damaged_goals_count_as_not_reached() {
        let mut storage = MemoryTexts::default();
        assert_eq!(StoredProgress::read(&storage, "a"), StoredProgress::default());
        let mut progress = StoredProgress {
            goals: vec![true, false],
            answers: vec![None, Some(2)],
            texts: vec![],
        };
        progress.set_answer(2, "A,C");
        progress.write(&mut storage, "a").expect("there is room");
        assert_eq!(StoredProgress::read(&storage, "a"), progress);
        assert_eq!((StoredProgress::read(&storage, "a").reached(), storage.keys().len()), (1, 1));
        storage.write("ringscope/lesson/b", "goals\nanswers x 1\n\u{0}").expect("there is room");
        let damaged = StoredProgress::read(&storage, "b");
        assert_eq!((damaged.reached(), damaged.answers), (0, vec![None, Some(1)]));
    }
}
