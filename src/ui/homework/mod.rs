//! Homework in the place Learn: a student's tasks, and a lecturer's assignment and grades.

mod author;
mod exercise;
mod fields;
mod grades;
mod grading;
mod numbers;
mod outputs;
mod scorm;
mod sheet;
mod state;
mod student;
mod tasks;

use gloo::file::File;
use yew::prelude::*;

use super::driver::{Handle, Service};
use super::platform;
use super::platform::parts::part;
use super::widgets::Draw;
use ringscope_page::address::assignment_of_query;
use state::Homework;

/// Marks the root element while a student works on an assignment.
const UNDER_WAY: &str = "data-assignment";
/// The element with the assignment of a page that contains one.
const EMBEDDED: &str = "assignment";

part!(pub TASKS: Draw = |panel| html! { <tasks::Tasks ..panel.props() /> }, in homework);
part!(pub AUTHOR: Draw = |panel| html! { <author::Author ..panel.props() /> }, in homework);
part!(pub GRADES: Draw = |panel| html! { <grades::Grades ..panel.props() /> }, in homework);
part!(
    /// Opens an assignment, submissions, or both. Each file comes with its path.
    pub OPEN_HOMEWORK: fn(&Handle, Vec<(String, File)>) = |driver, files| Homework::of(driver).open_files(files),
    in homework
);

pub fn is_under_way() -> bool {
    platform::is_root_marked(UNDER_WAY)
}

/// Whether the page opens with an assignment.
pub fn is_awaited() -> bool {
    assignment_of_query(&platform::query()).is_some()
        || platform::document().get_element_by_id(EMBEDDED).is_some()
}

/// Whether the tab of grades is in front. It takes every dropped file, so that a damaged one is named there.
pub fn is_grading() -> bool {
    let has = |id| platform::document().get_element_by_id(id).is_some();
    has("choose-submissions") && !has("dialog")
}
