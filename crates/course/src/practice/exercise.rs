//! One exercise: its question, its picture, its key, its marking and its solution.

use serde_json::Value;

use super::dice::Dice;
use super::{Diagnosis, Field, Input, Kind, Line, Part, Reply};
use ringscope_engine::base::{Digest, Result, joined};
use ringscope_page::drawing::picture::{Area, Facts, Offer, Picture, Sheet};
use ringscope_page::text;

/// How often the open values are drawn. If the given ones allow no exercise of the level, any valid one will do.
pub(crate) const MOST_DRAWS: usize = 1_000;

/// The code of a kind.
pub(super) struct Rules {
    pub fields: &'static [Field],
    /// The rule that solves it, and its largest size, in English.
    pub rule: &'static str,
    pub limit: &'static str,
    /// Fills in what a line leaves out. A value that may be absent is drawn only together with one that may
    /// not, so that a completed line does not change.
    pub draw: fn(&mut Line, &mut Dice) -> Result<()>,
    pub read: fn(&Line) -> Result<Box<dyn Problem>>,
}

/// A completed line that has been read.
pub(super) trait Problem {
    /// Whether it is a good exercise for the level, and has the answer that the dice want.
    fn suits(&self, dice: &Dice) -> bool;

    fn question(&self) -> String;

    /// All that the picture shows before the answer.
    fn facts(&self) -> Facts;

    fn parts(&self) -> Vec<Part>;

    /// The key, for programs.
    fn answer(&self) -> Value;

    /// Whether a whole reply is right, although it is not the key.
    fn accepts(&self, _part: usize, _reply: &Reply) -> bool {
        false
    }

    /// A question with one part to ask instead, where only one reply can be right. None if the parts will do.
    fn yes_or_no(&self) -> Option<YesOrNo> {
        None
    }

    /// Names the mistake in a whole reply that is wrong, if it is a typical one.
    fn mistake(&self, part: usize, reply: &Reply) -> Option<Diagnosis>;

    /// Has at least one step for each part.
    fn solution(&self) -> Vec<Step>;

    /// Draws the picture in the sheet's size, or as much higher as it needs. Returns what can be clicked.
    fn draw(&self, sheet: &mut Sheet, shown: &Shown) -> Vec<Hotspot>;

    /// The commands that let a cluster do the same. Empty if it cannot.
    fn commands(&self) -> Vec<String> {
        Vec::new()
    }
}

/// A step of a solution.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    pub part: usize,
    /// Its place among the steps of its part.
    pub stage: usize,
    pub title: String,
    pub sentence: String,
}

impl Step {
    /// The steps of a part.
    pub(super) fn all(part: usize, title: &str, sentences: Vec<String>) -> Vec<Self> {
        let step = |(stage, sentence)| Self { part, stage, title: title.to_owned(), sentence };
        sentences.into_iter().enumerate().map(step).collect()
    }
}

/// The replies and the step of the solution that a picture shows.
pub(super) struct Shown<'a> {
    /// None until the answer is marked.
    pub step: Option<&'a Step>,
    /// The part that is being answered or explained. On paper, it is beyond the last one.
    pub part: usize,
    pub replies: &'a [Reply],
}

/// The meaning of a click in a picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    Part(usize),
    /// The label of an option.
    Option(String),
}

/// An area of a picture that can be clicked.
pub struct Hotspot {
    pub area: Area,
    pub target: Target,
}

/// The picture of an exercise, and what can be clicked in it.
pub struct Illustration {
    pub picture: Picture,
    pub hotspots: Vec<Hotspot>,
}

/// A question with one part.
pub struct YesOrNo {
    pub question: String,
    pub part: Part,
}

/// Exercises of one kind, level and size take about the same work.
#[derive(PartialEq, Eq)]
pub struct Size {
    facts: usize,
    parts: usize,
    replicas: String,
    has_joining_node: bool,
    has_zones: bool,
}

/// Two exercises with the same look are equal for a student.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Look([u8; 16]);

pub struct Exercise {
    /// It gives all values, and neither a level nor a seed.
    pub line: Line,
    pub parts: Vec<Part>,
    pub solution: Vec<Step>,
    /// How often its open values were drawn.
    pub(crate) draws: usize,
    pub(super) problem: Box<dyn Problem>,
}

impl Exercise {
    /// Completes a line. Its own level and seed are ignored.
    ///
    /// # Errors
    /// If its values are impossible, or too many.
    pub fn draw(line: &Line, level: u8, seed: u64) -> Result<Self> {
        Self::draw_within(line, level, seed, MOST_DRAWS)
    }

