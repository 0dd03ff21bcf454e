//! Parses lessons, and reports their mistakes line by line.

use std::fmt;

use super::former::rounded;
use super::{Button, Condition, ExpectedEvent, Goal, Pattern, StepView};
use ringscope_engine::base::Result;
use ringscope_syntax::{Line, parse};

/// A lesson.
#[derive(Clone, Debug, Default)]
pub struct Lesson {
    pub title: String,
    /// Paper and section that explain the subject at length.
    pub source: String,
    pub setup: Vec<String>,
    pub blocks: Vec<Block>,
    pub goals: Vec<Goal>,
    pub solution: Vec<String>,
    /// For each `Block::Try`, the caption of each of its commands; empty if there is none.
    pub captions: Vec<Vec<String>>,
    /// For each `Block::Try`, its buttons in words: for all of its commands, or for none.
    pub buttons: Vec<Vec<Button>>,
    pub views: Vec<StepView>,
}

/// A part of a lesson that the reader sees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Block {
    Heading(String),
    /// A paragraph or a list, in Markdown.
    Prose(String),
    Predict(Question),
    /// Commands that the reader can run.
    Try(Vec<String>),
    /// The goal with this number.
    Goal(usize),
}

/// A question that the reader answers before running anything.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Question {
    pub words: String,
    /// Each answer, and whether it is right. Exactly one is.
    pub answers: Vec<(String, bool)>,
    /// For each answer, the reply to a reader who chooses it; empty if there is none.
    pub replies: Vec<String>,
    pub why: String,
}

/// A mistake in the text of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// Number of the line, from 1.
    pub line: usize,
    pub what: String,
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.what)
    }
}

/// A line of the file with its number.
pub type Numbered<'a> = (usize, &'a str);

impl Lesson {
    /// Parses a lesson.
    ///
    /// # Errors
    /// All mistakes, if there are any.
    pub fn parse(text: &str) -> std::result::Result<Self, Vec<Mistake>> {
        let mut reading = Reading::default();
        let mut unclosed = Vec::new();
        for (line, body) in pieces(text, &mut unclosed) {
            match body {
                Some(body) => {
                    reading.mistakes.extend(unclosed.pop_if(|it| it.line == line.0));
                    reading.block(line, &body);
                }
                None => reading.prose(line),
            }
        }
        reading.finish()
    }
}

/// Divides a text into lines of prose, and the kinds of blocks with their lines.
pub fn pieces<'a>(
    text: &'a str,
    mistakes: &mut Vec<Mistake>,
) -> Vec<(Numbered<'a>, Option<Vec<Numbered<'a>>>)> {
    let mut lines = (1..).zip(text.trim_start_matches('\u{FEFF}').lines()).peekable();
    let mut pieces = Vec::new();
    while let Some((number, line)) = lines.next() {
        let Some(kind) = line.trim_start().strip_prefix("```") else {
            pieces.push(((number, line), None));
            continue;
        };
        let body = std::iter::from_fn(|| lines.next_if(|(_, line)| line.trim() != "```")).collect();
        pieces.push(((number, kind.trim()), Some(body)));
        if lines.next().is_none() {
            let what = "this block is not closed: end it with ```".to_owned();
            mistakes.push(Mistake { line: number, what });
        }
    }
    pieces
}

#[derive(Default)]
struct Reading {
    lesson: Lesson,
    mistakes: Vec<Mistake>,
    paragraph: String,
}

impl Reading {
    fn refuse(&mut self, line: usize, what: impl Into<String>) {
        self.mistakes.push(Mistake { line, what: what.into() });
    }

    fn end_paragraph(&mut self) {
        let paragraph = std::mem::take(&mut self.paragraph);
        if !paragraph.is_empty() {
            self.lesson.blocks.push(Block::Prose(paragraph));
        }
    }

