//! The buttons of a step, and the turns that the reader takes in the picture.

use super::{LessonProgress, LineState};
use crate::lessons::Part;
use crate::session::PageSession;
use crate::session::transcript::Outcome;
use ringscope_scenario::lesson::Button;

impl LessonProgress {
    /// Returns the buttons in words of a group. Without any, each command is a button.
    pub fn buttons(&self, group: usize) -> &[Button] {
        self.lesson.buttons.get(group).map_or(&[], Vec::as_slice)
    }

    /// Returns the state of a button: that of its running command, or else of its failed one, or
    /// else of its first.
    pub fn state_of(&self, group: usize, button: &Button) -> &LineState {
        let lines = &self.groups[group][button.lines.clone()];
        let states = || lines.iter().map(|line| &line.state);
        let running = states().find(|state| matches!(state, LineState::Going | LineState::Waits));
        let failed = states().find(|state| matches!(state, LineState::Failed(_)));
        running.or(failed).unwrap_or(&lines[0].state)
    }

    /// Returns the buttons of the current step, each with its group.
    pub(super) fn step_buttons(&self) -> impl Iterator<Item = (usize, &Button)> {
        let groups = self.parts().iter().filter_map(|part| match part {
            Part::Lines(group) => Some(*group),
            _ => None,
        });
        groups.flat_map(|group| self.buttons(group).iter().map(move |button| (group, button)))
    }

    /// Returns the first button of the current step that was not used yet, with its group.
    pub fn next_button(&self) -> Option<(usize, &Button)> {
        self.step_buttons().find(|(group, it)| *self.state_of(*group, it) == LineState::Open)
    }

    /// Checks whether the reader's latest command is a turn of the current step. If so, queues the
    /// commands of the turn that the reader has not given, and returns true.
    pub fn notice_turn(&mut self, session: &mut PageSession) -> bool {
        let from = std::mem::replace(&mut self.next_entry, session.transcript.next_number());
        if self.is_solution || !self.is_here(session) {
            return false;
        }
        let new = session.transcript.entries().take_while(|entry| entry.number >= from);
        let given: Vec<&str> = new
            .filter(|entry| matches!(entry.outcome, Outcome::Pending | Outcome::Done(_)))
            .map(|entry| entry.line.as_str())
            .collect();
        let Some((group, turn)) = given.iter().find_map(|command| self.turn_for(command)) else {
            return false;
        };
        let (first, end) = (turn.lines.start, turn.lines.end);
        let is_given = |line: &usize| given.contains(&self.groups[group][*line].text.as_str());
        let rest = (first + 1..end).find(|line| !is_given(line)).unwrap_or(end);
        // A button of a view can give all commands of a turn. Then its last one is still playing.
        if rest < end || session.is_line_over() {
            self.queue(group, rest..end, session);
            // Time stands still, as after the lesson's own commands.
            session.set_playback(false);
        }
        (first..rest).for_each(|line| self.set((group, line), LineState::Done(String::new())));
        true
    }

    /// Returns the turn that a command takes. A turn can be repeated, but an open one comes first.
    fn turn_for(&self, command: &str) -> Option<(usize, &Button)> {
        let turns = self.step_buttons().filter(|(group, it)| {
            it.is_turn
                && (self.groups[*group][it.lines.start].text == command || it.accepts(command))
        });
        turns.min_by_key(|(group, turn)| *self.state_of(*group, turn) != LineState::Open)
    }
}
