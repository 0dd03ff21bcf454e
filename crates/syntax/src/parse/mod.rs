//! Parses lines.

mod pasted;

pub use pasted::{marked, typed, without_marks};

use std::borrow::Cow;

use goldenscript::Argument;

use crate::line::{LEVEL, Line};
use crate::usage::{unknown, usage};
use ringscope_engine::base::{ClientId, Error, Region, Result};

/// Short enough to be watched. Cassandra waits for ten days.
const DEFAULT_GRACE: &str = "60s";

/// Parses one line, and returns it with the client that it names.
///
/// # Errors
/// If the line is empty or cannot be understood.
pub fn parse(text: &str) -> Result<(Line, ClientId)> {
    let text = text.trim();
    if text.is_empty() || text.starts_with('#') || text.starts_with("//") {
        return Err(Error::invalid(
            "type a command, such as: put Airports SEA '{\"city\":\"Seattle\"}'",
        ));
    }
    if text.contains('\n') {
        return Err(Error::invalid("these are several commands: enter them one by one"));
    }
    read(&pasted::with_hashes(&typed(text), ""))
}

fn read(text: &str) -> Result<(Line, ClientId)> {
    let (command, prefix) = split(text)?;
    Ok((understand(&command)?, client_of(prefix.as_deref())?))
}

/// Returns the arguments of a line, whatever its command is.
///
/// # Errors
/// If its syntax is wrong.
pub fn arguments(text: &str) -> Result<Vec<Argument>> {
    Ok(split(&typed(text))?.0.args)
}

/// Returns the command of a line, and its prefix.
fn split(text: &str) -> Result<(goldenscript::Command, Option<String>)> {
    let mut reader = Reader { read: None };
    goldenscript::generate(&mut reader, &format!("{}\n---\n", pasted::plain(text)))
        .map_err(|error| unreadable(text, &error.to_string()))?;
    reader.read.ok_or_else(|| unreadable(text, ""))
}

/// Converts a command that `goldenscript` has read from a [`marked`] script.
///
/// # Errors
/// As [`parse`].
pub fn script_line(
    command: &goldenscript::Command,
    context: &goldenscript::Context,
) -> Result<(Line, ClientId)> {
    let client = client_of(context.prefix.as_deref())?;
    Ok((understand(&pasted::command(command))?, client))
}

/// Converts a command that `goldenscript` has parsed.
///
/// # Errors
/// If there is no such command, or an argument is wrong.
fn understand(command: &goldenscript::Command) -> Result<Line> {
    let spelled_out = with_zone(with_levels(with_grace_period(command)));
    Line::try_from(&*spelled_out)
        .map_err(|error| explain(&command.name, &error.to_string().replace(LEVEL, "")))
}

/// Moves a word after `r=` or `w=` to the field that takes it.
fn with_levels(mut command: Cow<'_, goldenscript::Command>) -> Cow<'_, goldenscript::Command> {
    for at in 0..command.args.len() {
        if let Argument::KeyValue(name, value) = &command.args[at]
            && matches!(&**name, "r" | "w")
            && value.starts_with(char::is_alphabetic)
        {
            command.to_mut().args[at] = Argument::KeyValue([name, LEVEL].concat(), value.clone());
        }
    }
    command
}

/// Spells `crash zone=2` out: `zone 2 crash`.
fn with_zone(mut command: Cow<'_, goldenscript::Command>) -> Cow<'_, goldenscript::Command> {
    if let [Argument::KeyValue(name, number)] = &command.args[..]
        && name == "zone"
        && matches!(&*command.name, "crash" | "restart" | "pause" | "resume" | "wipe")
    {
        let args = [number.clone(), command.name.clone()].map(Argument::Positional).into();
        let command = command.to_mut();
        (command.name, command.args) = ("zone".into(), args);
    }
    command
}

/// Spells `collection=grace` out: collection is on, and has a grace period.
fn with_grace_period(command: &goldenscript::Command) -> Cow<'_, goldenscript::Command> {
    let is_short = |it: &Argument| matches!(it, Argument::KeyValue(name, value) if name == "collection" && value == "grace");
    let Some(at) = command.args.iter().position(is_short) else { return Cow::Borrowed(command) };
    let mut command = command.clone();
    command.args[at] = Argument::KeyValue("collection".into(), "on".into());
    if !command.args.iter().any(|it| matches!(it, Argument::KeyValue(name, _) if name == "grace")) {
        command.args.push(Argument::KeyValue("grace".into(), DEFAULT_GRACE.into()));
    }
    Cow::Owned(command)
}

/// Returns the client that a line's prefix names, or the first client if there is no prefix.
fn client_of(prefix: Option<&str>) -> Result<ClientId> {
    let Some(name) = prefix else { return Ok(ClientId(0)) };
    if let Some(region) = Region::named(name) {
        return Ok(ClientId::of_region(region));
    }
    let number = match name.strip_prefix("client") {
        Some("") => Some(1),
        Some(digits) => digits.parse::<u16>().ok().filter(|number| *number >= 1),
        None => None,
    };
    match number {
        Some(number) => Ok(ClientId(number - 1)),
        None => Err(Error::invalid(format!(
            "{name:?} is not a client: write client, client2, client3, … or a region, such as \
             eu-west-1, before the colon"
        ))),
    }
}

/// Receives the parsed command from `goldenscript`, which passes commands only to a runner.
struct Reader {
    read: Option<(goldenscript::Command, Option<String>)>,
}

impl goldenscript::Runner for Reader {
    type Command = goldenscript::Command;

    fn run(
        &mut self,
        command: &goldenscript::Command,
        context: &goldenscript::Context,
    ) -> std::result::Result<String, Box<dyn std::error::Error>> {
        self.read = Some((command.clone(), context.prefix.clone()));
        Ok(String::new())
    }
}

/// Returns the error for a line whose syntax is wrong.
fn unreadable(text: &str, error: &str) -> Error {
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
fn explain(name: &str, error: &str) -> Error {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mistakes_are_explained() {
        for (line, word) in [
            ("", "type a command"),
            ("whistle SEA", "there is no command \"whistle\". The command help lists all"),
            ("carsh B", "Did you mean crash?"),
            ("Crash B", "Did you mean crash?"),
            ("retsart B", "Did you mean restart?"),
            ("put Airports SEA {\"a\":1}", "single quotes"),
            ("crash 7", "not a node"),
            ("drop 7", "not a message"),
            ("cluster nodes=many", "whole number"),
            ("cluster network=pigeon", "choose ideal, lan, wan, lnkd-ssd"),
            ("get Airports", "missing"),
            ("get Airports SEA r=two", "not a whole number"),
            ("get Airports SEA r=256", "out of range"),
            ("get Airports SEA wait=maybe", "neither true nor false"),
            ("get Airports SEA now", "unexpected argument 'now'"),
            ("put Airports SEA if=missing", "use if=absent"),
            ("get Airports SEA consistent=very", "neither true nor false"),
            ("run 5 parsecs", "not a duration"),
            ("bob: get Airports SEA", "is not a client"),
            ("workload keys=pareto", "choose uniform, zipf, hot-set, sequential or stored"),
            ("workload exponent=steep", "not an exponent"),
            ("workload stop 3", "unknown workload"),
            ("get A B\nget A C", "several commands"),
        ] {
            let message = parse(line).expect_err(line).message;
            assert!(message.contains(word), "{line:?}: {message}");
        }
    }

    #[test]
    fn prefix_names_the_client() {
        assert_eq!(parse("client3: get T k").unwrap().1, ClientId(2));
        assert_eq!(parse("get T k").unwrap().1, ClientId(0));
    }
}
