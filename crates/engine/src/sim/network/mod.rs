//! The network: how long messages take. `transport` carries them, through the `faults` in force.

pub(super) mod faults;
mod transport;

pub(super) use faults::{FaultEffect, Waiting};
pub use faults::{Faults, LinkFault, Loss, Split};
pub(super) use transport::{Detour, Transport};

use serde::{Deserialize, Serialize};

use crate::base::{Distribution, Duration, NodeId, RandomStream, named, written_by_name};
use crate::protocol::{Coordinators, MessageKind};
use crate::ring::Zone;

named! {
    /// A named set of latencies.
    #[derive(Default)]
    NetworkPreset:
    /// Every message takes exactly 1 ms.
    Ideal = "ideal",
    /// One data centre: 0.2 ms and an exponential tail of 0.1 ms on average.
    #[default]
    Lan = "lan",
    /// Three data centres, 75 ms apart one way; inside each as `lan`.
    Wan = "wan",
    /// LinkedIn's stores on solid-state disks, as fitted by Bailis et al. (VLDB 2012, table 3).
    ///
    /// This preset and the next two are the paper's WARS model: each leg of write, acknowledgement,
    /// read and response has its own latency. The client sits with the coordinator, so requests,
    /// forwards and replies take no time. Two things differ from the paper unless any node may
    /// coordinate ([`Coordinators::Any`]). There all N replicas are remote; here a coordinator that
    /// is a replica itself needs no message for its own vote. And there the legs include the disk;
    /// here the sync of the log is added to them.
    LnkdSsd = "lnkd-ssd",
    /// The same on spinning disks: writes take longer, and vary more.
    LnkdDisk = "lnkd-disk",
    /// Yammer's Riak cluster: a long tail in both directions.
    Ymmr = "ymmr"
}

written_by_name!(NetworkPreset, "network", "ideal, lan, wan, lnkd-ssd, lnkd-disk or ymmr");

/// The legs of the WARS model: writes, and all others between nodes.
const LNKD_SSD: Distribution = fit(0.9122, 0.235, 10.0, 1.66);
const LNKD_DISK_WRITE: Distribution = fit(0.38, 1.05, 1.51, 0.183);
const YMMR_WRITE: Distribution = fit(0.939, 3.0, 3.35, 0.0028);
const YMMR: Distribution = fit(0.982, 1.5, 3.8, 0.0217);

/// A row of the paper's table, in its units: Pareto(`least_ms`, `alpha`) with probability `share`,
/// else Exponential(`rate_per_ms`).
const fn fit(share: f64, least_ms: f64, alpha: f64, rate_per_ms: f64) -> Distribution {
    let (least_us, mean_us) = (least_ms * 1_000.0, 1_000.0 / rate_per_ms);
    Distribution::ParetoOrExponential { share, least_us, alpha, mean_us }
}

impl NetworkPreset {
    /// Number of zones over which the nodes are spread.
    pub fn zone_count(self) -> u8 {
        match self {
            NetworkPreset::Wan => 3,
            _ => 1,
        }
    }

    /// Returns the zone of a node. Nodes are assigned to zones in turn.
    pub fn zone_of(self, node: NodeId) -> Zone {
        Zone((node.0 % u16::from(self.zone_count())) as u8)
    }

    /// Returns the mean time of one message in microseconds: between zones if there are several,
    /// and over the four legs if they differ. Playback takes its speed from it.
    pub fn typical_us(self) -> u64 {
        match self {
            NetworkPreset::Ideal => 1_000,
            NetworkPreset::Lan => 300,
            NetworkPreset::Wan => 77_000,
            NetworkPreset::LnkdSsd => 300,
            NetworkPreset::LnkdDisk => 1_400,
            NetworkPreset::Ymmr => 8_600,
        }
    }

    /// Whether the latencies were measured on running systems, and therefore include the disk.
    pub fn is_measured(self) -> bool {
        matches!(self, NetworkPreset::LnkdSsd | NetworkPreset::LnkdDisk | NetworkPreset::Ymmr)
    }

    /// Returns the latency of messages of one kind from one zone to another.
    pub fn latency(self, from: Zone, to: Zone, kind: MessageKind) -> Distribution {
        let is_write =
            matches!(kind, MessageKind::Write | MessageKind::Accept | MessageKind::Append);
        match self {
            NetworkPreset::Ideal => Distribution::Constant { us: 1_000 },
            NetworkPreset::Wan if from != to => {
                Distribution::Exponential { floor_us: 75_000, mean_us: 2_000.0 }
            }
            NetworkPreset::Lan | NetworkPreset::Wan => {
                Distribution::Exponential { floor_us: 200, mean_us: 100.0 }
            }
            _ if has_connection(kind) => Distribution::Constant { us: 0 },
            NetworkPreset::LnkdDisk if is_write => LNKD_DISK_WRITE,
            NetworkPreset::LnkdSsd | NetworkPreset::LnkdDisk => LNKD_SSD,
            NetworkPreset::Ymmr if is_write => YMMR_WRITE,
            NetworkPreset::Ymmr => YMMR,
        }
    }

