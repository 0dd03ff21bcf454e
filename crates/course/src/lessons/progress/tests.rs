//! Runs every lesson as the page does, frame by frame.

use std::fs;
use std::path::Path;

use super::*;
use crate::chapters::tests::course;
use crate::sweep::Sweep;
use ringscope_page::session::opening;

pub(super) fn begin_lesson(name: &str, session: &mut PageSession) -> LessonProgress {
    let path =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons").join(format!("{name}.md"));
    let text = fs::read_to_string(path).expect("there is such a lesson");
    let lesson = Lesson::parse(&text).unwrap_or_else(|mistakes| panic!("{name}: {mistakes:?}"));
    let origin = Origin::Own(name.to_owned());
    LessonProgress::begin(origin, Rc::new(lesson), StoredProgress::default(), session)
        .unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// Returns the names of the bundled lessons.
pub(super) fn listed() -> Vec<String> {
    course("").lessons().map(|it| it.name().to_owned()).collect()
}

/// Advances frame by frame until all commands have finished.
fn play(lesson: &mut LessonProgress, session: &mut PageSession) -> Vec<GoalNews> {
    let mut reports = Vec::new();
    for _ in 0..200_000 {
        while lesson.start_next(session) {}
        reports.extend(lesson.judge_goals(session));
        if !lesson.is_busy() {
            return reports;
        }
        session.frame(16.0, &mut || true);
    }
    panic!("no end: {:?}", lesson.groups);
}

fn all_lines(lesson: &LessonProgress, group: usize) -> std::ops::Range<usize> {
    0..lesson.groups[group].len()
}

#[test]
fn each_solution_reaches_its_goals_at_any_speed() {
    for listed in course("").lessons() {
        let mut ends = Vec::new();
        for skips_ahead in [false, true] {
            let mut session = opening::session();
            let mut lesson = begin_lesson(listed.name(), &mut session);
            assert!(
                lesson.judge_goals(&session).is_empty(),
                "{}: reached without its reader",
                listed.name()
            );
            let solution = lesson.solution();
            lesson.queue(solution, all_lines(&lesson, solution), &mut session);
            if skips_ahead {
                lesson.finish_all(&mut session);
            }
            let reports = play(&mut lesson, &mut session);
            assert_eq!(
                lesson.reached(),
                lesson.goals.len(),
                "{}: {:?}",
                listed.name(),
                lesson.groups
            );
            assert_eq!(reports.len(), lesson.goals.len());
            assert_eq!(lesson.kept.reached(), lesson.goals.len());
            ends.push(session.world().trace().digest());
        }
        assert_eq!(ends[0], ends[1], "{}: who watches comes to another end", listed.name());
    }
}

#[test]
fn a_goal_stays_reached_and_its_events_can_be_visited() {
    let mut session = opening::session();
    let mut lesson = begin_lesson("05-stale-read", &mut session);
    lesson.queue(0, all_lines(&lesson, 0), &mut session);
    let reports = play(&mut lesson, &mut session);
    assert_eq!(reports.len(), 1, "{:?}", lesson.groups);
    assert!((reports[0].goal, reports[0].goals, reports[0].is_reached) == (1, 2, true));
    let Shown::Reached(points) = lesson.goals[0].clone() else { panic!("{:?}", lesson.goals) };
    let written = &points[0];
    assert!(written.words.contains("written as"), "{written:?}");
    // The goal stays reached on another branch.
    session.act("undo").expect("something was done");
    session.act("get Flights 'Flight 47'").expect("it can be read");
    assert!(lesson.judge_goals(&session).is_empty() && lesson.reached() == 1);
    assert!(session.go_after(written.branch, written.event));
    assert_eq!((session.world().now(), session.playing), (written.at, false));
    assert!(session.selected().is_some());
    // Looking at the past undoes nothing.
    assert!(lesson.judge_goals(&session).is_empty() && lesson.reached() == 1);
    session.go_to_end(written.branch);
    lesson.visit(written, &mut session);
    assert_eq!(session.world().now(), written.at);
    // The next command runs at the end of the branch.
    lesson.queue(1, all_lines(&lesson, 1), &mut session);
    play(&mut lesson, &mut session);
    assert_eq!(lesson.reached(), 2, "{:?}", lesson.groups[1]);
    // The lesson ignores other clusters.
    session.act("cluster nodes=3").expect("it can be built");
    assert!(!lesson.is_here(&session) && lesson.judge_goals(&session).is_empty());
}

#[test]
fn commands_change_only_the_cluster_and_a_failure_drops_the_waiting_ones() {
    let text = "# T\nSource: s\n\n```setup\ncluster nodes=3\ntable T id\n```\n\n```try\nput T a '{}'\nsnapshot x\nput T b '{}'\n\
                discard main\nrestore x\n```\n\n```goal\nw\nsee a => {r} client: put T/b\nbecause: {a}\n```\n\n\
                ```solution\nput T b '{}'\n```\n";
    let lesson = Rc::new(Lesson::parse(text).expect("it is a lesson"));
    let mut session = opening::session();
    let origin = Origin::File("x.md".to_owned());
    let begin = |lesson: Rc<Lesson>, session: &mut PageSession| {
        LessonProgress::begin(origin.clone(), lesson, StoredProgress::default(), session)
    };
    let mut progress = begin(Rc::clone(&lesson), &mut session).expect("its setup makes sense");
    progress.queue(0, 0..5, &mut session);
    play(&mut progress, &mut session);
    let states = |progress: &LessonProgress| -> Vec<LineState> {
        progress.groups[0].iter().map(|line| line.state.clone()).collect()
    };
    assert!(matches!(
        &states(&progress)[..],
        [LineState::Done(_), LineState::Failed(why), LineState::Open, LineState::Open, LineState::Open]
            if why.contains("command bar")
    ));
    for refused in [3, 4] {
        progress.queue(0, refused..refused + 1, &mut session);
        play(&mut progress, &mut session);
        assert!(matches!(&states(&progress)[refused], LineState::Failed(_)));
    }
    // A setup that fails halfway restores the previous history.
    let before = session.history().branch().id;
    let wrong =
        Lesson { setup: vec!["cluster nodes=3".into(), "crash Q".into()], ..(*lesson).clone() };
    let refused = begin(Rc::new(wrong), &mut session).err().expect("there is no node Q");
    assert!(refused.message.starts_with("crash Q"), "{refused}");
    assert_eq!(session.history().branch().id, before);
    let other = Lesson { setup: vec!["table U id".into()], ..(*lesson).clone() };
    assert!(
        begin(Rc::new(other), &mut session).is_err_and(|error| error.message.contains("cluster"))
    );
}

/// Saves the place, and continues from its text on a new session.
fn reloaded(
    lesson: &mut LessonProgress,
    session: &mut PageSession,
) -> (LessonProgress, PageSession) {
    use ringscope_page::share::{Run, record_exactly, replay_on};

    let text = lesson.save(session, &|session| record_exactly(session)?.to_text()).to_text();
    let place = SavedPlace::parse(&text).expect("it is whole");
    let run = Run::parse(place.run.as_ref().expect("it is short")).expect("it is whole");
    let mut session = opening::session();
    let parts = (lesson.origin.clone(), Rc::clone(&lesson.lesson), StoredProgress::default());
    let replay = |session: &mut PageSession| replay_on(session, run.clone(), None);
    let (lesson, lost) = LessonProgress::resume(parts, &place, &mut session, &replay).unwrap();
    assert_eq!(lost, None);
    (lesson, session)
}

#[test]
fn each_lesson_can_be_solved_with_a_reload_halfway() {
    for listed in Sweep::Small.sample(course("").lessons()) {
        let (name, mut session) = (listed.name(), opening::session());
        let mut before = begin_lesson(name, &mut session);
        let solution = before.solution();
        let (half, all) = (before.groups[solution].len() / 2, before.groups[solution].len());
        before.queue(solution, 0..half, &mut session);
        (before.step, before.kept.answers[0]) = (1, Some(1));
        let (mut after, mut restored) = reloaded(&mut before, &mut session);
        assert_eq!(restored.world().trace().digest(), session.world().trace().digest(), "{name}");
        assert_eq!((after.step, &after.kept.answers), (1, &before.kept.answers), "{name}");
        assert_eq!((&after.groups, &after.goals), (&before.groups, &before.goals), "{name}");
        assert!(after.is_here(&restored) && after.judge_goals(&restored).is_empty(), "{name}");
        after.queue(solution, half..all, &mut restored);
        after.finish_all(&mut restored);
        assert_eq!(after.reached(), after.goals.len(), "{name}");
    }
}

#[test]
fn a_place_has_the_lessons_cluster_and_keeps_its_step_if_the_run_is_lost() {
    let mut session = opening::session();
    let mut lesson = begin_lesson("05-stale-read", &mut session);
    lesson.queue(0, all_lines(&lesson, 0), &mut session);
    play(&mut lesson, &mut session);
    lesson.step = 2;
    let digest = session.world().state_digest();
    session.act("cluster nodes=3").expect("it can be built");
    let (after, restored) = reloaded(&mut lesson, &mut session);
    assert_eq!((after.reached(), restored.world().state_digest()), (1, digest));
    assert_eq!(session.world().config().nodes, 3);

    let place = lesson.save(&mut session, &|_| Err(Error::refused("too long")));
    let parts = (lesson.origin.clone(), Rc::clone(&lesson.lesson), StoredProgress::default());
    let failing = |_: &mut PageSession| Err(Error::refused("too long"));
    let (after, lost) = LessonProgress::resume(parts, &place, &mut session, &failing).unwrap();
    assert_eq!((after.step, after.reached(), lost.as_deref()), (2, 1, Some("too long")));
    assert!(after.is_here(&session) && SavedPlace::parse("AAAA").is_none());
}
