//! The limits of the adversary.

use std::str::FromStr;

use serde::{Deserialize, Serialize};

use ringscope_engine::base::{Duration, named};
use ringscope_engine::sim::ClusterConfig;

named! {
    /// A kind of move. The end of a fault has the fault's kind.
    #[derive(PartialOrd, Ord)]
    MoveKind:
    Delay = "delay",
    Drop = "drop",
    Crash = "crash",
    Partition = "partition",
    Pause = "pause",
    Clock = "clock",
    Wipe = "wipe",
    Duplicate = "duplicate",
    Reboot = "reboot"
}

impl MoveKind {
    /// The kinds that rules allow by default.
    pub const USUAL: [Self; 7] = [
        Self::Delay,
        Self::Drop,
        Self::Crash,
        Self::Partition,
        Self::Pause,
        Self::Clock,
        Self::Wipe,
    ];

    pub fn is_on_message(self) -> bool {
        matches!(self, Self::Delay | Self::Drop | Self::Duplicate)
    }

    /// A run with milder moves is easier to believe.
    pub(super) fn severity(self) -> usize {
        match self {
            Self::Delay => 0,
            Self::Drop | Self::Duplicate => 1,
            Self::Crash | Self::Reboot => 2,
            Self::Partition => 3,
            Self::Pause => 4,
            Self::Clock => 5,
            Self::Wipe => 6,
        }
    }
}

/// The moves that the adversary may make in one run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rules {
    pub kinds: Vec<MoveKind>,
    /// The largest number of moves.
    pub moves: u8,
    /// The largest number of wiped disks. No setting survives the loss of all.
    pub wipes: u8,
    /// The length of every delay. Without one, it follows from the network and the timeout.
    pub delay: Option<Duration>,
}

impl FromStr for MoveKind {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let kind = Self::ALL.into_iter().find(|it| it.name().eq_ignore_ascii_case(text.trim()));
        kind.ok_or_else(|| format!("choose among {}", Self::ALL.map(Self::name).join(", ")))
    }
}

impl Default for Rules {
    fn default() -> Self {
        Self { kinds: MoveKind::USUAL.into(), moves: Self::MOVES, wipes: 1, delay: None }
    }
}

impl Rules {
    pub(crate) const MOVES: u8 = 10;
    pub(crate) const NO_MOVES: Self = Self { kinds: Vec::new(), moves: 0, wipes: 0, delay: None };

    /// Returns the largest number of moves of this kind.
    pub fn most(&self, kind: MoveKind) -> u8 {
        match kind {
            _ if !self.kinds.contains(&kind) => 0,
            MoveKind::Wipe => self.wipes.min(self.moves),
            _ => self.moves,
        }
    }

    /// Returns the length of a delay. By default, several requests overtake a delayed message, but
    /// its own request does not time out.
    pub fn delay_in(&self, config: &ClusterConfig) -> Duration {
        let overtaken = (30 * config.network.typical_us()).next_multiple_of(50_000);
        self.delay.unwrap_or(Duration(overtaken.min(config.timeout.0 * 3 / 4)))
    }
}
