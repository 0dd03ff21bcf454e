//! Exercises on paper, as pictures, and in a question bank.

use std::collections::BTreeSet;

use quick_xml::escape::unescape;

use super::exercises::assigned;
use super::*;
use crate::homework::handout::{BankSize, Stock};
use crate::practice::Kind as Skill;

const RING: &str = "replicas positions=64 tokens='A:4 B:21,50 C:38' n=2 keys='3 21 40'";

/// Returns the text between each start and the next end.
fn between<'a>(text: &'a str, start: &str, end: &str) -> Vec<&'a str> {
    text.split(start).skip(1).map(|it| it.split(end).next().unwrap()).collect()
}

fn stock(assignment: &Assignment) -> Stock {
    Stock::of(assignment).unwrap()
}

fn paper(assignment: &Assignment, variants: usize) -> Result<String> {
    handout::paper(&stock(assignment), variants)
}

/// A bank that knows of no paper.
fn moodle(assignment: &Assignment, questions: usize) -> Result<String> {
    handout::moodle(&stock(assignment), BankSize { questions, variants: 0 })
}

fn gaps(line: &str) -> Vec<String> {
    let xml = moodle(&assigned(&[line]), 1).unwrap();
    between(&unescape(&xml).unwrap(), "{", "}").into_iter().map(str::to_owned).collect()
}

#[test]
fn the_answers_follow_after_all_variants() {
    let html = paper(&assigned(&[RING, "clocks points=1"]), 2).unwrap();
    let sheets = ["Variant A", "Variant B", "Answers to variant A", "Answers to variant B"];
    assert_eq!(between(&html, "<h1>Week 3 · ", "<"), sheets);
    let sheets = between(&html, "<h1>", "<h1>");
    let cells =
        |sheet| Vec::from_iter(between(sheet, "<td>", "<").into_iter().filter(|it| !it.is_empty()));
    assert_eq!((cells(sheets[0]), cells(sheets[1])), (vec![], vec![]));
    assert_eq!(cells(sheets[2])[..3], ["A, B", "B, C", "B, A"]);
    assert_ne!(cells(sheets[2]), cells(sheets[3]));
    assert!(sheets[0].contains("(1 point)") && sheets[2].contains("5 points"));
}

#[test]
fn the_questions_on_paper_are_black_and_give_nothing_away() {
    let html = paper(&assigned(&Skill::ALL.map(Skill::name)), 3).unwrap();
    let questions = html.split("Answers to").next().unwrap();
    assert!(!questions.contains("<b>✕") && !html.contains("<script") && !html.contains("var("));
    let colours = BTreeSet::from_iter(between(&html, "=\"#", "\""));
    assert!(colours.iter().all(|it| ["000", "555", "bbb", "fff"].contains(it)), "{colours:?}");
}

#[test]
fn no_variant_has_an_exercise_twice() {
    let assignment = assigned(&["quorums level=1"; 3]);
    let html = paper(&assignment, 30).unwrap();
    for sheet in between(&html, "<h1>", "<h1>") {
        assert_eq!(BTreeSet::from_iter(between(sheet, "An item has", "<")).len(), 3);
    }
    assert_eq!(
        stock(&assigned(&[RING, "clocks"])).shortages_on_paper(3),
        ["replicas is the same in all variants."]
    );
}

#[test]
fn variants_have_one_size_and_are_not_in_the_bank() {
    let assignment = assigned(&["replicas", "moves"]);
    let (html, xml) = (paper(&assignment, 4).unwrap(), moodle(&assignment, 30).unwrap());
    let shape =
        |sheet: &str| (between(sheet, "each key has ", " ").join(" "), sheet.contains("joins at"));
    let sheets = between(&html, "<h1>", "<h1>");
    assert!(sheets.iter().all(|it| shape(it) == shape(sheets[0])));

    let zoned = paper(&assigned(&["replicas level=3"]), 6).unwrap();
    assert!([0, 12].contains(&zoned.matches("Each zone").count()));

    let first = crate::practice::Exercise::of("replicas").unwrap().solution;
    let sentences =
        Vec::from_iter(first.iter().filter(|it| it.part == 0).map(|it| &*it.sentence)).join(" ");
    assert!(!xml.contains(&sentences) && !moodle(&assignment, 200).unwrap().contains(&sentences));
}

#[test]
fn a_bank_has_no_exercise_of_the_paper_however_few_numbers_there_are() {
    let asked = |text: &str| {
        let decoded = unescape(text).unwrap_or(text.into()).replace("&#61;", "=");
        Vec::from_iter(between(&decoded, "An item has", "<").into_iter().map(str::to_owned))
    };
    for tasks in [1, 3] {
        let assignment = assigned(&["quorums level=1"].repeat(tasks));
        // The first bank is saved without knowing of its paper.
        for (printed, variants) in [(3, 0), (5, 5), (15 / tasks, 15 / tasks)] {
            let size = BankSize { questions: 30, variants };
            let bank = asked(&handout::moodle(&stock(&assignment), size).unwrap());
            let on_paper = asked(&paper(&assignment, printed).unwrap());
            assert_eq!(on_paper.len(), 2 * printed * tasks);
            assert!(bank.iter().all(|it| !on_paper.contains(it)), "{tasks} tasks, {printed}");
            assert_eq!(BTreeSet::from_iter(&bank).len(), bank.len());
            assert_eq!(stock(&assignment).questions_in_all(size), bank.len());
            assert_eq!(stock(&assignment).shortages_in_bank(size).len(), tasks);
        }
    }
    let fixed =
        handout::moodle(&stock(&assigned(&[RING])), BankSize { questions: 30, variants: 1 });
    assert!(fixed.unwrap_err().message.contains("would be empty"));
}

