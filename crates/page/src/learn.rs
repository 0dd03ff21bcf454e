//! The place Learn, and its tabs. The crate `ringscope-course` has their contents.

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
    tabs: &[LESSONS, CHALLENGES, HOMEWORK, ASSIGN, GRADE, COURSE, BUILD, PRACTICE],
};
