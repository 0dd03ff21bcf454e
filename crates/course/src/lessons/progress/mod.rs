//! A reader's progress in a lesson: commands that ran, answers to questions, and goals.
//!
//! Each command waits for the one before it, so a reader who clicks fast gets the same result as
//! one who watches. A reached goal stays reached when the reader goes to another time or branch.
//! Its explanation refers to events of the branch on which it was reached.

mod buttons;
mod keys;
mod question;
mod saved;
mod screen;
mod steps;

use std::collections::VecDeque;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

pub use buttons::needs_playground;
pub(crate) use keys::spare_session;
pub use keys::{Key, keys};
pub use question::Asking;
pub use saved::SavedPlace;
pub use screen::Pictures;

use super::{LessonView, Origin, StoredProgress};
use ringscope_engine::base::{Duration, Error, EventSeq, RequestId, Result, VirtualTime};
use ringscope_engine::sim::EventKind;
use ringscope_engine::travel::{BranchId, Moment};
use ringscope_page::session::PageSession;
use ringscope_page::session::transcript::Outcome;
use ringscope_page::text;
use ringscope_scenario as scenario;
use ringscope_scenario::lesson::{Lesson, Standing, Watch};

/// A command of the lesson that the reader can run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TryLine {
    pub text: String,
    /// The text above the line.
    pub caption: String,
    pub state: LineState,
    /// Whether it has ever succeeded.
    has_run: bool,
    /// Why it could not be repeated.
    pub refusal: Option<String>,
}

/// State of a command.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum LineState {
    #[default]
    Open,
    /// Waits for the commands before it.
    Waits,
    Going,
    /// Finished, with its output.
    Done(String),
    /// Rejected, or its request failed; with the reason.
    Failed(String),
}

/// State of a goal in this attempt.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Shown {
    #[default]
    Open,
    /// By these events, in the order of the goal's sights.
    Reached(Vec<Point>),
    /// By this event, which matches the goal's spoil with this index.
    Spoiled(usize, Point),
}

/// An event to which the reader can jump.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Point {
    pub branch: BranchId,
    pub event: EventSeq,
    pub at: VirtualTime,
    /// As the trace prints it.
    pub words: String,
    /// The request that it belongs to, and the time since that began.
    pub in_request: Option<(RequestId, Duration)>,
}

/// Reports that a goal was reached or spoiled, for example to the page that embeds this one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalNews {
    /// The lesson's name, URL or file name.
    pub lesson: String,
    /// Counted from 1.
    pub goal: usize,
    /// How many goals the lesson has.
    pub goals: usize,
    /// If false, the goal was spoiled, and can be reached in another attempt.
    pub is_reached: bool,
}

/// Writes the run in the session, from a position on.
pub type Recorder = fn(&PageSession, Moment) -> Result<String>;

/// Position of a command: its group, and its index in the group.
type LinePosition = (usize, usize);

/// The command that is running.
#[derive(Clone, Debug)]
struct RunningLine {
    position: LinePosition,
    /// Its number in the command history.
    number: u64,
    /// Branch and event at which it began.
    from: (BranchId, EventSeq),
}

