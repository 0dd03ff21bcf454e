//! Scripts: several commands in one text.

use super::on_demand::not_loaded;
use super::{FollowUp, PageSession};
use crate::text;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::travel::{Goal, Wait};
use ringscope_scenario::{Line, LineKind};

/// Returns the commands of a script with their line numbers. Leaves out comments, and the expected
/// output of golden scripts, which follows a line `---`.
pub fn commands(text: &str) -> Vec<(usize, &str)> {
    let has_blocks = text.lines().any(|line| line.trim_end() == "---");
    let (mut found, mut is_output) = (Vec::new(), false);
    for (at, line) in text.lines().enumerate() {
        let line = line.trim();
        if has_blocks && (line == "---" || line.is_empty()) {
            is_output = line == "---";
        } else if !is_output && !line.is_empty() && !line.starts_with(['#', '/']) {
            found.push((at + 1, line));
        }
    }
    found
}

impl PageSession {
    /// Runs a command as [`PageSession::act`] does, and waits until its request has completed.
    ///
    /// # Errors
    /// As [`PageSession::act`], and for commands of a script that a page cannot run.
    pub fn act_and_wait(&mut self, text: &str) -> Result<()> {
        // As in golden scripts, a line that begins with "!" must fail.
        if let Some(refused) = text.strip_prefix('!') {
            return match self.act(refused.trim()) {
                Ok(_) => Err(Error::refused(text!(
                    "this command was expected to fail (it begins with “!”), but it succeeded"
                ))),
                Err(_) => Ok(()),
            };
        }
        let (line, client) = self.parse(text)?;
        // A page always records the full trace.
        if let Line::Trace(_) = line {
            return Ok(());
        }
        let count = self.history.world().outstanding_count();
        let number = self.transcript.next_number();
        match self.run_and_log(text, &line, client)? {
            FollowUp::Done => {}
            FollowUp::CodeNotLoaded => return Err(not_loaded()),
            _ => {
                return Err(Error::refused(text!(
                    "scripts cannot use snapshot commands on this page; remove this line"
                )));
            }
        }
        // The open requests of a workload are no part of a `run`, and under overload they never get fewer.
        if line.waits() && !(line.kind() == LineKind::Time && self.world().has_workload()) {
            // Other requests may end first. A call can send several, one after the other.
            let own = self.transcript.entry(number).and_then(|entry| entry.request);
            let own = own.filter(|it| self.is_own(*it) && !matches!(line, Line::Call { .. }));
            let goal = match line {
                Line::Fill { .. } => Goal::Filled,
                _ => own.map_or(Goal::Outstanding(count), Goal::Completed),
            };
            let is_fill = goal == Goal::Filled;
            let report = Wait::new(goal, self.world()).finish(&mut self.history);
            self.catch_up_with_world();
            if let Some(report) = report {
                return Err(Error::refused(report.trim_end().to_owned()));
            }
            if is_fill {
                self.world().fill_result()?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_waits_for_its_own_response_while_others_arrive() {
        let mut session = crate::session::opening::session();
        session.act_and_wait("put Airports NEW '{}' if=absent").unwrap();
        assert!(session.story().unwrap().answer.is_some());
    }

    #[test]
    fn the_commands_of_a_script_are_found() {
        let text = "cluster\n# a comment\nput T 1 '{}'\n---\n0s answer\n\ncrash B\n---\nok\n";
        assert_eq!(commands(text), [(1, "cluster"), (3, "put T 1 '{}'"), (7, "crash B")]);
        assert_eq!(commands("cluster\n\ncrash B"), [(1, "cluster"), (3, "crash B")]);
    }
}
