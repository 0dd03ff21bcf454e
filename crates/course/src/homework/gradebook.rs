//! The grades of all students, and their most frequent wrong answers and mistakes.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::assignment::identity;
use super::equal_work::is_personal;
use super::names::is_typed;
use super::{
    Assignment, Attacks, Content, Grader, Mark, MarkedPoint, Marks, Point, Record, Sender,
    Submission, score,
};
use crate::practice::Mistake;
use ringscope_engine::base::{Digest, Error, Result};
use ringscope_files::write_for_spreadsheet;
use ringscope_page::text;

/// The number of wrong answers that are listed, and of mistakes.
const LISTED: usize = 10;

#[derive(Clone)]
pub struct Gradebook {
    pub assignment: Assignment,
    /// In the order of the students' names.
    pub rows: Vec<Row>,
    pub refused: Vec<Refusal>,
    pub attacks: Attacks,
    grader: Grader,
    /// Why the solution of a task fails, if it does, by the digest of the task's text with a student's values.
    flaws: BTreeMap<[u8; 16], Option<String>>,
    /// How often each wrong answer was given.
    wrong: BTreeMap<Given, usize>,
}

/// A file that could not be graded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    pub file: String,
    pub why: String,
}

/// An answer, with the numbers of its task and question.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Given {
    task: usize,
    question: usize,
    answer: String,
}

#[derive(Clone)]
pub struct Row {
    /// The name that the course system gives, or else the typed one.
    pub student: String,
    pub sender: Option<Sender>,
    /// Orders the rows, and tells namesakes in a course system apart.
    pub(super) key: String,
    pub file: String,
    pub submission: Submission,
    pub tasks: Vec<Marks>,
    /// The tries at each task. Only an exercise has any.
    pub records: Vec<Record>,
    /// Anything in this file that the lecturer should look at. [`Gradebook::notes`] adds to it.
    pub notes: Vec<String>,
    /// Whether the work differs from what any student would give as the right answer.
    pub(super) is_personal: bool,
    /// Whether it lacks a point in a task whose own solution fails, as one from an earlier version can.
    pub(super) has_flawed_task: bool,
}

#[derive(Debug, PartialEq, Eq)]
pub struct WrongAnswer {
    pub count: usize,
    pub task: String,
    pub question: String,
    pub answer: String,
}

#[derive(Debug, PartialEq, Eq)]
pub struct FrequentMistake {
    /// The number of students who have made it in any try.
    pub students: usize,
    pub task: String,
    pub mistake: Mistake,
}

impl Row {
    pub fn score(&self) -> usize {
        self.tasks.iter().map(score).sum()
    }

    pub fn most(&self) -> usize {
        self.tasks.iter().map(Vec::len).sum()
    }
}

impl Gradebook {
    pub fn new(assignment: Assignment) -> Self {
        let (grader, (rows, refused, attacks, flaws, wrong)) =
            (Grader::new(&assignment), Default::default());
        Self { assignment, rows, refused, attacks, grader, flaws, wrong }
    }

    /// Grades a submission, or notes why that is impossible. A file that was added before adds nothing.
    pub fn add(&mut self, file: &str, submission: Result<Submission>) {
        if let Err(error) = submission.and_then(|submission| self.grade(file, submission)) {
            // The advice for a table in another format does not apply to a student's document.
            let why = match error.message.split_once(':') {
                Some((what, advice)) if advice.contains("CSV") => what,
                _ => &error.message,
            };
            let refusal = Refusal { file: file.to_owned(), why: why.to_owned() };
            self.refused.extend((!self.refused.contains(&refusal)).then_some(refusal));
        }
    }

