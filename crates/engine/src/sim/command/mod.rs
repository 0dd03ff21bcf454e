//! Commands: the only way to change a world from outside.

mod alteration;
mod archiving;
mod limits;
pub(super) mod live_encoding;
mod run_log;

pub use alteration::Alteration;
pub use archiving::{ArchiveProgress, Archiving, Source};
pub use run_log::{RunLog, RunStep};

use std::fmt;
use std::sync::Arc;

use self::live_encoding::{request, scheduled};
use super::network::faults::{LinkFault, Split, bare_span};
use super::time::Skew;
use super::{CapacityChanges, Fill, NetworkPreset, Retries, Routing, Rule, Workload};
use crate::base::{
    ClientId, Date, Duration, MessageId, NodeId, Region, VirtualTime, WorkloadId, quoted,
};
use crate::data::{IndexName, Resolution, TableName, TableSchema};
use crate::global::{RegionFault, Regions};
use crate::partition::Handover;
use crate::protocol::{Action, ClientRequest, Coordinators, Limit, Modes, Overrides};
use crate::ring::OperatorRequest;
use crate::storage::ItemKey;

/// Declares [`Command`] with its two encodings.
///
/// Files contain the number of a command, so a new one takes the next: see `wire::command`, also for
/// `as`. Digests follow the order of the rows: see [`live_encoding`], whose modules `live` names.
macro_rules! commands {
    ($(
        $(#[$doc:meta])* $number:literal => $variant:ident
        $(($($(#[live = $part_with:literal])? $part:ident: $part_type:ty $(as $part_by:ident)?),+))?
        $({ $($(#[doc = $about:literal])* $(#[live = $with:literal])? $field:ident: $type:ty $(as $by:ident)?,)+ })?,
    )+) => {
        /// A change to the world, made from outside.
        ///
        /// Its `serde` encoding is a stored format, which every later version reads.
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub enum Command {
            $($(#[$doc])* $variant $(($($part_type),+))? $({ $($(#[doc = $about])* $field: $type,)+ })?,)+
        }

        #[derive(serde::Serialize, serde::Deserialize)]
        #[serde(remote = "Command")]
        #[allow(clippy::large_enum_variant, reason = "it only describes `Command`")]
        enum LiveCommand {
            $($variant
                $(($($(#[serde(with = $part_with)])? $part_type),+))?
                $({ $($(#[serde(with = $with)])? $field: $type,)+ })?,
            )+
        }

        super::wire::command::stored_commands! {
            $($number => $variant $(($($part $(as $part_by)?),+))? $({ $($field $(as $by)?),+ })?,)+
        }
    };
}

commands! {
    /// Declares a table.
    32 => DefineTable(schema: TableSchema as stored),
    /// Sends a client's request.
    1 => Request(#[live = "request"] request: Arc<ClientRequest>),
    /// Crashes a node's process. Log records that are not durable are lost, except for those that
    /// may already have reached the disk.
    2 => Crash(node: NodeId),
    /// Restarts a crashed node from its commit log.
    3 => Restart(node: NodeId),
    /// Changes R and W for later requests.
    4 => SetQuorum {
        r: u8,
        w: u8,
    },
    /// Changes the latencies of later messages. Nodes keep the zones in which the cluster was
    /// placed.
    5 => SetNetwork(network: NetworkPreset),
    6 => SetRouting(routing: Routing),
    /// Partitions the network: messages between some nodes are lost until it is healed. Several
    /// partitions add up.
    7 => Split(split: Split),
    /// Ends all network partitions and all faults of links, regions and requests.
    8 => Heal,
    /// Sets the fault of the link between two nodes or, without `between`, of every link between
    /// nodes that has no fault of its own. It replaces the previous one; an empty fault removes it.
    9 => SetLink {
        between: Option<(NodeId, NodeId)>,
        fault: LinkFault,
        /// Whether only messages from the first node to the second are affected.
        oneway: bool,
    },
    /// Pauses a node's process, as a long garbage collection does. It handles no message and sends
    /// no response. New settings of the cluster still reach it.
    10 => Pause(node: NodeId),
    /// Resumes a paused process, which then handles everything that waited, in order of arrival.
    11 => Resume(node: NodeId),
    /// Delays every message that a node sends, and every sync of its log, by this much.
    12 => Slow {
        node: NodeId,
        by: Duration,
    },
    /// Sets a node's clock: its skew, its drift, or both.
    13 => SetClock {
        node: NodeId,
        skew: Option<Skew>,
        /// Microseconds gained on each second.
        drift_ppm: Option<i32>,
    },
    /// Destroys a node's disk with all its data, and crashes its process if it is up.
    14 => Wipe(node: NodeId),
    /// Carries out another command at a later time, if it is valid then.
    15 => Schedule {
        at: VirtualTime,
        /// Any command but this one.
        #[live = "scheduled"]
        command: Box<Command> as scheduled,
    },
    /// Changes the replication modes for later requests and background work.
    33 => SetModes(modes: Modes as stored),
    /// Drops a message in flight, or one that waits for a paused node.
    17 => Drop(message: MessageId),
    /// Makes a message in flight arrive this much later.
    18 => Delay {
        message: MessageId,
        by: Duration,
    },
    /// Sends a copy of a message in flight.
    19 => Duplicate(message: MessageId),
    /// Requests or cancels a change of the topology. A node that it adds gets the next number.
    20 => ChangeTopology(request: OperatorRequest),
    /// Starts a workload, which generates requests from now on.
    21 => StartWorkload(workload: Workload),
    /// Stops one workload, or all of them.
    22 => StopWorkload(workload: Option<WorkloadId>),
    /// Adds or drops an index of a table, or changes its TTL, its backups, its stream or its
    /// description.
    34 => Alter(table: TableName, change: Alteration as stored),
    /// Drops a table with all its data, and everything in progress about it. Another table may take
    /// its name.
    24 => DropTable(table: TableName),
    /// Creates or deletes a backup, or restores a table.
    35 => Archive(action: Archiving as stored),
    /// Crashes the transaction coordinators. Their successors take over the transactions in
    /// progress, but only when none of the old requests can still take effect.
    26 => CrashCoordinators,
    /// Sets the date that clocks show. The date never goes back: an earlier one becomes the next
    /// one after the present.
    27 => SetDate {
        date: Date,
        /// Whether the date then stands still until it is set again, however much virtual time
        /// passes.
        stands: bool,
    },
    /// Changes which nodes coordinate later requests.
    28 => SetCoordinator(coordinator: Coordinators),
    /// Sets the regions of a table. New ones get its items, and the others lose their replica tables.
    29 => Replicate(table: TableName, regions: Regions),
    /// Sets the fault of the links between a region and the others, until it is healed.
    30 => SetRegionFault(region: Region, fault: RegionFault),
    /// Suspends background work and retries until this time, or until the next command. Without a
    /// time, it only ends a suspension.
    31 => Suspend(until: Option<VirtualTime>),
    /// Sends the request of a client that reaches only this node, whatever the cluster's routing.
    36 => RequestVia(node: NodeId, #[live = "request"] request: Arc<ClientRequest>),
    /// Adds a rule that fails requests.
    37 => Fail(rule: Rule),
    /// Keeps the eventually consistent reads of a table, or those of one index, as of now.
    38 => Stale(table: TableName, index: Option<IndexName>),
    /// Lets the next requests count as one, such as a batch, which the rules with these numbers match.
    39 => Group {
        requests: u16,
        rules: Vec<u8>,
    },
    /// Splits the partition of an item, which becomes the first of the upper part.
    40 => Divide(key: ItemKey),
    /// Lets a node pass the leadership of its partitions on.
    41 => HandOver(order: Handover),
    /// Changes how much work the nodes can do, and what they do with more.
    42 => SetCapacity(changes: CapacityChanges),
    /// Sets the operations per second of one node.
    43 => SetNodeCapacity(node: NodeId, capacity: Limit),
    /// Starts a workload whose clients retry.
    44 => StartRetrying(workload: Workload, retries: Retries),
    /// Changes the requests per second of one running workload, or of all.
    45 => SetRate(workload: Option<WorkloadId>, rate: u32),
    /// Writes made-up items into a table.
    46 => Fill(fill: Box<Fill>),
}

impl Command {
    /// Returns the command that sends a request with the cluster's N, R and W, and without a context.
    pub fn plain_request(client: ClientId, key: ItemKey, action: Action) -> Self {
        let overrides = Overrides::default();
        Self::Request(Arc::new(ClientRequest { client, key, action, overrides, context: None }))
    }

    /// Returns the command that starts a workload. Without retries, it is the one that every version reads.
    pub fn start_workload(workload: Workload, retries: Retries) -> Self {
        match retries == Retries::default() {
            true => Self::StartWorkload(workload),
            false => Self::StartRetrying(workload, retries),
        }
    }

    /// Returns the workload that the command starts.
    pub fn workload(&self) -> Option<&Workload> {
        match self {
            Command::StartWorkload(workload) | Command::StartRetrying(workload, _) => {
                Some(workload)
            }
            _ => None,
        }
    }

    /// Returns the client's request that the command sends.
    pub fn request(&self) -> Option<&Arc<ClientRequest>> {
        match self {
            Command::Request(request) | Command::RequestVia(_, request) => Some(request),
            _ => None,
        }
    }
}

impl fmt::Display for Command {
    /// The command in the scenario language. Of an item to put, only the size is written.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::DefineTable(schema) => {
                write!(f, "table {}", schema.name)?;
                schema.key_attributes().try_for_each(|key| write!(f, " {key}"))?;
                schema.key_positions.iter().try_for_each(|rule| rule.fmt(f))?;
                match schema.resolution {
                    Resolution::LastWriterWins => Ok(()),
                    resolution => write!(f, " resolve={resolution}"),
                }
            }
            Command::DropTable(name) => {
                write!(f, "call DeleteTable '{{\"TableName\":\"{name}\"}}'")
            }
            Command::Request(request) => request.fmt(f),
            Command::RequestVia(node, request) => write!(f, "{request} via={node}"),
            Command::Crash(node) => write!(f, "crash {node}"),
            Command::Restart(node) => write!(f, "restart {node}"),
            Command::SetQuorum { r, w } => write!(f, "set r={r} w={w}"),
            Command::SetNetwork(network) => write!(f, "set network={network}"),
            Command::SetRouting(routing) => write!(f, "set routing={routing}"),
            Command::SetCoordinator(coordinator) => write!(f, "set coordinator={coordinator}"),
            Command::SetModes(modes) => {
                write!(f, "set{modes:#}")?;
                // If throttling is off, the modes say so already.
                f.write_str(if modes.throttling.is_on() { " throttling=on" } else { "" })
            }
            Command::Split(split) => split.fmt(f),
            Command::Fail(rule) => rule.fmt(f),
            Command::Stale(table, index) => {
                write!(f, "stale {}", quoted(table.as_str()))?;
                index.iter().try_for_each(|index| write!(f, " index={}", quoted(index.as_str())))
            }
            Command::Group { requests, rules } => {
                write!(f, "group {requests}")?;
                rules.iter().try_for_each(|rule| write!(f, " {rule}"))
            }
            Command::Divide(key) => write!(
                f,
                "divide {} {}",
                quoted(key.table().as_str()),
                quoted(&key.key().to_string())
            ),
            Command::HandOver(Handover { from, to }) => {
                write!(f, "handover {from}")?;
                to.iter().try_for_each(|to| write!(f, " to={to}"))
            }
            Command::Heal => f.write_str("heal"),
            Command::Replicate(table, regions) => write!(f, "replicate {table}{regions}"),
            Command::SetRegionFault(region, RegionFault::Isolated) => write!(f, "isolate {region}"),
            Command::SetRegionFault(region, RegionFault::Lag(lag)) => {
                write!(f, "lag {region} {}", bare_span(*lag))
            }
            Command::Suspend(None) => f.write_str("suspend off"),
            Command::Suspend(Some(until)) => {
                write!(f, "suspend until={}", bare_span(until.since(VirtualTime::ZERO)))
            }
            Command::CrashCoordinators => f.write_str("abandon"),
            Command::SetDate { date, stands } => {
                let date = bare_span(date.since(Date::ZERO));
                write!(f, "date {date}{}", if *stands { " stands=true" } else { "" })
            }
            Command::SetLink { between, fault, oneway } => {
                f.write_str("link")?;
                if let Some((a, b)) = between {
                    write!(f, " {a} {b}")?;
                }
                write!(f, "{fault}{}", if *oneway { " oneway=true" } else { "" })
            }
            Command::Pause(node) => write!(f, "pause {node}"),
            Command::Resume(node) => write!(f, "resume {node}"),
            Command::Slow { node, by } => write!(f, "slow {node} {}", bare_span(*by)),
            Command::SetClock { node, skew, drift_ppm } => {
                f.write_str(&clock(*node, *skew, *drift_ppm))
            }
            Command::Wipe(node) => write!(f, "wipe {node}"),
            Command::Drop(message) => write!(f, "drop {message}"),
            Command::Delay { message, by } => write!(f, "delay {message} {}", bare_span(*by)),
            Command::Duplicate(message) => write!(f, "duplicate {message}"),
            Command::ChangeTopology(request) => request.fmt(f),
            Command::StartWorkload(workload) => {
                write!(f, "workload {workload} table={}", workload.table)
            }
            Command::StartRetrying(workload, retries) => {
                write!(f, "workload {workload}{retries} table={}", workload.table)
            }
            Command::SetRate(None, rate) => write!(f, "workload set rate={rate}"),
            Command::SetRate(Some(id), rate) => write!(f, "workload set {id} rate={rate}"),
            Command::SetCapacity(changes) => write!(f, "set{changes}"),
            Command::SetNodeCapacity(node, capacity) => write!(f, "capacity {node} {capacity}"),
            Command::Archive(wanted) => wanted.fmt(f),
            Command::Alter(table, change) => f.write_str(&alteration::line(table.as_str(), change)),
            Command::Fill(fill) => write!(f, "fill {fill}"),
            Command::StopWorkload(None) => f.write_str("workload stop"),
            Command::StopWorkload(Some(workload)) => write!(f, "workload stop {workload}"),
            Command::Schedule { at, command } => {
                let at = bare_span(at.since(VirtualTime::ZERO));
                let command = command.to_string().replace('\\', "\\\\").replace('\'', "\\'");
                write!(f, "at {at} '{command}'")
            }
        }
    }
}

fn clock(node: NodeId, skew: Option<Skew>, drift_ppm: Option<i32>) -> String {
    let skew = skew.map(|skew| format!(" skew={}", signed(&skew.to_string().replace('µ', "u"))));
    let drift = drift_ppm.map(|ppm| format!(" drift={}", signed(&ppm.to_string())));
    format!("clock {node}{}{}", skew.unwrap_or_default(), drift.unwrap_or_default())
}

/// Quotes a negative number: an argument without quotes cannot begin with a sign.
fn signed(number: &str) -> String {
    match number.starts_with('-') {
        true => format!("'{number}'"),
        false => number.to_owned(),
    }
}
