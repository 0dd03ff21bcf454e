//! `ringscope tell` sends lines of the scenario language to a running `ringscope serve`, and
//! `ringscope health` checks that it responds.

use std::io::{IsTerminal, Read};
use std::path::Path;
use std::process::ExitCode;
use std::time::Duration;

use clap::Args;

use super::PORT;
use super::clusters::Scope;
use super::http::{LINES, MAX_REQUEST_BYTES};
use crate::reading::{MAX_BYTES, advice, decode, read_text};
use crate::remote::Remote;
use ringscope_dynamodb::is_region;
use ringscope_engine::base::{Error, Result};
use ringscope_scenario::{parse, typed_script};

/// The address of a server.
#[derive(Args)]
pub struct Address {
    /// Port of the server.
    #[arg(long, default_value_t = PORT)]
    port: u16,
    /// Host name or address of the server.
    #[arg(long, default_value = "localhost", value_name = "NAME")]
    host: String,
}

/// Lines of the scenario language, and the server that is to run them.
#[derive(Args)]
pub struct Tell {
    #[command(flatten)]
    address: Address,
    /// Region whose cluster gets the lines, if the server has one for each (`--regions apart`).
    #[arg(long)]
    region: Option<String>,
    /// Access key whose cluster gets the lines, if the server has one for each (`--keys apart`).
    #[arg(long, value_name = "ACCESS_KEY")]
    key: Option<String>,
    /// Commands, each in quotes ('crash B'), or files with commands. Without any, or for -, they are
    /// read from standard input.
    lines: Vec<String>,
}

impl Address {
    fn remote(&self, patience: Option<Duration>) -> Remote {
        let host = match self.host.as_str() {
            "localhost" => "127.0.0.1".to_owned(),
            ipv6 if ipv6.contains(':') => format!("[{ipv6}]"),
            name => name.to_owned(),
        };
        Remote::new(&format!("http://{host}:{}", self.port), patience)
    }
}

/// # Errors
/// If no server responds.
pub fn health(address: &Address) -> Result<()> {
    let (status, text) = address.remote(Some(Duration::from_secs(5))).get("/")?;
    if status != 200 || !text.starts_with("healthy") {
        let port = address.port;
        return Err(Error::refused(format!("the server on port {port} is not ringscope")));
    }
    outln!("healthy");
    Ok(())
}

impl Tell {
    /// Sends the lines, and prints their output.
    pub fn send(&self) -> Result<ExitCode> {
        if let Some(region) = self.region.as_ref().filter(|region| !is_region(region)) {
            return Err(Error::invalid(format!(
                "{region:?} cannot be a region, such as eu-central-1"
            )));
        }
        let joined = self.lines.join(" ");
        let is_fragment =
            |word: &String| parse(word).is_err() && !Path::new(word).is_file() && word != "-";
        if self.lines.iter().any(is_fragment) && parse(&joined).is_ok() {
            notice!("put each command in quotes, such as: ringscope tell 'crash B'");
        }
        let text = match &self.lines[..] {
            [] if std::io::stdin().is_terminal() => String::new(),
            [] => commands_in("-")?,
            given => given.iter().map(|it| commands_in(it)).collect::<Result<Vec<_>>>()?.join("\n"),
        };
        let mut rest = text.trim();
        if rest.is_empty() {
            return Err(Error::invalid(
                "there is no command: give one, such as: ringscope tell 'crash B'",
            ));
        }
        let scope = Scope { region: self.region.clone(), key: self.key.clone() };
        let (remote, path) = (self.address.remote(None), format!("{LINES}{}", scope.query()));
        while !rest.is_empty() {
            let first = rest.as_bytes().get(..MAX_REQUEST_BYTES).unwrap_or_default();
            let end = first.iter().rposition(|byte| *byte == b'\n').unwrap_or(rest.len());
            match remote.post(&path, &[], &rest[..end])? {
                (200, shown) => out!("{shown}"),
                (413, _) => return Err(Error::refused("a command may have at most 16 MB")),
                (_, mistake) => {
                    eprint!("ringscope: {mistake}");
                    if text
                        .trim()
                        .lines()
                        .skip(1)
                        .any(|line| mistake.starts_with(&format!("{line}: ")))
                    {
                        eprintln!(
                            "The commands before this one have run, and those after it have not."
                        );
                    }
                    return Ok(ExitCode::FAILURE);
                }
            }
            rest = rest[end..].trim_start();
        }
        Ok(ExitCode::SUCCESS)
    }
}

/// Returns the commands of an argument. A valid command is never taken for a file of that name.
fn commands_in(argument: &str) -> Result<String> {
    let file = Path::new(argument);
    let is_path = argument.contains(['.', '/']) && !argument.contains(char::is_whitespace);
    let text = match argument {
        "-" => standard_input()?,
        _ if parse(argument).is_ok() || !(is_path || file.is_file()) => return Ok(argument.into()),
        _ => read_text(file).map_err(|error| error.about(file.display()))?,
    };
    if let Some(advice) = advice(file, &text, "run").filter(|_| !begins_with_command(&text)) {
        return Err(Error::invalid(advice));
    }
    Ok(without_output(&typed_script(&text)))
}

fn begins_with_command(text: &str) -> bool {
    text.lines().next().is_none_or(|line| line.starts_with('#') || parse(line).is_ok())
}

fn standard_input() -> Result<String> {
    let mut bytes = Vec::new();
    match std::io::stdin().take(MAX_BYTES + 1).read_to_end(&mut bytes) {
        Ok(count) if count as u64 <= MAX_BYTES => decode("standard input", &bytes),
        Ok(_) => {
            Err(Error::refused(format!("the input has more than {} MB: split it", MAX_BYTES >> 20)))
        }
        Err(error) => Err(Error::refused(format!("cannot read standard input: {error}"))),
    }
}

/// Removes the expected output from a scenario: all from `---` to the next empty line.
fn without_output(script: &str) -> String {
    let mut is_output = false;
    let commands = script.lines().map(str::trim).filter(|line| {
        is_output = *line == "---" || is_output && !line.is_empty();
        !is_output
    });
    commands.collect::<Vec<_>>().join("\n")
}
