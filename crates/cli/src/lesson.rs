//! `ringscope lesson`: checks lessons, challenges and levels, and runs their solutions.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use super::reading::{advice, read_text};
use ringscope_course::lessons::slips;
use ringscope_course::practice::Exercise;
use ringscope_judge::LevelFile;
use ringscope_lab::challenge::{File, review};
use ringscope_scenario::lesson::{Lesson, rehearse};

/// The number of runs against each fix of a challenge.
const RUNS: u64 = 20_000;

#[derive(clap::Args)]
pub struct Options {
    /// Text files with lessons, challenges or levels.
    #[arg(required = true)]
    files: Vec<PathBuf>,
    /// Also print the output of the solutions.
    #[arg(long)]
    trace: bool,
    /// For levels: the page in one file, if the program does not contain it.
    #[arg(long, value_name = "FILE")]
    page: Option<PathBuf>,
}

/// Checks each file, and prints the results.
pub fn lesson(options: &Options) -> ExitCode {
    let checked: Vec<bool> = options.files.iter().map(|file| check(file, options)).collect();
    match checked.into_iter().all(|is_fine| is_fine) {
        true => ExitCode::SUCCESS,
        false => ExitCode::FAILURE,
    }
}

fn check(file: &Path, options: &Options) -> bool {
    let name = file.display();
    let text = match read_text(file) {
        Ok(text) => text,
        Err(error) => {
            notice!("cannot read {name}: {error}");
            return false;
        }
    };
    if LevelFile::is_in(&text) {
        return check_level(file, &text, options.page.as_deref());
    }
    warn(file, &text);
    if File::is_in(&text) {
        return check_challenge(file, &text);
    }
    let lesson = match Lesson::parse(&text) {
        Ok(lesson) => lesson,
        Err(mistakes) => {
            match advice(file, &text, "lesson").filter(|_| !text.contains("```")) {
                Some(advice) => eprintln!("{name}: {advice}"),
                None => mistakes.iter().for_each(|mistake| eprintln!("{name}, {mistake}")),
            }
            return false;
        }
    };
    let wrong = Vec::from_iter(
        lesson.exercises().filter_map(|(line, at)| Some((at, Exercise::of(line).err()?))),
    );
    wrong.iter().for_each(|(at, error)| eprintln!("{name}, line {at}: {error}"));
    match rehearse(&lesson, lesson.solution.iter().map(String::as_str)) {
        Ok(rehearsal) => {
            if options.trace {
                out!("{}", rehearsal.output);
            }
            outln!("{name}: {}", lesson.title);
            out!("{}", rehearsal.told());
            rehearsal.misses.iter().for_each(|miss| eprintln!("{name}, {miss}"));
            rehearsal.watch.is_over() && wrong.is_empty()
        }
        Err(error) => {
            eprintln!("{name}: {}", error.message);
            false
        }
    }
}

/// Prints the slips in the text of a file. They do not change the exit status.
pub(super) fn warn(file: &Path, text: &str) {
    slips(text).iter().for_each(|slip| eprintln!("{}, {slip}", file.display()));
}

fn check_challenge(file: &Path, text: &str) -> bool {
    let name = file.display();
    let challenge = match File::parse(text) {
        Ok(challenge) => challenge,
        Err(mistakes) => {
            mistakes.iter().for_each(|mistake| eprintln!("{name}, {mistake}"));
            return false;
        }
    };
    outln!("{name}: {}", challenge.texts().title);
    let mut is_right = true;
    for (is_true, claim) in review(challenge, RUNS) {
        outln!("{} {claim}", if is_true { "ok   " } else { "WRONG" });
        is_right &= is_true;
    }
    is_right
}

fn check_level(file: &Path, text: &str, page: Option<&Path>) -> bool {
    let name = file.display();
    let level = LevelFile::parse(text);
    let level = level.inspect_err(|all| all.iter().for_each(|it| eprintln!("{name}, {it}")));
    level.is_ok_and(|level| {
        outln!("{name}: {}", level.texts.title);
        super::attack::review(text, &level, page).inspect_err(|it| notice!("{it}")).unwrap_or(false)
    })
}
