//! The commands of the scenario language.

mod arguments;
#[macro_use]
mod declare;

pub use arguments::{KeyHash, Level, NodeNames, Segment, Term, Tokens, WriteCondition};
pub(crate) use declare::{LEVEL, name_in};

use ringscope_engine::base::{Duration, MessageId, NodeId, Region, WorkloadId};
use ringscope_engine::data::Resolution;
use ringscope_engine::global::Consistency;
use ringscope_engine::protocol::load::Policy;
use ringscope_engine::protocol::{
    Coordinators, Interval, Limit, Millis, ModeChanges, QuorumMode, ReadRepair, ReplicationMode,
    Switch, Timestamps,
};
use ringscope_engine::ring::{NodeTokens, Placement, Positions, Token, Weight, Zones};
use ringscope_engine::sim::{
    CapacityChanges, Exponent, HotSet, KeyPattern, Late, NetworkPreset, Operation, Recipe,
    RequestFault, Routing, SampleData, ServiceTime, Skew,
};
use ringscope_engine::vector::{Distance, Vector};

/// The kinds of lines. A program that runs lines has to know no more of a new command than its kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineKind {
    /// Becomes commands of the engine.
    Change,
    /// Only reads the cluster's state.
    Report,
    /// Lets virtual time pass.
    Time,
    /// Needs the record of the run: it moves in it, or is about its branches.
    Travel,
    /// Is about the session itself: its cluster, its snapshots, its output.
    Session,
}

#[cfg(not(windows))]
type RuleNumbers = Vec<u8>;
/// There, a dependency of goldenscript makes its derived parser of `Vec<u8>` ambiguous.
#[cfg(windows)]
type RuleNumbers = Box<[u8]>;

