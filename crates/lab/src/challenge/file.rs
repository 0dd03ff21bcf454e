//! The common parts of all challenge files: texts, blocks of lines, and goals.

use std::rc::Rc;

use super::puzzle::Puzzle;
use super::{Challenge, Condition};
use ringscope_engine::base::{Error, Result};
use ringscope_scenario::lesson::{Mistake, pieces, varied};

/// A challenge with an adversary, or without one.
#[derive(Clone, Debug)]
pub enum File {
    Game(Rc<Challenge>),
    Puzzle(Rc<Puzzle>),
}

#[derive(Clone, Debug, Default)]
pub struct Texts {
    pub title: String,
    /// The text above the first block, in Markdown.
    pub story: String,
    /// The text below it.
    pub debriefing: String,
    /// The name or address of the lesson that explains more.
    pub lesson: Option<String>,
}

/// Reads one line of a block.
pub(super) type ReadLine<T> = fn(&mut T, &str) -> Result<()>;

/// A kind of file.
pub(super) trait Format: Default {
    fn texts(&mut self) -> &mut Texts;

    /// Begins a block, whose kind is in lower case.
    fn block(&mut self, kind: &str) -> Result<ReadLine<Self>>;

    /// Returns what the file as a whole lacks.
    fn gaps(&self) -> Vec<String>;
}

impl File {
    /// Whether a text is meant as a challenge, and not as a lesson.
    pub fn is_in(text: &str) -> bool {
        has_block(text, "clients") || has_block(text, "task")
    }

    /// # Errors
    /// All mistakes, if there are any.
    pub fn parse(text: &str) -> std::result::Result<Self, Vec<Mistake>> {
        if has_block(text, "task") {
            read(text).map(Self::Puzzle)
        } else {
            read(text).map(Self::Game)
        }
    }

    pub fn texts(&self) -> &Texts {
        match self {
            Self::Game(it) => &it.texts,
            Self::Puzzle(it) => &it.texts,
        }
    }
}

impl Texts {
    /// Reads a line of prose.
    pub fn read(&mut self, line: &str, is_story: bool) {
        match (line.strip_prefix("# "), field(line)) {
            (Some(title), _) => title.trim().clone_into(&mut self.title),
            (_, (name, lesson)) if name == "lesson" => self.lesson = Some(lesson.to_owned()),
            _ if is_story => self.story.extend([line, "\n"]),
            _ => self.debriefing.extend([line, "\n"]),
        }
    }
}

pub fn has_block(text: &str, kind: &str) -> bool {
    let mut kinds = text.lines().filter_map(|line| line.trim().strip_prefix("```"));
    kinds.any(|it| it.trim().eq_ignore_ascii_case(kind))
}

fn read<T: Format>(text: &str) -> std::result::Result<Rc<T>, Vec<Mistake>> {
    let (mut file, mut mistakes, mut is_story) = (T::default(), Vec::new(), true);
    for ((line, head), body) in pieces(&varied(text, None)?)? {
        let Some(body) = body else {
            file.texts().read(head.trim_end(), is_story);
            continue;
        };
        is_story = false;
        let lines = body.iter().map(|(line, text)| (*line, text.trim()));
        let lines = lines.filter(|(_, text)| !text.is_empty() && !text.starts_with('#'));
        match file.block(&head.to_ascii_lowercase()) {
            Ok(read) => mistakes.extend(lines.filter_map(|(line, text)| {
                Some(Mistake { line, what: read(&mut file, text).err()?.message })
            })),
            Err(error) => mistakes.push(Mistake { line, what: error.message }),
        }
    }
    if mistakes.is_empty() {
        let title =
            missing(&[(file.texts().title.is_empty(), "a title, such as: # The missing eggs")]);
        mistakes.extend(title.into_iter().chain(file.gaps()).map(|what| Mistake { line: 1, what }));
    }
    if mistakes.is_empty() { Ok(Rc::new(file)) } else { Err(mistakes) }
}

/// Returns a sentence for each part that is missing.
pub(super) fn missing(parts: &[(bool, &str)]) -> Vec<String> {
    let parts = parts.iter().filter(|(is_missing, _)| *is_missing);
    parts.map(|(_, it)| format!("the challenge needs {it}")).collect()
}

/// Divides `name: value`, with the name in lower case. Without a colon, the name is empty.
pub fn field(line: &str) -> (String, &str) {
    let (name, value) = line.split_once(':').unwrap_or(("", line));
    (name.to_ascii_lowercase(), value.trim())
}

/// Divides `words => meaning`.
pub fn arrow(line: &str) -> Option<(&str, &str)> {
    let (words, meaning) = line.split_once("=>").or(line.split_once('⇒'))?;
    Some((words.trim(), meaning.trim()))
}

pub(super) fn goal(line: &str) -> Result<(String, Condition)> {
    let (words, condition) = arrow(line).ok_or_else(|| {
        Error::invalid("the arrow => is missing, as in: Ann is told “saved” => save is ok")
    })?;
    Ok((words.to_owned(), Condition::parse(condition)?))
}

/// Reads a line that cannot be wrong.
pub(super) fn push(lines: &mut Vec<String>, line: &str) -> Result<()> {
    lines.push(line.to_owned());
    Ok(())
}
