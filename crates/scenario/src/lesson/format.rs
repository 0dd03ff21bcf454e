//! Parses lessons, and reports their mistakes line by line.

use super::pieces::{Mistake, Numbered, after, after_word, join, pieces};
use super::{Button, Condition, ExpectedEvent, Goal, Options, Pattern, Question, StepView, varied};
use ringscope_engine::base::{Result, joined};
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
    pub options: Options,
}

/// A part of a lesson that the reader sees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Block {
    Heading(String),
    /// A paragraph, a list, a table or code, in Markdown.
    Prose(String),
    Predict(Question),
    /// Commands that the reader can run.
    Try(Vec<String>),
    /// The goal with this number.
    Goal(usize),
    /// The line of an exercise, which the page reads, and its number in the file.
    Exercise(String, usize),
}

impl Lesson {
    /// Parses a lesson.
    ///
    /// # Errors
    /// All mistakes, if there are any.
    pub fn parse(text: &str) -> std::result::Result<Self, Vec<Mistake>> {
        let mut reading = Reading::default();
        let text = varied(text, None)?;
        let lines: Vec<&str> = text.lines().collect();
        for (line, body) in pieces(&text)? {
            match body {
                Some(body) if is_code(line.1, &body) => {
                    reading.write(&lines[line.0 - 1..=line.0 + body.len()].join("\n"));
                }
                Some(mut body) => {
                    body.iter_mut().for_each(|(_, line)| *line = line.trim());
                    reading.block(line, &body);
                }
                None => reading.prose(line),
            }
        }
        reading.finish()
    }

    pub fn questions(&self) -> impl Iterator<Item = &Question> {
        self.blocks.iter().filter_map(|block| match block {
            Block::Predict(question) => Some(question),
            _ => None,
        })
    }

    /// Returns the line of each exercise, and its number in the file.
    pub fn exercises(&self) -> impl Iterator<Item = (&str, usize)> {
        self.blocks.iter().filter_map(|block| match block {
            Block::Exercise(line, number) => Some((line.as_str(), *number)),
            _ => None,
        })
    }