/// A reader's progress in a lesson.
#[derive(Clone)]
pub struct LessonProgress {
    pub origin: Origin,
    pub lesson: Rc<Lesson>,
    pub sheet: Rc<LessonView>,
    /// The current step.
    pub step: usize,
    /// The commands by group; the last group is the solution.
    pub groups: Vec<Vec<TryLine>>,
    pub goals: Vec<Shown>,
    /// Answers and reached goals, with those of earlier attempts.
    pub kept: StoredProgress,
    /// Whether this attempt runs the solution. Then no goal is recorded as reached.
    pub is_solution: bool,
    pub is_presented: bool,
    /// Whether the lesson is a panel of the playground, and has no screen of its own.
    pub is_in_playground: bool,
    pub asking: Asking,
    /// The questions that are asked again after a new start, although they have a stored answer.
    asked_again: Vec<usize>,
    /// The reader's choice between the ring and the view, until the step chooses another picture.
    swapped: Option<Pictures>,
    /// The last step that the reader has seen in this attempt.
    furthest: usize,
    /// For each question, its right answer and its nodes.
    pub keys: Vec<Key>,
    /// Whether it is a preview of homework, in which no question can be answered.
    pub is_preview: bool,
    /// With a recorder, each goal that is reached adds its number and its run to the proofs.
    pub recorder: Option<Recorder>,
    pub proofs: Vec<(usize, Result<String>)>,
    /// The commands that a lecturer has run by key, each with its step and its group.
    cued: Vec<(usize, usize, std::ops::Range<usize>)>,
    /// The end of the setup.
    start: Moment,
    watch: Watch,
    cluster: u64,
    /// The branch on which the reader last was in the lesson's cluster.
    pub branch: BranchId,
    judged_at: Option<(BranchId, EventSeq)>,
    /// Set while the reader looks at an event: its position, and the branch to return to.
    visiting: Option<((BranchId, EventSeq), BranchId)>,
    queue: VecDeque<LinePosition>,
    running: Option<RunningLine>,
    /// The first entry of the command history that can be a turn of the reader.
    next_entry: u64,
    /// Not reported yet.
    reports: Vec<GoalNews>,
}

impl LessonProgress {
    /// Begins a lesson: runs its setup in a new cluster. The previous history stays as a branch.
    ///
    /// # Errors
    /// If a setup command fails; the message names it. The previous history is then back on the
    /// session.
    pub fn begin(
        origin: Origin,
        lesson: Rc<Lesson>,
        kept: StoredProgress,
        session: &mut PageSession,
    ) -> Result<Self> {
        let keys = keys(&lesson)?;
        Ok(Self { keys, ..Self::set_up(origin, lesson, kept, session)? })
    }

    /// The same without the keys of its questions.
    fn set_up(
        origin: Origin,
        lesson: Rc<Lesson>,
        mut kept: StoredProgress,
        session: &mut PageSession,
    ) -> Result<Self> {
        set_up(&lesson, session)?;
        let group = |(at, lines): (usize, &Vec<String>)| -> Vec<TryLine> {
            let mut captions = lesson.captions.get(at).into_iter().flatten();
            let line = |text: &String| TryLine {
                text: text.clone(),
                caption: captions.next().cloned().unwrap_or_default(),
                state: LineState::Open,
                has_run: false,
                refusal: None,
            };
            lines.iter().map(line).collect()
        };
        let sheet = LessonView::at(&lesson, origin.base());
        kept.goals.resize(sheet.goals.len(), false);
        kept.answers.resize(sheet.questions.len(), None);
        for (answer, question) in kept.answers.iter_mut().zip(&sheet.questions) {
            *answer = answer
                .filter(|answer| question.answers.is_empty() || *answer < question.answers.len());
        }
        let mut progress = Self {
            groups: lesson.tries().chain([&lesson.solution]).enumerate().map(group).collect(),
            goals: vec![Shown::Open; sheet.goals.len()],
            watch: Watch::new(lesson.goals.clone(), session.history()),
            cluster: session.cluster(),
            branch: session.history().branch().id,
            sheet: Rc::new(sheet),
            step: 0,
            is_solution: false,
            is_presented: false,
            is_in_playground: false,
            asking: Asking::default(),
            asked_again: Vec::new(),
            swapped: None,
            furthest: 0,
            keys: Vec::new(),
            is_preview: false,
            recorder: None,
            cued: Vec::new(),
            proofs: Vec::new(),
            start: session.history().moment(),
            judged_at: None,
            visiting: None,
            queue: VecDeque::new(),
            running: None,
            next_entry: session.transcript.next_number(),
            reports: Vec::new(),
            origin,
            lesson,
            kept,
        };
        progress.go_to_step(0, session);
        Ok(progress)
    }

    /// Returns the index of the solution's group.
    pub fn solution(&self) -> usize {
        self.groups.len() - 1
    }

