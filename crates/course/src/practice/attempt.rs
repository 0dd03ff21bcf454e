//! A student's work on one exercise: the replies, and then their marks and the solution.

use std::rc::Rc;

use super::exercise::Shown;
use super::{Exercise, Illustration, Input, Mistake, Part, Reply, Step, Target, clock};
use ringscope_page::text;

/// The most characters of a typed reply.
const LONGEST: usize = 120;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Move {
    /// A click in the picture, or on a row of the answer.
    Click(Target),
    /// Chooses an option of a part, or none of them.
    Choose(usize, Option<usize>),
    /// Takes back the choice at a place in a part's list.
    Remove(usize, usize),
    Type(usize, String),
    /// Shows a step of the solution.
    GoTo(usize),
    /// The step that is playing has been shown for long enough.
    Tick,
}

#[derive(Clone)]
pub struct Attempt {
    pub exercise: Rc<Exercise>,
    pub replies: Vec<Reply>,
    /// The part that is being answered or explained.
    pub part: usize,
    /// The step of the solution that is shown. None until the answer is marked.
    pub step: Option<usize>,
    /// Whether the next step of the part follows by itself.
    pub is_playing: bool,
    /// Why the answer cannot be marked yet.
    pub notice: Option<String>,
}

impl Attempt {
    pub fn new(exercise: impl Into<Rc<Exercise>>) -> Self {
        let exercise = exercise.into();
        let replies = vec![Reply::Missing; exercise.parts.len()];
        Self { exercise, replies, part: 0, step: None, is_playing: false, notice: None }
    }

    /// Marks stored replies. One that cannot be read counts as missing.
    pub fn marked(exercise: Rc<Exercise>, replies: &[Reply]) -> Self {
        let mut attempt = Self::new(exercise);
        attempt.take(replies, Part::is_answered_by);
        attempt.mark();
        attempt
    }

    /// Takes those stored replies that fit their parts.
    pub(crate) fn take(&mut self, replies: &[Reply], fits: fn(&Part, &Reply) -> bool) {
        for ((own, part), reply) in self.replies.iter_mut().zip(&self.exercise.parts).zip(replies) {
            if fits(part, reply) {
                own.clone_from(reply);
            }
        }
    }

    pub fn make(&mut self, made: Move) {
        // The field that a notice is about gets the focus, which selects its part again.
        self.notice.take_if(|_| made != Move::Click(Target::Part(self.part)));
        match (made, self.step) {
            (Move::Click(Target::Part(part)), Some(_)) => self.explain(part),
            (Move::GoTo(step), Some(_)) => self.show(step, false),
            (Move::Tick, Some(step)) if self.is_playing => self.show(step + 1, true),
            (Move::GoTo(_) | Move::Tick, _) | (_, Some(_)) => {}
            (Move::Click(Target::Part(part)), None) => self.part = part,
            (Move::Click(Target::Option(label)), None) => self.pick(&label),
            (Move::Choose(part, option), None) => self.choose(part, option),
            (Move::Remove(part, place), None) => {
                let kept = (0..).zip(self.replies[part].chosen()).filter(|(at, _)| *at != place);
                let kept = Vec::from_iter(kept.map(|(_, option)| *option));
                self.replies[part] =
                    if kept.is_empty() { Reply::Missing } else { Reply::Chosen(kept) };
                self.part = part;
            }
            (Move::Type(part, text), None) => {
                (self.replies[part], self.part) =
                    (Reply::Typed(text.chars().take(LONGEST).collect()), part);
            }
        }
    }

    /// Chooses an option for the current part, or else for the next one that has it.
    fn pick(&mut self, label: &str) {
        let parts = &self.exercise.parts;
        let option = |part: usize| match &parts[part].input {
            Input::Choice(choice) => {
                Some((part, choice.options.iter().position(|it| it == label)?))
            }
            Input::Number | Input::Clock(_) => None,
        };
        if let Some((part, option)) = (self.part..parts.len()).chain(0..self.part).find_map(option)
        {
            self.choose(part, Some(option));
        }
    }

    fn choose(&mut self, part: usize, option: Option<usize>) {
        let Input::Choice(choice) = &self.exercise.parts[part].input else { return };
        let reply =
            option.map_or(Reply::Chosen(Vec::new()), |it| choice.after(&self.replies[part], it));
        // A set can always take more.
        let is_done = option.is_none() || choice.count == Some(reply.chosen().len());
        self.replies[part] = reply;
        self.part = (part + 1..self.replies.len())
            .find(|it| is_done && !self.is_answered(*it))
            .unwrap_or(part);
    }

    fn is_answered(&self, part: usize) -> bool {
        self.exercise.parts[part].is_answered_by(&self.replies[part])
    }

