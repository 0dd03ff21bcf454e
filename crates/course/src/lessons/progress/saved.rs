//! The reader's place in a lesson as a text, so that it survives the tab: the step, the answers, the
//! results of commands, the reached goals, and the run.
//!
//! The text is [`FORMAT`], and then [`SavedPlace`] by postcard in Base64. A change of its fields is a
//! new format: see docs/compatibility.md.

use std::rc::Rc;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use serde::{Deserialize, Serialize};

use super::{LessonProgress, LineState, Point, Shown, spare_session};
use crate::lessons::{Origin, StoredProgress, TaskId, stored};
use ringscope_engine::base::{Duration, EventSeq, RequestId, Result, VirtualTime};
use ringscope_engine::travel::BranchId;
use ringscope_page::session::PageSession;
use ringscope_page::storage::TextStorage;
use ringscope_scenario::lesson::Lesson;

/// The start of the text, with the number of its format.
const FORMAT: &str = "1.";
/// The storage key of a place, before the lesson's name. `www/entrance/entrance.js` looks for it too.
const PREFIX: &str = "ringscope/place/";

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
    /// What the run builds on: see [`basis`].
    basis: Vec<String>,
    step: usize,
    furthest: usize,
    is_solution: bool,
    is_in_playground: bool,
    /// The answer to each question, or an empty text.
    answers: Vec<String>,
    asked_again: Vec<usize>,
    /// The text and the state of each command, by group.
    lines: Vec<Vec<(String, LineState)>>,
    /// The events of each goal that is reached.
    goals: Vec<Option<Vec<SavedPoint>>>,
}

/// The number of an event, its time, its words, and its request with the time since that began. Times are
/// in microseconds.
type SavedPoint = (u64, u64, String, Option<(u64, u64)>);

impl SavedPlace {
    pub fn to_text(&self) -> String {
        FORMAT.to_owned() + &BASE64.encode(postcard::to_vec(self).expect("memory suffices"))
    }

    /// Reads the text of [`SavedPlace::to_text`]. None if it is damaged.
    pub fn parse(text: &str) -> Option<Self> {
        postcard::from_bytes(&BASE64.decode(text.strip_prefix(FORMAT)?).ok()?).ok()
    }

    /// Reads the place that any tab has stored for a lesson.
    pub fn read(storage: &dyn TextStorage, name: &str) -> Option<Self> {
        Self::parse(&storage.read(&format!("{PREFIX}{name}"))?)
    }

    /// Stores the place for a later visit, unless another tab has come further. Without room for the run,
    /// the step is stored alone.
    ///
    /// # Errors
    /// If there is no room for that either.
    pub fn write(&self, storage: &mut dyn TextStorage, name: &str) -> Result<()> {
        let stored = Self::read(storage, name).filter(|it| it.basis == self.basis);
        if self.is_solution || stored.map_or(self.way() == (0, 0), |it| it.way() > self.way()) {
            return Ok(());
        }
        let (key, mut place) =
            (format!("{PREFIX}{name}"), Self { file: None, was_here: true, ..self.clone() });
        storage.write(&key, &place.to_text()).or_else(|error| {
            place.run = Err(error.message);
            storage.write(&key, &place.to_text())
        })
    }

    /// Removes the stored place, when the reader starts again.
    pub fn forget(storage: &mut dyn TextStorage, name: &str) {
        storage.remove(&format!("{PREFIX}{name}"));
    }

    /// How far the reader has come: the last step that they have seen, and the number of commands that ran.
    fn way(&self) -> (usize, usize) {
        (self.furthest, self.lines.iter().flatten().filter(|it| it.1 != LineState::Open).count())
    }

    /// Whether this is a place in the lesson. An author may have rewritten it since.
    pub fn is_in(&self, lesson: &Lesson) -> bool {
        self.basis == basis(lesson)
    }

    /// Returns all stored places, each with the name of its lesson.
    pub(crate) fn all(storage: &dyn TextStorage) -> Vec<(String, Self)> {
        let names =
            storage.keys().into_iter().filter_map(|it| Some(it.strip_prefix(PREFIX)?.into()));
        names.filter_map(|name: String| Self::read(storage, &name).map(|it| (name, it))).collect()
    }

