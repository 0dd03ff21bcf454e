//! The worker that runs a student's code: `www/judge/worker.js`.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;
use std::task::{Poll, Waker};

use gloo::timers::callback::Timeout;
use js_sys::{Array, Promise, Uint8Array};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, future_to_promise};

use crate::base::{Error, Result};
use crate::ui::platform::{self, PageWorker};
use ringscope_judge::{Job, LONGEST_RUN_S, Report, Verdict};
use ringscope_page::data::code::without_packages;
use ringscope_page::text;

/// Dropping it ends the worker.
pub struct Judge {
    worker: PageWorker,
    inbox: Rc<Inbox>,
    /// Whether the worker has a job. After a timeout or an error it stays so, and has to be replaced.
    pub is_busy: Cell<bool>,
}

#[derive(Default)]
struct Inbox {
    reports: RefCell<VecDeque<Report>>,
    waker: Cell<Option<Waker>>,
}

impl Inbox {
    fn push(&self, report: Report) {
        self.reports.borrow_mut().push_back(report);
        self.waker.take().into_iter().for_each(Waker::wake);
    }

    async fn next(self: &Rc<Self>) -> Report {
        let inbox = Rc::clone(self);
        let _watchdog = Timeout::new(LONGEST_RUN_S * 1_000, move || {
            inbox.push(Report::Verdict(Verdict::Undecided))
        });
        let poll = |context: &mut std::task::Context<'_>| {
            self.waker.set(Some(context.waker().clone()));
            self.reports.borrow_mut().pop_front().map_or(Poll::Pending, Poll::Ready)
        };
        std::future::poll_fn(poll).await
    }
}

impl Judge {
    /// # Errors
    /// If its files cannot be fetched, or the page may not start it.
    pub async fn start() -> Result<Self> {
        let script = platform::fetch_code("judge/worker.js").await;
        let script = script.map_err(|it| {
            if platform::is_one_file() { Error::refused(without_packages()) } else { it }
        })?;
        let modules = modules().await?;
        let denied = text!(
            "Build runs your code in a web worker, which this browser or site does not allow. A site's content \
             security policy needs worker-src data:."
        );
        let worker =
            platform::worker_without_origin(&script).map_err(|_| Error::refused(denied))?;
        worker.post_message(&modules).map_err(|_| Error::refused(denied))?;
        let inbox = Rc::<Inbox>::default();
        let (reports, errors) = (Rc::clone(&inbox), Rc::clone(&inbox));
        let worker = PageWorker::listen(
            worker,
            move |event| {
                let report = serde_json::from_str(&event.data().as_string().unwrap_or_default());
                reports.push(report.unwrap_or_else(|error| Report::Error(error.to_string())));
            },
            move |_| errors.push(Report::Error(denied.to_owned())),
        );
        match inbox.next().await {
            Report::Progress { .. } => Ok(Self { worker, inbox, is_busy: false.into() }),
            Report::Error(why) => Err(Error::refused(why)),
            Report::Verdict(_) => Err(Error::refused(denied)),
        }
    }

    /// # Errors
    /// If the job is not valid, or was cancelled.
    pub async fn run(
        &self,
        job: &Job,
        timeout_s: u32,
        on_progress: &dyn Fn([u32; 2]),
    ) -> Result<Verdict> {
        self.is_busy.set(true);
        self.worker.send(&serde_json::to_string(job).expect("a job is JSON"));
        let has_time = platform::slice(f64::from(timeout_s) * 1_000.0);
        while has_time() {
            match self.inbox.next().await {
                Report::Progress { done, all } => on_progress([done, all]),
                Report::Error(why) => return Err(Error::refused(why)),
                Report::Verdict(verdict) => {
                    self.is_busy.set(verdict == Verdict::Undecided);
                    return Ok(verdict);
                }
            }
        }
        Ok(Verdict::Undecided)
    }

    /// Ends the wait for its job.
    pub fn cancel(&self) {
        self.inbox.push(Report::Error(text!("Stopped.").to_owned()));
    }
}

/// The published site has a compressed copy, unless its host refuses that type of file.
async fn module(name: &str) -> Result<Uint8Array> {
    let name = platform::versioned(name);
    if cfg!(feature = "parts")
        && !platform::is_one_file()
        && let Ok(packed) = platform::fetch_bytes(&format!("{name}.xz")).await
    {
        return Ok(packed);
    }
    platform::fetch_bytes(&name).await.inspect_err(|_| platform::tell("part-failed"))
}

/// Returns both modules. An attack that begins while they load waits for the same download.
async fn modules() -> Result<JsValue> {
    thread_local!(static LOADING: Cell<Option<Promise>> = const { Cell::new(None) });
    let loading = LOADING.take().unwrap_or_else(|| {
        future_to_promise(async {
            let both = Array::new();
            for name in ["judge.wasm", "quickjs.wasm"] {
                both.push(&module(name).await.map_err(|it| it.message)?.into());
            }
            Ok(both.into())
        })
    });
    LOADING.set(Some(loading.clone()));
    JsFuture::from(loading).await.map_err(|message| {
        LOADING.set(None);
        Error::refused(message.as_string().unwrap_or_default())
    })
}
