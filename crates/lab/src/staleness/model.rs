//! The prediction: a Monte Carlo simulation of the paper's WARS model.
//!
//! ```text
//!   coordinator   ──write W──▶ replica ──ack A──▶ coordinator      committed at the W-th ack
//!                                                     t later
//!   coordinator   ──read R──▶ replica ──response S──▶ coordinator  answered at the R-th response
//! ```
//!
//! The read is stale if each of the R responses left its replica before the write had reached it.

use std::sync::Arc;

use super::{items, without_repair};
use ringscope_engine::base::{Duration, NodeId, RandomStream};
use ringscope_engine::protocol::{Coordinators, MessageKind};
use ringscope_engine::ring::{PreferenceLists, Zone};
use ringscope_engine::sim::{ClusterConfig, Routing, TraceMode, World};
use ringscope_engine::storage::ItemKey;

/// Predicted staleness: for each of many pairs of a write and a read, the shortest time between them
/// after which the read returns the write. Ascending.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Prediction(Vec<Duration>);

impl Prediction {
    /// Returns the observed values as steps, for a protocol that the model does not describe.
    pub(crate) fn of_observed(observed: &[(Duration, super::Reads)]) -> Self {
        let mut waits = Vec::new();
        for (delay, reads) in observed {
            waits.resize(waits.len().max(reads.fresh as usize), *delay);
        }
        Self(waits)
    }

    /// The probability that a read returns the newest write, this long after it was acknowledged.
    pub fn fresh_after(&self, delay: Duration) -> f64 {
        self.0.partition_point(|wait| *wait <= delay) as f64 / self.0.len().max(1) as f64
    }

    /// The time after which that probability is `share`, from 0 to 1: the paper's *t-visibility*.
    pub fn visibility(&self, share: f64) -> Duration {
        let at = (self.0.len() as f64 * share) as usize;
        self.0.get(at).or(self.0.last()).copied().unwrap_or_default()
    }
}

/// Predicts staleness from this many samples.
///
/// # Panics
/// If the configuration is not valid ([`ClusterConfig::check`]).
pub fn predict(config: &ClusterConfig, samples: u32) -> Prediction {
    let mut predictor = Predictor::new(config);
    predictor.draw(samples);
    predictor.finish()
}

/// A prediction in progress.
pub struct Predictor {
    config: ClusterConfig,
    lists: Arc<PreferenceLists>,
    items: Vec<ItemKey>,
    stream: RandomStream,
    waits: Vec<Duration>,
}

/// The way of a request: the node that the client sends it to, and its coordinator.
#[derive(Clone, Copy)]
struct Path {
    entry: NodeId,
    coordinator: NodeId,
}

impl Predictor {
    /// # Panics
    /// If the configuration is not valid ([`ClusterConfig::check`]).
    pub fn new(config: &ClusterConfig) -> Self {
        let config = without_repair(config);
        let world = World::with_trace(config, TraceMode::Off).expect("a valid configuration");
        let stream = RandomStream::new(config.seed, "predicted staleness");
        let lists = world.shared_preference_lists();
        Self { config, lists, items: items(), stream, waits: Vec::new() }
    }

    /// Draws more samples.
    pub fn draw(&mut self, samples: u32) {
        for _ in 0..samples {
            let item = self.items[self.waits.len() % self.items.len()].clone();
            let wait = self.wait(&item);
            self.waits.push(wait);
        }
    }

    pub fn finish(mut self) -> Prediction {
        self.waits.sort();
        Prediction(self.waits)
    }

    /// Draws a write and a read of an item, and returns the shortest time between them after which
    /// the read returns the write.
    fn wait(&mut self, item: &ItemKey) -> Duration {
        let lists = Arc::clone(&self.lists);
        let replicas = lists.at(item.position);

        let write = self.path(replicas);
        let sync = self.config.network.sync_time(self.config.coordinator);
        let mut reached = Vec::with_capacity(replicas.len());
        let mut acked = Vec::with_capacity(replicas.len());
        for replica in replicas {
            let stored = self.leg(write.coordinator, *replica, MessageKind::Write) + sync;
            reached.push(stored);
            acked.push(stored + self.leg(*replica, write.coordinator, MessageKind::WriteAck));
        }
        acked.sort();
        let committed = acked[usize::from(self.config.w) - 1] + self.reply(write);

        let read = self.path(replicas);
        let sent = committed + self.request(read);
        let mut responses = Vec::with_capacity(replicas.len());
        for (replica, reached) in replicas.iter().zip(reached) {
            let served = self.leg(read.coordinator, *replica, MessageKind::Read);
            let back = self.leg(*replica, read.coordinator, MessageKind::ReadResult);
            // How much too early the read is at this replica, if it follows the write at once.
            let early = Duration(reached.0.saturating_sub(sent.0 + served.0));
            responses.push((served + back, early));
        }
        responses.sort_by_key(|(took, _)| *took);
        let counted = &responses[..usize::from(self.config.r)];
        counted.iter().map(|(_, early)| *early).min().expect("R is at least 1")
    }

    /// Draws the way of a request, as clients and nodes choose it.
    fn path(&mut self, replicas: &[NodeId]) -> Path {
        let any = self.config.coordinator == Coordinators::Any;
        let members = self.lists.members();
        let entry = match self.config.routing {
            Routing::TokenAware => replicas[0],
            Routing::RoundRobin | Routing::Healthy => {
                let turn = self.stream.below(members.len() as u64) as usize;
                let mut in_turn = members[turn..].iter().chain(&members[..turn]);
                // Clients prefer a node that stores no replica, if any node may coordinate.
                let remote = in_turn.find(|node| !replicas.contains(node)).filter(|_| any);
                remote.copied().unwrap_or(members[turn])
            }
        };
        let may_coordinate = any || replicas.contains(&entry);
        Path { entry, coordinator: if may_coordinate { entry } else { replicas[0] } }
    }

    /// Draws the time from the client to the coordinator.
    fn request(&mut self, Path { entry, coordinator }: Path) -> Duration {
        self.client_leg(entry, MessageKind::Request)
            + self.leg(entry, coordinator, MessageKind::Forward)
    }

    /// Draws the time from the coordinator back to the client.
    fn reply(&mut self, Path { entry, coordinator }: Path) -> Duration {
        self.leg(coordinator, entry, MessageKind::Reply)
            + self.client_leg(entry, MessageKind::Reply)
    }

    /// Draws the latency of a message between two nodes. A node reaches itself at once.
    fn leg(&mut self, from: NodeId, to: NodeId, kind: MessageKind) -> Duration {
        let network = self.config.network;
        match from == to {
            true => Duration(0),
            false => network
                .latency(network.zone_of(from), network.zone_of(to), kind)
                .sample(&mut self.stream),
        }
    }

    /// Draws the latency of a message between a client, which is in the first zone, and a node.
    fn client_leg(&mut self, node: NodeId, kind: MessageKind) -> Duration {
        let network = self.config.network;
        network.latency(Zone(0), network.zone_of(node), kind).sample(&mut self.stream)
    }
}
