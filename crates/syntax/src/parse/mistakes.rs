//! Error messages for lines that cannot be understood.

use super::pasted::without_marks;
use crate::usage::{unknown, usage};
use ringscope_engine::base::Error;

/// Returns the error for a line whose syntax is wrong.
pub(super) fn unreadable(text: &str, error: &str) -> Error {
    let at = error.split("column ").nth(1).and_then(|rest| rest.split(' ').next());
    let at = at.map_or(String::new(), |column| format!(", near column {column}"));
    Error::invalid(format!(
        "this command cannot be read{at}: {text:?}. Put values with spaces or special characters \
         between single quotes, such as '{{\"city\":\"Seattle\"}}'"
    ))
}

/// Returns the error for a script whose syntax is wrong, or in which a line failed.
pub fn unreadable_script(script: &str, error: &std::io::Error) -> Error {
    let error = without_marks(error.to_string());
    let place = error.strip_prefix("parse error at ").and_then(|rest| rest.split_once(":\n"));
    let Some((place, excerpt)) = place else { return Error::invalid(error) };
    let is_idle = |line: &str| line.is_empty() || line == "---" || line.starts_with('#');
    if script.lines().all(|line| is_idle(line.trim())) {
        return Error::invalid(
            "there is no command in it: begin with one such as: cluster nodes=5",
        );
    }
    let place = place.split(" for ").next().unwrap_or(place);
    Error::invalid(format!(
        "{place} cannot be read:\n{excerpt}\nPut values with spaces or special characters between \
         single quotes, and end a block of commands with a line ---"
    ))
}

/// Returns the error for a command with wrong arguments, from the message of the `goldenscript`
/// crate.
pub(super) fn explain(name: &str, error: &str) -> Error {
    let Some(usage) = usage(name) else { return unknown(name) };
    let what = if error.ends_with("not given") {
        "an argument is missing".to_owned()
    } else if let Some(argument) = error.strip_prefix("unexpected argument ") {
        format!("unexpected argument {argument}")
    } else if let Some((place, why)) = error.split_once(": ")
        && let Some((_, value)) = place.split_once("invalid value ")
    {
        let value = value.split(" for argument ").next().unwrap_or(value);
        match why {
            why if why.contains("digit") => format!("{value} is not a whole number"),
            why if why.contains("number too") => format!("{value} is out of range"),
            why if why.contains("`true`") => format!("{value} is neither true nor false"),
            why => return Error::invalid(why),
        }
    } else {
        error.to_owned()
    };
    Error::invalid(format!("{name}: {what}. Usage: {usage}"))
}
