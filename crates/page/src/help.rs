//! The section of the manual that explains each screen: the name of a file in `docs`, and an anchor.

use crate::address::Tab;

pub const CONTENTS: &str = "index";
pub const FIGURES: &str = "embed#figures";
pub const GRADING: &str = "homework#grading";
pub const IMPORTING: &str = "files#supported-files";
pub const OWN_RING: &str = "for-lecturers#your-own-ring";
pub const SHARING: &str = "embed#share";
pub const TEACHING: &str = "for-lecturers";
pub const WRITING: &str = "lessons#format";

pub fn of_tab(tab: Option<Tab>) -> &'static str {
    match tab.map_or("", |it| it.id) {
        "course" | "lessons" => "page#the-course",
        "challenges" => "challenges#rules",
        "build" => "build#in-the-page",
        "practice" => "practice",
        "homework" => "homework#submissions",
        "assign" => "homework#assignments",
        "grade" => GRADING,
        "item" | "indexes" | "code" => "page#data",
        "backups" => "page#backups",
        "snapshots" => "page#snapshots",
        "nodes" => "page#nodes-and-faults",
        "workload" | "results" => "page#traffic",
        "faults" => "model#faults",
        "settings" => "model#guarantees",
        "compare" => "lab#comparisons",
        "find" => "lab#anomalies",
        "events" | "branches" => "page#history",
        _ => "page#the-ring",
    }
}

/// Returns the address of a section, relative to the page. The page in one file shows it by `www/single.js`.
pub fn address(section: &str, is_one_file: bool) -> String {
    let (name, anchor) = section.split_at(section.find('#').unwrap_or(section.len()));
    match is_one_file {
        true => format!("?manual={section}"),
        false => format!("manual/{name}.html{anchor}"),
    }
}
