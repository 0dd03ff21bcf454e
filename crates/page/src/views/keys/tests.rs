use super::*;
use crate::drawing::svg;
use crate::session::opening;

fn session(fields: [&str; 5], changes: &[&str]) -> PageSession {
    let [positions, tokens, keys, n, zones] = fields.map(str::to_owned);
    let mut session = opening::session();
    let commands = OwnRing { positions, tokens, keys, n, zones }.commands().unwrap();
    for command in
        commands.iter().map(String::as_str).chain(changes.iter().copied()).chain(["run 20s"])
    {
        session.act_and_wait(command).unwrap();
    }
    session
}

const EXERCISE: [&str; 5] = ["100", "A:10 B:45 C:72", "5 30 50 60 80", "", ""];
const DEGREES: [&str; 5] =
    ["360", "A:10,190 B:70,250 C:130,310", "apple:17 pear:80 plum:200 fig:359", "2", ""];
const RACKS: [&str; 5] = ["", "A:5 B:20 C:40 D:55 E:70 F:90", "1 30 60 95", "3", "A,B C,D E,F"];

fn drawn(session: &PageSession, shows_answer: bool) -> Picture {
    for_print(session, [680.0, 400.0], shows_answer)
}

fn rows(picture: &Picture) -> String {
    Vec::from_iter(picture.facts.rows.iter().map(|it| it.join(" "))).join(" | ")
}

#[test]
fn a_join_moves_one_key_of_the_exercise() {
    assert_eq!(rows(&drawn(&session(EXERCISE, &[]), true)), "5 A | 30 B | 50 C | 60 C | 80 A");
    let picture = drawn(&session(EXERCISE, &["add D at=55"]), true);
    assert_eq!(rows(&picture), "5 A A | 30 B B | 50 C D | 60 C C | 80 A A");
    assert_eq!(
        [picture.title, picture.sentence],
        ["1 of 5 keys has moved", "D joins at 55. D takes the positions 46 to 55 from C."]
    );
}

#[test]
fn a_range_can_change_hands_across_position_0() {
    let picture = drawn(&session(EXERCISE, &["remove A"]), true);
    assert_eq!(
        [picture.title, picture.sentence],
        ["2 of 5 keys have moved", "A leaves. B takes the positions 73 to 10 from A."]
    );
}

#[test]
fn the_question_of_a_node_that_leaves_shows_its_positions() {
    let picture = drawn(&session(DEGREES, &["remove A"]), false);
    assert!(["10", "190"].iter().all(|at| picture.texts().any(|it| it == *at)));
}

#[test]
fn named_keys_have_their_positions_and_replicas() {
    let expected = "apple 17 B, C | pear 80 C, A | plum 200 B, C | fig 359 A, B";
    assert_eq!(rows(&drawn(&session(DEGREES, &[]), true)), expected);
}

#[test]
fn a_zone_that_fails_takes_one_replica_of_each_key() {
    let picture = drawn(&session(RACKS, &["crash zone=2"]), true);
    assert_eq!(rows(&picture), "1 A, C, E | 30 C, E, A | 60 E, A, C | 95 A, C, E");
    assert_eq!(picture.sentence, "For each key, at least 2 of 3 replicas are up.");
    assert!(picture.offers.iter().any(|it| it.commands == ["restart zone=2"]));
}

#[test]
fn without_the_answer_neither_a_letter_nor_a_colour_tells_the_node_of_a_key() {
    let picture = drawn(&session(EXERCISE, &["add D at=55"]), false);
    assert_eq!([&picture.title, &picture.sentence], ["Which keys move?", "D joins at 55."]);
    let file = svg::stacked(&[picture], 680.0, &|name| name.to_owned());
    // The circle, the stem and the disc of each of four tokens.
    assert_eq!(file.matches("\"node-").count(), 12);
    assert!(!file.contains("accent-soft"));
}

#[test]
fn every_token_and_key_has_its_label_on_a_phone_and_in_a_course_page() {
    for fields in [EXERCISE, DEGREES, RACKS] {
        let session = session(fields, &["add"]);
        let ring = session.world().preference_lists().ring();
        for size in [[330.0, 400.0], [676.0, 360.0], [1100.0, 600.0]] {
            let picture = for_print(&session, size, true);
            let count = |text: &str| picture.texts().filter(|it| *it == text).count();
            assert!(
                ring.vnodes().iter().all(|it| count(&it.token.to_string()) > 0),
                "{fields:?} in {size:?}"
            );
            assert!(
                picture.facts.rows.iter().all(|it| count(&it[0]) >= 2),
                "{fields:?} in {size:?}"
            );
            assert!(picture.height <= size[1], "{fields:?} in {size:?}");
        }
    }
}
