//! The view Item: the latest requests about one item on one time axis. Each replica has a lane in the
//! colour of the version that it holds, so one sees why a read was stale. Clients, coordinators and
//! nodes with a hint have lanes too.
//!
//! Only messages with a value are drawn, reads that were lost, and the votes of consensus: that
//! succeeds before the replicas store its version. A node that only forwards a request is left out.
//! The view Request has all messages. Beside an explanation, only the requests of that are drawn.

mod axis;
mod faults;
mod lanes;
mod notes;

use super::Frame;
use crate::drawing::geometry::Point;
use crate::drawing::labels::shortened;
use crate::drawing::picture::{
    Anchor, End, Ink, LINE, PILL, Picture, Sheet, around, pill_width, width_of,
};
use crate::drawing::sheet::{BAR, wrapped};
use crate::item::{Change, ChangeKind, ItemState};
use crate::ring::scene::{Focus, Scene};
use crate::session::PageSession;
use crate::story::{Arrow, Fate, Story, Tone, arrow_name};
use crate::text;
use crate::text::counts;
use axis::{Axis, Instant, Ticks};
use lanes::Segment;
use ringscope_engine::base::{ClientId, NodeId, VirtualTime};
use ringscope_engine::protocol::{Address, Answer, Capability, Cause, MessageKind};
use ringscope_engine::sim::Replica;
use ringscope_engine::storage::Version;
use ringscope_scenario::account;

/// The width of a client's lane, and the least of a node's.
const CLIENT: f64 = 56.0;
const NARROWEST_LANE: f64 = 40.0;
/// The heights at which the lanes begin, and the time axis.
const TOP: f64 = 52.0;
const FIRST_Y: f64 = TOP + 14.0;

pub fn draw(session: &PageSession, &Frame { scene, size, .. }: &Frame) -> Picture {
    let (Some(focus), Some(item)) = (&scene.focus, &scene.item) else { return Picture::default() };
    let item = &item.widened();
    let marks = session.marks();
    let is_wanted = |it: &&Story| {
        marks.is_none_or(|marks| marks.requests.contains(&it.request) || it.answer.is_none())
    };
    let stories: Vec<&Story> = item.log.requests.iter().filter(is_wanted).collect();
    let is_alone = marks.is_some_and(|it| it.requests.len() == 1);
    let lanes = lanes(scene, focus, (item, &stories), size[0]);
    let bands = notes::bands(&session.journal::<faults::Faults>(), &lanes);
    let requests: Vec<(&Story, Vec<Arrow>)> =
        stories.iter().map(|story| (*story, arrows(story, &lanes, is_alone))).collect();
    let has_lane = |change: &&Change| lanes.iter().any(|lane| lane.node == change.node);
    let changes: Vec<Change> = item.log.changes.iter().filter(has_lane).copied().collect();
    let changes: Vec<(Instant, Change)> =
        Instant::of_changes(&changes).into_iter().zip(changes).collect();
    let mut ticks = ticks(&requests, &changes);
    notes::add_ticks(&mut ticks, &bands);
    let axis = ticks.axis(
        FIRST_Y,
        size[1] - 4.0,
        marks.and(stories.first()).map(|it| Instant::of_start(it)),
    );
    let shown: Vec<_> =
        requests.iter().filter(|(story, _)| axis.y(Instant::of_start(story)).is_some()).collect();
    let mut clients: Vec<ClientId> = shown.iter().map(|it| it.0.client_request.client).collect();
    clients.sort();
    clients.dedup();
    let room = size[0] - (lanes.len() + 1) as f64 * NARROWEST_LANE + CLIENT / 2.0;
    if clients.len() > ((room / CLIENT) as usize).max(1) {
        clients.clear();
    }
    let sheet = Sheet::new(size, &[text!("Request or replica"), text!("Result")]);
    let mut view = View { scene, item, clients, lanes: &lanes, axis, sheet };
    view.heads();
    let labels = view.bands(&bands);
    shown.iter().rev().for_each(|(story, _)| view.pills(story));
    marks.into_iter().for_each(|it| view.marks(it, Instant::of_cursor(session.history().moment())));
    lanes.iter().for_each(|it| view.lane(it.node, &lanes::segments(item, it, &changes)));
    lanes.iter().for_each(|it| view.hints(it, &changes));
    view.name_bands(&labels);
    shown.iter().rev().for_each(|(story, arrows)| view.arrows(story, arrows));
    let facts = &mut view.sheet.facts;
    shown.iter().for_each(|(story, _)| facts.add(&[&story.title(), &story.words()]));
    for (node, held) in lanes.iter().filter_map(|it| Some((it.node, it.held.as_ref()?))) {
        facts.add(&[&text::name(node), &item.value_of(held).long]);
    }
    let key = shortened(&focus.key.to_string(), 40);
    let title = match &item.values.attribute {
        Some(name) => text!("{key}: “{name}” on each replica", key, name = shortened(name, 24)),
        None => text!("{key}: the version on each replica", key),
    };
    view.sheet.finish(title, "")
}

