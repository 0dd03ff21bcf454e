//! Runs the reader's code, from the click on Run to the last line of output.

use std::cell::RefCell;
use std::rc::Rc;

use yew::Callback;

use super::program::{Program, WorkerMessage};
use crate::ui::driver::Handle;
use crate::ui::platform;
use ringscope_page::data::code::{self, SDK};
use ringscope_page::session::{Action, cursor};
use ringscope_page::text;
use ringscope_page::text::counts::time_text;

/// New output is collected for this long before it is shown, in milliseconds.
const SHOW_AFTER_MS: u32 = 50;

/// State of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum CodeRun {
    #[default]
    Idle,
    /// The SDK is loading.
    Fetching,
    Running,
    Ended,
    Stopped,
    Failed,
    /// The page cannot run code, and the code itself is not the reason.
    Denied(Denied),
}

/// Why the page cannot run code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Denied {
    /// The program with this page was installed without npm.
    NotBuilt,
    /// The SDK could not be loaded.
    Away,
    /// The content security policy of the page's host forbids the worker.
    Policy,
}

/// A line of output.
#[derive(Clone, PartialEq)]
pub struct OutputLine {
    /// The virtual time at which it was written.
    pub at: String,
    pub text: String,
    pub is_bad: bool,
    /// The line of code that it is about; 0 if there is none.
    pub line: u32,
}

/// The latest run and its output.
#[derive(Default)]
pub struct Run {
    pub state: CodeRun,
    pub output: Vec<OutputLine>,
    /// Number of the run. It changes when the run ends, so that the SDK is not started for a run
    /// that is over.
    number: u32,
    sdk: Option<Rc<str>>,
    code: String,
    program: Option<Program>,
    has_failed: bool,
    is_due: bool,
}

impl Run {
    pub fn is_going(&self) -> bool {
        matches!(self.state, CodeRun::Fetching | CodeRun::Running)
    }

    fn end(&mut self, state: CodeRun) {
        self.number += 1;
        self.program = None;
        self.state = state;
    }
}

/// The runs of a panel.
#[derive(Clone)]
pub struct Runs {
    pub run: Rc<RefCell<Run>>,
    pub driver: Handle,
    /// Draws the panel again.
    pub update: Callback<()>,
}

impl Runs {
    pub fn stop(&self) {
        self.run.borrow_mut().end(CodeRun::Stopped);
        self.update.emit(());
    }

    /// Starts a new run and ends the one before.
    pub fn start(&self, code: &str) {
        let number = {
            let mut run = self.run.borrow_mut();
            run.end(CodeRun::Fetching);
            run.output.clear();
            run.has_failed = false;
            code.clone_into(&mut run.code);
            run.number
        };
        // Requests are answered only while virtual time passes.
        self.driver.perform(Action::SetPlaying(true));
        self.update.emit(());
        let runs = self.clone();
        wasm_bindgen_futures::spawn_local(async move {
            let sdk = runs.sdk().await;
            if runs.run.borrow().number == number {
                match sdk {
                    Ok(sdk) => runs.launch(&sdk),
                    Err(denied) => runs.run.borrow_mut().end(CodeRun::Denied(denied)),
                }
                runs.update.emit(());
            }
        });
    }

    async fn sdk(&self) -> Result<Rc<str>, Denied> {
        if let Some(sdk) = self.run.borrow().sdk.clone() {
            return Ok(sdk);
        }
        let denied = if platform::is_one_file() { Denied::NotBuilt } else { Denied::Away };
        let sdk: Rc<str> = platform::fetch_code(SDK).await.map_err(|_| denied)?.into();
        self.run.borrow_mut().sdk = Some(Rc::clone(&sdk));
        Ok(sdk)
    }

    fn launch(&self, sdk: &str) {
        let script = code::worker_script(&self.run.borrow().code, sdk);
        self.begin(Program::start(&script, &self.driver, self.listener(false)).ok());
    }

    fn begin(&self, program: Option<Program>) {
        let mut run = self.run.borrow_mut();
        match program {
            Some(program) => (run.program, run.state) = (Some(program), CodeRun::Running),
            None => run.end(CodeRun::Denied(Denied::Policy)),
        }
    }

    /// Returns the handler of a worker's messages. `checks_syntax`: the worker only checks the code's
    /// syntax.
    fn listener(&self, checks_syntax: bool) -> Callback<WorkerMessage> {
        let runs = self.clone();
        Callback::from(move |message| {
            match message {
                WorkerMessage::Said(text) => runs.print(text, false, 0),
                WorkerMessage::Warned(text) => runs.print(text, true, 0),
                WorkerMessage::Failed(text, line) if checks_syntax => {
                    runs.report_syntax_error(&text, line)
                }
                WorkerMessage::Failed(text, line) => {
                    runs.print(text, true, line);
                    runs.run.borrow_mut().has_failed = true;
                }
                WorkerMessage::Ended => {
                    let mut run = runs.run.borrow_mut();
                    let state = if run.has_failed { CodeRun::Failed } else { CodeRun::Ended };
                    run.end(state);
                }
                WorkerMessage::Unread(Some((message, line))) => {
                    runs.report_syntax_error(&message, line)
                }
                // Firefox gives no reason, neither for a mistake in the code nor for a policy that
                // forbids the worker. If the second worker, which only checks the code, does not
                // start either, it is the policy.
                WorkerMessage::Unread(None) if checks_syntax => {
                    runs.run.borrow_mut().end(CodeRun::Denied(Denied::Policy));
                }
                WorkerMessage::Unread(None) => {
                    let code = code::imports_to_require(&runs.run.borrow().code);
                    runs.begin(Program::read(&code, &runs.driver, runs.listener(true)).ok());
                }
            }
            runs.show_soon();
        })
    }

    /// The browser found a syntax error in the code.
    fn report_syntax_error(&self, message: &str, line: u32) {
        let (text, line) = code::mistake(message, line, &self.run.borrow().code);
        self.print(text, true, line);
        self.run.borrow_mut().end(CodeRun::Failed);
    }

    fn print(&self, text: String, is_bad: bool, line: u32) {
        let at = time_text(self.driver.ask(cursor).shown_us);
        self.run.borrow_mut().output.push(OutputLine { at, text, is_bad, line });
    }

    fn show_soon(&self) {
        if !std::mem::replace(&mut self.run.borrow_mut().is_due, true) {
            let runs = self.clone();
            platform::after(SHOW_AFTER_MS, move || {
                runs.run.borrow_mut().is_due = false;
                runs.update.emit(());
            });
        }
    }
}

impl CodeRun {
    /// Describes the state. `is_paused`: whether the simulation is paused.
    pub fn words(&self, is_paused: bool) -> &'static str {
        match self {
            Self::Idle => "",
            Self::Fetching => text!("Loading the AWS SDK…"),
            Self::Running if is_paused => {
                text!("The simulation is paused. Press Play to continue.")
            }
            Self::Running => text!("Running…"),
            Self::Ended => text!("Finished."),
            Self::Stopped => text!("Stopped."),
            Self::Failed => text!("Failed. See the error in the output."),
            Self::Denied(Denied::NotBuilt) => code::without_packages(),
            Self::Denied(Denied::Away) => text!(
                "Could not load the AWS SDK (sdk/code.js). Check your connection, then run the \
                 code again."
            ),
            Self::Denied(Denied::Policy) => text!(
                "This site's content security policy blocks running code. To allow it, the site's \
                 administrator must add: worker-src 'self' data:"
            ),
        }
    }
}