    fn prose(&mut self, (number, line): Numbered<'_>) {
        let line = line.trim_end();
        if has_html(line) {
            self.refuse(number, "HTML is not supported: put it between backticks, or leave it out");
        }
        if let Some(title) = after_word(line, "#") {
            match self.lesson.title.is_empty() {
                true => self.lesson.title = title.to_owned(),
                false => {
                    self.refuse(number, "a lesson can have only one title: begin sections with ##")
                }
            }
        } else if let Some(source) = after(line, "Source:") {
            self.lesson.source = source.to_owned();
        } else if let Some(heading) = after_word(line, "##") {
            self.end_paragraph();
            self.lesson.blocks.push(Block::Heading(heading.to_owned()));
        } else if line.is_empty() {
            self.end_paragraph();
        } else {
            if !self.paragraph.is_empty() {
                self.paragraph.push('\n');
            }
            self.paragraph += line;
        }
    }

    fn block(&mut self, (number, kind): Numbered<'_>, body: &[Numbered<'_>]) {
        self.end_paragraph();
        if let Some(view) = after(kind, "view") {
            return self.view((number, view), body);
        }
        match kind.to_lowercase().as_str() {
            "setup" => {
                let lines = self.commands(body);
                self.lesson.setup.extend(lines);
            }
            "try" => self.try_block(number, body),
            "solution" => {
                let lines = self.commands(body);
                self.lesson.solution.extend(lines);
            }
            "predict" => self.predict(number, body),
            "goal" => self.goal(number, body),
            other => self.refuse(
                number,
                format!(
                    "unknown block {other:?}: choose setup, view, predict, try, goal or solution"
                ),
            ),
        }
    }

    fn view(&mut self, (number, text): Numbered<'_>, body: &[Numbered<'_>]) {
        let mut view = match StepView::parse(self.lesson.blocks.len(), text) {
            Ok(view) => view,
            Err(error) => return self.refuse(number, error.message),
        };
        for (number, line) in body.iter().map(|(number, line)| (*number, line.trim())) {
            if let Some(text) = after(line, "shows:") {
                view.shows.extend(self.pattern((number, text)));
            } else if let Some(text) = after(line, "ring:") {
                view.ring.extend(self.pattern((number, text)));
            } else if !line.is_empty() {
                self.refuse(number, "a line of a view must begin with shows: or ring:");
            }
        }
        self.lesson.views.push(view);
    }

    fn pattern(&mut self, (number, text): Numbered<'_>) -> Option<Pattern> {
        Pattern::parse(text).map_err(|error| self.refuse(number, error.message)).ok()
    }

    fn try_block(&mut self, number: usize, body: &[Numbered<'_>]) {
        let (mut buttons, mut others, mut count) = (Vec::<Button>::new(), Vec::new(), 0);
        for (number, line) in body.iter().map(|(number, line)| (*number, line.trim())) {
            let turn = after(line, "turn:");
            if let Some(words) = turn.or(after(line, "button:")) {
                let (words, is_turn) = (words.to_owned(), turn.is_some());
                buttons.push(Button { words, lines: count..count, is_turn, alternatives: vec![] });
            } else if let Some(text) = after(line, "or:") {
                match buttons.last_mut().filter(|button| button.is_turn) {
                    Some(turn) => turn.alternatives.extend(self.pattern((number, text))),
                    None => self.refuse(number, "or: must follow a line that begins with turn:"),
                }
            } else {
                others.push((number, line));
                count += usize::from(!line.is_empty() && !line.starts_with('#'));
                buttons.last_mut().into_iter().for_each(|button| button.lines.end = count);
            }
        }
        if buttons.first().is_some_and(|first| first.lines.start > 0) {
            self.refuse(number, "a block with buttons must begin with button: or turn:");
        }
        if buttons.iter().any(|button| button.words.is_empty() || button.lines.is_empty()) {
            self.refuse(number, "each button: and turn: needs a text, and a command below it");
        }
        let lines = self.commands(&others);
        self.lesson.captions.push(captions(&others));
        self.lesson.buttons.push(buttons);
        self.lesson.blocks.push(Block::Try(lines));
    }

    /// Parses the commands of a block.
    fn commands(&mut self, body: &[Numbered<'_>]) -> Vec<String> {
        let mut lines = Vec::new();
        for (number, line) in body {
            let line = line.trim();
            if line.is_empty() || line.starts_with('#') {
                continue;
            }
            match parse(line) {
                Ok(_) => lines.push(line.to_owned()),
                Err(error) => self.refuse(*number, error.message),
            }
        }
        lines
    }

    fn predict(&mut self, number: usize, body: &[Numbered<'_>]) {
        let mut question = Question::default();
        for (_, line) in body {
            let line = line.trim();
            if let Some((answer, is_right)) = answer(line) {
                question.answers.push((answer.to_owned(), is_right));
                question.replies.push(String::new());
            } else if let (Some(reply), Some(last)) =
                (after(line, "reply:"), question.replies.last_mut())
            {
                *last = reply.to_owned();
            } else if let Some(why) = after(line, "why:") {
                question.why = why.to_owned();
            } else {
                let reply = question.replies.last_mut().filter(|reply| !reply.is_empty());
                let text = match (question.why.is_empty(), reply, question.answers.last_mut()) {
                    (false, ..) => &mut question.why,
                    (true, Some(reply), _) => reply,
                    (true, None, Some((answer, _))) => answer,
                    (true, None, None) => &mut question.words,
                };
                join(text, line);
            }
        }
        let right = question.answers.iter().filter(|(_, is_right)| *is_right).count();
        if question.words.is_empty() || question.answers.len() < 2 || right != 1 {
            self.refuse(
                number,
                "a question needs a text and at least two answers: the correct one begins with \
                 (x), the others with ( )",
            );
        }
        if question.why.is_empty() {
            self.refuse(
                number,
                "the explanation of the correct answer is missing: add a line that begins with \
                 why:",
            );
        }
        self.lesson.blocks.push(Block::Predict(question));
    }

    fn goal(&mut self, number: usize, body: &[Numbered<'_>]) {
        let mut goal = Goal {
            line: number,
            words: String::new(),
            sights: Vec::new(),
            conditions: Vec::new(),
            spoilers: Vec::new(),
            because: String::new(),
            instead: String::new(),
        };
        for (number, line) in body {
            if let Err(error) = goal.read(line.trim()) {
                self.refuse(*number, error.message);
            }
        }
        if goal.words.is_empty() {
            self.refuse(
                number,
                "the description of the goal is missing: write it in the first line",
            );
        }
        if goal.sights.is_empty() && goal.conditions.is_empty() {
            self.refuse(
                number,
                "the goal has nothing to check: add a line that begins with see, hold or lack",
            );
        }
        if goal.because.is_empty() {
            self.refuse(
                number,
                "the explanation of the goal is missing: add a line that begins with because:",
            );
        }
        if !goal.spoilers.is_empty() && goal.instead.is_empty() {
            self.refuse(
                number,
                "the explanation for a spoiled goal is missing: add a line that begins with \
                 instead:",
            );
        }
        self.lesson.blocks.push(Block::Goal(self.lesson.goals.len()));
        self.lesson.goals.push(goal);
    }

    fn finish(mut self) -> std::result::Result<Lesson, Vec<Mistake>> {
        self.end_paragraph();
        let lesson = &self.lesson;
        let lacks = [
            (
                lesson.title.is_empty(),
                "the title is missing: begin the lesson with a line such as: # Replication",
            ),
            (
                lesson.source.is_empty(),
                "the source is missing: name papers or documentation in a line that begins with \
                 Source:",
            ),
            (
                lesson.setup.is_empty(),
                "the setup is missing: add a block ```setup that begins with a cluster command",
            ),
            (lesson.goals.is_empty(), "the goal is missing: add a block ```goal"),
            (lesson.solution.is_empty(), "the solution is missing: add a block ```solution"),
        ];
        let lacking = lacks.into_iter().filter(|(lacks, _)| *lacks);
        self.mistakes.extend(lacking.map(|(_, what)| Mistake { line: 1, what: what.to_owned() }));
        match self.mistakes.is_empty() {
            true => Ok(self.lesson),
            false => Err(self.mistakes),
        }
    }
}

impl Goal {
    fn read(&mut self, line: &str) -> Result<()> {
        // The goal's words may begin with "See" too, but have no arrow.
        let check = |word: &str| {
            let rest = after_word(line, word)?;
            (line.starts_with(word) || ARROWS.iter().any(|arrow| rest.contains(arrow)))
                .then_some(rest)
        };
        if let Some(rest) = check("see") {
            self.sights.push(ExpectedEvent::read(rest)?);
        } else if let Some(rest) = check("spoil") {
            self.spoilers.push(ExpectedEvent::read(rest)?);
        } else if let Some(rest) = check("hold") {
            self.conditions.push(Condition::read(rest, true)?);
        } else if let Some(rest) = check("lack") {
            self.conditions.push(Condition::read(rest, false)?);
        } else if let Some(rest) = after(line, "because:") {
            self.because = rest.to_owned();
        } else if let Some(rest) = after(line, "instead:") {
            self.instead = rest.to_owned();
        } else if !self.instead.is_empty() {
            join(&mut self.instead, line);
        } else if !self.because.is_empty() {
            join(&mut self.because, line);
        } else {
            join(&mut self.words, line);
        }
        Ok(())
    }
}

impl ExpectedEvent {
    fn read(text: &str) -> Result<Self> {
        let (name, pattern) = halves(text)?;
        Ok(Self { name: name.to_owned(), pattern: Pattern::parse_event(pattern)? })
    }
}

impl Condition {
    fn read(text: &str, wanted: bool) -> Result<Self> {
        let (look, pattern) = halves(text)?;
        let (look, _): (Line, _) = parse(look)?;
        Ok(Self { look, pattern: Pattern::parse(&rounded(pattern))?, wanted })
    }
}

/// The arrow between the halves of a check, also as word processors replace it.
const ARROWS: [&str; 2] = [" => ", " ⇒ "];

fn halves(text: &str) -> Result<(&str, &str)> {
    let halves = ARROWS.iter().find_map(|arrow| text.split_once(arrow));
    halves.map(|(one, other)| (one.trim(), other.trim())).ok_or_else(|| {
        ringscope_engine::base::Error::invalid(
            "the arrow => is missing, as in: see written => type=answered answer=written",
        )
    })
}

/// Returns what follows a marker such as `why:` at the beginning of a line. Its case does not
/// matter, and neither do the spaces after it.
fn after<'a>(line: &'a str, marker: &str) -> Option<&'a str> {
    let begins = line.get(..marker.len())?.eq_ignore_ascii_case(marker);
    begins.then(|| line[marker.len()..].trim())
}

/// Like [`after`], for a word that a space must follow.
fn after_word<'a>(line: &'a str, word: &str) -> Option<&'a str> {
    let rest = after(line, word)?;
    line[word.len()..].starts_with(char::is_whitespace).then_some(rest)
}