    fn draw_within(line: &Line, level: u8, seed: u64, most_draws: usize) -> Result<Self> {
        line.check_length()?;
        let (rules, mut dice) = (line.kind.rules(), Dice::new(line.kind.name(), level, seed));
        let mut given = line.clone();
        (given.level, given.seed) = (None, None);
        let mut attempt = || {
            let mut line = given.clone();
            let problem = (rules.draw)(&mut line, &mut dice).and_then(|()| (rules.read)(&line));
            let is_final = line == given || problem.as_ref().is_ok_and(|it| it.suits(&dice));
            (problem.map(|it| (line, it)), is_final)
        };
        let ((mut best, mut is_final), mut draws) = (attempt(), 1);
        while !is_final && draws < most_draws {
            let (next, suits) = attempt();
            (best, is_final, draws) = (next.or(best), suits, draws + 1);
        }
        let (line, problem) = best?;
        Ok(Self { line, parts: problem.parts(), solution: problem.solution(), draws, problem })
    }

    /// Completes a line at its own level, by default 2. The seed is its own, by default 1, plus `number`.
    ///
    /// # Errors
    /// If its values are impossible, or too many.
    pub fn completing(line: &Line, number: u64) -> Result<Self> {
        Self::completing_within(line, number, MOST_DRAWS)
    }

    /// The same, but after `most_draws` any valid exercise will do.
    pub(crate) fn completing_within(line: &Line, number: u64, most_draws: usize) -> Result<Self> {
        Self::draw_within(
            line,
            line.level.unwrap_or(2),
            line.seed.unwrap_or(1) + number,
            most_draws,
        )
    }

    /// Reads a line, and completes it.
    ///
    /// # Errors
    /// If the line is wrong.
    pub fn of(text: &str) -> Result<Self> {
        Self::completing(&Line::parse(text)?, 0)
    }

    pub fn kind(&self) -> Kind {
        self.line.kind
    }

    pub fn question(&self) -> String {
        self.problem.question()
    }

    /// The given values as a table.
    pub fn facts(&self) -> Facts {
        self.problem.facts()
    }

    pub fn size(&self) -> Size {
        Size {
            facts: self.facts().rows.len(),
            parts: self.parts.len(),
            replicas: self.line.get("n").to_owned(),
            has_joining_node: self.line.get("change").starts_with("add"),
            has_zones: !self.line.lacks("zones"),
        }
    }

    /// A digest of all that a student sees before the answer, in the current language. Different lines can
    /// have the same look: for example, a diagram of `stamps` does not show the names of its messages.
    pub fn look(&self) -> Look {
        let asked = self.parts.iter().map(|part| match &part.input {
            Input::Choice(choice) => {
                joined([&part.name()].into_iter().chain(&choice.options), "\t")
            }
            Input::Number | Input::Clock(_) => part.name(),
        });
        let given = self.facts().rows.into_iter().map(|row| row.join("\t"));
        let seen = joined([self.question()].into_iter().chain(given).chain(asked), "\n");
        Look(Digest::of(seen.as_bytes()).0)
    }

    /// The key, for programs.
    pub fn answer(&self) -> Value {
        self.problem.answer()
    }

    pub fn is_right(&self, part: usize, reply: &Reply) -> bool {
        let own = &self.parts[part];
        own.is_answered_by(reply) && (own.is_key(reply) || self.problem.accepts(part, reply))
    }

    /// Names the mistake in a reply, if it is a typical one.
    pub fn mistake(&self, part: usize, reply: &Reply) -> Option<Diagnosis> {
        let is_wrong = self.parts[part].is_answered_by(reply) && !self.is_right(part, reply);
        is_wrong.then(|| self.problem.mistake(part, reply)).flatten()
    }

    /// A question with one part for a form that accepts only the key, if the exercise has other right answers.
    pub fn yes_or_no(&self) -> Option<YesOrNo> {
        self.problem.yes_or_no()
    }

    /// Draws only what is given, or else a step of the solution.
    pub fn still(&self, size: [f64; 2], step: Option<&Step>) -> Picture {
        let (part, replies) =
            (step.map_or(usize::MAX, |it| it.part), &vec![Reply::Missing; self.parts.len()]);
        self.illustration(size, &Shown { step, part, replies }).picture
    }

    /// The button that lets a cluster do the same, if one can.
    pub fn offer(&self) -> Option<Offer> {
        let (title, commands) =
            (text!("Open in the playground").to_owned(), self.problem.commands());
        (!commands.is_empty()).then_some(Offer { title, commands })
    }

    pub(super) fn illustration(&self, size: [f64; 2], shown: &Shown) -> Illustration {
        let mut sheet = Sheet::new(size, &[]);
        let hotspots = self.problem.draw(&mut sheet, shown);
        Illustration { picture: sheet.finish("", ""), hotspots }
    }
}

/// Returns a table with these columns.
pub(super) fn table(columns: &[&str], rows: impl Iterator<Item = Vec<String>>) -> Facts {
    Facts { columns: columns.iter().map(|it| (*it).to_owned()).collect(), rows: rows.collect() }
}
