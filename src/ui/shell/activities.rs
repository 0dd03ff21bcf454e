//! The activities that can take the whole page.

use crate::ui::widgets::frame::Frame;
use crate::ui::{build, challenges, lessons, platform, practice};
use ringscope_page::address::{Activity, Tab};

static FRAMES: [&Frame; Activity::ALL.len()] =
    [&lessons::FRAME, &challenges::FRAME, &build::FRAME, &practice::FRAME];

/// Returns the activity that the page's address opens.
pub fn named() -> Option<&'static Frame> {
    let activity = Activity::of_query(&platform::query())?;
    FRAMES.into_iter().find(|it| it.activity == activity)
}

pub fn of_tab(tab: Tab) -> Option<&'static Frame> {
    FRAMES.into_iter().find(|it| it.tab == tab)
}
