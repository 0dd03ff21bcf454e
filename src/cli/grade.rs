//! `ringscope grade`: replays the submissions of students, and prints their points.

use std::path::{Path, PathBuf};

use super::attack::{Judge, Page};
use super::output::printable;
use super::reading::read_text;
use crate::base::{Error, Result};
use ringscope_judge::LONGEST_GRADING_S;
use ringscope_page::homework::{Assignment, Gradebook, Submission, Task, WrongAnswer};

/// The width to which a column is filled up at most.
const WIDEST: usize = 60;

/// Grade homework: replay each submission, and print the points of all students.
#[derive(clap::Args)]
pub struct Options {
    /// Your own copy of the assignment: its file, or the page with it.
    assignment: PathBuf,
    /// Submissions, text files with links to submissions, or folders of these.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Print the table as CSV.
    #[arg(long)]
    csv: bool,
    /// For levels: the page in one file, if the program does not contain it.
    #[arg(long, value_name = "FILE")]
    page: Option<PathBuf>,
}

pub fn run(options: &Options) -> Result<()> {
    if options.assignment.is_dir() {
        return Err(Error::invalid("name the assignment first, and then the submissions")
            .about(options.assignment.display()));
    }
    let assignment = read_text(&options.assignment).and_then(|text| Assignment::parse(&text));
    let mut book =
        Gradebook::new(assignment.map_err(|error| error.about(options.assignment.display()))?);
    let has_levels = book.assignment.tasks.iter().any(Task::is_level);
    let judge =
        has_levels.then(|| Judge::new(&Page::open(options.page.as_deref())?)).transpose()?;
    options.files.iter().for_each(|file| add(file, &mut book, judge.as_ref()));
    match options.csv {
        true => out!("{}", book.to_csv()),
        false => print(&book),
    }
    book.refused
        .iter()
        .for_each(|(file, why)| eprintln!("{}: {}", printable(file), printable(why)));
    match book.refused.len() {
        0 => Ok(()),
        count => Err(Error::invalid(format!("graded: {}, not graded: {count}", book.rows.len()))),
    }
}

fn add(path: &Path, book: &mut Gradebook, judge: Option<&Judge>) {
    let Ok(entries) = path.read_dir() else {
        let all = match read_text(path) {
            Ok(text) if Assignment::parse(&text).is_ok_and(|it| it == book.assignment) => {
                return eprintln!(
                    "{}: skipped, since this is the assignment",
                    printable(&path.to_string_lossy())
                );
            }
            Ok(text) => Submission::all_in(&text),
            Err(error) => vec![Err(error)],
        };
        return all.into_iter().for_each(|submission| {
            let attacked = submission
                .and_then(|it| judge.map_or(Ok(()), |judge| attack(&it, book, judge)).map(|()| it));
            book.add(&path.to_string_lossy(), attacked);
        });
    };
    let visible =
        entries.flatten().filter(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
    let mut paths: Vec<PathBuf> = visible.map(|entry| entry.path()).collect();
    paths.sort();
    for path in paths {
        match path.is_symlink() && path.is_dir() {
            true => book.add(
                &path.to_string_lossy(),
                Err(Error::refused("links to folders are not followed")),
            ),
            false => add(&path, book, judge),
        }
    }
}

/// If Node fails, the submission stays without a grade.
fn attack(submission: &Submission, book: &mut Gradebook, judge: &Judge) -> Result<()> {
    while let Some((task, job)) = book.attacks.due(&book.assignment, submission) {
        eprintln!("{}", printable(&format!("Attacking {task} of {}", submission.student)));
        book.attacks.record(&job, &judge.run(&job, LONGEST_GRADING_S)?);
    }
    Ok(())
}

fn print(book: &Gradebook) {
    let table = book.table();
    let width =
        |column: usize| table.iter().map(|row| row[column].chars().count().min(WIDEST)).max();
    let widths: Vec<usize> = (0..table[0].len()).filter_map(width).collect();
    for row in &table {
        let cells: Vec<_> =
            row.iter().zip(&widths).map(|(cell, width)| format!("{cell:width$}")).collect();
        outln!("{}", printable(cells.join("  ").trim_end()));
    }
    let wrong = book.wrong_answers();
    if !wrong.is_empty() {
        outln!("\nMost frequent wrong answers");
    }
    for WrongAnswer { count, task, question, answer } in wrong {
        outln!("{count:4} × {}\n       {task}: {question}", printable(&answer));
    }
}
