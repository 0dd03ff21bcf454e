//! The limits of the adversary.

use std::str::FromStr;

use serde::{Deserialize, Serialize};

use ringscope_engine::base::{Duration, named};
use ringscope_engine::sim::ClusterConfig;

named! {
    /// A kind of move, from the mildest to the most severe. The end of a fault has the fault's
    /// kind.
    #[derive(PartialOrd, Ord)]
    MoveKind:
    Delay = "delay",
    Drop = "drop",
    Crash = "crash",
    Partition = "partition",
    Pause = "pause",
    Clock = "clock",
    Wipe = "wipe"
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
        Self { kinds: MoveKind::ALL.into(), moves: Self::MOVES, wipes: 1, delay: None }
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
