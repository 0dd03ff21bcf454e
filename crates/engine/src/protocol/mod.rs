//! The seam between the simulator and the replication protocols, and the words that they share.
//!
//! ```text
//!   clients, transactions, backups, regions      send a ClientRequest, and wait for its Answer
//!   ─────────────────────────────────────────
//!   simulator                                    time, network, disks, faults, trace, travel
//!   ──────── NodeInput ▼ ─────── ▲ Effect ───
//!   a protocol, on each node                     messages, records, state
//! ```
//!
//! The simulator knows a node only by one trait, `Node`. A program brings its own protocol by
//! [`Protocol`], a thin layer over that trait, and runs it by
//! [`World::with_protocol`](crate::sim::World::with_protocol); `examples/primary_backup` is a whole one.
//!
//! | module | contents |
//! |---|---|
//! | `node`, `step` | the trait; the inputs of a node, and its effects |
//! | `client` | the requests of clients, and their outcomes |
//! | `message`, `note` | the messages between nodes; their notes for the trace |
//! | `cost` | the operations that a message costs a node with a capacity |
//! | `liveness`, [`load`] | heartbeats and measures of load, which messages and notes contain |
//! | `settings`, `capability` | the replication settings; what a cluster can do with them |
//! | `reader`, `stamps`, `pending` | parts for building a protocol: reads of a store, new stamps, requests under way |
//! | `custom` | [`Protocol`] |
//!
//! Must not depend on: any protocol, how long a message or a disk takes, which faults there are.

mod capability;
mod client;
mod cost;
mod custom;
mod liveness;
pub mod load;
mod message;
mod node;
mod note;
mod pending;
mod reader;
mod settings;
mod stamps;
mod step;

pub use capability::{Capability, ReplicationMode};
pub(crate) use client::WriteOutcome;
pub use client::{
    Action, Answer, BeforeAndAfter, Change, ClientRequest, Condition, Failure, FailureCause,
    Freshness, Guard, LocalOrder, Overrides, Page, PageRequest, Part, Shortfall, SortRange, Span,
    Token, Transacted, Transaction, Verdict, Write,
};
pub(crate) use cost::Charge;
pub use cost::{Cost, Limit, WorkOrigin};
pub(crate) use custom::CustomProtocol;
pub use custom::{Context, Data, Input, Protocol, Request};
pub use liveness::{Heartbeat, Phi, THRESHOLD};
pub(crate) use message::SharedPast;
pub use message::{
    Address, BallotStep, Body, EpochBallot, Message, MessageKind, OpaqueMessage, Payload,
    PromiseContent, RoundStep, Strays, Stream, Sync,
};
pub(crate) use node::Node;
pub use note::{Cause, Note, Vote};
pub use pending::{Deadlines, Pending};
pub use reader::{PageAsk, PageResponse, ReplicaItem, in_order};
pub(crate) use reader::{PageEntry, PageProgress, Reader, Voter, page_of};
pub use settings::{
    Coordinators, Interval, MESSAGE_LIFETIME, Millis, ModeChanges, Modes, NodeSettings, QuorumMode,
    ReadRepair, Switch, Tables, Timestamps,
};
pub(crate) use stamps::Stamps;
pub use step::Stored;
pub use step::{Effect, Effects, NodeInput, Reading};
