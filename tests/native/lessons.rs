//! Every lesson is a test: its solution must reach every goal, and a run without the solution none.
//! A translated lesson may differ only in its texts.

mod texts;
#[path = "../../xtask/src/page/translation.rs"]
mod translation;

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use crate::sweep::Sweep;
use ringscope::lab::Anomaly;
use ringscope::lesson::{Block, Lesson, Standing, rehearse};

/// Returns the lessons in a folder, without those in its subfolders.
fn files(folder: &str) -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join(folder);
    let entries = fs::read_dir(folder).expect("there are lessons");
    let mut files: Vec<PathBuf> =
        entries.map(|entry| entry.expect("it can be listed").path()).collect();
    files.retain(|file| file.extension().is_some_and(|extension| extension == "md"));
    files.sort();
    files
}

fn lessons() -> Vec<(String, Lesson)> {
    lessons_in("lessons")
}

fn lessons_in(folder: &str) -> Vec<(String, Lesson)> {
    let read = |file: PathBuf| {
        let name = file.file_name().expect("a file has a name").to_string_lossy().into_owned();
        let text = translation::read_whole(&file).expect("it can be read");
        let lesson = Lesson::parse(&text).unwrap_or_else(|mistakes| {
            let told: Vec<String> = mistakes.iter().map(ToString::to_string).collect();
            panic!("{folder}/{name}:\n{}", told.join("\n"))
        });
        (name, lesson)
    };
    files(folder).into_iter().map(read).collect()
}

#[test]
fn every_solution_reaches_every_goal() {
    for (name, lesson) in Sweep::Small.sample(lessons()) {
        let solution = lesson.solution.iter().map(String::as_str);
        let rehearsal =
            rehearse(&lesson, solution).unwrap_or_else(|error| panic!("{name}: {error}"));
        assert!(rehearsal.watch.is_over(), "{name}\n{}\n{}", rehearsal.output, rehearsal.told());
    }
}

#[test]
fn no_goal_is_reached_without_the_reader() {
    for (name, lesson) in Sweep::Small.sample(lessons()) {
        let rehearsal =
            rehearse(&lesson, ["run 30s"]).unwrap_or_else(|error| panic!("{name}: {error}"));
        for (goal, standing) in rehearsal.watch.standings() {
            let is_reached = matches!(standing, Standing::Reached(_));
            assert!(!is_reached, "{name}: {:?} is reached without the reader", goal.words);
        }
    }
}

#[test]
fn offered_commands_can_be_run() {
    for (name, lesson) in Sweep::Small.sample(lessons()) {
        let tries = lesson.blocks.iter().filter_map(|block| match block {
            Block::Try(lines) => Some(lines.iter().map(String::as_str)),
            _ => None,
        });
        if let Err(error) = rehearse(&lesson, tries.flatten()) {
            panic!("{name}, one block after the other: {error}");
        }
    }
}

#[test]
fn each_lesson_asks_before_it_shows() {
    let lessons = lessons();
    let stated = format!("A course of {} lessons", lessons.len());
    assert!(include_str!("../../README.md").contains(&stated), "README.md must say: {stated}");
    for (name, lesson) in lessons {
        let is_question = |block: &Block| matches!(block, Block::Predict(_));
        assert!(lesson.blocks.iter().any(is_question), "{name} asks nothing");
        let prose = lesson.blocks.iter().filter(|block| matches!(block, Block::Prose(_))).count();
        assert!(prose >= 2, "{name} explains nothing");
    }
}

/// The names of the searches that a lesson links to.
fn searches(lesson: &Lesson) -> Vec<String> {
    let prose = lesson.blocks.iter().filter_map(|block| match block {
        Block::Prose(words) => Some(words),
        _ => None,
    });
    let links = prose.flat_map(|words| words.split("](find:").skip(1));
    links.filter_map(|link| Some(link.split_once(')')?.0.to_owned())).collect()
}

#[test]
fn a_lesson_about_a_failure_ends_with_a_search_for_it() {
    let german = lessons_in("lessons/de");
    let mut found = BTreeSet::new();
    for ((name, lesson), (_, german)) in lessons().into_iter().zip(german) {
        let names = searches(&lesson);
        assert_eq!(searches(&german), names, "{name}");
        if let Some(anomaly) = names.first() {
            assert!(Anomaly::named(anomaly).is_some(), "{name} searches for {anomaly}");
            let last = lesson.blocks.last();
            assert!(
                matches!(last, Some(Block::Prose(words)) if words.contains("](find:")),
                "{name}"
            );
        }
        found.extend(names);
    }
    assert_eq!(found.len(), Anomaly::ALL.len(), "{found:?}");
}

