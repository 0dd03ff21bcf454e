//! Levels, mixed exercises, and the reader's place.

use crate::chapters::file;
use crate::practice::skill::Skill;
use crate::practice::{Kind, MIXED, Move, Round};
use ringscope_page::storage::MemoryTexts;

fn solve(round: &mut Round, storage: &mut MemoryTexts) {
    let attempt = round.attempt_mut().unwrap();
    attempt.replies = attempt.exercise.parts.iter().map(|it| it.key.clone()).collect();
    round.hand_in(false, storage);
}

#[test]
fn three_right_answers_in_a_row_raise_the_level_which_a_file_of_progress_keeps() {
    let mut storage = MemoryTexts::default();
    let mut round = Round::open("Replicas", &storage, 1).unwrap();
    for (seed, is_right) in (2..).zip([true, true, false, true, true, true]) {
        assert_eq!(round.level, Some(1));
        if is_right {
            solve(&mut round, &mut storage)
        } else {
            round.hand_in(true, &mut storage)
        }
        round.hand_in(true, &mut storage);
        round.another(seed);
    }
    let skill = Skill { level: 2, streak: 0, passed: 1 };
    assert_eq!((round.level, Skill::read(&storage, Kind::Replicas)), (Some(2), Some(skill)));
    let mut other = MemoryTexts::default();
    file::add_to(&mut other, &file::write(&storage)).unwrap();
    assert_eq!(Skill::all(&other), [("replicas".to_owned(), skill)]);

    // Neither a lecturer's lower level nor own numbers change it.
    for line in ["replicas level=1".to_owned(), round.attempts[0].exercise.line.to_string()] {
        solve(&mut Round::open(&line, &storage, 1).unwrap(), &mut storage);
        assert_eq!(Skill::read(&storage, Kind::Replicas), Some(skill));
    }
}

#[test]
fn the_level_of_a_link_becomes_the_readers_own_only_when_it_is_passed() {
    let mut storage = MemoryTexts::default();
    let mut round = Round::open("quorums level=3", &storage, 1).unwrap();
    round.hand_in(true, &mut storage);
    for seed in 2..5 {
        assert_eq!(Skill::read(&storage, Kind::Quorums), None);
        round.another(seed);
        solve(&mut round, &mut storage);
    }
    assert_eq!(
        Skill::read(&storage, Kind::Quorums),
        Some(Skill { level: 3, streak: 3, passed: 3 })
    );
}

#[test]
fn another_one_keeps_open_values_and_leaves_a_whole_line() {
    let storage = MemoryTexts::default();
    let mut round = Round::open("quorums n=7", &storage, 1).unwrap();
    for seed in 0..20 {
        let before = round.attempts[0].exercise.line.clone();
        round.another(seed);
        assert!(
            round.attempts[0].exercise.line != before
                && round.attempts[0].exercise.line.get("n") == "7"
        );
    }
    let mut round = Round::open("quorums n=7 r=2 w=2", &storage, 1).unwrap();
    round.another(1);
    assert_ne!(round.attempts[0].exercise.line.get("n"), "7");
}

#[test]
fn an_answer_is_marked_only_when_it_is_whole_and_its_first_mistake_plays() {
    let mut storage = MemoryTexts::default();
    let mut round =
        Round::open("replicas positions=64 tokens='A:4 B:21,50 C:38' n=2 keys='3 40'", &storage, 1)
            .unwrap();
    for (part, option) in [(0, 0), (0, 1), (1, 2)] {
        round.attempts[0].make(Move::Choose(part, Some(option)));
    }
    round.hand_in(false, &mut storage);
    assert_eq!(
        round.attempts[0].notice.as_deref(),
        Some("The answer for “Key 40” is not complete.")
    );
    round.attempts[0].make(Move::Choose(1, Some(1)));
    round.hand_in(false, &mut storage);
    let attempt = &mut round.attempts[0];
    assert_eq!((attempt.score(), attempt.part, attempt.is_playing), ([1, 2], 1, true));
    attempt.make(Move::Choose(1, Some(0)));
    attempt.make(Move::Tick);
    assert_eq!(
        attempt.shown_step().unwrap().sentence,
        "Clockwise from 50, the search passes 0, and comes to A at 4. A is replica 2."
    );
    assert!(!attempt.is_playing && attempt.correction().unwrap().contains("nearest"));
}

#[test]
fn mixed_exercises_are_marked_at_the_end_also_after_a_reload() {
    let mut storage = MemoryTexts::default();
    let mut round = Round::open(MIXED, &storage, 5).unwrap();
    let skipped = round.attempts[0].exercise.kind();
    round.hand_in(true, &mut storage);
    (1..9).for_each(|_| solve(&mut round, &mut storage));
    assert!(round.attempts.iter().all(|it| it.step.is_none()) && Skill::all(&storage).is_empty());
    let mut reloaded = Round::open(MIXED, &storage, 6).unwrap();
    reloaded.resume("{\"attempts\":[");
    reloaded.resume(&round.save());
    solve(&mut reloaded, &mut storage);
    assert!(
        reloaded.attempt().is_none() && reloaded.attempts[1..].iter().all(|it| it.is_all_right())
    );
    assert_eq!((reloaded.weakest(), Skill::all(&storage).len()), (Some(skipped), 10));
}

#[test]
fn each_kind_has_bundled_lessons() {
    let index = include_str!("../../../../../lessons/index.txt");
    assert!(
        Kind::ALL
            .iter()
            .flat_map(|it| it.lessons())
            .all(|it| index.contains(&format!("\n{it}.md\t")))
    );
}
