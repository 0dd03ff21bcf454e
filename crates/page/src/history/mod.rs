//! The place History: the run with its branches, and snapshots.

pub mod bar;
pub mod commands;
pub mod conflict;
pub mod fork;
pub mod snapshots;
#[cfg(test)]
mod tests;
pub mod tick_names;

use crate::address::{Panel, Place, Tab};
use crate::later;

pub const EVENTS: Tab = Tab::new("events", later!("Events"), &[Panel::Run]);
pub const BRANCHES: Tab = Tab::new("branches", later!("Branches"), &[Panel::Run]);
pub const SNAPSHOTS: Tab = Tab::new("snapshots", later!("Snapshots"), &[Panel::Snapshots]);

pub const PLACE: Place =
    Place { id: "history", label: later!("History"), tabs: &[EVENTS, BRANCHES, SNAPSHOTS] };
