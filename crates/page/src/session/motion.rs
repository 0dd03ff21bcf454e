//! Positions of messages on their way.
//!
//! Most messages move evenly from their send time to their arrival. The exceptions are:
//!
//! ```text
//!   lost          ────────✗             ends half way, since the real place is unknown
//!   dropped       ────✗                 ends at its position when it was dropped
//!   delayed       ────╶╶╶╶╶╶╶╶╶╶╶╶▶     continues from its position, more slowly
//!   duplicated    ────┬─────▶           the copy starts at the original's position
//!                     └────────▶
//! ```

use ringscope_engine::base::{EventSeq, MessageId, VirtualTime};
use ringscope_engine::sim::{Event, EventKind, Flight, Loss};
use ringscope_engine::travel::Events;

/// The share of its path at which a message lost by the network ends.
const LOST_AT: f64 = 0.55;

/// A message on its way.
#[derive(Clone, Copy, PartialEq)]
pub struct Motion {
    pub flight: Flight,
    /// The time at which the message was at `share` of its path. From there it moves evenly.
    since: VirtualTime,
    share: f64,
    /// The share of its path at which the message is lost.
    ends: Option<f64>,
}

impl Motion {
    /// The motion of a message that moves evenly.
    pub fn straight(flight: Flight) -> Self {
        Self { flight, since: flight.sent_at, share: 0.0, ends: None }
    }

    /// Returns the share of the path covered at a time in microseconds, and whether the message was
    /// lost there.
    pub fn at(&self, now_us: f64) -> (f64, bool) {
        let (since, arrives) = (self.since.0 as f64, self.flight.arrives_at.0 as f64);
        let progress = ((now_us - since) / (arrives - since).max(1.0)).clamp(0.0, 1.0);
        let share = self.share + (1.0 - self.share) * progress;
        match self.ends {
            Some(ends) if share >= ends => (ends, true),
            _ => (share, false),
        }
    }

    /// Whether it got another arrival time on its way.
    pub(crate) fn is_rescheduled(&self) -> bool {
        self.since > self.flight.sent_at
    }

    /// Continues from the current position with another arrival time.
    fn rescheduled(self, at: VirtualTime, arrives_at: VirtualTime) -> Self {
        let (share, _) = self.at(at.0 as f64);
        Self { flight: Flight { arrives_at, ..self.flight }, since: at, share, ends: None }
    }
}

/// Messages that do not move evenly, because they were lost, dropped, delayed or duplicated.
#[derive(Default)]
pub struct AlteredMessages(Vec<Motion>);

impl AlteredMessages {
    /// Processes an event. `sent` finds the departure of a message, or of the notice that its
    /// connection was refused.
    pub fn tell(&mut self, event: &Event, sent: impl Fn(MessageId) -> Option<Flight>) {
        let now = event.at;
        match event.kind {
            EventKind::Lost { message, request, kind, from, to, until, why } => {
                let by_hand = matches!(why, Loss::ByHand | Loss::NoWord) && until > now;
                let mut lost = match self.take(message).filter(|_| by_hand) {
                    None if by_hand => sent(message).map(Motion::straight),
                    motion => motion,
                };
                if let Some(motion) = &mut lost {
                    motion.ends = Some(motion.at(now.0 as f64).0);
                }
                self.0.push(lost.unwrap_or_else(|| {
                    let (sent_at, arrives_at, refusal, hint) = (now, until, false, None);
                    let flight = Flight {
                        message,
                        request,
                        kind,
                        from,
                        to,
                        sent_at,
                        arrives_at,
                        refusal,
                        hint,
                    };
                    Motion { ends: Some(LOST_AT), ..Motion::straight(flight) }
                }));
            }
            EventKind::Delayed { message, arrives_at, .. } => {
                let before = self.take(message).or_else(|| sent(message).map(Motion::straight));
                self.0.extend(before.map(|motion| motion.rescheduled(now, arrives_at)));
            }
            EventKind::Duplicated { message, copy, arrives_at, .. } => {
                let altered = self.find(message).copied();
                let original = altered.or_else(|| sent(message).map(Motion::straight));
                // Copies made by the network leave together with the original, and move evenly.
                if let Some(motion) = original.filter(|motion| motion.flight.sent_at < now) {
                    let mut motion = motion.rescheduled(now, arrives_at);
                    motion.flight.message = copy;
                    self.0.push(motion);
                }
            }
            _ => {}
        }
    }

    fn find(&self, message: MessageId) -> Option<&Motion> {
        self.0.iter().find(|motion| motion.flight.message == message)
    }

