//! Scripts: files with commands. A long script runs in slices, with progress, and can be cancelled.

use yewdux::Store;

use crate::base::{Error, Result};
use crate::ui::driver::{Driver, Handle};
use crate::ui::platform;
use ringscope_page::session::on_demand::Code;
use ringscope_page::session::script::commands;
use ringscope_page::session::{Action, PageSession};
use ringscope_page::text;

/// How long the page works before it lets the browser paint, in milliseconds.
const SLICE_MS: f64 = 30.0;

/// A script in progress.
#[derive(Clone, PartialEq)]
pub struct Script {
    pub name: String,
    pub done: usize,
    pub total: usize,
    is_cancelled: bool,
}

/// One script runs at a time.
#[derive(Clone, Default, PartialEq, Store)]
struct Running(Option<Script>);

pub fn running(driver: &Handle) -> Option<Script> {
    driver.get::<Running>().0.clone()
}

/// Runs the commands of a script in order. Each waits until its request has completed.
///
/// # Errors
/// If a command fails, or another script is running.
pub async fn run(driver: &Handle, name: &str, text: &str) -> Result<String> {
    run_with(driver, name, text, |_| ()).await
}

/// The same for a run that the reader only watches. Its cluster is a guest, and is not saved.
///
/// # Errors
/// As [`run`].
pub async fn show_example(driver: &Handle, name: &str, text: &str) -> Result<()> {
    run_with(driver, name, text, PageSession::mark_as_given).await?;
    driver.perform(Action::OfferUndo(true));
    Ok(())
}

/// Cancels the running script. The effects of its finished commands stay.
pub fn cancel(driver: &Handle) {
    change(driver, |script| script.is_cancelled = true);
}

fn change(driver: &Handle, change: impl FnOnce(&mut Script)) {
    driver.store().reduce_mut(|Running(script)| script.as_mut().map(change));
}

async fn run_with(
    driver: &Handle,
    name: &str,
    text: &str,
    after_line: fn(&mut PageSession),
) -> Result<String> {
    let commands = commands(text);
    Driver::fetch_code(&Code::missing(commands.iter().map(|(_, line)| *line))).await;
    if running(driver).is_some() {
        return Err(Error::refused(text!("another script is running: cancel it, or wait")));
    }
    let script =
        Script { name: name.to_owned(), done: 0, total: commands.len(), is_cancelled: false };
    driver.store().set(Running(Some(script)));
    // Playback stops meanwhile. Otherwise time would pass between two slices, and the result
    // would depend on the speed of the computer.
    let plays = driver.ask(|session: &PageSession| session.playing);
    driver.perform(Action::SetPlaying(false));
    let done = carry_out(driver, name, &commands, after_line).await;
    driver.store().set(Running(None));
    driver.perform(Action::SetPlaying(plays));
    done
}

async fn carry_out(
    driver: &Handle,
    name: &str,
    commands: &[(usize, &str)],
    after_line: fn(&mut PageSession),
) -> Result<String> {
    let mut time_left = platform::slice(SLICE_MS);
    for (at, (number, line)) in commands.iter().enumerate() {
        let done = driver.change(|session| session.act_and_wait(line));
        driver.change(after_line);
        if let Err(error) = done {
            return Err(Error::invalid(text!(
                "{name}, line {number}: {error}. The commands before this line were run.",
                name,
                number,
                error = error.message
            )));
        }
        if !time_left() {
            change(driver, |script| script.done = at + 1);
            platform::breathe().await;
            time_left = platform::slice(SLICE_MS);
            if running(driver).is_some_and(|it| it.is_cancelled) {
                let (count, all) = (at + 1, commands.len());
                return Ok(text!(
                    "Cancelled {name}. Commands run: {count} of {all}.",
                    name,
                    count,
                    all
                ));
            }
        }
    }
    Ok(text!("Finished {name}. Commands run: {count}.", name, count = commands.len()))
}
