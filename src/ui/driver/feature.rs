//! State that belongs to one feature, and that lasts as long as the page.

use std::any::Any;
use std::cell::{Ref, RefMut};
use std::rc::Rc;

use super::Handle;
use crate::base::{NodeId, Result};
use ringscope_course::lessons::Origin;
use ringscope_page::address::Tab;
use ringscope_page::session::{Cue, FollowUp, PageSession};

/// State with behaviour, such as the open lesson or the painter of the ring.
///
/// A feature starts when [`Feature::of`] first asks for it. The driver does not know its type, so its
/// code can load with the components that use it.
pub trait Feature: Any {
    fn new(driver: Access) -> Self
    where
        Self: Sized;

    /// Returns the page's one instance.
    fn of(driver: &Handle) -> Rc<Self>
    where
        Self: Sized,
    {
        let mut features = driver.features().into_iter();
        features.find_map(|it| (it as Rc<dyn Any>).downcast().ok()).unwrap_or_else(|| {
            let feature = Rc::new(Self::new(Access(driver.clone())));
            driver.features.borrow_mut().push(feature.clone());
            feature
        })
    }

    /// Continues the feature's work after each frame and each command, when time may have passed.
    fn proceed(self: Rc<Self>) {}

    /// Brings the feature up to date before the components get a new view.
    fn before_view(&self) {}

    /// Does the part of a command that needs a browser. None if that is for another feature.
    fn follow_up(self: Rc<Self>, _: &FollowUp) -> Option<Result<()>> {
        None
    }

    /// Whether a tab shows a lesson or challenge of this feature. The next six methods are called only then.
    fn is_open_in(&self, _: Tab) -> bool {
        false
    }

    /// Whether it has the page to itself, without the other tabs and playback.
    fn has_own_screen(&self) -> bool {
        false
    }

    /// The title of the lesson or challenge.
    fn title(&self) -> Option<String> {
        None
    }

    /// Where the lesson or challenge comes from, and its text.
    fn source(&self) -> Option<(Origin, String)> {
        None
    }

    /// Leads from its own screen to the playground, or back.
    fn switch_screen(self: Rc<Self>) {}

    fn take_cue(self: Rc<Self>, _: Cue) {}

    /// Takes a click on a node, which then opens no inspector. Returns false if it has no use for it.
    fn takes_click(self: Rc<Self>, _: NodeId) -> bool {
        false
    }

    /// Paints what moves with time.
    fn paint(&self, _: &PageSession) {}

    /// Adapts to a new size or new colours of the page.
    fn resized(&self) {}
}

/// The driver as a feature has it: with the session.
pub struct Access(Handle);

impl Access {
    pub fn session(&self) -> Ref<'_, PageSession> {
        self.0.session.borrow()
    }

    /// Returns the session, to change it. The components follow after [`super::Driver::redraw`].
    pub fn session_mut(&self) -> RefMut<'_, PageSession> {
        self.0.session.borrow_mut()
    }

    /// Updates the components with a later frame, for changes that come faster than frames.
    pub fn redraw_soon(&self) {
        self.0.revision.update(|revision| revision + 1);
        self.0.update_soon();
    }

    /// Lets all features and the components follow a command that was run in the session itself.
    pub fn after_command(&self) {
        self.0.proceed();
        self.0.changed();
    }

    /// Requests a frame if the session has something to play.
    pub fn wake(&self) {
        self.0.request_frame();
    }
}

impl std::ops::Deref for Access {
    type Target = Handle;

    fn deref(&self) -> &Handle {
        &self.0
    }
}
