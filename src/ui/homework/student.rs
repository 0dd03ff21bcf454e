//! Begins and ends a student's work, and opens its tasks.

use ringscope_page::storage::SharedStorage;
use std::rc::Rc;

use js_sys::{Date, JsString};
use yew::Callback;

use super::scorm::find_api;
use super::state::Homework;
use super::{EMBEDDED, UNDER_WAY};
use crate::base::{Error, Result};
use crate::lab::challenge::File;
use crate::ui::build::{self, Assigned};
use crate::ui::challenges::Challenges;
use crate::ui::driver::Service;
use crate::ui::lessons::{Lessons, OpenTask};
use crate::ui::platform;
use ringscope_course::homework::{
    Assignment, CourseSystem, Home, LevelStart, Point, Student, Submission, proof_of_code,
    proof_of_run, storage_key,
};
use ringscope_course::lessons::{Origin, TaskId};
use ringscope_page::address::Destination;
use ringscope_page::learn::{CHALLENGES, HOMEWORK, LESSONS};
use ringscope_page::text;

/// In the fragment, marks the entry of the browser's history that tasks are opened in.
const IN_TASK: &str = "task=open";

impl Homework {
    fn assignment(&self) -> Result<Rc<Assignment>> {
        let assignment = self.store.get().assignment.clone();
        assignment.ok_or_else(|| Error::invalid(text!("this is not an assignment")))
    }

    /// Returns the name under which the browser stores the work.
    fn id(&self, assignment: &Assignment) -> TaskId {
        let state = self.store.get();
        let (file, page) = (platform::resolved(&state.address), platform::page_address());
        let home = match state.is_embedded {
            true => Home::Page(&page),
            false if state.address.is_empty() => Home::File,
            false => Home::Address(&file),
        };
        assignment.open_in(&mut *platform::text_storage(), &home)
    }

    /// Continues with the student whom the course system names, or with the last one in this browser.
    pub fn resume(&self) -> Result<()> {
        let assignment = self.assignment()?;
        if let Some(api) = platform::document().get_element_by_id(EMBEDDED).and_then(|_| find_api())
        {
            let (course, work) = CourseSystem::open(api, &assignment.title, Date::now() as u64)?;
            return self.begin(work, Some(course));
        }
        let last = platform::text_storage().read(&storage_key(&self.id(&assignment), ""));
        last.map_or(Ok(()), |name| self.begin_as(&name))
    }

    /// Begins under a name in composed Unicode, unless this browser has work under the name as it is.
    pub fn begin_as(&self, name: &str) -> Result<()> {
        let assignment = self.assignment()?;
        let mut work = Submission::new(&assignment.title, name);
        if platform::text_storage()
            .read(&storage_key(&self.id(&assignment), &work.identity()))
            .is_none()
        {
            work.student = JsString::from(work.student).normalize("NFC").into();
        }
        self.begin(work, None)
    }

    /// Continues the work that a student has saved as a file.
    pub fn continue_from(&self, text: &str) -> Result<()> {
        let (assignment, saved) = (self.assignment()?, Submission::all_in(text).remove(0)?);
        if saved.assignment != assignment.title {
            return Err(Error::invalid(text!(
                "this is for another assignment: {title}",
                title = saved.assignment
            )));
        }
        if self.store.get().student.is_none() {
            // If storage fails, the file's work must still be added.
            let _ = self.begin(Submission::new(&assignment.title, &saved.student), None);
        }
        self.store
            .reduce_mut(|state| state.student_mut().map_or(Ok(()), |it| it.continue_from(&saved)))
    }

    fn begin(&self, submission: Submission, course: Option<CourseSystem>) -> Result<()> {
        let assignment = self.assignment()?;
        let id = self.id(&assignment);
        platform::keep(&storage_key(&id, ""), &submission.student);
        platform::mark_root(UNDER_WAY, true);
        let storage = platform::local_storage().map(SharedStorage::new);
        let mut student = Student::new((assignment, id), submission, course, storage);
        let stored = student.store(false);
        self.store.reduce_mut(|state| state.student = Some(Rc::new(student)));
        stored
    }

