//! Grades submissions between the frames of the page, and shows their runs.

use std::rc::Rc;

use gloo::file::File;
use yew::Callback;

use super::state::{Homework, HomeworkState, OpenSheet, Received, SLICE_MS, about};
use crate::base::Result;
use crate::ui::build::judge::Judge;
use crate::ui::build::{self, Assigned};
use crate::ui::challenges::Challenges;
use crate::ui::driver::{Driver, Service};
use crate::ui::lessons::OpenTask;
use crate::ui::platform::{self, Unsaved};
use ringscope_course::homework::{
    Content, DueAttack, Gradebook, Kind, Point, Sender, Sheet, Submission, code_in, download,
    proof_of_run,
};
use ringscope_course::lessons::Origin;
use ringscope_judge::{Job, LONGEST_GRADING_S};
use ringscope_page::learn::GRADE;
use ringscope_page::session::on_demand::{Code, not_loaded};
use ringscope_page::text;

impl HomeworkState {
    /// Returns a job whose verdict the next submission needs, with a sentence about it.
    fn due(&self) -> Option<(String, Job)> {
        let (book, submission) =
            (self.book.as_ref()?, self.submissions.get(self.graded)?.submission.as_ref().ok()?);
        let DueAttack { task, job } = book.attacks.due(&book.assignment, submission)?;
        Some((text!("Attacking {task} of {student}", task, student = submission.student), job))
    }

    fn name_students(&mut self) {
        if let Some((open, book)) = self.sheet.as_ref().zip(self.book.as_mut()) {
            open.sheet.name_students(Rc::make_mut(book));
        }
    }

    /// Grades until the time is up, or a submission needs the judge. Returns false if none waits.
    fn grade_for(&mut self, has_time: impl Fn() -> bool) -> bool {
        while has_time() && self.due().is_none() {
            if !self.grade_next() {
                return false;
            }
        }
        true
    }

    /// Returns false if no submission waits.
    fn grade_next(&mut self) -> bool {
        let Some((book, received)) = self.book.as_mut().zip(self.submissions.get(self.graded))
        else {
            return false;
        };
        Rc::make_mut(book).add(&received.file, received.submission.clone());
        platform::ask_before_closing(Unsaved::Grades, true);
        self.graded += 1;
        if self.graded == self.submissions.len() {
            self.name_students();
        }
        true
    }
}

impl Homework {
    /// Takes the submissions in a text. They wait until there is an assignment.
    pub fn receive(&self, name: &str, text: Result<String>) {
        if text.as_deref().is_ok_and(|it| download::is_empty_text(name, it)) {
            return;
        }
        let all = text.map_or_else(|error| vec![Err(error)], |text| Submission::all_in(&text));
        let received = |submission| Rc::new(Received { file: name.to_owned(), submission });
        self.store.reduce_mut(|state| state.submissions.extend(all.into_iter().map(received)));
    }

    /// The same, unless the file is the lecturer's sheet of grades.
    ///
    /// # Errors
    /// If it is another sheet.
    pub fn receive_file(&self, name: &str, text: Result<String>) -> Result<()> {
        let is_sheet = [".csv", ".xls", ".xlsx", ".ods"]
            .iter()
            .any(|it| name.to_ascii_lowercase().ends_with(it));
        let has_links = text.as_deref().is_ok_and(|it| Kind::of(it).is_some());
        // Moodle's sheet repeats the links that students have handed in as text.
        let repeats = || {
            text.as_deref().is_ok_and(|it| Sheet::parse(it).is_ok())
                && !self.store.get().submissions.is_empty()
        };
        if is_sheet && Sender::of_path(name).is_none() && (!has_links || repeats()) {
            return self.open_sheet(name, text);
        }
        self.receive(name, text);
        Ok(())
    }

    /// Removes the submissions and the sheet.
    pub fn clear(&self) {
        self.store.reduce_mut(|state| {
            (state.submissions, state.graded, state.sheet) = Default::default();
            state.book = state.book.take().map(|it| Gradebook::new(it.assignment.clone()).into());
        });
        platform::ask_before_closing(Unsaved::Grades, false);
    }

