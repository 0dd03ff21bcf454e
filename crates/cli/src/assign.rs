//! `ringscope assign`: makes an assignment of lessons, challenges, levels and exercises.

use std::hash::{BuildHasher, RandomState};
use std::path::{Path, PathBuf};

use clap::builder::RangedU64ValueParser;
use percent_encoding::percent_decode_str;

use super::files::save;
use super::reading::read_text;
use super::serve::page::{self, Bundled, files_in};
use ringscope_course::chapters::Course;
use ringscope_course::homework::handout::{self, BankSize, Stock};
use ringscope_course::homework::{Assignment, MOST_TRIES, Task, package, pool};
use ringscope_course::practice::Line;
use ringscope_engine::base::{Error, Result};

/// Make homework, an exam on paper or a question bank, and print the assignment's file.
#[derive(clap::Args)]
#[command(group = clap::ArgGroup::new("handout").multiple(true))]
pub struct Options {
    /// Text files with lessons, challenges or levels, or names of bundled ones and of chapters: 05-stale-read, missing-eggs, build-ring, de/cap, quorums.
    #[arg(required_unless_present = "exercises", value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Add an exercise after the files, such as "replicas level=2 points=6". Can be repeated.
    #[arg(long = "exercise", value_name = "LINE")]
    exercises: Vec<String>,
    /// Another seed gives the exercises other numbers. Homework has the default 1; paper and banks need a secret one.
    #[arg(long, requires = "exercises")]
    seed: Option<u32>,
    /// How many tries at an exercise count in homework. The default is 3.
    #[arg(long, requires = "exercises", value_parser = RangedU64ValueParser::<usize>::new().range(1..=MOST_TRIES as u64))]
    tries: Option<usize>,
    /// The title that students see.
    #[arg(long, default_value = "Homework")]
    title: String,
    /// Give the point of a question for any answer, right or wrong: a prediction counts when it was made.
    #[arg(long)]
    any_answer: bool,
    /// Also write the assignment together with the page, as one file that opens from a disk.
    #[arg(long, value_name = "OUT.html")]
    html: Option<PathBuf>,
    /// Also write a SCORM 1.2 package for a course system.
    #[arg(long, value_name = "OUT.zip")]
    scorm: Option<PathBuf>,
    /// Also write the exercises and their answers for printing.
    #[arg(long, value_name = "OUT.html", group = "handout")]
    paper: Option<PathBuf>,
    /// Also write the pictures of that paper as SVG.
    #[arg(long, value_name = "OUT.zip", group = "handout")]
    pictures: Option<PathBuf>,
    /// Also write the exercises as a question bank in Moodle XML.
    #[arg(long, value_name = "OUT.xml", group = "handout")]
    moodle: Option<PathBuf>,
    /// Number of variants on paper, by default 1, and of questions for each exercise in a bank, by default 30.
    #[arg(long, requires = "handout")]
    variants: Option<usize>,
    /// The page in one file, for a program that does not contain it.
    #[arg(long, value_name = "FILE")]
    page: Option<PathBuf>,
}

impl Options {
    fn has_paper(&self) -> bool {
        self.paper.is_some() || self.pictures.is_some()
    }

    fn has_handouts(&self) -> bool {
        self.has_paper() || self.moodle.is_some()
    }

    fn bank_size(&self) -> BankSize {
        BankSize {
            questions: self.variants.unwrap_or(BankSize::USUAL_QUESTIONS),
            variants: if self.has_paper() { self.variants.unwrap_or(1) } else { 0 },
        }
    }
}

