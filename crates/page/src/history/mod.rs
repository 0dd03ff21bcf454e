//! The place History: the run with its branches, and snapshots.

pub mod bar;
pub mod commands;
pub mod conflict;
pub mod fork;
pub mod snapshots;
#[cfg(test)]
mod tests;

use crate::address::{Panel, Place, Tab};
use crate::later;

pub const EVENTS: Tab = Tab::new("events", later!("Events"), &[Panel::Run]);
pub const BRANCHES: Tab = Tab::new("branches", later!("Branches"), &[Panel::Run]);
pub const SNAPSHOTS: Tab = Tab::new("snapshots", later!("Snapshots"), &[Panel::Snapshots]);

pub const PLACE: Place = Place {
    id: "history",
    label: later!("History"),
    icon: "M4.6 6.2A7 7 0 1 1 3 10M4 2.8v3.9h3.9M10 6v4.3l3 1.9",
    tabs: &[EVENTS, BRANCHES, SNAPSHOTS],
};