    fn take(&mut self, message: MessageId) -> Option<Motion> {
        let at = self.0.iter().position(|motion| motion.flight.message == message)?;
        Some(self.0.swap_remove(at))
    }

    /// Returns the motion of a message in flight.
    pub fn motion(&self, flight: Flight) -> Motion {
        match self.find(flight.message) {
            Some(altered) if altered.flight.arrives_at == flight.arrives_at => {
                Motion { flight, ..*altered }
            }
            _ => Motion::straight(flight),
        }
    }

    /// Lost messages, until the time when they would have arrived.
    pub fn lost(&self) -> impl Iterator<Item = Motion> {
        self.0.iter().filter(|motion| motion.ends.is_some()).copied()
    }

    /// Removes messages whose arrival time has passed.
    pub fn forget(&mut self, now: VirtualTime) {
        self.0.retain(|motion| motion.flight.arrives_at >= now);
    }
}

/// Finds the departure of a message, or of the notice that its connection was refused. Searches
/// backwards from event `end`.
pub fn departure(events: &Events, end: EventSeq, id: MessageId) -> Option<Flight> {
    let (hint, refusal) = (None, false);
    let earlier = events.iter().rev().skip_while(|event| event.seq >= end);
    earlier.into_iter().find_map(|event| match event.kind {
        EventKind::Sent { message, request, kind, from, to, arrives_at }
        | EventKind::Duplicated { copy: message, request, kind, from, to, arrives_at, .. }
            if message == id =>
        {
            let sent_at = event.at;
            Some(Flight { message, request, kind, from, to, sent_at, arrives_at, refusal, hint })
        }
        EventKind::Refused { message, request, kind, from, to, heard_at } if message == id => {
            let (sent_at, arrives_at, refusal) = (event.at, heard_at, true);
            let (from, to) = (to, from);
            Some(Flight { message, request, kind, from, to, sent_at, arrives_at, refusal, hint })
        }
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use ringscope_engine::base::NodeId;
    use ringscope_engine::protocol::{Address, MessageKind};

    const M: MessageId = MessageId(7);

    fn sent() -> Flight {
        let (from, to) = (Address::Node(NodeId(0)), Address::Node(NodeId(1)));
        let (sent_at, arrives_at) = (VirtualTime(100), VirtualTime(300));
        let (request, kind, refusal, hint) = (None, MessageKind::Write, false, None);
        Flight { message: M, request, kind, from, to, sent_at, arrives_at, refusal, hint }
    }

    fn after(at: u64, kind: EventKind) -> AlteredMessages {
        let mut strays = AlteredMessages::default();
        let event = Event::new(ringscope_engine::base::EventSeq(0), VirtualTime(at), kind);
        strays.tell(&event, |message| (message == M).then(sent));
        strays
    }

    fn lost(at: u64, why: Loss) -> Motion {
        let Flight { message, request, kind, from, to, arrives_at: until, .. } = sent();
        let strays = after(at, EventKind::Lost { message, request, kind, from, to, until, why });
        strays.lost().next().expect("it is lost")
    }

    #[test]
    fn a_delayed_message_continues_from_its_position() {
        let Flight { message, request, kind, from, to, .. } = sent();
        let arrives_at = VirtualTime(700);
        let strays =
            after(200, EventKind::Delayed { message, request, kind, from, to, arrives_at });
        let motion = strays.motion(Flight { arrives_at, ..sent() });
        assert_eq!([200.0, 450.0, 700.0].map(|now| motion.at(now).0), [0.5, 0.75, 1.0]);
    }

    #[test]
    fn a_copy_starts_at_the_position_of_its_original() {
        let Flight { message, request, kind, from, to, .. } = sent();
        let (copy, arrives_at) = (MessageId(9), VirtualTime(600));
        let kind = EventKind::Duplicated { message, copy, request, kind, from, to, arrives_at };
        let strays = after(200, kind);
        let motion = strays.motion(Flight { message: copy, arrives_at, ..sent() });
        assert_eq!([200.0, 400.0, 600.0].map(|now| motion.at(now).0), [0.5, 0.75, 1.0]);
        assert!(strays.motion(sent()) == Motion::straight(sent()));
    }

    #[test]
    fn a_dropped_message_ends_at_its_position_and_a_lost_one_half_way() {
        let dropped = lost(150, Loss::ByHand);
        assert_eq!([150.0, 290.0].map(|now| dropped.at(now)), [(0.25, true); 2]);
        let lost = lost(100, Loss::Link);
        assert_eq!([200.0, 290.0].map(|now| lost.at(now)), [(0.5, false), (LOST_AT, true)]);
    }
}