    fn grade(&mut self, file: &str, submission: Submission) -> Result<()> {
        if submission.assignment != self.assignment.title {
            return Err(Error::invalid(text!(
                "this is for another assignment: {title}",
                title = submission.assignment
            )));
        }
        let sender = Sender::of_path(file);
        let (student, key) = match &sender {
            Some(Sender { name, id, .. }) => (name.clone(), format!("{}\n{id}", identity(name))),
            None => (submission.student.clone(), submission.identity()),
        };
        let first = self.rows.partition_point(|row| row.key < key);
        let end = self.rows.partition_point(|row| row.key <= key);
        if self.rows[first..end].iter().any(|row| row.file == file && row.submission == submission)
        {
            return Ok(());
        }
        let records = self.assignment.tasks.iter().map(|task| match &task.pool {
            Some(pool) => self.grader.examiner.record((task, pool), &submission),
            None => Ok(Record::default()),
        });
        let records: Vec<Record> = records.collect::<Result<_>>()?;
        let tasks = self.assignment.tasks.iter().zip(&records).map(|(task, record)| {
            if let Some(pool) = &task.pool {
                return Ok(record.marks(pool));
            }
            let mut marks = self.grader.marks(task, &submission)?;
            if let ([MarkedPoint { mark: mark @ Mark::Earned, .. }], true) =
                (&mut marks[..], task.is_level())
            {
                let due = || Error::refused(text!("its code was not attacked"));
                *mark = self.attacks.mark(task, &submission).ok_or_else(due)?;
            }
            Ok(marks)
        });
        let mut row = Row {
            student,
            sender,
            key,
            file: file.to_owned(),
            tasks: tasks.collect::<Result<_>>()?,
            records,
            submission,
            notes: Vec::new(),
            is_personal: false,
            has_flawed_task: false,
        };
        let same = self.rows[first..end].iter().find(|it| it.submission == row.submission);
        let is_repeated = same.is_some();
        if let Some(same) = same {
            row.notes.push(text!("Same file as {file}.", file = same.file));
        } else if first < end {
            let file = &self.rows[first].file;
            row.notes.push(match row.sender {
                Some(_) => {
                    text!("Another attempt of this student. The best one counts.").to_owned()
                }
                None => text!("Same name as in {file}.", file),
            });
        }
        note_sender(&mut row);
        self.note_failures(&mut row, is_repeated)?;
        self.find_copies(&mut row);
        self.rows.insert(end, row);
        Ok(())
    }

    /// The wrong answers of a repeated file are not counted again.
    fn note_failures(&mut self, row: &mut Row, is_repeated: bool) -> Result<()> {
        let (submission, tasks) = (&row.submission, &self.assignment.tasks);
        if submission.score != row.score() {
            row.notes.push(text!("Stated score: {score}.", score = submission.score));
        }
        if let Some(work) =
            submission.tasks.iter().find(|work| tasks.iter().all(|it| it.name != work.name))
        {
            row.notes.push(text!("The assignment has no task {name}.", name = work.name));
        }
        for (at, (task, marks)) in tasks.iter().zip(&row.tasks).enumerate() {
            if task.pool.is_some() {
                let record = &row.records[at];
                row.is_personal |= !record.attempts.is_empty();
                let flaw = flaw(record).map(str::to_owned).filter(|it| !row.notes.contains(it));
                row.notes.extend(flaw);
                continue;
            }
            let variant = self.grader.variant(task, &submission.student)?;
            let (content, Digest(digest)) = (&variant.content, variant.digest);
            let is_missed =
                |it: &MarkedPoint| matches!(it.point, Point::Proof(_)) && it.mark != Mark::Earned;
            if marks.iter().any(is_missed) {
                let check = || content.check().err().map(|it| it.message);
                if let Some(why) = self.flaws.entry(digest).or_insert_with(check) {
                    row.has_flawed_task = true;
                    row.notes.push(text!(
                        "Check the points for {task} yourself. {why}",
                        task = task.name,
                        why
                    ));
                }
            }
            row.is_personal |= is_personal(content, marks, &|it| submission.given(&task.name, it));
            for MarkedPoint { point, mark } in marks {
                let why = match (mark, *point) {
                    (Mark::Missing | Mark::Earned, _) => continue,
                    (Mark::Wrong | Mark::Attempted, Point::Question(_)) if is_repeated => continue,
                    (Mark::Wrong | Mark::Attempted, Point::Question(question)) => {
                        let words = submission
                            .given(&task.name, *point)
                            .and_then(|it| content.words(*point, it));
                        let given = Given { task: at, question, answer: words.unwrap_or_default() };
                        *self.wrong.entry(given).or_default() += 1;
                        continue;
                    }
                    (Mark::Wrong | Mark::Attempted, _) => text!("the replay does not reach it"),
                    (Mark::Omitted, _) => text!("the run is missing"),
                    (Mark::Invalid(why), _) => why,
                };
                row.notes.push(format!("{}, {}: {why}.", task.name, content.label(*point)));
            }
        }
        Ok(())
    }

