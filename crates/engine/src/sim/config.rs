//! The configuration of a cluster, and its validation.

use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::queues::Queues;
use super::{Capacity, NetworkPreset, SampleData};
use crate::base::{Duration, Error, NodeId, Result, VirtualTime, named, written_by_name};
use crate::protocol::{
    Capability, Coordinators, Modes, NodeSettings, Overrides, ReplicationMode, Tables, Timestamps,
};
use crate::ring::{
    Basis, Layout, MOST_NODES, MOST_TOKENS, MOST_VNODES, NodeTokens, Placement, Zone,
};

/// Upper limits of a configuration.
#[derive(Clone, Copy, Debug)]
pub struct Limits;

impl Limits {
    pub const NODES: u16 = MOST_NODES;
    pub const VNODES: u16 = MOST_VNODES;
    pub const TOKENS: u32 = MOST_TOKENS as u32;
    pub const TIMEOUT: Duration = Duration::from_ms(3_600_000);
    /// End of virtual time: up to here the page counts microseconds exactly.
    pub const END: VirtualTime = VirtualTime(1 << 53);
    /// Maximum number of steps in the background while one line lets time pass. A longer line
    /// suspends background work, or is refused if a workload runs.
    pub const BACKGROUND: u64 = 1_000_000;
    /// The work after which a line stops, in simulation steps.
    pub const WORK: u64 = 4 * Self::BACKGROUND;
    /// The same for a caller that keeps no events.
    pub const WORK_WITHOUT_EVENTS: u64 = 16 * Self::WORK;
    /// Maximum N. Every token range has a list of its N owners: with many ranges, a large N takes
    /// long.
    pub const REPLICAS: u8 = 16;
}

named! {
    /// The node to which a client sends a request.
    #[derive(Default)]
    Routing:
    /// Each node in turn, as through a load balancer. A node forwards requests about items that it
    /// does not own.
    #[default]
    RoundRobin = "round-robin",
    /// The first node of the item's preference list, as with a client library that knows the ring.
    TokenAware = "token-aware",
    /// Each node in turn, as through a load balancer with health checks. It sends nothing to a node
    /// that does not answer, and nothing that would be forwarded to one.
    Healthy = "healthy"
}

written_by_name!(Routing, "routing", "round-robin, token-aware or healthy");

/// Everything that a cluster starts from. With the commands that follow, it determines the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterConfig {
    /// Number of nodes.
    pub nodes: u16,
    /// Vnodes per node.
    pub vnodes: u16,
    pub placement: Placement,
    /// Replicas per item.
    pub n: u8,
    /// Read quorum: number of replicas that must respond.
    pub r: u8,
    /// Write quorum: number of replicas that must acknowledge.
    pub w: u8,
    /// The seed of all random streams.
    pub seed: u64,
    pub network: NetworkPreset,
    pub routing: Routing,
    /// Which nodes coordinate requests.
    pub coordinator: Coordinators,
    /// How long a coordinator waits for votes.
    pub timeout: Duration,
    pub modes: Modes,
    /// The data that the cluster has from the start.
    pub data: SampleData,
    pub capacity: Capacity,
    /// Numbered positions, and given tokens and zones.
    pub layout: Layout,
}

impl Default for ClusterConfig {
    fn default() -> Self {
        Self {
            nodes: 5,
            vnodes: 16,
            placement: Placement::default(),
            n: 3,
            r: 2,
            w: 2,
            seed: 1,
            network: NetworkPreset::Lan,
            routing: Routing::default(),
            coordinator: Coordinators::default(),
            timeout: Duration::from_ms(1_000),
            modes: Modes::default(),
            data: SampleData::None,
            capacity: Capacity::default(),
            layout: Layout::default(),
        }
    }
}

impl fmt::Display for ClusterConfig {
    /// The command that sets up this cluster.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { nodes, vnodes, placement, n, r, w, seed, network, routing, .. } = self;
        let Self { coordinator, timeout, modes, data, capacity, layout, .. } = self;
        write!(f, "cluster nodes={nodes} vnodes={vnodes}{layout}")?;
        if *placement != Self::laid_out(*layout).placement {
            write!(f, " placement={placement}")?;
        }
        write!(f, " n={n}")?;
        if modes.has(Capability::Quorums) {
            write!(f, " r={r} w={w}")?;
        }
        write!(f, " seed={seed} network={network} routing={routing}")?;
        if *coordinator != Coordinators::default() {
            write!(f, " coordinator={coordinator}")?;
        }
        write!(f, " timeout={timeout}{modes}{capacity}")?;
        match data {
            SampleData::None => Ok(()),
            data => write!(f, " data={data}"),
        }
    }
}

