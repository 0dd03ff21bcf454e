//! Lessons on the page: their content, and the reader's progress.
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
