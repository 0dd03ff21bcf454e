//! A [`Protocol`] as a node: its disk, its log, and the types of its inputs.

use std::any::Any;
use std::collections::VecDeque;
use std::mem::take;
use std::panic::RefUnwindSafe;
use std::sync::Arc;

use serde::Serialize;

use crate::base::{Error, Incarnation, NodeId, RandomStream, RequestId};
use crate::data::TableName;
use crate::partition::Directory;
use crate::protocol::{
    Address, Body, Capability, Cause, Context, Effects, Input, Message, Node, NodeInput,
    NodeSettings, Note, Protocol, Reading, Request, Stamps, Tables,
};
use crate::storage::Store;

/// The value that all nodes of a cluster share.
#[derive(Clone)]
pub(super) struct Setup(pub Arc<dyn Any + Send + Sync + RefUnwindSafe>);

/// A [`Protocol`] and its setup, without their types.
#[derive(Clone, Debug)]
pub(crate) struct CustomProtocol {
    pub capabilities: &'static [Capability],
    setup: Setup,
    new_node: fn(Store, Setup) -> Box<dyn Node>,
}

impl std::fmt::Debug for Setup {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Setup")
    }
}

impl CustomProtocol {
    pub fn new<P: Protocol>(setup: impl Any + Send + Sync + RefUnwindSafe) -> Self {
        let setup = Setup(Arc::new(setup));
        Self { capabilities: P::CAPABILITIES, setup, new_node: CustomNode::<P>::down }
    }

    /// Returns a node that has never run.
    pub fn node(&self, store: Store) -> Box<dyn Node> {
        (self.new_node)(store, self.setup.clone())
    }
}

#[derive(Clone, Debug)]
struct CustomNode<P: Protocol> {
    /// `None` while the node is down.
    memory: Option<P>,
    host: Host<P>,
}

/// All of a node but the protocol's memory.
#[derive(Clone, Debug)]
pub(super) struct Host<P: Protocol> {
    pub id: NodeId,
    pub tables: Arc<Tables>,
    pub stamps: Stamps,
    pub random: RandomStream,
    pub store: Store,
    pub disk: P::Disk,
    pub appended: VecDeque<Appended<P::Record>>,
    pub setup: Setup,
    pub was_wiped: bool,
    pub failure: Option<Error>,
}

/// A record that is not durable yet.
#[derive(Clone, Debug, Serialize)]
pub(super) struct Appended<R> {
    pub record: R,
    pub request: Option<RequestId>,
    /// The tables that were dropped since. Their versions must not appear in a new table of the name.
    pub dropped: Vec<TableName>,
}

impl<P: Protocol> CustomNode<P> {
    fn down(store: Store, setup: Setup) -> Box<dyn Node> {
        let host = Host {
            id: NodeId(0),
            tables: Arc::default(),
            stamps: Stamps::new(Incarnation::default()),
            random: RandomStream::new(0, "protocol"),
            store,
            disk: P::Disk::default(),
            appended: VecDeque::new(),
            setup,
            was_wiped: false,
            failure: None,
        };
        Box::new(Self { memory: None, host })
    }
}

impl<P: Protocol> Host<P> {
    /// Passes an input to the protocol, unless that has failed.
    fn pass(&mut self, input: Input<P>, memory: &mut P, now: Reading, effects: &mut Effects) {
        if self.failure.is_none() {
            memory.step(input, &mut Context::new(self, now, effects));
        }
    }

    /// Applies the oldest record that was not durable.
    fn make_durable(&mut self, effects: &mut Effects) -> P::Record {
        let Appended { record, request, dropped } =
            self.appended.pop_front().expect("the simulator counts the records");
        for (key, version) in P::apply(&record, &mut self.disk) {
            if !dropped.iter().any(|table| key.table().belongs_to(table)) {
                let (stamp, outcome) = (version.stamp, self.store.apply(&key, version, |_, _| {}));
                effects.note(|| Note::Applied { request, stamp, outcome, cause: Cause::Write });
            }
        }
        record
    }

