//! The panel Why?: the explanation of one result, its replays, and the way into them and back.
//!
//! [`ringscope_scenario::why`] finds the causes. Here they get the reader's words, and their marks in the
//! view Item. While the panel is open, it follows the reader's new requests.

#[cfg(test)]
mod tests;
pub(crate) mod words;

use crate::item::Values;
use crate::session::explained::{Marks, Question};
use crate::session::{Action, PageSession};
use crate::story::{Tone, sentence};
use crate::text;
use crate::text::counts;
use ringscope_engine::base::{RequestId, VirtualTime};
use ringscope_engine::data::Item;
use ringscope_engine::travel::BranchId;
use ringscope_scenario::why::{Effect, Explanation, Outcome, Replay, Word, explain};
use words::Wording;

/// The texts of the panel.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct WhyView {
    pub question: String,
    /// Why there is no explanation.
    pub problem: Option<String>,
    /// For a request of the traffic, which one it is.
    pub subject: Option<String>,
    /// In the branch of a replay, its change.
    pub change: Option<String>,
    pub steps: Vec<StepView>,
    /// The rule, and the name of its lesson.
    pub rule: Option<(String, &'static str)>,
    pub rows: Vec<RowView>,
    /// Whether a row can be opened. A lesson or a challenge would lose its run.
    pub opens_rows: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct StepView {
    pub facts: String,
    /// The sentences about the reader's own commands.
    pub blame: String,
    pub remark: String,
    /// The commands and settings as they are typed.
    pub typed: String,
    pub time: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct RowView {
    pub title: String,
    /// None while it is replayed.
    pub outcome: Option<(String, Tone)>,
}

struct Shown {
    explanation: Explanation,
    branch: BranchId,
    wording: Wording,
    rows: Vec<Row>,
}

enum Row {
    /// Its replay has not begun, so that the steps are shown first.
    Waiting,
    Running(Box<Replay>),
    Done(Outcome),
}

/// The reader's latest request with a response.
#[derive(Clone, Copy, PartialEq)]
struct Latest {
    branch: BranchId,
    request: RequestId,
    is_over: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Progress {
    Replaying,
    RowDone,
}

#[derive(Default)]
pub struct Why {
    shown: Option<Result<Shown, String>>,
    latest: Option<Latest>,
    /// The branch at whose end the cursor was, if the panel has moved it.
    left_end: Option<BranchId>,
    /// Whether the panel has paused the traffic.
    has_paused: bool,
}

impl Why {
    /// Answers the reader's new question, or else follows their new request. Returns whether the
    /// explanation is another one now.
    pub fn follow(&mut self, session: &mut PageSession) -> bool {
        let before = self.latest;
        if session.history().is_at_end() {
            (self.latest, self.left_end) = (latest(session), None);
        }
        let shown = self.explanation().map(|it| it.request);
        let question = session.explained.question.take().or(match (before, self.latest) {
            (Some(before), Some(now))
                if (before.branch, before.request) == (now.branch, now.request) =>
            {
                (before != now && shown == Some(now.request))
                    .then_some(Question::About(now.request))
            }
            (_, now) => now.filter(|_| self.shown.is_some()).map(|it| Question::About(it.request)),
        });
        question.map(|it| self.answer(session, it)).is_some()
    }

    fn answer(&mut self, session: &mut PageSession, question: Question) {
        let request = match question {
            Question::About(request) => Some(request),
            Question::Latest => None,
        };
        // A step may have led to a time before the response.
        if request.is_none_or(|it| session.world().awaits(it)) {
            self.return_to_end(session);
        }
        if session.world().has_workload() && session.playing {
            session.set_playing(false);
            self.has_paused = true;
        }
        session.explained.marks = None;
        self.shown = Some(match explain(session.history(), request) {
            Ok(explanation) => Ok(self.show(session, explanation)),
            Err(error) if request.is_some_and(|it| session.world().awaits(it)) => {
                Err(sentence(&error))
            }
            Err(_) => Err(text!(
                "The events of this request are no longer kept. Move the time slider to it, \
                 and ask again."
            )
            .into()),
        });
    }

    /// Brings the request and its item into the picture.
    fn show(&mut self, session: &mut PageSession, explanation: Explanation) -> Shown {
        let (branch, request) = (session.history().branch().id, explanation.request);
        let rows = explanation.what_ifs.iter().map(|_| Row::Waiting).collect();
        let mut wording = Wording::of(session);
        session.perform(Action::FocusRequest(request));
        if let Some(key) = &explanation.item {
            session.focus(key.clone());
            let state =
                |session: &PageSession| session.item_state(key, &session.world().replicas(key));
            // The picture has only the latest requests about an item.
            if explanation.sent.item().is_some()
                && state(session).log.requests.iter().all(|it| it.request != request)
            {
                self.leave_end(session);
                session.look_at(branch, explanation.ended.event);
            }
            wording.values = state(session).widened().values;
        }
        if wording.values.attribute.is_none() && session.focused_item().is_none() {
            let table = session.world().table(explanation.sent.key.table());
            wording.values = Values::of(table, &contents(&explanation));
        }
        let steps = explanation.steps.iter().map(|it| (it.place, it.instant)).collect();
        let requests = explanation.requests.clone();
        session.explained.marks = Some(Marks { branch, steps, pointed: None, requests });
        Shown { explanation, branch, wording, rows }
    }

    fn explanation(&self) -> Option<&Explanation> {
        Some(&self.shown.as_ref()?.as_ref().ok()?.explanation)
    }

    /// Does a few milliseconds of work on the replays. Returns none if all rows have their outcome, or the
    /// explained branch is not open.
    pub fn advance(&mut self, session: &PageSession) -> Option<Progress> {
        let Shown { explanation, branch, rows, .. } = self.shown.as_mut()?.as_mut().ok()?;
        let count = shown_rows(explanation, rows);
        let mut open = rows.iter_mut().zip(&explanation.what_ifs).take(count);
        let (row, what_if) = open.find(|(row, _)| !matches!(row, Row::Done(_)))?;
        let Row::Running(replay) = row else {
            let history = Some(session.history()).filter(|it| it.branch().id == *branch)?;
            *row = Row::Running(Box::new(what_if.replay(history)?));
            return Some(Progress::Replaying);
        };
        let Some(outcome) = replay.advance() else { return Some(Progress::Replaying) };
        *row = Row::Done(outcome);
        Some(Progress::RowDone)
    }

    /// Marks the place of a step in the picture.
    pub fn point(&self, session: &mut PageSession, step: Option<usize>) {
        session.explained.marks.iter_mut().for_each(|marks| marks.pointed = step);
    }

    /// Goes to the time of a step.
    pub fn go_to(&mut self, session: &mut PageSession, step: usize) {
        let Some(Ok(Shown { explanation, branch, .. })) = &self.shown else { return };
        let Some((branch, event)) =
            explanation.steps.get(step).map(|it| (*branch, it.instant.event))
        else {
            return;
        };
        self.leave_end(session);
        session.look_at(branch, event);
    }

    /// Opens the replay of a row as a branch, and explains its result.
    pub fn open_row(&mut self, session: &mut PageSession, row: usize) {
        self.return_to_end(session);
        let Some(Ok(Shown { explanation, branch, wording, .. })) = &self.shown else { return };
        let Some(row) = explanation.what_ifs.get(row).filter(|_| session.change_over_to(*branch))
        else {
            return;
        };
        let Ok(request) = session.branch_off(|history| row.open(history)) else { return };
        let _names = session.ring_names().apply();
        session.mark_replay(*branch, explanation.request, wording.sentence(&row.title));
        self.latest = latest(session);
        self.answer(session, request.map_or(Question::Latest, Question::About));
    }

    /// Returns from a replay to the run that it came from.
    pub fn go_back(&mut self, session: &mut PageSession) {
        let Some(request) = session.replay().map(|it| it.request) else { return };
        session.leave_replay();
        (self.latest, self.left_end) = (latest(session), None);
        self.answer(session, Question::About(request));
    }

    /// Leaves the cursor, the playback and the status as the panel has found them.
    pub fn close(&mut self, session: &mut PageSession) {
        self.return_to_end(session);
        match latest(session) {
            _ if self.has_paused => session.set_playing(true),
            Some(Latest { request, .. }) if session.story().is_some() => {
                session.perform(Action::FocusRequest(request))
            }
            _ => {}
        }
        (*self, session.explained.question, session.explained.marks) = Default::default();
    }

    fn leave_end(&mut self, session: &PageSession) {
        let history = session.history();
        self.left_end = self.left_end.or(history.is_at_end().then(|| history.branch().id));
    }

    fn return_to_end(&mut self, session: &mut PageSession) {
        if let Some(branch) = self.left_end.take().filter(|it| *it == session.history().branch().id)
        {
            session.go_to_end(branch);
            session.set_playing(!self.has_paused);
        }
    }

    pub fn view(&self, session: &PageSession) -> WhyView {
        let _names = session.ring_names().apply();
        let change = session.replay().map(|it| it.change.clone());
        let Shown { explanation, wording, rows, .. } = match &self.shown {
            Some(Ok(shown)) => shown,
            Some(Err(problem)) => {
                return WhyView { problem: Some(problem.clone()), change, ..WhyView::default() };
            }
            None => return WhyView::default(),
        };
        let joined =
            |all: &[_]| Vec::from_iter(all.iter().map(|it| wording.sentence(it))).join(" ");
        let steps = explanation.steps.iter().map(|step| StepView {
            facts: joined(&step.sentences),
            blame: joined(&step.blame()),
            remark: joined(step.remark.as_slice()),
            typed: Vec::from_iter(step.causes.iter().filter_map(|it| it.typed())).join("\n"),
            time: counts::span(step.instant.at.since(VirtualTime::ZERO)),
        });
        let rows = explanation.what_ifs.iter().zip(&rows[..shown_rows(explanation, rows)]).map(
            |(what_if, row)| RowView {
                title: wording.sentence(&what_if.title),
                outcome: if let Row::Done(it) = row { Some(outcome(it, wording)) } else { None },
            },
        );
        let is_traffic = explanation.sent.client.workload().is_some();
        WhyView {
            question: wording.sentence(&explanation.question),
            problem: None,
            subject: is_traffic.then(|| {
                text!("One request of the traffic: {request}", request = explanation.sent)
            }),
            change,
            steps: steps.collect(),
            rule: explanation.rule.as_ref().map(|it| (wording.sentence(&it.sentence), it.lesson)),
            rows: rows.collect(),
            opens_rows: session.guide.is_none() && session.board().is_none(),
        }
    }
}

/// Returns the number of rows in the panel. The last resort appears once all others have failed to cure.
fn shown_rows(explanation: &Explanation, rows: &[Row]) -> usize {
    let usual = explanation.what_ifs.iter().filter(|it| !it.is_last_resort).count();
    let is_no_cure = |row: &Row| matches!(row, Row::Done(it) if it.effect != Effect::Cure);
    if rows[..usual].iter().all(is_no_cure) { rows.len() } else { usual }
}

fn latest(session: &PageSession) -> Option<Latest> {
    let story = session.stories().find(|it| it.answer.is_some())?;
    let branch = session.history().branch().id;
    Some(Latest { branch, request: story.request, is_over: story.is_over() })
}

fn outcome(Outcome { sentence, effect }: &Outcome, wording: &Wording) -> (String, Tone) {
    let result = wording.words(sentence);
    match effect {
        Effect::Cure => (result, Tone::Good),
        Effect::Luck => {
            (text!("{result}, but only by chance: not with other latencies", result), Tone::Warn)
        }
        Effect::NoCure => (result, Tone::Warn),
        Effect::Failure => (result, Tone::Bad),
    }
}

/// Returns the versions that the steps name.
fn contents(explanation: &Explanation) -> Vec<&Item> {
    let words = explanation.steps.iter().flat_map(|it| &it.sentences).flat_map(|it| &it.words);
    let contents =
        words.filter_map(|(_, word)| if let Word::Content(all) = word { Some(all) } else { None });
    contents.flatten().filter_map(|it| it.as_deref()).collect()
}
