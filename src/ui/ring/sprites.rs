//! Messages as painted in one frame: position, shape and colour.

use super::shapes::Shape;
use crate::base::{MessageId, RequestId};
use crate::protocol::{Address, MessageKind};
use ringscope_page::drawing::clients::Clients;
use ringscope_page::drawing::geometry::{FlightPath, Point, Stop};
use ringscope_page::drawing::palette::{self, COLOURS};
use ringscope_page::drawing::seats::Seats;
use ringscope_page::ring::messages::is_clean_up;
use ringscope_page::session::motion::Motion;
use ringscope_page::text;
use ringscope_page::text::protocol::message_name;

/// The number of the client's colour, after those of the nodes.
const CLIENT: u8 = COLOURS as u8;

/// Half the size of a message in scene units, and its minimum in CSS pixels. Messages of the
/// request in focus are strong.
const STRONG: (f64, f64) = (13.0, 5.5);
const FAINT: (f64, f64) = (8.0, 3.2);
/// Number of messages above which they are drawn smaller, so that the ring stays visible.
const CROWD: f64 = 120.0;
/// Length of the tail behind a message, as a share of its path.
const TAIL: f64 = 0.12;

/// State of a frame other than its messages.
#[derive(Clone, Copy)]
pub struct Look {
    /// Virtual time, in microseconds.
    pub now_us: f64,
    pub seats: Seats,
    pub clients: Clients,
    /// The request in focus. Its messages are larger and opaque.
    pub highlighted: Option<RequestId>,
    /// The selected message.
    pub selected: Option<MessageId>,
}

/// The paths between nodes, each computed when it is first needed.
#[derive(Default)]
pub(super) struct Paths(Vec<Option<FlightPath>>);

impl Paths {
    fn between(&mut self, from: Stop, to: Stop, count: usize) -> FlightPath {
        let compute = || FlightPath::between(from, to, count);
        let (Stop::Node(from), Stop::Node(to)) = (from, to) else { return compute() };
        if self.0.len() != count * count {
            self.0 = vec![None; count * count];
        }
        *self.0[from * count + to].get_or_insert_with(compute)
    }
}

/// A message as painted.
#[derive(Clone, Copy)]
pub(super) struct Sprite {
    pub message: MessageId,
    pub path: FlightPath,
    /// The share of its path that it has covered.
    pub share: f64,
    pub at: Point,
    /// The start of its tail.
    pub tail: Point,
    pub shape: Shape,
    pub kind: MessageKind,
    /// Whether it is lost. A cross marks the point where it was lost.
    pub is_lost: bool,
    /// Whether it is a response, drawn as an outline.
    pub is_reply: bool,
    pub is_strong: bool,
    pub is_selected: bool,
    pub colour: u8,
}

impl Sprite {
    /// Returns none if the sender or the receiver has left the ring. With `is_still`, for reduced
    /// motion, the message stands at one of three points on its path.
    pub fn of(motion: &Motion, look: &Look, paths: &mut Paths, is_still: bool) -> Option<Self> {
        let flight = &motion.flight;
        let (mut t, is_lost) = motion.at(look.now_us);
        if is_still && !is_lost {
            t = ((t * 3.0).floor().min(2.0) + 0.5) / 3.0;
        }
        let stop = |address| match address {
            Address::Client(client) => Some(look.clients.stop(client)),
            Address::Node(node) => look.seats.seat(node).map(Stop::Node),
        };
        let ends = (stop(flight.from)?, stop(flight.to)?);
        let path = paths.between(ends.0, ends.1, look.seats.count());
        Some(Self {
            message: flight.message,
            path,
            share: t,
            at: path.at(t),
            tail: path.at((t - TAIL).max(0.0)),
            shape: if is_lost { Shape::Cross } else { Shape::of(flight) },
            kind: flight.kind,
            is_lost,
            is_reply: flight.kind.is_reply(),
            is_strong: flight.request.is_some() && look.highlighted == flight.request,
            is_selected: look.selected == Some(flight.message),
            colour: match flight.from {
                Address::Client(_) => CLIENT,
                Address::Node(node) => palette::colour(node) as u8,
            },
        })
    }

    /// The group of messages that it is painted with. Those of the request in focus come last, on
    /// top of the others.
    pub fn group(&self) -> (bool, u8) {
        (self.is_strong, self.colour)
    }

    /// Half the size of a message, in scene units. `count` is the number of messages, and `pixel`
    /// the size of a CSS pixel in scene units.
    pub fn size(is_strong: bool, count: usize, pixel: f64) -> f64 {
        let (units, pixels) = if is_strong { STRONG } else { FAINT };
        let size = units.max(pixels * pixel);
        match is_strong {
            true => size,
            false => size * (CROWD / count as f64).sqrt().clamp(0.5, 1.0),
        }
    }

    /// Whether the shape can be filled.
    pub fn is_solid(&self) -> bool {
        !matches!(self.shape, Shape::Cross | Shape::Dot)
    }

    /// Whether the message has a label.
    pub fn has_word(&self) -> bool {
        self.is_lost || self.shape.has_word()
    }

    /// The label of an unusual message.
    pub fn word(&self) -> Option<String> {
        self.has_word().then(|| match (self.is_lost, self.shape, self.kind) {
            (true, ..) => text!("lost").to_owned(),
            (_, Shape::Envelope, MessageKind::Write | MessageKind::Repair) => {
                text!("hint").to_owned()
            }
            (_, _, kind) if is_clean_up(kind) => text!("old copies").to_owned(),
            (_, _, kind) => message_name(kind).to_owned(),
        })
    }
}
