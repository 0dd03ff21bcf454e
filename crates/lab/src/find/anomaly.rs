//! The anomalies, and their names.

use std::fmt;
use std::str::FromStr;

use ringscope_engine::base::{Duration, named};

named! {
    /// Something that surprises users of a replicated database. The command line and addresses use
    /// its name.
    Anomaly:
    /// A read misses a write that was acknowledged before the read began.
    StaleRead = "stale-read",
    /// A client reads an older version than it has read before.
    OlderRead = "older-read",
    /// The last write was acknowledged, but the item has other content in the end.
    LostWrite = "lost-write",
    /// Two clients read the same version, and both replace it with success.
    LostUpdate = "lost-update",
    /// Replicas still differ a minute after all faults are healed.
    Divergence = "divergence"
}

impl Anomaly {
    /// The time after the last fault is healed, in which replicas should come to agree.
    pub(super) const REST: Duration = Duration::from_ms(60_000);

    /// Says what prevents it.
    pub fn remedy(self) -> &'static str {
        match self {
            Self::StaleRead => {
                "To prevent it, let reads and writes overlap (R + W > N, with quorum=strict), or read \
                 with consistent=true."
            }
            Self::OlderRead => {
                "To prevent it, let reads and writes overlap (R + W > N, with quorum=strict), and let \
                 a read wait for its repair (repair=blocking)."
            }
            Self::LostWrite => {
                "To prevent it, take timestamps from a quorum (timestamps=quorum), not from clocks. \
                 More replicas that acknowledge (W) protect against lost disks."
            }
            Self::LostUpdate => {
                "To prevent it, write on the condition that the version is the one that was read."
            }
            Self::Divergence => "To prevent it, switch on anti-entropy.",
        }
    }

    /// Whether it can only be seen when the cluster is at rest. Only faults cause such an anomaly.
    pub fn shows_at_rest(self) -> bool {
        matches!(self, Self::LostWrite | Self::Divergence)
    }
}

impl fmt::Display for Anomaly {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::StaleRead => "a stale read",
            Self::OlderRead => "a read that returns an older version than before",
            Self::LostWrite => "an acknowledged write that is lost",
            Self::LostUpdate => "two clients that overwrite each other",
            Self::Divergence => "replicas that stay different",
        })
    }
}

impl FromStr for Anomaly {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let names = || Self::ALL.map(Self::name).join(", ");
        Self::named(text).ok_or_else(|| format!("choose among {}", names()))
    }
}
