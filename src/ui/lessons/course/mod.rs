//! The course: its map, on a screen of its own or beside the ring, and the way to each of its entries.

mod lecturers;
mod map;
mod progress_file;

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

pub use map::map;
pub use progress_file::LOAD_PROGRESS;

use super::open_by_name;
use crate::base::Result;
use crate::ui::driver::{Handle, large_store};
use crate::ui::platform;
use crate::ui::platform::parts::part;
use crate::ui::widgets::{Draw, Handover};
use ringscope_course::chapters::{Course, progress};
use ringscope_course::lessons::Listed;
use ringscope_course::lessons::index::Kind;
use ringscope_page::address::Destination;
use ringscope_page::learn::LESSONS;
use ringscope_page::text;
use ringscope_page::text::language;

part!(pub PANEL: Draw = |panel| html! { <map::Screen ..panel.props() /> }, in lessons);

/// A language, and the course in it or the reason why that could not be fetched.
type Fetched = (&'static str, Result<Rc<Course>>);

/// The index of all that comes with the page.
#[derive(Clone, Default)]
pub struct Index {
    fetched: Option<Fetched>,
    /// The result of the last action on the file of progress.
    outcome: Option<Result<String>>,
}

large_store!(Index);

impl Index {
    /// Returns the course, if it has been fetched.
    pub fn course(driver: &Handle) -> Option<Rc<Course>> {
        driver.get::<Self>().fetched.as_ref()?.1.clone().ok()
    }

    /// Returns the course in the page's language, and first fetches it if necessary.
    ///
    /// # Errors
    /// If it cannot be fetched. The next call tries again.
    pub async fn fetch(driver: &Handle) -> Result<Rc<Course>> {
        let (index, code) = (driver.store::<Self>(), text::language());
        if let Some((_, Ok(course))) = index.get().fetched.as_ref().filter(|it| it.0 == code) {
            return Ok(Rc::clone(course));
        }
        let english = "lessons";
        let folder = language::named(code).map_or(english, |it| it.lessons);
        let mut listing = platform::fetch_text(&format!("{folder}/index.txt")).await;
        if listing.is_err() && folder != english {
            listing = platform::fetch_text("lessons/index.txt").await;
        }
        let course = listing.map(|text| Rc::new(Course::read(&text)));
        index.reduce_mut(|it| it.fetched = Some((code, course.clone())));
        course
    }

    /// Begins to fetch the course. The map shows a failure.
    pub fn prefetch(driver: &Handle) {
        let driver = driver.clone();
        spawn_local(async move { drop(Self::fetch(&driver).await) });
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
        Kind::Level { .. } => Handover::build(&driver, entry.level(), None),
        Kind::Challenge(_) => {
            Handover::change(&driver, |it| it.of_course = Some(name));
            driver.open(Destination::ChallengeOfCourse);
        }
    }
}

/// Returns the label and the click handler of the button that leads on from an entry: to the next one of
/// its chapter, or else to the map. `leave` closes the entry.
pub fn onward(name: &str, leave: fn(&Handle), driver: &Handle) -> (String, Callback<MouseEvent>) {
    let next = Index::course(driver).and_then(|course| course.after(name).cloned());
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
