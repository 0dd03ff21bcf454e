//! Plays lessons as a reader does on their own screen: predict, see, then read why.

use super::tests::{begin_lesson, listed};
use super::*;
use ringscope_engine::base::NodeId;
use ringscope_page::ring::scene::Scene;
use ringscope_page::session::{Tool, opening};
use ringscope_page::storage::MemoryTexts;
use ringscope_page::views::Kind;

/// Opens a bundled lesson at a step, counted from 0.
fn at_step(name: &str, step: usize) -> (LessonProgress, PageSession) {
    let mut session = opening::session();
    let mut lesson = begin_lesson(name, &mut session);
    lesson.skip_to(step, &mut session);
    (lesson, session)
}

fn answer(lesson: &mut LessonProgress, session: &mut PageSession) {
    lesson.asking.draft.clone_from(&lesson.keys[lesson.question().unwrap()].solution);
    assert!(lesson.confirm(session).is_some());
}

fn run_next(lesson: &mut LessonProgress, session: &mut PageSession) {
    let (group, lines, _) = lesson.next_commands().unwrap();
    lesson.queue(group, lines, session);
    lesson.finish_all(session);
}

#[test]
fn the_answer_starts_the_experiment_and_the_verdict_waits_for_its_end() {
    let (mut lesson, mut session) = at_step("03-replication", 2);
    let (asked, all) = (lesson.shown_parts().len(), lesson.parts().len());
    assert!(asked < all && !lesson.can_confirm() && lesson.confirm(&mut session).is_none());
    answer(&mut lesson, &mut session);
    assert!(lesson.is_busy() && !lesson.shows_verdict());
    assert_eq!(lesson.shown_parts().len(), all);
    lesson.finish_all(&mut session);
    assert!(lesson.shows_verdict());
}

#[test]
fn no_bundled_lesson_tells_a_result_before_its_picture_or_needs_more_than_its_screen() {
    let mut at_once = 0;
    for name in listed() {
        let (mut lesson, mut session) = at_step(&name, 0);
        assert!(!needs_playground(&lesson.lesson), "{name}");
        for step in 0..lesson.sheet.steps.len() {
            let seen = lesson.view().filter(|_| lesson.pictures().is_view_first);
            lesson.go_to_step(step, &mut session);
            if lesson.has_open_question() {
                // Only a view that the reader has just seen cannot reveal the answer.
                let Pictures { is_view_first, needs_both } = lesson.pictures();
                assert!(!needs_both && (!is_view_first || lesson.view() == seen), "{name} {step}");
                answer(&mut lesson, &mut session);
                assert_eq!(lesson.shows_verdict(), lesson.commands().is_empty(), "{name} {step}");
                at_once += usize::from(lesson.shows_verdict());
                lesson.finish_all(&mut session);
            }
            while lesson.next_commands().is_some() {
                assert!(!lesson.shows_verdict() && !lesson.offers_next_lesson(), "{name} {step}");
                run_next(&mut lesson, &mut session);
            }
            assert_eq!(lesson.shows_verdict(), lesson.question().is_some(), "{name} {step}");
        }
        assert!(lesson.offers_next_lesson() && lesson.reached() == lesson.goals.len(), "{name}");
    }
    assert!(at_once > 0);
}

#[test]
fn the_picture_offers_only_the_due_turn() {
    let (mut lesson, mut session) = at_step("03-replication", 3);
    let moves = |lesson: &LessonProgress, session: &PageSession| -> Vec<String> {
        let all = session
            .world()
            .preference_lists()
            .members()
            .iter()
            .flat_map(|node| lesson.moves_of(*node, session.world()));
        all.map(|(label, line)| format!("{label}: {line}")).collect()
    };
    assert!(moves(&lesson, &session).is_empty(), "the question is open");
    answer(&mut lesson, &mut session);
    assert_eq!(moves(&lesson, &session), ["Crash: crash D"]);
    lesson.direct(&mut session);
    let scene = Scene::of(&session);
    assert!(scene.offers(Tool::Node) && !scene.offers(Tool::Token));
    run_next(&mut lesson, &mut session);
    assert!(moves(&lesson, &session).is_empty());
}

#[test]
fn each_turn_on_a_node_is_in_its_menu() {
    for name in listed() {
        let (mut lesson, mut session) = at_step(&name, 0);
        for step in 0..lesson.sheet.steps.len() {
            lesson.go_to_step(step, &mut session);
            lesson.asking.is_revealed = true;
            while lesson.next_commands().is_some() {
                let has_move = |node: &NodeId| !lesson.moves_of(*node, session.world()).is_empty();
                let is_on_node = lesson
                    .due_turn()
                    .is_some_and(|it| matches!(it.tool(), Tool::Node | Tool::Partition));
                assert_eq!(
                    session.world().preference_lists().members().iter().any(has_move),
                    is_on_node,
                    "{name} {step}"
                );
                run_next(&mut lesson, &mut session);
            }
        }
    }
}

#[test]
fn a_command_that_cannot_be_repeated_leaves_its_step_finished() {
    let (mut lesson, mut session) = at_step("04-overlap", 0);
    run_next(&mut lesson, &mut session);
    lesson.queue(0, 0..1, &mut session);
    lesson.finish_all(&mut session);
    let line = &lesson.groups[0][0];
    assert!(matches!(line.state, LineState::Done(_)) && line.refusal.is_some(), "{line:?}");
}

#[test]
fn a_goal_has_the_times_of_the_request_timeline() {
    let (mut lesson, mut session) = at_step("03-replication", 2);
    lesson.run_rest(&mut session);
    let Shown::Reached(points) = &lesson.goals[0] else { panic!("{:?}", lesson.goals) };
    assert_eq!(lesson.view(), Some(Kind::Request));
    assert_eq!(lesson.time_of(&points[1], points), "987\u{a0}µs into the request");
    assert!(points[1].at.0 > 2_000, "the cluster's clock is another");
}

#[test]
fn a_tab_that_is_behind_does_not_replace_the_stored_place() {
    let mut storage = MemoryTexts::default();
    let place_at = |step| {
        let (mut lesson, mut session) = at_step("03-replication", step);
        lesson.save(&mut session, &|_| Ok(format!("run to {step}")))
    };
    let mut stored_after = |step| {
        place_at(step).write(&mut storage, "a").unwrap();
        SavedPlace::read(&storage, "a").map(|it| it.run.unwrap())
    };
    assert_eq!(stored_after(0), None, "a look at the first step is no progress");
    assert_eq!([2, 1, 3].map(|it| stored_after(it).unwrap()), ["run to 2", "run to 2", "run to 3"]);
    SavedPlace::forget(&mut storage, "a");
    assert_eq!(SavedPlace::read(&storage, "a"), None);
}
