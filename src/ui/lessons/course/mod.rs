//! The course: its map, on a screen of its own or beside the ring, and the way to each of its entries.

mod lecturers;
mod map;
mod progress_file;

use std::cell::RefCell;
use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

pub use map::map;
pub use progress_file::LOAD_PROGRESS;

use super::{Handover, open_by_name};
use crate::base::Result;
use crate::ui::driver::{Access, Feature, Handle};
use crate::ui::platform;
use crate::ui::platform::parts::part;
use crate::ui::widgets::Draw;
use ringscope_course::chapters::{Course, progress};
use ringscope_course::lessons::Listed;
use ringscope_course::lessons::index::Kind;
use ringscope_page::address::Destination;
use ringscope_page::learn::LESSONS;
use ringscope_page::text;
use ringscope_page::text::language;

part!(pub PANEL: Draw = |props| html! { <map::Screen ..props.clone() /> }, in lessons);

/// A language, and the course in it or the reason why that could not be fetched.
type Fetched = (&'static str, Result<Rc<Course>>);

/// The index of all that comes with the page.
pub struct Index {
    driver: Access,
    fetched: RefCell<Option<Fetched>>,
    /// The result of the last action on the file of progress.
    outcome: RefCell<Option<Result<String>>>,
}

impl Feature for Index {
    fn new(driver: Access) -> Self {
        Self { driver, fetched: RefCell::default(), outcome: RefCell::default() }
    }
}

impl Index {
    /// Returns the course, if it has been fetched.
    pub fn course(&self) -> Option<Rc<Course>> {
        self.fetched.borrow().as_ref()?.1.clone().ok()
    }

    /// Returns the course in the page's language, and first fetches it if necessary.
    ///
    /// # Errors
    /// If it cannot be fetched. The next call tries again.
    pub async fn fetch(&self) -> Result<Rc<Course>> {
        let code = text::language();
        if let Some((_, Ok(course))) = self.fetched.borrow().as_ref().filter(|it| it.0 == code) {
            return Ok(Rc::clone(course));
        }
        let english = "lessons";
        let folder = language::named(code).map_or(english, |it| it.lessons);
        let mut index = platform::fetch_text(&format!("{folder}/index.txt")).await;
        if index.is_err() && folder != english {
            index = platform::fetch_text("lessons/index.txt").await;
        }
        let course = index.map(|text| Rc::new(Course::read(&text)));
        self.fetched.replace(Some((code, course.clone())));
        self.driver.redraw_soon();
        course
    }

    /// Begins to fetch the course. The map shows a failure.
    pub fn prefetch(self: Rc<Self>) {
        spawn_local(async move { drop(self.fetch().await) });
    }
}

/// Opens an entry of the course. If its code cannot be fetched, its tab says so.
pub fn open(entry: &Listed, driver: &Handle) {
    progress::note_opened(&mut *platform::text_storage(), entry);
    let (name, kind, driver) = (entry.name().to_owned(), entry.kind, driver.clone());
    match kind {
        Kind::Section => platform::visit(&format!("{}#{name}", platform::essay())),
        Kind::Lesson => spawn_local(async move {
            if open_by_name(&driver, &name).await.is_err() {
                driver.open(Destination::Tab(LESSONS));
            }
        }),
        Kind::Level { .. } => Handover::of(&driver).build(entry.level(), None),
        Kind::Challenge(_) => {
            Handover::of(&driver).of_course.replace(Some(name));
            driver.open(Destination::ChallengeOfCourse);
        }
    }
}

/// Returns the label and the click handler of the button that leads on from an entry: to the next one of
/// its chapter, or else to the map. `leave` closes the entry.
pub fn onward(name: &str, leave: fn(&Handle), driver: &Handle) -> (String, Callback<MouseEvent>) {
    let next = Index::of(driver).course().and_then(|course| course.after(name).cloned());
    let label = match &next {
        Some(next) if next.kind == Kind::Lesson => text!("Next: {title}", title = next.title),
        Some(next) => text!("Challenge: {title}", title = next.title),
        None => text!("Back to the course").to_owned(),
    };
    let onclick = driver.on_click(move |driver| {
        leave(driver);
        next.iter().for_each(|next| open(next, driver));
    });
    (label, onclick)
}
