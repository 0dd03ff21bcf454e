//! Where an assignment has come from, and so under which name a browser stores the work on it.

use super::{Assignment, Content};
use crate::chapters::former::{HOMEWORK, copy_work};
use crate::lessons::TaskId;
use ringscope_engine::base::{Digest, joined};
use ringscope_page::storage::TextStorage;

/// Before the digest of an assignment's titles, the key of the name under which it was last opened.
const LAST_HOME: &str = "ringscope/homework-home/";

pub enum Home<'a> {
    /// The resolved address of the assignment's file. The work stays when tasks are added or corrected. Under
    /// another title it is another assignment, because lecturers reuse an address in the next week.
    Address(&'a str),
    /// The same for the address of a page that contains the assignment. A course system gives each upload a
    /// new address, so the work also follows an assignment that has moved with all its titles.
    Page(&'a str),
    /// A file is known by its title, and by the names and titles of its tasks.
    File,
}

impl Assignment {
    /// Returns the assignment's name in the storage, and copies the work from its former name.
    pub fn open_in(&self, storage: &mut dyn TextStorage, home: &Home) -> TaskId {
        let digest = |text: &str| Digest::of(format!("{}\n{text}", self.title).as_bytes()).short();
        let titles = self.tasks.iter().map(|task| {
            // The title of an exercise depends on the language.
            let content = task.pool.is_none().then(|| Content::parse(&task.text).ok()).flatten();
            format!("{} {}", task.name, content.as_ref().map_or("", Content::title))
        });
        let titles = digest(&joined(titles, "\n"));
        let task = match *home {
            Home::Address(address) => TaskId::new(digest(address), self.id()),
            Home::File => TaskId::new(titles, self.id()),
            Home::Page(address) => {
                let (name, key) = (digest(address), [LAST_HOME, &titles].concat());
                let former = storage.read(&key).unwrap_or_else(|| self.id());
                // Without room for this, the work is not stored either, and the student is told.
                let _ = storage.write(&key, &name);
                TaskId::new(name, former)
            }
        };
        copy_work(storage, &task);
        task
    }
}

/// The storage key of a student's work. With an empty name, the key of the last student's name.
pub fn storage_key(assignment: &TaskId, student: &str) -> String {
    format!("{HOMEWORK}{}/{student}", assignment.name())
}