    /// Returns the commands of each [`Block::Try`].
    pub fn tries(&self) -> impl Iterator<Item = &Vec<String>> {
        self.blocks.iter().filter_map(|block| match block {
            Block::Try(lines) => Some(lines),
            _ => None,
        })
    }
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
            self.lesson.blocks.push(Block::Prose(paragraph.trim_end().to_owned()));
        }
    }

    fn prose(&mut self, (number, line): Numbered<'_>) {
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
        } else {
            self.write(if line.trim().is_empty() { "" } else { line });
        }
    }

    fn write(&mut self, lines: &str) {
        if self.paragraph.ends_with('\n') && !lines.is_empty() && !continues(lines) {
            self.end_paragraph();
        }
        if !self.paragraph.is_empty() {
            self.paragraph.push('\n');
        }
        self.paragraph += lines;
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
            "options" => self.options(body),
            "exercise" => {
                let line = joined(body.iter().map(|it| it.1).filter(|it| is_command(it)), " ");
                self.lesson.blocks.push(Block::Exercise(line, number));
            }
            other => self.refuse(
                number,
                format!(
                    "unknown block {other:?}: choose setup, view, predict, try, goal, exercise or solution"
                ),
            ),
        }
    }

    fn options(&mut self, body: &[Numbered<'_>]) {
        for &(number, line) in body {
            if let Err(error) = self.lesson.options.read(line) {
                self.refuse(number, error.message);
            }
        }
    }

    fn view(&mut self, (number, text): Numbered<'_>, body: &[Numbered<'_>]) {
        let mut view = match StepView::parse(self.lesson.blocks.len(), text) {
            Ok(view) => view,
            Err(error) => return self.refuse(number, error.message),
        };
        for &(number, line) in body {
            if let Some(text) = after(line, "shows:") {
                view.shows.extend(self.pattern((number, text)));
            } else if let Some(text) = after(line, "ring:") {
                view.ring.extend(self.pattern((number, text)));
            } else if let Some(text) = after(line, "overlap:") {
                match StepView::quorums(text) {
                    Ok(quorums) => view.overlap = Some(quorums),
                    Err(error) => self.refuse(number, error.message),
                }
            } else if !line.is_empty() {
                self.refuse(number, "a line of a view must begin with overlap:, shows: or ring:");
            }
        }
        self.lesson.views.push(view);
    }

    fn pattern(&mut self, (number, text): Numbered<'_>) -> Option<Pattern> {
        Pattern::parse(text).map_err(|error| self.refuse(number, error.message)).ok()
    }

    fn try_block(&mut self, number: usize, body: &[Numbered<'_>]) {
        let (mut buttons, mut others, mut count) = (Vec::<Button>::new(), Vec::new(), 0);
        for &(number, line) in body {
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
                count += usize::from(is_command(line));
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
        for &(number, line) in body.iter().filter(|(_, line)| is_command(line)) {
            match parse(line) {
                Ok(_) => lines.push(line.to_owned()),
                Err(error) => self.refuse(number, error.message),
            }
        }
        lines
    }

    fn predict(&mut self, number: usize, body: &[Numbered<'_>]) {
        let (question, mistakes) = Question::read(body);
        mistakes.into_iter().for_each(|what| self.refuse(number, what));
        self.lesson.blocks.push(Block::Predict(question));
    }

    fn goal(&mut self, number: usize, body: &[Numbered<'_>]) {
        let mut goal = Goal { line: number, ..Goal::default() };
        for (number, line) in body {
            if let Err(error) = goal.read(*number, line) {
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
        let lesson = &mut self.lesson;
        // It may only ask questions, pose exercises, or demonstrate something with its buttons.
        let needs_no_goal = lesson.goals.is_empty()
            && (lesson.questions().next().is_some()
                || lesson.exercises().next().is_some()
                || !lesson.buttons.is_empty());
        if needs_no_goal && lesson.setup.is_empty() && lesson.buttons.is_empty() {
            lesson.setup.push("cluster".to_owned());
        }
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
            (
                lesson.goals.is_empty() && !needs_no_goal,
                "the goal is missing: add a block ```goal, a question in a block ```predict, or a button in a block ```try",
            ),
            (
                lesson.solution.is_empty() && !needs_no_goal,
                "the solution is missing: add a block ```solution",
            ),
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
    fn read(&mut self, number: usize, line: &str) -> Result<()> {
        // The goal's words may begin with "See" too, but have no arrow.
        let check = |word: &str| {
            let rest = after_word(line, word)?;
            (line.starts_with(word) || ARROWS.iter().any(|arrow| rest.contains(arrow)))
                .then_some(rest)
        };
        if let Some(rest) = check("see") {
            self.sights.push(ExpectedEvent::read(number, rest)?);
        } else if let Some(rest) = check("spoil") {
            self.spoilers.push(ExpectedEvent::read(number, rest)?);
        } else if let Some(rest) = check("hold") {
            self.conditions.push(Condition::read(number, rest, true)?);
        } else if let Some(rest) = check("lack") {
            self.conditions.push(Condition::read(number, rest, false)?);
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
    fn read(line: usize, text: &str) -> Result<Self> {
        let (name, pattern) = halves(text)?;
        Ok(Self { line, name: name.to_owned(), pattern: Pattern::parse_event(pattern)? })
    }
}

impl Condition {
    fn read(line: usize, text: &str, wanted: bool) -> Result<Self> {
        let (look, pattern) = halves(text)?;
        let (look, _): (Line, _) = parse(look)?;
        Ok(Self { line, look, pattern: Pattern::parse(pattern)?, wanted })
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

/// Whether a line is indented, or an item of a list. It then belongs to the prose above an empty line.
fn continues(line: &str) -> bool {
    let marker = line.trim_start_matches(|it: char| it.is_ascii_digit());
    line.starts_with([' ', '\t'])
        || ["- ", "* ", "+ ", ". ", ") "].iter().any(|it| marker.starts_with(it))
}

/// Whether a block is code to show. One with an explanation is a question or a goal with a mistyped kind.
fn is_code(kind: &str, body: &[Numbered<'_>]) -> bool {
    let explains =
        |(_, line): &Numbered<'_>| after(line, "why:").or(after(line, "because:")).is_some();
    let is_own = ["setup", "try", "solution", "predict", "goal", "options", "exercise"]
        .iter()
        .any(|it| it.eq_ignore_ascii_case(kind));
    kind == "markdown" || !(is_own || after(kind, "view").is_some() || body.iter().any(explains))
}

fn is_command(line: &str) -> bool {
    !line.is_empty() && !line.starts_with('#')
}

/// Returns the comment above each command, which may be empty.
fn captions(body: &[Numbered<'_>]) -> Vec<String> {
    let (mut captions, mut caption) = (Vec::new(), String::new());
    for (_, line) in body {
        match line.strip_prefix('#') {
            Some(comment) => join(&mut caption, comment.trim()),
            None if line.is_empty() => {}
            None => captions.push(std::mem::take(&mut caption)),
        }
    }
    captions
}
