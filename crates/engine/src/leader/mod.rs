//! The leader protocol: DynamoDB as Elhemali et al. describe it (USENIX ATC 2022).
//!
//! Each [partition](crate::partition) has a log on N nodes, and one of them leads it. The paper names
//! Multi-Paxos with leases, and gives no details. This is Raft (Ongaro and Ousterhout 2014), in which a
//! log has no gaps. A write with N = 3:
//!
//! ```text
//!   client      router E        leader A                        followers B, C
//!     request ─▶ forward ──────▶ evaluates it, appends it
//!                                append ──────────────────────▶ append it
//!                                own entry durable
//!                                2 of 3: committed  ◀────────── durable: ack
//!     ◀───────── reply ◀──────── applies it; commit ──────────▶ apply it
//! ```
//!
//! **Four rules** keep it linearizable:
//! 1. *Disk first.* No vote and no acknowledgement leaves a node before it is durable (`context`).
//! 2. *A leader has all committed entries*, because no replica votes for a log that is behind its own.
//!    It commits the entries of earlier terms only together with one of its own (`replica::election`).
//! 3. *A response that adds no entry needs the lease*, and a new leader serves only when all earlier
//!    leases have ended (`replica::lease`). This rule alone depends on clocks.
//! 4. *One change of shape at a time*: a replica more, a replica less, or a split (`replica::orders`).
//!
//! | file | contents |
//! |---|---|
//! | `node` | a node: its inputs, and the replicas that it has |
//! | `router` | the way of a request to its partitions, and retries |
//! | `replica` | one replica of one partition |
//! | `message`, `context` | messages; a step's access to them, and to the records that are not durable yet |
//! | `process` | the node as the simulator holds and saves it |
//!
//! Must not depend on: how long a message takes, what other nodes' clocks show.
//!
//! `docs/model.md` lists what differs from the paper.

mod context;
mod message;
mod node;
mod process;
mod replica;
mod router;

pub(crate) use message::Message;
pub(crate) use node::Node;
