//! Runs the reader's code, from the click on Run to the last line of output.

use crate::ui::driver::{Access, Service};
use std::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;

use yew::Callback;
use yewdux::{Dispatch, Store};

use super::program::{Program, WorkerMessage};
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

/// The latest run and its output. Only the panel follows it.
#[derive(Clone, Default, PartialEq, Store)]
pub struct Run {
    pub state: CodeRun,
    pub output: Vec<OutputLine>,
}

impl Run {
    pub fn is_going(&self) -> bool {
        matches!(self.state, CodeRun::Fetching | CodeRun::Running)
    }
}

/// Owns the worker of the latest run.
pub struct Runner {
    driver: Access,
    run: Dispatch<Run>,
    /// Number of the run. It changes when the run ends, so that the SDK is not started for a run
    /// that is over.
    number: Cell<u32>,
    sdk: OnceCell<String>,
    code: RefCell<String>,
    program: Cell<Option<Program>>,
    has_failed: Cell<bool>,
    /// The output that is not shown yet.
    collected: RefCell<Vec<OutputLine>>,
}

impl Service for Runner {
    fn new(driver: Access) -> Self {
        let (number, sdk, code, program, has_failed, collected) = Default::default();
        Self {
            run: driver.local_store(),
            driver,
            number,
            sdk,
            code,
            program,
            has_failed,
            collected,
        }
    }
}

impl Runner {
    pub fn stop(&self) {
        self.end(CodeRun::Stopped);
    }

    /// Starts a new run and ends the one before.
    pub fn start(self: Rc<Self>, code: &str) {
        self.end(CodeRun::Fetching);
        self.run.reduce_mut(|run| run.output.clear());
        self.has_failed.set(false);
        self.code.replace(code.to_owned());
        // Requests are answered only while virtual time passes.
        self.driver.perform(Action::SetPlaying(true));
        let number = self.number.get();
        wasm_bindgen_futures::spawn_local(async move {
            match self.sdk().await {
                _ if self.number.get() != number => {}
                Ok(sdk) => self.launch(sdk),
                Err(denied) => self.end(CodeRun::Denied(denied)),
            }
        });
    }

    fn end(&self, state: CodeRun) {
        self.number.update(|number| number + 1);
        self.program.take();
        self.show_collected();
        self.run.reduce_mut(|run| run.state = state);
    }

    async fn sdk(&self) -> Result<&str, Denied> {
        if let Some(sdk) = self.sdk.get() {
            return Ok(sdk);
        }
        let denied = if platform::is_one_file() { Denied::NotBuilt } else { Denied::Away };
        let sdk = platform::fetch_code(SDK).await.map_err(|_| denied)?;
        Ok(self.sdk.get_or_init(|| sdk))
    }

    fn launch(self: &Rc<Self>, sdk: &str) {
        let script = code::worker_script(&self.code.borrow(), sdk);
        self.begin(Program::start(&script, &self.driver, self.listener(false)).ok());
    }

    fn begin(&self, program: Option<Program>) {
        if program.is_none() {
            return self.end(CodeRun::Denied(Denied::Policy));
        }
        self.program.set(program);
        self.run.reduce_mut(|run| run.state = CodeRun::Running);
    }

    /// Returns the handler of a worker's messages. `checks_syntax`: the worker only checks the code's
    /// syntax.
    fn listener(self: &Rc<Self>, checks_syntax: bool) -> Callback<WorkerMessage> {
        let this = Rc::clone(self);
        Callback::from(move |message| match message {
            WorkerMessage::Said(text) => this.print(text, false, 0),
            WorkerMessage::Warned(text) => this.print(text, true, 0),
            WorkerMessage::Failed(text, line) if checks_syntax => {
                this.report_syntax_error(&text, line)
            }
            WorkerMessage::Failed(text, line) => {
                this.print(text, true, line);
                this.has_failed.set(true);
            }
            WorkerMessage::Ended if this.has_failed.get() => this.end(CodeRun::Failed),
            WorkerMessage::Ended => this.end(CodeRun::Ended),
            WorkerMessage::Unread(Some((message, line))) => {
                this.report_syntax_error(&message, line)
            }
            // Firefox gives no reason, neither for a mistake in the code nor for a policy that
            // forbids the worker. If the second worker, which only checks the code, does not
            // start either, it is the policy.
            WorkerMessage::Unread(None) if checks_syntax => {
                this.end(CodeRun::Denied(Denied::Policy))
            }
            WorkerMessage::Unread(None) => {
                let code = code::imports_to_require(&this.code.borrow());
                this.begin(Program::read(&code, &this.driver, this.listener(true)).ok());
            }
        })
    }

    /// The browser found a syntax error in the code.
    fn report_syntax_error(self: &Rc<Self>, message: &str, line: u32) {
        let (text, line) = code::mistake(message, line, &self.code.borrow());
        self.print(text, true, line);
        self.end(CodeRun::Failed);
    }

    fn print(self: &Rc<Self>, text: String, is_bad: bool, line: u32) {
        let (at, mut collected) =
            (time_text(self.driver.ask(cursor).shown_us), self.collected.borrow_mut());
        if collected.is_empty() {
            let this = Rc::clone(self);
            platform::after(SHOW_AFTER_MS, move || this.show_collected());
        }
        collected.push(OutputLine { at, text, is_bad, line });
    }

    fn show_collected(&self) {
        self.run.reduce_mut(|run| run.output.extend(self.collected.take()));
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
