//! Work that is continued from a saved file, or in another browser.

use super::exercises::{assigned, named, reloaded, scores, student, try_with};
use super::*;

const ALL: usize = usize::MAX;

/// Returns Ada's browser after tries with so many right parts. `random` stands for the browser.
fn browser(assignment: &Assignment, random: u32, tries: &[usize]) -> Student {
    let mut ada = named(assignment, "Ada");
    ada.open_exercise(0, random).unwrap();
    tries.iter().for_each(|right| drop(try_with(&mut ada, 0, *right)));
    ada
}

fn points_of_tries(student: &Student) -> Vec<usize> {
    student.submission.tasks[0].tries.iter().map(|made| made.points).collect()
}

fn open_line(student: &mut Student, task: usize, random: u32) -> String {
    student.open_exercise(task, random).unwrap().attempt.exercise.line.to_string()
}

#[test]
fn of_two_tries_with_one_number_the_better_one_stays() {
    let assignment = assigned(&["quorums"]);
    for (own, saved, expected) in [
        (&[ALL][..], &[0][..], &[4][..]),
        (&[0], &[ALL], &[4]),
        (&[1, 3], &[2], &[2, 3]),
        (&[2], &[1, 0, 3], &[2, 0, 3]),
    ] {
        let saved = browser(&assignment, 2, saved).submission;
        let mut open = browser(&assignment, 1, own);
        open.continue_from(&saved).unwrap();
        // In the second browser, the page begins with the file and finds the other work in the storage.
        let mut closed = student(&assignment, saved);
        closed.storage = browser(&assignment, 1, own).storage;
        closed.store(false).unwrap();
        for mut ada in [open, closed] {
            let best = *expected.iter().max().unwrap();
            assert_eq!((&*points_of_tries(&ada), ada.submission.score), (expected, best));
            let mut ada = reloaded(&mut ada, "Ada");
            ada.store(false).unwrap();
            assert_eq!(scores(&assignment, &[("a", &ada.submission)])[0].1, best);
        }
    }
}

#[test]
fn a_try_is_not_replaced_by_one_that_only_claims_more() {
    let assignment = assigned(&["quorums"]);
    let mut claimed = browser(&assignment, 2, &[1]).submission;
    claimed.tasks[0].tries[0].points = 4;
    let outdated = browser(&assigned(&["quorums level=3"]), 2, &[ALL]).submission;
    for saved in [claimed, outdated] {
        let mut ada = browser(&assignment, 1, &[3]);
        ada.continue_from(&saved).unwrap();
        assert_eq!((ada.submission.score, ada.open_exercise(0, 9).unwrap().tries[0]), (3, 2));
    }
}

#[test]
fn an_omitted_try_is_restored_only_from_itself() {
    let assignment = assigned(&["quorums"]);
    let mut omitted = browser(&assignment, 1, &[3]).submission;
    omitted.tasks[0].tries[0].omit();
    let mut ada = student(&assignment, omitted);
    ada.continue_from(&browser(&assignment, 2, &[1]).submission).unwrap();
    assert_eq!(ada.submission.score, 3);
    ada.continue_from(&browser(&assignment, 1, &[3]).submission).unwrap();
    assert_eq!(scores(&assignment, &[("a", &ada.submission)])[0].1, 3);
}

#[test]
fn a_try_that_is_continued_elsewhere_gets_new_numbers() {
    // With so few lines, a random choice would often repeat one.
    let assignment = assigned(&["quorums n=2 level=1", "quorums level=1"]);
    for random in 0..20 {
        let mut first = browser(&assignment, random, &[]);
        let shown = [0, 1].map(|task| open_line(&mut first, task, random));
        let mut by_file = named(&assignment, "Ada");
        by_file.continue_from(&first.submission).unwrap();
        let by_course_system = student(&assignment, first.submission.clone());
        for mut second in [by_file, by_course_system] {
            let new = [0, 1].map(|task| open_line(&mut second, task, random));
            assert!(new[0] != shown[0] && new[1] != shown[1], "{random}: {new:?}");
            assert_eq!(open_line(&mut reloaded(&mut second, "Ada"), 0, 99), new[0]);
        }
        first.continue_from(&first.submission.clone()).unwrap();
        assert_eq!(open_line(&mut first, 0, 99), shown[0]);
    }
}

#[test]
fn another_browser_does_not_repeat_an_earlier_try() {
    let assignment = assigned(&["quorums n=3 level=1"]);
    for random in 0..20 {
        let mut first = browser(&assignment, random, &[]);
        let seen = try_with(&mut first, 0, 1).attempt.exercise.line.to_string();
        let mut second = named(&assignment, "Ada");
        second.continue_from(&first.submission).unwrap();
        assert_ne!(open_line(&mut second, 0, 1_000 * random), seen);
        try_with(&mut second, 0, ALL);
        assert_eq!(scores(&assignment, &[("a", &second.submission)])[0].1, 4);
    }
}
