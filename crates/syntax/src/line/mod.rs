//! The commands of the scenario language.

mod arguments;
mod display;

pub use arguments::{NodeNames, Segment, Term, WriteCondition};

use ringscope_engine::base::{Duration, MessageId, NodeId, Region, WorkloadId};
use ringscope_engine::data::Resolution;
use ringscope_engine::global::Consistency;
use ringscope_engine::protocol::load::Policy;
use ringscope_engine::protocol::{
    Coordinators, Interval, Millis, ModeChanges, QuorumMode, ReadRepair, ReplicationMode, Switch,
    Timestamps,
};
use ringscope_engine::ring::{Placement, Token, Weight};
use ringscope_engine::sim::{
    Exponent, HotSet, KeyPattern, NetworkPreset, Operation, RequestFault, Routing, SampleData, Skew,
};
use ringscope_engine::vector::{Distance, Vector};

/// One line of the scenario language: a command with its arguments.
#[derive(Clone, Debug, PartialEq, goldenscript::Command)]
pub enum Line {
    /// Creates a cluster. Arguments that are not given have their defaults.
    Cluster {
        #[arg(key)]
        nodes: Option<u16>,
        #[arg(key)]
        vnodes: Option<u16>,
        #[arg(key)]
        placement: Option<Placement>,
        #[arg(key)]
        n: Option<u8>,
        #[arg(key)]
        r: Option<u8>,
        #[arg(key)]
        w: Option<u8>,
        #[arg(key)]
        seed: Option<u64>,
        #[arg(key)]
        network: Option<NetworkPreset>,
        #[arg(key)]
        routing: Option<Routing>,
        #[arg(key)]
        coordinator: Option<Coordinators>,
        #[arg(key)]
        timeout: Option<Duration>,
        #[arg(key)]
        quorum: Option<QuorumMode>,
        #[arg(key)]
        handoff: Option<Switch>,
        #[arg(key)]
        repair: Option<ReadRepair>,
        #[arg(key)]
        timestamps: Option<Timestamps>,
        #[arg(key)]
        gossip: Option<Interval>,
        #[arg(key)]
        anti_entropy: Option<Interval>,
        #[arg(key)]
        collection: Option<Switch>,
        #[arg(key)]
        balancer: Option<Policy>,
        #[arg(key)]
        throttling: Option<Switch>,
        #[arg(key)]
        grace: Option<Interval>,
        #[arg(key)]
        replication: Option<ReplicationMode>,
        #[arg(key)]
        lease: Option<Millis>,
        #[arg(key)]
        margin: Option<u8>,
        #[arg(key)]
        ask_peers: Option<Switch>,
        #[arg(key)]
        heartbeat: Option<Millis>,
        #[arg(key)]
        log_entries: Option<u8>,
        #[arg(key)]
        partitions: Option<u8>,
        #[arg(key)]
        partition_writes: Option<u16>,
        #[arg(key)]
        partition_kb: Option<u32>,
        #[arg(key)]
        split_after: Option<Millis>,
        /// Sample data that the cluster holds from the start, such as `airports`.
        #[arg(key)]
        data: Option<SampleData>,
    },
    /// Declares a table with its keys, such as `year:N`, and how it resolves concurrent writes.
    Table {
        name: String,
        partition_key: Option<String>,
        sort_key: Option<String>,
        #[arg(key)]
        resolve: Option<Resolution>,
    },
    /// Adds a secondary index: its name, and the attributes of its partition key and of its sort
    /// key, joined by `+`. `index drop TABLE NAME` drops an index.
    Index {
        table: String,
        name: String,
        partition: Option<String>,
        sort: Option<String>,
        /// `all`, `keys`, or the names of the projected attributes.
        #[arg(key)]
        project: Option<String>,
        #[arg(key)]
        local: Option<bool>,
    },
    /// Sets the attribute with the second, since 1970, at which an item expires; or `off`.
    Expire {
        table: String,
        attribute: String,
        /// Whether expired items are hidden from reads before they are deleted.
        #[arg(key)]
        hide: Option<bool>,
    },
    /// Sets the regions of a table. With several, it is a global table.
    Replicate {
        table: String,
        regions: Vec<Region>,
        #[arg(key)]
        consistency: Option<Consistency>,
        #[arg(key)]
        witness: Option<Region>,
    },
    /// Shows the regions of global tables and their replication, or one item in each region.
    Regions {
        table: Option<String>,
        key: Option<String>,
    },
    /// Adds a rule that fails requests. The table can be `any`.
    Fail {
        operation: Operation,
        table: String,
        #[arg(key = "as")]
        fault: Option<RequestFault>,
        #[arg(key)]
        unprocessed: Option<u8>,
        #[arg(key)]
        key: Option<String>,
        #[arg(key)]
        after: Option<u32>,
        #[arg(key)]
        times: Option<u32>,
        #[arg(key)]
        percent: Option<u8>,
    },
    /// Keeps the eventually consistent reads of a table, or those of one index, as of now.
    Stale {
        table: String,
        #[arg(key)]
        index: Option<String>,
    },
    /// In a session log: the next requests count as one, which the rules with these numbers match.
    Group {
        requests: u16,
        #[cfg(not(windows))]
        rules: Vec<u8>,
        // There, a dependency of goldenscript makes its derived parser of `Vec<u8>` ambiguous.
        #[cfg(windows)]
        #[arg(many)]
        rules: Box<[u8]>,
    },
    /// Closes the open shards of a table's stream, or divides them.
    Shard {
        table: String,
        action: String,
    },
    /// Partitions the network between a region and the others.
    Isolate(Region),
    /// Delays everything between a region and the others.
    Lag {
        region: Region,
        by: Duration,
    },
    /// Shows how far every index is behind its table.
    Indexes,
    /// Writes a whole item.
    Put {
        table: String,
        key: String,
        item: Option<String>,
        #[arg(key)]
        n: Option<u8>,
        #[arg(key)]
        w: Option<u8>,
        #[arg(key)]
        context: Option<String>,
        #[arg(key = "if")]
        condition: Option<WriteCondition>,
        #[arg(key)]
        old: Option<bool>,
        #[arg(key)]
        via: Option<NodeId>,
        #[arg(key)]
        wait: Option<bool>,
    },
    /// Reads an item.
    Get {
        table: String,
        key: String,
        #[arg(key)]
        n: Option<u8>,
        #[arg(key)]
        r: Option<u8>,
        #[arg(key)]
        consistent: Option<bool>,
        #[arg(key)]
        via: Option<NodeId>,
        #[arg(key)]
        wait: Option<bool>,
    },
    /// Deletes an item.
    Delete {
        table: String,
        key: String,
        #[arg(key)]
        n: Option<u8>,
        #[arg(key)]
        w: Option<u8>,
        #[arg(key)]
        context: Option<String>,
        #[arg(key = "if")]
        condition: Option<WriteCondition>,
        #[arg(key)]
        old: Option<bool>,
        #[arg(key)]
        via: Option<NodeId>,
        #[arg(key)]
        wait: Option<bool>,
    },
    /// Changes attributes of an item, by an update expression with literals.
    Update {
        table: String,
        key: String,
        update: String,
        #[arg(key = "if")]
        condition: Option<WriteCondition>,
        #[arg(key)]
        via: Option<NodeId>,
        #[arg(key)]
        wait: Option<bool>,
    },
    /// Reads the items of one partition key in order, by a key condition with literals.
    Query {
        table: String,
        condition: String,
        #[arg(key)]
        index: Option<String>,
        #[arg(key)]
        filter: Option<String>,
        #[arg(key)]
        project: Option<String>,
        #[arg(key)]
        limit: Option<u32>,
        #[arg(key)]
        reverse: Option<bool>,
        #[arg(key)]
        consistent: Option<bool>,
        #[arg(key)]
        after: Option<String>,
        #[arg(key)]
        wait: Option<bool>,
    },
    /// Reads all items of a table, in the order of the ring.
    Scan {
        table: String,
        #[arg(key)]
        index: Option<String>,
        #[arg(key)]
        filter: Option<String>,
        #[arg(key)]
        project: Option<String>,
        #[arg(key)]
        limit: Option<u32>,
        #[arg(key)]
        consistent: Option<bool>,
        #[arg(key)]
        segment: Option<Segment>,
        /// Reads the state of the table at this time.
        #[arg(key)]
        at: Option<Duration>,
        #[arg(key)]
        after: Option<String>,
        #[arg(key)]
        wait: Option<bool>,
    },
    /// Reads the items whose vectors, in an attribute, are nearest to a given one.
    Search {
        table: String,
        attribute: String,
        vector: Vector,
        #[arg(key)]
        top: Option<u32>,
        #[arg(key)]
        distance: Option<Distance>,
        #[arg(key)]
        project: Option<String>,
        #[arg(key)]
        wait: Option<bool>,
    },
    /// A request that no other line can express, as the session log encodes it.
    Ask {
        request: String,
        #[arg(key)]
        via: Option<NodeId>,
        #[arg(key)]
        wait: Option<bool>,
    },
    /// Sends a request of DynamoDB's API, in JSON.
    Call {
        operation: String,
        input: Option<String>,
        #[arg(key)]
        wait: Option<bool>,
    },
    /// A table, or a change of one, as the session log encodes it.
    Schema(String),
    Crash(Vec<NodeId>),
    Restart(Vec<NodeId>),
    /// The nodes process nothing until they are resumed.
    Pause(Vec<NodeId>),
    Resume(Vec<NodeId>),
    /// The nodes lose their disks.
    Wipe(Vec<NodeId>),
    /// Delays each message and each disk sync of a node.
    Slow {
        node: NodeId,
        by: Duration,
    },
    /// Sets a node's clock: how far it is ahead, and how much it gains, in microseconds per second.
    Clock {
        node: NodeId,
        #[arg(key)]
        skew: Option<Skew>,
        #[arg(key)]
        drift: Option<i32>,
    },
    /// Sets the date, as a span since the beginning of 2026. With `stands`, it does not advance.
    Date {
        date: Duration,
        #[arg(key)]
        stands: Option<bool>,
    },
    /// Partitions the network between these nodes and others, or all others.
    Split {
        nodes: Vec<NodeId>,
        #[arg(key)]
        from: Option<NodeNames>,
        #[arg(key)]
        oneway: Option<bool>,
    },
    /// Makes the link between two nodes, or every link, delay, lose or duplicate messages.
    Link {
        one: Option<NodeId>,
        other: Option<NodeId>,
        #[arg(key)]
        latency: Option<Duration>,
        #[arg(key)]
        loss: Option<u8>,
        #[arg(key)]
        duplicate: Option<u8>,
        #[arg(key)]
        oneway: Option<bool>,
    },
    /// Ends all network partitions and faults of links and regions.
    Heal,
    /// Crashes the coordinators of transactions. Others finish or abort what they had begun.
    Abandon,
    /// Drops a message in flight.
    Drop(MessageId),
    /// Delays a message in flight.
    Delay {
        message: MessageId,
        by: Duration,
    },
    /// Delivers a message in flight twice.
    Duplicate(MessageId),
    /// Adds a node.
    Add {
        node: Option<NodeId>,
        #[arg(key)]
        weight: Option<Weight>,
    },
    /// Removes a node, after it has transferred its data.
    Remove(NodeId),
    /// Replaces a dead node by a new one.
    Replace {
        node: NodeId,
        #[arg(key)]
        by: Option<NodeId>,
    },
    /// Changes a node's weight, and so its share of the ring.
    Weigh {
        node: NodeId,
        weight: Weight,
    },
    /// Changes the number of vnodes of every node.
    Vnodes(u16),
    /// Moves the token range that ends at a token to another node.
    Move {
        token: Token,
        #[arg(key)]
        to: NodeId,
    },
    /// Splits the token range that ends at a token, and moves its first part to a node.
    Cut {
        token: Token,
        #[arg(key)]
        at: Token,
        #[arg(key)]
        to: NodeId,
    },
    /// Cancels the topology change in progress.
    Cancel,
    /// Splits the partition of an item, which becomes the first of the upper part.
    Divide {
        table: String,
        key: String,
    },
    /// Lets a node pass the leadership of its partitions on, without waiting for a lease.
    Handover {
        node: NodeId,
        #[arg(key)]
        to: Option<NodeId>,
    },
    /// Shows the partitions of one table, or of all.
    Partitions(Option<String>),
    /// Shows the logs of an item's partition.
    Log {
        table: String,
        key: String,
    },
    /// Shows the members, the change in progress, and which nodes do not know of it yet.
    Topology,
    /// Shows the load that the balancer measures, what it did, and why.
    Balancer,
    /// Schedules a line for a time.
    At {
        instant: Duration,
        line: String,
    },
    /// Schedules a line for the end of a span that begins now.
    In {
        span: Duration,
        line: String,
    },
    /// Starts a workload, which sends requests automatically, or stops one.
    Workload {
        term: Option<Term>,
        which: Option<WorkloadId>,
        #[arg(key)]
        rate: Option<u32>,
        #[arg(key)]
        reads: Option<u8>,
        #[arg(key)]
        items: Option<u32>,
        #[arg(key)]
        keys: Option<KeyPattern>,
        #[arg(key)]
        exponent: Option<Exponent>,
        #[arg(key)]
        hot: Option<HotSet>,
        #[arg(key)]
        size: Option<u32>,
        #[arg(key)]
        table: Option<String>,
        #[arg(key)]
        clients: Option<u8>,
    },
    /// Shows the running workloads, and the results of all recent requests.
    Workloads,
    /// Changes the settings of a running cluster.
    Set {
        #[arg(key)]
        r: Option<u8>,
        #[arg(key)]
        w: Option<u8>,
        #[arg(key)]
        network: Option<NetworkPreset>,
        #[arg(key)]
        routing: Option<Routing>,
        #[arg(key)]
        coordinator: Option<Coordinators>,
        #[arg(key)]
        quorum: Option<QuorumMode>,
        #[arg(key)]
        handoff: Option<Switch>,
        #[arg(key)]
        repair: Option<ReadRepair>,
        #[arg(key)]
        timestamps: Option<Timestamps>,
        #[arg(key)]
        gossip: Option<Interval>,
        #[arg(key)]
        anti_entropy: Option<Interval>,
        #[arg(key)]
        collection: Option<Switch>,
        #[arg(key)]
        balancer: Option<Policy>,
        #[arg(key)]
        throttling: Option<Switch>,
        #[arg(key)]
        grace: Option<Interval>,
        #[arg(key)]
        replication: Option<ReplicationMode>,
        #[arg(key)]
        lease: Option<Millis>,
        #[arg(key)]
        margin: Option<u8>,
        #[arg(key)]
        ask_peers: Option<Switch>,
        #[arg(key)]
        heartbeat: Option<Millis>,
        #[arg(key)]
        log_entries: Option<u8>,
        #[arg(key)]
        partitions: Option<u8>,
        #[arg(key)]
        partition_writes: Option<u16>,
        #[arg(key)]
        partition_kb: Option<u32>,
        #[arg(key)]
        split_after: Option<Millis>,
    },
    /// Lets virtual time pass: until the cluster is idle, for a span, until a time, or until the
    /// trace has this many events.
    Run {
        span: Option<Duration>,
        #[arg(key)]
        until: Option<Duration>,
        #[arg(key)]
        after: Option<u64>,
    },
    /// Runs this many steps of the simulation.
    Step(Option<u64>),
    /// Suspends background work until a time or the next command; `off` ends that. A long `run`
    /// does so by itself.
    Suspend {
        switch: Option<String>,
        #[arg(key)]
        until: Option<Duration>,
    },
    /// Shows what every owner stores for an item.
    Replicas {
        table: String,
        key: String,
    },
    /// Shows an item's position, and the search along the ring for its owners.
    Locate {
        table: String,
        key: String,
    },
    /// Shows the state of every node.
    Nodes,
    /// Shows the network preset, the network's faults, and what is scheduled.
    Network,
    /// Shows every message in flight.
    Messages,
    /// Shows every node's share of the ring, and how even the shares are.
    Ring,
    /// Forecasts the effect of a line that changes the topology.
    Plan(String),
    /// Compares how evenly three placements share the load, with the same amount of metadata.
    Placements,
    /// Shows the hints that nodes store for others.
    Hints,
    /// Shows which nodes each node suspects to be down.
    Views,
    /// Checks whether the requests so far are linearizable: all, or those about one table or item.
    Check {
        table: Option<String>,
        key: Option<String>,
    },
    /// Shows the messages and bytes sent so far.
    Traffic,
    /// Shows the digests of trace and state.
    Digest,
    /// Shows how one command is written, or all of them.
    Help(Option<String>),
    Snapshot(String),
    /// Takes snapshots at regular intervals of virtual time; `off` ends that.
    Snapshots {
        switch: Option<String>,
        #[arg(key)]
        every: Option<Duration>,
        #[arg(key)]
        keep: Option<u8>,
    },
    /// Restores the cluster from a snapshot. With `as=`, creates a table from a backup, or with
    /// `at=` from the state of another one at that time.
    Restore {
        name: String,
        #[arg(key = "as")]
        table: Option<String>,
        #[arg(key)]
        at: Option<Duration>,
        #[arg(key)]
        wait: Option<bool>,
    },
    /// Backs up a table. `backup drop NAME` deletes a backup.
    Backup {
        table: String,
        which: Option<String>,
        #[arg(key = "as")]
        name: Option<String>,
        #[arg(key)]
        wait: Option<bool>,
    },
    /// Shows all backups, and the tables that can be restored.
    Backups,
    /// Turns point-in-time recovery of a table `on`, for this many days, or `off`.
    Pitr {
        table: String,
        switch: String,
        #[arg(key)]
        days: Option<u8>,
    },
    /// Goes back to just before the last event, this many times.
    Back(Option<u64>),
    /// Goes forward to the next event, this many times.
    Forward(Option<u64>),
    /// Goes to a time, the `start` or `end` of the branch, just after an event, or a bookmark.
    Goto {
        place: Option<String>,
        #[arg(key)]
        event: Option<u64>,
        #[arg(key)]
        mark: Option<String>,
    },
    /// Goes back to before the last line that changed something.
    Undo,
    /// Sets a bookmark at the cursor.
    Mark(String),
    /// Shows all branches.
    Branches,
    /// Switches to another branch, or renames the present one.
    Branch {
        name: Option<String>,
        #[arg(key)]
        rename: Option<String>,
    },
    /// Compares the data and the traces of two branches.
    Compare {
        one: String,
        other: String,
    },
    /// Deletes a branch.
    Discard(String),
    /// Sets which events are shown: `on`, `off` (only answers), or `all` (also routine ones).
    Trace(String),
}