    /// Returns the time that one sync of a commit log takes: 0.1 ms, as on a solid-state disk. None
    /// where any node coordinates and the latencies include the disk: then the latencies are
    /// exactly those of the paper's model.
    pub fn sync_time(self, coordinator: Coordinators) -> Duration {
        match coordinator {
            Coordinators::Any if self.is_measured() => Duration(0),
            _ => Duration(100),
        }
    }
}

/// Whether such messages travel on a connection, as a client's request and its response do all the
/// way. A connection discards duplicates.
pub(super) fn has_connection(kind: MessageKind) -> bool {
    matches!(kind, MessageKind::Request | MessageKind::Forward | MessageKind::Reply)
}

/// The latencies of the network, and the sync time of the disks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Network {
    pub preset: NetworkPreset,
    messages: RandomStream,
    /// For the results of rounds, and for rounds in the background. With a stream of their own, they
    /// change no latency in links and lessons from before version 0.5, which had neither.
    decisions: RandomStream,
    /// By node, the zones that the cluster's layout or a command has given.
    zones: Vec<Option<Zone>>,
}

impl Network {
    pub fn new(seed: u64, preset: NetworkPreset) -> Self {
        let [messages, decisions] = ["network", "decisions"].map(|it| RandomStream::new(seed, it));
        Self { preset, messages, decisions, zones: Vec::new() }
    }

    pub(super) fn reseed(&mut self, seed: u64) {
        *self = Self { zones: std::mem::take(&mut self.zones), ..Self::new(seed, self.preset) };
    }

    pub(super) fn with_zones(self, zones: impl IntoIterator<Item = Option<Zone>>) -> Self {
        Self { zones: zones.into_iter().collect(), ..self }
    }

    pub(super) fn give_zone(&mut self, node: NodeId, zone: Zone) {
        self.zones.resize(self.zones.len().max(node.index() + 1), None);
        self.zones[node.index()] = Some(zone);
    }

    pub(super) fn given_zone(&self, node: NodeId) -> Option<Zone> {
        *self.zones.get(node.index())?
    }

    /// Draws the latency of one message, without what faults add.
    pub fn latency(&mut self, from: Zone, to: Zone, kind: MessageKind) -> Duration {
        let stream = match kind {
            MessageKind::Chosen | MessageKind::Round | MessageKind::RoundVote => {
                &mut self.decisions
            }
            _ => &mut self.messages,
        };
        self.preset.latency(from, to, kind).sample(stream)
    }

    /// Draws the latency of a copy from another stream, so that no other message's latency changes.
    pub fn copy_latency(
        &self,
        from: Zone,
        to: Zone,
        kind: MessageKind,
        stream: &mut RandomStream,
    ) -> Duration {
        self.preset.latency(from, to, kind).sample(stream)
    }

    /// Returns the time that one sync of a commit log takes.
    pub fn sync_time(&self, coordinator: Coordinators) -> Duration {
        self.preset.sync_time(coordinator)
    }
}

/// Messages sent since the origin of the run, and their bytes.
///
/// The size of a message is what its content would take in a plain binary encoding; frames and
/// addresses are not counted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Traffic {
    /// Indexed by kind, up to the last one that was sent.
    of: Vec<Count>,
}

/// A number of messages, and their bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Count {
    pub messages: u64,
    pub bytes: u64,
}

impl Traffic {
    #[inline]
    pub(in crate::sim) fn count(&mut self, kind: MessageKind, bytes: u64) {
        let kind = kind as usize;
        if self.of.len() <= kind {
            self.of.resize(kind + 1, Count::default());
        }
        let count = &mut self.of[kind];
        count.messages = count.messages.saturating_add(1);
        count.bytes = count.bytes.saturating_add(bytes);
    }

    /// Returns the bytes of all messages.
    pub(crate) fn bytes(&self) -> u64 {
        self.of.iter().fold(0, |all, count| all.saturating_add(count.bytes))
    }

    /// Returns the messages and bytes of one kind.
    pub fn of(&self, kind: MessageKind) -> Count {
        self.of.get(kind as usize).copied().unwrap_or_default()
    }
}
