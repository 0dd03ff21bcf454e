//! What the shell knows of the open lesson, challenge, level or exercise.

use std::rc::Rc;

use crate::base::NodeId;
use ringscope_course::lessons::Origin;
use ringscope_page::address::Tab;
use ringscope_page::session::Cue;

/// A [`super::Service`] that opens something in a tab of Learn.
pub trait OpenActivity {
    /// The other methods are called only if this is true for the tab.
    fn is_open_in(&self, tab: Tab) -> bool;

    /// Whether it has the page to itself, without the other tabs and playback.
    fn has_own_screen(&self) -> bool;

    fn title(&self) -> Option<String>;

    /// Follows a lecturer's key or clicker.
    fn take_cue(self: Rc<Self>, cue: Cue);

    /// Where it comes from, and its text, if it can be shared.
    fn source(&self) -> Option<(Origin, String)> {
        None
    }

    /// Leads from its own screen to the playground, or back.
    fn switch_screen(self: Rc<Self>) {}

    /// Takes a click on a node, which then opens no inspector. Returns false if it has no use for it.
    fn takes_click(self: Rc<Self>, _: NodeId) -> bool {
        false
    }
}
