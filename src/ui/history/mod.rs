//! The place History, and the command bar.

mod branches;
mod command_bar;
mod events;
mod linearizable;
mod result;
pub mod snapshots;
mod transcript;

use yew::prelude::*;

pub use command_bar::CommandBar;

use super::driver::Handle;
use super::platform::parts::part;
use super::widgets::{Draw, PlacePanels, TabPanel};
use crate::scenario::Line;
use ringscope_page::session::Cursor;
use ringscope_page::{history, text};

pub static PANELS: PlacePanels = PlacePanels {
    tabs: &[
        TabPanel::new(history::EVENTS, &EVENTS),
        TabPanel::new(history::BRANCHES, &BRANCHES),
        TabPanel::new(history::SNAPSHOTS, &SNAPSHOTS),
    ],
    result: result::result,
};

part!(
    EVENTS: Draw =
        |props| html! { if !props.is_hidden { <events::EventsPanel ..props.clone() /> } },
    in history
);
part!(BRANCHES: Draw = |props| html! { <branches::BranchesPanel ..props.clone() /> }, in history);
part!(
    SNAPSHOTS: Draw = |props| html! { <snapshots::SnapshotsPanel ..props.clone() /> },
    in history
);
part!(pub TRANSCRIPT: Draw = transcript::transcript, in history);

/// Sets a bookmark at the cursor, named by its time.
pub fn mark_here(driver: &Handle) {
    // There may be a bookmark at this time already: the command history says so.
    let _ = driver.run(&Line::Mark(text!("at {now}", now = driver.ask(Cursor).now)));
}
