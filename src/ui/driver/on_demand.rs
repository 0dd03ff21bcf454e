//! Fetches the code that loads when it is first used.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use yewdux::Store;

use super::Driver;
use crate::ui::platform::parts::{Part, part};
use ringscope_engine::base::Result;
use ringscope_engine::sim::ProtocolCode;
use ringscope_page::session::on_demand::{self, Code, Interpreter};

part!(API: Interpreter = on_demand::API, in api);
part!(LANGUAGE: Interpreter = on_demand::LANGUAGE, in history);
part!(WHY: Interpreter = on_demand::WHY, in why);
part!(PROTOCOLS: fn() = ProtocolCode::install, in leaders);

/// The fetches of parts so far. Each part knows its own outcome, because all figures of a page share it.
#[derive(Clone, Default, PartialEq, Store)]
pub struct Fetches {
    repeated: u32,
    ended: u32,
}

/// Calls that wait for code, oldest first.
pub(super) type Waiting = RefCell<VecDeque<(Vec<Code>, Box<dyn FnOnce()>)>>;

impl Driver {
    /// Fetches the code of a part. The page follows, also if that fails.
    pub fn fetch<T: Copy>(self: &Rc<Self>, part: &'static Part<T>) {
        if part.get().is_some() {
            return;
        }
        let fetches = self.store::<Fetches>();
        if part.has_failed() {
            part.forget_failure();
            fetches.reduce_mut(|it| it.repeated += 1);
        }
        wasm_bindgen_futures::spawn_local(async move {
            // The part keeps a failure.
            let _ = part.load().await;
            fetches.reduce_mut(|it| it.ended += 1);
        });
    }

    /// Fetches and installs code. If that fails, the commands that need it are refused.
    pub async fn fetch_code(code: &[Code]) {
        for code in code {
            let part = match code {
                Code::Api => &API,
                Code::Language => &LANGUAGE,
                Code::Why => &WHY,
                Code::Protocols => {
                    PROTOCOLS.load().await.iter().for_each(|install| install());
                    continue;
                }
            };
            if let Ok(interpreter) = part.load().await {
                code.install(interpreter);
            }
        }
    }

    /// Opens a cluster whose protocol only its bytes show. If its code is missing, that is fetched
    /// for a second attempt.
    ///
    /// # Errors
    /// Those of `open`.
    pub async fn with_protocol<T>(mut open: impl FnMut() -> Result<T>) -> Result<T> {
        match open() {
            Err(_) if ProtocolCode::is_missed() => {
                Self::fetch_code(&[Code::Protocols]).await;
                open()
            }
            result => result,
        }
    }

    /// Calls `act` once this code is fetched: at once if nothing is missing. Calls keep their order.
    pub fn with_code(self: &Rc<Self>, code: Vec<Code>, act: impl FnOnce() + 'static) {
        let is_first = self.waiting.borrow().is_empty();
        if is_first && code.iter().all(|code| code.is_installed()) {
            return act();
        }
        self.waiting.borrow_mut().push_back((code, Box::new(act)));
        if is_first {
            self.serve_waiting();
        }
    }

    fn serve_waiting(self: &Rc<Self>) {
        let driver = Rc::clone(self);
        wasm_bindgen_futures::spawn_local(async move {
            let Some(code) = driver.waiting.borrow().front().map(|(code, _)| code.clone()) else {
                return;
            };
            Self::fetch_code(&code).await;
            let first = driver.waiting.borrow_mut().pop_front();
            if !driver.waiting.borrow().is_empty() {
                driver.serve_waiting();
            }
            first.into_iter().for_each(|(_, act)| act());
        });
    }
}
