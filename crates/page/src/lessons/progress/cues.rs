//! A lesson in a lecture: one key leads through its answers, buttons and steps.

use std::ops::Range;

use super::{LessonProgress, LineState};
use crate::lessons::Part;
use crate::session::{Cue, PageSession};

impl LessonProgress {
    pub fn follow(&mut self, cue: Cue, session: &mut PageSession) {
        let may_reveal = !self.origin.is_task();
        match cue {
            Cue::Back if may_reveal && self.cued.last().is_some_and(|it| it.0 == self.step) => {
                self.take_back(session)
            }
            Cue::Back => self.go_to_step(self.step.saturating_sub(1), session),
            Cue::Answer => self.asking.is_revealed ^= may_reveal,
            Cue::Next if self.is_busy() => self.finish_all(session),
            Cue::Next if self.has_open_question() => self.asking.is_revealed = may_reveal,
            Cue::Next => match self.next_commands() {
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
        let Self { step, mut cued, is_presented, .. } = std::mem::replace(self, again);
        cued.pop();
        cued.iter().for_each(|(_, group, lines)| self.queue(*group, lines.clone(), session));
        self.finish_all(session);
        self.go_to_step(step, session);
        self.reports.clear();
        (self.cued, self.is_presented) = (cued, is_presented);
    }

    /// Returns the commands of the step's next button, or its next command.
    fn next_commands(&self) -> Option<(usize, Range<usize>)> {
        let plain = |part: &Part| match *part {
            Part::Lines(group) if self.buttons(group).is_empty() => {
                let at = self.groups[group].iter().position(|it| it.state == LineState::Open)?;
                Some((group, at..at + 1))
            }
            _ => None,
        };
        let button = self.next_button().map(|(group, button)| (group, button.lines.clone()));
        button.or_else(|| self.parts().iter().find_map(plain))
    }
}
