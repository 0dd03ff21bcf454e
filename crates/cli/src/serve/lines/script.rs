//! The lines of one `tell`. They run in turns of limited real time, and between two turns the
//! server answers requests and other lines.

use std::collections::VecDeque;

use tokio::sync::oneshot::Sender;

use super::super::engine::Engine;
use super::super::pace::Turn;
use super::{Progress, Unfinished};
use ringscope_engine::base::{Error, Result};

/// Lines that have not all been run, and the client that waits for their output.
pub struct Script {
    /// The first one is in progress.
    lines: VecDeque<String>,
    has_one_line: bool,
    /// The wait of the first line, if that has begun.
    unfinished: Option<Unfinished>,
    shown: String,
    reply: Sender<Result<String>>,
}

impl Script {
    /// Reads lines. Skips empty ones and comments.
    pub fn new(text: &str, reply: Sender<Result<String>>) -> Self {
        let is_command = |line: &&str| !line.is_empty() && !line.starts_with(['#', '/']);
        let lines: VecDeque<String> =
            text.lines().map(str::trim).filter(is_command).map(str::to_owned).collect();
        let has_one_line = lines.len() == 1;
        Self { lines, has_one_line, unfinished: None, shown: String::new(), reply }
    }

    /// Whether one of its lines lets virtual time pass now.
    pub fn is_waiting(&self) -> bool {
        self.unfinished.is_some()
    }

    /// Responds with the error of the line in progress. The lines before it have taken effect.
    pub fn fail(self, error: Error) {
        let error = match self.lines.front().filter(|_| !self.has_one_line) {
            Some(line) => Error { message: format!("{line}: {}", error.message), ..error },
            None => error,
        };
        // The client may have disconnected.
        let _ = self.reply.send(Err(error));
    }
}

impl Engine {
    /// Runs a script for one turn. If it does not end in it, it waits behind the other scripts.
    pub(in crate::serve) fn take_turn(&mut self, mut script: Script) {
        let turn = Turn::of_script();
        while let Some(line) = script.lines.front() {
            match self.go_on_with(line, script.unfinished.take()) {
                Ok(Progress { output, unfinished }) => {
                    script.shown += &output;
                    script.unfinished = unfinished;
                }
                Err(error) => return script.fail(error),
            }
            if !script.is_waiting() {
                script.lines.pop_front();
            }
            if script.is_waiting() || (turn.is_over() && !script.lines.is_empty()) {
                return self.scripts.push_back(script);
            }
        }
        // The client may have disconnected.
        let _ = script.reply.send(Ok(script.shown));
    }

    /// Gives the next script its turn, if any is unfinished.
    pub(in crate::serve) fn go_on_with_scripts(&mut self) {
        if let Some(script) = self.scripts.pop_front() {
            self.take_turn(script);
        }
    }
}
