//! A Dynamo-style database cluster as one deterministic simulation.
//!
//! Everything that changes the world is a *command*; everything that happens in it is an *event*:
//!
//! ```text
//!  command ──▶ World ── virtual time, nodes, network, faults ──▶ events (the trace)
//! ```
//!
//! The modules form layers. A module may import from those on its left, never from those on its
//! right, and modules inside one pair of braces do not import each other (`cargo xtask tidy` checks
//! this):
//!
//! ```text
//! base ← {data, ring, causality, consensus} ← {expression, storage} ←
//!   {coordinator, membership, anti_entropy, index, expiry, balancer, vector, partition} ←
//!   stream ← backup ← node ← {protocol, transaction, global} ← leader ← sim ← travel
//! ```
//!
//! | module | contents |
//! |---|---|
//! | [`base`] | ids, virtual time, seeded random streams, digests, errors |
//! | [`data`] | DynamoDB's data model: numbers, attribute values, items, keys, tables |
//! | [`ring`] | tokens, vnodes, preference lists |
//! | [`causality`] | version order: timestamps, dots, contexts |
//! | [`expression`] | parser and evaluator for conditions, updates, key conditions, projections |
//! | [`storage`] | one node's store, and the commit log behind it |
//! | [`consensus`] | registers that a majority agrees on: ballots, promises, votes (CASPaxos) |
//! | [`coordinator`] | quorum counting for writes and reads |
//! | [`membership`] | one node's view of which nodes are alive: gossip and failure detection |
//! | [`anti_entropy`] | Merkle trees: finding the items on which two replicas differ |
//! | [`index`] | the entries of an item in secondary indexes, and their updates |
//! | [`expiry`] | TTL: finding expired items, and deleting exactly the version that expired |
//! | [`balancer`] | which nodes are overloaded, and which token ranges should move |
//! | `stream` | the changes of tables, in the order in which they were decided |
//! | [`backup`] | table backups and point-in-time recovery |
//! | [`vector`] | vector search: distances, and the nearest items |
//! | `partition` | with leaders: the partitions of tables, their logs, and their directory |
//! | [`node`] | the quorum protocol: one node as a step function, coordinator and replica |
//! | [`protocol`] | the interface between the simulator and any replication protocol |
//! | [`transaction`] | changes and reads of several items, all or none: protocol and ledger |
//! | [`global`] | global tables: replication between regions, and their faults |
//! | `leader` | the leader protocol: routers, elections, leases, splits |
//! | [`sim`] | the world: queue, network, disks, clients, trace, snapshots |
//! | [`travel`] | history of a run: bookmarks, jumps and branches |
//!
//! Deliberately absent: no module here knows of a browser or a screen, and no module below `sim`
//! reads a clock, draws ambient randomness, or touches a network or a disk.

pub mod anti_entropy;
pub mod backup;
pub mod balancer;
pub mod base;
pub mod causality;
mod compat;
pub mod consensus;
pub mod coordinator;
pub mod data;
pub mod expiry;
pub mod expression;
pub mod global;
pub mod index;
mod leader;
pub mod membership;
pub mod node;
#[doc(hidden)]
pub mod partition;
pub mod protocol;
pub mod ring;
pub mod sim;
pub mod storage;
#[doc(hidden)]
pub mod stream;
pub mod transaction;
pub mod travel;
pub mod vector;
