//! The replay of a puzzle's move: where it begins, its pace, and the figures that change meanwhile.
//!
//! A message takes a millisecond and a lease two seconds, so no single speed shows both. The pace is a list
//! of beats: times that the cursor passes at equal intervals. A repeated time is a rest.

use super::{Solving, prompt};
use ringscope_engine::base::VirtualTime;
use ringscope_engine::partition::News;
use ringscope_engine::protocol::{MessageKind, Note};
use ringscope_engine::sim::{Command, EventKind, World};
use ringscope_lab::challenge::puzzle::{Attempt, Kind, pauses_us};
use ringscope_page::drawing::clients::is_load;
use ringscope_page::session::{PageSession, Query};

/// Waiting has a beat for this much virtual time, up to a number of beats.
const WAIT_US: u64 = 200_000;
const MOST_WAITS: u64 = 12;
/// The number of flights that are shown of one request, and of the items that move to another node.
const MOST_FLIGHTS: usize = 6;

/// Returns the time from which two runs differ. None if their clusters differ.
pub(super) fn first_difference(old: &World, new: &World) -> Option<VirtualTime> {
    let pairs = old.run().since(0).zip(new.run().since(0));
    let shared = pairs.take_while(|(old, new)| old == new).count();
    let next = |it: &World| it.run().since(shared).next().map_or(it.now(), |step| step.at);
    (old.initial_config() == new.initial_config()).then(|| next(old).min(next(new)))
}

/// Returns the beats from a time on, or else from the first command after the tables and their items.
/// Empty if there is nothing to watch.
pub(super) fn beats(attempt: &Attempt, from: Option<VirtualTime>) -> Vec<VirtualTime> {
    let world = attempt.world();
    let is_data = |it: &Command| it.request().is_some() || matches!(it, Command::DefineTable(_));
    let first = || Some(world.run().since(0).find(|step| !is_data(&step.command))?.at);
    let from = from.or_else(first).unwrap_or_default();
    if attempt.task.kind != Kind::Design || from >= world.now() {
        return Vec::new();
    }
    let (mut beats, mut last) = (vec![from; 2], from);
    let (mut followed, mut flights, mut landing) = (None, 0, from);
    for event in attempt.history.events().iter().filter(|it| it.at >= from && !it.kind.is_routine())
    {
        last = event.at;
        match &event.kind {
            EventKind::Asked { request, client_request } if !is_load(client_request.client) => {
                (followed, flights) = (Some(*request), 0);
            }
            EventKind::Sent { request, kind, arrives_at, .. }
                if event.at >= landing
                    && flights < MOST_FLIGHTS
                    && (*kind == MessageKind::StreamPart
                        || request.is_some() && *request == followed) =>
            {
                // A flight that follows another at once needs no beat for its start.
                let has_waited = event.at.since(landing) > arrives_at.since(event.at);
                (landing, flights) = (world.now().min(*arrives_at), flights + 1);
                beats.extend(has_waited.then_some(event.at).into_iter().chain([landing]));
            }
            EventKind::Noted {
                note:
                    Note::Partition {
                        news: News::Stands { .. } | News::Elected { .. } | News::Serves { .. },
                        ..
                    },
                ..
            } => beats.extend([event.at; 3]),
            _ => {}
        }
    }
    let span = last.since(from).0;
    let waits = (span / WAIT_US).min(MOST_WAITS);
    beats.extend((1..=waits).map(|at| VirtualTime(from.0 + span / waits * at)));
    beats.push(world.now());
    beats.sort();
    beats
}

/// The score and the goals of a task, at the cursor.
pub struct Progress {
    pub score: String,
    /// The words of each goal, and whether it is reached. None is reached during a replay.
    pub goals: Vec<(String, bool)>,
    /// Whether the other goals are missed.
    pub is_judged: bool,
    pub is_played: bool,
    /// The periods between acknowledged writes, in microseconds. Empty unless a goal is about them.
    pub pauses: Vec<[u64; 2]>,
}

impl Query for &Solving {
    type View = Progress;

    fn view(self, session: &PageSession) -> Progress {
        let (attempt, is_played) = (&self.attempt, !session.is_replaying_move());
        let at = if is_played { &*attempt.history } else { session.history() };
        let goals = prompt::goals(attempt, at).into_iter();
        Progress {
            score: prompt::score(attempt, self.par(), is_played),
            goals: goals.map(|(words, holds)| (words, holds && is_played)).collect(),
            is_judged: is_played && !attempt.moves.is_empty() && self.unset().is_none(),
            is_played,
            pauses: match attempt.task.measures("outage") {
                true => pauses_us(&attempt.history, at.world().now()),
                false => Vec::new(),
            },
        }
    }
}
