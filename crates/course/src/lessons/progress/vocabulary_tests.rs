//! Holds the order of the course against the glossary: no term is used before a lesson has explained it, in
//! a text or in a picture. A text explains a term where it has it in italics.

use std::collections::BTreeSet;

use super::screen_tests::{ring_texts, view_texts};
use super::tests::begin_lesson;
use super::*;
use crate::chapters::tests::{course, text_of};
use crate::lessons::glossary::Glossary;
use crate::lessons::index::Kind;
use ringscope_lab::challenge::File;
use ringscope_page::session::opening;
use ringscope_scenario::lesson::Block;

/// The most words of a step's text with its question, and of an explanation. German needs more.
const MOST_WORDS: [usize; 2] = [70, 80];
const MOST_NEW_TERMS: usize = 2;

struct Reader {
    glossary: Glossary,
    known: BTreeSet<String>,
    complaints: Vec<String>,
}

impl Reader {
    fn new(code: &str) -> Self {
        let path = format!("../../www/text/glossary-{code}.txt");
        // A common term has no forms, so that texts do not mark it. Here it counts too.
        let with_forms = |line: &str| match line.strip_suffix(':') {
            Some(name) => format!("{line} {name}, {name}s, {name}n, {name}en\n"),
            None => format!("{line}\n"),
        };
        let text: String = std::fs::read_to_string(path).unwrap().lines().map(with_forms).collect();
        Self { glossary: Glossary::read(&text), known: BTreeSet::new(), complaints: Vec::new() }
    }

    fn terms(&self, text: &str) -> BTreeSet<String> {
        let text = text.replace(['\n', '\u{a0}'], " ");
        self.glossary.find(&text).into_iter().map(|(_, term)| term.name.clone()).collect()
    }

    /// Learns the terms that a text explains, and complains about those that it only uses.
    fn read(&mut self, place: &str, text: &str) {
        let explained: Vec<_> =
            text.split('*').skip(1).step_by(2).map(|it| self.terms(it)).collect();
        self.known.extend(explained.into_iter().flatten());
        self.see(place, text);
    }

    fn see(&mut self, place: &str, text: &str) {
        let unknown: Vec<_> = self.terms(text).difference(&self.known).cloned().collect();
        self.complaints.extend(unknown.iter().map(|term| format!("{place}: {term}")));
    }
}

/// Returns the texts of a block that are shown at once, and those that are shown after the experiment.
fn texts(lesson: &Lesson, at: usize) -> [String; 2] {
    match &lesson.blocks[at] {
        Block::Heading(text) | Block::Prose(text) => [text.clone(), String::new()],
        Block::Predict(it) => {
            let answers: Vec<&str> = it.answers.iter().map(|it| &*it.0).collect();
            [
                format!("{} {}", it.words, answers.join(" ")),
                format!("{} {}", it.replies.join(" "), it.why),
            ]
        }
        Block::Try(_) => {
            let group = lesson.blocks[..at].iter().filter(|it| matches!(it, Block::Try(_))).count();
            let labels: Vec<&str> = lesson.buttons[group].iter().map(|it| &*it.words).collect();
            [labels.join(". "), String::new()]
        }
        Block::Exercise(..) => Default::default(),
        Block::Goal(at) => [lesson.goals[*at].words.clone(), lesson.goals[*at].because.clone()],
    }
}

/// Returns the texts of the pictures that a step shows on a wide screen.
fn pictures(lesson: &LessonProgress, session: &mut PageSession) -> String {
    lesson.direct(session);
    let Pictures { is_view_first, needs_both } = lesson.pictures();
    let view = lesson.view().filter(|_| is_view_first || needs_both);
    let texts = view.map(|it| view_texts(it, session)).unwrap_or_default();
    [texts, ring_texts(session)].concat().join(". ")
}

