//! State that outlasts a component is in the stores of `yewdux`. A change of a store, or of the session,
//! draws the page again by itself.

use std::any::Any;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

use yewdux::{Context, Dispatch, Store};

use super::Driver;

/// Implements [`Store`] for a type that is too large to compare. Each `reduce_mut` counts as a change.
macro_rules! large_store {
    ($type:ty) => {
        impl yewdux::Store for $type {
            fn new(_: &yewdux::Context) -> Self {
                Self::default()
            }

            fn should_notify(&self, _: &Self) -> bool {
                true
            }
        }
    };
}
pub(crate) use large_store;

#[derive(Default)]
pub(super) struct Stores {
    pub context: Context,
    /// A [`Dispatch`] for each store that the whole page follows.
    pub followed: RefCell<Vec<Box<dyn Any>>>,
    /// See [`super::View::revision`].
    pub revision: Cell<u32>,
    /// Whether a change waits for the end of the current event.
    pub is_due: Cell<bool>,
    phase: Cell<Phase>,
}

/// What the driver is doing when something changes.
#[derive(Clone, Copy, Default)]
pub(super) enum Phase {
    #[default]
    Idle,
    /// Routines proceed, within a frame or a command.
    Proceeding,
    /// Routines prepare a view, which will have their changes.
    Preparing,
}

impl Stores {
    pub fn during(&self, phase: Phase, work: impl FnOnce()) {
        let outer = self.phase.replace(phase);
        work();
        self.phase.set(outer);
    }
}

impl Driver {
    /// Returns the value of a store. From now on, the whole page follows that store.
    pub fn get<S: Store>(self: &Rc<Self>) -> Rc<S> {
        self.store::<S>().get()
    }

    /// Returns a store, to change it. From now on, the whole page follows it.
    pub fn store<S: Store>(self: &Rc<Self>) -> Dispatch<S> {
        let followed = &self.stores.followed;
        let known = followed.borrow().iter().find_map(|it| it.downcast_ref().cloned());
        known.unwrap_or_else(|| {
            let driver = Rc::downgrade(self);
            let store = self.local_store().subscribe_silent(move |_| {
                driver.upgrade().inspect(Self::note_store_change);
            });
            followed.borrow_mut().push(Box::new(store.clone()));
            store
        })
    }

    /// Returns a store that only the components with its `use_store` follow.
    pub fn local_store<S: Store>(&self) -> Dispatch<S> {
        Dispatch::new(&self.stores.context)
    }

    /// Gives a store its first value, unless it has one.
    pub fn init_store<S: Store>(&self, first: impl FnOnce() -> S) {
        self.stores.context.init(|_| first());
    }

    pub(super) fn note_store_change(self: &Rc<Self>) {
        match self.stores.phase.get() {
            Phase::Idle => return self.show_after_event(),
            Phase::Proceeding => self.frames.note_news(),
            Phase::Preparing => {}
        }
        self.stores.revision.update(|revision| revision + 1);
    }

    /// Within a frame, the session itself says whether something has happened.
    pub(super) fn note_session_change(self: &Rc<Self>) {
        if let Phase::Idle = self.stores.phase.get() {
            self.show_after_event();
        }
    }

    /// All changes of one event share a view.
    fn show_after_event(self: &Rc<Self>) {
        self.stores.revision.update(|revision| revision + 1);
        if !self.stores.is_due.replace(true) {
            let driver = Rc::clone(self);
            wasm_bindgen_futures::spawn_local(async move {
                if driver.stores.is_due.get() {
                    driver.changed();
                }
            });
        }
    }
}
