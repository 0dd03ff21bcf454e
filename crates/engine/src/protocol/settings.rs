//! Replication settings: chosen for a cluster, and changeable while it runs.

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::load::Policy;
use super::{Capability, Limit, ReplicationMode};
use crate::base::{Duration, Error, Result, SortedMap, words};
use crate::data::{TableName, TableSchema};

/// The longest time that a message can take. The network drops older ones, and a process that was
/// paused for longer finds its connections broken. (TCP's counterpart is the maximum segment
/// lifetime of two minutes, RFC 9293.)
pub const MESSAGE_LIFETIME: Duration = Duration::from_ms(10_000);

words! {
    /// The votes that count towards a quorum (Dynamo paper, section 4.6).
    QuorumMode, "quorum":
    /// Only those of the item's owners. With R + W > N, every read quorum then overlaps every write
    /// quorum.
    #[default]
    Strict = "strict",
    /// Those of the first N healthy nodes: a fallback that stores a hint votes for the owner that
    /// is down. Writes succeed while owners are away, but reads may miss them until the hints are
    /// handed over.
    Sloppy = "sloppy"
}

words! {
    /// When a read repairs stale replicas.
    ReadRepair, "read repair":
    Off = "off",
    /// Replies first, then sends the newer version to the stale replicas.
    #[default]
    Async = "async",
    /// Replies only once W replicas have the version that is returned. Otherwise one read may
    /// return a write that a later read misses.
    Blocking = "blocking"
}

words! {
    /// The source of the timestamps of versions.
    Timestamps, "source of timestamps":
    /// The coordinator's own clock, which may be wrong.
    #[default]
    Wall = "wall",
    /// A hybrid logical clock, which never falls behind a message that the node has received.
    Hlc = "hlc",
    /// One above the highest stamp that R replicas have of the item: needs no clock (as in the ABD
    /// algorithm).
    Quorum = "quorum",
    /// One clock for the whole cluster, which never goes back. It stamps a write when that arrives
    /// at its coordinator.
    Arrival = "arrival"
}

words! {
    /// The nodes that coordinate requests.
    Coordinators, "coordinator":
    /// The replicas of the item. A node that is none of them forwards the request (Dynamo paper,
    /// section 4.5).
    #[default]
    Replica = "replica",
    /// The node that receives the request, as in Cassandra. Clients send it to a node that does not
    /// store the item, if there is one. So all N replicas are remote, as in the WARS model of
    /// Bailis et al. (VLDB 2012, section 4.1).
    Any = "any"
}

words! {
    /// Whether a mechanism is in use.
    Switch, "switch":
    #[default]
    On = "on",
    Off = "off"
}

impl Switch {
    pub fn is_on(self) -> bool {
        self == Switch::On
    }
}

/// The interval of a task in the background; `None` turns the task off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Interval(pub Option<Duration>);

impl Interval {
    pub const OFF: Self = Self(None);
}

impl fmt::Display for Interval {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            Some(span) => span.fmt(f),
            None => f.write_str("off"),
        }
    }
}

impl FromStr for Interval {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        match text {
            "off" => Ok(Self(None)),
            span => Ok(Self(Some(span.parse()?))),
        }
    }
}

/// A span of up to a minute, in milliseconds; 0 is `off`. An event can contain all modes, so they have to
/// be small.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Millis(pub u16);

impl Millis {
    pub fn is_on(self) -> bool {
        self.0 > 0
    }

    pub fn span(self) -> Duration {
        Duration::from_ms(self.0.into())
    }
}

impl fmt::Display for Millis {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Interval(self.is_on().then(|| self.span())).fmt(f)
    }
}

impl FromStr for Millis {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        let Duration(us) = text.parse::<Interval>()?.0.unwrap_or_default();
        match us <= 60_000_000 && us.is_multiple_of(1_000) {
            true => Ok(Self((us / 1_000) as u16)),
            false => Err(Error::invalid(format!(
                "{text} is out of range: choose whole milliseconds up to 60s, or off"
            ))),
        }
    }
}

