//! The user's commands. The session runs them, and a routine does the part that needs a browser.

use std::cell::Cell;
use std::rc::Rc;

use super::Driver;
use crate::base::{ClientId, Error, Result};
use crate::scenario::Line;
use ringscope_page::address::Place;
use ringscope_page::learn;
use ringscope_page::session::on_demand::{Code, not_loaded};
use ringscope_page::session::{FollowUp, PageSession};

/// Where the last command was started with a button. Its result appears in that place.
#[derive(Default)]
pub(super) struct Started {
    /// The open place.
    place: Cell<Option<Place>>,
    /// The place of the last command, and the command's number in the command history.
    command: Cell<Option<(Place, u64)>>,
}

impl Driver {
    /// Runs a typed command. Its code has to be there: see [`Driver::with_code`].
    ///
    /// # Errors
    /// If the command is invalid or cannot run now.
    pub fn act(self: &Rc<Self>, text: &str) -> Result<()> {
        let result = self.session.borrow_mut().act(text);
        self.follow_up(result, || text.to_owned())
    }

    /// Runs a command as the first client. A command whose code is missing runs once that has loaded,
    /// and then only the command history shows an error.
    ///
    /// # Errors
    /// As [`Driver::act`].
    pub fn run(self: &Rc<Self>, line: &Line) -> Result<()> {
        self.run_as(line, ClientId(0))
    }

    fn run_as(self: &Rc<Self>, line: &Line, client: ClientId) -> Result<()> {
        let Some(code) = Code::of(line).filter(|code| !code.is_installed()) else {
            return self.run_now(line, client);
        };
        let (driver, line) = (Rc::clone(self), line.clone());
        self.with_code(vec![code], move || drop(driver.run_now(&line, client)));
        Ok(())
    }

    /// As [`Driver::run`], but refuses a command whose code is missing.
    ///
    /// # Errors
    /// As [`Driver::act`].
    pub fn run_now(self: &Rc<Self>, line: &Line, client: ClientId) -> Result<()> {
        let result = self.session.borrow_mut().run(line, client);
        self.follow_up(result, || line.to_string())
    }

    /// Lets `commands` run several commands in the session. The routines and the page follow once.
    pub fn run_batch<T>(self: &Rc<Self>, commands: impl FnOnce(&mut PageSession) -> T) -> T {
        let result = commands(&mut self.session.borrow_mut());
        self.proceed();
        self.changed();
        result
    }

    fn follow_up(
        self: &Rc<Self>,
        result: Result<FollowUp>,
        text: impl FnOnce() -> String,
    ) -> Result<()> {
        let result = result.and_then(|work| match work {
            FollowUp::Done => Ok(()),
            FollowUp::CodeNotLoaded => {
                self.session.borrow_mut().transcript.refuse(&text(), &not_loaded());
                Err(not_loaded())
            }
            work => {
                let done = self.routines().into_iter().find_map(|routine| routine.follow_up(&work));
                let done = done.unwrap_or_else(|| Err(not_loaded()));
                done.inspect_err(|error| self.session.borrow_mut().transcript.refuse_newest(error))
            }
        });
        self.proceed();
        self.changed();
        result
    }

    /// Runs a command of the open place. The place's result strip shows the outcome.
    pub fn begin(self: &Rc<Self>, line: &Line) {
        self.begin_as(line, ClientId(0));
    }

    /// As [`Driver::begin`], for one of several clients.
    pub fn begin_as(self: &Rc<Self>, line: &Line, client: ClientId) {
        self.record_start();
        // An error is in the command history, and the result strip shows it from there.
        let _ = self.run_as(line, client);
    }

    /// Shows in the result strip why a field of the open place is invalid.
    pub fn refuse_field(self: &Rc<Self>, error: &Error) {
        self.record_start();
        self.refuse(error);
    }

    /// Adds an error to the command history.
    pub fn refuse(self: &Rc<Self>, error: &Error) {
        self.session.borrow_mut().transcript.refuse("", error);
        self.changed();
    }

    fn record_start(&self) {
        let number = self.session.borrow().transcript.next_number();
        self.started.command.set(self.started.place.get().map(|place| (place, number)));
    }

    /// The number of the last command, if it was started in this place.
    pub fn begun_in(&self, place: Place) -> Option<u64> {
        let (started_in, number) = self.started.command.get()?;
        (started_in.id == place.id).then_some(number)
    }

    /// Whether the open place shows a lesson.
    pub(super) fn is_in_lesson(&self) -> bool {
        let is_in_learn = self.started.place.get().is_none_or(|place| place == learn::PLACE);
        is_in_learn && self.open_in(learn::LESSONS).is_some()
    }

    /// Notes which place is open.
    pub fn open_place(&self, place: Place) {
        self.started.place.set(Some(place));
    }
}
