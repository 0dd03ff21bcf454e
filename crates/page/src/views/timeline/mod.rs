//! The request timeline: a lane for each participant, time downwards, and an arrow for each message.

pub mod layout;

use super::Frame;
use super::trace::labels::brief;
use super::trace::messages::{LOST_AT, name_arrow, pen_of, refusal};
use crate::drawing::element::Element;
use crate::drawing::geometry::Point;
use crate::drawing::paths::translate;
use crate::drawing::picture::{
    Anchor, End, Ink, PILL, Picture, Shape, Sheet, around, band, width_of,
};
use crate::drawing::strokes::{Dash, Pen, Strokes};
use crate::ring::marks::{Mark, icon};
use crate::ring::scene::Scene;
use crate::session::PageSession;
use crate::story::{Arrow, Fate, QuorumState, Story, arrow_name, voter_name};
use crate::text;
use crate::text::counts::span;
use crate::text::number;
use layout::{Lane, Role, Scale, lanes};
use ringscope_engine::base::{Duration, VirtualTime};
use ringscope_engine::protocol::{Address, Answer};
use ringscope_engine::sim::Loss;

/// The height of the lanes' heads, and the width of the axis.
const HEAD: f64 = 44.0;
const AXIS: f64 = 50.0;
/// Space below the last event, for the response.
const BELOW: f64 = 28.0;
/// The diagram is as high as its room, within these limits.
const HEIGHT: [f64; 2] = [180.0, 690.0];
const LAPTOP: &str = "M-.75 -.7H.75V.3H-.75ZM-1 .7H1";

pub fn draw(session: &PageSession, frame: &Frame) -> Picture {
    let Some(story) = frame.scene.story.as_deref() else {
        let sentence = text!(
            "Messages between nodes appear here, with time running downwards. Put or get an item to start."
        );
        return Sheet::default().finish(text!("No request yet"), sentence);
    };
    let mut sheet = Sheet::new(frame.size, &[text!("Event"), text!("Time")]);
    sheet.y = sheet.height.clamp(HEIGHT[0], HEIGHT[1]);
    let scale = Scale::of(story, HEAD + 10.0, sheet.y - BELOW);
    let mut diagram =
        Diagram { scene: frame.scene, story, lanes: lanes(story), scale, sheet, times: Vec::new() };
    // A label gives way to those that are drawn before it.
    diagram.axis();
    diagram.lanes.clone().into_iter().for_each(|lane| diagram.lane(lane));
    diagram.cursor(session.cursor_us());
    diagram.answer();
    diagram.messages();
    diagram.quorum();
    diagram.votes();
    story.arrows.iter().for_each(|arrow| diagram.name(arrow));
    let sentence =
        text!("Time runs downwards. An arrow is a message, and a dot is a write to disk.");
    diagram.sheet.finish(story.title(), sentence)
}

struct Diagram<'a> {
    scene: &'a Scene,
    story: &'a Story,
    lanes: Vec<Lane>,
    scale: Scale,
    sheet: Sheet,
    /// The time of each row of facts, in ascending order.
    times: Vec<VirtualTime>,
}

