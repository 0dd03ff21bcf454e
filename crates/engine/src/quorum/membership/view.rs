//! One node's view of all nodes.

use serde::{Deserialize, Serialize};

use super::detector::Detector;
use crate::base::{Duration, Incarnation, NodeId, VirtualTime};
use crate::protocol::{Heartbeat, Phi};

/// Longer gossip intervals count as one hour, so that sums of a few intervals cannot overflow.
const LONGEST_INTERVAL: Duration = Duration::from_ms(3_600_000);
/// Number of intervals without a call of [`View::judge`] after which this node itself counts as
/// paused, or its clock as changed.
const OWN_PAUSE: u64 = 3;
/// Number of beats for which gossip may still spread new heartbeats of a dead process.
const NEWS_UNDER_WAY: u32 = 8;

/// Whether a peer is believed to be alive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum Trust {
    Trusted,
    /// Its heartbeat has not advanced for too long.
    Silent,
    /// It refused a connection. The heartbeat is the newest one known at that time.
    Refused(Heartbeat),
}

impl Trust {
    /// Whether a newer heartbeat shows that the peer is alive.
    fn returns_with(self, heartbeat: Heartbeat) -> bool {
        match self {
            Trust::Trusted => false,
            Trust::Silent => true,
            Trust::Refused(known) => {
                heartbeat.incarnation > known.incarnation
                    || heartbeat.beat > known.beat.saturating_add(NEWS_UNDER_WAY)
            }
        }
    }
}

/// State of one node in the view.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Peer {
    heartbeat: Heartbeat,
    detector: Detector,
    trust: Trust,
}

// A cluster has one for every pair of nodes.
const _: () = assert!(size_of::<Peer>() <= 48);

/// One node's view of which nodes are alive, itself included: 48 bytes per node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct View {
    own: NodeId,
    interval: Duration,
    /// Time of the last call of [`Self::judge`].
    judged: VirtualTime,
    /// Indexed by node number.
    peers: Vec<Peer>,
}

impl View {
    /// The view of a node that has just started, in a cluster of `nodes` nodes that gossip once per
    /// `interval`. All peers start as trusted, with the lowest heartbeat, as if it had arrived at
    /// `now`.
    ///
    /// # Panics
    /// If `own` is not one of the nodes.
    pub fn new(
        own: NodeId,
        nodes: u16,
        incarnation: Incarnation,
        now: VirtualTime,
        interval: Duration,
    ) -> Self {
        assert!(own.0 < nodes, "node {own} has no place in a view of {nodes} nodes");
        let mut view = Self { own, interval: possible(interval), judged: now, peers: Vec::new() };
        view.grow(now, nodes);
        view.peers[own.index()].heartbeat.incarnation = incarnation;
        view
    }

    /// Changes the gossip interval. All statistics start afresh, so that the change makes no peer
    /// suspected. A peer that is suspected already stays so.
    pub fn set_interval(&mut self, now: VirtualTime, interval: Duration) {
        self.interval = possible(interval);
        self.judged = now;
        for peer in &mut self.peers {
            peer.detector = Detector::new(now, self.interval);
        }
    }

    /// Extends the view to `nodes` nodes. New ones are trusted, as if heard from at `now`.
    pub fn grow(&mut self, now: VirtualTime, nodes: u16) {
        let peer = Peer {
            heartbeat: Heartbeat::default(),
            detector: Detector::new(now, self.interval),
            trust: Trust::Trusted,
        };
        let nodes = usize::from(nodes).max(self.peers.len());
        self.peers.resize(nodes, peer);
    }

    /// Increments this node's own heartbeat.
    pub fn beat(&mut self) {
        let own = &mut self.peers[self.own.index()].heartbeat;
        *own = own.next();
    }

    /// Returns the content of a gossip message: every node's newest heartbeat, by node number.
    pub fn digest(&self) -> Vec<Heartbeat> {
        self.peers.iter().map(|peer| peer.heartbeat).collect()
    }

