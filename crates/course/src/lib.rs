//! Ringscope's course, without a browser. It stands on the playground in [`ringscope_page`], which does not know it.
//!
//! | module | contents |
//! |---|---|
//! | [`chapters`] | the chapters, and what the reader has finished |
//! | [`lessons`] | a lesson, and the reader's progress in it |
//! | [`challenges`] | the turns of a challenge, and the stars |
//! | [`build`] | a student's own node, and the run that breaks it |
//! | [`practice`] | exercises, their marking and their solutions |
//! | [`homework`] | assignments, submissions and grades |
//!
//! This crate serves `src/ui` and some subcommands, and changes with them. Must not depend on: the browser.

pub mod build;
pub mod challenges;
pub mod chapters;
pub mod homework;
pub mod lessons;
pub mod practice;
#[cfg(test)]
#[path = "../../../tests/sweep/mod.rs"]
mod sweep;