// In the order of `help`.
lines! {
    /// Creates a cluster. Arguments that are not given have their defaults.
    Session "cluster nodes=5 vnodes=16 n=3 r=2 w=2 seed=1 network=lan zones='A,B C,D E', cluster positions=100 tokens='A:10 B:45,80 C:72', or cluster replication=leader" =>
    Cluster {} named {
        nodes: Option<u16>,
        vnodes: Option<u16>,
        placement: Option<Placement>,
        /// Numbers the ring's positions, from 0 on.
        positions: Option<Positions>,
        tokens: Option<NodeTokens>,
        zones: Option<Zones>,
        n: Option<u8>,
        r: Option<u8>,
        r_level: Option<Level>,
        w: Option<u8>,
        w_level: Option<Level>,
        seed: Option<u64>,
        network: Option<NetworkPreset>,
        routing: Option<Routing>,
        coordinator: Option<Coordinators>,
        timeout: Option<Duration>,
        quorum: Option<QuorumMode>,
        handoff: Option<Switch>,
        repair: Option<ReadRepair>,
        timestamps: Option<Timestamps>,
        gossip: Option<Interval>,
        anti_entropy: Option<Interval>,
        collection: Option<Switch>,
        balancer: Option<Policy>,
        throttling: Option<Switch>,
        grace: Option<Interval>,
        replication: Option<ReplicationMode>,
        lease: Option<Millis>,
        margin: Option<u8>,
        ask_peers: Option<Switch>,
        heartbeat: Option<Millis>,
        log_entries: Option<u8>,
        partitions: Option<u8>,
        partition_writes: Option<u16>,
        partition_kb: Option<u32>,
        split_after: Option<Millis>,
        /// The operations that each node can do in a second.
        capacity: Option<Limit>,
        service: Option<ServiceTime>,
        queue: Option<Limit>,
        late: Option<Late>,
        /// Sample data that the cluster holds from the start, such as `airports`.
        data: Option<SampleData>,
    },
    /// Declares a table with its keys, such as `year:N`, and how it resolves concurrent writes.
    Change "table Airports iata, or on a numbered ring: table Keys 'id:N' hash=mod, table Fruit name at='apple:17 pear:80'" =>
 Table {
        name: String,
        partition_key: Option<String>,
        sort_key: Option<String>,
    } named {
        resolve: Option<Resolution>,
        hash: Option<KeyHash>,
        /// The positions of some keys, such as `apple:17 pear:80`.
        at: Option<String>,
    },
    /// Adds a secondary index: its name, and the attributes of its partition key and of its sort
    /// key, joined by `+`. `index drop TABLE NAME` drops an index.
    Change "index Airports by-place state+country city project=name, or index drop Airports by-place" =>
    Index {
        table: String,
        name: String,
        partition: Option<String>,
        sort: Option<String>,
    } named {
        /// `all`, `keys`, or the names of the projected attributes.
        project: Option<String>,
        local: Option<bool>,
    },
    /// Shows how far every index is behind its table.
    Report "indexes" => Indexes,
    /// Sets the attribute with the second, since 1970, at which an item expires; or `off`.
    Change "expire Airports closes hide=true, or expire Airports off" => Expire {
        table: String,
        attribute: String,
    } named {
        /// Whether expired items are hidden from reads before they are deleted.
        hide: Option<bool>,
    },
    /// Writes a whole item.
    Change "put Airports SEA '{\"city\":\"Seattle\"}' if=absent" => Put {
        table: String,
        key: String,
        item: Option<String>,
    } named {
        n: Option<u8>,
        w: Option<u8>,
        w_level: Option<Level>,
        context: Option<String>,
        condition as "if": Option<WriteCondition>,
        old: Option<bool>,
        via: Option<NodeId>,
        wait: Option<bool>,
    },
    /// Reads an item.
    Change "get Airports SEA consistent=true" => Get {
        table: String,
        key: String,
    } named {
        n: Option<u8>,
        r: Option<u8>,
        r_level: Option<Level>,
        consistent: Option<bool>,
        via: Option<NodeId>,
        wait: Option<bool>,
    },
    /// Deletes an item.
    Change "delete Airports SEA if='A1.1@288µs'" => Delete {
        table: String,
        key: String,
    } named {
        n: Option<u8>,
        w: Option<u8>,
        w_level: Option<Level>,
        context: Option<String>,
        condition as "if": Option<WriteCondition>,
        old: Option<bool>,
        via: Option<NodeId>,
        wait: Option<bool>,
    },
    /// Changes attributes of an item, by an update expression with literals.
    Change "update Airports SEA 'SET visits = visits + 1' if='attribute_exists(visits)'" =>
    Update {
        table: String,
        key: String,
        update: String,
    } named {
        condition as "if": Option<WriteCondition>,
        via: Option<NodeId>,
        wait: Option<bool>,
    },
    /// Reads the items of one partition key in order, by a key condition with literals.
    Change "query Music 'artist = \"Acme\" AND song > \"B\"' filter='year > 1999' limit=10" =>
    Query {
        table: String,
        condition: String,
    } named {
        index: Option<String>,
        filter: Option<String>,
        project: Option<String>,
        limit: Option<u32>,
        reverse: Option<bool>,
        consistent: Option<bool>,
        after: Option<String>,
        wait: Option<bool>,
    },
    /// Reads all items of a table, in the order of the ring.
    Change "scan Airports filter='state = \"WA\"' project=city limit=10 segment=0/4 at=2s" =>
    Scan {
        table: String,
    } named {
        index: Option<String>,
        filter: Option<String>,
        project: Option<String>,
        limit: Option<u32>,
        consistent: Option<bool>,
        segment: Option<Segment>,
        /// Reads the state of the table at this time.
        at: Option<Duration>,
        after: Option<String>,
        wait: Option<bool>,
    },
    /// Reads the items whose vectors, in an attribute, are nearest to a given one.
    Change "search Docs embedding '[0.6,0.8]' top=3 distance=euclidean project=title" => Search {
        table: String,
        attribute: String,
        vector: Vector,
    } named {
        top: Option<u32>,
        distance: Option<Distance>,
        project: Option<String>,
        wait: Option<bool>,
    },
    /// A request that no other line can express, as the session log encodes it.
    Change "ask … as a session log wrote it" => Ask {
        request: String,
    } named {
        via: Option<NodeId>,
        wait: Option<bool>,
    },
    /// Sends a request of DynamoDB's API, in JSON.
    Change "call GetItem '{\"TableName\":\"Airports\",\"Key\":{\"iata\":{\"S\":\"SEA\"}}}'" =>
    Call {
        operation: String,
        input: Option<String>,
    } named {
        wait: Option<bool>,
    },
    /// A table, or a change of one, as the session log encodes it.
    Change "schema … as a session log wrote it" => Schema(encoded: String),
    Change "crash B, or crash zone=2" => Crash(nodes: Vec<NodeId>),
    Change "restart B, or restart zone=2" => Restart(nodes: Vec<NodeId>),
    /// The nodes process nothing until they are resumed.
    Change "pause B" => Pause(nodes: Vec<NodeId>),
    Change "resume B" => Resume(nodes: Vec<NodeId>),
    /// The nodes lose their disks.
    Change "wipe B" => Wipe(nodes: Vec<NodeId>),
    /// Does one of these to all nodes of a zone. `crash zone=2` is read as this line.
    Change "zone 2 crash, or restart, pause, resume or wipe" => Zone {
        number: usize,
        action: String,
    },
    /// Delays each message and each disk sync of a node.
    Change "slow B 20ms" => Slow {
        node: NodeId,
        by: Duration,
    },
    /// Sets a node's clock: how far it is ahead, and how much it gains, in microseconds per second.
    Change "clock B skew='-5s' drift=200" => Clock {
        node: NodeId,
    } named {
        skew: Option<Skew>,
        drift: Option<i32>,
    },
    /// Partitions the network between these nodes and others, or all others.
    Change "split A B from='C D' oneway=true" => Split {
        nodes: Vec<NodeId>,
    } named {
        from: Option<NodeNames>,
        oneway: Option<bool>,
    },
    /// Makes the link between two nodes, or every link, delay, lose or duplicate messages.
    Change "link A B latency=50ms loss=10 duplicate=5 oneway=true" => Link {
        one: Option<NodeId>,
        other: Option<NodeId>,
    } named {
        latency: Option<Duration>,
        loss: Option<u8>,
        duplicate: Option<u8>,
        oneway: Option<bool>,
    },
    /// Adds a rule that fails requests. The table can be `any`.
    Change "fail PutItem Orders as=throttle key=o1 after=3 times=2 percent=10" => Fail {
        operation: Operation,
        table: String,
    } named {
        fault as "as": Option<RequestFault>,
        unprocessed: Option<u8>,
        key: Option<String>,
        after: Option<u32>,
        times: Option<u32>,
        percent: Option<u8>,
    },
    /// Keeps the eventually consistent reads of a table, or those of one index, as of now.
    Change "stale Orders, or stale Orders index=by-customer" => Stale {
        table: String,
    } named {
        index: Option<String>,
    },
    /// In a session log: the next requests count as one, which the rules with these numbers match.
    Change "group … as a session log wrote it" => Group {
        requests: u16,
        #[arg(many)]
        rules: RuleNumbers,
    },
    /// Closes the open shards of a table's stream, or divides them.
    Change "shard Orders close, or shard Orders divide" => Shard {
        table: String,
        action: String,
    },
    /// Ends all network partitions and faults of links and regions.
    Change "heal" => Heal,
    /// Sets the regions of a table. With several, it is a global table.
    Change "replicate Orders us-east-1 eu-west-1 us-west-2 consistency=strong" => Replicate {
        table: String,
        regions: Vec<Region>,
    } named {
        consistency: Option<Consistency>,
        witness: Option<Region>,
    },
    /// Shows the regions of global tables and their replication, or one item in each region.
    Report "regions, or regions Orders o1" => Regions {
        table: Option<String>,
        key: Option<String>,
    },
    /// Partitions the network between a region and the others.
    Change "isolate eu-west-1" => Isolate(region: Region),
    /// Delays everything between a region and the others.
    Change "lag eu-west-1 2s" => Lag {
        region: Region,
        by: Duration,
    },
    /// Crashes the coordinators of transactions. Others finish or abort what they had begun.
    Change "abandon" => Abandon,
    /// Sets the date, as a span since the beginning of 2026. With `stands`, it does not advance.
    Change "date 30d" => Date {
        date: Duration,
    } named {
        stands: Option<bool>,
    },
    /// Drops a message in flight.
    Change "drop m17" => Drop(message: MessageId),
    /// Delays a message in flight.
    Change "delay m17 50ms" => Delay {
        message: MessageId,
        by: Duration,
    },
    /// Delivers a message in flight twice.
    Change "duplicate m17" => Duplicate(message: MessageId),
    /// Adds a node.
    Change "add, add F weight=2 zone=2, or on a numbered ring: add D at=55" => Add {
        node: Option<NodeId>,
    } named {
        weight: Option<Weight>,
        at: Option<Tokens>,
        zone: Option<usize>,
    },
    /// Removes a node, after it has transferred its data.
    Change "remove C" => Remove(node: NodeId),
    /// Replaces a dead node by a new one.
    Change "replace C" => Replace {
        node: NodeId,
    } named {
        by: Option<NodeId>,
    },
    /// Changes a node's weight, and so its share of the ring.
    Change "weigh C 0.5" => Weigh {
        node: NodeId,
        weight: Weight,
    },
    /// Changes the number of vnodes of every node.
    Change "vnodes 32" => Vnodes(count: u16),
    /// Moves the token range that ends at a token to another node.
    Change "move 45 to=F, with a position, or a token of 32 digits as locate shows it" => Move {
        token: Token,
    } named {
        to: NodeId,
    },
    /// Splits the token range that ends at a token, and moves its first part to a node.
    Change "cut 45 at=30 to=F, with positions, or tokens of 32 digits as locate shows them" => Cut {
        token: Token,
    } named {
        at: Token,
        to: NodeId,
    },
    /// Puts a token at another position. It keeps its node.
    Change "shift 45 to=50" => Shift {
        token: Token,
    } named {
        to: Token,
    },
    /// Cancels the topology change in progress.
    Change "cancel" => Cancel,
    /// Splits the partition of an item, which becomes the first of the upper part.
    Change "divide Airports SEA" => Divide {
        table: String,
        key: String,
    },
    /// Lets a node pass the leadership of its partitions on, without waiting for a lease.
    Change "handover B, or handover B to=C" => Handover {
        node: NodeId,
    } named {
        to: Option<NodeId>,
    },
    /// Shows the partitions of one table, or of all.
    Report "partitions, or partitions Airports" => Partitions(table: Option<String>),
    /// Shows the logs of an item's partition.
    Report "log Airports SEA" => Log {
        table: String,
        key: String,
    },
    /// Shows the members, the change in progress, and which nodes do not know of it yet.
    Report "topology" => Topology,
    /// Shows the load that the balancer measures, what it did, and why.
    Report "balancer" => Balancer,
    /// Schedules a line for a time.
    Change "at 2s 'crash B'" => At {
        instant: Duration,
        line: String,
    },
    /// Schedules a line for the end of a span that begins now.
    Change "in 50ms 'crash B'" => In {
        span: Duration,
        line: String,
    },
    /// Changes the settings of a running cluster.
    Change "set r=1 w=3 quorum=sloppy repair=blocking timestamps=hlc, or set lease=2s ask_peers=off" =>
    Set {} named {
        r: Option<u8>,
        r_level: Option<Level>,
        w: Option<u8>,
        w_level: Option<Level>,
        network: Option<NetworkPreset>,
        routing: Option<Routing>,
        coordinator: Option<Coordinators>,
        quorum: Option<QuorumMode>,
        handoff: Option<Switch>,
        repair: Option<ReadRepair>,
        timestamps: Option<Timestamps>,
        gossip: Option<Interval>,
        anti_entropy: Option<Interval>,
        collection: Option<Switch>,
        balancer: Option<Policy>,
        throttling: Option<Switch>,
        grace: Option<Interval>,
        replication: Option<ReplicationMode>,
        lease: Option<Millis>,
        margin: Option<u8>,
        ask_peers: Option<Switch>,
        heartbeat: Option<Millis>,
        log_entries: Option<u8>,
        partitions: Option<u8>,
        partition_writes: Option<u16>,
        partition_kb: Option<u32>,
        split_after: Option<Millis>,
        /// The operations that each node can do in a second.
        capacity: Option<Limit>,
        service: Option<ServiceTime>,
        queue: Option<Limit>,
        late: Option<Late>,
    },
    /// Gives one node another number of operations per second than `capacity=`.
    Change "capacity C 65, or for all nodes: set capacity=100 service=fixed queue=20 late=drop" => Capacity {
        node: NodeId,
        operations: Limit,
    },
    /// Adds made-up items to a table.
    Change "fill Messages 5000 'room=choice 20 60%, sent=time, id=counter, likes=number 100' seed=1" => Fill {
        table: String,
        count: u32,
        recipe: Option<Recipe>,
    } named {
        seed: Option<u64>,
        wait: Option<bool>,
    },
    /// Starts a workload, which sends requests automatically. Or changes its rate, or stops it.
    Change "workload 10s rate=200 reads=90 items=1000 keys=zipf exponent=0.99 retries=3 backoff=100ms budget=10, workload set rate=500, workload stop" =>
    Workload {
        term: Option<Term>,
        which: Option<WorkloadId>,
    } named {
        rate: Option<u32>,
        reads: Option<u8>,
        items: Option<u32>,
        keys: Option<KeyPattern>,
        exponent: Option<Exponent>,
        hot: Option<HotSet>,
        size: Option<u32>,
        table: Option<String>,
        clients: Option<u8>,
        retries: Option<u8>,
        backoff: Option<Duration>,
        budget: Option<u8>,
    },
    /// Shows the running workloads, the results of those that have ended, and those of all recent requests.
    Report "workloads" => Workloads,
    /// Lets virtual time pass: until the cluster is idle, for a span, until a time, or until the
    /// trace has this many events.
    Time "run 50ms" => Run {
        span: Option<Duration>,
    } named {
        until: Option<Duration>,
        after: Option<u64>,
    },
    /// Runs this many steps of the simulation.
    Time "step 3" => Step(count: Option<u64>),
    /// Suspends background work until a time or the next command; `off` ends that. A long `run`
    /// does so by itself.
    Change "suspend until=30d, or suspend off" => Suspend {
        switch: Option<String>,
    } named {
        until: Option<Duration>,
    },
    /// Shows what every owner stores for an item.
    Report "replicas Airports SEA" => Replicas {
        table: String,
        key: String,
    },
    /// Shows an item's position, and the search along the ring for its owners.
    Report "locate Airports SEA" => Locate {
        table: String,
        key: String,
    },
    /// Explains the result of the latest request, or of the request with this number.
    Report "why, or why 7" => Why(request: Option<u64>),
    /// Checks whether the requests so far are linearizable: all, or those about one table or item.
    Report "check, or check Airports SEA" => Check {
        table: Option<String>,
        key: Option<String>,
    },
    /// Shows the state of every node.
    Report "nodes" => Nodes,
    /// Shows the network preset, the network's faults, and what is scheduled.
    Report "network" => Network,
    /// Shows every message in flight.
    Report "messages" => Messages,
    /// Shows every node's share of the ring, and how even the shares are.
    Report "ring" => Ring,
    /// Forecasts the effect of a line that changes the topology.
    Report "plan 'add', or plan 'remove C'" => Plan(line: String),
    /// Compares how evenly three placements share the load, with the same amount of metadata.
    Report "placements" => Placements,
    /// Shows the hints that nodes store for others.
    Report "hints" => Hints,
    /// Shows which nodes each node suspects to be down.
    Report "views" => Views,
    /// Shows the messages and bytes sent so far.
    Report "traffic" => Traffic,
    /// Shows the digests of trace and state.
    Report "digest" => Digest,
    /// Shows how one command is written, or all of them.
    Report "help, or help crash" => Help(command: Option<String>),
    Session "snapshot before" => Snapshot(name: String),
    /// Takes snapshots at regular intervals of virtual time; `off` ends that.
    Session "snapshots every=10s keep=5, or snapshots off" => Snapshots {
        switch: Option<String>,
    } named {
        every: Option<Duration>,
        keep: Option<u8>,
    },
    /// Restores the cluster from a snapshot. With `as=`, creates a table from a backup, or with
    /// `at=` from the state of another one at that time.
    Change "restore before, restore before-lunch as=Music2, restore Music at=3s as=Music3" =>
    Restore {
        name: String,
    } named {
        table as "as": Option<String>,
        at: Option<Duration>,
        wait: Option<bool>,
    },
    /// Backs up a table. `backup drop NAME` deletes a backup.
    Change "backup Music as=before-lunch, or backup drop before-lunch" => Backup {
        table: String,
        which: Option<String>,
    } named {
        name as "as": Option<String>,
        wait: Option<bool>,
    },
    /// Shows all backups, and the tables that can be restored.
    Report "backups" => Backups,
    /// Turns point-in-time recovery of a table `on`, for this many days, or `off`.
    Change "pitr Music on days=7, or pitr Music off" => Pitr {
        table: String,
        switch: String,
    } named {
        days: Option<u8>,
    },
    /// Sets which events are shown: `on`, `off` (only answers), or `all` (also routine ones).
    Session "trace off" => Trace(mode: String),
    /// Goes back to just before the last event, this many times.
    Travel "back 3" => Back(times: Option<u64>),
    /// Goes forward to the next event, this many times.
    Travel "forward 3" => Forward(times: Option<u64>),
    /// Goes to a time, the `start` or `end` of the branch, just after an event, or a bookmark.
    Travel "goto 2.5s, goto start, goto end, goto event=123, goto mark=before" => Goto {
        place: Option<String>,
    } named {
        event: Option<u64>,
        mark: Option<String>,
    },
    /// Goes back to before the last line that changed something.
    Travel "undo" => Undo,
    /// Sets a bookmark at the cursor.
    Travel "mark before" => Mark(name: String),
    /// Shows all branches.
    Travel "branches" => Branches,
    /// Switches to another branch, or renames the present one.
    Travel "branch b2, or branch rename=without-b" => Branch {
        name: Option<String>,
    } named {
        rename: Option<String>,
    },
    /// Compares the data and the traces of two branches.
    Travel "compare main b2" => Compare {
        one: String,
        other: String,
    },
    /// Deletes a branch.
    Travel "discard b2" => Discard(branch: String),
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
        | Line::Fill { wait, .. }
        | Line::Backup { wait, .. }
        | Line::Restore { wait, .. }
        | Line::Ask { wait, .. } => Some(wait.unwrap_or(true)),
        Line::Call { wait: Some(false), .. } => Some(false),
        _ => None,
    }
}

/// Returns the settings of capacity that a `cluster` or `set` line names.
pub fn capacity_in(line: &Line) -> CapacityChanges {
    match *line {
        Line::Cluster { capacity, service, queue, late, .. }
        | Line::Set { capacity, service, queue, late, .. } => {
            CapacityChanges { operations: capacity, service, queue, late }
        }
        _ => CapacityChanges::default(),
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
