//! The messages of one frame: their positions, shapes, colours and labels.
//!
//! A message's position depends only on its send time, its arrival time and the current time, so late or
//! dropped frames do not matter. While time stands still, a message with a label steps aside to the
//! nearest free place.

use super::cargo::Cargo;
use super::layout::Layout;
use super::shapes::Shape;
use crate::drawing::clients::Clients;
use crate::drawing::geometry::{FlightPath, Point, Rect};
use crate::drawing::labels::{Placer, Weight, text_width};
use crate::drawing::picture::Ink;
use crate::drawing::seats::Seats;
use crate::session::PageSession;
use crate::session::motion::Motion;
use crate::session::selection::Selection;
use crate::story::Tone;
use crate::text;
use crate::text::protocol::message_name;
use ringscope_engine::base::{MessageId, RequestId};
use ringscope_engine::protocol::MessageKind;

/// Number of messages above which those outside the focus are smaller, and have no labels.
const CROWD: usize = 120;
/// Number of labels for the messages in focus, and for the others.
const MOST_IN_FOCUS: usize = 24;
const MOST_OTHERS: usize = 5;
/// Length of the tail behind a message, as a share of its path.
const TAIL: f64 = 0.12;
/// The height of a label, and the size of its text.
pub const PILL: f64 = 21.0;
pub const LABEL_FONT: f64 = 13.0;
/// The room of the cross before the label of a lost message, and half the size of that cross.
const CROSS_ROOM: f64 = 16.0;
pub const CROSS: f64 = 7.0;
/// The width of a trail at its message.
const TRAIL: f64 = 5.0;
pub const TRAIL_OPACITY: f64 = 0.55;

/// State of a frame other than its messages.
#[derive(Clone, Copy)]
pub struct Look {
    /// Virtual time, in microseconds.
    pub now_us: f64,
    pub seats: Seats,
    pub clients: Clients,
    /// The request in focus. Its messages are larger and opaque.
    pub highlighted: Option<RequestId>,
    pub selected: Option<MessageId>,
}

impl Look {
    pub fn of(session: &PageSession, layout: &Layout) -> Self {
        Self {
            now_us: session.cursor_us(),
            seats: layout.seats,
            clients: layout.clients,
            highlighted: session.story().map(|story| story.request),
            selected: session.selected().and_then(Selection::message),
        }
    }
}

#[derive(Clone)]
pub struct Sprite {
    pub message: MessageId,
    pub path: FlightPath,
    /// The share of its path that it has covered.
    pub share: f64,
    /// That of its label. A shape alone needs no size.
    pub rect: Rect,
    pub shape: Shape,
    pub kind: MessageKind,
    pub label: Option<String>,
    /// That of its value, if it has one.
    pub ink: Ink,
    /// Whether it is lost. A cross marks the point where it was lost.
    pub is_lost: bool,
    /// Whether a move of a game has delayed it.
    pub is_delayed: bool,
    pub is_strong: bool,
    pub is_selected: bool,
}

/// The state that lasts from frame to frame.
#[derive(Default)]
pub struct Traffic {
    pub cargo: Vec<(MessageId, Cargo)>,
    /// In a game, all messages are drawn like those in focus.
    pub is_game: bool,
    pub is_moving: bool,
    /// For reduced motion: a message stands at one of three points of its path.
    pub has_stations: bool,
}

impl Traffic {
    /// Messages from or to a node that has left are left out.
    pub fn sprites(
        &self,
        messages: &mut dyn Iterator<Item = Motion>,
        look: &Look,
        layout: &Layout,
    ) -> Vec<Sprite> {
        let mut sprites: Vec<Sprite> =
            messages.filter_map(|motion| self.sprite(&motion, look, layout)).collect();
        let mut taken = (!self.is_moving || self.has_stations).then(|| layout.taken.clone());
        let mut moving: Vec<Rect> = Vec::new();
        let mut label = |sprite: &mut Sprite| {
            let (plain, cargo) = (sprite.clone(), self.cargo_of(sprite));
            let Some(taken) = &mut taken else {
                // A moving label cannot step aside, so it is only a shape while it passes another.
                let labelled = plain.labelled(cargo);
                if !moving.iter().any(|it| it.overlaps(labelled.rect)) {
                    moving.push(labelled.rect);
                    *sprite = labelled;
                }
                return;
            };
            // Without room for its value it shows its kind, or else only its shape.
            let shape = Sprite { rect: plain.rect.grown(plain.size(1)), ..plain.clone() };
            let kind = Sprite { is_delayed: false, ..plain.clone() }.labelled(None);
            let forms = [plain.clone().labelled(cargo), kind, shape];
            *sprite =
                forms.into_iter().find_map(|it| it.aside(taken, layout.room)).unwrap_or(plain);
        };
        sprites.iter_mut().filter(|it| it.is_strong).take(MOST_IN_FOCUS).for_each(&mut label);
        // Of the others, those with a cargo get a label, and the first of each unusual kind.
        let (mut named, is_calm) = (Vec::new(), sprites.len() <= CROWD);
        for it in sprites.iter_mut().filter(|it| is_calm && !it.is_strong) {
            let is_new =
                (it.is_lost || it.shape.has_word()) && !named.contains(&(it.shape, it.kind));
            if named.len() < MOST_OTHERS && (is_new || self.cargo_of(it).is_some()) {
                named.push((it.shape, it.kind));
                label(it);
            }
        }
        sprites
    }

    fn cargo_of(&self, sprite: &Sprite) -> Option<&Cargo> {
        self.cargo.iter().find(|(message, _)| *message == sprite.message).map(|(_, cargo)| cargo)
    }

