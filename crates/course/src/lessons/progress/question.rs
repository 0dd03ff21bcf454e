//! The question of the current step: predict, see, then read why.
//!
//! ```text
//!   open ──answer──▶ the experiment runs ──its last command ends──▶ verdict
//!     └──────────────────── without an experiment ────────────────────▲
//! ```

use std::ops::Range;

use super::LessonProgress;
use crate::lessons::Part;
use ringscope_engine::base::NodeId;
use ringscope_page::session::PageSession;

/// The state of the current step's question, apart from a given answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Asking {
    /// The answer that the reader has not confirmed yet.
    pub draft: String,
    /// Whether a lecturer shows the right answer.
    pub is_revealed: bool,
    /// Whether a lecturer has gone on without an answer.
    pub(super) is_passed: bool,
    is_confirmed: bool,
}

impl LessonProgress {
    /// Returns the number of the current step's question.
    pub fn question(&self) -> Option<usize> {
        self.parts().iter().find_map(|part| match part {
            Part::Question(number) => Some(*number),
            _ => None,
        })
    }

    /// Returns the nodes that the current step's question offers.
    pub fn offered_nodes(&self) -> &[NodeId] {
        self.question().map_or(&[], |at| &self.keys[at].nodes)
    }

    /// Returns the indexes of the step's parts that are shown. The text of an experiment may answer its
    /// question, and so waits for the answer.
    pub fn shown_parts(&self) -> Range<usize> {
        let all = self.sheet.steps.get(self.step).cloned().unwrap_or_default();
        let question = all.clone().find(|at| matches!(self.sheet.parts[*at], Part::Question(_)));
        all.start..question.filter(|_| self.has_open_question()).map_or(all.end, |at| at + 1)
    }

    /// Returns the answer to the question. A lecture does not show one that was given before.
    pub fn answer(&self) -> Option<String> {
        let is_shown = !self.is_presented || self.asking.is_confirmed || self.origin.is_task();
        let at = self.question().filter(|at| is_shown && !self.asked_again.contains(at))?;
        self.kept.answer(at)
    }

    /// Whether the current step has an unanswered question, which blocks the rest of the step.
    pub fn has_open_question(&self) -> bool {
        let Asking { is_revealed, is_passed, .. } = self.asking;
        !is_revealed && !is_passed && self.question().is_some() && self.answer().is_none()
    }

    /// Whether the page says if the answer is right: once the picture has shown it.
    pub fn shows_verdict(&self) -> bool {
        let is_shown = !self.has_open_question() && self.has_run_step();
        self.question().is_some() && (self.asking.is_revealed || is_shown)
    }

    /// Asks all questions again. Their stored answers stay until they are replaced. In an assignment, the
    /// first answer counts.
    pub fn ask_again(&mut self) {
        if !self.origin.is_task() {
            self.asked_again = (0..self.sheet.questions.len()).collect();
        }
    }

    /// Chooses one of the question's answers or nodes, or takes it back.
    pub fn pick(&mut self, choice: &str) {
        if let Some(at) = self.question() {
            self.asking.draft =
                self.sheet.questions[at].expected.after_click(&self.asking.draft, choice);
        }
    }

    /// Whether the draft is a possible answer to an open question.
    pub fn can_confirm(&self) -> bool {
        let takes = |at: usize| self.sheet.questions[at].expected.takes(&self.draft());
        !self.is_preview && self.has_open_question() && self.question().is_some_and(takes)
    }

    /// Makes the draft the answer, and begins the experiment unless that begins with a turn of the
    /// reader. Returns the answer with the number of its question, if it counts.
    pub fn confirm(&mut self, session: &mut PageSession) -> Option<(usize, String)> {
        let (at, answer) = (self.question().filter(|_| self.can_confirm())?, self.draft());
        self.kept.set_answer(at, &answer);
        self.asked_again.retain(|it| *it != at);
        self.asking.is_confirmed = true;
        self.focus_item(session);
        if let Some((group, lines, button)) = self.next_commands()
            && button.is_none_or(|it| !it.is_turn)
            && self.is_here(session)
        {
            self.queue(group, lines, session);
        }
        Some((at, answer))
    }

    fn draft(&self) -> String {
        self.asking.draft.split_whitespace().collect()
    }
}
