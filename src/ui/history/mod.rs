//! The place History, and the command bar.

mod branches;
mod command_bar;
mod events;
mod linearizable;
pub mod snapshots;

use yew::prelude::*;
use yewdux::Store;

pub use command_bar::CommandBar;

use super::driver::Handle;
use super::platform::parts::part;
use super::widgets::{Draw, PlacePanels, TabPanel};
use crate::base::Duration;
use crate::scenario::Line;
use crate::ui::widgets::PanelContext;
use crate::ui::widgets::result_strip::strip;
use ringscope_page::session::{cursor, lines};
use ringscope_page::shell::view::View;
use ringscope_page::story::{Status, Tone};
use ringscope_page::text::counts::span;
use ringscope_page::{history, text};

pub static PANELS: PlacePanels = PlacePanels {
    tabs: &[
        TabPanel::new(history::EVENTS, &EVENTS),
        TabPanel::new(history::BRANCHES, &BRANCHES),
        TabPanel::new(history::SNAPSHOTS, &SNAPSHOTS),
    ],
    result,
};

part!(
    EVENTS: Draw =
        |panel| html! { if !panel.is_hidden { <events::EventsPanel ..panel.props() /> } }, in history
);
part!(BRANCHES: Draw = |panel| html! { <branches::BranchesPanel ..panel.props() /> }, in history);
part!(
    SNAPSHOTS: Draw = |panel| html! { <snapshots::SnapshotsPanel ..panel.props() /> }, in history
);
part!(pub TRANSCRIPT: Draw = command_bar::transcript, in history);

part!(pub IN_HEADER: Draw = |panel| html! { <snapshots::InHeader ..panel.props() /> }, in history);

/// The result of a button for snapshots in the header.
#[derive(Clone, Default, PartialEq, Store)]
pub struct SnapshotNotice {
    pub words: Option<String>,
    /// Whether it has replaced the cluster.
    pub has_replaced: bool,
}

impl SnapshotNotice {
    fn show(driver: &Handle, words: String, has_replaced: bool) {
        driver.store().set(Self { words: Some(words), has_replaced });
    }
}

/// Sets a bookmark at the cursor, named by its time.
pub fn mark_here(driver: &Handle) {
    // There may be a bookmark at this time already: the command history says so.
    let _ = driver.run(&Line::Mark(text!("at {now}", now = driver.ask(cursor).now)));
}

fn result(panel: &PanelContext) -> Html {
    strip(&history(&panel.view), None, to_end(panel))
}

fn history(view: &View) -> Status {
    let at = span(Duration(view.now.0));
    match view.history_bar.is_at_end {
        true => Status::new(Tone::Plain, text!("Viewing the present: {at}.", at), ""),
        false => Status::new(
            Tone::Warn,
            text!("Viewing the past: {at}.", at),
            text!("Any change starts a new branch."),
        ),
    }
}

fn to_end(panel: &PanelContext) -> Html {
    if panel.view.history_bar.is_at_end {
        return Html::default();
    }
    // The command cannot fail, since every branch has an end.
    let onclick = panel.driver.on_click(|driver| drop(driver.run(&lines::go_to_end())));
    html! { <button type="button" id="result-end" {onclick}>{ text!("Go to end") }</button> }
}
