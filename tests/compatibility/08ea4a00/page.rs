//! Links, snapshots, stars and homework that the page of commit 08ea4a00 wrote. Its drafts, the work of
//! a tab and the other links need the page: `tests/e2e/compatibility.test.mjs`.

use ringscope_course::lessons::StoredProgress;

use super::page_77c48607::{assert_browser_keeps_work, assert_homework_stays, assert_links_run};
use super::storage::Browser;

const COMMIT: &str = "08ea4a00";

#[test]
fn links_to_runs_have_the_same_commands_and_results() {
    assert_links_run(COMMIT);
}

#[test]
fn a_browser_keeps_its_snapshots_and_stars() {
    assert_browser_keeps_work(COMMIT);
}

#[test]
fn a_browser_keeps_the_goals_and_answers_of_a_lesson() {
    let lesson =
        StoredProgress::read(&Browser::open("08ea4a00/page/storage.json"), "05-stale-read");
    assert_eq!((lesson.goals, lesson.answers), (vec![true, false], vec![Some(1), None, None]));
}

#[test]
fn students_keep_their_values_and_their_points() {
    assert_homework_stays(COMMIT, |n, key| format!("N = {n}, how many replicas of {key} are"));
}
