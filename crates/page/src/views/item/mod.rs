//! The view Item: the latest requests about one item on one time axis. Each replica has a lane in the
//! colour of the version that it holds, so one sees why a read was stale.
//!
//! Only messages with a value are drawn, and reads that were lost. A node that only forwards a
//! request is left out. The view Request has all messages.

mod axis;
mod lanes;

use super::Frame;
use crate::drawing::geometry::Point;
use crate::drawing::labels::{Placer, shortened, text_width};
use crate::drawing::picture::{
    End, FONT, Facts, Ink, LINE, PILL, Picture, Shape, Spot, pill_width,
};
use crate::item::{Change, ChangeKind, ItemState};
use crate::ring::scene::{Focus, Scene};
use crate::session::PageSession;
use crate::story::{Arrow, Fate, Story, Tone};
use crate::text;
use crate::text::counts;
use axis::{Axis, Instant, Ticks};
use lanes::Segment;
use ringscope_engine::base::{NodeId, VirtualTime};
use ringscope_engine::protocol::{Address, Answer, Capability, Cause, MessageKind};
use ringscope_engine::sim::Replica;
use ringscope_engine::storage::Version;

/// The position of the clients' lane, and the room to the right of the last lane.
const CLIENT_X: f64 = 56.0;
const RIGHT: f64 = 66.0;
const NARROWEST_LANE: f64 = 44.0;
/// The heights at which the lanes begin, and the time axis.
const TOP: f64 = 52.0;
const FIRST_Y: f64 = TOP + 14.0;
/// Half the width of a lane.
const BAR: f64 = 5.0;

pub fn draw(_: &PageSession, frame: &Frame) -> Picture {
    picture(frame.scene, frame.size)
}

fn picture(scene: &Scene, size: [f64; 2]) -> Picture {
    let (Some(focus), Some(item)) = (&scene.focus, &scene.item) else { return Picture::default() };
    let lanes = lanes(scene, focus, item, size[0]);
    let requests: Vec<(&Story, Vec<Arrow>)> =
        item.log.requests.iter().map(|story| (story, arrows(story, &lanes))).collect();
    let has_lane = |change: &&Change| lanes.iter().any(|lane| lane.node == change.node);
    let changes: Vec<Change> = item.log.changes.iter().filter(has_lane).copied().collect();
    let changes: Vec<(Instant, Change)> =
        Instant::of_changes(&changes).into_iter().zip(changes).collect();
    let axis = axis(&requests, &changes, size[1]);
    let (shapes, labels, placer) = Default::default();
    let mut sheet = Sheet { scene, item, lanes: &lanes, size, axis, shapes, labels, placer };
    let shown =
        requests.iter().filter(|(story, _)| sheet.axis.y(Instant::of_start(story)).is_some());
    let shown: Vec<_> = shown.collect();
    sheet.heads();
    shown.iter().rev().for_each(|(story, _)| sheet.pills(story));
    let segments: Vec<_> = lanes.iter().map(|it| lanes::segments(item, it, &changes)).collect();
    lanes.iter().zip(&segments).for_each(|(lane, segments)| sheet.lane(lane.node, segments));
    shown.iter().rev().for_each(|(story, arrows)| sheet.arrows(story, arrows));
    let mut facts = Facts::with_columns(&[text!("Request or replica"), text!("Result")]);
    shown.iter().for_each(|(story, _)| facts.add(&[&story.title(), &story.words()]));
    for (node, held) in lanes.iter().filter_map(|it| Some((it.node, it.held.as_ref()?))) {
        facts.add(&[&node, &item.value_of(held).long]);
    }
    let key = shortened(&focus.key.to_string(), 40);
    let title = match &item.values.attribute {
        Some(name) => text!("{key}: “{name}” on each replica", key, name = shortened(name, 24)),
        None => text!("{key}: the version on each replica", key),
    };
    let Sheet { mut shapes, mut labels, .. } = sheet;
    shapes.append(&mut labels);
    let spots = shapes.iter().filter_map(|shape| match *shape {
        Shape::Node { at, radius, node, .. } => Some(Spot::of_node(at, radius, node)),
        _ => None,
    });
    Picture { title, spots: spots.collect(), shapes, height: size[1], facts, ..Picture::default() }
}

