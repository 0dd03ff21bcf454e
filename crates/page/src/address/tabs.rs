//! Places and their tabs, and everything else that an address can open. Each feature declares its own.

use super::Panel;
use crate::text;
use ringscope_lab::Anomaly;

/// One of the main tabs beside the ring.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Place {
    /// The name in element ids.
    pub id: &'static str,
    /// The name on the page, in English.
    pub label: &'static str,
    pub tabs: &'static [Tab],
}

impl Place {
    pub fn label(self) -> &'static str {
        text::of(self.label)
    }

    /// Returns the tabs of this place on a page with these panels.
    pub fn tabs_among(self, panels: &[Panel]) -> Vec<Tab> {
        self.tabs.iter().copied().filter(|tab| tab.is_among(panels)).collect()
    }
}

/// A tab within a place. It has one task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tab {
    /// The name in addresses and element ids.
    pub id: &'static str,
    label: &'static str,
    /// The tab is on the page if `?show=` and `?hide=` leave one of these.
    panels: &'static [Panel],
    /// Whether the tab opens over the timeline, if that is beside it.
    pub is_wide: bool,
}

impl Tab {
    /// `label` is the name on the page, in English.
    pub const fn new(id: &'static str, label: &'static str, panels: &'static [Panel]) -> Self {
        Self { id, label, panels, is_wide: false }
    }

    /// Whether a page with these panels has the tab.
    pub fn is_among(self, panels: &[Panel]) -> bool {
        self.panels.iter().any(|panel| panels.contains(panel))
    }

    pub const fn wide(self) -> Self {
        Self { is_wide: true, ..self }
    }

    pub fn label(self) -> &'static str {
        text::of(self.label)
    }
}

/// Anything that an address or another part of the page can open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Destination {
    Tab(Tab),
    /// The first screen. A frame has none, and opens the course instead.
    Door,
    Timeline,
    /// The ring, where it shares its card with the view.
    Ring,
    Inspector,
    /// The explanation that the session was asked for.
    Why,
    /// Import and export.
    Files,
    Share,
    LessonEditor,
    /// The search for a run with this anomaly.
    Find(Anomaly),
    /// The challenge that the course has chosen.
    ChallengeOfCourse,
}
