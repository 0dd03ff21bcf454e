//! The speed of virtual time on the page.

use super::traffic;
use crate::{later, text};
use ringscope_engine::base::Duration;
use ringscope_engine::sim::{NetworkPreset, World};

/// Time that a typical message takes on screen at normal speed, in milliseconds.
const FLIGHT_MS: f64 = 900.0;

/// A playback speed. At normal speed, single messages can be followed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Speed {
    Quarter,
    Half,
    Normal,
    Double,
    Four,
    Sixteen,
    Hundred,
    /// One second of virtual time per second.
    Real,
    /// As fast as the engine runs.
    Max,
}

impl Speed {
    pub const ALL: [Speed; 9] = [
        Speed::Quarter,
        Speed::Half,
        Speed::Normal,
        Speed::Double,
        Speed::Four,
        Speed::Sixteen,
        Speed::Hundred,
        Speed::Real,
        Speed::Max,
    ];

    pub fn label(self) -> &'static str {
        match self {
            Speed::Quarter => "¼×",
            Speed::Half => "½×",
            Speed::Normal => "1×",
            Speed::Double => "2×",
            Speed::Four => "4×",
            Speed::Sixteen => "16×",
            Speed::Hundred => "100×",
            Speed::Real => later!("real time"),
            Speed::Max => later!("max"),
        }
    }

    /// The factor relative to normal speed. Meaningless for [`Speed::Real`] and [`Speed::Max`].
    pub fn factor(self) -> f64 {
        match self {
            Speed::Quarter => 0.25,
            Speed::Half => 0.5,
            Speed::Normal | Speed::Real | Speed::Max => 1.0,
            Speed::Double => 2.0,
            Speed::Four => 4.0,
            Speed::Sixteen => 16.0,
            Speed::Hundred => 100.0,
        }
    }
}

/// The selected speed, and what defines normal speed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pace {
    pub speed: Speed,
    pub(crate) network: NetworkPreset,
    /// While traffic flows, normal speed is real time.
    is_traffic: bool,
}

impl Pace {
    pub fn new(network: NetworkPreset) -> Self {
        Self { speed: Speed::Normal, network, is_traffic: false }
    }

    /// Takes normal speed from the state of a world.
    pub(super) fn follow(&mut self, world: &World) {
        (self.network, self.is_traffic) = (world.network(), traffic::is_flowing(world));
    }

    pub fn follows_traffic(&self) -> bool {
        self.is_traffic
    }

    /// Returns the virtual time that passes in `elapsed_ms` of real time, in microseconds.
    pub fn virtual_us(&self, elapsed_ms: f64) -> f64 {
        match self.speed {
            Speed::Real => elapsed_ms * 1_000.0,
            speed if self.is_traffic => elapsed_ms * speed.factor() * 1_000.0,
            speed => elapsed_ms * speed.factor() * self.network.typical_us() as f64 / FLIGHT_MS,
        }
    }

    /// Converts a rate per second of virtual time into one per second of real time. None at maximum
    /// speed, where the rate is not known.
    pub fn per_second(&self, rate: u32) -> Option<f64> {
        let virtual_seconds = self.virtual_us(1_000.0) / 1_000_000.0;
        (self.speed != Speed::Max).then(|| virtual_seconds * f64::from(rate))
    }

    /// All speeds, the slowest first. The order depends on the network.
    pub fn choices(&self) -> Vec<Speed> {
        let mut speeds = Speed::ALL.to_vec();
        let us = |speed: &Speed| match speed {
            Speed::Max => u64::MAX,
            speed => Pace { speed: *speed, ..*self }.virtual_us(1_000.0) as u64,
        };
        speeds.sort_by_key(us);
        speeds
    }

    /// Returns the slowest speed at which events that occur `rate` times per second of virtual time
    /// occur at least `seen` times per second of real time. Never slower than the current speed.
    pub fn at_least(&self, rate: u32, seen: f64) -> Speed {
        let mut choices = self.choices().into_iter().skip_while(|speed| *speed != self.speed);
        let fits = |speed: &Speed| {
            Pace { speed: *speed, ..*self }
                .per_second(rate)
                .is_none_or(|per_second| per_second >= seen)
        };
        choices.find(fits).unwrap_or(self.speed)
    }

    /// Describes the speed.
    pub fn words(&self) -> String {
        match self.speed {
            Speed::Max => text!("As fast as possible").to_owned(),
            _ => {
                let us = self.virtual_us(1_000.0).round() as u64;
                text!("{span} of cluster time per second", span = Duration(us - us % 10))
            }
        }
    }
}
