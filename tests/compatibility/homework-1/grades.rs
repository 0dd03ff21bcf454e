//! An assignment and submissions of format 1 keep their grades.

use std::process::Command;

use serde_json::json;

use super::{kept, own, read};

#[test]
fn a_file_and_a_link_keep_their_points() {
    let mut command = Command::new(env!("CARGO_BIN_EXE_ringscope"));
    command.args(["grade", "assignment.json", "submission.json", "link.txt", "--csv"]);
    let output = command.current_dir(kept("homework-1")).output().expect("the program starts");
    let table = String::from_utf8(output.stdout).expect("text");
    assert!(table.ends_with("\nAda,4,3,7,7,submission.json,\nBob,1,0,1,7,link.txt,\n"), "{table}");
}

/// A pattern of this lesson has a text of version 0.1, which its report no longer prints.
#[test]
fn grading_says_that_a_task_can_no_longer_be_solved() {
    let file = |kind: &str, content: serde_json::Value| {
        let (path, name) = (own(kind), format!("ringscope-{kind}"));
        let text = json!({"kind": name, "format": 1, "content": content}).to_string();
        std::fs::write(&path, text).map(|()| path).expect("the folder can be written")
    };
    let tasks = json!([{"name": "down", "text": read("lesson.md")}]);
    let assignment = file("assignment", json!({"title": "Week 1", "tasks": tasks}));
    let work = json!({"assignment": "Week 1", "student": "Ada", "score": 0, "tasks": []});
    let mut command = Command::new(env!("CARGO_BIN_EXE_ringscope"));
    command.arg("grade").args([assignment, file("submission", work)]);
    let table = String::from_utf8(command.output().expect("it starts").stdout).expect("text");
    let note = "Check the points for down yourself. The solution does not reach goal 1.";
    assert!(table.contains(note), "{table}");
}