/// Defines the modes of replication, each with its type and its default. The scenario language and
/// files name a mode as its field is named. A file without that name gets the default.
macro_rules! modes {
    ($($(#[$about:meta])* $mode:ident: $kind:ty = $default:expr,)+) => {
        /// How a cluster replicates, beyond N, R and W.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub struct Modes {
            $($(#[$about])* pub $mode: $kind,)+
        }

        impl Default for Modes {
            fn default() -> Self {
                Self { $($mode: $default,)+ }
            }
        }

        impl Modes {
            /// Returns the modes after these changes.
            pub fn with(self, changes: ModeChanges) -> Self {
                Self { $($mode: changes.$mode.unwrap_or(self.$mode),)+ }
            }

            /// Sets the mode with this name. Returns false if there is none.
            ///
            /// # Errors
            /// If the mode has no such value.
            pub fn set(&mut self, name: &str, value: &str) -> Result<bool> {
                match name {
                    $(stringify!($mode) => self.$mode = value.parse().map_err(|error| {
                        Error::invalid(format!("{error}"))
                    })?,)+
                    _ => return Ok(false),
                }
                Ok(true)
            }

            /// Calls `write` for each mode, with its name, its value, and whether that differs from
            /// the default.
            pub(crate) fn each(
                &self,
                mut write: impl FnMut(&str, &dyn fmt::Display, bool) -> fmt::Result,
            ) -> fmt::Result {
                let default = Self::default();
                $(write(stringify!($mode), &self.$mode, self.$mode != default.$mode)?;)+
                Ok(())
            }
        }

        /// Changes of modes; `None` leaves a mode as it is.
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
        pub struct ModeChanges {
            $(pub $mode: Option<$kind>,)+
        }

        impl ModeChanges {
            /// Returns the names of the modes that change, and their new values.
            pub fn named(&self) -> Vec<(&'static str, String)> {
                let all = [$((stringify!($mode), self.$mode.map(|value| value.to_string())),)+];
                all.into_iter().filter_map(|(mode, value)| Some((mode, value?))).collect()
            }
        }
    };
}

modes! {
    quorum: QuorumMode = QuorumMode::default(),
    /// Whether a write that misses an owner leaves a hint for it on another node.
    handoff: Switch = Switch::On,
    repair: ReadRepair = ReadRepair::default(),
    timestamps: Timestamps = Timestamps::default(),
    /// How often each node sends its heartbeats to another node.
    gossip: Interval = Interval(Some(Duration::from_ms(1_000))),
    /// How often each node compares its Merkle trees with those of another owner.
    anti_entropy: Interval = Interval(Some(Duration::from_ms(10_000))),
    /// Whether tombstones are collected once every owner has them.
    collection: Switch = Switch::On,
    /// The kind of load that the balancer distributes evenly.
    balancer: Policy = Policy::default(),
    /// Whether a table with provisioned throughput refuses requests beyond that.
    throttling: Switch = Switch::On,
    /// The age at which a tombstone is collected, whether or not every owner has it.
    grace: Interval = Interval::OFF,
    /// The protocol. It cannot change while the cluster runs.
    replication: ReplicationMode = ReplicationMode::default(),
    /// The time for which a leader may read without hearing from its followers.
    lease: Millis = Millis(2_000),
    /// The drift of clocks that leases allow for, in percent.
    margin: u8 = 1,
    /// Whether a follower asks its peers about the leader before it starts an election.
    ask_peers: Switch = Switch::On,
    heartbeat: Millis = Millis(250),
    /// The committed entries that a log keeps for followers which are behind.
    log_entries: u8 = 64,
    /// The partitions of a new table or index, unless its provisioned throughput needs more.
    partitions: u8 = 4,
    /// The write units that a partition serves in a second.
    partition_writes: u16 = 1_000,
    /// The size above which a partition is split.
    partition_kb: u32 = 10 << 20,
    /// The time after which a partition near its limit is split.
    split_after: Millis = Millis(5_000),
}

impl fmt::Display for Modes {
    /// Writes the modes that differ from the default as the scenario language does, each after a
    /// space; with `{:#}` all those of its protocol, but throttling and grace only if they differ.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let all = f.alternate();
        let is_rare = |name: &str| matches!(name, "throttling" | "grace") || !self.uses(name);
        self.each(|name, value, differs| match differs || all && !is_rare(name) {
            true => write!(f, " {name}={value}"),
            false => Ok(()),
        })
    }
}

impl Modes {
    /// The shortest interval allowed. With shorter ones a cluster has no time for anything else.
    const SHORTEST: Duration = Duration::from_ms(10);
    const LONGEST: Duration = Duration::from_ms(3_600_000);
    /// Limit on the partitions with which a table begins.
    pub(crate) const MAX_PARTITIONS: u8 = 64;

    /// Returns the margin of leases in microseconds per second, the unit of a clock's drift.
    pub fn max_drift(&self) -> u32 {
        10_000 * u32::from(self.margin)
    }

    /// Whether versions get their times from one correct clock. A log orders them without any.
    pub(crate) fn has_one_clock(&self) -> bool {
        self.timestamps == Timestamps::Arrival || self.has(Capability::Log)
    }

    /// Whether the mode with this name is about partitions and their logs.
    pub(crate) fn is_about_logs(name: &str) -> bool {
        name.starts_with("partition")
            || matches!(
                name,
                "replication"
                    | "lease"
                    | "margin"
                    | "ask_peers"
                    | "heartbeat"
                    | "log_entries"
                    | "split_after"
            )
    }

    /// Whether the mode with this name has a meaning in this protocol.
    pub fn uses(&self, name: &str) -> bool {
        name == "throttling" || Self::is_about_logs(name) == self.has(Capability::Log)
    }

    /// Rejects a mode of the other protocol, and the values with which leaders cannot work.
    fn check_protocol(&self) -> Result<()> {
        let mut foreign = None;
        let _ = self.each(|name, _, differs| {
            let is_implied = name == "timestamps" && self.timestamps == Timestamps::Arrival;
            if differs && !self.uses(name) && !is_implied {
                foreign = Some(format!("{name}="));
            }
            Ok(())
        });
        let heartbeat = self.heartbeat.0;
        let (name, range) = match foreign {
            Some(name) => return Err(self.replication.refusal(&name)),
            None if !(1..=10_000).contains(&heartbeat) => ("heartbeat", "1ms to 10s"),
            None if self.lease.is_on() && !(2 * heartbeat..=30_000).contains(&self.lease.0) => {
                ("lease", "two heartbeats to 30s, or off")
            }
            None if self.margin > 90 => ("margin", "0 to 90 percent"),
            None if !(1..=Self::MAX_PARTITIONS).contains(&self.partitions) => {
                ("partitions", "1 to 64")
            }
            None if self.partition_writes == 0 => ("partition_writes", "1 to 65535"),
            None => return Ok(()),
        };
        Err(Error::invalid(format!("{name}= is out of range: choose {range}")))
    }

    /// Rejects modes that cannot work together, and says what to change.
    ///
    /// # Errors
    /// If a mode lacks another one that it needs, or an interval is out of bounds.
    pub fn check(&self) -> Result<()> {
        self.check_protocol()?;
        if self.quorum == QuorumMode::Sloppy && !self.handoff.is_on() {
            return Err(Error::invalid(
                "a sloppy quorum needs hinted handoff: set handoff=on as well, or quorum=strict",
            ));
        }
        if self.grace.0.is_some() && !self.collection.is_on() {
            return Err(Error::invalid("a grace period needs collection=grace"));
        }
        if self.grace.0.is_some() && self.timestamps == Timestamps::Quorum {
            return Err(Error::invalid(
                "with timestamps=quorum a tombstone has no age: set collection=on, or other timestamps",
            ));
        }
        for (name, interval) in [("gossip", self.gossip), ("anti_entropy", self.anti_entropy)] {
            if let Some(span) = interval.0
                && !(Self::SHORTEST..=Self::LONGEST).contains(&span)
            {
                return Err(Error::invalid(format!(
                    "{name}={span} is out of range: choose {} to {}, or off",
                    Self::SHORTEST,
                    Self::LONGEST
                )));
            }
        }
        Ok(())
    }
}

/// The configuration that all nodes of the cluster share.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeSettings {
    pub r: u8,
    pub w: u8,
    /// How long a coordinator waits for votes. An entry node waits 1.5 times as long for its
    /// coordinator, and a client twice as long for the entry node.
    pub timeout: Duration,
    pub coordinator: Coordinators,
    pub modes: Modes,
    /// All tables of the cluster.
    pub tables: Arc<Tables>,
    /// The operations per second of each node, by number; empty if no node has a limit.
    pub capacities: Vec<Limit>,
}

/// The tables' schemas, by name.
pub type Tables = SortedMap<TableName, TableSchema>;

impl NodeSettings {
    /// Returns all tables, or `only` one, if it exists.
    pub(crate) fn schemas(&self, only: Option<&TableName>) -> Vec<&TableSchema> {
        match only {
            Some(name) => self.tables.get(name).into_iter().collect(),
            None => self.tables.values().collect(),
        }
    }

    pub(crate) fn has_capacities(&self) -> bool {
        !self.capacities.is_empty()
    }

    pub fn is_sloppy(&self) -> bool {
        self.modes.quorum == QuorumMode::Sloppy
    }
}