    /// Whether each part has a whole reply. Otherwise it goes to the first one without, and says what it needs.
    pub(crate) fn is_complete(&mut self) -> bool {
        let Some(at) = (0..self.replies.len()).find(|it| !self.is_answered(*it)) else {
            return true;
        };
        let (part, has_text) =
            (&self.exercise.parts[at], !self.replies[at].typed().trim().is_empty());
        let name = part.name();
        self.part = at;
        self.notice = Some(match &part.input {
            Input::Number if has_text => text!("“{name}” needs a number.", name),
            Input::Clock(names) if has_text => {
                let example = clock::written(&vec![0; names.len()]);
                text!(
                    "“{name}” needs {count} whole numbers, such as {example}.",
                    name,
                    count = names.len(),
                    example
                )
            }
            _ => text!("The answer for “{name}” is not complete.", name),
        });
        false
    }

    /// Marks the replies. The solution plays for the first wrong one, from which others may follow.
    pub(crate) fn mark(&mut self) {
        let solution = &self.exercise.solution;
        match solution.iter().position(|it| !self.is_right(it.part)) {
            Some(step) => self.show(step, true),
            None => self.show(solution.len() - 1, false),
        }
        self.notice = None;
    }

    fn explain(&mut self, part: usize) {
        if let Some(step) = self.exercise.solution.iter().position(|it| it.part == part) {
            self.show(step, true);
        }
    }

    fn show(&mut self, step: usize, plays: bool) {
        let solution = &self.exercise.solution;
        let step = step.min(solution.len() - 1);
        (self.step, self.part) = (Some(step), solution[step].part);
        self.is_playing = plays && solution.get(step + 1).is_some_and(|it| it.part == self.part);
    }

    pub fn is_right(&self, part: usize) -> bool {
        self.exercise.is_right(part, &self.replies[part])
    }

    /// The number of right parts, and that of all parts.
    pub fn score(&self) -> [usize; 2] {
        [(0..self.replies.len()).filter(|it| self.is_right(*it)).count(), self.replies.len()]
    }

    /// The typical mistakes in its replies.
    pub fn mistakes(&self) -> impl Iterator<Item = Mistake> {
        (0..).zip(&self.replies).filter_map(|(at, it)| Some(self.exercise.mistake(at, it)?.mistake))
    }

    /// Whether no part has a reply.
    pub fn is_skipped(&self) -> bool {
        self.replies.iter().all(|it| *it == Reply::Missing)
    }

    /// Whether any part has a whole reply, which could earn points.
    pub(crate) fn has_answer(&self) -> bool {
        (0..self.replies.len()).any(|part| self.is_answered(part))
    }

    pub fn is_all_right(&self) -> bool {
        (0..self.replies.len()).all(|it| self.is_right(it))
    }

    /// Says how the current part is answered, if that is not obvious.
    pub fn instruction(&self) -> Option<String> {
        let part = &self.exercise.parts[self.part];
        let hotspots = self.illustration([600.0, 400.0]).hotspots;
        let is_in_picture =
            |label: &String| hotspots.iter().any(|it| it.target == Target::Option(label.clone()));
        match &part.input {
            Input::Choice(choice) if choice.options.iter().any(is_in_picture) => {
                Some(text!("{name}: click in the picture, or on a button.", name = part.name()))
            }
            Input::Clock(names) => {
                let example = clock::written(&vec![0; names.len()]);
                Some(text!(
                    "Write a clock as {example}, or just its numbers with spaces between them.",
                    example
                ))
            }
            Input::Choice(_) | Input::Number => None,
        }
    }

    /// Whether a target of the picture stands for the row of the current part.
    pub fn is_about(&self, target: &Target) -> bool {
        let parts = &self.exercise.parts;
        matches!(target, Target::Part(part) if parts[*part].label == parts[self.part].label)
    }

    /// The part whose reply can be typed into a box of the picture: a clock, until it is marked.
    pub fn typed_in_picture(&self, target: &Target) -> Option<usize> {
        let Target::Part(part) = *target else { return None };
        let is_clock = matches!(self.exercise.parts[part].input, Input::Clock(_));
        (is_clock && self.step.is_none()).then_some(part)
    }

    pub fn shown_step(&self) -> Option<&Step> {
        self.exercise.solution.get(self.step?)
    }

    /// Says what is wrong in the part that is being explained. None if that is right, or has no whole reply.
    pub fn correction(&self) -> Option<String> {
        let (part, reply) = (&self.exercise.parts[self.part], &self.replies[self.part]);
        let right = || text!("The right answer is: {answer}.", answer = part.key_for_text());
        let is_wrong =
            self.step.is_some() && self.is_answered(self.part) && !self.is_right(self.part);
        is_wrong
            .then(|| self.exercise.mistake(self.part, reply).map_or_else(right, |it| it.sentence))
    }

    pub fn illustration(&self, size: [f64; 2]) -> Illustration {
        let shown = Shown { step: self.shown_step(), part: self.part, replies: &self.replies };
        let mut drawn = self.exercise.illustration(size, &shown);
        drawn.hotspots.retain(|it| self.step.is_none() || matches!(it.target, Target::Part(_)));
        drawn
    }
}