/// Returns the nodes that get a lane: the replicas, and coordinators of the latest requests.
fn lanes(scene: &Scene, focus: &Focus, item: &ItemState, width: f64) -> Vec<Replica> {
    let holds = |it: &&Replica| it.place.is_some() || it.held.is_some();
    let mut lanes: Vec<Replica> = focus.replicas.iter().filter(holds).cloned().collect();
    for node in item.log.requests.iter().rev().take(3).filter_map(|story| story.coordinator) {
        if lanes.iter().all(|lane| lane.node != node) {
            let (up, hints) = (scene.nodes[node.index()].up, Vec::new());
            lanes.push(Replica {
                node,
                place: None,
                up,
                held: None,
                hints,
                stale: false,
                promised: None,
            });
        }
    }
    lanes.truncate((((width - CLIENT_X - RIGHT) / NARROWEST_LANE) as usize).max(1));
    lanes
}

/// Returns the arrows of a request. The way between the client and the coordinator is one arrow.
fn arrows(story: &Story, lanes: &[Replica]) -> Vec<Arrow> {
    use MessageKind::{Accept, Forward, Read, ReadResult, Repair, Reply, Request, Write};
    let client = Address::Client(story.client_request.client);
    let coordinator = story.coordinator.map(Address::Node);
    let has_lane =
        |it: Address| it == client || lanes.iter().any(|lane| Address::Node(lane.node) == it);
    let drawn = |arrow: &Arrow| match arrow.kind {
        Request | Forward if Some(arrow.to) == coordinator => {
            Some(Arrow { from: client, sent_at: story.began, ..arrow.clone() })
        }
        Reply if Some(arrow.from) == coordinator => {
            let answered = story.answer.as_ref().map(|(_, took)| story.began + *took);
            let fate = if answered.is_none() && arrow.fate == Fate::Delivered {
                Fate::UnderWay
            } else {
                arrow.fate
            };
            let last =
                story.arrows.iter().filter(|it| it.kind == Reply).map(|it| it.arrives_at).max();
            let arrives_at = answered.filter(|_| fate == Fate::Delivered).or(last)?;
            Some(Arrow { to: client, arrives_at, fate, ..arrow.clone() })
        }
        Write | Accept | Repair | ReadResult => Some(arrow.clone()),
        Read if matches!(arrow.fate, Fate::Lost { .. }) => Some(arrow.clone()),
        _ => None,
    };
    story
        .arrows
        .iter()
        .filter_map(drawn)
        .filter(|it| has_lane(it.from) && has_lane(it.to))
        .collect()
}

fn end_of(arrow: &Arrow) -> End {
    match arrow.fate {
        Fate::Delivered => End::Arrived,
        Fate::UnderWay | Fate::Waiting => End::UnderWay,
        Fate::Refused { .. } | Fate::Lost { .. } => End::Lost,
    }
}

fn axis(requests: &[(&Story, Vec<Arrow>)], changes: &[(Instant, Change)], height: f64) -> Axis {
    let mut ticks = Ticks::default();
    requests.iter().for_each(|(story, arrows)| ticks.add_request(story, arrows));
    for (instant, change) in changes {
        let is_open = |(story, _): &(&Story, _)| (story.first..=story.last).contains(&change.event);
        ticks.add_change(*instant, change.kind, requests.iter().any(is_open));
    }
    ticks.axis(FIRST_Y, height - 4.0)
}

/// The picture while it is drawn.
struct Sheet<'a> {
    scene: &'a Scene,
    item: &'a ItemState,
    lanes: &'a [Replica],
    size: [f64; 2],
    axis: Axis,
    shapes: Vec<Shape>,
    /// They are drawn over the other shapes.
    labels: Vec<Shape>,
    placer: Placer,
}

