//! A lesson, challenge or level with one student's values: its points, and the test of a proof.

use std::rc::Rc;

use crate::challenges::Playing;
use crate::lessons::Check;
use crate::lessons::progress::{set_up, spare_session};
use ringscope_engine::base::{Error, Result};
use ringscope_engine::travel::Moment;
use ringscope_judge::LevelFile;
use ringscope_lab::challenge::{Arena, Challenge, Defence, File, Remedy, Verdict};
use ringscope_page::load::defence::RUNS;
use ringscope_page::session::PageSession;
use ringscope_page::share::{Run, continue_on, record_since};
use ringscope_page::text;
use ringscope_scenario::lesson::{Lesson, Watch};

pub enum Content {
    Lesson(Box<Lesson>),
    Challenge(File),
    Level(Box<LevelFile>),
}

/// A part of a task that is worth one point.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Point {
    Question(usize),
    /// A goal of a lesson, a star of a challenge, or the win of a level.
    Proof(usize),
    /// One of the points of an exercise, which its parts earn together.
    Share,
}

/// The star of a game that a fix wins.
const FIX: usize = 2;

/// Returns the proof of a goal: the run since the end of the lesson's setup.
///
/// # Errors
/// If the run does not continue the setup, or is too long.
pub fn proof_of_run(session: &PageSession, start: Moment) -> Result<String> {
    record_since(session, start)?.to_text()
}

/// Returns the place of a listed fix, or the student's own settings.
pub fn proof_of_fix(remedy: &Remedy) -> String {
    match remedy {
        Remedy::Listed(at) => at.to_string(),
        Remedy::Settings(settings) => settings.clone(),
    }
}

/// Returns the proof of a level: a line with the version in which the code has passed, and the code.
pub fn proof_of_code(code: &str) -> String {
    format!("{}\n{code}", env!("CARGO_PKG_VERSION"))
}

/// A student's program, and the version of Ringscope in which it has passed.
pub struct Code<'a> {
    pub version: &'a str,
    pub text: &'a str,
}

/// Reads a proof that [`proof_of_code`] has made.
pub fn code_in(proof: &str) -> Option<Code<'_>> {
    proof.split_once('\n').map(|(version, text)| Code { version, text })
}

impl Content {
    /// # Errors
    /// The first mistake in the text.
    pub fn parse(text: &str) -> Result<Self> {
        let parsed = match File::is_in(text) {
            _ if LevelFile::is_in(text) => LevelFile::parse(text).map(|it| Self::Level(it.into())),
            true => File::parse(text).map(Self::Challenge),
            false => Lesson::parse(text).map(|lesson| Self::Lesson(lesson.into())),
        };
        parsed.map_err(|mistakes| Error::invalid(mistakes[0].to_string()))
    }

    pub fn title(&self) -> &str {
        match self {
            Self::Lesson(lesson) => &lesson.title,
            Self::Challenge(file) => &file.texts().title,
            Self::Level(file) => &file.texts.title,
        }
    }

    pub fn points(&self) -> Vec<Point> {
        let (questions, proofs) = match self {
            Self::Lesson(lesson) => (lesson.questions().count(), lesson.goals.len()),
            Self::Challenge(_) => (0, 3),
            Self::Level(_) => (0, 1),
        };
        (0..questions).map(Point::Question).chain((0..proofs).map(Point::Proof)).collect()
    }

    pub fn label(&self, point: Point) -> String {
        match (point, self) {
            (Point::Question(at), _) => text!("Question {number}", number = at + 1),
            (Point::Proof(at), Self::Lesson(_)) => text!("Goal {number}", number = at + 1),
            (Point::Proof(at), Self::Challenge(_)) => text!("Star {number}", number = at + 1),
            (Point::Proof(_), Self::Level(_)) => text!("Code").to_owned(),
            (Point::Share, _) => String::new(),
        }
    }

    /// Returns an answer as the student saw it, or the name of a fix. None for a run.
    pub fn words(&self, point: Point, given: &str) -> Option<String> {
        match (point, self) {
            (Point::Question(at), Self::Lesson(lesson)) => {
                let answers = &lesson.questions().nth(at)?.answers;
                let offered = |choice: &str| Some(&*answers.get(choice.parse::<usize>().ok()?)?.0);
                let all: Option<Vec<&str>> =
                    given.split(',').take(answers.len() + 1).map(offered).collect();
                Some(all.map_or(given.to_owned(), |all| all.join(" + ")))
            }
            (Point::Proof(FIX), Self::Challenge(File::Game(challenge))) => {
                Some(challenge.listed(&remedy(given)).map_or(given, |fix| &fix.label).to_owned())
            }
            _ => None,
        }
    }

    /// Whether a proof reaches the goal or the star with this number. The code for a level has passed in the
    /// student's page, and only a [`Gradebook`](super::Gradebook) lets the judge attack it again.
    ///
    /// # Errors
    /// If the proof cannot be replayed.
    pub fn is_proved(&self, at: usize, proof: &str) -> Result<bool> {
        match self {
            Self::Lesson(lesson) => Self::replay(lesson, at, proof, &mut spare_session()?),
            Self::Challenge(File::Game(challenge)) if at == FIX => holds(challenge, &remedy(proof)),
            Self::Challenge(file) => Ok(Playing::new(file.clone())?.stars_for(proof)?.stars()[at]),
            Self::Level(_) => Ok(true),
        }
    }

    /// Runs a lesson's setup and then a proof, in a new cluster of a session. Returns whether that reaches the goal.
    ///
    /// # Errors
    /// If the proof is damaged, or has an impossible command.
    pub fn replay(
        lesson: &Lesson,
        goal: usize,
        proof: &str,
        session: &mut PageSession,
    ) -> Result<bool> {
        let run = Run::parse(proof).map_err(|_| super::damaged())?;
        if run.has_sample() {
            return Err(Error::refused(text!("a run that loads sample data cannot be handed in")));
        }
        set_up(lesson, session)?;
        let mut watch = Watch::new(vec![lesson.goals[goal].clone()], session.history());
        continue_on(session, run, &mut |session| watch.look(session.history()))?;
        Ok(watch.is_over())
    }

    /// Checks that the solution in the file works. That of a level needs the judge: `ringscope lesson`.
    pub(super) fn check(&self) -> Result<()> {
        let problem = match self {
            Self::Lesson(_) if self.points().is_empty() => Some(
                text!("This lesson has no question and no goal, so it gives no points.").into(),
            ),
            Self::Lesson(lesson) => Check::of(lesson).problem(),
            Self::Level(_) => None,
            Self::Challenge(file) => {
                let is_won = self.is_proved(0, &Playing::new(file.clone())?.known_solution())?;
                (!is_won).then(|| text!("The solution does not reach goal {goal}.", goal = 1))
            }
        };
        problem.map_or(Ok(()), |problem| Err(Error::invalid(problem)))
    }
}

fn remedy(proof: &str) -> Remedy {
    proof.parse().map_or_else(|_| Remedy::Settings(proof.to_owned()), Remedy::Listed)
}

/// The file says whether a listed fix holds. The adversary attacks any other.
fn holds(challenge: &Rc<Challenge>, remedy: &Remedy) -> Result<bool> {
    Ok(match (challenge.listed(remedy), remedy) {
        (Some(fix), _) => fix.holds,
        (None, Remedy::Listed(_)) => false,
        (None, _) => {
            Defence::new(Arena::new(Rc::clone(challenge), Some(remedy))?, RUNS).verdict()
                == Verdict::Survived
        }
    })
}
