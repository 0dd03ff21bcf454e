//! Positions in a stream.

use serde::{Deserialize, Serialize};

use crate::base::Date;
use crate::causality::{HybridTime, Stamp};

/// The position of a change in a stream, or the one before or after all changes of a microsecond.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Position {
    pub date: Date,
    /// The place within that microsecond, below [`Position::PLACES`].
    pub within: u128,
}

impl Position {
    /// The last 22 digits of a sequence number are the place within its microsecond.
    pub const PLACES: u128 = 10_u128.pow(22);

    /// Returns the position that the version with this stamp has by itself. It takes effect at a
    /// time: that of the stamp, or a later full second if it is the deletion of an expired item.
    ///
    /// Such deletions come first. They have no time below the microsecond, so their incarnation tells
    /// them apart instead. All others follow in the order of their stamps. The number of a node fits
    /// into eight bits.
    pub fn of(at: HybridTime, Stamp { time, dot }: Stamp) -> Self {
        let first = match at == time {
            true => 1 << 32 | u128::from(time.logical()),
            false => u128::from(dot.incarnation.0),
        };
        let within = (first << 8 | u128::from(dot.node.0 as u8)) << 32 | u128::from(dot.counter);
        Self { date: Date(at.clock_us()), within: within + 1 }
    }

    /// Returns the position before all changes of this microsecond.
    pub fn before(date: Date) -> Self {
        Self { date, within: 0 }
    }

    /// Returns the position after all changes of this microsecond.
    pub fn after(date: Date) -> Self {
        Self { date, within: Self::PLACES - 1 }
    }

    pub fn previous(self) -> Self {
        match self.within.checked_sub(1) {
            Some(within) => Self { within, ..self },
            None => Self::after(Date(self.date.0.saturating_sub(1))),
        }
    }

    /// Returns the next position of the same microsecond. Stamps leave 10^20 of these free.
    pub(super) fn next(self) -> Self {
        Self { within: self.within + 1, ..self }
    }
}
