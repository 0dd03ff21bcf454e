//! A level and a verdict, for a terminal or an autograder.

use serde_json::{Value, json};

use crate::output::printable;
use ringscope_course::build::{cause::cause, story, words};
use ringscope_judge::program::Line;
use ringscope_judge::{Level, LevelFile, Verdict};

/// Of a longer story, the terminal shows this many turns at each end.
const TURNS: usize = 40;

pub fn task(LevelFile { texts, level, .. }: &LevelFile) -> String {
    let promises: String =
        level.promises.iter().flat_map(|(words, _)| ["- ", words, "\n"]).collect();
    let (title, story, moves) = (&texts.title, texts.story.trim(), words::faults(level));
    format!("# {title}\n\n{story}\n\n{promises}\n{moves}\n\n{}\n", words::troubled(level))
}

pub fn text(verdict: &Verdict, level: &Level, code: &str) -> String {
    let mut lines = vec![words::verdict(verdict, level, code).join(". ")];
    if let Verdict::Run(replay) = verdict {
        let at = |line: Line| if line > 0 { format!("  (line {line})") } else { String::new() };
        lines.extend(replay.promise.map(|at| format!("The promise was: {}", level.promises[at].0)));
        lines.extend(cause(replay, level).map(|it| format!("Cause: {}{}", it.text, at(it.line))));
        lines.extend(words::advice(replay).into_iter().map(|(line, words)| words + &at(line)));
        lines.push(String::new());
        let turns = story::turns(replay, level);
        let skipped = TURNS..turns.len().saturating_sub(TURNS);
        for (place, turn) in turns.iter().enumerate() {
            if skipped.contains(&place) {
                lines.extend(
                    (place == TURNS).then(|| format!("… {} more turns: see --json", skipped.len())),
                );
                continue;
            }
            let mut time = turn.time().replace('\u{a0}', " ");
            for it in &turn.sentences {
                lines.push(format!("{:>8}  {}{}", std::mem::take(&mut time), it.text, at(it.line)));
            }
        }
    }
    lines.iter().map(|line| printable(line) + "\n").collect()
}

pub fn json(verdict: &Verdict, level: &Level, code: &str) -> Value {
    let message = words::verdict(verdict, level, code).join(". ");
    let known = |line: Line| (line > 0).then_some(line);
    match verdict {
        Verdict::Passed { runs } => {
            json!({ "verdict": "passed", "message": message, "runs": runs })
        }
        Verdict::Undecided => json!({ "verdict": "undecided", "message": message }),
        Verdict::SyntaxError { line, .. } => {
            json!({ "verdict": "invalid", "message": message, "line": known(*line) })
        }
        Verdict::Run(replay) => {
            let advice = words::advice(replay).into_iter();
            let advice = advice.map(|(line, text)| json!({ "line": known(line), "text": text }));
            let story = story::turns(replay, level).into_iter().flat_map(|turn| {
                let ms = turn.at.0 as f64 / 1_000.0;
                turn.sentences
                    .into_iter()
                    .map(move |it| json!({ "ms": ms, "line": known(it.line), "text": it.text }))
            });
            json!({
                "verdict": "broken",
                "message": message,
                "promise": replay.promise.map(|at| &level.promises[at].0),
                "moves": replay.moves,
                "attack": replay.case,
                "cause": cause(replay, level).map(|it| {
                    let ms = replay.events[it.event].0.0 as f64 / 1_000.0;
                    json!({ "ms": ms, "line": known(it.line), "text": it.text })
                }),
                "advice": advice.collect::<Value>(),
                "story": story.collect::<Value>(),
            })
        }
    }
}
