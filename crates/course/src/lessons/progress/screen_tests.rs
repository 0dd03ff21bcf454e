//! Plays every lesson step by step, and compares what each step says with what is drawn.

use super::tests::begin_lesson;
use super::*;
use crate::chapters::tests::course;
use crate::lessons::Part;
use crate::sweep::Sweep;
use ringscope_page::ring::boxes::Form;
use ringscope_page::ring::flaws::{LAPTOP, misdrawn, misdrawn_in_lesson};
use ringscope_page::ring::headline::Headline;
use ringscope_page::ring::layout::Layout;
use ringscope_page::ring::scene::Scene;
use ringscope_page::session::opening;
use ringscope_page::text::protocol::message_name;
use ringscope_page::views::Kind;
use ringscope_page::views::flaws::misdrawn_views;
use ringscope_page::views::flaws::picture_of;
use ringscope_scenario::lesson::{Pattern, StepView};

/// The size of the view in a window of 1280 × 720, in CSS pixels.
const VIEW_PX: [f64; 2] = [340.0, 420.0];

/// Returns the texts of a view, or none if it has nothing to show. Those of the timeline are its arrows.
pub(super) fn view_texts(kind: Kind, session: &PageSession) -> Vec<String> {
    match picture_of(kind, session, VIEW_PX).filter(|_| kind != Kind::Request) {
        Some(picture) if picture.is_empty() => Vec::new(),
        Some(picture) => picture.texts().map(String::from).collect(),
        None => {
            let arrows = session.story().into_iter().flat_map(|story| &story.arrows);
            arrows.map(|it| format!("{} → {}: {}", it.from, it.to, message_name(it.kind))).collect()
        }
    }
}

/// Returns the status, and the labels that have room on the ring, each after its node.
pub(super) fn ring_texts(session: &PageSession) -> Vec<String> {
    let scene = Scene::of(session);
    let status = Headline::of(session, &scene).status;
    let mut texts = vec![status.title, status.detail];
    let Layout { nodes, labels, names, .. } = Layout::of(&scene, LAPTOP, &[]);
    texts.extend(names.into_iter().map(|it| it.text));
    let boxes = nodes.iter().filter_map(|it| Some((format!("{}:", it.node), &it.rows, it.form?)));
    for (node, rows, form) in
        boxes.chain(labels.iter().map(|it| (String::new(), &it.rows, Form::Full)))
    {
        for row in rows {
            let words = [&*node, &row.tag, row.text(form)];
            texts.push(words.into_iter().filter(|it| !it.is_empty()).collect::<Vec<_>>().join(" "));
        }
    }
    texts
}

/// Uses the buttons of a step, and takes its turns as a reader does. Returns the number of turns.
fn do_step(lesson: &mut LessonProgress, session: &mut PageSession) -> usize {
    let mut turns = 0;
    while let Some((group, button)) = lesson.next_button().map(|(at, it)| (at, it.clone())) {
        if button.is_turn {
            let command = lesson.groups[group][button.lines.start].text.clone();
            let (line, client) = scenario::parse(&command).unwrap();
            session.run(&line, client).unwrap_or_else(|error| panic!("{command}: {error}"));
            assert!(lesson.notice_turn(session), "{command} is not recognised");
            turns += 1;
        } else {
            lesson.queue(group, button.lines, session);
        }
        lesson.finish_all(session);
        lesson.judge(session);
    }
    turns
}

/// Returns what is wrong with a step whose commands have run.
fn flaws(lesson: &LessonProgress, session: &PageSession) -> Vec<String> {
    let Some((view, kind)) = lesson.step_view().zip(lesson.view()) else {
        return vec!["it has no view".to_owned()];
    };
    let (in_view, on_ring) = (view_texts(kind, session), ring_texts(session));
    // Shown if the test fails.
    println!(
        "{} {} {kind:?} {in_view:?}\n  ring {on_ring:?}",
        lesson.origin.name(),
        lesson.step + 1
    );
    let mut flaws = Vec::new();
    let mut require = |holds: bool, flaw: &str| flaws.extend((!holds).then(|| flaw.to_owned()));
    require(!in_view.is_empty(), "its view is empty");
    for (patterns, texts, place) in [(&view.shows, in_view, "shows"), (&view.ring, on_ring, "ring")]
    {
        let is_drawn =
            |it: &Pattern| texts.iter().any(|text| it.matches(text, &<_>::default()).is_some());
        for (number, pattern) in (1..).zip(patterns) {
            require(is_drawn(pattern), &format!("pattern {number} after {place}: is not drawn"));
        }
    }
    let is_own = lesson.sheet.steps[lesson.step].contains(&view.block);
    for part in lesson.parts() {
        match part {
            Part::Lines(group) => {
                require(!lesson.buttons(*group).is_empty(), "its commands have no words");
                require(is_own && !view.shows.is_empty(), "it does not say what its view shows");
            }
            Part::Goal(goal) => {
                require(
                    matches!(lesson.goals[*goal], Shown::Reached(_)),
                    "its goal is not reached",
                );
            }
            _ => {}
        }
    }
    flaws
}