impl Line {
    /// Whether the next line waits until this one has ended. Only `wait=false` turns that off.
    pub fn waits(&self) -> bool {
        wait_argument(self) != Some(false)
    }

    /// Returns the value of `via=`: the only node that the client reaches for this request.
    pub fn via(&self) -> Option<NodeId> {
        match self {
            Line::Put { via, .. }
            | Line::Get { via, .. }
            | Line::Delete { via, .. }
            | Line::Update { via, .. }
            | Line::Ask { via, .. } => *via,
            _ => None,
        }
    }
}

/// Returns the value of `wait=`, or its default; `None` if the command has no such argument, and
/// for a `call` that waits: it can have several requests.
pub fn wait_argument(line: &Line) -> Option<bool> {
    match line {
        Line::Put { wait, .. }
        | Line::Get { wait, .. }
        | Line::Delete { wait, .. }
        | Line::Update { wait, .. }
        | Line::Query { wait, .. }
        | Line::Scan { wait, .. }
        | Line::Search { wait, .. }
        | Line::Backup { wait, .. }
        | Line::Restore { wait, .. }
        | Line::Ask { wait, .. } => Some(wait.unwrap_or(true)),
        Line::Call { wait: Some(false), .. } => Some(false),
        _ => None,
    }
}

/// Returns the modes that a `cluster` or `set` line names.
pub fn modes_in(line: &Line) -> ModeChanges {
    macro_rules! named {
        ($($mode:ident)+) => {
            match *line {
                Line::Cluster { $($mode,)+ .. } | Line::Set { $($mode,)+ .. } => ModeChanges { $($mode,)+ },
                _ => ModeChanges::default(),
            }
        };
    }
    named! {
        quorum handoff repair timestamps gossip anti_entropy collection balancer throttling grace
        replication lease margin ask_peers heartbeat log_entries
        partitions partition_writes partition_kb split_after
    }
}
