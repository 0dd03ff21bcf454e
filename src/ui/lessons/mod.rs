//! The place Learn: lessons, and their editor.

mod answering;
mod authoring;
mod claims;
mod editor;
mod endpoint;
mod fetching;
mod focus;
mod goal;
mod lesson;
mod lines;
mod list;
mod panel;
mod place;
mod preview;
mod prose;
mod question;
mod state;

use yew::prelude::*;

pub use list::open_tab;
pub use prose::markdown;
pub use state::Lessons;

use super::driver::{Feature, Handle};
use super::platform::parts::{Later, part};
use super::widgets::Draw;
use crate::base::Result;
use ringscope_page::address::Tab;
use ringscope_page::lessons::progress::Recorder;
use ringscope_page::lessons::{Origin, StoredProgress};
use std::rc::Rc;

part!(pub LESSONS: Draw = |props| html! { <panel::LessonsPanel ..props.clone() /> }, in lessons);
part!(pub EDITOR: Draw = |props| html! { <editor::LessonEditor ..props.clone() /> }, in editor);
part!(
    OPEN: fn(&Handle) -> Later<()> = |driver| Box::pin(Lessons::of(driver).open_from_address()),
    in lessons
);

/// Opens the lesson that the address names, before the page is drawn. If the code cannot be fetched,
/// the tab says so.
pub async fn enter(driver: &Handle) {
    if LESSONS.load().await.is_ok()
        && let Ok(open) = OPEN.load().await
    {
        open(driver).await;
    }
}

/// Returns the click handler of a button.
fn on(driver: &Handle, act: impl Fn(&Rc<Lessons>) + 'static) -> Callback<MouseEvent> {
    driver.on_click(move |driver| act(&Lessons::of(driver)))
}

pub struct OpenTask {
    pub origin: Origin,
    /// The tab that the task was opened from.
    pub home: Tab,
    /// Returns the student's answers, and the goals or stars that count.
    pub progress: Box<dyn Fn() -> StoredProgress>,
    pub recorder: Recorder,
    /// Receives the number of a question, and the answer.
    pub on_answer: Callback<(usize, String)>,
    /// Receives the number of a goal or star, and the run that reaches it.
    pub on_proof: Callback<(usize, Result<String>)>,
}

impl Lessons {
    pub async fn open_task(self: &Rc<Self>, task: OpenTask, text: &str) {
        let origin = task.origin.clone();
        self.put_aside();
        self.state.borrow_mut().task = Some(task);
        self.begin_lesson(origin, text).await;
        self.change(|lessons| lessons.focus = Some("lesson-title".to_owned()));
    }
}
