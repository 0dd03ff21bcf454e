//! An assignment with each kind of exercise, and a submission for it, keep their grades.

use std::process::Command;

use super::kept;

#[test]
fn the_tries_at_each_kind_keep_their_points() {
    let mut command = Command::new(env!("CARGO_BIN_EXE_ringscope"));
    command.args(["grade", "assignment.json", "submission.json", "--csv"]);
    let output = command.current_dir(kept("homework-2")).output().expect("the program starts");
    let table = String::from_utf8(output.stdout).expect("text");
    assert!(table.ends_with("\nAda,2,4,4,4,4,4,4,4,4,4,4,4,46,48,submission.json,\n"), "{table}");
}