/// Returns the endpoint's timeout on a network for which the default is too short. With `lnkd-disk`,
/// about one write message in 100,000 takes more than a second.
fn long_timeout(network: NetworkPreset) -> Option<Duration> {
    use NetworkPreset::{LnkdDisk, Wan, Ymmr};
    matches!(network, Wan | Ymmr | LnkdDisk).then_some(Duration::from_ms(20_000))
}

impl ClusterConfig {
    /// Returns the defaults for a layout. Its lists give the number of nodes. On a numbered ring, a node
    /// has one token, and the tokens are evenly spaced.
    pub fn laid_out(layout: Layout) -> Self {
        let default = Self { layout, ..Self::default() };
        let nodes = Some(layout.nodes()).filter(|it| *it > 0).unwrap_or(default.nodes);
        match layout.positions() {
            Some(_) => Self { nodes, vnodes: 1, placement: Placement::EvenTokens, ..default },
            None => Self { nodes, ..default },
        }
    }

    /// Returns this cluster with the defaults of the endpoint. DynamoDB's clients notice neither a wrong
    /// clock nor a node that does not answer, and no timeout unless there is a fault.
    pub fn for_endpoint(self) -> Self {
        let timeout = long_timeout(self.network).unwrap_or(self.timeout);
        let modes = Modes { timestamps: Timestamps::Arrival, ..self.modes };
        Self { routing: Routing::Healthy, timeout, modes, ..self }
    }

    /// Returns the timeout after a change of the network. In a cluster with the endpoint's timestamps
    /// or routing, a default timeout follows the network.
    pub(super) fn timeout_after(&self, old: NetworkPreset, new: NetworkPreset) -> Duration {
        let default = Self::default().timeout;
        let is_served =
            self.routing == Routing::Healthy || self.modes.timestamps == Timestamps::Arrival;
        match is_served && [Some(default), long_timeout(old)].contains(&Some(self.timeout)) {
            true => long_timeout(new).unwrap_or(default),
            false => self.timeout,
        }
    }

    /// Refuses a set-up that cannot work, and says what to change.
    pub fn check(&self) -> Result<()> {
        self.check_as_grown()?;
        self.layout.check(self.nodes, self.vnodes)
    }

    /// The same for a cluster that has run. Its nodes include those that have left, and take no positions.
    pub(in crate::sim) fn check_as_grown(&self) -> Result<()> {
        let Self { nodes, vnodes, n, .. } = *self;
        if !(1..=Limits::NODES).contains(&nodes) {
            return Err(Error::invalid(format!(
                "a cluster can have 1 to {} nodes, not {nodes}",
                Limits::NODES
            )));
        }
        if !(1..=Limits::VNODES).contains(&vnodes) {
            return Err(Error::invalid(format!(
                "a node can have 1 to {} vnodes, not {vnodes}",
                Limits::VNODES
            )));
        }
        let tokens = u32::from(nodes) * u32::from(vnodes);
        if tokens > Limits::TOKENS {
            return Err(Error::invalid(format!(
                "{nodes} nodes with {vnodes} vnodes each need {tokens} tokens, but a ring can have \
                 at most {}: use fewer nodes or vnodes",
                Limits::TOKENS
            )));
        }
        if n == 0 {
            return Err(Error::invalid("N is the number of replicas: it must be at least 1"));
        }
        if u16::from(n) > nodes {
            return Err(Error::invalid(format!(
                "N = {n} needs {n} nodes, but the cluster has {nodes}: lower N or add nodes"
            )));
        }
        if n > Limits::REPLICAS {
            return Err(Error::invalid(format!(
                "an item can have at most {} replicas, not {n}: lower N",
                Limits::REPLICAS
            )));
        }
        if self.timeout.0 == 0 || self.timeout > Limits::TIMEOUT {
            return Err(Error::invalid(format!(
                "invalid timeout {}: use more than 0 and at most {}",
                self.timeout,
                Limits::TIMEOUT
            )));
        }
        self.modes.check()?;
        self.capacity.check()?;
        if !self.modes.has(Capability::Quorums) {
            let default = Self::default();
            let changed = [
                ("positions=", self.layout.positions().is_some()),
                ("R", self.r != default.r),
                ("W", self.w != default.w),
                ("coordinator=", self.coordinator != default.coordinator),
                ("placement=", self.placement != default.placement),
                ("vnodes=", vnodes != default.vnodes),
            ];
            let first = changed.iter().find(|it| it.1);
            return first.map_or(Ok(()), |it| Err(self.modes.replication.refusal(it.0)));
        }
        check_quorum("R", "reads", self.r, n)?;
        check_quorum("W", "writes", self.w, n)
    }

