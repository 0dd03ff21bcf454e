//! Homework: assignments, the submissions of students, and their grades. The command line uses this too.
//!
//! ```text
//!   lessons, challenges ──▶ Assignment ──▶ a file, a page, or a SCORM package
//!   exercises ──▶ Pool ──────▶ │ └───────▶ a handout: paper, or a question bank
//!                              ▼ with a student's values
//!                           Content ───▶ Submission: answers, tries, and a proof for each goal and star
//!                              └────────────┴──▶ Grader ──▶ Gradebook ──▶ a table, CSV, or a course system's Sheet
//! ```
//!
//! A proof has only the student's own commands, moves or code. The cluster that they run on comes from the
//! assignment, so a submission cannot change it. The student's page counts points with the same grader.
//!
//! Must not depend on: DOM elements, the network.

mod assignment;
mod attacks;
mod content;
mod copies;
mod course;
pub mod download;
mod draft;
mod draw;
mod equal_work;
mod gradebook;
mod grader;
pub mod handout;
mod home;
mod images;
mod merge;
mod names;
pub mod package;
pub mod pool;
mod sender;
mod sheet;
mod student;
mod submission;
#[cfg(test)]
mod tests;
mod tries;
mod turn;
mod variant;

pub use assignment::{Assignment, Task};
pub use attacks::{Attacks, DueAttack};
pub use content::{Code, Content, Point, code_in, proof_of_code, proof_of_fix, proof_of_run};
pub use course::{Api, CourseSystem};
pub use gradebook::{FrequentMistake, Gradebook, Refusal, Row, WrongAnswer};
pub use grader::{Grader, Mark, MarkedPoint, Marks, score};
pub use home::{Home, storage_key};
pub use images::image_type;
pub use pool::Pool;
pub use sender::Sender;
pub use sheet::{Filled, Sheet};
pub use student::{LevelStart, MarkedTask, Student, points};
pub use submission::{Submission, Work};
pub use tries::{MOST_TRIES, MarkedTry, Record, Try};
pub use turn::Turn;

use ringscope_engine::base::{Error, Result, named};
use ringscope_page::text;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

/// The largest file in bytes. That is room for a page with its assignment.
pub const LARGEST: u64 = 32 << 20;
/// The format of assignments and submissions. Format 1 is the same without exercises.
const FORMAT: u32 = 2;
/// Stands before the submission in a link.
const IN_LINK: &str = "#submission=";

named! {
    Kind:
    Assignment = "ringscope-assignment",
    Submission = "ringscope-submission"
}

#[derive(Serialize, Deserialize)]
struct File<T> {
    kind: String,
    format: u32,
    content: T,
}

impl Kind {
    /// Recognises a file by its text, or by the start of that.
    pub fn of(text: &str) -> Option<Self> {
        let is_named = |kind: &Self| text.contains(&format!("\"{}\"", kind.name()));
        let named = Self::ALL.into_iter().find(is_named);
        // With the header of zlib, since the items of a table can have links of other sites.
        named.or(text.contains(&format!("{IN_LINK}eN")).then_some(Self::Submission))
    }

    fn write(self, content: &impl Serialize) -> String {
        let file = File { kind: self.name().to_owned(), format: FORMAT, content };
        serde_json::to_string(&file).expect("all keys are names")
    }

    fn read<T: DeserializeOwned>(self, text: &str) -> Result<T> {
        if Self::of(text) != Some(self) {
            return Err(Error::invalid(match self {
                Self::Assignment => text!("this is not an assignment"),
                Self::Submission => text!("this is not a submission"),
            }));
        }
        let file: File<&serde_json::value::RawValue> =
            serde_json::from_str(text).map_err(|_| damaged())?;
        if file.format > FORMAT {
            return Err(Error::invalid(text!("this needs a newer version of Ringscope")));
        }
        serde_json::from_str(file.content.get()).map_err(|_| damaged())
    }
}

fn damaged() -> Error {
    Error::invalid(text!("this is incomplete or damaged"))
}

/// The error for a file above [`LARGEST`].
pub fn too_large() -> Error {
    Error::refused(text!("a file can have up to 32 MB"))
}
