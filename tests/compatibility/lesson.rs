//! A lesson as a lecturer may have written it, with every element that docs/lessons.md describes.

use ringscope::lesson::{Lesson, rehearse};

use super::{kept, read};

/// Returns the lesson after the changelog's upgrade step for version 0.7.
pub fn upgraded() -> String {
    read("lesson.md").replace(" owner ", " replica ")
}

#[test]
fn a_lecturers_lesson_is_accepted_and_its_solution_reaches_the_goal() {
    let lesson = Lesson::parse(&upgraded());
    let lesson = lesson.unwrap_or_else(|mistakes| panic!("{mistakes:?}"));
    assert_eq!((lesson.title.as_str(), lesson.goals.len()), ("One replica is down", 1));
    let lines = |solution: &[&str]| {
        let lines = solution.iter().copied();
        rehearse(&lesson, lines).unwrap_or_else(|error| panic!("{error}"))
    };
    let solution: Vec<&str> = lesson.solution.iter().map(String::as_str).collect();
    let done = lines(&solution);
    assert!(done.watch.is_over(), "{}\n{}", done.told(), done.output);
    assert!(!lines(&solution[..1]).watch.is_over(), "half of it reaches no goal");
    assert!(!lines(&["restart C", solution[0], solution[1]]).watch.is_over(), "it is spoiled");
}

/// Addresses, course pages and the progress that browsers store contain these names.
#[test]
fn every_bundled_lesson_keeps_its_name() {
    let names = "01-ring 02-vnodes 03-replication 04-overlap 05-stale-read 06-sloppy-quorum \
                 07-hinted-handoff 08-read-repair 09-siblings 10-clock-skew 11-anti-entropy 12-add-node \
                 13-hot-keys 14-indexes-lag 15-tombstones 16-consensus 17-recovery 18-not-linearizable";
    for name in names.split_whitespace() {
        let path = kept(&format!("../../lessons/{name}.md"));
        assert!(path.is_file(), "?lesson={name} finds nothing");
    }
}
