//! The diagram of messages: a line for each process, a dot for each event, and an arrow for each message.
//!
//! Each event has a time of its own, so that its place does not tell its clock. Time runs to the right, or
//! downwards where that has no room.

use super::Stamps;
use crate::practice::exercise::Shown;
use crate::practice::{Hotspot, Target, clock};
use ringscope_page::drawing::geometry::Point;
use ringscope_page::drawing::picture::{Anchor, Area, End, Ink, LINE, Sheet, around, width_of};
use ringscope_page::drawing::strokes::Pen;

/// The least distance between two times in a diagram that runs to the right, and that in the other one.
const ACROSS: f64 = 58.0;
const DOWN: f64 = 30.0;
/// The room for an event's name beside its line, as a share of the distance between two lines.
const CLEARANCE: f64 = 0.4;

struct Diagram<'a> {
    stamps: &'a Stamps,
    is_wide: bool,
    /// The beginning of the first process's line, and the way to the next process and to the next time.
    origin: Point,
    pitch: Point,
    step: Point,
}

pub(super) fn draw(stamps: &Stamps, sheet: &mut Sheet, shown: &Shown) -> Vec<Hotspot> {
    let diagram = Diagram::new(stamps, sheet);
    diagram.lines(sheet);
    for (at, sender) in
        stamps.events.iter().enumerate().filter_map(|(at, it)| Some((at, it.sender?)))
    {
        let ink =
            if shown.step.is_some() && at == shown.part / 2 { Ink::Accent } else { Ink::Strong };
        diagram.message(sheet, [sender, at], ink);
    }
    // Where long clocks have too little room, that of the current event comes first.
    let (current, others): (Vec<_>, Vec<_>) =
        (0..stamps.events.len()).partition(|at| *at == shown.part / 2);
    let event =
        |at| Hotspot { area: diagram.event(sheet, at, shown), target: Target::Part(2 * at) };
    current.into_iter().chain(others).map(event).collect()
}

/// Returns whether each arrow stays clear of the other events, and of their names.
pub(super) fn is_clear(stamps: &Stamps) -> bool {
    let lane = |time: usize| stamps.events[stamps.order[time]].process as f64;
    let is_clear = |(to, event): (usize, &usize)| {
        let sent = stamps.order.iter().position(|it| Some(*it) == stamps.events[*event].sender);
        sent.is_none_or(|from| {
            let slope = (lane(to) - lane(from)) / (to - from) as f64;
            let gap = |time: usize| lane(from) + slope * (time - from) as f64 - lane(time);
            (from + 1..to).all(|time| gap(time).abs() >= CLEARANCE)
        })
    };
    stamps.order.iter().enumerate().all(is_clear)
}

impl<'a> Diagram<'a> {
    fn new(stamps: &'a Stamps, sheet: &Sheet) -> Self {
        let (lanes, times) = (stamps.processes.len(), stamps.events.len());
        let names =
            stamps.processes.iter().map(|it| width_of(it, Ink::Strong)).fold(0.0, f64::max) + 8.0;
        let across = (sheet.width - names) / (times as f64 + 0.3);
        let [origin, pitch, step] = if across >= ACROSS {
            let pitch = sheet.share(lanes, 0.0, [80.0, 116.0]);
            [(names, pitch / 2.0), (0.0, pitch), (across, 0.0)]
        } else {
            let pitch = sheet.width / (lanes + 1) as f64;
            [(pitch, 22.0), (pitch, 0.0), (0.0, sheet.share(times + 1, 22.0, [DOWN, 44.0]))]
        }
        .map(|(x, y)| Point::new(x, y));
        Self { stamps, is_wide: across >= ACROSS, origin, pitch, step }
    }

    fn point(&self, lane: usize, time: f64) -> Point {
        self.origin.plus(self.pitch, lane as f64).plus(self.step, time + 0.55)
    }

    fn time(&self, event: usize) -> usize {
        self.stamps.order.iter().position(|it| *it == event).unwrap_or_default()
    }

    fn lane(&self, event: usize) -> usize {
        self.stamps.events[event].process
    }

    fn dot(&self, event: usize) -> Point {
        self.point(self.lane(event), self.time(event) as f64)
    }

    fn lines(&self, sheet: &mut Sheet) {
        for (lane, name) in self.stamps.processes.iter().enumerate() {
            let [from, to] =
                [-0.55, self.stamps.events.len() as f64 - 0.25].map(|it| self.point(lane, it));
            sheet.arrow([from, to], Ink::Plain, End::Arrived);
            match self.is_wide {
                true => {
                    sheet.text(Point::new(0.0, from.y), Anchor::Start, name, Ink::Strong, from.x)
                }
                false => sheet.centred(from.x, 10.0, name, Ink::Strong),
            };
            sheet.y = to.y + self.pitch.y / 2.0 + 2.0;
        }
    }

    /// Where a message crosses the line of a third process, it bends around an event of that process.
    fn message(&self, sheet: &mut Sheet, [from, to]: [usize; 2], ink: Ink) {
        let (first, lanes) = (self.lane(from), self.lane(from).abs_diff(self.lane(to)));
        let crossing = |passed: usize| {
            let lane = if self.lane(to) > first { first + passed } else { first - passed };
            let time = self.time(from) as f64
                + ((self.time(to) - self.time(from)) * passed) as f64 / lanes as f64;
            let nearest = time.round();
            let is_hit = self.lane(self.stamps.order[nearest as usize]) == lane;
            self.point(lane, if is_hit { nearest - 0.5 } else { time })
        };
        let way = Vec::from_iter([self.dot(from)].into_iter().chain((1..lanes).map(crossing)));
        let last = way[lanes - 1];
        sheet.add(Pen::new(ink, 1.6).line(&way));
        sheet.arrow(
            [last, self.dot(to).plus(self.dot(to).minus(last).unit(), -7.0)],
            ink,
            End::Arrived,
        );
    }

    /// Draws an event, with its texts on the side that its message leaves free. Returns its area.
    fn event(&self, sheet: &mut Sheet, at: usize, shown: &Shown) -> Area {
        let (events, current, dot) = (&self.stamps.events, shown.part / 2, self.dot(at));
        let (event, ink) = (&events[at], if at == current { Ink::Accent } else { Ink::Strong });
        sheet.dot(dot, ink, at == current);
        let stamp = match shown.step {
            Some(step) if at == current && step.part % 2 == 0 => Some(event.lamport.to_string()),
            Some(_) if self.time(at) <= self.time(current) => {
                Some(format!("{} {}", event.lamport, clock::written(&event.vector)))
            }
            _ => None,
        };
        let partner = event.sender.or_else(|| events.iter().position(|it| it.sender == Some(at)));
        let is_free_before = partner.map_or(event.process == 0, |it| self.lane(it) > event.process);
        let side = if is_free_before { -1.0 } else { 1.0 };
        let texts = [(event.name.clone(), Ink::Plain)].into_iter().chain(stamp.map(|it| (it, ink)));
        for ((text, ink), row) in texts.zip([0.0, LINE]) {
            let (x, y, anchor) = match self.is_wide {
                true => (0.0, side * (16.0 + row), Anchor::Middle),
                false => (
                    side * 10.0,
                    row - LINE / 2.0,
                    if is_free_before { Anchor::End } else { Anchor::Start },
                ),
            };
            let (places, room) = (
                [0.0, side * LINE].map(|more| Point::new(dot.x + x, dot.y + y + more)),
                sheet.width,
            );
            places.into_iter().any(|it| sheet.text(it, anchor, &text, ink, room));
        }
        around(dot, 40.0, DOWN)
    }
}
