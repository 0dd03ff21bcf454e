//! An assignment: tasks with their whole texts and all their numbers, so that no update of the page changes it.

use serde::{Deserialize, Serialize};

use super::{Content, Kind, Pool, package};
use crate::lessons::origin::LONGEST;
use crate::practice::Line;
use ringscope_engine::base::{Digest, Error, Result, joined};
use ringscope_judge::LevelFile;
use ringscope_page::text;
use ringscope_scenario::lesson::{Mistake, Values, Variation, varied};

const MOST_TASKS: usize = 100;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assignment {
    pub title: String,
    pub tasks: Vec<Task>,
    /// Whether a wrong answer earns the point of its question too.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub any_answer: bool,
    /// How many tries at an exercise count, if the lecturer has chosen that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tries: Option<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Task {
    /// The name of its file, without the ending. Submissions refer to the task by it.
    pub name: String,
    /// That of an exercise is its line.
    pub text: String,
    /// The address of each image as the text has it, and the image as a `data:` address.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub images: Vec<(String, String)>,
    /// Only an exercise has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pool: Option<Pool>,
}

impl Assignment {
    /// Reads the file of an assignment, or a page with one.
    ///
    /// # Errors
    /// If it is another file, is damaged, or has too many tasks.
    pub fn parse(text: &str) -> Result<Self> {
        let mut assignment: Self =
            Kind::Assignment.read(package::assignment_in(text).unwrap_or(text))?;
        let tasks = std::mem::take(&mut assignment.tasks);
        for mut task in tasks {
            if task.is_level() {
                task.text = LevelFile::with_search_before_0_7(&task.text);
            }
            assignment.add(task)?;
        }
        Ok(assignment)
    }

    pub fn to_text(&self) -> String {
        Kind::Assignment.write(self)
    }

    /// # Errors
    /// If the assignment has no room for so many more tasks.
    pub fn check_room(&self, more: usize) -> Result<()> {
        if self.tasks.len() + more > MOST_TASKS {
            return Err(Error::refused(text!(
                "an assignment can have up to {count} tasks",
                count = MOST_TASKS
            )));
        }
        Ok(())
    }

    /// # Errors
    /// If the task has a mistake, its name is taken, or the assignment is full.
    pub fn add(&mut self, mut task: Task) -> Result<()> {
        self.check_room(1)?;
        if self.tasks.iter().any(|other| other.name == task.name) {
            return Err(Error::refused(text!(
                "the assignment already has a task {name}",
                name = task.name
            )));
        }
        if task.is_level() {
            task.text = LevelFile::with_stated_search(&task.text);
        }
        match &task.pool {
            Some(pool) => Line::parse(&task.text).and(pool.check())?,
            None => drop(Content::parse(&task.text_for("")?)?),
        }
        self.tasks.push(task);
        Ok(())
    }

    /// Names the assignment in packages. It stays when a text is corrected.
    pub fn id(&self) -> String {
        let names = self.tasks.iter().fold(self.title.clone(), |all, task| all + "\n" + &task.name);
        Digest::of(names.as_bytes()).short()
    }
}

impl Task {
    pub fn new(file_name: &str, text: String) -> Self {
        Self {
            name: file_name.rsplit_once('.').map_or(file_name, |(name, _)| name).to_owned(),
            text,
            images: Vec::new(),
            pool: None,
        }
    }

    /// Returns its title with the values of a student.
    ///
    /// # Errors
    /// If it has a mistake with these values.
    pub fn title_for(&self, student: &str) -> Result<String> {
        Ok(match self.line() {
            Some(line) => line.kind.title().to_owned(),
            None => Content::parse(&self.text_for(student)?)?.title().to_owned(),
        })
    }

    /// The points that it is worth, or 0 if it has a mistake.
    pub fn points(&self) -> usize {
        let of_content = || Content::parse(&self.text).map_or(0, |it| it.points().len());
        self.pool.as_ref().map_or_else(of_content, |it| it.points)
    }

    /// Whether students get different values.
    pub fn varies(&self) -> bool {
        match &self.pool {
            Some(pool) => pool.lines.len() > 1,
            None => self.variation().is_ok_and(|it| it.all().nth(1).is_some()),
        }
    }

    /// Returns the text with the values of a student.
    ///
    /// # Errors
    /// If it is too long, or its values are wrong.
    pub fn text_for(&self, student: &str) -> Result<String> {
        varied(self.short_text()?, Some(&identity(student))).map_err(first_mistake)
    }

    /// # Errors
    /// As [`Task::text_for`].
    pub(super) fn variation(&self) -> Result<Variation<'_>> {
        Variation::read(self.short_text()?).map_err(first_mistake)
    }

    fn short_text(&self) -> Result<&str> {
        let too_long = || Error::refused(text!("a task can have up to 200 KB"));
        (self.text.len() <= LONGEST).then_some(&*self.text).ok_or_else(too_long)
    }

    /// Runs the task's solution with all its values, as far as [`Variation::all`] lists them.
    ///
    /// # Errors
    /// If the task has a mistake, or a student could not win all its points.
    pub fn check(&self) -> Result<()> {
        self.checks()?.collect()
    }

    /// The same as a list of checks, between which a page can draw.
    ///
    /// # Errors
    /// As [`Task::text_for`].
    pub fn checks(&self) -> Result<impl ExactSizeIterator<Item = Result<()>>> {
        let variation = self.variation()?;
        // The lines of a pool were solved when they were drawn.
        let all: Vec<Values> = variation.all().filter(|_| self.pool.is_none()).collect();
        Ok(all.into_iter().map(move |values| {
            let checked = Content::parse(&variation.text_with(&values)).and_then(|it| it.check());
            checked.map_err(|error| match values.is_empty() {
                true => error,
                false => Error::invalid(text!(
                    "with the values {values}: {why}",
                    values = joined(values.iter().map(|(name, it)| format!("{name} = {it}")), ", "),
                    why = error.message
                )),
            })
        }))
    }
}

fn first_mistake(mistakes: Vec<Mistake>) -> Error {
    Error::invalid(mistakes[0].to_string())
}

/// Returns a name without the differences of case and spacing.
pub(super) fn identity(student: &str) -> String {
    student.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase()
}