/// Returns an answer to a question, and whether it is marked as the right one: `( )` or `(x)`.
fn answer(line: &str) -> Option<(&str, bool)> {
    let (mark, answer) = line.strip_prefix('(')?.split_once(')')?;
    match mark.trim() {
        "" => Some((answer.trim(), false)),
        "x" | "X" => Some((answer.trim(), true)),
        _ => None,
    }
}

fn join(text: &mut String, line: &str) {
    if !text.is_empty() && !line.is_empty() {
        text.push(' ');
    }
    *text += line;
}

/// Whether a line of prose contains an HTML tag outside of backticks.
fn has_html(line: &str) -> bool {
    let outside = line.split('`').step_by(2);
    let begins = |text: &str| {
        let mut after = text.split('<').skip(1);
        after.any(|rest| rest.starts_with(|c: char| c.is_ascii_alphabetic() || "/!?".contains(c)))
    };
    outside.into_iter().any(begins)
}

/// Returns the comment above each command, which may be empty.
fn captions(body: &[Numbered<'_>]) -> Vec<String> {
    let (mut captions, mut caption) = (Vec::new(), String::new());
    for (_, line) in body {
        match line.trim().strip_prefix('#') {
            Some(comment) => join(&mut caption, comment.trim()),
            None if line.trim().is_empty() => {}
            None => captions.push(std::mem::take(&mut caption)),
        }
    }
    captions
}
