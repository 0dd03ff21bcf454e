//! The simulated world: virtual time, a network, disks, nodes and clients.
//!
//! A [`World`] changes only through a [`Command`] and through the passing of virtual time.
//! Everything that happens becomes an [`Event`] of the trace. The same configuration and the same
//! commands at the same times give the same events, byte for byte, natively and in wasm32:
//! simultaneous happenings keep the order in which they were scheduled, and every random draw comes
//! from a stream named after its purpose.
//!
//! ```text
//!   Command ──▶ World ──▶ Event, Event, …           digest of the trace: what happened
//!                 └─ snapshot: all of it in bytes   digest of the state: what is
//! ```
//!
//! | module | contents |
//! |---|---|
//! | `command`, `config` | the commands; the configuration that a run begins with |
//! | `world` | carries out commands and steps, by joining the parts below |
//! | `time` | the agenda of what is due when; clocks and the date |
//! | `network` | latencies, faults, and the way of a message |
//! | `machines`, `protocols` | a disk and a node each; the one place that names their protocols |
//! | `queues` | the capacity of nodes, and the work that waits for them |
//! | `clients`, `workload`, `fill`, `sample` | the senders of requests; generated requests; made-up items; sample data |
//! | `catalog` | the schemas of tables |
//! | `gateway` | faults of requests, and the capacity of tables |
//! | `services` | transactions, backups, global tables, streams |
//! | `trace`, `view` | events; read-only views |
//! | `causes`, `verdict`, `guarantees` | the commands behind an event; what a response lacks; what the settings promise |
//! | `snapshot`, `wire` | a world in bytes; commands and tables in bytes |
//!
//! Must not depend on: the page, files, wall clocks, text commands.
//!
//! Caveats: a crash ends a node's process, not its machine. So a message to a node that is down is
//! refused, after one more network delay, as a closed port refuses a connection. The trace keeps
//! all events unless the caller removes them ([`World::take_events`]).

mod catalog;
mod causes;
mod clients;
mod command;
mod config;
mod fill;
mod gateway;
mod guarantees;
mod machines;
mod network;
mod protocols;
mod queues;
mod sample;
mod services;
mod snapshot;
mod time;
mod trace;
mod verdict;
mod view;
mod wire;
mod workload;
mod world;

pub use crate::base::UNIX_EPOCH_S;
pub use causes::GivenCommand;
pub use command::{Alteration, ArchiveProgress, Archiving, Command, RunLog, RunStep, Source};
pub use config::{ClusterConfig, Limits, Routing};
pub use fill::{Fill, Recipe, Values};
pub use gateway::{Gateway, Operation, RequestFault, Rule, StaleCopy};
pub use guarantees::{Gap, Guarantees, Lookup};
pub use network::{Count, Faults, LinkFault, Loss, Network, NetworkPreset, Split, Traffic};
pub use protocols::ProtocolCode;
pub use queues::Waiting;
pub use queues::{
    BackgroundWork, Capacity, CapacityChanges, Late, QueueStatus, ServiceTime, Unserved,
};
pub use sample::SampleData;
pub use snapshot::{
    Acknowledged, EXACT_TAG, Opened, SNAPSHOT_VERSION, Summary, read_acknowledged, seal, unseal,
    unseal_up_to, write_acknowledged,
};
pub use time::{Calendar, Clock, Skew};
pub(crate) use trace::Findings;
pub use trace::{Event, EventKind, Trace, TraceMode};
pub use verdict::{KnownWrite, Verdict};
pub use view::{
    Extent, Flight, IndexError, IndexStatus, ItemHistory, ItemState, NodeRole, NodeStatus, Replica,
    TableHistory,
};
pub use workload::{Exponent, HotSet, KeyPattern, Keys, LATEST, Retries, Running, Workload};
pub use world::{Origin, World};
