//! Tracks which goals of a lesson are reached, and by which events.

use super::gaps::Bound;
use super::pattern::TEXT;
use super::{ExpectedEvent, Goal};
use ringscope_engine::base::EventSeq;
use ringscope_engine::sim::Event;
use ringscope_engine::travel::{BranchId, History};
use ringscope_syntax::event::{Fields, fields};

/// Number of partial matches that are followed for each goal. If there are more, the oldest are
/// dropped.
const MAX_WAYS: usize = 256;

/// The state of a goal.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Standing {
    #[default]
    Open,
    /// The events that reached it, in the order of the goal's sights.
    Reached(Vec<EventSeq>),
    /// The index of the spoil that matched, and its event.
    Spoiled(usize, EventSeq),
}

/// A partial match of a goal: the events so far, and what the names in their patterns stand for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Way {
    pub seen: Vec<EventSeq>,
    pub bound: Bound,
}

#[derive(Clone, Debug, Default)]
struct Progress {
    standing: Standing,
    ways: Vec<Way>,
}

/// Tracks the goals of a lesson in a run.
#[derive(Clone, Debug)]
pub struct Watch {
    goals: Vec<Goal>,
    progress: Vec<Progress>,
    /// The position at which the reader began.
    from: EventSeq,
    /// Events before this one, on this branch, have been checked.
    seen: EventSeq,
    branch: BranchId,
}

impl Watch {
    /// Tracks these goals from the present position on.
    pub fn new(goals: Vec<Goal>, history: &History) -> Self {
        let (from, branch) = (history.moment().events, history.branch().id);
        let progress = vec![Progress::default(); goals.len()];
        Self { goals, progress, from, seen: from, branch }
    }

    /// Checks the events since the last call. If the reader has gone back or changed the branch,
    /// checks all goals again, with the events up to the cursor.
    pub fn look(&mut self, history: &History) {
        let (end, branch) = (history.moment().events, history.branch().id);
        if branch != self.branch || end < self.seen {
            (self.seen, self.branch) = (self.from, branch);
            self.progress = vec![Progress::default(); self.goals.len()];
        }
        let events = history.events();
        let is_open = self.standings().any(|(_, standing)| *standing == Standing::Open);
        let new = events.since(self.seen).take_while(|event| is_open && event.seq < end);
        let mut expected =
            self.goals.iter().flat_map(|goal| goal.sights.iter().chain(&goal.spoilers));
        let needs_text = expected.any(|event| event.pattern.has_text());
        for event in new.filter(|event| !event.kind.is_routine()) {
            let fields = fields_of(event, needs_text);
            let each = self.goals.iter().zip(&mut self.progress);
            each.for_each(|(goal, progress)| progress.follow(goal, event, &fields));
        }
        self.seen = end.max(self.from);
        let each = self.goals.iter().zip(&mut self.progress);
        each.for_each(|(goal, progress)| progress.judge(goal, history));
    }

    /// Returns each goal and its state.
    pub fn standings(&self) -> impl Iterator<Item = (&Goal, &Standing)> {
        self.goals.iter().zip(self.progress.iter().map(|progress| &progress.standing))
    }

    /// Returns the partial match of a goal that has come furthest; of several, the first.
    pub(super) fn furthest(&self, goal: usize) -> Way {
        let ways = self.progress[goal].ways.iter().rev();
        ways.max_by_key(|way| way.seen.len()).cloned().unwrap_or_default()
    }

    /// Whether every goal is reached.
    pub fn is_over(&self) -> bool {
        self.standings().all(|(_, standing)| matches!(standing, Standing::Reached(_)))
    }
}

/// Returns what patterns can match of an event. Its text takes long to write.
pub(super) fn fields_of(event: &Event, needs_text: bool) -> Fields {
    let mut fields = fields(&event.kind);
    if needs_text {
        fields.push((TEXT, event.kind.to_string()));
    }
    fields
}

impl Progress {
    /// Follows the goal through an event.
    fn follow(&mut self, goal: &Goal, event: &Event, fields: &Fields) {
        if self.standing != Standing::Open {
            return;
        }
        let is_spoil =
            |sight: &ExpectedEvent| !sight.pattern.match_fields(fields, &Bound::new()).is_empty();
        if let Some(spoil) = goal.spoilers.iter().position(is_spoil) {
            self.standing = Standing::Spoiled(spoil, event.seq);
            return;
        }
        let could = |sight: &ExpectedEvent| sight.pattern.could_match_fields(fields);
        let possible: Vec<Option<&ExpectedEvent>> =
            goal.sights.iter().map(|sight| could(sight).then_some(sight)).collect();
        if possible.iter().all(Option::is_none) {
            return;
        }
        // A partial match stays when it is extended, because a later event may extend it in another
        // way.
        let beginning = Way::default();
        let mut further = Vec::new();
        for way in self.ways.iter().chain([&beginning]) {
            let Some(Some(next)) = possible.get(way.seen.len()) else { continue };
            let bounds = next.pattern.match_fields(fields, &way.bound);
            further.extend(bounds.into_iter().map(|bound| {
                let seen = way.seen.iter().copied().chain([event.seq]).collect();
                Way { seen, bound }
            }));
        }
        // The earliest of equal matches is enough. Those of a workload's many requests would push it out.
        for way in further {
            if !self.ways.iter().any(|it| it.seen.len() == way.seen.len() && it.bound == way.bound)
            {
                self.ways.push(way);
            }
        }
        let extra = self.ways.len().saturating_sub(MAX_WAYS);
        self.ways.drain(..extra);
    }

    fn judge(&mut self, goal: &Goal, history: &History) {
        if self.standing != Standing::Open {
            return;
        }
        let beginning = Way::default();
        let mut whole =
            self.ways.iter().chain([&beginning]).filter(|way| way.seen.len() == goal.sights.len());
        let holds = |way: &&Way| goal.conditions.iter().all(|it| it.holds(history, &way.bound));
        if let Some(way) = whole.find(holds) {
            self.standing = Standing::Reached(way.seen.clone());
        }
    }
}