    fn sprite(&self, motion: &Motion, look: &Look, layout: &Layout) -> Option<Sprite> {
        let flight = &motion.flight;
        let (mut share, is_lost) = motion.at(look.now_us);
        if self.has_stations && !is_lost {
            share = ((share * 3.0).floor().min(2.0) + 0.5) / 3.0;
        }
        let path = layout.path(flight.from, flight.to)?;
        let shape = if is_lost { Shape::Cross } else { Shape::of(flight) };
        Some(Sprite {
            message: flight.message,
            path,
            share,
            rect: Rect::at(path.at(share)),
            shape,
            kind: flight.kind,
            label: None,
            ink: if shape == Shape::Cross { Ink::Bad } else { Ink::Strong },
            is_lost,
            is_delayed: self.is_game && motion.is_rescheduled(),
            is_strong: self.is_game
                || flight.request.is_some() && look.highlighted == flight.request,
            is_selected: look.selected == Some(flight.message),
        })
    }
}

impl Sprite {
    /// Half the size of its shape, among `count` messages.
    pub fn size(&self, count: usize) -> f64 {
        if self.is_strong {
            6.0
        } else {
            3.8 * (CROWD as f64 / count as f64).sqrt().clamp(0.5, 1.0)
        }
    }

    /// The start of its tail.
    pub fn tail(&self) -> Point {
        self.path.at((self.share - TAIL).max(0.0))
    }

    /// The two edges of the trail behind it, which meet at its sender.
    pub fn trail(&self) -> [FlightPath; 2] {
        let (passed, along) = (self.path.until(self.share), self.path.direction(self.share));
        let across = Point::new(along.y, -along.x);
        [TRAIL / 2.0, -TRAIL / 2.0].map(|side| FlightPath {
            control: passed.control.plus(across, side / 3.0),
            end: passed.end.plus(across, side),
            ..passed
        })
    }

    /// Whether its way and its trail are drawn.
    pub fn has_trail(&self) -> bool {
        self.is_strong || self.label.is_some()
    }

    /// Whether its shape is drawn as an outline, as that of a response is.
    pub fn is_hollow(&self) -> bool {
        self.kind.is_reply() || self.shape == Shape::Cross
    }

    /// The centre of the cross in its label, if it is lost or refused.
    pub fn cross(&self) -> Option<Point> {
        let [from, _] = self.rect.corners();
        (self.shape == Shape::Cross).then(|| Point::new(from.x + PILL / 2.0, self.rect.centre.y))
    }

    /// The centre of the text in its label.
    pub fn text_centre(&self) -> Point {
        self.rect.centre.plus(Point::new(CROSS_ROOM / 2.0, 0.0), self.cross().map_or(0.0, |_| 1.0))
    }

    /// The shares of its path between which its label travels, clear of the sender and the receiver.
    pub fn stretch(&self) -> [f64; 2] {
        let FlightPath { start, control, end } = self.path;
        let length = start.distance_to(control) + control.distance_to(end);
        let [first, last] = [start, end].map(|centre| {
            let edge = Rect { centre, ..self.rect }.edge(control);
            ((edge.distance_to(centre) + 3.0) / length).min(0.4)
        });
        [first, 1.0 - last]
    }

    fn labelled(mut self, cargo: Option<&Cargo>) -> Self {
        let word = match (self.shape, self.kind) {
            _ if self.is_lost => text!("lost"),
            (Shape::Cross, _) => text!("refused"),
            (Shape::Envelope, MessageKind::Write | MessageKind::Repair) => text!("hint"),
            (_, MessageKind::StraysOffer | MessageKind::StraysAnswer) => text!("old copies"),
            (_, kind) => message_name(kind),
        };
        let (label, ink) = match cargo {
            _ if self.shape == Shape::Cross => (word.to_owned(), Ink::Bad),
            None => (word.to_owned(), Ink::Plain),
            Some(Cargo::Items(names)) => (names.clone(), Ink::Strong),
            Some(Cargo::Value(value, tone)) => (
                if self.shape.has_word() { format!("{word} {value}") } else { value.clone() },
                if *tone == Tone::Plain { Ink::Strong } else { (*tone).into() },
            ),
        };
        let (label, ink) = match self.is_delayed {
            true => (text!("{label}, delayed", label), Ink::Accent),
            false => (label, ink),
        };
        let margins = if self.shape == Shape::Cross { CROSS_ROOM + 8.0 } else { 16.0 };
        self.rect.size =
            [(text_width(&label, LABEL_FONT, Weight::Bold) + margins).max(PILL + 4.0), PILL];
        let [first, last] = self.stretch();
        self.share = first + (last - first) * self.share;
        self.rect.centre = self.path.at(self.share);
        Self { label: Some(label), ink, ..self }
    }

    /// Moves to the nearest free place: on its path, or else beside it.
    fn aside(self, taken: &mut Placer, room: Rect) -> Option<Self> {
        // 0, 1, -1, 2, -2, …
        let swing =
            |step: u8| f64::from(step / 2) * if step.is_multiple_of(2) { 1.0 } else { -1.0 };
        for aside in (1..if self.is_strong { 50 } else { 6 }).map(swing) {
            let shares = (1..50).map(|step| self.share + swing(step) * 0.04);
            for share in shares.filter(|it| (0.0..=1.0).contains(it)) {
                let along = self.path.direction(share);
                let centre = self.path.at(share).plus(Point::new(along.y, -along.x), 7.0 * aside);
                let rect = Rect { centre, ..self.rect }.within(room);
                if taken.claim(rect.grown(1.0)) {
                    return Some(Self { share, rect, ..self });
                }
            }
        }
        None
    }
}
