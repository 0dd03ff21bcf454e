//! Exercises as homework.

use super::*;
use crate::practice::{Exercise, Input, Kind as Skill, Mistake, Move, Reply};
use ringscope_page::storage::{MemoryTexts, SharedStorage, TextStorage};

const RING: &str = "replicas positions=64 tokens='A:4 B:21,50 C:38' n=2 keys='3 21 40'";

pub(super) fn assigned(lines: &[&str]) -> Assignment {
    let mut assignment = Assignment { title: "Week 3".into(), ..Assignment::default() };
    lines.iter().for_each(|it| assignment.add_exercise(it, 1).unwrap());
    assignment
}

pub(super) fn student(assignment: &Assignment, work: Submission) -> Student {
    let mut storage = MemoryTexts::default();
    let id = assignment.open_in(&mut storage, &Home::File);
    Student::new((Rc::new(assignment.clone()), id), work, None, Some(SharedStorage::new(storage)))
}

pub(super) fn named(assignment: &Assignment, name: &str) -> Student {
    student(assignment, Submission::new(&assignment.title, name))
}

/// Makes a try with the first `right` parts, and leaves out the others.
pub(super) fn try_with(student: &mut Student, task: usize, right: usize) -> Turn {
    let mut turn = student.open_exercise(task, 7).unwrap();
    let keys = turn.attempt.exercise.parts.iter().map(|it| it.key.clone());
    turn.attempt.replies.iter_mut().zip(keys).take(right).for_each(|(reply, key)| *reply = key);
    student.hand_in(&mut turn, true).unwrap();
    if turn.is_asking() {
        student.hand_in(&mut turn, true).unwrap();
    }
    turn
}

pub(super) fn scores(
    assignment: &Assignment,
    files: &[(&str, &Submission)],
) -> Vec<(String, usize)> {
    let mut book = Gradebook::new(assignment.clone());
    for (path, work) in files {
        book.add(path, Submission::all_in(&work.to_text()).remove(0));
    }
    book.rows.iter().map(|it| (it.student.clone(), it.score())).collect()
}

#[test]
fn each_kind_earns_its_points_in_the_page_and_in_grading() {
    let assignment = assigned(&Skill::ALL.map(Skill::name));
    let mut ada = named(&assignment, "Ada");
    (0..Skill::ALL.len())
        .for_each(|task| assert!(!try_with(&mut ada, task, usize::MAX).can_repeat));
    let book =
        graded(&Assignment::parse(&assignment.to_text()).unwrap(), &[ada.submission.to_link("")]);
    assert_eq!((ada.submission.score, book.rows[0].score(), book.rows[0].most()), (48, 48, 48));
    assert_eq!(book.notes(), [[""; 0]]);
}

#[test]
fn parts_earn_their_share_and_the_best_try_counts() {
    let assignment = assigned(&["replicas level=2 points=8"]);
    let mut ada = named(&assignment, "Ada");
    let turns = [1, 3, 2].map(|right| try_with(&mut ada, 0, right));
    assert_eq!(
        turns.each_ref().map(|it| (it.tries, it.can_repeat)),
        [([1, 3], true), ([2, 3], true), ([3, 3], false)]
    );
    assert!(turns[0].attempt.exercise.line != turns[1].attempt.exercise.line);
    // A fourth try shows the solution of the third, and one in a changed file does not count.
    assert_eq!(try_with(&mut ada, 0, 4).attempt.exercise.line, turns[2].attempt.exercise.line);
    assert_eq!(ada.submission.score, 6);
    let mut more = student(&Assignment { tries: Some(4), ..assignment.clone() }, ada.submission);
    try_with(&mut more, 0, 4);
    more.submission.tasks[0].tries[0].points = 8;
    assert_eq!(
        (more.submission.score, scores(&assignment, &[("a", &more.submission)])[0].1),
        (8, 6)
    );

    let pool = |points| Pool { points, lines: Vec::new() };
    assert_eq!([0, 1, 15, 16].map(|right| pool(4).points_for([right, 16])), [0, 0, 3, 4]);
    assert_eq!([1, 2].map(|right| pool(1).points_for([right, 2])), [0, 1]);
}

