//! A course system that has opened the page, through the run-time API of SCORM 1.2.
//!
//! Two players need more than the standard asks for:
//!
//! - Moodle's (`mod/scorm/datamodels/scorm_12.js`) commits only the values that have changed since its
//!   last commit, even if that one has failed. Without a network, it reports success.
//! - Open edX's (`openedx-scorm-xblock`) reports success before it sends a value, and returns no status
//!   and no score. It publishes a grade only with completion, or with a status of success.
//!
//! So a commit without an error means "sent", and never "stored".

use std::rc::Rc;

use super::Submission;
use ringscope_engine::base::Result;

/// The longest value of `cmi.suspend_data`.
const MOST_CHARACTERS: usize = 4_096;
/// Follows a submission in `cmi.suspend_data`, to make it another value.
const FILLER: char = '.';
const STATUS: &str = "cmi.core.lesson_status";
const SCORE: &str = "cmi.core.score.raw";
const WORK: &str = "cmi.suspend_data";

/// Calls a function of the API, and returns its result as a text.
pub type Api = Rc<dyn Fn(&str, &[&str]) -> String>;

#[derive(Clone)]
pub struct CourseSystem {
    api: Api,
    /// Tells this attempt from the student's other ones.
    pub(super) attempt: u64,
    /// The status at the start of the session. Only Open edX leaves it empty.
    status: String,
    /// The score at the start of the session. No report is below it.
    pub percent: usize,
    /// Whether the session is a review or a preview, which changes neither work nor score.
    pub is_review: bool,
    /// Whether it is a preview. That comes before the attempt, so it must reveal no answer.
    pub is_preview: bool,
    /// Whether the last report has failed.
    pub has_failed: bool,
}

impl CourseSystem {
    /// Begins a session, and returns it with the work of its attempt. A new attempt is named by `now_ms`.
    ///
    /// # Errors
    /// If the stored work is damaged.
    pub fn open(api: Api, title: &str, now_ms: u64) -> Result<(Self, Submission)> {
        // If this fails, the first report fails too, and says so.
        api("LMSInitialize", &[""]);
        let get = |name: &str| api("LMSGetValue", &[name]);
        let stored = get(WORK);
        let mut work = match stored.trim_end_matches(FILLER) {
            "" => {
                let (name, id) = (get("cmi.core.student_name"), get("cmi.core.student_id"));
                Submission::new(title, &format!("{name} ({id})"))
            }
            packed => Submission::unpack(packed)?,
        };
        let mode = get("cmi.core.lesson_mode");
        let system = Self {
            attempt: work.attempt.unwrap_or(now_ms),
            status: get(STATUS),
            percent: get(SCORE).parse().map_or(0, |it: f64| it.round() as usize),
            is_review: matches!(&*mode, "review" | "browse"),
            is_preview: mode == "browse",
            has_failed: false,
            api,
        };
        // Moodle completes an attempt that ends as "not attempted".
        match (&*system.status, system.is_review) {
            ("not attempted", true) => _ = system.set(STATUS, "browsed"),
            ("not attempted" | "browsed", false) => _ = system.set(STATUS, "incomplete"),
            ("", false) if stored.is_empty() => _ = system.set(STATUS, "incomplete"),
            _ => {}
        }
        work.is_handed_in |= system.was_complete();
        Ok((system, work))
    }

    /// A system with a pass mark replaces "completed" by its verdict.
    fn was_complete(&self) -> bool {
        matches!(&*self.status, "completed" | "passed" | "failed")
    }

    /// Sends the work, and its score in percent of `most`. `repeats`: also the values that have not changed.
    pub(super) fn report(&mut self, work: &Submission, most: usize, repeats: bool) {
        let percent = self.percent.max((100 * work.score + most / 2) / most.max(1));
        let stored = Submission { attempt: Some(self.attempt), ..work.clone() };
        let packed = stored.pack_within(MOST_CHARACTERS - 1);
        if (repeats || self.has_failed) && !self.status.is_empty() {
            // After these slightly different values, Moodle sends the real ones again.
            let lower = percent.checked_sub(1).map_or("0".to_owned(), |it| format!("{it}.99"));
            let status = (!self.was_complete()).then_some("incomplete");
            self.send(&lower, packed.as_ref().map(|it| format!("{it}{FILLER}")), status);
        }
        let status = work.is_handed_in.then_some("completed");
        self.has_failed = !self.send(&percent.to_string(), packed, status);
        if self.status.is_empty() {
            // With this element of SCORM 2004, Open edX publishes the grade of incomplete work.
            self.set("cmi.success_status", "unknown");
        }
    }

    /// Returns false if the system has refused anything.
    fn send(&self, score: &str, packed: Option<String>, status: Option<&str>) -> bool {
        // A system need not support these two.
        self.set("cmi.core.score.min", "0");
        self.set("cmi.core.score.max", "100");
        self.set(SCORE, score)
            & packed.is_some_and(|it| self.set(WORK, &it))
            & status.is_none_or(|it| self.set(STATUS, it))
            & self.set("cmi.core.exit", "suspend")
            & ((self.api)("LMSCommit", &[""]) == "true")
    }

    fn set(&self, name: &str, value: &str) -> bool {
        (self.api)("LMSSetValue", &[name, value]) == "true"
    }
}
