//! The current step of a lesson: its commands that have yet to run, and the key that leads on in a lecture.

use super::{Asking, LessonProgress, LineState, Shown, needs_playground};
use crate::lessons::Part;
use ringscope_page::session::{Cue, PageSession};
use ringscope_scenario::lesson::Button;
use std::ops::Range;

impl LessonProgress {
    /// Returns the parts of the current step.
    pub fn parts(&self) -> &[Part] {
        self.sheet.steps.get(self.step).map_or(&[], |step| &self.sheet.parts[step.clone()])
    }

    /// Goes to a step, and selects its item.
    pub fn go_to_step(&mut self, step: usize, session: &mut PageSession) {
        self.step = step.min(self.sheet.steps.len().saturating_sub(1));
        (self.asking, self.swapped) = (Asking::default(), None);
        self.furthest = self.furthest.max(self.step);
        if self.is_here(session) {
            session.end_looking_back();
        }
        self.focus_item(session);
    }

    /// Whether the reader has come to the end of the last step.
    pub fn offers_next_lesson(&self) -> bool {
        self.step + 1 == self.sheet.steps.len() && !self.has_open_question() && self.has_run_step()
    }

    /// Whether no command of the step is running, or is left to run.
    pub(super) fn has_run_step(&self) -> bool {
        let mut lines = self.commands().into_iter().flat_map(|(group, it)| &self.groups[group][it]);
        self.left_to_run().is_empty()
            && !lines.any(|it| matches!(it.state, LineState::Waits | LineState::Going))
    }

    /// Returns the commands of the current step that have not run, and that later steps build on:
    /// those of the solution, or else all of an experiment or before a question about nodes. None are left for a reader who has reached
    /// the step's goals without a button.
    pub fn left_to_run(&self) -> Vec<(usize, Range<usize>)> {
        let goals = self.parts().iter().filter_map(|part| match part {
            Part::Goal(goal) => Some(matches!(self.goals[*goal], Shown::Reached(_))),
            _ => None,
        });
        let mut left = self.commands();
        let is_own_way = goals.reduce(|all, it| all && it) == Some(true)
            && left.iter().all(|it| self.is_unused(it));
        let is_needed = |(group, lines): &(usize, Range<usize>)| {
            self.lesson.solution.contains(&self.groups[*group][lines.start].text)
        };
        let needs_all = (self.question().is_some() || self.precedes_question_about_nodes())
            && !left.iter().any(is_needed);
        left.retain(|it| !is_own_way && self.is_unused(it) && (needs_all || is_needed(it)));
        left
    }

    /// Returns the first of those commands, with their button if they have one in words.
    pub fn next_commands(&self) -> Option<(usize, Range<usize>, Option<&Button>)> {
        let (group, lines) = self.left_to_run().into_iter().next()?;
        let button = self.buttons(group).iter().find(|it| it.lines == lines);
        Some((group, lines, button))
    }

    /// Runs those commands at once.
    pub fn run_rest(&mut self, session: &mut PageSession) {
        self.left_to_run().into_iter().for_each(|(group, lines)| self.queue(group, lines, session));
        self.finish_all(session);
    }

    /// Whether the buttons of the step have run, in a lesson whose buttons are its solution. A goal of the
    /// step that is still open will then stay open.
    pub fn has_used_all_buttons(&self, session: &PageSession) -> bool {
        let commands = self.commands();
        !commands.is_empty()
            && !commands.iter().any(|it| self.is_unused(it))
            && !self.is_busy()
            && session.is_line_over()
            && !needs_playground(&self.lesson)
    }

    /// Goes from the start to a step, and runs the commands of the steps before it at once.
    pub fn skip_to(&mut self, step: usize, session: &mut PageSession) {
        for next in 1..=step {
            self.run_rest(session);
            self.go_to_step(next, session);
        }
    }

    /// Goes from the start past the steps whose questions have an answer, and whose goals were reached.
    pub fn skip_finished_steps(&mut self, session: &mut PageSession) {
        let is_done = |part: &Part| match *part {
            Part::Question(at) => Some(self.kept.answer(at).is_some()),
            Part::Goal(at) => Some(self.kept.goals[at]),
            _ => None,
        };
        let steps = self
            .sheet
            .steps
            .iter()
            .map(|it| self.sheet.parts[it.clone()].iter().filter_map(is_done).min());
        let finished: Vec<_> = steps.take_while(|is_done| *is_done != Some(false)).collect();
        let step = finished.iter().rposition(Option::is_some).map_or(0, |last| last + 1);
        self.skip_to(step.min(self.sheet.steps.len().saturating_sub(1)), session);
    }

    pub fn follow(&mut self, cue: Cue, session: &mut PageSession) {
        let may_reveal = !self.origin.is_task();
        match cue {
            Cue::Back if may_reveal && self.cued.last().is_some_and(|it| it.0 == self.step) => {
                self.take_back(session)
            }
            Cue::Back => self.go_to_step(self.step.saturating_sub(1), session),
            Cue::Answer => self.asking.is_revealed ^= may_reveal,
            Cue::Next if self.is_busy() => self.finish_all(session),
            Cue::Next if self.has_open_question() => {
                self.asking.is_passed = may_reveal;
                self.focus_item(session);
                if may_reveal && !self.has_run_step() {
                    self.follow(cue, session);
                }
            }
            Cue::Next => match self.commands().into_iter().find(|it| self.is_unused(it)) {
                Some((group, lines)) => {
                    self.cued.push((self.step, group, lines.clone()));
                    self.queue(group, lines, session);
                }
                None if self.step + 1 < self.sheet.steps.len() => {
                    self.go_to_step(self.step + 1, session)
                }
                None => {}
            },
        }
    }

    /// Takes back the last commands: begins again, and repeats those before them at once.
    fn take_back(&mut self, session: &mut PageSession) {
        let Ok(again) =
            Self::begin(self.origin.clone(), self.lesson.clone(), self.kept.clone(), session)
        else {
            return;
        };
        let Self { step, mut cued, groups, is_presented, is_in_playground, .. } =
            std::mem::replace(self, again);
        let last = cued.pop();
        // The lecturer may have run others with the mouse.
        for (group, lines) in groups.iter().enumerate() {
            let is_last =
                |at: &usize| last.as_ref().is_some_and(|it| it.1 == group && it.2.contains(at));
            let have_run = (0..lines.len()).filter(|at| lines[*at].has_run && !is_last(at));
            have_run.for_each(|at| self.queue(group, at..at + 1, session));
        }
        self.finish_all(session);
        self.go_to_step(step, session);
        self.reports.clear();
        self.asking.is_passed = cued.last().is_some_and(|it| it.0 == step);
        (self.cued, self.is_presented, self.is_in_playground) =
            (cued, is_presented, is_in_playground);
    }

    /// Returns the commands of each button of the step, with their group. Where a group has no
    /// buttons in words, each command is one.
    pub(super) fn commands(&self) -> Vec<(usize, Range<usize>)> {
        let of_part = |part: &Part| match *part {
            Part::Lines(group) if self.buttons(group).is_empty() => {
                (0..self.groups[group].len()).map(|at| (group, at..at + 1)).collect()
            }
            Part::Lines(group) => {
                self.buttons(group).iter().map(|it| (group, it.lines.clone())).collect()
            }
            _ => Vec::new(),
        };
        self.parts().iter().flat_map(of_part).collect()
    }

    fn is_unused(&self, (group, lines): &(usize, Range<usize>)) -> bool {
        self.groups[*group][lines.start].state == LineState::Open
    }
}
