//! Runs a task in a web worker, or in slices on the page.

use std::cell::Cell;
use std::rc::Rc;

use js_sys::Uint8Array;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use yew::Callback;

use crate::base::{Error, Result};
use crate::ui::platform::parts::part;
use crate::ui::platform::{self, PageWorker};
use ringscope_page::load::background::{Task, Work, begin};
use ringscope_page::session::on_demand::not_loaded;
use ringscope_page::text;

/// Time between two frames for a task without a worker, in milliseconds.
const SLICE_MS: f64 = 5.0;

type Begin = fn(&[u8]) -> Option<Box<dyn Work>>;

part!(BEGIN: Begin = begin, in lab);

/// A task in progress. Dropping it ends the task.
pub struct Background {
    is_wanted: Rc<Cell<bool>>,
    _worker: Option<PageWorker>,
}

impl Drop for Background {
    fn drop(&mut self) {
        self.is_wanted.set(false);
    }
}

impl Background {
    /// Starts a task. `on_report` gets each report, encoded, or the reason why there will be none.
    pub fn start(task: &Task, on_report: Callback<Result<Vec<u8>>>) -> Self {
        let task: Rc<[u8]> = postcard::to_vec(task).expect("memory suffices").into();
        let is_wanted = Rc::new(Cell::new(true));
        let has_begun = Rc::new(Cell::new(false));
        let in_page = {
            let (task, is_wanted, on_report) =
                (Rc::clone(&task), Rc::clone(&is_wanted), on_report.clone());
            move || {
                spawn_local(carry_out(Rc::clone(&task), Rc::clone(&is_wanted), on_report.clone()))
            }
        };
        let failed = {
            let (has_begun, in_page, on_report) =
                (Rc::clone(&has_begun), in_page.clone(), on_report.clone());
            move || match has_begun.get() {
                false => in_page(),
                // The page does not try the same, since it would probably crash too.
                true => {
                    on_report.emit(Err(Error::refused(text!("the browser ended the computation"))))
                }
            }
        };
        let on_message = move |message: web_sys::MessageEvent| {
            has_begun.set(true);
            if let Ok(bytes) = message.data().dyn_into::<Uint8Array>() {
                on_report.emit(Ok(bytes.to_vec()));
            }
        };
        let contents = [("task", Uint8Array::from(&task[..]).into())];
        let worker = PageWorker::start(contents, on_message, failed).ok();
        if worker.is_none() {
            in_page();
        }
        Self { is_wanted, _worker: worker }
    }
}

/// Runs a task between the frames of the page.
async fn carry_out(
    task: Rc<[u8]>,
    is_wanted: Rc<Cell<bool>>,
    on_report: Callback<Result<Vec<u8>>>,
) {
    let mut work = match open_task(&task).await {
        Ok(work) => work,
        Err(error) => return on_report.emit(Err(error)),
    };
    while is_wanted.get() && !work.is_over() {
        on_report.emit(Ok(work.go_on(&mut platform::slice(SLICE_MS))));
        platform::breathe().await;
    }
}

/// Loads the code of the computations, and begins a task.
///
/// # Errors
/// If the code cannot be fetched.
pub async fn open_task(task: &[u8]) -> Result<Box<dyn Work>> {
    BEGIN.load().await?(task).ok_or_else(not_loaded)
}