    /// Whether the session shows the lesson's cluster, and not another one.
    pub fn is_here(&self, session: &PageSession) -> bool {
        session.cluster() == self.cluster
    }

    /// Whether a command is running or waiting.
    pub fn is_busy(&self) -> bool {
        self.running.is_some() || !self.queue.is_empty()
    }

    /// Queues commands of a group. Commands from before finish at once.
    pub fn queue(
        &mut self,
        group: usize,
        lines: std::ops::Range<usize>,
        session: &mut PageSession,
    ) {
        self.finish_all(session);
        if self.origin.is_task() && !self.is_here(session) {
            // In another cluster, as after Reset, the commands would earn no point.
            session.go_to_end(self.branch);
        }
        if let Some((_, from)) =
            self.visiting.take().filter(|(position, _)| *position == cursor(session))
        {
            // The reader only looked at a past event: the commands belong at the end of the branch.
            session.go_to_end(from);
        }
        session.end_looking_back();
        self.all_lines().for_each(|line| line.refusal = None);
        for line in lines {
            self.set((group, line), LineState::Waits);
            self.queue.push_back((group, line));
        }
    }

    /// Jumps to the time of an event.
    pub fn visit(&mut self, point: &Point, session: &mut PageSession) {
        self.finish_all(session);
        let from = match self.visiting.take() {
            Some((position, from)) if position == cursor(session) => from,
            _ => session.history().branch().id,
        };
        if session.go_after(point.branch, point.event) {
            self.visiting = Some((cursor(session), from));
        }
    }

    /// Starts the next command once the previous one has finished. Returns whether there was
    /// anything to do.
    pub fn start_next(&mut self, session: &mut PageSession) -> bool {
        if !session.is_line_over() {
            return false;
        }
        if let Some(running) = self.running.take() {
            self.settle(&running, session);
            // Judge now: what is true after this command can be false after the next one.
            self.judge(session);
            return true;
        }
        let Some(position) = self.queue.pop_front() else { return false };
        let text = self.groups[position.0][position.1].text.clone();
        let number = session.transcript.next_number();
        let begun = session.begin_line(&text);
        self.next_entry = session.transcript.next_number();
        match begun {
            Ok(()) => {
                self.running = Some(RunningLine { position, number, from: cursor(session) });
                self.set(position, LineState::Going);
            }
            // The step stays finished if the reader repeats a command such as `crash`.
            Err(error) if self.groups[position.0][position.1].has_run => {
                self.groups[position.0][position.1].refusal = Some(error.message);
                self.queue.push_front(position);
                self.drop_queue();
            }
            Err(error) => {
                self.set(position, LineState::Failed(error.message));
                self.drop_queue();
            }
        }
        true
    }

    /// Finishes all running and waiting commands at once.
    pub fn finish_all(&mut self, session: &mut PageSession) {
        session.finish_line();
        while self.start_next(session) {
            session.finish_line();
        }
    }

    /// Records the outcome of a finished command.
    fn settle(&mut self, running: &RunningLine, session: &PageSession) {
        let state = match session.transcript.entry(running.number).map(|it| &it.outcome) {
            Some(Outcome::Done(output)) => LineState::Done(output.clone()),
            Some(Outcome::Failed(why)) => LineState::Failed(why.clone()),
            _ => LineState::Done(String::new()),
        };
        self.set(running.position, state);
        let (branch, events) = cursor(session);
        if branch != running.from.0 || events < running.from.1 {
            // The reader has jumped elsewhere, but the waiting commands were meant for the old
            // place.
            self.drop_queue();
        }
    }

    fn drop_queue(&mut self) {
        for position in std::mem::take(&mut self.queue) {
            let has_run = self.groups[position.0][position.1].has_run;
            self.set(
                position,
                if has_run { LineState::Done(String::new()) } else { LineState::Open },
            );
        }
    }

    fn all_lines(&mut self) -> impl Iterator<Item = &mut TryLine> {
        self.groups.iter_mut().flatten()
    }

    fn set(&mut self, (group, line): LinePosition, state: LineState) {
        let line = &mut self.groups[group][line];
        line.has_run |= matches!(state, LineState::Done(_));
        line.state = state;
    }