#[test]
fn each_step_shows_what_it_says_and_each_lesson_has_a_turn() {
    let mut found = Vec::new();
    for listed in Sweep::Small.sample(course("").lessons()) {
        let (name, mut session, mut turns) = (listed.name(), opening::session(), 0);
        let mut lesson = begin_lesson(name, &mut session);
        for step in 0..lesson.sheet.steps.len() {
            lesson.go_to_step(step, &mut session);
            lesson.asking.is_passed = true;
            lesson.focus_item(&mut session);
            turns += do_step(&mut lesson, &mut session);
            lesson.direct(&mut session);
            let mut flaws = flaws(&lesson, &session);
            flaws.extend(misdrawn_in_lesson(&session));
            // As in the playground.
            session.guide = None;
            flaws.extend(misdrawn(&session, &Scene::of(&session)));
            flaws.extend(misdrawn_views(&session));
            found.extend(flaws.iter().map(|flaw| format!("{name}, step {}: {flaw}", step + 1)));
        }
        found.extend((turns == 0).then(|| format!("{name} has no turn")));
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn a_reader_who_only_goes_on_reaches_each_goal_and_ends_at_the_last_step() {
    for listed in course("").lessons() {
        let (name, mut session) = (listed.name(), opening::session());
        let mut lesson = begin_lesson(name, &mut session);
        let steps = &lesson.sheet.clone().steps;
        for step in 0..steps.len() {
            lesson.go_to_step(step, &mut session);
            lesson.asking.is_revealed = true;
            lesson.run_rest(&mut session);
            assert_eq!(lesson.left_to_run(), [], "{name}");
            assert_eq!(lesson.offers_next_lesson(), step + 1 == steps.len(), "{name} {step}");
        }
        assert_eq!(lesson.reached(), lesson.goals.len(), "{name}");
    }
}

#[test]
fn buttons_out_of_order_reach_the_goal_or_offer_a_restart_that_does() {
    let mut restarts = 0;
    for listed in Sweep::Small.sample(course("").lessons()) {
        let (name, mut session) = (listed.name(), opening::session());
        let mut lesson = begin_lesson(name, &mut session);
        for step in 0..lesson.sheet.steps.len() {
            lesson.go_to_step(step, &mut session);
            let Some(&Part::Goal(goal)) = lesson.parts().last() else {
                lesson.run_rest(&mut session);
                continue;
            };
            for (group, lines) in lesson.left_to_run().into_iter().rev() {
                assert!(!lesson.has_used_all_buttons(&session), "{name} {step}");
                lesson.queue(group, lines, &mut session);
                lesson.finish_all(&mut session);
            }
            if lesson.goals[goal] == Shown::Open {
                assert!(lesson.has_used_all_buttons(&session), "{name} {step}");
                restarts += 1;
            }
            lesson = begin_lesson(name, &mut session);
            lesson.skip_to(step, &mut session);
            assert!(lesson.step == step && !lesson.has_used_all_buttons(&session), "{name} {step}");
            lesson.run_rest(&mut session);
            assert!(matches!(lesson.goals[goal], Shown::Reached(_)), "{name} {step}");
        }
    }
    assert!(restarts > 0 || !Sweep::Small.is_whole());
}

#[test]
fn nothing_is_left_to_run_for_a_reader_with_commands_of_their_own() {
    let mut session = opening::session();
    let mut lesson = begin_lesson("05-stale-read", &mut session);
    lesson.go_to_step(1, &mut session);
    assert_eq!(lesson.left_to_run().len(), lesson.buttons(0).len());
    for line in lesson.groups[0].clone() {
        session.begin_line(&line.text).unwrap();
        session.finish_line();
    }
    lesson.judge(&session);
    assert_eq!((lesson.reached(), lesson.left_to_run()), (1, vec![]));
}

#[test]
fn the_buttons_below_the_ring_write_to_the_table_of_the_lesson() {
    let mut session = opening::session();
    let lesson = Rc::new(Lesson::parse(crate::lessons::draft::EXAMPLE).unwrap());
    let origin = Origin::File("quorum.md".to_owned());
    LessonProgress::begin(origin, lesson, StoredProgress::default(), &mut session).unwrap();
    let write = ringscope_page::ring::suggestions::suggestions(&Scene::of(&session)).remove(0);
    assert!(matches!(&write.lines[..], [scenario::Line::Put { table, .. }] if table == "Cities"));
}

#[test]
fn lessons_can_name_every_view() {
    assert!(StepView::NAMES.iter().all(|name| Kind::named(name).is_some()));
    assert!(Kind::ALL.iter().all(|kind| StepView::NAMES.contains(&kind.name())));
}

#[test]
fn a_turn_does_not_repeat_what_the_button_of_a_view_has_run() {
    let mut session = opening::session();
    let mut lesson = begin_lesson("leader-failover", &mut session);
    lesson.finish_all(&mut session);
    lesson.go_to_step(1, &mut session);
    let log =
        |session: &PageSession| picture_of(Kind::named("log").unwrap(), session, VIEW_PX).unwrap();
    log(&session).offers[0].take(&mut session).unwrap();
    assert!(lesson.notice_turn(&mut session));
    lesson.finish_all(&mut session);
    assert!(log(&session).texts().any(|it| it.starts_with("old lease: ")));
    assert!(lesson.next_button().is_some_and(|(_, button)| !button.is_turn));
}

#[test]
fn only_the_readers_own_command_in_the_current_step_takes_a_turn() {
    let mut session = opening::session();
    let mut lesson = begin_lesson("04-overlap", &mut session);
    let mut takes_turn = |step: usize, command: &str| {
        lesson.go_to_step(step, &mut session);
        let _ = session.act(command);
        lesson.notice_turn(&mut session)
    };
    assert!(!takes_turn(0, "crash A"), "it belongs to a later step");
    assert!(!takes_turn(1, "crash A"), "it is refused");
    assert!(!takes_turn(1, "restart A") && !takes_turn(1, "crash B"));
    assert!(takes_turn(1, "crash A"));
    session.act("restart A").unwrap();
    lesson.queue(1, 0..1, &mut session);
    lesson.finish_all(&mut session);
    assert!(!lesson.notice_turn(&mut session));
}