#[test]
fn a_german_lesson_differs_from_the_english_one_in_words_only() {
    let (english, german) = (lessons(), lessons_in("lessons/de"));
    let names = |lessons: &[(String, Lesson)]| -> Vec<String> {
        lessons.iter().map(|(name, _)| name.clone()).collect()
    };
    assert_eq!(names(&german), names(&english), "each lesson has its German one");
    for ((name, english), (_, german)) in english.into_iter().zip(german) {
        for (one, other) in english.blocks.iter().zip(&german.blocks) {
            let is_prose = matches!(one, Block::Prose(_));
            assert!(!is_prose || one != other, "{name} is not translated: {one:?}");
        }
        let (english, german) = (without_words(english), without_words(german));
        for (one, other) in english.lines().zip(german.lines()) {
            assert_eq!(other, one, "the German {name} is carried out in another way");
        }
        assert_eq!(german.len(), english.len(), "{name} ends early in one of the languages");
    }
}

/// Returns everything that is run or checked, and the events to which the texts refer.
fn without_words(mut lesson: Lesson) -> String {
    lesson.title.clear();
    // It matters whether there is a text, but not which.
    let shorten = |words: &mut String| *words = if words.is_empty() { "" } else { "…" }.to_owned();
    lesson.captions.iter_mut().flatten().for_each(shorten);
    lesson.buttons.iter_mut().flatten().for_each(|button| shorten(&mut button.words));
    for view in &mut lesson.views {
        view.shows.clear();
        view.ring.clear();
    }
    for block in &mut lesson.blocks {
        match block {
            Block::Heading(words) | Block::Prose(words) => words.clear(),
            Block::Predict(question) => {
                question.words.clear();
                question.answers.iter_mut().for_each(|(answer, _)| answer.clear());
                question.replies.iter_mut().for_each(shorten);
                question.why.clear();
            }
            Block::Exercise(_, line) => *line = 0,
            Block::Try(_) | Block::Goal(_) => {}
        }
    }
    for goal in &mut lesson.goals {
        goal.line = 0;
        goal.sights.iter_mut().chain(&mut goal.spoilers).for_each(|event| event.line = 0);
        goal.conditions.iter_mut().for_each(|condition| condition.line = 0);
        goal.words.clear();
        goal.because = events_in(&goal.because);
        goal.instead = events_in(&goal.instead);
    }
    format!("{lesson:#?}")
}

/// Returns the `{names}` in a text, sorted, because another language may need another order.
fn events_in(words: &str) -> String {
    let names = words.split('{').skip(1).filter_map(|rest| rest.split_once('}'));
    let names: BTreeSet<&str> = names.map(|(name, _)| name).collect();
    names.into_iter().collect::<Vec<_>>().join(" ")
}

#[test]
fn no_goal_depends_on_the_wording_of_an_event() {
    let mut count = 0;
    for file in files("lessons").into_iter().chain(files("lessons/de")) {
        let text = translation::read_whole(&file).expect("it can be read");
        let lesson = Lesson::parse(&text).expect("it has no mistakes");
        let events = lesson.goals.iter().map(|goal| goal.sights.len() + goal.spoilers.len());
        let of_fields =
            text.lines().filter(|line| line.contains(" => type=") && !line.contains(" text="));
        assert_eq!(of_fields.clone().count(), events.sum::<usize>(), "{}", file.display());
        count += of_fields.count();
    }
    assert!(count > 100, "only {count} events are expected");
}

#[test]
#[ignore = "in the step native-long"]
fn the_pattern_that_is_offered_for_an_event_matches_it() {
    for (name, lesson) in lessons() {
        let solution = || lesson.solution.iter().map(String::as_str);
        let offered = rehearse(&lesson, solution()).expect("it can be carried out").patterns;
        // One pattern for each kind of event is enough.
        let kind = |pattern: &str| {
            let fields = pattern.split(' ').map(|field| match field.split_once('=') {
                Some(("type" | "note" | "answer" | "stage" | "progress", _)) | None => field,
                Some((name, _)) => name,
            });
            fields.collect::<String>()
        };
        let mut kinds = BTreeSet::new();
        let goals: String = offered
            .iter()
            .filter(|pattern| kinds.insert(kind(pattern)))
            .map(|pattern| {
                format!("```goal\n{pattern}\nsee it => {pattern}\nbecause: It is.\n```\n")
            })
            .collect();
        let text = format!("# T\nSource: S\n```setup\ncluster\n```\n{goals}```solution\nrun\n```");
        let goals = Lesson::parse(&text).unwrap_or_else(|it| panic!("{name}: {it:?}")).goals;
        let rehearsal = rehearse(&Lesson { goals, ..lesson.clone() }, solution());
        let rehearsal = rehearsal.expect("it can be carried out");
        assert!(rehearsal.watch.is_over(), "{name}\n{}", rehearsal.told());
    }
}

#[test]
fn only_a_restore_between_the_write_and_the_delete_reaches_the_goal() {
    let lesson = Lesson::parse(include_str!("../../lessons/17-recovery.md")).unwrap();
    for (time, is_right) in [("1500ms", false), ("2s", false), ("2500ms", true), ("3500ms", false)]
    {
        let lines = Vec::from_iter(lesson.solution.iter().map(|it| it.replace("2900ms", time)));
        let done = rehearse(&lesson, lines.iter().map(String::as_str)).unwrap();
        let is_reached = done.watch.standings().all(|it| matches!(it.1, Standing::Reached(_)));
        assert_eq!(is_reached, is_right, "{time}");
    }
}
