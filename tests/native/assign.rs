//! `ringscope assign` with exercises.

use std::path::Path;

use super::program::run;

fn own(name: &str) -> String {
    format!("{}/assign-{name}", env!("CARGO_TARGET_TMPDIR"))
}

#[test]
fn one_call_writes_paper_and_a_bank_and_names_too_few_variants() {
    let (paper, bank) = (own("exam.html"), own("bank.xml"));
    let list = ["assign", "--exercise", "clocks", "--exercise", "quorums n=3 r=1 w=2"];
    let (code, _, warnings) =
        run(&[&list[..], &["--variants", "4", "--paper", &paper, "--moodle", &bank]].concat());
    assert_eq!((code, &*warnings), (0, "warning: quorums is the same in all variants.\n"));
    let count = |file, text| std::fs::read_to_string(file).unwrap().matches(text).count();
    assert_eq!((count(&paper, "<section>"), count(&bank, r#"type="cloze""#)), (16, 5));
}

#[test]
fn a_lesson_cannot_go_on_paper() {
    let (lesson, paper) = ("tests/compatibility/homework-1/quorum.md", own("lesson.html"));
    let (code, _, error) = run(&["assign", lesson, "--exercise", "clocks", "--paper", &paper]);
    assert!(
        code != 0 && error.contains("quorum: lessons, challenges and levels cannot go"),
        "{error}"
    );
    assert!(!Path::new(&paper).exists());
}