#[test]
fn an_unfinished_answer_waits_until_its_exercise_is_opened_again() {
    let assignment = assigned(&["replicas", "moves"]);
    let mut ada = named(&assignment, "Ada");
    let mut turn = ada.open_exercise(0, 7).unwrap();
    ada.make(&mut turn, Move::Choose(0, Some(1)));
    ada.hand_in(&mut turn, false).unwrap();
    assert!(
        turn.attempt.notice.as_ref().unwrap().contains("not complete. “End this try” hands in")
    );

    assert!(ada.open_exercise(1, 7).unwrap().attempt.is_skipped());
    let mut again = ada.open_exercise(0, 7).unwrap();
    assert!(!again.attempt.is_skipped() && again.attempt.replies == turn.attempt.replies);
    (0..2).for_each(|_| ada.hand_in(&mut again, true).unwrap());
    ada.make(&mut again, Move::GoTo(0));
    let next = ada.open_exercise(0, 7).unwrap();
    assert!(next.tries[0] == 2 && next.attempt.is_skipped() && next.attempt.step.is_none());
}

/// Opens the page again in the same browser.
pub(super) fn reloaded(before: &mut Student, name: &str) -> Student {
    Student { storage: before.storage.take(), ..named(&before.assignment, name) }
}

#[test]
fn an_unfinished_answer_of_each_kind_survives_a_reload() {
    let assignment = assigned(&Skill::ALL.map(Skill::name));
    let mut ada = named(&assignment, "Ada");
    for task in 0..assignment.tasks.len() {
        let mut turn = ada.open_exercise(task, 7).unwrap();
        for part in 0..turn.attempt.replies.len() {
            let made = match turn.attempt.exercise.parts[part].input {
                Input::Choice(_) => Move::Choose(part, Some(0)),
                Input::Number | Input::Clock(_) => Move::Type(part, "[1, ".into()),
            };
            ada.make(&mut turn, made);
        }
        ada = reloaded(&mut ada, " ADA");
        let again = ada.open_exercise(task, 8).unwrap().attempt;
        assert!(!again.replies.contains(&Reply::Missing), "{}", again.exercise.line);
        assert_eq!((again.replies, again.step), (turn.attempt.replies, None));
    }
    assert!(ada.submission.tasks.is_empty());
}

