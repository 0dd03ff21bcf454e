//! `ringscope grade`: replays the submissions of students, and prints their points.

use std::path::{Path, PathBuf};

use super::attack::{Judge, Page};
use super::files::save;
use super::output::printable;
use super::reading::{decode, read_text};
use ringscope_course::homework::{
    Assignment, DueAttack, Filled, FrequentMistake, Gradebook, MarkedTry, Sender, Sheet,
    Submission, Task, WrongAnswer, download,
};
use ringscope_course::practice::Attempt;
use ringscope_engine::base::{Error, Result};
use ringscope_judge::LONGEST_GRADING_S;

/// The width to which a column is filled up at most.
const WIDEST: usize = 60;

/// Grade homework: replay each submission, and print the points of all students.
#[derive(clap::Args)]
pub struct Options {
    /// Your own copy of the assignment: its file, or the page with it.
    assignment: PathBuf,
    /// Submissions, text files with links to submissions, or folders and zip files of these.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Print the table as CSV.
    #[arg(long)]
    csv: bool,
    /// Also print each try at an exercise: its line, the student's answer, and the key.
    #[arg(long, conflicts_with = "csv")]
    tries: bool,
    /// Moodle's grading worksheet or the export of Canvas's gradebook, to fill in the points.
    #[arg(long, value_name = "FILE", requires = "out")]
    sheet: Option<PathBuf>,
    /// Where to write the filled sheet.
    #[arg(long, value_name = "FILE", requires = "sheet")]
    out: Option<PathBuf>,
    /// The title or number of the sheet's column, if it differs from the assignment's title.
    #[arg(long, value_name = "TITLE", requires = "sheet")]
    column: Option<String>,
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
    let title = options.column.as_ref().unwrap_or(&book.assignment.title);
    let sheet = options
        .sheet
        .as_ref()
        .map(|it| open_sheet(it, title).map_err(|error| error.about(it.display())))
        .transpose()?;
    let has_levels = book.assignment.tasks.iter().any(Task::is_level);
    let judge =
        has_levels.then(|| Judge::new(&Page::open(options.page.as_deref())?)).transpose()?;
    options.files.iter().for_each(|file| add(file, &mut book, judge.as_ref()));
    sheet.iter().for_each(|(sheet, _)| sheet.name_students(&mut book));
    match options.csv {
        true => out!("{}", book.to_csv()),
        false => print(&book),
    }
    if options.tries {
        print_tries(&book);
    }
    book.refused.iter().for_each(|it| eprintln!("{}: {}", printable(&it.file), printable(&it.why)));
    if let Some(((sheet, heading), out)) = sheet.zip(options.out.as_ref()) {
        let Filled { csv, summary, notes } = sheet.fill(&book, &heading)?;
        [summary].iter().chain(&notes).for_each(|line| eprintln!("{}", printable(line)));
        save(out, csv.as_bytes())?;
    }
    match book.refused.len() {
        0 => Ok(()),
        count => Err(Error::invalid(format!("graded: {}, not graded: {count}", book.rows.len()))),
    }
}

/// Returns a sheet with the heading of the column for a title.
fn open_sheet(file: &Path, title: &str) -> Result<(Sheet, String)> {
    let sheet = Sheet::parse(&read_text(file)?)?;
    let heading = sheet.heading_for(title).map(str::to_owned).ok_or_else(|| {
        let all = printable(&sheet.assignments().join("; ")).to_string();
        Error::invalid(format!("no single column fits {title:?}. Name one by --column: {all}"))
    })?;
    Ok((sheet, heading))
}

fn add(path: &Path, book: &mut Gradebook, judge: Option<&Judge>) {
    let Ok(entries) = path.read_dir() else {
        let name = path.to_string_lossy();
        let mut take = |name: &str, text| add_text(name, text, book, judge);
        if !download::is_zip(&name) {
            return take(&name, read_text(path));
        }
        let mut take_bytes =
            |name: &str, bytes: Result<Vec<u8>>| take(name, bytes.and_then(|it| decode(name, &it)));
        let unpacked =
            read_zip(path).and_then(|zip| download::unpack(&name, &zip, &mut take_bytes));
        return unpacked.unwrap_or_else(|error| take(&name, Err(error)));
    };
    let visible = entries
        .flatten()
        .filter(|entry| !download::is_hidden(&entry.file_name().to_string_lossy()));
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

fn read_zip(path: &Path) -> Result<Vec<u8>> {
    let why = |error: std::io::Error| Error::refused(error.to_string());
    download::check_size(path.metadata().map_err(why)?.len())?;
    std::fs::read(path).map_err(why)
}

fn add_text(name: &str, text: Result<String>, book: &mut Gradebook, judge: Option<&Judge>) {
    let is_assignment = |text| Assignment::parse(text).is_ok_and(|it| it == book.assignment);
    let all = match &text {
        // A student who hands in the assignment has chosen the wrong file.
        Ok(text) if Sender::of_path(name).is_none() && is_assignment(text) => {
            return eprintln!("{}: skipped, since this is the assignment", printable(name));
        }
        Ok(text) if download::is_empty_text(name, text) => return,
        Ok(text) => Submission::all_in(text),
        Err(error) => vec![Err(error.clone())],
    };
    for submission in all {
        let attacked = submission
            .and_then(|it| judge.map_or(Ok(()), |judge| attack(&it, book, judge)).map(|()| it));
        book.add(name, attacked);
    }
}

/// If Node fails, the submission stays without a grade.
fn attack(submission: &Submission, book: &mut Gradebook, judge: &Judge) -> Result<()> {
    while let Some(DueAttack { task, job }) = book.attacks.due(&book.assignment, submission) {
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
    let mistakes = book.mistakes();
    if !mistakes.is_empty() {
        outln!("\nMost frequent mistakes in exercises, by students");
    }
    for FrequentMistake { students, task, mistake } in mistakes {
        outln!("{students:4} × {}: {}", printable(&task), mistake.name());
    }
}

fn print_tries(book: &Gradebook) {
    for row in &book.rows {
        for MarkedTry { attempt, points } in row.records.iter().flat_map(|it| &it.attempts) {
            let Attempt { exercise, replies, .. } = attempt;
            outln!("\n{}", printable(&format!("{}: {}", row.student, exercise.line)));
            for (at, (part, reply)) in exercise.parts.iter().zip(replies).enumerate() {
                let mark = match exercise.is_right(at, reply) {
                    true => "✓".to_owned(),
                    false => format!("✗ key: {}", part.written(&part.key)),
                };
                outln!(
                    "  {}",
                    printable(&format!("{}: {} {mark}", part.name(), part.written(reply)))
                );
            }
            outln!("  Points: {points}");
        }
    }
}