impl Diagram<'_> {
    fn gap(&self) -> f64 {
        (self.sheet.width - AXIS) / self.lanes.len() as f64
    }

    fn at(&self, who: Address, time: VirtualTime) -> Point {
        let lane = self.lanes.iter().position(|lane| lane.who == who).unwrap_or(0);
        Point::new(AXIS + (lane as f64 + 0.5) * self.gap(), self.scale.at(time))
    }

    fn across(&self, y: f64) -> [Point; 2] {
        band(AXIS, self.sheet.width - 1.0, y, 0.0)
    }

    fn fact(&mut self, words: &str, at: VirtualTime) {
        let row = self.times.partition_point(|it| *it <= at);
        self.times.insert(row, at);
        self.sheet.facts.rows.insert(row, vec![words.into(), span(at.since(self.story.began))]);
    }

    /// The time since the request began, and the compressed period.
    fn axis(&mut self) {
        for us in self.scale.ticks(40.0) {
            let (y, label) = (self.scale.y(self.scale.first() + us), number(brief(us as u64)));
            self.sheet.add(Pen::GRID.line(&self.across(y)));
            self.sheet.text(Point::new(AXIS - 5.0, y), Anchor::End, &label, Ink::Plain, AXIS);
        }
        if let Some((from, to, us)) = self.scale.silence {
            let area = band(AXIS, self.sheet.width - 1.0, from.midpoint(to), to - from - 12.0);
            let label = text!("no events for {span}", span = span(Duration(us as u64)));
            self.sheet.add(Shape::Card { area, ink: Ink::Plain, is_solid: false });
            self.sheet.centred(AXIS.midpoint(area[1].x), from.midpoint(to), &label, Ink::Plain);
        }
    }

    fn lane(&mut self, lane: Lane) {
        let (x, gap) = (self.at(lane.who, self.story.began).x, self.gap());
        let pen = Pen { opacity: 0.35, ..Pen::new(Ink::Plain, 1.5) };
        self.sheet.add(pen.line(&[HEAD, self.sheet.y - 16.0].map(|y| Point::new(x, y))));
        let (head, names) = (Point::new(x, 13.0), role_names(self.scene, self.story, lane));
        let Address::Node(node) = lane.who else {
            self.sheet.add(Shape::Element(icon(LAPTOP, head, 11.0, "text")));
            // A long name has the room above the axis too.
            let x = x.min(x + (gap - width_of(&names[0], Ink::Plain)) / 2.0);
            self.sheet.text(Point::new(x, 34.0), Anchor::Middle, &names[0], Ink::Plain, AXIS + gap);
            return;
        };
        self.sheet.node_within(gap, head, (gap / 2.0).min(12.0), node, true);
        if let Some(name) = names.iter().find(|it| width_of(it, Ink::Plain) < gap) {
            self.sheet.centred(x, 34.0, name, Ink::Plain);
        }
    }

    /// The page moves the cursor in each frame, by [`layout::height_in`].
    fn cursor(&mut self, now_us: f64) {
        let [from, to] = self.across(0.0);
        let cursor = Element::area(&format!("M{to}L{from}m5 0l-6 -4v8z"), "accent")
            .stroke("accent", 1.2)
            .class("timeline-cursor")
            .set("data-knots", &self.scale.to_text())
            .set("transform", &translate(0.0, self.scale.y(now_us)));
        self.sheet.add(Shape::Element(cursor));
    }

    fn ends(&self, arrow: &Arrow) -> [Point; 2] {
        let (from, to) = (self.at(arrow.from, arrow.sent.at), self.at(arrow.to, arrow.arrives_at));
        let is_lost =
            matches!(arrow.fate, Fate::Lost { why: Loss::Split | Loss::Link | Loss::ByHand });
        [from, if is_lost { from.toward(to, LOST_AT) } else { to }]
    }

    /// The arrows, and a dot where a version became durable.
    fn messages(&mut self) {
        let (mut strokes, mut tooltips) = (Strokes::default(), Element::group("timeline-arrow"));
        for arrow in &self.story.arrows {
            let ([from, to], pen) = (self.ends(arrow), pen_of(arrow.kind));
            let end = match arrow.fate {
                Fate::UnderWay => End::UnderWay,
                Fate::Delivered if arrow.kind.is_reply() => End::Replied,
                Fate::Delivered => End::Arrived,
                Fate::Waiting => End::Waiting,
                Fate::Lost { .. } => End::Lost,
                Fate::Refused { heard_at } => {
                    strokes.line(&[to, self.at(arrow.from, heard_at)], refusal(1.0));
                    End::Lost
                }
            };
            let dash = if arrow.hint.is_some() { Dash::Dashed } else { pen.dash };
            strokes.arrow([from, to], Pen { dash, ..pen }, end);
            if end == End::Lost {
                self.ask_why(to, 24.0);
            }
            if !self.story.is_transaction() {
                self.sheet.take(to, 10.0, 10.0);
            }
            let (reach, words) =
                (Element::line(&format!("M{from}L{to}"), "text", 14.0), words(arrow));
            tooltips.children.push(reach.title(&words));
            self.fact(&words, arrow.sent.at);
        }
        for &(time, node) in &self.story.stored {
            let at = self.at(Address::Node(node), time);
            strokes.dot(at, 4.5, Pen::new(Ink::Strong, 0.0));
            self.sheet.take(at, 10.0, 10.0);
            self.explain(at, 12.0, text!("Written to disk on {node}", node), time);
        }
        strokes.shapes().for_each(|it| self.sheet.add(it));
        self.sheet.add(Shape::Element(tooltips.set("stroke-opacity", "0")));
    }

    fn explain(&mut self, at: Point, width: f64, words: String, time: VirtualTime) {
        self.fact(&words, time);
        self.sheet.spot(around(at, width, 16.0), words, None);
    }

    fn name(&mut self, arrow: &Arrow) {
        let Some(mut name) = self.story.label(arrow) else { return };
        if let Fate::Lost { .. } = arrow.fate {
            name = text!("{name}, lost", name);
        }
        let ends = self.ends(arrow);
        if self.story.is_transaction() {
            // Its arrows are nearly level, and those of one step leave together: the step is named once, below them.
            let at = Point::new(ends[0].x + 8.0, ends[0].y + 12.0);
            self.sheet.text(at, Anchor::Start, &name, Ink::Strong, self.sheet.width);
        } else {
            name_arrow(&mut self.sheet, ends, &name);
        }
    }

    /// Tries heights ever further from `y`, until a label has found its place.
    fn near(&mut self, y: f64, place: &mut dyn FnMut(&mut Sheet, f64) -> bool) {
        let inside = HEAD + PILL / 2.0..self.sheet.y - PILL / 2.0;
        for step in 0..50 {
            let y = y + f64::from(if step % 2 == 0 { step } else { -step }) * 1.5;
            if inside.contains(&y) && place(&mut self.sheet, y) {
                return;
            }
        }
    }

    fn pill(&mut self, at: Point, label: &str, ink: Ink) {
        self.near(at.y, &mut |sheet, y| sheet.pill(Point::new(at.x, y), label, ink, sheet.width));
    }

    fn answer(&mut self) {
        let Some((answer, took)) = &self.story.answer else { return };
        let (ink, sign) = match answer {
            _ if self.story.is_stale() => (Ink::Warn, text!("stale")),
            _ if self.story.verdict.is_anomaly() => (Ink::Warn, "!"),
            Answer::Failed(_) => (Ink::Bad, "✗"),
            Answer::ConditionFailed { .. } => (Ink::Warn, "≠"),
            _ => (Ink::Good, "✓"),
        };
        let at = self.at(self.lanes[0].who, self.story.began + *took);
        let label = format!("{sign} {}", span(*took));
        let x = at.x.max(AXIS + 2.0 + width_of(&label, ink) / 2.0);
        self.pill(Point::new(x, at.y + 16.0), &label, ink);
        self.ask_why(Point::new(x, at.y + 16.0), width_of(&label, ink) + 10.0);
    }

    fn ask_why(&mut self, at: Point, width: f64) {
        if self.scene.offers_why() && self.story.answer.is_some() {
            self.sheet.ask_why(around(at, width, 24.0), self.story.request);
        }
    }

    fn quorum(&mut self) {
        let (time, ink, label) = match self.story.standing {
            QuorumState::Open => return,
            QuorumState::Reached { at } => (at, Ink::Good, text!("quorum")),
            QuorumState::Missed { at, .. } => (at, Ink::Bad, text!("no quorum")),
        };
        let ends = self.across(self.scale.at(time));
        self.sheet.line(ends, ink, false);
        self.pill(ends[1], label, ink);
        self.fact(label, time);
    }

    /// The votes beside the coordinator's lane, at the times of their arrival.
    fn votes(&mut self) {
        let Some(coordinator) = self.story.coordinator else { return };
        let mut ballots = self.story.ballots.clone();
        ballots.sort_by_key(|it| it.at);
        for ballot in &ballots {
            let (Some(time), Some(mark)) = (ballot.at, Mark::of(ballot)) else { continue };
            let ink = mark.ink();
            let (lane, text) =
                (self.at(Address::Node(coordinator), time), text::name(ballot.replica));
            let (width, mut place) = (width_of(&text, Ink::Strong) + 21.0, None);
            self.near(lane.y, &mut |sheet, y| {
                let sides = [-1.0, 1.0].map(|it| Point::new(lane.x + it * (width / 2.0 + 7.0), y));
                place = sides.into_iter().find_map(|at| sheet.take(at, width, 18.0));
                place.is_some()
            });
            let words = format!("{}: {}", voter_name(ballot), mark.words());
            self.explain(place.unwrap_or(lane), width, words, time);
            let Some(middle) = place else { continue };
            let [sign, at] = [9.0, 17.0].map(|x| Point::new(middle.x - width / 2.0 + x, middle.y));
            self.sheet.add(Shape::Card { area: around(middle, width, 16.0), ink, is_solid: true });
            self.sheet.add(Shape::Element(mark.element(sign, 4.5)));
            self.sheet.add(Shape::Text { at, text, ink, anchor: Anchor::Start, has_halo: false });
        }
    }
}

