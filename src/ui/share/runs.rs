//! Saves and replays runs for other features.

use super::opening::load_for;
use super::tab_work;
use crate::base::Result;
use crate::browser::driver::Handle;
use crate::browser::platform::parts::Later;
use ringscope_page::session::PageSession;
use ringscope_page::share::{Run, record_exactly, replay_on};

/// Replays a run in a new cluster of the session.
pub type Replayer = Box<dyn Fn(&mut PageSession) -> Result<()>>;

#[derive(Clone, Copy)]
pub struct Runs {
    /// Saves the current branch as the work of this tab.
    pub keep: fn(&Handle),
    /// Writes the current branch as a text.
    pub record: fn(&PageSession) -> Result<String>,
    /// Fetches all that the replay of such a text needs.
    pub prepare: fn(String) -> Later<Result<Replayer>>,
}

impl Runs {
    pub(super) const ALL: Self = Self {
        keep: tab_work::keep,
        record: |session| record_exactly(session)?.to_text(),
        prepare: |text| Box::pin(prepare(text)),
    };
}

async fn prepare(text: String) -> Result<Replayer> {
    let run = Run::parse(&text)?;
    let sample = load_for(&run).await?;
    Ok(Box::new(move |session| replay_on(session, run.clone(), sample.clone())))
}
