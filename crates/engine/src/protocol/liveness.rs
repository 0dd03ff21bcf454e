//! Signs of life, as gossip carries them and the trace shows them.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::base::Incarnation;

/// A node's progress: a higher heartbeat is a later one. A node that restarts has a new
/// incarnation, and counts from the start.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub struct Heartbeat {
    pub incarnation: Incarnation,
    pub beat: u32,
}

impl Heartbeat {
    /// Upper limit of both fields: 68 years at one beat per second.
    const MAX: u32 = u32::MAX / 2;

    /// Whether this can be a heartbeat. Gossip and loaded snapshots may contain anything.
    pub fn is_sound(&self) -> bool {
        self.incarnation.0 <= Self::MAX && self.beat <= Self::MAX
    }

    /// The next heartbeat of the same incarnation.
    pub(crate) fn next(self) -> Self {
        Self { beat: self.beat.saturating_add(1).min(Self::MAX), ..self }
    }
}

/// The suspicion level from which a peer counts as suspected.
pub const THRESHOLD: Phi = Phi(800);

/// How suspicious a silence is, in hundredths: -log10 of the probability that a living peer would
/// be silent for as long or longer. Whole numbers, so that it is the same on all platforms.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub struct Phi(u32);

impl Phi {
    /// The highest phi: beyond it the probability is too small for a double.
    pub const MAX: Self = Self(30_000);

    /// Phi times 100, rounded.
    pub fn hundredths(self) -> u32 {
        self.0
    }

    /// Phi of a silence that lies `deviations` standard deviations above the mean.
    pub(crate) fn of_tail(deviations: f64) -> Self {
        let probability = 0.5 * libm::erfc(deviations * std::f64::consts::FRAC_1_SQRT_2);
        // A conversion to integers saturates, also that of an infinite phi.
        let hundredths = libm::round(-100.0 * libm::log10(probability)) as u32;
        Self(hundredths).min(Self::MAX)
    }
}

impl fmt::Display for Phi {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&format!("{}.{:02}", self.0 / 100, self.0 % 100))
    }
}