/// Pictures are tested in English only, because the page's translations are not loaded here.
fn read_lesson(reader: &mut Reader, name: &str, lesson: &Lesson, is_english: bool) {
    let mut session = opening::session();
    let mut played = is_english.then(|| begin_lesson(name, &mut session));
    for (step, parts) in LessonView::of(lesson).steps.into_iter().enumerate() {
        let (place, before) = (format!("{name}, step {}", step + 1), reader.known.len());
        let in_picture = format!("{place}, picture");
        let question = parts.clone().find(|at| matches!(lesson.blocks[*at], Block::Predict(_)));
        let asked = parts.start..question.map_or(parts.end, |at| at + 1);
        let join = |parts: std::ops::Range<usize>, side: usize| -> String {
            parts.map(|at| texts(lesson, at)[side].clone() + " ").collect()
        };
        reader.read(&place, &join(asked.clone(), 0));
        if let Some(played) = &mut played {
            played.go_to_step(step, &mut session);
            reader.see(&in_picture, &pictures(played, &mut session));
            played.asking.is_passed = true;
            played.focus_item(&mut session);
        }
        reader.read(&place, &join(asked.end..parts.end, 0));
        reader.read(&place, &join(parts.clone(), 1));
        while let Some(played) = &mut played
            && let Some((group, lines, _)) = played.next_commands()
        {
            played.queue(group, lines, &mut session);
            played.finish_all(&mut session);
            reader.see(&in_picture, &pictures(played, &mut session));
        }
        let count = |text: &str| text.split_whitespace().count();
        let words = parts.map(|at| match &lesson.blocks[at] {
            Block::Prose(text) => [count(text), 0],
            Block::Predict(it) => [count(&it.words), count(&it.why)],
            _ => [0, 0],
        });
        let words = words.fold([0, 0], |sum, it| [sum[0] + it[0], sum[1] + it[1]]);
        let new = reader.known.len() - before;
        if new > MOST_NEW_TERMS || words[0].max(words[1]) > MOST_WORDS[usize::from(!is_english)] {
            reader.complaints.push(format!("{place}: {new} new terms, {words:?} words"));
        }
    }
}

/// Returns all that a player reads before the challenge is won.
fn before_win(file: &File) -> String {
    let texts: Vec<&String> = match file {
        File::Game(it) => {
            let goals = it.goals.iter().map(|it| &it.0);
            goals.chain(&it.tips).chain(it.fixes.iter().map(|it| &it.label)).collect()
        }
        File::Puzzle(it) => {
            let tasks = it.tasks.iter();
            tasks
                .flat_map(|it| {
                    it.goals.iter().map(|it| &it.0).chain(&it.tips).chain([&it.words, &it.because])
                })
                .collect()
        }
    };
    texts.into_iter().fold(file.texts().story.clone(), |all, text| all + " " + text)
}

#[test]
fn no_term_is_used_before_it_is_explained_and_no_step_is_long() {
    let mut complaints = Vec::new();
    for (code, folder) in [("en", ""), ("de", "de")] {
        let mut reader = Reader::new(code);
        for entry in course(folder).entries() {
            match entry.kind {
                Kind::Section => {}
                Kind::Lesson => {
                    let lesson = Lesson::parse(&text_of(entry)).unwrap();
                    read_lesson(&mut reader, entry.name(), &lesson, folder.is_empty());
                }
                Kind::Level { .. } => {
                    let level = ringscope_judge::LevelFile::parse(&text_of(entry)).unwrap();
                    reader.read(entry.name(), &level.texts.story);
                }
                // A reader may skip a challenge, so no lesson relies on it.
                Kind::Challenge(_) => {
                    let known = reader.known.clone();
                    reader.read(entry.name(), &before_win(&File::parse(&text_of(entry)).unwrap()));
                    reader.known = known;
                }
            }
        }
        reader.complaints.dedup();
        complaints.extend(reader.complaints.iter().map(|it| format!("{code}: {it}")));
        let terms = reader.glossary.0.iter().map(|it| &it.name);
        let unexplained = terms.filter(|it| !reader.known.contains(*it));
        complaints.extend(unexplained.map(|it| format!("{code}: no lesson explains {it}")));
    }
    assert!(complaints.is_empty(), "{complaints:#?}");
}

#[test]
fn a_lesson_ends_with_three_sentences_at_most_and_with_real_systems() {
    for (folder, label) in [("", "**In practice**:"), ("de", "**In der Praxis**:")] {
        for entry in course(folder).lessons() {
            let lesson = Lesson::parse(&text_of(entry)).unwrap();
            let last = LessonView::of(&lesson).steps.pop().unwrap();
            let [Block::Heading(_), Block::Prose(learnt), Block::Prose(practice), ..] =
                &lesson.blocks[last]
            else {
                panic!("{} has no summary", entry.path);
            };
            let sentences = learnt.split_whitespace().filter(|it| it.ends_with(['.', '?'])).count();
            assert!(sentences <= 3 && practice.starts_with(label), "{}", entry.path);
        }
    }
}
