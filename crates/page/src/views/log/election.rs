//! A failover in the view Replicated log: a lane for the writes and one for each replica, with time
//! running down. The solid part of a timer or of the old lease is what remains of it.
//!
//! Waiting is to scale. A message is a thousand times shorter than a lease, so each gets extra room.

use super::course::{Course, Message, Timer};
use super::role;
use crate::drawing::geometry::Point;
use crate::drawing::picture::{Anchor, End, Ink, LINE, PILL, Sheet};
use crate::drawing::sheet::BAR;
use crate::text;
use crate::text::counts;
use ringscope_engine::base::{NodeId, VirtualTime};
use ringscope_engine::partition::{Partition, ReplicaRole, ReplicaStatus};
use ringscope_engine::protocol::MessageKind;
use ringscope_engine::sim::World;

/// The distance of the outer lanes from the edges.
const SIDE: f64 = 38.0;
/// The old leader's lane is close to the writes, which wait for its lease.
const FIRST: f64 = 104.0;
/// The height at which the lanes begin, and the room below the end of the failover.
const TOP: f64 = 46.0;
const BELOW: f64 = 24.0;
const LOWEST: f64 = 250.0;
/// The messages of a usual election. The scale stays the same up to this number.
const USUAL_MESSAGES: usize = 3;

pub fn draw(
    sheet: &mut Sheet,
    world: &World,
    partition: &Partition,
    replicas: &[ReplicaStatus],
    course: &Course,
) {
    sheet.row(sheet.height.max(LOWEST));
    let lanes = Lanes::new(sheet, world, course);
    for replica in replicas {
        let (x, (mut words, ink)) = (lanes.x(replica.node), role(sheet, world, partition, replica));
        let votes = lanes.votes(replica.node, partition);
        if replica.role == ReplicaRole::Candidate {
            words = &votes;
        }
        sheet.node(Point::new(x, 14.0), 13.0, replica.node, world.is_up(replica.node));
        sheet.centred(x, 36.0, words, ink);
        sheet.lane(x, [TOP, sheet.y]);
    }
    lanes.writes(sheet);
    lanes.leaders(sheet, world);
    course.messages.iter().for_each(|message| lanes.message(sheet, message));
    for &Timer { node, times } in &course.timers {
        let rest = lanes.countdown(sheet, node, times, Ink::Strong);
        let at = Point::new(lanes.x(node) - BAR - 4.0, lanes.y(times[0]) + 9.0);
        sheet.text(at, Anchor::End, text!("timer"), Ink::Plain, sheet.width);
        sheet.centred(
            lanes.x(node),
            lanes.y(times[1]) + 9.0,
            &rest.unwrap_or_default(),
            Ink::Strong,
        );
    }
    if course.served.is_none() {
        let y = lanes.y(lanes.now);
        sheet.line([0.0, sheet.width].map(|x| Point::new(x, y)), Ink::Accent, true);
        sheet.right(y + 8.0, text!("now"), Ink::Accent);
    }
}

struct Lanes<'a> {
    course: &'a Course,
    now: VirtualTime,
    start: VirtualTime,
    gap: f64,
    /// The height of a microsecond, and the extra height of a message of the election.
    scale: f64,
    slope: f64,
    /// The span that has the room of the messages still to come, so that the end of the lease stays in place.
    ahead: [VirtualTime; 2],
    bottom: f64,
}

impl<'a> Lanes<'a> {
    fn new(sheet: &Sheet, world: &World, course: &'a Course) -> Self {
        let (now, bottom) = (world.now(), sheet.y);
        let spans = course.messages.iter().map(|it| it.times).chain(course.lease);
        let times = spans.chain(course.timers.iter().map(|it| it.times)).flatten();
        let times = times.chain(course.stopped).chain(course.writes.first().map(|it| it.sent));
        let last = course.served.unwrap_or(now);
        let (start, end) = (times.clone().fold(last, Ord::min), times.fold(last, Ord::max));
        let (room, count) =
            (bottom - TOP - LINE - BELOW, of_election(course).count().max(USUAL_MESSAGES) as f64);
        let slope = (0.4 * room / count).min(24.0);
        let scale = (room - slope * count) / end.since(start).0.max(1) as f64;
        let gap = (sheet.width - FIRST - SIDE) / (course.nodes.len() - 1).max(1) as f64;
        let timers_end = course.timers.iter().map(|it| it.times[1]).fold(now, Ord::max);
        let ahead = [course.elected.map_or(timers_end, |it| it.1), end];
        Self { course, now, start, gap, scale, slope, ahead, bottom }
    }

    fn x(&self, node: NodeId) -> f64 {
        let lane = self.course.nodes.iter().position(|it| *it == node).unwrap_or(0);
        FIRST + lane as f64 * self.gap
    }

    fn y(&self, at: VirtualTime) -> f64 {
        let messages: f64 = of_election(self.course).map(|it| share(it.times, at)).sum();
        let spare = USUAL_MESSAGES.saturating_sub(of_election(self.course).count());
        let messages = messages + spare as f64 * share(self.ahead, at);
        let waiting = at.since(self.start).0 as f64 * self.scale;
        (TOP + LINE + waiting + messages * self.slope).min(self.bottom)
    }

    /// The votes that a candidate has in its latest election, with its own.
    fn votes(&self, node: NodeId, partition: &Partition) -> String {
        let latest = of_election(self.course)
            .rev()
            .take_while(|it| (it.kind, it.nodes[0]) != (MessageKind::AskVote, node));
        let votes = latest.filter(|it| (it.kind, it.nodes[1]) == (MessageKind::Vote, node));
        let have = 1 + votes.filter(|it| !it.is_lost && it.times[1] <= self.now).count();
        text!("{have} of {needed} votes", have, needed = partition.nodes.len() / 2 + 1)
    }

