//! Runs a comparison in slices, so that the page stays responsive and its cluster keeps running.

use std::cell::Cell;
use std::rc::Rc;

use yew::prelude::*;

use crate::base::Result;
use crate::lab::compare::{Compared, Comparing, Configuration};
use crate::ui::platform;
use crate::ui::side_by_side::run_slice;
use ringscope_page::load::comparison::Draft;

/// The comparison that was started last.
#[derive(Clone, Default)]
pub enum ComparisonRun {
    #[default]
    Idle,
    /// The finished part, from 0 to 1.
    Running(f64),
    Done(Rc<Finished>),
    Failed(String),
}

/// A comparison with its results.
pub struct Finished {
    pub draft: Draft,
    pub configurations: Vec<Configuration>,
    pub compared: Vec<Compared>,
}

/// Compared by address: a finished comparison never changes.
impl PartialEq for Finished {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

/// Starts and cancels comparisons.
#[derive(Clone)]
pub struct Runs {
    pub state: UseStateHandle<ComparisonRun>,
    /// The number of the last comparison. An earlier one ends when it finds another number.
    last: Rc<Cell<u32>>,
}

#[hook]
pub fn use_runs() -> Runs {
    Runs { state: use_state(ComparisonRun::default), last: use_memo((), |()| Cell::new(0)) }
}

impl Runs {
    /// Ends the comparison in progress, and shows another state.
    fn replace(&self, state: ComparisonRun) {
        self.last.update(|last| last + 1);
        self.state.set(state);
    }

    pub fn refuse(&self, why: String) {
        self.replace(ComparisonRun::Failed(why));
    }

    pub fn on_cancel(&self) -> Callback<MouseEvent> {
        let runs = self.clone();
        Callback::from(move |_| runs.replace(ComparisonRun::Idle))
    }

    /// Starts a comparison, and cancels the one in progress.
    pub fn begin(&self, draft: &Draft) {
        self.replace(ComparisonRun::Running(0.0));
        let (runs, draft, number) = (self.clone(), draft.clone(), self.last.get());
        wasm_bindgen_futures::spawn_local(async move {
            match runs.compare(draft, number).await {
                Ok(Some(finished)) => runs.state.set(ComparisonRun::Done(Rc::new(finished))),
                Err(error) if runs.last.get() == number => runs.refuse(error.message),
                _ => {}
            }
        });
    }

    /// Runs each configuration. Returns `None` if another comparison has begun since.
    async fn compare(&self, draft: Draft, number: u32) -> Result<Option<Finished>> {
        let configurations = draft.configurations()?;
        let mut compared: Vec<Compared> = Vec::new();
        for configuration in &configurations {
            let mut comparing = Comparing::new(configuration)?;
            while run_slice(&mut |steps| comparing.advance(steps))? {
                let done = compared.len() as f64 + comparing.progress();
                self.state.set(ComparisonRun::Running(done / configurations.len() as f64));
                platform::breathe().await;
                if self.last.get() != number {
                    return Ok(None);
                }
            }
            compared.push(comparing.finish());
        }
        Ok((self.last.get() == number).then_some(Finished { draft, configurations, compared }))
    }
}
