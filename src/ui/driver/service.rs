//! Services own what cannot be copied into a store: a listener, a worker, a database, a canvas.

use std::any::Any;
use std::cell::{Ref, RefMut};
use std::rc::Rc;

use super::{Handle, OpenActivity, Routine};
use ringscope_page::session::PageSession;

/// A service starts when [`Service::of`] first asks for it, and lasts as long as the driver. The driver
/// does not know its type, so its code can load with the components that use it.
///
/// What components draw belongs in a store, and not in a service's fields.
pub trait Service: Any + Sized {
    fn new(driver: Access) -> Self;

    fn as_routine(self: Rc<Self>) -> Option<Rc<dyn Routine>> {
        None
    }

    fn as_activity(self: Rc<Self>) -> Option<Rc<dyn OpenActivity>> {
        None
    }

    /// Returns the driver's one instance.
    fn of(driver: &Handle) -> Rc<Self> {
        let known = driver.services.borrow().all.iter().find(|it| it.is::<Self>()).cloned();
        known.and_then(|it| it.downcast().ok()).unwrap_or_else(|| {
            let service = Rc::new(Self::new(Access(driver.clone())));
            let mut services = driver.services.borrow_mut();
            services.all.push(service.clone());
            services.routines.extend(Rc::clone(&service).as_routine());
            services.activities.extend(Rc::clone(&service).as_activity());
            service
        })
    }
}

/// The services that were used so far.
#[derive(Default)]
pub(super) struct Services {
    all: Vec<Rc<dyn Any>>,
    pub routines: Vec<Rc<dyn Routine>>,
    pub activities: Vec<Rc<dyn OpenActivity>>,
}

/// The driver as a service has it: with the session.
pub struct Access(Handle);

impl Access {
    pub fn session(&self) -> Ref<'_, PageSession> {
        self.0.session.borrow()
    }

    /// Returns the session, to change it. The page follows.
    pub fn session_mut(&self) -> RefMut<'_, PageSession> {
        self.0.note_session_change();
        self.0.session.borrow_mut()
    }

    /// Lends the session to work that shows nothing yet, such as reading another branch, or adding input
    /// that the next frames will play.
    pub fn backstage<T>(&self, work: impl FnOnce(&mut PageSession) -> T) -> T {
        let result = work(&mut self.0.session.borrow_mut());
        self.0.request_frame();
        result
    }
}

impl std::ops::Deref for Access {
    type Target = Handle;

    fn deref(&self) -> &Handle {
        &self.0
    }
}
