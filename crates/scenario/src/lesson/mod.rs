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
//! ```exercise                                       an exercise of Practice, in a step of its own
//! quorums n=3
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
//! | `options` | the revision, the names of clients, and the picture |
//! | `variation` | values that differ from student to student |
//! | `question` | the kinds of questions, and their right answers |
//! | `pattern`, `gaps` | patterns that recognise the events of goals |
//! | `watch` | tracks which goals the reader has reached |
//! | `rehearsal` | runs a lesson automatically, as its test |
//! | `diagnosis` | explains to an author why a goal is not reached |
//!
//! Must not depend on: the page, the file system.

mod diagnosis;
mod format;
mod gaps;
mod options;
mod pattern;
mod pieces;
mod question;
mod rehearsal;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod variation;
mod watch;

pub use format::{Block, Lesson};
pub use pattern::{Pattern, event_pattern};
pub use pieces::Mistake;
pub use question::Question;
pub use rehearsal::{Rehearsal, rehearse};
pub use watch::{Standing, Watch};

// For the page, and for challenges, whose files have the same form.
#[doc(hidden)]
pub use {
    options::Options, pieces::Numbered, pieces::pieces, question::Expected, variation::Values,
    variation::Variation, variation::varied,
};

use crate::report::report;
use gaps::Bound;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::travel::History;
use ringscope_syntax::Line;
use std::ops::Range;

/// Commands that run together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Button {
    /// The label; of a turn, the instruction.
    pub words: String,
    /// The indexes of its commands in their block. Never empty.
    pub lines: Range<usize>,
    /// Whether the reader is to give the first command in the picture. The others follow by
    /// themselves.
    pub is_turn: bool,
    /// Other commands that count as that first one.
    pub alternatives: Vec<Pattern>,
}

impl Button {
    /// Whether a command of the reader is one of the alternatives.
    pub fn accepts(&self, command: &str) -> bool {
        self.alternatives.iter().any(|it| it.matches(command, &Bound::new()).is_some())
    }
}

/// A goal that the reader is to reach.
#[derive(Clone, Debug, Default)]
pub struct Goal {
    /// Number of the line at which it begins.
    pub line: usize,
    /// The goal in words.
    pub words: String,
    /// Events that must happen, in this order.
    pub sights: Vec<ExpectedEvent>,
    /// Conditions that must hold after them.
    pub conditions: Vec<Condition>,
    /// Events that make the goal unreachable.
    pub spoilers: Vec<ExpectedEvent>,
    /// Explanation that is shown when the goal is reached. `{name}` refers to an event.
    pub because: String,
    /// Explanation that is shown when the goal has been spoiled.
    pub instead: String,
}

/// An event, recognised by its fields or by its text in the trace.
#[derive(Clone, Debug)]
pub struct ExpectedEvent {
    /// Number of its line.
    pub line: usize,
    /// Name of the event in the explanations.
    pub name: String,
    pub pattern: Pattern,
}

/// A condition on a report about the cluster.
#[derive(Clone, Debug)]
pub struct Condition {
    /// Number of its line.
    pub line: usize,
    pub look: Line,
    pub pattern: Pattern,
    /// Whether the report must contain a line that matches, or must not.
    pub wanted: bool,
}

impl Condition {
    /// Whether the condition holds at the cursor. It does not if the report is impossible.
    pub fn holds(&self, history: &History, bound: &gaps::Bound) -> bool {
        let Ok(Some(printed)) = report(history, &self.look) else { return false };
        printed.lines().any(|line| self.pattern.matches(line, bound).is_some()) == self.wanted
    }
}

/// The content of a `view` block.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepView {
    /// The index of the block after it. The view is for that block's step.
    pub block: usize,
    /// One of [`StepView::NAMES`].
    pub name: String,
    /// The table and the key of the item that the step selects.
    pub item: Option<(String, String)>,
    /// Texts in the view, once the step's commands have run.
    pub shows: Vec<Pattern>,
    /// Texts on the ring or in the status, at the same time.
    pub ring: Vec<Pattern>,
    /// N, R and W of a diagram of two quorums, which takes the place of the ring and the view.
    pub overlap: Option<[u8; 3]>,
}

impl StepView {
    /// The names of the page's views.
    pub const NAMES: [&str; 16] = [
        "request",
        "item",
        "movement",
        "load",
        "index",
        "history",
        "merkle",
        "versions",
        "consensus",
        "transaction",
        "regions",
        "gossip",
        "log",
        "traffic",
        "keys",
        "events",
    ];

    /// Parses what follows the word `view`, such as `item Airports/SEA`.
    fn parse(block: usize, text: &str) -> Result<Self> {
        let (name, item) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
        let name = name.to_lowercase();
        if !Self::NAMES.contains(&name.as_str()) {
            let names = Self::NAMES.join(", ");
            return Err(Error::invalid(format!("unknown view {name:?}: choose one of {names}")));
        }
        let item = match item.trim().split_once('/') {
            Some((table, key)) => Some((table.to_owned(), key.to_owned())),
            None if item.is_empty() => None,
            None => {
                return Err(Error::invalid("name the item with its table, such as Airports/SEA"));
            }
        };
        Ok(Self { block, name, item, ..Self::default() })
    }

    /// Parses what follows `overlap:`, such as `n=5 r=4 w=2`.
    fn quorums(text: &str) -> Result<[u8; 3]> {
        let text = text.to_ascii_lowercase().replace(" = ", "=").replace(',', " ");
        let number =
            |name| text.split_whitespace().find_map(|it| it.strip_prefix(name)?.parse().ok());
        match ["n=", "r=", "w="].map(number) {
            [Some(n @ 2..=9), Some(r @ 1..), Some(w @ 1..)] if r.max(w) <= n => Ok([n, r, w]),
            _ => Err(Error::invalid(
                "give n from 2 to 9, and r and w from 1 to n, as in: n=5 r=4 w=2",
            )),
        }
    }
}