    /// Returns the same nodes and network with this protocol. If that is another one, its own settings have
    /// their defaults.
    pub fn with_replication(self, replication: ReplicationMode) -> Self {
        if replication == self.modes.replication {
            return self;
        }
        let (Self { nodes, n, seed, network, routing, timeout, data, capacity, .. }, default) =
            (self, Self::default());
        let modes = Modes { replication, throttling: self.modes.throttling, ..default.modes };
        let votes = if modes.has(Capability::Quorums) { n / 2 + 1 } else { default.w };
        Self {
            nodes,
            n,
            r: votes,
            w: votes,
            seed,
            network,
            routing,
            timeout,
            modes,
            data,
            capacity,
            layout: Layout::new(None, NodeTokens::default(), self.layout.zones()),
            ..default
        }
    }

    /// Refuses overrides that do not fit this cluster.
    pub fn check_overrides(&self, overrides: Overrides) -> Result<()> {
        // An eventually consistent read asks one replica in both protocols.
        if !matches!(overrides, Overrides { n: None, r: None | Some(1), w: None }) {
            self.modes.require(Capability::Quorums, "N, R or W for one request")?;
        }
        let n = overrides.n.unwrap_or(self.n);
        if !(1..=self.n).contains(&n) {
            return Err(Error::invalid(format!(
                "n={n} is out of range: a request can use 1 to {} replicas, the N of the cluster",
                self.n
            )));
        }
        if let Some(r) = overrides.r {
            check_quorum("R", "reads", r, n)?;
        }
        if let Some(w) = overrides.w {
            check_quorum("W", "writes", w, n)?;
        }
        Ok(())
    }

    /// Returns the settings that nodes get, with the tables that exist.
    pub(super) fn node_settings(&self, tables: &Arc<Tables>, queues: &Queues) -> NodeSettings {
        let Self { r, w, timeout, coordinator, modes, .. } = *self;
        let (tables, capacities) = (Arc::clone(tables), queues.capacities());
        NodeSettings { r, w, timeout, coordinator, modes, tables, capacities }
    }

    /// Returns the basis of the first ring, by which later ownership changes are planned too.
    pub fn basis(&self) -> Basis {
        Basis::new(self.n, self.placement, self.vnodes, self.zones())
    }

    /// Returns the zone of every node. Unless they are given, nodes take the network's zones in turn.
    fn zones(&self) -> Vec<Zone> {
        let given = self.layout.zones().of_nodes(self.nodes);
        let of =
            |node: NodeId| given.get(node.index()).copied().unwrap_or(self.network.zone_of(node));
        (0..self.nodes).map(NodeId).map(of).collect()
    }
}

fn check_quorum(name: &str, what: &str, votes: u8, n: u8) -> Result<()> {
    if votes == 0 {
        return Err(Error::invalid(format!(
            "{name} must be at least 1: with 0, {what} would succeed without any replica"
        )));
    }
    if votes > n {
        return Err(Error::invalid(format!(
            "{name} = {votes} needs {votes} replicas, but N = {n}: lower {name} to {n} or less"
        )));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn impossible_clusters_are_refused_with_what_to_change() {
        let fits = ClusterConfig::default();
        assert_eq!(fits.check(), Ok(()));
        for (wrong, word) in [
            (ClusterConfig { nodes: 0, ..fits }, "nodes"),
            (ClusterConfig { nodes: 2, ..fits }, "lower N"),
            (ClusterConfig { vnodes: 0, ..fits }, "vnodes"),
            (ClusterConfig { nodes: 200, vnodes: 1_024, ..fits }, "204800 tokens"),
            (ClusterConfig { n: 0, ..fits }, "N"),
            (ClusterConfig { n: 17, nodes: 20, ..fits }, "at most 16"),
            (ClusterConfig { r: 4, ..fits }, "lower R"),
            (ClusterConfig { w: 4, ..fits }, "lower W"),
            (ClusterConfig { w: 0, ..fits }, "at least 1"),
        ] {
            let message = wrong.check().expect_err("was accepted").message;
            assert!(message.contains(word), "{message:?} does not say {word:?}");
        }
    }
}
