//! The date: what clocks show, and what items, backups and streams are dated by.
//!
//! ```text
//!   virtual time   ├──── messages, timeouts, timers ────────────▶
//!   date           ├──── clocks, expiry, retention, stamps ─────▶   equal, unless the date is set
//! ```
//!
//! A server that responds as fast as possible simulates a timeout of one second within
//! microseconds, so its virtual time runs far ahead of its users' clocks. Therefore it sets the
//! date again and again, and in between the date stands still. Versions keep their order all the
//! same: the virtual time that passes meanwhile goes into the part of a stamp below one
//! microsecond.
//!
//! Must not depend on: the computer's clock. The endpoint reads it and sets the date.

use serde::{Deserialize, Serialize};

use crate::base::{Date, Duration, VirtualTime};
use crate::causality::HybridTime;

/// While the date stands still, it advances by 1 µs in 2^20 µs of virtual time, about a second.
const STANDING: u32 = 20;

/// Converts virtual time to the date, starting at the last command that set the date. The date
/// never goes back.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Calendar {
    since: VirtualTime,
    date: Date,
    /// Whether the date stands still until it is set again.
    stands: bool,
    /// Two earlier times with their dates, the later one first.
    before: [(VirtualTime, Date); 2],
}

impl Calendar {
    /// Returns the reading of a correct clock.
    #[inline]
    pub fn time(&self, now: VirtualTime) -> HybridTime {
        let (Date(date), Duration(passed)) = (self.date, now.since(self.since));
        if !self.stands {
            return HybridTime::of_clock(date + passed);
        }
        let below = (passed & ((1 << STANDING) - 1)) << (u32::BITS - STANDING);
        HybridTime::new(date + (passed >> STANDING), below as u32)
    }

    /// Returns the date, in whole microseconds.
    pub fn date(&self, now: VirtualTime) -> Date {
        Date(self.time(now).clock_us())
    }

    /// Returns the date at a time up to now. If the date was set since then, the result may be too
    /// early, but never too late.
    pub fn date_at(&self, instant: VirtualTime) -> Date {
        if instant >= self.since {
            return self.date(instant);
        }
        let is_before = |(at, _): &&(VirtualTime, Date)| *at <= instant;
        self.before.iter().find(is_before).map_or(Date::ZERO, |(_, date)| *date)
    }

    pub(in crate::sim) fn hour_of_last_setting(&self) -> u64 {
        self.date.0 / 3_600_000_000
    }

    /// Whether the date was never set, and so equals virtual time.
    pub(in crate::sim) fn is_unset(&self) -> bool {
        *self == Self::default()
    }

    /// Returns how far the date advanced in the last `span` of virtual time, or somewhat more.
    #[inline]
    pub fn passed_in(&self, span: Duration, now: VirtualTime) -> Duration {
        // A date that was never set advances with virtual time, also before the run began.
        let is_steady = self.since == VirtualTime::ZERO || now.since(self.since) >= span;
        if !self.stands && is_steady {
            return span;
        }
        let is_old = |(at, _): &&(VirtualTime, Date)| now.since(*at) >= span;
        let (_, date) = self.before.iter().find(is_old).copied().unwrap_or_default();
        self.date(now).since(date)
    }

    /// Sets the date. If it has passed already, the next date after the present is taken. `span` is
    /// the longest one for which [`Calendar::passed_in`] is called.
    pub fn set(&mut self, now: VirtualTime, wanted: Date, stands: bool, span: Duration) {
        let date = self.date(now);
        // One of the two entries always stays at least `span` old.
        if now.since(self.before[0].0) >= span {
            self.before = [(now, date), self.before[0]];
        }
        *self = Self { since: now, date: wanted.max(date + Duration(1)), stands, ..*self };
    }

    /// Whether this state is valid. A loaded snapshot may contain anything.
    pub(in crate::sim) fn is_sound(&self, now: VirtualTime, latest: VirtualTime) -> bool {
        self.since <= now && self.date.0 <= latest.0 && self.before.iter().all(|(at, _)| *at <= now)
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;
    use crate::base::ClientId;
    use crate::data::{Item, Key, TableName};
    use crate::protocol::{Action, Answer, Write};
    use crate::sim::{ClusterConfig, Command, EventKind, World};
    use crate::storage::ItemKey;

    const SPAN: Duration = Duration::from_ms(2_000);

    #[test]
    fn a_date_that_stands_still_keeps_the_order_of_times() {
        let mut calendar = Calendar::default();
        assert_eq!(calendar.time(VirtualTime(7)), HybridTime::of_clock(7));
        calendar.set(VirtualTime(10), Date(5_000), true, SPAN);
        let hour = VirtualTime(3_600_000_000);
        let instants = [10, 11, 12, 1_000, 1 << 20, (1 << 20) + 1, hour.0].map(VirtualTime);
        let times = instants.map(|now| calendar.time(now));
        assert!(times.is_sorted_by(|one, next| one < next), "{times:?}");
        assert_eq!(times[0], HybridTime::of_clock(5_000));
        assert!(calendar.date(hour) < Date(10_000), "an hour is some milliseconds");
    }

    #[test]
    fn the_date_never_goes_back() {
        let mut calendar = Calendar::default();
        calendar.set(VirtualTime(100), Date(40), false, SPAN);
        assert_eq!(calendar.date(VirtualTime(100)), Date(101));
        assert_eq!(calendar.date(VirtualTime(150)), Date(151));
        calendar.set(VirtualTime(150), Date(9_000), true, SPAN);
        assert_eq!(calendar.date(VirtualTime(150)), Date(9_000));
    }

    #[test]
    fn the_passed_date_is_measured_from_an_earlier_time() {
        let mut calendar = Calendar::default();
        assert_eq!(calendar.passed_in(SPAN, VirtualTime(SPAN.0 * 3)), SPAN);
        assert_eq!(calendar.passed_in(SPAN, VirtualTime(5)), SPAN);
        let mut date = Date(1 << 40);
        for step in 0..100 {
            let now = VirtualTime(step * 300_000);
            date = date + Duration(10);
            calendar.set(now, date, true, SPAN);
            let passed = calendar.passed_in(SPAN, now);
            // At first, the span includes the jump to the first date.
            assert!(step < 14 || (70..=200).contains(&passed.0), "{passed} at {now}");
        }
    }

    #[test]
    fn the_last_writer_wins_while_the_date_stands_still() {
        let table = TableName::new("Tab").expect("letters");
        let key = || ItemKey::new(table.clone(), Key::from_text("k").expect("short"));
        let mut world = World::new(ClusterConfig::default()).expect("it works");
        world.apply(Command::SetDate { date: Date(1 << 40), stands: true }).expect("a date");
        let mut ask = |action| {
            world
                .apply(Command::plain_request(ClientId(0), key(), action))
                .expect("it is possible");
            world.run_until_idle();
            world.trace().events().iter().rev().find_map(|event| match &event.kind {
                EventKind::Answered { answer: Answer::Read { item, .. }, .. } => item.clone(),
                _ => None,
            })
        };
        for number in 0..60 {
            let item = Item::parse(&format!("{{\"n\":{number}}}")).expect("an item");
            // A different node coordinates each time.
            ask(Action::Write(Write::Put(Arc::new(item.clone())), None));
            assert_eq!(ask(Action::Get).as_deref(), Some(&item));
        }
        let opened = World::open(&world.snapshot()).expect("a snapshot");
        let times = |world: &World| (world.now(), world.calendar);
        assert!(opened.is_exact);
        assert_eq!(times(&opened.world), times(&world));
    }
}
