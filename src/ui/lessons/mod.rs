//! Lessons: the open one on a screen of its own or in the playground, and the editor.

mod answering;
mod authoring;
mod claims;
pub mod course;
mod drafts;
mod editor;
mod endpoint;
mod fetching;
mod focus;
mod foot;
mod goal;
mod head;
mod identity;
mod lesson;
mod lines;
mod list;
mod panel;
mod picture;
mod place;
mod preview;
mod prose;
mod question;
mod state;

use yew::prelude::*;

pub use identity::open_task_id;
pub use list::open_tab;
pub use prose::markdown;
pub use state::Lessons;

use super::driver::{Handle, Service};
use super::platform::parts::part;
use super::widgets::frame::{Enter, Frame};
use super::widgets::{Draw, Fill, PanelContext, Slot};
use crate::base::Result;
use ringscope_course::lessons::progress::{Recorder, needs_playground};
use ringscope_course::lessons::{Origin, StoredProgress};
use ringscope_page::address::{Activity, Tab};
use std::rc::Rc;

pub static FRAME: Frame = Frame {
    activity: Activity::Lesson,
    tab: ringscope_page::learn::LESSONS,
    panel: &LESSONS,
    slots: &SLOTS,
    opening: &OPEN,
};

part!(pub LESSONS: Draw = |panel| html! { <panel::LessonsPanel ..panel.props() /> }, in lessons);
part!(pub EDITOR: Draw = |panel| html! { <editor::LessonEditor ..panel.props() /> }, in editor);
part!(OPEN: Enter = |driver| Box::pin(Lessons::of(driver).open_from_address()), in lessons);

part!(CHOOSE: fn(&Handle, &str) = |driver, name| Lessons::of(driver).choose_lesson(name), in lessons);
part!(SLOTS: Fill = fill, in lessons);

/// Opens a bundled lesson.
///
/// # Errors
/// If its code cannot be fetched.
pub async fn open_by_name(driver: &Handle, name: &str) -> Result<()> {
    CHOOSE.load().await.map(|choose| choose(driver, name))
}

fn fill(slot: Slot, panel: &PanelContext) -> Html {
    Lessons::of(&panel.driver).state(|lessons| {
        let Some(open) = &lessons.open else { return Html::default() };
        match slot {
            Slot::Header => head::header(lessons, open, &panel.driver),
            Slot::Menu => head::menu(lessons, open, &panel.driver),
            Slot::Moves(room) => picture::node_menu(lessons, open, room, panel),
            Slot::Board => picture::view(open, panel),
            Slot::Strip => picture::swap_button(open, panel),
            Slot::Drawer => lesson::reminder(open, &panel.driver),
        }
    })
}

/// Returns the click handler of a button.
fn on(driver: &Handle, act: impl Fn(&Rc<Lessons>) + 'static) -> Callback<MouseEvent> {
    driver.on_click(move |driver| act(&Lessons::of(driver)))
}

#[derive(Clone)]
pub struct OpenTask {
    pub origin: Origin,
    /// The tab that the task was opened from.
    pub home: Tab,
    /// Returns the student's answers, and the goals or stars that count.
    pub progress: Rc<dyn Fn() -> StoredProgress>,
    pub recorder: Recorder,
    /// Whether a course system shows it before the attempt.
    pub is_preview: bool,
    /// Receives the number of a question, and the answer.
    pub on_answer: Callback<(usize, String)>,
    /// Receives the number of a goal or star, and the run that reaches it.
    pub on_proof: Callback<(usize, Result<String>)>,
}

impl Lessons {
    pub async fn open_task(self: &Rc<Self>, task: OpenTask, text: &str) {
        let origin = task.origin.clone();
        self.put_aside();
        self.change(|lessons| lessons.task = Some(task));
        self.begin_lesson(origin, text).await;
        self.change(|lessons| {
            // The assignment keeps answers and goals, which tell the step.
            if let Some(open) = lessons.open.as_mut().filter(|it| !needs_playground(&it.lesson)) {
                open.skip_finished_steps(&mut self.driver.session_mut());
            }
            lessons.focus = Some("lesson-title".to_owned());
        });
    }
}