    /// Ends a student's work. It stays stored under their name.
    pub fn leave(&self) {
        if let Some(student) = &self.store.get().student {
            platform::text_storage().remove(&storage_key(&student.id, ""));
        }
        self.store.reduce_mut(|state| (state.student, state.turn) = (None, None));
        platform::mark_root(UNDER_WAY, false);
    }

    pub async fn open_task(self: &Rc<Self>, at: usize) -> Result<()> {
        match self.assignment()?.tasks[at].pool {
            Some(_) => self.store.reduce_mut(|state| state.open_exercise(at))?,
            None => self.open_content(at).await?,
        }
        // A reload and Back return to the list of tasks. That is worth an entry also in a frame.
        let list = format!("#panel={}", HOMEWORK.id);
        if !platform::fragment().contains(IN_TASK) {
            platform::set_fragment(|_| list.clone());
            platform::push_entry(&platform::query(), None);
        }
        platform::set_fragment(|_| format!("{list}&{IN_TASK}"));
        Ok(())
    }

    /// Opens a lesson, a challenge or a level in its own tab.
    async fn open_content(self: &Rc<Self>, at: usize) -> Result<()> {
        let Some(name) = self.store.get().student.as_ref().map(|it| it.submission.student.clone())
        else {
            return Ok(());
        };
        let assignment = self.assignment()?;
        let (task, this) = (&assignment.tasks[at], Rc::clone(self));
        let text = task.with_images(&task.text_for(&name)?);
        let level = self.store.get().student.as_ref().and_then(|it| it.level(at));
        let give = self.receiver(name, Rc::clone(&assignment), at);
        let place =
            text!("Task {number} of {count}", number = at + 1, count = assignment.tasks.len());
        let task = OpenTask {
            origin: Origin::Task { name: place, address: self.store.get().address.clone() },
            home: HOMEWORK,
            progress: Rc::new(move || {
                let student = &this.store.get().student;
                student
                    .as_ref()
                    .map(|it| it.submission.progress_in(&assignment.tasks[at].name))
                    .unwrap_or_default()
            }),
            recorder: proof_of_run,
            is_preview: self
                .store
                .get()
                .student
                .iter()
                .flat_map(|it| &it.course)
                .any(|it| it.is_preview),
            on_answer: give.reform(|(question, answer)| (Point::Question(question), Ok(answer))),
            on_proof: give.reform(|(goal, proof)| (Point::Proof(goal), proof)),
        };
        if let Some(LevelStart { name, code }) = level {
            let on_pass = task.on_proof.reform(|code: String| (0, Ok(proof_of_code(&code))));
            let level =
                Assigned { origin: task.origin, text, code, student: Some((name, on_pass)) };
            build::OPEN_TASK.load().await?(&self.driver, level).await?;
        } else if File::is_in(&text) {
            Challenges::of(&self.driver).open_task(task, text, None).await?;
        } else {
            Lessons::of(&self.driver).open_task(task, &text).await;
            self.driver.open(Destination::Tab(LESSONS));
        }
        Ok(())
    }

    /// Closes the open task after Back.
    pub fn follow_history(&self) {
        if self.store.get().student.is_none() || platform::fragment().contains(IN_TASK) {
            return;
        }
        let lessons = Lessons::of(&self.driver);
        if self.store.get().turn.is_some() {
            self.store.reduce_mut(|state| state.turn = None);
        } else if lessons.state(|it| it.open.as_ref().is_some_and(|open| open.origin.is_task())) {
            lessons.leave_lesson();
        } else if self.driver.open_in(CHALLENGES).is_some() {
            Challenges::of(&self.driver).close();
        }
    }

    /// Returns the callback that takes the answers and proofs of a task, for as long as its student works.
    fn receiver(
        self: &Rc<Self>,
        name: String,
        assignment: Rc<Assignment>,
        task: usize,
    ) -> Callback<(Point, Result<String>)> {
        self.store.reduce_mut_callback_with(move |state, (point, given)| {
            let is_same = |it: &&mut Student| {
                it.submission.student == name && Rc::ptr_eq(&it.assignment, &assignment)
            };
            if let Some(Err(error)) =
                state.student_mut().filter(is_same).map(|it| it.give(task, point, given))
            {
                state.problem = Some(error.message);
            }
        })
    }
}
