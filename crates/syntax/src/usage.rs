//! How each command is written, for `help` and for error messages.

use ringscope_engine::base::{Error, Result};

use crate::line::{USAGE, name_in};

/// Whether there is a command of this name.
pub fn is_command(name: &str) -> bool {
    usage(name).is_some()
}

pub(crate) fn usage(name: &str) -> Option<&'static str> {
    USAGE.iter().copied().find(|usage| name_in(usage) == name)
}

/// Returns how one command is written, or all of them, one per line.
///
/// # Errors
/// If there is no such command.
pub fn help(name: Option<&str>) -> Result<String> {
    match name {
        Some(name) => usage(name).map(|usage| format!("{usage}\n")).ok_or_else(|| unknown(name)),
        None => Ok(USAGE.iter().map(|usage| format!("{usage}\n")).collect()),
    }
}

/// Returns the error for an unknown command, with a suggestion if the name of another one is
/// similar.
pub(crate) fn unknown(name: &str) -> Error {
    // A longer word is similar to no command, and comparing all of it would take long.
    let start = name.chars().take(32).collect::<String>().to_lowercase();
    let distance = |known: &str| strsim::osa_distance(known, &start);
    let near = USAGE.iter().map(|usage| name_in(usage)).map(|known| (distance(known), known)).min();
    let advice = match near {
        Some((distance, known)) if distance <= 1 + known.len() / 4 => {
            format!("Did you mean {known}?")
        }
        _ => "The command help lists all commands".to_owned(),
    };
    Error::invalid(format!("there is no command {name:?}. {advice}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse;

    /// `docs/scenarios.md` must describe every command, and all its examples must be valid lines.
    #[test]
    fn the_reference_has_every_line() {
        let reference = include_str!("../../../docs/scenarios.md");
        let name = |line: &str| line.split(' ').next().unwrap_or_default().to_owned();
        let rows = reference.lines().filter(|line| line.starts_with("| `"));
        let quoted = rows.flat_map(|row| row.split('`').skip(1).step_by(2));
        let is_line = |text: &&str| is_command(&name(text));
        let lines: Vec<&str> = quoted.filter(is_line).collect();
        for line in &lines {
            parse(line).unwrap_or_else(|error| panic!("{line}: {error}"));
        }
        for known in USAGE.iter().map(|usage| name_in(usage)) {
            let is_there = lines.iter().any(|line| name(line) == known);
            let is_of_logs = matches!(known, "ask" | "schema" | "group");
            assert!(is_there || is_of_logs, "docs/scenarios.md lacks {known}");
        }
    }
}
