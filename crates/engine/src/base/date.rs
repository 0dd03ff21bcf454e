//! Dates: whole microseconds since 2026-01-01. Clocks show them, and items expire by them.
//!
//! A date equals virtual time only until a command sets it, as the endpoint does all the time. A virtual
//! time in the place of a date would pass every scenario, and fail at the endpoint. So they are two types.

use std::fmt;
use std::ops::Add;

use serde::{Deserialize, Serialize};

use crate::base::Duration;

/// A time on a clock, in microseconds since 2026-01-01.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
pub struct Date(pub u64);

impl Date {
    pub const ZERO: Self = Self(0);

    /// The duration since `earlier`; zero if `earlier` is in fact later.
    pub fn since(self, earlier: Self) -> Duration {
        Duration(self.0.saturating_sub(earlier.0))
    }
}

impl Add<Duration> for Date {
    type Output = Self;

    fn add(self, span: Duration) -> Self {
        Self(self.0.saturating_add(span.0))
    }
}

impl fmt::Display for Date {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Duration(self.0).fmt(f)
    }
}
