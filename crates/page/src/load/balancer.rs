//! The balancer's verdict in words, with the figure and the limit that it rests on.

use super::activity::{capacity_of, load_of};
use super::traffic::has_capacity;
use crate::drawing::picture::Ink;
use crate::session::{Journal, PageSession};
use crate::text;
use crate::text::counts;
use ringscope_engine::base::{Duration, NodeId, VirtualTime, hundredths};
use ringscope_engine::protocol::Note;
use ringscope_engine::protocol::load::{Change, OfMean, Policy, Reason, Step};
use ringscope_engine::quorum::balancer::{BEGIN, REST};
use ringscope_engine::ring::Vnode;
use ringscope_engine::sim::{Event, EventKind};
use ringscope_engine::travel::Overload;

/// The time after which the balancer has forgotten an earlier workload.
const SETTLED: Duration = Duration::from_ms(40_000);
/// The time for which the status names a move, and the ring shows it.
const NAMED: Duration = Duration::from_ms(3_000);

/// The balancer's moves.
#[derive(Default)]
pub(crate) struct Moves {
    /// When the latest workload began.
    pub since: VirtualTime,
    pub steps: Vec<(VirtualTime, Step)>,
}

impl Moves {
    /// The moves since the latest workload began.
    pub fn latest(&self) -> &[(VirtualTime, Step)] {
        &self.steps[self.steps.partition_point(|it| it.0 < self.since)..]
    }
}

impl Journal for Moves {
    fn add(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Noted { note: Note::Balanced { step, .. }, .. } => {
                self.steps.push((event.at, *step));
            }
            EventKind::Commanded(it) if it.workload().is_some() => self.since = event.at,
            _ => {}
        }
    }
}

/// Returns the last token of the range that a move gives away, and the node that gets it.
pub(crate) fn destination(step: Step) -> Vnode {
    let (Change::Move { token, to } | Change::Split { at: token, to, .. }) = step.change;
    Vnode { token, node: to }
}

/// Returns the move that the balancer has just decided on.
pub(crate) fn latest_step(session: &PageSession) -> Option<Step> {
    // Each scene asks, and a journal reads all events.
    if session.world().config().modes.balancer == Policy::Off {
        return None;
    }
    let (at, step) = *session.journal::<Moves>().steps.last()?;
    (session.world().now().since(at) < NAMED).then_some(step)
}

/// Names the move that the balancer has just decided on.
pub(super) fn latest_move(session: &PageSession) -> Option<String> {
    let step = latest_step(session)?;
    let (from, to) = (step.from, destination(step).node);
    Some(match session.world().is_changing() {
        true => text!("The balancer is moving a token range from {from} to {to}.", from, to),
        false => text!("The balancer has moved a token range from {from} to {to}.", from, to),
    })
}

/// The label of a move on a time axis.
pub(super) fn move_label(step: Step) -> String {
    text!("range {from} → {to}", from = step.from, to = destination(step).node)
}

pub struct Verdict {
    pub words: String,
    /// Good if the load is even, and bad for a hot key.
    pub ink: Ink,
    /// The highest load at the latest check, unless the load has changed since.
    pub busiest: Option<OfMean>,
}

