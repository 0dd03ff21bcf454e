//! Finds the work that is stored under a task's former name.
//!
//! Version 0.6 stored work under the address as it was typed, or under the name of a file. That work is
//! copied when a task is first opened. It is not deleted, because a pinned 0.6 on the same host still uses
//! it, and because other tasks may have had the same name.

use super::work::Work;
use crate::lessons::TaskId;
use ringscope_page::storage::TextStorage;

/// Before a former name, the key of the names to which its work was copied.
const COPIED: &str = "ringscope/copied/";
/// Before the name of an assignment, the keys of its submissions.
pub(crate) const HOMEWORK: &str = "ringscope/homework/";

/// Copies the work under a task's former name, unless that was done before. Without room, the next
/// opening tries again.
pub fn copy_work(storage: &mut dyn TextStorage, task: &TaskId) {
    let Some(former) = task.former() else { return };
    let key = [COPIED, former].concat();
    let done = storage.read(&key).unwrap_or_default();
    if done.lines().any(|it| it == task.name()) {
        return;
    }
    let renamed = |name: &str| Some([task.name(), part_of(former, name)?].concat());
    let mut work = Work::read(storage);
    work.retain(&mut |name| renamed(name).map(|new| *name = new).is_some());
    let copied = storage.keys().iter().try_for_each(|old| {
        let new = old.strip_prefix(HOMEWORK).and_then(renamed).map(|it| [HOMEWORK, &it].concat());
        let new = new.filter(|it| storage.read(it).is_none());
        new.zip(storage.read(old)).map_or(Ok(()), |(new, text)| storage.write(&new, &text))
    });
    if copied.and(work.add_tasks_to(storage)).is_ok() {
        let _ = storage.write(&key, &format!("{done}{}\n", task.name()));
    }
}

/// Lets the next opening of each task copy the work that a file of progress has under a former name.
pub(super) fn copy_again(storage: &mut dyn TextStorage, loaded: &mut Work) {
    let mut notes = storage.keys();
    notes.retain(|key| key.starts_with(COPIED));
    loaded.retain(&mut |name| {
        let affected = notes.iter().filter(|key| part_of(&key[COPIED.len()..], name).is_some());
        affected.for_each(|key| storage.remove(key));
        true
    });
}

/// Returns what follows a task's name in that of some work: nothing, `#` and the digest of another person's
/// code, or `/` and a student. None for the work on another task.
fn part_of<'a>(task: &str, name: &'a str) -> Option<&'a str> {
    name.strip_prefix(task).filter(|rest| rest.is_empty() || rest.starts_with(['#', '/']))
}