    /// Merges the heartbeats that a peer knows. Returns the nodes that are trusted again because of
    /// them, in the order of their numbers.
    ///
    /// Ignores what a peer claims of this node itself, of nodes that do not exist, or beyond all
    /// bounds.
    pub fn merge(&mut self, now: VirtualTime, digest: &[Heartbeat]) -> Vec<NodeId> {
        let (own, interval) = (self.own, self.interval);
        let mut returned = Vec::new();
        for ((peer, heard), node) in self.peers.iter_mut().zip(digest).zip((0..).map(NodeId)) {
            if *heard <= peer.heartbeat || node == own || !heard.is_sound() {
                continue;
            }
            if peer.trust.returns_with(*heard) {
                // Start the statistics afresh: the gap that ends here was a failure, and not one of
                // the peer's normal gaps.
                peer.trust = Trust::Trusted;
                peer.detector = Detector::new(now, interval);
                returned.push(node);
            } else {
                peer.detector.hear(now, interval);
            }
            peer.heartbeat = *heard;
        }
        returned
    }

    /// Records that `peer` refused a connection: its process is down. Returns whether it was
    /// trusted until now.
    ///
    /// It stays suspected until a newer incarnation appears, or a heartbeat of the same one so much
    /// later that it cannot have been in circulation at the time of the refusal.
    pub fn refused(&mut self, peer: NodeId) -> bool {
        if peer == self.own {
            return false;
        }
        let peer = &mut self.peers[peer.index()];
        let was_trusted = peer.trust == Trust::Trusted;
        peer.trust = Trust::Refused(peer.heartbeat);
        was_trusted
    }

    /// Suspects all trusted peers whose phi has reached the threshold, and returns them with their
    /// phi, in the order of their numbers. To be called once per interval.
    ///
    /// If the last call was long ago, this node itself was paused or its clock was changed. It
    /// received no heartbeats in that time, so the time does not count as silence of its peers.
    pub fn judge(&mut self, now: VirtualTime) -> Vec<(NodeId, Phi)> {
        let (own, interval) = (self.own, self.interval);
        let since = now.since(self.judged);
        let away = since.0 > OWN_PAUSE * interval.0 || now < self.judged;
        self.judged = now;
        let mut suspected = Vec::new();
        for (peer, node) in self.peers.iter_mut().zip((0..).map(NodeId)) {
            if away {
                peer.detector.excuse(now, since);
            }
            if node == own || peer.trust != Trust::Trusted {
                continue;
            }
            if let Some(phi) = peer.detector.suspicion(now, interval) {
                peer.trust = Trust::Silent;
                suspected.push((node, phi));
            }
        }
        suspected
    }

    /// Whether `peer` is believed to be down or unreachable; never true of the node itself.
    pub fn is_suspected(&self, peer: NodeId) -> bool {
        peer != self.own && self.peers[peer.index()].trust != Trust::Trusted
    }

    /// How suspicious the silence of `peer` is at `now`; zero for the node itself.
    pub fn phi(&self, now: VirtualTime, peer: NodeId) -> Phi {
        if peer == self.own {
            return Phi::default();
        }
        self.peers[peer.index()].detector.phi(now, self.interval)
    }

    /// The newest heartbeat of `peer` that is known.
    pub fn heartbeat(&self, peer: NodeId) -> Heartbeat {
        self.peers[peer.index()].heartbeat
    }

    pub fn node_count(&self) -> usize {
        self.peers.len()
    }

    /// Whether this can be the view of node `own` in a cluster of `nodes` nodes. A loaded snapshot
    /// may contain anything.
    pub fn is_sound(&self, own: NodeId, nodes: u16) -> bool {
        self.own == own
            && own.0 < nodes
            && self.peers.len() == usize::from(nodes)
            && self.interval == possible(self.interval)
            && self.peers.iter().all(|peer| self.peer_is_sound(peer))
            && self.peers[own.index()].trust == Trust::Trusted
    }

    fn peer_is_sound(&self, peer: &Peer) -> bool {
        let refused_at = match peer.trust {
            Trust::Refused(known) => known,
            Trust::Trusted | Trust::Silent => Heartbeat::default(),
        };
        peer.heartbeat.is_sound()
            && refused_at <= peer.heartbeat
            && refused_at.is_sound()
            && peer.detector.is_sound(self.interval)
    }
}

/// Limits an interval to the supported range.
fn possible(interval: Duration) -> Duration {
    interval.clamp(Duration(1), LONGEST_INTERVAL)
}