impl Sheet<'_> {
    fn gap(&self) -> f64 {
        ((self.size[0] - CLIENT_X - RIGHT) / self.lanes.len() as f64).min(130.0)
    }

    fn x(&self, who: Address) -> f64 {
        let lane = self.lanes.iter().position(|lane| Address::Node(lane.node) == who);
        CLIENT_X + lane.map_or(0.0, |lane| (lane + 1) as f64 * self.gap())
    }

    /// Takes a box inside the picture, if it is free.
    fn take(&mut self, at: Point, width: f64, height: f64) -> bool {
        at.x >= width / 2.0
            && at.x + width / 2.0 <= self.size[0]
            && self.placer.take(at.x, at.y, width, height)
    }

    /// Writes a text to the right of a lane, or with a `side` of -1 to its left, if there is room.
    fn beside(&mut self, [x, y, side]: [f64; 3], text: String, tone: Tone) -> bool {
        let width = text_width(&text, FONT);
        let places =
            [0.0, 6.0, 12.0].map(|down| Point::new(x + side * (BAR + 3.0 + width / 2.0), y + down));
        let at = places.into_iter().find(|at| self.take(*at, width, LINE));
        self.labels.extend(at.map(|at| Shape::text(at, text, tone.into())));
        at.is_some()
    }

    fn pill(&mut self, at: Point, text: String, tone: Tone) -> bool {
        let width = pill_width(&text);
        let at = Point::new(at.x.max(width / 2.0 + 1.0), at.y);
        let is_free = self.take(at, width, PILL);
        self.labels.extend(is_free.then_some(Shape::Pill { at, text, ink: tone.into() }));
        is_free
    }

    fn heads(&mut self) {
        self.pill(Point::new(CLIENT_X, 16.0), text!("client").to_owned(), Tone::Plain);
        self.shapes
            .push(Shape::line(Point::new(CLIENT_X, 26.0), Point::new(CLIENT_X, self.size[1])));
        for lane in self.lanes {
            let (node, x) = (lane.node, self.x(Address::Node(lane.node)));
            self.labels.push(Shape::Node {
                at: Point::new(x, 16.0),
                radius: 15.0,
                node,
                is_up: lane.up,
            });
            let Some(place) = lane.place.map(|place| place + 1) else { continue };
            let role = match (self.scene.has(Capability::Log), place) {
                (true, 1) => text!("leader").into(),
                (true, _) => text!("follower").into(),
                (false, _) => text!("replica {place}", place),
            };
            let role = if text_width(&role, FONT) < self.gap() { role } else { place.to_string() };
            self.labels.push(Shape::text(Point::new(x, 41.0), role, Ink::Plain));
        }
    }

    /// Draws a request and its answer on the clients' lane.
    fn pills(&mut self, story: &Story) {
        let Some(y) = self.axis.y(Instant::of_start(story)) else { return };
        let request = &story.client_request;
        let mut words = vec![request.action.verb().to_owned()];
        words.extend(self.item.written_by(story).filter(|_| !story.is_delete()).map(|it| it.short));
        let mut title = words.join(" ");
        if request.client.0 != 0 {
            title = format!("{}: {title}", self.scene.client_name(request.client));
        } else if let Some(quorum) = story.quorum() {
            title += &format!(", {}", quorum.replace('\u{a0}', ""));
        }
        self.pill(Point::new(CLIENT_X, y), title, Tone::Plain);
        let answered = Instant::of_answer(story).and_then(|it| self.axis.y(it));
        if let (Some(answered), Some((text, tone))) = (answered, self.answer(story)) {
            self.pill(Point::new(CLIENT_X, answered + PILL / 2.0 + 3.0), text, tone);
        }
        let time = counts::span(story.began.since(VirtualTime::ZERO));
        self.beside([CLIENT_X + BAR, y + PILL / 2.0 + LINE / 2.0, -1.0], time, Tone::Plain);
    }

    fn answer(&self, story: &Story) -> Option<(String, Tone)> {
        let (answer, _) = story.answer.as_ref()?;
        let value = self.item.read_in(answer).map(|value| value.short);
        Some(match (answer, value) {
            (Answer::Failed(_), _) => (format!("✗ {}", text!("failed")), Tone::Bad),
            (_, Some(value)) if self.scene.stale_reads.contains(&story.request) => {
                (format!("{}: {value}", text!("stale")), Tone::Warn)
            }
            (_, Some(value)) => (format!("✓ {value}"), Tone::Good),
            (Answer::ConditionFailed { .. } | Answer::Rejected { .. }, _) => {
                (text!("not written").into(), Tone::Warn)
            }
            _ if story.is_delete() => (format!("✓ {}", text!("deleted")), Tone::Good),
            _ => (format!("✓ {}", text!("written")), Tone::Good),
        })
    }

    fn lane(&mut self, node: NodeId, segments: &[Segment]) {
        let x = self.x(Address::Node(node));
        let starts: Vec<Option<f64>> = segments.iter().map(|it| self.axis.y(it.from?)).collect();
        let first = starts.iter().rposition(Option::is_none).unwrap_or(0);
        for (at, segment) in segments.iter().enumerate().skip(first) {
            let top = starts[at].unwrap_or(TOP);
            let bottom = starts.get(at + 1).copied().flatten().unwrap_or(self.size[1]);
            let corners = [Point::new(x - BAR, top), Point::new(x + BAR, bottom)];
            self.shapes.push(match (&segment.held, segment.tone, segment.is_up) {
                (None, Tone::Plain, true) => Shape::line(Point::new(x, top), Point::new(x, bottom)),
                (_, tone, is_solid) => Shape::Bar { area: corners, ink: tone.into(), is_solid },
            });
            let change = segment.change.filter(|_| at > first);
            let is_news = matches!(change, Some(ChangeKind::Stored(..) | ChangeKind::Restarted));
            if let Some(word) = change.and_then(word_for) {
                self.beside(
                    [x, top, if is_news { -1.0 } else { 1.0 }],
                    word.to_owned(),
                    Tone::Plain,
                );
            }
            if at == first || is_news {
                self.values(x, top, segment);
            }
        }
    }

    /// Writes the value of each version that a lane holds, one below the other.
    fn values(&mut self, x: f64, top: f64, segment: &Segment) {
        let text = |version: &Version| match self.item.log.lacks(version.stamp) {
            true => self.item.name(version.stamp),
            false => self.item.values.of_item(version.item.as_deref()).short,
        };
        let texts: Vec<String> = match &segment.held {
            Some(held) => held.versions().iter().take(3).map(text).collect(),
            None if segment.tone == Tone::Warn => vec![text!("missing").to_owned()],
            None => return,
        };
        let lengths = [(((self.gap() - 2.0 * BAR) / (FONT * 0.62)) as usize).max(3), 6, 4];
        for (line, text) in texts.iter().enumerate() {
            let place = [x, top + (line as f64 + 0.5) * LINE, 1.0];
            lengths.into_iter().any(|most| self.beside(place, shortened(text, most), segment.tone));
        }
    }

    fn arrows(&mut self, story: &Story, arrows: &[Arrow]) {
        for arrow in arrows {
            let [Some(top), Some(bottom)] =
                Instant::of_arrow(story, arrow).map(|it| self.axis.y(it))
            else {
                continue;
            };
            let (from, to) = (self.x(arrow.from), self.x(arrow.to));
            let inset = |who: Address| {
                if matches!(who, Address::Node(_)) { BAR * (to - from).signum() } else { 0.0 }
            };
            let ends = [
                Point::new(from + inset(arrow.from), top),
                Point::new(to - inset(arrow.to), bottom),
            ];
            let (value, end) = (self.carried(story, arrow), end_of(arrow));
            let tone = value.as_ref().map_or(Tone::Plain, |(_, tone)| *tone);
            self.shapes.push(Shape::Arrow { ends, ink: tone.into(), end });
            let is_long = |text: &str| (to - from).abs() > pill_width(text) + 34.0;
            if let Some((text, tone)) = value.filter(|(text, _)| end != End::Lost && is_long(text))
            {
                // Between two lanes, not on one.
                let share = 1.0 - self.gap() / 2.0 / (to - from).abs();
                self.pill(ends[0].toward(ends[1], share), text, tone);
            }
        }
    }

    /// The value that a message carries.
    fn carried(&self, story: &Story, arrow: &Arrow) -> Option<(String, Tone)> {
        let is_stale = self.scene.stale_reads.contains(&story.request);
        let (stamp, is_old) = match arrow.kind {
            MessageKind::Write | MessageKind::Accept => {
                return Some((self.item.written_by(story)?.short, Tone::Good));
            }
            MessageKind::Reply => {
                let value = self.item.read_in(&story.answer.as_ref()?.0)?;
                return Some((value.short, self.answer(story)?.1));
            }
            // A vote names one version, also if the replica has siblings.
            _ if self.item.newest.as_ref()?.keeps_siblings() => return None,
            MessageKind::ReadResult => {
                let vote =
                    story.ballots.iter().find(|it| Address::Node(it.replica) == arrow.from)?;
                (vote.stamp?, vote.stale || (is_stale && self.item.is_old(vote.stamp?)))
            }
            MessageKind::Repair => (story.ballots.iter().filter_map(|it| it.stamp).max()?, false),
            _ => return None,
        };
        let value = self.item.values.of_item(self.item.log.version(stamp)?.item.as_deref());
        Some((value.short, if is_old { Tone::Warn } else { Tone::Good }))
    }
}

/// Names a change that no arrow explains.
fn word_for(change: ChangeKind) -> Option<&'static str> {
    Some(match change {
        ChangeKind::Crashed => text!("crash"),
        ChangeKind::Restarted => text!("restart"),
        ChangeKind::Wiped => text!("disk lost"),
        ChangeKind::Collected => text!("removed"),
        ChangeKind::Hint(_) => text!("hint"),
        ChangeKind::Stored(_, Cause::Repair | Cause::AntiEntropy) => text!("repair"),
        ChangeKind::Stored(_, Cause::Handoff) => text!("handoff"),
        ChangeKind::Stored(_, Cause::Stream) => text!("copied"),
        ChangeKind::Stored(_, Cause::Expiry) => text!("expired"),
        ChangeKind::Stored(..) => return None,
    })
}

#[cfg(test)]
mod tests;
