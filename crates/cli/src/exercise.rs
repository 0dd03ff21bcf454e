//! `ringscope exercise`: prints exercises with their solutions.

use serde_json::json;

use ringscope_course::practice::{Exercise, Kind, Line};
use ringscope_engine::base::{Result, joined, quoted};
use ringscope_page::drawing::picture::Facts;

/// Print an exercise of Practice with its solution.
///
/// What the line leaves out is drawn from seed= at level= 1 to 3, by default 1 and 2. Without a line, it
/// lists the kinds.
#[derive(clap::Args)]
pub struct Options {
    /// The kind and what is given, such as "quorums n=5 level=3".
    line: Vec<String>,
    /// Number of exercises, from this seed and the following ones.
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u64).range(1..=100_000))]
    count: u64,
    /// Print one JSON object a line, with the completed line and the answer.
    #[arg(long)]
    json: bool,
}

pub fn run(options: &Options) -> Result<()> {
    let Some((first, more)) = options.line.split_first() else {
        Kind::ALL.iter().for_each(|it| outln!("{}\n  {}", it.title(), Line::example(*it)));
        return Ok(());
    };
    // The shell has taken the quotes from each further argument.
    let requoted = |it: &String| {
        it.split_once('=').map_or(it.clone(), |(name, value)| format!("{name}={}", quoted(value)))
    };
    let line = Line::parse(&format!("{first} {}", joined(more.iter().map(requoted), " ")))?;
    for number in 0..options.count {
        let exercise = Exercise::completing(&line, number)?;
        if options.json {
            let (line, question) = (exercise.line.to_string(), exercise.question());
            outln!(
                "{}",
                json!({ "line": line, "question": question, "answer": exercise.answer() })
            );
        } else {
            out!("{}{}", if number > 0 { "\n" } else { "" }, written(&exercise));
        }
    }
    Ok(())
}

fn written(exercise: &Exercise) -> String {
    let answers =
        exercise.parts.iter().map(|it| format!("  {}: {}\n", it.name(), it.written(&it.key)));
    let steps = exercise.solution.chunk_by(|one, next| one.part == next.part);
    let steps = steps.map(|it| {
        format!("  {}\n    {}\n", it[0].title, joined(it.iter().map(|it| &it.sentence), "\n    "))
    });
    let (line, question, table) = (&exercise.line, exercise.question(), table(&exercise.facts()));
    format!(
        "{line}\n\n{question}\n\n{table}\nAnswer\n{}\nSolution\n{}",
        joined(answers, ""),
        joined(steps, "")
    )
}

fn table(Facts { columns, rows }: &Facts) -> String {
    let all = || [columns].into_iter().chain(rows);
    let width = |column: usize| all().map(|row| row[column].chars().count()).max().unwrap_or(0);
    let line = |row: &Vec<String>| {
        joined(row.iter().enumerate().map(|(at, cell)| format!("  {cell:0$}", width(at))), "")
    };
    all().map(|row| line(row).trim_end().to_owned() + "\n").collect()
}