/// The verdict of the balancer's latest check.
pub fn latest_verdict(session: &PageSession) -> Verdict {
    let (world, balancing) = (session.world(), session.world().balancing());
    let policy = world.config().modes.balancer;
    let plain = |words: &str| Verdict { words: words.into(), ink: Ink::Plain, busiest: None };
    let before = session.journal::<Moves>().latest().first().map(|it| times(it.1.load_before));
    let finding = balancing.as_ref().and_then(|it| it.finding);
    let metrics = session.history().metrics();
    let overload = Overload::of(world, metrics);
    let needs_capacity = overload.as_ref().is_some_and(Overload::needs_capacity)
        && !metrics.activity().of_late(world.now()).counts.is_untroubled(world);
    let (reason, node, load) = match finding.map(|it| (it.reason, it.hottest)) {
        _ if policy == Policy::Off => {
            return plain(text!("Off: token ranges stay where they are."));
        }
        Some((Reason::Quiet, _)) => return plain(text!("Too little load to balance.")),
        Some((Reason::LacksCapacity, _)) if !needs_capacity => {
            return plain(text!("At present, no move would help."));
        }
        Some((Reason::LacksCapacity, _)) => {
            let words =
                text!("The whole cluster is at its limit. Only more capacity helps.").to_owned();
            return Verdict { words, ink: Ink::Bad, busiest: None };
        }
        Some((Reason::Away, _)) => return plain(text!("Paused while a node is down.")),
        Some((reason, Some((node, load)))) if is_current(session, reason, load) => {
            (reason, node, load)
        }
        Some((Reason::Acts, _)) => {
            return plain(text!("A token range has moved. Measuring again."));
        }
        _ => return plain(text!("Needs some seconds to measure the load.")),
    };
    let mut hot = balancing.iter().flat_map(|it| &it.hot).filter(|it| it.overloads_any_owner);
    let hot = hot.find(|it| it.owners.contains(&node));
    let is_hot = reason == Reason::HotKey || hot.is_some();
    let [begin, rest] =
        [BEGIN, REST].map(|line| finding.and_then(|it| it.safe).map_or(line, |it| it.min(line)));
    let [times, limit, goal] = [load, begin, rest].map(times);
    let (ink, why) = match (reason, before) {
        (Reason::Acts, _) => {
            (Ink::Accent, text!("Moving token ranges until it is {goal} ×.", goal))
        }
        _ if is_hot => (
            Ink::Bad,
            text!("No move helps: the load would follow the key. Spread it over more keys.").into(),
        ),
        (Reason::Even | Reason::Stuck, _) if needs_capacity => (
            Ink::Warn,
            text!("The whole cluster is at its limit. Only more capacity helps.").into(),
        ),
        (Reason::Stuck, _) if overload.as_ref().is_some_and(|it| it.is_hidden(world, metrics)) => {
            (Ink::Plain, text!("A move would put the other nodes at risk, so none is made.").into())
        }
        (Reason::Even, _) if overload.as_ref().is_some_and(Overload::is_by_first_attempts) => {
            (Ink::Warn, text!("The balancer has not found a move that helps.").into())
        }
        (Reason::Even, _) if load > begin => {
            (Ink::Plain, text!("So close to the limit of {limit}, that may be chance.", limit))
        }
        (Reason::Even, Some(old)) => (Ink::Good, text!("Balanced, down from {old}.", old)),
        (Reason::Even, _) => (Ink::Good, text!("Up to {limit}, no move is needed.", limit)),
        (Reason::Waits, _) => (Ink::Warn, text!("Ranges move if it stays over {limit}.", limit)),
        _ => (
            Ink::Warn,
            text!("At present, no move brings it closer to the goal of {goal} ×.", goal),
        ),
    };
    let words = match policy {
        Policy::Storage => text!("{node} stores {times} × the mean. {why}", node, times, why),
        _ if ink == Ink::Bad => {
            let nodes = hot.map_or(std::slice::from_ref(&node), |it| &it.owners);
            let has_time = |it: &NodeId| world.queue(*it).is_none_or(|queue| !queue.is_overloaded);
            let node = counts::all(nodes);
            match has_capacity(world) && nodes.iter().any(has_time) {
                true => text!("A hot key puts the most load on {node}. {why}", node, why),
                false => text!("A hot key overloads {node}. {why}", node, why),
            }
        }
        _ => text!("On average, the highest load is {times} × the mean. {why}", times, why),
    };
    Verdict { words, ink, busiest: (policy == Policy::Throughput).then_some(load) }
}

/// Checks are seconds apart. A finding is out of date once its move is over, or if a new workload's
/// rates differ from it by more than chance.
fn is_current(session: &PageSession, reason: Reason, load: OfMean) -> bool {
    let (world, activity) = (session.world(), session.history().metrics().activity());
    let (slot, members) =
        (activity.of_late(world.now()).counts, world.preference_lists().members());
    let count = |node: &NodeId| f64::from(load_of(*node, &slot, has_capacity(world)));
    let capacity = |node: &NodeId| capacity_of(*node, world);
    let mean_of =
        |it: &dyn Fn(&NodeId) -> f64| members.iter().map(it).sum::<f64>() / members.len() as f64;
    // The count that the busiest node would have with the mean capacity.
    let most = members.iter().map(|it| count(it) / capacity(it)).fold(0.0, f64::max);
    let (mean, most) = (mean_of(&count), most * mean_of(&capacity));
    let agrees = (most - mean * load.0 as f64 / 1_000.0).abs() <= 0.05 * mean + 2.0 * mean.sqrt();
    let is_new = world.workloads().iter().any(|it| world.now().since(it.since) < SETTLED);
    match reason {
        Reason::Acts => world.is_changing(),
        Reason::HotKey if is_new => agrees && activity.hottest().iter().any(|it| it.1 > 10.0),
        _ => !is_new || agrees,
    }
}

pub(crate) fn times(load: OfMean) -> String {
    hundredths(load.0 as f64 / 1_000.0)
}
