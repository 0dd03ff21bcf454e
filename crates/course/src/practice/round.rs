//! Exercises one after the other: those of one line without end, or ten mixed ones.

use serde::{Deserialize, Serialize};

use super::dice::Dice;
use super::skill::{IN_A_ROW, Skill};
use super::{Attempt, Exercise, Kind, Line, Reply};
use ringscope_engine::base::Result;
use ringscope_page::storage::TextStorage;
use ringscope_page::text;

/// Opens ten mixed exercises, in the place of a line.
pub const MIXED: &str = "mixed";
const IN_A_MIX: usize = 10;

#[derive(Clone)]
pub struct Round {
    /// The line from the address or the lesson. None for mixed exercises.
    pub line: Option<Line>,
    /// One for a line. Mixed exercises are marked only after the last one.
    pub attempts: Vec<Attempt>,
    /// The attempt that is shown. After the last one comes the summary.
    pub at: usize,
    /// The level and the streak. A line with `level=` has its own, which do not replace the stored ones.
    pub skill: Skill,
    /// The level of the exercise that is shown. None if a line gives all its values.
    pub level: Option<u8>,
    /// Says that the last answer has passed a level, or could not be saved.
    pub news: Option<String>,
}

/// The place in a round, for a reload.
#[derive(Serialize, Deserialize)]
struct Saved {
    /// Each completed line with its replies, and whether they are marked.
    attempts: Vec<(String, Vec<Reply>, bool)>,
    at: usize,
    level: Option<u8>,
}

impl Round {
    /// Opens a line, or [`MIXED`]. `seed` serves where the line has none.
    ///
    /// # Errors
    /// If the line is wrong.
    pub fn open(text: &str, storage: &dyn TextStorage, seed: u64) -> Result<Self> {
        if text.trim().eq_ignore_ascii_case(MIXED) {
            return Self::mixed(storage, seed);
        }
        let line = Line::parse(text)?;
        let skill = Skill::read(storage, line.kind).unwrap_or_default();
        let skill = skill.at(line.level.unwrap_or(skill.level));
        let exercise = Exercise::draw(&line, skill.level, line.seed.unwrap_or(seed))?;
        let level = (!is_fixed(&line, &exercise)).then_some(skill.level);
        Ok(Self {
            line: Some(line),
            attempts: vec![Attempt::new(exercise)],
            at: 0,
            skill,
            level,
            news: None,
        })
    }

    fn mixed(storage: &dyn TextStorage, seed: u64) -> Result<Self> {
        let attempt = |at: usize| {
            let (kind, skill) = (Kind::ALL[at], Skill::read(storage, Kind::ALL[at]));
            Exercise::draw(&Line::new(kind), skill.unwrap_or_default().level, seed)
                .map(Attempt::new)
        };
        let kinds = Dice::new(MIXED, 1, seed).order(Kind::ALL.len()).into_iter().take(IN_A_MIX);
        let attempts = kinds.map(attempt).collect::<Result<_>>()?;
        Ok(Self { line: None, attempts, at: 0, skill: Skill::default(), level: None, news: None })
    }

    /// None while the summary of mixed exercises is shown.
    pub fn attempt(&self) -> Option<&Attempt> {
        self.attempts.get(self.at)
    }

    pub fn attempt_mut(&mut self) -> Option<&mut Attempt> {
        self.attempts.get_mut(self.at)
    }

    /// The line with the level that is shown. None for mixed exercises.
    pub fn line_at_level(&self) -> Option<Line> {
        let mut line = self.line.clone()?;
        line.level = self.level;
        Some(line)
    }

    /// The right answers in a row at the level of the exercise that is shown.
    pub fn streak(&self) -> u8 {
        if self.level < Some(self.skill.level) { IN_A_ROW } else { self.skill.streak }
    }

    /// Marks the answer, or goes to the next mixed exercise. Unless the reader `gives_up`, the answer must be
    /// complete.
    pub fn hand_in(&mut self, gives_up: bool, storage: &mut dyn TextStorage) {
        let Some(attempt) = self.attempts.get_mut(self.at).filter(|it| it.step.is_none()) else {
            return;
        };
        if !gives_up && !attempt.is_complete() {
            return;
        }
        let stored = match &self.line {
            Some(line) => {
                attempt.mark();
                let (is_right, kind, is_own_level) =
                    (attempt.is_all_right(), line.kind, line.level.is_none());
                self.count(is_right, kind, is_own_level, storage)
            }
            None => self.go_on(storage),
        };
        if stored.is_err() {
            self.news =
                Some(text!("Your progress was not saved: the browser's storage is full.").into());
        }
    }

