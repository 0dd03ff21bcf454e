//! Build: a student writes a node, and the judge breaks it.
//!
//! Must not depend on: DOM elements, workers, the interpreter.

pub mod story;
pub mod values;
pub mod words;
