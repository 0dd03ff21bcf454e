//! The driver connects the session with the browser.
//!
//! Components pass it actions and commands, and get a [`View`] or the answer to a [`Query`]. They never
//! hold the session. A [`Feature`] can, through its [`Access`].

mod clients;
mod commands;
pub mod failure;
mod feature;
mod frames;
mod on_demand;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use yew::{Callback, MouseEvent};

pub use clients::Clients;
pub use feature::{Access, Feature};

use crate::base::Result;
use crate::scenario::Line;
use ringscope_page::address::{Destination, Tab};
use ringscope_page::session::selection::Selection;
use ringscope_page::session::{Action, PageSession, Query, Question};
use ringscope_page::shell::view::View;

pub struct Driver {
    session: RefCell<PageSession>,
    /// The features that were used so far.
    features: RefCell<Vec<Rc<dyn Feature>>>,
    /// See [`View::revision`].
    revision: Cell<u32>,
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
            features: RefCell::default(),
            revision: Cell::new(0),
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

    /// Forgets the root component, which has left the screen. The features stay.
    pub fn detach(&self) {
        self.shell.take();
    }

    /// Ends all features. They hold the driver, so only then can it be freed.
    pub fn stop(&self) {
        drop((self.shell.take(), self.features.take()));
    }

    /// Returns the feature whose lesson or challenge a tab shows.
    pub fn open_in(&self, tab: Tab) -> Option<Rc<dyn Feature>> {
        self.features().into_iter().find(|feature| feature.is_open_in(tab))
    }

    pub fn perform(self: &Rc<Self>, action: Action) {
        self.session.borrow_mut().perform(action);
        self.changed();
    }

    /// Returns the state that all components share.
    pub fn view(&self) -> Rc<View> {
        Rc::new(View { revision: self.revision.get(), ..View::of(&self.session.borrow()) })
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

    /// Updates the components after a change of state that the session does not know.
    pub fn redraw(self: &Rc<Self>) {
        self.revision.update(|revision| revision + 1);
        self.changed();
    }

    /// Paints everything that moves with time, without the virtual DOM.
    pub fn paint(&self) {
        let session = self.session.borrow();
        self.features().iter().for_each(|feature| feature.paint(&session));
    }

    /// Repaints after the size or the colours of the page changed.
    pub fn resized(&self) {
        self.features().iter().for_each(|feature| feature.resized());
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
        self.features().iter().for_each(|feature| feature.before_view());
        // No client waits for the remaining responses: the command history shows them.
        self.session.borrow_mut().take_responses();
        self.frames.note_update();
        if let Some(shell) = self.shell() {
            shell.show.emit(self.view());
        }
    }

    fn proceed(&self) {
        self.features().into_iter().for_each(Feature::proceed);
    }

    /// Returns a copy of the list, because a feature may start another one.
    fn features(&self) -> Vec<Rc<dyn Feature>> {
        self.features.borrow().clone()
    }

    fn shell(&self) -> Option<Shell> {
        self.shell.borrow().clone()
    }
}
