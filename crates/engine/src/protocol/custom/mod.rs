//! Protocols that programs define: a thin layer over [`Node`](super::Node), with their own types of
//! messages and records.
//!
//! A [`Protocol`] is a state machine without a clock, a socket or a file. It gets one [`Input`] at a
//! time, and acts through its [`Context`].

mod context;
mod host;

pub use context::Context;
pub(crate) use host::CustomProtocol;

use std::fmt::Debug;
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::sync::Arc;

use serde::Serialize;

use super::{Capability, ClientRequest, MessageKind, Payload};
use crate::base::{NodeId, RequestId};
use crate::data::TableName;
use crate::storage::{ItemKey, Version};

/// Plain data. Time travel clones it, and the digest of a state has its `serde` encoding.
pub trait Data:
    Clone + Debug + Serialize + Send + Sync + UnwindSafe + RefUnwindSafe + 'static
{
}

impl<T: Clone + Debug + Serialize + Send + Sync + UnwindSafe + RefUnwindSafe + 'static> Data for T {}

/// A replication protocol. A value of this type is the memory of one node, which a crash loses.
pub trait Protocol: Data {
    /// A message between nodes. It may be lost, delayed or duplicated.
    type Message: Data + Payload;
    /// A record of a node's log. Records become durable in their order; a crash loses some of the
    /// latest.
    type Record: Data;
    /// The state that the durable records build, apart from items: a term or a vote, for example.
    type Disk: Data + Default;

    /// The mechanisms that it has. The page offers no views and actions for the others.
    const CAPABILITIES: &[Capability] = &[Capability::Tokens];

    /// Starts a node from its disk: at first, and after each crash.
    fn recover(context: &mut Context<'_, Self>) -> Self;

    fn step(&mut self, input: Input<Self>, context: &mut Context<'_, Self>);

    /// Adds a durable record to the disk. Returns its versions of items, which go into the node's
    /// store; there the highest stamp wins.
    fn apply(record: &Self::Record, disk: &mut Self::Disk) -> Vec<(ItemKey, Version)>;
}

/// A client's request about one item or page. Any node can respond to it.
#[derive(Clone, Debug, Serialize)]
pub struct Request {
    pub id: RequestId,
    pub content: Arc<ClientRequest>,
}

/// An event that a node has to handle.
pub enum Input<P: Protocol> {
    Request(Request),
    Message {
        from: NodeId,
        message: P::Message,
    },
    /// A message was not read, because its receiver is down. Other losses are silent.
    Refused {
        by: NodeId,
        request: Option<RequestId>,
        kind: MessageKind,
    },
    /// This record is durable, and has been applied. Its versions are in the store, unless their table
    /// was dropped since it was appended.
    Durable(P::Record),
    /// The time of [`Context::set_alarm`].
    Alarm,
    /// The time of [`Context::set_timer`].
    Timer,
    /// A table was dropped, with its items on the disk. Another one may take its name.
    TableDropped(TableName),
}
