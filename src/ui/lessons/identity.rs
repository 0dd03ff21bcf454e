//! The name under which the browser stores the work on a lesson, a challenge or a level.

use crate::ui::platform;
use ringscope_course::chapters::former::copy_work;
use ringscope_course::lessons::{LessonProgress, Origin, TaskId};

pub fn task_id(origin: &Origin, title: &str) -> TaskId {
    TaskId::of(origin, title, &platform::resolved)
}

pub fn id_of(lesson: &LessonProgress) -> TaskId {
    task_id(&lesson.origin, &lesson.lesson.title)
}

/// Returns the id of a task that is being opened. The task first gets the work under its former name.
pub fn open_task_id(origin: &Origin, title: &str) -> TaskId {
    let task = task_id(origin, title);
    if let Some(mut storage) = platform::local_storage() {
        copy_work(&mut storage, &task);
    }
    task
}