    /// Judges the goals, and returns those that were reached or spoiled since the last call. Costs
    /// nothing if there are no new events.
    pub fn judge_goals(&mut self, session: &PageSession) -> Vec<GoalNews> {
        self.judge(session);
        std::mem::take(&mut self.reports)
    }

    /// Updates the goals, but only at the end of the history: a reader who goes back looks at
    /// events that were judged before.
    fn judge(&mut self, session: &PageSession) {
        if !self.is_here(session) {
            return;
        }
        let now = Some(cursor(session));
        self.branch = session.history().branch().id;
        if self.judged_at == now || !session.history().is_at_end() {
            return;
        }
        self.judged_at = now;
        self.watch.look(session.history());
        for (at, (_, standing)) in self.watch.standings().enumerate() {
            let is_reached = match (standing, &self.goals[at]) {
                (_, Shown::Reached(_)) | (Standing::Spoiled(..), Shown::Spoiled(..)) => continue,
                (Standing::Open, _) => {
                    self.goals[at] = Shown::Open;
                    continue;
                }
                (Standing::Reached(events), _) => {
                    let points = events.iter().map(|event| point(*event, session));
                    self.goals[at] = Shown::Reached(points.collect());
                    self.kept.goals[at] |= !self.is_solution;
                    self.proofs
                        .extend(self.recorder.map(|record| (at, record(session, self.start))));
                    true
                }
                (Standing::Spoiled(spoil, event), _) => {
                    self.goals[at] = Shown::Spoiled(*spoil, point(*event, session));
                    false
                }
            };
            let lesson = self.origin.name().to_owned();
            self.reports.push(GoalNews {
                lesson,
                goal: at + 1,
                goals: self.goals.len(),
                is_reached,
            });
        }
    }

    /// How many goals are spoiled now.
    pub fn spoiled(&self) -> usize {
        self.goals.iter().filter(|goal| matches!(goal, Shown::Spoiled(..))).count()
    }

    /// How many goals are reached in this attempt.
    pub fn reached(&self) -> usize {
        self.goals.iter().filter(|goal| matches!(goal, Shown::Reached(_))).count()
    }
}

/// Runs the setup of a lesson in a new cluster.
pub(crate) fn set_up(lesson: &Lesson, session: &mut PageSession) -> Result<()> {
    let first = lesson.setup.first().and_then(|line| scenario::parse(line).ok());
    if first.and_then(|(line, _)| scenario::cluster_config(&line)).is_none() {
        return Err(Error::invalid(text!(
            "The setup must start with a cluster command, for example: cluster nodes=5"
        )));
    }
    for (at, line) in lesson.setup.iter().enumerate() {
        if let Err(error) = session.begin_line(line) {
            if at > 0 {
                // The first command, `cluster`, has already replaced the world.
                session.bring_back();
            }
            return Err(Error { message: format!("{line}: {}", error.message), ..error });
        }
        session.finish_line();
    }
    session.mark_as_given();
    Ok(())
}

/// Returns the current branch and event.
fn cursor(session: &PageSession) -> (BranchId, EventSeq) {
    (session.history().branch().id, session.history().moment().events)
}

fn point(event: EventSeq, session: &PageSession) -> Point {
    let (events, found) = (session.events(), session.events().get(event));
    let in_request = found.and_then(|found| {
        let request = found.kind.request()?;
        let mut before = (0..=event.0).rev().map_while(|seq| events.get(EventSeq(seq)));
        let asked = before
            .find(|it| matches!(it.kind, EventKind::Asked { request: id, .. } if id == request))?;
        Some((request, found.at.since(asked.at)))
    });
    Point {
        in_request,
        branch: session.history().branch().id,
        event,
        at: found.map_or(VirtualTime::default(), |event| event.at),
        words: found.map(|event| event.kind.to_string()).unwrap_or_default(),
    }
}

#[cfg(test)]
mod reader_tests;
#[cfg(test)]
mod screen_tests;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod vocabulary_tests;
