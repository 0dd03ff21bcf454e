//! Paths and names of earlier versions, which programs may still use: see `docs/compatibility.md`. In this
//! package, only `main.rs` does: it starts the page and its workers through `ui`.
//!
//! [`ui`] lists the paths. The other modules are thin wrappers for names whose code has changed.

mod chart;
mod late;
mod places;
mod storage;
mod trace;
pub mod ui;
mod view;

pub use ringscope_scenario::transfer;
