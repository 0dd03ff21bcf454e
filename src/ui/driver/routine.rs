//! Work that goes on with the session.

use std::rc::Rc;

use crate::base::Result;
use ringscope_page::session::{FollowUp, PageSession};

/// What a [`super::Service`] does in each frame, and after each command.
pub trait Routine {
    /// Continues its work, because time may have passed. Its changes appear with those of the frame.
    fn proceed(self: Rc<Self>) {}

    /// Brings its stores and the session up to date, before the components get a new view.
    fn before_view(&self) {}

    /// Does the part of a command that needs a browser. None if that is for another routine.
    fn follow_up(self: Rc<Self>, _: &FollowUp) -> Option<Result<()>> {
        None
    }

    /// Paints what moves with time.
    fn paint(&self, _: &PageSession) {}

    /// Adapts to a new size or new colours of the page.
    fn resized(&self) {}
}