#[test]
fn a_stored_draft_belongs_to_one_student_and_one_try() {
    let assignment = assigned(&[RING]);
    let mut ada = named(&assignment, "Ada");
    let mut turn = ada.open_exercise(0, 7).unwrap();
    ada.make(&mut turn, Move::Choose(0, Some(1)));
    let drafts = |student: &Student| {
        let keys = student.storage.as_ref().unwrap().keys().into_iter();
        Vec::from_iter(keys.filter(|it| it.starts_with("ringscope/homework-draft/")))
    };

    let mut bob = reloaded(&mut ada, "Bob");
    assert!(bob.open_exercise(0, 7).unwrap().attempt.is_skipped());

    let (key, line) = (drafts(&bob).remove(0), &turn.attempt.exercise.line);
    let mut ada = reloaded(&mut bob, "Ada");
    for (stored, first) in [
        (format!(r#"["{line}",[{{"Chosen":[2]}}]]"#), Reply::Chosen(vec![2])),
        (format!(r#"["{line}",[{{"Chosen":[99]}}]]"#), Reply::Missing),
        (r#"["replicas seed=2",[{"Chosen":[2]}]]"#.into(), Reply::Missing),
        ("[".into(), Reply::Missing),
    ] {
        ada.storage.as_mut().unwrap().write(&key, &stored).unwrap();
        assert_eq!(ada.open_exercise(0, 7).unwrap().attempt.replies[0], first, "{stored}");
    }
    try_with(&mut ada, 0, 1);
    assert!(drafts(&ada).is_empty());
}

#[test]
fn a_try_without_an_answer_ends_only_after_a_question() {
    let mut ada = named(&assigned(&["quorums"]), "Ada");
    let mut turn = ada.open_exercise(0, 7).unwrap();
    ada.hand_in(&mut turn, true).unwrap();
    assert!(turn.is_asking() && ada.submission.tries("quorums").is_empty());
    // After a move, it asks again.
    ada.make(&mut turn, Move::Type(1, " ".into()));
    ada.hand_in(&mut turn, true).unwrap();
    assert!(turn.is_asking() && ada.submission.tries("quorums").is_empty());
    ada.hand_in(&mut turn, true).unwrap();
    assert!(!turn.is_asking() && ada.submission.tries("quorums").len() == 1);
}

#[test]
fn a_line_whose_solution_was_shown_does_not_come_again() {
    let assignment = assigned(&[RING]);
    assert!(!assignment.tasks[0].varies());
    let turn = try_with(&mut named(&assignment, "Ada"), 0, 1);
    assert_eq!((turn.tries, turn.can_repeat), ([1, 1], false));
}

#[test]
fn the_numbers_depend_on_name_and_browser_but_survive_a_reload() {
    let assignment = assigned(&["replicas"]);
    let line = |student: &mut Student, random| {
        student.open_exercise(0, random).unwrap().attempt.exercise.line.to_string()
    };
    let mut ada = named(&assignment, "Ada");
    let first = line(&mut ada, 1);
    assert_ne!(line(&mut named(&assignment, "Ada"), 2), first);
    assert_ne!(line(&mut named(&assignment, "Bob"), 1), first);
    assert_eq!(line(&mut reloaded(&mut ada, " ADA"), 2), first);
}

#[test]
fn a_second_tab_cannot_repeat_a_try() {
    let assignment = assigned(&["quorums"]);
    let (mut one, mut other) = (named(&assignment, "Ada"), named(&assignment, "Ada"));
    let mut waiting = other.open_exercise(0, 7).unwrap();
    try_with(&mut one, 0, 0);
    other.storage = one.storage.take();
    waiting.attempt.replies =
        waiting.attempt.exercise.parts.iter().map(|it| it.key.clone()).collect();
    other.hand_in(&mut waiting, false).unwrap();
    assert_eq!((other.submission.score, waiting.tries, waiting.attempt.step), (0, [2, 3], None));
}

#[test]
fn a_copied_file_earns_nothing() {
    // With one line, only the digest tells the students apart.
    let assignment = assigned(&[RING, "clocks"]);
    let mut ada = named(&assignment, "Ada");
    (0..2).for_each(|task| drop(try_with(&mut ada, task, usize::MAX)));
    let (own, renamed) =
        (&ada.submission, &Submission { student: "Bob".into(), ..ada.submission.clone() });
    let expected = [("Ada".into(), 8), ("Bob".into(), 0)];
    assert_eq!(scores(&assignment, &[("a", own), ("b", renamed)]), expected);
    let note = "Tries that were made under another name, or with other numbers, earn nothing.";
    assert!(graded(&assignment, &[renamed.to_text()]).rows[0].notes.iter().any(|it| it == note));

    let sent =
        ["Ada Byron_1_assignsubmission_file/a.json", "Bob Noyce_2_assignsubmission_file/a.json"]
            .map(|it| (it, own));
    let expected = [("Ada Byron".into(), 8), ("Bob Noyce".into(), 0)];
    assert_eq!(scores(&assignment, &sent), expected);
    assert_eq!(scores(&assignment, &[sent[1], sent[0]]), expected);
    let group =
        ["Red-Ada Byron_1_assignsubmission_file/a", "Red-Bob Noyce_2_assignsubmission_file/a"]
            .map(|it| (it, own));
    assert!(scores(&assignment, &group).iter().all(|it| it.1 == 8));
}

#[test]
fn after_other_numbers_were_drawn_a_student_has_all_tries_again() {
    let mut assignment = Assignment { tries: Some(1), ..assigned(&["clocks"]) };
    let mut ada = named(&assignment, "Ada");
    try_with(&mut ada, 0, usize::MAX);
    assignment.tasks = assigned(&["clocks level=3"]).tasks;
    assert_eq!(scores(&assignment, &[("a", &ada.submission)])[0].1, 0);
    let mut ada = student(&assignment, ada.submission);
    try_with(&mut ada, 0, usize::MAX);
    assert_eq!(scores(&assignment, &[("a", &ada.submission)])[0].1, 4);
}

#[test]
fn mistakes_are_counted_once_for_each_student() {
    let assignment = assigned(&["quorums n=5 r=2 w=3"]);
    let work = |name: &str, typed: [&str; 2]| {
        let mut student = named(&assignment, name);
        let mut turn = student.open_exercise(0, 7).unwrap();
        (1..).zip(typed).for_each(|(part, it)| turn.attempt.make(Move::Type(part, it.into())));
        turn.attempt.make(Move::Choose(0, Some(1)));
        student.hand_in(&mut turn, true).unwrap();
        student.submission.to_text()
    };
    let book = graded(
        &assignment,
        &[work("Ada", ["2", "3"]), work("Bob", ["3", "2"]), work("Bob", ["3", "2"])],
    );
    let found = Vec::from_iter(book.mistakes().iter().map(|it| (it.students, it.mistake)));
    assert_eq!(found, [(2, Mistake::EqualSum), (1, Mistake::UpForDown)]);
}

#[test]
fn impossible_replies_earn_nothing() {
    let assignment = assigned(&Skill::ALL.map(Skill::name));
    let mut ada = named(&assignment, "Ada");
    (0..Skill::ALL.len()).for_each(|task| drop(try_with(&mut ada, task, 0)));
    for reply in [Reply::Chosen(vec![99]), Reply::Chosen(vec![0; 50]), Reply::Typed("NaN".into())] {
        ada.submission
            .tasks
            .iter_mut()
            .for_each(|it| it.tries[0].replies = vec![reply.clone(); 40]);
        let book = graded(&assignment, &[ada.submission.to_text()]);
        assert_eq!(book.rows[0].score(), 0, "{:?}", book.mistakes());
    }
}

#[test]
fn the_longest_work_fits_into_a_course_system_with_its_points() {
    let one = assigned(&["stamps level=3"]).tasks.remove(0);
    let tasks = (0..100).map(|at| Task { name: format!("stamps-{at}"), ..one.clone() }).collect();
    let assignment = Assignment { tasks, ..assigned(&[]) };
    let (mut work, mut examiner) =
        (Submission::new("Week 3", "Ada"), tries::Examiner::new(&assignment));
    for (task, pool) in assignment.exercises() {
        for (earlier, right) in [3, 12, 7].into_iter().enumerate() {
            let exercise = examiner.exercise((task, pool), ("ada", 7), earlier).unwrap();
            let replies =
                Vec::from_iter(exercise.parts.iter().take(right).map(|it| it.key.clone()));
            let attempt = crate::practice::Attempt::marked(exercise, &replies);
            work.work_on(&task.name).tries.push(Try::of(&attempt, pool, ("ada", 7)));
        }
    }
    let score = |work: &Submission| {
        let mut student = student(&assignment, work.clone());
        student.store(false).map(|()| student.submission.score).unwrap()
    };
    let within = |most| Submission::unpack(&work.pack_within(most).unwrap()).unwrap();
    assert_ne!(within(4_095), work);
    assert_eq!(scores(&assignment, &[("a", &within(4_095))])[0].1, score(&work));
    // With less room, even best tries are left out. They keep their points only for the student.
    let mut resumed = within(2_000);
    assert_eq!(score(&resumed), score(&work));
    assert!(scores(&assignment, &[("a", &resumed)])[0].1 < score(&work));
    resumed.take_from(&work);
    assert_eq!(resumed, work);
}

#[test]
fn all_files_have_the_newest_format() {
    let assignment = assigned(&["quorums"]);
    let mut ada = named(&assignment, "Ada");
    try_with(&mut ada, 0, 1);
    let texts = [
        assignment.to_text(),
        ada.submission.to_text(),
        quorums().to_text(),
        solved(&quorums(), "Ada").to_text(),
    ];
    assert_eq!(texts.map(|it| it.contains(r#""format":2"#)), [true; 4]);
}

#[test]
fn the_same_list_and_seed_give_the_same_pools() {
    let assignment = assigned(&["replicas", "replicas"]);
    assert_eq!(assignment, assigned(&["replicas", "replicas"]));
    let mut other = assigned(&[]);
    other.add_exercise("replicas", 2).unwrap();
    let pools =
        Vec::from_iter(assignment.exercises().chain(other.exercises()).map(|it| &it.1.lines));
    assert_eq!(pools[0][0], Exercise::of("replicas").unwrap().line.to_string());
    let lines = std::collections::BTreeSet::from_iter(pools.iter().copied().flatten());
    assert_eq!((lines.len(), &*assignment.tasks[1].name), (3 * pool::MOST_LINES, "replicas-2"));
}

#[test]
fn values_that_cannot_reach_their_level_still_fill_the_pool() {
    // With one replica, no search skips a token, as level 3 asks.
    let assignment = assigned(&["replicas n=1 level=3"]);
    assert_eq!(assignment.exercises().next().unwrap().1.lines.len(), pool::MOST_LINES);
}

#[test]
fn a_wrong_exercise_is_refused_with_its_cause() {
    for (line, cause) in [
        ("rings", "no kind of exercise"),
        ("quorums n=3 r=4", "from 1 to 3"),
        ("clocks points=0", "1 to 100 points"),
    ] {
        let message = assigned(&[]).add_exercise(line, 1).unwrap_err().message;
        assert!(message.contains(cause), "{message}");
    }
    let mut assignment = assigned(&["quorums"]);
    assignment.tasks[0].pool.as_mut().unwrap().lines.clear();
    assert!(Assignment::parse(&assignment.to_text()).is_err());
}
