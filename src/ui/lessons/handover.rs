//! Texts on their way between the lessons, the challenges, Build, homework and the editor. This is a feature of its
//! own, so that a challenge loads no code of lessons.

use std::cell::RefCell;

use crate::ui::driver::{Access, Feature};
use ringscope_course::lessons::Origin;
use ringscope_page::address::Destination;
use ringscope_page::learn::{ASSIGN, BUILD, CHALLENGES};

pub struct Handover {
    driver: Access,
    /// The text that the editor opens with.
    pub to_edit: RefCell<Option<String>>,
    /// A file that was opened as a lesson, and is a challenge.
    pub challenge: RefCell<Option<(Origin, String)>>,
    /// The name of a challenge that the course opens.
    pub of_course: RefCell<Option<String>>,
    /// The name of a level that the course opens, or that of a file with its text.
    pub level: RefCell<Option<(String, Option<String>)>>,
    /// The name of a chapter that is to be added to the assignment.
    pub to_assign: RefCell<Option<String>>,
}

impl Feature for Handover {
    fn new(driver: Access) -> Self {
        let (to_edit, challenge, of_course, level, to_assign) = Default::default();
        Self { driver, to_edit, challenge, of_course, level, to_assign }
    }
}

impl Handover {
    /// Opens the editor with a text, or else with the user's draft.
    pub fn edit(&self, text: Option<&str>) {
        self.to_edit.replace(text.map(str::to_owned));
        self.driver.open(Destination::LessonEditor);
    }

    /// Opens the tab that creates an assignment, which adds the chapter.
    pub fn assign(&self, chapter: &str) {
        self.to_assign.replace(Some(chapter.to_owned()));
        self.driver.open(Destination::Tab(ASSIGN));
    }

    /// Opens Build, which takes the level once its code has loaded.
    pub fn build(&self, name: &str, text: Option<String>) {
        self.level.replace(Some((name.to_owned(), text)));
        self.driver.open(Destination::Tab(BUILD));
        self.driver.redraw();
    }

    /// Opens the tab of challenges, which takes the file once its code has loaded.
    pub fn play(&self, name: &str, text: &str) {
        self.challenge.replace(Some((Origin::File(name.to_owned()), text.to_owned())));
        self.driver.open(Destination::Tab(CHALLENGES));
        self.driver.redraw();
    }
}
