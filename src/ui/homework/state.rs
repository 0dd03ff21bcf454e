//! The open assignment, and the ways in which it and its submissions reach the page.

use std::cell::Cell;
use std::rc::Rc;

use gloo::events::EventListener;
use gloo::file::File;
use yewdux::Dispatch;

use super::exercise::Graded;
use super::{EMBEDDED, is_awaited};
use crate::base::{Error, Result};
use crate::ui::driver::{Access, Driver, Service, large_store};
use crate::ui::platform;
use ringscope_course::homework::{
    Assignment, Gradebook, Kind, LARGEST, Sender, Sheet, Student, Submission, Turn, download,
    too_large,
};
use ringscope_page::address::{Destination, Tab, assignment_of_query};
use ringscope_page::learn::{ASSIGN, GRADE, HOMEWORK};
use ringscope_page::session::on_demand::Code;
use ringscope_page::text;

/// The key of an assignment from a file, in the storage of the tab.
const TAB_KEY: &str = "ringscope/assignment";
/// How long the page grades or checks before it draws its progress, in milliseconds.
pub const SLICE_MS: f64 = 100.0;

pub struct Homework {
    pub driver: Access,
    pub store: Dispatch<HomeworkState>,
    /// The tab of homework that is on the screen.
    shown: Cell<Option<Tab>>,
    has_started: Cell<bool>,
    _listener: EventListener,
}

/// What can be large is behind an `Rc`, because each change copies the rest.
#[derive(Clone, Default)]
pub struct HomeworkState {
    pub assignment: Option<Rc<Assignment>>,
    /// The address of the assignment, if it has one.
    pub address: String,
    /// Whether the page contains it.
    pub is_embedded: bool,
    pub student: Option<Rc<Student>>,
    /// The exercise that the student has open, and the tries that the lecturer has open.
    pub turn: Option<Rc<Turn>>,
    pub shown_tries: Option<Rc<Graded>>,
    /// The assignment that a lecturer is making.
    pub draft: Rc<Assignment>,
    /// A sentence about the task that is being added to it, and its checks that are done and planned.
    pub checking: Option<(String, [usize; 2])>,
    /// All submissions, and how many of them are in the gradebook.
    pub submissions: Vec<Rc<Received>>,
    pub graded: usize,
    pub book: Option<Rc<Gradebook>>,
    pub sheet: Option<OpenSheet>,
    /// A sentence about the code that the judge attacks, and its runs that are done and planned.
    pub attack: Option<(String, [u32; 2])>,
    /// Why the last action has failed.
    pub problem: Option<String>,
}

large_store!(HomeworkState);

impl HomeworkState {
    pub fn student_mut(&mut self) -> Option<&mut Student> {
        self.student.as_mut().map(Rc::make_mut)
    }
}

pub struct Received {
    pub file: String,
    pub submission: Result<Submission>,
}

#[derive(Clone)]
pub struct OpenSheet {
    pub name: String,
    pub sheet: Rc<Sheet>,
    /// The column that the lecturer has chosen.
    pub heading: Option<String>,
}

impl PartialEq for OpenSheet {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.sheet, &other.sheet) && self.heading == other.heading
    }
}

impl Service for Homework {
    fn new(driver: Access) -> Self {
        let (shown, has_started) = Default::default();
        let handle = driver.clone();
        let follow = move |_: &_| Self::of(&handle).follow_history();
        let _listener = EventListener::new(&platform::window(), "popstate", follow);
        Self { store: driver.store(), driver, shown, has_started, _listener }
    }
}

impl Homework {
    /// Does some work after the current event, and then shows its result or its error.
    pub fn spawn(self: &Rc<Self>, work: impl AsyncFnOnce(&Rc<Self>) -> Result<()> + 'static) {
        let this = Rc::clone(self);
        wasm_bindgen_futures::spawn_local(async move {
            let problem = work(&this).await.err().map(|error| error.message);
            this.store.reduce_mut(|state| state.problem = problem);
        });
    }

    pub fn note_tab(self: &Rc<Self>, tab: Tab, is_shown: bool) {
        self.shown.update(|shown| if is_shown { Some(tab) } else { shown.filter(|it| *it != tab) });
        if is_shown && tab != ASSIGN && !self.has_started.replace(true) {
            self.spawn(async move |this| this.start(tab).await);
        }
    }

