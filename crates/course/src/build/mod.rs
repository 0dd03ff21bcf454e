//! Build: a student writes a node, and watches the run that breaks it. The command line uses the words too.
//!
//! ```text
//!   code ──▶ the judge, in a worker ──▶ Replay ──▶ Playback: its turns ──▶ Scene ──▶ Layout
//!                 ▲                                    │
//!                 └──────── a move of the student ─────┘
//! ```
//!
//! | module | contents |
//! |---|---|
//! | [`results`] | the runs and the verdict for the latest code |
//! | [`playback`] | one run, its current turn, and the moves that can be added there |
//! | [`cause`] | the event after which a promise was lost |
//! | [`scene`], [`layout`] | what the stage shows in a turn, and where |
//! | [`story`, `sentence`], [`words`], [`values`] | a run, a verdict and a value as text |
//! | [`stored`], [`link`] | programs in the browser's storage, and in an address |
//!
//! Must not depend on: DOM elements, workers, the interpreter.

pub mod cause;
pub mod layout;
pub mod link;
pub mod playback;
pub mod results;
pub mod scene;
pub mod sentence;
pub mod stored;
pub mod story;
#[cfg(test)]
mod tests;
pub mod values;
pub mod words;
