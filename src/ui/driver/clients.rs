//! Clients other than the page's user: the host page around this one, and SDK code that runs beside
//! it. Each receives the result of its request or command once that is known.

use std::cell::RefCell;
use std::rc::Rc;

use super::{Access, Feature};
use crate::api::ApiError;
use crate::base::{Error, Result};
use crate::travel::BranchId;
use ringscope_page::data::tables::Request;
use ringscope_page::session::on_demand::{Code, not_loaded};
use ringscope_page::session::transcript::Outcome;
use ringscope_page::session::{FollowUp, PageSession, Response};
use ringscope_page::{host, text};

/// Clients that wait for a result.
pub struct Clients {
    driver: Access,
    waiting: RefCell<Vec<Client>>,
}

impl Feature for Clients {
    fn new(driver: Access) -> Self {
        Self { driver, waiting: RefCell::default() }
    }

    fn proceed(self: Rc<Self>) {
        self.answer_clients();
    }

    fn before_view(&self) {
        self.answer_clients();
    }
}

struct Client {
    /// The line's number in the command history.
    line: u64,
    /// The branch on which the line ran. If the page switches to another branch, the client
    /// receives an error.
    branch: BranchId,
    /// The callback for the result.
    callback: Callback,
}

enum Callback {
    Response(Box<dyn FnOnce(Response)>),
    Outcome(Box<dyn FnOnce(Result<Outcome>)>),
}

impl Clients {
    /// Sends a DynamoDB API request and passes its response to `callback`. Status 0 means that there
    /// is none; the body then says why, in words.
    pub fn request(
        self: &Rc<Self>,
        operation: String,
        body: String,
        callback: impl FnOnce(Response) + 'static,
    ) {
        let (clients, line) = (Rc::clone(self), Request { operation, body }.line());
        self.driver.with_code(vec![Code::Api], move || {
            let Self { driver, .. } = &*clients;
            let number = driver.session().transcript.next_number();
            let result = driver.session_mut().act(&line);
            match result {
                Ok(FollowUp::CodeNotLoaded) => {
                    callback(Response { status: 0, body: not_loaded().message })
                }
                Ok(_) => clients.wait(number, Callback::Response(Box::new(callback))),
                Err(error) => callback(refusal(error)),
            }
            // Code may send thousands of requests between two frames.
            if driver.session().is_animating() { driver.redraw_soon() } else { driver.redraw() }
        });
    }

    /// Runs a command for another client. Passes its outcome to `callback`, or the reason for which it
    /// was refused.
    pub fn command(self: &Rc<Self>, line: &str, callback: impl FnOnce(Result<Outcome>) + 'static) {
        let (clients, line) = (Rc::clone(self), line.to_owned());
        self.driver.with_code(Code::missing([line.as_str()]), move || {
            let number = clients.driver.session().transcript.next_number();
            match host::permit(&line).and_then(|()| clients.driver.act(&line)) {
                Ok(()) => clients.wait(number, Callback::Outcome(Box::new(callback))),
                Err(error) => callback(Err(error)),
            }
        });
    }

    fn wait(&self, line: u64, callback: Callback) {
        let branch = self.driver.session().history().branch().id;
        self.waiting.borrow_mut().push(Client { line, branch, callback });
        self.answer_clients();
    }

    /// Passes on all results that are known by now.
    fn answer_clients(&self) {
        let responses = self.driver.session_mut().take_responses();
        let mut results = Vec::new();
        {
            let (session, mut clients) = (self.driver.session(), self.waiting.borrow_mut());
            let here = session.history().branch().id;
            let is_finished = |client: &mut Client| {
                client.branch != here
                    || match client.callback {
                        Callback::Response(_) => {
                            responses.iter().any(|(line, _)| *line == client.line)
                        }
                        Callback::Outcome(_) => {
                            outcome(&session, client.line) != Some(&Outcome::Pending)
                        }
                    }
            };
            for client in clients.extract_if(.., is_finished) {
                let response = responses.iter().find(|(line, _)| *line == client.line);
                let outcome = outcome(&session, client.line).cloned();
                results.push((client.callback, response.map(|(_, it)| it.clone()), outcome));
            }
        }
        // A callback may send further requests, so it runs after the borrows above have ended.
        for (callback, response, outcome) in results {
            match callback {
                Callback::Response(callback) => callback(response.unwrap_or_else(no_response)),
                Callback::Outcome(callback) => callback(
                    outcome
                        .filter(|outcome| *outcome != Outcome::Pending)
                        .ok_or_else(|| Error::refused(no_response().body)),
                ),
            }
        }
    }
}

fn outcome(session: &PageSession, line: u64) -> Option<&Outcome> {
    let mut entries = session.transcript.entries();
    entries.find(|entry| entry.number == line).map(|entry| &entry.outcome)
}

fn no_response() -> Response {
    let body = text!(
        "No response: the simulation switched to another branch before the request completed. Send \
         the request again."
    )
    .to_owned();
    Response { status: 0, body }
}

/// Converts an error into a response. SDK code expects an error of DynamoDB's own.
fn refusal(error: Error) -> Response {
    let body = match error.message.starts_with('{') {
        true => error.message,
        false => ApiError::validation(error.message).to_json(),
    };
    Response { status: 400, body }
}
