//! Runs commands with a time limit, and kills those that hang.

use anyhow::{Context, Result, bail};
use std::io;
#[cfg(unix)]
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, ExitStatus};
use std::thread;
use std::time::{Duration, Instant};

use crate::project::{display, succeeded};

/// Waits until a process ends. Returns `None` if it is still running after the limit.
pub fn wait(child: &mut Child, limit: Duration) -> io::Result<Option<ExitStatus>> {
    let start = Instant::now();
    loop {
        match child.try_wait()? {
            None if start.elapsed() < limit => thread::sleep(Duration::from_millis(100)),
            status => return Ok(status),
        }
    }
}

/// Runs a command that may hang, as browser drivers do. After the limit, kills it together with all
/// processes that it started, and tries once more.
pub fn run(command: &mut Command, limit: Duration) -> Result<()> {
    #[cfg(unix)]
    // In a process group of its own, so that `kill_all` also reaches the processes that it
    // starts.
    command.process_group(0);
    for _ in 0..2 {
        let mut child = command.spawn().with_context(|| display(command))?;
        match wait(&mut child, limit)? {
            Some(status) => return succeeded(command, status),
            None => println!("Killed: no result after {} s", limit.as_secs()),
        }
        kill_all(&child).context("killing it")?;
        child.wait()?;
    }
    bail!("`{}` hung twice", display(command))
}

fn kill_all(child: &Child) -> io::Result<ExitStatus> {
    let id = child.id();
    if cfg!(windows) {
        Command::new("taskkill").args(["/T", "/F", "/PID", &id.to_string()]).status()
    } else {
        Command::new("kill").args(["-9", "--", &format!("-{id}")]).status()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_that_hangs_is_ended_with_what_it_started() {
        let [shell, option, endless] = match cfg!(windows) {
            true => ["cmd", "/C", "for /L %i in (0,0,1) do @rem"],
            false => ["sh", "-c", "sleep 1000 & wait"],
        };
        let run = |program: &str, seconds: u64| {
            run(Command::new(shell).args([option, program]), Duration::from_secs(seconds))
        };
        assert!(run("exit 0", 1000).is_ok());
        assert!(run("exit 1", 1000).unwrap_err().to_string().contains("failed"));
        assert!(run(endless, 0).unwrap_err().to_string().contains("hung"));
    }
}
