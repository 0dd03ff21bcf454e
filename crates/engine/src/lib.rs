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
//!   {index, expiry, vector, partition} ← stream ← backup ← protocol ←
//!   {quorum, leader, transaction, global} ← sim ← travel
//! ```
//!
//! | module | contents |
//! |---|---|
//! | [`base`] | ids, virtual time, seeded random streams, digests, errors |
//! | [`data`] | DynamoDB's data model: numbers, attribute values, items, keys, tables |
//! | [`ring`] | tokens, vnodes, preference lists |
//! | [`causality`] | version order: timestamps, dots, contexts |
//! | [`consensus`] | registers that a majority agrees on: ballots, promises, votes (CASPaxos) |
//! | [`expression`] | parser and evaluator for conditions, updates, key conditions, projections |
//! | [`storage`] | one node's store, and the commit log behind it |
//! | [`index`] | the entries of an item in secondary indexes, and their updates |
//! | [`expiry`] | TTL: finding expired items, and deleting exactly the version that expired |
//! | [`vector`] | vector search: distances, and the nearest items |
//! | `partition` | the partitions of tables, their logs, and their directory |
//! | `stream` | the changes of tables, in the order in which they were decided |
//! | [`backup`] | table backups and point-in-time recovery |
//! | [`protocol`] | the seam between the simulator and any protocol: requests, messages, effects, one trait |
//! | [`quorum`] | Dynamo (2007): quorums, hints, gossip, Merkle trees, changes of ownership |
//! | `leader` | DynamoDB (2022): routers, elections, leases, splits |
//! | [`transaction`] | changes and reads of several items, all or none: protocol and ledger |
//! | [`global`] | global tables: replication between regions, and their faults |
//! | [`sim`] | the world: queue, network, disks, clients, trace, snapshots |
//! | [`travel`] | history of a run: bookmarks, jumps and branches |
//!
//! Deliberately absent: no module here knows of a browser or a screen, and no module below `sim`
//! reads a clock, draws ambient randomness, or touches a network or a disk.

pub mod backup;
pub mod base;
pub mod causality;
pub mod consensus;
pub mod data;
pub mod expiry;
pub mod expression;
pub mod global;
pub mod index;
mod leader;
pub mod partition;
pub mod protocol;
pub mod quorum;
pub mod ring;
pub mod sim;
pub mod storage;
pub mod stream;
pub mod transaction;
pub mod travel;
pub mod vector;