/// The names for the role of a lane, from the longest to the shortest.
fn role_names(scene: &Scene, story: &Story, Lane { who, role }: Lane) -> Vec<String> {
    let [coordinator, short] = [text!("coordinator"), text!("coord.")].map(str::to_owned);
    vec![match role {
        Role::Client if story.is_transaction() => coordinator,
        _ if let Address::Client(client) = who => scene.client_name(client),
        Role::Entry => text!("router").into(),
        // Any replica may answer a read.
        Role::CoordinatorAndOwner(_) if story.has_log && !story.is_write() => {
            text!("replica").into()
        }
        Role::CoordinatorAndOwner(_) if story.has_log => text!("leader").into(),
        Role::Owner(_) if story.has_log => text!("follower").into(),
        Role::Fallback(owner) => text!("for {owner}", owner),
        Role::Coordinator => return vec![coordinator, short],
        Role::CoordinatorAndOwner(place) => {
            let both = text!("coordinator, replica {place}", place = place + 1);
            return vec![both, coordinator, short];
        }
        Role::Owner(place) => {
            let place = (place + 1).to_string();
            return vec![text!("replica {place}", place), text!("repl. {place}", place), place];
        }
        Role::Client | Role::Other => return Vec::new(),
    }]
}

fn words(arrow: &Arrow) -> String {
    let (name, from, to) = (arrow_name(arrow), arrow.from, arrow.to);
    let words = match arrow.hint {
        Some(owner) => text!("{name} for {owner} from {from} to {to}", name, owner, from, to),
        None => text!("{name} from {from} to {to}", name, from, to),
    };
    match arrow.fate {
        Fate::UnderWay | Fate::Delivered => words,
        Fate::Refused { .. } => words + ": " + text!("connection refused (node is down)"),
        Fate::Lost { why } => format!("{words}: {why}"),
        Fate::Waiting => words + ": " + text!("waiting (node is paused)"),
    }
}
