//! The layout of the space-time diagram for one request.
//!
//! Time runs downwards at an even pace. The exception is one long period without events, such as a
//! timeout. It is compressed, so that the events around it stay legible.

use crate::drawing::chart::{round_up, scale_end};
use crate::story::{Fate, QuorumState, Story};
use ringscope_engine::base::{NodeId, VirtualTime};
use ringscope_engine::protocol::Address;

/// Share of the total time above which a period without events is compressed.
const SILENCE_SHARE: f64 = 0.7;
/// Share of the height that a compressed period gets.
const SILENCE_HEIGHT: f64 = 0.28;

/// The role of a participant in the request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Client,
    /// Received the request from the client and forwarded it.
    Entry,
    Coordinator,
    /// The coordinator, which is also the replica at this place of the preference list, counted
    /// from 0.
    CoordinatorAndOwner(usize),
    /// The replica at this place of the preference list, counted from 0.
    Owner(usize),
    /// A fallback node for this replica.
    Fallback(NodeId),
    Other,
}

/// The vertical line of one participant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lane {
    pub who: Address,
    pub role: Role,
}

/// Returns the lanes of all participants: the client, the nodes it contacted, the coordinator, the
/// replicas, and any others.
pub fn lanes(story: &Story) -> Vec<Lane> {
    let client = Address::Client(story.client_request.client);
    let contacted = story.arrows.iter().filter(|arrow| arrow.from == client).map(|arrow| arrow.to);
    let owners = story.ballots.iter().map(|ballot| Address::Node(ballot.replica));
    let others = story.arrows.iter().flat_map(|arrow| [arrow.from, arrow.to]);
    let coordinator = story.coordinator.map(Address::Node);
    let mut lanes: Vec<Lane> = vec![Lane { who: client, role: Role::Client }];
    let entries = contacted.filter(|who| Some(*who) != coordinator);
    for who in entries.chain(coordinator).chain(owners).chain(others) {
        if lanes.iter().all(|lane| lane.who != who) {
            lanes.push(Lane { who, role: role(story, who, client) });
        }
    }
    lanes
}

fn role(story: &Story, who: Address, client: Address) -> Role {
    let Address::Node(node) = who else { return Role::Other };
    if story.is_transaction() {
        return Role::Other;
    }
    let place = story.ballots.iter().position(|ballot| ballot.owner == node);
    let place = place.filter(|_| story.page().is_none_or(|page| !page.is_scan()));
    let fallback = story.fallbacks.iter().rfind(|hint| hint.fallback == node);
    if let (Some(hint), None, false) = (fallback, place, story.coordinator == Some(node)) {
        return Role::Fallback(hint.owner);
    }
    match (story.coordinator == Some(node), place) {
        (true, Some(place)) => Role::CoordinatorAndOwner(place),
        (true, None) => Role::Coordinator,
        (false, Some(place)) => Role::Owner(place),
        (false, None) if story.arrows.iter().any(|a| a.from == client && a.to == who) => {
            Role::Entry
        }
        (false, None) => Role::Other,
    }
}

/// Maps virtual time to heights, with straight lines between knots.
#[derive(Clone, Debug, PartialEq)]
pub struct Scale {
    /// Times in microseconds, and heights in pixels. Both are ascending.
    knots: Vec<(f64, f64)>,
    /// The compressed period: its start and end as heights, and its length in microseconds.
    pub silence: Option<(f64, f64, f64)>,
}

impl Scale {
    pub fn of(story: &Story, top: f64, bottom: f64) -> Self {
        Self::fit(&instants(story), top, bottom)
    }

    /// Returns a scale for these times, which must be ascending.
    fn fit(instants: &[u64], top: f64, bottom: f64) -> Self {
        let first = instants.first().copied().unwrap_or(0) as f64;
        let last = instants.last().copied().unwrap_or(0) as f64;
        let total = last - first;
        let longest = instants
            .windows(2)
            .map(|pair| (pair[0] as f64, pair[1] as f64))
            .max_by(|a, b| (a.1 - a.0).total_cmp(&(b.1 - b.0)));
        if let Some((from, to)) = longest
            && instants.len() > 4
            && to - from > SILENCE_SHARE * total
            && to - from < total
        {
            let silent = SILENCE_HEIGHT * (bottom - top);
            let pace = (bottom - top - silent) / (total - (to - from)) * 0.96;
            let (start, end) = (top + (from - first) * pace, top + (from - first) * pace + silent);
            let knots =
                vec![(first, top), (from, start), (to, end), (last, end + (last - to) * pace)];
            return Self { knots, silence: Some((start, end, to - from)) };
        }
        let end = first + round_span(total.max(1.0));
        Self { knots: vec![(first, top), (end, bottom)], silence: None }
    }

    /// The height of a time. Times outside the scale are at its start or end.
    pub fn y(&self, us: f64) -> f64 {
        height(self.knots.iter().copied(), us)
    }

    /// The start of the scale, in microseconds.
    pub fn first(&self) -> f64 {
        self.knots[0].0
    }

    pub fn at(&self, instant: VirtualTime) -> f64 {
        self.y(instant.0 as f64)
    }

