//! The limits that a lesson sets on its own screen, so that the reader cannot spoil its goal by accident.

use super::PageSession;
use ringscope_engine::base::VirtualTime;
use ringscope_engine::storage::ItemKey;
use ringscope_scenario::lesson::Button;

/// A way to give a command in the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tool {
    /// The menu of a node.
    Node,
    /// A line across the ring.
    Partition,
    /// The menu of a message.
    Message,
    /// A token that is dragged.
    Token,
    /// The buttons of a view.
    View,
}

impl Tool {
    /// Returns the tool that can give a command.
    pub fn of(command: &str) -> Self {
        match verb(command) {
            "crash" | "restart" | "pause" | "resume" | "slow" | "wipe" | "remove" | "replace"
            | "weigh" => Self::Node,
            "split" => Self::Partition,
            "drop" | "delay" | "duplicate" => Self::Message,
            "cut" | "move" => Self::Token,
            _ => Self::View,
        }
    }
}

fn verb(command: &str) -> &str {
    command.split(' ').next().unwrap_or_default()
}

/// A command that the reader is to give in the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Turn {
    pub command: String,
    /// Has the instruction, and other commands that count.
    pub button: Button,
}

impl Turn {
    pub fn tool(&self) -> Tool {
        Tool::of(&self.command)
    }

    pub fn is_taken_by(&self, command: &str) -> bool {
        self.command == command || self.button.accepts(command)
    }
}

/// The tools and the results that the current step of a lesson shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guide {
    pub turn: Option<Turn>,
    /// Whether the result of the last request is left out, because it could answer a question.
    pub hides_result: bool,
    /// Whether the step has a question without an answer. An explanation would give that away.
    pub has_open_question: bool,
    /// The end of the lesson's setup. The slider goes back no further.
    pub start: VirtualTime,
    /// Whether the ring is left out.
    pub is_stage: bool,
    /// The items of the steps so far. They keep their names on the ring, so that a step can compare them.
    pub items: Vec<ItemKey>,
}

impl Guide {
    pub fn offers(&self, tool: Tool) -> bool {
        self.turn.as_ref().is_some_and(|turn| turn.tool() == tool)
    }

    /// Whether a command takes the turn.
    pub fn allows(&self, command: &str) -> bool {
        self.turn.as_ref().is_some_and(|turn| turn.is_taken_by(command))
    }

    /// Whether a command is of the same kind as that of the turn.
    pub fn resembles_turn(&self, command: &str) -> bool {
        self.turn.as_ref().is_some_and(|turn| verb(&turn.command) == verb(command))
    }
}

impl PageSession {
    /// Whether the screen of a lesson shows something that has happened already.
    pub(super) fn is_looking_back(&self) -> bool {
        self.guide.is_some() && self.line.is_none() && !self.history.is_at_end()
    }

    /// Returns from such a look, because a command in the past would leave the lesson's run.
    pub fn end_looking_back(&mut self) {
        if self.is_looking_back() {
            self.go_to_end(self.history.branch().id);
        }
    }

    /// Plays one frame of the past, and stops where the lesson waits for the reader.
    pub(super) fn look_back(&mut self, elapsed_ms: f64) -> bool {
        let has_news = self.glide(elapsed_ms);
        self.set_playback(self.playing);
        has_news
    }
}