pub fn run(options: &Options) -> Result<()> {
    let page = page::find(options.page.as_deref())?;
    let (title, any_answer) = (options.title.clone(), options.any_answer);
    let mut assignment = Assignment { title, tasks: Vec::new(), any_answer, tries: options.tries };
    let bundled = page.as_deref().and_then(files_in);
    for file in options.files.iter().flat_map(|it| tasks_of(it, bundled.as_ref())) {
        let added = task(&file, bundled.as_ref()).and_then(|task| assignment.add(task));
        added.map_err(|error| error.about(file.display()))?;
    }
    let page = || page.as_deref().ok_or_else(|| Error::refused(page::missing()));
    // Drawing the pools takes long, so all that can be refused comes first.
    assignment.check_room(options.exercises.len())?;
    let checked = |text: &String| pool::checked_line(text).map_err(|error| error.about(text));
    let lines: Vec<Line> = options.exercises.iter().map(checked).collect::<Result<_>>()?;
    if options.has_handouts() {
        check_handouts(&assignment, &lines, options)?;
    }
    if options.html.is_some() || options.scorm.is_some() {
        page()?;
    }
    for line in &options.exercises {
        let added = assignment.add_exercise(line, options.seed.unwrap_or(1));
        added.map_err(|error| error.about(line))?;
    }
    if options.has_handouts() {
        save_handouts(&Stock::of(&assignment)?, options)?;
    }
    if let Some(file) = &options.html {
        save(file, package::html(&assignment, page()?)?.as_bytes())?;
    }
    if let Some(file) = &options.scorm {
        save(file, &package::scorm(&assignment, page()?)?)?;
    }
    outln!("{}", assignment.to_text());
    Ok(())
}

/// `assignment` has the tasks of the files, and no exercises yet.
fn check_handouts(assignment: &Assignment, lines: &[Line], options: &Options) -> Result<()> {
    if let Some(task) = assignment.tasks.first() {
        let why = "lessons, challenges and levels cannot go on paper or into a question bank";
        return Err(Error::refused(why).about(&task.name));
    }
    if options.seed.is_none() && lines.iter().any(|line| line.seed.is_none()) {
        let random = RandomState::new().hash_one(()) as u32;
        return Err(Error::refused(format!(
            "an exam or a question bank needs a seed that students cannot guess, because `ringscope \
             exercise` prints the solutions for any seed. Add --seed {random}, and keep it to write \
             the same files again"
        )));
    }
    handout::check_count(options.variants.unwrap_or(1), lines.len())
}

fn save_handouts(stock: &Stock, options: &Options) -> Result<()> {
    let size = options.bank_size();
    let mut shortages = stock.shortages_on_paper(size.variants);
    if let Some(file) = &options.moodle {
        save(file, handout::moodle(stock, size)?.as_bytes())?;
        shortages.extend(stock.shortages_in_bank(size));
    }
    if let Some(file) = &options.paper {
        save(file, handout::paper(stock, size.variants)?.as_bytes())?;
    }
    if let Some(file) = &options.pictures {
        save(file, &handout::pictures(stock, size.variants)?)?;
    }
    shortages.iter().for_each(|shortage| eprintln!("warning: {shortage}"));
    Ok(())
}

/// Returns the names of the tasks of a chapter, or else the argument itself.
fn tasks_of(argument: &Path, bundled: Option<&Bundled>) -> Vec<PathBuf> {
    let of_chapter = || {
        let folder = argument.parent()?.to_str()?;
        let index = bundled?.get(&format!("lessons/{folder}/index.txt").replace("//", "/"))?;
        let course = Course::read(index);
        let tasks = course.chapter(argument.file_name()?.to_str()?)?.tasks();
        Some(
            tasks
                .map(|it| format!("{folder}/{}", it.name()).trim_start_matches('/').into())
                .collect(),
        )
    };
    of_chapter().filter(|_| !argument.is_file()).unwrap_or_else(|| vec![argument.to_owned()])
}

fn task(file: &Path, bundled: Option<&Bundled>) -> Result<Task> {
    let text = match file.is_file() || file.extension().is_some() {
        true => read_text(file)?,
        false => {
            let files = bundled.ok_or_else(|| Error::refused(page::missing()))?;
            let in_folder =
                |folder| files.get(&format!("{folder}/{}.txt", file.display())).cloned();
            let found =
                ["lessons", "lessons/challenges", "lessons/levels"].into_iter().find_map(in_folder);
            found.ok_or_else(|| Error::not_found("there is no such file, lesson or challenge"))?
        }
    };
    super::lesson::warn(file, &text);
    let mut task = Task::new(&file.file_name().unwrap_or_default().to_string_lossy(), text);
    task.check()?;
    for address in task.missing_images() {
        let image = file.with_file_name(&*percent_decode_str(&address).decode_utf8_lossy());
        let read = || std::fs::read(image).map_err(|error| Error::refused(error.to_string()));
        if let Err(error) = task.add_image(&address, read) {
            eprintln!(
                "{}: warning: the image {address} is left out: {}",
                file.display(),
                error.message
            );
        }
    }
    Ok(task)
}
