//! Writes the run in the session as the steps of a link.

use super::{Action, Digests, Gap, Origin, Run, Step};
use crate::given_ring::RingNames;
use crate::session::{LoadAction, LoadSpan, PageSession};
use crate::text;
use ringscope_engine::base::{Error, Result};
use ringscope_engine::data::Item;
use ringscope_engine::protocol::ClientRequest;
use ringscope_engine::sim::{self, Command, RunLog};
use ringscope_engine::travel::{History, Moment};
use ringscope_scenario::{command_line, log_head, quoted};

/// Records the whole current branch, and the position of the cursor.
///
/// # Errors
/// If the cursor is in the middle of loading sample data.
pub fn record(session: &PageSession) -> Result<Run> {
    Ok(Run {
        names: RingNames::clone(session.ring_names()),
        ..record_with(session, Digests::of_results)?
    })
}

/// As [`record`], for a replay in the same version. It never has to repeat a part of the run, and has no
/// names.
///
/// # Errors
/// As [`record`].
pub fn record_exactly(session: &PageSession) -> Result<Run> {
    record_with(session, Digests::exact)
}

/// Records only the new cluster with which the current branch begins. None if it begins with a snapshot.
pub(crate) fn record_start(history: &History) -> Option<Run> {
    (history.world().origin() == sim::Origin::Fresh).then(|| Run {
        version: env!("CARGO_PKG_VERSION").to_owned(),
        // A replay compares digests at the cursor, and this run has none.
        digests: Digests::Results(Default::default()),
        origin: Origin::Cluster(log_head(history.world())),
        steps: Vec::new(),
        names: RingNames::default(),
    })
}

/// Records the run after a position only, for [`super::continue_on`]. It has no origin of its own.
pub fn record_since(session: &PageSession, start: Moment) -> Result<Run> {
    let (cursor, run) = (Moment::of(session.world()), session.history().branch().run());
    let (at, happenings) =
        run.get(start.commands).map_or((cursor.at, cursor.happenings), |it| (it.at, it.happenings));
    if cursor.commands < start.commands || at < start.at || happenings < start.happenings {
        return Err(Error::refused(text!("this branch begins before the lesson does")));
    }
    record_from(session, Origin::Cluster(String::new()), start, start.commands, Digests::exact)
}

fn record_with(session: &PageSession, digests: fn(&History) -> Digests) -> Result<Run> {
    let world = session.world();
    let (origin, start) = match world.origin() {
        sim::Origin::Fresh => (Origin::Cluster(log_head(world)), Moment::default()),
        _ => {
            let history = session.history();
            (Origin::Snapshot(history.origin_snapshot()), history.start())
        }
    };
    record_from(session, origin, start, 0, digests)
}

/// `first` is the number of the first command to write.
fn record_from(
    session: &PageSession,
    origin: Origin,
    start: Moment,
    first: usize,
    digests: fn(&History) -> Digests,
) -> Result<Run> {
    let (world, branch) = (session.world(), session.history().branch());
    let cursor = Moment::of(world);
    let loads = session.pieces_of(branch.run())?;
    if loads.iter().any(|load| is_within(&cursor, load)) {
        return Err(Error::refused(text!(
            "sample data is still loading at this time: go to a time before or after that"
        )));
    }
    let here = Position { moment: cursor, mid_instant: world.is_mid_instant() };
    let mut steps = Steps { done: Vec::new(), last: start };
    steps.write(branch.run(), first, &loads, here);
    if !session.history().is_at_end() {
        steps.end(branch.end);
    }
    Ok(Run {
        version: env!("CARGO_PKG_VERSION").to_owned(),
        digests: digests(session.history()),
        origin,
        steps: steps.done,
        names: RingNames::default(),
    })
}

/// Whether the cursor is in the middle of a load. A link stores a load as one step, so it cannot
/// express such a position.
fn is_within(cursor: &Moment, load: &LoadSpan) -> bool {
    let position = |moment: &Moment| (moment.happenings, moment.commands);
    position(&load.before) < position(cursor) && position(cursor) < position(&load.after)
}

/// A position in a run.
#[derive(Clone, Copy)]
struct Position {
    moment: Moment,
    /// Whether more simulation steps are due at the same instant.
    mid_instant: bool,
}

struct Steps {
    done: Vec<Step>,
    last: Moment,
}

impl Steps {
    fn write(&mut self, run: &RunLog, first: usize, loads: &[&LoadSpan], here: Position) {
        let (mut next, mut loads) = (first, loads.iter().peekable());
        let mut here = Some(here);
        loop {
            let load = loads.next_if(|load| load.before.commands <= next);
            let ahead = match (load, run.get(next)) {
                (Some(load), _) => load.before.happenings,
                (None, Some(step)) => step.happenings,
                (None, None) => u64::MAX,
            };
            // The cursor's step comes before the first action that lies after it.
            let is_here = |here: &mut Position| {
                here.moment.commands <= next && here.moment.happenings <= ahead
            };
            if let Some(here) = here.take_if(is_here) {
                self.step(here, Action::Here);
            }
            if let Some(load) = load {
                let LoadSpan { before, mid_instant, after, did, .. } = **load;
                let action = match did {
                    LoadAction::Begin(turns) => Action::Load(turns),
                    LoadAction::Fill(turns) => Action::Fill(turns),
                    LoadAction::GoOn(turns) => Action::GoOn(turns),
                    LoadAction::Stop => Action::Stop,
                };
                self.step(Position { moment: before, mid_instant }, action);
                (self.last, next) = (after, after.commands);
            } else if let Some(step) = run.get(next) {
                let (at, happenings, mid_instant) = (step.at, step.happenings, step.mid_instant);
                let moment = Moment { at, happenings, ..Moment::default() };
                self.step(Position { moment, mid_instant }, Action::Line(line(&step.command)));
                next += 1;
            } else {
                return;
            }
        }
    }

    fn step(&mut self, Position { moment, mid_instant }: Position, action: Action) {
        let gap = match mid_instant {
            true => Gap::Happenings(moment.happenings - self.last.happenings),
            false => Gap::Us(moment.at.0 - self.last.at.0),
        };
        self.last = moment;
        self.done.push(Step { gap, action });
    }

    /// Adds the end of the run, which lies after the cursor.
    fn end(&mut self, end: Moment) {
        // Virtual time may have passed since the last simulation step, so the step contains both.
        self.step(Position { moment: end, mid_instant: true }, Action::End(end.at.0));
    }
}

/// Returns the shortest line that reads back as the same command.
pub(crate) fn line(command: &Command) -> String {
    let text = command_line(command);
    let text = text.strip_suffix(" wait=false").unwrap_or(&text);
    let Some(request) = command.request() else { return text.to_owned() };
    let ClientRequest { action, .. } = &**request;
    let Some(item) = action.item() else { return text.to_owned() };
    let (typed, plain) = (item.to_dynamodb_json(), item.to_json());
    let is_same = Item::parse(&plain).is_ok_and(|read| read.to_dynamodb_json() == typed);
    match is_same {
        true => text.replacen(&quoted(&typed), &quoted(&plain), 1),
        false => text.to_owned(),
    }
}