    /// Lets the store keep the replaced versions of the tables whose past can be read.
    fn set_tables(&mut self, tables: Arc<Tables>) {
        tables.iter().for_each(|(table, schema)| self.store.keep_changes(table, Some(schema)));
        self.tables = tables;
    }
}

fn received<P: Protocol>(from: Address, Message { request, body, .. }: Message) -> Input<P> {
    match (from, request, body) {
        (_, Some(id), Body::Request(content)) => Input::Request(Request { id, content }),
        (Address::Node(from), _, Body::Parcel(parcel)) => {
            Input::Message { from, message: parcel.open().expect("all nodes have one protocol") }
        }
        (_, _, body) => panic!("{from} has sent a {} of another protocol", body.kind()),
    }
}

impl<P: Protocol> Node for CustomNode<P> {
    fn start(&mut self, id: NodeId, incarnation: Incarnation, settings: NodeSettings) {
        (self.host.id, self.host.stamps) = (id, Stamps::new(incarnation));
        self.host.set_tables(settings.tables);
    }

    fn recover(
        &mut self,
        now: Reading,
        (is_whole, seed): (bool, u64),
        _: &mut Directory,
        effects: &mut Effects,
    ) {
        if self.host.failure.is_some() {
            return;
        }
        self.host.was_wiped = !is_whole;
        let name = format!("{} {}", self.host.id, self.host.stamps.incarnation().0);
        self.host.random = RandomStream::new(seed, &name);
        self.memory = Some(P::recover(&mut Context::new(&mut self.host, now, effects)));
    }

    fn step(&mut self, now: Reading, input: NodeInput, _: &mut Directory, effects: &mut Effects) {
        let Self { memory: Some(memory), host } = self else { return };
        let input = match input {
            NodeInput::Message { from, message } => received(from, message),
            NodeInput::Refused { peer: Address::Node(by), request, kind } => {
                Input::Refused { by, request, kind }
            }
            NodeInput::NoRoom { .. } => return,
            NodeInput::Alarm => Input::Alarm,
            NodeInput::Timer => Input::Timer,
            NodeInput::Forget(table) => Input::TableDropped(table),
            NodeInput::Durable { records } => {
                for _ in 0..records {
                    let record = host.make_durable(effects);
                    host.pass(Input::Durable(record), memory, now, effects);
                }
                return;
            }
            NodeInput::Configure(NodeSettings { tables, .. })
            | NodeInput::TableChanged(_, tables) => {
                return host.set_tables(tables);
            }
            NodeInput::Refused { .. }
            | NodeInput::TopologyChanges(_)
            | NodeInput::Partitions(_) => {
                unreachable!("clients are never down, and the topology is fixed")
            }
        };
        host.pass(input, memory, now, effects);
    }

    fn crash(&mut self, survived: usize) {
        (0..survived).for_each(|_| drop(self.host.make_durable(&mut Effects::default())));
        self.host.appended.clear();
        self.memory = None;
    }

    fn wipe(&mut self) {
        (self.host.store, self.host.disk) =
            (take(&mut self.host.store).wiped(), P::Disk::default());
    }

    fn forget(&mut self, table: &TableName) {
        self.host.store.forget(table);
        self.host.appended.iter_mut().for_each(|it| it.dropped.push(table.clone()));
    }

    fn release_tables(&mut self) {
        self.host.tables = Arc::default();
    }

    fn store(&self) -> &Store {
        &self.host.store
    }

    fn failure(&self) -> Option<&Error> {
        self.host.failure.as_ref()
    }

    fn boxed_clone(&self) -> Box<dyn Node> {
        Box::new(self.clone())
    }

    fn state(&self) -> Vec<u8> {
        let Host { stamps, random, disk, appended, .. } = &self.host;
        let state = (&self.memory, stamps, random, disk, appended);
        postcard::to_vec(&state).expect("the state of a protocol can be encoded")
    }
}