    pub async fn receive_zip(&self, name: &str, file: &File) -> Result<()> {
        download::check_size(file.size())?;
        let zip = platform::bytes_of(file.as_ref()).await.unwrap_or_default();
        let decode = platform::decoder().await?;
        download::unpack(name, &zip, &mut |path, bytes| {
            self.receive(path, bytes.and_then(|bytes| decode(path, &bytes)));
        })
    }

    pub fn open_sheet(&self, name: &str, text: Result<String>) -> Result<()> {
        self.store.reduce_mut(|state| {
            // After a refusal, the earlier sheet must not pass for the new one.
            state.sheet = None;
            let sheet = text.and_then(|it| Sheet::parse(&it)).map_err(|it| about(name, &it))?;
            state.sheet =
                Some(OpenSheet { name: name.to_owned(), sheet: sheet.into(), heading: None });
            state.name_students();
            Ok(())
        })
    }

    pub async fn grade(&self) -> Result<()> {
        // Any run can have calls of DynamoDB's API.
        Driver::fetch_code(&[Code::Api, Code::Protocols]).await;
        Code::Api.is_installed().then_some(()).ok_or_else(not_loaded)?;
        // An earlier call that waits for the judge grades the new submissions too.
        while self.store.get().attack.is_none() {
            if let Some((words, job)) = self.store.get().due() {
                self.store.reduce_mut(|state| state.attack = Some((words, [0, 1])));
                let result = self.attack(&job).await;
                self.store.reduce_mut(|state| state.attack = None);
                result?;
            } else if self.store.reduce_mut(|state| state.grade_for(platform::slice(SLICE_MS))) {
                platform::breathe().await;
            } else {
                break;
            }
        }
        Ok(())
    }

    /// Each program gets a worker of its own, so that one that hangs costs only its own task.
    async fn attack(&self, job: &Job) -> Result<()> {
        let on_progress = |runs| {
            self.store
                .reduce_mut(|state| state.attack.iter_mut().for_each(|(_, done)| *done = runs));
        };
        let verdict = Judge::start().await?.run(job, LONGEST_GRADING_S, &on_progress).await;
        self.store.reduce_mut(|state| match (verdict, &mut state.book) {
            (Ok(verdict), Some(book)) => Rc::make_mut(book).attacks.record(job, &verdict),
            // The gradebook refuses a submission that lacks a verdict.
            _ => _ = state.grade_next(),
        });
        Ok(())
    }

    /// Shows the run with which the student of a row has reached a goal or star.
    pub async fn show_run(&self, row: usize, task: usize, goal: usize) -> Result<()> {
        let found = self.store.get().book.as_ref().map(|it| {
            (
                it.assignment.tasks[task].clone(),
                it.rows[row].submission.clone(),
                it.rows[row].student.clone(),
            )
        });
        let Some((task, submission, name)) = found else { return Ok(()) };
        let text = task.text_for(&submission.student)?;
        let proof = submission.given(&task.name, Point::Proof(goal)).unwrap_or_default().to_owned();
        if let Content::Lesson(lesson) = Content::parse(&text)? {
            return Content::replay(&lesson, goal, &proof, &mut self.driver.session_mut())
                .map(drop);
        }
        let origin = Origin::Task { name, address: String::new() };
        if task.is_level() {
            let code = code_in(&proof).map_or("", |it| it.text).to_owned();
            let graded = Assigned { origin, text: task.with_images(&text), code, student: None };
            return build::OPEN_TASK.load().await?(&self.driver, graded).await;
        }
        let watched = OpenTask {
            origin,
            home: GRADE,
            progress: Rc::new(Default::default),
            recorder: proof_of_run,
            is_preview: false,
            on_answer: Callback::noop(),
            on_proof: Callback::noop(),
        };
        Challenges::of(&self.driver).open_task(watched, task.with_images(&text), Some(proof)).await
    }
}

/// Saves grades, which the page then no longer has to guard.
pub fn save(title: &str, csv: &str) -> Result<()> {
    platform::ask_before_closing(Unsaved::Grades, false);
    platform::save_file(&platform::file_name(title, "csv"), csv.as_bytes())
}
