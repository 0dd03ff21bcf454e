//! The name under which a browser keeps the work on an assignment.

use super::{quorums, read};
use crate::homework::{Assignment, Home, Point, Student, Submission, Task};
use ringscope_page::storage::{MemoryTexts, SharedStorage};

/// A browser's storage.
struct Browser(Option<SharedStorage>);

impl Browser {
    /// Opens an assignment, gives Ada's first answer unless it is empty, and returns her answer.
    fn answer(&mut self, assignment: &Assignment, home: &Home, answer: &str) -> Option<String> {
        let id = assignment.open_in(self.0.as_mut().unwrap(), home);
        let work = Submission::new(&assignment.title, "Ada");
        let mut student = Student::new((assignment.clone().into(), id), work, None, self.0.take());
        student.store(false).unwrap();
        student.give(0, Point::Question(0), Ok(answer.to_owned())).unwrap();
        self.0 = student.storage.take();
        student.submission.given("quorum", Point::Question(0)).map(str::to_owned)
    }
}

#[test]
fn hosted_work_stays_when_a_task_is_added_and_is_not_that_of_another_course() {
    let mut longer = quorums();
    longer.add(Task::new("queue", read("tests/compatibility/0.6.0/lesson.md"))).unwrap();
    let next_week = Assignment { title: "Week 4".into(), ..quorums() };
    for home in [Home::Address, Home::Page] {
        let mut browser = Browser(Some(SharedStorage::new(MemoryTexts::default())));
        browser.answer(&quorums(), &home("https://example.org/db/week"), "7");
        assert_eq!(
            browser.answer(&longer, &home("https://example.org/db/week"), ""),
            Some("7".into())
        );
        assert_eq!(browser.answer(&next_week, &home("https://example.org/db/week"), ""), None);
    }
    let mut browser = Browser(Some(SharedStorage::new(MemoryTexts::default())));
    browser.answer(&quorums(), &Home::Address("https://example.org/db/week.json"), "7");
    assert_eq!(
        browser.answer(&quorums(), &Home::Address("https://example.org/ds/week.json"), ""),
        None
    );
}

#[test]
fn work_follows_a_page_that_was_uploaded_again_but_not_another_task_of_the_same_name() {
    let changed = |from: &str, to: &str| {
        let mut changed = quorums();
        changed.tasks[0].text = changed.tasks[0].text.replacen(from, to, 1);
        changed
    };
    for (first, second) in
        [(Home::Page("content/1/"), Home::Page("content/2/")), (Home::File, Home::File)]
    {
        let mut browser = Browser(Some(SharedStorage::new(MemoryTexts::default())));
        browser.answer(&quorums(), &first, "7");
        assert_eq!(browser.answer(&changed("# ", "# Other "), &second, ""), None);
        let mut browser = Browser(Some(SharedStorage::new(MemoryTexts::default())));
        browser.answer(&quorums(), &first, "7");
        assert_eq!(
            browser.answer(&changed("why: ", "why: Corrected. "), &second, ""),
            Some("7".into())
        );
    }
}
