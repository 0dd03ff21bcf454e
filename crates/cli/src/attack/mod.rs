//! `ringscope attack`: lets the adversary attack a program for a level of Build.

mod judge;
mod report;

pub(super) use judge::{Judge, Page};

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use super::output::cannot;
use super::reading::read_text;
use ringscope_engine::base::{Error, Result};
use ringscope_judge::{Case, Job, LONGEST_ATTACK_S, LevelFile, RUNS, Task, Verdict};

/// Attack your own node, written in JavaScript, and print the run that breaks it.
///
/// Ends with 0 for a pass, 1 for a counterexample, and 2 otherwise. Needs Node.
#[derive(clap::Args)]
pub struct Options {
    /// The file with the functions put and get.
    #[arg(required_unless_present = "print")]
    program: Option<PathBuf>,
    /// A level's file, or one of: disk, ring, copies, versions, clocks, repair, remove, wipe, carts, hints
    #[arg(long, required_unless_present = "print", required_if_eq_any = [("print", "task"), ("print", "start")])]
    level: Option<String>,
    /// Print the verdict as JSON.
    #[arg(long)]
    json: bool,
    /// The number of random runs.
    #[arg(long, default_value_t = RUNS)]
    runs: u32,
    /// Try this attack first: an earlier output of --json, or its text alone. Can be repeated.
    #[arg(long, value_name = "FILE")]
    first: Vec<PathBuf>,
    /// End as undecided after this time.
    #[arg(long, value_name = "SECONDS", default_value_t = LONGEST_ATTACK_S)]
    timeout: u32,
    /// Print this instead of attacking.
    #[arg(long, conflicts_with_all = ["program", "json"])]
    print: Option<Print>,
    /// The page in one file, for a program that does not contain it.
    #[arg(long, value_name = "FILE")]
    page: Option<PathBuf>,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum Print {
    /// The level's story and promises.
    Task,
    /// The program that the level begins with.
    Start,
    /// The declarations of the API, for an editor.
    Types,
}

pub fn run(options: &Options) -> Result<ExitCode> {
    carry_out(options).inspect_err(|error| {
        if options.json {
            outln!("{:#}", serde_json::json!({ "verdict": "error", "message": error.message }));
        }
    })
}

fn carry_out(options: &Options) -> Result<ExitCode> {
    let page = Page::open(options.page.as_deref())?;
    let level = || level(options.level.as_deref().unwrap_or_default(), &page);
    let Some(program) = &options.program else {
        match options.print {
            Some(Print::Task) => out!("{}", report::task(&level()?.1)),
            Some(Print::Start) => out!("{}", level()?.1.beginning(None)),
            _ => out!("{}", page.of_judge("build.d.ts")?),
        }
        return Ok(ExitCode::SUCCESS);
    };
    let (text, file) = level()?;
    let earlier = options.first.iter().filter_map(|path| earlier(path, &file).transpose());
    let task = Task::Attack { earlier: earlier.collect::<Result<_>>()?, runs: options.runs };
    let job = Job::new(&text, &read(program)?, task)?;
    let verdict = Judge::new(&page)?.run(&job, options.timeout)?;
    match options.json {
        true => outln!("{:#}", report::json(&verdict, &file.level, &job.code)),
        false => out!("{}", report::text(&verdict, &file.level, &job.code)),
    }
    Ok(ExitCode::from(match verdict {
        Verdict::Passed { .. } => 0,
        Verdict::Run(_) => 1,
        Verdict::SyntaxError { .. } | Verdict::Undecided => 2,
    }))
}

fn read(path: &Path) -> Result<String> {
    read_text(path).map_err(|error| cannot("read", path, error))
}

/// A bundled level comes first, so that no file in a student's folder can take its place.
fn level(name: &str, page: &Page) -> Result<(String, LevelFile)> {
    let text = match page.levels().find(|(own, _)| own.eq_ignore_ascii_case(name)) {
        Some((_, text)) => text.to_owned(),
        None if Path::new(name).exists() || name.contains('.') => read(Path::new(name))?,
        None => {
            let names = page.levels().map(|it| it.0).collect::<Vec<_>>().join(", ");
            return Err(Error::not_found(format!(
                "there is no level {name:?}: name a file, or one of {names}"
            )));
        }
    };
    let file =
        LevelFile::parse(&text).map_err(|all| Error::invalid(format!("{name}, {}", all[0])))?;
    Ok((text, file))
}

/// Reads the attack in a file. The report of a pass has none.
fn earlier(path: &Path, file: &LevelFile) -> Result<Option<String>> {
    let text = read(path)?;
    let attack = match serde_json::from_str::<serde_json::Value>(&text) {
        Ok(report) if report["verdict"].is_string() => report["attack"].as_str().map(str::to_owned),
        _ => Some(text),
    };
    match attack.as_ref().map(|it| Case::parse(it, &file.level)) {
        Some(Err(mistake)) => Err(Error::invalid(format!("{}, {mistake}", path.display()))),
        _ => Ok(attack),
    }
}

/// Checks that a level's solution passes, and that its first program does not. Prints both results.
///
/// # Errors
/// If the judge cannot run.
pub(super) fn review(text: &str, file: &LevelFile, page: Option<&Path>) -> Result<bool> {
    let (judge, mut is_right) = (Judge::new(&Page::open(page)?)?, true);
    for (code, claim, passes) in [
        (&file.start, "the adversary breaks the first program", false),
        (&file.solution, "the solution passes", true),
    ] {
        let verdict = judge.run(&Job::new(text, code, Task::FULL)?, LONGEST_ATTACK_S)?;
        if matches!((&verdict, passes), (Verdict::Passed { .. }, true) | (Verdict::Run(_), false)) {
            outln!("ok    {claim}");
        } else {
            out!("WRONG {claim}\n{}", report::text(&verdict, &file.level, code));
            is_right = false;
        }
    }
    Ok(is_right)
}
