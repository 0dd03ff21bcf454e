//! Lessons: the reader predicts a result, runs commands, and tries to reach goals. A lesson is a
//! text file.
//!
//! ````text
//! # Replication                                     the title
//! Source: Dynamo (SOSP 2007), section 4.3           where it is explained at length
//!
//! Prose in CommonMark, with tables and formulas. ## begins a section. HTML stays text.
//!
//! ```setup                                          lines that are carried out before the reader begins
//! cluster nodes=5 n=3 r=2 w=2 seed=7
//! table Airports iata
//! ```
//!
//! ```predict                                        a question, and its answers: (x) is the right one
//! One of three replicas is down. What happens to a write with W=3?
//! ( ) It waits for the replica.
//! reply: It has a timeout.                          shown if the reader chooses that answer
//! (x) It fails.
//! why: All three must vote, and one cannot.         shown after the reader has answered
//! ```
//!
//! ```view item Airports/SEA                         the view of the step that follows, and its item
//! ```
//!
//! ```try                                            lines that the reader may carry out by a click
//! turn: Click C, then Crash.                        the reader gives the next line in the picture
//! crash C
//! button: Write with W = 3                          a button in words, for the lines below it
//! put Airports SEA '{}' w=3
//! ```
//!
//! ```goal                                           a goal, and how it is checked
//! A write with W=3 fails while an owner is down.
//! see asked => type=asked request={r} w=3           events in this order: by their fields,
//! see failed => {r} client: failed: *               or as the trace prints them
//! hold nodes => C down*                             this report must have such a line
//! lack hints => *SEA*                               and this one must have no such line
//! spoil lost => type=crashed                        an event after which it cannot be reached
//! because: Two votes are not three: {failed}        shown when reached, with a link to the event
//! instead: {lost} came first.                       shown when spoiled
//! ```
//!
//! ```solution                                       lines that reach every goal: the lesson's own test
//! crash C
//! put Airports SEA '{}' w=3
//! ```
//! ````
//!
//! In a pattern, `*` matches any text, and `{name}` a word, which must be the same wherever the
//! name occurs in the goal. A goal is reached as soon as its events have happened and its
//! conditions hold. Only events on the reader's branch, and before the cursor, count.
//!
//! A lesson in another language is a file of the same name in a folder such as `lessons/de`. Only
//! its texts differ, so the repository has only these: the page's build adds the rest.
//!
//! | file | what it does |
//! |---|---|
//! | `pieces`, `format` | parse a [`Lesson`], or report its mistakes line by line |
//! | `variation` | values that differ from student to student |
//! | `question` | the kinds of questions, and their right answers |
//! | `button`, `view` | the buttons and the view of a step |
//! | `goal`, `pattern`, `gaps` | goals, and patterns that recognise events |
//! | `former` | former texts of events and reports, which older lessons contain |
//! | `watch` | tracks which goals the reader has reached |
//! | `rehearsal` | runs a lesson automatically, as its test |
//!
//! Must not depend on: the page, the file system.

mod button;
mod format;
mod former;
mod gaps;
mod goal;
mod pattern;
mod pieces;
mod question;
mod rehearsal;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod variation;
mod view;
mod watch;

pub use button::Button;
pub use format::{Block, Lesson};
pub use goal::{Condition, ExpectedEvent, Goal};
pub use pattern::{Pattern, event_pattern};
pub use pieces::Mistake;
pub use question::Question;
pub use rehearsal::{Rehearsal, rehearse};
pub use view::StepView;
pub use watch::{Standing, Watch};

// For the page, and for challenges, whose files have the same form.
#[doc(hidden)]
pub use {pieces::Numbered, pieces::pieces, question::Expected, variation::varied};

#[doc(hidden)]
pub use crate::compat::lesson::*;
