//! Clients other than the page's user: the host page around this one, and SDK code that runs beside
//! it. Each receives the result of its request or command once that is known.

use std::cell::RefCell;
use std::rc::Rc;

use super::{Access, Routine, Service};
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

impl Service for Clients {
    fn new(driver: Access) -> Self {
        Self { driver, waiting: RefCell::default() }
    }

    fn as_routine(self: Rc<Self>) -> Option<Rc<dyn Routine>> {
        Some(self)
    }
}

impl Routine for Clients {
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
            let result = driver.backstage(|session| session.act(&line));
            match result {
                Ok(FollowUp::CodeNotLoaded) => {
                    callback(Response { status: 0, body: not_loaded().message })
                }
                Ok(_) => clients.wait(number, Callback::Response(Box::new(callback))),
                Err(error) => callback(refusal(error)),
            }
            // Code may send thousands of requests between two frames.
            if driver.session().is_animating() {
                driver.update_soon()
            } else {
                driver.note_store_change()
            }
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
        let responses = self.driver.backstage(PageSession::take_responses);
        let response = |line| responses.iter().find(|it| it.0 == line).map(|it| it.1.clone());
        let session = self.driver.session();
        let outcome = |line| session.transcript.entry(line).map(|entry| &entry.outcome);
        let is_finished = |client: &mut Client| match client.callback {
            _ if client.branch != session.history().branch().id => true,
            Callback::Response(_) => responses.iter().any(|(line, _)| *line == client.line),
            Callback::Outcome(_) => outcome(client.line) != Some(&Outcome::Pending),
        };
        let result = |client: Client| {
            let outcome = outcome(client.line).filter(|it| **it != Outcome::Pending);
            (client.callback, response(client.line), outcome.cloned())
        };
        let results: Vec<_> =
            self.waiting.borrow_mut().extract_if(.., is_finished).map(result).collect();
        drop(session);
        // A callback may send further requests, so it runs after the borrows above have ended.
        for (callback, response, outcome) in results {
            match callback {
                Callback::Response(callback) => callback(response.unwrap_or_else(no_response)),
                Callback::Outcome(callback) => {
                    callback(outcome.ok_or_else(|| Error::refused(no_response().body)))
                }
            }
        }
    }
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
