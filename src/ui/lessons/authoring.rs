//! The lesson editor, the check of imported lessons, and what a lesson highlights on the ring.

use std::rc::Rc;

use super::state::Lessons;
use crate::lab::challenge::File;
use crate::lesson::Lesson;
use crate::scenario;
use crate::ui::platform;
use crate::ui::platform::parts::part;
use crate::ui::widgets::{Handover, draft};
use ringscope_course::lessons::origin::DRAFT;
use ringscope_course::lessons::prose::RingPlace;
use ringscope_course::lessons::{Check, LessonProgress, Origin};
use ringscope_page::address::Destination;
use ringscope_page::learn;
use ringscope_page::session::Action;
use ringscope_page::session::selection::Selection;

part!(CHECK: fn(&Lesson) -> Check = Check::of, in editor);

/// The id of the field with the draft.
pub(super) const EDITOR: &str = "lesson-text";
/// Storage key of the draft.
pub(super) const DRAFT_KEY: &str = "ringscope/lesson-draft";

impl Lessons {
    /// Opens the editor with the text of the lesson opened last, or with the user's draft.
    pub fn write_lesson(self: &Rc<Self>, is_opened: bool) {
        let text = self.state(|lessons| lessons.text.clone().filter(|_| is_opened));
        Handover::edit(&self.driver, text.as_deref());
    }

    /// Returns the reader's draft, if there is one.
    pub fn draft(&self) -> Option<String> {
        draft::read(DRAFT_KEY)
    }

    /// Opens a draft as its readers will see it.
    pub fn try_lesson(self: &Rc<Self>, text: &str) {
        if File::is_in(text) {
            return Handover::play(&self.driver, DRAFT, text);
        }
        let (this, text) = (Rc::clone(self), text.to_owned());
        wasm_bindgen_futures::spawn_local(async move {
            this.begin_lesson(Origin::File(DRAFT.to_owned()), &text).await;
            this.driver.open(Destination::Tab(learn::LESSONS));
            // Once the dialog has closed, since the page behind it cannot take the focus.
            platform::breathe().await;
            this.change(|lessons| lessons.focus = Some("lesson-title".to_owned()));
        });
    }

    /// Highlights on the ring the node or replica that a lesson refers to.
    pub fn show_spot(self: &Rc<Self>, spot: &RingPlace) {
        let node = match spot {
            RingPlace::Node(node) => Some(*node),
            RingPlace::Replica { number, table, key } => {
                let key = scenario::item_key(self.driver.session().world(), table, key);
                key.ok().and_then(|key| {
                    self.driver.perform(Action::Focus(key.clone()));
                    let session = self.driver.session();
                    session.world().owners(&key).get(number - 1).copied()
                })
            }
        };
        if node.is_some() {
            self.driver.perform(Action::Select(node.map(Selection::Node)));
        }
    }

    /// Runs the solution of a lesson and reports its errors. Runs after the lesson is on screen,
    /// since this can take long.
    pub(super) fn check_solution(self: &Rc<Self>, lesson: &Rc<Lesson>) {
        let (this, lesson) = (Rc::clone(self), Rc::clone(lesson));
        wasm_bindgen_futures::spawn_local(async move {
            platform::pause(0).await;
            // Without the code of the check, the lesson can still be read.
            let Ok(check) = CHECK.load().await else { return };
            let flaw = check(&lesson).problem();
            let is_open = |open: &LessonProgress| Rc::ptr_eq(&open.lesson, &lesson);
            if flaw.is_some() && this.state(|lessons| lessons.open.as_ref().is_some_and(is_open)) {
                this.change(|lessons| lessons.flaw = flaw);
            }
        });
    }
}