/// Returns the nodes that get a lane: the replicas, those with a hint now or earlier, and the coordinators
/// and fallbacks of the latest requests.
fn lanes(
    scene: &Scene,
    focus: &Focus,
    (item, stories): (&ItemState, &[&Story]),
    width: f64,
) -> Vec<Replica> {
    let mut lanes = focus.replicas.clone();
    let hints = item.log.changes.iter().rev().filter(|it| matches!(it.kind, ChangeKind::Hint(_)));
    let latest = || stories.iter().rev().take(3);
    let coordinators = latest().filter_map(|it| it.coordinator.or(it.entry()));
    let fallbacks = latest().flat_map(|it| &it.fallbacks).map(|it| it.fallback).take(2);
    for node in hints.take(2).map(|it| it.node).chain(coordinators).chain(fallbacks) {
        if lanes.iter().all(|lane| lane.node != node) {
            let (place, held, hints, stale, promised, proposal) = Default::default();
            let up = scene.nodes[node.index()].up;
            lanes.push(Replica { node, place, up, held, hints, stale, promised, proposal });
        }
    }
    lanes.truncate((((width - CLIENT) / NARROWEST_LANE - 1.0) as usize).max(1));
    lanes
}

/// Returns the arrows of a request. The way between the client and the coordinator is one arrow. A request
/// that is explained alone has room for all its messages.
fn arrows(story: &Story, lanes: &[Replica], is_alone: bool) -> Vec<Arrow> {
    use MessageKind::{Accept, Accepted, Forward, Read, ReadResult, Repair, Reply, Request, Write};
    let client = Address::Client(story.client_request.client);
    let coordinator = story.coordinator.map(Address::Node);
    let has_lane =
        |it: Address| it == client || lanes.iter().any(|lane| Address::Node(lane.node) == it);
    let drawn = |arrow: &Arrow| match arrow.kind {
        Request | Forward if Some(arrow.to) == coordinator => {
            let sent = account::Instant { at: story.began, event: story.first };
            Some(Arrow { from: client, sent, ..arrow.clone() })
        }
        Request | Forward if coordinator.is_none() => Some(arrow.clone()),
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
        Write | Accept | Accepted | Repair | ReadResult => Some(arrow.clone()),
        Read if end_of(arrow) == End::Lost => Some(arrow.clone()),
        Request | Forward | Reply => None,
        _ => is_alone.then(|| arrow.clone()),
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

fn ticks(requests: &[(&Story, Vec<Arrow>)], changes: &[(Instant, Change)]) -> Ticks {
    let mut ticks = Ticks::default();
    requests.iter().for_each(|(story, arrows)| ticks.add_request(story, arrows));
    for (instant, change) in changes {
        let is_open = |(story, _): &(&Story, _)| (story.first..=story.last).contains(&change.event);
        ticks.add_change(*instant, change.kind, requests.iter().any(is_open));
    }
    ticks
}

/// The picture while it is drawn.
struct View<'a> {
    scene: &'a Scene,
    item: &'a ItemState,
    /// Empty if the clients are too many, and share one lane.
    clients: Vec<ClientId>,
    lanes: &'a [Replica],
    axis: Axis,
    sheet: Sheet,
}

impl View<'_> {
    /// The position of the last client's lane.
    fn left(&self) -> f64 {
        CLIENT * (self.clients.len() as f64 - 0.5).max(1.0)
    }

    fn gap(&self) -> f64 {
        ((self.sheet.width - self.left()) / (self.lanes.len() + 1) as f64).min(130.0)
    }

    fn x(&self, who: Address) -> f64 {
        let client = self.clients.iter().rev().position(|it| Address::Client(*it) == who);
        let lane = self.lanes.iter().position(|lane| Address::Node(lane.node) == who);
        self.left() - client.unwrap_or(0) as f64 * CLIENT
            + lane.map_or(0.0, |lane| (lane + 1) as f64 * self.gap())
    }

    /// Writes a text that starts or ends at a lane, at this height or a little below.
    fn beside(&mut self, x: f64, y: f64, anchor: Anchor, text: &str, tone: Tone) -> bool {
        let (sheet, ink) = (&mut self.sheet, tone.into());
        let x = if anchor == Anchor::End { x - BAR - 3.0 } else { x + BAR + 3.0 };
        let places = [0.0, 6.0, LINE].map(|down| (y + down).min(sheet.y - LINE / 2.0));
        places.into_iter().any(|y| sheet.text(Point::new(x, y), anchor, text, ink, sheet.width))
    }

    fn pill(&mut self, x: f64, y: f64, text: &str, tone: Tone) {
        let at = Point::new(x, y.min(self.sheet.y - PILL / 2.0));
        self.sheet.pill(at, text, tone.into(), self.sheet.width);
    }

    fn heads(&mut self) {
        self.sheet.row(self.sheet.height);
        for lane in self.lanes {
            let (node, x) = (lane.node, self.x(Address::Node(lane.node)));
            self.sheet.node_within(self.gap(), Point::new(x, 16.0), 15.0, node, lane.up);
            let Some(place) = lane.place.map(|place| place + 1) else { continue };
            let role = match self.scene.has(Capability::Log) {
                true if self.item.leader == Some(node) => text!("leader").into(),
                true if !lane.up => text!("down").into(),
                true => text!("follower").into(),
                false => text!("replica {place}", place),
            };
            let fits = width_of(&role, Ink::Plain) < self.gap();
            self.sheet.centred(x, 41.0, &if fits { role } else { place.to_string() }, Ink::Plain);
        }
        for client in 0..self.clients.len().max(1) {
            let client = self.clients.get(client).copied();
            let x = client.map_or(CLIENT, |it| self.x(Address::Client(it)));
            let name = client.map_or(text!("clients").into(), |it| self.scene.client_name(it));
            [16.0, 30.0, 44.0].into_iter().any(|y| self.sheet.centred(x, y, &name, Ink::Strong));
            self.sheet.lane(x, [26.0, self.sheet.y]);
        }
    }

    /// Draws a request and its answer on its client's lane.
    fn pills(&mut self, story: &Story) {
        let Some(y) = self.axis.y(Instant::of_start(story)) else { return };
        let request = &story.client_request;
        let x = self.x(Address::Client(request.client));
        let mut title = request.action.verb().to_owned();
        // Only a put sends a value. The result of an update would read as its argument.
        if let Some(item) = request.action.item() {
            title += &format!(" {}", self.item.values.of_item(Some(item)).short);
        }
        if self.clients.is_empty() {
            title = format!("{}: {title}", self.scene.client_name(request.client));
        } else if let Some(quorum) = story
            .quorum_words()
            .filter(|_| self.clients.len() == 1 && self.scene.has(Capability::Quorums))
        {
            title += &format!(", {}", quorum.replace('\u{a0}', ""));
        }
        self.pill(x, y, &title, Tone::Plain);
        let answered = Instant::of_answer(story).and_then(|it| self.axis.y(it));
        if let (Some(answered), Some((text, tone))) = (answered, self.answer(story)) {
            let at = Point::new(x, answered + PILL / 2.0 + 3.0);
            self.pill(at.x, at.y, &text, tone);
            self.ask_why(story, at, pill_width(&text));
        }
        let time = counts::span(story.began.since(VirtualTime::ZERO));
        self.beside(x + BAR, y + PILL / 2.0 + LINE / 2.0, Anchor::End, &time, Tone::Plain);
    }

    fn ask_why(&mut self, story: &Story, at: Point, width: f64) {
        if self.scene.offers_why() && story.answer.is_some() {
            self.sheet.ask_why(around(at, width, 24.0), story.request);
        }
    }

    fn answer(&self, story: &Story) -> Option<(String, Tone)> {
        let (answer, _) = story.answer.as_ref()?;
        let value = self.item.read_in(answer).map(|value| value.short);
        Some(match (answer, value) {
            (Answer::Failed(_), _) => (format!("✗ {}", text!("failed")), Tone::Bad),
            (_, Some(value)) if story.is_stale() => {
                (format!("{}: {value}", text!("stale")), Tone::Warn)
            }
            (_, value) if story.is_outranked() => {
                (value.map_or(text!("lost").into(), |it| format!("! {it}")), Tone::Warn)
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
            let bottom = starts.get(at + 1).copied().flatten().unwrap_or(self.sheet.y);
            match (&segment.held, segment.tone, segment.is_up) {
                (None, Tone::Plain, true) => self.sheet.lane(x, [top, bottom]),
                (_, tone, is_solid) => self.sheet.column(x, [top, bottom], tone.into(), is_solid),
            }
            let change = segment.change.filter(|_| at > first);
            let is_news = matches!(change, Some(ChangeKind::Stored(..) | ChangeKind::Restarted));
            if let Some(word) = change.and_then(word_for) {
                let anchor = if is_news { Anchor::End } else { Anchor::Start };
                self.beside(x, top, anchor, word, Tone::Plain);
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
        // A value breaks before the next lane, but not inside a word.
        let words = texts.iter().flat_map(|it| it.split(' ')).map(|it| width_of(it, Ink::Strong));
        let room = words.fold(self.gap() - 2.0 * BAR, f64::max);
        for (line, text) in
            texts.iter().flat_map(|it| wrapped(it, Ink::Strong, room, 3)).enumerate()
        {
            self.beside(x, top + (line as f64 + 0.5) * LINE, Anchor::Start, text, segment.tone);
        }
    }

    /// Draws each hint of a node as a bar, up to the arrow of its handoff.
    fn hints(&mut self, lane: &Replica, changes: &[(Instant, Change)]) {
        let x = self.x(Address::Node(lane.node));
        for (at, (instant, change)) in
            changes.iter().enumerate().filter(|it| it.1.1.node == lane.node)
        {
            let ChangeKind::Hint(owner) = change.kind else { continue };
            let is_handoff = |it: &Change| {
                it.node == owner && matches!(it.kind, ChangeKind::Stored(_, Cause::Handoff))
            };
            let (top, handoff) =
                (self.axis.y(*instant), changes[at..].iter().find(|it| is_handoff(&it.1)));
            let bottom = match handoff {
                Some((instant, _)) => self.axis.y(*instant),
                None if lane.hints.iter().any(|it| it.0 == owner) => Some(self.sheet.y),
                None => top,
            };
            let (top, Some(bottom)) = (top.unwrap_or(TOP), bottom) else { continue };
            self.sheet.column(x, [top, bottom], Ink::Accent, true);
            let words = text!("hint for {owner}", owner);
            let places =
                [1.0, 2.0, 0.0].map(|rows| (top + rows * PILL).min(self.sheet.y - PILL / 2.0));
            places
                .into_iter()
                .any(|y| self.sheet.pill(Point::new(x, y), &words, Ink::Accent, self.sheet.width));
            if handoff.is_some() {
                let ends = [x, self.x(Address::Node(owner))].map(|x| Point::new(x, bottom));
                self.sheet.arrow(ends, Ink::Accent, End::Arrived);
            }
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
            self.sheet.arrow(ends, if end == End::Lost { Ink::Bad } else { tone.into() }, end);
            if end == End::Lost {
                self.ask_why(story, ends[1].plus(ends[0].minus(ends[1]).unit(), 9.0), 24.0);
                if arrow.hint.is_some() {
                    self.beside(to, bottom, Anchor::Start, text!("hint lost"), Tone::Bad);
                }
            }
            if arrow.kind == MessageKind::Accepted {
                let away = if to < from { Anchor::Start } else { Anchor::End };
                self.beside(from, top, away, &arrow_name(arrow), Tone::Plain);
            }
            let is_long = |text: &str| (to - from).abs() > pill_width(text) + 34.0;
            if let Some((text, tone)) = value.filter(|(text, _)| end != End::Lost && is_long(text))
            {
                // Between two lanes, not on one.
                let share = 1.0 - self.gap() / 2.0 / (to - from).abs();
                let at = ends[0].toward(ends[1], share);
                self.pill(at.x, at.y, &text, tone);
            }
        }
    }

    /// The value that a message carries.
    fn carried(&self, story: &Story, arrow: &Arrow) -> Option<(String, Tone)> {
        let is_stale = story.is_stale();
        let (stamp, is_old) = match arrow.kind {
            // Such a round proposes the version that it has found, and not the client's.
            MessageKind::Accept if story.is_condition_false => return None,
            MessageKind::Write | MessageKind::Accept => {
                let tone = if story.is_outranked() { Tone::Warn } else { Tone::Good };
                return Some((self.item.written_by(story)?.short, tone));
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
        ChangeKind::Stored(_, Cause::Repair | Cause::AntiEntropy) => text!("repair"),
        ChangeKind::Stored(_, Cause::Handoff) => text!("handoff"),
        ChangeKind::Stored(_, Cause::Stream) => text!("copied"),
        ChangeKind::Stored(_, Cause::Expiry) => text!("expired"),
        ChangeKind::Stored(..) | ChangeKind::Hint(_) => return None,
    })
}

#[cfg(test)]
mod tests;
