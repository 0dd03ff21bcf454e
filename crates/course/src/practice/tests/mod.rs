//! Tests of the rules that exercises of all kinds and levels share.

mod keys;
mod marking;
mod rounds;

use std::collections::BTreeMap;

use super::dice::Dice;
use super::{Attempt, Exercise, Input, Kind, LEVELS, Line, Move, Reply, Target};
use crate::sweep::Sweep;
use ringscope_page::drawing::picture::{Ink, Picture, Shape};
use ringscope_page::drawing::svg;

/// The room of a picture on a phone, in a frame of 700 pixels, and on a laptop.
const SIZES: [[f64; 2]; 3] = [[340.0, 0.0], [340.0, 400.0], [600.0, 420.0]];

/// Returns drawn exercises of a kind, each with its level and its seed.
fn drawn(kind: Kind, seeds: u64) -> impl Iterator<Item = (Exercise, u8, u64)> {
    let draw =
        move |level, seed| (Exercise::draw(&Line::new(kind), level, seed).unwrap(), level, seed);
    LEVELS.flat_map(move |level| (0..seeds).map(move |seed| draw(level, seed)))
}

fn all_drawn(seeds: u64) -> impl Iterator<Item = (Exercise, u8, u64)> {
    Kind::ALL.into_iter().flat_map(move |kind| drawn(kind, Sweep::Small.count(seeds)))
}

fn file(picture: &Picture) -> String {
    let mut xml = String::new();
    svg::elements(&picture.shapes).write(&mut xml, &str::to_owned);
    xml
}

#[test]
fn a_drawn_exercise_suits_its_level_and_depends_on_its_line_alone() {
    for (exercise, level, seed) in all_drawn(40) {
        let line = exercise.line.to_string();
        assert!(
            exercise.problem.suits(&Dice::new(exercise.kind().name(), level, seed)),
            "{line} at {level}"
        );
        let again = Exercise::of(&format!("{line} level={} seed=99", level % 3 + 1)).unwrap();
        assert_eq!(
            (&again.line, &again.parts, &again.solution),
            (&exercise.line, &exercise.parts, &exercise.solution)
        );
        for (at, part) in exercise.parts.iter().enumerate() {
            assert!(
                exercise.is_right(at, &part.key) && !exercise.is_right(at, &Reply::Missing),
                "{line}"
            );
            assert!(exercise.solution.iter().any(|it| it.part == at), "{line}");
        }
    }
}

#[test]
fn two_exercises_are_equal_if_a_student_sees_the_same() {
    for kind in Kind::ALL {
        let (mut sights, mut looks) = (BTreeMap::new(), BTreeMap::new());
        for (exercise, ..) in drawn(kind, 60) {
            let asked = Vec::from_iter(exercise.parts.iter().map(|it| (it.name(), &it.input)));
            let picture = file(&exercise.still(SIZES[2], None));
            let sight = format!("{} {asked:?} {picture}", exercise.question());
            let (line, look) = (&exercise.line, exercise.look());
            assert!(*sights.entry(look).or_insert(sight.clone()) == sight, "{line}");
            assert_eq!(*looks.entry(sight).or_insert(look), look, "{line}");
        }
    }
    let look = |line| Exercise::of(line).unwrap().look();
    assert_eq!(look("stamps events='P:>a,<b Q:<a,>b'"), look("stamps events='P:>b,<a Q:<b,>a'"));
}

#[test]
fn a_ring_is_drawn_for_any_size_that_can_have_one() {
    let lines = [
        "replicas positions=8 n=8",
        "replicas n=16",
        "load n=15",
        "hints positions=8 n=7",
        "moves positions=8 n=6",
    ];
    for line in lines.into_iter().chain(["moves tokens='Node 4, Node 42, Node 70'"]) {
        for (level, seed) in
            LEVELS.flat_map(|level| (0..Sweep::Small.count(3)).map(move |seed| (level, seed)))
        {
            let drawn = Exercise::draw(&Line::parse(line).unwrap(), level, seed);
            let drawn = drawn.unwrap_or_else(|error| panic!("{line} at {level}: {error}"));
            assert_eq!(Exercise::of(&drawn.line.to_string()).unwrap().look(), drawn.look());
        }
    }
}

#[test]
fn the_largest_exercises_show_their_answers_on_a_phone() {
    let events = "P:>a,.,<f,. Q:<a,>b,.,. R:.,<b,>c,. S:.,.,<c,>d T:.,<d,>e,. U:.,.,<e,>f";
    let mut attempt = Attempt::new(Exercise::of(&format!("stamps events='{events}'")).unwrap());
    for step in 0..attempt.exercise.solution.len() {
        (attempt.step, attempt.part) = (Some(step), attempt.exercise.solution[step].part);
        let (key, picture) = (
            attempt.exercise.parts[attempt.part].key.typed(),
            attempt.illustration(SIZES[0]).picture,
        );
        assert!(picture.texts().any(|text| text.ends_with(key)), "step {step}");
    }
    let mut attempt = Attempt::new(Exercise::of("quorums n=16 r=8 w=9").unwrap());
    attempt.mark();
    let picture = attempt.illustration(SIZES[0]).picture;
    assert_eq!(
        ["new", "old"].map(|value| picture.texts().filter(|it| *it == value).count()),
        [9, 7]
    );
}

