//! Scripts: files with commands. A long script runs in slices, with progress, and can be cancelled.

use std::cell::RefCell;
use std::rc::Rc;

use crate::base::{Error, Result};
use crate::ui::driver::{Access, Driver, Feature};
use crate::ui::platform;
use ringscope_page::session::on_demand::Code;
use ringscope_page::session::script::commands;
use ringscope_page::session::{Action, PageSession};
use ringscope_page::text;

/// How long the page works before it lets the browser paint, in milliseconds.
const SLICE_MS: f64 = 30.0;

/// A script in progress.
#[derive(Clone)]
pub struct Script {
    pub name: String,
    pub done: usize,
    pub total: usize,
    is_cancelled: bool,
}

/// Runs one script at a time.
pub struct Scripts {
    driver: Access,
    running: RefCell<Option<Script>>,
}

impl Feature for Scripts {
    fn new(driver: Access) -> Self {
        Self { driver, running: RefCell::new(None) }
    }
}

impl Scripts {
    pub fn running(&self) -> Option<Script> {
        self.running.borrow().clone()
    }

    /// Runs the commands of a script in order. Each waits until its request has completed.
    pub async fn run_script(self: &Rc<Self>, name: &str, text: &str) -> Result<String> {
        self.run(name, text, |_| ()).await
    }

    /// The same for a run that the reader only watches. Its cluster is a guest, and is not saved.
    pub async fn show_example(self: &Rc<Self>, name: &str, text: &str) -> Result<()> {
        self.run(name, text, PageSession::mark_as_given).await?;
        self.driver.perform(Action::OfferUndo(true));
        Ok(())
    }

    async fn run(
        self: &Rc<Self>,
        name: &str,
        text: &str,
        after_line: fn(&mut PageSession),
    ) -> Result<String> {
        let commands = commands(text);
        Driver::fetch_code(&Code::missing(commands.iter().map(|(_, line)| *line))).await;
        if self.running.borrow().is_some() {
            return Err(Error::refused(text!("another script is running: cancel it, or wait")));
        }
        let script =
            Script { name: name.to_owned(), done: 0, total: commands.len(), is_cancelled: false };
        self.running.replace(Some(script));
        // Playback stops meanwhile. Otherwise time would pass between two slices, and the result
        // would depend on the speed of the computer.
        let plays = self.driver.session().playing;
        self.driver.perform(Action::SetPlaying(false));
        let done = self.carry_out_script(name, &commands, after_line).await;
        self.running.take();
        self.driver.redraw();
        self.driver.perform(Action::SetPlaying(plays));
        done
    }

    async fn carry_out_script(
        self: &Rc<Self>,
        name: &str,
        commands: &[(usize, &str)],
        after_line: fn(&mut PageSession),
    ) -> Result<String> {
        let mut time_left = platform::slice(SLICE_MS);
        for (at, (number, line)) in commands.iter().enumerate() {
            let done = self.driver.session_mut().act_and_wait(line);
            after_line(&mut self.driver.session_mut());
            if let Err(error) = done {
                return Err(Error::invalid(text!(
                    "{name}, line {number}: {error}. The commands before this line were run.",
                    name,
                    number,
                    error = error.message
                )));
            }
            if !time_left() {
                if let Some(script) = &mut *self.running.borrow_mut() {
                    script.done = at + 1;
                }
                self.driver.redraw();
                platform::breathe().await;
                time_left = platform::slice(SLICE_MS);
                if self.running.borrow().as_ref().is_some_and(|it| it.is_cancelled) {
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

    /// Cancels the running script. The effects of its finished commands stay.
    pub fn cancel_script(self: &Rc<Self>) {
        if let Some(script) = &mut *self.running.borrow_mut() {
            script.is_cancelled = true;
        }
    }
}
