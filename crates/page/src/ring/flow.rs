//! The requests of traffic as dots that flow from the clients to the nodes.
//!
//! In real time, a message is on its way for a fraction of a frame. So a dot stands for an operation that
//! has just reached its node, and travels for a second afterwards.

use std::collections::VecDeque;

use super::layout::Layout;
use crate::drawing::geometry::Point;
use crate::session::{Journal, PageSession};
use ringscope_engine::base::{ClientId, Duration, EventSeq, NodeId, VirtualTime, WorkloadId};
use ringscope_engine::protocol::{Address, WorkOrigin};
use ringscope_engine::sim::{Event, EventKind};

const TRAVEL: Duration = Duration::from_ms(1_000);
/// The dots for one operation and one pixel of the ring's radius. Their number grows with the square root
/// of the operations, which keeps a storm cheap to draw.
const DENSITY: f64 = 0.017;
/// How far a dot can be beside its path, in pixels.
const SPREAD: f64 = 7.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Dot {
    pub at: Point,
    /// The unit vector of its direction.
    pub along: Point,
    pub is_retry: bool,
}

/// A message that has reached the queue of a node.
struct Arrival {
    event: EventSeq,
    at: VirtualTime,
    node: NodeId,
    is_retry: bool,
}

/// The arrivals whose dots may still travel.
#[derive(Default)]
struct Travelling(VecDeque<Arrival>);

impl Journal for Travelling {
    fn add(&mut self, &Event { seq, at, ref kind, .. }: &Event) {
        if let EventKind::Queued { node, cost, .. }
        | EventKind::Unserved { node, cost: Some(cost), .. } = kind
        {
            while self.0.pop_front_if(|it| at.since(it.at) > TRAVEL).is_some() {}
            let is_retry = cost.origin == WorkOrigin::Retry;
            self.0.push_back(Arrival { event: seq, at, node: *node, is_retry });
        }
    }
}

/// Returns the dots of this frame. `has_stations`: each stands at one of three points of its path.
pub fn dots(session: &PageSession, layout: &Layout, has_stations: bool) -> Vec<Dot> {
    if !session.pace.follows_traffic() {
        return Vec::new();
    }
    let (now, clients) = (session.world().now(), ClientId::of_workload(WorkloadId(0), 0));
    let Travelling(arrivals) = &*session.journal();
    let under_way = arrivals.range(arrivals.partition_point(|it| now.since(it.at) > TRAVEL)..);
    let shown = DENSITY * layout.band.0 / (under_way.len() as f64).sqrt();
    let dot = |it: &Arrival| {
        let path = layout.path(Address::Client(clients), Address::Node(it.node))?;
        let share = ((session.cursor_us() - it.at.0 as f64) / TRAVEL.0 as f64).clamp(0.0, 1.0);
        let share = if has_stations { ((share * 3.0).floor().min(2.0) + 0.5) / 3.0 } else { share };
        let (along, aside) = (path.direction(share), 2.0 * lot(it) / shown.min(1.0) - 1.0);
        let at = path.at(share).plus(Point::new(along.y, -along.x), SPREAD * aside * share.sqrt());
        Some(Dot { at, along, is_retry: it.is_retry })
    };
    under_way.filter(|it| lot(it) < shown).filter_map(dot).collect()
}

/// Returns a number from 0 to 1 that is the same in each frame, by Fibonacci hashing.
fn lot(arrival: &Arrival) -> f64 {
    f64::from((arrival.event.0 as u32).wrapping_mul(0x9E37_79B9)) / f64::from(u32::MAX)
}
