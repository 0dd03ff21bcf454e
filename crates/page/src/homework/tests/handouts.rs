//! Exercises on paper, as pictures, and in a question bank.

use quick_xml::escape::unescape;

use super::exercises::assigned;
use super::*;
use crate::practice::Kind as Skill;

const RING: &str = "replicas positions=64 tokens='A:4 B:21,50 C:38' n=2 keys='3 21 40'";

/// Returns the text between each start and the next end.
fn between<'a>(text: &'a str, start: &str, end: &str) -> Vec<&'a str> {
    text.split(start).skip(1).map(|it| it.split(end).next().unwrap()).collect()
}

fn gaps(line: &str) -> Vec<String> {
    let xml = handout::moodle(&assigned(&[line]), 1).unwrap();
    between(&unescape(&xml).unwrap(), "{", "}").into_iter().map(str::to_owned).collect()
}

#[test]
fn the_answers_follow_after_all_variants() {
    let html = handout::paper(&assigned(&[RING, "clocks points=1"]), 2).unwrap();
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
    let html = handout::paper(&assigned(&Skill::ALL.map(Skill::name)), 3).unwrap();
    let questions = html.split("Answers to").next().unwrap();
    assert!(!questions.contains("<b>✕") && !html.contains("<script") && !html.contains("var("));
    let colours = std::collections::BTreeSet::from_iter(between(&html, "=\"#", "\""));
    assert!(colours.iter().all(|it| ["000", "555", "bbb", "fff"].contains(it)), "{colours:?}");
}

#[test]
fn no_variant_has_an_exercise_twice() {
    let assignment = assigned(&["quorums level=1"; 3]);
    let html = handout::paper(&assignment, 30).unwrap();
    for sheet in between(&html, "<h1>", "<h1>") {
        assert_eq!(
            std::collections::BTreeSet::from_iter(between(sheet, "An item has", "<")).len(),
            3
        );
    }
    assert_eq!(
        handout::shortages(&assigned(&[RING, "clocks"]), 3),
        ["replicas is the same in all variants."]
    );
}

#[test]
fn variants_have_one_size_and_are_not_in_the_bank() {
    let assignment = assigned(&["replicas", "moves"]);
    let (html, xml) =
        (handout::paper(&assignment, 4).unwrap(), handout::moodle(&assignment, 30).unwrap());
    let shape =
        |sheet: &str| (between(sheet, "each key has ", " ").join(" "), sheet.contains("joins at"));
    let sheets = between(&html, "<h1>", "<h1>");
    assert!(sheets.iter().all(|it| shape(it) == shape(sheets[0])));

    let zoned = handout::paper(&assigned(&["replicas level=3"]), 6).unwrap();
    assert!([0, 12].contains(&zoned.matches("Each zone").count()));

    let first = crate::practice::Exercise::of("replicas").unwrap().solution;
    let sentences =
        Vec::from_iter(first.iter().filter(|it| it.part == 0).map(|it| &*it.sentence)).join(" ");
    assert!(
        !xml.contains(&sentences)
            && handout::moodle(&assignment, 200).unwrap().contains(&sentences)
    );
}

#[test]
fn a_title_stays_text() {
    let assignment =
        Assignment { title: "/<b>R&W</b> {1:SA:=a}\u{1}]]>".into(), ..assigned(&[RING]) };
    assert!(handout::paper(&assignment, 1).unwrap().contains("<h1>/&lt;b&gt;R&amp;W&lt;/b&gt;"));
    let xml = handout::moodle(&assignment, 1).unwrap();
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
    let xml = handout::moodle(&assigned(&Skill::ALL.map(Skill::name)), 10).unwrap();
    assert_eq!(
        [r#"type="category""#, r#"type="cloze""#, "<file "].map(|it| xml.matches(it).count()),
        [12, 120, 240]
    );
    assert!(between(&xml, "{", "}").iter().all(|it| it.contains(":=") || it.contains("~=")));
}

#[test]
fn pictures_are_named_by_variant_and_number() {
    let (zip, mut names) =
        (handout::pictures(&assigned(&[RING, "stamps"]), 2).unwrap(), Vec::new());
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
        assert!(
            handout::paper(&assigned(&[RING]), count).unwrap_err().message.contains("1 to 200")
        );
    }
    assert!(handout::moodle(&quorums(), 1).unwrap_err().message.contains("no exercises"));
}
