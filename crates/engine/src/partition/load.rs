//! The throughput of a partition: a limit for each second, and the keys that it has seen (Elhemali et
//! al. 2022, sections 4.2 and 4.4).

use serde::{Deserialize, Serialize};

use crate::base::{Date, Duration};
use crate::ring::Token;

const SECOND: u64 = 1_000_000;
/// A partition serves 3,000 read units where it serves 1,000 write units.
const READS_PER_WRITE: u32 = 3;
/// The share of a limit, in percent, from which a second counts as hot.
const HOT: u64 = 80;
const SAMPLES: usize = 64;

/// The requests of one second.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Usage {
    /// In halves: of reads, and of writes.
    half_units: [u32; 2],
    pub throttled: u32,
}

impl Usage {
    pub fn units(self, of_writes: bool) -> u32 {
        self.half_units[usize::from(of_writes)] / 2
    }
}

/// The recent requests of a partition.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Load {
    second: u64,
    present: Usage,
    previous: Usage,
    /// The number of hot seconds in a row, before the present one.
    hot_seconds: u32,
    /// The positions of the latest requests, and the place for the next one.
    samples: Vec<Token>,
    next_sample: u8,
}

impl Load {
    /// Returns the units that a partition serves in a second, given its write units.
    pub fn limit(write_units: u16, of_writes: bool) -> u32 {
        u32::from(write_units) * if of_writes { 1 } else { READS_PER_WRITE }
    }

    /// Returns the usage in the last whole second.
    pub fn last_second(&self, date: Date) -> Usage {
        match (date.0 / SECOND).checked_sub(self.second) {
            Some(0) => self.previous,
            Some(1) => self.present,
            _ => Usage::default(),
        }
    }

    /// Counts a request, and returns whether any units are left for it.
    pub(crate) fn admit(
        &mut self,
        (position, is_write): (Token, bool),
        write_units: u16,
        date: Date,
    ) -> bool {
        if self.second != date.0 / SECOND {
            let previous = self.last_second(date);
            let is_hot = [false, true].into_iter().any(|it| {
                100 * u64::from(previous.units(it)) >= HOT * u64::from(Self::limit(write_units, it))
            });
            self.hot_seconds = if is_hot { self.hot_seconds.saturating_add(1) } else { 0 };
            (self.second, self.present, self.previous) =
                (date.0 / SECOND, Usage::default(), previous);
        }
        match self.samples.get_mut(usize::from(self.next_sample) % SAMPLES) {
            Some(oldest) => *oldest = position,
            None => self.samples.push(position),
        }
        self.next_sample = self.next_sample.wrapping_add(1);
        let has_room = self.present.units(is_write) < Self::limit(write_units, is_write);
        self.present.throttled = self.present.throttled.saturating_add((!has_room).into());
        has_room
    }

    /// Adds an estimate, or its correction.
    pub(crate) fn charge(&mut self, is_write: bool, half_units: i64) {
        let used = &mut self.present.half_units[usize::from(is_write)];
        *used = used.saturating_add_signed(half_units as i32);
    }

    /// Returns whether it has been hot for so long. If so, that time begins again.
    pub(crate) fn take_heat(&mut self, span: Duration) -> bool {
        let is_hot = u64::from(self.hot_seconds) * SECOND >= span.0;
        if is_hot {
            self.hot_seconds = 0;
        }
        is_hot
    }

    /// Returns the position that divides the latest requests most evenly. `None` if one side would get
    /// less than an eighth: then one partition key has most of them.
    pub(crate) fn best_cut(&self) -> Option<Token> {
        let all = self.samples.len();
        let smaller_side = |at: &Token| {
            let below = self.samples.iter().filter(|position| *position < at).count();
            below.min(all - below)
        };
        let best = self.samples.iter().copied().max_by_key(smaller_side)?;
        (8 * smaller_side(&best) >= all).then_some(best)
    }
}