#[test]
fn guessing_does_not_pay() {
    for (kind, level) in
        Kind::ALL.into_iter().flat_map(|kind| LEVELS.map(move |level| (kind, level)))
    {
        let keys = |seed| {
            Vec::from_iter(
                Exercise::draw(&Line::new(kind), level, seed)
                    .unwrap()
                    .parts
                    .into_iter()
                    .map(|it| it.key),
            )
        };
        let all = Vec::from_iter((0..60).map(keys));
        let most =
            all.iter().map(|keys| all.iter().filter(|it| *it == keys).count()).max().unwrap();
        // A history has one part, for which no is right half of the time.
        assert!(
            most <= if kind == Kind::History { 40 } else { 22 },
            "{kind:?} at {level}: {most} of 60"
        );
    }
    for (kind, member) in [
        (Kind::Quorums, "can_be_stale"),
        (Kind::Read, "is_newest"),
        (Kind::Hints, "strict"),
        (Kind::Hints, "sloppy"),
        (Kind::History, "is_linearizable"),
    ] {
        let yes = drawn(kind, 60).filter(|it| it.0.answer()[member] == true).count();
        assert!((45..=135).contains(&yes), "{member}: {yes} of 180");
    }
}

#[test]
fn the_values_that_a_line_gives_are_kept() {
    for (exercise, level, seed) in all_drawn(4) {
        for field in exercise.kind().fields() {
            let (mut line, given) = (Line::new(exercise.kind()), exercise.line.get(field.name));
            line.set(field.name, given);
            let drawn = Exercise::draw(&line, level, seed + 1)
                .unwrap_or_else(|error| panic!("{line}: {error}"));
            assert!(given.is_empty() || drawn.line.get(field.name) == given, "{line}");
        }
    }
}

#[test]
fn a_picture_is_whole_in_each_size_and_gives_no_verdict_before_the_answer() {
    for (exercise, ..) in all_drawn(12) {
        let (line, mut attempt) = (exercise.line.to_string(), Attempt::new(exercise));
        for colour in ["good", "warn", "bad"] {
            assert!(
                !file(&attempt.illustration(SIZES[2]).picture).contains(&format!("\"{colour}")),
                "{line}"
            );
        }
        for step in [None].into_iter().chain((0..attempt.exercise.solution.len()).map(Some)) {
            (attempt.step, attempt.part) =
                (step, step.map_or(0, |it| attempt.exercise.solution[it].part));
            // The numbers of a scale give way to other texts.
            let texts = |size| {
                let shapes = attempt.illustration(size).picture.shapes;
                let is_needed = |it: &&Shape| {
                    matches!(
                        it,
                        Shape::Pill { .. }
                            | Shape::Node { .. }
                            | Shape::Text { ink: Ink::Strong | Ink::Accent | Ink::Bad, .. }
                    )
                };
                let text = |it: &Shape| {
                    if let Shape::Text { text, .. } | Shape::Pill { text, .. } = it {
                        text.clone()
                    } else {
                        String::new()
                    }
                };
                Vec::from_iter(shapes.iter().filter(is_needed).map(text))
            };
            for size in SIZES {
                assert_eq!(
                    texts(size),
                    texts([1_400.0, 1_000.0]),
                    "{line}, step {step:?}, in {size:?}"
                );
            }
        }
    }
}

#[test]
fn clicks_in_a_picture_choose_options_and_parts_that_exist() {
    for (exercise, ..) in all_drawn(3) {
        let mut attempt = Attempt::new(exercise);
        for part in 0..attempt.replies.len() {
            attempt.make(Move::Click(Target::Part(part)));
            let targets = attempt.illustration(SIZES[0]).hotspots;
            assert!(targets.iter().all(
                |it| !matches!(it.target, Target::Part(part) if part >= attempt.replies.len())
            ));
            let own = attempt.exercise.parts[part].clone();
            let Input::Choice(choice) = &own.input else { continue };
            let labels = Vec::from_iter(
                own.key.chosen().iter().map(|it| Target::Option(choice.options[*it].clone())),
            );
            if !labels.is_empty() && !["Yes", "No"].contains(&&*choice.options[0]) {
                assert!(
                    labels.iter().all(|label| targets.iter().any(|it| it.target == *label)),
                    "{}",
                    attempt.exercise.line
                );
                labels.into_iter().for_each(|it| attempt.make(Move::Click(it)));
                assert!(attempt.is_right(part), "{}", attempt.exercise.line);
            }
        }
    }
}

#[test]
fn a_damaged_line_gets_an_exercise_or_a_message() {
    for (exercise, level, seed) in all_drawn(2) {
        let (letters, mut dice) =
            (Vec::from_iter(exercise.line.to_string().chars()), Dice::new("damage", level, seed));
        for _ in 0..60 {
            let (mut damaged, at) =
                (letters.clone(), dice.between(letters.len() / 6, letters.len() - 1));
            damaged.splice(
                at..(at + dice.below(4)).min(letters.len()),
                dice.pick(&["", "0", "99", ":", ",", " ", "<", "é", "A", "["]).chars(),
            );
            let Ok(exercise) = Exercise::of(&String::from_iter(damaged)) else { continue };
            let mut attempt = Attempt::new(exercise);
            let _ = (
                attempt.exercise.offer(),
                attempt.exercise.answer(),
                attempt.illustration(SIZES[0]),
            );
            attempt.mark();
            assert!(!attempt.illustration(SIZES[0]).picture.is_empty());
        }
    }
}