    /// Stores a place from another browser, unless this one has a place in another revision.
    pub(crate) fn add_to(&self, storage: &mut dyn TextStorage, name: &str) -> Result<()> {
        match Self::read(storage, name) {
            Some(own) if own.basis != self.basis => Ok(()),
            _ => self.write(storage, name),
        }
    }
}

/// The setup of a lesson, and from the second revision on a line with its number.
fn basis(lesson: &Lesson) -> Vec<String> {
    let revision = Some(lesson.options.revision).filter(|it| *it > 1);
    lesson.setup.iter().cloned().chain(revision.map(|it| format!("revision: {it}"))).collect()
}

impl LessonProgress {
    /// Stores the goals and answers. `answered`: the question that has a new answer.
    ///
    /// # Errors
    /// If there is no room.
    pub fn keep(
        &self,
        storage: &mut dyn TextStorage,
        task: &TaskId,
        answered: Option<usize>,
    ) -> Result<()> {
        let name = stored::revised(task.name(), self.lesson.options.revision);
        self.kept.add_to(storage, &name, answered)
    }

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
            false => Err(ringscope_page::text!("its branch was deleted").to_owned()),
        };
        if !was_here {
            session.change_over_to(shown);
        }
        let point = |point: &Point| {
            let in_request = point.in_request.map(|(request, since)| (request.0, since.0));
            (point.event.0, point.at.0, point.words.clone(), in_request)
        };
        let answers =
            (0..self.sheet.questions.len()).map(|at| self.kept.answer(at).unwrap_or_default());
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
            basis: basis(&self.lesson),
            step: self.step,
            is_solution: self.is_solution,
            furthest: self.furthest,
            is_in_playground: self.is_in_playground,
            answers: answers.collect(),
            asked_again: self.asked_again.clone(),
            lines: lines.collect(),
            goals: goals.collect(),
        }
    }

    /// Continues a lesson at a saved place. `replay` repeats its run in a new cluster. If that fails, the
    /// commands of the earlier steps run instead, and the second value says why.
    ///
    /// # Errors
    /// As [`LessonProgress::begin`].
    pub fn resume(
        (origin, lesson, mut kept): (Origin, Rc<Lesson>, StoredProgress),
        place: &SavedPlace,
        session: &mut PageSession,
        replay: &dyn Fn(&mut PageSession) -> Result<()>,
    ) -> Result<(Self, Option<String>)> {
        let answers = place.answers.iter().enumerate().filter(|(_, it)| !it.is_empty());
        answers.for_each(|(at, answer)| kept.set_answer(at, answer));
        let lost = replay(session).err().map(|error| error.message);
        let mut progress = match lost {
            Some(_) => {
                let mut progress = Self::begin(origin, lesson, kept, session)?;
                progress.skip_to(place.step.min(progress.sheet.steps.len()), session);
                progress
            }
            None => {
                // The run contains the setup. A spare session shows after which event the goals count.
                let mut progress = Self::begin(origin, lesson, kept, &mut spare_session()?)?;
                progress.adopt(place, session);
                progress
            }
        };
        progress.asked_again.clone_from(&place.asked_again);
        (progress.furthest, progress.is_in_playground) = (place.furthest, place.is_in_playground);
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
                    (line.state, line.has_run) =
                        (state.clone(), matches!(state, LineState::Done(_)));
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
fn restored((event, at, words, in_request): &SavedPoint, session: &PageSession) -> Point {
    let (event, at, branch) = (EventSeq(*event), VirtualTime(*at), session.history().branch());
    let is_in_run = session.events().get(event).map_or(event < branch.end.events, |it| it.at == at);
    Point {
        branch: if is_in_run { branch.id } else { LOST_BRANCH },
        event,
        at,
        words: words.clone(),
        in_request: in_request.map(|(request, since)| (RequestId(request), Duration(since))),
    }
}
