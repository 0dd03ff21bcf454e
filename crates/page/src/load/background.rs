//! Long computations in the background: in a web worker, or between frames if workers are not
//! allowed.
//!
//! ```text
//!   panel ── Task ──▶ Background ──▶ www/worker.js ──▶ begin ──▶ Work
//!     ▲                    └── no worker: slices ──▶ begin ──▶ Work
//!     └────────────────────── reports, as bytes ◀────────────────┘
//! ```
//!
//! The code of the computations is a separate file, which only the worker loads.

use serde::{Deserialize, Serialize};

use super::{defence, find};
use ringscope_lab::Search;
use ringscope_lab::challenge::Remedy;

/// A computation in the background.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Task {
    /// Its reports are [`find::Report`]s.
    Find(Search),
    /// The text of a challenge, and a fix. Its reports are [`defence::Report`]s.
    Defend { challenge: String, remedy: Remedy },
    /// The text of a challenge. Its reports are [`defence::Reviewed`]s.
    Review(String),
}

/// Begins a [`Task`], encoded with [`postcard`]. None if it is from another version of the page.
pub fn begin(task: &[u8]) -> Option<Box<dyn Work>> {
    match postcard::from_bytes(task).ok()? {
        Task::Find(search) => Some(Box::new(find::Searching::new(search))),
        Task::Review(challenge) => Some(Box::new(defence::Reviewing::new(&challenge)?)),
        Task::Defend { challenge, remedy } => {
            Some(Box::new(defence::Defending::new(&challenge, &remedy)?))
        }
    }
}

/// A task in progress.
pub trait Work {
    /// Works while there is time left. Returns a report, encoded with [`postcard`].
    fn go_on(&mut self, time_left: &mut dyn FnMut() -> bool) -> Vec<u8>;
    fn is_over(&self) -> bool;
}
