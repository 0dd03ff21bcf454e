//! A student's answer to an exercise until it is handed in.
//!
//! The browser stores it, because a phone may reload the page while the student works on paper. It is no
//! part of the submission, so neither a lecturer nor a course system gets it.

use super::{Student, Turn};
use crate::practice::{Attempt, Part, Reply};
use ringscope_page::storage::TextStorage;

/// Before the assignment's name in the storage, the student and the task.
const DRAFTS: &str = "ringscope/homework-draft/";

impl Student {
    pub(super) fn keep_draft(&mut self, Turn { task, attempt, .. }: &Turn) {
        self.begun.insert(*task, attempt.clone());
        let (key, is_in_review) = (self.key_of_draft(*task), self.is_in_review());
        if let Some(storage) = self.storage.as_mut().filter(|_| !is_in_review) {
            let draft = (attempt.exercise.line.to_string(), &attempt.replies);
            // Without room, the draft still lasts as long as the page.
            let _ = storage.write(&key, &serde_json::to_string(&draft).expect("it has no map"));
        }
    }

    /// Returns the task's draft if that is for the same line as the `new` attempt, and otherwise `new`.
    pub(super) fn draft_or(&self, task: usize, mut new: Attempt) -> Attempt {
        let line = &new.exercise.line;
        if let Some(begun) = self.begun.get(&task).filter(|it| it.exercise.line == *line) {
            return begun.clone();
        }
        let stored = self.storage.as_ref().and_then(|it| it.read(&self.key_of_draft(task)));
        let stored = stored.and_then(|it| serde_json::from_str::<(String, Vec<Reply>)>(&it).ok());
        if let Some((_, replies)) = stored.filter(|(own, _)| *own == line.to_string()) {
            new.take(&replies, Part::can_show);
        }
        new
    }

    pub(super) fn remove_draft(&mut self, task: usize) {
        self.begun.remove(&task);
        let key = self.key_of_draft(task);
        if let Some(storage) = &mut self.storage {
            storage.remove(&key);
        }
    }

    fn key_of_draft(&self, task: usize) -> String {
        let (student, task) = (self.submission.identity(), &self.assignment.tasks[task].name);
        format!("{DRAFTS}{}/{student}/{task}", self.id.name())
    }
}
