//! The driver connects the session with the browser.
//!
//! Components get it by [`use_driver`]. They pass it actions and commands, and get a [`View`], the answer
//! to a [`Query`], or the value of a store. They never hold the session. A [`Service`] can.

mod activity;
mod clients;
mod commands;
mod context;
pub mod failure;
mod frames;
mod on_demand;
mod routine;
mod service;
mod stores;
#[cfg(test)]
mod tests;

use std::cell::RefCell;
use std::rc::Rc;

use yew::{Callback, MouseEvent};

pub use activity::OpenActivity;
pub use clients::Clients;
pub use context::{DriverProvider, DriverProviderProps, use_driver};
pub use on_demand::Fetches;
pub use routine::Routine;
pub use service::{Access, Service};
pub(crate) use stores::large_store;

use crate::base::Result;
use crate::scenario::Line;
use ringscope_page::address::{Destination, Tab};
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Action, PageSession, Query, Question};
use ringscope_page::shell::view::View;
use stores::Phase;

pub struct Driver {
    session: RefCell<PageSession>,
    stores: stores::Stores,
    services: RefCell<service::Services>,
    frames: frames::Frames,
    started: commands::Started,
    waiting: on_demand::Waiting,
    shell: RefCell<Option<Shell>>,
}

/// The callbacks of the root component.
#[derive(Clone)]
pub struct Shell {
    /// Receives the new view when something happened.
    pub show: Callback<Rc<View>>,
    /// Opens a tab, a drawer or a dialog.
    pub open: Callback<Destination>,
    pub close_drawer: Callback<()>,
}

/// A driver that components can compare, by identity.
#[derive(Clone)]
pub struct Handle(pub Rc<Driver>);

impl PartialEq for Handle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl std::ops::Deref for Handle {
    type Target = Rc<Driver>;

    fn deref(&self) -> &Rc<Driver> {
        &self.0
    }
}

impl Handle {
    pub fn new(mut session: PageSession) -> Self {
        session.mark_as_given();
        failure::mirror(&session);
        Self(Rc::new(Driver {
            session: RefCell::new(session),
            stores: stores::Stores::default(),
            services: RefCell::default(),
            frames: frames::Frames::default(),
            started: commands::Started::default(),
            waiting: on_demand::Waiting::default(),
            shell: RefCell::new(None),
        }))
    }

    /// Returns an event handler that gets the driver with the event.
    pub fn on<E: 'static>(&self, act: impl Fn(&Self, E) + 'static) -> Callback<E> {
        let driver = self.clone();
        Callback::from(move |event| act(&driver, event))
    }

    /// Returns the click handler of a button.
    pub fn on_click(&self, act: impl Fn(&Self) + 'static) -> Callback<MouseEvent> {
        self.on(move |driver, _| act(driver))
    }

    /// Starts work that has to wait. The result strip of the open place shows its error.
    pub fn spawn(&self, work: impl AsyncFnOnce(&Self) -> Result<()> + 'static) {
        let driver = self.clone();
        wasm_bindgen_futures::spawn_local(async move {
            work(&driver).await.unwrap_or_else(|error| driver.refuse_field(&error));
        });
    }

    /// Returns a click handler that runs a command by [`Driver::begin`].
    pub fn begins(&self, line: Line) -> Callback<MouseEvent> {
        self.on_click(move |driver| driver.begin(&line))
    }

    /// Returns a click handler that performs an action.
    pub fn performs(&self, action: Action) -> Callback<MouseEvent> {
        self.on_click(move |driver| driver.perform(action.clone()))
    }
}

impl Driver {
    /// Starts the driver, once the page's elements exist.
    pub fn start(self: &Rc<Self>, shell: Shell) {
        self.shell.replace(Some(shell));
        self.resized();
        self.request_frame();
    }

    /// Forgets the root component, which has left the screen. The stores and the services stay.
    pub fn detach(&self) {
        self.shell.take();
    }

    /// Ends all services. They hold the driver, so only then can it be freed.
    pub fn stop(&self) {
        drop((self.shell.take(), self.services.take()));
    }

    /// Returns the lesson, challenge, level or exercise that a tab shows.
    pub fn open_in(&self, tab: Tab) -> Option<Rc<dyn OpenActivity>> {
        self.services.borrow().activities.iter().find(|it| it.is_open_in(tab)).cloned()
    }

    pub fn perform(self: &Rc<Self>, action: Action) {
        self.session.borrow_mut().perform(action);
        self.changed();
    }

    /// Changes the session in a way that is no [`Action`]. The page follows.
    pub fn change<T>(self: &Rc<Self>, change: impl FnOnce(&mut PageSession) -> T) -> T {
        self.note_session_change();
        change(&mut self.session.borrow_mut())
    }

    /// Returns the state that all components share.
    pub fn view(&self) -> Rc<View> {
        Rc::new(View { revision: self.stores.revision.get(), ..View::of(&self.session.borrow()) })
    }

    /// Returns a view that only one feature shows.
    pub fn ask<Q: Query>(&self, query: Q) -> Q::View {
        self.session.borrow().ask(query)
    }

    /// Selects something, which opens the inspector, or clears the selection.
    pub fn select(self: &Rc<Self>, selected: Option<Selection>) {
        let is_selected = selected.is_some();
        self.perform(Action::Select(selected));
        match self.shell() {
            Some(shell) if is_selected => shell.open.emit(Destination::Inspector),
            Some(shell) => shell.close_drawer.emit(()),
            None => {}
        }
    }

    /// Opens the explanation of a result.
    pub fn ask_why(self: &Rc<Self>, question: Question) {
        self.perform(Action::AskWhy(question));
        self.open(Destination::Why);
    }

    pub fn open(&self, destination: Destination) {
        if let Some(shell) = self.shell() {
            shell.open.emit(destination);
        }
    }

    /// Paints everything that moves with time, without the virtual DOM.
    pub fn paint(&self) {
        let session = self.session.borrow();
        self.routines().iter().for_each(|routine| routine.paint(&session));
    }

    /// Repaints after the size or the colours of the page changed.
    pub fn resized(&self) {
        self.routines().iter().for_each(|routine| routine.resized());
        self.paint();
    }

    /// Updates the components after a change outside of an animation frame.
    fn changed(self: &Rc<Self>) {
        self.show_view();
        self.request_frame();
    }

    /// The root component paints once it has drawn the view.
    fn show_view(&self) {
        failure::mirror(&self.session.borrow());
        let is_in_lesson = self.is_in_lesson();
        self.session.borrow_mut().track_work(is_in_lesson);
        self.stores.during(Phase::Preparing, || {
            self.routines().iter().for_each(|routine| routine.before_view());
        });
        self.stores.is_due.set(false);
        // No client waits for the remaining responses: the command history shows them.
        self.session.borrow_mut().take_responses();
        self.frames.note_update();
        if let Some(shell) = self.shell() {
            shell.show.emit(self.view());
        }
    }

    fn proceed(&self) {
        let proceed = || self.routines().into_iter().for_each(Routine::proceed);
        self.stores.during(Phase::Proceeding, proceed);
    }

    /// Returns a copy of the list, because a routine may start another one.
    fn routines(&self) -> Vec<Rc<dyn Routine>> {
        self.services.borrow().routines.clone()
    }

    fn shell(&self) -> Option<Shell> {
        self.shell.borrow().clone()
    }
}
