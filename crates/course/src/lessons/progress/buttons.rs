//! The buttons of a step, and the turns that the reader takes in the picture.

use super::{LessonProgress, LineState};
use crate::lessons::Part;
use ringscope_engine::base::{Duration, NodeId};
use ringscope_engine::ring::Weight;
use ringscope_engine::sim::World;
use ringscope_page::session::transcript::Outcome;
use ringscope_page::session::{PageSession, Tool, Turn};
use ringscope_page::text;
use ringscope_scenario::Line;
use ringscope_scenario::lesson::{Button, Lesson};

/// Whether a lesson needs the tools of the playground: for a command of its solution that is on no
/// button, or for a turn that neither the ring nor a view offers.
pub fn needs_playground(lesson: &Lesson) -> bool {
    let is_offered = |command: &String| lesson.tries().flatten().any(|it| it == command);
    let has_offers =
        lesson.views.iter().any(|it| !matches!(&*it.name, "request" | "item" | "events"));
    let mut turns = lesson.tries().zip(&lesson.buttons).flat_map(|(lines, buttons)| {
        buttons.iter().filter(|it| it.is_turn).map(|it| Tool::of(&lines[it.lines.start]))
    });
    !lesson.solution.iter().all(is_offered) || !has_offers && turns.any(|it| it == Tool::View)
}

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

    /// Returns the button that comes next: one that later steps build on, or else any unused one.
    pub fn due_button(&self) -> Option<(usize, &Button)> {
        let needed = self.next_commands().map(|(group, _, button)| Some((group, button?)));
        let is_due = !self.is_solution && !self.has_open_question() && !self.is_busy();
        needed.unwrap_or_else(|| self.next_button()).filter(|_| is_due)
    }

    /// Returns the turn that the reader is to take now.
    pub fn due_turn(&self) -> Option<Turn> {
        let (group, button) = self.due_button().filter(|(_, it)| it.is_turn)?;
        let command = self.groups[group][button.lines.start].text.clone();
        Some(Turn { command, button: button.clone() })
    }

    /// Returns the entries in the menu of a node, each with its label: those that take the due turn.
    pub fn moves_of(&self, node: NodeId, world: &World) -> Vec<(&'static str, Line)> {
        let Some(turn) = self.due_turn() else { return Vec::new() };
        let basis = &world.preference_lists().topology().basis;
        let Weight(weight) = basis.weights.get(node.index()).copied().unwrap_or_default();
        let mut moves = vec![
            (text!("Crash"), Line::Crash(vec![node])),
            (text!("Restart"), Line::Restart(vec![node])),
            (text!("Pause"), Line::Pause(vec![node])),
            (text!("Resume"), Line::Resume(vec![node])),
            (text!("Slow down"), Line::Slow { node, by: Duration::from_ms(20) }),
            (text!("Reset speed"), Line::Slow { node, by: Duration::from_ms(0) }),
            (text!("Wipe disk"), Line::Wipe(vec![node])),
            (text!("Remove"), Line::Remove(node)),
            (text!("Replace"), Line::Replace { node, by: None }),
            (text!("Halve weight"), Line::Weigh { node, weight: Weight((weight / 2).max(1)) }),
            (
                text!("Double weight"),
                Line::Weigh { node, weight: Weight(weight.saturating_mul(2)) },
            ),
        ];
        // A line across the picture does the same, but is hard to draw on a phone.
        let isolate = ringscope_scenario::parse(&format!("split {node}"));
        moves.extend(isolate.map(|(line, _)| (text!("Isolate"), line)));
        moves.retain(|(_, line)| turn.is_taken_by(&line.to_string()));
        moves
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
