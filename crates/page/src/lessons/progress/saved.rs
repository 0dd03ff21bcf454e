//! The reader's place in a lesson as a text, so that it survives a reload: the step, the answers, the
//! results of commands, the reached goals, and the run.

use std::rc::Rc;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use serde::{Deserialize, Serialize};

use super::{LessonProgress, LineState, Point, Shown};
use crate::lessons::{Origin, StoredProgress};
use crate::session::PageSession;
use ringscope_engine::base::{EventSeq, Result, VirtualTime};
use ringscope_engine::sim::{ClusterConfig, World};
use ringscope_engine::travel::BranchId;
use ringscope_scenario::lesson::Lesson;

/// Stands for a branch that was not saved. A jump to its events does nothing.
const LOST_BRANCH: BranchId = BranchId(u32::MAX);

/// A reader's place in a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedPlace {
    /// The run in the format of a link, or why it could not be saved.
    pub run: std::result::Result<String, String>,
    /// The text of a lesson from a file, which cannot be fetched again.
    pub file: Option<String>,
    /// Whether the page showed the lesson's cluster.
    pub was_here: bool,
    setup: Vec<String>,
    step: usize,
    is_solution: bool,
    answers: Vec<Option<usize>>,
    /// The text and the state of each command, by group.
    lines: Vec<Vec<(String, LineState)>>,
    /// The events of each goal that is reached.
    goals: Vec<Option<Vec<SavedPoint>>>,
}

/// The number of an event, its time in microseconds, and its words.
type SavedPoint = (u64, u64, String);

impl SavedPlace {
    pub fn to_text(&self) -> String {
        BASE64.encode(postcard::to_allocvec(self).expect("memory suffices"))
    }

    /// Reads the text of [`SavedPlace::to_text`]. None if it is damaged.
    pub fn parse(text: &str) -> Option<Self> {
        postcard::from_bytes(&BASE64.decode(text).ok()?).ok()
    }

    /// Whether this is a place in the lesson. An author may have changed the setup since.
    pub fn is_in(&self, lesson: &Lesson) -> bool {
        self.setup == lesson.setup
    }
}

impl LessonProgress {
    /// Finishes the running commands, and returns the reader's place. `record` writes the current branch
    /// as a link.
    pub fn save(
        &mut self,
        session: &mut PageSession,
        record: &dyn Fn(&PageSession) -> Result<String>,
    ) -> SavedPlace {
        let (was_here, shown) = (self.is_here(session), session.history().branch().id);
        if was_here {
            self.finish_all(session);
            self.judge(session);
        }
        let run = match was_here || session.change_over_to(self.branch) {
            true => record(session).map_err(|error| error.message),
            false => Err(crate::text!("its branch was deleted").to_owned()),
        };
        if !was_here {
            session.change_over_to(shown);
        }
        let point = |point: &Point| (point.event.0, point.at.0, point.words.clone());
        let goals = self.goals.iter().map(|goal| match goal {
            Shown::Reached(points) => Some(points.iter().map(point).collect()),
            Shown::Open | Shown::Spoiled(..) => None,
        });
        let lines = self.groups.iter().map(|group| {
            group.iter().map(|line| (line.text.clone(), line.state.clone())).collect()
        });
        SavedPlace {
            run,
            file: None,
            was_here,
            setup: self.lesson.setup.clone(),
            step: self.step,
            is_solution: self.is_solution,
            answers: self.kept.answers.clone(),
            lines: lines.collect(),
            goals: goals.collect(),
        }
    }

    /// Continues a lesson at a saved place. `replay` repeats its run in a new cluster. If that fails, the
    /// lesson's cluster begins again at the saved step, and the second value says why.
    ///
    /// # Errors
    /// As [`LessonProgress::begin`].
    pub fn resume(
        (origin, lesson, mut kept): (Origin, Rc<Lesson>, StoredProgress),
        place: &SavedPlace,
        session: &mut PageSession,
        replay: &dyn Fn(&mut PageSession) -> Result<()>,
    ) -> Result<(Self, Option<String>)> {
        kept.answers.clone_from(&place.answers);
        let lost = replay(session).err().map(|error| error.message);
        let mut progress = match lost {
            Some(_) => Self::begin(origin, lesson, kept, session)?,
            None => {
                // The run contains the setup. A spare session shows after which event the goals count.
                let mut spare = PageSession::new(World::new(ClusterConfig::default())?);
                let mut progress = Self::begin(origin, lesson, kept, &mut spare)?;
                progress.adopt(place, session);
                progress
            }
        };
        progress.go_to_step(place.step, session);
        progress.next_entry = session.transcript.next_number();
        progress.is_solution = place.is_solution;
        progress.judge(session);
        progress.reports.clear();
        Ok((progress, lost))
    }

    /// Takes over the replayed run in the session, with its results.
    fn adopt(&mut self, place: &SavedPlace, session: &PageSession) {
        (self.cluster, self.branch) = (session.cluster(), session.history().branch().id);
        for (group, saved) in self.groups.iter_mut().zip(&place.lines) {
            for (line, (text, state)) in group.iter_mut().zip(saved) {
                if line.text == *text && matches!(state, LineState::Done(_) | LineState::Failed(_))
                {
                    line.state = state.clone();
                }
            }
        }
        for (goal, saved) in self.goals.iter_mut().zip(&place.goals) {
            if let Some(points) = saved {
                *goal = Shown::Reached(points.iter().map(|it| restored(it, session)).collect());
            }
        }
    }
}

/// Returns a saved event. If its goal was reached on another branch, the run does not have it.
fn restored((event, at, words): &SavedPoint, session: &PageSession) -> Point {
    let (event, at, branch) = (EventSeq(*event), VirtualTime(*at), session.history().branch());
    let is_in_run = session.events().get(event).map_or(event < branch.end.events, |it| it.at == at);
    Point {
        branch: if is_in_run { branch.id } else { LOST_BRANCH },
        event,
        at,
        words: words.clone(),
    }
}
