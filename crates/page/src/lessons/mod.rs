//! The place Learn. Lessons on the page: their content, and the reader's progress.
//!
//! ```text
//!   ?lesson=…, a card, a file ──▶ Origin ──text──▶ Lesson ──▶ LessonView      content for display
//!                                                    └──────▶ LessonProgress  commands, answers, goals
//!                                                                ├─ commands, in order ──▶ PageSession
//!                                                                └─ StoredProgress ──▶ storage
//! ```
//!
//! | module | contents |
//! |---|---|
//! | [`index`] | the lines of the list of all that comes with the page |
//! | [`origin`] | the source of a lesson, and errors in opening it |
//! | [`TaskId`] | the name under which the work on any task is stored |
//! | [`prose`], [`formula`], `links` | Markdown as a tree, its formulas, and its addresses |
//! | [`glossary`] | the meanings of terms |
//! | [`view`] | a lesson as the page shows it |
//! | [`progress`] | the reader's progress in an open lesson |
//! | [`stored`] | the progress that is stored |
//! | [`draft`], `slips` | a lesson in the editor, and warnings for its author |
//!
//! A lesson may come from an untrusted source. Its text never becomes HTML or script, its links
//! lead only to web addresses, and its commands change only the simulated cluster.
//!
//! Must not depend on: DOM elements, storage, the network.

pub mod draft;
pub mod formula;
pub mod glossary;
mod identity;
pub mod index;
mod links;
pub mod origin;
pub mod progress;
pub mod prose;
mod slips;
pub mod stored;
pub mod view;

pub use draft::{Check, Draft};
pub use identity::TaskId;
pub use index::Listed;
pub use origin::{LessonError, Origin};
pub use progress::{GoalNews, LessonProgress, LineState, SavedPlace, Shown, TryLine};
pub use slips::slips;
pub use stored::StoredProgress;
pub use view::{LessonView, Part};

use crate::address::{Panel, Place, Tab};
use crate::later;

pub const LESSONS: Tab = Tab::new("lessons", later!("Lessons"), &[Panel::Lessons]);
/// The course on a screen of its own. Without an open lesson, [`LESSONS`] has it beside the ring.
pub const COURSE: Tab = Tab::new("course", later!("Course"), &[Panel::Lessons]);
/// The tabs lead to each other by links: a lesson needs the room of a row of tabs.
pub const CHALLENGES: Tab = Tab::new("challenges", later!("Challenges"), &[Panel::Lessons]);
pub const BUILD: Tab = Tab::new("build", later!("Build"), &[Panel::Lessons]);
pub const PRACTICE: Tab = Tab::new("practice", later!("Practice"), &[Panel::Lessons]);
pub const HOMEWORK: Tab = Tab::new("homework", later!("Homework"), &[Panel::Lessons]);
pub const ASSIGN: Tab = Tab::new("assign", later!("Create an assignment"), &[Panel::Lessons]);
pub const GRADE: Tab = Tab::new("grade", later!("Grade submissions"), &[Panel::Lessons]).wide();

pub const PLACE: Place = Place {
    id: "learn",
    label: later!("Learn"),
    icon: "M2.5 7L10 3.5 17.5 7 10 10.5zM5.5 8.8V13c2 2 7 2 9 0V8.8",
    tabs: &[LESSONS, CHALLENGES, HOMEWORK, ASSIGN, GRADE, COURSE, BUILD, PRACTICE],
};
