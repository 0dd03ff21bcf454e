//! Former names and functions, which programs may still use.

use crate::{Line, cluster_commands, command_line};
use ringscope_engine::base::{ClientId, Result};
use ringscope_engine::protocol::{Action, Guard};
use ringscope_engine::sim::Command;
use ringscope_engine::travel::History;

pub use crate::{ActiveSchedule as Passing, WriteCondition as OnlyIf};
pub use ringscope_files as transfer;

pub(crate) mod lesson {
    pub use crate::lesson::ExpectedEvent as Sight;
}

/// Returns the engine's commands for a `get`, for a `put` or `delete` without a condition, or for a
/// `crash` or `restart`; `None` for any other line.
///
/// # Errors
/// As [`crate::commands`].
pub fn plain_commands(
    history: &History,
    line: &Line,
    client: ClientId,
) -> Result<Option<Vec<Command>>> {
    let is_plain = matches!(
        line,
        Line::Put { condition: None, old: None | Some(false), .. }
            | Line::Delete { condition: None, old: None | Some(false), .. }
            | Line::Get { .. }
            | Line::Crash(_)
            | Line::Restart(_)
    );
    is_plain.then(|| cluster_commands(history, line, client)).transpose()
}

/// Writes a plain read or write, a crash or a restart as a line; returns `None` for other commands.
pub fn plain_line(command: &Command) -> Option<String> {
    let is_plain = match command {
        Command::Request(request) => match &request.action {
            Action::Get | Action::GetConsistent => true,
            Action::Write(write, None | Some(Guard::Version(_))) => write.replaces_whole_item(),
            _ => false,
        },
        Command::Crash(_) | Command::Restart(_) => true,
        _ => false,
    };
    is_plain.then(|| command_line(command))
}

/// Writes a read or write of a whole item, a crash, a restart, or a line about the run; returns
/// `None` for any other line.
pub fn plain_text(line: &Line) -> Option<String> {
    let is_plain = matches!(
        line,
        Line::Put { .. }
            | Line::Get { .. }
            | Line::Delete { .. }
            | Line::Crash(_)
            | Line::Restart(_)
            | Line::Run { .. }
            | Line::Step(_)
            | Line::Back(_)
            | Line::Forward(_)
            | Line::Goto { .. }
            | Line::Undo
            | Line::Mark(_)
            | Line::Branches
            | Line::Branch { .. }
            | Line::Discard(_)
    );
    is_plain.then(|| line.to_string())
}
