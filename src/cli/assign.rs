//! `ringscope assign`: makes an assignment of lessons and challenges.

use std::path::{Path, PathBuf};

use percent_encoding::percent_decode_str;

use super::files::save;
use super::reading::read_text;
use super::serve::page::{self, Bundled, files_in};
use crate::base::{Error, Result};
use ringscope_page::course::Course;
use ringscope_page::homework::{Assignment, Task, package};

/// Make homework of lessons, challenges and levels, and print its file.
#[derive(clap::Args)]
pub struct Options {
    /// Text files with lessons, challenges or levels, or names of bundled ones and of chapters: 05-stale-read, missing-eggs, build-ring, de/cap, quorums.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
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
    /// The page in one file, for a program that does not contain it.
    #[arg(long, value_name = "FILE")]
    page: Option<PathBuf>,
}

pub fn run(options: &Options) -> Result<()> {
    let page = page::find(options.page.as_deref())?;
    let (title, any_answer) = (options.title.clone(), options.any_answer);
    let mut assignment = Assignment { title, tasks: Vec::new(), any_answer };
    let bundled = page.as_deref().and_then(files_in);
    for file in options.files.iter().flat_map(|it| tasks_of(it, bundled.as_ref())) {
        let added = task(&file, bundled.as_ref()).and_then(|task| assignment.add(task));
        added.map_err(|error| error.about(file.display()))?;
    }
    let page = || page.as_deref().ok_or_else(|| Error::refused(page::MISSING));
    if let Some(file) = &options.html {
        save(file, package::html(&assignment, page()?)?.as_bytes())?;
    }
    if let Some(file) = &options.scorm {
        save(file, &package::scorm(&assignment, page()?)?)?;
    }
    outln!("{}", assignment.to_text());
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
            let files = bundled.ok_or_else(|| Error::refused(page::MISSING))?;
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
