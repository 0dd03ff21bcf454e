//! `ringscope assign` with exercises.

use std::path::Path;

use super::program::run;

const QUESTION: &str = r#"type="cloze""#;

fn own(name: &str) -> String {
    format!("{}/assign-{name}", env!("CARGO_TARGET_TMPDIR"))
}

fn count(file: &str, text: &str) -> usize {
    std::fs::read_to_string(file).unwrap().matches(text).count()
}

#[test]
fn one_call_writes_paper_and_a_bank_and_names_too_few_variants() {
    let (paper, bank) = (own("exam.html"), own("bank.xml"));
    let list =
        ["assign", "--exercise", "clocks", "--exercise", "quorums n=3 r=1 w=2", "--seed", "7"];
    let (code, _, warnings) =
        run(&[&list[..], &["--variants", "4", "--paper", &paper, "--moodle", &bank]].concat());
    let expected =
        "warning: quorums is the same in all variants.\nwarning: quorums is not in the bank";
    assert!(code == 0 && warnings.starts_with(expected), "{warnings}");
    assert_eq!((count(&paper, "<section>"), count(&bank, QUESTION)), (16, 4));
}

#[test]
fn paper_and_banks_need_a_seed_and_homework_does_not() {
    let (list, file) = (["assign", "--exercise", "quorums"], own("unseeded"));
    let suggested = ["--paper", "--pictures", "--moodle"].map(|form| {
        let (code, _, error) = run(&[&list[..], &[form, &file]].concat());
        assert!(code != 0 && !Path::new(&file).exists(), "{form}");
        let (_, rest) = error.split_once("Add --seed ").unwrap();
        rest.split(',').next().unwrap().parse::<u32>().unwrap()
    });
    assert!(suggested[0] != suggested[1] || suggested[1] != suggested[2], "{suggested:?}");
    assert_eq!(run(&list), run(&[&list[..], &["--seed", "1"]].concat()));
}

#[test]
fn a_bank_has_30_questions_unless_another_number_is_given() {
    let bank = own("usual.xml");
    let (code, _, warnings) = run(&["assign", "--exercise", "stamps seed=5", "--moodle", &bank]);
    assert_eq!((code, &*warnings, count(&bank, QUESTION)), (0, "", 30));
}

#[test]
fn too_many_exercises_are_refused_before_the_first_is_drawn() {
    // Reading this line would give another message.
    let list = [&["assign"][..], &["--exercise", "no such kind"].repeat(101)].concat();
    let (code, _, error) = run(&list);
    assert!(code != 0 && error.contains("up to 100 tasks"), "{error}");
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
