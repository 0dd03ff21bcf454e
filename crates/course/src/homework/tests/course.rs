//! A student's work in a stand-in for Moodle's player.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use super::{quorums, solved};
use crate::homework::{Api, CourseSystem, Point, Student, package};
use ringscope_page::storage::{MemoryTexts, SharedStorage};

type Values = BTreeMap<String, String>;

const STATUS: &str = "cmi.core.lesson_status";
const SCORE: &str = "cmi.core.score.raw";

#[derive(Clone, Default)]
struct Moodle(Rc<RefCell<Server>>);

#[derive(Default)]
struct Server {
    values: Values,
    /// While commits are lost, their result: "false" after an error of the server, "true" without a network.
    lost_with: Option<&'static str>,
    sessions: u64,
}

impl Moodle {
    /// The player reads the server's values once, and commits each change once.
    fn player(&self) -> Api {
        let mut values = self.0.borrow().values.clone();
        if values.entry(STATUS.into()).or_insert("not attempted".into()) == "completed" {
            values.insert("cmi.core.lesson_mode".into(), "review".into());
        }
        values.insert("cmi.core.student_name".into(), "Ada".into());
        let (moodle, player) = (self.clone(), RefCell::new((values.clone(), values)));
        Rc::new(move |function, arguments| {
            let ((values, sent), server) = (&mut *player.borrow_mut(), &mut *moodle.0.borrow_mut());
            match (function, arguments) {
                ("LMSGetValue", [name]) => return values.get(*name).cloned().unwrap_or_default(),
                ("LMSSetValue", [name, value]) => {
                    values.insert((*name).into(), (*value).into());
                }
                ("LMSCommit", _) => {
                    let mut changed = values.clone();
                    changed.retain(|name, value| sent.get(name) != Some(value));
                    sent.clone_from(values);
                    match server.lost_with {
                        Some(result) => return result.into(),
                        None => server.values.extend(changed),
                    }
                }
                _ => {}
            }
            "true".into()
        })
    }

    /// Opens the assignment in the browser of an earlier session, or else in a new browser.
    fn open(&self, earlier: Option<Student>) -> Student {
        let (assignment, api) = (quorums(), self.player());
        self.0.borrow_mut().sessions += 1;
        let now = self.0.borrow().sessions;
        let (course, work) = CourseSystem::open(api, &assignment.title, now).unwrap();
        let storage =
            earlier.and_then(|it| it.storage).or(Some(SharedStorage::new(MemoryTexts::default())));
        let mut student =
            Student::new((assignment.into(), Default::default()), work, Some(course), storage);
        student.store(false).unwrap();
        student
    }

    fn lose_commits(&self, result: Option<&'static str>) {
        self.0.borrow_mut().lost_with = result;
    }

    fn record(&self) -> String {
        let values = &self.0.borrow().values;
        format!("{} {}", values[SCORE], values[STATUS])
    }
}

/// Answers one of the three questions correctly, which is worth 25%.
fn answer(student: &mut Student, question: usize) {
    let solved = solved(&student.assignment, &student.submission.student);
    let given = solved.tasks[0].answers[question].clone();
    student.give(0, Point::Question(question), Ok(given)).unwrap();
}

fn hand_in(student: &mut Student) {
    student.submission.is_handed_in = true;
    student.store(true).unwrap();
}

fn has_failed(student: &Student) -> bool {
    student.course.as_ref().unwrap().has_failed
}

#[test]
fn handing_in_repeats_what_a_commit_has_lost() {
    for result in ["false", "true"] {
        let moodle = Moodle::default();
        let mut student = moodle.open(None);
        moodle.lose_commits(Some(result));
        answer(&mut student, 0);
        assert_eq!((&*moodle.record(), has_failed(&student)), ("0 incomplete", result == "false"));
        hand_in(&mut student);
        moodle.lose_commits(None);
        hand_in(&mut student);
        assert_eq!((&*moodle.record(), has_failed(&student)), ("25 completed", false));
        assert_eq!(moodle.open(None).submission.score, 1);
    }
}

#[test]
fn an_answer_without_a_point_repeats_a_score_that_has_failed() {
    let moodle = Moodle::default();
    let mut student = moodle.open(None);
    moodle.lose_commits(Some("false"));
    answer(&mut student, 0);
    moodle.lose_commits(None);
    student.give(0, Point::Question(1), Ok("Z".into())).unwrap();
    assert_eq!(moodle.record(), "25 incomplete");
}

#[test]
fn the_next_session_sends_what_only_the_browser_has() {
    for (result, is_first_lost) in [("false", false), ("true", false), ("false", true)] {
        let moodle = Moodle::default();
        moodle.lose_commits(is_first_lost.then_some(result));
        let mut student = moodle.open(None);
        moodle.lose_commits(Some(result));
        answer(&mut student, 0);
        hand_in(&mut student);
        moodle.lose_commits(None);
        moodle.open(Some(student));
        assert_eq!(moodle.record(), "25 completed");
    }
}

#[test]
fn the_work_of_two_browsers_is_merged() {
    let moodle = Moodle::default();
    let mut first = moodle.open(None);
    let mut second = moodle.open(None);
    answer(&mut first, 0);
    answer(&mut second, 1);
    moodle.open(Some(first));
    assert_eq!(moodle.record(), "50 incomplete");
}

#[test]
fn a_score_is_not_lowered() {
    let moodle = Moodle::default();
    moodle.0.borrow_mut().values.insert(SCORE.into(), "50".into());
    answer(&mut moodle.open(None), 0);
    assert_eq!(moodle.record(), "50 incomplete");
}

#[test]
fn a_review_changes_nothing_and_shows_what_only_the_browser_has() {
    let moodle = Moodle::default();
    let mut student = moodle.open(None);
    hand_in(&mut student);
    moodle.lose_commits(Some("false"));
    answer(&mut student, 0);
    moodle.lose_commits(None);
    let before = moodle.0.borrow().values.clone();
    let mut review = moodle.open(Some(student));
    answer(&mut review, 1);
    assert_eq!((review.submission.score, &moodle.0.borrow().values), (1, &before));
}

#[test]
fn a_new_attempt_begins_without_points() {
    for began_elsewhere in [false, true] {
        let moodle = Moodle::default();
        let mut student = moodle.open(None);
        answer(&mut student, 0);
        hand_in(&mut student);
        moodle.0.borrow_mut().values.clear();
        if began_elsewhere {
            moodle.open(None);
        }
        assert_eq!(moodle.open(Some(student)).submission.score, 0);
        assert_eq!(moodle.record(), "0 incomplete");
    }
}

#[test]
fn a_package_names_the_status_in_plain_text() {
    let zip = package::scorm(&quorums(), r#"<html data-one-file><meta charset="utf-8">"#).unwrap();
    // The manifest is the first file, after a header of 30 bytes, its name and its extra field.
    let start = 30 + usize::from(zip[26]) + usize::from(zip[28]);
    let manifest = std::io::read_to_string(flate2::read::DeflateDecoder::new(&zip[start..]));
    assert!(manifest.unwrap().contains(STATUS));
}
