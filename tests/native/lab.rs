//! `ringscope check` and `ringscope find`: their exit codes, and what they print.

use std::fmt::Write as _;
use std::path::Path;

use super::program::run;

/// Writes a temporary file with this content, and returns its path.
fn file(name: &str, content: &str) -> String {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, content).expect("the folder can be written");
    path.to_str().expect("a path in UTF-8").to_owned()
}

/// A log in which one client writes 1 and then 2, and another one reads afterwards.
fn history(read: u8) -> String {
    let mut log = String::new();
    for (process, call, result) in [
        (0, "write 1", "write 1"),
        (0, "write 2", "write 2"),
        (1, "read nil", &*format!("read {read}")),
    ] {
        writeln!(log, "{process} :invoke :{call}\n{process} :ok :{result}")
            .expect("memory suffices");
    }
    log
}

#[test]
fn the_exit_code_of_check_is_its_verdict() {
    let fresh = file("fresh.log", &history(2));
    let stale = file("stale.log", &history(1));
    let (code, output, complaint) = run(&["check", &fresh]);
    assert_eq!((code, &*complaint), (0, ""));
    assert!(output.ends_with("linearizable (3 operations, 1 key)\n"), "{output}");
    let (code, output, _) = run(&["check", &stale]);
    assert_eq!(code, 1);
    assert!(output.contains("returned the old value after the write in line 3"), "{output}");

    let unclear = file("unclear.log", "notes about a test\n");
    let (code, output, complaint) = run(&["check", &unclear]);
    assert_eq!((code, &*output), (2, ""));
    assert!(complaint.contains("line 1: there is no operation"), "{complaint}");
    let (code, _, complaint) = run(&["check", "no/such/file"]);
    assert_eq!(code, 2);
    assert!(complaint.contains("no/such/file: it cannot be read"), "{complaint}");

    // Of several files, the worst decides.
    assert_eq!(run(&["check", &fresh, &stale]).0, 1);
    let (code, output, _) = run(&["check", &stale, &unclear, &fresh, "--json"]);
    assert_eq!((code, output.lines().count()), (2, 3), "{output}");
}

#[test]
fn check_draws_a_contradiction() {
    let (stale, picture) = (file("drawn.log", &history(1)), file("drawn.svg", ""));
    assert_eq!(run(&["check", &stale, "--svg", &picture]).0, 1);
    let svg = std::fs::read_to_string(&picture).expect("it was written");
    assert!(svg.starts_with("<svg") && svg.contains("line 5 · process 1 · read 1"), "{svg}");
    assert!(svg.contains("returned the old value after the write in line 3"), "{svg}");
    let (code, _, complaint) = run(&["check", &stale, &stale, "--svg", &picture]);
    assert!(code == 2 && complaint.contains("--svg draws one history"), "{complaint}");
}

#[test]
fn a_history_without_a_verdict_in_time_is_undecided() {
    let mut log = String::new();
    for value in 0..20_000 {
        let process = value % 5;
        writeln!(log, "{process} :invoke :write {value}\n{process} :ok :write {value}")
            .expect("memory suffices");
    }
    let long = file("long.log", &log);
    let (code, output, _) = run(&["check", &long, "--timeout", "0"]);
    assert_eq!(code, 2, "{output}");
    assert!(
        output.contains("undecided") && output.contains("--timeout sets the limit"),
        "{output}"
    );
    assert_eq!(run(&["check", &long]).0, 0);
}

#[test]
fn a_found_run_can_be_run() {
    let (code, output, complaint) = run(&["find", "lost-update", "--seeds", "0..50"]);
    assert_eq!((code, &*complaint), (0, ""));
    assert!(output.starts_with("# #1  "), "{output}");
    assert!(output.contains("# To prevent it, write on the condition"), "{output}");
    let (code, printed, complaint) = run(&["run", &file("lost-update", &output)]);
    assert_eq!((code, &*complaint), (0, ""));
    assert!(printed.contains("written as"), "{printed}");
}

#[test]
fn a_search_without_a_result_reports_what_was_tried() {
    let (code, output, _) = run(&["find", "stale-read", "nodes=3", "--seeds", "5..15"]);
    assert_eq!(code, 1);
    let tried = "Not found: a stale read, in 10 runs without faults and 10 runs with faults of\ncluster nodes=3";
    assert!(output.starts_with(tried), "{output}");
    assert!(output.ends_with("It can happen with r=1 w=1\n"), "{output}");
    assert!(output.contains("These settings guarantee"), "{output}");
    let (_, output, _) = run(&[
        "find",
        "older-read",
        "--moves",
        "Pause,clock",
        "--max-moves",
        "1",
        "--seeds",
        "0..50",
    ]);
    assert!(output.contains("up to 1 move: pause, clock.\nAnother "), "{output}");
    assert!(output.contains("These settings give no guarantee"), "{output}");
    for wrong in [["--moves", "flood"], ["--delay", "0ms"], ["--delay", "1m"]] {
        assert_eq!(run(&["find", "stale-read", wrong[0], wrong[1]]).0, 2, "{wrong:?}");
    }
    let (code, _, complaint) = run(&["find", "stale-read", "r=9"]);
    assert_eq!(code, 2);
    assert!(complaint.contains("lower R"), "{complaint}");
}

#[test]
fn a_challenge_without_a_solution_gets_one_from_its_check() {
    let text = include_str!("../../lessons/challenges/yesterdays-news.md");
    let (code, output, _) =
        run(&["lesson", &file("challenge", &text.replace("2 delay write A C", ""))]);
    assert_eq!(code, 1);
    assert!(
        output.contains("WRONG the solution does not win, but this does: 2 delay write A C"),
        "{output}"
    );
    assert!(output.contains("ok    Write to all replicas (W = 3): requests fail"), "{output}");
}