#[test]
fn no_two_questions_of_a_bank_look_the_same() {
    let xml = moodle(&assigned(&["stamps level=2"]), 100).unwrap();
    let questions = between(&xml, "<questiontext", "</questiontext>");
    assert_eq!((questions.len(), BTreeSet::from_iter(&questions).len()), (100, 100));
}

#[test]
fn a_stored_pool_keeps_its_lines_and_its_bank_has_each_exercise_once() {
    let mut assignment = assigned(&["stamps"]);
    let lines = ["P:>a,. Q:<a", "P:>b,. Q:<b", "P:.,>a Q:<a", "P:>c,. Q:<c"];
    let lines = Vec::from(lines.map(|events| format!("stamps events='{events}'")));
    assignment.tasks[0].pool.as_mut().unwrap().lines.clone_from(&lines);
    let stored = Assignment::parse(&assignment.to_text()).unwrap();
    assert_eq!(stored.exercises().next().unwrap().1.lines, lines);
    assert_eq!(stock(&stored).shortages_on_paper(3), ["stamps has only 2 different variants."]);
    assert_eq!(moodle(&stored, 30).unwrap().matches(r#"type="cloze""#).count(), 1);
}

#[test]
fn an_option_has_no_sign_that_any_moodle_takes_for_its_end() {
    assert_eq!(
        gaps("replicas positions=9 tokens='S#1:2 S#2:5 a~b}:7' n=1 keys=1"),
        [r"1:MULTICHOICE:=S&amp;\#35;1~S&amp;\#35;2~a&amp;\#126;b&amp;\#125;"]
    );
}

#[test]
fn the_answers_on_paper_name_each_right_option() {
    let html = paper(&assigned(&["access key='a,b' finds='a=,b= b='"]), 1).unwrap();
    assert_eq!(between(&html, "Also right: ", "<"), ["Query"]);
}

#[test]
fn a_title_stays_text() {
    let assignment =
        Assignment { title: "/<b>R&W</b> {1:SA:=a}\u{1}]]>".into(), ..assigned(&[RING]) };
    assert!(paper(&assignment, 1).unwrap().contains("<h1>/&lt;b&gt;R&amp;W&lt;/b&gt;"));
    let xml = moodle(&assignment, 1).unwrap();
    let path = "$course$/top/ //&#60;b&#62;R&#38;W&#60;//b&#62; &#123;1:SA:&#61;a&#125; ]]&#62; / 1. Replicas of a key";
    assert_eq!(unescape(between(&xml, "<text>", "</text>")[0]).unwrap(), path);
}

#[test]
fn gaps_are_choices_and_numbers_and_parts_weigh_the_same() {
    assert_eq!(gaps(RING)[..2], ["1:MULTICHOICE:=A~B~C", "1:MULTICHOICE:A~=B~C"]);
    assert_eq!(
        gaps("clocks writes='D1:Sx D2:Sy'"),
        [
            "1:NUMERICAL:=1:0.05~%0%-99",
            "1:NUMERICAL:=0:0.05~%0%-99",
            "1:NUMERICAL:=0:0.05~%0%-99",
            "1:NUMERICAL:=1:0.05~%0%-99",
            "2:MULTIRESPONSE_H:=D1~=D2~%-100%none"
        ]
    );
    assert_eq!(
        gaps("history start=0 operations='Ann:w1@0-9 Bob:r1@1-3 Cy:r0@5-7'"),
        ["1:MULTICHOICE:Yes~=No"]
    );
}

#[test]
fn each_gap_of_each_kind_has_a_right_answer() {
    let xml = moodle(&assigned(&Skill::ALL.map(Skill::name)), 10).unwrap();
    assert_eq!(
        [r#"type="category""#, r#"type="cloze""#, "<file "].map(|it| xml.matches(it).count()),
        [12, 120, 240]
    );
    assert!(between(&xml, "{", "}").iter().all(|it| it.contains(":=") || it.contains("~=")));
}

#[test]
fn pictures_are_named_by_variant_and_number() {
    let (zip, mut names) =
        (handout::pictures(&stock(&assigned(&[RING, "stamps"])), 2).unwrap(), Vec::new());
    download::unpack("p.zip", &zip, &mut |name, bytes| {
        assert!(bytes.unwrap().starts_with(b"<svg xmlns"));
        names.push(name.to_owned());
    })
    .unwrap();
    assert_eq!(names, ["A-1", "A-2", "B-1", "B-2"].map(|it| format!("p.zip/{it}.svg")));
}

#[test]
fn too_many_variants_or_no_exercises_are_refused() {
    for count in [0, 201] {
        assert!(paper(&assigned(&[RING]), count).unwrap_err().message.contains("1 to 200"));
    }
    assert!(moodle(&quorums(), 1).unwrap_err().message.contains("no exercises"));
}