    /// Draws a span that runs out. Returns its rest, if there is any.
    fn countdown(
        &self,
        sheet: &mut Sheet,
        node: NodeId,
        [from, to]: [VirtualTime; 2],
        ink: Ink,
    ) -> Option<String> {
        let [top, now, end] = [from, self.now.max(from).min(to), to].map(|at| self.y(at));
        sheet.column(self.x(node), [top, now], ink, false);
        sheet.column(self.x(node), [now, end], ink, true);
        (self.now < to).then(|| counts::span(to.since(self.now)))
    }

    fn writes(&self, sheet: &mut Sheet) {
        let Course { stopped, served, writes, .. } = self.course;
        let (state, ink) = match (served, writes.iter().filter(|it| it.answered.is_none()).count())
        {
            (Some(_), _) => (text!("goes on").into(), Ink::Good),
            (None, 0) => (text!("stopped").into(), Ink::Warn),
            (None, count) => (text!("{count} waiting", count), Ink::Warn),
        };
        sheet.centred(SIDE, 8.0, text!("Writing"), Ink::Strong);
        sheet.centred(SIDE, 22.0, &state, ink);
        sheet.facts.add(&[&text!("Writing"), &state]);
        let (stop, end) =
            (stopped.map_or(TOP, |at| self.y(at)), self.y(served.unwrap_or(self.now)));
        sheet.column(SIDE, [TOP, stop], Ink::Good, true);
        sheet.column(SIDE, [stop, end], Ink::Warn, false);
        if served.is_some() {
            sheet.column(SIDE, [end, self.bottom], Ink::Good, true);
        }
        let mut pill = |y: f64, words: &str, ink| {
            sheet.pill(Point::new(SIDE, y.min(self.bottom - PILL / 2.0)), words, ink, sheet.width);
        };
        for (at, is_served) in writes.iter().filter_map(|it| it.answered) {
            match is_served {
                true => pill(self.y(at), &format!("✓ {}", text!("served")), Ink::Good),
                false => pill(self.y(at) - 10.0, &format!("✗ {}", text!("failed")), Ink::Bad),
            }
        }
        writes.iter().for_each(|it| pill(self.y(it.sent) + 10.0, text!("waits"), Ink::Warn));
    }

    /// Draws the fault and the lease of the old leader, and the term of the new one.
    fn leaders(&self, sheet: &mut Sheet, world: &World) {
        let Course { stopped, lease, elected, served, .. } = *self.course;
        let (old, width) = (self.course.nodes[0], sheet.width);
        let (x, across) = (self.x(old), |y: f64, to: f64| [SIDE, to].map(|x| Point::new(x, y)));
        if let Some(y) = stopped.map(|at| self.y(at)) {
            sheet.line(across(y, x), Ink::Bad, false);
            let words = if world.is_up(old) { text!("silent") } else { text!("crash") };
            sheet.pill(Point::new(x, y + PILL / 2.0), &format!("✗ {words}"), Ink::Bad, width);
        }
        if let Some(times @ [_, end]) = lease {
            let (words, ink) = match self.countdown(sheet, old, times, Ink::Warn) {
                Some(rest) => (text!("old lease: {rest}", rest), Ink::Warn),
                None => (text!("the old lease has ended").into(), Ink::Good),
            };
            sheet.line(across(self.y(end), width - SIDE), ink, false);
            sheet.left(x - BAR, self.y(end) + 12.0, &words, ink);
            sheet.left(x + BAR + 3.0, self.y(end) - 9.0, text!("lease"), Ink::Warn);
            sheet.facts.add(&[&old, &words]);
        }
        if let Some((node, at)) = elected {
            let (x, y) = (self.x(node), self.y(at));
            sheet.column(x, [y, self.y(served.unwrap_or(self.now))], Ink::Accent, false);
            sheet.pill(Point::new(x, y + 14.0), text!("elected"), Ink::Accent, width);
        }
    }

    fn message(&self, sheet: &mut Sheet, &Message { kind, nodes, times, is_lost, .. }: &Message) {
        let (words, ink) = match kind {
            MessageKind::Heartbeat => (text!("heartbeat"), Ink::Plain),
            MessageKind::AskHealth => (text!("leader up?"), Ink::Plain),
            MessageKind::AskVote => (text!("vote for me?"), Ink::Accent),
            _ => (text!("yes"), Ink::Accent),
        };
        let [from, to] = [0, 1].map(|end| Point::new(self.x(nodes[end]), self.y(times[end])));
        let end = if self.now < times[1] { End::UnderWay } else { End::Arrived };
        sheet.arrow([from, to], ink, if is_lost { End::Lost } else { end });
        // The first message of each kind is named, beside its sender.
        let first = self.course.messages.iter().find(|it| it.kind == kind);
        if first.is_some_and(|it| (it.nodes, it.times) == (nodes, times)) {
            let at = from.toward(to, self.gap / 2.0 / (to.x - from.x).abs());
            sheet.centred(
                at.x,
                if kind == MessageKind::Vote { at.y } else { from.y - 7.0 },
                words,
                ink,
            );
        }
    }
}

/// The messages of the election itself.
fn of_election(course: &Course) -> impl DoubleEndedIterator<Item = &Message> {
    course.messages.iter().filter(|it| it.kind != MessageKind::Heartbeat)
}

/// The share of a span that has passed at a time.
fn share([from, to]: [VirtualTime; 2], at: VirtualTime) -> f64 {
    (at.since(from).0 as f64 / to.since(from).0.max(1) as f64).min(1.0)
}