    /// The most frequent one is first. A question has the first of its varying values.
    pub fn wrong_answers(&self) -> Vec<WrongAnswer> {
        let mut all: Vec<_> = self.wrong.iter().collect();
        all.sort_by_key(|(_, count)| Reverse(**count));
        let listed =
            all.into_iter().take(LISTED).filter_map(|(Given { task, question, answer }, count)| {
                let task = &self.assignment.tasks[*task];
                let Content::Lesson(lesson) = Content::parse(&task.text).ok()? else {
                    return None;
                };
                let question = task.with_images(&lesson.questions().nth(*question)?.words);
                Some(WrongAnswer {
                    count: *count,
                    task: task.name.clone(),
                    question,
                    answer: answer.clone(),
                })
            });
        listed.collect()
    }

    /// The most frequent typical mistakes in exercises. A student counts once for each.
    pub fn mistakes(&self) -> Vec<FrequentMistake> {
        let mut counts = BTreeMap::<(usize, Mistake), usize>::new();
        for rows in self.rows.chunk_by(|one, next| one.key == next.key) {
            let mut own = BTreeSet::new();
            for (task, record) in rows.iter().flat_map(|it| it.records.iter().enumerate()) {
                let mistakes = record.attempts.iter().flat_map(|it| it.attempt.mistakes());
                own.extend(mistakes.map(|mistake| (task, mistake)));
            }
            own.into_iter().for_each(|it| *counts.entry(it).or_default() += 1);
        }
        let mut all: Vec<_> = counts.iter().collect();
        all.sort_by_key(|(_, count)| Reverse(**count));
        let listed = |(&(task, mistake), &students): (&(usize, Mistake), &usize)| FrequentMistake {
            students,
            task: self.assignment.tasks[task].name.clone(),
            mistake,
        };
        all.into_iter().take(LISTED).map(listed).collect()
    }

    /// Returns the names of the columns, and then a line for each student.
    pub fn table(&self) -> Vec<Vec<String>> {
        let tasks = self.assignment.tasks.iter().map(|task| &*task.name);
        let head =
            ["student"].into_iter().chain(tasks).chain(["points", "possible", "file", "notes"]);
        let line = |(row, notes): (&Row, Vec<String>)| {
            let mut cells = vec![row.student.clone()];
            cells.extend(
                row.tasks
                    .iter()
                    .map(score)
                    .chain([row.score(), row.most()])
                    .map(|it| it.to_string()),
            );
            cells.extend([row.file.clone(), notes.join(" ")]);
            cells
        };
        [head.map(str::to_owned).collect()]
            .into_iter()
            .chain(self.rows.iter().zip(self.notes()).map(line))
            .collect()
    }

    pub fn to_csv(&self) -> String {
        let mut csv = String::new();
        self.table().iter().for_each(|cells| write_for_spreadsheet(cells, &mut csv));
        csv
    }
}

/// Says why tries earn less than they claim.
fn flaw(record: &Record) -> Option<&'static str> {
    match () {
        () if record.has_foreign => Some(text!(
            "Tries that were made under another name, or with other numbers, earn nothing."
        )),
        () if record.omitted > record.earned() => {
            Some(text!("The best try at an exercise is missing in this file."))
        }
        () => None,
    }
}

fn note_sender(row: &mut Row) {
    let (Some(sender), typed) = (&row.sender, &row.submission.student) else { return };
    row.notes.extend(sender.is_late.then(|| text!("Late.").to_owned()));
    row.notes
        .extend((!is_typed(&sender.name, typed)).then(|| text!("Typed name: {typed}.", typed)));
}
