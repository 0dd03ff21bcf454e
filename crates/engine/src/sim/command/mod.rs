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

use super::network::faults::{LinkFault, Split, bare_span};
use super::time::Skew;
use super::{NetworkPreset, Routing, Rule, Workload};
use crate::base::{Date, Duration, MessageId, NodeId, Region, VirtualTime, WorkloadId, quoted};
use crate::data::{IndexName, Resolution, TableName, TableSchema};
use crate::global::{RegionFault, Regions};
use crate::partition::Handover;
use crate::protocol::{ClientRequest, Coordinators, Modes};
use crate::ring::OperatorRequest;
use crate::storage::ItemKey;

/// A change to the world, made from outside.
///
/// Its `serde` encoding is a stored format, which every later version reads.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Declares a table.
    DefineTable(TableSchema),
    /// Sends a client's request.
    Request(Arc<ClientRequest>),
    /// Crashes a node's process. Log records that are not durable are lost, except for those that
    /// may already have reached the disk.
    Crash(NodeId),
    /// Restarts a crashed node from its commit log.
    Restart(NodeId),
    /// Changes R and W for later requests.
    SetQuorum {
        r: u8,
        w: u8,
    },
    /// Changes the latencies of later messages. Nodes keep the zones in which the cluster was
    /// placed.
    SetNetwork(NetworkPreset),
    SetRouting(Routing),
    /// Partitions the network: messages between some nodes are lost until it is healed. Several
    /// partitions add up.
    Split(Split),
    /// Ends all network partitions and all faults of links, regions and requests.
    Heal,
    /// Sets the fault of the link between two nodes or, without `between`, of every link between
    /// nodes that has no fault of its own. It replaces the previous one; an empty fault removes it.
    SetLink {
        between: Option<(NodeId, NodeId)>,
        fault: LinkFault,
        /// Whether only messages from the first node to the second are affected.
        oneway: bool,
    },
    /// Pauses a node's process, as a long garbage collection does. It handles no message and sends
    /// no response. New settings of the cluster still reach it.
    Pause(NodeId),
    /// Resumes a paused process, which then handles everything that waited, in order of arrival.
    Resume(NodeId),
    /// Delays every message that a node sends, and every sync of its log, by this much.
    Slow {
        node: NodeId,
        by: Duration,
    },
    /// Sets a node's clock: its skew, its drift, or both.
    SetClock {
        node: NodeId,
        skew: Option<Skew>,
        /// Microseconds gained on each second.
        drift_ppm: Option<i32>,
    },
    /// Destroys a node's disk with all its data, and crashes its process if it is up.
    Wipe(NodeId),
    /// Carries out another command at a later time, if it is valid then.
    Schedule {
        at: VirtualTime,
        /// Any command but this one.
        command: Box<Command>,
    },
    /// Changes the replication modes for later requests and background work.
    SetModes(Modes),
    /// Drops a message in flight, or one that waits for a paused node.
    Drop(MessageId),
    /// Makes a message in flight arrive this much later.
    Delay {
        message: MessageId,
        by: Duration,
    },
    /// Sends a copy of a message in flight.
    Duplicate(MessageId),
    /// Requests or cancels a change of the topology. A node that it adds gets the next number.
    ChangeTopology(OperatorRequest),
    /// Starts a workload, which generates requests from now on.
    StartWorkload(Workload),
    /// Stops one workload, or all of them.
    StopWorkload(Option<WorkloadId>),
    /// Adds or drops an index of a table, or changes its TTL, its backups, its stream or its
    /// description.
    Alter(TableName, Alteration),
    /// Drops a table with all its data, and everything in progress about it. Another table may take
    /// its name.
    DropTable(TableName),
    /// Creates or deletes a backup, or restores a table.
    Archive(Archiving),
    /// Crashes the transaction coordinators. Their successors take over the transactions in
    /// progress, but only when none of the old requests can still take effect.
    CrashCoordinators,
    /// Sets the date that clocks show. The date never goes back: an earlier one becomes the next
    /// one after the present.
    SetDate {
        date: Date,
        /// Whether the date then stands still until it is set again, however much virtual time
        /// passes.
        stands: bool,
    },
    /// Changes which nodes coordinate later requests.
    SetCoordinator(Coordinators),
    /// Sets the regions of a table. New ones get its items, and the others lose their replica tables.
    Replicate(TableName, Regions),
    /// Sets the fault of the links between a region and the others, until it is healed.
    SetRegionFault(Region, RegionFault),
    /// Suspends background work and retries until this time, or until the next command. Without a
    /// time, it only ends a suspension.
    Suspend(Option<VirtualTime>),
    /// Sends the request of a client that reaches only this node, whatever the cluster's routing.
    RequestVia(NodeId, Arc<ClientRequest>),
    /// Adds a rule that fails requests.
    Fail(Rule),
    /// Keeps the eventually consistent reads of a table, or those of one index, as of now.
    Stale(TableName, Option<IndexName>),
    /// Lets the next requests count as one, such as a batch, which the rules with these numbers match.
    Group {
        requests: u16,
        rules: Vec<u8>,
    },
    /// Splits the partition of an item, which becomes the first of the upper part.
    Divide(ItemKey),
    /// Lets a node pass the leadership of its partitions on.
    HandOver(Handover),
}

impl Command {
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
                match schema.resolution {
                    Resolution::LastWriterWins => Ok(()),
                    resolution => write!(f, " resolve={resolution}"),
                }
            }
            Command::DropTable(name) => f.write_str(&dropped(name)),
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
            Command::SetDate { date, stands } => f.write_str(&set_date(*date, *stands)),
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
            Command::Archive(wanted) => wanted.fmt(f),
            Command::Alter(table, change) => f.write_str(&alteration::line(table.as_str(), change)),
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

fn set_date(date: Date, stands: bool) -> String {
    let date = bare_span(date.since(Date::ZERO));
    format!("date {date}{}", if stands { " stands=true" } else { "" })
}

fn dropped(table: &TableName) -> String {
    format!("call DeleteTable '{{\"TableName\":\"{table}\"}}'")
}

/// Quotes a negative number: an argument without quotes cannot begin with a sign.
fn signed(number: &str) -> String {
    match number.starts_with('-') {
        true => format!("'{number}'"),
        false => number.to_owned(),
    }
}