    fn count(
        &mut self,
        is_right: bool,
        kind: Kind,
        is_own_level: bool,
        storage: &mut dyn TextStorage,
    ) -> Result<()> {
        // Numbers that the reader has chosen prove no level.
        let Some(level) = self.level else { return Ok(()) };
        let stored = Skill::read(storage, kind).unwrap_or_default();
        let before = Skill { passed: stored.passed, ..self.skill };
        self.skill = before.after(is_right);
        self.news = match self.skill.level {
            next if next > level => {
                Some(text!("Three in a row. The next exercise is at level {next}.", next))
            }
            _ if self.skill.passed > before.passed => {
                Some(text!("Three in a row at the highest level.").into())
            }
            _ => None,
        };
        // A level that a link has chosen becomes the reader's own only when it is passed.
        let has_passed = is_right && before.streak + 1 >= IN_A_ROW;
        if is_own_level {
            self.skill.write(storage, kind)
        } else if level <= stored.level || has_passed {
            self.skill.add_to(storage, kind)
        } else {
            Ok(())
        }
    }

    fn go_on(&mut self, storage: &mut dyn TextStorage) -> Result<()> {
        self.at += 1;
        if self.at < self.attempts.len() {
            return Ok(());
        }
        self.attempts.iter_mut().for_each(Attempt::mark);
        self.attempts.iter().try_for_each(|it| {
            let kind = it.exercise.kind();
            Skill::read(storage, kind)
                .unwrap_or_default()
                .after(it.is_all_right())
                .write(storage, kind)
        })
    }

    /// Draws the next exercise of the line. After one that gives all values, only its kind stays.
    pub fn another(&mut self, seed: u64) {
        let Some(line) = &mut self.line else { return };
        if self.level.is_none() {
            let level = line.level;
            *line = Line::new(line.kind);
            line.level = level;
        }
        // The same numbers twice in a row would look like a button that does nothing.
        let drawn =
            (seed..).take(4).filter_map(|it| Exercise::draw(line, self.skill.level, it).ok());
        let mut drawn = drawn.filter(|it| it.look() != self.attempts[0].exercise.look());
        let exercise = drawn
            .next()
            .or_else(|| Exercise::draw(&Line::new(line.kind), self.skill.level, seed).ok());
        self.attempts.splice(.., exercise.map(Attempt::new));
        (self.level, self.news) = (Some(self.skill.level), None);
    }

    /// Goes on at a level that the reader has chosen.
    pub fn choose_level(&mut self, level: u8, storage: &mut dyn TextStorage, seed: u64) {
        let Some(line) = &mut self.line else { return };
        (line.level, self.skill) =
            (None, Skill::read(storage, line.kind).unwrap_or_default().at(level));
        // Without room, the level lasts until the page closes.
        let _ = self.skill.write(storage, line.kind);
        self.another(seed);
    }

    /// The kind with the lowest share of right parts, among mixed exercises. None if all are right.
    pub fn weakest(&self) -> Option<Kind> {
        let wrong = self.attempts.iter().filter(|it| !it.is_all_right());
        wrong.min_by_key(|it| 1_000 * it.score()[0] / it.score()[1]).map(|it| it.exercise.kind())
    }

    /// Returns the reader's place as text.
    pub fn save(&self) -> String {
        let attempt =
            |it: &Attempt| (it.exercise.line.to_string(), it.replies.clone(), it.step.is_some());
        let saved = Saved {
            attempts: self.attempts.iter().map(attempt).collect(),
            at: self.at,
            level: self.level,
        };
        serde_json::to_string(&saved).expect("it has no map")
    }

    /// Returns to a saved place in a round that was opened with the same text. A damaged one is ignored.
    pub fn resume(&mut self, saved: &str) {
        let attempt = |(line, replies, is_marked): (String, Vec<Reply>, bool)| {
            let mut attempt = Attempt::new(
                Exercise::of(&line).ok().filter(|it| it.parts.len() == replies.len())?,
            );
            attempt.replies = replies;
            if is_marked {
                attempt.mark();
            }
            Some(attempt)
        };
        if let Ok(Saved { attempts, at, level }) = serde_json::from_str(saved)
            && attempts.len() == self.attempts.len()
            && at < attempts.len() + usize::from(self.line.is_none())
            && let Some(attempts) = attempts.into_iter().map(attempt).collect()
        {
            (self.attempts, self.at, self.level) = (attempts, at, level);
        }
    }
}

/// Whether a line has left nothing to be drawn.
fn is_fixed(line: &Line, exercise: &Exercise) -> bool {
    line.kind.fields().iter().all(|it| line.get(it.name) == exercise.line.get(it.name))
}
