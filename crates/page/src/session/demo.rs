//! Demonstrations: commands that are played in steps, each with a caption and with time to read it.
//!
//! The session only says which commands are due. The caller runs them like any other, so they can go to
//! the cluster of a server as well. Any other command, and any jump of the cursor, ends a demonstration.

use std::rc::Rc;

use super::PageSession;
use super::pace::Speed;
use ringscope_scenario::Line;

/// Time that a step stays on screen after its last message, in milliseconds at normal speed.
const READING_MS: f64 = 2_600.0;

/// One step of a demonstration.
#[derive(Clone, Debug, PartialEq)]
pub struct Act {
    pub title: String,
    pub caption: String,
    /// Shared, because copying a list of lines would add much code to the first screen.
    pub lines: Rc<[Line]>,
}

pub(super) struct Demo {
    acts: Vec<Act>,
    /// Number of steps that have begun.
    begun: usize,
    /// The commands of the current step that have not run yet. They are compared as text, because
    /// comparing lines would add its code to the first screen.
    due: Vec<String>,
    reading_ms: f64,
}

impl PageSession {
    pub fn begin_demo(&mut self, acts: Vec<Act>) {
        self.end_demo();
        if acts.iter().flat_map(|act| &*act.lines).any(|line| matches!(line, Line::Put { .. })) {
            self.finish_write();
        }
        self.demo = Some(Demo { acts, begun: 0, due: Vec::new(), reading_ms: 0.0 });
        self.set_playing(true);
    }

    /// Ends the write in focus at once, so that it does not mix with those of a demonstration.
    fn finish_write(&mut self) {
        while self.live().is_none()
            && self.story().is_some_and(|story| story.is_write() && !story.is_over())
            && self.world().next_motion_at().is_some()
            && self.history.step()
        {
            self.catch_up_with_world();
        }
    }

    pub fn end_demo(&mut self) {
        if self.demo.take().is_some() {
            self.line = None;
        }
    }

    /// The current step, its number from 1, and the number of steps.
    pub fn act_shown(&self) -> Option<(&Act, usize, usize)> {
        let Demo { acts, begun, .. } = self.demo.as_ref()?;
        Some((acts.get(begun.checked_sub(1)?)?, *begun, acts.len()))
    }

    /// Begins the next step if its time has come, and returns its commands.
    pub fn take_due_lines(&mut self) -> Rc<[Line]> {
        let demo = self.demo.as_mut().filter(|demo| demo.reading_ms <= 0.0);
        let Some(demo) = demo.filter(|demo| demo.begun < demo.acts.len()) else {
            return Rc::default();
        };
        let lines = Rc::clone(&demo.acts[demo.begun].lines);
        demo.due = lines.iter().map(Line::to_string).collect();
        (demo.begun, demo.reading_ms) = (demo.begun + 1, READING_MS);
        lines
    }

    /// Ends the demonstration, unless this command is its next one.
    pub(super) fn check_demo(&mut self, line: &Line) {
        match &mut self.demo {
            Some(demo) if demo.due.first() == Some(&line.to_string()) => drop(demo.due.remove(0)),
            _ => self.end_demo(),
        }
    }

    /// Counts the time for reading. After the last step, the result replaces the caption. Returns true
    /// then.
    pub(super) fn advance_demo(&mut self, elapsed_ms: f64) -> bool {
        let Some(Demo { acts, begun, .. }) = &self.demo else { return false };
        let is_over = self.line.is_none() && (!self.requests.has_open() || self.is_at_rest());
        if *begun == acts.len() {
            let is_answered = self.story().is_none_or(|story| story.answer.is_some());
            return self.demo.take_if(|_| is_over || is_answered).is_some();
        }
        let passed_ms = match self.pace.speed {
            Speed::Max => READING_MS,
            speed => elapsed_ms * speed.factor(),
        };
        if let Some(demo) = self.demo.as_mut().filter(|_| is_over) {
            demo.reading_ms -= passed_ms;
        }
        false
    }
}