    /// Returns times for the axis labels, in microseconds since the start: round numbers, and the
    /// end of the compressed period. They are at least `apart` pixels from each other.
    pub fn ticks(&self, apart: f64) -> Vec<f64> {
        let [(first, top), (last, bottom), ..] = self.knots[..] else { return Vec::new() };
        let pace = (bottom - top) / (last - first).max(1.0);
        let step = scale_end(apart / pace.max(f64::EPSILON));
        let count = ((last - first) / step).floor().min(100.0) as u32;
        let mut ticks: Vec<f64> = (0..=count).map(|number| f64::from(number) * step).collect();
        if let Some((end, _)) = self.knots.get(2) {
            ticks.push(end - first);
        }
        ticks
    }

    /// Encodes the knots as text for [`height_in`], in microseconds and hundredths of a pixel.
    pub fn to_text(&self) -> String {
        let knots: Vec<String> = self
            .knots
            .iter()
            .map(|(us, y)| format!("{},{}", *us as i64, (y * 100.0).round() as i64))
            .collect();
        knots.join(" ")
    }
}

/// Returns the height of a time on a scale encoded by [`Scale::to_text`].
pub fn height_in(text: &str, us: f64) -> Option<f64> {
    let knots = text.split(' ').filter_map(|knot| {
        let (us, y) = knot.split_once(',')?;
        Some((us.parse::<i64>().ok()? as f64, y.parse::<i64>().ok()? as f64 / 100.0))
    });
    let y = height(knots, us);
    y.is_finite().then_some(y)
}

fn height(knots: impl Iterator<Item = (f64, f64)>, us: f64) -> f64 {
    let mut before: Option<(f64, f64)> = None;
    for (at, y) in knots {
        if us <= at {
            let Some((from, start)) = before else { return y };
            return start + (us - from) / (at - from).max(f64::EPSILON) * (y - start);
        }
        before = Some((at, y));
    }
    before.map_or(f64::NAN, |(_, y)| y)
}

fn instants(story: &Story) -> Vec<u64> {
    let mut instants = vec![story.began.0];
    for arrow in &story.arrows {
        instants.extend([arrow.sent.at.0, arrow.arrives_at.0]);
        if let Fate::Refused { heard_at } = arrow.fate {
            instants.push(heard_at.0);
        }
    }
    instants.extend(story.ballots.iter().filter_map(|ballot| ballot.at).map(|at| at.0));
    instants.extend(story.stored.iter().map(|(at, _)| at.0));
    match story.standing {
        QuorumState::Reached { at } | QuorumState::Missed { at, .. } => instants.push(at.0),
        QuorumState::Open => {}
    }
    if let Some((_, took)) = &story.answer {
        instants.push(story.began.0 + took.0);
    }
    instants.sort();
    instants.dedup();
    instants
}

/// Rounds a time span up to 1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8 or 10 times a power of ten, with 4%
/// to spare. So the scale rarely changes while the request is still running.
fn round_span(span: f64) -> f64 {
    round_up(span * 1.04, &[1.0, 1.2, 1.5, 2.0, 2.5, 3.0, 4.0, 5.0, 6.0, 8.0])
}

/// The node's id, or none for a client.
pub fn node_of(who: Address) -> Option<NodeId> {
    match who {
        Address::Node(node) => Some(node),
        Address::Client(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_runs_downwards_evenly() {
        let scale = Scale::fit(&[1_000, 1_500, 2_000, 2_900], 50.0, 450.0);
        assert_eq!(scale.silence, None);
        assert_eq!(scale.y(1_000.0), 50.0);
        assert_eq!(scale.y(2_000.0), 250.0);
        assert_eq!(scale.y(9e9), 450.0);
        assert_eq!(scale.y(0.0), 50.0);
    }

    #[test]
    fn a_long_period_without_events_is_compressed() {
        let instants = [0, 300, 600, 1_000, 1_000_000, 1_000_300];
        let scale = Scale::fit(&instants, 0.0, 400.0);
        assert!(scale.silence.is_some());
        let heights: Vec<f64> = instants.iter().map(|us| scale.y(*us as f64)).collect();
        assert!(heights.windows(2).all(|pair| pair[1] - pair[0] > 20.0), "{heights:?}");
        assert!(heights[5] <= 400.0);
    }

    #[test]
    fn a_scale_can_be_written_and_read() {
        let scale = Scale::fit(&[0, 300, 600, 1_000, 1_000_000, 1_000_300], 10.0, 400.0);
        let text = scale.to_text();
        for us in [0.0, 450.0, 500_000.0, 1_000_300.0] {
            assert!((height_in(&text, us).unwrap() - scale.y(us)).abs() < 0.02);
        }
        assert_eq!(height_in("", 5.0), None);
    }

    #[test]
    fn ticks_are_round_and_apart() {
        for instants in [vec![0, 800, 2_345], vec![0, 300, 600, 1_000, 1_000_000, 1_000_300]] {
            let scale = Scale::fit(&instants, 0.0, 400.0);
            let ticks = scale.ticks(40.0);
            assert!((2..12).contains(&ticks.len()), "{ticks:?}");
            let heights: Vec<f64> = ticks.iter().map(|us| scale.y(*us)).collect();
            assert!(heights.windows(2).all(|pair| pair[1] - pair[0] > 39.0), "{heights:?}");
        }
    }
}
