//! A worker that runs code, and its messages to the page: see `www/sdk/code.js`.

use js_sys::Array;
use wasm_bindgen::JsValue;
use web_sys::{MessageEvent, Worker};
use yew::Callback;

use crate::ui::driver::{Clients, Handle, Service};
use crate::ui::live;
use crate::ui::platform::{PageWorker, worker_without_origin};
use ringscope_page::data::code::SYNTAX_CHECKER;
use ringscope_page::session::transcript::Outcome;
use ringscope_page::session::{Live, cursor};

/// A worker that runs code. Dropping this ends the worker.
pub struct Program(PageWorker);

/// Messages of the worker that are not requests to the cluster.
pub enum WorkerMessage {
    Said(String),
    /// Output of `console.warn` and `console.error`.
    Warned(String),
    /// An error, and its line in the code; 0 if the line is unknown.
    Failed(String, u32),
    Ended,
    /// The worker did not start. The error and its line, if the browser reports them.
    Unread(Option<(String, u32)>),
}

impl Program {
    /// Runs a script.
    ///
    /// # Errors
    /// If the browser does not allow the worker.
    pub fn start(
        script: &str,
        driver: &Handle,
        on_message: Callback<WorkerMessage>,
    ) -> Result<Self, JsValue> {
        let worker = worker_without_origin(script)?;
        let listener = {
            let (driver, worker, on_message) = (driver.clone(), worker.clone(), on_message.clone());
            move |event: MessageEvent| {
                handle_message(&driver, &worker, &on_message, &event.data().into())
            }
        };
        let failed = move |event: MessageEvent| {
            event.prevent_default();
            let field = |name: &str| js_sys::Reflect::get(&event, &name.into()).ok();
            let message = field("message").and_then(|it| it.as_string());
            let line = field("lineno").and_then(|it| it.as_f64()).unwrap_or_default();
            on_message.emit(WorkerMessage::Unread(message.map(|message| (message, line as u32))));
        };
        Ok(Self(PageWorker::listen(worker, listener, failed)))
    }

    /// Finds the syntax error in code with which a worker did not start.
    ///
    /// # Errors
    /// As for [`Program::start`].
    pub fn read(
        code: &str,
        driver: &Handle,
        on_message: Callback<WorkerMessage>,
    ) -> Result<Self, JsValue> {
        let reader = Self::start(SYNTAX_CHECKER, driver, on_message)?;
        reader.0.send(code);
        Ok(reader)
    }
}

/// Passes a worker's requests to the cluster, and its other messages to `on_message`.
fn handle_message(
    driver: &Handle,
    worker: &Worker,
    on_message: &Callback<WorkerMessage>,
    message: &Array,
) {
    let text = |at: u32| message.get(at).as_string().unwrap_or_default();
    let (id, worker) = (message.get(0), worker.clone());
    let answer = move |status: u16, body: &str| {
        // A worker that has ended meanwhile needs no answer.
        let _ = worker.post_message(&Array::of3(&id, &status.into(), &body.into()));
    };
    match text(1).as_str() {
        kind @ ("request" | "act") if driver.view().live == Some(Live::Here) => {
            let (is_request, name, body) = (kind == "request", text(2), text(3));
            wasm_bindgen_futures::spawn_local(async move {
                let result = match is_request {
                    true => live::request(&name, &body).await,
                    false => {
                        live::send(&name).await.map(|words| (200, words.trim_end().to_owned()))
                    }
                };
                let (status, body) = result.unwrap_or_else(|error| (0, error.message));
                answer(status, &body);
            });
        }
        "request" => Clients::of(driver)
            .request(text(2), text(3), move |response| answer(response.status, &response.body)),
        "act" => Clients::of(driver).command(&text(2), move |outcome| match outcome {
            Ok(Outcome::Failed(words)) => answer(400, &words),
            Ok(Outcome::Done(words)) => answer(200, &words),
            Ok(_) => answer(200, ""),
            Err(error) => answer(400, &error.message),
        }),
        "time" => answer(200, &(driver.ask(cursor).shown_us.floor() / 1_000.0).to_string()),
        "say" if text(2) == "log" => on_message.emit(WorkerMessage::Said(text(3))),
        "say" => on_message.emit(WorkerMessage::Warned(text(3))),
        "fail" => {
            let line = message.get(3).as_f64().unwrap_or_default();
            on_message.emit(WorkerMessage::Failed(text(2), line as u32));
        }
        "end" => on_message.emit(WorkerMessage::Ended),
        _ => {}
    }
}
