//! Texts on their way between the lessons, the challenges, Build, Practice, homework and the editor. This is
//! a store of its own, so that a challenge loads no code of lessons.

use yewdux::Store;

use crate::ui::driver::Handle;
use ringscope_course::lessons::Origin;
use ringscope_page::address::Destination;
use ringscope_page::learn::{ASSIGN, BUILD, CHALLENGES};

#[derive(Clone, Default, PartialEq, Store)]
pub struct Handover {
    /// The text that the editor opens with.
    pub to_edit: Option<String>,
    /// A file that was opened as a lesson, and is a challenge.
    pub challenge: Option<(Origin, String)>,
    /// The name of a challenge that the course opens.
    pub of_course: Option<String>,
    /// The name of a level that the course opens, or that of a file with its text.
    pub level: Option<(String, Option<String>)>,
    /// The name of a chapter that is to be added to the assignment.
    pub chapter: Option<String>,
    /// The line of an exercise that is to be added to it.
    pub exercise: Option<String>,
}

impl Handover {
    /// Changes what is on its way, or takes it.
    pub fn change<T>(driver: &Handle, change: impl FnOnce(&mut Self) -> T) -> T {
        driver.store().reduce_mut(change)
    }

    /// Opens the editor with a text, or else with the user's draft.
    pub fn edit(driver: &Handle, text: Option<&str>) {
        Self::change(driver, |it| it.to_edit = text.map(str::to_owned));
        driver.open(Destination::LessonEditor);
    }

    /// Opens the tab that creates an assignment, which adds the chapter.
    pub fn assign(driver: &Handle, chapter: &str) {
        Self::change(driver, |it| it.chapter = Some(chapter.to_owned()));
        driver.open(Destination::Tab(ASSIGN));
    }

    /// Opens Build, which takes the level once its code has loaded.
    pub fn build(driver: &Handle, name: &str, text: Option<String>) {
        Self::change(driver, |it| it.level = Some((name.to_owned(), text)));
        driver.open(Destination::Tab(BUILD));
    }

    /// Opens the tab of challenges, which takes the file once its code has loaded.
    pub fn play(driver: &Handle, name: &str, text: &str) {
        let file = (Origin::File(name.to_owned()), text.to_owned());
        Self::change(driver, |it| it.challenge = Some(file));
        driver.open(Destination::Tab(CHALLENGES));
    }
}