    /// Opens the assignment and the submission that the page has come with.
    async fn start(self: &Rc<Self>, tab: Tab) -> Result<()> {
        if Kind::of(&platform::fragment()).is_some() {
            // A student's link could name any assignment, so the lecturer opens their own copy.
            self.receive(text!("Link"), Ok(platform::fragment()));
            return Ok(());
        }
        let address = assignment_of_query(&platform::query());
        let element = platform::document().get_element_by_id(EMBEDDED);
        let text = match (&address, &element) {
            (_, Some(element)) => element.text_content(),
            (Some(address), _) => Some(platform::fetch_text(address).await?),
            _ => platform::tab_entry(TAB_KEY, "")
                .and_then(|(storage, key)| storage.get_item(&key).ok()?),
        };
        let Some(text) = text else { return Ok(()) };
        let address = address.unwrap_or_default();
        self.set_assignment(Assignment::parse(&text).map_err(|error| about(&address, &error))?)
            .await;
        self.store.reduce_mut(|it| (it.address, it.is_embedded) = (address, element.is_some()));
        if tab == HOMEWORK { self.resume() } else { Ok(()) }
    }

    pub async fn set_assignment(&self, assignment: Assignment) {
        Driver::fetch_code(&Code::missing(
            assignment.tasks.iter().flat_map(|task| task.text.lines()),
        ))
        .await;
        self.has_started.set(true);
        self.leave();
        if let Some((storage, key)) = platform::tab_entry(TAB_KEY, "").filter(|_| !is_awaited()) {
            // Without room, the file has to be opened again after a reload.
            let _ = storage.remove_item(&key);
            let _ = storage.set_item(&key, &assignment.to_text());
        }
        self.store.reduce_mut(|state| {
            (state.book, state.graded) = (Some(Gradebook::new(assignment.clone()).into()), 0);
            state.assignment = Some(Rc::new(assignment));
            (state.address, state.is_embedded) = Default::default();
        });
    }

    pub fn open_files(self: &Rc<Self>, files: Vec<(String, File)>) {
        self.has_started.set(true);
        self.store.reduce_mut(|state| state.shown_tries = None);
        self.spawn(async move |this| {
            let (mut is_grading, is_one) = (this.shown.get() == Some(GRADE), files.len() == 1);
            let (mut assignments, mut others) = (Vec::new(), Vec::new());
            for (name, file) in files.into_iter().filter(|(name, _)| !download::is_hidden(name)) {
                if download::is_zip(&name) {
                    is_grading = true;
                    this.receive_zip(&name, &file)
                        .await
                        .unwrap_or_else(|it| this.receive(&name, Err(it)));
                    continue;
                }
                let text = read(&file).await;
                is_grading |= is_one
                    && text
                        .as_deref()
                        .is_ok_and(|it| Kind::of(it).is_none() && Sheet::parse(it).is_ok());
                // Among the submissions of a class, an assignment may be a student's, and changed.
                let may_replace = (is_one || this.store.get().assignment.is_none())
                    && Sender::of_path(&name).is_none();
                let is_own = may_replace
                    && !name.contains('/')
                    && text.as_deref().ok().and_then(Kind::of) == Some(Kind::Assignment);
                if is_own { &mut assignments } else { &mut others }.push((name, text));
            }
            let is_student =
                !is_grading && is_one && (others.is_empty() || this.shown.get() == Some(HOMEWORK));
            this.driver.open(Destination::Tab(if is_student { HOMEWORK } else { GRADE }));
            if let [(name, Ok(text))] = &assignments[..] {
                this.set_assignment(Assignment::parse(text).map_err(|error| about(name, &error))?)
                    .await;
            } else {
                others.append(&mut assignments);
            }
            match (is_student, &others[..]) {
                (true, [(name, text)]) => text
                    .clone()
                    .and_then(|it| this.continue_from(&it))
                    .map_err(|it| about(name, &it)),
                (true, _) => this.resume(),
                (false, _) => {
                    this.leave();
                    let received: Vec<_> = others
                        .into_iter()
                        .map(|(name, text)| this.receive_file(&name, text))
                        .collect();
                    this.grade().await.and(received.into_iter().collect())
                }
            }
        });
    }
}

/// Reads a text file, in any encoding.
pub async fn read(file: &File) -> Result<String> {
    platform::text_of(&file.name(), &read_bytes(file).await?).await
}

pub async fn read_bytes(file: &File) -> Result<Vec<u8>> {
    if file.size() > LARGEST {
        return Err(too_large());
    }
    Ok(platform::bytes_of(file.as_ref()).await.unwrap_or_default())
}

pub fn about(name: &str, error: &Error) -> Error {
    Error::invalid(text!("{name}: {why}", name, why = error.message))
}
